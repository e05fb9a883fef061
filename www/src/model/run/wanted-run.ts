/**
 * Owns the question of which run is wanted. A script's call belongs to that run: it waits in order until the run has
 * begun, and is rejected if the run's source fails or is replaced. After a failure the old run goes on. Without an old
 * run, no cluster runs until another source is asked for.
 */
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import { sourceError } from "../../base/text/failures.js";
import { say } from "../../base/text/say.js";
import { CoreError, isSimulationError, NoWorldError } from "../../base/wasm/errors.js";
import { needRoom } from "../../base/wasm/load.js";
import type { By } from "../state/activity.js";
import { failureOf } from "../state/events.js";
import type { Opening } from "../state/opening.js";
import { FIRST_SCENARIO } from "../state/state.js";
import { englishMessage, type WordedFailure } from "../state/store.js";
import { RunningWorld, type WorldSource } from "../world/running-world.js";
import type { Caller, Calls } from "./calls.js";
import type { Host } from "./host.js";
import type { Basics } from "./live.js";
import { type Resolved, type Resolver, refusalOf } from "./resolver.js";
import type { Session } from "./session.js";

const REPLACED = "Another source was set before the run began.";
const ONLY_A_COPY = "The cluster was only a copy.";

interface Request {
  readonly opening: Opening;
  /** The state's source before the request, to which a failure returns. */
  readonly earlier: WorldSource;
  /** The resolver of a source that has yet to arrive. It needs no core, and the host's resolver follows it. */
  readonly fetch?: Resolver;
  /** The caller of `open`. Without one, a run that replaces another is the host's. */
  readonly by?: By | undefined;
}

interface Resolving extends Request {
  readonly kind: "resolving";
  /** Aborts the resolver that is at work, if any. */
  work?: AbortController | undefined;
}

type Wanted =
  | Resolving
  | (Request & { readonly kind: "ready"; readonly resolved: Resolved })
  | { readonly kind: "begun" }
  | { readonly kind: "refused" };

/** Called after an attempt to open a run, unless a first run has failed. */
type Listener = (opening: Opening, by: By | undefined, isOpen: boolean) => void;

type Needs = Pick<Basics, "store" | "live"> & {
  readonly host: Host;
  readonly calls: Calls;
  readonly session: Session;
};

