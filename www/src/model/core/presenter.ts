/**
 * Passes the frames of one world to the stage, the panels and the host. Pauses the world at events
 * that the user must not miss.
 */
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import status from "../../../../src/text/en/status.json" with { type: "json" };
import type { Notice, SeekProgress, View } from "../../../pkg/raftarium.js";
import { momentText } from "../../base/text/branches.js";
import { withNotices } from "../../base/text/events/journal.js";
import { isAlarming, noticeText, staleReadText } from "../../base/text/events/notices.js";
import { diskFaultText, lossText, violationText } from "../../base/text/events/violations.js";
import { shownError } from "../../base/text/failures.js";
import { flawsText } from "../../base/text/flaws.js";
import { sentence, sentenceCase } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { errorText, isSimulationError } from "../../base/wasm/errors.js";
import { tagOf } from "../../base/wasm/match.js";
import { hasBug } from "../../base/wasm/rules.js";
import type { Controller } from "./controller.js";
import { failureOf, type When } from "./events.js";
import { recentAfterJump, withRecent } from "./time/recent-notices.js";
import { ownEndingIn } from "./world/details.js";
import type { FrameSink } from "./world/frame-loop.js";
import { isQuiet } from "./world/quiet.js";
import type { RunningWorld } from "./world/running-world.js";

/** The interval between panel updates while the world runs. The stage is updated in every frame. */
const PANELS_MS = 125;
/** The interval while the side panel is closed and the cluster is quiet, so that only the time changes. */
const QUIET_PANELS_MS = 400;
/** A sentence stays this long in the status line while the world runs. */
const SAID_MS = 6000;
/** The number of notices from which the journal is rebuilt after a seek. */
const JOURNAL_MAX = 300;
/**
 * The status messages that apply only before the first event. They are cleared once an event has
 * run.
 */
export const startStatuses = () => [status.paused_at_start, status.paused_for_stillness];

export class Presenter implements FrameSink {
  readonly #controller: Controller;
  readonly #run: RunningWorld;
  #recent: readonly Notice[] = [];
  #panelsMs = 0;
  /** The notices since the last panel update. */
  #unreported: Notice[] = [];
  /**
   * A counter that increases whenever the world jumps to another moment, including at each stage of
   * a seek.
   */
  #moves = 0;
  /** The error of the last frame that could not be shown. */
  #lastError: string | undefined;

  constructor(controller: Controller, run: RunningWorld) {
    this.#controller = controller;
    this.#run = run;
  }

