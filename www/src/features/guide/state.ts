/** Reads and changes the state of the guide, whose types are in `features/guide/guide-state.ts`. */

import { translated } from "../../base/text/say.js";
import type { Store } from "../../model/state/store.js";
import { isSameMove } from "./fairness.js";
import type { Choice, GuideState, Question } from "./guide-state.js";

/** Changes some fields of the guide's state, if there is one. */
export function changeGuide(store: Store, change: Partial<GuideState>): void {
  const { guide } = store.state;
  if (guide) {
    store.set({ guide: { ...guide, ...change } });
  }
}

/** Returns a text of the lesson for display. An author's own text stays as it is, even a “Yes” that we could translate. */
export function lessonText({ isOwn }: Pick<GuideState, "isOwn">, text = ""): string {
  return isOwn ? text : translated(text);
}

/** True for an author's run with captions and without tasks. It is not called a lesson, and has no answers to hide. */
export function isFigure({ isOwn, lesson }: GuideState): boolean {
  return Boolean(isOwn) && !lesson.steps.some(({ task }) => task);
}

/** Returns the question that awaits an answer, if any. */
export function questionOf(state: GuideState): Question | undefined {
  const task = state.lesson.steps[state.at]?.task;
  if (task?.guess) {
    return state.guessed || state.textUs !== undefined ? undefined : task.guess;
  }
  return state.reached && !state.solved ? task?.rule : undefined;
}

/** True if the shown screen has choices, whether or not one has been made. */
export function asksQuestion({ lesson, at, reached, phase }: GuideState): boolean {
  return phase !== "left" && (reached || lesson.steps[at]?.task?.guess !== undefined);
}

/** True while the learner works towards the goal of a task. */
export function isTrying({ lesson, at, solved, reached, phase }: GuideState): boolean {
  const task = lesson.steps[at]?.task;
  const isOpen = task !== undefined && !task.guess && !solved && !reached;
  return isOpen && (phase === "waiting" || phase === "trying");
}

/** True if the current screen should show the form that writes a value to the cluster. */
export function hasForm(state: GuideState): boolean {
  const { may = [], task } = state.lesson.steps[state.at] ?? {};
  if (state.phase === "over" || asksQuestion(state) || task?.reads !== undefined) {
    return false;
  }
  // Every task allows requests, but in a lesson a task needs the form only if its solution has a
  // request that no button offers. An exercise may omit its solution, so each of its tasks gets the
  // form.
  const needsRequest = state.exercise
    ? task !== undefined
    : task?.solution.some(
        (move) =>
          "request" in move.do && !task.offers.some((offer) => isSameMove(offer.do, move.do)),
      );
  return state.phase === "left" || may.includes("request") || needsRequest === true;
}

/** The fields that are reset when a step begins. */
export const FRESH = {
  wholeMs: 0,
  textUs: undefined,
  stamp: undefined,
  missing: undefined,
  did: undefined,
  solved: false,
  hints: 0,
  notYet: undefined,
  outcome: undefined,
  used: 0,
  made: [],
  rests: false,
  undone: false,
  chosen: [],
  shown: false,
  guessed: false,
  recalled: false,
  reached: false,
  ended: false,
  corrected: false,
} as const;

/** Returns the fields that an attempt changes. The others follow from the lesson and the step. */
export function ofAttempt(state: GuideState) {
  const { lesson, isOwn, mistake, at, place, topics, exercise, ...changing } = state;
  return changing;
}

/** True if choosing an answer also submits it: in “Be a replica”, and in a question that plays nothing. */
export function answersAtOnce({ lesson, at }: GuideState): boolean {
  const { ruling, task, at_us } = lesson.steps[at] ?? {};
  return (
    ruling !== undefined ||
    (task?.guess !== undefined && !task.guess.several && task.until_us === at_us)
  );
}

/**
 * Returns a wrong answer that was chosen, or else a correct answer that was not. Prefers an answer that
 * has an explanation. Returns `undefined` if the learner's choice is correct.
 */
export function wrongIn({ answers }: Question, chosen: readonly number[]): Choice | undefined {
  const wrong = answers
    .filter(({ right }, at) => right !== chosen.includes(at))
    .sort((a, b) => Number(a.right) - Number(b.right));
  return wrong.find(({ why }) => why !== undefined) ?? wrong[0];
}
