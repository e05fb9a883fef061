/** The styles of the workbench's parts. */
import { css } from "lit";

export const clusterStyle = css`
  :host {
    position: relative;
    display: flex;
    flex-direction: column;
  }
  h2 {
    padding-inline-end: 0.5rem;
    font-size: 0.875rem;
    font-weight: 700;
    line-height: 1.25;
  }
  .stage {
    position: relative;
    display: flex;
    flex: 1 0 auto;
    margin: 0 max(0.25rem, var(--_margin) - 0.75rem) 0.25rem;
    overflow: hidden;
  }
  /* The ring leaves this corner free, except for the stamp of a harm. */
  .commands {
    position: absolute;
    inset: 0.375rem auto auto 0.5rem;
    color: var(--_muted);
    font-size: 0.75rem;
  }
  .pointing {
    cursor: pointer;
  }
  .stage:has(raft-action-menu) {
    overflow: visible;
  }
  /* A quick replay shows no notice. */
  .loading {
    position: absolute;
    inset: 45% 0 auto;
    width: fit-content;
    margin: auto;
    padding: 0.5rem 1rem;
    border: 1px solid var(--_edge);
    border-radius: 12px;
    background: var(--_surface);
    animation: wait 400ms step-end;
  }
  @keyframes wait {
    from {
      visibility: hidden;
    }
  }
  .client {
    position: sticky;
    bottom: 0;
    background: var(--_ground);
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0.375rem;
    align-items: center;
    justify-content: center;
    min-height: var(--_bar);
    padding: 0 0.5rem 0.375rem;
    text-align: center;
    text-wrap: balance;
  }
  .client form, .client label {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
    align-items: center;
    justify-content: center;
  }
  .client [aria-expanded] {
    gap: 0;
    padding-inline-end: 0.125rem;
  }
  .client [aria-expanded="true"] svg {
    rotate: 180deg;
  }
  .client :is(input, select, button) {
    min-height: max(2.375rem, var(--_target));
  }
  .client input {
    width: 3rem;
    text-align: center;
    appearance: textfield;
  }
  .client input::-webkit-inner-spin-button {
    appearance: none;
  }
  .client button {
    padding-inline: 0.5rem;
    font-weight: 700;
  }
`;

export const timelineStyle = css`
  :host {
    display: flex;
    flex-direction: column;
    padding: calc(var(--_margin) / 2) var(--_margin) calc(var(--_margin) * 0.66);
  }
  .lanes {
    position: relative;
    flex: 1;
    min-height: 0;
  }
  canvas {
    position: absolute;
    width: 100%;
    height: 100%;
    color: var(--_ink);
    transition: color 1ms;
    cursor: pointer;
    touch-action: pan-y;
  }
  input[type="range"] {
    flex: none;
    min-height: 1.5rem;
    margin: 0 0 0.25rem;
    background: linear-gradient(var(--_line) 0 0) center / 100% 3px no-repeat;
    appearance: none;
    outline-offset: -2px;
    cursor: pointer;
  }
  input:disabled {
    visibility: hidden;
  }
  .transport {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
    align-items: center;
  }
  .square {
    width: 2.5rem;
    height: 2.5rem;
    padding: 0;
    border-color: var(--_line);
  }
  .clock {
    display: grid;
    justify-items: start;
    margin-inline: 0.25rem auto;
    font-variant-numeric: tabular-nums;
    line-height: 1.15;
  }
  .clock select {
    min-height: 1.5rem;
    margin-inline-start: -0.25rem;
    padding: 0;
    border: 0;
    background: var(--_ground);
    color: var(--_muted);
    font-size: 0.8125rem;
    field-sizing: content;
  }
  button.link[aria-disabled="true"] {
    color: var(--_muted);
    font-weight: 400;
    pointer-events: none;
  }
`;

