/**
 * Checks the paper's timing requirement (§5.6), that messages arrive before the election timer
 * expires.
 */
import words from "../../../../src/text/en/settings.json" with { type: "json" };
import type { Latency, Timing } from "../../../pkg/raftarium.js";
import { match } from "../wasm/match.js";
import { duration } from "./names.js";
import { say } from "./say.js";

/** The two ends of a range of delays. */
export interface DelayRange {
  readonly minUs: number;
  readonly maxUs: number;
}

/** The latencies of messages between replicas, and of disk writes. */
export interface Delays {
  readonly links: readonly Latency[];
  readonly write: Latency;
}

/**
 * Returns a warning if a vote's round trip, or the gap between two heartbeats, can take as long as
 * the shortest election timeout. Otherwise returns an empty string.
 */
export function timingWarning(timing: Required<Timing>, { links, write }: Delays): string {
  const { tick_us, heartbeat_ticks, election_timeout_ticks_min } = timing;
  const timeoutUs = election_timeout_ticks_min * tick_us;
  const timeout = duration(timeoutUs);
  const ranges = links.map(rangeOf);

  // Compute the slowest round trip of a vote. It has two messages and two writes, because both the
  // candidate and the voter persist their vote before they send.
  const voteUs = 2 * (Math.max(...ranges.map(({ maxUs }) => maxUs)) + rangeOf(write).maxUs);
  if (voteUs >= timeoutUs) {
    return say(words.votes_too_slow, { time: duration(voteUs), timeout });
  }
  // Compute the longest gap between two heartbeats, which occurs when a slow one follows a fast
  // one. Compare it with the timeout less one tick, because a timer that is reset just before a
  // tick loses that tick.
  const gapUs =
    heartbeat_ticks * tick_us + Math.max(...ranges.map(({ minUs, maxUs }) => maxUs - minUs));
  return gapUs > timeoutUs - tick_us
    ? say(words.heartbeats_too_rare, {
        time: duration(gapUs),
        timeout: duration(timeoutUs - tick_us),
      })
    : "";
}

/** Returns the shortest and the longest delay, in microseconds. */
export function rangeOf(latency: Latency): DelayRange {
  return match<Latency, DelayRange>(latency, {
    fixed: ({ us }) => ({ minUs: us, maxUs: us }),
    uniform: ({ min_us, max_us }) => ({ minUs: min_us, maxUs: max_us }),
    long_tail: ({ min_us, max_us }) => ({ minUs: min_us, maxUs: max_us }),
  });
}
