/**
 * The style of the tooltip for the item under the pointer on a canvas. Screen readers get the same
 * text elsewhere.
 */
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

/**
 * Renders a tooltip below or above `y`. `share` is its horizontal position in its container, from 0
 * to 1.
 */
export function tooltip(text: string, share: number, y: number, below: boolean) {
  // Shift the tooltip by the same fraction of its own width, so that the container's edges never
  // clip it.
  const translate = `${-100 * share}% ${below ? 0 : -100}%`;
  const place = { left: `${100 * share}%`, top: `${y}px`, translate };
  return html`<div class="tooltip" ${styled(place)} aria-hidden="true">${text}</div>`;
}
