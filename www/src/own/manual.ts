import { html, nothing } from "lit";

/** A link to a page of the manual. Where the page is one file, there is no manual beside it. */
export function manual(page: string, label: string) {
  return document.querySelector("[data-manual]")
    ? html`<a href="docs/${page}.html">${label}</a>`
    : nothing;
}
