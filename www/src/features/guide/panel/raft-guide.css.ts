import { css } from "lit";
import { NARROW, WIDE } from "../../../cluster/ui/styles/widths.css.js";
import { FADE_PX } from "./reveal.js";

export const guideStyles = css`
  :host {
    --_column: var(--_panel);
    position: relative;
    display: flex;
    flex-direction: column;
    padding-inline: min(2rem, 32px);
    background: var(--_column);
    overflow: auto;
    scroll-padding-block-end: min(5.5rem, 96px);
    scrollbar-width: thin;
  }
  /* The lesson's title stays in view, unless the window has little room for text. */
  @media (min-height: 44em) {
    :host {
      scroll-padding-block-start: 3.5rem;
    }
    :host([tight]) h2 {
      position: sticky;
      z-index: 1;
      inset-block-start: var(--_where);
      background: var(--_column);
    }
    .where {
      position: sticky;
      z-index: 1;
      inset-block-start: 0;
      background: var(--_column);
    }
    /* The ring around a name reaches into the margin, where it must be covered too. */
    :host([tight]) :is(h2, .where) {
      box-shadow: -4px 0 var(--_column);
    }
    /* Without an edge, a text whose first lines are under the heading seems to begin in mid-sentence. */
    :host([tight][scrolled]) h2 {
      box-shadow: -4px 0 var(--_column), 0 5px 4px -4px var(--_muted);
    }
  }
  .flaw {
    display: flex;
    flex: none;
    gap: 0.75rem;
    align-items: center;
    order: 8;
    margin-block: auto 0.75rem;
    padding: 0.75rem 1rem;
    border-radius: 12px;
    background: color-mix(in srgb, var(--_danger) 9%, var(--_surface));
  }
  .words p.mistake {
    padding-inline-start: 0.75rem;
    border-inline-start: 3px solid var(--_danger);
    font-size: 0.875rem;
  }
  .where > .dots:first-child {
    min-height: 0;
  }
  /* An author's caption is followed directly by its buttons. */
  :host([brief]) {
    height: auto;
    justify-content: safe center;
  }
  :host([brief]) .where {
    height: auto;
    min-height: 0;
    padding-block: 0.5rem;
  }
  :host([brief]) :is(.flaw, .act) {
    margin-block-start: 0.25rem;
  }
  .room {
    display: none;
    visibility: hidden;
  }
  /* On a phone or a slide, the unseen copies of all captions share one cell, so that the longest decides the height. */
  @media screen {
    :host([brief]) .words {
      display: var(--_all-captions, block);
      grid-template-columns: minmax(0, 1fr);
    }
    :host([brief]) .words > div {
      grid-area: 1 / 1;
    }
    .room {
      display: var(--_all-captions, none);
      align-content: start;
    }
  }
  .room span::before {
    content: attr(data-text);
  }
  :is(.flaw, .mistake) b {
    color: var(--_danger);
  }
  .flaw + .act {
    margin-block-start: 0;
  }
  .switch,
  button.switch:hover:not(:disabled) {
    flex: none;
    width: 44px;
    height: 26px;
    min-height: 0;
    border: 2px solid var(--_danger);
    border-radius: 13px;
    background: radial-gradient(circle at 11px, var(--_danger) 7.5px, var(--_surface) 8.5px);
  }
  /* Two endings take the whole width, with the text above them. */
  @container ${WIDE} {
    :host([compares]) {
      display: grid;
      grid-template: auto minmax(24rem, 1fr) auto / min(21.5rem - 1px, 40%) minmax(0, 1fr);
      column-gap: 2.75rem;
    }
    :host([compares]) .words {
      padding-block: 1.125rem 1rem;
    }
    :host([compares]) h2 {
      margin-block-end: 0.25rem;
    }
    :host([compares]) .act {
      grid-area: 3 / 1;
    }
  }
  :host([compares]) .again {
    visibility: hidden;
  }
  :host([compares]) .answer {
    display: none;
  }
  .words :is(#how, .means) {
    margin-block-start: 0.75rem;
    font-size: 0.875rem;
    line-height: 1.45;
  }
  .answers {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
    margin-block: 1rem 0.25rem;
    /* The group has the focus on arrival. A ring around its first choice would look like an answer. */
    outline: none;
  }
  .answers button {
    flex: 1 1 auto;
    min-height: 2.5rem;
    padding: 0.25rem 0.75rem;
    border-radius: 10px;
    font-size: 1rem;
    line-height: 1.3;
  }
  .answers button:hover:not(:disabled) {
    border-color: var(--_ink);
    background: var(--_surface);
  }
  .answers[data-long] button {
    justify-content: space-between;
    width: 100%;
    text-align: start;
  }
  .answers [aria-pressed="true"],
  .answers [aria-pressed="true"]:hover:not(:disabled) {
    border-color: var(--_accent);
    background: color-mix(in srgb, var(--_accent) 14%, var(--_surface));
    box-shadow: inset 0 0 0 1.5px var(--_accent);
    color: var(--_ink);
  }
  .answers [data-mark="✓"] {
    border-color: var(--_success);
    background: var(--_surface);
    box-shadow: inset 0 0 0 1px var(--_success);
    color: var(--_success);
  }
  .answers [data-missed] {
    border-style: dashed;
    box-shadow: none;
  }
  .answers [data-missed] b {
    color: var(--_danger);
  }
  .answers [data-mark="✗"] {
    border-color: var(--_danger);
    background: var(--_surface);
    box-shadow: inset 0 0 0 1px var(--_danger);
    color: var(--_danger);
  }
  @media (forced-colors: active) {
    .answers [aria-pressed="true"] {
      border-width: 3px;
    }
  }
  .feedback {
    display: contents;
  }
  .answer {
    flex: none;
    padding-block-end: 1rem;
  }
  .answer p {
    margin-block-start: 0.5rem;
    padding: 0.75rem 1rem;
    border-radius: 12px;
    background: var(--_tint);
    font-size: 1rem;
    line-height: 1.45;
    overflow-wrap: anywhere;
  }
  .hints summary {
    padding-block: 0.25rem;
    color: var(--_accent);
    font-size: 0.875rem;
    cursor: pointer;
  }
  .latest:has(~ .hints[open]) {
    display: none;
  }
  .answer .explanation {
    display: block;
    margin-block-start: 0.375rem;
  }
  /* A long verdict takes its room from the text that has been read; see reveal.ts. */
  :host([tight]) .where {
    min-height: 0;
  }
  :host([tight]) h2 {
    margin: 0;
    padding-block-end: 0.25rem;
    font-size: 1.25rem;
  }
  :host([tight]) .words > p:not(.muted) {
    font-size: 1rem;
    line-height: 1.4;
  }
  :host([tight]) .answers:has([data-mark="✓"]) [data-mark=""],
  :host([tight]) #how:has(+ .answers [data-mark="✓"]) {
    display: none;
  }
  /* Choices that can no longer be pressed share rows, so that the question keeps its room. */
  :host([tight]) .answers:has([data-mark="✓"]) button {
    width: auto;
    min-height: 0;
    font-size: 0.875rem;
  }
  /* The correct choice goes next to the verdict, where it stays in view. */
  :host([tight]) .answers[data-long] [data-missed] {
    order: 1;
  }
  :host([tight]) .answer {
    padding: 0;
  }
  .answer .way {
    padding-block: 0;
    background: none;
    color: var(--_muted);
    font-size: 0.875rem;
  }
  .answer .not {
    background: light-dark(#fcf1da, #3a2e12);
  }
  .answer .yes {
    background: light-dark(#e5f3ea, #14301f);
  }
  .turn {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    justify-content: space-between;
    margin-block-start: 0.5rem;
  }
  /* “Continue” keeps its place, however long the advice is. */
  :host([trying]) .feedback > .turn {
    flex: 1 0 auto;
    align-items: end;
    padding-block-end: 0.5rem;
  }
  .turn button {
    flex: none;
    border-color: var(--_accent);
    color: var(--_accent);
    font-weight: 700;
  }
  /* The text fades out above the buttons, and “More” scrolls on. */
  .act:has(.more)::before {
    content: "";
    position: absolute;
    inset: auto 0 100%;
    height: ${FADE_PX}px;
    background: linear-gradient(transparent, var(--_column));
    pointer-events: none;
  }
  .more,
  .more:hover:not(:disabled) {
    position: absolute;
    inset: auto 0.5rem calc(100% - 4px) auto;
    min-height: 28px;
    border-color: var(--_accent);
    border-radius: 1rem;
    background: var(--_surface);
    color: var(--_accent);
    font-size: min(0.875rem, 20px);
    font-weight: 700;
  }
  /* On a phone the column is below the stage. Its height is fixed, so that the stage stays still. */
  @container ${NARROW} {
    :host {
      --_column: var(--_ground);
      --_all-captions: grid;
      height: 20.5rem;
      max-height: 100%;
      padding-inline: min(1rem, 16px);
    }
    :host([compares]) {
      height: auto;
    }
    :host([compares]) .words {
      flex: none;
    }
    .flaw {
      margin-block: 0.25rem 0;
      padding: 0.25rem 0.75rem;
      font-size: 0.8125rem;
      line-height: 1.3;
    }
    /* A question takes the room that its choices need from the stage. */
    :host([asks]) {
      height: auto;
      min-height: min(20.5rem, 40dvh);
    }
    .words :is(#how, .means) {
      margin-block-start: 0.25rem;
      font-size: 0.8125rem;
      line-height: 1.35;
    }
    .answers {
      gap: 0.375rem;
      margin-block: 0.5rem 0;
    }
    .answers button {
      font-size: 0.9375rem;
    }
    .answer {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      padding: 0;
    }
    /* “Continue” takes the row of the lesson's title, and the goal and the advice get the rest. */
    :host([trying]) .feedback > .turn {
      position: sticky;
      z-index: 2;
      inset-block-start: 0;
      flex: none;
      align-items: center;
      order: -1;
      min-height: 52px;
      margin: 0;
      padding: 0;
      background: var(--_column);
      font-size: min(0.875rem, 16px);
    }
    :host([trying]) .where:has(~ .feedback > .turn),
    :host([trying][tight]) .flaw {
      display: none;
    }
    :host([trying][tight]) h2 {
      height: 0;
      padding: 0;
      overflow: hidden;
    }
    :host([trying][tight]) :is(.words, .answer) > p:not(.muted) {
      font-size: 0.875rem;
      line-height: 1.3;
    }
    /* Of a hint and the result of a move, the newer one comes first. */
    :host(:not([hinted])) .hint + .so-far {
      order: -1;
    }
    .answer p {
      margin-block-start: 0.375rem;
      padding: 0.5rem 0.75rem;
      font-size: 0.9375rem;
      line-height: 1.35;
    }
  }
  @media print {
    .act,
    .where > .dots {
      display: none;
    }
  }
`;
