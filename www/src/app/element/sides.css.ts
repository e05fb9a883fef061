/** The side panel and the branches: beside the stage, or below the controls. */
import { css } from "lit";
import { COLUMN, WINDOW } from "../../cluster/ui/styles/widths.css.js";

/** In a narrower element the stage would be too small beside the panel. */
const ROOM_BESIDE = css`(width >= 42rem)`;

export const sidesLayout = css`
  .sides {
    display: flex;
    flex-direction: column;
    gap: 0.5rem;
  }
  .sides:not([data-panel="closed"]) > :not(raft-branches) {
    flex: var(--_panel-flex, none);
    min-height: 0;
    border: 1px solid var(--_line);
    border-radius: 12px;
    background: var(--_surface);
  }
  /* A closed panel stays in the page, so that it opens at once. */
  .sides[data-panel="closed"] {
    position: absolute;
    width: 0;
    height: 0;
    overflow: hidden;
  }
  [data-panel="closed"] > raft-branches {
    display: none;
  }

  @media screen {
    raft-event-list {
      max-height: var(--_events-height, 24rem);
    }
    raft-event-list:not([folded]),
    raft-narration-panel.panel {
      overflow: auto;
      scrollbar-width: thin;
    }
    .sided {
      --_panel-top: var(--_gap);
    }
    .sided.full {
      --_panel-top: calc(max(var(--_top-row), var(--_button)) + 2 * var(--_gap));
    }
    /* Below the controls, an explanation shares one screen with the stage and the time. */
    @container not ${ROOM_BESIDE} {
      .laboratory.full.explaining {
        --_rows-above: 32.5rem;
      }
      .laboratory.full.explaining raft-stage {
        flex: 0 1 20rem;
      }
      .explaining raft-side-panel {
        height: clamp(9rem, 100svh - var(--_rows-above), 50svh);
      }
      /* On a short screen, the form and its line give way until the panel is closed. */
      @media (height < 800px) {
        .laboratory.full.explaining:not(:has(.banner, raft-now[waits])) {
          --_rows-above: 26.5rem;
          /* The site's button that heals is in the form's row. */
          --_heal-on-stage: initial;
        }
        .explaining .messages:not(:has(.banner, raft-now[waits])) :is(.requests, raft-now) {
          display: none;
        }
        /* Screen readers still get the status. */
        .explaining .messages:not(:has(.banner, raft-now[waits])) {
          position: absolute;
          clip-path: inset(50%);
        }
      }
    }
    /* The rows below the stage need the whole width. */
    @container ${COLUMN} and ${ROOM_BESIDE} {
      .sided {
        --_panel-width: max(18rem, 42.5cqi);
      }
      .sided:has(> [data-panel="opened"]) > .stage > * {
        margin-inline-end: calc(var(--_panel-width) + var(--_gap));
      }
      .sided > .sides[data-panel="opened"] {
        --_panel-flex: 1 1 0;
        --_events-height: 100%;
        --_lower-rows: calc(var(--_button) + var(--_line-row) + var(--_time-row) + 4.5 * var(--_gap));
        position: absolute;
        inset: var(--_panel-top) var(--_margin) var(--_lower-rows) auto;
        width: var(--_panel-width);
      }
    }
    @container ${WINDOW} {
      .sided {
        --_panel-width: clamp(20rem, 30cqi, 25rem);
      }
      .sided > .messages,
      .sided > .stage > * {
        margin-inline-end: calc(var(--_panel-width) + 0.75rem);
      }
      /* The panel never makes the element grow. Content that does not fit scrolls. */
      .sided > .sides {
        --_panel-flex: 1 1 0;
        --_events-height: 100%;
        position: absolute;
        inset: var(--_panel-top) var(--_margin) var(--_gap) auto;
        width: var(--_panel-width);
      }
      /* With all controls, the row with the time needs the whole width, and the panel ends above it. */
      .sided:not(.full) > .time {
        margin-inline-end: calc(var(--_panel-width) + 0.75rem);
      }
      .sided.full:not(.moves) > .sides {
        inset-block-end: calc(var(--_time-row) + 2 * var(--_gap));
      }
    }
  }
`;
