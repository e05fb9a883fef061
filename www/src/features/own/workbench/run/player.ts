/**
 * The run that the workbench shows, and the moment in it. A live cluster is a recording that is
 * made a little ahead of the cursor, and made again after each action.
 *
 * The event `moved` follows every change. The event `settled` leaves out the frames of playing.
 */

import { errorText } from "../../../../base/wasm/errors.js";
import { Ticker } from "../../../../cluster/ui/ticker.js";
import type { Action, Plan, Play } from "../../judge/plan.js";
import type { Settings } from "../../judge/protocol.js";
import { replayRun } from "../../judge/workers.js";
import { Recording, type Step } from "./recording.js";
import { Traces } from "./traces.js";

/** The simulated time for which a cluster plays at most. Each action replays all of it. */
export const PLAY_US_MAX = 120_000_000;
const AHEAD_US = 2_000_000;
/** All replicas have started by this time. */
const STARTED_US = 1000;
/** The time that a request or an `init` takes to its replica. */
const NEAR_US = 500;

/** A run to show: a row of the checklist, or else the live cluster. */
export interface Choice {
  readonly plan: Plan;
  readonly row?: { readonly id: string; readonly title: string };
  /** The moment to show. The default is the failure, or the start of a run without one. */
  readonly cursorUs?: number | undefined;
  /** The latest moment that the user has seen. The default is that of the last action. */
  readonly reachedUs?: number;
}

export type Mode = "test" | "play";
/** The reason for a replay: another run, a change of the shown one, or more time. */
type Purpose = "open" | "act" | "extend";

export class Player extends EventTarget {
  /** The code in the editor, and its settings. */
  code = "";
  settings: Settings | undefined;
  mode: Mode = "test";
  /** The last run of each mode. */
  choices: Partial<Record<Mode, Choice>> = {};
  recording: Recording | undefined;
  traces: Traces | undefined;
  cursorUs = 0;
  readonly ticker = new Ticker();
  problem: string | undefined;
  /** The last live cluster whose actions were discarded. The user can still keep it as a test. */
  discarded: Choice | undefined;

  /** The replay that is under way. While it only extends the recording, time goes on. */
  #loading: { stop: AbortController; purpose: Purpose } | undefined;
  /** The latest moment of the live cluster that the user has seen. */
  #reachedUs = 0;

  get isPlaying(): boolean {
    return this.ticker.isRunning;
  }

  get choice(): Choice | undefined {
    return this.choices[this.mode];
  }

  get step(): Step | undefined {
    return this.recording?.stepAt(this.cursorUs);
  }

