/** “Try it” replaces the teacher's run with the exercise. This file keeps that run until the teacher leaves the guide. */
import type { Controller } from "../../../model/controller.js";
import type { Opening } from "../../../model/state/opening.js";
import type { GuideState } from "../guide-state.js";
import { keptDraft } from "./across-reload.js";
import { fragmentOf, isExercise } from "./exercise.js";

export interface Preview {
  /** The text of the exercise's file, or its link after a reload. */
  readonly exercise: string;
  /** True if the teacher's own actions solve the exercise. */
  readonly hasSolution: boolean;
  /** The teacher's run, and the seed that was asked for. */
  readonly opening: Opening;
  readonly seed: number | undefined;
  /** The dialog reads from the guide's state which task of an existing exercise is being edited. */
  readonly guide: GuideState | undefined;
}

const previews = new WeakMap<Controller, { latest: Preview | undefined }>();
/** The controllers whose dialog “Make an exercise” opens as soon as it appears. */
export const awaitingDialog = new WeakSet<Controller>();

/** Opens an exercise as a student would see it. */
export function beginPreview(
  controller: Controller,
  { exercise, hasSolution }: Pick<Preview, "exercise" | "hasSolution">,
): void {
  const { source, guide } = controller.state;
  const { seed } = controller.wanted;
  const opening = { source, run: controller.run?.look((world) => world.tree()), hasOwnSeed: true };
  keptFor(controller).latest = { exercise, hasSolution, opening, seed, guide };
  controller.open(exercise);
}

/** Returns the teacher's try of the running exercise, which was handed out as `handedOut`, if there is one. */
export function previewOf(
  controller: Controller,
  handedOut = controller.state.guide?.exercise?.handedOut,
): Preview | undefined {
  // A closed guide keeps its state when another run opens.
  const preview = isExercise(controller.source) ? keptFor(controller).latest : undefined;
  return preview?.exercise === handedOut ? preview : undefined;
}

/** True while a teacher tries their exercise. A try neither reads nor changes a student's place, number and codes. */
export function isPreviewing(controller: Controller): boolean {
  return previewOf(controller) !== undefined;
}

/** Brings the teacher's run back, unless the shown run has their first solution. The guide must be closed. */
export function endPreview(controller: Controller): void {
  const preview = previewOf(controller);
  if (preview && controller.run) {
    keptFor(controller).latest = undefined;
    if (preview.hasSolution || !controller.state.guide?.solved) {
      controller.set({ guide: preview.guide });
      controller.wanted.open(preview.opening, preview.seed);
    }
  }
}

function keptFor(controller: Controller) {
  const kept = previews.get(controller) ?? {
    latest: keptDraft("preview", (): Preview | undefined => {
      const preview = previewOf(controller);
      // The next page opens the exercise from its address.
      return preview && { ...preview, exercise: `#${fragmentOf(preview.exercise)}` };
    }),
  };
  previews.set(controller, kept);
  return kept;
}
