/** `<raft-plots>`: latency, rates, log length and terms over virtual time, with the timeline's span and cursor. */
import { css, html } from "lit";
import language from "../../../../../src/text/en/language.json" with { type: "json" };
import words from "../../../../../src/text/en/watch.json" with { type: "json" };
import { seconds } from "../../../base/text/names.js";
import { count, joined, say } from "../../../base/text/say.js";
import { download } from "../../../cluster/ui/files/download.js";
import { saveIcon } from "../../../cluster/ui/icons.js";
import { Part } from "../../../cluster/ui/part.js";
import { styled } from "../../../cluster/ui/styled.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import type { State } from "../../../model/state/state.js";
import type { Frame } from "../../../model/world/frame.js";
import { shrinkCanvas } from "../../../picture/canvas/pixels.js";
import { momentAt, type Span, shareOf, showing } from "../../../picture/canvas/time-scale.js";
import { toolsStyle, zoomButtons } from "../../report/diagram/tools.js";
import { faultText } from "../../report/model/descriptions.js";
import type { Lanes } from "../../report/model/lanes.js";
import { Follow } from "../follow.js";
import { CHARTS, type Chart, csvOf, type Interval, intervalsOf } from "./charts.js";
import { goTo, lanesOf, situationAt, startClients } from "./common.js";
import { MARGIN, Plot, STROKES } from "./plot.js";

/** The number of intervals by which each key moves the cursor. */
const STEPS: Record<string, number> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
};