export class WantedRun {
  /** The seed that was asked for. */
  seed: number | undefined;
  readonly #uses: Needs;
  readonly #listener: Listener;
  #wanted: Wanted = {
    kind: "resolving",
    opening: { source: FIRST_SCENARIO },
    earlier: FIRST_SCENARIO,
  };

  constructor(uses: Needs, listener: Listener) {
    this.#uses = uses;
    this.#listener = listener;
  }

  /** True from a request until its run has begun or failed. */
  get isPending(): boolean {
    return "opening" in this.#wanted;
  }

  /** True while a resolver is at work. The run that is shown is about to be replaced. */
  get isResolving(): boolean {
    return this.#wanted.kind === "resolving" && this.#wanted.work !== undefined;
  }

  /** True while the source itself is on its way. The state still names the earlier one. */
  get isFetching(): boolean {
    return "fetch" in this.#wanted;
  }

  // --- asking for a run ---

  /** Asks for a run. It starts in a microtask, so a host that sets the scenario and then the seed causes one restart. */
  request(opening: Opening, seed: number | undefined): void {
    this.#want({ kind: "resolving", opening, earlier: this.#earlier }, seed);
    this.#advanceSoon();
  }

  /** Asks for a source that a resolver must first fetch, such as a file. A run that has begun goes on meanwhile. */
  fetch(opening: Opening, fetch: Resolver): void {
    this.#want({ kind: "resolving", opening, earlier: this.#earlier, fetch }, this.seed);
    this.resume();
  }

  /** Asks for another seed. A source that is on its way, or the next one after a refusal, gets that seed. */
  requestSeed(seed: number | undefined): void {
    const { store, live } = this.#uses;
    const wanted = this.#wanted;
    const error = live.run && seed !== undefined && this.errorIn(FIRST_SCENARIO, seed);
    if (error) {
      store.fail(this.#failureOf({ source: FIRST_SCENARIO }, error));
    } else if (this.isFetching || wanted.kind === "refused") {
      this.#want(wanted, seed);
    } else {
      const { file } = this.#pending ?? store.state.opening ?? {};
      this.request({ source: store.state.source, file }, seed);
    }
  }

  /**
   * Starts a run now. If that fails, keeps the running world, shows the error and returns false. Returns true if the run
   * must wait for its resolver. The host hears of it only if `by` is given. The core must be loaded.
   */
  open(opening: Opening, seed: number | undefined, by?: By): boolean {
    return this.#resolve({ opening, earlier: this.#earlier, by }, seed, false);
  }

  /** Rejects the script's calls, because the host is about to give another source. */
  replace(): void {
    if (this.isFetching) {
      this.#want({ kind: "begun" }, this.seed);
      this.#advanceSoon();
    }
    this.#uses.calls.reject(REPLACED, "host");
  }

  /** Returns the error with which the core would refuse a source, so that a form can answer in its own words. */
  errorIn(source: WorldSource, seed: number | undefined): Error | undefined {
    try {
      this.#create({ source }, seed).free(ONLY_A_COPY);
      return undefined;
    } catch (error) {
      this.#uses.session.recoverFrom(error);
      return isSimulationError(error) ? error : undefined;
    }
  }

  // --- calls ---

  get hasCalls(): boolean {
    return !this.#uses.calls.isEmpty;
  }

  /** True if a call must wait for a world. The reader's presses go to the world that is shown. */
  delays(by: By): boolean {
    const { live, session } = this.#uses;
    return live.run
      ? by === "host" && (this.isPending || this.hasCalls)
      : session.whyAbsent === undefined;
  }

  /** Calls `act` as soon as the wanted world has started. Rejects with a `NoWorldError` if it will not start. */
  whenThere<T>(act: () => T | Promise<T>, caller: Caller = { by: "person" }): Promise<T> {
    const { live, calls, session } = this.#uses;
    const why = live.run ? undefined : session.whyAbsent;
    return why === undefined ? calls.add(act, caller) : Promise.reject(new NoWorldError(why));
  }

  /**
   * Calls `see` with the world that the element would show now. If that world is not in memory, builds it for this call
   * only, and the host gets no event. `isNew` is true if it has never started. Throws if the source is invalid.
   */
  peek<T>(see: (run: RunningWorld, isNew: boolean) => T): T {
    const { store, live, session } = this.#uses;
    session.recover();
    if (live.run) {
      return see(live.run, false);
    }
    const checkpoint = this.#pending ? undefined : session.checkpoint;
    const copy = checkpoint
      ? RunningWorld.replay(store.platform, checkpoint)
      : this.#create(this.#pending ?? { source: store.state.source }, this.seed);
    try {
      copy.finishSeek();
      return see(copy, !checkpoint);
    } finally {
      copy.free(ONLY_A_COPY);
    }
  }

  // --- for the session ---

  /** Starts or resumes the wanted world if that is possible now, or releases the calls of a world that has begun. */
  advance(): void {
    const { store, live, session } = this.#uses;
    const wanted = this.#wanted;
    const isAtWork = this.isFetching || this.isResolving;
    const isSettled = live.run && !this.delays("host");
    if (!session.canOpen || wanted.kind === "refused" || isAtWork || isSettled) {
      return;
    }
    store.platform.resumeLanguage?.();
    if (wanted.kind === "resolving" || wanted.kind === "ready") {
      const { opening, earlier, by = live.run ? "host" : undefined } = wanted;
      const resolved = wanted.kind === "ready" ? wanted.resolved : undefined;
      this.#resolve({ opening, earlier, by }, this.seed, !live.run, resolved);
    } else if (live.run) {
      this.#release(() => true);
    } else if (!session.checkpoint) {
      this.request({ source: store.state.source }, this.seed);
    } else if (!session.resume(session.checkpoint)) {
      // The failure has listeners, which may remove the element or open another world.
      this.#advanceSoon();
    }
  }

  /** Makes the calls that precede a new world's first event for the host. */
  began(): void {
    this.#release(({ movesTime }) => !movesTime);
    this.#advanceSoon();
  }

  /** Aborts the resolver's work, because the element has left the page. */
  interrupt(): void {
    if (this.#wanted.kind === "resolving") {
      this.#wanted.work?.abort();
      this.#wanted.work = undefined;
    }
  }

  /** Starts to fetch the wanted source, unless that is under way. Other work begins when the session wakes. */
  resume(): void {
    const wanted = this.#wanted;
    if (wanted.kind === "resolving" && wanted.fetch && !wanted.work) {
      wanted.work = new AbortController();
      const { signal } = wanted.work;
      const fetched = wanted.fetch(wanted.opening, this.seed, signal);
      this.#after(fetched, signal, (resolved) => {
        if ("refusal" in resolved) {
          this.#giveUp(resolved.refusal, this.seed);
          this.#uses.store.fail(resolved.refusal);
        } else {
          this.request(resolved, this.seed);
        }
      });
    }
  }

  /** The opening that has been asked for, unless it is still being fetched. */
  get #pending(): Opening | undefined {
    return "opening" in this.#wanted && !this.isFetching ? this.#wanted.opening : undefined;
  }

  get #earlier(): WorldSource {
    const wanted = this.#wanted;
    return "earlier" in wanted && !wanted.fetch ? wanted.earlier : this.#uses.store.state.source;
  }

  /** Changes the wanted run, and publishes it in the state. */
  #want(wanted: Wanted, seed: number | undefined): void {
    const { store, live } = this.#uses;
    const earlier = this.#earlier;
    const endsRefusal = this.#wanted.kind === "refused" && wanted.kind !== "refused";
    if (wanted !== this.#wanted) {
      this.interrupt();
    }
    this.#wanted = wanted;
    this.seed = seed;
    store.set({ source: this.#pending?.source ?? earlier, seed: live.run?.seed ?? seed });
    if (endsRefusal) {
      store.set({ refusal: undefined });
      store.closeFailure();
    }
  }

  #after(
    resolved: Resolved | Promise<Resolved>,
    signal: AbortSignal,
    use: (resolved: Resolved) => void,
  ): void {
    if (resolved instanceof Promise) {
      void resolved.then((value) => this.#after(value, signal, use));
    } else if (!signal.aborted) {
      this.#uses.store.platform.resumeLanguage?.();
      use(resolved);
    }
  }

  /** Starts a request's run if its resolver has finished or answers at once, and otherwise waits for it. */
  #resolve(
    request: Request,
    seed: number | undefined,
    isFirst: boolean,
    known?: Resolved,
  ): boolean {
    const { store, host } = this.#uses;
    // If this throws later, the request stays pending, and the script's calls wait for ever.
    needRoom();
    // The reader's own choice does not cancel a source that the host has given.
    const keepsFetching = request.by === "person" && this.isFetching;
    const work = new AbortController();
    const resolved = known ?? host.resolve(request.opening, seed, work.signal);
    if (resolved instanceof Promise) {
      if (keepsFetching) {
        work.abort();
        return true;
      }
      this.#want({ ...request, kind: "resolving", work }, seed);
      this.#after(resolved, work.signal, (resolved) => {
        this.#want({ ...request, kind: "ready", resolved }, seed);
        this.advance();
      });
      return true;
    }
    const before = { ...store.state, seed: this.seed };
    if (!keepsFetching) {
      this.#want({ ...request, kind: "ready", resolved }, seed);
    }
    if (!isFirst) {
      store.closeFailure();
      for (const observer of store.observers) {
        observer.leaving?.();
      }
    }
    const isOpen = this.#start(resolved, seed, (failure) => {
      // A first source whose only fault is its seed runs without that seed.
      if (isFirst && seed !== undefined && this.#isSeedAtFault(resolved, seed)) {
        this.request(request.opening, undefined);
      } else if (!this.isFetching) {
        this.#giveUp(failure, before.seed);
      }
    });
    if (isOpen) {
      this.#listener(request.opening, request.by, true);
    } else if (!isFirst) {
      const { failure = before.failure, givenUp = before.givenUp } = store.state;
      store.set({ failure, givenUp });
      this.#listener(request.opening, request.by, false);
    }
    return isOpen;
  }

  #create({ source, run = source, hasOwnSeed }: Opening, seed: number | undefined): RunningWorld {
    return RunningWorld.open(this.#uses.store.platform, run, hasOwnSeed ? undefined : seed);
  }

  #isSeedAtFault(resolved: Resolved, seed: number): boolean {
    return "refusal" in resolved
      ? this.errorIn(FIRST_SCENARIO, seed) !== undefined
      : this.errorIn(resolved.run ?? resolved.source, undefined) === undefined;
  }

  /** Creates and begins a world. On failure, calls `giveUp`, reports the error and returns false. */
  #start(
    opening: Resolved,
    seed: number | undefined,
    giveUp: (failure: WordedFailure) => void,
  ): boolean {
    const { store, live, session } = this.#uses;
    if ("refusal" in opening) {
      giveUp(opening.refusal);
      store.fail(opening.refusal);
      return false;
    }
    let run: RunningWorld;
    try {
      run = this.#create(opening, seed);
    } catch (error) {
      const failure = this.#failureOf(opening, error);
      giveUp(failure);
      session.recoverFrom(error);
      // If a recovery ran, it has already reported the failure.
      if (!(error instanceof CoreError && live.run)) {
        store.fail(failure);
      }
      return false;
    }
    if (!this.isFetching) {
      this.#wanted = { kind: "begun" };
    }
    store.set({ source: opening.source });
    session.begin(run, opening);
    return true;
  }

  /**
   * Returns to the old run's source with this seed, and rejects the calls. Call this before the failure is reported,
   * because a listener may ask for another source.
   */
  #giveUp(failure: WordedFailure, seed: number | undefined): void {
    const { store, live, calls, session } = this.#uses;
    const reason = englishMessage(failure);
    calls.reject(reason, "host");
    const hasDefaultFailed = !this.isFetching && store.state.source === FIRST_SCENARIO;
    if (live.run ?? session.checkpoint) {
      this.#want({ kind: "begun" }, seed);
      this.#advanceSoon();
    } else if (store.state.fillsWindow && !hasDefaultFailed) {
      // Our own site never stays empty.
      this.request({ source: FIRST_SCENARIO }, undefined);
    } else {
      this.#wanted = { kind: "refused" };
      calls.reject(reason);
      store.set({ refusal: reason });
    }
  }

  #failureOf(opening: Opening, error: unknown): WordedFailure {
    const { store, host } = this.#uses;
    const { source, file } = opening;
    if (isName(source) && !store.state.shipped.some(({ name }) => name === source)) {
      return refusalOf(opening, () => say(words.no_such_scenario, { name: source })).refusal;
    }
    const advice = file === undefined ? host.adviceOn(source) : undefined;
    const reason = () => advice ?? sourceError(error).replace(/^link: /, "");
    return refusalOf(opening, reason, failureOf(error)).refusal;
  }

  #release(isDue: (caller: Caller) => boolean): void {
    const { live, calls } = this.#uses;
    calls.release((caller) => live.run !== undefined && !this.isPending && isDue(caller));
  }

  #advanceSoon(): void {
    queueMicrotask(() => this.advance());
  }
}

/** True if the source looks like a scenario's name. A file that holds only `null` or `true` counts as bad JSON. */
function isName(source: WorldSource): source is string {
  return typeof source === "string" && /^(?!(null|true|false)$)[a-z][\w-]*$/i.test(source.trim());
}
