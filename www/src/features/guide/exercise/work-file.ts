/**
 * The file with a student's solutions. It leaves out the exercise: if a student handed in such a file, the
 * grading page would take that exercise for the teacher's.
 */

import { joinCodes, readLesson } from "../../../../pkg/raftarium.js";
import { enterCore } from "../../../base/wasm/load.js";
import { download } from "../../../cluster/ui/files/download.js";
import { lossyText } from "../../../model/input/file-text.js";
import type { Script } from "../guide-state.js";
import { gradedTasks } from "./exercise.js";

/** The index of a solved step, and its code. */
export type Solution = readonly [step: number, code: string];

const FORMAT = 1;
/** Enough for all that a browser can store. */
const BYTES_MAX = 1 << 24;

/** Returns the code to hand in for these solutions. */
export function codeOf(lesson: Script, solutions: Iterable<Solution>): string {
  const codes = new Map(solutions);
  const inOrder = gradedTasks(lesson).map(({ step }) => codes.get(step) ?? "");
  return enterCore(() => joinCodes(inOrder));
}

/** Downloads the solutions, with the code to hand in for a person to read. Returns the message for the user. */
export function saveSolutions(code: string, solutions: readonly Solution[]): string {
  const text = JSON.stringify({ homework: FORMAT, code, solutions }, undefined, 2);
  return download("raftarium-homework.json", "application/json", text);
}

/** Downloads the solutions of several exercises as one file. Returns the message for the user. */
export function saveAllSolutions(
  all: readonly { exercise: string; codes: readonly Solution[] }[],
): string {
  const exercises = all.map(({ exercise, codes: solutions }) => {
    try {
      const lesson = enterCore(() => readLesson(exercise));
      return { title: lesson.title, code: codeOf(lesson as Script, solutions), solutions };
    } catch {
      // The stored exercise is damaged, but its solutions may still count.
      return { solutions };
    }
  });
  const text = JSON.stringify({ homework: FORMAT, exercises }, undefined, 2);
  return download("raftarium-codes.json", "application/json", text);
}

/** Returns the solutions of each exercise in a file, or `undefined` if it is another kind of file. */
export async function solutionsIn(file: Blob): Promise<Solution[][] | undefined> {
  try {
    const saved = JSON.parse(await lossyText(file.slice(0, BYTES_MAX)));
    const exercises: { solutions: Solution[] }[] = saved.exercises ?? [saved];
    const all = exercises.map(({ solutions }) => solutions);
    const isIntact = (solutions: unknown[]) => solutions.length > 0 && solutions.every(isSolution);
    return saved.homework === FORMAT && all.some(isIntact) ? all.filter(isIntact) : undefined;
  } catch {
    return undefined;
  }
}

function isSolution(value: unknown): value is Solution {
  return Array.isArray(value) && typeof value[0] === "number" && typeof value[1] === "string";
}
