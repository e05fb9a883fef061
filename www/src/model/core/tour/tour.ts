/**
 * Decides whether time waits for the narrator, and publishes the narrator's line. There is one rule: below 1×, time
 * waits for the visible sentence while the switch is on, unless the reader has skipped. A tour changes only the pace
 * and what the stage stresses, so the run is the same with and without it.
 */
import type { Notice } from "../../../../pkg/raftarium.js";
import type { By } from "../activity.js";
import type { Uses } from "../modules.js";
import type { Flow } from "../pace.js";
import { isSlowMotion } from "../speed.js";
import type { State } from "../state.js";
import { captionsAt } from "../time/narration.js";
import type { RunningWorld } from "../world/running-world.js";
import { lineOf } from "./line.js";
import { LiveTour } from "./live.js";
import { Topics } from "./notes.js";
import type { Pacer } from "./pacer.js";
import { Replay } from "./replay.js";
import { SentenceStep } from "./sentence-step.js";
import { Voice } from "./voice.js";

type TourState = "unattended" | "explaining" | "skipped" | "moved" | "replaying";

/** The reader causes `play`, `act` and `replay`. A script's action counts as `skip`. A seek or a new run is a `move`. */
type TourEvent = "play" | "act" | "skip" | "move" | "replay" | "replayed";

/** An event that a state does not list leaves that state unchanged. */
const TRANSITIONS: Record<TourState, Partial<Record<TourEvent, TourState>>> = {
  // An embedded cluster begins here. It keeps its host's timing, and is silent.
  unattended: { play: "explaining", act: "explaining", replay: "replaying" },
  explaining: { skip: "skipped", replay: "replaying" },
  skipped: { act: "explaining", move: "moved", replay: "replaying" },
  // A script may have made the move, so only the reader's “Play” brings the waits back.
  moved: { play: "explaining", act: "explaining", skip: "skipped", replay: "replaying" },
  replaying: { replayed: "explaining", act: "explaining", skip: "skipped" },
};

/** The room that an element has for the line. */
export interface TourRoom {
  /** A line that is not reserved moves the host's page, so it appears only for the reader's own actions. */
  readonly line: "reserved" | "on_demand" | "none";
  readonly isNarrow: boolean;
  /** True if no other part shows the scenario's title. */
  readonly needsTitle?: boolean;
  /** True if the headline takes the place of the line whenever there is nothing to tell. */
  readonly yieldsToHeadline?: boolean;
  /** True for a figure, which rests after its last caption and action. */
  readonly ends?: boolean;
}

type Needs = Uses<"store" | "live" | "status" | "display" | "pace" | "actions">;

export class Tour {
  /** The room is undefined in a lesson, whose guide does the explaining. */
  room: TourRoom | undefined;
  readonly voice: Voice;
  readonly #uses: Needs;
  readonly #topics = new Topics();
  #state: TourState = "unattended";
  #live: LiveTour | undefined;
  #replay: { replay: Replay; flow: Flow } | undefined;
  /** True once the figure has rested. It then goes on for good, until a seek or a new run. */
  #hasRested = false;

  constructor(uses: Needs) {
    this.#uses = uses;
    this.voice = new Voice(uses);
    uses.store.observe({
      stateChanged: (before, after) => this.#stateChanged(before, after),
      drawFrame: (_frame, notices) => this.#drawn(notices),
      moved: () => this.#moved(),
    });
  }

  /** The pacer of the tour or of its replay, until nothing is left to explain. */
  get pacer(): Pacer | undefined {
    return this.#replay?.replay.pacer ?? (this.#live?.isDormant ? undefined : this.#live?.pacer);
  }

  /** The switch “Slow down and explain each step”. From 1× it has no effect, and so reads as off. */
  get isOn(): boolean {
    const { platform, state } = this.#uses.store;
    return Boolean(platform.wantsTours?.()) && !state.hasHostSpeed && isSlowMotion(state.speed);
  }

  /** True if “Step forward” and “Step back” move by sentences, and not by events. */
  get stepsBySentence(): boolean {
    return this.room?.line === "reserved" && this.isOn;
  }

