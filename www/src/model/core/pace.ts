/**
 * Owns the pace: whether virtual time runs, and how fast. The frame loop asks only this module.
 * To slow down for a new reason, write a `Flow`, and pass it to `Pace.add` while the reason lasts.
 */
import type { Notice } from "../../../pkg/raftarium.js";
import type { Uses } from "./modules.js";
import type { Frame } from "./session.js";
import { SPEED_MAX, SPEED_MIN } from "./speed.js";
import { Quiet } from "./world/quiet.js";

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

type Needs = Uses<"store" | "live" | "guide">;

export class Pace {
  /** True if playback was paused at a violation or another alarming event, and not by the user. */
  halted = false;
  /** True if the user prefers reduced motion and has not pressed “Play” yet. */
  isStill: boolean;
  /** True while the run stands at a harm, and its halt waits for a flow's text. */
  isHalting = false;
  /** The ratio of virtual time to wall time during a stretch. */
  tempo: number | undefined;
  readonly quiet = new Quiet();
  readonly #uses: Needs;
  readonly #flows = new Set<Flow>();
  #step: Step | undefined;
  #stretch: Stretch | undefined;

  constructor(uses: Needs) {
    this.#uses = uses;
    this.isStill = !this.playing;
  }

  get playing(): boolean {
    return this.#uses.store.state.playing;
  }

  set playing(playing: boolean) {
    const { store, live, guide } = this.#uses;
    this.isStill &&= !playing;
    if (playing && live.frame?.view.violation) {
      // A world cannot advance after a property is violated, so it would only appear to play.
      return;
    }
    this.halted = false;
    this.endStep();
    this.follow(undefined);
    store.set({ playing, isResting: false, slipping: playing && store.state.slipping });
    if (!playing) {
      guide()?.paused();
    }
  }

  get speed(): number {
    return this.#uses.store.state.speed;
  }

  set speed(speed: number) {
    // NaN and non-positive speeds are ignored.
    if (speed > 0) {
      this.#uses.store.set({ speed: Math.min(Math.max(speed, SPEED_MIN), SPEED_MAX) });
    }
  }

  play(): void {
    this.playing = true;
  }

  pause(): void {
    this.playing = false;
  }

  halt(): void {
    this.pause();
    this.halted = true;
  }

  /** Pauses at the end of a figure. As after a halt, the next run plays. */
  rest(): void {
    this.halt();
    this.#uses.store.set({ isResting: true });
  }

  // --- flows ---

  /** Plays until a step is over. “Play” and “Pause” end the step. */
  step(flow: Step): void {
    this.play();
    this.#step = flow;
    this.add(flow);
  }

  /** Ends the step, if there is one, and does not pause. */
  endStep(): void {
    if (this.#step) {
      this.remove(this.#step);
    }
  }

  get isStepping(): boolean {
    return this.#step !== undefined;
  }

  /** Lets a flow slow time down. It outlasts pauses, and the slowest of several flows wins. */
  add(flow: Flow): void {
    this.#flows.add(flow);
    this.#uses.live.loop?.redraw();
  }

  remove(flow: Flow): void {
    if (this.#flows.delete(flow)) {
      this.#step = flow === this.#step ? undefined : this.#step;
      flow.ended?.();
      this.#uses.live.loop?.redraw();
    }
  }

  /** Plays a stretch, and pauses at its end. It overrides the speed and all other flows, until “Play” or “Pause”. */
  follow(stretch: Stretch | undefined): void {
    const { loop } = this.#uses.live;
    // A host that calls `play()` before every frame would otherwise stop the clock.
    if (stretch !== this.#stretch || !this.isRunning) {
      loop?.skipWallTime();
    }
    this.#stretch = loop && stretch;
    this.tempo = undefined;
    loop?.redraw();
  }

  // --- for the frame loop and its presenter ---

  get isRunning(): boolean {
    return this.playing || this.#stretch !== undefined;
  }

  get delaysHalt(): boolean {
    return this.playing && [...this.#flows].some((flow) => flow.delaysHalt);
  }

  /** The wall time for which a running cluster needs no new frame. */
  get restMs(): number {
    const { frame } = this.#uses.live;
    const isFree = !this.#stretch && [...this.#flows].every((flow) => flow.isIdle);
    return frame && isFree && this.hurriesToUs === 0 ? this.quiet.restMs(frame, this.speed) : 0;
  }

  /** True while time stands still for the reader of a sentence. */
  get isWaiting(): boolean {
    return this.playing && [...this.#flows].some((flow) => flow.isWaiting);
  }

  get hurriesToUs(): number {
    return Math.max(0, ...[...this.#flows].map((flow) => flow.hurriesToUs ?? 0));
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

  observe(frame: Frame, notices: readonly Notice[]): void {
    this.quiet.observe(frame, notices);
    for (const flow of this.#flows) {
      flow.observe?.(frame, notices);
    }
  }

  /** Pauses if the moment that was just drawn ends the stretch or the step. */
  reached(us: number): void {
    if (this.#step?.isOver || (this.#stretch && us >= this.#stretch.endUs)) {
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
    this.isHalting = false;
    this.quiet.moved();
    for (const flow of [...this.#flows]) {
      this.remove(flow);
    }
  }

  /** Drops the stretch and all other flows. */
  reset(): void {
    this.#stretch = undefined;
    this.tempo = undefined;
    this.moved();
  }
}
