/**
 * The frame loop: virtual time flows here. Each frame the virtual clock moves on by
 * speed × the wall time that passed, and whatever has fallen due by then happens, in
 * order. Rust has no wall clock.
 *
 * Where a person can follow single events, in slow motion and step by step, JavaScript makes
 * every tick and every delivery happen. Otherwise one call lets a bunch of them happen: three
 * calls for each event would take as long as the events.
 */

import type { Notice, SeekProgress, SeekRequest, Simulation } from "../../../pkg/raftarium.js";
import { Due } from "../../../pkg/raftarium.js";
import type { When } from "../events.js";
import { isSlowMotion } from "../speed.js";
import type { RunningWorld } from "./running-world.js";
import { EVENTS_BETWEEN_NOTICES } from "./slices.js";

/** A frame spends at most this long on events; what is left slips to the next one. */
const BUDGET_MS = 10;
/** A tab that was asleep does not catch up: no frame counts for longer than this. */
const FRAME_MS_MAX = 100;

/** How time flows through a stretch, to its end. */
export interface Flow {
  /** The moment that is shown so long after another one. */
  after(us: number, elapsedMs: number): number;
  readonly endUs: number;
}

export interface FrameSink {
  /** Draw: the world is at `nowUs`, and `notices` happened since the last frame. */
  frame(nowUs: number, notices: Notice[]): void;
  /** The world has left the moment `from`, and is on its way to another one, or there. */
  moved(progress: SeekProgress, from: When | undefined): void;
  /** A frame could not be made, for whatever reason. The loop asks for no further one. */
  fault(error: unknown): void;
}

/** What the loop goes by. These settings outlive a world, so the loop only reads them. */
interface Transport {
  readonly playing: boolean;
  readonly speed: number;
  readonly session: { readonly inSight: boolean };
  pause(): void;
}

export class FrameLoop {
  /** Virtual time per wall time while a flow is followed. */
  tempo: number | undefined;
  readonly #run: RunningWorld;
  readonly #transport: Transport;
  readonly #sink: FrameSink;
  /** The virtual clock. It has fractions: a slow frame is less than a microsecond long. */
  #clockUs: number;
  #lastMs: number | undefined;
  #request = 0;
  #later: ReturnType<typeof setTimeout> | undefined;
  #stopped = false;
  #slipping = false;
  /** Whether the world is on its way to another moment, and which one it has left. */
  #seeking = false;
  #from: When | undefined;
  /** Time goes by the flow, and not by the speed, until the flow ends. */
  #flow: Flow | undefined;

  constructor(run: RunningWorld, transport: Transport, sink: FrameSink) {
    this.#run = run;
    this.#transport = transport;
    this.#sink = sink;
    this.#clockUs = run.now.at_us;
    this.redraw();
  }

