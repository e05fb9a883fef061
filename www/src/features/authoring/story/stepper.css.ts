/**
 * The style of the pictures that `stepper.ts` plays. Their owner sets `font-size`, the font `--_mono`, and the colours
 * `--_surface`, `--_line`, `--_muted` and `--_accent`.
 */
export const stepperStyle = `
  .picture {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    direction: ltr;
  }
  .picture svg {
    display: block;
  }
  /* Many themes give an SVG an automatic height. Stretching it would move the lifelines away from their logs. */
  .picture .band {
    display: flex;
    align-items: start;
  }
  .picture .names {
    flex: none;
  }
  /* Only the last band may share its row, with the state. */
  .picture :is(.band:has(+ .continuation), .continuation), .picture:not(.beside) :is(.band, .state) {
    grid-column: 1 / -1;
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
