/** Applies actions to the live run, and reports their outcome to the user and the host. */

import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Action } from "../../../pkg/raftarium.js";
import { shownError } from "../../base/text/failures.js";
import { inEnglish } from "../../base/text/language.js";
import { sentence } from "../../base/text/names.js";
import { CoreError, errorText, NoWorldError } from "../../base/wasm/errors.js";
import { plain } from "../../base/wasm/load.js";
import { activityIn, type By, type CameOfIt, type Did } from "../state/activity.js";
import { failureOf } from "../state/events.js";
import type { RunningWorld } from "../world/running-world.js";
import { isSetting } from "../world/settings.js";
import type { Basics } from "./live.js";
import type { Session } from "./session.js";
import type { WantedRun } from "./wanted-run.js";

/** A press waits for a seek that has at most this many events left, which take about a second. */
const AWAITED_EVENTS_MAX = 500_000;

type Needs = Basics & {
  readonly session: Session;
  readonly wanted: WantedRun;
};

export class Actions {
  /** Called before each press. The function that it returns is called afterwards. */
  readonly #watchPress: () => (() => void) | undefined;
  readonly #uses: Needs;
  /** The press that is under way, with the number of events after its latest action. */
  #press: { events?: number } | undefined;

  constructor(uses: Needs, watchPress: () => (() => void) | undefined) {
    this.#watchPress = watchPress;
    this.#uses = uses;
  }

  /**
   * Lets `act` apply the actions of one press of the user, which “Undo” and a told step treat as one. A press within a
   * press belongs to the outer one. During a long seek, `act` is not called, because it would act in the past.
   */
  press<T>(act: () => T): T | undefined {
    if (this.#press) {
      return act();
    }
    this.noteCall("person");
    if (!this.finishSeek()) {
      return undefined;
    }
    const afterPress = this.#watchPress();
    const result = this.#within({}, act);
    afterPress?.();
    return result;
  }

  /** Takes note of an action that the run has just applied. */
  applied(run: RunningWorld): void {
    const { events } = run.now;
    if (this.#press?.events === events - 1) {
      run.call("joinPress");
    }
    if (this.#press) {
      this.#press.events = events;
    }
    this.#uses.live.loop?.resync();
  }

