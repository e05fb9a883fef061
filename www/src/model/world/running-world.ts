/**
 * The wrapper around one world in the core. It tracks whether the world still exists, which
 * requests are waiting for an answer, and the recording that restores the world if the core fails.
 */
import type {
  Action,
  Answer,
  Intervention,
  MessageSummary,
  Notice,
  Offers,
  Recording,
  Scenario,
  SeekProgress,
  SeekRequest,
} from "../../../pkg/raftarium.js";
import { Simulation } from "../../../pkg/raftarium.js";
import { CoreError, GaveUpError, isSimulationError, NoWorldError } from "../../base/wasm/errors.js";
import { messageIdIn } from "../../base/wasm/in-flight.js";
import {
  CORE,
  type DeepRequired,
  enterCore,
  freshSeed,
  needRoom,
  omitsNoOps,
  plain,
} from "../../base/wasm/load.js";
import { PERSON } from "../../base/wasm/person.js";
import { playedTo } from "./copies.js";
import { DetailCache } from "./detail-cache.js";
import type { Clock } from "./platform.js";
import { forASlice } from "./slices.js";
import { type Timekeeping, timekeepingOf } from "./timekeeping.js";
import type { Trace } from "./trace.js";
import { handleOn } from "./world-handle.js";

/** The maximum number of events that are replayed to restore a world. They take a few seconds. */
const REPLAY_EVENTS_MAX = 5_000_000;

export type MethodName = {
  [Name in keyof Simulation]: Simulation[Name] extends CallableFunction ? Name : never;
}[keyof Simulation];

/**
 * The names of the `Simulation` methods that change the recording or the displayed branch. The
 * other methods only read, or run events that are due anyway.
 */
const TOUCHES = new Set<MethodName>([
  "apply",
  "request",
  "tick",
  "deliver",
  "seek",
  "seekOn",
  "seekCancel",
  "joinPress",
  "branchBefore",
  "discardUnusedBranches",
  "renameBranch",
  "deleteBranch",
  "restoreBranch",
  "noteDifference",
]);

/**
 * Limits how often the run's recording is refreshed: the next refresh waits this many times as long
 * as the last one took. A refresh can be slow, because a world that has been changed in every frame
 * for hours has a long recording.
 */
const RECORDING_BACKOFF = 20;

const CORE_FAILED = "The simulator failed. The run is about to be replayed: wait for raft-ready.";

/**
 * The sources from which a world can be created. A string holds the name of a shipped scenario, a
 * link, or JSON text, such as that of a scenario or a recording.
 */
export type WorldSource = string | Scenario | Recording;

/** A moment of a run. */
export interface When {
  events: number;
  at_us: number;
}

/** The data needed to restore a world at a given moment, with all its branches. */
export interface Checkpoint {
  recording: DeepRequired<Recording>;
  events: number;
}

/** The actions that the user or the host applied to a world. */
type Interventions = DeepRequired<Recording>["interventions"];

interface Pending {
  /** The number of events that had occurred when the request was made. */
  event: number;
  resolve(answer: Answer): void;
  reject(reason: Error): void;
}

export class RunningWorld {
  /** The host's handle on the world. It throws a `NoWorldError` once the world is gone. */
  readonly simulation: Simulation;
  readonly scenario: DeepRequired<Scenario>;
  /** The features that the run has. Each control asks for the one that it needs. @internal */
  readonly offers: Offers;
  /** @internal */
  readonly timekeeping: Timekeeping;
  /** True for the run of a table of logs whose leaders write no opening no-op, which is not a bug. */
  readonly omitsNoOps: boolean;
  readonly seed: number;
  /** The times of the scenario's actions, in order. A file may list them in any. @internal */
  readonly scheduledUs: readonly number[];
  readonly clock: Clock;
  readonly details: DetailCache;
  /** The trace of recent events and their causes, if a part has requested one. */
  trace: Trace | undefined;
  /** Called soon after any call detects that the core has failed. */
  broke: () => void = () => undefined;
  /** Called when the host applies an action or sends a request through its handle. @internal */
  scripted: () => void = () => undefined;
  /** The interventions with which the world was opened. @internal */
  readonly openedActions: Interventions;
  /** The error with which the core failed, if it failed during a call on this world. */
  cause: unknown;

  /** The generation of the core instance that this world belongs to. */
  readonly #life = CORE.life;
  readonly #core: Simulation;
  readonly #pending = new Map<number, Pending>();
  /** The messages that actions have named. Each look-up replays a part of the run. */
  readonly #named = new Map<string, MessageSummary | undefined>();
  /** The latest checkpoint of the intact world, usually from the last frame. */
  #seen: Checkpoint;
  /** The interventions on the displayed branch at the time of the latest recording. */
  #done: Interventions = [];
  /**
   * The number of changes by the user or the host that the latest recording does not include yet.
   */
  #touches = 0;
  /** The earliest wall time at which the next recording may be taken. */
  #recordsFromMs = 0;
  /** True if the target of the current seek may be on another branch. */
  #seeksElsewhere = false;
  /** The reason why the world was freed, if it was. */
  #gone: string | undefined;

