/** The brush that draws on a canvas. */
import { Brush, DOT, HALO, MIDDLE } from "./brush.js";
import {
  fit,
  fitEnds,
  hasItalics,
  setFont,
  TEXT_MIN,
  textWidth,
  type Weight,
} from "./canvas-text.js";
import type { Theme } from "./palette.js";

const parsed = new Map<string, Path2D>();

export class CanvasBrush extends Brush {
  readonly ctx: CanvasRenderingContext2D;
  /** The figure to paint; `undefined` if that is the context's own path. */
  #path: Path2D | undefined;
  #cap: CanvasLineCap = "butt";
  #fontSize = TEXT_MIN;

  constructor(ctx: CanvasRenderingContext2D, theme: Theme) {
    super(theme);
    this.ctx = ctx;
  }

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

  shape(svg: string, x: number, y: number, size = 1, angle = 0): this {
    const original = parsed.get(svg) ?? new Path2D(svg);
    parsed.set(svg, original);
    // Only the path is transformed: a transformed context would change the width of lines too.
    const [cos, sin] = [size * Math.cos(angle), size * Math.sin(angle)];
    const path = new Path2D();
    path.addPath(original, { a: cos, b: sin, c: -sin, d: cos, e: x, f: y });
    return this.path(path, "round");
  }

  path(path: string | Path2D | undefined, cap: CanvasLineCap = "butt"): this {
    this.#path = typeof path === "string" ? new Path2D(path) : path;
    this.#cap = cap;
    return this;
  }

  fill(colour: string): this {
    this.ctx.fillStyle = colour;
    this.#path ? this.ctx.fill(this.#path) : this.ctx.fill();
    return this;
  }

  stroke(colour: string, width = 1, dash?: number[]): this {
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

  bar(x: number, y: number, w: number, h: number, colour: string): void {
    this.ctx.fillStyle = colour;
    this.ctx.fillRect(x, y, w, h);
  }

  faded(opacity: number, draw: () => void): void {
    const before = this.ctx.globalAlpha;
    this.ctx.globalAlpha = before * opacity;
    draw();
    this.ctx.globalAlpha = before;
  }

  turned(x: number, y: number, angle: number, draw: () => void): void {
    this.ctx.save();
    this.ctx.translate(x, y);
    this.ctx.rotate(angle);
    draw();
    this.ctx.restore();
  }

  font(align: CanvasTextAlign, weight: Weight = 400, size = TEXT_MIN, isItalic = false): this {
    setFont(this.ctx, this.theme.font, size, weight, isItalic && hasItalics());
    this.ctx.textAlign = align;
    this.#fontSize = size;
    return this;
  }

  width(text: string): number {
    return textWidth(this.ctx, text);
  }

  fitted(text: string, room: number): string {
    return fit(this.ctx, text, room);
  }

  fittedEnds(text: string, room: number): string {
    return fitEnds(this.ctx, text, room);
  }

  squeezed(text: string, x: number, y: number, colour: string, room?: number): void {
    this.ctx.fillStyle = colour;
    this.ctx.fillText(text, x, y + this.#fontSize * MIDDLE, room);
  }

  label(text: string, x: number, y: number): void {
    this.ctx.lineWidth = HALO;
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
