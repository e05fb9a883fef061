/**
 * The drawing tool of every painter. A figure is defined first and then painted, as in
 * `brush.circle(x, y, r).fill(inside).stroke(rim, 2)`. Each call sets every style that it needs, so
 * no painter depends on the previous one. Painters never see a canvas, so the same code also makes
 * an SVG file, and runs in tests without a browser.
 */
import type { Weight } from "./canvas-text.js";
import type { Theme } from "./palette.js";

/** The dash length that draws round dots. */
export const DOT = 0.01;
/** The middle of a capital is this far above the baseline, as a share of the font's size. */
export const MIDDLE = 0.36;
/** The width of the outline around the letters of a label. */
export const HALO = 3;
/** A key keeps both its ends only if it has more letters than this, and this much room. */
const LONG_KEY = { letters: 12, room: 64 };

export abstract class Brush {
  readonly theme: Theme;

  constructor(theme: Theme) {
    this.theme = theme;
  }

  /** Defines a circle, or an arc over `share` of it, clockwise from twelve o'clock. */
  abstract circle(x: number, y: number, r: number, share?: number): this;
  abstract box(x: number, y: number, w: number, h: number, corners?: number | number[]): this;
  abstract line(x: number, y: number, toX: number, toY: number, cap?: CanvasLineCap): this;
  /**
   * Defines a figure from a constant SVG path, with its origin at (x, y), scaled by `size` and
   * rotated by `angle`. The scale does not change the width of its lines.
   */
  abstract shape(svg: string, x: number, y: number, size?: number, angle?: number): this;
  /** Defines a figure from an SVG path in the drawing's own coordinates. */
  abstract path(svg: string, cap?: CanvasLineCap): this;
  abstract fill(colour: string): this;
  abstract stroke(colour: string, width?: number, dash?: number[]): this;
  /** Fills a rectangle at once, which is much cheaper than a path. The defined figure is kept. */
  abstract bar(x: number, y: number, w: number, h: number, colour: string): void;

  abstract faded(opacity: number, draw: () => void): void;
  /** Draws with the origin moved to (x, y), and rotated by `angle`. */
  abstract turned(x: number, y: number, angle: number, draw: () => void): void;

  /** Sets the alignment and font for measuring and drawing subsequent text. */
  abstract font(align: CanvasTextAlign, weight?: Weight, size?: number, isItalic?: boolean): this;
  abstract width(text: string): number;
  /** Returns the text, cut short with an ellipsis if it is wider than `room`. */
  abstract fitted(text: string, room: number): string;
  /** Returns the text, with an ellipsis in its middle if it is wider than `room`. */
  abstract fittedEnds(text: string, room: number): string;
  /**
   * Draws a text centred on `y`, and narrows its letters to fit `room`. Used for numbers, which
   * would be wrong if truncated.
   */
  abstract squeezed(text: string, x: number, y: number, colour: string, room?: number): void;
  /** Draws a text with an outline in the background colour, so that it is legible over anything. */
  abstract label(text: string, x: number, y: number): void;

  /** Returns the first of some texts that is no wider than `room`. */
  firstFitting(texts: readonly string[], room: number): string | undefined {
    return texts.find((text) => this.width(text) <= room);
  }

  /** Shortens `key=value`. A key that fills the room loses its middle, because long keys often begin alike. */
  fittedPair(text: string, room: number): string {
    const [key = ""] = text.split("=", 1);
    const hasLongKey = key !== text && key.length > LONG_KEY.letters && room >= LONG_KEY.room;
    if (!hasLongKey || this.width(text) <= room || this.width(`${key}…`) <= room) {
      return this.fitted(text, room);
    }
    const rest = text.slice(key.length);
    const keyRoom = room - Math.min(this.width(rest), this.width("=…"));
    return this.fitted(this.fittedEnds(key, keyRoom) + rest, room);
  }

  /** Writes a text with its capitals centred on `y`, cut short if it is wider than `room`. */
  text(text: string, x: number, y: number, colour: string, room?: number): void {
    this.squeezed(room === undefined ? text : this.fitted(text, room), x, y, colour);
  }
}
