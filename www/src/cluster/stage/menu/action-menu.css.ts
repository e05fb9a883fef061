import { css } from "lit";
import { PHONE } from "../../ui/styles/widths.css.js";

export const actionMenuStyle = css`
  :host {
    --_target: 1.75rem;
    --_verb: 2.5rem;
    position: absolute;
    z-index: 4;
    display: flex;
    flex-direction: column;
    box-sizing: border-box;
    width: min(var(--_gutter, 12rem), 14rem, 100% - 8px);
    padding: 0.25rem;
    /* A shadow does not show on a dark stage. */
    border: 1px solid light-dark(var(--_line), var(--_edge));
    border-radius: 14px;
    background: var(--_surface);
    box-shadow: 0 4px 16px rgb(0 0 0 / 16%);
    line-height: 1.25;
  }
  :host([shape="row"]) {
    width: min(25rem, 100% - 8px);
  }
  @media (pointer: coarse) {
    :host {
      --_target: 2.75rem;
      --_verb: 2.75rem;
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
    gap: 0.375rem;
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
    gap: 0.625rem;
    border-color: transparent;
    border-radius: 8px;
    outline-offset: 0;
    background: none;
    text-align: start;
  }
  [role="menu"] svg {
    fill: none;
    stroke: currentColor;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 2;
  }
  .verbs,
  .quiet {
    display: flex;
    flex-direction: column;
    font-weight: 650;
  }
  .verbs {
    gap: 0.375rem;
  }
  .verbs button {
    min-height: var(--_verb);
    border-color: var(--_accent);
    color: var(--_accent);
    font-size: 0.9375rem;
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
  :host([shape="column"]) .group button:not([aria-label]) {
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
  :host([shape="row"]) header {
    grid-template-columns: auto 1fr auto;
    gap: 0.5rem;
  }
  :host([shape="row"]) header small {
    grid-area: 1 / 2;
    padding: 0;
  }
  :host([shape="row"]) header button {
    grid-area: 1 / 3;
  }
  :host([shape="row"]) :is(.verbs, .quiet) {
    flex-flow: row wrap;
  }
  :host([shape="row"]) :is(.verbs, .quiet) button {
    flex: auto;
    justify-content: center;
    gap: 0.375rem;
    padding-inline: 0.375rem;
    font-size: 0.875rem;
  }
  :host([shape="row"]) .group {
    column-gap: 0.5rem;
  }
  :host([shape="row"]) .group > span {
    width: auto;
    padding-block: 0;
  }
  :host([shape="row"]) .what {
    min-height: calc(2lh + 0.5rem);
  }
  dl,
  dl div {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.3125rem;
  }
  dl {
    column-gap: 0.875rem;
    margin: 0;
    padding-inline: 0.5rem;
    font-size: 0.75rem;
    font-variant-numeric: tabular-nums;
  }
  dt {
    color: var(--_muted);
  }
  dd {
    margin: 0;
    font-weight: 650;
  }
  /* The verbs make room for the variables. */
  [role="menu"]:has(+ dl) {
    --_verb: var(--_target);
  }
  :host([shape="column"]) dl div {
    justify-content: space-between;
    width: 100%;
  }
  /* In a frame, the bar hides the form and the status line, and ends above “Play”. */
  :host([shape="bar"]) {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-content: start;
    align-items: center;
    width: 100%;
    min-height: 4.25rem;
    padding-block: 0 0.125rem;
  }
  :host([shape="bar"]) :is(header, .verbs, .quiet) {
    display: contents;
  }
  :host([shape="bar"]) b {
    padding-inline: 0.5rem;
  }
  :host([shape="bar"]) header button {
    grid-area: 1 / 3;
    align-self: center;
  }
  :host([shape="bar"]) [role="menu"] {
    display: flex;
    flex-wrap: wrap;
    gap: 0.125rem 0.25rem;
    background: none;
  }
  :host([shape="bar"]) [role="menu"] button {
    flex: auto;
    justify-content: center;
    padding-inline: 0.25rem;
    font-size: 0.8125rem;
  }
  :host([shape="bar"]) [role="menu"] svg {
    display: none;
  }
  :host([shape="bar"]) :is(dl, .what) {
    grid-column: 1 / -1;
    min-height: 0;
  }
  /* The verbs take the first row, and the title shares the second. */
  @container ${PHONE} {
    :host([shape="bar"]) {
      grid-template-columns: minmax(0, 1fr) auto auto;
    }
    :host([shape="bar"]) [role="menu"] {
      display: grid;
      grid-area: 1 / 1 / 3 / 4;
      grid-template: subgrid / subgrid;
      gap: 0;
      padding: 0.25rem 0 0;
      overflow: visible;
    }
    :host([shape="bar"]) :is(.verbs, .quiet) {
      display: flex;
      flex-flow: row wrap;
      grid-column: 1 / -1;
      gap: 0.125rem;
    }
    :host([shape="bar"]) .quiet {
      grid-area: 2 / 2;
      max-width: 55cqi;
    }
    :host([shape="bar"]) b {
      grid-area: 2 / 1;
      padding-inline-end: 0;
    }
    :host([shape="bar"]) header button {
      z-index: 1;
      grid-area: 2 / 3;
    }
    :host([shape="bar"]) .tether {
      display: none;
    }
  }
`;
