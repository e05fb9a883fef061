/**
 * Shows a chosen moment in a figure that has not been used yet. The moment comes from a copy of the run, so the run,
 * its link and the host notice nothing.
 */
import { isSimulationError } from "../../base/wasm/errors.js";
import type { State } from "../state/state.js";
import { copyAt } from "../world/copy-at.js";
import { frameAfterJump } from "../world/recent-notices.js";
import type { RunningWorld } from "../world/running-world.js";
import type { Uses } from "./modules.js";

type Needs = Uses<"store" | "host" | "live" | "display" | "time">;

/** Reads the attribute `poster`. The seconds may have the clock's unit, and are exact to a microsecond. */
export function posterUsIn(value: string | number | null | undefined): number | undefined {
  const [, seconds] = /^(\d+\.?\d*|\.\d+)\s*s?$/.exec(String(value ?? "").trim()) ?? [];
  // The core refuses a larger number, and any such time is beyond the bound of a copy.
  return seconds ? Math.min(Math.round(Number(seconds) * 1e6), Number.MAX_SAFE_INTEGER) : undefined;
}

export class Poster {
  readonly #uses: Needs;
  #copy: RunningWorld | undefined;
  /** The time for which a copy was last made. It is kept if that has failed, so that no frame tries again. */
  #triedUs: number | undefined;
  /** True once the reader or a script has used the figure. “Start again” then shows the start. */
  #isOver = false;

  constructor(uses: Needs) {
    this.#uses = uses;
    uses.store.observe({
      stateChanged: (before, after) => this.#stateChanged(before, after),
      // Only a figure in sight gets frames. This observer precedes the stage, which thus never draws the start first.
      drawFrame: () => this.#update(),
      called: (by) => (by === "person" ? this.enter() : this.end()),
      // A run that returns to memory moves too, but before its first frame.
      moved: () => this.#copy && this.end(),
    });
  }

  /** Moves the live run to the poster's moment, because the reader is about to act on what the picture shows. */
  enter(): void {
    if (this.#copy) {
      this.#uses.time.seek({ to: { moment: this.#copy.now } }, { atOnce: true });
    }
    this.end();
  }

  /** Shows the live run from now on. */
  end(): void {
    this.#isOver = true;
    this.#hide();
  }

  /** Allows a poster again, because the host has given the figure another scenario. */
  renew(): void {
    this.#isOver = false;
  }

  /** Returns a copy of a run for the poster, on screen or on paper. The caller frees the copy. */
  copyOf(run: RunningWorld, us: number): RunningWorld | undefined {
    const copy = copyAt(run, us);
    if (!copy || copy.now.at_us < run.timekeeping.momentUs(us)) {
      this.#uses.host.posterNotReached();
    }
    return copy;
  }

  #stateChanged(before: State, after: State): void {
    if (before.run !== after.run) {
      this.#hide();
    } else if (this.#copy && (after.playing || after.isStepping || after.selected.length > 0)) {
      this.end();
    }
  }

  #update(): void {
    const { store, live } = this.#uses;
    const { playing, seeking } = store.state;
    const { events = 0, now_us = 0 } = live.frame?.view ?? {};
    // A link's moment wins in this way too.
    this.#isOver ||= playing || seeking !== undefined || events > 0 || now_us > 0;
    const us = this.#isOver ? undefined : this.#uses.host.posterUs();
    if (us !== this.#triedUs) {
      this.#hide();
      this.#triedUs = us;
      if (us && live.run) {
        this.#show(live.run, us);
      }
    }
  }

  #show(run: RunningWorld, us: number): void {
    const { store, display } = this.#uses;
    try {
      this.#copy = this.copyOf(run, us);
    } catch (error) {
      // A recorded action that fails is reported when the live run reaches it.
      if (!isSimulationError(error)) {
        throw error;
      }
    }
    if (this.#copy) {
      display.showCopy(this.#copy, frameAfterJump(this.#copy));
      store.set({ showsPoster: true, shown: display.shown });
    }
  }

  #hide(): void {
    const { store, live, display } = this.#uses;
    const copy = this.#copy;
    this.#copy = undefined;
    this.#triedUs = undefined;
    if (copy) {
      store.set({ showsPoster: false });
      display.endCopy();
      live.loop?.redraw();
      copy.free("The poster is no longer shown.");
    }
  }
}
