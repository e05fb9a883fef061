/**
 * Owns the moment on screen. A part that describes the cluster reads only `Shown`, so that no two
 * parts describe different moments. A control reads the live run, because it acts on that.
 */

import { type JournalLine, withNotices } from "../../base/text/events/journal.js";
import type { State } from "../state/state.js";
import type { Frame, Shown } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";
import type { Basics } from "./live.js";

/** The number of notices from which the journal of another moment is built. */
export const JOURNAL_MAX = 300;

type Needs = Pick<Basics, "store" | "live">;

export class Display {
  readonly #uses: Needs;
  #copy: Shown | undefined;

  constructor(uses: Needs) {
    this.#uses = uses;
  }

  /** The moment that the canvas draws. The presenter copies it to `state.shown` when the panels update. */
  get shown(): Shown {
    const { run, frame } = this.#uses.live;
    return this.#copy ?? { run, frame, isCopy: false };
  }

  showCopy(run: RunningWorld, frame: Frame): void {
    this.#copy = { run, frame, isCopy: true };
  }

  /** Returns to the live run. The panels return at once, so that the caller may free the copy. */
  endCopy(): void {
    if (this.#copy) {
      this.#copy = undefined;
      this.#uses.store.set({ shown: this.shown });
    }
  }
}

/** True while the picture shows a replay, and not the run on which the controls act. */
export function showsReplay({ shown, showsPoster }: State): boolean {
  return shown.isCopy && !showsPoster;
}

/** Returns the frame for the clock and the timeline. Under a poster, they show where “Play” will begin. */
export function clockFrame(state: State, shown = state.shown): Frame | undefined {
  return state.showsPoster ? state.frame : shown.frame;
}

/** Returns the state as if the live run stood at a copy's moment. */
export function stateAt(state: State, shown: Shown): State {
  const { run, frame } = shown;
  return { ...state, shown, run, frame, journal: shownJournal({ ...state, shown }) };
}

/** Returns the latest events up to the shown moment. */
export function shownJournal({ shown: { run, isCopy }, journal }: State): readonly JournalLine[] {
  const notices = isCopy && run?.look((world) => world.journal(JOURNAL_MAX));
  return notices ? withNotices([], notices, run?.scenario.timing.tick_us) : journal;
}
