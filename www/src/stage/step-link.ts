/**
 * Connects the stage to a lesson's step. It highlights the step's subjects and the names that the
 * user points at.
 */
import type { Controller } from "../core/controller.js";
import type { GuideState } from "../core/guide-state.js";
import type { State } from "../core/state.js";
import { Spotlight } from "../picture/spotlight.js";
import type { Name } from "../picture/subject.js";

/** The duration of the fade that dims the rest of the stage once the step's moment is reached. */
const FADE_IN_MS = 320;

export class StepLink {
  readonly #controller: () => Controller;
  /** The wall time at which the stage came to rest at the step's moment. */
  #restsSinceMs: number | undefined;

  constructor(controller: () => Controller) {
    this.#controller = controller;
  }

  /**
   * Returns the highlight on the current step's subjects for the next frame. Once the run pauses at
   * the step, the highlight fades in over several frames, unless `atOnce` is set.
   */
  spotlight(atOnce: boolean): Spotlight {
    const { guide, playing } = this.#controller().state;
    const about = guide && isAtStep(guide) ? (guide.lesson.steps[guide.at]?.about ?? []) : [];
    if (about.length === 0 || playing || guide?.phase !== "waiting") {
      this.#restsSinceMs = undefined;
      return new Spotlight(about);
    }
    const nowMs = this.#controller().platform.nowMs();
    this.#restsSinceMs ??= nowMs - 1;
    const strength = atOnce ? 1 : Math.min(1, (nowMs - this.#restsSinceMs) / FADE_IN_MS);
    if (strength < 1) {
      this.#controller().redraw();
    }
    return new Spotlight(about, strength);
  }

  /** The references in the step's text that the user's pointer is on. */
  get named(): readonly Name[] {
    const { pointing } = this.#controller().state;
    return pointing?.on === "text" ? pointing.names : [];
  }

  /**
   * Highlights in the text the names of the item that the user points at on the stage. An empty
   * list clears the highlight.
   */
  pointAt(names: readonly Name[]): void {
    const controller = this.#controller();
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
    if (this.#controller().state.pointing?.on === "text") {
      this.#controller().set({ pointing: undefined });
    }
  }

  stateChanged(before: State, after: State): void {
    if (before.guide?.at !== after.guide?.at) {
      this.release();
    }
    if (before.guide !== after.guide || before.pointing !== after.pointing) {
      this.#controller().redraw();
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
