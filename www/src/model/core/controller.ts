/**
 * The controller offers every operation that a user or a host page can perform on an element. The
 * element's parts render the state and call the controller, and do not know each other. This module
 * does not depend on elements or on Lit.
 */

import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Action, Answer, Operation, ReadMode } from "../../../pkg/raftarium.js";
import { shownError } from "../../base/text/failures.js";
import { entryThatMatters } from "../../base/wasm/committed.js";
import { CoreError, errorText, NoWorldError } from "../../base/wasm/errors.js";
import { plain } from "../../base/wasm/load.js";
import { PERSON } from "../../base/wasm/person.js";
import { type Subject, sameSubject } from "../../picture/scene/subject.js";
import { activityIn, type By, type CameOfIt, type Did } from "./activity.js";
import { failureOf } from "./events.js";
import { LogScroller } from "./log-window.js";
import type { Platform } from "./platform.js";
import { RequestTour } from "./request-tour/tour.js";
import { type Frame, Session } from "./session.js";
import { inverseOf } from "./settings.js";
import { FIRST_SPEED, SPEED_MAX, SPEED_MIN } from "./speed.js";
import {
  type EventFilter,
  FIRST_SCENARIO,
  isInstrument,
  type StageMode,
  type State,
  stateAtFirst,
  type Tab,
} from "./state.js";
import { englishMessage, Store, type WordedFailure } from "./store.js";
import { Sharing } from "./time/sharing.js";
import { stepForwards } from "./time/steps.js";
import { TimeTravel } from "./time/travel.js";
import type { FrameLoop } from "./world/frame-loop.js";
import type { RunningWorld, WorldSource } from "./world/running-world.js";

/** The maximum number of setting changes that can be undone. */
const UNDOABLE_MAX = 50;

/** The entry point to the laboratory's instruments. It first fetches the code that it needs. */
export interface Instruments {
  /** Opens the “Search” tab, with the displayed moment as the starting point. */
  search(mode: SearchMode): void;
}

export type SearchMode = "break" | "goal" | "certainty";

/** The calls by which the controller keeps the guide informed. */
export interface GuideListener {
  /** Called when a new world has started. */
  began(run: RunningWorld): void;
  /** Called after a frame has been drawn. */
  drawn(frame: Frame): void;
  /** Called when the world has paused. */
  paused(): void;
  /** Called when the user has acted on the world or sent a request. */
  acted(did: Did): void;
  /** Called when the user starts or stops inspecting an item on the stage. */
  looked(isLooking: boolean): void;
}

/** The controller of one element. `apply` is its only method that throws. */
export class Controller extends Store {
  readonly session = new Session(this);
  /** Navigates between moments and branches. */
  readonly time = new TimeTravel(this);
  readonly sharing = new Sharing(this);
  /** The guide that leads through the lesson. `features/guide/controller.ts` adds it to a cluster that shows a lesson. */
  guide: GuideListener | undefined;
  readonly logs = new LogScroller(this);
  /** @internal */
  readonly tour = new RequestTour(this);
  /** The request form, if the element has one. `takePut` returns its key and value, unless they are invalid. @internal */
  form: { takePut(): Operation | undefined } | undefined;
  /** The world and its frame loop. Only the session replaces them. */
  run: RunningWorld | undefined;
  loop: FrameLoop | undefined;
  /**
   * The world's state in the last drawn frame. The panels update less often, so `state.frame` may
   * be older.
   */
  frame: Frame | undefined;
  /**
   * True if playback was paused automatically, at a violation or another alarming event, and not by
   * the user.
   */
  halted = false;
  /** True if the user prefers reduced motion and has not pressed “Play” yet. */
  #still: boolean;

  constructor(host: EventTarget, platform: Platform) {
    super(host, platform, stateAtFirst(!platform.prefersStillness(), FIRST_SPEED));
    this.#still = !this.playing;
  }

  // --- time ---

  get playing(): boolean {
    return this.state.playing;
  }

  set playing(playing: boolean) {
    this.#still &&= !playing;
    if (playing && this.frame?.view.violation) {
      // A world cannot advance after a property is violated, so it would only appear to play.
      return;
    }
    this.halted = false;
    this.loop?.follow(undefined);
    this.set({ playing, slipping: playing && this.state.slipping });
    if (!playing) {
      this.guide?.paused();
    }
  }

  get speed(): number {
    return this.state.speed;
  }

  set speed(speed: number) {
    // NaN and non-positive speeds are ignored.
    if (speed > 0) {
      this.set({ speed: Math.min(Math.max(speed, SPEED_MIN), SPEED_MAX) });
    }
  }

