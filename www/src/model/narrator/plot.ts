/** Reads from a prepared run where its next caption or action is, and where it ends. */

import type { StoryEvent, StoryStep, View } from "../../../pkg/raftarium.js";
import { canWin, isViable } from "../../base/wasm/reach.js";
import { hasBug } from "../../base/wasm/rules.js";
import type { Quiet } from "../world/quiet.js";
import type { RunningWorld } from "../world/running-world.js";

/** The last caption covers this much virtual time, in which the followers learn of a commit. */
export const LAST_CAPTION_US = 200_000;
/** A caption's event may never occur. It is awaited for this long after the last action. */
const EVENT_US_MAX = 60_000_000;
/** A cluster that could elect a leader gets this many election timeouts to do so. */
export const ELECTION_TIMEOUTS = 10;

/** A moment to which time may hurry. */
export interface Goal {
  readonly us: number;
  /** The wall time that the way takes at the usual speed, if it is not the usual one. */
  readonly crossingMs?: number;
  /** The number of captions before the goal. */
  readonly captions?: number;
  /** The event that a caption awaits. Its time is unknown, and `us` is only the latest. */
  readonly event?: StoryEvent | undefined;
}

/** Returns the next caption's moment, or after the last caption the end of its stretch. */
export function captionGoal(steps: readonly StoryStep[], run: RunningWorld): Goal | undefined {
  if (steps.length === 0) {
    return undefined;
  }
  const reached = run.call("story");
  const next = steps[reached.length];
  let us = next ? (next.at_us ?? 0) : lastCaptionExpiresUs(steps, run);
  if (next?.on) {
    us = Math.max(us, reached.at(-1)?.at_us ?? 0, ...actionsUs(run).slice(-1)) + EVENT_US_MAX;
  }
  const goal = { us, captions: reached.length, event: next?.on ?? undefined };
  return us > run.now.at_us ? goal : undefined;
}

export function actionGoal({ nextActionUs }: RunningWorld): Goal | undefined {
  return nextActionUs < Infinity ? { us: nextActionUs } : undefined;
}

/** Returns the time up to which the last caption describes the run, or infinity if it has not been reached. */
export function lastCaptionExpiresUs(steps: readonly StoryStep[], run: RunningWorld): number {
  const lastUs = lastCaptionUs(steps, run);
  const actionUs = actionsUs(run).find((atUs) => atUs > lastUs) ?? Infinity;
  return Math.min(lastUs + LAST_CAPTION_US, actionUs);
}

/** Returns the time at which a figure ends on its last caption, or infinity if more may follow that caption. */
export function figureEndUs(steps: readonly StoryStep[], run: RunningWorld, view: View): number {
  const lastUs = lastCaptionUs(steps, run);
  const goesOn =
    view.workload.operations_per_second ||
    hasBug(view) ||
    actionsUs(run).some((atUs) => atUs > lastUs);
  return goesOn ? Infinity : lastUs + LAST_CAPTION_US;
}

/** True if a run has no action left, and has been quiet for so long that no answer or leader is to be expected. */
export function hasSettled(run: RunningWorld, view: View, quiet: Quiet): boolean {
  if (run.nextActionUs < Infinity || willHalt(view)) {
    return false;
  }
  const isAsked = view.clients.some(({ current, away }) => current && !away);
  const attemptUs = isAsked ? run.scenario.clients.request_timeout_us : 0;
  const timeouts = lacksLeader(view) ? ELECTION_TIMEOUTS : 1;
  return quiet.hasLasted(attemptUs + timeouts * electionTimeoutUs(run, view));
}

/** True if a bug may prevent an election. The run then halts when it is found to be stuck, and its message names the bug. */
export function willHalt(view: View): boolean {
  return hasBug(view) && lacksLeader(view);
}

/** Returns the longest election timeout, by the current settings. */
export function electionTimeoutUs({ scenario }: RunningWorld, { timing }: View): number {
  return (timing.election_timeout_ticks_max ?? 0) * scenario.timing.tick_us;
}

/** True if a replica could win an election, and no leader reaches a majority. */
export function lacksLeader(view: View): boolean {
  return !isViable(view, view.leader) && view.replicas.some((it) => canWin(view, it));
}

function lastCaptionUs(steps: readonly StoryStep[], run: RunningWorld): number {
  const reached = steps.length > 0 ? run.look((world) => world.story()) : [];
  return reached?.[steps.length - 1]?.at_us ?? Infinity;
}

/** Returns the times of the scheduled and the recorded actions, in order. */
function actionsUs(run: RunningWorld): number[] {
  const recorded = run.interventionsUntil(Infinity).map(({ at_us }) => at_us);
  return [...run.scheduledUs, ...recorded].sort((one, other) => one - other);
}