  get isLoading(): boolean {
    return (
      this.#loading !== undefined &&
      (this.#loading.purpose !== "extend" || this.cursorUs === this.recording?.endUs)
    );
  }

  /** True while the recording is still that of the previous choice. */
  get isOpening(): boolean {
    return this.#loading?.purpose === "open";
  }

  /** True if the code has changed since the recording was made. */
  get isStale(): boolean {
    return this.recording !== undefined && this.recording.code !== this.code;
  }

  /** The end of the timeline. A live cluster does not show its future. */
  get endUs(): number {
    const endUs = this.recording?.endUs ?? 0;
    return this.mode === "play" ? Math.min(endUs, this.#reachedUs) : endUs;
  }

  /** The run's failure, unless the live cluster has yet to reach it. */
  get failure() {
    return this.endUs === this.recording?.endUs ? this.recording.run.failure : undefined;
  }

  /** The time of an action that is made now. A failed run can only be changed before its last step. */
  get actionUs(): number {
    return Math.max(
      STARTED_US,
      Math.min(this.cursorUs, (this.failure?.at_us ?? Number.POSITIVE_INFINITY) - 1),
    );
  }

  /** Gives up a run that is being opened. */
  cancel(): void {
    if (this.isOpening) {
      this.#loading?.stop.abort();
      this.#loading = this.recording = undefined;
      this.pause();
    }
  }

  /** Forgets all runs. */
  close(): void {
    this.#loading?.stop.abort();
    this.traces?.stop();
    this.#noteDiscarded([]);
    this.#loading = this.recording = this.traces = this.problem = undefined;
    [this.mode, this.choices, this.cursorUs] = ["test", {}, 0];
    this.pause();
  }

  /** Shows a run, paused. Returns false if that fails, or another run is opened meanwhile. */
  open(choice: Choice, code = this.code): Promise<boolean> {
    this.pause();
    return this.#load(choice, code, "open");
  }

  /** Makes the shown run again with the code in the editor. */
  repeat(): void {
    if (this.choice) {
      const cursorUs = this.mode === "play" ? this.cursorUs : undefined;
      void this.open({ ...this.choice, cursorUs });
    }
  }

  /** Returns to the last run of a mode. The first “Play” starts a cluster. */
  async turnTo(mode: Mode): Promise<void> {
    const choice = this.choices[mode];
    if (choice && (mode !== this.mode || !this.recording)) {
      await this.open(choice);
    } else if (!choice && mode === "play") {
      await this.startCluster(this.clusterSize);
    }
  }

  get clusterSize(): number {
    return this.settings?.stage === "store" ? 1 : (this.settings?.nodes ?? 3);
  }

  async startCluster(nodes: number): Promise<void> {
    const seed = (this.choices.play?.plan.seed ?? 0) + 1;
    const play = { from_us: 0, actions: [], until_us: AHEAD_US };
    const plan = { stage: this.settings?.stage, seed, nodes, faults: [], play };
    if (await this.open({ plan, cursorUs: STARTED_US })) {
      this.resume();
    }
  }

  /** Acts at the cursor, which discards later actions. In a test, the user takes over from its script. */
  async act(action: Action): Promise<void> {
    if (!this.choice || this.isOpening) {
      return;
    }
    const [{ plan }, at_us, takesOver] = [this.choice, this.actionUs, this.mode === "test"];
    const earlier = plan.play?.actions.filter((done) => done.at_us <= at_us) ?? [];
    const from_us = Math.min(at_us, plan.play?.from_us ?? at_us);
    const play = ahead({ from_us, actions: [...earlier, { at_us, action }] }, at_us);
    // While time stands still, go on to the step that the action causes.
    const causesStep =
      !this.isPlaying &&
      ["restart", "reboot", "time_out", "write", "read", "cas"].includes(action.kind);
    const cursorUs = at_us + (causesStep ? NEAR_US : 0);
    if ((await this.#load({ plan: { ...plan, play }, cursorUs }, this.code)) && takesOver) {
      this.resume();
    }
  }

  /** Pauses at a moment. */
  goTo(us: number): void {
    if (!this.#loading || this.#loading.purpose === "extend") {
      this.#move(us);
      this.pause();
    }
  }

  goToFailure(): void {
    this.goTo(this.recording?.blamed?.us ?? this.endUs);
  }

  /** Goes to the next or previous step, or to the next or previous one that changes a reported state. */
  stepBy(by: 1 | -1, onlyChanges = false): void {
    const { recording, cursorUs } = this;
    if (recording) {
      const fits = (step: Step) =>
        by * (step.us - cursorUs) > 0 && (!onlyChanges || recording.changesOf(step).length > 0);
      this.goTo(
        by > 0
          ? (recording.steps.find(fits)?.us ?? recording.endUs)
          : (recording.steps.findLast(fits)?.us ?? 0),
      );
    }
  }

  pause(): void {
    this.ticker.stop();
    this.#settle();
  }

  /** Lets time run. At the end of a run, it starts again from the beginning. */
  toggle(): void {
    if (this.isPlaying) {
      this.pause();
    } else {
      this.#move(this.#isOver ? 0 : this.cursorUs);
      this.resume();
    }
  }

  resume(): void {
    if (this.isPlaying || !this.recording || this.#isOver) {
      return;
    }
    if (this.mode === "play" && this.isStale && this.choice) {
      void this.#load({ ...this.choice, cursorUs: this.cursorUs }, this.code);
    }
    this.ticker.start((ms) => {
      if (this.recording && !this.isLoading) {
        this.#move(this.recording.playback.after(this.cursorUs, ms));
        if (this.#isOver) {
          this.pause();
        }
      }
    });
    this.#settle();
  }

  get #canGrow(): boolean {
    const { run, plan } = this.recording ?? {};
    const play = this.mode === "play" && !run?.failure && !this.problem ? plan?.play : undefined;
    return play !== undefined && play.until_us < play.from_us + PLAY_US_MAX;
  }

  get #isOver(): boolean {
    return this.cursorUs >= (this.recording?.endUs ?? 0) && !this.#canGrow;
  }

  #move(us: number): void {
    const { recording, choice } = this;
    if (!recording || !choice) {
      return;
    }
    const cursorUs = Math.min(
      recording.endUs,
      Math.max(recording.steps[0]?.us ?? 0, Math.round(us)),
    );
    this.cursorUs = cursorUs;
    this.#reachedUs = Math.max(this.#reachedUs, cursorUs);
    const moved = { ...choice, cursorUs, reachedUs: this.#reachedUs };
    this.choices[this.mode] = moved;
    const { play } = choice.plan;
    if (play && this.#canGrow && !this.#loading && recording.endUs - cursorUs < AHEAD_US / 2) {
      void this.#load(
        { ...moved, plan: { ...choice.plan, play: ahead(play, recording.endUs) } },
        recording.code,
        "extend",
      );
    }
    void this.#trace();
    this.dispatchEvent(new Event("moved"));
  }

