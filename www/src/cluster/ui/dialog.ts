/**
 * The markup that dialogs share. Their shared style is in `dialog.css.ts`. A dialog that is a popover needs
 * `tabindex="-1"`, or a click on its text would give the keys to the page behind it.
 */
import { html } from "lit";
import { closeIcon } from "./icons.js";

export function closeButton(label: string, close: () => void) {
  return html`<button class="plain" aria-label=${label} @click=${close}>${closeIcon}</button>`;
}

/** Renders a dialog's title and close button. The dialog should have `aria-labelledby="title"`. */
export function dialogHeader(title: string, closeLabel: string, close: () => void) {
  return html`<header><h2 id="title">${title}</h2>${closeButton(closeLabel, close)}</header>`;
}
