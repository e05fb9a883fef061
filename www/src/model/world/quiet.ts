/**
 * Recognises a run in which only heartbeats occur. The narrator hurries through such time, a figure ends in it,
 * and it gets fewer frames.
 */

import type { Notice, View } from "../../../pkg/raftarium.js";
import { actionIn } from "../../base/text/events/journal.js";
import { isAlarming, isMilestone } from "../../base/text/events/notices.js";
import { lastEntryOf } from "../../base/wasm/logs.js";
import { canWin, isCampaigning } from "../../base/wasm/reach.js";
import { hasBug } from "../../base/wasm/rules.js";
import type { Frame } from "./frame.js";
import { isFollowable } from "./speed.js";

/** The wall time after which the flashes of a change have faded. */
const SETTLED_MS = 2500;
/** The wall time between two frames in which only the election timers move. */
const TIMERS_MS = 60;
/** After this much wall time, the reader has probably stopped watching the heartbeats, */
const WATCHED_MS = 30_000;
/** and they get at most 32 frames a second. */
const UNWATCHED_FRAME_MS = 1000 / 32;

export class Quiet {
  /** The outline of the cluster after `#events` events. */
  #outline: string | undefined;
  #events: number | undefined;
  #nowUs = 0;
  #changedUs = 0;
  #resumedUs = 0;

  observe({ view, nowUs }: Frame, notices: readonly Notice[]): void {
    const outline = view.events === this.#events ? this.#outline : outlineOf(view);
    // With a bug, an alarm halts the run, and a hurry must not overshoot that moment.
    const hasNews = notices.some(
      (it) => actionIn(it) || isMilestone(it) || (isAlarming(it) && hasBug(view)),
    );
    if (outline !== this.#outline || hasNews || view.workload.operations_per_second) {
      this.#changedUs = nowUs;
    }
    this.#outline = outline;
    this.#events = view.events;
    this.#nowUs = nowUs;
    this.#resumedUs = Math.min(this.#resumedUs, nowUs);
  }

  /** Takes note of a seek. The past of its moment is unknown, so the moment counts as a change. */
  moved(): void {
    this.#outline = undefined;
    this.#events = undefined;
    this.#changedUs = this.#nowUs;
  }

  /** Takes note that the reader has begun to watch again. */
  resumed(): void {
    this.#resumedUs = this.#nowUs;
  }

  /** True if nothing has changed for this much virtual time. */
  hasLasted(us: number): boolean {
    return this.#nowUs - this.#changedUs >= us;
  }

  /** True if only the timers and the heartbeats still move in the picture. */
  isSettled(speed: number): boolean {
    return this.#nowUs - this.#changedUs > SETTLED_MS * 1000 * speed;
  }

  /** Returns the wall time for which a frame may stay on screen. */
  frameDelayMs({ view, messages, nowUs }: Frame, speed: number): number {
    const quietMs = (nowUs - Math.max(this.#changedUs, this.#resumedUs)) / (1000 * speed);
    // Above 1×, the run needs each frame's time for its events.
    const leastMs = quietMs > WATCHED_MS && speed <= 1 ? UNWATCHED_FRAME_MS : 0;
    if (messages.length > 0 || !isFollowable(speed) || !this.isSettled(speed)) {
      return leastMs;
    }
    // The next message leaves when a timer expires, and must be drawn from its start.
    const dueUs = Math.min(...view.replicas.flatMap(({ timer }) => timer?.due_us ?? []));
    return Math.max(leastMs, Math.min(TIMERS_MS, (dueUs - nowUs) / (1000 * speed)));
  }
}

/** Returns a text that changes whenever a role, a log or a link does. A candidate that cannot win counts as a follower. */
export function outlineOf(view: View): string {
  const replicas = view.replicas.map((replica) => {
    const { status, role, term } = replica;
    const matters = role === "leader" || (isCampaigning(replica) && canWin(view, replica));
    return [status, matters && [role, term], lastEntryOf(replica)];
  });
  return JSON.stringify([replicas, view.cuts, view.clogs]);
}
