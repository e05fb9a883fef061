/** The dialog “Embed this run”. It shows the code for the run from its start, for the shown moment, or for a lesson. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import embed from "../../../../src/text/en/embed.json" with { type: "json" };
import { linkOf } from "../../../pkg/raftarium.js";
import { Lazy } from "../../base/loading/lazy.js";
import { runSummary } from "../../base/text/run-summary.js";
import { translated } from "../../base/text/say.js";
import type { Embedding } from "../../base/text/snippets.js";
import { openLink } from "../../base/wasm/load.js";
import { fallbackPicture } from "../stage/picture.js";
import { defineParts } from "../ui/define.js";
import { dialogHeader } from "../ui/dialog.js";
import { manual } from "../ui/manual.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { loadFor } from "./later-code.js";

const CAPTIONS = new Lazy(async () =>
  defineParts((await import("../captions/raft-captions.js")).PARTS),
);

const KINDS = ["start", "moment", "captions"] as const;
type Kind = (typeof KINDS)[number];

export class RaftEmbedDialog extends Part {
  static override properties = { embeddings: { state: true }, kind: { state: true } };
  /** The run as it was when the dialog was opened. */
  declare private embeddings: Record<"start" | "moment", Embedding> | undefined;
  declare private kind: Kind;

  static override styles = [
    shared,
    dialog,
    css`
      [popover] {
        width: min(40rem, calc(100vw - 2rem));
      }
      [role="radiogroup"] {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25rem 1rem;
        margin-block-end: 0.75rem;
      }
      header,
      .guide {
        margin-block-end: 0.5rem;
      }
    `,
  ];

  constructor() {
    super();
    this.kind = "start";
  }

  override render() {
    return html`
      <button part="opener" title=${words.embed_about} @click=${this.#open}>
        ${words.embed}
      </button>
      <div popover role="dialog" aria-labelledby="title" @toggle=${this.#toggled}>
        ${dialogHeader(embed.heading, words.close, () => this.#popover()?.hidePopover())}
        <div class="guide">${manual("cluster", embed.guide)}</div>
        <div role="radiogroup" aria-labelledby="title">${KINDS.map((kind) => this.#choice(kind))}</div>
        ${this.#content()}
      </div>
    `;
  }

  #choice(kind: Kind) {
    const choose = () => {
      this.kind = kind;
      this.#loadCaptions();
    };
    return html`<label>
      <input type="radio" name="kind" .checked=${kind === this.kind} @change=${choose} /> ${embed.kinds[kind]}
    </label>`;
  }

  #content() {
    const { controller, embeddings, kind } = this;
    if (!embeddings) {
      return nothing;
    }
    return kind === "captions"
      ? html`<raft-captions .controller=${controller} .run=${embeddings.start}></raft-captions>`
      : html`<raft-snippet .controller=${controller} .embedding=${embeddings[kind]}></raft-snippet>`;
  }

  #loadCaptions(): void {
    if (this.kind === "captions") {
      // The dialog would cover the message about a failed download.
      void loadFor(this.controller, CAPTIONS, () => this.#popover()?.togglePopover(false));
    }
  }

  /** Lets time go on as it did before the dialog was opened. */
  #release: (() => void) | undefined;

  readonly #toggled = ({ newState }: ToggleEvent) => {
    if (newState === "closed") {
      this.#release?.();
    }
  };

  #popover(): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>("[popover]");
  }

  #open() {
    const { controller } = this;
    if (!controller.time.finishSeek()) {
      return;
    }
    const { run } = controller;
    this.#release = controller.pace.hold();
    const { fragment, left_out } = controller.sharing.address() ?? {};
    if (!run || fragment === undefined || left_out === "interventions") {
      this.#release();
      controller.say(words.too_large_for_a_link);
      return;
    }
    const recording = run.enter((world) => world.recording());
    // The selection and the open panel belong to the moment.
    const { sight, speed_ppm } = openLink(fragment).view ?? {};
    const view = { paused: true, sight, speed_ppm };
    const start = run.enter(() => linkOf(JSON.stringify({ recording, view })));
    const { title, timing } = run.scenario;
    const about = runSummary(recording.interventions ?? [], timing.tick_us) ?? translated(title);
    const picture = fallbackPicture(run, controller.state);
    this.embeddings = {
      start: { link: `#${start.fragment}`, about, picture },
      moment: { link: `#${fragment}`, about, picture },
    };
    this.#popover()?.showPopover();
    this.#loadCaptions();
  }
}
