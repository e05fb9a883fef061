/**
 * The file with a student's solutions. It leaves out the exercise: if a student handed in such a file, the
 * grading page would take that exercise for the teacher's.
 */

import { download } from "../../../cluster/ui/files/download.js";
import { lossyText } from "../../../model/input/file-text.js";

/** The index of a solved step, and its code. */
export type Solution = readonly [step: number, code: string];

const FORMAT = 1;
const BYTES_MAX = 1 << 20;

/** Downloads the solutions, with the code to hand in for a person to read. Returns the message for the user. */
export function saveSolutions(code: string, solutions: readonly Solution[]): string {
  const text = JSON.stringify({ homework: FORMAT, code, solutions }, undefined, 2);
  return download("raftarium-homework.json", "application/json", text);
}

/** Returns the solutions in a file, or `undefined` if it is another kind of file. */
export async function solutionsIn(file: Blob): Promise<Solution[] | undefined> {
  try {
    const { homework, solutions } = JSON.parse(await lossyText(file.slice(0, BYTES_MAX)));
    return homework === FORMAT && solutions.length > 0 && solutions.every(isSolution)
      ? solutions
      : undefined;
  } catch {
    return undefined;
  }
}

function isSolution(value: unknown): value is Solution {
  return Array.isArray(value) && typeof value[0] === "number" && typeof value[1] === "string";
}
