/** The workbench's icons, which are drawn with lines. Each has a label. */
import { html } from "lit";

function icon(path: string) {
  return html`<svg class="drawn" viewBox="0 0 24 24" aria-hidden="true"><path d=${path} /></svg>`;
}

export const tickIcon = icon("m5 13 4.500 4.500L19 7");
export const crossIcon = icon("m8 8 8 8m0-8-8 8");
export const dashIcon = icon("M7 12h10");
export const awayIcon = icon("M5 12h13m-5-5 5 5-5 5");
export const binIcon = icon("M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13");
export const unfoldIcon = icon("m7 10 5 5 5-5");
