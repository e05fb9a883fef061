/** Exercises: lessons with tasks that a teacher hands out in a link, a tag or a file. */
import { exerciseLink } from "../../../../pkg/raftarium.js";
import { enterCore, plain } from "../../../base/wasm/load.js";
import { fingerprint } from "../../../cluster/ui/storage.js";
import type { WorldSource } from "../../../model/world/running-world.js";
import type { Script, Task } from "../guide-state.js";

/**
 * Matches the beginning of a link to an exercise. It ignores case, so that a link that was changed
 * to capitals is reported as a damaged link.
 */
const LINK = /(?:^|#|%23)exercise\.\d/i;

/** The cached last result of `isExercise`, which is called often and with long texts. */
let known: { readonly source: WorldSource; readonly is: boolean } | undefined;

/**
 * True if a source looks like an exercise, either as a link or as JSON. Only a string counts, so
 * the built-in lessons, which are objects, are never exercises.
 */
export function isExercise(source: WorldSource): boolean {
  if (known?.source !== source) {
    known = { source, is: typeof source === "string" && isExerciseText(source) };
  }
  return known.is;
}

function isExerciseText(text: string): boolean {
  return text.trimStart().startsWith("{")
    ? text.includes('"steps"') && text.includes('"task"')
    : LINK.test(text);
}

/**
 * Returns the fragment of a link to an exercise, or `undefined` if the exercise is invalid or too
 * long for a link.
 */
export function fragmentOf(source: WorldSource): string | undefined {
  try {
    return enterCore(() => exerciseLink(plain(source) as string));
  } catch {
    return undefined;
  }
}

/** Returns a short name for the work on a scenario or an exercise. An exercise's file and its link get the same name. */
export function workNameOf(source: string): string {
  return isExercise(source) ? fingerprint(fragmentOf(source) ?? source) : fingerprint(source);
}

export interface GradedTask {
  /** The index of the task's step. */
  readonly step: number;
  readonly task: Task;
  readonly points: number;
}

/**
 * Returns the tasks that count for a grade, with their steps and points. Multiple-choice tasks
 * (predictions and “Be a replica”) are not graded.
 */
export function gradedTasks({ steps }: Script): GradedTask[] {
  return steps.flatMap(({ task }, step) =>
    task && !task.guess && !task.decide ? [{ step, task, points: task.points ?? 1 }] : [],
  );
}

/**
 * Returns the points earned by solving the steps in `solvedSteps`, and the maximum points of the
 * lesson.
 */
export function pointsOf(lesson: Script, solvedSteps: readonly number[]) {
  const sum = (tasks: GradedTask[]) => tasks.reduce((sum, { points }) => sum + points, 0);
  const tasks = gradedTasks(lesson);
  const solved = tasks.filter(({ step }) => solvedSteps.includes(step));
  return { points: sum(solved), points_max: sum(tasks) };
}
