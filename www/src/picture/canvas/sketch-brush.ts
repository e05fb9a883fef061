/** The brush that records a drawing as plain data. It needs no browser. */
import { Brush, DOT } from "./brush.js";
import {
  fit,
  fitEnds,
  hasItalics,
  type Ruler,
  setFont,
  TEXT_MIN,
  textWidth,
  type Weight,
} from "./canvas-text.js";
import type { Theme } from "./palette.js";
import type { Font, Group, Mark, Outline, Sketch } from "./sketch.js";

export class SketchBrush extends Brush {
  readonly #ruler: Ruler;
  /** The marks of the innermost open group. */
  #marks: Mark[] = [];
  #outline: Outline = { kind: "path", svg: "" };
  #cap: CanvasLineCap = "butt";
  #font: Font = { align: "start", weight: 400, size: TEXT_MIN, isItalic: false };
  #opacity = 1;
  /** The complete text for each text that was cut short. */
  readonly #wholes = new Map<string, string>();

  constructor(ruler: Ruler, theme: Theme) {
    super(theme);
    this.#ruler = ruler;
    this.font("start");
  }

  /** Returns everything that has been drawn, as a picture of the given size. */
  sketch(width: number, height: number): Sketch {
    const { ground, font } = this.theme;
    return { width, height, ground, font, marks: [...this.#marks] };
  }

  circle(x: number, y: number, r: number, share = 1): this {
    if (share >= 1) {
      return this.#define({ kind: "circle", x, y, r });
    }
    // Two halves, because the ends of a single arc that is almost closed would be rounded to one point.
    const arcTo = (angle: number) =>
      `A${r} ${r} 0 0 1 ${x + r * Math.sin(angle)} ${y - r * Math.cos(angle)}`;
    return this.path(`M${x} ${y - r}${arcTo(share * Math.PI)}${arcTo(2 * share * Math.PI)}`);
  }

  box(x: number, y: number, w: number, h: number, corners: number | number[] = 0): this {
    if (typeof corners === "number") {
      return this.#define(boxOf(x, y, w, h, corners));
    }
    // As on a canvas, the radii run clockwise from the top left, and shrink together until they fit.
    const [a = 0, b = a, c = a, d = b] = corners;
    const scale = Math.min(1, w / (a + b), h / (b + c), w / (c + d), h / (d + a)) || 0;
    const turn = (radius: number, right: number, down: number) => {
      const r = radius * scale;
      return r > 0 ? `a${r} ${r} 0 0 1 ${r * right} ${r * down}` : "";
    };
    return this.path(
      `M${x} ${y + a * scale}${turn(a, 1, -1)}H${x + w - b * scale}${turn(b, 1, 1)}` +
        `V${y + h - c * scale}${turn(c, -1, 1)}H${x + d * scale}${turn(d, -1, -1)}Z`,
    );
  }

  line(x: number, y: number, toX: number, toY: number, cap?: CanvasLineCap): this {
    return this.path(`M${x} ${y}L${toX} ${toY}`, cap);
  }

  shape(svg: string, x: number, y: number, size = 1, angle = 0): this {
    return this.#define({ kind: "path", svg, placed: { x, y, size, angle } }, "round");
  }

  path(svg: string, cap?: CanvasLineCap): this {
    return this.#define({ kind: "path", svg }, cap);
  }

  fill(colour: string): this {
    this.#marks.push({ kind: "shape", outline: this.#outline, fill: colour });
    return this;
  }

  stroke(colour: string, width = 1, dash: number[] = []): this {
    const stroke = { colour, width, dash, cap: dash[0] === DOT ? "round" : this.#cap };
    const last = this.#marks.at(-1);
    if (last?.kind === "shape" && last.outline === this.#outline && !last.stroke) {
      this.#marks.splice(-1, 1, { ...last, stroke });
    } else {
      this.#marks.push({ kind: "shape", outline: this.#outline, stroke });
    }
    return this;
  }

  bar(x: number, y: number, w: number, h: number, colour: string): void {
    this.#marks.push({ kind: "shape", outline: boxOf(x, y, w, h, 0), fill: colour });
  }

  faded(opacity: number, draw: () => void): void {
    if (opacity === 1) {
      draw();
      return;
    }
    const before = this.#opacity;
    this.#opacity = before * opacity;
    this.#group({ opacity: this.#opacity }, draw);
    this.#opacity = before;
  }

  turned(x: number, y: number, angle: number, draw: () => void): void {
    this.#group({ placed: { x, y, angle, size: 1 } }, draw);
  }

  font(align: CanvasTextAlign, weight: Weight = 400, size = TEXT_MIN, isItalic = false): this {
    this.#font = { align, weight, size, isItalic: isItalic && hasItalics() };
    setFont(this.#ruler, this.theme.font, size, weight, this.#font.isItalic);
    return this;
  }

  width(text: string): number {
    return textWidth(this.#ruler, text);
  }

  fitted(text: string, room: number): string {
    return this.#shortened(text, fit(this.#ruler, text, room));
  }

  fittedEnds(text: string, room: number): string {
    return this.#shortened(text, fitEnds(this.#ruler, text, room));
  }

  squeezed(text: string, x: number, y: number, colour: string, room?: number): void {
    this.#write(text, x, y, colour, room);
  }

  label(text: string, x: number, y: number): void {
    this.#write(text, x, y, this.theme.ink, undefined, this.theme.ground);
  }

  #write(text: string, x: number, y: number, colour: string, room?: number, halo?: string): void {
    const naturalWidth = this.width(text);
    const width = Math.max(0, Math.min(naturalWidth, room ?? naturalWidth));
    const whole = this.#wholes.get(text);
    // A later empty text is not what remains of this one.
    this.#wholes.delete("");
    const written = { text, whole, width, naturalWidth, halo };
    this.#marks.push({ kind: "text", x, y, colour, ...written, ...this.#font });
  }

  #shortened(whole: string, short: string): string {
    if (short !== whole) {
      this.#wholes.set(short, whole);
    }
    return short;
  }

  #define(outline: Outline, cap: CanvasLineCap = "butt"): this {
    this.#outline = outline;
    this.#cap = cap;
    return this;
  }

  #group(effect: Omit<Group, "kind" | "marks">, draw: () => void): void {
    const outer = this.#marks;
    this.#marks = [];
    draw();
    if (this.#marks.length > 0) {
      outer.push({ kind: "group", marks: this.#marks, ...effect });
    }
    this.#marks = outer;
  }
}

/** A canvas accepts negative sizes and oversized corners, but SVG does not. */
function boxOf(x: number, y: number, w: number, h: number, corner: number) {
  const box = { x: Math.min(x, x + w), y: Math.min(y, y + h), w: Math.abs(w), h: Math.abs(h) };
  return { kind: "box", ...box, corner: Math.min(corner, box.w / 2, box.h / 2) } as const;
}
