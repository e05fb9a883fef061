/** Renders the judge's sentences, which mark code with backticks. */
import { html } from "lit";

/**
 * Shows the parts of a text that are between backticks as code. No part is read as HTML, so the
 * text may quote a replica's output.
 */
export function withCode(text: string) {
  return text
    .split(/`([^`]+)`/)
    .map((part, place) => (place % 2 === 1 ? html`<code>${part}</code>` : part));
}
