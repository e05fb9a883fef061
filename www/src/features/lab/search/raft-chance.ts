/**
 * An overlay on the timeline. It plots the probability of a failure from each moment, and marks the
 * moment from which the failure was certain.
 */
import { css, html, nothing } from "lit";
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import { count, say } from "../../../base/text/say.js";
import { ABOVE_AXIS, SCRUBBER_HEIGHT } from "../../../cluster/timeline/paint.js";
import { styled } from "../../../cluster/ui/styled.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { shareOf } from "../../../picture/canvas/time-scale.js";
import { certaintyVerdict } from "./certainty.js";
import { HuntPart } from "./hunt-part.js";

export class RaftChance extends HuntPart {
  static override readonly draws = ["branches", "span"] as const;

  static override styles = [
    shared,
    css`
      /* A click on the curve goes through to the slider, and so to that moment. */
      :host {
        position: relative;
        pointer-events: none;
      }
      svg {
        position: absolute;
        width: 100%;
        height: ${ABOVE_AXIS}px;
      }
      polygon {
        fill: var(--_danger);
        opacity: 0.15;
      }
      polyline {
        fill: none;
        stroke: var(--_danger);
        stroke-width: 2;
        vector-effect: non-scaling-stroke;
      }
      /* Keeps the curve readable where it crosses the leaders' colours. */
      .halo {
        stroke: var(--_ground);
        stroke-width: 5;
      }
      .mark {
        position: relative;
        width: 0;
        /* The label has a row of its own, under the time axis. */
        padding-block-start: ${SCRUBBER_HEIGHT}px;
        border-inline-start: 2px dashed var(--_danger);
      }
      button {
        width: max-content;
        max-width: none;
        min-height: 1.5rem;
        padding-block: 0;
        border-color: var(--_danger);
        font-size: 0.75rem;
        font-weight: 650;
        pointer-events: auto;
      }
      .mark button:hover:not(:disabled) {
        background: var(--_panel);
      }
    `,
  ];

  override render() {
    const { hunt, controller } = this;
    const { certainty } = hunt;
    const { branches, span = controller.time.whole } = controller.state;
    if (!certainty?.report?.points.length || certainty.branch !== branches?.shown) {
      return nothing;
    }
    const { points, certain } = certainty.report;
    const xs = points.map(({ at }) => 100 * shareOf(span, at.at_us));
    const curve = points
      .map(({ failed, tried }, at) => `${xs[at]},${100 - (100 * failed) / Math.max(tried, 1)}`)
      .join(" ");
    const x = certain ? 100 * shareOf(span, certain.at.at_us) : -1;
    return html`<svg viewBox="0 -4 100 108" preserveAspectRatio="none" aria-hidden="true">
        <polygon points=${`${xs[0]},100 ${curve} ${xs.at(-1)},100`} />
        <polyline class="halo" points=${curve} />
        <polyline points=${curve} />
      </svg>
      ${
        certain && certainty.state === "done" && x >= 0 && x <= 100
          ? html`<div class="mark" ${styled({ left: `${x}%` })}>
              <button ${styled({ translate: `${-x}%` })} title=${certaintyVerdict(certainty)}
                @click=${() => hunt.goTo(certainty.branch, certain.at)}>
                ${say(words.mark, { tried: count(certain.tried) })}
              </button>
            </div>`
          : nothing
      }`;
  }
}
