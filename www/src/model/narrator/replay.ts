/** Shows an answered request again. It plays a copy of the run, so the run, its link and the host notice nothing. */
import type { CommandView, Notice, TraceEvent } from "../../../pkg/raftarium.js";
import type { Payload } from "../../base/wasm/match.js";
import { goOn } from "../world/copies.js";
import type { Frame } from "../world/frame.js";
import { withRecent } from "../world/recent-notices.js";
import { RunningWorld } from "../world/running-world.js";
import { FIRST_SPEED } from "../world/speed.js";
import type { Reporter } from "./facts.js";
import { FaultReporter, hasConsequences } from "./faults.js";
import { RequestReporter } from "./request.js";
import { SentenceQueue } from "./sentence-queue.js";

export class Replay {
  readonly run: RunningWorld;
  /** The frame to draw, once the copy has reached the request. */
  frame: Frame | undefined;
  queue = new SentenceQueue();
  isOver = false;
  readonly #endUs: number;
  readonly #request: CommandView;
  /** The moments of the faults and repairs, at which a long wait may end. */
  readonly #faultsUs: number[];
  #reporters: Reporter[] = [];
  #clockUs = 0;
  #isSeeking = false;

  constructor(original: RunningWorld, endUs: number, request: Payload<TraceEvent, "answered">) {
    this.run = RunningWorld.open(original.clock, original.call("recording"), original.seed);
    this.#request = request;
    this.#faultsUs = this.run
      .interventionsUntil(Infinity)
      .flatMap(({ action, at_us }) => (hasConsequences(action) ? at_us : []));
    this.#endUs = endUs;
    this.#seek(endUs - request.took_us);
  }

  /** Plays on for `elapsedMs` of wall time. */
  advance(elapsedMs: number): void {
    if (this.#isSeeking) {
      this.#isSeeking = !this.run.seekOn().done;
    } else {
      const nextUs = this.queue.after(this.#clockUs, elapsedMs, FIRST_SPEED);
      this.#clockUs = Math.min(nextUs, this.#endUs);
      this.run.enter((world) => goOn(world, Math.floor(this.#clockUs)));
    }
    if (this.#isSeeking) {
      this.#redraw();
      return;
    }
    this.#draw(this.run.takeNotices());
    this.isOver = this.#clockUs >= this.#endUs && this.queue.isRead;

    // A long wait is skipped, up to the next fault or repair, or else the last attempt.
    const timeoutUs = this.run.scenario.clients.request_timeout_us;
    const faultUs = this.#faultsUs.find((atUs) => atUs > this.#clockUs) ?? Infinity;
    const resumeUs = Math.min(faultUs - 1, this.#endUs - timeoutUs);
    if (this.queue.isIdle && this.#clockUs + timeoutUs < resumeUs) {
      this.#seek(resumeUs);
      this.#redraw();
    }
  }

  free(): void {
    this.run.free("The replay has ended.");
  }

  #seek(us: number): void {
    const { clients } = this.run.scenario;
    this.queue = new SentenceQueue();
    this.#reporters = [
      new FaultReporter(this.run.scenario),
      new RequestReporter(this.#request, clients),
    ];
    this.run.seek({ to: { time_us: us } });
    this.#isSeeking = true;
    this.#clockUs = us;
  }

  /** Keeps the frame in step with a seek, because panels read both the frame and the run. */
  #redraw(): void {
    this.frame &&= this.run.enter((world) => ({
      view: world.view(),
      messages: world.messages(),
      nowUs: world.nowUs,
      recent: [],
    }));
  }

  #draw(notices: readonly Notice[]): void {
    const nowUs = this.#clockUs;
    const recent = withRecent(this.frame?.recent ?? [], notices, nowUs);
    this.run.enter((world) => {
      this.frame = { view: world.view(), messages: world.messages(), nowUs, recent };
      // An action at the moment of the answer is no part of the request.
      this.queue.observe(
        world,
        this.frame.view,
        notices,
        nowUs < this.#endUs ? this.#reporters : [],
      );
    });
  }
}
