/**
 * Decides whether time waits for the narrator, and publishes the narrator's line. Below 1× and with the switch on, time
 * waits for the visible sentence in the state `explaining`; `TRANSITIONS` lists the ways into and out of that state.
 * The narrator changes only the pace and what the stage stresses, so the run is the same with and without it.
 */

import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Notice } from "../../../pkg/raftarium.js";
import { type Flow, type Mode, unheld } from "../run/pace.js";
import { stateAt } from "../run/shown.js";
import type { By } from "../state/activity.js";
import { captionsAt } from "../state/captions.js";
import type { State } from "../state/state.js";
import type { Uses } from "../time/modules.js";
import { clientInForm } from "../world/details.js";
import type { RunningWorld, When } from "../world/running-world.js";
import { isSlowMotion } from "../world/speed.js";
import { NarratorFlow } from "./flow.js";
import { type Line, lineOf, lineOfMoves } from "./line.js";
import { MovesFlow } from "./moves-flow.js";
import { Topics } from "./notes.js";
import { captionGoal, figureEndUs, hasSettled } from "./plot.js";
import { Replay } from "./replay.js";
import { Review } from "./review.js";
import type { NarratorRoom } from "./room.js";
import type { SentenceQueue } from "./sentence-queue.js";
import { SentenceStep } from "./sentence-step.js";
import { Skipping } from "./skipping.js";
import { type Slide, type Told, toldUntil, withMoves } from "./told.js";
import { Voice } from "./voice.js";

declare module "../state/state.js" {
  interface State {
    /** The narrator's line. @internal */
    readonly line?: Line | undefined;
    /** The facts that the narrator has shown on this branch, oldest first. @internal */
    readonly told?: readonly Told[] | undefined;
    /** The room for the narrator's line, or `undefined` in a lesson, whose guide does the explaining. @internal */
    readonly room?: NarratorRoom | undefined;
  }
}

type NarratorState = "unattended" | "explaining" | "skipped" | "scripted" | "moved" | "replaying";

/** The reader causes `play`, `act`, `skip` and `replay`. A script's action is `script`. A seek or a new run is a `move`. */
type NarratorEvent = "play" | "act" | "skip" | "script" | "move" | "replay" | "replayed";

/** An event that a state does not list leaves that state unchanged. */
const TRANSITIONS: Record<NarratorState, Partial<Record<NarratorEvent, NarratorState>>> = {
  // An embedded cluster begins here. It keeps its host's timing, and is silent.
  unattended: { play: "explaining", act: "explaining", replay: "replaying" },
  explaining: { skip: "skipped", script: "scripted", replay: "replaying" },
  // Time does not wait, but it still hurries, and a figure still ends.
  skipped: { act: "explaining", script: "scripted", move: "moved", replay: "replaying" },
  scripted: { act: "explaining", move: "moved", replay: "replaying" },
  // A script may have made the move, so only the reader's “Play” brings the waits back.
  moved: {
    play: "explaining",
    act: "explaining",
    skip: "skipped",
    script: "scripted",
    replay: "replaying",
  },
  replaying: { replayed: "explaining", act: "explaining", skip: "skipped", script: "scripted" },
};

type Needs = Uses<"store" | "live" | "status" | "display" | "pace" | "actions" | "time">;

export class Narrator {
  readonly voice: Voice;
  readonly #uses: Needs;
  readonly #topics = new Topics();
  #state: NarratorState = "unattended";
  #flow: NarratorFlow | undefined;
  #skipping: Skipping | undefined;
  /** The only flow of a run by hand, whose line depends on the shown moment alone. */
  #moves: MovesFlow | undefined;
  #review: Review | undefined;
  /** The moment that the run had reached before the latest action. */
  #seen: When = { events: 0, at_us: 0 };
  #replay: { replay: Replay; flow: Flow } | undefined;
  /** True once the figure has ended. It then goes on for good, until a seek or a new run. */
  #hasEndedBefore = false;

  constructor(uses: Needs) {
    this.#uses = uses;
    this.voice = new Voice(uses);
    uses.store.observe({
      stateChanged: (before, after) => this.#stateChanged(before, after),
      drawFrame: (_frame, notices) => this.#drawn(notices),
      moved: () => this.#moved(),
      acted: (_action, by) => this.#acted(by),
    });
  }

  get room(): NarratorRoom | undefined {
    return this.#uses.store.state.room;
  }

  /** The sentences of the live run or of its replay, until nothing is left to explain. */
  get queue(): SentenceQueue | undefined {
    return this.#replay?.replay.queue ?? (this.#flow?.isDormant ? undefined : this.#flow?.queue);
  }

