/**
 * The run that was last asked for, and the calls that wait for it. A script's call belongs to that run: it waits in
 * order until the run has begun, and is rejected if the run's source fails or is replaced. After a failure the old run
 * goes on. Without an old run, no cluster runs until another source is asked for.
 */
import { NoWorldError } from "../../base/wasm/errors.js";
import type { By } from "../state/activity.js";
import { FIRST_SCENARIO } from "../state/state.js";
import { englishMessage, type WordedFailure } from "../state/store.js";
import type { WorldSource } from "../world/running-world.js";
import type { Basics } from "./live.js";

const REPLACED = "Another source was set before the run began.";

export interface Caller {
  readonly by: By;
  /** True for a call that steps, seeks, plays or pauses. It waits until a link has set its own moment and playback. */
  readonly movesTime?: boolean;
}

interface Call extends Caller {
  go(): void;
  reject(error: Error): void;
}

interface Worlds {
  /** Starts the wanted run if it can start now, or else releases the calls of a run that has begun. */
  advance(): void;
  /** True if a run has begun, even if it is not in memory. */
  hasOldRun(): boolean;
  /** True if the default scenario takes the place of a first source that fails. */
  hasFallback(): boolean;
}

export class WantedRun {
  /** The seed that was asked for. */
  seed: number | undefined;
  readonly #uses: Pick<Basics, "store" | "live">;
  readonly #worlds: Worlds;
  /** The source to return to. It is set from a request until its run has begun or failed. */
  #earlier: { readonly source: WorldSource } | undefined;
  /** Identifies the request whose source is being downloaded. Several requests may share one download. */
  #download: symbol | undefined;
  #calls: Call[] = [];

  constructor(uses: Pick<Basics, "store" | "live">, worlds: Worlds) {
    this.#uses = uses;
    this.#worlds = worlds;
  }

  /** True if the state's source has been asked for, and its run has neither begun nor failed. */
  get isNew(): boolean {
    return this.#earlier !== undefined;
  }

  /** False while the source is being downloaded, and after the first source has failed. */
  get hasSource(): boolean {
    return !this.#download && this.#uses.store.state.refusal === undefined;
  }

  get hasCalls(): boolean {
    return this.#calls.length > 0;
  }

  /** True if a script's call would reach the wrong run, or overtake an earlier call. */
  get holdsCalls(): boolean {
    return this.#isPending || this.hasCalls;
  }

  // --- the source ---

  /** Asks for a run. It starts in a microtask, so a host that sets the scenario and then the seed causes one restart. */
  request(source: WorldSource, seed: number | undefined): void {
    this.#earlier ??= { source: this.#uses.store.state.source };
    this.#endRefusal();
    this.#note(source, seed);
    this.advanceSoon();
  }

  /** Asks for another seed. A source that is on its way, or the next one after a refusal, gets that seed. */
  requestSeed(seed: number | undefined): void {
    const { source } = this.#uses.store.state;
    if (this.hasSource) {
      this.request(source, seed);
    } else {
      this.#note(source, seed);
    }
  }

  /**
   * Asks for a source that needs a download, which must not reject. Unless that source is replaced meanwhile, `open`
   * then requests its run, calls `fail`, or waits for a further download.
   */
  async requestAfter<T>(download: Promise<T>, open: (value: T) => unknown): Promise<void> {
    this.#withdraw(this.seed);
    this.#endRefusal();
    const request = Symbol();
    this.#download = request;
    const value = await download;
    if (this.#download === request) {
      this.#download = undefined;
      this.advanceSoon();
      await open(value);
    }
  }

  /** Forgets the download and rejects the script's calls, because the host is about to give another source. */
  replace(): void {
    this.#download = undefined;
    this.rejectCalls(REPLACED, ({ by }) => by === "host");
  }

  /** Records that the requested run is about to begin. */
  accept(): void {
    this.#earlier = undefined;
  }

  /** Reports a source that can't be opened, and gives it up. */
  fail(failure: WordedFailure): void {
    this.giveUp(failure, this.seed);
    this.#uses.store.fail(failure);
  }

  /**
   * Returns to the old run's source with this seed, and rejects the calls. Call this before the failure is reported,
   * because a listener may ask for another source.
   */
  giveUp(failure: WordedFailure, seed: number | undefined): void {
    const { store } = this.#uses;
    const reason = englishMessage(failure);
    // Only the reader can have opened something else during a download.
    if (this.#download) {
      this.#withdraw(seed);
      return;
    }
    this.rejectCalls(reason, ({ by }) => by === "host");
    const hasDefaultFailed = this.isNew && store.state.source === FIRST_SCENARIO;
    if (this.#worlds.hasOldRun()) {
      this.#withdraw(seed);
      this.advanceSoon();
    } else if (this.#worlds.hasFallback() && !hasDefaultFailed) {
      this.request(FIRST_SCENARIO, undefined);
    } else {
      this.#earlier = undefined;
      this.rejectCalls(reason);
      store.set({ refusal: reason });
    }
  }

  advanceSoon(): void {
    queueMicrotask(() => this.#worlds.advance());
  }

  // --- the calls ---

  /** Calls `act` once the run has begun. Rejects with a `NoWorldError` if that run is given up. */
  addCall<T>(act: () => T | Promise<T>, caller: Caller): Promise<T> {
    return new Promise((resolve, reject) => {
      const go = async () => act();
      this.#calls.push({ ...caller, go: () => resolve(go()), reject });
    });
  }

  /** Makes the waiting calls in order, as long as `isDue` holds. A listener to one of them may ask for another run. */
  releaseCalls(isDue: (caller: Caller) => boolean = () => true): void {
    while (this.#uses.live.run && !this.#isPending && this.#calls[0] && isDue(this.#calls[0])) {
      this.#calls.shift()?.go();
    }
  }

  rejectCalls(reason: string, isAffected: (caller: Caller) => boolean = () => true): void {
    const affected = this.#calls.filter(isAffected);
    this.#calls = this.#calls.filter((call) => !isAffected(call));
    for (const { reject } of affected) {
      reject(new NoWorldError(reason));
    }
  }

  get #isPending(): boolean {
    return this.isNew || this.#download !== undefined;
  }

  #withdraw(seed: number | undefined): void {
    const { source } = this.#earlier ?? this.#uses.store.state;
    this.#earlier = undefined;
    this.#note(source, seed);
  }

  #endRefusal(): void {
    const { store } = this.#uses;
    if (store.state.refusal !== undefined) {
      store.set({ refusal: undefined });
      store.closeFailure();
    }
  }

  #note(source: WorldSource, seed: number | undefined): void {
    const { store, live } = this.#uses;
    this.seed = seed;
    store.set({ source, seed: live.run?.seed ?? seed });
  }
}
