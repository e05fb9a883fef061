/** To keep the run and to show it to others: a link, an embedding, an export, a file. */
import { css, html, nothing, type PropertyValues } from "lit";
import words from "../../../src/text/en/controls.json" with { type: "json" };
import { COMMANDS } from "../core/commands.js";
import { commandButton } from "../ui/command-button.js";
import { closeButton } from "../ui/dialog.js";
import { linkIcon, saveIcon } from "../ui/icons.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/shared.css.js";

export class RaftShare extends Part {
  static override readonly draws = ["link", "run"] as const;

  /** The link that was shown last: a new one is selected, to be copied by hand. */
  #link: string | undefined;

  static override styles = [
    shared,
    css`
      :host {
        position: relative;
      }
      .group {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25rem;
      }
      /* Over what is below, which keeps its place. */
      .link {
        position: absolute;
        z-index: 3;
        inset-block-start: calc(100% + 0.25rem);
        inset-inline-end: 0;
        width: min(26rem, 90cqi);
      }
      [popover] {
        position: absolute;
        inset: var(--_below) 0.5rem auto;
        margin: 0.25rem 0 0 auto;
      }
      .link,
      [popover] {
        padding: 0.5rem;
        border: 1px solid var(--_edge);
        border-radius: 8px;
        background: var(--_surface);
        box-shadow: 0 4px 16px rgb(0 0 0 / 0.25);
      }
      .link input {
        flex: 1;
        min-width: 0;
        font-family: var(--_mono);
        font-size: 0.8125rem;
      }
    `,
  ];

  override render() {
    const { controller } = this;
    const { link } = controller.state;
    const ways = html`<raft-embed-dialog .controller=${controller}></raft-embed-dialog>
      <raft-export-dialog .controller=${controller}></raft-export-dialog>
      <raft-exercise-dialog .controller=${controller}></raft-exercise-dialog>
      ${commandButton(COMMANDS.save, controller, { icon: saveIcon })}`;
    return html`<div class="group" role="group" aria-label=${words.keep_and_share}>
        ${
          controller.sharing.base === undefined
            ? nothing
            : commandButton(COMMANDS.copyLink, controller, { icon: linkIcon })
        }
        ${
          // The page's tool bar needs the room for its instruments.
          controller.instruments
            ? html`<button popovertarget="ways" @click=${this.#place}>${words.share}</button>
                <div id="ways" popover><div class="group">${ways}</div></div>`
            : ways
        }
      </div>
      ${
        link === undefined
          ? nothing
          : html`<label class="link">
              ${words.link}
              <input readonly .value=${link} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} />
              ${closeButton(words.close_the_link, () => controller.sharing.closeLink())}
            </label>`
      }`;
  }

  /** A popover is placed in the page, not in its parent. */
  #place(): void {
    this.style.setProperty("--_below", `${this.getBoundingClientRect().bottom + scrollY}px`);
  }

  override updated(changed: PropertyValues): void {
    super.updated(changed);
    const { link } = this.controller.state;
    if (link !== this.#link) {
      this.#link = link;
      this.renderRoot.querySelector<HTMLInputElement>(".link input")?.focus();
    }
  }
}
