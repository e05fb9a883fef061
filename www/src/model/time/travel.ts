import type { MarkKind, SeekRequest, Simulation } from "../../../pkg/raftarium.js";
import { type Span, wholeRun, zoomed } from "../../picture/canvas/time-scale.js";
import { narrationNow } from "../state/captions.js";
import { branchesNow, type TimeState } from "../state/time-state.js";
import type { RunningWorld } from "../world/running-world.js";
import { forASlice } from "../world/slices.js";
import type { Uses } from "./modules.js";

/**
 * A seek with more events than this left to replay counts as long. A link that needs such a seek
 * opens paused.
 */
const HEAVY_EVENTS = 2_000_000;

/** The limits, in virtual time and in events, on how far `onTo` searches ahead. */
const AHEAD_US = 3_000_000;
const AHEAD_EVENTS = 5000;

type Needs = Uses<"store" | "live" | "pace" | "actions">;

export class TimeTravel {
  readonly #uses: Needs;

  constructor(uses: Needs) {
    this.#uses = uses;
  }

  // --- moments ---

  /**
   * Pauses, and seeks to another moment or branch. The later events are kept. A long seek shows its
   * progress over several frames, unless `atOnce` is set.
   */
  seek(request: SeekRequest, { atOnce = false } = {}): void {
    const { live, pace, actions } = this.#uses;
    pace.pause();
    actions.withWorld(() => live.loop?.seek(request, atOnce));
  }

  /**
   * Lets `look` advance the world without displaying it, and then rewinds. The later events are
   * kept, so the next action starts a new branch.
   */
  scout(look: (world: Simulation) => void): void {
    const { live, actions } = this.#uses;
    actions.withWorld((run) => {
      const { events } = run.now;
      run.enter(look);
      run.rewind(events);
      live.loop?.resync();
    });
  }

  /** Seeks to the time `us` synchronously. Meant for nearby times. */
  jumpTo(us: number): void {
    this.seek({ to: { time_us: us } }, { atOnce: true });
  }

