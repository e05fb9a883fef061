import { css } from "lit";
import { NARROW, WIDE } from "../guide/panel/column.css.js";
import { sideBySide } from "./side-by-side.css.js";

export const layout = css`
  :host {
    container-type: inline-size;
    background: var(--_ground);
  }
  /* All sizes follow the font size of the element, and no text is below 10 px. */
  .cluster,
  .absent,
  .instead {
    --_rem: max(1em, 13.4px);
  }
  .cluster > *,
  .absent > * {
    font-size: 0.875rem;
  }
  /* If the host gives the element a height, the stage takes the remaining space. */
  .cluster {
    display: flex;
    flex-direction: column;
    gap: 0.5rem;
    height: 100%;
    padding: 0.5rem;
    overflow: auto;
    border-radius: 10px;
  }
  .cluster > * {
    flex: none;
    min-width: 0;
  }
  .stage:empty,
  .status:empty {
    display: none;
  }
  .cluster.dropping {
    outline: 3px dashed var(--_accent);
    outline-offset: -3px;
  }
  .cluster > .stage {
    display: contents;
  }
  .tools {
    display: flex;
    gap: 0.375rem;
    justify-content: space-between;
  }
  /* Always reserve two lines, so that the stage below does not move when the text changes. */
  .line {
    display: flex;
    gap: 0.5rem 1rem;
    align-items: center;
    min-height: 2.5rem;
    font-size: 0.8125rem;
  }
  .line > * {
    flex: 0 1 auto;
  }
  .line > .status {
    flex: 1 1 0;
    min-width: 20%;
    max-height: 2.5rem;
    overflow: auto;
  }
  .line > raft-partition {
    flex: none;
    margin-inline-start: auto;
  }
  /* On a phone, keep the stage, the form, the play button and the story's current text visible
     together. */
  @container (max-width: 36rem) {
    .cluster.full {
      row-gap: 0.25rem;
    }
    .cluster.full raft-stage {
      flex-basis: clamp(19rem, calc(100dvh - 26.5rem), 36rem);
    }
    .cluster.full:has(raft-flaw[shown]) raft-stage {
      flex-basis: clamp(19rem, calc(100dvh - 26.75rem), 36rem);
    }
    /* The banner of a broken rule leaves room for three lines only. */
    .cluster.full:has(raft-flaw[shown]) raft-now {
      --_story-height: 4.4em;
    }
    /* The failure banner takes the place of the story. */
    .cluster.full .banner {
      order: 1;
    }
    .banner:has(.since) {
      display: grid;
      grid-template-columns: 1fr 4.25rem;
      gap: 0 0.25rem;
      padding: 0 0 0 0.5rem;
      font-size: 0.8125rem;
    }
    .banner p {
      grid-row: span 2;
    }
    .banner .since {
      grid-area: 2 / 2;
      align-self: end;
      margin: 0 0.25rem 0.25rem 0;
      padding: 0 0.375rem;
    }
    /* The strip above names the broken rule, and the button is the next step. */
    .banner:has(.since) p span {
      display: none;
    }
    .cluster.full .banner ~ .stage raft-stage {
      flex-basis: 19rem;
    }
    /* The situation has a row of its own. The status and the link buttons overlay the top of the stage. */
    .line {
      z-index: 2;
      display: grid;
      grid-template: auto 0 / minmax(0, 1fr) auto;
      row-gap: 0;
      min-height: 0;
      margin-block: -0.25rem;
      align-items: start;
      overflow: visible;
      pointer-events: none;
    }
    .line > *,
    .line > .status {
      max-height: none;
      margin-block-start: 0.25rem;
      /* A font may be taller than its line, which should not cause scrolling. */
      overflow: visible;
    }
    .line > raft-situation {
      grid-area: 1 / 1 / 2 / 3;
      align-content: center;
      min-height: 2lh;
      margin: 0;
      font-size: 0.75rem;
      line-height: 1.2;
    }
    /* Only the ring has empty corners, so in other views the line needs its own space. */
    .line:has(+ .stage > raft-stage[hidden]) {
      grid-template-rows: auto minmax(var(--_target), auto);
      margin-block-end: 0;
    }
    .line > raft-partition {
      margin-inline: 0.25rem auto;
    }
    .line > .status:not(:empty) {
      padding: 0.125rem 0.5rem;
      background: var(--_surface);
    }
    /* Put the status in the corner, because the first replica is at the middle of the top edge. */
    .line:not(:has(+ .stage > raft-stage[hidden])) > .status {
      width: 36cqi;
      min-width: 0;
      margin-inline: auto 0.25rem;
      padding: 0 0.125rem;
      font-size: 0.75rem;
      line-height: 1.2;
      text-align: end;
    }
    /* If a page removes the transport's own box, as ours does, the timeline goes between its
       parts. */
    .cluster.full :is(raft-client-form, raft-transport),
    .cluster.full raft-transport::part(buttons) {
      order: 1;
    }
    .cluster.full :is(raft-timeline, .status) {
      order: 2;
    }
    .cluster.full raft-transport::part(pace) {
      display: flex;
      order: 2;
    }
    .cluster.full .sides {
      order: 3;
    }
    .cluster.full raft-now {
      display: block;
      order: 1;
    }
    /* Put the flaw's strip first, because the partition button occupies the corner of the stage. */
    .cluster.full raft-flaw {
      order: -1;
    }
    .cluster.full .banner ~ :is(raft-now, raft-client-form, .line) {
      display: none;
    }
  }
  raft-now {
    display: none;
  }
  /* A comparison shows its own runs, so hide the form and the timeline to give it room. */
  [data-comparing] ~ :is(raft-client-form, raft-timeline) {
    display: none;
  }
  /* The parts that load later get their room at once, so that the stage does not jump. */
  raft-timeline:not(:defined) {
    height: 80px;
  }
  :is(raft-client-form, raft-scenario-bar, raft-view-menu):not(:defined) {
    height: var(--_target);
  }
  raft-transport:not(:defined) {
    height: calc(var(--_target) + 4px);
  }
  /* At these widths the form needs a second line. */
  @container (56rem <= width < 78rem) {
    .sided > raft-client-form {
      min-height: calc(2 * var(--_target) + 0.375rem);
    }
  }
  /* The comparison is a dialog, so it takes no room in the layout. */
  raft-compare {
    position: absolute;
  }
  raft-instrument {
    overflow: auto;
  }
  raft-instrument,
  raft-spacetime {
    flex: 1 0 auto;
    min-height: 22rem;
  }
  .cluster raft-stage {
    flex: 1 1 clamp(18rem, 62cqi, 36rem);
  }
  raft-flaw {
    flex: none;
  }
  .absent {
    padding: 0.5rem 0.75rem;
    border: 1px solid var(--_line);
    border-radius: 8px;
  }
  .instead {
    display: none;
  }
  .banner {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 0.5rem;
    padding: 0.25rem 0.25rem 0.25rem 0.75rem;
    border: 1px solid var(--_danger);
    border-inline-start-width: 4px;
    border-radius: 6px;
    background: var(--_surface);
  }
  .since {
    flex: none;
    margin-inline-start: auto;
  }
  .banner p {
    padding-block: 0.25rem;
    overflow-wrap: anywhere;
  }
  /* The wheel stops at the end of the list, but touch scrolling continues with the page. */
  @media (hover: hover) {
    raft-narration {
      overscroll-behavior: contain;
    }
  }
  .sided > .status {
    display: block;
    min-height: 1.45em;
  }
  .cluster.full > .line > .status[data-quiet] {
    position: absolute;
    width: 1px;
    min-width: 0;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .status {
    color: var(--_muted);
    overflow-wrap: anywhere;
  }
  raft-side-panel,
  raft-story.panel,
  .sides > raft-narration {
    border: 1px solid var(--_line);
    border-radius: 8px;
    background: var(--_surface);
  }
  .sides {
    display: grid;
    gap: 0.5rem;
    min-width: 0;
  }
  raft-narration {
    /* Contain the hidden announcements at the panel's end, so that they do not lengthen the
       page. */
    position: relative;
    max-height: 24rem;
    overflow: auto;
    scrollbar-width: thin;
  }

  /* The guide's layout: its text beside the stage, and one bar below the ring. */
  .cluster.guided {
    position: relative;
    display: grid;
    grid-template: minmax(auto, 1fr) max-content minmax(min(13rem, 40dvh), auto) / minmax(0, 1fr);
    gap: 0;
    padding: 0;
    border-radius: 0;
  }
  .cluster.guided .banner {
    position: absolute;
    z-index: 3;
    inset: 0.5rem 0.5rem auto;
    grid-area: auto;
    margin: 0;
    box-shadow: 0 4px 16px rgb(0 0 0 / 0.25);
  }
  .guided raft-guide {
    grid-area: 3 / 1;
  }
  /* A page of the lessons covers the guide, which stays at its current step. */
  .guided[data-covered] > :not(raft-lessons, .banner),
  .guided[data-compares] > :is(raft-stage, raft-guide-bar) {
    display: none;
  }
  .cluster.guided[data-compares] raft-guide {
    grid-area: 1 / 1;
    border: 0;
  }
  .cluster.guided:is([data-covered], [data-compares]) {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .guided raft-stage {
    grid-area: 1 / 1;
    border: 0;
    border-radius: 0;
  }
  .guided raft-guide-bar {
    grid-area: 2 / 1;
    width: calc(100% - 16px);
    margin: 0 8px;
  }
  .cluster.guided raft-guide-bar[empty] {
    margin-block: 0;
    padding: 0;
    border: 0;
    visibility: hidden;
  }
  @container ${NARROW} {
    /* The stage gets this height, or its own minimum height if that is larger. */
    .guided:not([data-covered], [data-compares])::before {
      content: "";
      grid-area: 1 / 1;
      min-height: max(200px, min(14rem, 29dvh));
    }
  }
  @container ${WIDE} {
    .cluster.guided {
      grid-template: minmax(auto, 1fr) max-content / min(25.5rem, 45%) minmax(0, 1fr);
    }
    .guided raft-guide {
      grid-area: 1 / 1 / 3 / 2;
      border-inline-end: 1px solid var(--_line);
    }
    .guided raft-stage {
      grid-area: 1 / 2 / 2 / 3;
    }
    .guided raft-guide-bar {
      grid-area: 2 / 2 / 3 / 3;
      justify-self: center;
      width: auto;
      min-width: min(25rem, 100% - 32px);
      max-width: min(44rem, 100% - 32px);
      margin-block-end: min(1.5rem, 24px);
    }
  }

  ${sideBySide}

  @media print {
    :host {
      height: auto;
      break-inside: avoid;
    }
    .cluster,
    .cluster.sided {
      display: block;
      height: auto;
      overflow: visible;
    }
    .sides {
      contain: none;
      display: block;
    }
    raft-narration,
    raft-side-panel > raft-narration:not([folded]),
    raft-story.panel {
      height: auto;
      max-height: none;
      overflow: visible;
    }
    raft-scenario-bar,
    raft-timeline,
    raft-transport,
    raft-client-form,
    raft-side-panel:not(:has(raft-narration)),
    .tools,
    .banner,
    .status,
    .cluster.replaced {
      display: none;
    }
    .instead {
      display: block;
    }
    .cluster raft-stage {
      height: 24rem;
    }
  }
`;
