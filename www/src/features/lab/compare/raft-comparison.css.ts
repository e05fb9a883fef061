/**
 * The style of the comparison. A is blue and B is orange, which are distinguishable with all kinds
 * of colour vision.
 */
import { css } from "lit";

export const style = css`
  :host {
    position: relative;
    overflow: auto;
    scroll-padding-block-end: 3rem;
  }
  .actions {
    position: sticky;
    inset-block-end: -0.75rem;
    background: var(--_ground);
  }
  .A {
    --_side: light-dark(#0067a3, #6cb8ee);
  }
  .B {
    --_side: light-dark(#a85400, #f0a94b);
  }
  .badge {
    display: inline-block;
    width: 1.4em;
    border-radius: 4px;
    background: var(--_side);
    color: var(--_ground);
    text-align: center;
  }
  .small {
    font-size: 0.75rem;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.375rem;
    padding-block: 0.5rem;
  }
  .questions button {
    border-radius: 1.5rem;
  }
  [aria-current="true"] {
    border-color: var(--_accent);
    background: var(--_tint);
  }
  .primary {
    min-width: 9.5rem;
  }
  .counter {
    margin-inline-start: auto;
    font-variant-numeric: tabular-nums;
  }
  summary {
    padding-block: calc(var(--_target) / 2 - 0.75rem);
    cursor: pointer;
    font-weight: 650;
  }
  .fields {
    align-items: end;
    margin-block: 0.25rem;
  }
  .situation > :first-child {
    grid-column: span 2;
  }
  .subject,
  .verdict {
    display: grid;
    gap: 0.25rem;
  }
  .verdict:has(p) {
    margin-block: 0.5rem;
    padding: 0.5rem 0.75rem;
    border-radius: 8px;
    background: var(--_tint);
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
    gap: 0.625rem;
    margin-block: 0.625rem;
  }
  .cards > * {
    min-width: 0;
    padding: 0.5rem 0.75rem;
    border: 1px solid var(--_side, var(--_line));
    border-radius: 8px;
  }
  /* Room for the verdict, which comes last and pushes the cards down. */
  section {
    scroll-margin-block-end: 6rem;
  }
  legend {
    color: var(--_side);
    font-weight: 650;
  }
  h3 {
    margin: 0;
    color: inherit;
    font-size: inherit;
  }
  .difference {
    margin-block: 0.25rem;
  }
  .spread,
  .axis {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
  }
  .spread {
    min-height: 1.5rem;
  }
  svg {
    display: block;
    width: 100%;
    height: 2.5rem;
    fill: var(--_side);
  }
  path {
    stroke: var(--_ink);
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
  .base {
    stroke: var(--_line);
  }
`;
