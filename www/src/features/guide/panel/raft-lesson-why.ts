/**
 * "Why?" inside a lesson: a button that opens a dialog with explanations about the selected object.
 * Using it does not affect the lesson.
 */
import { css, html, nothing } from "lit";
import guideWords from "../../../../../src/text/en/guide.json" with { type: "json" };
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import { questionsOf } from "../../../cluster/panels/inspector/questions.js";
import { dialogHeader } from "../../../cluster/ui/dialog.js";
import { Part } from "../../../cluster/ui/part.js";
import { dialog } from "../../../cluster/ui/styles/dialog.css.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";

export class RaftLessonWhy extends Part {
  static override properties = { open: { state: true } };
  static override readonly draws = ["run", "frame", "inspected", "whyTopic"] as const;
  declare private open: boolean;

  static override styles = [
    shared,
    dialog,
    css`
      :host {
        flex: none;
      }
      button {
        min-height: 2.5rem;
        padding-inline: 0.5rem;
        font-weight: 600;
      }
      /* The sheet lies over the lesson's text, so that the cluster and the buttons stay in view. */
      dialog {
        box-sizing: border-box;
        width: min(24.5rem, 100vw - 1rem);
        max-width: none;
        max-height: calc(100dvh - 10rem);
        margin: auto auto min(5.75rem, 108px) 0.5rem;
        padding: 0.5rem 0.75rem;
        border-radius: 16px;
        box-shadow: 0 8px 32px rgb(0 0 0 / 0.25);
      }
      ::backdrop {
        background: none;
      }
      h2 {
        font-size: 1.125rem;
      }
      @media (max-width: 56rem) {
        dialog {
          width: calc(100vw - 1rem);
          max-height: 40dvh;
        }
      }
    `,
  ];

  constructor() {
    super();
    this.open = false;
  }

  override render() {
    const { controller } = this;
    const questions = questionsOf(controller.state);
    if (questions.length === 0) {
      return nothing;
    }
    return html`<button aria-haspopup="dialog" @click=${this.#show}>${words.why}</button>
      <dialog aria-labelledby="title" @close=${this.#closed} @click=${this.#clicked} @keydown=${keepKeys}>
        ${dialogHeader(words.why, guideWords.close, () => this.#dialog?.close())}
        ${this.open ? html`<raft-why brief .controller=${controller} .questions=${questions}></raft-why>` : nothing}
      </dialog>`;
  }

  get #dialog(): HTMLDialogElement | null {
    return this.renderRoot.querySelector("dialog");
  }

  readonly #show = () => {
    this.open = true;
    this.#dialog?.showModal();
  };

  readonly #closed = () => {
    this.open = false;
  };

  /**
   * Closes the dialog after a click outside it, which the browser reports as a click on the dialog
   * itself.
   */
  readonly #clicked = ({ target, clientX, clientY }: MouseEvent) => {
    const sheet = this.#dialog;
    if (sheet && target === sheet) {
      const { left, right, top, bottom } = sheet.getBoundingClientRect();
      if (clientX < left || clientX > right || clientY < top || clientY > bottom) {
        sheet.close();
      }
    }
  };
}

/**
 * Stops key events in the dialog from reaching the lesson behind it, which reacts to the arrows and
 * Escape.
 */
function keepKeys(event: KeyboardEvent): void {
  event.stopPropagation();
}
