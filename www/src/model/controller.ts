/**
 * The controller offers every operation that a user or a host page can perform on an element. It
 * connects the modules of this folder, and forwards to them, where the operations are documented.
 * The element's parts render the state and call the controller, and do not know each other.
 */

import words from "../../../src/text/en/status.json" with { type: "json" };
import type { Action, Answer, Operation, ReadMode } from "../../pkg/raftarium.js";
import { runSummary } from "../base/text/run-summary.js";
import { isLink } from "../base/wasm/load.js";
import { closeAtNextAction } from "./input/file-error.js";
import { LogScroller } from "./input/log-window.js";
import { Requests } from "./input/requests.js";
import { Selection } from "./input/selection.js";
import { Steps } from "./input/steps.js";
import { undoLastPress } from "./input/undo.js";
import { Narrator } from "./narrator/narrator.js";
import { Actions } from "./run/actions.js";
import { Calls } from "./run/calls.js";
import type { FrameLoop } from "./run/frame-loop.js";
import type { Host } from "./run/host.js";
import type { GuideListener, Live } from "./run/live.js";
import { Pace } from "./run/pace.js";
import { Session } from "./run/session.js";
import { Display } from "./run/shown.js";
import { WantedRun } from "./run/wanted-run.js";
import type { By } from "./state/activity.js";
import type { Opening } from "./state/opening.js";
import {
  type EventFilter,
  FIRST_SCENARIO,
  type Instruments,
  isInstrument,
  offers,
  type StageMode,
  type State,
  stateAtFirst,
} from "./state/state.js";
import { StatusLine } from "./state/status.js";
import { englishMessage, Store, type WordedFailure } from "./state/store.js";
import { announceNewBranches } from "./time/new-branch.js";
import { Poster } from "./time/poster.js";
import { Sharing } from "./time/sharing.js";
import { TimeTravel } from "./time/travel.js";
import type { Frame, Shown } from "./world/frame.js";
import type { Platform } from "./world/platform.js";
import type { RunningWorld, WorldSource } from "./world/running-world.js";
import { FIRST_SPEED } from "./world/speed.js";

/** The controller of one element. None of its own methods throws. */
export class Controller extends Store {
  readonly session: Session;
  readonly wanted: WantedRun;
  /** @internal */
  readonly host: Host;
  /** Navigates between moments and branches. */
  readonly time: TimeTravel;
  readonly sharing: Sharing;
  readonly logs: LogScroller;
  readonly selection: Selection;
  /** Sends a request. It is `Requests.ask` itself, which keeps the path to Rust short. */
  readonly ask: (operation: Operation, reads?: ReadMode, by?: By) => Promise<Answer>;
  /** The guide that leads through the lesson. `features/guide/controller.ts` adds it to a cluster that shows a lesson. */
  guide: GuideListener | undefined;
  /** @internal */
  readonly pace: Pace;
  /** @internal */
  readonly steps: Steps;
  /** @internal */
  readonly narrator: Narrator;
  /** @internal */
  readonly requests: Requests;
  /** @internal */
  readonly poster: Poster;
  /** @internal */
  readonly actions: Actions;
  /** @internal */
  readonly status: StatusLine;
  readonly #live: Live = { run: undefined, loop: undefined, frame: undefined };
  readonly #display: Display;

