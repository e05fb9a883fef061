/** Notes the student's step and attempt at each change, and finds them again when the student returns. */
import type { Controller } from "../../../model/controller.js";
import type { Attempt } from "../attempt.js";
import { EXAM, workNameAt } from "../chapters/course.js";
import { workNameOf } from "../exercise/exercise.js";
import type { Place } from "../guide-state.js";
import type { KeptWork, LeftStep } from "./kept-work.js";

export class Bookmark {
  readonly #controller: Controller;
  readonly #attempt: Attempt;
  readonly #work: KeptWork;
  /** The name under which the changes are noted, or `undefined` while none are. */
  #name: string | undefined;

  constructor(controller: Controller, attempt: Attempt, work: KeptWork) {
    this.#controller = controller;
    this.#attempt = attempt;
    this.#work = work;
    controller.observe({
      stateChanged: (before, after) => {
        if (after.coursePage || after.guide?.exercise?.asksNumber) {
          this.leave();
        } else if (before.guide !== after.guide) {
          this.#note();
        }
      },
    });
  }

  /**
   * Stops noting, and returns what the student has left in the lesson that is about to begin. A lesson that is opened
   * from within itself begins afresh, as at “Back”. A question of the exam always keeps its answer.
   */
  arriveAt(place: Place | undefined): LeftStep | undefined {
    const name = this.#nameOf(place);
    const isWithin = name === this.#name;
    this.leave();
    return name === undefined || (isWithin && place?.chapter !== EXAM)
      ? undefined
      : this.#work.get("step", name);
  }

  /** Notes the shown step, and every change until a page of the lessons or the form for the number covers it. */
  follow(): void {
    const { guide, coursePage } = this.#controller.state;
    this.#name = coursePage ? undefined : this.#nameOf(guide?.place);
    this.#note();
  }

  /** Stops noting, so that the last note stays. */
  leave(): void {
    this.#name = undefined;
  }

  #nameOf(place: Place | undefined): string | undefined {
    if (place) {
      return workNameAt(place);
    }
    // A host that sets a tag's scenario expects a fresh start.
    const { source, seed } = this.#controller;
    return this.#work.isInTab && typeof source === "string"
      ? `${workNameOf(source)} ${seed}`
      : undefined;
  }

  #note(): void {
    const state = this.#controller.state.guide;
    // A recalled answer comes from the progress, and must not replace the choices that were made.
    if (this.#name === undefined || !state || state.recalled) {
      return;
    }
    const { at: step, place, phase, exercise } = state;
    const isOver = phase === "over";
    const attempt = this.#attempt.standing;
    // The address and the progress hold the step of a lesson, but not that of an exercise.
    const left = attempt || exercise ? { part: place?.part, step, isOver, attempt } : undefined;
    this.#work.set("step", this.#name, left);
  }
}
