/**
 * The stage draws a scene on three stacked canvases: static content at the back,
 * moving content at the front, and between them the messages that are too fast to follow. It knows
 * the position of everything, has no loop or clock of its own, and keeps only the last frame.
 */
import { CanvasBrush } from "../canvas/canvas-brush.js";
import { forgetTexts } from "../canvas/canvas-text.js";
import { readTheme, type Theme } from "../canvas/palette.js";
import {
  fontScale,
  magnification,
  pixelRatio,
  releaseCanvas,
  sizeCanvas,
} from "../canvas/pixels.js";
import type { Scene } from "../scene/scene.js";
import type { Subject } from "../scene/subject.js";
import type { Drawing } from "./drawing.js";
import { hit } from "./hit.js";
import type { Layout, Size } from "./layout.js";
import { type Needs, needsOf } from "./layouts/needs.js";
import { goodHeightFor, heightFor, planStage, ringHeightIn, SIZE_MIN } from "./layouts/plan.js";
import type { AtLogs, LogGrid } from "./logs/grid.js";
import type { Look, StageParts } from "./look.js";
import { Painter } from "./painter.js";
import { DEFAULT_STYLE } from "./style.js";
import { placeOf } from "./world/selection.js";
import { TrafficDensity } from "./world/traffic-density.js";

/** The minimum width and height at which the stage is drawn. */
const SIDE_MIN = 60;
/** A larger font scales the drawing up, but only as long as the layout keeps this width. */
const LEAST_WIDTH = 320;

/** Returns the number of CSS pixels per layout unit. `fontZoom` is the factor that the user's font calls for. */
export function zoomFor(
  { width, height }: Size,
  count: number,
  parts: StageParts,
  fontZoom = 1,
): number {
  const { fullSize, largeFontHeights } = parts.style ?? DEFAULT_STYLE;
  const fullHeight = Math.max(fullSize.height, heightFor(fullSize.width, count, parts) + 1);
  const roomy = Math.min(width / fullSize.width, height / fullHeight);
  const kept = largeFontHeights?.(parts).kept;
  const legible = kept ? Math.min(fontZoom, height / kept) : fontZoom;
  // A stage that is narrower or lower than any layout shows a smaller picture.
  const heightMin = parts.ring ? SIZE_MIN.height : 1;
  const isCollapsed = Math.min(width, height) < SIDE_MIN;
  const fitting = isCollapsed ? 1 : Math.min(width / SIZE_MIN.width, height / heightMin);
  return Math.min(fitting, Math.max(1, roomy, legible));
}

export class Stage {
  readonly #canvas: HTMLCanvasElement;
  readonly #behind: CanvasRenderingContext2D;
  readonly #ctx: CanvasRenderingContext2D;
  #drawing: Drawing | undefined;
  #painter = new Painter();
  readonly #traffic: TrafficDensity;
  #theme: Theme;
  #layout: Layout;
  /** The number of CSS pixels per layout unit. */
  #zoom = 1;
  /** The number of device pixels per layout unit. */
  #scale = 1;
  #isCollapsed = true;
  /**
   * The canvas's size at the last `resize`. A frame must not measure it anew: the neighbours may not be
   * rendered yet, and if they restore the old size, no observer reports that.
   */
  #size = { width: 0, height: 0 };
  #shown: StageParts = { ring: true, logs: true, stores: true };
  #keepsKind = false;
  /** The part of the scene on which the layout depends. */
  #cast: { count: number; clients: number; needs?: Needs } = { count: 0, clients: 0 };

  /**
   * Takes three canvases that are stacked at the same position. Throws if the browser provides no
   * drawing context.
   */
  constructor(back: HTMLCanvasElement, between: HTMLCanvasElement, front: HTMLCanvasElement) {
    const behind = back.getContext("2d", { alpha: false });
    const traffic = between.getContext("2d");
    const ctx = front.getContext("2d");
    if (!behind || !traffic || !ctx) {
      throw new Error("This browser gives no drawing context for a canvas.");
    }
    // An opaque canvas is black until something is drawn on it.
    back.hidden = true;
    this.#canvas = front;
    this.#behind = behind;
    this.#ctx = ctx;
    this.#traffic = new TrafficDensity(traffic);
    this.#theme = readTheme(front, ctx);
    this.#layout = this.#plan();
    this.resize();
  }

  /** Recomputes the layout after the canvas's size or the screen's resolution has changed. */
  resize(): void {
    const { clientWidth, clientHeight } = this.#canvas;
    this.#size = { width: clientWidth, height: clientHeight };
    this.#fit();
  }

