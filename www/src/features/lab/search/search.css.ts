import { css } from "lit";

export const searchStyle = css`
  :host {
    position: relative;
    padding-block-start: 0.5rem;
  }
  .modes {
    display: flex;
    gap: 0.25rem;
    margin-block-end: 0.5rem;
    scroll-margin: 0.5rem;
  }
  .modes button {
    flex: auto;
    padding-inline: 0.25rem;
    font-size: 0.8125rem;
  }
  [aria-pressed="true"] {
    border-color: var(--_accent);
    background: var(--_tint);
    font-weight: 650;
  }
  section:focus-visible {
    outline: none;
  }
  .back {
    float: inline-end;
    min-height: calc(var(--_target) - 0.5rem);
    padding-block: 0;
    font-size: 0.8125rem;
  }
  p,
  .buttons {
    margin-block: 0.375rem;
  }
  p + h2,
  h3 {
    margin-block-start: 0.5rem;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
  }
  .verdict {
    clear: both;
    padding: 0.25rem 0.5rem;
    border-inline-start: 4px solid var(--_accent);
    background: var(--_panel);
  }
  .alarm {
    border-color: var(--_danger);
  }
  .counters {
    font-size: 0.75rem;
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 100%;
    accent-color: var(--_accent);
  }
  .lines button {
    align-items: baseline;
    justify-content: start;
    width: 100%;
    min-height: calc(var(--_target) - 0.5rem);
    padding-inline: 0.25rem;
    border-color: transparent;
    background: none;
    text-align: start;
  }
  .lines span {
    flex: none;
    color: var(--_accent);
    font-variant-numeric: tabular-nums;
  }
  .questions button {
    padding-block: 0.25rem;
    color: var(--_accent);
  }
  .facts {
    padding-inline-start: 1.125rem;
    list-style: disc;
  }
  details {
    border-block-start: 1px solid var(--_line);
  }
  summary {
    padding-block: calc(var(--_target) / 2 - 0.625rem);
    cursor: pointer;
  }
  tr > :last-child {
    white-space: nowrap;
  }
  caption {
    font-weight: 650;
    text-align: start;
  }
  .check input {
    flex: none;
  }
  .field select {
    min-width: 0;
  }
  .condition {
    margin-block: 0.5rem;
    padding: 0.5rem;
    border-radius: 6px;
    background: var(--_panel);
  }
  .condition > :first-child {
    grid-column: 1 / -1;
  }
  .condition > button {
    grid-column-end: -1;
    place-self: end;
  }
`;
