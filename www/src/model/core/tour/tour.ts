/**
 * Decides when a tour begins and ends. A tour shows the scenario's captions, the user's requests, and the consequences of
 * the user's faults, one sentence at a time. It changes only the pace and what the stage stresses, so the run is the
 * same with and without it.
 */
import type { Action } from "../../../../pkg/raftarium.js";
import { isChanged } from "../../../base/text/branches.js";
import { PERSON } from "../../../base/wasm/person.js";
import type { By } from "../activity.js";
import type { Uses } from "../modules.js";
import type { Flow } from "../pace.js";
import { FIRST_SPEED, isSlowMotion } from "../speed.js";
import { RAFTSCOPE, type State } from "../state.js";
import { mayNarrateRecording, narrationSeed } from "../time/narration.js";
import type { RunningWorld } from "../world/running-world.js";
import { CaptionReporter } from "./captions.js";
import type { Fact } from "./facts.js";
import { FaultReporter, hasConsequences } from "./faults.js";
import { clientIn } from "./hops.js";
import { LiveTour } from "./live.js";
import type { Pacer } from "./pacer.js";
import { Replay } from "./replay.js";
import { RequestReporter } from "./request.js";

/** Requests that follow each other within this wall time are sent in a row. */
const IN_A_ROW_MS = 2000;

export interface TourState {
  /** The fact in the line. Only a replay goes on without one. */
  readonly fact: Fact | undefined;
  readonly isReplay: boolean;
  /** True while a replay is on its way to the request. */
  readonly isSeeking: boolean;
}

/** The room that an element has for a tour's sentences. */
export interface TourLine {
  readonly hasCaptions: boolean;
  readonly isNarrow: boolean;
}

type Needs = Uses<"store" | "live" | "status" | "display" | "pace" | "actions">;

export class Tour {
  /** True on the site, and once the reader of an embedded cluster has pressed “Play” or acted. */
  hasReader = false;
  /** It is undefined in a lesson, and while the element shows no stage. */
  line: TourLine | undefined;
  readonly #uses: Needs;
  #live: LiveTour | undefined;
  /** The tour that a move in time has interrupted. It goes on if the move has led back on the same branch. */
  #left: LiveTour | undefined;
  #replay: { replay: Replay; flow: Flow } | undefined;
  /** False once the run's captions were skipped, or an action may have made them untrue. */
  #wantsCaptions = true;
  /** True if captions may have to begin. A cluster that plays for hours should not look for them in each frame. */
  #seeksCaptions = true;
  /** The first caption that had not been read when a request interrupted the captions. */
  #unreadStep: number | undefined;
  #isSending = false;
  #requestMs = Number.NEGATIVE_INFINITY;

  constructor(uses: Needs) {
    this.#uses = uses;
    uses.store.observe({
      stateChanged: (before, after) => this.#stateChanged(before, after),
      drawFrame: () => this.#drawn(),
    });
  }

