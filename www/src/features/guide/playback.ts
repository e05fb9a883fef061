/**
 * Controls virtual time for the guide: plays a stretch at a pace, pauses, and records the moment of
 * each step.
 */
import type { Moment, SeekTo, StoryMoment } from "../../../pkg/raftarium.js";
import type { Controller } from "../../model/controller.js";
import type { Stretch } from "../../model/run/pace.js";
import { goOn } from "../../model/world/copies.js";
import { actionAfter } from "../../model/world/end-of-plot.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { freeSpeed, type PlannedStretch, SLOT_US, Traffic } from "./pace.js";

/** The factor by which each pace setting multiplies the wall time that playback takes. */
export const HASTES = { slower: 2, normal: 1, faster: 1 / 3 } as const;
export type Haste = keyof typeof HASTES;

/** The pause after an action in a task, in which the learner can make another move at the same moment. */
const BETWEEN_ACTIONS_MS = 1500;
/**
 * Playback of an attempt keeps its usual speed for `CALM_MS` of wall time. After that, if it plays
 * towards a fixed end, its speed doubles every `HURRY_MS`.
 */
const CALM_MS = 6000;
const HURRY_MS = 500;
/** The search for a step's moment is abandoned after this much virtual time, as in `src/runs/findings`. */
const STEP_US_MAX = 60_000_000;
/** The look-ahead runs this far beyond a step, so that playback can seek to the step's moment. */
const BEYOND_US = 20_000;

export class Playback {
  haste: Haste = "normal";
  /** The world whose lesson is played. */
  run: RunningWorld | undefined;
  /** The moment that the steps show which never come. */
  #deadEndUs: number | undefined;
  readonly #controller: Controller;
  /** The branch on which the lesson runs as it was written. */
  #branch = 0;
  /** The branches that `goTo` keeps, or `undefined` if it keeps all. */
  #kept: readonly number[] | undefined;
  /** The moments of the steps that the look-ahead has reached so far. */
  #moments: readonly StoryMoment[] = [];
  #cancelTimer: (() => void) | undefined;
  /** The playback speed when there is no planned pace. */
  #freeSpeed = 0;

  constructor(controller: Controller) {
    this.#controller = controller;
  }

  /** Switches playback to another world. */
  begin(run: RunningWorld): void {
    this.run = run;
    this.#moments = [];
    this.#deadEndUs = undefined;
    this.#kept = undefined;
    this.#branch = run.look((world) => world.branches().shown) ?? 0;
  }

  /**
   * Sets whether `goTo` deletes the branches that are forked from now on. Each try forks one, and
   * a world refuses moves once it has 256 branches.
   */
  forgetTries(forgets: boolean): void {
    this.#kept = forgets ? (this.#kept ?? this.#branchIds) : undefined;
  }

