/** A canvas with time from left to right, as the timeline and the diagram have: size, colours, wheel. */
import type { ReactiveController } from "lit";
import { Brush } from "../canvas/brush.js";
import { readTheme, type Theme } from "../canvas/palette.js";
import { pixelRatio, pointOn, sizeCanvas } from "../canvas/pixels.js";
import type { State } from "../core/state.js";
import { ZOOM_STEP } from "../core/time/scale.js";
import { fontScale } from "../ui/own-rem.js";
import type { Part } from "../ui/part.js";

export class TimeCanvas implements ReactiveController {
  /** The room in the box around the canvas. Kept, since to ask for it would lay out the page. */
  width = 0;
  height = 0;
  /** CSS pixels for a unit of the drawing, which grows with the font. */
  zoom = 1;
  readonly #host: Part;
  readonly #sizes: ResizeObserver;
  #canvas: HTMLCanvasElement | null = null;
  #theme: Theme | undefined;
  #colours: State["colours"] | undefined;

  constructor(host: Part, resized: () => void) {
    this.#host = host;
    this.#sizes = new ResizeObserver(([box]) => {
      this.zoom = fontScale(host);
      this.width = (box?.contentRect.width ?? 0) / this.zoom;
      this.height = (box?.contentRect.height ?? 0) / this.zoom;
      resized();
    });
    host.addController(this);
  }

  hostUpdated(): void {
    if (!this.#canvas && this.#host.isConnected) {
      this.#canvas = this.#host.renderRoot.querySelector("canvas");
      this.#sizes.observe(this.#canvas?.parentElement ?? this.#host);
    }
  }

  hostDisconnected(): void {
    this.#sizes.disconnect();
    this.#canvas = null;
  }

  /** Makes the canvas that high and empty, and returns a brush for it. */
  clear(height: number, pixels = pixelRatio()): Brush | undefined {
    const ctx = this.#canvas?.getContext("2d", { alpha: false });
    if (!ctx) {
      return undefined;
    }
    const { colours } = this.#host.controller.state;
    if (!this.#theme || this.#colours !== colours) {
      this.#theme = readTheme(ctx.canvas, ctx);
      this.#colours = colours;
    }
    sizeCanvas(ctx, this.width, height, pixels * this.zoom);
    const brush = new Brush(ctx, this.#theme);
    // The canvas has whole pixels, and may be a little larger than the drawing.
    brush.bar(0, 0, this.width + 1, height + 1, this.#theme.ground);
    return brush;
  }

  pointOf(event: MouseEvent): { x: number; y: number } {
    return pointOn(this.#canvas ?? this.#host, event, this.zoom);
  }

  /** Sideways the wheel pans. It zooms with Ctrl or with the focus; else it scrolls the page. */
  wheel(event: WheelEvent, pan: (px: number) => void, zoom: (by: number) => void): void {
    const sideways = event.shiftKey ? event.deltaY || event.deltaX : event.deltaX;
    if (Math.abs(sideways) > Math.abs(event.shiftKey ? 0 : event.deltaY)) {
      event.preventDefault();
      pan(sideways);
    } else if (event.ctrlKey || event.metaKey || this.#canvas?.matches(":focus > *")) {
      event.preventDefault();
      zoom(event.deltaY < 0 ? ZOOM_STEP : 1 / ZOOM_STEP);
    }
  }
}
