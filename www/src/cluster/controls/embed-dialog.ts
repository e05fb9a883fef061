/** The dialog “Embed this run”. Its content is in `cluster/captions`. */
import { css, html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import embed from "../../../../src/text/en/embed.json" with { type: "json" };
import { dialogHeader } from "../ui/dialog.js";
import { manual } from "../ui/manual.js";
import { coverMenu, returnFocus } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { EMBEDDING } from "./embedding-code.js";
import { loadFor } from "./later-code.js";

export class RaftEmbedDialog extends Part {
  /** The number of times that the dialog was opened. Each time, new content looks at the run. */
  #openings = 0;
  /** Lets time go on as it did before the dialog was opened. */
  #release: (() => void) | undefined;
  /** Aborts the content's work when the dialog closes. */
  #work = new AbortController();

  static override styles = [
    shared,
    dialog,
    css`
      [popover] {
        width: min(40rem, calc(100vw - 2rem));
      }
      header,
      .guide {
        margin-block-end: 0.5rem;
      }
    `,
  ];

  override render() {
    const content = html`<raft-embedding .controller=${this.controller} .whileOpen=${this.#work.signal}></raft-embedding>`;
    return html`
      <button part="opener" title=${words.embed_about} @click=${this.#open}>
        ${words.embed}
      </button>
      <div popover role="dialog" tabindex="-1" aria-labelledby="title" @beforetoggle=${this.#toggling} @toggle=${this.#toggled}>
        ${dialogHeader(embed.heading, words.close, () => this.#popover()?.hidePopover())}
        <div class="guide">${manual("cluster", embed.guide)}</div>
        ${this.#openings > 0 ? keyed(this.#openings, content) : nothing}
      </div>
    `;
  }

  readonly #toggling = (event: ToggleEvent) => {
    coverMenu(event);
    returnFocus(event);
    if (event.newState === "closed") {
      this.#work.abort();
    }
  };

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
    // The dialog's picture and its “this moment” must be those on screen.
    controller.poster.enter();
    controller.narrator.on("replayed");
    if (!controller.time.finishSeek()) {
      return;
    }
    const { run } = controller;
    this.#release = controller.pace.hold();
    const { fragment, left_out } = controller.sharing.address() ?? {};
    if (!run || fragment === undefined || left_out === "interventions") {
      this.#release();
      controller.sharing.offerFile();
      return;
    }
    this.#openings += 1;
    this.#work = new AbortController();
    this.requestUpdate();
    this.#popover()?.showPopover();
    this.#popover()?.focus();
    // The dialog would cover the message about a failed download.
    void loadFor(controller, EMBEDDING, () => this.#popover()?.togglePopover(false));
  }
}
