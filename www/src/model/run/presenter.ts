/**
 * Passes the frames of one world to the stage, the panels and the host. Pauses the world at events
 * that the user must not miss.
 */

import words from "../../../../src/text/en/failures.json" with { type: "json" };
import statusWords from "../../../../src/text/en/status.json" with { type: "json" };
import type { Notice, SeekProgress, View } from "../../../pkg/raftarium.js";
import { momentText } from "../../base/text/branches.js";
import { withNotices } from "../../base/text/events/journal.js";
import { isAlarming, noticeText, staleReadText } from "../../base/text/events/notices.js";
import { diskFaultText, lossText, violationText } from "../../base/text/events/violations.js";
import { sourceError } from "../../base/text/failures.js";
import { flawsText } from "../../base/text/flaws.js";
import { sentence, sentenceCase } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { errorText, isSimulationError } from "../../base/wasm/errors.js";
import { tagOf } from "../../base/wasm/match.js";
import { hasBug } from "../../base/wasm/rules.js";
import { failureOf } from "../state/events.js";
import { branchesNow } from "../state/time-state.js";
import type { Frame } from "../world/frame.js";
import { recentAfterJump, withRecent } from "../world/recent-notices.js";
import type { RunningWorld, When } from "../world/running-world.js";
import type { FrameSink } from "./frame-loop.js";
import type { Basics } from "./live.js";
import type { Pace } from "./pace.js";
import { type Display, JOURNAL_MAX } from "./shown.js";

/** The interval between panel updates while the world runs. The stage is updated in every frame. */
const PANELS_MS = 125;
/** The interval while the side panel is closed and the cluster is quiet, so that only the time changes. */
const QUIET_PANELS_MS = 400;

interface Harm {
  readonly text: () => string;
  readonly end: "has_stopped" | "is_paused";
}

type Needs = Basics & { readonly display: Display; readonly pace: Pace };

export class Presenter implements FrameSink {
  readonly #uses: Needs;
  readonly #run: RunningWorld;
  readonly #recover: () => void;
  #recent: readonly Notice[] = [];
  #panelsMs = 0;
  /** The notices that only the flows have seen. */
  #undrawn: Notice[] = [];
  /** True if a flow has a new sentence, with which the panels must agree. */
  #hasNews = false;
  /** The notices since the last panel update. */
  #unreported: Notice[] = [];
  /**
   * A counter that increases whenever the world jumps to another moment, including at each stage of
   * a seek.
   */
  #moves = 0;
  /** The harm at which the run stands. It is kept while `Pace.isHalting`. */
  #harm: Harm | undefined;
  /** The error of the last frame that could not be shown. */
  #lastError: string | undefined;

  constructor(uses: Needs, run: RunningWorld, recover: () => void) {
    this.#uses = uses;
    this.#run = run;
    this.#recover = recover;
  }

