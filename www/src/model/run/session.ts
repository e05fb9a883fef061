/**
 * Manages the lifecycle of an element's worlds: when the wanted world starts, when its memory is
 * freed, and how it is restored after that or after a core failure.
 *
 * The host's event listeners run during these steps, and may open another world or remove the
 * element. The code therefore checks after each event that its world is still the current one.
 */

import words from "../../../../src/text/en/failures.json" with { type: "json" };
import { givenUp, howFar, loadingText, sourceError } from "../../base/text/failures.js";
import { inEnglish } from "../../base/text/language.js";
import { count } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { CoreError, errorText, isSimulationError, NoWorldError } from "../../base/wasm/errors.js";
import { CORE, loadCore, needRoom, shippedTitles } from "../../base/wasm/load.js";
import type { By } from "../state/activity.js";
import { type Failure, failureOf } from "../state/events.js";
import { FIRST_SCENARIO, OF_NEW_WORLD, suits } from "../state/state.js";
import type { WordedFailure } from "../state/store.js";
import { branchesNow, NO_TIME } from "../state/time-state.js";
import { type Checkpoint, RunningWorld, type WorldSource } from "../world/running-world.js";
import { FrameLoop } from "./frame-loop.js";
import { GradedSources } from "./graded.js";
import type { Basics } from "./live.js";
import type { Pace } from "./pace.js";
import { Presenter } from "./presenter.js";
import { leave, type Resident, settle } from "./residents.js";
import type { Display } from "./shown.js";
import { type Caller, WantedRun } from "./wanted-run.js";

// Errors that a host's code catches are always in English, so that people can search for them.
const NOT_YET = "The cluster is not ready yet: wait for raft-ready.";
const TAKEN_OUT = "The cluster was removed from the page.";

interface Opener {
  /** Opens the source and seed that the host has set, and reports that to the host. */
  reopen(source: WorldSource, seed: number | undefined): void;
  /** Sets up the display for a world that was just created. */
  opened(source: WorldSource): void;
  /** True if the default scenario takes the place of a first source that fails. */
  hasFallback(): boolean;
}

type Needs = Basics & { readonly display: Display; readonly pace: Pace };

export class Session implements Resident {
  /** @internal */
  readonly wanted: WantedRun;
  inSight = false;
  /** @internal */
  readonly graded = new GradedSources();
  readonly #uses: Needs;
  readonly #opener: Opener;
  /** True if the element is in the page. */
  #attached = false;
  /** True if the element has become visible or received a call since it was attached. */
  #awake = false;
  /** Returns advice on a source that can't be opened. The element supplies it. @internal */
  adviceOn: (source: WorldSource) => string | undefined = () => undefined;
  /** The last file that the user or the host has chosen, whose name an error in its text gives. @internal */
  file: { readonly name: string; readonly text: string } | undefined;
  /** The checkpoint of the world that was freed when the session went to sleep. */
  #checkpoint: Checkpoint | undefined;
  /** The reason why no world is expected, or `undefined` if a world exists or will start soon. */
  #absent: string | undefined;
  /** The downloads that the first world waits for, besides the core. */
  readonly #preparations: Promise<unknown>[] = [];