  async #trace(): Promise<void> {
    while (this.step && (await this.traces?.fetch(this.step))) {
      this.dispatchEvent(new Event("moved"));
    }
  }

  async #load(choice: Choice, code: string, purpose: Purpose = "act"): Promise<boolean> {
    const loading = { stop: new AbortController(), purpose };
    this.#loading?.stop.abort();
    [this.#loading, this.problem, this.mode] = [loading, undefined, choice.row ? "test" : "play"];
    if (this.mode === "play") {
      this.#noteDiscarded(choice.plan.play?.actions ?? []);
    }
    this.choices[this.mode] = choice;
    this.#settle();
    try {
      const replay = await replayRun(code, choice.plan, loading.stop.signal);
      loading.stop.signal.throwIfAborted();
      const recording = new Recording(code, choice.plan, replay);
      [this.recording, this.traces, this.#loading] = [
        recording,
        new Traces(recording, this.traces),
        undefined,
      ];
      if (purpose !== "extend") {
        this.#reachedUs = choice.reachedUs ?? choice.plan.play?.actions.at(-1)?.at_us ?? 0;
        this.cursorUs = choice.cursorUs ?? recording.blamed?.us ?? replay.run.failure?.at_us ?? 0;
      }
      this.#move(this.cursorUs);
      this.#settle();
      return true;
    } catch (error) {
      if (!loading.stop.signal.aborted) {
        this.#loading = this.recording = undefined;
        this.problem = errorText(error);
        this.pause();
      }
      return false;
    }
  }

  #noteDiscarded(remaining: Play["actions"]): void {
    const { play: live } = this.choices;
    if (live?.plan.play?.actions.some((action) => !remaining.includes(action))) {
      this.discarded = live;
    }
  }

  #settle(): void {
    this.dispatchEvent(new Event("moved"));
    this.dispatchEvent(new Event("settled"));
  }
}

/** Returns a play that lasts beyond `us`. The margin grows with the time, so that all replays together take linear time. */
function ahead(play: Omit<Play, "until_us">, us: number): Play {
  const until_us = Math.round(us + Math.max(AHEAD_US, us / 4));
  return { ...play, until_us: Math.min(until_us, play.from_us + PLAY_US_MAX) };
}
