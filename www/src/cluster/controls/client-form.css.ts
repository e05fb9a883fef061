import { css } from "lit";

export const formStyle = css`
  :host {
    container-type: inline-size;
  }
  [role="form"] {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    height: var(--_target);
  }
  .verbs,
  .answer,
  .outcome {
    display: contents;
  }
  .you {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.25rem;
    padding-inline: 0.25rem;
  }
  .you svg {
    width: 1.75rem;
    height: 1.75rem;
    fill: currentColor;
  }
  [role="form"] > input {
    /* An estimate, for browsers without field-sizing. */
    width: calc(var(--_letters, 1) * 1ch + 1.25rem);
    min-width: min(2.75rem, 13cqi);
    max-width: min(9rem, 15cqi);
    text-align: center;
  }
  @supports (field-sizing: content) {
    [role="form"] > input {
      width: auto;
      field-sizing: content;
    }
  }
  .verb {
    flex: none;
    max-width: min(9rem, 20cqi);
    padding-inline: 0.875rem;
  }
  /* “Put” keeps its width when it is no longer stressed. */
  button.verb {
    font-weight: 650;
  }
  .verb span,
  .entry > span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .verb span {
    white-space: nowrap;
  }
  .verbs > .opener {
    position: relative;
    flex: none;
    margin-inline: -0.25rem;
    padding: 0;
    border-color: transparent;
    background: none;
    color: var(--_muted);
  }
  /* An option that is hidden in the closed menu still affects the requests. */
  [data-adjusted] .verbs > .opener {
    background: var(--_tint);
    color: var(--_accent);
  }
  .opener > span {
    position: absolute;
    width: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .menu .entry {
    color: var(--_accent);
    font-weight: 650;
  }
  .menu label {
    display: grid;
    grid-template-columns: 5rem minmax(0, 1fr);
    padding: 0.25rem 0.5rem;
    color: var(--_muted);
  }
  .menu :is(input, select) {
    color: var(--_ink);
  }
  output,
  .hint,
  .brief {
    flex: 1 1 0;
    min-width: 0;
    /* Two lines may reach into the gaps around the row, so that the stage never moves. */
    max-height: calc(var(--_target) + 0.5rem);
    color: var(--_muted);
    line-height: 1.2;
  }
  output {
    padding-block: 1px;
    overflow: auto;
    scrollbar-width: thin;
    unicode-bidi: isolate;
  }
  output b {
    display: inline-block;
  }
  em,
  [data-state="answered"] {
    color: var(--_ink);
    font-style: normal;
  }
  small {
    display: block;
    font-size: 0.75rem;
  }
  /* The button stands directly after the answer. */
  .outcome:has(.took) {
    display: grid;
    min-width: 0;
  }
  output:has(+ .took) {
    max-height: calc(var(--_target) - 0.25rem);
  }
  .took {
    color: var(--_muted);
    line-height: 1;
    white-space: nowrap;
  }
  button.replay {
    flex: none;
    padding-inline: 0.25rem;
    color: var(--_accent);
    font-weight: 650;
  }
  /* A narrow row has room for an answer or a hint. Only an urgent hint wins, and only if it fits. */
  @container (max-width: 47rem) {
    :where(.outcome:has([data-state="answered"])) ~ .hint {
      display: none;
    }
  }
  @container (23rem <= width <= 47rem) {
    .answer:has(.urgent) > :is(.outcome, .replay) {
      display: none;
    }
    .hint.urgent {
      display: block;
      font-size: 0.75rem;
    }
  }
  [data-state="failed"] {
    color: var(--_danger);
  }
  [data-state="none"] {
    flex: none;
  }
  .brief,
  .in-full {
    display: none;
  }
  /* A narrow row shows a few words. Screen readers and the menu get the complete sentences. */
  @container (max-width: 41rem) {
    .brief,
    .in-full {
      display: block;
    }
    .in-full p {
      padding: 0.25rem 0.5rem;
    }
    .brief {
      overflow: hidden;
      white-space: pre-line;
    }
    .brief b {
      display: inline-block;
    }
    .brief + output {
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  @container (max-width: 33rem) {
    [role="form"] {
      gap: 0.25rem;
    }
    /* The answer needs the room, so the target for a finger reaches over its end. */
    button.replay,
    button.replay:hover:not(:disabled) {
      justify-content: end;
      min-width: 2.5rem;
      margin-inline: -1.5rem 0;
      padding: 0;
      border: 0;
      background: none;
    }
    .you,
    .hint,
    .replay span {
      display: none;
    }
    .verbs > .opener {
      min-width: 2.5rem;
      margin-inline-end: -0.125rem;
    }
    .verb {
      padding-inline: min(0.5rem, 2cqi);
    }
    output,
    .brief {
      font-size: 0.75rem;
    }
  }
  /* See form-wrap.ts. */
  [role="form"][data-wraps] {
    flex-wrap: wrap;
    row-gap: 0.25rem;
    height: auto;
  }
  [role="form"][data-wraps] > input {
    max-width: calc(100% - 1.5rem);
    padding-inline: 0.3125rem;
  }
  [data-wraps] :is(.verbs, .answer) {
    display: flex;
    align-items: center;
    gap: inherit;
  }
  [data-wraps] .answer {
    flex: 1 1 11rem;
    min-width: 0;
    min-height: 1.5rem;
  }
  [data-wraps] .verb[data-short] span {
    display: none;
  }
  [data-wraps] .verb[data-short]::after {
    content: attr(data-short);
  }
  [data-wraps] output b {
    display: inline;
  }
  [data-wraps] .brief {
    white-space: normal;
  }
  [data-wraps] [data-state="answered"] {
    max-height: 6rem;
    overflow-wrap: anywhere;
  }
  /* The button keeps its size for a finger, without making its line higher. */
  [data-wraps] .answer button.replay:not(:disabled) {
    margin-block: 0 calc(1.5rem - var(--_target));
    padding-block: 0 calc(var(--_target) - 1.5rem);
  }
  /* With enlarged text on a phone, the controls fill the row, and the answer goes below them. */
  @container (max-width: 19rem) {
    [role="form"] {
      flex-wrap: wrap;
      height: auto;
    }
    .verb {
      max-width: 40cqi;
    }
    output:not([data-state="none"]),
    .outcome,
    .brief {
      flex-basis: 100%;
    }
  }
`;
