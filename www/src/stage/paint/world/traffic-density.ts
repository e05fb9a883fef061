/**
 * Messages where time runs too fast to follow one: each is there for a frame or two, at another place
 * than the one before, which together would flicker. So each leaves only a trace that fades, and what
 * is seen is where there is how much traffic. That is kept on a canvas of its own, no larger than the
 * ring: copied into another one, it would cost more than all that is drawn there.
 */

import { Brush } from "../../../canvas/brush.js";
import type { Theme } from "../../../canvas/palette.js";
import { sizeCanvas } from "../../../canvas/pixels.js";
import { type Layout, ringBox } from "../layout.js";
import type { Flight } from "./flight.js";
import { drawDot } from "./messages.js";

/** Traces fade to a third in this time. */
const FADE_MS = 300;
/** They are added to this often at most: what is seen does not depend on how fast a machine draws. */
const PERIOD_MS = 30;
/** A single message never changes a place by more than this share. */
const TRACE_MAX = 0.12;

export class TrafficDensity {
  readonly #ctx: CanvasRenderingContext2D;
  #drawnMs = 0;

  constructor(ctx: CanvasRenderingContext2D) {
    this.#ctx = ctx;
    ctx.canvas.hidden = true;
  }

  /** Time runs slowly enough for messages themselves. */
  hide(): void {
    this.#ctx.canvas.hidden = true;
  }

  /** A unit of the layout is `scale` device pixels and `zoom` CSS pixels. */
  draw(theme: Theme, layout: Layout, flight: Flight, scale: number, zoom: number): void {
    const ctx = this.#ctx;
    const { canvas } = ctx;
    const nowMs = performance.now();
    if (!canvas.hidden && nowMs - this.#drawnMs < PERIOD_MS) {
      return;
    }
    const share = canvas.hidden ? 1 : 1 - Math.exp((this.#drawnMs - nowMs) / FADE_MS);
    this.#drawnMs = nowMs;
    canvas.hidden = false;
    const { width, height } = ringBox(layout);
    sizeCanvas(ctx, width, height, scale);
    canvas.style.width = `${width * zoom}px`;
    canvas.style.height = `${height * zoom}px`;
    const brush = new Brush(ctx, theme);
    ctx.globalCompositeOperation = "destination-out";
    brush.faded(share, () => ctx.fillRect(0, 0, width, height));
    ctx.globalCompositeOperation = "source-over";
    brush.faded(Math.min(TRACE_MAX, 3 * share), () => {
      for (const message of flight) {
        drawDot(brush, message, layout.messageRadius);
      }
    });
  }
}
