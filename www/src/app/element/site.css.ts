/** The laboratory on our own site, where the narrator's line is above the picture, in type that a lecture hall can read. */
import { css } from "lit";
import { COLUMN, PHONE, WINDOW } from "../../cluster/ui/styles/widths.css.js";

/** The rules for a window that has no room for the buttons for faults. */
const withoutFaults = css`
  .laboratory.site {
    --_invitation: initial;
    --_heal-on-stage: initial;
  }
  raft-faults {
    display: none;
  }
`;

export const siteLayout = css`
  .laboratory.site {
    /* The share in rem lets zooming enlarge the text. */
    --_sentence-size: max(0.9375rem, 0.4rem + min(2.15vh, 1.25cqi));
    --_aside-size: 0.875rem;
    --_reserved-lines: 2;
    --_line-row: calc(var(--_reserved-lines) * 1.2 * var(--_sentence-size) + 0.25rem);
    --_top-row: var(--_line-row);
    /* The height that the buttons for faults add, if they have a row of their own. */
    --_faults-row: 0px;
    /* Those buttons replace the invitation to crash a replica, and the stage's button that heals. */
    --_invitation: none;
    --_heal-on-stage: none;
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
  .site .line > .watch {
    flex: none;
    color: var(--_accent);
    font-size: var(--_aside-size);
    font-weight: 600;
  }
  /* A long sentence or failure grows over the picture, instead of moving it. */
  .site .top .line > :is(raft-now[waits], .status[data-step]) {
    z-index: 1;
    align-self: start;
    max-height: none;
    background: color-mix(in srgb, var(--_accent) 12%, var(--_ground));
  }
  .site .line .banner {
    position: absolute;
    z-index: 3;
    inset: 0 0 auto;
    min-height: 100%;
    max-height: 7rem;
    font-size: max(0.75rem, 0.7em);
  }
  .site .line:has(> .watch) .banner {
    position: relative;
    align-self: start;
  }
  .site.sided > .sides[data-panel="opened"] {
    --_lower-rows: calc(var(--_button) + var(--_faults-row) + var(--_time-row) + 3.5 * var(--_gap));
  }
  .site .requests {
    flex-wrap: wrap;
    /* The buttons for faults stay in place if the form wraps. */
    align-items: end;
    justify-content: start;
    gap: var(--_gap) 0.5rem;
  }
  .site raft-client-form {
    flex-basis: 20rem;
  }
  raft-faults {
    --_target: var(--_button);
    flex: 0 1 23rem;
    min-height: var(--_button);
  }
  /* A phone on its side has no room for the larger buttons of a touch screen. */
  @media (height < 27em) {
    .laboratory.site {
      --_target: 2rem;
      --_gap: 0.125rem;
      /* The picture gives up the welcome's height, so that “Play” stays in the window. */
      --_added-height: calc(var(--freed-height, 0px) - var(--welcome-height, 0px));
    }
    /* Beside the panel, the picture has no height to spare. */
    .laboratory.site:has(> [data-panel="opened"]) {
      --_added-height: 0px;
    }
  }
  /* A still lower window has no welcome, and a smaller picture; see page.css. */
  @media (width > 36em) and (height < 22em) {
    .laboratory.site {
      --_added-height: max(-2rem, 100svh - 22rem);
    }
  }
  @container ${WINDOW} {
    .laboratory.site {
      --_gap: 0.375rem;
      /* In pixels, because the rem grows with the window's height, which must not narrow the picture. */
      --_margin: clamp(8px, 6cqi - 45px, 32px);
      /* As with the page's font, the height alone decides from 5:4 on, even if the sentence is smaller. */
      --_line-row: calc(var(--_reserved-lines) * 1.2 * (0.4rem + 2.15 * min(1vh, 0.8cqi)) + 0.25rem);
      --_top-row: calc(var(--_button) + 0.25rem + var(--_line-row));
      --_time-row: 4rem;
    }
    /* The timeline's labels must not touch the window's edge. */
    .site .time {
      padding-block-end: 0.375rem;
    }
    /* A comparison has no form, and its charts need the room. */
    .site [data-comparing] ~ .messages {
      display: none;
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
    @media (height >= 27em) {
      .laboratory.site {
        --_reserved-lines: 3;
      }
    }
  }
  @container not ${WINDOW} {
    /* In a narrow window, the answer to a request needs the form's row. */
    @media (height >= 34em) {
      .laboratory.site {
        --_faults-row: calc(var(--_button) + var(--_gap));
      }
      .site raft-client-form {
        flex-basis: 100%;
      }
    }
  }
  @container (width < 45rem) {
    @media (height < 34em) {
      ${withoutFaults}
    }
  }
  @container ${PHONE} {
    /* Each view takes the height that the list of keys needs, if the window has it. */
    .laboratory.site {
      --_listed-height: 30rem;
    }
    @media (height < 50em) {
      ${withoutFaults}
    }
    raft-faults {
      flex-grow: 1;
    }
    .laboratory.site {
      --_aside-size: 0.75rem;
      --_reserved-lines: 4;
      /* The picture stops growing until the buttons fit, so that it is never lower on a higher screen. */
      --_faults-row: clamp(0px, 100svh - 47rem, var(--_button) + var(--_gap));
      /* The page scrolls, so the form keeps its place only if the picture grows by the height of the welcome that has left. */
      --_added-height: var(--freed-height);
    }
    .site raft-stage[hidden] + * {
      flex-basis: calc(26rem + var(--_added-height, 0px));
    }
    .site .top .line > .status[data-step] {
      font-size: 0.8125rem;
    }
    .site .line > .watch {
      max-width: 6em;
      padding: 0;
      white-space: normal;
    }
    /* A sentence or a failure needs the whole line, and the menu has this command too. */
    .site .line > :is(.banner, .status[data-quiet] ~ raft-now[waits]) ~ .watch {
      display: none;
    }
    /* The button “Skip” has margins enough. */
    .site .top .line > raft-now[waits] {
      column-gap: 0;
      padding-inline-end: 0;
    }
    .site raft-situation[long] + raft-now:not([tells]) {
      display: none;
    }
    .laboratory.site raft-stage {
      --_site-rows: calc(10rem + var(--_top-row) + var(--_faults-row) + var(--welcome-height, 0px));
      --_other-rows: var(--_site-rows);
    }
    .laboratory.site raft-flaw[shown] + raft-stage {
      --_other-rows: calc(var(--_site-rows) + 3.5rem);
    }
  }
`;