  constructor(uses: Needs, opener: Opener) {
    this.#uses = uses;
    this.#opener = opener;
    this.wanted = new WantedRun(uses, {
      advance: () => this.#advance(),
      hasOldRun: () => (uses.live.run ?? this.#checkpoint) !== undefined,
      hasFallback: opener.hasFallback,
    });
  }

  // --- access to the world ---

  /** True if no world exists yet, but one is expected. */
  get isComing(): boolean {
    return !this.#uses.live.run && this.#whyAbsent === undefined;
  }

  /** True if a call must wait for a world. The reader's presses go to the world that is shown. */
  delays(by: By): boolean {
    const { run } = this.#uses.live;
    return run ? by === "host" && this.wanted.holdsCalls : this.isComing;
  }

  get attached(): boolean {
    return this.#attached;
  }

  get awaited(): boolean {
    return (this.#uses.live.run?.waiting ?? 0) > 0 || this.wanted.hasCalls;
  }

  /** Calls `act` as soon as the wanted world has started. Rejects if that world will not start. */
  whenThere<T>(act: () => T | Promise<T>, caller: Caller = { by: "person" }): Promise<T> {
    const why = this.#uses.live.run ? undefined : this.#whyAbsent;
    return why === undefined
      ? this.wanted.addCall(act, caller)
      : Promise.reject(new NoWorldError(why));
  }

  /** Returns the running world. Throws a `NoWorldError` if there is none. */
  world(): RunningWorld {
    const { live } = this.#uses;
    needRoom();
    // The core may have failed in another cluster of the page.
    this.recover();
    if (!live.run) {
      throw new NoWorldError(this.#whyAbsent ?? NOT_YET);
    }
    return live.run;
  }

  /**
   * Calls `see` with the world that the element would show now. If that world is not in memory,
   * builds it for this call only, and the host gets no event. `isNew` is true if it has never
   * started. The core must be loaded. Throws if the source is invalid.
   */
  peek<T>(see: (run: RunningWorld, isNew: boolean) => T): T {
    const { store, live } = this.#uses;
    this.recover();
    const { run } = live;
    const { platform, state } = store;
    if (run) {
      return see(run, false);
    }
    const { seed, isNew } = this.wanted;
    const checkpoint = isNew ? undefined : this.#checkpoint;
    const source = this.graded.runOf(state.source, seed)?.recording ?? state.source;
    const copy = checkpoint
      ? RunningWorld.replay(platform, checkpoint)
      : RunningWorld.open(platform, source, seed);
    try {
      copy.finishSeek();
      return see(copy, !checkpoint);
    } finally {
      copy.free(NOT_YET);
    }
  }

  // --- choosing the scenario and the seed ---

  /**
   * True if a world can start now: one is already running, or the session is awake and the core is
   * loaded. Otherwise a world can only be requested from `wanted`.
   */
  get canOpen(): boolean {
    const { store, live } = this.#uses;
    return live.run !== undefined || (this.#awake && store.state.shipped.length > 0);
  }

  /** Asks for a new world with this seed. A running world reports a bad seed, and goes on. */
  setSeed(seed: number | undefined): void {
    const { store, live } = this.#uses;
    const error = live.run && seed !== undefined && this.refusalOf(FIRST_SCENARIO, seed);
    if (error) {
      store.fail(this.#failureOf(FIRST_SCENARIO, error));
    } else {
      this.wanted.requestSeed(seed);
    }
  }

  /** Delays the first world, so that the default scenario does not start while a lesson is on its way. */
  waitFor(preparation: Promise<unknown>): void {
    this.#preparations.push(preparation);
  }

  /**
   * Starts a new world. If that fails, keeps the running world, shows the error and returns false. A test starts once it
   * has been graded. `run` is an earlier run of the source, which is opened in place of its start.
   */
  open(source: WorldSource, seed: number | undefined, run = source): boolean {
    const { store } = this.#uses;
    const before = { ...store.state, seed: this.wanted.seed };
    this.wanted.request(source, seed);
    if (this.#awaitsGrading(source, seed)) {
      return true;
    }
    store.closeFailure();
    for (const observer of store.observers) {
      observer.leaving?.();
    }
    if (this.#start(run, seed, (failure) => this.wanted.giveUp(failure, before.seed))) {
      this.#opener.opened(run);
      return true;
    }
    const { failure = before.failure, givenUp = before.givenUp } = store.state;
    store.set({ failure, givenUp });
    return false;
  }

  /** Returns the error with which the core would refuse a source, so that a form can answer in its own words. @internal */
  refusalOf(source: WorldSource, seed: number | undefined): Error | undefined {
    try {
      RunningWorld.open(this.#uses.store.platform, source, seed).free(NOT_YET);
      return undefined;
    } catch (error) {
      this.recoverFrom(error);
      return isSimulationError(error) ? error : undefined;
    }
  }

  // --- in and out of the page ---

  /**
   * Records that the element is in the page. Its world starts when the element becomes visible or
   * receives a call.
   */
  attach(): void {
    this.#attached = true;
    this.#absent = undefined;
  }

  /** Frees the world's memory after the element has left the page. */
  detach(): void {
    this.#attached = false;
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
    if (this.#awake || !this.#attached) {
      return;
    }
    this.#awake = true;
    if (await this.#load()) {
      this.#advance();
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

  get #whyAbsent(): string | undefined {
    return this.#absent ?? this.#uses.store.state.refusal;
  }

  /** Starts or resumes the wanted world if that is possible now, or releases the calls of a world that has begun. */
  #advance(): void {
    const { store, live } = this.#uses;
    const { wanted } = this;
    if (!this.canOpen || !wanted.hasSource || (live.run && !wanted.holdsCalls)) {
      return;
    }
    const startsAnew = wanted.isNew || !(live.run ?? this.#checkpoint);
    if (startsAnew && this.#awaitsGrading(store.state.source, wanted.seed)) {
      return;
    }
    store.platform.resumeLanguage?.();
    if (live.run && wanted.isNew) {
      this.#opener.reopen(store.state.source, wanted.seed);
    } else if (live.run) {
      wanted.releaseCalls();
    } else if (startsAnew) {
      this.#startWanted();
    } else if (!this.#resume()) {
      // The failure has listeners, which may remove the element or open another world.
      wanted.advanceSoon();
    }
  }

  /** True while a test is being graded. Its world then starts when the grading ends, if it is still wanted. */
  #awaitsGrading(source: WorldSource, seed: number | undefined): boolean {
    const grading = this.graded.prepare(source, seed);
    void grading?.then(() => this.#advance());
    return grading !== undefined;
  }

  #startWanted(): void {
    const { wanted } = this;
    const { source } = this.#uses.store.state;
    const { seed } = wanted;
    const giveUp = (failure: WordedFailure) => {
      // A source whose only fault is its seed runs without that seed. Only the grading can check a test.
      const isSeedAtFault = this.graded.includes(source)
        ? this.refusalOf(FIRST_SCENARIO, seed)
        : seed !== undefined && !this.refusalOf(source, undefined);
      if (isSeedAtFault) {
        wanted.request(source, undefined);
      } else {
        wanted.giveUp(failure, seed);
      }
    };
    if (this.#start(source, seed, giveUp)) {
      this.#opener.opened(source);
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
    this.#checkpoint = this.#uses.live.run?.checkpoint() ?? this.#checkpoint;
    this.#expectNone(TAKEN_OUT);
    this.#end();
  }

  /**
   * Restores the world from the checkpoint. Returns false if there is no checkpoint or its replay
   * fails.
   */
  #resume(): boolean {
    const { store, live, status } = this.#uses;
    if (!this.#checkpoint) {
      return false;
    }
    const { recording, events } = this.#checkpoint;
    this.#checkpoint = undefined;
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

  /** Creates and starts a world. On failure, calls `giveUp`, reports the error and returns false. */
  #start(
    source: WorldSource,
    seed: number | undefined,
    giveUp: (failure: WordedFailure) => void,
  ): boolean {
    const { store, live, pace } = this.#uses;
    needRoom();
    const graded = this.graded.runOf(source, seed);
    const isUnknown =
      !graded && isName(source) && !store.state.shipped.some(({ name }) => name === source);
    const refusal = this.graded.takeRefusal(source, seed);
    if (refusal || isUnknown) {
      const reason = refusal ?? (() => say(words.no_such_scenario, { name: String(source) }));
      const failure = this.#worded(source, { code: "scenario" }, reason);
      giveUp(failure);
      store.fail(failure);
      return false;
    }
    let run: RunningWorld;
    try {
      run = RunningWorld.open(store.platform, graded?.recording ?? source, seed);
    } catch (error) {
      const failure = this.#failureOf(source, error);
      giveUp(failure);
      this.recoverFrom(error);
      // If a recovery ran, it has already reported the failure.
      if (!(error instanceof CoreError && live.run)) {
        store.fail(failure);
      }
      return false;
    }
    this.wanted.accept();
    this.#checkpoint = undefined;
    // This also ends a replay, which restores the mode before it.
    this.#end();
    // The previous world halted by itself and was not paused by the user, so play the new world.
    if (pace.halted) {
      pace.play();
    }
    store.set({ graded });
    this.#begin(run);
    return true;
  }

  #failureOf(source: WorldSource, error: unknown): WordedFailure {
    const advice = this.file?.text === source ? undefined : this.adviceOn(source);
    const reason = () => advice ?? sourceError(error).replace(/^link: /, "");
    return this.#worded(source, failureOf(error), reason);
  }

  /** Gives a failure the sentence that names its file, its link or its scenario. */
  #worded(source: WorldSource, failure: Omit<Failure, "message">, why: () => string) {
    const file = this.file?.text === source ? this.file.name : undefined;
    const key = failure.path === "link" ? "link_not_opened" : "not_runnable";
    const message = () =>
      file === undefined
        ? say(words[key], { reason: why() })
        : say(words.file_not_opened, { file, reason: why() });
    return { ...failure, message };
  }

  #begin(run: RunningWorld): void {
    const { store, live, guide, display, pace } = this.#uses;
    this.#end();
    run.broke = () => this.recover();
    const presenter = new Presenter(this.#uses, run, () => this.recover());
    live.loop = new FrameLoop(run, pace, presenter, () => this.inSight);
    live.run = run;
    this.#absent = undefined;
    this.wanted.releaseCalls(({ movesTime }) => !movesTime);
    this.wanted.advanceSoon();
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
    this.wanted.rejectCalls(why);
  }
}

/**
 * True if the source looks like a scenario name. A file that holds only `null` or `true` counts as
 * bad JSON, not as an unknown name.
 */
function isName(source: WorldSource): boolean {
  return typeof source === "string" && /^(?!(null|true|false)$)[a-z][\w-]*$/i.test(source.trim());
}
