/**
 * One chart, drawn by uPlot. The page provides its own cursor and legend, so that they work with
 * keyboard and touch.
 */
import uPlot from "uplot";
import { count } from "../../../base/text/say.js";
import { readTheme, type Theme } from "../../../picture/canvas/palette.js";
import { onContextRestored } from "../../../picture/canvas/repaint.js";
import type { Span } from "../../../picture/canvas/time-scale.js";
import type { Fault } from "../../report/run.js";
import type { Chart, Interval } from "./charts.js";

/**
 * The margins beside the lines, in pixels. They are the same in all charts, so that the time axes
 * line up.
 */
export const MARGIN = { left: 46, right: 14 };

/** The styles of a chart's lines, in order. They are distinguishable without colour too. */
export const STROKES = [
  { colour: "accent", dash: [] },
  { colour: "success", dash: [6, 4] },
  { colour: "danger", dash: [2, 2] },
  { colour: "muted", dash: [10, 2, 2, 2] },
] as const;

/** The allowed tick intervals on the axes for entries, terms and rates. All are integers. */
const WHOLE_STEPS = Array.from({ length: 16 }, (_, power) =>
  [1, 2, 5].map((it) => it * 10 ** power),
).flat();

export class Plot {
  readonly #box: HTMLElement;
  readonly #chart: Chart;
  readonly #plot: uPlot;
  #theme: Theme | undefined;
  #faults: readonly Fault[] = [];

  constructor(box: HTMLElement, chart: Chart, hasTimes: boolean) {
    this.#box = box;
    this.#chart = chart;
    const axis: uPlot.Axis = {
      font: `11px ${getComputedStyle(box).fontFamily}`,
      stroke: () => this.#theme?.muted ?? "",
      grid: { stroke: () => this.#theme?.line ?? "", width: 0.5 },
      ticks: { show: false },
    };
    const series = STROKES.slice(0, chart.lines.length).map(({ colour, dash }) => ({
      stroke: () => (colour === "muted" ? this.#theme?.muted : this.#theme?.[colour].edge) ?? "",
      dash: dash.map((it) => it * devicePixelRatio),
      width: 1.5,
      points: { show: false },
    }));
    const options: uPlot.Options = {
      width: box.clientWidth,
      height: box.clientHeight,
      padding: [8, MARGIN.right, hasTimes ? 0 : 8, 0],
      cursor: { show: false },
      legend: { show: false },
      scales: {
        x: { time: false },
        y: chart.isLogarithmic
          ? {
              distr: 3,
              range: (_, min, max) => [
                10 ** Math.floor(Math.log10(min || 1)),
                10 ** Math.floor(Math.log10(max || 10) + 1),
              ],
            }
          : { range: (_, __, max) => [0, 1.05 * Math.max(1, max)] },
      },
      series: [{}, ...series],
      axes: [
        {
          ...axis,
          size: hasTimes ? 20 : 0,
          space: 70,
          values: (_, all) => all.map((us) => (hasTimes ? `${us / 1e6} s` : "")),
        },
        {
          ...axis,
          size: MARGIN.left,
          space: 16,
          values: (_, all) => all.map(shortNumber),
          ...(chart.isLogarithmic
            ? { splits: powersOfTen, filter: (_, all) => all }
            : { incrs: WHOLE_STEPS }),
        },
      ],
      hooks: { drawClear: [(plot) => this.#shadeFaults(plot)] },
    };
    this.#plot = new uPlot(options, [[], ...series.map(() => [])], box);
    // uPlot remembers the font and the colours that it has given the context, until it gets a size.
    onContextRestored(this.#plot.root, () => this.#plot.setSize(this.#plot));
  }

  show(intervals: readonly Interval[], faults: readonly Fault[], span: Span): void {
    const plot = this.#plot;
    const { clientWidth: width, clientHeight: height } = this.#box;
    this.#theme = readTheme(plot.ctx.canvas, plot.ctx);
    this.#faults = faults;
    // A value holds for its whole interval, so it is given at both ends.
    const times = intervals.flatMap((it) => [it.from_us, it.to_us]);
    const values = this.#chart.lines.map(({ of }) => intervals.flatMap((it) => [of(it), of(it)]));
    plot.batch(() => {
      if (plot.width !== width || plot.height !== height) {
        plot.setSize({ width, height });
      }
      plot.setData([times, ...values], false);
      plot.setScale("x", { min: span.from_us, max: span.to_us });
    });
  }

  destroy(): void {
    this.#plot.destroy();
  }

  #shadeFaults(plot: uPlot): void {
    const { ctx, bbox } = plot;
    ctx.save();
    ctx.beginPath();
    for (const { from_us, until_us } of this.#faults) {
      const from = Math.max(bbox.left, plot.valToPos(from_us, "x", true));
      const to = Math.min(bbox.left + bbox.width, plot.valToPos(until_us, "x", true));
      if (from <= to) {
        ctx.rect(from, bbox.top, Math.max(2, to - from), bbox.height);
      }
    }
    ctx.globalAlpha = 0.12;
    ctx.fillStyle = this.#theme?.danger.fill ?? "";
    ctx.fill();
    ctx.restore();
  }
}

/** Returns the ticks of a logarithmic axis: at most four powers of ten from `min` to `max`. */
function powersOfTen(_plot: uPlot, _axis: number, min: number, max: number): number[] {
  const decades = Math.round(Math.log10(max / min));
  const step = Math.ceil(decades / 3);
  return Array.from({ length: Math.floor(decades / step) + 1 }, (_, at) => min * 10 ** (at * step));
}

function shortNumber(value: number): string {
  return value >= 1e6
    ? `${count(value / 1e6)} M`
    : value >= 1e4
      ? `${count(value / 1e3)} k`
      : count(value);
}
