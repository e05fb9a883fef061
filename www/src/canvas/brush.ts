/**
 * The drawing tool of the stage, the diagram and the timeline: a canvas context with its colours. A
 * figure is defined first and then painted, as in
 * `brush.circle(x, y, r).fill(inside).stroke(rim, 2)`. Each call sets every style that it needs, so
 * no painter depends on the previous one.
 */
import { fit, setFont, TEXT_MIN, textWidth, type Weight } from "./canvas-text.js";
import type { Theme } from "./palette.js";

/** The dash length that draws round dots. */
export const DOT = 0.01;
/** The middle of a capital is this far above the baseline, as a share of the font's size. */
const MIDDLE = 0.36;

const parsed = new Map<string, Path2D>();

export class Brush {
  readonly ctx: CanvasRenderingContext2D;
  readonly theme: Theme;
  /** The figure to paint; `undefined` if that is the context's own path. */
  #path: Path2D | undefined;
  #cap: CanvasLineCap = "butt";
  #fontSize = TEXT_MIN;

  constructor(ctx: CanvasRenderingContext2D, theme: Theme) {
    this.ctx = ctx;
    this.theme = theme;
  }

  /** Defines a circle, or an arc over `share` of it, clockwise from twelve o'clock. */
  circle(x: number, y: number, r: number, share = 1): this {
    this.#begin().arc(x, y, r, -Math.PI / 2, (2 * share - 0.5) * Math.PI);
    return this;
  }

  box(x: number, y: number, w: number, h: number, corners: number | number[] = 0): this {
    this.#begin().roundRect(x, y, w, h, corners);
    return this;
  }

  line(x: number, y: number, toX: number, toY: number, cap?: CanvasLineCap): this {
    this.#begin(cap).moveTo(x, y);
    this.ctx.lineTo(toX, toY);
    return this;
  }

  /**
   * Defines a figure from a constant SVG path, with its origin at (x, y), scaled by `size` and
   * rotated by `angle`.
   */
  shape(svg: string, x: number, y: number, size = 1, angle = 0): this {
    const original = parsed.get(svg) ?? new Path2D(svg);
    parsed.set(svg, original);
    // Only the path is transformed: a transformed context would change the width of lines too.
    const [cos, sin] = [size * Math.cos(angle), size * Math.sin(angle)];
    const path = new Path2D();
    path.addPath(original, { a: cos, b: sin, c: -sin, d: cos, e: x, f: y });
    return this.path(path, "round");
  }

  path(path: Path2D | undefined, cap: CanvasLineCap = "butt"): this {
    this.#path = path;
    this.#cap = cap;
    return this;
  }

  fill(colour: string): this {
    this.ctx.fillStyle = colour;
    this.#path ? this.ctx.fill(this.#path) : this.ctx.fill();
    return this;
  }

  stroke(colour: string | CanvasGradient, width = 1, dash?: number[]): this {
    const { ctx } = this;
    ctx.strokeStyle = colour;
    ctx.lineWidth = width;
    ctx.lineJoin = "round";
    ctx.lineCap = dash?.[0] === DOT ? "round" : this.#cap;
    if (dash) {
      ctx.setLineDash(dash);
    }
    this.#path ? ctx.stroke(this.#path) : ctx.stroke();
    if (dash) {
      ctx.setLineDash([]);
    }
    return this;
  }

  /** Fills a rectangle at once, which is much cheaper than a path. */
  bar(x: number, y: number, w: number, h: number, colour: string): void {
    this.ctx.fillStyle = colour;
    this.ctx.fillRect(x, y, w, h);
  }

  faded(opacity: number, draw: () => void): void {
    this.ctx.globalAlpha = opacity;
    draw();
    this.ctx.globalAlpha = 1;
  }

  /** Sets the alignment and font for measuring and drawing subsequent text. */
  font(align: CanvasTextAlign, weight: Weight = 400, size = TEXT_MIN): this {
    setFont(this.ctx, this.theme.font, size, weight);
    this.ctx.textAlign = align;
    this.#fontSize = size;
    return this;
  }

  width(text: string): number {
    return textWidth(this.ctx, text);
  }

  /** Returns the text, cut short if it is wider than `room`. */
  fitted(text: string, room: number): string {
    return fit(this.ctx, text, room);
  }

  /** Returns the first of some texts that is no wider than `room`. */
  firstFitting(texts: readonly string[], room: number): string | undefined {
    return texts.find((text) => this.width(text) <= room);
  }

  /** Writes a text with its capitals centred on `y`, cut short if it is wider than `room`. */
  text(text: string, x: number, y: number, colour: string, room?: number): void {
    this.squeezed(room === undefined ? text : fit(this.ctx, text, room), x, y, colour);
  }

  /**
   * Draws a text centred on `y`, and narrows its letters to fit `room`. Used for numbers, which
   * would be wrong if truncated.
   */
  squeezed(text: string, x: number, y: number, colour: string, room?: number): void {
    this.ctx.fillStyle = colour;
    this.ctx.fillText(text, x, y + this.#fontSize * MIDDLE, room);
  }

  /** Draws a text with an outline in the background colour, so that it is legible over anything. */
  label(text: string, x: number, y: number): void {
    this.ctx.lineWidth = 3;
    this.ctx.strokeStyle = this.theme.ground;
    this.ctx.strokeText(text, x, y + this.#fontSize * MIDDLE);
    this.text(text, x, y, this.theme.ink);
  }

  #begin(cap?: CanvasLineCap): CanvasPath {
    this.path(undefined, cap);
    this.ctx.beginPath();
    return this.ctx;
  }
}
