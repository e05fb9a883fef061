/**
 * The rows around the stage. Each row has a height that does not depend on its text, so that no
 * event moves or resizes the stage.
 */
import { css } from "lit";
import { COLUMN, LARGE_LINE, PHONE, WINDOW } from "../../cluster/ui/styles/widths.css.js";

export const laboratoryLayout = css`
  .laboratory {
    --_margin: 0.5rem;
    --_gap: 0.25rem;
    --_top-row: 2.25rem;
    --_line-row: 1.5rem;
    --_time-row: 2.5rem;
    /* The height of the buttons in the rows. Menus and panels keep the usual size. */
    --_button: var(--_target);
    position: relative;
    gap: var(--_gap);
    padding: var(--_gap) var(--_margin);
  }

  .top {
    display: flex;
    gap: 0.25rem;
    align-items: center;
    height: max(var(--_top-row), var(--_button));
  }
  .top > * {
    flex: none;
  }
  .top > raft-situation {
    flex: 1;
    min-width: 0;
    max-height: 100%;
    padding-inline: 0.5rem;
    overflow: auto;
  }
  .laboratory:not(.full) raft-scenario-picker {
    flex: 0 1 24rem;
    min-width: 0;
    margin-inline-end: auto;
  }
  button.explain[aria-expanded="true"] {
    background: var(--_tint);
    color: var(--_accent);
  }

  .stage {
    display: contents;
  }
  .laboratory raft-stage {
    flex: 1 1 calc(var(--_good-height, 26rem) + var(--_poster-room, 0px) - var(--_form-growth, 0px) - var(--_line-growth, 0px));
  }
  /* A low window shows a figure's picture with its caption. A frame may take its height from the figure, and a slide scales it. */
  @media (orientation: landscape) and (height < 32em) {
    :host(:not(:state(framed), [data-fitted])) .laboratory:not(.full) raft-stage {
      flex-basis: min(var(--_good-height, 26rem), 100svh - var(--_line-row) - var(--_time-row) - 4 * var(--_gap));
    }
  }
  raft-instrument,
  raft-spacetime {
    flex: 1 1 26rem;
    min-height: 22rem;
  }
  /* The view “Both” divides the height evenly. */
  .laboratory raft-stage:has(+ raft-spacetime) {
    flex-basis: calc(26rem - var(--_form-growth, 0px) - var(--_line-growth, 0px));
  }
  raft-instrument {
    overflow: auto;
  }
  raft-flaw:not([shown]),
  .messages .requests:not(:has(*)) {
    display: none;
  }
  /* A comparison shows its own runs, so the form, the faults and the timeline do not apply. */
  [data-comparing] ~ * :is(raft-client-form, raft-faults, raft-timeline) {
    display: none;
  }
  /* Dialogs take no room in the layout. */
  raft-compare,
  raft-help {
    position: absolute;
  }

  .messages {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--_gap);
  }
  .how {
    color: var(--_accent);
    font-weight: 700;
    white-space: nowrap;
  }
  .requests {
    display: flex;
    align-items: center;
    justify-content: end;
    min-height: var(--_button);
    margin-block-start: 0.125rem;
  }
  raft-client-form {
    --_target: var(--_button);
    flex: 1;
    min-width: 0;
  }
  .line {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    font-size: 0.8125rem;
    line-height: 1.2;
  }
  .steps .line {
    height: var(--_line-row);
  }
  .steps:not(.full) .line:has(.banner) {
    height: auto;
  }
  .line > * {
    flex: 1;
    min-width: 0;
  }
  .status,
  raft-now {
    min-height: var(--_line-row);
    padding-inline: 0.75em;
    border-radius: 0.6em;
    font: inherit;
  }
  .status,
  raft-now[waits] {
    align-content: center;
    background: var(--_tint);
  }
  /* A poster's caption may reach the stage's edge. A longer one makes its row grow; see line-room.ts. */
  .steps .line:has(> raft-now[previews]) {
    height: auto;
    min-height: var(--_line-row);
  }
  raft-now[previews] {
    align-self: end;
    margin-block-start: -0.5rem;
    background: var(--_ground);
  }
  .status b {
    color: var(--_accent);
  }
  /* A long message may also use the gaps around its row. */
  .steps .status,
  .full .banner {
    max-height: calc(var(--_line-row) + 2 * var(--_gap));
    overflow: auto;
  }
  /* The changes come last in a step's text, so it grows over its neighbours instead of scrolling. */
  .steps .status[data-step] {
    z-index: 1;
    align-self: end;
    max-height: none;
    background: color-mix(in srgb, var(--_accent) 12%, var(--_ground));
  }
  .steps:not(.site) .status[data-step] {
    font-size: min(1em, 0.8125rem);
  }
  .line .status[data-quiet] {
    position: absolute;
    width: 1px;
    height: 1px;
    min-height: 0;
    padding: 0;
    overflow: hidden;
    clip-path: inset(50%);
  }
  :is(.banner, .status:not([data-quiet])) ~ raft-now,
  .laboratory:not(.steps) raft-now:not([waits]),
  [data-level="none"] .banner.ended button:not(.retry) {
    display: none;
  }
  .line .banner {
    flex: 3;
    align-items: safe center;
    padding-block: 0;
  }
  .line .banner p {
    padding: 0;
  }
  .line .banner button {
    flex: none;
  }
  .line .banner p span {
    color: var(--_muted);
  }

  /* The timeline lies between the transport's buttons and its time. */
  .time {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    min-height: var(--_time-row);
  }
  raft-transport {
    grid-area: 1 / 1 / 2 / 4;
  }
  raft-timeline {
    grid-area: 1 / 2;
    margin-inline: 1rem 0.5rem;
  }
  .time raft-more-menu {
    grid-area: 1 / 4;
  }
  /* Without a reserved line, a message goes last, where it does not move “Play”. */
  [data-level="play"] .messages,
  [data-level="play"] .sides {
    order: 1;
  }

  @container ${PHONE} {
    .laboratory {
      --_top-row: 3.25rem;
      --_line-row: 2.25rem;
      --_time-row: 44px;
      --_button: max(44px, 2rem);
    }
    /* Keep “Play” on one screen with the stage, as far as the stage's least height allows. */
    .laboratory.full raft-stage {
      --_other-rows: 15.75rem;
      flex-basis: calc(min(max(var(--_good-height, 33rem), var(--_listed-height, 0px)), 100svh - var(--_other-rows)) + var(--_added-height, 0px) - var(--_form-growth, 0px));
    }
    .laboratory.full raft-flaw[shown] + raft-stage {
      --_other-rows: 19.25rem;
    }
    raft-timeline {
      margin-inline: 12px 0;
    }
    .line {
      font-size: 0.75rem;
    }
    /* A sentence that can't be divided may need a third line, for which it grows away from the buttons. */
    .steps:not(.full, .site) raft-now {
      line-height: 1.1;
    }
    .steps:not(.full, .site) raft-now[waits] {
      --_sentence-padding: 0.125rem;
      align-self: end;
      background: color-mix(in srgb, var(--_accent) 12%, var(--_ground));
    }
    .line .banner {
      gap: 0.125rem;
      padding-inline: 0.375rem 0;
    }
    .line .banner .since {
      width: 3.5rem;
      padding-inline: 0;
    }
    /* The strip above names the broken rule, and the button is the next step. */
    .banner:has(.since) p span {
      display: none;
    }
  }
  /* Here a caption may need a fourth line, which would cover the picture's legend. */
  @container (width < 20rem) {
    .steps:not(.full) .line {
      margin-block-start: 0.875rem;
    }
  }
  /* The line is too small for a failure, which also takes the form's row until it is closed. */
  @container ${PHONE} or ${COLUMN} {
    .full .banner {
      position: absolute;
      z-index: 1;
      inset: 0;
      max-height: none;
    }
    .full .messages:has(.banner) .requests {
      visibility: hidden;
    }
  }
  /* The sentence is as large as the text around a figure. The stage yields the room for two such lines. */
  @container ${LARGE_LINE} {
    .line {
      font-size: 0.9375rem;
    }
    .line .banner {
      font-size: 0.8125rem;
    }
    @container ${COLUMN} {
      .steps:not(.site) {
        --_line-growth: 0.75rem;
        --_line-row: 2.25rem;
      }
    }
  }
  @container ${WINDOW} {
    .laboratory {
      --_gap: 0.5rem;
      --_top-row: 3rem;
      --_line-row: 2.25rem;
      --_button: max(2.5rem, var(--_target));
    }
    .laboratory.steps {
      --_time-row: 3.625rem;
    }
    .laboratory.full {
      --_margin: clamp(0.5rem, 6cqi - 2.8rem, 2rem);
    }
    .top > raft-scenario-picker {
      width: 18cqi;
    }
    .again {
      min-height: var(--_button);
    }
    /* The sentence about the cluster needs the room. */
    @container (width < 72rem) {
      .full .again .word {
        position: absolute;
        clip-path: inset(50%);
        pointer-events: none;
      }
    }
    .explain {
      min-height: var(--_button);
      margin-inline-start: 0.5rem;
      padding-inline: 1.5cqi;
      border-radius: 8px;
      font-weight: 650;
    }
    .full raft-now:not([waits]) {
      background: var(--_panel);
    }
    /* The panel leaves room for the harm alone. The strip above names the broken rule. */
    .sided .banner:has(.since) p span {
      display: none;
    }
    /* There is room for the narration beside a message. */
    .steps .messages .line:not(:has(.banner)) .status:not([data-quiet]) ~ raft-now {
      --_offer: none;
      display: flex;
      flex: 0.7;
    }
    raft-instrument,
    raft-spacetime {
      min-height: 10rem;
    }
  }
`;
