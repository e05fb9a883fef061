/** The style of `<raft-editor>`. */
import { css } from "lit";

export const editorStyle = css`
  :host {
    container-type: inline-size;
  }
  .sides, .source, .take-away {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem 1.5rem;
    align-content: start;
  }
  .take-away {
    margin-block-start: 0.5rem;
  }
  .result {
    font-size: 1rem;
  }
  .received .result {
    order: -1;
  }
  .folded :is(.source, .take-away) {
    display: none;
  }
  .result[inert] {
    opacity: 0.45;
  }
  raft-story, raft-logs {
    margin: 0;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
    align-items: center;
  }
  label[for] {
    min-height: 0;
    color: var(--_muted);
    font-size: 0.8125rem;
  }
  [aria-pressed="true"] {
    border-color: var(--_accent);
    background: var(--_tint);
    font-weight: 600;
  }
  .field, #wrapped {
    border: 1px solid var(--_edge);
    border-radius: 8px;
    background: var(--_surface);
    color: var(--_ink);
  }
  #wrapped {
    padding: 0.5rem;
    resize: vertical;
  }
  .field {
    max-height: 40dvh;
    overflow: auto;
    line-height: 1.25rem;
  }
  .field:focus-within {
    outline: 2px solid var(--_accent);
  }
  .field > div {
    position: relative;
    min-height: 10rem;
    padding-block: 0.5rem;
    counter-reset: line;
  }
  /* The text and its copy must wrap at the same places. */
  .lines > div, #text {
    min-height: 1lh;
    padding-inline: 2.5rem 0.5rem;
    font: inherit;
    white-space: pre-wrap;
    overflow-wrap: break-word;
  }
  #text {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    padding-block: inherit;
    overflow: hidden;
    border: 0;
    outline: 0;
    background: none;
    color: transparent;
    caret-color: var(--_ink);
    resize: none;
    forced-color-adjust: none;
  }
  #text::selection {
    background: color-mix(in srgb, var(--_accent) 30%, transparent);
  }
  .lines > div::before {
    content: counter(line);
    counter-increment: line;
    position: absolute;
    inset-inline-end: calc(100% - 1.875rem);
    color: var(--_muted);
    white-space: nowrap;
  }
  .caption {
    color: color-mix(in srgb, var(--_success) 80%, var(--_ink));
  }
  .asks {
    color: var(--_accent);
  }
  .directs {
    color: color-mix(in srgb, var(--_accent) 50%, var(--_danger));
  }
  .doubt {
    padding-inline-start: 0.625rem;
    border-inline-start: 3px solid var(--_accent);
  }
  .typing {
    position: relative;
  }
  #completions {
    position: absolute;
    z-index: 2;
    inset-inline-start: 2rem;
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
    max-height: calc(3.6 * var(--_target));
    overflow-y: auto;
    overscroll-behavior: contain;
    margin: 0.25rem 0.25rem 0 0;
    padding: 0.25rem;
    border: 1px solid var(--_edge);
    border-radius: 8px;
    background: var(--_surface);
    box-shadow: 0 0.25rem 1rem #0003;
  }
  [role="option"] {
    display: grid;
    place-items: center;
    min-width: var(--_target);
    min-height: calc(var(--_target) - 0.25rem);
    padding-inline: 0.5rem;
    border-radius: 6px;
    background: var(--_tint);
    cursor: pointer;
  }
  [role="option"]:hover, [aria-selected="true"] {
    outline: 2px solid var(--_accent);
  }
  [aria-selected="true"] {
    background: var(--_accent);
    color: var(--_on-accent);
  }
  .now {
    background: var(--_tint);
  }
  .wrong, #mistake {
    background: color-mix(in srgb, var(--_danger) 12%, var(--_surface));
  }
  .wrong {
    text-decoration: underline;
    text-decoration-style: wavy;
    text-decoration-color: var(--_danger);
  }
  #mistake {
    justify-content: start;
    padding: 0.5rem 0.75rem;
    border-color: var(--_danger);
    text-align: start;
  }
  @container (width >= 48rem) {
    .sides:not(.folded) {
      grid-template: auto 1fr / minmax(0, 3fr) minmax(0, 5fr);
    }
    .sides:not(.folded) .result {
      grid-area: 1 / 2 / 3;
    }
    .field {
      max-height: max(12rem, 100dvh - 27rem);
    }
  }
`;
