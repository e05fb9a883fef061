import type {
  Branches,
  Comparison,
  MarkKind,
  SeekProgress,
  SeekRequest,
  Simulation,
} from "../../../pkg/raftarium.js";
import type { Controller } from "../controller.js";
import type { RunningWorld } from "../world/running-world.js";
import { forASlice } from "../world/slices.js";
import { type Span, wholeRun, zoomed } from "./scale.js";
import { storyNow } from "./story.js";

/** A way of more events than this is a long one: after it the world stays paused. */
const HEAVY_EVENTS = 2_000_000;

/** `onTo` looks so far ahead. */
const AHEAD_US = 3_000_000;
const AHEAD_EVENTS = 5000;

/** Two branches beside one another. */
export interface ComparisonState {
  readonly a: number;
  readonly b: number;
  /** Both are played again to be compared: how many events are done, and how many are left. */
  readonly replayed: number;
  readonly left: number;
  readonly result: Comparison | undefined;
}

/** What is shown of time, as a part of the controller's state. */
export interface TimeState {
  /** The shown moment among the branches; absent before a world is there. */
  readonly branches: Branches | undefined;
  /** The way to another moment, while it lasts. */
  readonly seeking: SeekProgress | undefined;
  /** The branch that is chosen in the tree; `undefined` stands for the shown one. */
  readonly picked: number | undefined;
  /** The part of the run that the scrubber shows; `undefined` stands for the whole run. */
  readonly span: Span | undefined;
  /** What “next” and “previous” go to. */
  readonly markKind: MarkKind;
  readonly comparison: ComparisonState | undefined;
}

export const NO_TIME: TimeState = {
  branches: undefined,
  seeking: undefined,
  picked: undefined,
  span: undefined,
  markKind: "election",
  comparison: undefined,
};

export class TimeTravel {
  readonly #controller: Controller;

  constructor(controller: Controller) {
    this.#controller = controller;
  }

  // --- moments ---

  /** To another moment, or another branch; what came later is kept. Unless `atOnce`, a long way is shown. */
  seek(request: SeekRequest, { atOnce = false } = {}): void {
    this.#controller.pause();
    this.#controller.withWorld(() => this.#controller.loop?.seek(request, atOnce));
  }

