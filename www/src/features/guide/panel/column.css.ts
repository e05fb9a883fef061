import { css } from "lit";
import { NARROW } from "../../../cluster/ui/styles/widths.css.js";

/**
 * The styles of the text column, which the guide shares with the pages for the lessons and the
 * exam.
 */
export const columnStyles = css`
  .where {
    flex: none;
    box-sizing: border-box;
    min-height: min(6rem, 96px);
    padding-block: min(0.875rem, 14px) 0.5rem;
    color: var(--_muted);
    font-size: 0.875rem;
  }
  .where > :first-child {
    display: flex;
    align-items: center;
    min-height: 2rem;
  }
  .where > div {
    gap: 1rem;
    justify-content: space-between;
  }
  .where button {
    max-width: calc(100% + 20px);
    min-height: 2rem;
    margin-inline: -10px;
    padding-inline: 10px;
    font-weight: 400;
  }
  .where button span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .where b {
    margin-inline-end: 0.25rem;
    color: var(--_ink);
  }
  /* The dots shrink before they overflow. */
  .dots {
    display: flex;
    gap: min(0.3125rem, 1.25%);
    align-items: center;
    height: 0.5rem;
    margin-block-start: 0.25rem;
  }
  .dots i {
    flex: 0 1 0.5rem;
    min-width: 0;
    aspect-ratio: 1;
    border-radius: 0.25rem;
    box-shadow: inset 0 0 0 1.25px var(--_edge);
  }
  .dots .done {
    background: var(--_edge);
  }
  .dots .now {
    flex-basis: 1.375rem;
    height: 100%;
    aspect-ratio: auto;
    background: var(--_accent);
    box-shadow: none;
  }
  @media (forced-colors: active) {
    .dots i {
      border: 1px solid;
    }
    .dots :is(.done, .now) {
      background: CanvasText;
    }
  }
  .words {
    flex: none;
  }
  h2 {
    margin-block-end: 1rem;
    font-size: 1.75rem;
    font-weight: 700;
    line-height: 1.285;
    letter-spacing: -0.015em;
  }
  .words p {
    font-size: 1.125rem;
    line-height: 1.555;
    white-space: pre-line;
  }
  /* Chinese characters fill their squares, so they need more room between them. */
  .words p:lang(zh) {
    line-height: 1.6;
  }
  /* Avoid a last line of one character. */
  :is(p, li):lang(zh) {
    text-wrap-style: pretty;
  }
  :is(h2, h3):lang(zh) {
    letter-spacing: 0;
  }
  .words p + p {
    margin-block-start: 0.75rem;
  }
  /* The buttons keep their place at the bottom. If the text is too long, it scrolls under the buttons. */
  .act {
    position: var(--_buttons-position, sticky);
    z-index: 1;
    inset-block-end: 0;
    display: flex;
    flex: none;
    flex-direction: row-reverse;
    gap: min(0.5rem, 8px);
    order: 9;
    margin: auto -0.5rem 0;
    padding: min(0.5rem, 8px) 0.5rem min(1.5rem, 24px);
    background: var(--_column);
  }
  .big {
    position: relative;
    width: 100%;
    min-height: min(3.5rem, 72px);
    overflow: hidden;
    border: 0;
    border-radius: 12px;
    background: var(--_accent);
    color: var(--_on-accent);
    font-size: 1.125rem;
    font-weight: 700;
    line-height: 1.15;
  }
  .big:hover:not(:disabled) {
    background: color-mix(in srgb, var(--_accent) 85%, var(--_ink));
  }
  .big[aria-disabled],
  .big[aria-disabled]:hover:not(:disabled) {
    background: var(--_line);
    color: var(--_muted);
    cursor: default;
  }
  .big.line,
  .big.line:hover:not(:disabled) {
    border: 1px solid var(--_edge);
    background: var(--_surface);
    color: var(--_ink);
  }
  /* The bar that grows while time runs. */
  .big i {
    position: absolute;
    inset: 0;
    background: color-mix(in srgb, var(--_on-accent) 22%, transparent);
    transform-origin: left;
    animation: fill linear both;
    animation-delay: 0.8s;
  }
  .big > :not(i) {
    position: relative;
  }
  .big.down svg {
    rotate: 90deg;
  }
  @keyframes fill {
    from {
      transform: scaleX(0);
    }
  }
  .row {
    display: flex;
    flex: none;
    gap: min(0.5rem, 8px);
  }
  .plain {
    color: var(--_muted);
    font-weight: 600;
  }
  .row .plain {
    min-width: min(3.25rem, 56px);
    max-width: min(8rem, 150px);
    min-height: min(3.5rem, 72px);
    padding-inline: 8px;
    border: 1px solid var(--_line);
    border-radius: 12px;
    background: var(--_surface);
    font-size: min(0.875rem, 18px);
  }
  .row .plain:disabled {
    opacity: 0.45;
  }
  .row .plain span {
    display: none;
  }
  @container ${NARROW} {
    .where {
      min-height: 0;
      height: 3.25rem;
      padding-block: 0.125rem 0;
    }
    .dots {
      margin-block-start: 0;
    }
    .words {
      flex: 1 0 auto;
      min-height: 0;
    }
    h2 {
      margin-block-end: 0.25rem;
      font-size: 1.25rem;
    }
    .words p {
      font-size: 1rem;
      line-height: 1.4;
    }
    .words p + p {
      margin-block-start: 0.25rem;
    }
    .act {
      padding-block: min(0.5rem, 8px);
    }
    /* However large the text is, the buttons leave room for the text and the stage. */
    .big,
    .row .plain {
      min-width: min(3rem, 52px);
      min-height: min(3.5rem, 9dvh);
    }
    .big {
      font-size: min(1.125rem, 26px);
    }
  }
`;
