/** Notes the student's step and attempt at each change, and finds them again when the student returns. */
import type { Controller } from "../../../model/controller.js";
import type { Attempt, Standing } from "../attempt.js";
import { EXAM, workNameAt } from "../chapters/course.js";
import { workNameOf } from "../exercise/exercise.js";
import { isPreviewing } from "../exercise/preview.js";
import type { Place } from "../guide-state.js";
import { isFinished, KeptWork, type LeftStep } from "./kept-work.js";

/** The name of an author's lesson in a tag. A host that sets the tag's scenario expects a fresh start. */
const UNNAMED = "";

export class Bookmark {
  readonly #controller: Controller;
  readonly #attempt: Attempt;
  readonly #work: KeptWork;
  /** The work in an unnamed lesson. It lasts until a lesson is opened from outside. */
  #unnamedWork = new KeptWork();
  /** The name under which the changes are noted, or `undefined` while none are. */
  #name: string | undefined;
  #isReopening = false;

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
   * from within itself returns nothing, as at “Watch again”. A question of the exam always keeps its answer.
   */
  arriveAt(place: Place | undefined): LeftStep | undefined {
    const name = this.#nameOf(place);
    const isWithin = name === this.#name;
    this.leave();
    if (!this.#isReopening) {
      this.#unnamedWork = new KeptWork();
    }
    return isWithin && place?.chapter !== EXAM ? undefined : this.#workIn(name).get("step", name);
  }

  /** Calls `reopen`, which opens the same lesson again, and keeps the work in that lesson. */
  keepDuring(reopen: () => void): void {
    this.#isReopening = true;
    reopen();
    this.#isReopening = false;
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

  /** The attempt that the student has left unfinished at the shown step, to go to another step. */
  get unfinished(): Standing | undefined {
    const state = this.#controller.state.guide;
    if (!state || isPreviewing(this.#controller)) {
      return undefined;
    }
    const name = this.#nameOf(state.place);
    return this.#workIn(name).get("unfinished", stepKey(name, state.place?.part, state.at));
  }

  /** Takes up the unfinished attempt at the shown step, if there is one. The world must be at the beginning of the task. */
  takeUpUnfinished(): void {
    const state = this.#controller.state.guide;
    const { unfinished } = this;
    if (state && unfinished) {
      const name = this.#nameOf(state.place);
      this.#workIn(name).set("unfinished", stepKey(name, state.place?.part, state.at), undefined);
      this.#attempt.takeUp(unfinished);
    }
  }

  #nameOf(place: Place | undefined): string {
    if (place) {
      return workNameAt(place);
    }
    const { source, seed } = this.#controller;
    return this.#work.isInTab && typeof source === "string"
      ? `${workNameOf(source)} ${seed}`
      : UNNAMED;
  }

  #workIn(name: string): KeptWork {
    return name === UNNAMED ? this.#unnamedWork : this.#work;
  }

  #note(): void {
    const state = this.#controller.state.guide;
    const name = this.#name;
    // A recalled answer comes from the progress, and must not replace the choices that were made.
    if (name === undefined || !state || state.recalled) {
      return;
    }
    const { at: step, place, phase, exercise } = state;
    const work = this.#workIn(name);
    const last = work.get("step", name);
    const isElsewhere = last?.part !== place?.part || last?.step !== step;
    if (isElsewhere && last?.attempt && !isFinished(last.attempt)) {
      work.set("unfinished", stepKey(name, last.part, last.step), last.attempt);
    }
    const isOver = phase === "over";
    const attempt = this.#attempt.standing;
    // The address and the progress hold the step of a lesson, but not that of an exercise.
    const left = attempt || exercise ? { part: place?.part, step, isOver, attempt } : undefined;
    work.set("step", name, left);
  }
}

function stepKey(name: string, part: number | undefined, step: number): string {
  return `${name} ${part}.${step}`;
}