  /**
   * Lets the world go on unseen, as far as `look` takes it, and comes back. That future stays, so the
   * next action begins another branch.
   */
  scout(look: (world: Simulation) => void): void {
    this.#controller.withWorld((run) => {
      const { events } = run.now;
      run.enter(look);
      run.rewind(events);
      this.#controller.loop?.resync();
    });
  }

  /** To a moment nearby, at once. */
  jumpTo(us: number): void {
    this.seek({ to: { time_us: us } }, { atOnce: true });
  }

  /** Pauses at the first moment from now on in which `find` finds something; stays if there is none soon. */
  onTo<T>(find: (world: Simulation) => T | false | undefined): T | undefined {
    let found: { it: T; events: number } | undefined;
    this.#controller.pause();
    const { run } = this.#controller;
    if (run?.look((world) => world.view().violation)) {
      return undefined;
    }
    const here = run?.look(find);
    if (here) {
      return here;
    }
    this.scout((world) => {
      const endUs = world.nowUs + AHEAD_US;
      for (
        let left = AHEAD_EVENTS;
        left > 0 && !found && world.proceedUntil(endUs, 1) > 0;
        left -= 1
      ) {
        const it = find(world);
        found = it ? { it, events: world.events } : undefined;
      }
    });
    if (found) {
      this.seek({ to: { events: found.events } }, { atOnce: true });
    }
    return found?.it;
  }

  /** To where a step of the story comes: on, or back. */
  toStep(step: number): void {
    const { run } = this.#controller;
    const story = run && storyNow(run, this.#controller.state.branches?.shown);
    const moment = story?.moments[step];
    const { at_us, on } = story?.steps[step] ?? {};
    if (at_us !== undefined && on === undefined) {
      this.seek({ to: { time_us: at_us } });
    } else {
      this.seek({ to: moment ? { events: moment.events } : { story_step: step } });
    }
  }

  /** Stays where the way to another moment has come to. */
  cancel(): void {
    this.#controller.withWorld(() => this.#controller.loop?.cancelSeek());
  }

  /** To the next or the previous mark of the kind that is chosen; of messages, of the inspected replica. */
  toMark(way: "next" | "previous"): void {
    const { markKind, inspected } = this.#controller.state;
    const replica =
      inspected?.kind === "replica" && markKind === "message" ? inspected.id : undefined;
    this.seek({ to: way === "next" ? { next: markKind } : { previous: markKind }, replica });
  }

  set markKind(markKind: MarkKind) {
    this.#controller.set({ markKind });
  }

  /** The furthest moment of the shown branch, in microseconds. */
  get endUs(): number {
    const { branches } = this.#controller.state;
    const shown = branches?.branches.find(({ id }) => id === branches.shown);
    return Math.max(shown?.end.at_us ?? 0, this.#controller.frame?.nowUs ?? 0);
  }

  /** The whole run, as the scrubber shows it. */
  get whole(): Span {
    return wholeRun(this.endUs);
  }

  /** So many times as near, with the shown moment left where it is. */
  zoom(by: number): void {
    const span = this.#controller.state.span ?? this.whole;
    this.showSpan(zoomed(span, this.whole, this.#controller.frame?.nowUs ?? 0, by));
  }

  /** The scrubber shows this part of the run; `undefined` stands for the whole run. */
  showSpan(span: Span | undefined): void {
    this.#controller.set({ span });
  }

  /** Whether no time has passed, and no other moment is on the way. Something may have been asked already. */
  get isAtStart(): boolean {
    const { branches, seeking } = this.#controller.state;
    return seeking === undefined && (branches?.now.at_us ?? 0) === 0;
  }

  /** Whether the way to the shown moment is a long one. */
  get isHeavy(): boolean {
    return (this.#controller.state.seeking?.left ?? 0) > HEAVY_EVENTS;
  }

  // --- branches ---

  /** The branches as they are now; `undefined` without a world. Where another is shown, none is chosen. */
  now(): Pick<TimeState, "branches" | "picked"> {
    const before = this.#controller.state;
    const branches = this.#controller.run?.look((world) => world.branches());
    const same = branches?.shown === before.branches?.shown;
    return { branches, picked: same ? before.picked : undefined };
  }

  pick(picked: number): void {
    this.#controller.set({ picked });
  }

  rename(id: number, name: string): void {
    this.#changeBranches((run) => run.call("renameBranch", id, name));
    this.#controller.set(this.now());
  }

  remove(id: number): void {
    if (this.#changeBranches((run) => run.deleteBranch(id))) {
      this.#controller.set({ ...this.now(), picked: undefined });
    }
  }

  restore(id: number): void {
    if (this.#changeBranches((run) => run.call("restoreBranch", id))) {
      this.#controller.set({ ...this.now(), picked: id });
    }
  }

  /** Returns whether the change was made. Deleting a branch may lead to another moment. */
  #changeBranches(change: (run: RunningWorld) => void): boolean {
    return this.#controller.withWorld((run) => {
      const before = run.now;
      change(run);
      this.#controller.loop?.resync();
      if (run.now.events !== before.events) {
        this.#controller.loop?.jumped(before);
      }
    });
  }

  // --- two branches side by side ---

  /** Shows how they differ, once both have been played again. */
  async compare(a: number, b: number): Promise<void> {
    const { run } = this.#controller;
    const wanted = () => {
      const { comparison } = this.#controller.state;
      return comparison?.a === a && comparison.b === b && run === this.#controller.run;
    };
    let progress = run?.look((world) => world.compare(a, b));
    this.#controller.set({ comparison: progress && { a, b, result: undefined, ...progress } });
    while (run && progress && !progress.done) {
      await new Promise(requestAnimationFrame);
      if (!wanted()) {
        return;
      }
      progress = run.look((world) => forASlice((events) => world.compareOn(events)));
      this.#controller.set({ comparison: progress && { a, b, result: undefined, ...progress } });
    }
    if (run && progress) {
      const result = run.look((world) => world.comparison());
      this.#controller.set({ comparison: result && { a, b, result, ...progress } });
    }
  }

  /** The shown branch beside the one at that place, if there is one. */
  compareWith(place: number | undefined): void {
    const { branches } = this.#controller.state;
    const other = place === undefined ? undefined : branches?.branches[place];
    if (branches && other && other.id !== branches.shown) {
      void this.compare(branches.shown, other.id);
    }
  }

  closeComparison(): void {
    this.#controller.set({ comparison: undefined });
  }
}
