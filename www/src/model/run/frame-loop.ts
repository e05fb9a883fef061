/**
 * The frame loop, which drives virtual time. Each frame advances the virtual clock as far as
 * `Pace` allows, and runs the events that are due by then, in order. The Rust code has no wall
 * clock.
 *
 * In slow motion and when stepping, where the user can follow single events, JavaScript triggers
 * every tick and every delivery. Otherwise one call runs a batch of events, because three calls per
 * event would take as long as the events themselves.
 */

import type { Notice, SeekProgress, SeekRequest, Simulation } from "../../../pkg/raftarium.js";
import { Due } from "../../../pkg/raftarium.js";
import type { RunningWorld, When } from "../world/running-world.js";
import { EVENTS_BETWEEN_NOTICES } from "../world/slices.js";
import { isSlowMotion } from "../world/speed.js";
import type { Pace } from "./pace.js";

/**
 * The maximum time that a frame spends on events. The remaining events are left for the next frame.
 */
const BUDGET_MS = 10;
/**
 * The maximum wall time that one frame accounts for, so that a suspended tab does not try to catch
 * up.
 */
const FRAME_MS_MAX = 100;
/** When time begins to wait for the reader, the labels glide to their places in this many frames. */
const SETTLING_FRAMES = 12;
/** Some parts skip most frames, so they get one more frame after this long. */
const SLOW_PARTS_MS = 600;
/** The interval at which a settled picture counts the reading time, without drawing. */
const READING_MS = 50;

export interface FrameSink {
  /** Draws the world at `nowUs`. The notices describe the events since the previous frame. */
  frame(nowUs: number, notices: Notice[]): void;
  /** Shows a moment to the flows alone. The next frame draws its notices. */
  pass(nowUs: number, notices: Notice[]): void;
  /** Called during and at the end of a seek that started at the moment `from`. */
  moved(progress: SeekProgress, from: When | undefined): void;
  /** Called when a frame fails for any reason. The loop then requests no further frame. */
  failed(error: unknown): void;
}

export class FrameLoop {
  /** False until `begin` has reported the seek with which the world may start. */
  hasBegun = false;
  readonly #run: RunningWorld;
  readonly #pace: Pace;
  readonly #sink: FrameSink;
  readonly #isInSight: () => boolean;
  /**
   * The virtual clock. It is fractional, because in slow motion a frame can cover less than a
   * microsecond of virtual time.
   */
  #clockUs: number;
  #lastMs: number | undefined;
  #requested = false;
  #cancelRedraw: (() => void) | undefined;
  #stopped = false;
  #slipping = false;
  /** The frames that the picture still gets while time waits for the reader. */
  #settling: { frames: number; lastMs: number } | undefined;
  /** True while a seek is in progress. `#from` is the moment at which the seek started. */
  #seeking = false;
  #from: When | undefined;

  constructor(run: RunningWorld, pace: Pace, sink: FrameSink, isInSight: () => boolean) {
    this.#run = run;
    this.#pace = pace;
    this.#sink = sink;
    this.#isInSight = isInSight;
    this.#clockUs = run.now.at_us;
    this.redraw();
  }

  /** True if the computer is too slow for the requested speed. */
  get slipping(): boolean {
    return this.#pace.isRunning && this.#slipping;
  }

  /**
   * Discards the wall time since the last frame, for example after the world was paused or out of
   * view.
   */
  skipWallTime(): void {
    this.#lastMs = undefined;
    this.#pace.quiet.resumed();
    this.redraw();
  }

  /** Draws the current moment at once, so that the flows have seen it. */
  drawNow(): void {
    this.#sink.frame(this.#clockUs, this.#run.takeNotices());
  }

  /** Runs the next event of any kind immediately. */
  step(): Due {
    this.#pace.changed();
    this.#abandonSeek();
    const dueUs = this.#run.enter((world) => world.dueAt());
    const due = dueUs === undefined ? Due.None : this.#run.enter((world) => proceed(world, dueUs));
    if (dueUs !== undefined && due !== Due.None) {
      this.#clockUs = dueUs;
    }
    this.redraw();
    return due;
  }

  /**
   * Reads the world's clock again and redraws. Call this after the world was changed outside the
   * loop.
   */
  resync(): void {
    this.#pace.changed();
    this.#clockUs = this.#run.now.at_us;
    this.#abandonSeek();
    this.redraw();
  }

