/** “Try it” replaces the teacher's run with the exercise. This file keeps that run until the teacher leaves the guide. */
import type { Controller } from "../../../model/controller.js";
import { isExercise } from "./exercise.js";

interface Preview {
  /** The text of the exercise's file. */
  readonly exercise: string;
  /** True if the teacher's own actions solve the exercise. */
  readonly hasSolution: boolean;
  reopenRun(): void;
}

const previews = new WeakMap<Controller, Preview>();
/** The controllers whose dialog “Make an exercise” opens as soon as it appears. */
export const awaitingDialog = new WeakSet<Controller>();

/** Opens an exercise as a student would see it. `onReturn` is called once the teacher's run is back. */
export function beginPreview(
  controller: Controller,
  { exercise, hasSolution }: Omit<Preview, "reopenRun">,
  onReturn: () => void,
): void {
  const { source, guide } = controller.state;
  const { seed } = controller.wanted;
  const tree = controller.run?.look((world) => world.tree());
  const reopenRun = () => {
    // The dialog reads from the guide's state which task of an existing exercise is being edited.
    controller.set({ guide });
    controller.wanted.open({ source, run: tree, hasOwnSeed: true }, seed);
    onReturn();
  };
  previews.set(controller, { exercise, hasSolution, reopenRun });
  controller.open(exercise);
}

/** True while a teacher tries their exercise. A try neither reads nor changes a student's place and number. */
export function isPreviewing(controller: Controller): boolean {
  const preview = previews.get(controller);
  const { source, guide } = controller.state;
  // A closed guide keeps its state when another run opens.
  return (
    isExercise(source) && preview !== undefined && preview.exercise === guide?.exercise?.handedOut
  );
}

/** Brings the teacher's run back, unless the shown run has their first solution. The guide must be closed. */
export function endPreview(controller: Controller): void {
  const preview = isPreviewing(controller) ? previews.get(controller) : undefined;
  if (preview && controller.run) {
    previews.delete(controller);
    if (preview.hasSolution || !controller.state.guide?.solved) {
      preview.reopenRun();
    }
  }
}
