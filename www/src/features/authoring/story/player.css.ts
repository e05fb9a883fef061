/** The style of a story's player. */
import { css } from "lit";

export const playerStyle = css`
  .figure {
    position: relative;
    border-radius: 1rem;
    background: var(--raft-ground, var(--_panel));
  }
  .good {
    color: var(--_success);
  }
  .bad {
    color: var(--_danger);
  }
  .bar, .steps, .controls, .remark {
    margin-inline: var(--_inset, 1.25rem);
    padding-block: 0.75rem;
  }
  .steps, * + .remark {
    border-block-start: 1px solid var(--_line);
  }
  .bar, .controls, .numbers, .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem;
  }
  .bar {
    border-block-end: 1px solid var(--_line);
    font-size: 0.8125rem;
  }
  .bar p {
    flex: 1 1 14rem;
  }
  .bar strong {
    margin-inline-end: 0.25rem;
  }
  .bar button {
    min-width: 11.5rem;
  }
  .picture, .sentences {
    position: relative;
  }
  .picture svg {
    position: absolute;
    width: 100%;
    height: 100%;
  }
  .steps {
    display: grid;
    padding-block-end: 0;
  }
  .caption {
    margin-block-end: 0.25rem;
    font-size: 1.1875rem;
    font-weight: 700;
    line-height: 1.3;
  }
  .sentences button, .sentences button:hover:enabled {
    display: block;
    width: 100%;
    min-height: 0;
    padding: 0;
    border: 0;
    outline-offset: -2px;
    background: none;
    text-align: start;
    user-select: text;
    -webkit-user-select: text;
  }
  .sentences button:is(:hover, [aria-current="true"]) {
    color: var(--_ink);
  }
  .note {
    margin-block-start: 0.25rem;
    color: var(--_muted);
    font-style: italic;
  }
  .note:lang(zh) {
    font-style: normal;
  }
  .note.bad {
    color: var(--_danger);
    font-style: normal;
    font-weight: 600;
  }
  .controls {
    justify-content: end;
    padding-block-end: 1rem;
  }
  .controls > button {
    gap: 0.25rem;
    font-weight: 650;
  }
  .controls > button[aria-disabled="true"] {
    opacity: 0.45;
    cursor: default;
  }
  .numbers {
    flex: 1 1 10rem;
    font-variant-numeric: tabular-nums;
  }
  .numbers input {
    flex: 1;
    width: 0;
    margin: 0;
  }
  .numbers span {
    min-width: 9ch;
    text-align: center;
  }
  .numbers button {
    min-width: 2rem;
    min-height: 2rem;
    padding: 0;
    border-color: var(--_line);
    border-radius: 50%;
    background: none;
    color: var(--_muted);
  }
  .numbers .past {
    border-color: transparent;
    background: var(--_tint);
    color: var(--_accent);
  }
  .numbers button[aria-pressed="true"]:enabled {
    background: var(--_accent);
    color: var(--_on-accent);
    font-weight: 700;
  }
  .tools {
    gap: 0;
    padding: 0.125rem 0.625rem 0;
    color: var(--_muted);
    font-size: 0.75rem;
  }
  .tools p {
    margin-inline: 0.625rem auto;
  }
  .live {
    font-size: 1rem;
  }
  raft-cluster {
    font-size: inherit;
  }
  @container (width < 30rem) {
    .figure {
      --_inset: 0.75rem;
      --_lines: 6;
    }
    .caption {
      font-size: 1rem;
    }
    .numbers {
      flex-basis: 100%;
    }
    .tools p {
      order: 1;
      width: 100%;
    }
  }
  @media screen {
    .on-paper, .panel {
      display: none;
    }
    .steps > li {
      grid-area: 1 / 1;
    }
    .steps > li:not([aria-current]), .later {
      clip-path: inset(50%);
      opacity: 0;
    }
    .sentences {
      max-height: calc(var(--_lines, 4) * 1.5rem);
      overflow: hidden;
      color: var(--_muted);
      line-height: 1.5rem;
      counter-reset: sentence;
      scrollbar-gutter: stable;
      scrollbar-width: thin;
    }
    /* The numbers show that earlier sentences have scrolled away. */
    .sentences li:not(:only-child) {
      display: flex;
      counter-increment: sentence;
    }
    .sentences li:not(:only-child)::before {
      flex: 0 0 1.5rem;
      font-size: 0.6875rem;
      content: counter(sentence);
    }
    .sentences:has(+ .note) {
      max-height: calc((var(--_lines, 4) - 2) * 1.5rem);
    }
    [aria-current] > .sentences {
      overflow-y: auto;
    }
  }
  @media print {
    .figure {
      --_inset: 0;
      background: none;
      color: var(--_ink);
      color-scheme: light;
    }
    .picture, .controls, .tools, .live, .bar button, .caption + .sentences {
      display: none;
    }
    .steps {
      display: block;
      border: 0;
      counter-reset: step;
    }
    .steps > li {
      display: inline-block;
      min-width: 9rem;
      max-width: 100%;
      margin: 0 0.75rem 1rem 0;
      font-size: 0.75rem;
      vertical-align: top;
      counter-increment: step;
      break-inside: avoid;
    }
    .panel svg {
      display: block;
      max-width: 100%;
      height: auto;
    }
    .panel::before {
      font-weight: 700;
      content: counter(step);
    }
    /* The texts wrap at the width of their picture. */
    .panel ~ * {
      contain: inline-size;
    }
    .caption {
      font: inherit;
    }
  }
`;
