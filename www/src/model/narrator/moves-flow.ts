/** Replays the recorded moves of a run by hand, one at a time, and stops after the last. */
import words from "../../../../src/text/en/by-hand.json" with { type: "json" };
import { readingMs } from "../../base/text/reading.js";
import type { Flow } from "../run/pace.js";
import type { Uses } from "../time/modules.js";
import type { Frame } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";

interface Owner {
  /** True if time waits while each move's sentence is read. */
  waits(): boolean;
  /** True for a figure, which rests on its last caption. */
  ends(): boolean;
  ended(): void;
}

type Needs = Uses<"store" | "status" | "pace">;

export class MovesFlow implements Flow {
  hurriesToUs = 0;
  isWaiting = false;
  readonly ended: () => void;
  readonly #uses: Needs;
  readonly #run: RunningWorld;
  readonly #owner: Owner;
  #events: number;
  /** The wall time for which the latest move has been shown. A paused picture has been shown for long enough. */
  #shownMs: number;

  constructor(uses: Needs, run: RunningWorld, owner: Owner) {
    this.#uses = uses;
    this.#run = run;
    this.#owner = owner;
    this.#events = run.now.events;
    this.#shownMs = uses.pace.playing && this.#events === 0 ? 0 : Infinity;
    this.ended = owner.ended;
  }

  observe({ view }: Frame): void {
    if (view.events !== this.#events) {
      this.#events = view.events;
      this.#shownMs = 0;
      this.hurriesToUs = 0;
    }
    if (!this.#uses.pace.playing) {
      this.#shownMs = Infinity;
    }
  }

  after(_us: number, elapsedMs: number, speed: number): number | undefined {
    const { store, status, pace } = this.#uses;
    const neededMs = this.#owner.waits()
      ? readingMs(store.state.line?.text ?? "")
      : this.#run.timekeeping.moveUs / 1000 / speed;
    this.#shownMs += elapsedMs;
    this.isWaiting = this.#shownMs < neededMs;
    if (this.isWaiting) {
      return undefined;
    }
    const dueUs = this.#run.call("dueAt");
    this.hurriesToUs = dueUs ?? 0;
    if (dueUs === undefined && this.#owner.ends()) {
      pace.enter({ kind: "ended" });
    } else if (dueUs === undefined) {
      pace.enter({ kind: "halted" });
      status.show(words.your_turn, "nothing_follows");
    }
    return dueUs;
  }

  /** A new move has no recorded moves after it, so nothing is left to play. */
  changed(): void {
    const { store, pace } = this.#uses;
    if (pace.playing || store.state.hasEnded) {
      pace.enter({ kind: "halted" });
    }
  }
}
