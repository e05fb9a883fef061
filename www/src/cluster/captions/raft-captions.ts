/** “With my own captions” in the dialog “Embed”: a field for each moment of a run, and the code of the resulting lesson. */
import { css, html, type PropertyValues } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import { seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import type { Embedding } from "../../base/text/snippets.js";
import type { Controller } from "../../model/core/controller.js";
import { layoutOf } from "../stage/picture.js";
import { clusterRoot } from "../ui/cluster-root.js";
import type { Elements } from "../ui/define.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { type Caption, stepsOf, suggestedCaptions } from "./moments.js";

/** The limits of a lesson. */
const STEPS_MAX = 64;
const TEXT_BYTES_MAX = 16_384;
/** A title of this length is within the core's limit in any script. */
const TITLE_LENGTH_MAX = 80;

/** The author's changes. The maps have the keys of the captions. */
interface Draft {
  title?: string;
  readonly texts: Map<string, string>;
  readonly removed: Map<string, boolean>;
}

/** A draft outlives its dialog, which a change of the element's width replaces. Each scenario and seed has its own. */
const drafts = new WeakMap<Controller, Map<string, Draft>>();

/** Makes the browser ask before it leaves a page on which a cluster has text of the author's. */
function warnBeforeLeaving(cluster: WeakRef<Node>, byRun: ReadonlyMap<string, Draft>): void {
  window.addEventListener("beforeunload", (event) => {
    const isWritten = [...byRun.values()].some(({ title, texts }) =>
      [title, ...texts.values()].some(Boolean),
    );
    if (isWritten && cluster.deref()?.isConnected) {
      event.preventDefault();
    }
  });
}

class RaftCaptions extends Part {
  static override properties = { run: { attribute: false } };
  /** The run from its start. */
  declare run: Embedding;
  #suggested: readonly Caption[] = [];

  static override styles = [
    shared,
    css`
      .row {
        display: grid;
        grid-template-columns: 4rem minmax(0, 1fr) 5rem;
        gap: 0.25rem 0.5rem;
        align-items: center;
        margin-block-end: 0.5rem;
      }
      textarea {
        padding: 0.25rem 0.5rem;
        border: 1px solid var(--_edge);
        border-radius: 6px;
        background: var(--_surface);
        color: inherit;
        font: inherit;
        resize: vertical;
        field-sizing: content;
      }
      textarea:disabled {
        color: var(--_muted);
        text-decoration: line-through;
      }
      @media (width < 480px) {
        .row > :first-child {
          grid-column: 1 / -1;
        }
        .row > :nth-child(2) {
          grid-column: span 2;
        }
      }
    `,
  ];

  override willUpdate(changed: PropertyValues): void {
    const { run } = this.controller;
    if (changed.has("run") && run) {
      this.#suggested = suggestedCaptions(run);
    }
  }

  override render() {
    const draft = this.#draft;
    const title = draft.title ?? words.usual_title;
    const rows = this.#suggested.map((caption, index) => ({
      ...caption,
      text: draft.texts.get(caption.key) ?? caption.text,
      isRemoved: draft.removed.get(caption.key) ?? index >= STEPS_MAX,
    }));
    const kept = rows.filter(({ text, isRemoved }) => !isRemoved && text.trim() !== "");
    const retitle = ({ target }: Event) => {
      draft.title = (target as HTMLInputElement).value;
      this.requestUpdate();
    };
    return html`<label class="row">
        <span>${words.title}</span>
        <input maxlength=${TITLE_LENGTH_MAX} .value=${live(title)} @input=${retitle} />
      </label>
      ${rows.map((row, index) => this.#row(row, row.isRemoved, index + 1))}
      ${this.#code(title, kept)}`;
  }

  get #draft(): Draft {
    const { run } = this.controller;
    const key = JSON.stringify([run?.scenario, run?.seed]);
    let byRun = drafts.get(this.controller);
    if (!byRun) {
      byRun = new Map();
      drafts.set(this.controller, byRun);
      warnBeforeLeaving(new WeakRef(clusterRoot(this) ?? this), byRun);
    }
    const draft = byRun.get(key) ?? { texts: new Map(), removed: new Map() };
    byRun.set(key, draft);
    return draft;
  }

  #row({ key, at_us, text }: Caption, isRemoved: boolean, number: number) {
    const write = ({ target }: Event) => {
      this.#draft.texts.set(key, (target as HTMLTextAreaElement).value);
      this.requestUpdate();
    };
    const toggle = () => {
      this.#draft.removed.set(key, !isRemoved);
      this.requestUpdate();
    };
    const id = `caption-${number}`;
    const label = say(words.caption, { number, time: seconds(at_us) });
    return html`<div class="row">
      <span class="muted">${seconds(at_us)}</span>
      <textarea id=${id} dir="auto" aria-label=${label} placeholder=${this.#suggested[number - 1]?.text ?? ""}
        ?disabled=${isRemoved} .value=${live(text)} @input=${write}></textarea>
      <button class="plain" aria-describedby=${id} @click=${toggle}>${isRemoved ? words.restore : words.remove}</button>
    </div>`;
  }

  #code(title: string, captions: readonly Caption[]) {
    const { controller } = this;
    const texts = captions.map(({ text }) => text);
    if (texts.length === 0 || texts.length > STEPS_MAX || new Blob(texts).size > TEXT_BYTES_MAX) {
      return html`<p role="alert">${say(words.limits, { steps: STEPS_MAX, bytes: TEXT_BYTES_MAX })}</p>`;
    }
    const layout = layoutOf(controller.state);
    const steps = stepsOf(captions).map((step) =>
      layout && layout !== "ring" ? { ...step, layout } : step,
    );
    // On paper and without scripts, the captions stand for the lesson.
    const embedding = { ...this.run, about: texts.join(" "), lesson: { title, steps } };
    return html`<raft-snippet .controller=${controller} .embedding=${embedding}></raft-snippet>`;
  }
}

export const PARTS = { "raft-captions": RaftCaptions };

declare global {
  interface HTMLElementTagNameMap extends Elements<typeof PARTS> {}
}