  /** True while the tour hurries too fast for single messages to be seen. */
  get isFast(): boolean {
    return this.#live?.isFast ?? false;
  }

  /** Plays the next sentence, and pauses at its end. Returns false if there is nothing to wait for. */
  step(run: RunningWorld): boolean {
    const { store, live, status, pace } = this.#uses;
    const { statusLine, harm } = store.state;
    // As at “Play”, a run that can go on leaves its halt, whose message covers the line.
    if (harm && !live.frame?.view.violation) {
      store.closeFailure();
    }
    const isRushed = pace.isStepping;
    // A reader who watches a paused picture, or who presses again, has had the sentence that is on screen.
    const isCovered = statusLine !== undefined && statusLine.kind !== "moment";
    const had = (isRushed || !pace.playing) && !isCovered ? this.#live?.pacer.begun : undefined;
    this.on("act");
    this.#applyRule(true);
    live.loop?.drawNow();
    const tour = this.#live;
    if (!tour || run !== live.run || live.frame?.view.violation) {
      return false;
    }
    if (!tour.awaitsNews && run.nextActionUs === Infinity) {
      return false;
    }
    const finishes = tour.pacer.isReading && tour.pacer.begun !== had;
    status.clear();
    pace.step(new SentenceStep(this.#uses, run, tour, { finishes, isRushed }));
    return true;
  }

  /** Takes note of the reader's choice with the switch, which overrides a host's speed. */
  switched(): void {
    this.#uses.store.set({ hasHostSpeed: false });
    this.on("act");
  }

  on(event: TourEvent): void {
    const next = TRANSITIONS[this.#state][event];
    const lacksLine = next && event === "play" && this.room?.line !== "reserved";
    this.#state = lacksLine ? "skipped" : (next ?? this.#state);
    if (this.#replay && this.#state !== "replaying") {
      this.#uses.pace.remove(this.#replay.flow);
    }
    this.#applyRule();
  }

  /** Drops the sentences of the old language. A cluster that is off screen gets no frame that would replace them. */
  reword(): void {
    this.voice.clear();
    this.#publish();
  }

  /** Takes note of a new run. One that a script has opened keeps its timing until the reader plays or acts. */
  opened(by: By): void {
    this.on(by === "person" && this.room?.line !== "on_demand" ? "act" : "skip");
    this.on("move");
  }

  /** Takes note of an action or a request that has been applied. */
  acted(by: By): void {
    const { store, live } = this.#uses;
    // An action after going back in time abandons the future, and so its sentences.
    const events = live.frame?.view.events ?? 0;
    const told = store.state.told?.filter((it) => it.events <= events);
    store.set({ told, hasUnseenStart: false });
    if (by === "person") {
      // The next frame must find the action in the recording, because it may end the captions.
      live.run?.checkpoint();
    }
    this.on(by === "person" ? "act" : "skip");
    this.#endRest();
    this.#applyRule(true);
  }

  /** Shows the user's latest answered request again. The cluster stands still meanwhile. */
  startReplay(): void {
    const { store, status, pace, actions } = this.#uses;
    const { ending } = store.state;
    this.on("replayed");
    actions.withWorld((run) => {
      if (ending && "answered" in ending.what) {
        const replay = new Replay(run, ending.at_us, ending.what.answered);
        this.#replay = { replay, flow: this.#replayFlow(replay) };
        this.on("replay");
        pace.add(this.#replay.flow);
        status.clear();
        pace.play();
      }
    });
  }

  /** Begins or ends the live tour. A paused run has nothing to explain, unless the reader has just acted. */
  #applyRule(hasNews = this.#uses.pace.playing): void {
    const { store, live, pace } = this.#uses;
    const { failure, seeking } = store.state;
    // The message about a failure covers the line.
    const isVisible = this.room !== undefined && this.room.line !== "none" && !failure;
    const waits = this.#state === "explaining" && this.isOn && isVisible;
    if (this.#live && !waits) {
      pace.remove(this.#live);
    } else if (!this.#live && waits && hasNews && live.run && !seeking) {
      this.#live = new LiveTour(this.#uses, live.run, this.#topics, {
        room: () => this.room,
        changed: () => this.#publish(),
        ended: () => {
          this.#live = undefined;
          pace.endStep();
          this.#publish();
        },
      });
      pace.add(this.#live);
    }
  }

  #publish(): void {
    const { store } = this.#uses;
    const line = lineOf(store.state, this.room, this.#live, this.#replay?.replay);
    if (line?.text !== store.state.line?.text || line?.kind !== store.state.line?.kind) {
      store.set({ line });
    }
  }

  #drawn(notices: readonly Notice[]): void {
    if (this.room && this.#state !== "unattended") {
      this.voice.follow(notices);
    }
    if (this.room?.line === "on_demand" && this.#live?.isDormant) {
      this.on("skip");
    }
    this.#applyRule();
    if (this.#isAtEnd) {
      this.#hasRested = true;
      this.#uses.pace.rest();
    }
  }

  get #isAtEnd(): boolean {
    const { store, live, pace } = this.#uses;
    const { run } = live;
    // A promise of an answer would hang while the run rests.
    if (!this.room?.ends || this.#hasRested || !pace.playing || !run || run.waiting > 0) {
      return false;
    }
    const plot = [captionsAt(store.state, 0), run.scenario.actions, run.openedActions];
    return plot.some((steps) => steps.length > 0) && Boolean(this.#live?.isFinished);
  }

  #endRest(): void {
    const { store, pace } = this.#uses;
    if (store.state.isResting) {
      pace.play();
    }
  }

  #moved(): void {
    this.#hasRested = Boolean(this.#uses.store.state.isResting);
    this.#topics.forgetFrom(this.#uses.live.run?.look((world) => world.events) ?? 0);
    this.voice.clear();
    this.on("move");
  }

