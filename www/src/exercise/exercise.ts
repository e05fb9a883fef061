/** Exercises: lessons with a task that a teacher hands out, in a link, a tag or a file. */
import { exerciseLink } from "../../pkg/raftarium.js";
import type { WorldSource } from "../core/world/running-world.js";
import { enterCore, plain } from "../wasm/load.js";

/** What a link to one has, in capitals too. */
const LINK = /(?:^|#|%23)exercise\.\d/i;

/** What was asked last, since that is asked often, and of long texts. */
let known: { readonly source: WorldSource; readonly is: boolean } | undefined;

/** Whether a source is one, as far as can be told without the core. */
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

/** The fragment of a link to an exercise; `undefined` if the exercise is too long. */
export function fragmentOf(source: WorldSource): string | undefined {
  try {
    return enterCore(() => exerciseLink(plain(source) as string));
  } catch {
    return undefined;
  }
}
