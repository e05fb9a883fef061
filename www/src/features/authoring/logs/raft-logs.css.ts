/** The style of `<raft-logs>`. */
import { css } from "lit";

export const logsStyle = css`
  :host {
    --_rem: max(1em, 13.4px);
    container-type: inline-size;
    width: 100%;
    margin-block: 1em;
  }
  .figure {
    /* See unread.ts. */
    --_answers-rems: 12;
    position: relative;
    border-radius: 16px;
    background: var(--raft-ground, var(--_panel));
    font-size: 0.875rem;
  }
  .unread {
    padding: 1rem 1.25rem;
  }
  .retry {
    display: flex;
    margin-block: 0.5rem;
  }
  slot {
    display: block;
    font-family: var(--_mono);
    white-space: pre-line;
  }
  .good {
    color: var(--_success);
  }
  .bad {
    color: var(--_danger);
  }
  .small {
    color: var(--_muted);
    font-size: 0.8125rem;
  }
  .picture {
    position: relative;
  }
  .picture svg {
    display: block;
    width: 100%;
  }
  /* The table takes no room, because the contents of its cells lie over the picture. */
  th, td {
    padding: 0;
    border: 0;
  }
  .unseen {
    inset: 0 auto auto 0;
  }
  .picture table .spot, .picture table button.spot:hover {
    position: absolute;
    min-width: 0;
    min-height: 0;
    padding: 0;
    border: 0;
    outline-offset: 0;
    background: none;
    color: transparent;
    font-size: 1rem;
    font-weight: 700;
    text-align: center;
    forced-color-adjust: none;
  }
  .spot.name {
    border-radius: 2rem;
  }
  .picture table .name:focus-visible {
    outline-offset: 2px;
  }
  :is(button, input).spot:hover {
    box-shadow: 0 0 0 2px var(--_accent);
  }
  .picture table input.spot:focus {
    outline: 2px solid var(--_ink);
    outline-offset: -2px;
    background: var(--_surface);
    box-shadow: none;
    color: var(--_ink);
  }
  input::placeholder {
    color: var(--_edge);
    font-weight: 400;
  }
  input:focus::placeholder {
    color: transparent;
  }
  input:not(:focus)::selection {
    background: transparent;
    color: transparent;
  }
  .hint {
    position: absolute;
    display: none;
    align-items: center;
    padding-inline-start: 0.625rem;
    color: var(--_muted);
    font-size: 0.8125rem;
    white-space: nowrap;
    pointer-events: none;
  }
  input:focus + .hint {
    display: flex;
  }
  .below {
    padding-inline: 1.25rem;
  }
  .finding, .asked {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0.5rem 1rem;
    min-height: 3.25rem;
    padding-block: 0.5rem;
    border-block-start: 1px solid var(--_line);
  }
  .finding p {
    outline: none;
  }
  .demos, .options {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
  }
  .demos {
    flex: none;
    flex-direction: column;
  }
  .demos button {
    min-width: 9.5rem;
    gap: 0.25rem;
    font-size: 0.8125rem;
    font-weight: 650;
  }
  .demos button:not(.primary) {
    border-color: var(--_line);
    color: var(--_accent);
  }
  .demos svg {
    width: 0.875rem;
    height: 0.875rem;
  }
  .asked {
    flex-wrap: wrap;
  }
  .question .finding {
    min-height: 0;
    padding-block: 0 0.75rem;
    border: 0;
  }
  .options button[aria-pressed="true"] {
    border-color: var(--_accent);
    outline-offset: 3px;
    background: var(--_tint);
    box-shadow: 0 0 0 1px var(--_accent);
    color: var(--_ink);
    font-weight: 700;
  }
  .status:not(:empty) {
    padding-block-end: 0.75rem;
  }
  .run .finding {
    border: 0;
    font-size: 0.875rem;
  }
  .run raft-story {
    margin: 0;
    font-size: inherit;
  }
  .run > :not(raft-story) {
    padding-inline: 1.25rem;
  }
  .run pre {
    white-space: pre-wrap;
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    padding: 0.125rem 0.625rem 0;
    font-size: 0.75rem;
  }
  .tools span {
    display: flex;
  }
  .tools [aria-expanded] {
    margin-inline-end: auto;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-underline-offset: 0.25em;
  }
  .assumptions {
    padding-inline: 1.25rem;
  }
  dialog[open] {
    display: flex;
    flex-direction: column;
    width: min(80rem, 100vw - 0.5rem);
    max-width: none;
    height: 50rem;
    max-height: calc(100dvh - 0.5rem);
    padding: 0;
    background: var(--_ground);
  }
  dialog header {
    padding: 0.25rem 0.5rem 0 1rem;
  }
  raft-cluster {
    flex: 1;
    height: 0;
  }
  @container (width < 30rem) {
    .figure {
      --_answers-rems: 19;
    }
    .below, .assumptions {
      padding-inline: 0.75rem;
    }
    .finding {
      flex-direction: column;
      align-items: stretch;
      padding-block: 0.75rem;
    }
    .demos {
      flex-direction: row;
    }
    .demos button {
      flex: 1 1 auto;
      min-width: 0;
    }
    .tools {
      justify-content: start;
      padding-inline: 0.125rem;
    }
  }
  @media screen {
    .on-paper, .run ~ :not(dialog) {
      display: none;
    }
  }
  @media print {
    :host {
      break-inside: avoid;
    }
    .figure, .assumptions {
      background: none;
      color: var(--_ink);
      color-scheme: light;
    }
    .finding {
      min-height: 0;
    }
    .printout:not(:empty) + .picture, .demos, .options .primary, .run, .status, .tools, input {
      display: none;
    }
  }
`;