  #replayFlow(replay: Replay): Flow {
    const { store, display, pace } = this.#uses;
    const wasPaused = !pace.playing;
    const wasResting = store.state.isResting;
    return {
      after: (_us, elapsedMs) => {
        replay.advance(elapsedMs);
        if (replay.frame) {
          display.showReplay(replay.run, replay.frame);
        }
        return undefined;
      },
      get isWaiting() {
        return replay.pacer.isWaiting;
      },
      observe: () => (replay.isOver ? this.on("replayed") : this.#publish()),
      changed: () => this.on("replayed"),
      ended: () => {
        this.#replay = undefined;
        display.endReplay();
        replay.free();
        if (wasResting && pace.playing) {
          pace.rest();
        } else if (wasPaused) {
          pace.pause();
        }
        this.on("replayed");
      },
    };
  }

  #stateChanged(before: State, after: State): void {
    const { store, status } = this.#uses;
    const changes = (...names: (keyof State)[]) => names.some((it) => before[it] !== after[it]);
    // The sentences belong to one branch. An action that starts a branch keeps those of its past.
    const branch = after.branches?.shown;
    const isElsewhere =
      branch !== before.branches?.shown &&
      before.branches?.branches.some(({ id }) => id === branch);
    if (after.told && isElsewhere) {
      store.set({ told: undefined });
    }
    if (changes("run") && after.run) {
      const { keptEvents } = after.run;
      after.run.scripted = () => {
        this.on("skip");
        this.#endRest();
      };
      // A figure that returns to the screen gets a new run, and still rests.
      this.#hasRested = Boolean(after.isResting);
      this.#topics.forgetFrom(keptEvents);
      store.set({
        told: keptEvents > 0 ? after.told?.filter((it) => it.events <= keptEvents) : undefined,
      });
    } else if (changes("run")) {
      this.voice.clear();
      this.on("move");
    }
    // A message takes the line, and with it the button “Skip”. A menu acts on the present.
    const isCovered = after.playing && after.statusLine && changes("statusLine");
    if (this.#replay && (isCovered || after.opened || changes("speed", "stageMode", "failure"))) {
      this.on("replayed");
    } else if (this.pacer && after.playing && !before.playing) {
      status.clear();
    }
    if (changes("speed", "hasHostSpeed", "failure")) {
      this.#applyRule();
    }
    if (changes("shown")) {
      this.#publish();
    }
  }
}
