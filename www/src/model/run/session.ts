/**
 * Begins and ends an element's worlds, frees their memory, and restores them after that or after a
 * core failure. `WantedRun` decides which world begins.
 *
 * The host's event listeners run during these steps, and may open another world or remove the
 * element. The code therefore checks after each event that its world is still the current one.
 */

import words from "../../../../src/text/en/failures.json" with { type: "json" };
import { givenUp, howFar, loadingText } from "../../base/text/failures.js";
import { inEnglish } from "../../base/text/language.js";
import { count } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { CoreError, errorText, NoWorldError } from "../../base/wasm/errors.js";
import { CORE, loadCore, needRoom, shippedTitles } from "../../base/wasm/load.js";
import type { Opening } from "../state/opening.js";
import { OF_NEW_WORLD, suits } from "../state/state.js";
import { branchesNow, NO_TIME } from "../state/time-state.js";
import { type Checkpoint, RunningWorld } from "../world/running-world.js";
import type { Calls } from "./calls.js";
import { FrameLoop } from "./frame-loop.js";
import type { Basics } from "./live.js";
import type { Pace } from "./pace.js";
import { Presenter } from "./presenter.js";
import { leave, type Resident, settle } from "./residents.js";
import type { Display } from "./shown.js";
import type { WantedRun } from "./wanted-run.js";

// Errors that a host's code catches are always in English, so that people can search for them.
const NOT_YET = "The cluster is not ready yet: wait for raft-ready.";
const TAKEN_OUT = "The cluster was removed from the page.";

type Needs = Basics & { readonly display: Display; readonly pace: Pace; readonly calls: Calls };

export class Session implements Resident {
  inSight = false;
  /** The checkpoint of the world that was freed when the session went to sleep. */
  checkpoint: Checkpoint | undefined;
  /** True if the element is in the page. */
  attached = false;
  readonly #uses: Needs;
  readonly #wanted: () => WantedRun;
  /** True if the element has become visible or received a call since it was attached. */
  #awake = false;
  #absent: string | undefined;
  /** The downloads that the first world waits for, besides the core. */
  readonly #preparations: Promise<unknown>[] = [];

  constructor(uses: Needs, wanted: () => WantedRun) {
    this.#uses = uses;
    this.#wanted = wanted;
  }

  // --- access to the world ---

  /** The reason why no world is expected, or `undefined` if a world exists or will start soon. */
  get whyAbsent(): string | undefined {
    return this.#absent ?? this.#uses.store.state.refusal;
  }

