/** Makes rows of buttons a grid for the keyboard. Tab visits the button that was used last, and the arrow keys reach the others. */
import type { LitElement, ReactiveController } from "lit";
import { hasModifier, itemAfter } from "./keys.js";

export class RovingRows implements ReactiveController {
  /** The position of the button that Tab visits. */
  #row = 0;
  #column = 0;
  #hadFocus = false;
  readonly #host: LitElement;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  get #rows(): HTMLElement[] {
    return [...this.#host.renderRoot.querySelectorAll<HTMLElement>("[role=row]")];
  }

  readonly focused = ({ target }: FocusEvent) => {
    const rows = this.#rows;
    const place = rows.findIndex((row) => row.contains(target as Node));
    if (place < 0) {
      return;
    }
    this.#row = place;
    this.#column = buttonsIn(rows[this.#row]).indexOf(target as HTMLElement);
    this.#markRow();
  };

  readonly keyPressed = (event: KeyboardEvent) => {
    const rows = this.#rows;
    const isSideways = /Left|Right/.test(event.key);
    const row = isSideways ? rows[this.#row] : itemAfter(event.key, rows, this.#row, "column");
    const buttons = buttonsIn(row);
    const next = isSideways
      ? itemAfter(event.key, buttons, this.#column, "row")
      : (buttons[this.#column] ?? buttons.at(-1));
    if (next && !hasModifier(event)) {
      event.preventDefault();
      event.stopPropagation();
      next.focus();
    }
  };

  /** Makes the focus go to the first button, if the next update removes its own. */
  returnToTop(): void {
    this.#row = 0;
    this.#column = 0;
  }

  hostUpdate(): void {
    this.#hadFocus =
      this.#host.hasUpdated && this.#host.renderRoot.querySelector("[role=row] :focus") !== null;
  }

  /** If the focused button has left, focuses the one that has taken its place, or else the heading. */
  hostUpdated(): void {
    const { renderRoot } = this.#host;
    const rows = this.#rows;
    const focused = rows.findIndex((row) => row.querySelector(":focus"));
    this.#row = focused >= 0 ? focused : Math.max(0, Math.min(this.#row, rows.length - 1));
    this.#markRow();
    if (this.#hadFocus && focused < 0) {
      const buttons = buttonsIn(rows[this.#row]);
      (buttons[this.#column] ?? buttons[0] ?? renderRoot.querySelector("h2"))?.focus();
    }
  }

  #markRow(): void {
    for (const [place, row] of this.#rows.entries()) {
      const buttons = buttonsIn(row);
      const stop = place === this.#row ? (buttons[this.#column] ?? buttons[0]) : undefined;
      for (const button of buttons) {
        button.tabIndex = button === stop ? 0 : -1;
      }
    }
  }
}

function buttonsIn(row: HTMLElement | undefined): HTMLElement[] {
  return [...(row?.querySelectorAll("button") ?? [])];
}
