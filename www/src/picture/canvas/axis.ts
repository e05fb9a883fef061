/** Maps a span of time to a part of a canvas's width, from left to right. */

import type { Brush } from "./brush.js";
import { type Span, shareOf } from "./time-scale.js";

/**
 * The minimum distance between the ticks of the axis, in pixels. On an axis shorter than three
 * times this distance, the ticks may be closer.
 */
const TICK_PITCH = 95;

export class Axis {
  readonly span: Span;
  readonly left: number;
  readonly right: number;

  constructor(span: Span, left: number, right: number) {
    this.span = span;
    this.left = left;
    this.right = Math.max(left + 1, right);
  }

  x(us: number): number {
    return this.left + shareOf(this.span, us) * (this.right - this.left);
  }

  /** Returns the time at `x` in microseconds, without rounding. */
  us(x: number): number {
    const { from_us, to_us } = this.span;
    return from_us + ((x - this.left) / (this.right - this.left)) * (to_us - from_us);
  }

  /** Returns the round times that are to be labelled. */
  ticks(): number[] {
    const { from_us, to_us } = this.span;
    const rough = (to_us - from_us) / Math.max(3, (this.right - this.left) / TICK_PITCH);
    const power = 10 ** Math.floor(Math.log10(rough));
    const step = [1, 2, 5].map((by) => by * power).find((by) => by >= rough) ?? 10 * power;
    const [first, last] = [Math.ceil(from_us / step), Math.floor(to_us / step)];
    return Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => (first + at) * step);
  }

  /** Draws the ticks downwards from `top`, and writes the time labels that fit at `textY`. */
  drawTimes(brush: Brush, top: number, textY: number): void {
    brush.font("center");
    for (const us of this.ticks()) {
      const x = this.x(us);
      const text = `${Number((us / 1e6).toFixed(6))} s`;
      brush.bar(x, top, 1, 3, brush.theme.muted);
      if (brush.width(text) / 2 <= Math.min(x - this.left, this.right - x)) {
        brush.text(text, x, textY, brush.theme.muted);
      }
    }
  }
}