  /** The IDs of all branches, parents first. */
  get #branchIds(): number[] {
    return this.run?.look((world) => world.branches().branches.map(({ id }) => id)) ?? [];
  }

  /** True if a call is scheduled. */
  get isWaiting(): boolean {
    return this.#cancelTimer !== undefined;
  }

  /** Schedules a call. The default delay is the pause between two actions. */
  later(act: () => void, ms = BETWEEN_ACTIONS_MS * HASTES[this.haste]): void {
    this.#cancelTimer = this.#controller.platform.after(ms, () => {
      this.#cancelTimer = undefined;
      act();
    });
  }

  /** Cancels the scheduled call. */
  cancel(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  /** Plays to the end of a stretch, and pauses there. */
  follow(stretch: Stretch): void {
    this.#controller.play();
    this.#controller.pace.follow(stretch);
  }

  /**
   * Plays until `endUs`, at a speed that depends on the messages in flight. If `endUs` is finite,
   * playback accelerates after `calmMs` of wall time.
   */
  runUntil(endUs: number, calmMs = CALM_MS): void {
    let ranMs = 0;
    this.follow({
      endUs,
      after: (us, elapsedMs) => {
        ranMs += elapsedMs;
        const hurry = Number.isFinite(endUs) ? 2 ** (Math.max(0, ranMs - calmMs) / HURRY_MS) : 1;
        return Math.min(endUs, us + elapsedMs * 1000 * this.#freeSpeed * hurry);
      },
    });
  }

  /** Adapts the speed of `runUntil` to the messages of a frame. */
  adaptTo(messages: Float64Array): void {
    this.#freeSpeed = freeSpeed(messages, HASTES[this.haste]);
  }

  /** The number of steps whose moments are known. */
  get knownSteps(): number {
    return this.#moments.length;
  }

  /**
   * Returns the virtual time of the moment that a step describes, or 0 if that moment is not known
   * yet.
   */
  endUs(at: number): number {
    return at < 0 ? 0 : (this.#moments[at]?.at_us ?? this.#deadEndUs ?? 0);
  }

  /** Returns the moment from which playback runs towards a step, after the step `previous` was shown. */
  beginUs(at: number, previous = at - 1): number {
    const steps = this.#controller.state.guide?.lesson.steps.slice(previous + 1, at + 1) ?? [];
    return Math.max(this.endUs(previous), ...steps.map(({ from_us = 0 }) => from_us));
  }

  /**
   * Jumps to a virtual time on the lesson's original branch, which has none of the learner's moves.
   */
  goTo(us: number): void {
    this.#seek({ time_us: us });
  }

  /** Jumps to the moment that a step describes. */
  goToEndOf(at: number): void {
    const moment = this.earlyEndOf(at);
    this.#seek(moment ? { moment } : { time_us: this.endUs(at) });
  }

  /**
   * A step shows the end of its microsecond, unless a recorded action follows the step's event within it. Returns the
   * moment before such an action. A task begins after all of them, because the grader counts from there.
   */
  earlyEndOf(at: number): Moment | undefined {
    const step = this.#controller.state.guide?.lesson.steps[at];
    const moment = this.#moments[at];
    if (!step?.on || step.task || !moment) {
      return undefined;
    }
    const next = actionAfter(moment, this.run?.openedActions ?? []);
    return next && { events: next.after_events, at_us: next.at_us };
  }

  #seek(to: SeekTo): void {
    this.#controller.time.seek({ branch: this.#branch, to }, { atOnce: true });
    for (const id of this.#branchIds.reverse()) {
      if (this.#kept && !this.#kept.includes(id)) {
        this.#controller.time.remove(id);
      }
    }
  }

  /**
   * Simulates ahead from the shown moment to a step's moment, and returns the pace for that
   * stretch.
   */
  paceOfStep(at: number): PlannedStretch {
    const traffic = new Traffic();
    let [fromUs, endUs] = [0, 0];
    this.#controller.time.scout((world) => {
      fromUs = world.nowUs;
      endUs = fromUs;
      // The same long search would fail again for each later step.
      if (at >= this.knownSteps && fromUs === this.#deadEndUs) {
        return;
      }
      while (
        world.story().length <= at &&
        endUs - fromUs < STEP_US_MAX &&
        world.dueAt() !== undefined
      ) {
        endUs += SLOT_US;
        goOn(world, endUs);
        traffic.add(world.messages());
      }
      const narration = this.run?.scenario.story;
      const step = Array.isArray(narration) ? narration[at] : undefined;
      if (step && world.dueAt() === undefined && !world.view().violation) {
        // No event is due while all replicas are down, but the step's time still comes.
        world.advance(Math.min(step.at_us ?? 0, fromUs + STEP_US_MAX));
      }
      this.#moments = world.story();
      if (step && !this.#moments[at]) {
        endUs = world.view().violation ? world.nowUs : fromUs;
        this.#deadEndUs = endUs;
      }
      endUs = Math.max(fromUs, this.#moments[at]?.at_us ?? endUs);
      goOn(world, endUs + BEYOND_US);
    });
    // Time can't stop within a microsecond, so the guide jumps over the last one.
    const lastUs = this.earlyEndOf(at) ? Math.max(fromUs, endUs - 1) : endUs;
    return traffic.paceTo(fromUs, lastUs, HASTES[this.haste]);
  }

  /** Simulates ahead from the shown moment to `endUs`, and returns the pace for that stretch. */
  paceTo(endUs: number): PlannedStretch {
    const traffic = new Traffic();
    let fromUs = 0;
    this.#controller.time.scout((world) => {
      fromUs = world.nowUs;
      for (let us = fromUs; us < endUs; us += SLOT_US) {
        goOn(world, us + SLOT_US);
        traffic.add(world.messages());
      }
    });
    return traffic.paceTo(fromUs, endUs, HASTES[this.haste]);
  }
}