  private constructor(clock: Clock, core: Simulation) {
    this.clock = clock;
    this.#core = core;
    this.simulation = handleOn(core, this);
    this.details = new DetailCache((see) => this.enter(see));
    this.scenario = core.scenario() as DeepRequired<Scenario>;
    this.offers = core.view().offers;
    this.timekeeping = timekeepingOf(core);
    this.omitsNoOps =
      this.scenario.flaw !== undefined && omitsNoOps({ ...this.scenario, rules: [] });
    this.seed = core.seed;
    this.scheduledUs = this.scenario.actions.map(({ at_us }) => at_us).sort((a, b) => a - b);
    this.#seen = { recording: this.#record(), events: core.events };
    this.openedActions = this.#done;
  }

  /**
   * Creates a world at its start. The seed defaults to the scenario's seed, or else to a random
   * one. Throws a `SimulationError` if the source is invalid.
   */
  static open(clock: Clock, scenario: WorldSource, seed?: number): RunningWorld {
    const whole = plain(scenario) as WorldSource;
    const wanted = plain(seed) as number | undefined;
    return enterCore(() => new RunningWorld(clock, new Simulation(whole, wanted, freshSeed())));
  }

  /**
   * Replays a checkpoint from the start. A very long run stops early, and `seen` then gives the
   * moment reached.
   */
  static replay(clock: Clock, { recording, events }: Checkpoint): RunningWorld {
    return enterCore(() => {
      const world = new Simulation(plain(recording) as WorldSource, recording.seed);
      return new RunningWorld(clock, playedTo(world, Math.min(events, REPLAY_EVENTS_MAX)));
    });
  }

  /**
   * True if the core has failed since this world started, in this or another cluster on the page.
   */
  get broken(): boolean {
    return this.#life !== CORE.life;
  }

  /** The shown moment. */
  get now(): When {
    return this.enter(({ events, nowUs }) => ({ events, at_us: nowUs }));
  }

  /**
   * The number of changes by the user or the host that the checkpoint `seen` does not include yet.
   */
  get touches(): number {
    return this.#touches;
  }

  /** The number of requests that have no answer yet. */
  get waiting(): number {
    return this.#pending.size;
  }

