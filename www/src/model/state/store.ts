/**
 * Holds the state of an element. Notifies the element's parts through observers, and the host
 * through events.
 */
import type { Action, Notice } from "../../../pkg/raftarium.js";
import { inEnglish, spelled, type Wording } from "../../base/text/language.js";
import type { Frame } from "../world/frame.js";
import type { Platform } from "../world/platform.js";
import type { By } from "./activity.js";
import type { Failure, RaftClusterEventMap } from "./events.js";
import type { State } from "./state.js";

/**
 * The maximum nesting depth of events sent to the host. A listener may trigger the event that it
 * listens to, and deeper events are dropped.
 */
const NESTED_MAX = 20;
/** The maximum number of changes that one change may cause. Without it, a cycle would freeze the page. */
const CHANGES_MAX = 1000;

/** An object that is notified of state changes and of each frame. */
export interface Observer {
  stateChanged?(before: State, after: State): void;
  /**
   * Called before another world is opened. This is the last chance to save data from the current
   * world.
   */
  leaving?(): void;
  /** Called when a seek has arrived. @internal */
  moved?(): void;
  /** Called at a request or an action, and when a script plays the run. @internal */
  called?(by: By): void;
  /** Called after the core has recorded an action or a request. @internal */
  acted?(action: Action, by: By): void;
  /** Draws the shown frame. The notices describe the live run's events since the previous frame. */
  drawFrame?(frame: Frame, notices: readonly Notice[]): void;
}

/** A failure whose message can be made twice: in the reader's language, and in English for the host. */
export type WordedFailure = Omit<Failure, "message"> & { message: Wording };

export function englishMessage({ message }: WordedFailure): string {
  return typeof message === "string" ? message : inEnglish(message);
}

export class Store {
  readonly platform: Platform;
  readonly #host: EventTarget;
  readonly #observers = new Set<Observer>();
  #state: State;
  /** The change that is being announced, and those that observers have made meanwhile. */
  #changes: { before: State; after: State }[] = [];
  #sending = 0;
  #failed: { message: Wording; harm: Wording | undefined; run: State["run"] } | undefined;

  constructor(host: EventTarget, platform: Platform, state: State) {
    this.platform = platform;
    this.#host = host;
    this.#state = state;
  }

  get state(): State {
    return this.#state;
  }

  /**
   * Returns a copy of the list of observers, because observers may be added or removed during a
   * notification.
   */
  get observers(): Observer[] {
    return [...this.#observers];
  }

  /** Adds an observer, and returns a function that removes it. */
  observe(observer: Observer): () => void {
    this.#observers.add(observer);
    return () => this.#observers.delete(observer);
  }

  /**
   * Updates the state at once, and notifies the observers. If an observer makes a further change,
   * all observers hear of the first change before any hears of the second. Most fields have one owner,
   * which calls this: parts call the controller's methods, which keep the fields consistent. The
   * exceptions are `sharedRun`, `guide` and `coursePage`, which several files write.
   */
  set(change: Partial<State>): void {
    const before = this.#state;
    const after = { ...before, ...change };
    this.#state = after;
    this.#changes.push({ before, after });
    if (this.#changes.length > 1) {
      return;
    }
    try {
      // This loop also visits the changes that the observers add.
      for (const { before, after } of this.#changes) {
        if (this.#changes.length > CHANGES_MAX) {
          throw new Error("An observer keeps changing the state that it observes.");
        }
        for (const observer of this.observers) {
          observer.stateChanged?.(before, after);
        }
      }
    } finally {
      this.#changes = [];
    }
  }

  /** Reports a failure to the host, and displays it until it is closed. */
  fail(failure: WordedFailure, harm?: Wording): void {
    const unopened = failure.code === "link" || failure.code === "scenario";
    this.#failed = { message: failure.message, harm, run: harm ? this.#state.run : undefined };
    this.set({
      failure: spelled(failure.message),
      unopened,
      offersRetry: false,
      harm: harm && spelled(harm),
      givenUp: failure.recording,
    });
    this.send("raft-error", { ...failure, message: englishMessage(failure) });
  }

  /** Reports a failed download, with a button that repeats it. @internal */
  failDownload(message: WordedFailure["message"]): void {
    this.fail({ message, code: "page" });
    this.set({ offersRetry: true });
  }

  /** Makes the displayed failure again, in the current language. @internal */
  rewordFailure(): void {
    const { message, harm, run } = this.#failed ?? {};
    // The description of a harm reads its world, which may have been closed.
    if (message && this.#state.failure && (!harm || run === this.#state.run)) {
      this.set({ failure: spelled(message), harm: harm && spelled(harm) });
    }
  }

  closeFailure(): void {
    this.set({ failure: undefined, harm: undefined, givenUp: undefined });
  }

  /**
   * Sends an event to the host. Its listeners run synchronously and may do anything, so the world
   * may be gone afterwards.
   */
  send<Name extends keyof RaftClusterEventMap>(
    name: Name,
    detail: RaftClusterEventMap[Name]["detail"],
  ): void {
    if (this.#sending >= NESTED_MAX) {
      // Messages for programmers are always in English.
      console.warn(`A listener to ${name} keeps triggering the change that it listens to.`);
      return;
    }
    this.#sending += 1;
    this.#host.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
    this.#sending -= 1;
  }
}