  /** The pacer of the tour or of its replay. */
  get pacer(): Pacer | undefined {
    return (this.#replay?.replay ?? this.#live)?.pacer;
  }

  /** Calls `send`, which makes a request as the given client, and follows it unless that would be in the way. */
  follow<T>(client: number, send: () => T): T {
    const { store, live, status } = this.#uses;
    const nowMs = store.platform.nowMs();
    const interrupts = this.#live?.request?.isWaiting === false;
    const isInARow = interrupts || nowMs - this.#requestMs < IN_A_ROW_MS;
    this.#requestMs = nowMs;
    this.#noteReader();
    this.#isSending = true;
    let sent: T;
    try {
      sent = send();
    } finally {
      this.#isSending = false;
    }
    // Further requests must not cut the consequences of a fault short.
    const isAfterFault = this.#live?.request?.isWaiting || this.#live?.faults?.isOver === false;
    if (isInARow && !isAfterFault) {
      this.end();
    } else if (live.run && this.#isWanted) {
      // A request that is queued behind a waiting one leaves the tour with the waiting one.
      const isQueued = live.run.look((world) => clientIn(world.view(), client)?.queued);
      const request = isQueued ? undefined : reporterOf(live.run, client);
      if (request) {
        this.#interrupt(live.run).request = request;
        // The tour's sentence needs the line.
        status.clear();
      }
    }
    return sent;
  }

  /** Takes note of an action that has been applied. */
  acted(action: Action, by: By): void {
    const { live } = this.#uses;
    if (by !== "person") {
      this.#forgetFuture();
      this.end();
      return;
    }
    this.#noteReader();
    if ("request" in action || "mislead" in action) {
      return;
    }
    this.#wantsCaptions = false;
    if (this.#live?.captions) {
      this.#stop();
    }
    if (live.run && hasConsequences(action) && this.#isWanted && !this.#isBrisk) {
      const tour = this.#interrupt(live.run);
      tour.request ??= reporterOf(live.run, PERSON);
    }
  }

  /** Shows the user's latest answered request again. The cluster stands still meanwhile. */
  startReplay(): void {
    const { store, status, pace, actions } = this.#uses;
    const { ending } = store.state;
    this.#stop();
    actions.withWorld((run) => {
      if (ending && "answered" in ending.what) {
        const replay = new Replay(run, ending.at_us, ending.what.answered);
        this.#replay = { replay, flow: this.#replayFlow(replay) };
        pace.add(this.#replay.flow);
        status.clear();
        pace.play();
      }
    });
  }

  /** Skips the tour or its replay, and the run's remaining captions. Time runs at the usual speed again. */
  end(): void {
    // Every request ends a tour, except the one that the tour is about to follow.
    if (!this.#isSending) {
      this.#wantsCaptions = false;
      this.#stop();
    }
  }

  /** True if the timing is fixed, so that only requests are shown, and no sentence waits for its reader. */
  get #isBrisk(): boolean {
    const { store, pace } = this.#uses;
    return store.state.source === RAFTSCOPE || pace.speedFrom === "link";
  }

  get #isWanted(): boolean {
    const { platform, state } = this.#uses.store;
    return Boolean(
      this.line &&
        (this.#isBrisk ? state.speed === FIRST_SPEED : isSlowMotion(state.speed)) &&
        this.#uses.pace.speedFrom !== "host" &&
        !state.failure &&
        platform.wantsTours?.() &&
        !platform.prefersStillness(),
    );
  }

  #noteReader(): void {
    this.hasReader = true;
    this.#forgetFuture();
  }

