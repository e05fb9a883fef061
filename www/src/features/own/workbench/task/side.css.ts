/** The workbench's left column: the ladder, the task and the checklist. */
import { css } from "lit";

export const sideStyle = css`
  .ladder {
    flex: none;
    padding: calc(var(--_margin) * 0.66) var(--_margin) 0.5rem;
  }
  .ladder ol {
    display: flex;
    gap: 0.375rem;
  }
  .ladder a {
    display: grid;
    place-items: center;
    width: calc(var(--_target) - 0.25rem);
    aspect-ratio: 1;
    border: 1px solid var(--_edge);
    border-radius: 50%;
    color: var(--_muted);
    font-size: 0.8125rem;
    font-weight: 700;
    text-decoration: none;
  }
  .ladder li {
    min-width: 0;
  }
  .ladder li a {
    max-width: 100%;
  }
  .ladder a:hover {
    border-color: var(--_accent);
  }
  .ladder [aria-current] {
    border-color: var(--_accent);
    background: var(--_accent);
    color: var(--_on-accent);
  }
  .ladder .own {
    border-color: var(--_success);
    background: var(--_success);
    color: var(--_ground);
  }
  .ladder .solution {
    border: 2px dashed var(--_success);
    background: none;
    color: var(--_success);
  }
  .ladder .fails {
    border-color: var(--_danger);
    background: var(--_danger);
    color: var(--_ground);
  }
  .ladder .old {
    border-color: var(--_edge);
    background: none;
    color: var(--_muted);
  }
  .ladder :is(.own, .solution, .fails)[aria-current] {
    box-shadow: 0 0 0 2px var(--_panel), 0 0 0 4px var(--_accent);
  }
  .ladder p {
    margin-block-start: 0.375rem;
    font-size: 0.75rem;
  }
  .task {
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem;
    padding: 0.5rem var(--_margin);
  }
  .task h2 {
    outline: none;
    font-size: 1.375rem;
    font-weight: 700;
    letter-spacing: -0.02em;
    line-height: 1.25;
  }
  .goal {
    font-size: 0.9375rem;
  }
  .side h3 {
    color: inherit;
    font-size: 0.875rem;
    font-weight: 700;
  }
  .sections {
    position: sticky;
    top: 0;
    gap: 0 0.75rem;
    font-size: 0.8125rem;
    background: var(--_panel);
  }
  .sections button {
    font-weight: 600;
    line-height: 1.5rem;
    text-decoration: none;
  }
  .sections [aria-expanded="true"] {
    text-decoration-line: underline;
    text-decoration-thickness: 2px;
    text-underline-offset: 4px;
  }
  .rules, .help, .hints, .hints > div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem;
  }
  .rules {
    font-size: 0.8125rem;
    line-height: 1.35;
  }
  /* The button that unfolds the requirements is their heading. */
  .rules h3 {
    display: none;
  }
  .goal .away {
    margin-inline-end: 0.375rem;
  }
  summary {
    padding-block: 0.375rem;
    font-weight: 700;
    cursor: pointer;
  }
  .fields {
    display: grid;
    gap: 0.5rem;
  }
  .task dt {
    white-space: pre-wrap;
  }
  .task dd {
    margin-block-end: 0.625rem;
    color: var(--_muted);
  }
  .checklist {
    display: flex;
    flex: 1 0 26%;
    flex-direction: column;
    min-height: 0;
    border-block-start: 1px solid var(--_line);
  }
  .checklist header {
    display: flex;
    justify-content: space-between;
    padding: 0.75rem var(--_margin) 0.25rem;
  }
  .checklist ol {
    flex: 1 1 0;
    padding: 2px calc(var(--_margin) - 0.625rem);
    overflow-y: auto;
    scrollbar-width: thin;
    scroll-padding-block: 3rem;
  }
  /* An unfolded section is shown in full, and scrolls together with the tests. */
  .task:has([aria-expanded="true"]) + .checklist, .task:has([aria-expanded="true"]) + .checklist ol {
    flex: none;
  }
  .fold .choose > svg {
    margin-inline-start: auto;
  }
  .fold [aria-expanded="true"] > svg {
    rotate: 180deg;
  }
  .checklist li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    border-radius: 8px;
  }
  .checklist .choose {
    gap: 0.625rem;
    align-items: start;
    justify-content: start;
    padding: 0.375rem 0.625rem;
    border: 0;
    background: none;
    line-height: 1.25rem;
    text-align: start;
    outline-offset: -2px;
  }
  .checklist small {
    grid-column: 1 / -1;
    padding: 0 0.625rem 0.5rem 2.5rem;
    color: var(--_muted);
    font-size: 0.8125rem;
    line-height: 1.35;
  }
  .sign {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.25rem;
    height: 1.25rem;
    border-radius: 50%;
  }
  .passed .sign {
    color: var(--_success);
  }
  .passed .sign svg.drawn {
    stroke-width: 3;
  }
  .waiting .sign {
    box-shadow: inset 0 0 0 1px var(--_edge);
  }
  .checklist :is(.waiting, .not_reached, .old, .old.passed .sign, .remove) {
    color: var(--_muted);
  }
  .checklist .failed:not(.old) {
    color: var(--_danger);
  }
  .old .cross {
    background: var(--_muted);
  }
  .seed {
    margin-inline-start: 1rem;
  }
  .remove {
    align-self: start;
    padding: 0;
  }
  .chosen {
    background: var(--_tint);
  }
  .chosen .choose {
    font-weight: 700;
  }
  .chosen.failed:not(.old) {
    background: var(--_danger-tint);
  }
`;