  get #playing(): boolean {
    return this.#transport.playing || this.#flow !== undefined;
  }

  /** Whether the machine is too slow for the speed that was asked for. */
  get slipping(): boolean {
    return this.#playing && this.#slipping;
  }

  /** From now on time goes by that flow and pauses at its end; without a flow, by the speed. */
  follow(flow: Flow | undefined): void {
    this.#flow = flow;
    this.tempo = undefined;
    this.skipWallTime();
  }

  /** The wall time since the last frame does not count: the world was paused, or out of sight. */
  skipWallTime(): void {
    this.#lastMs = undefined;
    this.redraw();
  }

  /** The next event, whatever it is, happens now. */
  step(): Due {
    this.#seeking = false;
    const dueUs = this.#run.enter((world) => world.dueAt());
    const due = dueUs === undefined ? Due.None : this.#run.enter((world) => proceed(world, dueUs));
    if (dueUs !== undefined && due !== Due.None) {
      this.#clockUs = dueUs;
    }
    this.redraw();
    return due;
  }

  /** The world was changed from outside: its clock is read again, and it is drawn. */
  resync(): void {
    this.#seeking = false;
    this.#clockUs = this.#run.now.at_us;
    this.redraw();
  }

  /** A file or a link may begin on its way to a moment: goes on with that. */
  begin(): void {
    const progress = this.#run.seekOn();
    if (!progress.done || progress.replayed > 0) {
      this.#arrive(progress);
    }
  }

  /** Goes to another moment. Unless `atOnce`, a long way takes several frames, which show how far it is. */
  seek(request: SeekRequest, atOnce: boolean): void {
    this.#from ??= this.#run.now;
    const begun = this.#run.seek(request);
    // Most moments are reached in the first slice: no frame is spent on the way to them.
    let progress = begun.done ? begun : this.#run.seekOn();
    while (atOnce && !progress.done) {
      progress = this.#run.seekOn();
    }
    this.#arrive(progress);
  }

  /** Stays where the seek has come to. */
  cancelSeek(): void {
    if (this.#seeking) {
      this.#run.cancelSeek();
      this.resync();
      this.jumped();
    }
  }

  /** The world has come to the shown moment by other means than a seek. */
  jumped(from?: When): void {
    this.#from ??= from;
    this.#tell({ done: true, found: true, now: this.#run.now, replayed: 0, left: 0 });
  }

  /** Asks for a frame soon, even while paused. Out of sight nothing moves and nothing is drawn. */
  redraw(): void {
    this.#request ||= requestAnimationFrame((nowMs) => {
      this.#request = 0;
      if (this.#transport.session.inSight && !this.#stopped) {
        this.#frame(nowMs);
      }
    });
  }

  /** The loop can't be used after this. */
  stop(): void {
    clearTimeout(this.#later);
    this.#stopped = true;
    this.#flow = undefined;
  }

  #frame(nowMs: number): void {
    try {
      const notices: Notice[] = [];
      if (this.#seeking) {
        this.#lastMs = undefined;
        this.#arrive(this.#run.seekOn());
      } else if (this.#playing) {
        const elapsedMs = Math.min(nowMs - (this.#lastMs ?? nowMs), FRAME_MS_MAX);
        this.#lastMs = nowMs;
        this.#run.enter((world) => this.#runTo(world, this.#flowOn(elapsedMs), notices));
      }
      notices.push(...this.#run.takeNotices());
      this.#sink.frame(this.#clockUs, notices);
    } catch (error) {
      this.#flow = undefined;
      this.#sink.fault(error);
      return;
    }
    if (this.#flow && this.#clockUs >= this.#flow.endUs) {
      this.#transport.pause();
    }
    if (this.#playing || this.#seeking) {
      this.redraw();
    } else if (this.#run.recordsInMs > 0) {
      // A pause has no next frame that would record the latest changes.
      clearTimeout(this.#later);
      this.#later = setTimeout(() => this.redraw(), this.#run.recordsInMs);
    }
  }

  /** Where the virtual clock is after so much wall time. */
  #flowOn(elapsedMs: number): number {
    const fromUs = this.#clockUs;
    if (!this.#flow) {
      return fromUs + elapsedMs * 1000 * this.#transport.speed;
    }
    const untilUs = this.#flow.after(fromUs, elapsedMs);
    if (elapsedMs > 0) {
      this.tempo = (untilUs - fromUs) / (elapsedMs * 1000);
    }
    return untilUs;
  }

  /** The world shows another moment, on its way or at its end. */
  #arrive(progress: SeekProgress): void {
    this.#seeking = !progress.done;
    this.#clockUs = progress.now.at_us;
    this.#tell(progress);
    this.redraw();
  }

  #tell(progress: SeekProgress): void {
    // Forgotten first: a listener may begin the next seek.
    const from = this.#from;
    this.#from = progress.done ? undefined : from;
    this.#sink.moved(progress, from);
  }

  /** Everything that falls due up to `untilUs` happens, as far as the budget goes. */
  #runTo(world: Simulation, untilUs: number, notices: Notice[]): void {
    const until = Math.floor(untilUs);
    const deadlineMs = performance.now() + BUDGET_MS;
    const singly = isSlowMotion(this.#transport.speed);
    const most = EVENTS_BETWEEN_NOTICES;
    while (
      (singly ? proceedSingly(world, until, most) : world.proceedUntil(until, most)) === most
    ) {
      notices.push(...this.#run.takeNotices());
      if (performance.now() > deadlineMs) {
        this.#clockUs = Math.min(untilUs, world.dueAt() ?? untilUs);
        this.#slipping = true;
        return;
      }
    }
    world.advance(until);
    this.#clockUs = untilUs;
    this.#slipping = false;
  }
}

/** Like `Simulation.proceedUntil`, but JavaScript makes each tick and each delivery happen. */
function proceedSingly(world: Simulation, untilUs: number, mostEvents: number): number {
  let events = 0;
  while (events < mostEvents && proceed(world, untilUs) !== Due.None) {
    events += 1;
  }
  return events;
}

/** The next event happens, if one is due by `untilUs`. */
function proceed(world: Simulation, untilUs: number): Due {
  const due = world.nextDue(untilUs);
  if (due === Due.Tick) {
    world.tick(world.dueSubject() ?? 0);
  } else if (due === Due.Delivery) {
    world.deliver(world.dueSubject() ?? 0);
  } else if (due === Due.Other) {
    world.proceed();
  }
  return due;
}