export class RaftPlots extends Part {
  static override readonly draws = ["frame", "span", "colours", "offScreen"] as const;
  static override properties = { pointedUs: { state: true }, enlarged: { state: true } };
  static override styles = [
    shared,
    toolsStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        min-height: auto !important;
        padding: 0.25rem 0.75rem;
        font-size: 0.75rem;
      }
      .situation {
        flex: 1 1 16rem;
        min-height: 2lh;
      }
      /* The charts must not move under a finger when the sentence grows. */
      @container (width < 40rem) {
        .situation {
          min-height: 4lh;
        }
      }
      .shaded {
        contain: inline-size;
        min-height: 1lh;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      .shaded span {
        padding-inline: 0.25rem;
        background: color-mix(in srgb, var(--_danger) 12%, transparent);
      }
      section {
        display: flex;
        flex: 1 0 auto;
        flex-wrap: wrap;
        border-top: 1px solid var(--_line);
      }
      .legend {
        flex: 1 0 15.5rem;
        align-self: center;
      }
      h2 {
        font-size: 0.8125rem;
      }
      h2 button.plain {
        min-height: calc(var(--_target) - 0.5rem);
        padding: 0 0.25rem;
        color: var(--_accent);
        font-weight: 400;
        text-decoration: underline;
      }
      ul {
        display: grid;
        grid-template-columns: 1fr 1fr;
        white-space: nowrap;
        font-variant-numeric: tabular-nums;
      }
      li svg {
        width: 16px;
        height: 2px;
        vertical-align: middle;
      }
      .chart {
        position: relative;
        flex: 999 1 20rem;
        min-height: 3.75rem;
      }
      section:last-of-type .chart {
        min-height: 4.5rem;
      }
      section.large {
        flex-flow: column;
      }
      .large .legend {
        flex: none;
        align-self: start;
        width: 15.5rem;
      }
      .large .chart {
        flex-basis: 14rem;
      }
      /* The only rules that are needed from uPlot's style sheet. */
      .plot, .uplot, .u-wrap > * {
        position: absolute;
        inset: 0;
      }
      .plot {
        overflow: hidden;
      }
      canvas {
        width: 100%;
        height: 100%;
      }
      [role="slider"] {
        position: absolute;
        inset: 0 ${MARGIN.right}px 0 ${MARGIN.left}px;
        overflow: hidden;
        outline-offset: -2px;
        cursor: ew-resize;
        touch-action: pan-y;
        user-select: none;
        -webkit-user-select: none;
      }
      [role="slider"]::before, [role="slider"]::after {
        content: "";
        position: absolute;
        inset: 0;
        border-inline-start: 2px solid var(--_accent);
        translate: calc(var(--cursor) * 100% - 1px);
      }
      [role="slider"]::before {
        border-inline-start: 1px dashed var(--_muted);
        translate: calc(var(--pointed) * 100%);
      }
    `,
  ];
  /**
   * The moment under the mouse. The legends show its values instead of those of the shown moment.
   */
  declare pointedUs: number | undefined;

  /** The chart that is enlarged to fill the space of all charts, if any. */
  declare enlarged: Chart | undefined;

  readonly #follow = new Follow(this, "series");
  readonly #sizes = new ResizeObserver(() => this.#draw());
  #plots: Plot[] = [];
  #intervals: Interval[] = [];
  #lanes: Lanes | undefined;
  /**
   * The inputs from which the charts were last drawn. A cursor movement alone does not redraw them.
   */
  #drawn: unknown[] = [];
  #nowUs = 0;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#destroyPlots();
  }

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    // A uPlot does not know that its canvas was shrunk.
    if (before.offScreen && !after.offScreen) {
      this.#destroyPlots();
    }
  }

  #destroyPlots(): void {
    this.#sizes.disconnect();
    // A uPlot listens on the window until it is destroyed.
    for (const plot of this.#plots.splice(0)) {
      plot.destroy();
    }
  }

  #enlarge(chart: Chart): void {
    this.enlarged = this.enlarged ? undefined : chart;
    // Recreate the plots, since a different chart now has the time axis.
    this.#destroyPlots();
  }

  get #span(): Span {
    return this.controller.state.span ?? this.controller.time.whole;
  }

  drawFrame({ nowUs }: Pick<Frame, "nowUs">): void {
    this.#nowUs = nowUs;
    this.style.setProperty("--cursor", String(shareOf(this.#span, nowUs)));
  }

  protected override willUpdate(): void {
    const { report } = this.#follow;
    if (report?.run !== this.#lanes?.run) {
      this.#lanes = report && lanesOf(report);
      this.#intervals = report ? intervalsOf(report) : [];
    }
  }

  protected override render() {
    const { controller } = this;
    const lanes = this.#lanes;
    const us = Math.min(this.pointedUs ?? this.#nowUs, lanes?.run.end_us ?? 0);
    // At the end of the run, show the last complete interval, since an unfinished one has no rates.
    const interval =
      this.#intervals.find((it) => us <= it.to_us && it.rate("lost_messages") !== null) ??
      this.#intervals.at(-2) ??
      this.#intervals[0];
    const during =
      interval &&
      say(words.interval, { from: seconds(interval.from_us), to: seconds(interval.to_us) });
    const situation =
      this.#follow.status ||
      (lanes ? joined("sentences", [situationAt(lanes, us), during]) : words.loading);
    return html`<div class="tools">
        <p class="situation">${situation}</p>
        <p>
          ${startClients(controller, () => this.renderRoot.querySelector<HTMLElement>("section:not([hidden]) [role=slider]")?.focus())}
          ${zoomButtons((by) => controller.time.zoom(by))}
          <button ?disabled=${!lanes} @click=${this.#save}>${saveIcon}${words.save_csv}</button>
        </p>
      </div>
      <p class="shaded">${lanes && this.#shaded(lanes)}</p>
      ${CHARTS.map((chart) => this.#section(chart, interval, situation))}`;
  }

  /** Renders the legend for the shaded faults in the visible span. */
  #shaded(lanes: Lanes) {
    const { from_us, to_us } = this.#span;
    const faults = lanes.run.faults.filter((it) => it.from_us <= to_us && it.until_us >= from_us);
    const faultTexts = joined("clauses", [...new Set(faults.map((it) => faultText(lanes, it)))]);
    return faultTexts && html`<span>${words.shaded}</span> ${faultTexts}`;
  }

  #section(chart: Chart, interval: Interval | undefined, situation: string) {
    const [title, lines] = [words[chart.title], chart.lines];
    const isLarge = chart === this.enlarged;
    const values = lines.map(({ label, of }) => {
      const value = interval ? of(interval) : null;
      return [
        words[label],
        value === null ? words.no_value : count(Number(value.toFixed(value < 10 ? 2 : 0))),
      ];
    });
    const readings = joined(
      "phrases",
      values.map((it) => it.join(" ")),
    );
    const spoken = joined("sentences", [
      say(language.full_stop, { sentence: readings }),
      situation,
    ]);
    const pointed = this.pointedUs === undefined ? -1 : shareOf(this.#span, this.pointedUs);
    return html`<section class=${isLarge ? "large" : ""} ?hidden=${this.enlarged && !isLarge}>
      <div class="legend">
        <h2>${title}
          <button class="plain" @click=${() => this.#enlarge(chart)}>${isLarge ? words.show_all : words.enlarge}</button>
        </h2>
        <ul>
          ${values.map(
            ([label, value], at) => html`<li>
            <svg aria-hidden="true" ${styled({ stroke: `var(--_${STROKES[at]?.colour})` })}>
              <path d="M0 1h16" stroke-width="2" stroke-dasharray=${STROKES[at]?.dash.join(" ") || "none"} /></svg>
            ${label} <b>${value}</b></li>`,
          )}
        </ul>
      </div>
      <div class="chart">
        <div class="plot" aria-hidden="true"></div>
        <div role="slider" tabindex="0" aria-label=${title} aria-valuemin="0" aria-valuemax=${this.controller.time.endUs}
          aria-valuenow=${this.#nowUs} aria-valuetext=${spoken}
          ${styled({ "--pointed": String(pointed) })} @keydown=${this.#key} @pointerdown=${this.#point}
          @pointermove=${this.#point} @pointerup=${this.#point} @pointerleave=${this.#point}></div>
      </div>
    </section>`;
  }

  protected override updated(): void {
    if (this.controller.state.offScreen) {
      this.#sizes.disconnect();
      this.renderRoot.querySelectorAll("canvas").forEach(shrinkCanvas);
      return;
    }
    if (this.isConnected && this.#plots.length === 0) {
      const charts = this.enlarged ? [this.enlarged] : CHARTS;
      const boxes = this.renderRoot.querySelectorAll<HTMLElement>("section:not([hidden]) .plot");
      this.#plots = [...boxes].map((box, at) => {
        this.#sizes.observe(box);
        return new Plot(box, charts[at] as Chart, at === charts.length - 1);
      });
    }
    const drawn = [
      this.#intervals,
      this.#span.from_us,
      this.#span.to_us,
      this.controller.state.colours,
    ];
    if (drawn.some((it, at) => it !== this.#drawn[at])) {
      this.#drawn = drawn;
      this.#draw();
    }
  }

  #draw(): void {
    for (const plot of this.#plots) {
      plot.show(this.#intervals, this.#lanes?.run.faults ?? [], this.#span);
    }
    this.drawFrame({ nowUs: this.#nowUs });
  }

  #point({
    type,
    target,
    pointerId,
    pointerType,
    offsetX,
    button,
    movementX,
    movementY,
  }: PointerEvent): void {
    const area = target as Element;
    const us = momentAt(this.#span, offsetX / area.clientWidth);
    if (type === "pointerdown" && button === 0) {
      area.setPointerCapture(pointerId);
    }
    const isHeld = area.hasPointerCapture(pointerId);
    // On a touch screen, don't seek while the finger moves mostly vertically, since the user may be
    // scrolling.
    const mayScroll =
      pointerType === "touch" && type !== "pointerup" && Math.abs(movementX) <= Math.abs(movementY);
    if (isHeld && !mayScroll) {
      goTo(this.controller, us);
    }
    this.pointedUs = type === "pointermove" && !isHeld ? us : undefined;
  }

  #key(event: KeyboardEvent): void {
    const steps = STEPS[event.key];
    const widthUs = this.#follow.report?.width_us;
    if (steps && widthUs && !event.altKey && !event.metaKey) {
      event.preventDefault();
      event.stopPropagation();
      this.pointedUs = undefined;
      // Update the time here, because key presses may arrive faster than frames.
      this.#nowUs = Math.max(
        0,
        Math.min(this.#nowUs + steps * widthUs, this.controller.time.endUs),
      );
      goTo(this.controller, this.#nowUs);
      const { state, time } = this.controller;
      time.showSpan(state.span && showing(state.span, time.whole, this.#nowUs));
    }
  }

  #save(): void {
    if (this.#lanes) {
      const name = `raftarium-seed-${this.controller.seed}.csv`;
      this.controller.say(download(name, "text/csv", csvOf(this.#intervals, this.#lanes)));
    }
  }
}
