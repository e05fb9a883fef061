/**
 * Divides the room in the layout `rows`. Messages need the gutter at the left, so a pill goes between the
 * rows if it can. A note in the gutter stays clear of the arrowheads.
 */
import type { Point } from "../../canvas/hit.js";
import { type Disc, discIn, HEADER, type Layout } from "../layout.js";

/** A note may begin this far to the left of its disc without reaching a lane. */
const OVERHANG = 4;
/** A note in the gutter keeps this distance from the line on which messages arrive, for their arrowheads. */
const ARROW_ROOM = 7;
/** The distance of a note in the gutter from the middle of its disc, as a share of the radius. */
const CORNER = 0.9;

type Note = Pick<Required<Disc>, "r" | "halfWidth">;

/** Returns the distance from the stage's left edge to the discs. */
export function gutterWidth({ replicas: [seat] }: Layout): number {
  return seat ? seat.x - seat.r : 0;
}

/** Returns the places of the logs, the stores and their headings, which no label may cover. */
export function logBands({ kind, logs, replicas }: Layout): Disc[] {
  if (kind !== "rows" || !logs) {
    return [];
  }
  const { area, cellHeight: h } = logs;
  return [{ ...area, h: HEADER }, ...replicas.map(({ y }) => ({ ...area, y: y - h / 2, h }))].map(
    discIn,
  );
}

/** Returns the places above and below a disc. A wide note reaches to the right, past the row's cells. */
export function betweenRows(layout: Layout, { x, y, r }: Disc, note: Note): Point[] {
  const excess = Math.max(0, note.halfWidth - r - OVERHANG);
  const edge = excess > 0 ? Math.max(r, (layout.logs?.cellHeight ?? 0) / 2 + 1) : r - 2;
  return sidesAt(layout, y).map((side) => ({ x: x + excess, y: y + side * (edge + note.r) }));
}

/** Returns the places at a disc's left side, above and below the line on which messages arrive. */
export function inGutter(layout: Layout, { x, y, r }: Disc, note: Note): Point[] {
  return sidesAt(layout, y).map((side) => ({
    x: Math.max(note.halfWidth + 2, x - CORNER * r - note.halfWidth),
    y: y + side * (ARROW_ROOM + note.r),
  }));
}

/** Returns -1 for above and 1 for below. The side towards the nearer end is first, as fewer messages pass there. */
function sidesAt({ replicas }: Layout, y: number): number[] {
  const above = replicas.filter((seat) => seat.y < y).length;
  return above < replicas.length - 1 - above ? [-1, 1] : [1, -1];
}