  /** An action after going back in time abandons the future, and so its sentences. */
  #forgetFuture(): void {
    const { store, live } = this.#uses;
    if (this.#left || this.#live?.isRerun) {
      this.#stop();
    }
    const events = live.frame?.view.events ?? 0;
    store.set({ told: store.state.told?.filter((it) => it.events <= events) });
  }

  /** Returns the live tour without its sentences, which a new request or fault has made stale. */
  #interrupt(run: RunningWorld): LiveTour {
    const tour = this.#live ?? this.#begin();
    const { fact, isRead } = tour.pacer;
    this.#unreadStep ??= fact?.kind === "caption" && !isRead ? fact.step : run.call("story").length;
    tour.pacer.clear();
    tour.captions = undefined;
    if (!tour.isBrisk) {
      tour.faults ??= new FaultReporter(run.scenario.timing.tick_us);
    }
    return tour;
  }

  #begin(): LiveTour {
    this.#live = new LiveTour(this.#uses, this.#isBrisk, (isMoved) => {
      this.#left = isMoved && this.#live?.faults ? this.#live : undefined;
      if (isMoved) {
        this.#unreadStep = undefined;
      }
      this.#forget();
    });
    this.#uses.pace.add(this.#live);
    return this.#live;
  }

  #stop(): void {
    this.#left = undefined;
    const flow = this.#replay?.flow ?? this.#live;
    if (flow) {
      this.#uses.pace.remove(flow);
    }
  }

  #forget(): void {
    this.#live = undefined;
    this.#replay = undefined;
    this.#seeksCaptions = true;
    this.#uses.store.set({ tour: undefined, caption: undefined });
  }

  #drawn(): void {
    const { state } = this.#uses.store;
    if (!state.seeking) {
      this.#resume();
    }
    if (this.#live && (!this.#isWanted || this.#areCaptionsDue(this.#live))) {
      this.#stop();
    }
    const isWatched = this.hasReader && this.line?.hasCaptions && state.playing && !state.seeking;
    if (this.#seeksCaptions && isWatched && !this.pacer) {
      this.#seeksCaptions = false;
      this.#beginCaptions();
    }
  }

  #resume(): void {
    const { live, pace } = this.#uses;
    if (live.frame && this.#left?.rewindTo(live.frame.view.events)) {
      this.#live = this.#left;
      pace.add(this.#live);
    }
    this.#left = undefined;
  }

  /** True if a request is over, and the captions that it has covered should not wait until the cluster settles. */
  #areCaptionsDue({ request, pacer }: LiveTour): boolean {
    const unread = this.#unreadStep;
    const isFree = this.#wantsCaptions && this.line?.hasCaptions && !request && pacer.isRead;
    return Boolean(
      isFree && unread !== undefined && unread < (this.#uses.live.run?.call("story").length ?? 0),
    );
  }

  #beginCaptions(): void {
    const { state } = this.#uses.store;
    const { run } = this.#uses.live;
    const unread = this.#unreadStep ?? Infinity;
    this.#unreadStep = undefined;
    if (!run || !this.#wantsCaptions || !this.#isWanted || this.#isBrisk) {
      return;
    }
    const steps = run.scenario.story;
    const isTrue =
      narrationSeed(run) === undefined &&
      (mayNarrateRecording(state) || !isChanged(run.interventionsUntil(Infinity)));
    // In the middle of a run, the current captions have been on screen already, unless a request covered them.
    const next = run.now.at_us === 0 ? 0 : Math.min(run.call("story").length, unread);
    if (isTrue && typeof steps !== "string" && next < steps.length) {
      this.#begin().captions = new CaptionReporter(steps, next, () => Boolean(this.line?.isNarrow));
    }
  }

  #replayFlow(replay: Replay): Flow {
    const { store, display, pace } = this.#uses;
    const wasPaused = !pace.playing;
    return {
      after: (_us, elapsedMs) => {
        replay.advance(elapsedMs);
        if (replay.frame) {
          display.showReplay(replay.run, replay.frame);
        }
        return undefined;
      },
      observe: () => {
        const shown = store.state.tour;
        const tour = { fact: replay.pacer.fact, isReplay: true, isSeeking: !replay.frame };
        if (replay.isOver) {
          this.#stop();
        } else if (tour.fact !== shown?.fact || tour.isSeeking !== shown?.isSeeking) {
          store.set({ tour });
        }
      },
      changed: () => this.#stop(),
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

  #stateChanged(before: State, after: State): void {
    const { store, status } = this.#uses;
    const changes = (...names: (keyof State)[]) => names.some((it) => before[it] !== after[it]);
    this.#wantsCaptions ||= changes("run");
    this.#seeksCaptions ||= changes("run", "playing", "speed");
    // The sentences belong to one branch. An action that starts a branch keeps those of its past.
    const branch = after.branches?.shown;
    const isElsewhere =
      branch !== before.branches?.shown &&
      before.branches?.branches.some(({ id }) => id === branch);
    if (changes("run") || isElsewhere) {
      this.#left = undefined;
      this.#unreadStep = undefined;
    }
    if (after.told && (changes("run") || isElsewhere)) {
      store.set({ told: undefined, conclusion: undefined });
    }
    // A message takes the line, and with it the button “Skip”. A menu acts on the present.
    const isCovered = after.playing && after.statusLine && changes("statusLine");
    const isEnded = this.#replay
      ? isCovered || after.opened || changes("speed", "stageMode", "failure")
      : changes("speed", "failure") && !this.#isWanted;
    if (isEnded) {
      this.#stop();
    } else if (this.pacer && after.playing && !before.playing) {
      status.clear();
    }
  }
}

/** Returns a reporter for the request that a client is sending, if there is one. */
function reporterOf(run: RunningWorld, client: number): RequestReporter | undefined {
  const current = run.look((world) => clientIn(world.view(), client)?.current);
  const timeoutUs = run.scenario.clients.request_timeout_us;
  return current && new RequestReporter({ client, ...current }, timeoutUs);
}
