import { css } from "lit";
import { NARROW } from "../../../cluster/ui/styles/widths.css.js";

export const lessonsStyles = css`
  :host {
    --_column: var(--_panel);
    display: grid;
    grid-template: minmax(0, 1fr) / min(25.5rem, 45%) minmax(0, 1fr);
    min-height: 0;
  }
  .loading {
    grid-column: 1 / -1;
    place-self: center;
    padding: 4rem 1rem;
    color: var(--_muted);
  }
  .side,
  .main {
    position: relative;
    display: flex;
    flex-direction: column;
    overflow: auto;
    scrollbar-width: thin;
  }
  .side {
    padding-inline: min(2rem, 32px);
    border-inline-end: 1px solid var(--_line);
    background: var(--_column);
  }
  .main {
    padding: 1rem min(2rem, 32px);
    outline-offset: -2px;
  }
  .main > * {
    flex: none;
    width: 100%;
    max-width: 60rem;
    margin-inline: auto;
  }
  .main > :first-child {
    margin-block-start: auto;
  }
  .main > :last-child {
    margin-block-end: auto;
  }
  /* A quiz grows with each answer, and its table must not move meanwhile. */
  .main > raft-logs:only-child {
    margin-block: 0;
    font-size: inherit;
  }
  /* The quiz derives its own rem from the size that it inherits. */
  .main:has(> raft-logs) {
    font-size: clamp(1rem, 1.6cqi, 1.25rem);
  }
  .words .small {
    font-size: 0.875rem;
    line-height: 1.45;
  }
  .note {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    gap: 1.5rem;
    justify-content: space-between;
    padding-block: 1.5rem 1.25rem;
    font-size: 1rem;
  }
  .keeping {
    color: var(--_muted);
    font-size: 0.875rem;
  }
  output {
    display: block;
    color: var(--_ink);
    font-weight: 600;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.875rem;
  }
  .question {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
    margin-block-start: 0.5rem;
    padding: 0.75rem;
    border-radius: 8px;
    background: var(--_tint);
    color: var(--_ink);
  }
  .question p {
    flex-basis: 100%;
  }
  a,
  .link,
  .link:hover:not(:disabled) {
    padding: 0;
    border: 0;
    background: none;
    color: var(--_accent);
    text-align: start;
    text-decoration: underline;
    text-underline-offset: 0.15em;
    cursor: pointer;
  }
  .link:has(:focus-visible) {
    outline: 2px solid var(--_accent);
    outline-offset: 2px;
  }

  /* All lessons. */
  .meter {
    display: flex;
    gap: 4px;
    margin-block: 1.75rem 0.5rem;
  }
  .meter i {
    flex: 1;
    height: 0.5rem;
    border-radius: 0.25rem;
    background: linear-gradient(90deg, var(--_accent) var(--_part), var(--_line) var(--_part));
  }
  .meter [data-done] {
    background: var(--_success);
  }
  .main > h3 {
    padding-block-end: 0.5rem;
    color: var(--_ink);
    font-size: 1rem;
    font-weight: 700;
  }
  .main > h3 span {
    margin-inline-start: 0.375rem;
    color: var(--_muted);
    font-size: 0.875rem;
    font-weight: 400;
  }
  .cards + * {
    margin-block-start: 1rem;
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, max(19rem, 40%)), 1fr));
    gap: 0.625rem;
  }
  .card {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: 0 0.875rem;
    width: 100%;
    height: 100%;
    padding: 0.625rem 0.875rem;
    border-color: var(--_line);
    border-radius: 16px;
    text-align: start;
  }
  .card .picture {
    width: min(4.25rem, 80px);
    height: min(4.25rem, 80px);
  }
  .card[aria-current="step"] {
    border-color: var(--_accent);
    background: var(--_tint);
    box-shadow: inset 0 0 0 1px var(--_accent);
  }
  .extras .card {
    border-color: transparent;
    background: var(--_panel);
  }
  .count {
    order: 1;
    align-self: start;
    margin-inline-start: -0.5rem;
    color: var(--_muted);
  }
  .text {
    display: grid;
    color: var(--_muted);
    line-height: 1.35;
  }
  .text b {
    color: var(--_ink);
    font-size: 1rem;
    letter-spacing: -0.01em;
  }
  .status {
    margin-block-start: 0.25rem;
    font-size: 0.8125rem;
  }
  .good,
  .begun {
    color: color-mix(in srgb, var(--_success) 88%, var(--_ink));
    font-weight: 700;
  }
  .begun {
    color: var(--_accent);
  }

  /* The rules. */
  .rule {
    padding: 1.25rem 1.5rem;
    border: 1px solid var(--_line);
    border-radius: 16px;
    background: var(--_surface);
    font-size: 1rem;
    break-inside: avoid;
  }
  .rule header {
    display: flex;
    gap: 1em;
    align-items: center;
    margin-block-end: 0.75em;
  }
  .rule header p {
    font-size: 0.875rem;
  }
  .rule .picture {
    flex: none;
    width: min(3.5em, 88px);
  }
  .rule h3 {
    color: var(--_ink);
    font-size: 1.2em;
    font-weight: 700;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  .rule li {
    position: relative;
    padding: 0.55em 0 0.55em 1.75em;
    border-block-start: 1px solid var(--_line);
    counter-increment: line;
  }
  .rule li::before {
    content: counter(line);
    position: absolute;
    inset-inline-start: 0.25em;
    color: var(--_accent);
    font-weight: 700;
  }
  .rule li:last-child {
    padding-block-end: 0;
  }
  .main > .rules {
    display: grid;
    gap: 1rem;
    max-width: 46rem;
    padding-block: 1rem;
  }
  .main > .single {
    max-width: 42rem;
  }
  .single .rule {
    padding: min(2rem, 32px);
    border-color: var(--_accent);
    box-shadow: 0 0 0 6px var(--_tint);
    font-size: 1.125rem;
  }
  .source {
    padding: 1.25rem min(2rem, 32px) 0;
  }

  /* The exam. */
  .words .score {
    color: var(--_accent);
    font-size: 1.75rem;
    font-weight: 700;
    line-height: 1.285;
  }
  .main > .themes {
    display: grid;
    gap: 0.625rem;
    max-width: 42rem;
  }
  .themes li {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem 1rem;
    align-items: center;
    justify-content: space-between;
    padding: 0.75rem 1.25rem;
    border: 1px solid var(--_line);
    border-radius: 16px;
    background: var(--_surface);
  }
  .themes [data-weak] {
    border-color: light-dark(#d9a441, #8a6a1f);
  }
  .themes b {
    font-size: 1rem;
  }
  .themes button {
    min-height: 2.5rem;
    padding-inline: 0.875rem;
    border-radius: 10px;
  }
  .marks {
    display: inline-block;
    margin-inline-end: 1rem;
  }
  .marks i {
    display: inline-block;
    width: 1.25rem;
    height: 0.5rem;
    margin-inline-end: 3px;
    border-radius: 0.25rem;
    background: var(--_line);
  }
  .marks .right {
    background: var(--_success);
  }
  .marks .wrong {
    border: 1.5px solid var(--_danger);
    background: none;
  }

  /* On a phone the page is one column that scrolls under the big button. */
  @container ${NARROW} {
    :host {
      --_column: var(--_ground);
      position: relative;
      display: flex;
      flex-direction: column;
      padding-inline: min(1rem, 16px);
      overflow: auto;
      scroll-padding-block-end: 5rem;
    }
    .side {
      display: contents;
    }
    .where:not(:has(button)) {
      height: 1rem;
      visibility: hidden;
    }
    .words {
      flex: none;
    }
    .meter {
      margin-block: 0.75rem 0.25rem;
    }
    .main {
      flex: none;
      padding: 1rem 0 0;
      overflow: visible;
    }
    .main > h3 span {
      display: block;
      margin: 0;
    }
    .note {
      order: 1;
      gap: 1rem;
      padding-block: 1rem;
    }
    .act {
      margin-inline: max(-1rem, -16px);
      padding-inline: min(1rem, 16px);
      border-block-start: 1px solid var(--_line);
    }
    .card {
      column-gap: min(0.75rem, 12px);
      padding-inline: min(0.75rem, 12px);
    }
    .card .picture {
      width: 56px;
      height: 56px;
    }
    .rule,
    .single .rule {
      padding: min(1rem, 16px);
      box-shadow: none;
      font-size: 1rem;
    }
    .rule .picture {
      width: 56px;
    }
    .source {
      padding: 0.75rem 0 0;
    }
    .themes li {
      padding-inline: min(1rem, 16px);
    }
  }
`;
