import { css } from "lit";

export const actionMenuStyle = css`
  :host {
    --_target: 1.75rem;
    position: absolute;
    z-index: 4;
    display: flex;
    flex-direction: column;
    box-sizing: border-box;
    width: min(12.75rem, 100% - 8px);
    padding: 0.25rem;
    /* A shadow does not show on a dark stage. */
    border: 1px solid light-dark(var(--_line), var(--_edge));
    border-radius: 14px;
    background: var(--_surface);
    box-shadow: 0 4px 16px rgb(0 0 0 / 16%);
    line-height: 1.25;
  }
  @media (pointer: coarse) {
    :host {
      --_target: 2.75rem;
    }
  }
  @media print {
    :host {
      display: none;
    }
  }
  .tether {
    position: absolute;
    inset: -1px auto auto -1px;
    width: 1px;
    height: 1px;
    overflow: visible;
    stroke: var(--_accent);
    stroke-linecap: round;
    stroke-width: 2.25;
    pointer-events: none;
  }
  .tether .end {
    stroke-width: 8;
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding-inline-start: 0.5rem;
  }
  header button {
    align-self: start;
    padding: 0;
    color: var(--_muted);
  }
  header small {
    grid-column: 1 / -1;
    padding-block-end: 0.25rem;
    color: var(--_muted);
    font-size: 0.75rem;
  }
  [role="menu"] {
    display: grid;
    gap: 0.25rem;
    min-height: 0;
    padding: 0.25rem;
    overflow: auto;
    scrollbar-width: thin;
    /* A shadow shows that the list goes on. The first layer scrolls, and hides it at the list's end. */
    background:
      linear-gradient(var(--_surface), var(--_surface)) bottom / 100% 1rem no-repeat local,
      radial-gradient(farthest-side at bottom, var(--_edge), transparent) bottom / 100% 0.5rem no-repeat;
  }
  [role="menu"] button {
    justify-content: start;
    border-color: transparent;
    border-radius: 8px;
    outline-offset: 0;
    background: none;
    text-align: start;
  }
  .verbs,
  .quiet {
    display: flex;
    flex-wrap: wrap;
    font-size: 0.8125rem;
  }
  :is(.verbs, .quiet) button {
    flex: auto;
    justify-content: center;
    padding-inline: 0.1875rem;
    text-align: center;
  }
  .verbs {
    gap: 0.25rem;
    font-weight: 650;
  }
  .verbs button {
    border-color: var(--_accent);
    color: var(--_accent);
  }
  .quiet {
    color: var(--_muted);
  }
  :is(.verbs, .quiet):not(:has(button)) {
    display: none;
  }
  .ways {
    display: flex;
    padding: 2px;
    border-radius: 9px;
    background: color-mix(in srgb, var(--_line) 50%, var(--_surface));
  }
  .ways button {
    flex: auto;
    justify-content: center;
    min-height: max(2rem, var(--_target));
    padding-inline: 0;
    color: var(--_muted);
    font-size: 0.75rem;
  }
  .ways [aria-checked="true"] {
    border-color: var(--_edge);
    background: var(--_surface);
    color: var(--_ink);
    font-weight: 650;
  }
  .group {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    border-block-start: 1px solid var(--_line);
  }
  .group > span {
    width: 100%;
    padding: 0.25rem 0.3125rem 0;
    color: var(--_muted);
    font-size: 0.75rem;
  }
  .group button {
    padding-inline: 0.25rem;
    color: var(--_accent);
    font-size: 0.8125rem;
  }
  .group button:not([aria-label]) {
    width: 100%;
  }
  [role="menu"] button[aria-disabled] {
    color: var(--_muted);
    cursor: not-allowed;
  }
  /* The explanation has its own room, so that no item moves away from the pointer. */
  .what {
    flex: none;
    min-height: calc(4lh + 0.5rem);
    padding: 0.25rem 0.5rem;
    border-block-start: 1px solid var(--_line);
    color: var(--_muted);
    font-size: 0.75rem;
  }
  @media (hover: none) {
    .what:has(.hint) {
      display: none;
    }
  }
  .variables {
    flex: auto;
    padding: 0 0.25rem;
    border-radius: 4px;
    outline-offset: 0;
    font-size: 0.75rem;
    font-variant-numeric: tabular-nums;
  }
  dl,
  dl div,
  dd {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.3125rem;
    margin: 0;
  }
  dl {
    justify-content: space-between;
    column-gap: 0.375rem;
  }
  .array {
    width: 100%;
  }
  dt,
  .variables p {
    color: var(--_muted);
  }
  dd {
    font-weight: 650;
  }
  mark {
    padding-inline: 0.125rem;
    border: 1px solid var(--_accent);
    border-radius: 4px;
    background: var(--_tint);
    color: inherit;
  }
  /* The system would force black text, which needs an opaque highlight. The border marks the change. */
  @media (forced-colors: active) {
    mark {
      background: Canvas;
      color: CanvasText;
    }
  }
  /* “Back” stands beside the note, so that a leader's list still fits into the ring. */
  .variables p {
    margin: 0.125rem 2.75rem 0.125rem 0;
    font-size: 0.6875rem;
  }
  .variables:has(p) + [role="menu"] {
    position: absolute;
    inset: auto 0.25rem 0.25rem auto;
    padding: 2px;
  }
`;
