/**
 * Draws the traffic when time runs too fast to follow single messages. Each message would appear
 * for only a frame or two, which would flicker. Instead each leaves a fading trace, and the result
 * shows where the traffic is dense. The traces have their own canvas, no larger than the ring,
 * because copying them to another canvas would cost more than drawing them.
 */

import { CanvasBrush } from "../../canvas/canvas-brush.js";
import { type Theme, termPaint } from "../../canvas/palette.js";
import { releaseCanvas, sizeCanvas } from "../../canvas/pixels.js";
import type { Drawing } from "../drawing.js";

/** The time in which the trace of a message fades to about a third of its opacity. */
const FADE_MS = 300;
/**
 * The minimum interval between two updates of the traces, so that the result does not depend on the
 * frame rate.
 */
const PERIOD_MS = 30;
/** The maximum opacity of a single message's trace. */
const TRACE_MAX = 0.12;

export class TrafficDensity {
  readonly #ctx: CanvasRenderingContext2D;
  #drawnMs = 0;

  constructor(ctx: CanvasRenderingContext2D) {
    this.#ctx = ctx;
    ctx.canvas.hidden = true;
  }

  /** Hides the traces. Call this when time runs slowly enough to draw the messages themselves. */
  hide(): void {
    this.#ctx.canvas.hidden = true;
  }

  release(): void {
    this.hide();
    releaseCanvas(this.#ctx.canvas);
  }

  /**
   * Fades the old traces and adds the current messages. A layout unit is `scale` device pixels and
   * `zoom` CSS pixels.
   */
  draw(theme: Theme, { layout, plates }: Drawing, scale: number, zoom: number): void {
    const ctx = this.#ctx;
    const { canvas } = ctx;
    const nowMs = performance.now();
    if (!canvas.hidden && nowMs - this.#drawnMs < PERIOD_MS) {
      return;
    }
    const share = canvas.hidden ? 1 : 1 - Math.exp((this.#drawnMs - nowMs) / FADE_MS);
    this.#drawnMs = nowMs;
    canvas.hidden = false;
    const { width, height } = layout.field;
    sizeCanvas(ctx, width, height, scale);
    canvas.style.width = `${width * zoom}px`;
    canvas.style.height = `${height * zoom}px`;
    const brush = new CanvasBrush(ctx, theme);
    ctx.globalCompositeOperation = "destination-out";
    brush.faded(share, () => ctx.fillRect(0, 0, width, height));
    ctx.globalCompositeOperation = "source-over";
    brush.faded(Math.min(TRACE_MAX, 3 * share), () => {
      for (const { x, y, r, message } of plates) {
        brush.circle(x, y, r).fill(termPaint(theme, message.term ?? 0).fill);
      }
    });
  }
}
