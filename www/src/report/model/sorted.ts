/** Lists of things in the order of time. */
import { countBefore } from "../../core/time/sorted.js";

/** How many of a sorted list are at `us` or before. */
export function countUntil<T>(all: readonly T[], us: number, time: (it: T) => number): number {
  return countBefore(all.length, (at) => time(all[at] as T) <= us);
}

/** As `Map.groupBy`, which Node 20 lacks. */
export function grouped<T, Name>(all: Iterable<T>, nameOf: (it: T) => Name): Map<Name, T[]> {
  const groups = new Map<Name, T[]>();
  for (const it of all) {
    const group = groups.get(nameOf(it)) ?? [];
    groups.set(nameOf(it), group);
    group.push(it);
  }
  return groups;
}

/** Lays stretches of time on as few tracks as keep them apart. Beyond `most` tracks they overlap. */
export function onTracks<T>(
  all: Iterable<T>,
  most: number,
  timesOf: (it: T) => [fromUs: number, toUs: number],
): T[][] {
  const tracks: T[][] = [[]];
  const endsUs = [0];
  for (const it of all) {
    const [fromUs, toUs] = timesOf(it);
    const free = endsUs.findIndex((us) => us <= fromUs);
    const track = free >= 0 ? free : Math.min(tracks.length, most - 1);
    tracks[track] ??= [];
    tracks[track].push(it);
    endsUs[track] = toUs;
  }
  return tracks;
}
