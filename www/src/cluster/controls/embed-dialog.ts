/**
 * The dialog “Embed this moment”. It shows the embedding code for each publishing system, and
 * offers a picture of the moment.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { fallbackPicture } from "../stage/picture.js";
import { dialogHeader } from "../ui/dialog.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftEmbedDialog extends Part {
  static override properties = { moment: { state: true } };
  /** The link to the moment at which the dialog was opened, and a picture of that moment. */
  declare private moment: { readonly link: string; readonly picture: string } | undefined;

  static override styles = [
    shared,
    dialog,
    css`
      [popover] {
        width: min(40rem, calc(100vw - 2rem));
      }
      header {
        margin-block-end: 0.5rem;
      }
    `,
  ];

  override render() {
    const { moment, controller } = this;
    return html`
      <button part="opener" title=${words.embed_about} @click=${this.#open}>
        ${words.embed}
      </button>
      <div popover role="dialog" aria-labelledby="title" @toggle=${this.#toggled}>
        ${dialogHeader(words.embed_this_moment, words.close, () => this.#popover()?.hidePopover())}
        ${
          moment
            ? html`<raft-snippet .controller=${controller} .link=${moment.link} .picture=${moment.picture}></raft-snippet>`
            : nothing
        }
      </div>
    `;
  }

  /** True if the cluster was playing before the dialog was opened. */
  #played = false;

  readonly #toggled = ({ newState }: ToggleEvent) => {
    if (newState === "closed" && this.#played) {
      this.controller.play();
    }
  };

  #popover(): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>("[popover]");
  }

  #open() {
    const { controller } = this;
    const { run, playing } = controller;
    this.#played = playing;
    controller.pause();
    const fragment = controller.sharing.address()?.fragment;
    if (!run || fragment === undefined) {
      controller.say(words.too_large_for_a_link);
      return;
    }
    this.moment = {
      link: `#${fragment}`,
      picture: fallbackPicture(run, controller.state),
    };
    this.#popover()?.showPopover();
  }
}
