/** Helpers for lists that are sorted by time. */

import { countBefore } from "../../../model/world/sorted.js";
import type { Span } from "../../../picture/canvas/time-scale.js";

/** Returns the number of items in a sorted list whose time is at most `us`. */
export function countUntil<T>(all: readonly T[], us: number, time: (it: T) => number): number {
  return countBefore(all.length, (at) => time(all[at] as T) <= us);
}

/**
 * Assigns time spans to as few tracks as possible without overlap. If that needs more than `most`
 * tracks, spans overlap on the last one.
 */
export function onTracks<T>(all: Iterable<T>, most: number, timesOf: (it: T) => Span): T[][] {
  const tracks: T[][] = [[]];
  const endsUs = [0];
  for (const it of all) {
    const { from_us, to_us } = timesOf(it);
    const free = endsUs.findIndex((us) => us <= from_us);
    const track = free >= 0 ? free : Math.min(tracks.length, most - 1);
    tracks[track] ??= [];
    tracks[track].push(it);
    endsUs[track] = to_us;
  }
  return tracks;
}