  /**
   * The current ratio of virtual time to wall time. It can differ from `speed`, because the guide
   * slows down at interesting events.
   */
  get tempo(): number {
    return this.loop?.tempo ?? this.speed;
  }

  play(): void {
    this.playing = true;
  }

  pause(): void {
    this.playing = false;
  }

  /** Pauses, and runs the next event of any kind. */
  step(): void {
    stepForwards(this, "event");
  }

  /** Pauses, and runs up to and including the next event that is not a clock tick. */
  stepOverTicks(): void {
    stepForwards(this, "no_tick");
  }

  /**
   * Seeks backwards or forwards to the moment after the given number of events. Later events are
   * kept.
   */
  goTo(events: number): void {
    this.time.seek({ to: { events } });
  }

  // --- actions and requests ---

  /**
   * Applies an action. Throws a `SimulationError` if the action is refused, and a `NoWorldError` if
   * no world exists or is expected. If the world has not started yet, returns immediately and
   * applies the action once the world has started. A refusal is then shown in the status line
   * instead of being thrown.
   */
  apply(action: Action, by: By = "person"): void {
    if (this.session.attached && this.session.isComing) {
      void this.session.wake();
      const kept = plain(action) as Action;
      this.session.whenThere(() => this.attempt(kept, by)).catch(() => undefined);
      return;
    }
    try {
      this.session.world().call("apply", action);
      this.loop?.resync();
    } catch (error) {
      this.session.recoverFrom(error);
      this.#report(by, { acted: { action } }, { refused: { reason: errorText(error) } });
      throw error;
    }
    this.#report(by, { acted: { action } }, { done: {} });
  }

  /**
   * Applies an action, or shows in the status line why it was refused. Returns true if it was
   * applied. Also sends a `raft-activity` event, and records how to undo a change of settings.
   */
  attempt(action: Action, by: By = "person"): boolean {
    const { run, frame } = this;
    const inverse = run && frame && inverseOf(action, run, frame.view);
    const reason = this.#tryAction(action);
    const done = reason === undefined;
    if (done && inverse) {
      this.set({ undoable: [...this.state.undoable, inverse].slice(-UNDOABLE_MAX) });
    }
    const cameOfIt = done ? { done: {} } : { refused: { reason } };
    this.#report(by, { acted: { action } }, cameOfIt);
    return done;
  }

  /**
   * Applies an action like `attempt`, but sends no `raft-activity` event and records nothing to
   * undo. Used for actions that the page performs itself.
   */
  attemptQuietly(action: Action): boolean {
    return this.#tryAction(action) === undefined;
  }

