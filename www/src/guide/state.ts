/** Where somebody is in a story or a task. */
import type { Place } from "./course.js";
import type { Question, Script } from "./lesson.js";

/** What the guide is doing. */
export type Phase =
  /** Time runs to the moment of the step. */
  | "moving"
  /** The moment is there, and waits. */
  | "waiting"
  /** Somebody works on the task of the step, and time runs. */
  | "trying"
  /** The solution of the task is played. */
  | "showing"
  /** Somebody has done something that the step does not allow: the story is another one now. */
  | "left"
  /** All steps were seen. */
  | "over";

export interface GuideState {
  readonly lesson: Script;
  /** The place of the step that is told. */
  readonly at: number;
  readonly phase: Phase;
  /** How long time runs to the step's moment. */
  readonly wholeMs: number;
  /** What was done when the story was left. */
  readonly did: string | undefined;
  /** The task of the step is solved, by whomever. */
  readonly solved: boolean;
  /** How many hints were given. */
  readonly hints: number;
  /** What is said of an attempt that did not lead there. */
  readonly notYet: string | undefined;
  /** How many actions were used up for the task. */
  readonly used: number;
  /** How much was done for it, requests included. */
  readonly moves: number;
  /** The attempt may go on, and time waits for that. */
  readonly rests: boolean;
  /** Where this is in the course; `undefined` if it is a story of its own. */
  readonly place: Place | undefined;
  /** The answers that are chosen, by their places in the question. */
  readonly chosen: readonly number[];
  /** The solution was shown: the task does not count as solved. */
  readonly shown: boolean;
  /** The guess was made, and the run answers it. */
  readonly guessed: boolean;
  /** The goal is reached, and it is asked which rule should have kept one from it. */
  readonly reached: boolean;
  /** The time for the task is over, or too much was done: only “Start again” goes on. */
  readonly ended: boolean;
  /** What is wrong with the attempt was said: next comes a hint. */
  readonly corrected: boolean;
  /** Somebody else has set the task; `undefined` if it is a lesson or a story. */
  readonly exercise: Exercise | undefined;
}

/** The question that waits for an answer. */
export function questionOf(state: GuideState): Question | undefined {
  const task = state.lesson.steps[state.at]?.task;
  if (task?.guess) {
    return state.guessed ? undefined : task.guess;
  }
  return state.reached && !state.solved ? task?.rule : undefined;
}

/** A task that a teacher has handed out. */
export interface Exercise {
  /** Each student has a cluster of their own, and has not said yet which. */
  readonly asksNumber: boolean;
  /** What is handed in once it is solved. */
  readonly code?: string | undefined;
}

/** As each step begins. */
export const FRESH = {
  wholeMs: 0,
  did: undefined,
  solved: false,
  hints: 0,
  notYet: undefined,
  used: 0,
  moves: 0,
  rests: false,
  chosen: [],
  shown: false,
  guessed: false,
  reached: false,
  ended: false,
  corrected: false,
} as const;
