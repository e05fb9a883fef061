/** The contents of an element whose cluster is on its way, or can't be loaded. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import { retryButton } from "../../cluster/ui/retry.js";

export function loading(banner: unknown = nothing) {
  return html`<div class="cluster loading">${banner}<p>${words.loading}</p></div>`;
}

/** Renders the reason, and the author's fallback. */
export function absent(reason: string, { offersRetry = typeof WebAssembly === "object" } = {}) {
  return html`<div class="absent" part="absent">
    <p role="alert">${reason}</p>
    ${offersRetry ? retryButton() : nothing}
    <slot></slot>
  </div>`;
}