  /**
   * True if this world is still the live one. Check this after each event sent to the host,
   * whose listener may open another world.
   */
  get #isLive(): boolean {
    return this.#run === this.#uses.live.run;
  }

  pass(nowUs: number, notices: readonly Notice[]): Frame {
    const { store, live, pace } = this.#uses;
    this.#recent = withRecent(this.#recent, notices, nowUs);
    const seen = this.#run.enter((world) => ({ view: world.view(), messages: world.messages() }));
    const frame = {
      ...seen,
      nowUs: this.#run.timekeeping.frameUs(seen.view, nowUs),
      recent: this.#recent,
    };
    live.frame = frame;
    this.#run.drawn(frame.view.events);
    if (pace.playing) {
      this.#leaveHarm();
    }
    const unobserved = store.state;
    pace.observe(frame, notices);
    this.#hasNews ||= unobserved !== store.state;
    this.#undrawn.push(...notices);
    return frame;
  }

  frame(nowUs: number, latest: readonly Notice[]): void {
    const { store, live, guide, status, display, pace } = this.#uses;
    const frame = this.pass(nowUs, latest);
    const notices = this.#undrawn.splice(0);
    this.#haltAtHarm(frame.view, notices);
    if (!this.#isLive) {
      return;
    }
    for (const observer of store.observers) {
      observer.drawFrame?.(display.shown.frame ?? frame, notices);
    }
    guide()?.drawn(frame);
    this.#unreported.push(...notices);

    const nowMs = store.platform.nowMs();
    status.expire(frame);
    const showsOnlyTime = store.state.panel === "closed" && pace.quiet.isSettled(pace.speed);
    const intervalMs = showsOnlyTime ? QUIET_PANELS_MS : PANELS_MS;
    const hasMoved = this.#run.timekeeping.showsMove(notices);
    if (!pace.playing || this.#hasNews || hasMoved || nowMs - this.#panelsMs >= intervalMs) {
      this.#hasNews = false;
      this.#panelsMs = nowMs;
      const journal = withNotices(
        store.state.journal,
        this.#unreported.splice(0),
        this.#run.scenario.timing?.tick_us,
      );
      const slipping = live.loop?.slipping ?? false;
      store.set({
        ...branchesNow(live.run, store.state),
        shown: display.shown,
        frame,
        journal,
        slipping,
      });
    }

    // Notify the host last. If a listener goes back in time, the remaining notices have not
    // happened, so skip them.
    const moves = this.#moves;
    for (const notice of notices) {
      if (this.#isLive && moves === this.#moves) {
        store.send("raft-notice", notice);
      }
    }
  }

  moved(progress: SeekProgress, from: When | undefined): void {
    const { store, live, status, pace } = this.#uses;
    const { done, found, now } = progress;
    this.#recent = this.#run.enter((world) => recentAfterJump(world, progress));
    this.#moves += 1;
    pace.moved();
    this.#leaveHarm();
    this.#undrawn = [];
    this.#unreported = [];
    if (!done) {
      store.set({ seeking: progress });
      return;
    }
    const branch = store.state.branches?.shown;
    const notices = this.#run.look((world) => world.journal(JOURNAL_MAX)) ?? [];
    const journal = withNotices([], notices, this.#run.scenario.timing?.tick_us);
    store.set({ ...branchesNow(live.run, store.state), seeking: undefined, journal });
    for (const observer of store.observers) {
      observer.moved?.();
    }
    // The status belongs to the moment that the run has left, unless this is the replay that a link began.
    if (from || store.state.statusLine?.kind !== "summary") {
      status.clear();
    }
    if (!found) {
      status.show(statusWords.there_is_none);
    } else if (from) {
      // Only a seek is announced. A figure also replays its run whenever it comes into view.
      status.show(say(statusWords.at, { moment: momentText(now) }), "moment");
    }
    if (from && (branch !== store.state.branches?.shown || now.events < from.events)) {
      store.send("raft-rewind", { from, to: { events: now.events, at_us: now.at_us } });
    }
  }

  failed(error: unknown): void {
    const { store, pace } = this.#uses;
    if (!this.#isLive) {
      // The world was closed during the frame, so ignore the error.
    } else if (this.#run.broken) {
      this.#recover();
    } else if (isSimulationError(error)) {
      // For example, a recorded action could not be applied. The world itself is unchanged.
      pace.pause();
      const message = () => say(words.action_failed, { reason: sentenceCase(sourceError(error)) });
      store.fail({ ...failureOf(error), message });
    } else if (pace.playing || errorText(error) !== this.#lastError) {
      // Pausing requests another frame, which will probably fail in the same way. Report the error
      // only once.
      this.#lastError = errorText(error);
      console.error(error);
      pace.pause();
      store.fail({
        message: () => say(words.not_shown, { error: errorText(error) }),
        code: "page",
      });
    }
  }

  /**
   * Closes the message about a halt at a violation or an alarming event, because that message
   * applies only to the moment of the halt. Other failures stay until the user closes them.
   */
  #leaveHarm(): void {
    const { store } = this.#uses;
    if (store.state.harm) {
      store.closeFailure();
    }
  }

  #haltAtHarm(view: View, notices: readonly Notice[]): void {
    const { store, status, pace } = this.#uses;
    if (!pace.isHalting) {
      const goesOn = pace.playing || this.#run.timekeeping.showsMove(notices);
      this.#harm = goesOn ? this.#harmIn(view, notices) : undefined;
    }
    const harm = this.#harm;
    pace.isHalting = harm !== undefined && pace.delaysHalt;
    if (harm && !pace.isHalting) {
      const message = () => {
        const flaws = flawsText(view, this.#run);
        return joined("sentences", [harm.text(), flaws && sentence(flaws), words[harm.end]]);
      };
      pace.enter({ kind: "halted" });
      status.clear();
      store.fail({ message, code: "stopped" }, harm.text);
    }
  }

  #harmIn(view: View, notices: readonly Notice[]): Harm | undefined {
    const { violation } = view;
    if (violation) {
      const loss = () =>
        lossText(violation, view, (id, index) => this.#run.call("entry", id, index));
      const text = () =>
        joined("sentences", [loss(), violationText(violation), diskFaultText(view)]);
      return { text, end: "has_stopped" };
    }
    // Pause at an alarming event, such as a stale read, but only if a Raft rule is deliberately
    // broken to demonstrate it. Correct Raft can cause such events too: it may serve stale reads on
    // request, and may be stuck for a while. Violations are excluded here, because the world stops
    // at them by itself unless its scenario lets it continue.
    const alarm = notices.findLast((notice) => isAlarming(notice) && !("violated" in notice.what));
    if (!alarm || !hasBug(view)) {
      return undefined;
    }
    // Remove the notice's remark that some rule is broken, because the message goes on to name the rule.
    const text = () =>
      "stale_read" in alarm.what && tagOf(alarm.what.stale_read.voided_by) === "flaw"
        ? staleReadText(alarm.what.stale_read)
        : noticeText(alarm);
    return { text, end: "is_paused" };
  }
}