  /**
   * True if this world is still the displayed one. Check this after each event sent to the host,
   * whose listener may open another world.
   */
  get #isShown(): boolean {
    return this.#run === this.#controller.run;
  }

  frame(nowUs: number, notices: readonly Notice[]): void {
    const controller = this.#controller;
    this.#recent = withRecent(this.#recent, notices, nowUs);
    const seen = this.#run.enter((world) => ({ view: world.view(), messages: world.messages() }));
    const frame = { ...seen, nowUs, recent: this.#recent };
    controller.frame = frame;
    this.#run.drawn(frame.view.events);
    if (controller.playing) {
      this.#leaveHarm();
    }
    this.#haltAtHarm(frame.view, notices);
    if (!this.#isShown) {
      return;
    }
    const { tour } = controller.state;
    controller.tour.observe(frame.view);
    for (const observer of controller.observers) {
      observer.drawFrame?.(frame, notices);
    }
    controller.guide?.drawn(frame);
    this.#unreported.push(...notices);

    const nowMs = controller.platform.nowMs();
    const { status: said, stepped, playing } = controller.state;
    // A single step is no longer “just now” once the world plays.
    const isOld = playing && said !== "" && (stepped || nowMs - controller.saidMs >= SAID_MS);
    if (isOld || (frame.view.events > 0 && startStatuses().includes(said))) {
      controller.set({ status: "" });
    }
    // The panels must agree with a tour's sentence.
    const isNewHop = tour !== controller.state.tour;
    const showsOnlyTime = controller.state.panel === "closed" && isQuiet(frame, controller.speed);
    const intervalMs = showsOnlyTime ? QUIET_PANELS_MS : PANELS_MS;
    if (!playing || isNewHop || nowMs - this.#panelsMs >= intervalMs) {
      this.#panelsMs = nowMs;
      const ending = ownEndingIn(this.#unreported) ?? controller.state.ending;
      const journal = withNotices(
        controller.state.journal,
        this.#unreported.splice(0),
        this.#run.scenario.timing?.tick_us,
      );
      const slipping = controller.loop?.slipping ?? false;
      controller.set({ ...controller.time.now(), frame, journal, ending, slipping });
    }

    // Notify the host last. If a listener goes back in time, the remaining notices have not
    // happened, so skip them.
    const moves = this.#moves;
    for (const notice of notices) {
      if (this.#isShown && moves === this.#moves) {
        controller.send("raft-notice", notice);
      }
    }
  }

  moved(progress: SeekProgress, from: When | undefined): void {
    const controller = this.#controller;
    const { done, found, now } = progress;
    this.#recent = this.#run.enter((world) => recentAfterJump(world, progress));
    this.#moves += 1;
    controller.tour.end();
    this.#leaveHarm();
    this.#unreported = [];
    if (!done) {
      controller.set({ seeking: progress });
      return;
    }
    const branch = controller.state.branches?.shown;
    const notices = this.#run.look((world) => world.journal(JOURNAL_MAX)) ?? [];
    const journal = withNotices([], notices, this.#run.scenario.timing?.tick_us);
    // In a busy cluster, the journal omits some recent notices.
    const ending = ownEndingIn(this.#recent) ?? ownEndingIn(notices);
    controller.set({ ...controller.time.now(), seeking: undefined, journal, ending });
    const quietStatus = say(status.at, { moment: momentText(now) });
    controller.set({ quietStatus });
    controller.say(found ? quietStatus : status.there_is_none);
    if (from && (branch !== controller.state.branches?.shown || now.events < from.events)) {
      controller.send("raft-rewind", { from, to: { events: now.events, at_us: now.at_us } });
    }
  }

  failed(error: unknown): void {
    const controller = this.#controller;
    if (!this.#isShown) {
      // The world was closed during the frame, so ignore the error.
    } else if (this.#run.broken) {
      controller.session.recover();
    } else if (isSimulationError(error)) {
      // For example, a recorded action could not be applied. The world itself is unchanged.
      controller.pause();
      const message = () => say(words.action_failed, { reason: sentenceCase(shownError(error)) });
      controller.fail({ ...failureOf(error), message });
    } else if (controller.playing || errorText(error) !== this.#lastError) {
      // Pausing requests another frame, which will probably fail in the same way. Report the error
      // only once.
      this.#lastError = errorText(error);
      console.error(error);
      controller.pause();
      controller.fail({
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
    if (this.#controller.state.harm) {
      this.#controller.closeFailure();
    }
  }

  #haltAtHarm(view: View, notices: readonly Notice[]): void {
    const { violation } = view;
    const halt = (harm: () => string, end: "has_stopped" | "is_paused") => {
      const message = () => {
        const flaws = flawsText(view, this.#run);
        return joined("sentences", [harm(), flaws && sentence(flaws), words[end]]);
      };
      this.#controller.pause();
      this.#controller.halted = true;
      this.#controller.say("");
      this.#controller.fail({ message, code: "stopped" }, harm);
    };
    if (violation && this.#controller.playing) {
      const loss = () =>
        lossText(violation, view, (id, index) => this.#run.call("entry", id, index));
      halt(
        () => joined("sentences", [loss(), violationText(violation), diskFaultText(view)]),
        "has_stopped",
      );
    }
    // Pause at an alarming event, such as a stale read, but only if a Raft rule is deliberately
    // broken to demonstrate it. Correct Raft can cause such events too: it may serve stale reads on
    // request, and may be stuck for a while. Violations are excluded here, because the world stops
    // at them by itself unless its scenario lets it continue.
    const alarm = notices.findLast((notice) => isAlarming(notice) && !("violated" in notice.what));
    if (alarm && hasBug(view) && this.#isShown && this.#controller.playing) {
      // Remove the notice's remark that some rule is broken, because `halt` goes on to name the
      // rule.
      halt(
        () =>
          "stale_read" in alarm.what && tagOf(alarm.what.stale_read.voided_by) === "flaw"
            ? staleReadText(alarm.what.stale_read)
            : noticeText(alarm),
        "is_paused",
      );
    }
  }
}
