/**
 * Owns the pace: whether virtual time runs, and how fast. The frame loop asks only this module.
 * To slow down for a new reason, write a `Flow`, and pass it to `Pace.add` while the reason lasts.
 */
import type { Notice, Simulation } from "../../../pkg/raftarium.js";
import { isAlarming } from "../../base/text/events/notices.js";
import type { Frame } from "../world/frame.js";
import { Quiet } from "../world/quiet.js";
import { FIRST_SPEED, SPEED_MAX, SPEED_MIN } from "../world/speed.js";
import type { Basics } from "./live.js";

/** A reason for virtual time to depart from the chosen speed. It changes when events are seen, never which occur. */
export interface Flow {
  /**
   * Returns the virtual time to show `elapsedMs` of wall time after the moment `us`. With
   * `undefined`, the live run stands still, even if further events are due at `us`.
   */
  after(us: number, elapsedMs: number, speed: number): number | undefined;
  /** Sees each frame of the live run before it is drawn, also while paused. If it changes the state, the panels update too. */
  observe?(frame: Frame, notices: readonly Notice[]): void;
  /** True if the frame should end at the moment of this notice. That is exact only in slow motion. */
  stopsAt?(notice: Notice): boolean;
  /** The same for an event without a notice, which has just occurred in this world. */
  stopsIn?(world: Simulation): boolean;
  /** The number of events at which a frame in slow motion must end, even if more are due at that moment. */
  readonly eventsMax?: number;
  /** The virtual time that the current frame should reach, if that is later than the speed allows. */
  readonly hurriesToUs?: number;
  /** True while the flow shows nothing, so that a quiet cluster may skip frames. */
  readonly isIdle?: boolean;
  /** True if the last call of `after` has kept the picture still for the reader, and the next will too. */
  readonly isWaiting?: boolean;
  /** True while the flow shows a text that the message about a halt must not cover. */
  readonly delaysHalt?: boolean;
  /** Called when a single step or an action changes the live run. */
  changed?(): void;
  /** Called after the flow was removed: by its owner, a seek, a failed frame or the end of the run. */
  ended?(): void;
}

/** A flow with a planned end, such as a lesson's step. It may also be faster than the chosen speed. */
export interface Stretch extends Pick<Flow, "after"> {
  readonly endUs: number;
}

/** A flow after which the run pauses again. */
export interface Step extends Flow {
  readonly isOver: boolean;
}

/** Says whether time runs, and why. */
export type Mode =
  /** The user or the host has paused, or has taken a step, which is over. */
  | { readonly kind: "paused" | "stepped" }
  /** The run has stopped by itself: at a violation or another alarming event, or at a figure's end. */
  | { readonly kind: "halted" | "ended" }
  | { readonly kind: "playing" }
  | { readonly kind: "step"; readonly step: Step }
  /** A lesson also follows a stretch after a violation, where the run cannot be said to play. */
  | { readonly kind: "stretch"; readonly stretch: Stretch; readonly isPlaying: boolean }
  /** A dialog keeps time still, and only its `holder` restores the mode `before`. */
  | { readonly kind: "held"; readonly before: Mode; readonly holder: symbol };

type Needs = Pick<Basics, "store" | "live" | "guide">;

export class Pace {
  /** True if the user prefers reduced motion and has not pressed “Play” yet. */
  isStill: boolean;
  /** True while the run stands at a harm, and its halt waits for a flow's text. */
  isHalting = false;
  /** The ratio of virtual time to wall time during a stretch. */
  tempo: number | undefined;
  readonly quiet = new Quiet();
  readonly #uses: Needs;
  readonly #flows = new Set<Flow>();
  #mode: Mode;
  #chosenSpeed: number | undefined;
  #suggestedSpeed = FIRST_SPEED;
  /** True if the flows have just seen an alarm. The run may halt there, so no hurry must go past it. */
  #isAlarmed = false;

  constructor(uses: Needs) {
    this.#uses = uses;
    this.#mode = { kind: uses.store.state.playing ? "playing" : "paused" };
    this.isStill = !this.playing;
  }

  get mode(): Mode {
    return this.#mode;
  }

