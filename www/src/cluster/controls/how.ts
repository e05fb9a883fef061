/**
 * The list “How do I…?”. Each line performs an action when clicked, and explains how to do it by
 * hand.
 */
import { css, html } from "lit";
import words from "../../../../src/text/en/how.json" with { type: "json" };
import { type DeedName, perform } from "../../model/core/deeds.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";
import { WINDOW } from "../ui/styles/widths.css.js";

/**
 * The element that shows each action's result, unless the ring shows it. That element gets the
 * focus.
 */
const SHOWN_IN: Partial<Record<DeedName, string>> = {
  flaws: "raft-side-panel",
  back: "raft-timeline",
  branch: "raft-branches",
  rules: "raft-side-panel",
  why: "raft-side-panel",
  search: "raft-side-panel",
  diagram: "raft-spacetime",
  clients: "raft-instrument",
  plots: "raft-instrument",
  comparison: "raft-instrument",
};
const STEPS: Record<string, number> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

export class RaftHow extends Part {
  static override shadowRootOptions = { ...Part.shadowRootOptions, delegatesFocus: true };

  static override styles = [
    shared,
    css`
      div {
        columns: 18rem;
        margin: 0.5rem -0.5rem 0;
      }
      button.plain {
        display: block;
        width: 100%;
        padding: min(0.5rem, 0.6dvh) 0.5rem;
        break-inside: avoid;
        text-align: start;
      }
      b {
        display: block;
        color: var(--_accent);
      }
      span {
        display: block;
        font-size: 0.75rem;
      }
      @container ${WINDOW} {
        i {
          display: none;
        }
      }
    `,
  ];

  override render() {
    const names = (Object.keys(words.names) as DeedName[]).filter((name) =>
      name === "link" ? this.controller.sharing.base !== undefined : this.controller.offers(name),
    );
    return html`<p class="muted">${words.about}</p>
      <div @keydown=${this.#keydown}>
        ${names.map(
          (name) => html`<button class="plain" @click=${() => this.#choose(name)}>
            <b>${words.names[name]}</b> <span class="muted">${words.by_hand[name]}</span>
          </button>`,
        )}
      </div>
      <i class="muted">${words.menus_are_folded}</i>`;
  }

  /**
   * Keeps the Tab key within the dialog. `close` is the dialog's close button, which precedes the
   * list.
   */
  wrapTab(event: KeyboardEvent, close: HTMLElement | null): void {
    const last = this.renderRoot.querySelector<HTMLElement>("button:last-of-type");
    const [from, to] = event.shiftKey ? [close, last] : [last, close];
    if (event.key === "Tab" && event.composedPath()[0] === from) {
      event.preventDefault();
      to?.focus();
    }
  }

  #choose(name: DeedName): void {
    const detail = SHOWN_IN[name] ?? null;
    this.dispatchEvent(new CustomEvent("chosen", { detail }));
    // The comparison view does not show actions on the cluster, so switch to the ring.
    if (this.controller.state.sight === "comparison" && name !== "link") {
      this.controller.showAs("ring");
    }
    perform(name, this.controller);
  }

  #keydown(event: KeyboardEvent): void {
    const step = STEPS[event.key];
    if (step !== undefined) {
      event.preventDefault();
      const lines = [...this.renderRoot.querySelectorAll("button")];
      lines.at((lines.indexOf(event.target as HTMLButtonElement) + step) % lines.length)?.focus();
    }
  }
}
