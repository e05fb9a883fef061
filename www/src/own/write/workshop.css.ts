import { css } from "lit";

export const layout = css`
  :host {
    display: grid;
    grid-template: minmax(0, 1fr) / 25.5rem minmax(0, 1fr);
  }
  .side {
    overflow-y: auto;
    border-inline-end: 1px solid var(--_line);
    background: var(--_panel);
  }
  .controls {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.75rem;
    padding: 1.5rem 2rem 0;
  }
  .reference {
    padding: 0 2rem 2rem;
  }
  .menu {
    min-height: 2.75rem;
    border-radius: 8px;
    font-size: 1.125rem;
    font-weight: 700;
  }
  .menu * {
    font-size: 1rem;
  }
  .progress {
    display: grid;
    color: var(--_muted);
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 100%;
    accent-color: var(--_accent);
  }
  .outcome:empty {
    margin-block-start: -0.75rem;
  }
  .verdict {
    display: grid;
    gap: 0.5rem;
    padding: 1rem;
    border: 1px solid var(--_mood, var(--_edge));
    border-radius: 12px;
    background: var(--_surface);
  }
  .verdict h2 {
    color: var(--_mood);
    font-size: 1.125rem;
  }
  .failed {
    --_mood: var(--_danger);
  }
  .passed {
    --_mood: var(--_success);
  }
  .verdict ul {
    color: var(--_success);
  }
  .hints p,
  .check {
    margin-block-end: 0.5rem;
    padding: 0.75rem 1rem;
    border-radius: 12px;
    background: var(--_tint);
  }
  details {
    border-block-start: 1px solid var(--_line);
  }
  summary {
    padding-block: 0.75rem;
    font-weight: 700;
    cursor: pointer;
  }
  .fields {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0.625rem 0.5rem;
    padding-block-end: 1rem;
  }
  .fields input {
    flex: none;
  }
  dt {
    white-space: pre-wrap;
  }
  dd {
    margin-block-end: 0.625rem;
    color: var(--_muted);
  }
  .code {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    isolation: isolate;
  }
  .editor {
    overflow-wrap: normal;
  }
  .tools {
    padding: 0.25rem 0.75rem;
    border-block-start: 1px solid var(--_line);
  }
  .keys {
    margin-inline-start: auto;
    font-size: 0.75rem;
  }
  @media (pointer: coarse) {
    .keys {
      display: none;
    }
  }
  /* One column: the controls, the code, the reference. */
  @media (width < 60rem) {
    :host {
      grid-template: auto / minmax(0, 1fr);
    }
    .side {
      display: contents;
    }
    .controls, .reference {
      padding-inline: 1rem;
      background: var(--_panel);
    }
    .reference {
      order: 1;
    }
    .code {
      height: 75dvh;
    }
  }
`;
