/** The laboratory on our own site, where the narrator's line is above the picture, in type that a lecture hall can read. */
import { css } from "lit";
import { COLUMN, PHONE, WINDOW } from "../../cluster/ui/styles/widths.css.js";

export const siteLayout = css`
  .laboratory.site {
    /* The share in rem lets zooming enlarge the text. */
    --_sentence-size: max(0.9375rem, 0.4rem + min(2.15vh, 1.25cqi));
    --_aside-size: 0.875rem;
    --_reserved-lines: 2;
    --_line-row: calc(var(--_reserved-lines) * 1.2 * var(--_sentence-size) + 0.25rem);
    --_top-row: var(--_line-row);
  }
  .site .top .line {
    position: relative;
    flex: 1;
    min-width: 0;
    font-size: var(--_sentence-size);
  }
  .site .top .line > :is(.status, raft-situation, raft-now) {
    max-height: 100%;
    padding-inline: 0.5em;
    font: inherit;
  }
  .site raft-situation {
    overflow: auto;
  }
  .site .top .line > raft-now:not([waits]) {
    background: none;
  }
  .site .top .line > raft-now:not([tells]) {
    flex: none;
    max-width: 40%;
    padding: 0;
  }
  .site raft-situation:has(+ raft-now[tells]),
  .site .top .line > :is(.banner, .status:not([data-quiet])) ~ :is(raft-situation, raft-now) {
    display: none;
  }
  /* A long sentence or failure grows over the picture, instead of moving it. */
  .site .top .line > raft-now[waits] {
    z-index: 1;
    align-self: start;
    max-height: none;
  }
  .site .line .banner {
    position: absolute;
    z-index: 3;
    inset: 0 0 auto;
    min-height: 100%;
    max-height: 7rem;
    font-size: max(0.75rem, 0.7em);
  }
  .site.sided > .sides[data-panel="opened"] {
    --_lower-rows: calc(var(--_button) + var(--_time-row) + 3.5 * var(--_gap));
  }
  /* A phone on its side has no room for the larger buttons of a touch screen. */
  @media (height < 27em) {
    .laboratory.site {
      --_target: 2rem;
      --_gap: 0.125rem;
    }
  }
  @container ${WINDOW} {
    .laboratory.site {
      --_gap: 0.375rem;
      --_top-row: calc(var(--_button) + 0.25rem + var(--_line-row));
    }
    .site .top {
      flex-wrap: wrap;
    }
    .site .again {
      margin-inline-end: auto;
    }
    .site .top .line {
      flex-basis: 100%;
    }
  }
  @container ${COLUMN} and (width < 50rem) {
    .laboratory.site {
      --_reserved-lines: 3;
    }
  }
  @container ${PHONE} {
    .laboratory.site {
      --_sentence-size: 0.8125rem;
      --_aside-size: 0.75rem;
      --_reserved-lines: 3;
    }
    .site raft-situation[long] + raft-now:not([tells]) {
      display: none;
    }
    .laboratory.site raft-stage {
      --_other-rows: calc(13.25rem + var(--welcome-height, 0px));
    }
    .laboratory.site raft-flaw[shown] + raft-stage {
      --_other-rows: calc(16.75rem + var(--welcome-height, 0px));
    }
  }
`;
