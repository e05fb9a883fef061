/**
 * Defines which notices the stage shows as flashes (brief animations), and for how much virtual
 * time.
 */
import type { Notice, TraceEvent } from "../../../pkg/raftarium.js";

/** The duration in milliseconds of each kind of flash (a brief animation) at real-time speed. */
const LIVES_MS = {
  lost: 900,
  elected: 900,
  /** A stale read must never happen, so its flash lasts long enough to be read. */
  stale: 2400,
  committed: 700,
  truncated: 3000,
  answer: 1100,
};
/** The maximum virtual time for which a frequent notice is kept, at any speed. */
export const FREQUENT_US_MAX = 1_000_000;
/** The maximum virtual time for which a rare notice is kept, at any speed. */
export const RARE_US_MAX = 5_000_000;

/** A whole story happens at this instant, so a cluster that takes it over would flash all of its events at once. */
export const STORY_US = 1;

export type FlashKind = keyof typeof LIVES_MS;
/** The kinds of flash that occur rarely. */
const RARE: ReadonlySet<FlashKind> = new Set(["elected", "stale", "truncated"]);

/** Returns the kind of flash for an event, or `undefined` if the event has no flash. */
export function flashKind(what: TraceEvent): FlashKind | undefined {
  if ("message_lost" in what) {
    return "lost";
  }
  if ("leader_elected" in what) {
    return "elected";
  }
  if ("stale_read" in what) {
    return "stale";
  }
  if ("log_truncated" in what) {
    return "truncated";
  }
  if ("committed" in what) {
    return "committed";
  }
  return "answered" in what ? "answer" : undefined;
}

/**
 * True if the notice reports an election, a stale read or a truncated log. These events are rare,
 * so their flashes may last longer at high speeds.
 */
export function isRare({ what }: Notice): boolean {
  const kind = flashKind(what);
  return kind !== undefined && RARE.has(kind);
}

/**
 * Returns the duration of a flash in virtual time. It grows in proportion to the speed, so that the
 * flash stays visible for the same wall time, but is capped at `RARE_US_MAX` or `FREQUENT_US_MAX`.
 */
export function lifeUs(kind: FlashKind, speed: number): number {
  return Math.min(RARE.has(kind) ? RARE_US_MAX : FREQUENT_US_MAX, LIVES_MS[kind] * 1000 * speed);
}