  /** Changes the mode, and publishes it in the state. No other code writes either. */
  enter(mode: Mode): void {
    const { store, live, guide } = this.#uses;
    const playing = plays(mode);
    this.isStill &&= !playing;
    if (playing && this.#isViolated) {
      // A world cannot advance after a property is violated, so it would only appear to play.
      return;
    }
    // A host that calls `play()` before every frame would otherwise stop the clock.
    if (!this.playing || this.#stretch || mode.kind === "stretch") {
      live.loop?.skipWallTime();
    }
    const step = stepIn(this.#mode);
    this.#mode = mode;
    this.tempo = undefined;
    if (step && step !== stepIn(mode)) {
      this.remove(step);
    }
    if (mode.kind === "step") {
      this.add(mode.step);
    }
    live.loop?.redraw();
    const { kind } = unheld(mode);
    store.set({
      playing,
      hasEnded: kind === "ended",
      isStepping: kind === "step" || kind === "stepped",
      slipping: playing && store.state.slipping,
    });
    if (!this.isRunning && mode.kind !== "held") {
      guide()?.paused();
    }
  }

  /** Changes the mode, or the one that returns after a dialog. Does nothing if time stands still for another reason. */
  continueAs(next: Mode): void {
    const mode = this.#mode;
    if (this.willPlay) {
      this.enter(mode.kind === "held" ? { ...mode, before: next } : next);
    }
  }

  /** Keeps time still for a dialog. The returned function restores the mode, unless another was entered meanwhile. */
  hold(): () => void {
    const holder = Symbol();
    this.enter({ kind: "held", before: unheld(this.#mode), holder });
    return () => {
      if (this.#mode.kind === "held" && this.#mode.holder === holder) {
        this.enter(this.#mode.before);
      }
    };
  }

  get playing(): boolean {
    return plays(this.#mode);
  }

  set playing(playing: boolean) {
    this.enter({ kind: playing ? "playing" : "paused" });
  }

  /** True if the run plays, or will play when a dialog closes. */
  get willPlay(): boolean {
    return plays(unheld(this.#mode));
  }

  /** True if the run has stopped by itself, and not at the user's press. */
  get halted(): boolean {
    const { kind } = unheld(this.#mode);
    return kind === "halted" || kind === "ended";
  }

  /** The step that is under way, even if a dialog holds it. */
  get step(): Step | undefined {
    return stepIn(this.#mode);
  }

  get #stretch(): Stretch | undefined {
    return this.#mode.kind === "stretch" ? this.#mode.stretch : undefined;
  }

  /** The last frame may be from before a seek, so the world decides. */
  get #isViolated(): boolean {
    const { frame, run } = this.#uses.live;
    return Boolean(frame?.view.violation && run?.look((world) => world.view().violation));
  }

  get speed(): number {
    return this.#uses.store.state.speed;
  }

  /** Sets the choice of the host, the reader or a link. `undefined` takes it back. NaN and non-positive speeds are ignored. */
  set speed(speed: number | undefined) {
    if (speed === undefined || speed > 0) {
      this.#chosenSpeed = speed && Math.min(Math.max(speed, SPEED_MIN), SPEED_MAX);
      this.suggest(this.#suggestedSpeed);
    }
  }

  /** Sets the speed of the present run, which holds as long as no other is chosen. */
  suggest(speed = FIRST_SPEED): void {
    this.#suggestedSpeed = speed;
    this.#uses.store.set({ speed: this.#chosenSpeed ?? speed });
  }

  play(): void {
    this.playing = true;
  }

  pause(): void {
    this.playing = false;
  }

  /** Takes note that the seek which has just paused the run was a step. A host's listener may have played it again. */
  stepped(): void {
    if (this.#mode.kind === "paused") {
      this.enter({ kind: "stepped" });
    }
  }

  // --- flows ---

  /** Lets a flow slow time down. It outlasts pauses, and the slowest of several flows wins. */
  add(flow: Flow): void {
    this.#flows.add(flow);
    this.#uses.live.loop?.redraw();
  }

  remove(flow: Flow): void {
    if (this.#flows.delete(flow)) {
      flow.ended?.();
      this.#uses.live.loop?.redraw();
    }
  }

  /** Plays a stretch, and pauses at its end. It overrides the speed and all other flows, until “Play” or “Pause”. */
  follow(stretch: Stretch | undefined): void {
    if (stretch && this.#uses.live.loop) {
      this.enter({ kind: "stretch", stretch, isPlaying: this.playing });
    } else if (this.#stretch) {
      this.enter({ kind: this.playing ? "playing" : "paused" });
    }
  }

  // --- for the frame loop and its presenter ---

  get isRunning(): boolean {
    return this.playing || this.#stretch !== undefined;
  }

  get delaysHalt(): boolean {
    return this.playing && [...this.#flows].some((flow) => flow.delaysHalt);
  }

  /** The wall time for which a running cluster needs no new frame. */
  get frameDelayMs(): number {
    const { frame } = this.#uses.live;
    const isFree = !this.#stretch && [...this.#flows].every((flow) => flow.isIdle);
    return frame && isFree && this.hurriesToUs === 0
      ? this.quiet.frameDelayMs(frame, this.speed)
      : 0;
  }

  /** True while time stands still for the reader of a sentence. */
  get isWaiting(): boolean {
    return this.playing && [...this.#flows].some((flow) => flow.isWaiting);
  }

  get hurriesToUs(): number {
    const flows = this.#isAlarmed ? [] : [...this.#flows];
    return Math.max(0, ...flows.map((flow) => flow.hurriesToUs ?? 0));
  }

  /** Returns the virtual time to show `elapsedMs` after `us`, or `undefined` if the live run stands still. */
  after(us: number, elapsedMs: number): number | undefined {
    const { speed } = this;
    if (this.#stretch) {
      const untilUs = this.#stretch.after(us, elapsedMs, speed);
      if (elapsedMs > 0) {
        this.tempo = ((untilUs ?? us) - us) / (elapsedMs * 1000);
      }
      return untilUs;
    }
    const limits = [...this.#flows].map((flow) => flow.after(us, elapsedMs, speed));
    return !this.isHalting && limits.every((limit) => limit !== undefined)
      ? Math.min(Math.max(us + elapsedMs * 1000 * speed, this.hurriesToUs), ...limits)
      : undefined;
  }

  get eventsMax(): number {
    return Math.min(...[...this.#flows].map((flow) => flow.eventsMax ?? Infinity));
  }

  stopsAt(notice: Notice): boolean {
    return [...this.#flows].some((flow) => flow.stopsAt?.(notice));
  }

  stopsIn(world: Simulation): boolean {
    return [...this.#flows].some((flow) => flow.stopsIn?.(world));
  }

  observe(frame: Frame, notices: readonly Notice[]): void {
    this.#isAlarmed = notices.some(isAlarming);
    this.quiet.observe(frame, notices);
    for (const flow of this.#flows) {
      flow.observe?.(frame, notices);
    }
  }

  /** Pauses if the moment that was just drawn ends the stretch or the step. */
  reached(us: number): void {
    if (this.step?.isOver) {
      this.continueAs({ kind: "stepped" });
    } else if (this.#stretch && us >= this.#stretch.endUs) {
      this.pause();
    }
  }

  changed(): void {
    for (const flow of this.#flows) {
      flow.changed?.();
    }
  }

  /** Removes the added flows, whose reasons belong to the moment that the run has left. */
  moved(): void {
    if (this.step) {
      this.continueAs({ kind: "stepped" });
    }
    this.isHalting = false;
    this.quiet.moved();
    for (const flow of [...this.#flows]) {
      this.remove(flow);
    }
  }

  /** Drops the stretch and all other flows. */
  reset(): void {
    if (unheld(this.#mode).kind === "stretch") {
      this.continueAs({ kind: "playing" });
    }
    this.follow(undefined);
    this.moved();
  }
}

function plays(mode: Mode): boolean {
  return mode.kind === "stretch" ? mode.isPlaying : mode.kind === "playing" || mode.kind === "step";
}

/** Returns the mode that applies once no dialog holds time. */
export function unheld(mode: Mode): Mode {
  return mode.kind === "held" ? mode.before : mode;
}

function stepIn(held: Mode): Step | undefined {
  const mode = unheld(held);
  return mode.kind === "step" ? mode.step : undefined;
}