  /**
   * Continues the initial seek, if there is one. A world that is opened from a file or a link may
   * start by seeking to the saved moment.
   */
  begin(): void {
    this.hasBegun = true;
    const progress = this.#run.seekOn();
    if (!progress.done || progress.replayed > 0) {
      this.#arrive(progress);
    }
  }

  /**
   * Seeks to another moment. Unless `atOnce` is set, a long seek takes several frames, which show
   * its progress.
   */
  seek(request: SeekRequest, atOnce: boolean): void {
    this.hasBegun = true;
    this.#from ??= this.#run.now;
    const begun = this.#run.seek(request);
    // Most seeks finish in their first time slice, so run that slice now instead of waiting for a
    // frame.
    let progress = begun.done ? begun : this.#run.seekOn();
    while (atOnce && !progress.done) {
      progress = this.#run.seekOn();
    }
    this.#arrive(progress);
  }

  /** Cancels the current seek, and stays at the moment that it has reached. */
  cancelSeek(): void {
    if (this.#seeking) {
      this.#run.cancelSeek();
      this.resync();
    }
  }

  /** Notifies the sink that the world has moved to another moment without a seek. */
  jumped(from?: When): void {
    this.#from ??= from;
    this.#reportMove({ done: true, found: true, now: this.#run.now, replayed: 0, left: 0 });
  }

