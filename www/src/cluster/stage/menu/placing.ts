/** Finds room on the stage for a menu or a button, where it covers no replica. All lengths are CSS pixels. */

import type { Rect } from "../../../picture/paint/layout.js";
import { boxAround, clamp, type Disc, type Layout } from "../../../picture/paint/layout.js";

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly w: number;
  readonly h: number;
  /** The height to which the box may shrink, if its content can scroll. */
  readonly leastH?: number | undefined;
}

/** The things on the stage that decide where a menu goes. */
export interface Surroundings {
  readonly width: number;
  readonly height: number;
  readonly subject: Disc;
  readonly replicas: readonly Disc[];
  /** The room that the layout keeps free for menus. */
  readonly gutter?: Rect | undefined;
  /** True if the menu should leave the logs in view, because its values are read beside them. */
  readonly sparesLogs?: boolean;
}

/** A menu lists its verbs in a column, or side by side where the free room is low and wide. */
export type Shape = "column" | "row";

/** The least distance from a box to the stage's edge. */
export const EDGE = 4;
/** The least distance from a box to a replica, which leaves its timer visible. */
const GAP = 8;
/** The distance between the horizontal positions that are tried. */
const STEP = 4;
/** A box moves this many pixels away from its subject to show one more pixel of its content. */
const SHRINK_COST = 8;
/** The distance from a menu to the sides of the gutter. */
const GUTTER_INSET = 12;
const DOT_SPACING = 6;

/**
 * Places an action menu: in the gutter, or else outside the ring, or else between the replicas. If
 * the stage has no room, the menu hangs below the replicas, over the stage's lower edge.
 */
export function placeMenu(
  sizes: Record<Shape, Size>,
  around: Surroundings,
): Rect & { shape: Shape } {
  const { subject, replicas, gutter } = around;
  const discs = [subject, ...replicas];
  const ring = [subject, hullOf(replicas.length > 0 ? replicas : discs)];
  const stage = insideOf(around);
  const choices = [
    ["column", gutter, discs],
    ["column", stage, ring],
    ["row", stage, ring],
    ["column", stage, discs],
    ["row", stage, discs],
  ] as const;
  for (const [shape, area, taken] of choices) {
    const place = area && freePlace(sizes[shape], area, taken, subject);
    if (place) {
      return { ...place, shape };
    }
  }
  return { ...hanging(sizes.row, around), shape: "row" };
}

/**
 * Places a menu as a bar below the stage, where the controls take `room` pixels. A higher bar reaches into
 * the stage. Returns `undefined` if it would then cover a replica.
 */
export function placeBar(
  h: number,
  room: number,
  { width, height, replicas }: Surroundings,
): Rect | undefined {
  const y = height + Math.min(0, room - h);
  return replicas.every((disc) => disc.y + disc.r < y) ? { x: 0, y, w: width, h } : undefined;
}

/** Places a small box next to its subject, preferably on the side that faces away from the middle. */
export function placeNextTo(size: Size, around: Surroundings): Rect {
  const { subject, replicas, width } = around;
  const outwards = subject.x < width / 2 - 1 ? -1 : 1;
  const wanted = { x: subject.x + outwards * (subject.r + 2 * GAP + size.w / 2), y: subject.y };
  return freePlace(size, insideOf(around), [subject, ...replicas], wanted) ?? hanging(size, around);
}

/**
 * Returns the place within `area` that keeps clear of `taken`, and whose centre is nearest to
 * `wanted`. Returns `undefined` if the box fits nowhere.
 */
