/** The panel of a run by hand: beside the stage, or right below it. No move changes its size. */
import { css } from "lit";
import { COLUMN, NARROW, PHONE, WIDE, WINDOW } from "../../cluster/ui/styles/widths.css.js";

export const movesLayout = css`
  @media screen {
    /* A status stands above the move's sentence, and never in its place. */
    .laboratory .line:has(> raft-now[moved]):has(> .status:not([data-quiet])):not(:has(.banner)) {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto;
      align-content: start;
      align-self: start;
      gap: 0;
      z-index: 1;
      height: var(--_line-height, auto);
      min-height: var(--_line-row);
      border-radius: 0.6em;
      background: color-mix(in srgb, var(--_accent) 12%, var(--_ground));
      & > .status {
        --_line-row: 0px;
        padding: 0.125rem 0.5rem 0;
        background: none;
        color: var(--_muted);
        font-size: 0.75rem !important;
      }
      & > raft-now {
        --_line-row: 0px;
        display: flex !important;
        grid-area: 2 / 1;
        font-size: max(0.8125rem, 0.8em) !important;
      }
    }
    @container ${PHONE} {
      /* The sentence and the picture stay in view while the page scrolls to a move or to the form. */
      .laboratory.moves {
        --_picture-height: clamp(17.5rem, 100svh - 25rem, 30rem);
      }
      .laboratory.moves.site {
        overflow: visible;
      }
      .laboratory.moves.site > .top,
      .laboratory.moves.site raft-stage {
        position: sticky;
        z-index: 2;
        top: var(--_top-row);
        box-shadow: 0 0 0 var(--_gap) var(--_ground);
      }
      .laboratory.moves.site > .top {
        z-index: 3;
        top: 0;
        background: var(--_ground);
      }
      /* In a host's page, the sentence, the picture and the moves are neighbours, and fit on one screen. */
      .laboratory.moves:not(.site) > .messages {
        display: contents;
      }
      .laboratory.moves:not(.site) .line {
        --_line-row: 3.75rem;
        /* This line is above the buttons, so a status must not make it taller. */
        --_line-height: var(--_line-row);
        position: relative;
        order: -1;
      }
      .laboratory.moves raft-stage,
      .laboratory.moves.full raft-flaw[shown] + raft-stage {
        --_added-height: 0px;
        flex: none;
        height: var(--_picture-height);
      }
      .laboratory.moves raft-flaw {
        order: 1;
      }
      .laboratory raft-network {
        height: 19.5rem;
      }
      .laboratory.site raft-network {
        --_covered-height: calc(var(--_top-row) + var(--_picture-height));
      }
    }
    @container ${COLUMN} {
      .laboratory raft-network,
      raft-guide-network {
        height: calc(var(--_sentence-room, 0px) + 6 * (var(--_target) + 0.4375rem) + 2px);
      }
      .laboratory.moves raft-stage {
        flex-basis: min(var(--_good-height, 26rem), 100svh - 26rem);
      }
      /* The side panel ends above the moves. */
      .laboratory.moves.sided > .sides[data-panel="opened"] {
        margin-block-end: calc(6 * (var(--_target) + 0.4375rem) + var(--_gap));
      }
    }
    @container ${WINDOW} {
      .laboratory.moves {
        --_panel-top: var(--_gap);
        --_panel-width: clamp(21rem, 32cqi, 26rem);
      }
      .laboratory.moves[data-level="all"] {
        --_panel-top: calc(max(var(--_top-row), var(--_button)) + 2 * var(--_gap));
      }
      .moves > :is(.messages, .time),
      .moves > .stage > * {
        margin-inline-end: calc(var(--_panel-width) + 0.75rem);
      }
      .laboratory raft-network {
        position: absolute;
        inset: var(--_panel-top) var(--_margin) var(--_gap) auto;
        width: var(--_panel-width);
      }
      /* The line is right above the panel, and must not grow over its buttons. */
      .laboratory.moves.site .top .line > raft-now[waits] {
        align-items: safe center;
        max-height: 100%;
        overflow-y: auto;
      }
      /* The two panels share one column. If the window allows it, the moves keep room for three messages. */
      .moves.sided {
        --_moves-end: clamp(62%, var(--_panel-top) + 24.25rem, 100% - 12rem);
      }
      .moves.sided > raft-network {
        bottom: calc(100% - var(--_moves-end));
      }
      .moves.sided > .sides {
        top: calc(var(--_moves-end) + var(--_gap));
      }
      /* Without a picture, the panel is all there is. */
      .laboratory:not(:has(raft-stage)) > raft-network {
        position: static;
        width: auto;
        height: 30rem;
      }
    }
    /* In the guide, the task comes first, so that the picture and the moves are neighbours. */
    @container ${NARROW} {
      .cluster.guided[data-moves]:not([data-covered], [data-compares]) {
        grid-template: none / minmax(0, 1fr);
        grid-auto-rows: max-content;
      }
      .cluster.guided[data-moves]:not([data-covered], [data-compares]) > * {
        grid-area: auto;
      }
      .cluster.guided[data-moves]::before {
        display: none;
      }
      .cluster.guided[data-moves]:not([data-covered], [data-compares]) > raft-guide {
        position: static;
        order: -2;
        height: 20rem;
      }
      raft-guide-network {
        --_sentence-room: 4.75rem;
        margin: 0 8px 8px;
      }
    }
    /* The picture, the sentence and the moves fill the last screen, so no scrolling to a move can hide the picture. */
    @container ${PHONE} {
      .guided[data-moves] raft-guide-bar {
        order: -1;
        margin-block-end: 4px;
      }
      .guided[data-moves] raft-stage {
        height: max(17rem, 40svh);
      }
      raft-guide-network {
        --_sentence-room: 4rem;
        height: clamp(19rem, 100svh - max(17rem, 40svh) - 3.25rem, 32rem);
        margin-block-end: 4px;
      }
    }
    @container ${WIDE} {
      .cluster.guided[data-moves]:not([data-covered], [data-compares]) {
        grid-template-columns: min(25.5rem, 25%) minmax(0, 1fr) clamp(19rem, 30%, 25rem);
      }
      raft-guide-network {
        --_sentence-room: 8.5rem;
        grid-area: 1 / 3 / 3;
        min-height: 30rem;
        margin: 8px;
        contain: size;
      }
    }
  }
  @media print {
    raft-network,
    raft-guide-network {
      display: none;
    }
  }
`;
