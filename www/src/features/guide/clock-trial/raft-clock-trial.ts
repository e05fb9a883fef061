/** Shows a lease on its time axis, with a slider for the rate of its holder's clock. */
import { css, html } from "lit";
import words from "../../../../../src/text/en/reads.json" with { type: "json" };
import type { Lesson } from "../../../../pkg/raftarium.js";
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { NARROW } from "../../../cluster/ui/styles/widths.css.js";
import type { Brush } from "../../../picture/canvas/brush.js";
import type { Size } from "../../../picture/paint/layout.js";
import { paintStill } from "../../../picture/paint/painter.js";
import { SliderPictures } from "../slider-pictures.js";
import { leasesText } from "../stage/overlays/leases.js";
import { LESSON_STYLE } from "../stage/style.js";
import { SLOWNESS, type Trial, tryClock } from "./trial.js";

const PARTS = {
  ring: true,
  logs: true,
  stores: true,
  layout: "rows",
  style: LESSON_STYLE,
} as const;

export class RaftClockTrial extends SliderPictures {
  static override properties = { lesson: { attribute: false }, percent: { state: true } };
  static override styles = [
    ...SliderPictures.styles,
    css`
      canvas {
        border-radius: 20px;
      }
      label,
      [role="status"] {
        flex: 1;
        margin: 0;
        color: var(--_ink);
      }
      label {
        font-weight: 700;
      }
      /* The slider must not move under the pointer when the text beside it changes. */
      [role="status"] {
        align-content: center;
        min-height: 3lh;
      }
      [data-outcome="stale"] {
        color: var(--_danger);
      }
      @container ${NARROW} {
        /* The axis is at the bottom, and must be in view while the slider moves. */
        .panels {
          grid-auto-rows: minmax(280px, 1fr);
        }
        .controls {
          display: grid;
          gap: 0;
          font-size: 0.875rem;
        }
        [role="status"] {
          min-height: 2lh;
        }
      }
    `,
  ];

  declare lesson: Lesson;
  declare private percent: number | undefined;
  #trial: Trial | undefined;

  override render() {
    const { percent = 0 } = this;
    this.#trial = tryClock(this.lesson, percent);
    const {
      scene: { leases },
      outcome,
    } = this.#trial;
    const replica = replicaName(leases?.lease.replica ?? 1);
    const rate =
      percent === 0
        ? say(words.clock_true, { replica })
        : say(words.clock_slow, { replica, percent });
    return html`<div class="panels"><canvas role="img" aria-label=${leases ? leasesText(leases) : ""}></canvas></div>
      <div class="controls">
        <label>
          ${rate}
          <input type="range" max=${SLOWNESS.most} step=${SLOWNESS.step} .value=${String(percent)} aria-valuetext=${rate} @input=${this.#slide} />
        </label>
        <p role="status" data-outcome=${outcome}>${words.outcomes[outcome]}</p>
      </div>`;
  }

  protected override paint(brush: Brush, size: Size): void {
    if (this.#trial) {
      paintStill(brush, size, PARTS, this.#trial.scene, { hidesIdleLinks: true });
    }
  }

  readonly #slide = ({ target }: Event) => {
    this.percent = (target as HTMLInputElement).valueAsNumber;
  };
}
