/** Works out where each mark of a sketch puts ink, in the coordinates of the whole picture. */
import { pointsOnPath } from "points-on-path";
import { MIDDLE } from "../../src/picture/canvas/brush.js";
import { HAN } from "../../src/picture/canvas/lines.js";
import type {
  Box,
  Mark,
  Outline,
  Placement,
  Point,
  Shape,
  Sketch,
  Text,
} from "../../src/picture/canvas/sketch.js";

export interface Ink<Kind = Shape | Text> {
  readonly mark: Kind;
  /** The upright box around the mark. A text has the height of its capitals. */
  readonly box: Box;
  readonly opacity: number;
  /** Returns the distance from a point to the ink, which is negative inside it. */
  distanceTo(point: Point): number;
}

interface Scope {
  /** The enclosing placements, the innermost first. */
  readonly placements: readonly Placement[];
  readonly opacity: number;
}

/** The share of a text's width that lies to the left of its position. */
const LEFT_SHARE = { start: 0, left: 0, center: 0.5, right: 1, end: 1 };

const parsed = new Map<string, ReturnType<typeof pointsOnPath>>([["", []]]);

/** Returns all shapes and texts, in the order of drawing. */
export function inkOf({ marks }: Sketch): Ink[] {
  const scope = { placements: [], opacity: 1 };
  return marks.flatMap((mark) => flattened(mark, scope));
}

export function isText(ink: Ink): ink is Ink<Text> {
  return ink.mark.kind === "text";
}

/** Returns the common part of two boxes. If there is none, its width or height is negative. */
export function common(a: Box, b: Box): Box {
  const [x, y] = [Math.max(a.x, b.x), Math.max(a.y, b.y)];
  return { x, y, w: Math.min(a.x + a.w, b.x + b.w) - x, h: Math.min(a.y + a.h, b.y + b.h) - y };
}

/** Reads a colour of a theme. */
export function rgbOf(css: string) {
  const [red = 0, green = 0, blue = 0] = css.match(/\d+/g)?.map(Number) ?? [];
  return { red, green, blue };
}

export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

export function middleOf({ x, y, w, h }: Box): Point {
  return { x: x + w / 2, y: y + h / 2 };
}

export function isIn({ x, y }: Point, box: Box): boolean {
  return x >= box.x && x <= box.x + box.w && y >= box.y && y <= box.y + box.h;
}

function flattened(mark: Mark, { placements, opacity }: Scope): Ink[] {
  if (mark.kind === "group") {
    const inner = {
      placements: mark.placed ? [mark.placed, ...placements] : placements,
      opacity: mark.opacity ?? opacity,
    };
    return mark.marks.flatMap((each) => flattened(each, inner));
  }
  const { outline, fill, stroke } = mark.kind === "text" ? shapeOf(mark) : mark;
  const figure = figureOf(outline);
  const half = (stroke?.width ?? 0) / 2;
  const distanceTo = (point: Point) => {
    const distance = figure.distanceTo(placements.reduceRight(unplaced, point));
    return (fill === undefined ? Math.abs(distance) : distance) - half;
  };
  const { x, y, w, h } = placements.reduce(
    (box, place) =>
      around(
        cornersOf(box).map((corner) => placed(corner, place)),
        0,
      ),
    figure.box,
  );
  const box = { x: x - half, y: y - half, w: w + 2 * half, h: h + 2 * half };
  return [{ mark, box, opacity, distanceTo }];
}

function shapeOf({ text, x, y, width, size, align, colour }: Text): Shape {
  // Chinese characters reach above the capitals, and below the baseline.
  const half = size * (HAN.test(text) ? 0.46 : MIDDLE);
  const box = {
    x: x - width * LEFT_SHARE[align],
    y: y - half,
    w: width,
    h: 2 * half,
  };
  return { kind: "shape", outline: { kind: "box", ...box, corner: 0 }, fill: colour };
}

function figureOf(outline: Outline): Pick<Ink, "box" | "distanceTo"> {
  switch (outline.kind) {
    case "circle":
      return {
        box: around([outline], outline.r),
        distanceTo: ({ x, y }) => Math.hypot(x - outline.x, y - outline.y) - outline.r,
      };
    case "box":
      return { box: outline, distanceTo: (point) => distanceToBox(point, outline, outline.corner) };
    case "path": {
      const place = outline.placed ?? { x: 0, y: 0, angle: 0, size: 1 };
      const lines = linesOf(outline.svg).map((line) =>
        line.map(([x, y]) => placed({ x, y }, place)),
      );
      return { box: around(lines.flat(), 0), distanceTo: (point) => distanceToLines(point, lines) };
    }
  }
}

/** Returns a path as straight lines. */
function linesOf(svg: string) {
  const lines = parsed.get(svg) ?? pointsOnPath(svg);
  parsed.set(svg, lines);
  return lines;
}

function distanceToBox({ x, y }: Point, box: Box, corner: number): number {
  const middle = middleOf(box);
  const across = Math.abs(x - middle.x) - box.w / 2 + corner;
  const down = Math.abs(y - middle.y) - box.h / 2 + corner;
  return (across > 0 && down > 0 ? Math.hypot(across, down) : Math.max(across, down)) - corner;
}

/** The distance is negative if the lines wind around the point, as a fill would cover it. */
function distanceToLines({ x, y }: Point, lines: readonly Point[][]): number {
  let nearest = Number.POSITIVE_INFINITY;
  let winding = 0;
  for (const line of lines) {
    line.forEach((from, at) => {
      // A fill closes an open line, but a stroke does not.
      const next = line[at + 1];
      const to = next ?? line[0] ?? from;
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      if (from.y <= y !== to.y <= y && x < from.x + ((y - from.y) / dy) * dx) {
        winding += Math.sign(dy);
      }
      const along = ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1);
      const share = next ? Math.min(1, Math.max(0, along)) : 0;
      nearest = Math.min(nearest, Math.hypot(from.x + share * dx - x, from.y + share * dy - y));
    });
  }
  return winding === 0 ? nearest : -nearest;
}

function placed(point: Point, { x, y, angle, size }: Placement): Point {
  const [cos, sin] = [size * Math.cos(angle), size * Math.sin(angle)];
  return { x: x + point.x * cos - point.y * sin, y: y + point.x * sin + point.y * cos };
}

function unplaced(point: Point, { x, y, angle, size }: Placement): Point {
  return placed({ x: point.x - x, y: point.y - y }, { x: 0, y: 0, angle: -angle, size: 1 / size });
}

function cornersOf({ x, y, w, h }: Box): Point[] {
  return [
    { x, y },
    { x: x + w, y },
    { x, y: y + h },
    { x: x + w, y: y + h },
  ];
}

function around(points: readonly Point[], margin: number): Box {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs) - margin, Math.min(...ys) - margin];
  return { x, y, w: Math.max(...xs) + margin - x, h: Math.max(...ys) + margin - y };
}
