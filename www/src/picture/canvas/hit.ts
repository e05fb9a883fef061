/** Finds the thing that is drawn under a pointer. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/**
 * Returns the item with the smallest distance, if that distance is within `reach`. In a tie the
 * last item wins, because it is drawn on top.
 */
export function nearest<T>(things: readonly T[], reach: number, gapTo: (thing: T) => number) {
  let best: T | undefined;
  let least = reach;
  for (const thing of things) {
    const gap = gapTo(thing);
    if (gap <= least) {
      best = thing;
      least = gap;
    }
  }
  return best;
}

/** Returns the distance of (x, y) from the line that begins at `a` and ends at `b`. */
export function gapToLine(a: Point, b: Point, x: number, y: number): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const share = ((x - a.x) * dx + (y - a.y) * dy) / Math.max(1, dx * dx + dy * dy);
  const t = Math.max(0, Math.min(1, share));
  return Math.hypot(a.x + dx * t - x, a.y + dy * t - y);
}
