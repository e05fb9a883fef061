/** The grid of the workbench at its three widths. */
import { css } from "lit";

export const layout = css`
  :host {
    --_margin: 1.5rem;
    --_bar: 3.25rem;
    --_code-size: 0.8125rem;
    --_step-height: var(--_step-size, clamp(min(15.5rem, 36%), 30%, 20rem));
    position: relative;
    display: grid;
    grid-template-areas: "side code cluster" "side step time" "act step time";
    grid-template-columns: var(--_task-size, clamp(19.5rem, 21%, 25rem)) minmax(0, 1fr) var(--_cluster-size, 31%);
    grid-template-rows: calc(100% - var(--_step-height)) minmax(0, 1fr) auto;
  }
  .tabs, .bar .near {
    display: none;
  }
  .side {
    grid-area: side;
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow-y: auto;
    background: var(--_panel);
    scrollbar-width: thin;
  }
  .middle {
    display: contents;
  }
  .act {
    grid-area: act;
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem 0.5rem;
    padding: 0.5rem var(--_margin) 1rem;
    border-block-start: 1px solid var(--_line);
    background: var(--_panel);
  }
  .act .big {
    flex: 1;
    gap: 0.5rem;
    min-height: 3.5rem;
    padding-inline: 0.5rem;
    border-radius: 12px;
    font-size: 1.125rem;
    font-weight: 700;
    line-height: 1.2;
    text-align: center;
  }
  .act .big.next {
    font-size: 1rem;
  }
  .act .big.again {
    flex: 0 0 3.5rem;
    border-color: var(--_line);
  }
  .act svg {
    flex: none;
    width: 1.25rem;
    fill: currentColor;
  }
  .act > :is(.progress, .link) {
    width: 100%;
  }
  .act > button.link {
    font-size: 0.8125rem;
  }
  .discarded {
    display: contents;
  }
  .discarded:has(p) {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
    width: 100%;
    padding: 0.5rem 0.75rem;
    border-radius: 8px;
    background: var(--_tint);
    font-size: 0.8125rem;
  }
  .progress {
    display: grid;
    gap: 0;
    color: var(--_muted);
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 100%;
    accent-color: var(--_accent);
  }
  .code {
    grid-area: code;
    display: flex;
    flex-direction: column;
    min-height: 0;
    isolation: isolate;
  }
  .code .menu {
    margin-inline-end: auto;
  }
  .editor {
    flex: 1;
    min-height: 0;
  }
  .said:not(:empty), .code > input, .problem {
    margin: 0 var(--_margin) 0.5rem;
  }
  .problem {
    padding: 0.375rem 0.75rem;
  }
  .at-risk {
    padding: 0.125rem var(--_margin);
    border-block-start: 1px solid var(--_line);
    font-size: 0.75rem;
  }
  raft-workbench-calls {
    flex: none;
  }
  raft-workbench-step {
    grid-area: step;
    min-height: 0;
    border-block-start: 1px solid var(--_line);
  }
  raft-workbench-cluster {
    grid-area: cluster;
    min-height: 0;
    overflow: hidden auto;
  }
  raft-workbench-timeline {
    grid-area: time;
    min-height: 0;
    border-block-start: 1px solid var(--_line);
  }
  .keep {
    min-height: 2.5rem;
    padding-inline: 0.5rem;
    gap: 0.125rem;
    font-weight: 700;
  }
  .splitter {
    z-index: 1;
    justify-self: start;
    width: 9px;
    margin-inline-start: -5px;
    background: linear-gradient(var(--_line) 0 0) center / 1px 100% no-repeat;
    cursor: col-resize;
    touch-action: none;
    user-select: none;
    -webkit-user-select: none;
  }
  .of-task {
    grid-area: 1 / 2 / -1;
  }
  .of-cluster {
    grid-area: cluster-start / 3 / -1;
  }
  .of-step {
    grid-area: 2 / 2 / auto / -1;
    width: 100%;
    height: 9px;
    margin: -4px 0 0;
    background: none;
    cursor: row-resize;
  }
  .splitter:is(:hover, :focus-visible) {
    background: var(--_tint);
    outline-offset: -2px;
  }
  .skip:not(:focus) {
    position: absolute;
    clip-path: inset(50%);
  }
  .drafts {
    display: grid;
    flex: none;
    max-height: 10rem;
    padding: 0.25rem var(--_margin);
    overflow-y: auto;
  }
  .clue {
    white-space: pre-line;
  }
  .verdict summary {
    padding-block: 0.125rem;
  }
  .verdict .check {
    padding-block: 0.25rem;
    font-size: 0.8125rem;
    line-height: 1.35;
  }
  .verdict, .verdict details > div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.375rem;
  }
  /* The pane grows to hold the ending, and only the beginning of the rest. */
  .more {
    max-height: 4rem;
  }
  .ending, .ending ul {
    display: grid;
    gap: 0.375rem;
  }
  .ending ol, .ending ol li {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
    align-items: center;
  }
  .ending ol li {
    padding: 0.125rem 0.625rem 0.125rem 0.375rem;
    border-radius: 1rem;
    background: var(--_success);
    color: var(--_ground);
    font-weight: 700;
  }
  .ending h3 {
    color: inherit;
    font-size: inherit;
    font-weight: 700;
  }
  .ending ul {
    padding-inline-start: 1.25rem;
    list-style: disc;
  }
  .hints p, .check {
    padding: 0.5rem 0.75rem;
    border-radius: 8px;
    background: var(--_tint);
    white-space: pre-line;
  }
  .rules ol, .test-steps {
    display: grid;
    gap: 0.375rem;
    padding-inline-start: 1.75rem;
    list-style: decimal;
  }
  /* The starters' lines have up to 70 characters, and must not wrap on a laptop. */
  @media (75rem <= width < 85rem) {
    :host {
      --_code-size: 0.75rem;
    }
  }
  /* The code gives up a little room for a failing step, and more only on request or at the ending. */
  @media (width >= 75rem) {
    .middle {
      grid-area: 1 / 2 / -1;
      display: flex;
      flex-direction: column;
      min-height: 0;
    }
    .code {
      flex: 1 1 0;
      min-height: 10rem;
    }
    :host([writing]) .code {
      min-height: min(50%, 100% - var(--_step-height));
    }
    .of-step {
      flex: none;
      margin-block-end: -5px;
    }
    raft-workbench-step {
      flex: 0 1 var(--_step-height);
      box-sizing: border-box;
    }
    raft-workbench-step[explains]:not([verdict]) {
      flex-basis: auto;
      min-height: var(--_step-height);
      max-height: 40%;
    }
    raft-workbench-step[verdict]:has(.ending, details[open]) {
      flex-basis: auto;
      min-height: var(--_step-height);
      max-height: 60%;
    }
  }
  /* The ring goes under the code. */
  @media (width < 75rem) {
    :host {
      --_margin: 1rem;
      --_bar: 2.75rem;
      grid-template-areas: "side code code" "side step cluster" "side time cluster" "act time cluster";
      grid-template-columns: var(--_task-size, 16rem) minmax(0, 1fr) var(--_cluster-size, 37%);
      grid-template-rows: calc(100% - max(18rem, var(--_step-size, 61%))) minmax(0, 1fr) auto auto;
    }
    raft-workbench-cluster {
      border-block-start: 1px solid var(--_line);
    }
    raft-workbench-timeline::part(lanes) {
      flex: 0 0 5.75rem;
    }
  }
  /* While the code has no run, it gets the room of the ring. */
  @media (56.25rem <= width < 75rem) {
    .middle:has([verdict]) ~ raft-workbench-timeline::part(lanes) {
      display: none;
    }
    :host([writing]) {
      grid-template-rows: calc(100% - 10rem) minmax(0, 1fr) 0 auto;
    }
    :host([writing]) raft-workbench-step {
      grid-row-end: -1;
    }
    :host([writing]) :is(raft-workbench-timeline, .of-step), :host([writing]) ::part(stage) {
      display: none;
    }
  }
  /* The parts are tabs. The step is beneath the code. */
  @media (width < 56.25rem) {
    :host {
      --_margin: 0.75rem;
      display: flex;
      flex-direction: column;
    }
    .tabs {
      display: flex;
      flex: none;
      border-block-end: 1px solid var(--_line);
    }
    /* A keyboard on the screen covers the big button. */
    .bar .near {
      display: flex;
      color: var(--_accent);
    }
    .keep {
      font-size: 0.8125rem;
    }
    .keep svg {
      display: none;
    }
    .tabs button {
      flex: 1;
      min-height: 2.75rem;
      border: solid transparent;
      border-width: 0 0 3px;
      border-radius: 0;
      background: none;
      color: var(--_muted);
      outline-offset: -2px;
    }
    .tabs [aria-pressed="true"] {
      border-color: var(--_accent);
      color: var(--_ink);
      font-weight: 700;
    }
    .side, .code, raft-workbench-cluster {
      flex: 1;
      border: 0;
    }
    raft-workbench-step {
      flex: 0 0 30%;
    }
    .code {
      flex-basis: 0;
      min-height: 8rem;
    }
    raft-workbench-step[verdict]:has(.ending, details[open]) {
      flex: 0 1 auto;
    }
    raft-workbench-timeline {
      flex: none;
    }
    .act {
      position: sticky;
      bottom: 0;
      order: 1;
      padding-block: 0.375rem;
    }
    .act .big {
      min-height: 2.75rem;
      font-size: 1rem;
    }
    .splitter, :host([writing][tab="code"]) :is(raft-workbench-step, raft-workbench-timeline), :host(:not([tab="task"])) :is(.side, .act > .link) {
      display: none;
    }
    :host(:not([tab="code"])) :is(.code, raft-workbench-step), :host(:not([tab="cluster"])) raft-workbench-cluster {
      display: none;
    }
    :host([tab="task"]) raft-workbench-timeline {
      display: none;
    }
    :host([tab="code"]) ::part(lanes), :host([tab="code"]) ::part(slider) {
      display: none;
    }
  }
  @media (width < 56.25rem) and (height < 50rem) {
    raft-workbench-timeline::part(lanes) {
      display: none;
    }
  }
`;
