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
  /* The hint about a minority goes below the request's state. Both are small, so that the row keeps its height. */
  .answer:has(.minority) {
    display: grid;
    flex: 1 1 0;
    grid-template-columns: minmax(0, auto) 1fr;
    grid-auto-rows: max-content;
    align-content: center;
    align-items: center;
    column-gap: inherit;
    min-width: 0;
    height: var(--_target);
    font-size: 0.75rem;
    line-height: 1.05;
  }
  .answer:has(.minority) :is(output, .brief) {
    max-height: calc(2lh + 2px);
    padding-block: 1px;
    line-height: inherit;
  }
  [role="form"] .answer:has(.minority) button.replay:not(:disabled) {
    grid-area: 1 / 2;
    justify-self: start;
    margin-block: calc(-0.5 * var(--_target));
    padding-block: 0;
  }
  @container (width > 33rem) {
    .answer:has(.minority) button.replay {
      min-width: max-content;
    }
  }
  .minority {
    flex: 1 1 0;
    grid-area: 2 / 1 / 3 / 3;
    color: var(--_muted);
  }
  .short {
    display: none;
  }
  @container (max-width: 41rem) {
    .long,
    .answer:has(.minority) .took {
      display: none;
    }
    .short {
      display: inline;
    }
  }
  /* A wide row has room for an answer and the hint side by side. */
  @container (width > 54rem) {
    .answer:has(.minority):has([data-state="answered"], [data-state="none"]) {
      display: flex;
      font-size: inherit;
      line-height: 1.2;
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
  [data-wraps] .answer:has(.minority) {
    display: grid;
    row-gap: 0;
    height: auto;
    min-height: 2rem;
    margin-block: -0.25rem;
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
  [data-wraps] [data-state="answered"],
  [data-wraps] .answer:has(.minority) [data-state="answered"] {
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
    [role="form"] .answer:has(.minority) {
      flex-basis: 100%;
      height: auto;
    }
  }
`;
