/** Chooses the value that a lesson's form offers after a put was saved. */
import type { Task } from "./guide-state.js";

/**
 * Returns the next number, if the task is to leave any put unanswered: the stores must not already
 * hold the value that “cannot be saved”. Other tasks keep their value, because their goals and advice name it.
 */
export function nextValue(task: Task | undefined, saved: string): string | undefined {
  const parts = partsOf(task?.goal);
  const wantsNoAnswer = parts.some((part) => part.not?.event === "answered");
  const namesWrite = parts.some((part) => "write" in part);
  return wantsNoAnswer && !namesWrite && /^\d+$/.test(saved)
    ? String(Number(saved) + 1)
    : undefined;
}

/** Returns a condition and everything within it. */
function partsOf(condition: unknown): { not?: { event?: unknown } }[] {
  return condition && typeof condition === "object"
    ? [condition, ...Object.values(condition).flatMap(partsOf)]
    : [];
}