export const stepStyle = css`
  :host {
    display: flex;
    flex-direction: column;
    container-type: inline-size;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 0.5rem;
    align-items: center;
    min-height: 2.875rem;
    flex: none;
    padding: 0.375rem var(--_margin) 0.25rem;
  }
  h2 {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    width: 100%;
    font-size: 1rem;
    font-weight: 700;
    letter-spacing: -0.01em;
    line-height: 1.2;
  }
  .passed {
    color: var(--_success);
  }
  .failed {
    color: var(--_danger);
  }
  :host([stale]) h2 {
    --_danger: var(--_muted);
    --_success: var(--_muted);
  }
  .segments {
    margin-inline: 0 auto;
    font-size: 0.8125rem;
  }
  .body {
    flex: 1 1 auto;
    min-height: 0;
    padding: 0 var(--_margin) 0.5rem;
    overflow-y: auto;
    outline-offset: -2px;
    scrollbar-width: thin;
  }
  .about {
    line-height: 1.35;
  }
  .first-advice {
    margin-block: 0.25rem;
    padding: 0.25rem 0.5rem;
    border-radius: 8px;
    background: var(--_tint);
    font-size: 0.8125rem;
    line-height: 1.35;
  }
  .details {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(min-content, 0.8fr);
    gap: 0.5rem 1rem;
    align-items: start;
    margin-block-start: 0.25rem;
    grid-auto-rows: max-content;
  }
  dt, thead th, .notes {
    color: var(--_muted);
    font-size: 0.75rem;
    font-weight: 400;
    line-height: 1.5rem;
  }
  dd, tbody :is(th, td) {
    color: inherit;
    font: 0.75rem / 1.125rem var(--_mono);
  }
  dd {
    padding: 0.1875rem 0.5rem;
    border-radius: 6px;
    background: var(--_panel);
    white-space: pre-wrap;
  }
  th, td {
    height: 1.5625rem;
    padding: 0 0.375rem;
    border: 0;
    vertical-align: middle;
    overflow-wrap: normal;
  }
  .variables {
    width: 100%;
    table-layout: fixed;
  }
  .variables th:first-child {
    width: 28%;
  }
  .own td, .variables .own th {
    overflow-wrap: anywhere;
  }
  .own > :is(th, td) {
    padding-block: 0.1875rem;
    vertical-align: top;
    white-space: normal;
  }
  .details:has(.own) {
    grid-template-columns: repeat(auto-fit, minmax(min(14rem, 100%), 1fr));
  }
  tbody tr {
    border-block-start: 1px solid var(--_line);
  }
  tbody button.link {
    color: inherit;
    font-weight: inherit;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-underline-offset: 3px;
  }
  :is(.changed, .wrong) > :is(th, td) {
    font-weight: 700;
  }
  .changed {
    background: var(--_tint);
  }
  .wrong {
    background: var(--_danger-tint);
    color: var(--_danger);
  }
  @container (width < 28rem) {
    h2 {
      font-size: 0.9375rem;
    }
    .details {
      grid-template-columns: minmax(0, 1fr);
    }
  }
`;

export const callsStyle = css`
  :host {
    position: relative;
    display: flex;
    gap: 0 0.625rem;
    align-items: center;
    min-height: 1.875rem;
    padding-inline: var(--_margin);
    overflow: auto hidden;
    color: var(--_muted);
    font-size: 0.75rem;
    white-space: nowrap;
    scrollbar-width: thin;
  }
  button {
    flex: none;
    outline-offset: -2px;
  }
  i {
    display: inline-block;
    width: 1.25rem;
    height: 0.875rem;
    margin-inline-end: 0.375rem;
    border-inline-start: 3px solid var(--_accent);
    background: var(--_tint);
    vertical-align: middle;
  }
  button.link.line {
    min-width: 1.5rem;
  }
  button.link.red {
    color: var(--_danger);
  }
  .keys, .stale {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  /* While time runs the list changes often, and keeps its height. */
  @media (width >= 56.25rem) {
    :host([paused]) {
      flex-wrap: wrap;
      max-height: 3.125rem;
      overflow: hidden auto;
    }
  }
  @media (pointer: coarse), (width < 56.25rem) {
    .keys {
      display: none;
    }
  }
`;