  get awaited(): boolean {
    return (this.#uses.live.run?.waiting ?? 0) > 0 || !this.#uses.calls.isEmpty;
  }

  /** Returns the running world. Throws a `NoWorldError` if there is none. */
  world(): RunningWorld {
    const { live } = this.#uses;
    needRoom();
    // The core may have failed in another cluster of the page.
    this.recover();
    if (!live.run) {
      throw new NoWorldError(this.whyAbsent ?? NOT_YET);
    }
    return live.run;
  }

  // --- beginning ---

  /**
   * True if a world can start now: one is already running, or the session is awake and the core is
   * loaded.
   */
  get canOpen(): boolean {
    const { store, live } = this.#uses;
    return live.run !== undefined || (this.#awake && store.state.shipped.length > 0);
  }

  /** Delays the first world, so that it has its language, and the default scenario does not start before a lesson. */
  waitFor(preparation: Promise<unknown>): void {
    this.#preparations.push(preparation);
  }

  /** Replaces the running world, or the sleeping one, with a new one. */
  begin(run: RunningWorld, opening: Opening): void {
    const { store, pace } = this.#uses;
    this.checkpoint = undefined;
    // This also ends a replay, which restores the mode before it.
    this.#end();
    // The previous world halted by itself and was not paused by the user, so play the new world.
    if (pace.halted) {
      pace.play();
    }
    store.set({ opening });
    pace.suggest(opening.speed);
    this.#begin(run);
  }

  // --- in and out of the page ---

  /**
   * Records that the element is in the page. Its world starts when the element becomes visible or
   * receives a call.
   */
  attach(): void {
    this.attached = true;
    this.#absent = undefined;
    this.#wanted().resume();
  }

  /** Frees the world's memory after the element has left the page. */
  detach(): void {
    this.attached = false;
    this.#wanted().interrupt();
    leave(this);
    this.#sleep();
  }

  suspend(): void {
    this.#sleep();
    this.#absent = undefined;
  }

  /**
   * Records whether the element is visible. While it is not, time stands still, nothing is drawn
   * and no world starts.
   */
  see(inSight: boolean): void {
    const { live } = this.#uses;
    this.inSight = inSight;
    live.loop?.skipWallTime();
    if (inSight) {
      void this.wake();
    }
    if (live.run) {
      settle(this);
    }
  }

  /** Loads the core, and then resumes the previous world or starts a new one. */
  async wake(): Promise<void> {
    if (this.#awake || !this.attached) {
      return;
    }
    this.#awake = true;
    if (await this.#load()) {
      this.#wanted().advance();
    }
  }

  /**
   * Restores the world after the WebAssembly core has failed, whichever cluster on the page caused
   * the failure. Replays the world up to its last frame in the new core instance, and reports the
   * failure. Does nothing if the core is intact.
   */
  recover(): void {
    const { store, live, pace } = this.#uses;
    const { run } = live;
    if (!run?.broken) {
      return;
    }
    const { recording, events } = run.seen;
    let what = () => words.core_failed_elsewhere;
    if (run.cause !== undefined) {
      const cause = run.cause instanceof CoreError ? run.cause.cause : run.cause;
      what = () => say(words.core_failed, { event: count(events), error: errorText(cause) });
      // Playing on would run into the same failure.
      pace.pause();
    }
    const { touches, waiting } = run;
    this.#end("The simulator failed before the cluster answered.");
    let end = () => words.lost_for_good;
    try {
      const again = RunningWorld.replay(store.platform, run.seen);
      this.#begin(again);
      end = () => howFar(again.seen.events, events);
    } catch (error) {
      console.error(error);
      this.#expectNone(inEnglish(() => joined("sentences", [what(), end()])));
    }
    store.fail({
      message: () => joined("sentences", [what(), end(), givenUp(touches, waiting)]),
      code: "core",
      recording,
    });
  }

  /**
   * Recovers immediately if the error is a core failure, so that the caller has a working world
   * again.
   */
  recoverFrom(error: unknown): void {
    const { live } = this.#uses;
    if (error instanceof CoreError && live.run?.broken) {
      live.run.cause ??= error;
      this.recover();
    }
  }

  /** Restores the world from its checkpoint. Returns false if the replay fails. */
  resume({ recording, events }: Checkpoint): boolean {
    const { store, live, status } = this.#uses;
    this.checkpoint = undefined;
    const fail = (message: () => string) => store.fail({ message, code: "core", recording });
    try {
      const run = RunningWorld.replay(store.platform, { recording, events });
      this.#begin(run);
      if (run === live.run) {
        // Refill the journal with the earlier events.
        live.loop?.jumped();
        status.clear();
      }
      if (run.seen.events < events) {
        fail(() => say(words.taken_out, { extent: howFar(run.seen.events, events) }));
      }
      return true;
    } catch (error) {
      fail(() => say(words.not_played_again, { reason: errorText(error) }));
      return false;
    }
  }

  /** Loads the core. Resolves to true on success, and never rejects. */
  async #load(): Promise<boolean> {
    const { store } = this.#uses;
    this.#absent = undefined;
    try {
      await loadCore();
      while (this.#preparations.length > 0) {
        await Promise.all(this.#preparations.splice(0));
      }
      const known = store.state.shipped;
      store.set({
        unavailable: undefined,
        shipped: known.length > 0 ? known : shippedTitles(),
      });
      return true;
    } catch (error) {
      const message = () => say(words.core_not_loaded, { reason: loadingText(error) });
      this.#expectNone(inEnglish(message));
      store.fail({ message, code: "core" });
      store.set({ unavailable: message() });
      CORE.afterRetry(() => {
        store.closeFailure();
        this.#awake = false;
        void this.wake();
      });
      return false;
    }
  }

  #sleep(): void {
    this.#awake = false;
    this.checkpoint = this.#uses.live.run?.checkpoint() ?? this.checkpoint;
    this.#expectNone(TAKEN_OUT);
    this.#end();
  }

  #begin(run: RunningWorld): void {
    const { store, live, guide, display, pace } = this.#uses;
    this.#end();
    run.broke = () => this.recover();
    const presenter = new Presenter(this.#uses, run, () => this.recover());
    live.loop = new FrameLoop(run, pace, presenter, () => this.inSight);
    live.run = run;
    this.#absent = undefined;
    this.#wanted().began();
    if (run !== live.run) {
      return;
    }
    // Switch from the inspector to the narration tab, because the inspected item belonged to the
    // previous world.
    const { tab: shownTab, stageMode } = store.state;
    const tab = shownTab !== "inspect" && suits(run, shownTab) ? shownTab : "story";
    store.set({
      ...OF_NEW_WORLD,
      ...branchesNow(run, store.state),
      shown: display.shown,
      run,
      seed: run.seed,
      tab,
      stageMode: suits(run, stageMode) ? stageMode : "ring",
    });
    // Register the world as in memory. This frees worlds if too many are out of view, and may free
    // the new world itself.
    settle(this);
    if (live.run) {
      guide()?.began(live.run);
    }
    store.send("raft-ready", { simulation: run.simulation });
    if (run === live.run && !live.loop.hasBegun) {
      live.loop.begin();
    }
  }

  /** Frees the world, and rejects its pending requests with the given reason. */
  #end(why = "The cluster was closed before it answered."): void {
    const { store, live, display, pace } = this.#uses;
    const { run, loop } = live;
    loop?.stop();
    live.loop = undefined;
    live.run = undefined;
    live.frame = undefined;
    pace.reset();
    store.set({
      ...NO_TIME,
      shown: display.shown,
      run: undefined,
      frame: undefined,
      journal: [],
      opened: undefined,
    });
    run?.free(why);
  }

  /** Records that no world will start, and rejects the waiting calls with the given reason. */
  #expectNone(why: string): void {
    this.#absent = why;
    this.#uses.calls.reject(why);
  }
}
