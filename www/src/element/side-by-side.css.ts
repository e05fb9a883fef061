/** The laboratory in a wide element, with the panels beside the stage. */
import { css } from "lit";

export const sideBySide = css`
  /* The side-by-side layout. If the host gives the element a height, that sets the stage's
     height. */
  @container (min-width: 56rem) {
    .cluster.sided {
      position: relative;
      display: grid;
      /* Match the width of the guide's text, so that the stage starts at the same place in both
         layouts. */
      grid-template-columns: clamp(20rem, 32cqi, 25rem) minmax(0, 1fr) auto;
      grid-template-rows: auto auto minmax(18rem, 1fr) auto auto auto auto;
      grid-template-areas:
        "bar line tools"
        "banner stage stage"
        "sides stage stage"
        "sides form form"
        "sides timeline timeline"
        "sides transport transport"
        "sides status status";
      /* Space the parts with margins instead of a gap, so that an empty row takes no room. */
      row-gap: 0;
    }
    .cluster.sided > :is(raft-client-form, raft-timeline, raft-transport, .status) {
      margin-block-start: 0.5rem;
    }
    .cluster.sided > :is(raft-scenario-bar, .tools, .line, .banner) {
      margin-block-end: 0.5rem;
    }
    .cluster.sided > .stage {
      display: flex;
      flex-direction: column;
      grid-area: stage;
    }
    .cluster.sided raft-stage {
      flex: 1;
    }
    .cluster.sided :is(raft-instrument, raft-spacetime) {
      flex: 1;
      min-height: 0;
    }
    .cluster.sided raft-stage + raft-spacetime {
      border-block-start: 1px solid var(--_line);
      padding-block-start: 0.25rem;
    }
    raft-scenario-bar {
      grid-area: bar;
      align-self: center;
    }
    .tools {
      grid-area: tools;
    }
    .sided > .tools {
      align-self: center;
    }
    .line {
      grid-area: line;
      column-gap: 0.75rem;
      padding-inline-start: 0.5rem;
    }
    /* A passing message goes on the stage's lower edge, so that the sentence about the cluster keeps its row. */
    .sided > .line > .status {
      position: absolute;
      z-index: 2;
      grid-area: stage;
      inset: auto 0.5rem -0.375rem auto;
      min-width: 0;
      max-width: 75%;
      padding-inline: 0.5rem;
      border: 1px solid var(--_line);
      border-radius: 6px;
      background: var(--_surface);
      }
    /* Put the banner above the panels, so that it covers nothing and the stage keeps its size. */
    .sided > .banner {
      display: grid;
      grid-area: banner;
      grid-template-columns: minmax(0, 1fr) auto;
      gap: 0 0.25rem;
      max-height: 20rem;
      overflow: auto;
    }
    .sided > .banner p span {
      color: var(--_muted);
    }
    .sided > .banner button {
      grid-column: 1;
      justify-self: start;
      margin: 0 0 0.375rem;
    }
    .sided > .banner button.plain {
      grid-area: 1 / 2;
    }
    raft-timeline {
      grid-area: timeline;
    }
    raft-transport {
      grid-area: transport;
    }
    raft-client-form {
      grid-area: form;
    }
    .cluster > .status {
      grid-area: status;
    }
    .sides {
      grid-area: sides;
      display: flex;
      flex-direction: column;
      min-height: 0;
      /* The panels never make the grid grow. Content that does not fit scrolls. */
      contain: size;
    }
    .sides > :is(raft-side-panel, raft-story) {
      flex: 3 1 0;
      min-height: 0;
    }
    .sides > raft-narration {
      flex: 1 1 0;
      min-height: 0;
    }
    raft-narration {
      max-height: none;
    }
    raft-side-panel > raft-narration:not([folded]) {
      height: 100%;
    }
    raft-story.panel {
      overflow: auto;
      max-height: none;
    }
  }

  /* The line about the cluster shares its row with the menus only if there is room for both. */
  @container (56rem <= width < 72rem) {
    .cluster.sided.full {
      grid-template-rows: auto minmax(2.75rem, auto) auto minmax(18rem, 1fr) auto auto auto;
      grid-template-areas:
        "bar . tools"
        "banner line line"
        "banner stage stage"
        "sides stage stage"
        "sides form form"
        "sides timeline timeline"
        "sides transport transport";
    }
    .cluster.sided.full:not(:has(> .banner)) > .sides {
      grid-row-start: banner-start;
    }
    .cluster.sided.full > .line {
      margin-block: -0.25rem 0;
      padding: 0;
    }
  }
  /* The buttons for a partition need the whole line. */
  @container (min-width: 56rem) {
    .sided > .line:has(> raft-partition[choosing]) > :is(raft-situation, .status) {
      position: absolute;
      opacity: 0;
      pointer-events: none;
    }
    .sided > .line > raft-partition[choosing] {
      flex: 0 1 auto;
      min-width: 0;
    }
  }
`;