  /**
   * Applies an action. Throws a `SimulationError` if the action is refused, and a `NoWorldError` if
   * no world exists or is expected. If the wanted world has not started yet, returns immediately and
   * applies the action once that world has started. A refusal is then reported instead of being thrown.
   */
  apply(action: Action, by: By = "person"): void {
    const { live, session, wanted } = this.#uses;
    if (session.attached && wanted.delays(by)) {
      void session.wake();
      const kept = plain(action) as Action;
      wanted
        .whenThere(() => this.attempt(kept, by), { by })
        .catch((error: unknown) => this.#refuse(kept, by, error));
      return;
    }
    try {
      this.prepare(by);
      session.world().call("apply", action);
      live.loop?.resync();
    } catch (error) {
      session.recoverFrom(error);
      this.report(by, { acted: { action } }, { refused: { reason: errorText(error) } });
      throw error;
    }
    this.report(by, { acted: { action } }, { done: {} });
  }

  /**
   * Applies an action, or shows in the status line why it was refused. Returns true if it was
   * applied. Also sends a `raft-activity` event.
   */
  attempt(action: Action, by: By = "person"): boolean {
    if (by === "person") {
      return this.press(() => this.#attempt(action, by)) ?? false;
    }
    try {
      this.prepare(by);
    } catch (error) {
      this.#refuse(action, by, error);
      return false;
    }
    return this.#attempt(action, by);
  }

  /**
   * Makes a script's step or seek in the wanted world. Unlike a request, it does not start a world that is out of sight.
   * Sends `raft-error` if that world is given up.
   */
  moveForHost(move: () => void): void {
    const { store, live, wanted } = this.#uses;
    if (live.run && !wanted.delays("host")) {
      move();
      return;
    }
    wanted
      .whenThere(move, { by: "host", movesTime: true })
      .catch((error: unknown) => store.send("raft-error", failureOf(error)));
  }

  /**
   * Applies actions like `attempt` until one is refused, but sends no `raft-activity` event. Used for actions that the
   * page performs itself. They count as one press.
   */
  attemptQuietly(...actions: Action[]): boolean {
    return this.#within(this.#press ?? {}, () =>
      actions.every((action) => this.#tryAction(action) === undefined),
    );
  }

  /**
   * Calls `use` with the world, and shows any error in the status line. Returns true on success.
   */
  withWorld(use: (run: RunningWorld) => void): boolean {
    try {
      use(this.#uses.session.world());
      return true;
    } catch (error) {
      this.#explain(error);
      return false;
    }
  }

  /** Prepares the run for a script's action or request. Throws a `SimulationError` during a long seek. */
  prepare(by: By): void {
    this.noteCall(by);
    if (!this.finishSeek()) {
      const error = new Error(inEnglish(() => words.still_replaying));
      throw Object.assign(error, { name: "SimulationError", code: "refused" });
    }
  }

  noteCall(by: By = "host"): void {
    for (const observer of this.#uses.store.observers) {
      observer.called?.(by);
    }
  }

  /**
   * Runs a seek in progress to its end, because a press or a call is meant for its target, and not for the moment
   * that it is passing. If that would take too long, says so and returns false.
   */
  finishSeek(): boolean {
    const { store, live, status } = this.#uses;
    // Until `raft-ready` is over, the seek to a link's moment has not been reported.
    if (live.loop?.hasBegun === false) {
      this.withWorld(() => live.loop?.begin());
    }
    let progress = store.state.seeking;
    if (progress) {
      this.withWorld((run) => {
        while (progress && !progress.done && progress.left <= AWAITED_EVENTS_MAX) {
          progress = run.seekOn();
        }
        live.loop?.begin();
      });
    }
    if (store.state.seeking) {
      status.show(words.still_replaying);
    }
    return !store.state.seeking;
  }

  /**
   * Reports an activity to the host. If it is an action that was applied successfully, also
   * calls `announce`. Call this last, because a host's listener may change anything.
   */
  report(by: By, did: Did, cameOfIt: CameOfIt): void {
    const { store, live } = this.#uses;
    // The actions of a listener are not part of the user's press.
    this.#within(undefined, () => {
      if ("acted" in did && "done" in cameOfIt) {
        this.announce(did.acted.action, by);
      }
      store.send("raft-activity", activityIn(live.run, { by, did, cameOfIt }));
    });
  }

  /** Tells the observers and the guide of an action that the core has recorded. Time goes on as it does for `pacedBy`. */
  announce(action: Action, by: By, pacedBy = by): void {
    const { store, guide } = this.#uses;
    for (const observer of store.observers) {
      observer.acted?.(action, pacedBy);
    }
    if (by === "person") {
      guide()?.acted(action);
    }
  }

  #refuse(action: Action, by: By, error: unknown): void {
    this.#uses.store.send("raft-error", failureOf(error));
    this.report(by, { acted: { action } }, { refused: { reason: errorText(error) } });
  }

  #within<T>(press: { events?: number } | undefined, act: () => T): T {
    const outer = this.#press;
    this.#press = press;
    try {
      return act();
    } finally {
      this.#press = outer;
    }
  }

  #attempt(action: Action, by: By): boolean {
    const { store, live } = this.#uses;
    const reason = this.#tryAction(action);
    const done = reason === undefined;
    if (done && isSetting(action)) {
      // The panels build the next change on the settings that they show, so those can't wait for a frame.
      const view = live.run?.look((world) => world.view());
      if (view && live.frame) {
        store.set({ frame: { ...live.frame, view } });
      }
    }
    const cameOfIt = done ? { done: {} } : { refused: { reason } };
    this.report(by, { acted: { action } }, cameOfIt);
    return done;
  }

  /** Returns the reason for a refusal in English, for the host. The status line has the reader's language. */
  #tryAction(action: Action): string | undefined {
    const { status, session } = this.#uses;
    try {
      const run = session.world();
      run.call("apply", action);
      this.applied(run);
      status.clear();
      return undefined;
    } catch (error) {
      this.#explain(error);
      return errorText(error);
    }
  }

  /**
   * Reports why an operation failed, in the status line and as a `raft-error` event. The event is
   * omitted if the only problem is that no world exists. A core failure starts a recovery instead,
   * which has its own message.
   */
  #explain(error: unknown): void {
    const { store, live, status, session } = this.#uses;
    if (error instanceof CoreError) {
      session.recover();
      return;
    }
    status.show(sentence(shownError(error)));
    if (live.run || !(error instanceof NoWorldError)) {
      store.send("raft-error", failureOf(error));
    }
  }
}
