/**
 * Connects the stage to a lesson's step. It highlights the step's subjects and the names that the
 * user points at.
 */

import type { StepSubject, View } from "../../../../pkg/raftarium.js";
import type { DirectedStage, Director } from "../../../cluster/stage/director.js";
import type { Controller } from "../../../model/controller.js";
import type { DescribeFrame } from "../../../model/describe/frame-picture.js";
import type { State } from "../../../model/state/state.js";
import type { Drawing } from "../../../picture/paint/drawing.js";
import type { Look } from "../../../picture/paint/look.js";
import type { Scene } from "../../../picture/scene/scene.js";
import { Spotlight } from "../../../picture/scene/spotlight.js";
import type { Subject } from "../../../picture/scene/subject.js";
import type { GuideState } from "../guide-state.js";
import { namesOf, outlinesNamed, outlinesOf } from "./overlays/highlights.js";
import { leasesText } from "./overlays/leases.js";
import { harmShown, stepPicture } from "./step-picture.js";

/** The duration of the fade that dims the rest of the stage once the step's moment is reached. */
const FADE_IN_MS = 320;

export class StepLink implements Director {
  readonly #controller: Controller;
  /** The wall time at which the stage came to rest at the step's moment. */
  #restsSinceMs: number | undefined;

  constructor(controller: Controller) {
    this.#controller = controller;
  }

  readonly describe: DescribeFrame = (playback, run, frame, setting) => {
    const { pointing } = playback.state;
    const named = pointing?.on === "text" ? pointing.names : [];
    return stepPicture(this.#spotlight(setting.reducedMotion), named)(
      playback,
      run,
      frame,
      setting,
    );
  };

  still(drawn: Look | undefined) {
    return stepPicture(drawn?.spotlight ?? new Spotlight());
  }

  harm(view: View) {
    const { run, guide } = this.#controller.state;
    return harmShown(run, view, guide);
  }

  overlayText({ leases }: Scene) {
    return leases && leasesText(leases);
  }

  boxesOf(drawing: Drawing, subject: StepSubject | "named") {
    return subject === "named"
      ? outlinesNamed(drawing, drawing.look.named ?? [])
      : outlinesOf(drawing, subject);
  }

  /**
   * Returns the highlight on the current step's subjects for the next frame. Once the run pauses at
   * the step, the highlight fades in over several frames, unless `atOnce` is set.
   */
  #spotlight(atOnce: boolean): Spotlight {
    const { guide, playing } = this.#controller.state;
    const about = guide && isAtStep(guide) ? (guide.lesson.steps[guide.at]?.about ?? []) : [];
    if (about.length === 0 || playing || guide?.phase !== "waiting") {
      this.#restsSinceMs = undefined;
      return new Spotlight(about);
    }
    const nowMs = this.#controller.platform.nowMs();
    this.#restsSinceMs ??= nowMs - 1;
    const strength = atOnce ? 1 : Math.min(1, (nowMs - this.#restsSinceMs) / FADE_IN_MS);
    if (strength < 1) {
      this.#controller.redraw();
    }
    return new Spotlight(about, strength);
  }

  /** Highlights in the text the names of the item that the user points at on the stage. */
  pointAt(drawing: Drawing | undefined, subject: Subject | undefined): void {
    const names = drawing && subject ? namesOf(drawing, subject) : [];
    const controller = this.#controller;
    if (names.length > 0) {
      controller.set({ pointing: { on: "stage", names } });
    } else if (controller.state.pointing?.on === "stage") {
      controller.set({ pointing: undefined });
    }
  }

  /**
   * Stops pointing at a name in the text. Touch has no event for leaving a name, so the next touch
   * calls this.
   */
  release(): void {
    if (this.#controller.state.pointing?.on === "text") {
      this.#controller.set({ pointing: undefined });
    }
  }

  stateChanged(before: State, after: State, stage: DirectedStage): void {
    const [was, is] = [before.guide, after.guide];
    const isSameStep = was?.lesson === is?.lesson && was?.at === is?.at;
    // A verdict takes room from the stage, but the outcome must be shown in the picture that was asked about.
    if ((was?.guessed || is?.guessed) && !(isSameStep && was?.guessed === is?.guessed)) {
      stage.keepKind(isSameStep && Boolean(is?.guessed));
    }
    if (was !== is) {
      // The announced harm depends on the step.
      stage.requestUpdate();
    }
    if (was?.at !== is?.at) {
      this.release();
    }
    if (was !== is || before.pointing !== after.pointing) {
      this.#controller.redraw();
    }
  }
}

/**
 * True if the guide is playing towards the step or waiting at it, and the user has not yet acted,
 * made a prediction that plays on, or asked for the solution.
 */
function isAtStep({ phase, made, guessed, shown, lesson, at }: GuideState): boolean {
  const step = lesson.steps[at];
  const hasPlayedOn = guessed && step?.task?.until_us !== step?.at_us;
  return (phase === "moving" || phase === "waiting") && made.length === 0 && !hasPlayedOn && !shown;
}
