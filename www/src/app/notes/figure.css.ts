/**
 * The style of built figures. It gives a figure its final size before the script runs, so nothing moves. The doubled
 * class wins over a host's rules.
 */
import { colourVariables } from "../../cluster/ui/styles/colours.css.js";
import { controlsStyle, stickyControls } from "../../features/authoring/story/controls.css.js";
import { stepperStyle } from "../../features/authoring/story/stepper.css.js";
import { defaultTheme } from "../../picture/canvas/palette.js";
import { fitStyle } from "../embed/slides/fit.css.js";

/** A deck prints a figure as it shows it, and `deck.ts` repeats the slide for each frame. */
const IN_NOTES = "&:not(.reveal *, [data-marpit-svg] *, [data-layout=slide])";

/** The outline colour of each term, which the tag reads from the same theme. */
const termEdges = defaultTheme("light").terms.map(({ edge }, at) => {
  const dark = defaultTheme("dark").terms[at]?.edge;
  return `--_edge${at + 1}: light-dark(${edge}, ${dark});`;
});

export const figureStyle = `
${fitStyle}
/* Nothing sticks inside mdBook's scrolling column. Its paragraphs take over the scrolling of wide formulas. */
@media (width < 40em) {
  .page > .content:has(> main .raft-figure .continuation) {
    overflow: visible;
    main > :is(p, ul, ol, blockquote, .katex-display):not(:has(.raft-figure)) { overflow: auto hidden; }
  }
}
.raft-figure.raft-figure {
  ${colourVariables}
  ${termEdges.join("")}
  --_backdrop: var(--raft-ground, var(--_panel));
  --_target: 2.3em;
  container: raft-figure / inline-size;
  max-width: var(--_widest, 48.375em);
  font: medium/1.45 var(--_font);
  text-align: start;
  letter-spacing: normal;
  overflow-wrap: anywhere;

  &:not([data-fitted]) { width: 100%; margin: 1em auto; }
  @media (pointer: coarse) { & { --_target: 44px; } }
  &[data-raft-scheme=light] { color-scheme: light; }
  &[data-raft-scheme=dark] { color-scheme: dark; }
  &[data-raft-theme=light] { color-scheme: light !important; }
  &[data-raft-theme=dark] { color-scheme: dark !important; }
  &[aria-busy] { cursor: progress; }
  &[data-live] > .raft-box { display: none; }

  :where(div, span, p, code, em, strong, sub, sup, button, details, summary, fieldset, legend) { all: revert; }
  [hidden] { display: none; }
  summary::before, summary::after { display: none; }
  /* Reverting all of an SVG's style would discard its attributes too. */
  svg { max-width: none; margin: 0; direction: ltr; }
  :focus-visible { outline: 2px solid var(--_accent); outline-offset: 1px; }
  ${stepperStyle}
  ${controlsStyle}

  .raft-box {
    /* Labels cover lines with this colour, so it must be exactly the background. */
    --_panel: var(--_backdrop);
    position: relative;
    display: flow-root;
    border-radius: 1em;
    background: var(--_panel);
    color: var(--_ink);
    print-color-adjust: exact;
    forced-color-adjust: none;
  }
  .raft-screen { display: flex; flex-direction: column; border-radius: inherit; scroll-margin-top: 4em; }
  .raft-paper, .raft-script { display: none; }

  /* The pictures are 43 and 20.5 em wide. */
  .raft-wide { font-size: calc(100cqw / 43); }
  .raft-narrow { display: none; font-size: min(1.125em, 100cqw / 20.5); }
  @container raft-figure (width < 35em) {
    .raft-wide { display: none; }
    .raft-narrow { display: block; }
  }
  .raft-frame { min-width: 0; padding-top: 0.75em; }
  .legend { margin-bottom: 0.375em; }

  .raft-rows svg { display: block; width: min(100%, var(--_width) * 0.0625em); height: auto; }
  .raft-keys { display: flex; flex-wrap: wrap; gap: 0 1em; margin: 0 1em 0.75em; color: var(--_muted); font-size: 0.75em; }
  .raft-key { display: flex; align-items: center; gap: 0.4em; }
  .raft-key svg { width: 1.25em; }
  .raft-finding { margin-block: 0.25em; font-size: 0.875em; }
  details { margin-bottom: 0.5em; }
  details > .raft-finding { margin-inline: 0.86em; }
  summary { padding: 0.25em 0.92em; color: var(--_accent); font-size: 0.8125em; cursor: pointer; }

  .raft-words { margin-inline: 0.75em; padding-block: 0.5em; border-top: 1px solid var(--_line); }
  .raft-rule { margin-inline: 0.92em; padding-block: 0.75em; border-bottom: 1px solid var(--_line); font-size: 0.8125em; }
  .raft-count { color: var(--_muted); font-size: 0.75em; }
  .raft-caption { font-weight: 500; unicode-bidi: plaintext; }
  .raft-warning { font-size: 0.875em; font-weight: 600; }
  .raft-warning, .raft-line { color: var(--_danger); }
  .raft-asking .raft-warning { color: var(--_muted); }
  .raft-screen:not([data-motion=ended]) .raft-warning { visibility: hidden; }
  .raft-line { font: 0.9em var(--_mono); }
  .raft-stop { margin: 0.5em 0; padding: 0 0.75em; border-inline-start: 3px solid var(--_danger); font-size: 0.9375em; }
  .raft-narration { margin: 0 0.86em 0.75em; color: var(--_muted); font-size: 0.875em; }

  .raft-controls, .raft-tools, .raft-moves { display: flex; flex-wrap: wrap; align-items: center; gap: 0.375em; }
  .raft-controls, .raft-choices { display: none; }
  .raft-controls { padding: 0 0.75em 0.625em 0.25em; }
  .raft-question, .raft-moves { font-size: 0.875em; }
  .raft-tools { font-size: 0.8125em; }
  /* A table has only one button, which would look like a remark in grey. */
  .raft-tools > :only-child { color: var(--_accent); }
  .raft-moves { margin-inline-start: auto; }
  &:not([data-offers-tag], :has(> .raft-script)) :is([data-do=live], [data-do=mend]) { display: none; }
  .raft-rule { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 0.5em; }
  [data-do=mend] { color: var(--_ink); }
  .raft-unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  /* A step that wraps may be higher than the screen, so the buttons go where it begins. */
  @container raft-figure (width >= 35em) {
    .raft-screen:has(.raft-wide .continuation) {
      .raft-frames { order: 1; }
      .raft-controls { padding-block: 0.625em 0; }
    }
  }
  /* On a phone it may take several screens, so the buttons follow the reader. A host's own bar is usually at the top. */
  @container raft-figure (width < 35em) {
    .raft-screen:has(.continuation) .raft-controls { ${stickyControls} }
  }

  &[data-layout=slide] {
    max-width: none;
    .raft-box { max-width: var(--_widest, none); margin: auto; font-size: clamp(16px, 2.6cqw, 25px); }
    .raft-box:has(.raft-slide) { background: none; }
    .raft-frame { padding: 0; }
    .raft-rows svg { width: min(100%, var(--_width) * 3px); max-height: var(--_tallest, 75vh); margin: auto; }
    /* A table leaves room for its sentences. */
    .raft-rows:has(~ .raft-words) svg { max-height: 18em; }
    .raft-box:has(> [open]) > :not(details) { display: none !important; }
  }

  /* Without scripts the frames follow one another, up to the first open question. */
  @media not (scripting: enabled) {
    .raft-asking:has(details:not([open])) ~ .raft-frame, [data-do=mend] { display: none; }
  }
  @media (scripting: enabled) {
    /* If a policy blocks the script, the reader can still scroll sideways through the frames. */
    .raft-frames { position: relative; display: grid; grid: auto / auto-flow 100%; }
    &:not([data-started]) .raft-frames { overflow: auto hidden; scrollbar-width: none; scroll-snap-type: x mandatory; }
    &:not([data-started]) .raft-frame { scroll-snap-align: start; }
    &[data-started] .raft-frame { grid-area: 1 / 1; }
    &[data-started] .raft-frame:not(.raft-current) { visibility: hidden; }
    .raft-current { order: -1; }
    .raft-frame details { display: none; }
    .raft-screen:not(.raft-narrated) .raft-narration { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
    .raft-controls, .raft-choices { display: flex; }
  }
  @media print {
    .raft-controls, .raft-choices, details:not([open]) { display: none; }
    .raft-rows { break-inside: avoid; }
    /* Where no slide is repeated, the steps follow one another. */
    &[data-layout=slide]:not([data-chosen-step], .pdf-page *, [data-marpit-svg] *) {
      .raft-screen, .raft-frames { display: block; }
      .raft-frames .raft-frame { visibility: inherit; break-inside: avoid; }
    }
    ${IN_NOTES} {
      color-scheme: light;
      .raft-screen { display: none; }
      .raft-box:has(.raft-paper) { background: none; }
      .raft-paper { display: block; line-height: 0; text-align: center; }
      .raft-paper svg { display: inline-block; max-width: 100%; height: auto; margin-bottom: 6px; vertical-align: top; }
    }
  }
}
`;