  /**
   * Pauses, and seeks to the first moment from now on at which `find` returns a truthy value.
   * Returns that value. If there is no match within `AHEAD_US` and `AHEAD_EVENTS`, or a property is
   * already violated, stays at the current moment and returns `undefined`.
   */
  onTo<T>(find: (world: Simulation) => T | false | undefined): T | undefined {
    const { live, pace } = this.#uses;
    let found: { it: T; events: number } | undefined;
    pace.pause();
    const { run } = live;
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

  /** Seeks forwards or backwards to a step of the narration. */
  toStep(step: number): void {
    const { store, live } = this.#uses;
    const { run } = live;
    const narration = run && narrationNow(run, store.state.branches?.shown);
    const moment = narration?.moments[step];
    const { at_us, on } = narration?.steps[step] ?? {};
    if (at_us !== undefined && on === undefined) {
      this.seek({ to: { time_us: at_us } });
    } else {
      this.seek({ to: moment ? { events: moment.events } : { story_step: step } });
    }
  }

  /** Runs a seek in progress to its end before a press. Returns false if it is too long. @internal */
  finishSeek(): boolean {
    return this.#uses.actions.finishSeek();
  }

  /** Calls `arrived` once no seek is in progress. In a long run, one step back takes several frames. @internal */
  afterSeek(arrived: () => void): void {
    const { store } = this.#uses;
    if (!store.state.seeking) {
      arrived();
      return;
    }
    const leave = store.observe({
      drawFrame: () => {
        if (!store.state.seeking) {
          leave();
          arrived();
        }
      },
    });
  }

  /** Cancels the current seek, and stays at the moment that it has reached. */
  cancel(): void {
    const { live, actions } = this.#uses;
    actions.withWorld(() => live.loop?.cancelSeek());
  }

  /**
   * Seeks to the next or previous mark of the selected kind. For messages, only those of the
   * inspected replica count.
   */
  toMark(way: "next" | "previous"): void {
    const { markKind, inspected } = this.#uses.store.state;
    const replica =
      inspected?.kind === "replica" && markKind === "message" ? inspected.id : undefined;
    this.seek({ to: way === "next" ? { next: markKind } : { previous: markKind }, replica });
  }

  set markKind(markKind: MarkKind) {
    this.#uses.store.set({ markKind });
  }

  /** The furthest moment of the shown branch, in microseconds. */
  get endUs(): number {
    const { store, live } = this.#uses;
    const { branches } = store.state;
    const shown = branches?.branches.find(({ id }) => id === branches.shown);
    return Math.max(shown?.end.at_us ?? 0, live.frame?.nowUs ?? 0);
  }

  /** The furthest moment of the shown branch, or of the scenario's last action. @internal */
  get plannedUs(): number {
    return Math.max(this.endUs, this.#uses.live.run?.scheduledUs.at(-1) ?? 0);
  }

  /** The time span of the whole run, with some room for future events. */
  get whole(): Span {
    return wholeRun(this.plannedUs);
  }

  /** Zooms the timeline in by a factor, around the displayed moment. */
  zoom(by: number): void {
    const { store, live } = this.#uses;
    const span = store.state.span ?? this.whole;
    this.showSpan(zoomed(span, this.whole, live.frame?.nowUs ?? 0, by));
  }

  /** Makes the scrubber show this part of the run. `undefined` means the whole run. */
  showSpan(span: Span | undefined): void {
    this.#uses.store.set({ span });
  }

  /**
   * True if no virtual time has passed and no seek is in progress. Requests may already have been
   * made.
   */
  get isAtStart(): boolean {
    const { branches, seeking } = this.#uses.store.state;
    return seeking === undefined && (branches?.now.at_us ?? 0) === 0;
  }

  /** True if the current seek has more than `HEAVY_EVENTS` events left to replay. */
  get isHeavy(): boolean {
    return (this.#uses.store.state.seeking?.left ?? 0) > HEAVY_EVENTS;
  }

  // --- branches ---

  now(): Pick<TimeState, "branches" | "picked"> {
    const { store, live } = this.#uses;
    return branchesNow(live.run, store.state);
  }

  pick(picked: number): void {
    this.#uses.store.set({ picked });
  }

  rename(id: number, name: string): void {
    this.#changeBranches((run) => run.call("renameBranch", id, name));
    this.#uses.store.set(this.now());
  }

  remove(id: number): void {
    if (this.#changeBranches((run) => run.deleteBranch(id))) {
      this.#uses.store.set({ ...this.now(), picked: undefined });
    }
  }

  restore(id: number): void {
    if (this.#changeBranches((run) => run.call("restoreBranch", id))) {
      this.#uses.store.set({ ...this.now(), picked: id });
    }
  }

  /**
   * Applies a change to the branches, and returns true on success. Deleting a branch may move the
   * world to another moment.
   */
  #changeBranches(change: (run: RunningWorld) => void): boolean {
    const { live, actions } = this.#uses;
    if (!actions.finishSeek()) {
      return false;
    }
    return actions.withWorld((run) => {
      const before = run.now;
      change(run);
      live.loop?.resync();
      if (run.now.events !== before.events) {
        live.loop?.jumped(before);
      }
    });
  }

  // --- two branches side by side ---

  /** Replays two branches, and then shows how they differ. */
  async compare(a: number, b: number): Promise<void> {
    const { store, live } = this.#uses;
    const { run } = live;
    const wanted = () => {
      const { comparison } = store.state;
      return comparison?.a === a && comparison.b === b && run === live.run;
    };
    let progress = run?.look((world) => world.compare(a, b));
    store.set({ comparison: progress && { a, b, result: undefined, ...progress } });
    while (run && progress && !progress.done) {
      await new Promise((resolve) => run.clock.nextFrame(resolve));
      if (!wanted()) {
        return;
      }
      progress = run.look((world) => forASlice(run.clock, (events) => world.compareOn(events)));
      store.set({ comparison: progress && { a, b, result: undefined, ...progress } });
    }
    if (run && progress) {
      const result = run.look((world) => world.comparison());
      store.set({ comparison: result && { a, b, result, ...progress } });
    }
  }

  /** Compares the displayed branch with the branch at the given index, if there is one. */
  compareWith(place: number | undefined): void {
    const { branches } = this.#uses.store.state;
    const other = place === undefined ? undefined : branches?.branches[place];
    if (branches && other && other.id !== branches.shown) {
      void this.compare(branches.shown, other.id);
    }
  }

  closeComparison(): void {
    this.#uses.store.set({ comparison: undefined });
  }
}
