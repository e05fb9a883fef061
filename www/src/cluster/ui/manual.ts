import { html, nothing } from "lit";

/**
 * Renders a link to a page of the manual. Renders nothing in the single-file page, which has no
 * manual.
 */
export function manual(page: string, label: string) {
  return document.querySelector("[data-manual]")
    ? html`<a href="docs/${page}.html">${label}</a>`
    : nothing;
}