  /** The sentence that “Step back” or “Step forward” has brought back. */
  get slide(): Slide | undefined {
    return this.#review?.slide;
  }

  /** The switch “Narrate, and slow down”. From 1× it has no effect, and so reads as off. */
  get isOn(): boolean {
    const { platform, state } = this.#uses.store;
    return Boolean(platform.wantsTours?.()) && !state.isNarratorOff && isSlowMotion(state.speed);
  }

  /** True if “Step forward” and “Step back” move by sentences, and not by events. */
  get stepsBySentence(): boolean {
    return this.room?.line === "reserved" && this.isOn && !this.#isByHand;
  }

  /** True if the line describes each move of a run by hand, so that no status needs to. */
  get tellsMoves(): boolean {
    return this.room?.line === "reserved" && this.#isByHand;
  }

  get #isByHand(): boolean {
    return this.#uses.live.run?.timekeeping.by === "moves";
  }

  /** True while time hurries too fast for single messages to be seen. */
  get isFast(): boolean {
    return (this.#flow ?? this.#skipping)?.hurry.isFast ?? false;
  }

  /** Plays the next sentence and pauses at its end, or returns to one. Returns false if the narrator cannot speak. */
  step(run: RunningWorld): boolean {
    const { store, live, status, pace } = this.#uses;
    const { statusLine, harm, hasEnded } = store.state;
    if (hasEnded) {
      status.show(words.at_the_end, "moment");
      return true;
    }
    const review = this.#review?.isShownIn(run) ? this.#review : undefined;
    if (review && this.#walk(review, () => review.forward())) {
      return true;
    }
    // As at “Play”, a run that can go on leaves its halt, whose message covers the line.
    if (harm && !live.frame?.view.violation) {
      store.closeFailure();
    }
    const isRushed = pace.step !== undefined;
    // A reader who watches a paused picture, or who presses again, has had the sentence that is on screen.
    const isCovered = statusLine !== undefined && statusLine.kind !== "moment";
    const hasRead = (isRushed || !pace.playing) && !isCovered;
    const currentFlow = this.#flow ?? review?.resume();
    const lastReadSentence = hasRead ? currentFlow?.queue.begun : undefined;
    this.on("act");
    this.#applyRule(true);
    live.loop?.drawNow();
    const flow = this.#flow;
    if (!flow || run !== live.run || live.frame?.view.violation) {
      return false;
    }
    const finishesShownSentence = flow.queue.isReading && flow.queue.begun !== lastReadSentence;
    const endUs = this.#hasEndedBefore ? Infinity : this.#figureEndUs;
    const step = new SentenceStep(this.#uses, run, flow, {
      finishesShownSentence,
      isRushed,
      figureEndUs: endUs,
    });
    status.clear();
    pace.enter({ kind: "step", step });
    // A note may follow the sentence that has just been read, so the flow must look before any time passes.
    live.loop?.drawNow();
    return true;
  }

  /** Brings back the previous sentence, with its picture. */
  stepBack(run: RunningWorld): void {
    // The sentence of a replay is not one of the run's.
    this.on("replayed");
    const shown = this.#review?.isShownIn(run) ? this.#review : undefined;
    const review = shown ?? new Review(this.#uses, run, this.#flow, this.#topics);
    this.#walk(review, () => review.back());
  }

  /** Lets a review move the run. It is kept only afterwards, because any seek ends the present review. */
  #walk<T>(review: Review, move: () => T): T {
    const { live, pace } = this.#uses;
    this.#review = undefined;
    const result = move();
    pace.stepped();
    if (review.isShownIn(live.run)) {
      this.#review = review;
      this.on("act");
      this.#publish();
    }
    return result;
  }

  /** Takes note of the reader's choice with the switch, which overrides `isNarratorOff`. */
  switched(): void {
    this.#uses.store.set({ isNarratorOff: false });
    this.on("act");
  }

  on(event: NarratorEvent): void {
    const next = TRANSITIONS[this.#state][event];
    const lacksLine = next && event === "play" && this.room?.line !== "reserved";
    this.#state = lacksLine ? "scripted" : (next ?? this.#state);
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
    this.on(by === "person" && this.room?.line !== "on_demand" ? "act" : "script");
    this.on("move");
  }

  /** Takes note of an action or a request that has been applied. */
  #acted(by: By): void {
    const { store, live } = this.#uses;
    store.set({ hasUnseenStart: false });
    if (by === "person") {
      // The next frame must find the action in the recording, because it may end the captions.
      live.run?.checkpoint();
    }
    this.#branch(by === "person" ? "act" : "script");
    this.#applyRule(true);
  }

  /** Drops the sentences after a moment, because “Undo” returns to it. */
  forgetAfter(moment: When): void {
    const { store } = this.#uses;
    store.set({ told: toldUntil(store.state.told, { ...moment, at_us: Infinity }) });
  }

  /** Shows the user's latest answered request again. The cluster stands still meanwhile. */
  startReplay(): void {
    const { store, status, pace, actions } = this.#uses;
    const { frame } = store.state;
    const ending = frame && clientInForm(frame.view)?.latest?.ending;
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

  /** Begins or ends the narrator's flows. A paused run has nothing to explain, unless the reader has just acted. */
  #applyRule(hasNews = this.#uses.pace.playing): void {
    const { store, live, pace } = this.#uses;
    const { failure, seeking } = store.state;
    const { run } = live;
    if (run && this.#isByHand) {
      this.#followMoves(run);
      return;
    }
    const isExplaining = this.#state === "explaining" && this.isOn;
    // The message about a failure covers the line.
    const waits = isExplaining && this.room !== undefined && this.room.line !== "none" && !failure;
    const hurries = this.#state === "skipped" && this.stepsBySentence && !failure;
    const review = this.#review?.isShownIn(run) ? this.#review : undefined;
    if (this.#review && (!review || !isExplaining || hasNews)) {
      this.#review = undefined;
      this.#publish();
    }
    if (this.#flow && !waits) {
      pace.remove(this.#flow);
    } else if (!this.#flow && waits && hasNews && run && !seeking) {
      this.#flow = review?.resume() ?? this.#newFlow(run, review?.slide);
      pace.add(this.#flow);
    }
    if (this.#skipping && !hurries) {
      pace.remove(this.#skipping);
    } else if (!this.#skipping && hurries && run && !seeking) {
      this.#skipping = new Skipping(this.#uses, run, () => {
        this.#skipping = undefined;
      });
      pace.add(this.#skipping);
    }
  }

  #followMoves(run: RunningWorld): void {
    const { store, pace } = this.#uses;
    if (this.#moves && !this.room) {
      pace.remove(this.#moves);
    } else if (!this.#moves && this.room) {
      this.#moves = new MovesFlow(this.#uses, run, {
        waits: () => this.isOn,
        ends: () =>
          Boolean(this.room?.ends) &&
          captionsAt(store.state, run.now.events).length > 0 &&
          !this.#hasEndedBefore,
        ended: () => {
          this.#moves = undefined;
        },
      });
      pace.add(this.#moves);
    }
  }

  #newFlow(run: RunningWorld, shown: Slide | undefined): NarratorFlow {
    const { pace } = this.#uses;
    const owner = {
      room: () => this.room,
      changed: () => this.#publish(),
      ended: () => {
        this.#flow = undefined;
        if (pace.step) {
          pace.continueAs({ kind: "playing" });
        }
        this.#publish();
      },
    };
    return new NarratorFlow(this.#uses, run, this.#topics, owner, shown?.fact);
  }

  #publish(): void {
    const { store, live } = this.#uses;
    const state = store.state.showsPoster ? stateAt(store.state, store.state.shown) : store.state;
    const line =
      state.run?.timekeeping.by === "moves"
        ? lineOfMoves(state, this.room)
        : lineOf(state, this.room, this.#flow, this.#replay?.replay, this.slide?.fact);
    const fields = ["text", "kind", "captionNumber", "move"] as const;
    if (fields.some((field) => line?.[field] !== state.line?.[field])) {
      store.set({ line });
      // The stage marks what the line names, and a paused one has been drawn already.
      if (!store.state.playing) {
        live.loop?.redraw();
      }
    }
  }

  #drawn(notices: readonly Notice[]): void {
    const { live, status, pace } = this.#uses;
    const { events = 0, now_us = 0 } = live.frame?.view ?? {};
    this.#seen = { events, at_us: now_us };
    if (this.room && this.#state !== "unattended") {
      // The sentence of a move has all its notices, and comes one frame after them.
      this.voice.follow(this.#isByHand && this.room.line !== "none" ? [] : notices, this.room);
    }
    if (this.room?.line === "on_demand" && this.#flow?.isDormant) {
      this.on("script");
    }
    this.#applyRule();
    const { step } = pace;
    const hasFoundNothing = step instanceof SentenceStep && step.isOver && !step.hasSentence;
    if (this.#isAtEnd || (hasFoundNothing && this.#mayEnd)) {
      pace.enter({ kind: "ended" });
    } else if (hasFoundNothing) {
      pace.enter({ kind: "stepped" });
      status.show(words.nothing_follows, "nothing_follows");
    }
  }

  /** True for a figure with captions or actions, unless it has a workload, which never ends. */
  get #mayEnd(): boolean {
    const { store, live } = this.#uses;
    const { run, frame } = live;
    // A promise of an answer would hang after the end.
    if (!this.room?.ends || !run || run.waiting > 0 || frame?.view.workload.operations_per_second) {
      return false;
    }
    const plot = [captionsAt(store.state, 0), run.scenario.actions, run.openedActions];
    return !store.state.opening?.isDriven && plot.some((steps) => steps.length > 0);
  }

  /** The time at which a figure ends on its last caption, or infinity. */
  get #figureEndUs(): number {
    const { store, live } = this.#uses;
    const { run, frame } = live;
    return run && frame && this.#mayEnd
      ? figureEndUs(captionsAt(store.state, run.now.events), run, frame.view)
      : Infinity;
  }

  get #isAtEnd(): boolean {
    const { store, live, pace } = this.#uses;
    const { run, frame } = live;
    const flow = this.#flow;
    const isRead = flow ? flow.queue.isRead : this.#skipping !== undefined;
    if (!isRead || this.#hasEndedBefore || !pace.playing || !run || !frame || !this.#mayEnd) {
      return false;
    }
    const { view } = frame;
    if (captionGoal(captionsAt(store.state, view.events), run)) {
      return false;
    }
    return (
      view.now_us >= this.#figureEndUs ||
      (hasSettled(run, view, pace.quiet) && (flow?.isFinished ?? true))
    );
  }

  /** Takes note of an action or a request. It abandons the future and its sentences, and lets a figure go on. */
  #branch(event: "act" | "script"): void {
    const { store, pace } = this.#uses;
    store.set({ told: toldUntil(store.state.told, this.#seen) });
    this.on(event);
    if (store.state.hasEnded) {
      pace.play();
    }
  }

  #moved(): void {
    const { store, live } = this.#uses;
    this.#seen = live.run?.now ?? this.#seen;
    this.#hasEndedBefore = Boolean(store.state.hasEnded) || this.#seen.at_us > this.#figureEndUs;
    this.#topics.forgetFrom(this.#seen.events);
    this.voice.clear();
    this.on("move");
  }

  #replayFlow(replay: Replay): Flow {
    const { display, pace } = this.#uses;
    const before: Mode = pace.step ? { kind: "stepped" } : unheld(pace.mode);
    return {
      after: (_us, elapsedMs) => {
        replay.advance(elapsedMs);
        if (replay.frame) {
          display.showCopy(replay.run, replay.frame);
        }
        return undefined;
      },
      get isWaiting() {
        return replay.queue.isWaiting;
      },
      observe: () => (replay.isOver ? this.on("replayed") : this.#publish()),
      changed: () => this.on("replayed"),
      ended: () => {
        this.#replay = undefined;
        display.endCopy();
        replay.free();
        pace.continueAs(before);
        this.on("replayed");
      },
    };
  }

  #stateChanged(before: State, after: State): void {
    const { store, status, actions } = this.#uses;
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
      after.run.scripted = () => {
        actions.prepare("host");
        this.#branch("script");
      };
      // A figure that returns to the screen gets a new run, and stays at its end.
      this.#hasEndedBefore = Boolean(after.hasEnded);
      this.#topics.forgetFrom(0);
      store.set({ told: undefined });
    } else if (changes("run")) {
      this.voice.clear();
      this.on("move");
    }
    // A message takes the line, and with it the button “Skip”. A menu acts on the present.
    const isCovered = after.playing && after.statusLine && changes("statusLine");
    if (this.#replay && (isCovered || after.opened || changes("speed", "stageMode", "failure"))) {
      this.on("replayed");
    } else if (this.queue && after.playing && !before.playing) {
      status.clear();
    }
    if (changes("speed", "isNarratorOff", "failure") || (this.#review && changes("playing"))) {
      this.#applyRule();
    }
    this.#hasEndedBefore ||= Boolean(after.hasEnded) && changes("hasEnded");
    if (changes("shown", "hasEnded")) {
      this.#publish();
    }
    const { run } = this.#uses.live;
    if (changes("shown") && run && this.tellsMoves && !after.seeking) {
      store.set({ told: run.look(() => withMoves(store.state.told ?? [], run)) });
    }
  }
}
