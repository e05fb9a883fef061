/** Shows an answered request again. It plays a copy of the run, so the run, its link and the host notice nothing. */
import type { Notice, TraceEvent } from "../../../../pkg/raftarium.js";
import type { Payload } from "../../../base/wasm/match.js";
import type { Frame } from "../session.js";
import { FIRST_SPEED } from "../speed.js";
import { withRecent } from "../time/recent-notices.js";
import { goOn } from "../world/copies.js";
import { RunningWorld } from "../world/running-world.js";
import { Pacer } from "./pacer.js";

/** After a long wait, the replay resumes this many latencies before the answer, which is enough for one attempt. */
const LAST_HOPS = 8;

export class Replay {
  readonly run: RunningWorld;
  /** The frame to draw, once the copy has reached the request. */
  frame: Frame | undefined;
  pacer: Pacer;
  isOver = false;
  readonly #endUs: number;
  #clockUs = 0;
  #isSeeking = false;

  constructor(original: RunningWorld, endUs: number, request: Payload<TraceEvent, "answered">) {
    this.run = RunningWorld.open(original.clock, original.call("recording"), original.seed);
    this.pacer = new Pacer(request);
    this.#endUs = endUs;
    this.#seek(endUs - request.took_us);
  }

  /** Plays on for `elapsedMs` of wall time. */
  advance(elapsedMs: number): void {
    if (this.#isSeeking) {
      this.#isSeeking = !this.run.seekOn().done;
    } else {
      const nextUs = this.pacer.after(this.#clockUs, elapsedMs, FIRST_SPEED);
      this.#clockUs = Math.min(nextUs, this.#endUs);
      this.run.enter((world) => goOn(world, Math.floor(this.#clockUs)));
    }
    if (this.#isSeeking) {
      this.#redraw();
      return;
    }
    this.#draw(this.run.takeNotices());
    this.isOver = this.#clockUs >= this.#endUs;

    const { hop, isWaiting, latencyUs, request } = this.pacer;
    const resumeUs = Math.floor(this.#endUs - LAST_HOPS * latencyUs);
    if (!hop && this.#clockUs < resumeUs) {
      this.#seek(resumeUs);
      this.pacer = new Pacer(request);
      this.#redraw();
    } else if (isWaiting && this.#clockUs >= resumeUs) {
      this.pacer.resume();
    }
  }

  free(): void {
    this.run.free("The replay has ended.");
  }

  #seek(us: number): void {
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
      this.pacer.observe(world, this.frame.view);
    });
  }
}