  #fit(): void {
    this.#zoom = zoomFor(this.#size, this.#cast.count, this.#shown, this.#fontZoom());
    this.#rescale();
    this.#layout = this.#plan();
  }

  #rescale(): void {
    this.#scale = pixelRatio() * magnification(this.#canvas) * this.#zoom;
  }

  /** Sets the parts to show. By default, all are shown. */
  set shown(shown: StageParts) {
    this.#shown = shown;
    this.resize();
  }

  /** While this is set, rows stay rows, and a ring asks for the height that it needs to stay a ring. */
  set keepsKind(keeps: boolean) {
    this.#keepsKind = keeps;
    this.#layout = this.#plan();
  }

  /**
   * Returns the minimum height in CSS pixels at which all requested parts fit for the given number
   * of replicas.
   */
  heightFor(replicaCount: number): number {
    const zoom = this.#fontZoom();
    const least = zoom > 1 ? (this.#shown.style?.largeFontHeights?.(this.#shown).least ?? 0) : 0;
    const size = { width: this.#canvas.clientWidth / zoom, height: this.#size.height / zoom };
    const needed =
      this.#keepsKind && !this.#layout.kind
        ? ringHeightIn(size, replicaCount, this.#shown)
        : heightFor(size.width, replicaCount, this.#shown);
    return zoom * Math.max(least, needed);
  }

  /** Returns the height in CSS pixels that the picture takes if its host sets none. */
  goodHeightFor(replicaCount: number): number {
    const zoom = this.#fontZoom();
    return zoom * goodHeightFor(this.#canvas.clientWidth / zoom, replicaCount, this.#shown);
  }

  /**
   * Returns the scale factor that the user's font size calls for, limited by the canvas's width.
   */
  #fontZoom(): number {
    const canvas = this.#canvas;
    return Math.max(1, Math.min(fontScale(canvas), canvas.clientWidth / LEAST_WIDTH));
  }

  /** Reads the colours, the font and the magnification again after the canvas's style has changed. */
  refreshTheme(): void {
    forgetTexts();
    this.#rescale();
    this.#theme = readTheme(this.#canvas, this.#ctx);
  }

  draw(scene: Scene, look: Look): void {
    const cast = {
      count: scene.replicas.length,
      clients: scene.clients.length,
      needs: needsOf(scene, new CanvasBrush(this.#ctx, this.#theme), this.#cast.needs),
    };
    if (JSON.stringify(cast) !== JSON.stringify(this.#cast)) {
      this.#cast = cast;
      this.#fit();
    }
    const layout = this.#layout;
    const { width, height } = layout;
    if (this.#isCollapsed) {
      return;
    }
    this.#behind.canvas.toggleAttribute("hidden", false);
    sizeCanvas(this.#behind, width, height, this.#scale);
    sizeCanvas(this.#ctx, width, height, this.#scale);
    this.#ctx.clearRect(0, 0, width, height);
    const [back, front] = [
      new CanvasBrush(this.#behind, this.#theme),
      new CanvasBrush(this.#ctx, this.#theme),
    ];
    this.#drawing = this.#painter.paint(back, front, { scene, look, layout });
    if (look.isFast) {
      this.#traffic.draw(this.#theme, this.#drawing, this.#scale, this.#zoom);
    } else {
      this.#traffic.hide();
    }
  }

  /** Draws a scene that stands in for the first frame. Nothing in it can be pointed at. */
  drawPlaceholder(scene: Scene): void {
    this.draw(scene, { hidesIdleLinks: (this.#shown.layout ?? "ring") !== "ring" });
    this.#drawing = undefined;
  }

  /** Frees the canvases' pixels until the next frame. The places of the last frame remain known. */
  release(): void {
    this.#behind.canvas.hidden = true;
    releaseCanvas(this.#behind.canvas);
    releaseCanvas(this.#canvas);
    this.#traffic.release();
    // A painter redraws only what has changed at the back.
    this.#painter = new Painter();
  }

  /** The last frame. */
  get drawing(): Drawing | undefined {
    return this.#drawing;
  }

  /** Returns the subject at a point, given in CSS pixels from the canvas's upper left corner. */
  at(x: number, y: number): Subject | undefined {
    return this.#drawing && hit(this.#drawing, x / this.#zoom, y / this.#zoom);
  }

  /**
   * Returns the log entry at a point. If the point is on the map of the logs, returns the log index
   * that the map shows there.
   */
  atLogs(x: number, y: number): AtLogs | undefined {
    return this.grid?.at(x / this.#zoom, y / this.#zoom);
  }

  /** The positions of the log entries, in layout units. */
  get grid(): LogGrid | undefined {
    return this.#drawing?.grid;
  }

  get layout(): Layout {
    return this.#layout;
  }

  /** The number of CSS pixels per layout unit. */
  get zoom(): number {
    return this.#zoom;
  }

  /**
   * Returns the current position of a subject in CSS pixels, or `undefined` if it is not on the
   * stage.
   */
  place(subject: Subject): { x: number; y: number; r: number } | undefined {
    const place = this.#drawing && placeOf({ ...this.#drawing, layout: this.#layout }, subject);
    const zoom = this.#zoom;
    return place && { x: place.x * zoom, y: place.y * zoom, r: place.r * zoom };
  }

  #plan(): Layout {
    const { width, height } = this.#size;
    this.#isCollapsed = width < SIDE_MIN || height < SIDE_MIN;
    const { count, clients, needs } = this.#cast;
    return planStage(
      { width: width / this.#zoom, height: height / this.#zoom },
      count,
      clients,
      this.#keepsKind && this.#layout.kind === "rows"
        ? { ...this.#shown, layout: "rows" }
        : this.#shown,
      needs,
    );
  }
}
