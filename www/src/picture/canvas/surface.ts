/**
 * Manages an element's canvas: its size, its colours, its next animation frame and the pointer
 * position.
 */

import type { LitElement, ReactiveController } from "lit";
import { inLanguageOf } from "../../base/languages/languages.js";
import { CanvasBrush } from "./canvas-brush.js";
import { readTheme, type Theme } from "./palette.js";
import {
  fontScale,
  magnification,
  pixelRatio,
  pointOn,
  releaseCanvas,
  shrinkCanvas,
  sizeCanvas,
} from "./pixels.js";
import { onContextRestored, Resolution } from "./repaint.js";

interface Options {
  /** Called when the canvas's parent element changes size, or the canvas needs new pixels. */
  readonly resized: () => void;
  /** Returns a value that changes whenever the colours do. */
  readonly colours: () => unknown;
  /** Returns true while the canvas should take little memory. The host must update when that changes. */
  readonly isOffScreen?: () => boolean;
  /** True for the canvas of a report, which is transparent and doesn't grow with the font. */
  readonly plain?: boolean;
}

export class Surface implements ReactiveController {
  /**
   * The available size in the canvas's parent element, in units of the drawing. It is cached,
   * because measuring it would force a page layout.
   */
  width = 0;
  height = 0;
  /** The number of CSS pixels in a unit of the drawing. */
  zoom = 1;
  canvas: HTMLCanvasElement | null = null;
  readonly #host: LitElement;
  readonly #options: Options;
  readonly #sizes: ResizeObserver;
  #theme: Theme | undefined;
  #colours: unknown;
  #magnification = 1;
  #frame = 0;
  readonly #repaint = () => inLanguageOf(this.#host, this.#options.resized);

  constructor(host: LitElement, options: Options) {
    this.#host = host;
    this.#options = options;
    this.#sizes = new ResizeObserver(([box]) => {
      this.zoom = options.plain ? 1 : fontScale(host);
      this.width = (box?.contentRect.width ?? 0) / this.zoom;
      this.height = (box?.contentRect.height ?? 0) / this.zoom;
      this.#repaint();
    });
    host.addController(this);
    host.addController(new Resolution(this.#repaint));
  }

  hostConnected(): void {
    onContextRestored(this.#host.renderRoot, this.#repaint);
    this.#host.requestUpdate();
  }

  hostUpdated(): void {
    if (!this.canvas && this.#host.isConnected) {
      this.canvas = this.#host.renderRoot.querySelector("canvas");
      this.#sizes.observe(this.canvas?.parentElement ?? this.#host);
    }
    // A canvas without a theme has never been drawn.
    if (this.canvas && this.#options.isOffScreen?.()) {
      (this.#theme ? shrinkCanvas : releaseCanvas)(this.canvas);
    }
  }

  hostDisconnected(): void {
    this.cancelFrame();
    this.#sizes.disconnect();
    this.canvas = null;
  }

  /** Calls `draw` in the next frame, unless a frame has been requested already. */
  requestFrame(draw: () => void): void {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      inLanguageOf(this.#host, draw);
    });
  }

  cancelFrame(): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  /** Gives the canvas a size, empties it, and returns a brush for it. */
  clear(width: number, height: number, pixels = pixelRatio()): CanvasBrush | undefined {
    const { plain = false } = this.#options;
    const ctx = this.canvas?.getContext("2d", { alpha: plain });
    if (!ctx || this.#options.isOffScreen?.()) {
      return undefined;
    }
    const colours = this.#options.colours();
    if (!this.#theme || this.#colours !== colours) {
      this.#theme = readTheme(ctx.canvas, ctx);
      this.#colours = colours;
      this.#magnification = magnification(ctx.canvas);
    }
    sizeCanvas(ctx, width, height, pixels * this.#magnification * this.zoom);
    // The canvas has whole pixels, and may be a little larger than the drawing.
    ctx.fillStyle = this.#theme.ground;
    ctx[plain ? "clearRect" : "fillRect"](0, 0, width + 1, height + 1);
    return new CanvasBrush(ctx, this.#theme);
  }

  pointOf(event: MouseEvent): { x: number; y: number } {
    return pointOn(this.canvas ?? this.#host, event, this.zoom);
  }
}
