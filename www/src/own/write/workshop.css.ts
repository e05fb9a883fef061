import { css } from "lit";

export const layout = css`
  :host {
    display: grid;
    grid-template: auto minmax(0, 1fr) / 25.5rem minmax(0, 1fr);
  }
  .ladder {
    grid-column: 1 / -1;
    padding: 0.25rem 1.25rem;
    border-block-end: 1px solid var(--_line);
  }
  .ladder ol {
    display: flex;
    gap: 0.25rem;
  }
  .ladder li {
    flex: 1;
  }
  .ladder a {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    min-height: 2.75rem;
    padding-inline: 0.625rem;
    border: 2px solid transparent;
    border-radius: 10px;
    color: inherit;
    text-decoration: none;
    white-space: nowrap;
  }
  .ladder a:hover {
    background: var(--_tint);
  }
  .ladder [aria-current] {
    border-color: var(--_accent);
    font-weight: 700;
  }
  .ladder small {
    display: block;
    color: var(--_muted);
    font-size: 0.75rem;
    font-weight: 400;
    line-height: 1;
  }
  .mark {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.75rem;
    height: 1.75rem;
    border: 1px solid var(--_edge);
    border-radius: 50%;
    font-weight: 700;
  }
  .own .mark {
    border-color: var(--_success);
    background: var(--_success);
    color: var(--_ground);
  }
  .solution .mark {
    border: 2px dashed var(--_success);
    color: var(--_success);
  }
  .task {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.625rem;
    font-size: 0.9375rem;
  }
  .task h2 {
    outline: none;
    scroll-margin-block-start: 12rem;
    font-size: 1.5rem;
    font-weight: 700;
    line-height: 1.25;
  }
  .task h3 {
    color: inherit;
    font-size: 1rem;
    font-weight: 700;
  }
  .task ol, .story {
    display: grid;
    gap: 0.375rem;
    padding-inline-start: 1.75rem;
    list-style: decimal;
  }
  .task button.link {
    min-height: 0;
  }
  .task .row {
    margin-block-end: 0.5rem;
  }
  /* Run stays in sight below a long task. */
  .act {
    position: sticky;
    z-index: 1;
    bottom: 0;
    display: grid;
    gap: 0.5rem;
    margin: -0.5rem -0.25rem;
    padding: 0.5rem 0.25rem;
    background: var(--_panel);
    /* The text above fades out, which shows that it goes on. */
    box-shadow: 0 -0.375rem 0.5rem var(--_panel);
  }
  /* Run must not cover the control that has the focus. */
  .task :is(a, button, summary), .menu {
    scroll-margin-block-end: 6rem;
  }
  .outcome {
    outline: none;
    scroll-margin-block: 4.5rem 1rem;
  }
  .next {
    width: 100%;
    min-height: 2.75rem;
  }
  .leave {
    padding-block-end: 0.75rem;
  }
  button.link, button.link:hover:not(:disabled) {
    padding: 0;
    border: 0;
    background: none;
    color: var(--_accent);
    text-align: start;
    text-decoration: underline;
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
    grid-template-columns: minmax(0, 1fr);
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
  .hints p,
  .check {
    margin-block-end: 0.5rem;
    padding: 0.75rem 1rem;
    border-radius: 12px;
    background: var(--_tint);
    white-space: pre-line;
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
    .ladder {
      padding-inline: 0.5rem;
    }
    .ladder ol {
      gap: 0;
    }
    .ladder a {
      justify-content: center;
      padding-inline: 0;
    }
    .ladder .name {
      display: none;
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