  /**
   * Calls one method of the world with untrusted arguments. Throws a `SimulationError` if the call
   * is refused, a `NoWorldError` if the world is gone, and a `CoreError` if the core fails.
   */
  call<Name extends MethodName>(
    name: Name,
    ...args: Parameters<Simulation[Name]>
  ): ReturnType<Simulation[Name]> {
    // A host's `toJSON` runs here and may end the world, so the world is checked afterwards.
    const data = args.map(plain);
    needRoom();
    this.#needWorld();
    try {
      const answer = Reflect.apply(this.#core[name] as CallableFunction, this.#core, data);
      this.#touches += TOUCHES.has(name) ? 1 : 0;
      return answer;
    } catch (error) {
      throw this.#afterError(error);
    }
  }

  /**
   * Gives the page's own code direct access to the world, for calls that are not interventions.
   * Throws the same errors as `call`.
   */
  enter<T>(use: (world: Simulation) => T): T {
    this.#needWorld();
    try {
      return use(this.#core);
    } catch (error) {
      throw this.#afterError(error);
    }
  }

  /**
   * Like `enter`, but returns `undefined` if the world is gone, refuses the call or fails. Any
   * other error is a bug in the caller, and is thrown. Panels use this.
   */
  look<T>(see: (simulation: Simulation) => T): T | undefined {
    try {
      return this.enter(see);
    } catch (error) {
      if (error instanceof NoWorldError || error instanceof CoreError || isSimulationError(error)) {
        return undefined;
      }
      throw error;
    }
  }

  /**
   * The latest checkpoint of the intact world. It is stored outside the core's memory, so it
   * survives a core failure.
   */
  get seen(): Checkpoint {
    return this.#seen;
  }

  /**
   * Returns a checkpoint of the current moment, or the latest checkpoint if the core has failed.
   */
  checkpoint(): Checkpoint {
    try {
      const { events } = this.simulation;
      this.#seen = { recording: this.#touches > 0 ? this.#record() : this.#seen.recording, events };
      this.#touches = 0;
    } catch {
      // The core has failed.
    }
    return this.#seen;
  }

  /** Returns the last defined result of `pick` over the actions up to `nowUs`. */
  latest<T>(nowUs: number, pick: (action: Action) => T | undefined): T | undefined {
    return this.actionsUntil(nowUs).reduce<T | undefined>(
      (found, action) => pick(action) ?? found,
      undefined,
    );
  }

  /** Returns the scenario's and the user's actions up to a moment, in order. */
  actionsUntil(nowUs: number): Action[] {
    const timed = this.scenario.actions.map((each) => ({ at_us: each.at_us, action: each.do }));
    return [...timed, ...this.#done]
      .filter(({ at_us }) => at_us <= nowUs)
      .sort((a, b) => a.at_us - b.at_us)
      .map(({ action }) => action);
  }

  /** The number of `openedActions` with which the displayed branch still begins. @internal */
  get openedActionsKept(): number {
    const first = this.openedActions.findIndex(({ after_events, action }, at) => {
      const done = this.#done[at];
      return (
        done?.after_events !== after_events ||
        JSON.stringify(done.action) !== JSON.stringify(action)
      );
    });
    return first < 0 ? this.openedActions.length : first;
  }

  /** The time of the next action of the scenario or of the displayed branch. @internal */
  get nextActionUs(): number {
    const { events, at_us: nowUs } = this.now;
    return Math.min(
      this.scheduledUs.find((atUs) => atUs > nowUs) ?? Infinity,
      this.#done.find(({ after_events }) => after_events >= events)?.at_us ?? Infinity,
    );
  }

  /** Returns the message to which an action applies. The default is the displayed branch. @internal */
  messageOf(
    { after_events: events, action }: Pick<Intervention, "after_events" | "action">,
    branch?: number,
  ): MessageSummary | undefined {
    const id = messageIdIn(action);
    const key = `${branch} ${events} ${id}`;
    if (id !== undefined && !this.#named.has(key)) {
      this.#named.set(
        key,
        this.look((world) => world.messageAt(branch ?? world.branches().shown, events, id)),
      );
    }
    return this.#named.get(key);
  }

  /** Returns the interventions on the displayed branch, up to a number of events. @internal */
  interventionsUntil(events: number): Interventions {
    return this.#done.filter(({ after_events }) => after_events < events);
  }

  /**
   * The interventions on the displayed branch, if the world was opened from a recording that had
   * interventions. They are the recorded ones that the branch still follows, and those made since.
   * Empty for any other world.
   */
  get recorded(): Interventions {
    return this.openedActions.length > 0 ? this.#done : [];
  }

  /**
   * The interventions on the displayed branch. Always empty if the world was opened from a
   * recording that had interventions; `recorded` has them in that case.
   */
  get done(): Interventions {
    return this.openedActions.length > 0 ? [] : this.#done;
  }

  /**
   * Returns a promise of the answer to the request that the user has just made. Answering takes
   * virtual time, so no answer arrives while the world is paused. Rejects if the client gives up,
   * or if the world is closed or jumps to a moment at which the request can no longer be answered.
   */
  answerTo(sequence: number): Promise<Answer> {
    const event = this.now.events;
    return new Promise<Answer>((resolve, reject) => {
      this.#pending.set(sequence, { event, resolve, reject });
    });
  }

  /**
   * The number of milliseconds until the recording may be refreshed with the latest changes, or 0
   * if it is up to date.
   */
  get recordsInMs(): number {
    return this.#touches === 0 ? 0 : Math.max(this.#recordsFromMs - this.clock.nowMs(), 1);
  }

  /**
   * Updates the checkpoint after a frame has shown the world at the given number of events. Keeps
   * the old checkpoint if the recording is out of date and may not be refreshed yet.
   */
  drawn(events: number): void {
    if (this.#touches === 0) {
      this.#seen = { recording: this.#seen.recording, events };
    } else if (this.clock.nowMs() >= this.#recordsFromMs) {
      this.#seen = { recording: this.#record(), events };
      this.#touches = 0;
    }
  }

  /**
   * Removes and returns the notices that the world has produced since the last call. Also settles
   * the pending requests that end in those notices.
   */
  takeNotices(): Notice[] {
    const notices = this.enter((world) => world.notices());
    this.#answer(notices);
    return notices;
  }

  /** Starts a seek. The world immediately moves to the nearest saved moment. */
  seek(request: SeekRequest): SeekProgress {
    this.#seeksElsewhere = (request.branch ?? undefined) !== undefined;
    return this.#sought(this.#move((world) => world.seek(request)));
  }

  /** Continues the current seek for one time slice. */
  seekOn(): SeekProgress {
    return this.#sought(
      forASlice(this.clock, (events) => this.#move((world) => world.seekOn(events))),
    );
  }

  /** Runs the current seek to its end, such as the seek to a link's moment. A very long one stops early. */
  finishSeek(): void {
    let progress = this.seekOn();
    while (!progress.done && progress.now.events < REPLAY_EVENTS_MAX) {
      progress = this.seekOn();
    }
  }

  cancelSeek(): void {
    this.#move((world) => world.seekCancel());
    this.#arrive(this.#seeksElsewhere);
  }

  /**
   * Deletes a branch. If that also deletes the displayed branch, the world moves to the parent
   * branch.
   */
  deleteBranch(branch: number): void {
    this.#move((world) => world.deleteBranch(branch));
    this.#arrive(true);
  }

  /** Moves synchronously to the moment after the given number of events. Later events are kept. */
  rewind(events: number): void {
    this.#move((world) => world.rewind(events));
    this.#arrive(false);
  }

  /** Frees the world's memory, and rejects pending requests with the given reason. */
  free(why: string): void {
    if (this.#gone !== undefined) {
      return;
    }
    this.#gone = why;
    for (const pending of this.#pending.values()) {
      pending.reject(new NoWorldError(why));
    }
    this.#pending.clear();
    this.details.forget();
    // After the core is replaced, another object may occupy this world's address.
    if (!this.broken) {
      try {
        enterCore(() => this.#core.free());
      } catch {
        // Either the core was replaced, which frees everything, or the memory leaks until the page
        // closes.
      }
    }
  }

  #needWorld(): void {
    if (this.#gone !== undefined) {
      throw new NoWorldError(this.#gone);
    }
    if (this.broken) {
      queueMicrotask(() => this.broke());
      throw new NoWorldError(CORE_FAILED);
    }
  }

  /**
   * Returns the error to throw after a call has failed. Recovery is deferred until the caller has
   * finished with the world.
   */
  #afterError(thrown: unknown): unknown {
    const error = CORE.afterError(thrown, this.#life);
    if (error instanceof CoreError) {
      this.cause = error;
      queueMicrotask(() => this.broke());
    } else if (!isSimulationError(error)) {
      queueMicrotask(() => this.#examine(error));
    }
    return error;
  }

  #sought(progress: SeekProgress): SeekProgress {
    if (progress.done) {
      this.#arrive(this.#seeksElsewhere);
    }
    return progress;
  }

  /** Settles the pending requests that are answered or given up in these notices. */
  #answer(notices: readonly Notice[]): void {
    for (const { what } of notices) {
      // ANCHOR: answer
      if ("answered" in what && what.answered.client === PERSON) {
        const { sequence, answer } = what.answered;
        this.#pending.get(sequence)?.resolve(answer);
        this.#pending.delete(sequence);
      }
      // ANCHOR_END: answer
      if ("gave_up" in what && what.gave_up.client === PERSON) {
        const { sequence } = what.gave_up;
        this.#pending.get(sequence)?.reject(new GaveUpError());
        this.#pending.delete(sequence);
      }
    }
  }

  /** Runs a call that may move the world to another moment, and then clears the cached details. */
  #move<T>(go: (world: Simulation) => T): T {
    this.takeNotices();
    const moved = this.enter(go);
    // The skipped events are in the journal. Only their answers to pending requests matter here.
    this.takeNotices();
    this.details.forget();
    return moved;
  }

  /**
   * Settles pending requests after a move to another moment or branch. Resolves the requests that
   * were answered during the skipped events, and rejects those that can no longer be answered.
   */
  #arrive(elsewhere: boolean): void {
    this.#touches += elsewhere ? 1 : 0;
    if (this.#pending.size === 0) {
      return;
    }
    this.#answer(elsewhere ? [] : this.enter((world) => world.recent(0)));
    const { events, clients } = this.enter((world) => world.view());
    const waits = clients[0]?.current !== undefined && !elsewhere;
    for (const [sequence, pending] of this.#pending) {
      if (!waits || pending.event > events) {
        this.#pending.delete(sequence);
        pending.reject(
          new NoWorldError("The run moved to another moment before the request was answered."),
        );
      }
    }
  }

  #record(): DeepRequired<Recording> {
    const beganMs = this.clock.nowMs();
    const recording = this.enter((world) => world.tree()) as DeepRequired<Recording>;
    this.#done = this.enter((world) => world.recording()).interventions as Interventions;
    this.#named.clear();
    const endedMs = this.clock.nowMs();
    this.#recordsFromMs = endedMs + RECORDING_BACKOFF * (endedMs - beganMs);
    return recording;
  }

  /**
   * Checks the core after an error that is neither a refusal nor a trap. If the error interrupted a
   * call inside the core, as a stack overflow does, that call still borrows the world and the core
   * must be replaced.
   */
  #examine(error: unknown): void {
    if (this.#gone !== undefined || this.broken) {
      return;
    }
    try {
      // Advancing into the past does nothing, but borrows the world mutably.
      this.#core.advance(0);
    } catch {
      console.error(error);
      this.cause = error;
      try {
        CORE.renew(this.#life);
      } finally {
        this.broke();
      }
    }
  }
}
