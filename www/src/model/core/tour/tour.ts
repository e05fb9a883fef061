/**
 * A tour shows the user's own request hop by hop. It changes only how fast the frame loop runs and what the stage
 * stresses, so the run is the same with and without it. Another request or a seek ends it, and any step or action ends a replay.
 */
import type { Operation } from "../../../../pkg/raftarium.js";
import type { Uses } from "../modules.js";
import type { Flow } from "../pace.js";
import { FIRST_SPEED } from "../speed.js";
import type { State } from "../state.js";
import { clientIn, type Hop } from "./hops.js";
import { Pacer } from "./pacer.js";
import { Replay } from "./replay.js";

/** Requests that follow each other within this wall time are sent in a row. */
const IN_A_ROW_MS = 2000;
/** A tour ends after this wall time, for example if replicas keep redirecting its request. */
const TOUR_MS_MAX = 20_000;

const ENDS_TOUR: readonly (keyof State)[] = ["speed", "sight", "failure"];

export interface TourState {
  readonly operation: Operation;
  /** The hop. Only a replay goes on without one. */
  readonly hop: Hop | undefined;
  readonly isReplay: boolean;
  /** True while a replay is on its way to the request. */
  readonly isSeeking: boolean;
}

type Needs = Uses<"store" | "live" | "status" | "display" | "pace" | "actions">;

export class Tour {
  /** True if the host has chosen the usual speed explicitly. */
  hasHostSpeed = false;
  readonly #uses: Needs;
  #current: { subject: Pacer | Replay; flow: Flow } | undefined;
  #requestMs = Number.NEGATIVE_INFINITY;

  constructor(uses: Needs) {
    this.#uses = uses;
    uses.store.observe({ stateChanged: (before, after) => this.#stateChanged(before, after) });
  }

  /** The pacer of the tour or of its replay. */
  get pacer(): Pacer | undefined {
    const subject = this.#current?.subject;
    return subject instanceof Replay ? subject.pacer : subject;
  }

  /** Calls `send`, which makes a request as the given client, and starts a tour unless it would be in the way. */
  follow<T>(client: number, send: () => T): T {
    const { store, live } = this.#uses;
    const { platform, state } = store;
    const { run } = live;
    const nowMs = platform.nowMs();
    const subject = this.#current?.subject;
    const interrupts = subject instanceof Pacer && !subject.isWaiting;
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
      const pacer = new Pacer({ client, sequence: current.sequence, operation: current.operation });
      this.#begin(pacer, this.#hopsFlow(pacer));
    }
    return sent;
  }

  /** Shows the user's latest answered request again. The cluster stands still meanwhile. */
  startReplay(): void {
    const { store, pace, actions } = this.#uses;
    const { ending } = store.state;
    this.end();
    actions.withWorld((run) => {
      if (ending && "answered" in ending.what) {
        const replay = new Replay(run, ending.at_us, ending.what.answered);
        this.#begin(replay, this.#replayFlow(replay));
        pace.play();
      }
    });
  }

  /** Ends the tour or its replay. Time runs at the usual speed again. */
  end(): void {
    if (this.#current) {
      this.#uses.pace.remove(this.#current.flow);
    }
  }

  #begin(subject: Pacer | Replay, flow: Flow): void {
    const { status, pace } = this.#uses;
    this.#current = { subject, flow };
    pace.add(flow);
    // The tour's sentence needs the line.
    status.clear();
  }

  #hopsFlow(pacer: Pacer): Flow {
    let shownMs = 0;
    return {
      after: (us, elapsedMs, speed) => {
        shownMs += elapsedMs;
        return pacer.after(us, elapsedMs, speed);
      },
      observe: ({ view }) => {
        this.#uses.live.run?.enter((world) => pacer.observe(world, view));
        const hasQueue = Boolean(clientIn(view, pacer.request.client)?.queued);
        if (!pacer.hop || hasQueue || view.violation || shownMs > TOUR_MS_MAX) {
          this.end();
        } else {
          this.#show(pacer);
        }
      },
      ended: () => this.#forget(),
    };
  }

  #replayFlow(replay: Replay): Flow {
    const { display, pace } = this.#uses;
    const wasPaused = !pace.playing;
    return {
      after: (_us, elapsedMs) => {
        replay.advance(elapsedMs);
        if (replay.frame) {
          display.showReplay(replay.run, replay.frame);
        }
        return undefined;
      },
      observe: () => (replay.isOver ? this.end() : this.#show(replay.pacer, replay)),
      changed: () => this.end(),
      ended: () => {
        this.#forget();
        display.endReplay();
        replay.free();
        if (wasPaused) {
          pace.pause();
        }
      },
    };
  }

  #show({ request, hop }: Pacer, replay?: Replay): void {
    const { store } = this.#uses;
    const isReplay = replay !== undefined;
    const tour = {
      operation: request.operation,
      hop,
      isReplay,
      isSeeking: isReplay && !replay.frame,
    };
    if (JSON.stringify(tour) !== JSON.stringify(store.state.tour)) {
      store.set({ tour });
    }
  }

  #forget(): void {
    this.#current = undefined;
    this.#uses.store.set({ tour: undefined });
  }

  #stateChanged(before: State, after: State): void {
    if (!this.pacer) {
      return;
    }
    // A message takes the line, and with it the button “Skip”.
    const isCovered = after.playing && after.statusLine && after.statusLine !== before.statusLine;
    if (isCovered || ENDS_TOUR.some((name) => before[name] !== after[name])) {
      this.end();
    } else if (after.playing && !before.playing) {
      this.#uses.status.clear();
    } else if (after.opened && this.#current?.subject instanceof Replay) {
      // A menu acts on the present.
      this.end();
    }
  }
}
