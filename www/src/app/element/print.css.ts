/** The element on paper: a still picture, the author's caption, and any open texts, but no controls. */
import { css } from "lit";
import { printoutStyle } from "../../cluster/ui/printout.js";

export const printLayout = css`
  ${printoutStyle}
  .instead {
    display: none;
  }
  @media print {
    :host {
      /* A height that the host chose for the screen would cut the picture off, or leave a gap. */
      height: auto !important;
      /* A dark deck prints its own background, on which the dark text would be lost. */
      print-color-adjust: exact;
      break-inside: avoid;
    }
    :host(:not([theme="dark"])) {
      color-scheme: light;
    }
    /* The colours that a dark page has chosen don't suit the light picture. */
    :host(:state(dark):not([theme="light"], [theme="dark"])) {
      --raft-ground: initial !important;
      --raft-surface: initial !important;
      --raft-ink: initial !important;
      --raft-muted: initial !important;
    }
    .instead {
      display: block;
    }
    /* On a slide, the figure's background may differ from the paper's. */
    :host([data-fitted]) :is(.instead, .printout > p) {
      padding-inline: 0.75em;
    }
    .cluster,
    .cluster.guided {
      display: block;
      height: auto;
      padding: 0;
      overflow: visible;
    }
    .cluster.loading,
    raft-stage,
    raft-guide-bar,
    .guided::before,
    .laboratory > :is(.top, .messages, .time),
    .sides:not([data-panel="docked"]),
    raft-side-panel:not(:has(raft-event-list)),
    raft-branches,
    .banner,
    .printout:has(~ [data-covered], ~ [data-compares]),
    .instead.picture ~ .laboratory {
      display: none;
    }
    /* The current caption would contradict the tag's picture, or repeat its text. A task is still printed. */
    .instead:is(.picture, .text) ~ [data-brief] raft-guide,
    /* The printout has the score of its own moment. */
    .printout:not(:empty) ~ .cluster raft-score,
    /* The texts of a cluster that is not in memory, or that prints a later moment, would contradict its picture. */
    :is([data-asleep], .instead.outcome) ~ .cluster :is(.sides, raft-guide) {
      display: none;
    }
  }
`;
