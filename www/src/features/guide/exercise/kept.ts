/** Keeps a student's solutions in the browser, so that they survive a reload of the exercise's page. */
import { readLesson } from "../../../../pkg/raftarium.js";
import { enterCore } from "../../../base/wasm/load.js";
import { stored } from "../../../cluster/ui/storage.js";

const KEY = "raftarium.homework";
/** The number of exercises and student numbers whose solutions are kept. The oldest are dropped. */
const KEPT_MAX = 40;

interface Kept {
  /** The link to the exercise as it runs, which includes the seed of the student's number, or its JSON if it is too long for a link. */
  readonly exercise: string;
  /** The index of each solved step, and its code. */
  readonly codes: readonly (readonly [number, string])[];
}

export function keptCodes(exercise: string): Kept["codes"] {
  return all().find((kept) => isSame(kept.exercise, exercise))?.codes ?? [];
}

/** Adds a solution to the stored ones, which another tab may have changed. */
export function keepCode(exercise: string, step: number, code: string): void {
  const codes = [...new Map(keptCodes(exercise)).set(step, code)];
  const others = all().filter((kept) => !isSame(kept.exercise, exercise));
  const latest = [...others, { exercise, codes }].slice(-KEPT_MAX);
  stored((storage) => storage.setItem(KEY, JSON.stringify(latest)));
}

/** Another version may write the same exercise as other JSON, for example with a further field. */
function isSame(one: string, other: string): boolean {
  const asRead = (json: string) => JSON.stringify(enterCore(() => readLesson(json)));
  const areJson = one.startsWith("{") && other.startsWith("{");
  try {
    return one === other || (areJson && asRead(one) === asRead(other));
  } catch {
    // The stored exercise is damaged.
    return false;
  }
}

function all(): Kept[] {
  const isIntact = ({ codes }: Kept) => codes.every(Array.isArray);
  return stored((storage) => JSON.parse(storage.getItem(KEY) ?? "[]").filter(isIntact)) ?? [];
}
