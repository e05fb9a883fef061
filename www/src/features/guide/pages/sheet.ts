import { html } from "lit";
import guideWords from "../../../../../src/text/en/guide.json" with { type: "json" };
import { backIcon } from "../../../cluster/ui/icons.js";
import { scrollable } from "../../../cluster/ui/scrollable.js";

/**
 * The pieces of a page such as the list of lessons or the exam. All but `main` are in the text
 * column.
 */
export interface Sheet {
  readonly head: unknown;
  readonly words: unknown;
  readonly buttons: unknown;
  readonly note?: unknown;
  /** The content in the place of the stage. */
  readonly main: unknown;
}

/**
 * Renders a page in the same layout as the guide, so that the heading and the big button stay in
 * the same position.
 */
export function sheet({ head, words, buttons, note, main }: Sheet) {
  return html`<div class="side">
      ${head}
      <div class="words">${words}</div>
      <div class="act">${buttons}</div>
      <div class="note">${note}</div>
    </div>
    <div class="main" ${scrollable()}>${main}</div>`;
}

/** Renders the button “Back”, for the place beside the big button. */
export function backRow(press: () => void) {
  return html`<div class="row">
    <button class="plain back" aria-label=${guideWords.back} @click=${press}>
      ${backIcon} <span>${guideWords.back}</span>
    </button>
  </div>`;
}
