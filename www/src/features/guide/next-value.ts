/** Chooses the key and the value that a task's form offers. */
import type { Goal } from "../../../pkg/raftarium.js";
import type { Task } from "./guide-state.js";
import { offeredRequests } from "./offered.js";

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

/** Returns the put with which an exercise's form begins: the first that its goal names, or else one of the key that it reads. */
export function firstPut({ goal, offers }: Task): { key: string; value?: string } | undefined {
  const write = partsOf(goal)
    .map((part) => part.write ?? part.has ?? part.lacks)
    .find(Boolean);
  if (write) {
    const [key = "", ...value] = write.split("=");
    return { key, value: value.join("=") };
  }
  const operations = offeredRequests(offers).map(({ action }) => action.request.operation);
  return operations.find((operation) => "get" in operation)?.get;
}

/** Returns a condition and everything within it. */
export function partsOf(condition: unknown): Goal[] {
  return condition && typeof condition === "object"
    ? [condition, ...Object.values(condition).flatMap(partsOf)]
    : [];
}
