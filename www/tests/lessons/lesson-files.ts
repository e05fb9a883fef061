/** The lesson files, for tests that must not depend on their wording or on the positions of their tasks. */
import { readdirSync, readFileSync } from "node:fs";
import {
  type Chapter,
  EXAM,
  placeText,
  type Stop,
} from "../../src/features/guide/chapters/course.js";
import type { Step, Task } from "../../src/features/guide/guide-state.js";

const LESSONS = new URL("../../../src/runs/lesson/", import.meta.url);
const read = (path: string) => JSON.parse(readFileSync(new URL(path, LESSONS), "utf8"));

/** The ten lessons and the exam. */
export const CHAPTERS: readonly Chapter[] = readdirSync(new URL("chapters", LESSONS))
  .sort()
  .map((name) => read(`chapters/${name}`));

export interface CourseTask extends Stop {
  readonly address: string;
  readonly may: string[];
  readonly task: Task;
}

/** Every task of the lessons and the exam, with the defaults that the core would fill in. */
export const TASKS: readonly CourseTask[] = CHAPTERS.flatMap(({ parts }, chapter) =>
  parts.flatMap((source, part) => {
    const steps: Partial<Step>[] =
      typeof source === "string" ? scenarioSteps(source) : (source.steps as Partial<Step>[]);
    const place = { chapter, part };
    const lists = { offers: [], hints: [], not_yet: [], solution: [] };
    return steps.flatMap(({ task, may = [] }, step) => {
      const address = `#learn.${placeText(place, step)}`;
      return task ? [{ place, step, address, may, task: { ...lists, ...task } }] : [];
    });
  }),
);

/** Returns the first task of the ten lessons that meets a condition. */
export function findTask(isWanted: (task: Task) => unknown): CourseTask {
  const found = TASKS.find(({ place, task }) => place.chapter < EXAM && isWanted(task));
  if (!found) {
    throw new Error(`No lesson has a task with ${isWanted}`);
  }
  return found;
}

/** Returns the steps of a shipped scenario, without their texts. */
export function scenarioSteps(name: string): Partial<Step>[] {
  return read(`scenarios/${name}.json`);
}

/** Returns the address of a lesson's decision. Both numbers begin at 1. */
export function decision(lesson: number, number: number): string {
  const decisions = TASKS.filter(({ place, task }) => place.chapter === lesson - 1 && task.decide);
  return decisions[number - 1]?.address ?? "";
}