  /**
   * Requests a new frame, even while paused. While the element is out of view, time stands still
   * and nothing is drawn.
   */
  redraw(): void {
    if (this.#requested) {
      return;
    }
    this.#requested = true;
    this.#run.clock.nextFrame((nowMs) => {
      this.#requested = false;
      this.#frame(nowMs, true);
    });
  }

  /** Stops the loop permanently. */
  stop(): void {
    this.#cancelRedraw?.();
    this.#stopped = true;
  }

  /** Lets time pass. Unless `isWanted`, nothing is drawn while time still waits for the reader. */
  #frame(nowMs: number, isWanted: boolean): void {
    if (!this.#isInSight() || this.#stopped) {
      return;
    }
    this.#cancelRedraw?.();
    const isBehind = nowMs - (this.#lastMs ?? 0) >= FRAME_MS_MAX;
    try {
      const notices: Notice[] = [];
      if (this.#seeking) {
        this.#lastMs = undefined;
        this.#arrive(this.#run.seekOn());
      } else if (this.#pace.isRunning) {
        const untilUs = this.#pace.after(this.#clockUs, this.#elapsedMs(nowMs));
        if (!isWanted && this.#pace.isWaiting && nowMs < (this.#settling?.lastMs ?? 0)) {
          this.#countReadingSoon();
          return;
        }
        this.#play(untilUs, notices);
      }
      notices.push(...this.#run.takeNotices());
      this.#sink.frame(this.#clockUs, notices);
    } catch (error) {
      if (!this.#stopped) {
        this.#pace.reset();
      }
      this.#sink.failed(error);
      return;
    }
    if (this.#stopped) {
      // A listener has closed this world, and the pace may already serve the next one.
      return;
    }
    this.#pace.reached(this.#clockUs);
    if (this.#settle(nowMs, isWanted)) {
      this.#countReadingSoon();
    } else if (this.#pace.isRunning || this.#seeking) {
      // The delay counts from the frame's start, so that a slow frame does not lengthen it.
      const frameDelayMs = this.#pace.frameDelayMs - (this.#run.clock.nowMs() - nowMs);
      this.#redrawAfter(isBehind || this.#seeking ? 0 : frameDelayMs);
    } else if (this.#run.recordsInMs > 0) {
      // The recording lacks the latest changes, and only a frame updates it. No frames run while
      // paused, so schedule one.
      this.#redrawAfter(this.#run.recordsInMs);
    }
  }

  /** Counts a drawn frame. Returns true if time waits for the reader, and the picture has settled. */
  #settle(nowMs: number, isWanted: boolean): boolean {
    if (!this.#pace.isWaiting) {
      this.#settling = undefined;
      return false;
    }
    // A part that asks for a further frame has changed the picture, which settles anew.
    if (!this.#settling || (isWanted && this.#settling.frames === 0)) {
      this.#settling = { frames: SETTLING_FRAMES, lastMs: nowMs + SLOW_PARTS_MS };
    }
    const { frames, lastMs } = this.#settling;
    this.#settling = {
      frames: Math.max(0, frames - 1),
      lastMs: nowMs < lastMs ? lastMs : Infinity,
    };
    return frames <= 1;
  }

  #countReadingSoon(): void {
    const { clock } = this.#run;
    this.#cancelRedraw = clock.after(READING_MS, () => this.#frame(clock.nowMs(), false));
  }

  #redrawAfter(ms: number): void {
    if (ms > 0) {
      this.#cancelRedraw = this.#run.clock.after(ms, () => this.redraw());
    } else {
      this.redraw();
    }
  }

  /** Returns the wall time since the last frame, and counts it as spent. */
  #elapsedMs(nowMs: number): number {
    const elapsedMs = Math.min(nowMs - (this.#lastMs ?? nowMs), FRAME_MS_MAX);
    this.#lastMs = nowMs;
    // A frame's time may lie slightly before that of the timer which has just run.
    return Math.max(0, elapsedMs);
  }

  /** Reports that a seek in progress has ended where it is, as any change to the world makes it do. */
  #abandonSeek(): void {
    if (this.#seeking) {
      this.#seeking = false;
      this.jumped();
    }
  }

  /** Updates the clock and the display with the progress of a seek. */
  #arrive(progress: SeekProgress): void {
    this.#seeking = !progress.done;
    this.#clockUs = progress.now.at_us;
    this.#reportMove(progress);
    this.redraw();
  }

  #reportMove(progress: SeekProgress): void {
    // Clear the starting moment first, because a listener may start the next seek.
    const from = this.#from;
    this.#from = progress.done ? undefined : from;
    this.#sink.moved(progress, from);
  }

  /**
   * Runs to `firstUs`. A frame that hurries goes on from there, and the flows see each moment at which they
   * stop it. They thus find the same facts as at the usual speed.
   */
  #play(firstUs: number | undefined, notices: Notice[]): void {
    const pace = this.#pace;
    const deadlineMs = this.#run.clock.nowMs() + BUDGET_MS;
    const hurries = () =>
      pace.playing && this.#clockUs < pace.hurriesToUs && this.#run.clock.nowMs() <= deadlineMs;
    let nextUs = firstUs;
    while (nextUs !== undefined) {
      const untilUs = nextUs;
      this.#run.enter((world) => this.#runTo(world, untilUs, notices, deadlineMs));
      if (hurries()) {
        this.#sink.pass(this.#clockUs, notices.splice(0));
      }
      nextUs = hurries() ? pace.after(this.#clockUs, 0) : undefined;
      if (nextUs === this.#clockUs) {
        return;
      }
    }
  }

  /** Runs all events that are due by `untilUs`, as far as the frame's time budget allows. */
  #runTo(world: Simulation, untilUs: number, notices: Notice[], deadlineMs: number): void {
    const singly = isSlowMotion(this.#pace.speed);
    const most = EVENTS_BETWEEN_NOTICES;
    const eventsMax = this.#pace.eventsMax - world.events;
    let endUs = untilUs;
    let events = 0;
    while (
      singly
        ? proceed(world, Math.floor(endUs)) !== Due.None
        : world.proceedUntil(Math.floor(endUs), most) === most
    ) {
      const news = this.#run.takeNotices();
      notices.push(...news);
      if (news.some((notice) => this.#pace.stopsAt(notice)) || this.#pace.stopsIn(world)) {
        endUs = world.nowUs;
      }
      events += singly ? 1 : most;
      if (events === eventsMax) {
        this.#clockUs = world.nowUs;
        return;
      }
      if (events % most === 0 && this.#run.clock.nowMs() > deadlineMs) {
        this.#clockUs = Math.min(endUs, world.dueAt() ?? endUs);
        this.#slipping = true;
        return;
      }
    }
    world.advance(Math.floor(endUs));
    this.#clockUs = endUs;
    this.#slipping = false;
  }
}

/** Runs the next event, if one is due by `untilUs`. */
function proceed(world: Simulation, untilUs: number): Due {
  // ANCHOR: proceed
  const due = world.nextDue(untilUs);
  if (due === Due.Tick) {
    world.tick(world.dueSubject() ?? 0);
  } else if (due === Due.Delivery) {
    world.deliver(world.dueSubject() ?? 0);
  } else if (due === Due.Other) {
    world.proceed();
  }
  // ANCHOR_END: proceed
  return due;
}
