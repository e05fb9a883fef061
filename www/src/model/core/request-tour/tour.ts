/**
 * A tour shows the user's own request hop by hop. It changes only how fast the frame loop runs and what the stage
 * stresses, so the run is the same with and without it. Another request or a seek ends it, and any step or action ends a replay.
 */
import type { CommandView, Operation, View } from "../../../../pkg/raftarium.js";
import type { Controller } from "../controller.js";
import { FIRST_SPEED } from "../speed.js";
import type { State } from "../state.js";
import { clientIn, type Hop } from "./hops.js";
import { Pacer } from "./pacer.js";
import { Replay } from "./replay.js";

/** Requests that follow each other within this wall time are sent in a row. */
const IN_A_ROW_MS = 2000;
/** A tour ends after this wall time, for example if replicas keep redirecting its request. */
const TOUR_MS_MAX = 20_000;

const ENDS_TOUR: readonly (keyof State)[] = ["run", "speed", "sight", "failure"];

export interface TourState {
  readonly operation: Operation;
  /** The hop. Only a replay goes on without one. */
  readonly hop: Hop | undefined;
  readonly isReplay: boolean;
  /** True while a replay is on its way to the request. */
  readonly isSeeking: boolean;
}

export class RequestTour {
  /** True if the host has chosen the usual speed explicitly. */
  hasHostSpeed = false;
  replay: Replay | undefined;
  readonly #controller: Controller;
  #pacer: Pacer | undefined;
  #shownMs = 0;
  #requestMs = Number.NEGATIVE_INFINITY;
  /** True if the cluster was paused before the replay, and must be paused after it. */
  #wasPaused = false;

  constructor(controller: Controller) {
    this.#controller = controller;
    controller.observe({ stateChanged: (before, after) => this.#stateChanged(before, after) });
  }

  /** The pacer of the tour or of its replay. */
  get pacer(): Pacer | undefined {
    return this.replay?.pacer ?? this.#pacer;
  }

  /** Calls `send`, which makes a request as the given client, and starts a tour unless it would be in the way. */
  follow<T>(client: number, send: () => T): T {
    const { platform, run, state } = this.#controller;
    const nowMs = platform.nowMs();
    const interrupts = this.#pacer !== undefined && !this.#pacer.isWaiting;
    const isInARow = interrupts || nowMs - this.#requestMs < IN_A_ROW_MS;
    this.#requestMs = nowMs;
    this.end();
    const sent = send();
    const isWanted =
      platform.wantsTours?.() &&
      !platform.prefersStillness() &&
      state.speed === FIRST_SPEED &&
      !this.hasHostSpeed &&
      !state.failure;
    const { current, queued } = run?.look((world) => clientIn(world.view(), client)) ?? {};
    if (isWanted && !isInARow && current && queued === 0) {
      this.#begin({ client, sequence: current.sequence, operation: current.operation });
    }
    return sent;
  }

  /** Shows the user's latest answered request again. The cluster stands still meanwhile. */
  startReplay(): void {
    const controller = this.#controller;
    const { ending } = controller.state;
    this.end();
    controller.withWorld((run) => {
      if (ending && "answered" in ending.what) {
        this.replay = new Replay(run, ending.at_us, ending.what.answered);
        this.#wasPaused = !controller.playing;
        controller.say("");
        controller.play();
      }
    });
  }

  endReplay(): void {
    if (this.replay) {
      this.end();
    }
  }

  /** Ends the tour or its replay. Time runs at the usual speed again. */
  end(): void {
    if (this.pacer) {
      const pauses = this.replay && this.#wasPaused;
      this.replay?.free();
      this.replay = undefined;
      this.#pacer = undefined;
      this.#controller.set({ tour: undefined });
      this.#controller.redraw();
      if (pauses) {
        this.#controller.pause();
      }
    }
  }

  /** Returns the virtual time to show `elapsedMs` after `us`, or `undefined` without a tour. */
  after(us: number, elapsedMs: number): number | undefined {
    this.#shownMs += elapsedMs;
    return this.#pacer?.after(us, elapsedMs, FIRST_SPEED);
  }

  /** Updates the tour before a frame is drawn. */
  observe(view: View): void {
    const controller = this.#controller;
    const { pacer, replay } = this;
    if (!pacer) {
      return;
    }
    if (!replay) {
      controller.run?.enter((world) => pacer.observe(world, view));
    }
    const { client, operation } = pacer.request;
    const hasQueue = Boolean(clientIn(view, client)?.queued);
    const isOver = replay
      ? replay.isOver
      : !pacer.hop || hasQueue || view.violation || this.#shownMs > TOUR_MS_MAX;
    const isReplay = replay !== undefined;
    const tour = { operation, hop: pacer.hop, isReplay, isSeeking: isReplay && !replay.frame };
    if (isOver) {
      this.end();
    } else if (JSON.stringify(tour) !== JSON.stringify(controller.state.tour)) {
      controller.set({ tour });
    }
  }

  #begin(request: CommandView): void {
    this.#pacer = new Pacer(request);
    this.#shownMs = 0;
    // The tour's sentence needs the line.
    this.#controller.say("");
  }

  #stateChanged(before: State, after: State): void {
    if (!this.pacer) {
      return;
    }
    // A message takes the line, and with it the button “Skip”.
    const isCovered = after.playing && after.status !== "" && after.status !== before.status;
    if (isCovered || ENDS_TOUR.some((name) => before[name] !== after[name])) {
      this.end();
    } else if (after.playing && !before.playing) {
      this.#controller.say("");
    } else if (after.opened) {
      // A menu acts on the present.
      this.endReplay();
    }
  }
}
