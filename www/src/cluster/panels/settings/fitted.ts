/**
 * Changes one of several settings that depend on each other. The chosen value is kept and the others give way, so that
 * the fields can be filled in any order, and the core refuses no combination.
 */
import type { Protocol, Timers, Workload } from "../../../../pkg/raftarium.js";
import { readModeOf } from "../../../base/text/read-modes.js";

/** The longest election timeout that the core allows, in ticks. */
const TICKS_MAX = 10_000;

/** The limits of the timers that must be in order, in ticks. */
export const TIMER_BOUNDS = {
  heartbeat_ticks: { min: 1, max: TICKS_MAX - 1 },
  election_timeout_ticks_min: { min: 2, max: TICKS_MAX },
  election_timeout_ticks_max: { min: 2, max: TICKS_MAX },
} as const;

export type TimerName = keyof typeof TIMER_BOUNDS;

/** Keeps the heartbeat below the shortest election timeout, and that at most as long as the longest. */
export function withTimer(
  timers: Required<Timers>,
  name: TimerName,
  ticks: number,
): Required<Timers> {
  const {
    heartbeat_ticks: beat,
    election_timeout_ticks_min: from,
    election_timeout_ticks_max: to,
  } = timers;
  const shortest = {
    heartbeat_ticks: Math.max(from, ticks + 1),
    election_timeout_ticks_min: ticks,
    election_timeout_ticks_max: Math.min(from, ticks),
  }[name];
  return {
    ...timers,
    heartbeat_ticks: Math.min(beat, shortest - 1),
    election_timeout_ticks_min: shortest,
    election_timeout_ticks_max: Math.max(to, shortest),
    [name]: ticks,
  };
}

/** Lease reads need check quorum. Without it, the nearest mode is read index. */
export function withProtocol<Full extends Protocol>(protocol: Full, change: Protocol): Full {
  const changed = { ...protocol, ...change };
  if (!changed.reads || !("lease" in changed.reads) || changed.check_quorum) {
    return changed;
  }
  return change.reads
    ? { ...changed, check_quorum: true }
    : { ...changed, reads: readModeOf("read_index", 0) };
}

/** Operations need a client to send them. */
export function withWorkload(workload: Workload, change: Workload): Workload {
  const changed = { ...workload, ...change };
  if (changed.clients || !changed.operations_per_second) {
    return changed;
  }
  return change.clients === 0
    ? { ...changed, operations_per_second: 0 }
    : { ...changed, clients: 1 };
}
