/**
 * The style of a story's buttons, questions and legend, in both `<raft-story>` and built notes. Their owner places them,
 * and sets `font-size`, the least size `--_target` of a button, and the variables of `colours.css.ts`.
 */
export const controlsStyle = `
  [data-do] {
    display: inline-flex;
    box-sizing: border-box;
    align-items: center;
    justify-content: center;
    gap: 0.3em;
    min-width: var(--_target);
    min-height: var(--_target);
    padding: 0.15em 0.7em;
    border: 1px solid var(--_edge);
    border-radius: 6px;
    background: var(--_surface);
    color: inherit;
    font: inherit;
    cursor: pointer;
    touch-action: manipulation;
  }
  [data-do] svg {
    display: block;
    width: 1.3em;
    height: 1.3em;
    fill: currentColor;
  }
  [data-do=back], [data-do=next] {
    font-weight: 650;
  }
  [data-do=play], [data-do=finish], [data-do=narration], [data-do=live] {
    border-color: transparent;
    background: none;
    color: var(--_muted);
  }
  [data-do]:hover {
    border-color: var(--_accent);
    background: var(--_tint);
  }
  [data-do=next] {
    border-color: transparent;
    background: var(--_accent);
    color: var(--_on-accent);
  }
  [data-do=next]:hover:enabled {
    background: color-mix(in srgb, var(--_accent) 85%, var(--_ink));
  }
  [data-do][aria-expanded=true] {
    color: var(--_ink);
  }
  [data-do][aria-pressed=true] {
    border: 2px solid var(--_accent);
    background: var(--_tint);
  }
  [data-do][aria-disabled=true] {
    opacity: 0.45;
    cursor: default;
  }
  [data-while] {
    display: none;
  }
  [data-motion=ended] [data-while=ended],
  [data-motion=playing] [data-while=playing],
  [data-motion=paused] [data-while=paused] {
    display: block;
  }
  @media (prefers-reduced-motion: reduce) {
    [data-do=play], [data-do=finish] {
      display: none;
    }
  }
  @media print {
    [data-do] {
      display: none;
    }
  }

  .raft-question {
    min-width: 0;
    margin: 0.57em 0 0.43em;
    padding: 0;
    padding-inline-start: 0.86em;
    border: 0;
    border-inline-start: 3px solid var(--_accent);
  }
  /* A legend that does not float would lie on its group's border. */
  .raft-question legend {
    float: left;
    width: 100%;
    padding: 0 0 0.25em;
    font-size: calc(8em / 7);
  }
  .raft-choices {
    display: flex;
    flex-wrap: wrap;
    clear: both;
    gap: 0.3em 0.57em;
  }
  .raft-choices [data-do] {
    min-width: 4.57em;
    /* A focused choice must clear any buttons that stick to the bottom of the screen. */
    scroll-margin-bottom: 9em;
  }
  /* The versions of an answer lie on top of one another, so they keep the room of the longest. */
  .raft-answers {
    display: grid;
    clear: both;
  }
  .raft-answer {
    grid-area: 1 / 1;
    visibility: hidden;
  }
  [data-guess=yes] [data-after=yes], [data-guess=no] [data-after=no], [data-guess=skip] [data-after=skip] {
    visibility: inherit;
  }
  .raft-answer span {
    font-weight: 700;
  }
  .raft-good {
    color: var(--_success);
  }
  .raft-bad {
    color: var(--_danger);
  }
  code {
    padding-inline: 0.2em;
    border-radius: 0.25em;
    background: var(--_tint);
    font: 0.9em var(--_mono);
  }
  .raft-slide {
    user-select: none;
    -webkit-user-select: none;
  }
  /* The picture leaves room for a heading, unless a deck fits it. */
  .raft-slide > svg {
    display: block;
    width: 100%;
    height: auto;
    max-height: var(--_tallest, 75vh);
  }
  .legend {
    display: block;
    max-width: 100%;
  }
`;

/** The declarations that keep a row of buttons at the bottom of the screen, while its story is in sight. */
export const stickyControls = `
  position: sticky;
  bottom: 0;
  padding-block: 0.5em;
  border-top: 1px solid var(--_line);
  border-radius: 0 0 1em 1em;
  background: var(--_backdrop);
`;
