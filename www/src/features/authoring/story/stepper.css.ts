/**
 * The style of the pictures that `stepper.ts` plays. Their owner sets `font-size`, the font `--_mono`, and the colours
 * `--_backdrop`, `--_surface`, `--_line`, `--_muted` and `--_accent`.
 */
export const stepperStyle = `
  .picture {
    position: relative;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    direction: ltr;
  }
  .picture svg {
    display: block;
  }
  .picture:not(.beside) .state {
    grid-column: 1 / -1;
  }
  .picture.below {
    grid-template-columns: auto minmax(0, 1fr) 0.625em;
  }
  .picture.beside .state {
    align-self: end;
  }
  .picture .lifelines, .picture .more {
    grid-area: 1 / 2;
  }
  /* A scroll bar would make long steps higher than short ones. */
  .picture .lifelines {
    overflow: auto hidden;
    overscroll-behavior-x: contain;
    scrollbar-width: none;
  }
  .picture .lifelines::-webkit-scrollbar {
    display: none;
  }
  .picture .more {
    position: relative;
    width: 2em;
    background: linear-gradient(to right, var(--_backdrop) 15%, transparent);
    cursor: pointer;
  }
  .picture .more.after {
    justify-self: end;
    background: linear-gradient(to left, var(--_backdrop) 15%, transparent);
  }
  .picture .more::after {
    position: absolute;
    top: 0.5em;
    left: -1.6em;
    padding: 0.15em 0.6em;
    border: 1px solid;
    border-radius: 1em;
    background: var(--_surface);
    color: var(--_accent);
    font-size: 0.75em;
    font-weight: 700;
    white-space: nowrap;
    content: "‹ " attr(data-count);
  }
  .picture .more.after::after {
    right: 0.25em;
    left: auto;
    content: attr(data-count) " ›";
  }
  .picture .exchange {
    outline: none;
    cursor: default;
    -webkit-tap-highlight-color: transparent;
  }
  .picture :is(.playing, .pointed) > .area {
    fill: var(--_accent);
    fill-opacity: 0.09;
  }
  .picture :focus-visible > .area {
    stroke: var(--_accent);
    stroke-width: 2;
  }
  .picture .tip {
    position: absolute;
    z-index: 1;
    box-sizing: border-box;
    width: max-content;
    max-width: min(100%, 42em);
    padding: 0.6em 0.9em;
    border: 1px solid var(--_line);
    border-radius: 0.6em;
    background: var(--_surface);
    box-shadow: 0 0.3em 1.2em #0003;
    font-size: 0.8125em;
    pointer-events: none;
  }
  .picture .tip p {
    margin: 0.2em 0;
  }
  .picture .tip .fields {
    color: var(--_muted);
    font: 0.9em/1.4 var(--_mono);
  }
`;
