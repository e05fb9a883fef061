/** The structure of a lesson or of the exam: teaching order, screens, tasks and themes. */
import { type Chapter, type Screen, stepName } from "./course.js";

/** A part of a chapter, with the steps that it has. */
export interface Section {
  /** The index of the part in its file. */
  readonly part: number;
  readonly steps: readonly Screen[];
  /** The indices of the steps that are not skipped. */
  readonly shown: readonly number[];
}

/** A subject of the exam. */
export interface Theme {
  readonly title: string;
  /** The indices of the theme's questions in the exam. */
  readonly questions: readonly number[];
  /** The index of the lesson that teaches the theme. */
  readonly lesson?: number | undefined;
}

/** Returns the indices of a chapter's parts, in teaching order. */
export function orderOf({ order, parts }: Chapter): number[] {
  return order?.map((number) => number - 1) ?? [...parts.keys()];
}

/**
 * Returns a chapter's parts with their steps, in teaching order. `stepsOfScenario` returns the steps
 * of a built-in scenario.
 */
export function sectionsOf(
  chapter: Chapter,
  stepsOfScenario: (name: string) => readonly Screen[],
  parts = orderOf(chapter),
): Section[] {
  return parts.map((part) => {
    const source = chapter.parts[part];
    const steps = typeof source === "string" ? stepsOfScenario(source) : (source?.steps ?? []);
    return {
      part,
      steps,
      shown: [...steps.keys()].filter((step) => !isSkipped(chapter, part, step)),
    };
  });
}

export function isSkipped(chapter: Chapter | undefined, part: number, step: number): boolean {
  return chapter?.skipped?.includes(stepName(part, step)) ?? false;
}

/** The times that a learner is assumed to need for a screen, in seconds. */
const SECONDS = { reading: 20, question: 35, task: 90 };

/** Estimates the minutes that some sections and the pages after them take. */
export function minutesOf(sections: readonly Section[], hasQuiz: boolean): number {
  const seconds = sections.flatMap(({ steps, shown }) =>
    shown.map((step) => {
      const task = steps[step]?.task;
      return SECONDS[
        !task
          ? "reading"
          : "guess" in Object(task) || "decide" in Object(task)
            ? "question"
            : "task"
      ];
    }),
  );
  const closing = SECONDS.reading + (hasQuiz ? SECONDS.task : 0);
  return Math.ceil(seconds.reduce((sum, each) => sum + each, closing) / 60);
}

/** Returns the number of steps in some sections. */
export function stepsIn(sections: readonly Section[]): number {
  return sections.reduce((sum, { shown }) => sum + shown.length, 0);
}

/** Returns the index of a part's step among all steps of its chapter. */
export function screenOf(sections: readonly Section[], part: number, step: number): number {
  const before = sections.findIndex((section) => section.part === part);
  const earlier = sections[before]?.shown.filter((other) => other < step).length;
  // A part for practice comes after all the others.
  return earlier === undefined ? stepsIn(sections) : stepsIn(sections.slice(0, before)) + earlier;
}

/** Returns the index of the last step that has a task, or -1. Solving that task solves the part. */
export function lastTaskIn(steps: readonly Screen[]): number {
  return steps.findLastIndex(({ task }) => task !== undefined);
}

/** Groups the exam's questions by their titles. */
export function themesOf({ parts, lessons = {} }: Chapter): Theme[] {
  const titles = parts.map((part) => (typeof part === "string" ? part : part.title));
  return [...new Set(titles)].map((title) => {
    const number = lessons[title];
    return {
      title,
      questions: [...titles.keys()].filter((at) => titles[at] === title),
      lesson: number === undefined ? undefined : number - 1,
    };
  });
}

/** The lengths of the exam's earlier editions. A saved sitting of such a length is from that edition. */
export const EARLIER_EDITIONS = [20, 22];

/** Leaves out the questions that were added later, if the sitting has not reached any of them. */
export function questionsAsked(
  sitting: readonly unknown[],
  questions: readonly number[],
): number[] {
  const edition = EARLIER_EDITIONS.find((length) => sitting.length <= length);
  return questions.filter((question) => edition === undefined || question < edition);
}

/** Returns the themes that were asked in at least one sitting. */
export function themesAsked(
  themes: readonly Theme[],
  sittings: readonly (readonly unknown[])[],
): Theme[] {
  return themes.filter(({ questions }) =>
    sittings.some((sitting) => questionsAsked(sitting, questions).length > 0),
  );
}
