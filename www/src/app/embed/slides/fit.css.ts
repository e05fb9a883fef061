/** Applies the sizes that `fit.ts` finds for a slide's figures. */

// `:where` lets the author's own rules win, but a slide's margins must win over a deck's reset of each `div`.
// With `font-size` alone, Chromium takes a table's sizes from the slide's font.
export const fitStyle = `
  :where(raft-story, raft-logs, raft-cluster, .raft-figure):where([data-fitted]) {
    --_tallest: none;
    flex: none;
    width: var(--_width);
    margin: 0 var(--_beside) var(--_below);
    font: 16px/1.45 var(--_font);
    scale: var(--_scale);
    transform-origin: top;
  }
  /* This shrinks towards its bottom, because a slide with padding would count its unscaled bottom as overflow. */
  [data-fitted=slide] { margin: var(--_below) var(--_beside) 0; transform-origin: bottom; }
  /* A negative margin would pass through a figure's own block, whose unscaled bottom would count as overflow. */
  :where(div:not([hidden]):has(> [data-fitted])) { display: flow-root; }
  /* On a full slide, a guide keeps room for a usual caption and a legible picture, and shrinks as a whole. */
  :where([data-fitted=guide]) {
    --_guide-height: max(26em, var(--_free-height, 0px));
    --_all-captions: grid;
    font-size: 20px;
  }
  /* Quarto pins footnotes to a slide's bottom, where they would count as free room. */
  .reveal section:has(raft-story, raft-logs, raft-cluster, .raft-figure) > aside:not(.notes) { position: static; }
  .pdf-page:has([data-fitted]) { contain: strict; }
  /* Without ?print-pdf, reveal.js prints its slides as running text, and a story's steps follow one another. */
  @media print {
    .reveal [data-fitted=slide]:not(.pdf-page *) { width: 100%; margin: 0; scale: none; }
  }
`;
