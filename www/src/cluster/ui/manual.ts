import { html, nothing } from "lit";

/**
 * Renders a link to a page of the manual, such as `grading`, or to a section, such as `grading#points`.
 * Renders nothing in the single-file page, which has no manual.
 */
export function manual(place: string, label: string) {
  const [page, section] = place.split("#");
  return siteLink(section ? `docs/${page}.html#${section}` : `docs/${page}.html`, label);
}

/** Renders a link to another page of the site, or nothing outside the site. */
export function siteLink(address: string, label: string) {
  return document.querySelector("a[data-manual]") ? html`<a href=${address}>${label}</a>` : nothing;
}