  constructor(target: EventTarget, platform: Platform, host: Host) {
    super(target, platform, stateAtFirst(!platform.prefersStillness(), FIRST_SPEED));
    const store = this as Store;
    const live = this.#live;
    const guide = () => this.guide;
    const status = new StatusLine(store);
    const display = new Display({ store, live });
    const pace = new Pace({ store, live, guide });
    const calls = new Calls();
    const session = new Session(
      { store, live, guide, status, display, pace, calls },
      () => this.wanted,
    );
    const wanted = new WantedRun({ store, live, host, calls, session }, this.#tried.bind(this));
    const watchPress = () => this.steps.watchPress();
    const actions = new Actions({ store, live, guide, status, session, wanted }, watchPress);
    const time = new TimeTravel({ store, live, pace, actions });
    const narrator = new Narrator({ store, live, status, display, pace, actions, time });
    const poster = new Poster({ store, host, live, display, time });
    this.status = status;
    this.#display = display;
    this.pace = pace;
    this.host = host;
    this.session = session;
    this.wanted = wanted;
    this.actions = actions;
    this.time = time;
    this.narrator = narrator;
    this.poster = poster;
    this.steps = new Steps({ store, live, status, pace, actions, time, narrator });
    this.requests = new Requests({ store, live, status, session, wanted, actions });
    this.ask = this.requests.ask.bind(this.requests);
    this.selection = new Selection({ store, live, guide, status, display, pace, poster });
    this.sharing = new Sharing({ store, host, live, status, pace, time }, () =>
      this.selection.showPanel("docked"),
    );
    this.logs = new LogScroller({ store, live });
    announceNewBranches({ store, status });
  }

  /** The run and the frame on the canvas, which may be those of a replay or a poster. @internal */
  get shown(): Shown {
    return this.#display.shown;
  }

  /** The live run, on which all operations act. */
  get run(): RunningWorld | undefined {
    return this.#live.run;
  }

  get loop(): FrameLoop | undefined {
    return this.#live.loop;
  }

  /** The live run's state in the last frame. The panels update less often, so `state.frame` may be older. */
  get frame(): Frame | undefined {
    return this.#live.frame;
  }

  /** The stressed button. On our own site it is “Put” until the user's first request. A run by hand has none. @internal */
  get stressed(): "put" | "play" | undefined {
    const usual = this.state.fillsWindow && !this.state.hasRequested ? "put" : "play";
    return this.run?.scenario.by_hand ? undefined : usual;
  }

  /** True if the panel of a run by hand stands beside the row with the time, which then has less room. */
  get hasPanelBeside(): boolean {
    return Boolean(this.run?.scenario.by_hand);
  }

  // --- time ---

  get playing(): boolean {
    return this.pace.playing;
  }

  set playing(playing: boolean) {
    this.pace.playing = playing;
  }

  get speed(): number {
    return this.pace.speed;
  }

  /** Sets the host's speed, which turns the narrator off. The user's own controls set the pace's speed directly. */
  set speed(speed: number | null | undefined) {
    this.pace.speed = speed ?? undefined;
    if ((speed ?? 1) > 0) {
      this.set({ isNarratorOff: Boolean(speed) });
    }
  }

  play(): void {
    this.playing = true;
  }

  pause(): void {
    this.playing = false;
  }

  /**
   * Seeks backwards or forwards to the moment after the given number of events. Later events are
   * kept.
   */
  goTo(events: number): void {
    this.time.seek({ to: { events } });
  }

  // --- actions and requests ---

  attempt(action: Action, by: By = "person"): boolean {
    return this.actions.attempt(action, by);
  }

  /** Applies the actions of one press of the user, until one is refused. Returns true if none is. @internal */
  press(...actions: Action[]): boolean {
    return this.actions.press(() => actions.every((action) => this.attempt(action))) ?? false;
  }

  /** Returns to just before the last press, paused, on a branch without it. @internal */
  undo(): void {
    const { status, actions, time, narrator } = this;
    const uses = { store: this, live: this.#live, status, actions, time, narrator };
    undoLastPress(uses, this.state.revisedActions ?? []);
  }

  // --- choosing the scenario and the seed ---

  /** The requested scenario or recording. Setting it restarts the cluster. */
  get source(): WorldSource {
    return this.state.source;
  }

  set source(source: WorldSource | null | undefined) {
    this.poster.renew();
    this.wanted.request({ source: source ?? FIRST_SCENARIO }, this.wanted.seed);
  }

  /** The seed in use. Setting it restarts the cluster. */
  get seed(): number | undefined {
    return this.run?.seed ?? this.wanted.seed;
  }

  set seed(seed: number | null | undefined) {
    this.set({ hostSeed: seed ?? undefined });
    this.wanted.requestSeed(seed ?? undefined);
  }

  /**
   * Opens another scenario or recording, and returns true. If the source is invalid, shows the
   * error, keeps the running world and returns false. If no world can start yet, only remembers the
   * source and returns true.
   */
  open(source: WorldSource, seed?: number, by: By = "person"): boolean {
    return this.#open({ source }, seed, by);
  }

  /** Opens the source in a file like `open`. An error names the file. @internal */
  openFile(file: string, source: WorldSource, by: By = "person"): boolean {
    return this.#open({ source, file }, undefined, by);
  }

  /** Starts again with another seed. The actions of a recording fit only its own seed, so they are left behind. @internal */
  openWithSeed(seed: number): void {
    const { run, source, wanted } = this;
    const isRecording = wanted.errorIn(source, seed) && !wanted.errorIn(source, undefined);
    this.open(run && isRecording ? run.scenario : source, seed);
  }

  #open(opening: Opening, seed: number | undefined, by: By): boolean {
    this.poster.end();
    if (by === "host") {
      this.set({ hostSeed: seed });
    }
    if (this.session.canOpen) {
      return this.wanted.open(opening, seed, by);
    }
    this.wanted.request(opening, seed);
    return true;
  }

  #tried({ source, file }: Opening, by: By | undefined, isOpen: boolean): void {
    const chooser = by && (this.state.fillsWindow ? "person" : by);
    if (isOpen) {
      this.#showOpened(source);
      const remark = this.state.opening?.remark?.();
      if (remark) {
        this.status.show(remark);
      }
    } else if (chooser === "person" && file !== undefined) {
      closeAtNextAction(this);
    }
    if (isOpen && by && chooser) {
      this.narrator.opened(chooser);
      this.actions.report(by, { opened: { title: this.run?.scenario.title ?? "" } }, { done: {} });
    }
  }

