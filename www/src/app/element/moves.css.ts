/** The panel of a run by hand: beside the stage, or right below it. No move changes its size. */
import { css } from "lit";
import { COLUMN, NARROW, PHONE, WIDE, WINDOW } from "../../cluster/ui/styles/widths.css.js";

export const movesLayout = css`
  @media screen {
    @container ${PHONE} {
      /* The picture leaves room for three messages. */
      .laboratory.moves raft-stage,
      .laboratory.moves.full raft-flaw[shown] + raft-stage {
        --_added-height: 0px;
        flex-basis: min(var(--_good-height, 26rem), 100svh - 22rem);
      }
      .laboratory.moves raft-flaw {
        order: 1;
      }
    }
    @container ${COLUMN} {
      .laboratory raft-network,
      raft-guide-network {
        --_moves-direction: row;
        --_moves-divider: 1px;
        --_replicas-flex: 0 1 47%;
        --_replicas-height: none;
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
      /* The two panels share one column. */
      .moves.sided > raft-network {
        bottom: 38%;
      }
      .moves.sided > .sides {
        top: calc(62% + var(--_gap));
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
        order: -1;
        height: 20rem;
      }
      raft-guide-network {
        --_sentence-room: 4.75rem;
        margin: 0 8px 8px;
      }
    }
    @container ${WIDE} {
      .cluster.guided[data-moves]:not([data-covered], [data-compares]) {
        grid-template-columns: min(25.5rem, 25%) minmax(0, 1fr) clamp(19rem, 30%, 25rem);
      }
      raft-guide-network {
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
