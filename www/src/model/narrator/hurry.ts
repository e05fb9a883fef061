/** Plans the way to a later caption, action or retry, so that a reader need not sit through the pause. */
import type { Notice, Simulation } from "../../../pkg/raftarium.js";
import { isFollowable, readingSpeedup } from "../world/speed.js";
import type { Goal } from "./plot.js";

/** The wall time in which the way to one goal is crossed, at the usual speed. */
const CROSSING_MS = 2500;
/**
 * An event usually occurs long before the latest time at which it is awaited. The distance therefore grows with this
 * power of the wall time: an election timeout takes about 1.5 s, and a minute still takes `CROSSING_MS`.
 */
const ACCELERATION = 10;

export class Hurry {
  /** The virtual time that the current frame should reach. */
  untilUs = 0;
  #goal: Goal | undefined;
  #isFree = false;
  /** The wall time that has been spent on the way to the goal. */
  #spentMs = 0;
  /** The ratio of virtual time to wall time that the plan needs. */
  #tempo = 0;

  /** True if time hurries too fast for single messages to be seen. */
  get isFast(): boolean {
    return this.untilUs > 0 && !isFollowable(this.#tempo);
  }

  /** Sets the goal. Unless `isFree`, the reader has something to read or to follow, and the hurry goes on afterwards. */
  aim(goal: Goal | undefined, isFree = true): void {
    const isNew = goal?.us !== this.#goal?.us || goal?.captions !== this.#goal?.captions;
    this.#spentMs = isNew ? 0 : this.#spentMs;
    this.untilUs = isNew || !isFree ? 0 : this.untilUs;
    this.#goal = goal;
    this.#isFree = isFree;
  }

  /** True if the goal may be reached with this notice. */
  awaits({ what }: Notice): boolean {
    const event = this.#goal?.event;
    return typeof event === "string" && event in what;
  }

  /** True if the goal is the arrival of a message, and has been reached. */
  hasArrivedIn(world: Simulation): boolean {
    const { event, captions } = this.#goal ?? {};
    return (
      typeof event === "object" &&
      world.storyMessages().some((it) => it.has_arrived && it.step === captions)
    );
  }

  /** Plans a frame that begins at `us`. */
  plan(us: number, elapsedMs: number, speed: number): void {
    const goal = this.#goal;
    if (!goal || !this.#isFree || elapsedMs === 0) {
      return;
    }
    const share = () =>
      Math.min(1, this.#spentMs / (goal.crossingMs ?? CROSSING_MS)) **
      (goal.event ? ACCELERATION : 1);
    const before = share();
    this.#spentMs += elapsedMs * readingSpeedup(speed);
    const plannedUs =
      share() < 1 ? us + ((goal.us - us) * (share() - before)) / (1 - before) : goal.us;
    this.untilUs = Math.max(plannedUs, us + elapsedMs * 1000 * speed);
    this.#tempo = (this.untilUs - us) / (elapsedMs * 1000);
  }
}
