/** Finds room on the stage for a menu or a button. All lengths are CSS pixels. */

import type { Rect } from "../../../picture/paint/layout.js";
import { boxAround, clamp, type Disc, discIn, gapBetween } from "../../../picture/paint/layout.js";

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
  /** The logs, if the menu should leave them in view because its values are read beside them. */
  readonly logs?: Rect | undefined;
  /** The replicas whose links to the subject should stay in view, because their messages change its values. */
  readonly peers?: readonly Disc[] | undefined;
  /** The part of the element that is within the window. By default, it is the stage. */
  readonly visible?: Rect;
}

/** The least distance from a box to the stage's edge. */
export const EDGE = 4;
/** The least distance from a box to a replica, which leaves its timer visible. */
const GAP = 8;
/** The outer part of a disc, which holds no text. */
const RIM = 20;
/** The distance between the positions that are tried. */
const STEP = 4;
/** The difference between the heights that are tried for a menu that can scroll. */
const HEIGHT_STEP = 60;
/** The greatest distance from a menu to its subject. */
export const REACH = 40;
/** The cost of each pixel that a menu covers or hides, and of each pixel of distance to its subject. */
const COST = { replica: 3, link: 2, logs: 3, controls: 1, scrolled: 2, invisible: 200, gap: 10 };
/** The radius of a message on its link. */
const MESSAGE_RADIUS = 16;
const DOT_SPACING = 6;

/**
 * Places a menu so that the replicas stay free. It prefers a place next to its subject outside the ring, then one
 * inside, and then a farther one. It covers replicas only if no such place is in sight, or to spare the logs.
 */
export function placeMenu(size: Size, around: Surroundings): Rect {
  const { subject, replicas, logs } = around;
  const outside = placeOutside(size, around);
  if (outside && !logs && gapBetween(discIn(outside), subject) <= REACH) {
    return outside;
  }
  const near = placeNextTo(size, around);
  // The middle of the ring is often the only place that leaves the logs free.
  const leastGap = logs ? -RIM : GAP / 2;
  const isFree = replicas.every((disc) => gapBetween(discIn(near), disc) > leastGap);
  const hidesLogs = logs && outside && sharedArea(outside, logs) > sharedArea(near, logs);
  return isFree || hidesLogs ? near : (outside ?? near);
}

/** Returns the nearest place in sight that leaves the replicas and the middle of their ring free. */
function placeOutside(size: Size, around: Surroundings): Rect | undefined {
  const { subject, replicas } = around;
  const taken = [subject, ...replicas, middleOf(replicas)];
  const stage = insideOf(around);
  const { y, h } = around.visible ?? stage;
  const top = Math.max(stage.y, y);
  const inSight = { ...stage, y: top, h: y + h - top };
  // The controls are below the stage, so a menu hangs over its edge only if it must.
  const onStage = { ...inSight, h: Math.min(inSight.h, stage.y + stage.h - top) };
  const leastH = Math.min(size.h, size.leastH ?? size.h);
  let box = { w: size.w, h: size.h };
  let free = freePlace(box, onStage, taken, subject) ?? freePlace(box, inSight, taken, subject);
  while (!free && box.h > leastH) {
    box = { ...box, h: Math.max(leastH, box.h - HEIGHT_STEP) };
    free = freePlace(box, inSight, taken, subject);
  }
  return free;
}

function middleOf(discs: readonly Disc[]): Disc {
  const mean = (axis: "x" | "y") =>
    discs.reduce((sum, disc) => sum + disc[axis], 0) / Math.max(1, discs.length);
  return { x: mean("x"), y: mean("y"), r: 0 };
}

/** Places a box next to its subject, on the side where it covers least. */
export function placeNextTo({ w, h: fullH, leastH = fullH }: Size, around: Surroundings): Rect {
  const { subject, width } = around;
  const near = boxAround(subject);
  const within = (x: number) => Math.max(0, Math.min(Math.max(EDGE, x), width - EDGE - w));
  const [left, right] = [within(near.x - REACH - w), within(near.x + near.w + REACH)];
  const links = linksOf(around);
  let best = { place: { x: left, y: near.y + near.h + GAP, w, h: fullH }, cost: Infinity };
  for (let h = fullH; h >= Math.min(fullH, leastH); h -= HEIGHT_STEP) {
    for (let x = left; x <= right; x += STEP) {
      for (let y = Math.max(EDGE, near.y - REACH - h); y <= near.y + near.h + REACH; y += STEP) {
        const place = { x, y, w, h };
        const gap = gapBetween(discIn(place), subject);
        if (gap >= GAP && gap <= REACH) {
          const cost =
            costOf(place, around, links) + COST.gap * gap + COST.scrolled * w * (fullH - h);
          best = cost < best.cost ? { place, cost } : best;
        }
      }
    }
  }
  return best.place;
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
  const { w, h } = size;
  let best: { place: Rect; cost: number } | undefined;
  for (let x = area.x; x + w <= area.x + area.w; x += STEP) {
    for (const { top, bottom } of freeSpans({ ...area, x, w }, taken)) {
      const y = clamp(top, wanted.y - h / 2, bottom - h);
      const cost = Math.hypot(x + w / 2 - wanted.x, y + h / 2 - wanted.y);
      if (bottom - top >= h && (!best || cost < best.cost)) {
        best = { place: { x, y, w, h }, cost };
      }
    }
  }
  return best?.place;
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

/** Returns a row of discs along each link from the subject to a peer. */
function linksOf({ subject, peers = [] }: Surroundings): Disc[] {
  return peers.flatMap(({ x, y }) =>
    [0.3, 0.4, 0.5, 0.6, 0.7].map((share) => ({
      x: subject.x + share * (x - subject.x),
      y: subject.y + share * (y - subject.y),
      r: MESSAGE_RADIUS,
    })),
  );
}

/** Weighs everything that a menu would cover. Among free places, one that is level with the subject wins. */
function costOf(menu: Rect, around: Surroundings, links: readonly Disc[]): number {
  const stage = insideOf(around);
  const { subject, replicas, logs, visible = stage } = around;
  const box = discIn(menu);
  const area = menu.w * menu.h;
  // The square of the depth makes it cheaper to touch the rims of two replicas than to hide the name of one.
  const covered = (discs: readonly Disc[]) =>
    discs.reduce((sum, disc) => sum + clamp(0, GAP - gapBetween(box, disc), 2 * disc.r) ** 2, 0);
  return (
    COST.replica * covered(replicas) +
    COST.link * covered(links) +
    COST.logs * (logs ? sharedArea(menu, logs) : 0) +
    COST.controls * (area - sharedArea(menu, stage)) +
    COST.invisible * (area - sharedArea(menu, visible)) +
    Math.hypot(box.x - subject.x, box.y - subject.y)
  );
}

function sharedArea(a: Rect, b: Rect): number {
  const w = Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x);
  const h = Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y);
  return Math.max(0, w) * Math.max(0, h);
}
