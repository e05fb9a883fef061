/**
 * The report's layout: the text is beside the pictures or, in a narrow container, above and below
 * them.
 */
import { css } from "lit";

export const style = css`
  :host {
    height: 100%;
    container-type: inline-size;
    background: var(--_ground);
  }
  :host(:not([theme])) {
    color-scheme: inherit;
  }
  .report {
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) fit-content(62%) / min(25.5rem, 36%) minmax(0, 1fr);
    height: 100%;
  }
  .column, .advice, .pictures, .inspector, .body {
    display: flex;
    flex-direction: column;
  }
  .column {
    gap: 1rem;
    padding: 1.75rem 2rem;
    overflow-y: auto;
    border-inline-end: 1px solid var(--_line);
    outline-offset: -2px;
    background: var(--_panel);
  }
  .source {
    display: flex;
    gap: 1rem;
    justify-content: space-between;
  }
  .source b {
    flex: none;
  }
  .failed {
    color: var(--_danger);
  }
  .passed, output {
    color: var(--_success);
  }
  h2 {
    margin-block: 1.25rem 0.75rem;
    font-size: 1.75rem;
    font-weight: 700;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  h3 {
    color: inherit;
    font-size: 0.875rem;
    font-weight: 700;
  }
  .what {
    font-size: 1.0625rem;
    line-height: 1.55;
    white-space: pre-wrap;
  }
  .buttons {
    display: flex;
    gap: 0.5rem;
  }
  .buttons button {
    min-width: 3.5rem;
    min-height: 3.5rem;
    border-radius: 12px;
    font-size: 1.125rem;
  }
  .buttons .primary {
    flex: 1;
    gap: 0.625rem;
    font-weight: 700;
  }
  .buttons svg {
    width: 1.5rem;
    height: 1.5rem;
  }
  [aria-disabled="true"] {
    opacity: 0.5;
  }
  .card {
    padding: 0.75rem 1rem;
    border: 1px solid var(--_line);
    border-radius: 12px;
    background: var(--_surface);
  }
  .caveat {
    margin-top: 0.75rem;
  }
  .step {
    min-height: 6rem;
    margin-top: 0.5rem;
    border-color: var(--_accent);
    font-size: 1rem;
  }
  .step b {
    display: block;
    color: var(--_accent);
    font-size: 0.875rem;
  }
  .to-step {
    display: flex;
    margin-top: 0.25rem;
  }
  .culprit {
    border-color: var(--_danger);
  }
  .culprit b {
    color: var(--_danger);
  }
  .advice {
    gap: 0.625rem;
  }
  .check {
    border-color: transparent;
    background: var(--_tint);
    font-size: 0.9375rem;
    white-space: pre-line;
  }
  .command {
    display: flex;
    gap: 0.25rem;
    align-items: center;
    justify-content: space-between;
    padding-inline-end: 0.375rem;
  }
  .command code {
    display: block;
    font-size: 0.75rem;
    white-space: pre-wrap;
  }
  .command code span {
    display: inline-block;
  }
  .command button, .rows span, .head button {
    flex: none;
  }
  .rows span {
    max-width: 100%;
  }
  .rows button {
    flex-wrap: wrap;
    row-gap: 0;
    justify-content: space-between;
    width: 100%;
    text-align: start;
  }
  .contradiction li {
    margin-bottom: 0.25rem;
    border-inline-start: 4px solid var(--_success);
  }
  .contradiction li:last-child {
    border-color: var(--_danger);
  }
  .contradiction p {
    padding-inline: 0.625rem;
  }
  summary, .summary > p {
    padding-block: calc((var(--_target) - 1.25rem) / 2);
  }
  summary {
    font-weight: 700;
    cursor: pointer;
  }
  .notes p {
    margin-top: 0.375rem;
    white-space: pre-wrap;
  }
  .pictures {
    grid-area: 1 / 2 / 3;
    gap: 0.5rem;
    padding: 1rem 1.5rem 0.75rem;
    overflow-y: auto;
  }
  /* On a laptop, a second line of buttons would push the step's message out of sight. */
  .tools button {
    padding-inline: 0.3125rem;
  }
  .guesses {
    font-size: 0.8125rem;
  }
  /* This is the height of five replicas and one row of clients. */
  raft-report-diagram {
    flex: 1 0 19rem;
  }
  raft-report-diagram:has(~ .asked) {
    min-height: 23rem;
  }
  .drawer {
    flex: 0.3 0 15rem;
    min-height: 0;
  }
  .drawer.evidence {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0.375rem;
    height: auto;
  }
  .at-clue {
    flex: 1 1 100%;
    box-sizing: border-box;
    /* Long advice must leave room for the message in a low window. */
    max-height: max(7.25rem, 100dvh - 37rem);
    overflow-y: auto;
    padding: 0.375rem 0.75rem;
    border-radius: 12px;
    background: var(--_tint);
  }
  .evidence > div {
    flex: 1 1 16rem;
    box-sizing: border-box;
    height: 7rem;
    padding: 0.5rem 0.75rem;
    overflow-y: auto;
    border-radius: 12px;
    background: var(--_panel);
    overflow-wrap: anywhere;
  }
  /* A stage that opens unasked shrinks to fit the window, so that it hides no evidence. */
  raft-report-stage.drawer {
    flex: 0.3 1 24rem;
    min-height: min-content;
  }
  raft-report-stage.asked {
    flex-shrink: 0;
  }
  .inspector {
    min-height: 0;
    border-top: 2px solid var(--_accent);
    border-inline-end: 1px solid var(--_line);
    background: var(--_surface);
    box-shadow: 0 -6px 16px #0002;
  }
  .head {
    display: flex;
    align-items: center;
    padding: 0.5rem 0.75rem 0.25rem 2rem;
  }
  .head h3 {
    flex: 1;
    max-height: 4.5em;
    overflow: hidden;
    font-size: 1rem;
  }
  .body {
    gap: 0.25rem;
    padding: 0 2rem 1rem;
    overflow-y: auto;
    outline-offset: -2px;
  }
  .body input {
    width: 6rem;
  }
  pre {
    margin: 0;
    white-space: pre-wrap;
  }
  .reasons {
    padding-inline-start: 1rem;
    list-style: disc;
  }
  .reasons li {
    margin-bottom: 0.25rem;
  }
  .causes {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
    padding: 0.5rem 2rem;
    border-top: 1px solid var(--_line);
    font-size: 0.8125rem;
  }
  .causes span::before {
    content: "";
    display: inline-block;
    width: 1.25rem;
    margin-inline-end: 0.5rem;
    border-top: 3px solid var(--_accent);
    vertical-align: middle;
  }
  .causes .future::before {
    border-top: 3px dashed var(--_success);
  }
  .unseen {
    top: 0;
  }
  @container (width < 56rem) {
    .report {
      display: flex;
      flex-direction: column;
      overflow-y: auto;
    }
    .column {
      display: contents;
    }
    .verdict, .steps, .advice, .pictures {
      flex: none;
      padding: 0.75rem 1rem;
    }
    .verdict, .steps, .advice {
      background: var(--_panel);
    }
    h2 {
      margin-block: 0.5rem;
      font-size: 1.375rem;
    }
    .what {
      font-size: 1rem;
      line-height: 1.45;
    }
    .buttons button {
      min-height: 3rem;
    }
    .advice {
      flex-grow: 1;
      order: 1;
    }
    raft-report-diagram {
      flex: none;
      height: 29rem;
    }
    .drawer {
      flex: none;
      height: 26rem;
    }
    .at-clue {
      max-height: none;
    }
    .evidence > div {
      height: auto;
      max-height: 14rem;
    }
    raft-report-stage.drawer {
      flex: none;
      height: 32rem;
    }
    .inspector {
      position: sticky;
      bottom: 0;
      flex: none;
      order: 2;
      max-height: 45dvh;
    }
    .head, .body, .causes {
      padding-inline: 1rem;
    }
  }
`;
