/**
 * The legend. It explains the shapes on the stage, and draws them with the stage's own functions.
 */
import { css, html } from "lit";
import words from "../../../../src/text/en/legend.json" with { type: "json" };
import { messageMeaning } from "../../base/text/messages.js";
import type { State } from "../../model/state/state.js";
import { shrinkCanvas } from "../../picture/canvas/pixels.js";
import {
  drawLegendShape,
  isMessage,
  LEGEND_KINDS,
  type LegendKind,
} from "../../picture/paint/marks/legend-shapes.js";
import { watchedIn } from "../../picture/scene/subject.js";
import { checkBox } from "../ui/fields.js";
import { Part } from "../ui/part.js";
import { repeat } from "../ui/repeat.js";
import { panel } from "../ui/styles/panel.css.js";
import { shared } from "../ui/styles/shared.css.js";
import { kindsOnStage } from "./on-stage.js";

/** The timeline's symbols, approximated by characters, with their meanings. */
const pins = () =>
  [
    ["★", words.pin_election],
    ["✕", words.pin_fault],
    ["‖", words.pin_network],
    ["○", words.pin_mended],
    ["▲", words.pin_alarm],
    ["▂▅", words.bar_commits],
    ["▔▁", words.bar_faults],
  ] as const;

export class RaftLegend extends Part {
  static override properties = { whole: { state: true } };
  static override readonly draws = ["shown", "inspected", "line", "colours", "offScreen"] as const;
  static override shadowRootOptions = { ...Part.shadowRootOptions, delegatesFocus: true };
  /** True if all symbols are explained, and not only those on the stage. */
  declare private whole: boolean;
  /**
   * The symbols seen so far. During playback none is removed, because a constantly changing list is
   * unreadable.
   */
  #seen = new Set<LegendKind>();

  static override styles = [
    shared,
    panel,
    css`
      :host {
        padding: 0;
      }
      ul {
        display: grid;
        gap: 0.125rem;
        margin-block-start: 0.5rem;
      }
      li {
        display: grid;
        grid-template-columns: 120px 1fr;
        gap: 0.625rem;
        align-items: center;
      }
      li b {
        text-align: center;
      }
      canvas {
        width: 120px;
        height: 26px;
      }
    `,
  ];

  constructor() {
    super();
    this.whole = false;
  }

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (before.run !== after.run) {
      this.#seen.clear();
    }
  }

  /** Returns the symbols to explain, in the order of the legend. */
  #kinds(): readonly LegendKind[] {
    const { inspected, line, playing } = this.controller.state;
    const { frame } = this.controller.state.shown;
    if (this.whole || !frame) {
      return LEGEND_KINDS;
    }
    const now = kindsOnStage(frame, watchedIn(inspected), line);
    this.#seen = playing ? new Set([...this.#seen, ...now]) : now;
    return LEGEND_KINDS.filter((kind) => this.#seen.has(kind));
  }

  override updated(): void {
    for (const canvas of this.renderRoot.querySelectorAll("canvas")) {
      drawLegendShape(canvas, canvas.dataset.kind as LegendKind);
      if (this.controller.state.offScreen) {
        shrinkCanvas(canvas);
      }
    }
  }

  override render() {
    return html`
      <p class="muted">
        ${words.colours}
      </p>
      ${checkBox(words.also_what_is_not_there, this.whole, (whole) => {
        this.whole = whole;
      })}
      <ul>
        ${repeat(
          this.#kinds(),
          (kind) => kind,
          (kind) => html`<li>
            <canvas data-kind=${kind} aria-hidden="true"></canvas>
            <span>${isMessage(kind) ? messageMeaning(kind) : words[kind]}</span>
          </li>`,
        )}
      </ul>
      <h3>${words.on_the_timeline}</h3>
      <ul>
        ${pins().map(([sign, meaning]) => html`<li><b aria-hidden="true">${sign}</b> <span>${meaning}</span></li>`)}
      </ul>
    `;
  }
}