export function freePlace(
  size: Size,
  area: Rect,
  taken: readonly Disc[],
  wanted: Point,
): Rect | undefined {
  const { w, leastH = size.h } = size;
  let best: { place: Rect; cost: number } | undefined;
  for (let x = area.x; x + w <= area.x + area.w; x += STEP) {
    for (const { top, bottom } of freeSpans({ ...area, x, w }, taken)) {
      const h = Math.min(size.h, bottom - top);
      const y = clamp(top, wanted.y - h / 2, bottom - h);
      const cost =
        Math.hypot(x + w / 2 - wanted.x, y + h / 2 - wanted.y) + SHRINK_COST * (size.h - h);
      if (h >= Math.min(leastH, size.h) && (!best || cost < best.cost)) {
        best = { place: { x, y, w, h }, cost };
      }
    }
  }
  return best?.place;
}

/** Returns the part of a layout's gutter that a menu may fill. */
export function gutterOf({ gutter }: Layout, zoom: number): Rect | undefined {
  return (
    gutter && {
      x: gutter.x * zoom + GUTTER_INSET,
      y: gutter.y * zoom + EDGE,
      w: gutter.w * zoom - 2 * GUTTER_INSET,
      h: gutter.h * zoom - 2 * EDGE,
    }
  );
}

/** Returns the stage without its margin. */
export function insideOf({ width, height }: { width: number; height: number }): Rect {
  return { x: EDGE, y: EDGE, w: width - 2 * EDGE, h: height - 2 * EDGE };
}

/** Returns the dots of the line from a menu's edge to its subject. The line passes behind replicas. */
export function tetherOf(menu: Rect, { subject, replicas }: Surroundings): Point[] {
  const x = clamp(menu.x, subject.x, menu.x + menu.w);
  const y = clamp(menu.y, subject.y, menu.y + menu.h);
  const steps = Math.ceil(Math.hypot(subject.x - x, subject.y - y) / DOT_SPACING);
  return Array.from({ length: steps }, (_, step) => ({
    x: x + ((subject.x - x) * (step + 1)) / steps,
    y: y + ((subject.y - y) * (step + 1)) / steps,
  })).filter((dot) =>
    replicas.every((disc) => Math.hypot(disc.x - dot.x, disc.y - dot.y) > disc.r + GAP / 2),
  );
}

/** Returns the stretches of a vertical strip that keep clear of `taken`. Some may have no height. */
function freeSpans(strip: Rect, taken: readonly Disc[]): { top: number; bottom: number }[] {
  const blocked = taken.flatMap(({ x, y, r, halfWidth }) => {
    const across = Math.abs(x - clamp(strip.x, x, strip.x + strip.w));
    if (across >= (halfWidth ?? r) + GAP) {
      return [];
    }
    const reach = halfWidth === undefined ? Math.sqrt((r + GAP) ** 2 - across ** 2) : r + GAP;
    return [{ from: y - reach, to: y + reach }];
  });
  const end = strip.y + strip.h;
  const spans = [];
  let top = strip.y;
  for (const { from, to } of blocked.sort((one, other) => one.from - other.from)) {
    spans.push({ top, bottom: Math.min(from, end) });
    top = Math.max(top, to);
  }
  return [...spans, { top, bottom: end }];
}

/** Returns the highest place below all replicas, which may reach beyond the stage. */
function hanging({ w, h, leastH = h }: Size, { subject, replicas, width }: Surroundings): Rect {
  const x = clamp(EDGE, subject.x - w / 2, width - EDGE - w);
  const lowest = freeSpans({ x, y: EDGE, w, h: 0 }, [subject, ...replicas]).at(-1);
  return { x, y: lowest?.top ?? EDGE, w, h: Math.min(h, leastH) };
}

/** Returns the smallest rectangular item that contains all discs. */
function hullOf(discs: readonly Disc[]): Disc {
  const boxes = discs.map(boxAround);
  const left = Math.min(...boxes.map(({ x }) => x));
  const top = Math.min(...boxes.map(({ y }) => y));
  const halfWidth = (Math.max(...boxes.map(({ x, w }) => x + w)) - left) / 2;
  const r = (Math.max(...boxes.map(({ y, h }) => y + h)) - top) / 2;
  return { x: left + halfWidth, y: top + r, r, halfWidth };
}
