/**
 * The style of built figures. It gives a figure its final size before the script runs, so nothing moves. The doubled
 * class wins over a host's rules.
 */
import { stepperStyle } from "../../features/authoring/story/stepper.css.js";

/** A slide has room for one frame, also on paper. */
const IN_NOTES = "&:not(.reveal *, [data-marpit-svg] *)";

export const figureStyle = `
.raft-figure.raft-figure {
  --_ground: var(--raft-ground, light-dark(#ffffff, #0f141a));
  --_surface: var(--raft-surface, light-dark(#ffffff, #19212b));
  --_panel: var(--raft-ground, var(--raft-surface, light-dark(#f4f5f8, #171e27)));
  --_backdrop: var(--_panel);
  --_ink: var(--raft-ink, light-dark(#161b22, #e9eef4));
  --_muted: var(--raft-muted, light-dark(#57606a, #9aa7b4));
  --_line: var(--raft-line, light-dark(#d5dae1, #2c3743));
  --_accent: var(--raft-accent, light-dark(#5b3fd6, #a594ff));
  --_danger: var(--raft-danger, light-dark(#c4162a, #ff6b73));
  --_success: var(--raft-success, light-dark(#15803d, #4cc974));
  --_edge1: light-dark(#0072b2, #2b8fcc);
  --_edge2: light-dark(#bd8200, #e69f00);
  --_edge3: light-dark(#007d5b, #1fa07c);
  --_edge4: light-dark(#bf6c9a, #cc79a7);
  --_edge5: light-dark(#4193c2, #56b4e9);
  --_edge6: light-dark(#b84f00, #d5691a);
  --_edge7: light-dark(#969026, #f0e442);
  --_tint: color-mix(in srgb, var(--_accent) 12%, transparent);
  --_mono: var(--raft-mono, ui-monospace, Menlo, Consolas, monospace);
  container: raft-figure / inline-size;
  width: 100%;
  max-width: 48.375em;
  margin: 1em auto;
  font: medium/1.45 var(--raft-font, system-ui, sans-serif);
  text-align: start;
  letter-spacing: normal;
  overflow-wrap: anywhere;

  &[data-raft-scheme=light] { color-scheme: light; }
  &[data-raft-scheme=dark] { color-scheme: dark; }
  &[data-raft-theme=light] { color-scheme: light !important; }
  &[data-raft-theme=dark] { color-scheme: dark !important; }
  &[aria-busy] { cursor: progress; }
  &[data-live] > .raft-box { display: none; }

  :where(div, span, p, code, button, details, summary, fieldset, legend) { all: revert; }
  [hidden] { display: none; }
  summary::before, summary::after { display: none; }
  svg { max-width: none; direction: ltr; }
  :focus-visible { outline: 2px solid var(--_accent); outline-offset: 1px; }
  ${stepperStyle}

  .raft-box {
    position: relative;
    display: flow-root;
    border-radius: 1em;
    background: var(--_panel);
    color: var(--_ink);
    print-color-adjust: exact;
    forced-color-adjust: none;
  }
  .raft-screen { border-radius: inherit; }
  .raft-paper, .raft-script { display: none; }

  /* The pictures are 43 and 20.5 em wide. */
  .raft-wide { font-size: calc(100cqw / 43); }
  .raft-narrow { display: none; font-size: min(1.125em, 100cqw / 20.5); }
  @container raft-figure (width < 35em) {
    .raft-wide { display: none; }
    .raft-narrow { display: block; }
  }
  .raft-frame { min-width: 0; padding-top: 0.75em; }
  /* A long step begins scrolled to its end, where the stepper will put it. */
  &:not([data-started]) .lifelines { display: flex; flex-direction: row-reverse; }
  .picture .columns { flex: none; margin: 0 auto 0 0; }
  .legend { display: block; margin-bottom: 0.375em; }

  .raft-rows { overflow-x: auto; border-radius: inherit; }
  .raft-rows svg {
    display: block;
    /* A long table shrinks a little, and then scrolls. */
    width: clamp(var(--_width) * 0.05em, 100%, var(--_width) * 0.0625em);
    height: auto;
  }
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
  .raft-bad, .raft-warning, .raft-line { color: var(--_danger); }
  .raft-good { color: var(--_success); }
  .raft-asking .raft-warning { color: var(--_muted); }
  .raft-screen:not([data-motion=ended]) .raft-warning { visibility: hidden; }
  code { padding-inline: 0.2em; border-radius: 0.25em; background: var(--_tint); }
  code, .raft-line { font: 0.9em var(--_mono); }
  legend { float: left; width: 100%; padding: 0; }
  .raft-question, .raft-stop { min-width: 0; margin: 0.5em 0; padding: 0 0.75em; border: 0; border-inline-start: 3px solid var(--_accent); font-size: 0.9375em; }
  .raft-stop { border-color: var(--_danger); }
  .raft-narration { margin: 0 0.86em 0.75em; color: var(--_muted); font-size: 0.875em; }

  /* Alternative labels lie on top of one another, so they keep the room of the longest. */
  .raft-verdict, [data-do=play] { display: inline-grid; align-items: center; }
  [data-after], [data-while] { grid-area: 1 / 1; visibility: hidden; }
  .raft-verdict { font-weight: 700; }
  [data-guess=yes] [data-after=yes], [data-guess=no] [data-after=no], [data-motion=ended] [data-while=ended],
  [data-motion=playing] [data-while=playing], [data-motion=paused] [data-while=paused] { visibility: inherit; }

  .raft-controls, .raft-choices { display: none; }
  .raft-controls, .raft-choices, .raft-tools, .raft-moves { flex-wrap: wrap; align-items: center; gap: 0.375em; }
  .raft-controls { padding: 0 0.75em 0.625em 0.25em; }
  .raft-choices { clear: both; padding-top: 0.25em; }
  .raft-tools, .raft-moves { display: flex; }
  .raft-moves { margin-inline-start: auto; }
  button {
    min-height: 2.3em;
    padding: 0 1em;
    border: 1px solid var(--_muted);
    border-radius: 0.6em;
    background: var(--_surface);
    color: inherit;
    font: inherit;
    font-size: 0.875em;
    font-weight: 600;
    cursor: pointer;
    @media (pointer: coarse) { min-height: 44px; }
  }
  .raft-tools button, [data-do=play] { padding-inline: 0.6em; border: 0; background: none; color: var(--_accent); font-size: 0.8125em; font-weight: 400; }
  [data-do=next], [aria-pressed=true] { border-color: transparent; background: var(--_accent); color: light-dark(#ffffff, #14102b); }
  [aria-disabled=true] { opacity: 0.45; cursor: default; }
  &:not([data-offers-tag], :has(> .raft-script)) [data-do=live] { display: none; }
  @media (prefers-reduced-motion: reduce) {
    [data-do=play] { display: none; }
  }
  .raft-unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }

  /* Without scripts the frames follow one another, up to the first open question. */
  @media not (scripting: enabled) {
    .raft-asking:not(:has([open])) ~ .raft-frame { display: none; }
    .picture .lifelines { scrollbar-width: thin; }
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
    .raft-rows svg { max-width: 100%; }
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
