/** The content of the dialog “Embed”: a field for a figure to revise, the kind of figure, and its code. */
import { css, html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import status from "../../../../src/text/en/status.json" with { type: "json" };
import { seconds } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import type { Embedding } from "../../base/text/snippets.js";
import { clusterRoot } from "../ui/cluster-root.js";
import type { Elements } from "../ui/define.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { captionFields, captionStyles } from "./caption-fields.js";
import { type Draft, STEPS_MAX } from "./draft.js";
import { Embeddings, hasSolution } from "./embeddings.js";
import { isTooLongToRevise, type Outcome, reopen, revise } from "./revise.js";
import { KINDS, type Kind, type Project, Work } from "./work.js";

export { reviseFile } from "./revise.js";

/** The most text that a lesson can have. */
const TEXT_BYTES_MAX = 16_384;

const guarded = new WeakSet<Work>();

/** Makes the browser ask before it leaves a page on which a cluster has text of the author's. */
function warnBeforeLeaving(cluster: Node, work: Work): void {
  if (!guarded.has(work)) {
    guarded.add(work);
    // The window must not keep a cluster in memory.
    const [weakCluster, weakWork] = [new WeakRef(cluster), new WeakRef(work)];
    window.addEventListener("beforeunload", (event) => {
      if (weakWork.deref()?.isEdited && weakCluster.deref()?.isConnected) {
        event.preventDefault();
      }
    });
  }
}

class RaftEmbedding extends Part {
  /** A signal that is aborted when the dialog closes. */
  declare whileOpen: AbortSignal;
  /** Aborts the grading of the text that was pasted last. */
  #reading: AbortController | undefined;
  /** The run as it was when the dialog was opened, or when it opened a figure. */
  #shown: { embeddings: Embeddings; project: Project; draft?: Draft } | undefined;
  #outcome: Outcome | undefined;
  /** The result of “Copy” or of saving the picture. The dialog covers the cluster's own status line. */
  #said = "";
  /** The result of `isTooLongToRevise` by a figure's link and times. It takes a replay, which typing must not repeat. */
  readonly #tooLong = new Map<string, boolean>();

  static override styles = [
    shared,
    captionStyles,
    css`
      [role="radiogroup"],
      .poster {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 0.25rem 1rem;
      }
      [role="radiogroup"],
      .revise,
      .own,
      .poster,
      details {
        margin-block-end: 0.75rem;
      }
      .revise textarea {
        display: block;
        box-sizing: border-box;
        width: 100%;
        max-height: 6rem;
      }
      .own {
        display: block;
      }
      [role="alert"] {
        color: var(--_danger);
        overflow-wrap: anywhere;
      }
      .said.shown {
        position: sticky;
        /* It covers the dialog's padding too. */
        inset-block-end: -1rem;
        margin: 0;
        padding-block: 0.5rem;
        background: var(--_surface);
        font-weight: 600;
      }
      details p {
        margin-block: 0.25rem;
        overflow-wrap: anywhere;
      }
    `,
  ];

  get #work(): Work {
    return Work.of(this.controller);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#reading?.abort();
  }

  override willUpdate(): void {
    const { controller } = this;
    const { run } = controller;
    const work = this.#work;
    warnBeforeLeaving(clusterRoot(this) ?? this, work);
    if (run && this.#shown?.project !== work.current) {
      const project = work.current;
      this.#shown = { embeddings: new Embeddings(controller, run, project), project };
    }
    if (run && this.#shown && work.kind === "captions") {
      this.#shown.draft ??= work.draftFor(run);
    }
  }

  override render() {
    const outcome = this.#outcome;
    return html`<div class="revise">
        <textarea aria-label=${words.revise} placeholder=${words.paste_here} spellcheck="false" rows="1"
          @input=${this.#read}></textarea>
        <p role="status">${outcome?.isOpen ? outcome.message : nothing}</p>
        ${outcome && !outcome.isOpen ? html`<p role="alert">${outcome.message}</p>` : nothing}
      </div>
      <div role="radiogroup" aria-label=${words.heading}>${KINDS.map((kind) => this.#choice(kind))}</div>
      ${this.#content()}
      <p class="said ${this.#said ? "shown" : ""}" aria-live="polite">${this.#said}</p>`;
  }

  #choice(kind: Kind) {
    const work = this.#work;
    const choose = this.#change(() => {
      work.kind = kind;
    });
    return html`<label>
      <input type="radio" name="kind" .checked=${live(kind === work.kind)} @change=${choose} /> ${words.kinds[kind]}
    </label>`;
  }

  #content() {
    const { kind, earlier } = this.#work;
    const { embeddings, draft } = this.#shown ?? {};
    if (kind !== "captions" || !embeddings || !draft) {
      return this.#code(kind === "moment" ? embeddings?.atMoment() : embeddings?.fromStart());
    }
    const embedding = embeddings.withCaptions(draft);
    const texts = embedding.lesson?.steps.map(({ say = "" }) => say) ?? [];
    const fits =
      texts.length > 0 && texts.length <= STEPS_MAX && new Blob(texts).size <= TEXT_BYTES_MAX;
    const limits = say(words.limits, { steps: STEPS_MAX, bytes: TEXT_BYTES_MAX });
    const given = draft.given?.lesson;
    return html`${captionFields(draft, () => this.requestUpdate())}
      ${given && hasSolution(given) ? html`<p class="own muted">${words.without_solutions}</p>` : nothing}
      ${embeddings.hasTest ? html`<p class="own">${status.score_stays}</p>` : nothing}
      ${earlier.map((project) => this.#earlier(project))}
      ${fits ? this.#code(embedding) : html`<p role="alert">${limits}</p>`}`;
  }

  #code(embedding: Embedding | undefined) {
    if (embedding?.isTooLarge) {
      return html`<p role="alert">${words.too_large}</p>`;
    }
    const original = this.#shown?.project.original;
    const toggle = this.#change(() => {
      if (original) {
        original.keepsContent = !original.keepsContent;
      }
    });
    const own = html`<label class="own">
      <input type="checkbox" .checked=${live(original?.keepsContent)} @change=${toggle} /> ${words.own_content}
    </label>`;
    // A caption that was edited by hand can't be distinguished from an edited paragraph.
    const mayBeStale = original?.keepsContent && embedding?.lesson;
    const redraw = this.#change(() => {
      if (original) {
        original.picture = undefined;
      }
    });
    return html`${this.#poster(redraw)}
      ${embedding && this.#isTooLong(embedding) ? html`<p class="own">${words.cannot_revise}</p>` : nothing}
      ${original?.content === undefined ? nothing : own}
      ${mayBeStale ? html`<p class="own muted">${words.other_content}</p>` : nothing}
      ${this.#shown?.embeddings.pastedPicture ? html`<p class="own muted">${words.pasted_picture}</p>` : nothing}
      ${
        embedding &&
        html`<raft-snippet .controller=${this.controller} .embedding=${embedding}
        .savedPicture=${this.#shown?.embeddings.picture} .pictureToggled=${redraw} .say=${this.#say}></raft-snippet>`
      }`;
  }

  #isTooLong(embedding: Embedding): boolean {
    const key = `${embedding.link} ${embedding.lesson?.steps.map(({ at_us }) => at_us)}`;
    const isTooLong = this.#tooLong.get(key) ?? isTooLongToRevise(this.controller, embedding);
    this.#tooLong.set(key, isTooLong);
    return isTooLong;
  }

  /** Renders the button that makes the paused moment the poster. A link's own moment would win over it. */
  #poster(redraw: () => void) {
    const { run } = this.controller;
    const { embeddings, project } = this.#shown ?? {};
    if (!run || !project || !embeddings?.takesPoster || this.#work.kind === "moment") {
      return nothing;
    }
    const choose = (poster: number | "removed") => {
      project.posterUs = poster;
      this.#shown = undefined;
      redraw();
    };
    const remove = () => {
      // This button is about to disappear.
      this.renderRoot.querySelector<HTMLElement>(".poster button")?.focus();
      choose("removed");
    };
    const { posterUs, reachesPoster } = embeddings;
    const note = reachesPoster ? words.poster_at : words.poster_too_late;
    return html`<div class="poster">
      <button title=${words.poster_about} @click=${() => choose(run.now.at_us)}>${say(words.as_poster, { time: seconds(run.now.at_us) })}</button>
      <span class="muted" aria-live="polite">${posterUs === undefined ? nothing : say(note, { time: seconds(posterUs) })}</span>
      ${posterUs === undefined ? nothing : html`<button class="plain" @click=${remove}>${words.remove_poster}</button>`}
    </div>`;
  }

  #earlier(project: Project) {
    const { title = words.usual_title, texts = [] } = project.draft ?? {};
    return html`<details>
      <summary>${say(words.earlier, { title })}</summary>
      ${texts.map((text) => html`<p dir="auto">${text}</p>`)}
      <button @click=${this.#change(() => reopen(this.controller, project))}>${words.reopen}</button>
      <button class="plain" @click=${this.#change(() => this.#work.drop(project))}>${words.drop}</button>
    </details>`;
  }

  readonly #say = (text: string) => {
    this.#said = text;
    this.requestUpdate();
  };

  #change(act: () => void) {
    return () => {
      this.#said = "";
      act();
      this.requestUpdate();
    };
  }

  /** A text that can't be read stays in the field, where its author can correct it. */
  readonly #read = async ({ target }: Event) => {
    const field = target as HTMLTextAreaElement;
    this.#reading?.abort();
    this.#reading = new AbortController();
    if (field.value.trim() !== "") {
      const signal = AbortSignal.any([this.#reading.signal, this.whileOpen]);
      const revised = revise(this.controller, field.value, signal);
      const outcome = revised instanceof Promise ? await revised : revised;
      if (signal.aborted) {
        return;
      }
      this.#outcome = outcome;
    }
    if (this.#outcome?.isOpen) {
      field.value = "";
    } else if (field.value.trim() === "") {
      this.#outcome = undefined;
    }
    this.requestUpdate();
  };
}

export const PARTS = { "raft-embedding": RaftEmbedding };

declare global {
  interface HTMLElementTagNameMap extends Elements<typeof PARTS> {}
}