  /** Returns the reason for a refusal in English, for the host. The status line has the reader's language. */
  #tryAction(action: Action): string | undefined {
    try {
      this.session.world().call("apply", action);
      this.loop?.resync();
      this.say("");
      return undefined;
    } catch (error) {
      this.#explain(error);
      return errorText(error);
    }
  }

  /**
   * Calls `use` with the world, and shows any error in the status line. Returns true on success.
   */
  withWorld(use: (run: RunningWorld) => void): boolean {
    try {
      use(this.session.world());
      return true;
    } catch (error) {
      this.#explain(error);
      return false;
    }
  }

  /** Undoes the user's latest change of a setting. */
  undoSetting(): void {
    const { undoable } = this.state;
    const last = undoable.at(-1);
    if (last && this.attemptQuietly(last)) {
      this.set({ undoable: undoable.slice(0, -1) });
      this.say(words.setting_undone);
    }
  }

  /**
   * Sends a request to the cluster as client 1. A read uses the mode `reads`, or by default the
   * protocol's mode. Rejects with an error that can be shown to the user.
   */
  ask(operation: Operation, reads?: ReadMode, by: By = "person"): Promise<Answer> {
    void this.session.wake();
    this.tour.end();
    // The host may change its objects while the request waits for a world.
    const [what, how] = [plain(operation) as Operation, plain(reads) as ReadMode | undefined];
    const answer = this.session.isComing
      ? this.session.whenThere(() => this.#request(what, how))
      : this.#request(what, how);
    if (by === "person") {
      this.guide?.acted({ asked: { operation } });
    }
    // With this handler a caller may drop the promise without an unhandled rejection.
    answer.then(
      (answer) => this.#report(by, { asked: { operation } }, { answered: { answer } }),
      (error) => {
        this.#report(by, { asked: { operation } }, { unanswered: { reason: errorText(error) } });
      },
    );
    return answer;
  }

  // --- choosing the scenario and the seed ---

  /** The requested scenario or recording. Setting it restarts the cluster. */
  get source(): WorldSource {
    return this.state.source;
  }

  set source(source: WorldSource | null | undefined) {
    this.session.openSoon(source ?? FIRST_SCENARIO, this.session.seed);
  }

  /** The seed in use. Setting it restarts the cluster. */
  get seed(): number | undefined {
    return this.run?.seed ?? this.session.seed;
  }

  set seed(seed: number | null | undefined) {
    this.session.openSoon(this.source, seed ?? undefined);
  }

  /**
   * Opens another scenario or recording, and returns true. If the source is invalid, shows the
   * error, keeps the running world and returns false. If no world can start yet, only remembers the
   * source and returns true.
   */
  open(source: WorldSource, seed?: number, by: By = "person"): boolean {
    if (!this.session.canOpen) {
      this.session.want(source, seed);
      return true;
    }
    const opened = this.session.open(source, seed);
    if (opened) {
      this.#report(by, { opened: { title: this.run?.scenario.title ?? "" } }, { done: {} });
    }
    return opened;
  }

  // --- display ---

  /**
   * Sets up the display for a world that was just created from `source`. A link's own display
   * settings are applied. Any other source that opens in the middle of a run is paused.
   */
  showOpened(source: WorldSource): void {
    if (this.sharing.showAsLinked(source)) {
      return;
    }
    // A file that was saved in the middle of a run opens paused at that moment.
    this.playing = this.playing && this.time.isAtStart;
    if (!this.playing && this.time.isAtStart) {
      this.say(this.#still ? words.paused_for_stillness : words.paused_at_start);
    }
  }

  /** @deprecated Use `filterEvents`. */
  tell(filter: EventFilter | undefined): void {
    this.filterEvents(filter);
  }

  /** @deprecated Use `session.wake`. */
  wake(): Promise<void> {
    return this.session.wake();
  }

  /** @deprecated Use `session.attach`. */
  attach(): void {
    this.session.attach();
  }

  /** @deprecated Use `session.detach`. */
  sleep(): void {
    this.session.detach();
  }

  /** @deprecated Use `session.see`. */
  set visible(visible: boolean) {
    this.session.see(visible);
  }

  /** Requests a new frame, even while paused. */
  redraw(): void {
    this.loop?.redraw();
  }

  /** Makes the parts read their colours again. */
  refreshTheme(): void {
    this.set({ colours: this.state.colours + 1 });
  }

  /** Makes the parts release their canvases, or draw them again. @internal */
  setOffScreen(offScreen: boolean): void {
    this.set({ offScreen });
  }

  /** Selects the subject for the inspector. A closed side panel stays closed. */
  inspect(subject: Subject | undefined): void {
    if (subject && this.state.tab !== "table") {
      this.set({ tab: "inspect" });
    }
    if (!sameSubject(subject, this.state.inspected)) {
      this.set({ inspected: subject, wonder: undefined });
      this.guide?.looked(subject !== undefined);
      this.#sendSelection();
      this.redraw();
    }
  }

  /** Shows why an entry in a replica's log is or is not committed. */
  askWhy(replica: number, index: number): void {
    this.inspect({ kind: "replica", id: replica });
    this.set({ wonder: { replica, index } });
    this.showPanel();
  }

  /**
   * Opens the “Why?” explanation for a subject. For a log entry, it explains why the entry is or is
   * not committed. For a replica, it explains the replica's first uncommitted entry, or its last
   * entry if all are committed. If there is no entry to explain, it falls back to `askWhyNow`.
   */
  askWhyOf(subject: Subject | undefined): void {
    if (subject?.kind === "entry") {
      this.askWhy(subject.replica, subject.index);
      return;
    }
    const view = this.frame?.view;
    // If nothing is selected, choose a leader with an uncommitted entry, unless there is a
    // violation to explain.
    const replica = view?.replicas.find(({ id, role, log, commit_index }) =>
      subject
        ? subject.kind === "replica" && id === subject.id
        : !view.violation && role === "leader" && log.last_index > commit_index,
    );
    const index = replica && this.run?.look((world) => entryThatMatters(world, replica));
    if (replica && index) {
      this.askWhy(replica.id, index);
    } else {
      this.askWhyNow();
    }
  }

  /**
   * Opens the inspector with an explanation of the latest significant event, such as an election, a
   * leader stepping down or a violation.
   */
  askWhyNow(): void {
    this.inspect(undefined);
    this.set({ tab: "inspect", wonder: "moment" });
    this.showPanel();
  }

  /** Selects an event of the trace, or clears the selection. */
  point(happening: number | undefined): void {
    this.set({ happening });
    this.redraw();
  }

  select(replicas: readonly number[]): void {
    this.set({ selected: replicas.toSorted((a, b) => a - b) });
    this.#sendSelection();
  }

  /** Turns partition mode on or off. In that mode, a click on a replica selects it. */
  split(splitting: boolean): void {
    this.set({ splitting, opened: undefined });
    this.select([]);
  }

  /** Selects a replica, or takes it out of the selection. */
  toggle(replica: number): void {
    const { selected } = this.state;
    const rest = selected.filter((other) => other !== replica);
    this.select(rest.length < selected.length ? rest : [...selected, replica]);
  }

  /**
   * Inspects an item on the stage and opens its action menu. Pauses if the item is a message, so
   * that the message stays in flight.
   */
  openMenu(subject: Subject): void {
    this.inspect(subject);
    if (subject.kind === "message" && this.playing) {
      this.pause();
      this.say(words.message_stays);
    }
    this.set({ opened: subject });
  }

  closeMenu(): void {
    this.set({ opened: undefined });
  }

  /** The laboratory's instruments, if the element has the attribute `instruments`. */
  get instruments(): Instruments | undefined {
    return this.state.instruments;
  }

  /** Sets the instruments. Removing them also closes any tab or view that shows an instrument. */
  set instruments(instruments: Instruments | undefined) {
    const { tab, sight } = this.state;
    this.set({
      instruments,
      tab: !instruments && isInstrument(tab) ? "story" : tab,
      sight: !instruments && isInstrument(sight) ? "ring" : sight,
    });
    this.redraw();
  }

  /** True unless the name is an instrument's tab or view and this element has no instruments. */
  offers(name: string): boolean {
    return this.instruments !== undefined || !isInstrument(name);
  }

  /** Opens the side panel, unless it is open. @internal */
  showPanel(panel: "opened" | "docked" = "opened"): void {
    if (this.state.panel === "closed") {
      this.set({ panel });
    }
  }

  /** @internal */
  closePanel(): void {
    this.set({ panel: "closed" });
  }

  /** Opens the side panel at a tab. */
  showTab(tab: Tab): void {
    this.selectTab(tab);
    this.showPanel();
  }

  /** Selects a tab. A closed side panel stays closed. @internal */
  selectTab(tab: Tab): void {
    // Close the action menu, because the user's attention has moved to the tab.
    this.set({ tab, opened: undefined });
  }

  /**
   * Sets the filter of the event list, which then shows all matching events. With `undefined`, the
   * list shows only the important events.
   */
  filterEvents(eventFilter: EventFilter | undefined): void {
    this.set({ eventFilter });
    this.redraw();
  }

  /** Switches the stage to another view. */
  showAs(sight: StageMode): void {
    this.set({ sight });
    this.redraw();
  }

  /** @internal */
  showAliases(aliases: readonly string[]): void {
    this.set({ aliases });
    this.refreshTheme();
  }

  showHelp(topic: State["helpShown"] = "keys"): void {
    this.set({ helpShown: topic });
  }

  override fail(failure: WordedFailure, harm?: WordedFailure["message"]): void {
    // A listener may close the world that the message describes.
    const message = englishMessage(failure);
    super.fail(failure, harm);
    if (failure.code === "stopped") {
      this.#report("person", { watched: {} }, { stopped: { message } });
    }
  }

  async #request(operation: Operation, reads: ReadMode | undefined): Promise<Answer> {
    try {
      const run = this.session.world();
      // ANCHOR: request
      const sequence = run.call("request", operation, PERSON, reads);
      this.loop?.resync();
      return run.answerTo(sequence);
      // ANCHOR_END: request
    } catch (error) {
      this.session.recoverFrom(error);
      throw error;
    }
  }

  /**
   * Reports why an operation failed, in the status line and as a `raft-error` event. The event is
   * omitted if the only problem is that no world exists. A core failure starts a recovery instead,
   * which has its own message.
   */
  #explain(error: unknown): void {
    if (error instanceof CoreError) {
      this.session.recover();
      return;
    }
    this.say(shownError(error));
    if (this.run || !(error instanceof NoWorldError)) {
      this.send("raft-error", failureOf(error));
    }
  }

  /**
   * Reports an activity to the host. If it is an action that the user applied successfully, also
   * notifies the guide. Call this last, because a host's listener may change anything.
   */
  #report(by: By, did: Did, cameOfIt: CameOfIt): void {
    if (by === "person" && "acted" in did && "done" in cameOfIt) {
      this.guide?.acted(did);
    }
    this.send("raft-activity", activityIn(this.run, { by, did, cameOfIt }));
  }

  #sendSelection(): void {
    const { inspected, selected } = this.state;
    this.send("raft-select", { inspected, selected });
  }
}
