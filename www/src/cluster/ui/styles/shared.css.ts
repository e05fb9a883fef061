/**
 * The style that all parts of the element share. A host sets the public colours, named
 * at the top of `picture/canvas/palette.ts`; each has a default for light and for dark. Names that
 * begin with `--_` are the element's own.
 */
import { css, unsafeCSS } from "lit";
import { colourVariables } from "./colours.css.js";

/** A style for the outermost element only. It keeps the host's text styles from being inherited. */
export const reset = css`
  :host {
    all: initial;
    /* Chromium resets the language too, and may then draw Chinese with Japanese glyphs. */
    -webkit-locale: revert-layer;
    /* Inherit these, so that a host that hides a container also hides this element. */
    visibility: inherit;
    pointer-events: inherit;
    direction: ltr;
    unicode-bidi: isolate;
  }
`;

/**
 * A style for the outermost element only. It uses the font size that the user has set in the
 * browser, unless the host overrides it.
 */
export const ownSize = css`
  :host {
    font-size: medium;
  }
`;

/** The colour and font properties, for the outermost element only. The parts inherit them. */
export const palette = css`
  :host {
    color-scheme: light dark;
    ${unsafeCSS(colourVariables)}
    --_target: 2rem;
    /* A menu returns to this size if its button is in a row with larger targets. */
    --_usual-target: var(--_target);
  }
  /* Follow the colour scheme of the host page; see page-scheme.ts. */
  :host(:state(light)) {
    color-scheme: light;
  }
  :host(:state(dark)) {
    color-scheme: dark;
  }
  :host([theme="light"]) {
    color-scheme: light;
  }
  :host([theme="dark"]) {
    color-scheme: dark;
  }
  @media (pointer: coarse) {
    :host {
      --_target: 2.75rem;
    }
  }
`;

/** The style for every part, so that controls, text and the focus ring look the same everywhere. */
export const shared = css`
  :host {
    display: block;
    color: var(--_ink);
    font: 0.875rem/1.45 var(--_font);
    overflow-wrap: anywhere;
  }
  :host([hidden]),
  [hidden] {
    display: none !important;
  }
  *,
  *::before,
  *::after {
    box-sizing: border-box;
  }
  /* Placeholders for the parts that load after the first frame; see element/parts/groups.ts. */
  :is(raft-inspector, raft-legend, raft-lessons, raft-spacetime, raft-table, raft-why):not(:defined) {
    display: block;
    color: var(--_muted);
  }
  :is(raft-inspector, raft-legend, raft-lessons, raft-spacetime, raft-table, raft-why):not(:defined)::before {
    content: var(--_not-loaded, "…");
  }
  h2,
  h3,
  p,
  ul,
  ol,
  dl,
  dd,
  fieldset {
    margin: 0;
    padding: 0;
    border: 0;
  }
  ul,
  ol {
    list-style: none;
  }
  h2 {
    font-size: 0.9375rem;
    font-weight: 650;
  }
  h3 {
    font-size: 0.8125rem;
    font-weight: 650;
    color: var(--_muted);
  }
  .muted {
    color: var(--_muted);
  }
  .mono,
  td.number {
    font-family: var(--_mono);
    font-size: 0.8125rem;
    font-variant-numeric: tabular-nums;
  }
  .unseen {
    position: absolute;
    width: 1px;
    height: 1px;
    margin: -1px;
    overflow: hidden;
    clip-path: inset(50%);
    white-space: nowrap;
  }
  button,
  input,
  select {
    min-height: var(--_target);
    border: 1px solid var(--_edge);
    border-radius: 6px;
    background: var(--_surface);
    color: inherit;
    font: inherit;
    max-width: 100%;
  }
  button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 0.375rem;
    min-width: var(--_target);
    padding: 0.125rem 0.625rem;
    cursor: pointer;
    touch-action: manipulation;
  }
  input:not([type="range"], [type="checkbox"], [type="radio"]),
  select {
    padding: 0.125rem 0.5rem;
  }
  input[type="range"] {
    border: 0;
    background: none;
    accent-color: var(--_accent);
  }
  input[type="checkbox"],
  input[type="radio"] {
    min-height: 0;
    width: 1.125rem;
    height: 1.125rem;
    margin: 0;
    accent-color: var(--_accent);
  }
  button:hover:not(:disabled, .command:where([aria-disabled])) {
    border-color: var(--_accent);
    background: var(--_tint);
  }
  button:is(:disabled, :is(.retry, .command):where([aria-disabled])) {
    color: var(--_muted);
    border-color: var(--_line);
    cursor: default;
  }
  button.primary {
    border-color: transparent;
    background: var(--_accent);
    color: var(--_on-accent);
    font-weight: 600;
  }
  button.primary:hover:not(:disabled) {
    background: color-mix(in srgb, var(--_accent) 85%, var(--_ink));
  }
  button.primary:disabled {
    background: var(--_line);
    color: var(--_muted);
  }
  button.plain {
    border-color: transparent;
    background: none;
  }
  /* A button beside the picture that should not compete with it. */
  button.quiet {
    border-color: transparent;
    background: none;
    color: var(--_muted);
    font-weight: inherit;
    white-space: nowrap;
  }
  button svg {
    width: 1.125rem;
    height: 1.125rem;
    fill: currentColor;
    flex: none;
  }
  :focus-visible {
    outline: 2px solid var(--_accent);
    outline-offset: 2px;
  }
  label {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
  }
  @media (pointer: coarse) {
    label {
      min-height: var(--_target);
    }
    input[type="checkbox"],
    input[type="radio"] {
      width: 1.5rem;
      height: 1.5rem;
    }
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 0.1875rem 0.375rem;
    border-bottom: 1px solid var(--_line);
    text-align: start;
    vertical-align: baseline;
    overflow-wrap: anywhere;
  }
  th {
    color: var(--_muted);
    font-size: 0.75rem;
    font-weight: 600;
    overflow-wrap: normal;
  }
  /* Chinese may break after any character, so a crowded table or row would leave a label one character wide. */
  :is(th, dt, td.state):lang(zh) {
    word-break: keep-all;
  }
  /* Chinese fonts have no italics, and slanted characters are hard to read. */
  :is(i, em, cite):lang(zh) {
    font-style: normal;
  }
`;
