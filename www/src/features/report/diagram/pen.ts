/**
 * The drawing context for one frame of the diagram. It maps times and lanes to positions, draws
 * simple shapes, and records their positions for hit testing.
 */

import { Axis } from "../../../picture/canvas/axis.js";
import type { CanvasBrush } from "../../../picture/canvas/canvas-brush.js";
import { setFont } from "../../../picture/canvas/canvas-text.js";
import { gapToLine, nearest } from "../../../picture/canvas/hit.js";
import type { Theme } from "../../../picture/canvas/palette.js";
import type { Rect } from "../../../picture/paint/layout.js";
import type { Look, Sheet } from "../drawn.js";
import type { Lanes } from "../model/lanes.js";
import type { Thing } from "../model/things.js";
import { AXIS, type Row, type Rows } from "./rows.js";

/** The maximum number of names that are measured to size the names' column. */
const MEASURED_MAX = 200;

function overlap(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

/**
 * Cuts notches into the upper and lower edges of a band, like a postage stamp's. They mark the band
 * as a guess.
 */
export function notch(brush: CanvasBrush, { x, y, w, h }: Rect, ground: string): void {
  const depth = h / 5;
  for (const edge of [y + depth / 2 - 0.75, y + h - depth / 2 + 0.75]) {
    brush.line(x + 2, edge, x + Math.max(2, w - 2), edge).stroke(ground, depth, [2, 5]);
  }
}

/** A thing that can be selected, and the rectangle in which it is drawn. */
interface Target {
  readonly thing: Thing;
  readonly box: Rect;
}

export class Pen extends Axis {
  readonly ctx: CanvasRenderingContext2D;
  readonly theme: Theme;
  readonly lanes: Lanes;
  readonly look: Look;
  readonly rows: Rows;
  /** The upper and lower edges of the visible lanes. */
  readonly top: number;
  readonly bottom: number;
  readonly #brush: CanvasBrush;
  readonly #boxes: Target[] = [];
  /**
   * The lines that can be selected. Each runs from one corner of its rectangle to the opposite
   * corner.
   */
  readonly #strokes: Target[] = [];
  readonly #taken: Rect[] = [];
  #size = 12;

  constructor({ brush, width, height }: Sheet, lanes: Lanes, look: Look, rows: Rows, top: number) {
    brush.font("left", 700, 14);
    const widths = rows.all.slice(-MEASURED_MAX).map(({ name }) => brush.width(name));
    super(look.span, Math.round(Math.min(width / 4, Math.max(0, ...widths) + 16)), width);
    this.#brush = brush;
    this.ctx = brush.ctx;
    this.theme = brush.theme;
    this.lanes = lanes;
    this.look = look;
    this.rows = rows;
    this.top = top;
    this.bottom = Math.min(rows.height, top + height - AXIS);
  }

  /**
   * Returns the rectangle for a time span, clipped just outside the visible area, or `undefined` if
   * no part is visible.
   */
  stretch(fromUs: number, toUs: number, y: number, h: number, least = 1): Rect | undefined {
    if (toUs < this.look.span.from_us || fromUs > this.look.span.to_us) {
      return undefined;
    }
    const x = Math.max(this.left - 6, this.x(fromUs));
    return { x, y, w: Math.max(least, Math.min(this.right + 6, this.x(toUs)) - x), h };
  }

  sees({ top, height }: Row): boolean {
    return top + height > this.top && top < this.bottom;
  }

  isPicked(kind: Thing["kind"], at: number): boolean {
    return this.look.picked?.kind === kind && this.look.picked.at === at;
  }

  font(size: number, weight: 400 | 700 = 400, family?: string): void {
    this.#size = size;
    this.#brush.font("left", weight, size);
    if (family) {
      setFont(this.ctx, family, size, weight);
    }
  }

  width(text: string): number {
    return this.#brush.width(text);
  }

  text(text: string, x: number, y: number, colour: string): void {
    this.#brush.text(text, x, y, colour);
  }

  /** Draws a text on a filled background, so that it is legible over lines. Returns its box. */
  label(text: string, x: number, y: number, colour: string, ground = this.theme.ground): Rect {
    const box = this.#around(text, x, y);
    this.box(box, ground, undefined, 3);
    this.text(text, x, y, colour);
    this.#taken.push(box);
    return box;
  }

  /**
   * True if a label at this position would lie between the diagram's left and right edges, and
   * would overlap no other label or reserved area.
   */
  isFree(text: string, x: number, y: number): boolean {
    const a = this.#around(text, x, y);
    return a.x >= this.left && a.x + a.w <= this.right && !this.#taken.some((b) => overlap(a, b));
  }

  /** True if a label at this position would cover part of an operation. */
  hidesOperation(text: string, x: number, y: number): boolean {
    const label = this.#around(text, x, y);
    return this.#boxes.some(({ thing, box }) => thing.kind === "operation" && overlap(label, box));
  }

  /**
   * Clears the area of the axis, into which a lane may reach, and releases all areas reserved
   * against labels.
   */
  clearAxis(): void {
    this.ctx.clearRect(0, this.bottom, this.right, AXIS);
    this.#taken.length = 0;
  }

  /** Reserves an area, so that no label is placed in it. */
  take(box: Rect): void {
    this.#taken.push(box);
  }

  /** Draws the first text that fits into the visible part of a box. Returns false if none fits. */
  within({ x, y, w, h }: Rect, texts: readonly string[], colour: string): boolean {
    const from = Math.max(x, this.left) + 5;
    const text = this.#brush.firstFitting(texts, Math.min(x + w, this.right) - from - 3);
    if (text) {
      this.text(text, from, y + h / 2, colour);
    }
    return text !== undefined;
  }

  box({ x, y, w, h }: Rect, fill?: string, edge?: string, radius = 4, dash?: number[]): void {
    if (w < 4) {
      this.#brush.bar(x, y, w, h, edge ?? fill ?? "");
      return;
    }
    const figure = this.#brush.box(x, y, w, h, radius);
    if (fill) {
      figure.fill(fill);
    }
    if (edge) {
      figure.stroke(edge, fill ? 1 : 2.5, dash);
    }
  }

  /** Draws notches on a band's edges, to show that the band was inferred rather than reported. */
  notch(box: Rect): void {
    notch(this.#brush, box, this.theme.ground);
  }

  /** Draws a dotted outline around an area, to show that it was inferred rather than reported. */
  outline({ x, y, w, h }: Rect, colour: string): void {
    this.#brush.box(x, y, w, h, 4).stroke(colour, 1, [1, 4]);
  }

  /** Draws the outline that marks the selection. */
  ring({ x, y, w, h }: Rect): void {
    this.box({ x: x - 2, y: y - 2, w: w + 4, h: h + 4 }, undefined, this.theme.accent.edge, 6);
  }

  line(x: number, y: number, toX: number, toY: number, colour: string, width = 1, dash?: number[]) {
    this.#brush.line(x, y, toX, toY).stroke(colour, width, dash);
  }

  dot(x: number, y: number, r: number, colour: string): void {
    this.#brush.circle(x, y, r).fill(colour);
  }

  /** Records a thing's box for hit testing. */
  note(thing: Thing, box: Rect): void {
    this.#boxes.push({ thing, box });
  }

  noteStroke(thing: Thing, stroke: Rect): void {
    this.#strokes.push({ thing, box: stroke });
  }

  /** Returns the thing at a point: the topmost box, or else the nearest line within `reach`. */
  thingAt(x: number, y: number, reach: number): Thing | undefined {
    const boxed = this.#boxes.findLast(
      ({ box }) => x >= box.x - 2 && x <= box.x + box.w + 2 && y >= box.y && y <= box.y + box.h,
    );
    const gapTo = ({ box: way }: Target) =>
      gapToLine(way, { x: way.x + way.w, y: way.y + way.h }, x, y);
    return (boxed ?? nearest(this.#strokes, reach, gapTo))?.thing;
  }

  #around(text: string, x: number, y: number): Rect {
    return { x: x - 3, y: y - this.#size / 2 - 1, w: this.width(text) + 6, h: this.#size + 2 };
  }
}