  // --- display ---

  /** Draws a waiting message of a run by hand, because its row in the list has the focus or the pointer. @internal */
  pointAtMessage(pointedMessage: number | undefined): void {
    if (pointedMessage !== this.state.pointedMessage) {
      this.set({ pointedMessage });
      this.redraw();
    }
  }

  /** Puts a sentence into the status line. */
  say(text: string): void {
    this.status.show(text, "message");
  }

  /**
   * Sets up the display for a world that was just created from `source`. A link's own display
   * settings are applied. Any other source that opens in the middle of a run is paused.
   */
  #showOpened(source: WorldSource): void {
    const actions = this.run?.openedActions ?? [];
    const hasActed = actions.some(({ by_test }) => !by_test);
    const isShared =
      this.state.fillsWindow && hasActed && typeof source === "string" && isLink(source);
    this.set({
      hasUnseenStart: actions.length > 0 && !this.time.isAtStart,
      sharedRun: isShared ? { link: source, actions } : undefined,
    });
    if (isShared && this.run) {
      this.status.show(runSummary(actions, this.run) ?? "", "summary");
    }
    const isLinked = this.sharing.showAsLinked(source);
    if (!this.state.seeking && this.run?.enter(this.run.timekeeping.awaitsMove)) {
      // There is no move to replay. The next scenario plays, if this one would have.
      this.pace.continueAs({ kind: "halted" });
      return;
    }
    if (isLinked) {
      return;
    }
    // A file that was saved in the middle of a run opens paused at that moment, unless a script awaits an answer.
    if (this.pace.willPlay && (this.time.isAtStart || this.session.awaited)) {
      return;
    }
    this.pause();
    if (this.time.isAtStart) {
      this.status.show(
        this.pace.isStill ? words.paused_for_stillness : words.paused_at_start,
        "start",
      );
    }
  }

  /** Requests a new frame, even while paused. */
  redraw(): void {
    this.loop?.redraw();
  }

  /** Makes the parts read their colours again. */
  refreshTheme(): void {
    this.set({ colours: this.state.colours + 1 });
  }

  /** The laboratory's instruments, if the element has the attribute `instruments`. */
  get instruments(): Instruments | undefined {
    return this.state.instruments;
  }

  /** Sets the instruments. Removing them also closes any tab or view that shows an instrument. */
  set instruments(instruments: Instruments | undefined) {
    const { tab, stageMode } = this.state;
    this.set({
      instruments,
      tab: !instruments && isInstrument(tab) ? "story" : tab,
      stageMode: !instruments && isInstrument(stageMode) ? "ring" : stageMode,
    });
    this.redraw();
  }

  offers(name: string): boolean {
    return offers(this.state, name);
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
  showAs(stageMode: StageMode): void {
    this.set({ stageMode });
    this.redraw();
  }

  showHelp(topic: State["helpShown"] = "keys"): void {
    this.set({ helpShown: topic });
  }

  override fail(failure: WordedFailure, harm?: WordedFailure["message"]): void {
    // A listener may close the world that the message describes.
    const message = englishMessage(failure);
    super.fail(failure, harm);
    if (failure.code === "stopped") {
      this.actions.report("person", { watched: {} }, { stopped: { message } });
    }
  }
}
