/** A few words about what is under the pointer on a canvas. Screen readers get them elsewhere. */
import { css, html } from "lit";
import { styled } from "./styled.js";

export const tooltipStyle = css`
  .tooltip {
    position: absolute;
    z-index: 2;
    width: max-content;
    max-width: min(18rem, 90%);
    padding: 0.25rem 0.5rem;
    border-radius: 6px;
    background: var(--_ink);
    color: var(--_ground);
    font-size: 0.8125rem;
    pointer-events: none;
  }
`;

/** `share`: how far to the right in its box, from 0 to 1. It hangs below `y`, or stands above. */
export function tooltip(text: string, share: number, y: number, below: boolean) {
  // Shifted by the same share of its own width, so that no edge of the box cuts it.
  const translate = `${-100 * share}% ${below ? 0 : -100}%`;
  const place = { left: `${100 * share}%`, top: `${y}px`, translate };
  return html`<div class="tooltip" ${styled(place)} aria-hidden="true">${text}</div>`;
}
