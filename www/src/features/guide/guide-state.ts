/**
 * The guide's part of the state: the lesson, and the user's progress in it. `features/guide/guide.ts`
 * changes this state.
 */
import type * as core from "../../../pkg/raftarium.js";
import type { Wording } from "../../base/text/language.js";
import type { WorldSource } from "../../model/world/running-world.js";

declare module "../../model/state/state.js" {
  interface State {
    /** The guide's state, or `undefined` if the guide has not been requested. */
    readonly guide?: GuideState | undefined;
    /** The page of the lessons that covers the guide, if any. */
    readonly coursePage?: CoursePage | undefined;
  }
}

/**
 * Makes fields required that a lesson file may omit. The core always supplies them, empty if
 * necessary.
 */
type Filled<T, Fields extends keyof T> = T & Required<Pick<T, Fields>>;

export type Task = Filled<core.Task, "offers" | "hints" | "not_yet" | "solution">;
export type Step = Omit<Filled<core.Step, "say" | "show" | "may">, "task"> & {
  task?: Task;
  /** The facts and the correct answer of a "Be a replica" task. */
  ruling?: core.Ruling;
};
export type Question = core.Quiz;
export type Choice = Question["answers"][number];

/** A lesson's text and steps, without the recording of the run that it plays. */
export type Script = Omit<core.Lesson, "recording" | "steps"> & { steps: readonly Step[] };

/** A position in the lessons. Both numbers start at 0, and the exam is the last chapter. */
export interface Place {
  readonly chapter: number;
  readonly part: number;
  /**
   * True if the user takes the exam before the lessons. The exam then does not reveal the answers.
   */
  readonly blind?: boolean;
}

/** A page of the lessons that is shown in place of the guide and the stage. */
export type CoursePage =
  /** All lessons, the ten rules, or the exam with its result. */
  | { readonly kind: "lessons" | "rules" | "exam" }
  /** The single computer before lesson 1, which only Raftarium's own page has (`first-picture`). */
  | { readonly kind: "opening" }
  /** A lesson's table of logs, or with `seed` a further table for practice. */
  | { readonly kind: "quiz"; readonly chapter: number; readonly seed?: number | undefined }
  /** The last screen of a lesson, with its rule. */
  | { readonly kind: "end"; readonly chapter: number };

/** The guide's current activity. */
export type Phase =
  /** The run is playing towards the moment that the step describes. */
  | "moving"
  /**
   * The guide is waiting for the user, either at the step's moment, or during or after an attempt
   * at the step's task.
   */
  | "waiting"
  /** The user is working on the step's task while time runs. */
  | "trying"
  /** The task's solution, or the outcome of the user's prediction, is being played. */
  | "showing"
  /**
   * The user has done something that the step does not allow, so the run no longer follows the
   * lesson.
   */
  | "left"
  /** The user has gone past the last step of a standalone lesson or an exercise. */
  | "over";

/** The facts about clients that the stage notes only where they matter. */
export const TOPICS = ["sessions", "sends_once"] as const;
export type Topic = (typeof TOPICS)[number];

export interface GuideState {
  readonly lesson: Script;
  /** True for an author's own lesson or exercise, which never leads to the built-in ones. */
  readonly isOwn?: boolean;
  /** The way in which the run contradicts the current step of such a lesson. */
  readonly mistake?: string | undefined;
  /** The index of the current step. */
  readonly at: number;
  readonly phase: Phase;
  /** The wall time in milliseconds that it takes to play up to the step's moment. */
  readonly wholeMs: number;
  /** While the step's text waits for the picture, the virtual time at which the text appears. */
  readonly textUs?: number | undefined;
  /** The kind of harm with which the stretch that is playing will end. No other kind is stamped on the way. */
  readonly stamp?: string | undefined;
  /**
   * A description of the action with which the user left the lesson. While the solution is being
   * shown, it describes the solution's latest move instead.
   */
  readonly did: Wording | undefined;
  /** True if the step's task is solved, by the user or by playing the solution. */
  readonly solved: boolean;
  /** The number of hints given so far. */
  readonly hints: number;
  /** The feedback on an attempt that did not reach the goal. */
  readonly notYet: Wording | undefined;
  /** A description of what the goal still needs, after moves that may well lead to it. */
  readonly missing?: Wording | undefined;
  /** A description of what the learner's latest move or answer led to, with the measured times. */
  readonly outcome: Wording | undefined;
  /**
   * The number of actions that the user has made in this attempt at the task, not counting client
   * requests.
   */
  readonly used: number;
  /** The actions and requests that were made for the task, in order. */
  readonly made: readonly core.Action[];
  /** True if time is paused until the user continues the attempt. */
  readonly rests: boolean;
  /** True if the user has just taken back a move, and may want to take back the one before it. */
  readonly undone?: boolean;
  /** The position in the lessons, or `undefined` for a standalone lesson. */
  readonly place: Place | undefined;
  /** The topics that the lesson lists for this place. */
  readonly topics?: readonly Topic[] | undefined;
  /** The indexes of the answers that the user has chosen. */
  readonly chosen: readonly number[];
  /** True if the solution was shown, in which case the user gets no credit for the task. */
  readonly shown: boolean;
  /**
   * True if the user has submitted an answer, right or wrong, to a prediction or a “Be a replica”
   * question.
   */
  readonly guessed: boolean;
  /** True if a question of the exam was answered on an earlier visit. Only its verdict is known, and not the choices. */
  readonly recalled?: boolean;
  /**
   * True if the task's goal was reached, and only because a rule of Raft is broken on purpose.
   * Until `solved` is true, the user is then asked which rule should have prevented that outcome.
   */
  readonly reached: boolean;
  /**
   * True if the task can no longer be won: its time or its actions are used up, or the cluster is in
   * a dead end. The user can continue only with “Undo” or “Start again”.
   */
  readonly ended: boolean;
  /**
   * True if, since their last move, the user has asked for a hint and has got either a hint or
   * feedback on a wrong move. The next request for a hint then skips that feedback.
   */
  readonly corrected: boolean;
  /** The exercise that a teacher has set, or `undefined` for a shipped lesson or scenario. */
  readonly exercise: Exercise | undefined;
}

/** The student's work on a lesson that a teacher has handed out. */
export interface Exercise {
  /** The exercise as the teacher handed it out, before the student's number was applied. */
  readonly handedOut: WorldSource;
  /** True while the form for the student number is shown. */
  readonly asksNumber: boolean;
  /** The student number as it was typed, if each student has their own cluster. */
  readonly number: string | undefined;
  /** The indexes of the steps whose solutions are included in `code`. */
  readonly solvedSteps: readonly number[];
  /** The code to hand in, once a task is solved. */
  readonly code: string | undefined;
  /** True if the browser has refused to store a solution, so that a reload would lose it. */
  readonly isUnstored: boolean;
  /**
   * The reason why the last attempt was not added to `code`, the text that the student hands in.
   */
  readonly warning?: string | undefined;
  /** The result of saving the solutions as a file, or of opening such a file. */
  readonly fileStatus?: string | undefined;
}
