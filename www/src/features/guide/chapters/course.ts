/** The types and addresses of the ten lessons and the exam. */
import type { Goal } from "../../../../pkg/raftarium.js";
import type { CoursePage, Place, Topic } from "../guide-state.js";

/** A file of `src/runs/lesson/chapters`: a lesson, or the exam. */
export interface Chapter {
  readonly title: string;
  /** The subject, in a few words. */
  readonly about: string;
  /** The parts. A part's position is its identity in addresses and in saved progress. */
  readonly parts: readonly ChapterPart[];
  /** The numbers of the parts, from 1, in teaching order. By default that is the order of `parts`. */
  readonly order?: readonly number[];
  /** The numbers of the parts that `order` leaves out. They are offered after the lesson, as “More practice”. */
  readonly practice?: readonly number[];
  /** The steps that Next and Back pass over, such as "8.2" for part 8, step 2. Their addresses still open them. */
  readonly skipped?: readonly string[];
  /**
   * For a step such as "8.2", the sentence that is shown while the run plays towards it. It may say what is done
   * to the cluster, and says where to look, but not what the replicas will do.
   */
  readonly watch?: Readonly<Record<string, string>>;
  /** The same for the run that follows a move or an answer in the step's task. */
  readonly watch_task?: Readonly<Record<string, string>>;
  /** For each topic, the numbers of the parts whose stage notes it. */
  readonly topics?: { readonly [Name in Topic]?: readonly number[] };
  readonly endings?: readonly Endings[];
  /** The number of a part whose reader sets the rate in its action `set_clock` with a slider. */
  readonly clock_trial?: number;
  /** The dead ends of the lesson's tasks. An imported file has wider types than `Goal`. */
  readonly dead_ends?: readonly DeadEnd<object>[];
  readonly while_waiting?: readonly WaitingAdvice[];
  /** The rows of a table of logs, which is a quiz before the lesson's rule. */
  readonly quiz?: readonly string[];
  /** The summary of Raft's rule that is shown as a card at the end of the lesson. */
  readonly rule?: Rule;
  /** For each theme of the exam, the number of the lesson that teaches it. */
  readonly lessons?: Readonly<Record<string, number>>;
}

/**
 * A part of a lesson: either the name of a built-in scenario, or an inline lesson file with its own
 * cluster.
 */
export type ChapterPart = string | { readonly title: string; readonly steps: readonly Screen[] };

/** The fields of a step that the outline of the lessons needs. */
export interface Screen {
  readonly say?: string;
  readonly task?: unknown;
}

/** A run with a rule off and on. The last step of the part `on` shows both endings. */
export interface Endings {
  /** The numbers of the two parts. */
  readonly off: number;
  readonly on: number;
  /** The number of the step of `off` whose text first says that the rule is off. The default is 1. */
  readonly from?: number;
  /** A few words on each run. */
  readonly without: string;
  readonly with: string;
  /** The heading of the good ending, and that of a bad one that no checker reports. */
  readonly good: string;
  readonly bad?: string;
  readonly causes: Readonly<Record<"off" | "on", readonly Cause[]>>;
  /** The replicas from left to right, if not in order of ID. */
  readonly order?: readonly number[];
  /** The indices whose puts are shown below the replicas. A lesson about who leads omits the field. */
  readonly entries?: readonly number[];
  /** The moment that ends a run, if it is not that of the part's last step. */
  readonly until_us?: { readonly off?: number; readonly on?: number };
}

/** A note above neighbouring replicas that says why a run ends as it does. It is shown from `at_us` on. */
export interface Cause {
  readonly at_us: number;
  readonly over: readonly number[];
  readonly head: string;
  readonly say: string;
  /** True if the rule would have prevented it. */
  readonly wrong?: boolean;
  /** A goal that must hold at `at_us` for the note to be true. Only the tests read it. */
  readonly so: unknown;
  /** Arrows between neighbours. Each stands for a message that is in flight at `at_us`. */
  readonly messages?: readonly {
    readonly from: number;
    readonly to: number;
    readonly kind: string;
    readonly say: string;
    readonly wrong?: boolean;
  }[];
}

/** A state from which no moves reach the goal of a task. */
export interface DeadEnd<Condition = Goal> {
  /** The task's step, such as "4.1" for part 4, step 1. */
  readonly step: string;
  readonly if: Condition;
  /**
   * Moves, without the fields that don't matter. A condition can't see the details of a move, such as the voters
   * that it asks for. The dead end applies only if the learner has made such a move, and no other move of that kind.
   */
  readonly after?: readonly object[];
  /** The reason why the task is lost. */
  readonly say: string;
}

/** The text that replaces a task's advice while the request that this advice asks for is on its way. */
export interface WaitingAdvice {
  /** The task's step, such as "4.1". */
  readonly step: string;
  /** The number of the task's `not_yet` case, from 1. */
  readonly case: number;
  /** The request's operation, without the fields that don't matter. */
  readonly for: object;
  readonly say: string;
}

export interface Rule {
  readonly title: string;
  readonly lines: readonly string[];
  /** The source in the paper, such as “§5.2”. */
  readonly section: string;
  /** A further source, such as “thesis §6.2”. */
  readonly thesis?: string;
}

/** A position in the lessons: a part, and the index of a step in that part, from 0. */
export interface Stop {
  readonly place: Place;
  readonly step: number;
  /** True if the learner has gone past the lesson's parts, to its quiz. Only the chapter counts then. */
  readonly isAtQuiz?: boolean;
}

/** The index of the exam, which follows the ten lessons. */
export const EXAM = 10;
/** The number of lessons, counted from the first, that cover the essentials. */
export const ESSENTIALS = 4;

/** Returns a step's name in a lesson's file, such as "8.2". Files and addresses count from 1, and the code from 0. */
export function stepName(part: number, step: number): string {
  return `${part + 1}.${step + 1}`;
}

/**
 * Returns the address of a step, such as `lesson-3.2.4` for lesson 3, part 2, step 4. The step's
 * number is omitted for a part's first step, as in `lesson-3.2` or `exam-before.7`.
 */
export function placeText({ chapter, part, blind }: Place, step = 0): string {
  const lesson = chapter < EXAM ? `lesson-${chapter + 1}` : `exam-${blind ? "before" : "after"}`;
  return step === 0 ? `${lesson}.${part + 1}` : `${lesson}.${stepName(part, step)}`;
}

/** Returns the name of the kept work at a place. A lesson has one name, and the exam one for each question. */
export function workNameAt(place: Place): string {
  return place.chapter === EXAM ? placeText(place) : `lesson-${place.chapter + 1}`;
}

/**
 * A position in the lessons, parsed from an address. If `part` is `undefined`, it means the
 * beginning of the lesson.
 */
export interface Destination {
  readonly chapter: number;
  readonly part: number | undefined;
  readonly step: number;
  readonly blind: boolean;
}

/** Reads an address that `placeText` has written, or one without a part. */
export function destinationIn(text: string): Destination | undefined {
  const [, lesson, when, part, step = 1] =
    /^(?:lesson-(\d+)|exam-(before|after))(?:\.(\d+)(?:\.(\d+))?)?$/.exec(text) ?? [];
  if (!lesson && !when) {
    return undefined;
  }
  return {
    // The exam has the index that lesson 11 would have, so treat `lesson-11` and above as invalid.
    chapter: lesson ? (Number(lesson) <= EXAM ? Number(lesson) - 1 : -1) : EXAM,
    part: part === undefined ? undefined : Number(part) - 1,
    step: Math.max(0, Number(step) - 1),
    blind: when === "before",
  };
}

/** Returns the address of a page: `lessons`, `rules`, `exam`, `lesson-3.quiz.7` or `lesson-3.rule`. */
export function pageText(page: CoursePage): string {
  if (page.kind === "opening") {
    return "lesson-1";
  }
  if (page.kind === "quiz") {
    return `lesson-${page.chapter + 1}.quiz${page.seed === undefined ? "" : `.${page.seed}`}`;
  }
  return page.kind === "end" ? `lesson-${page.chapter + 1}.rule` : page.kind;
}

/** Reads an address that `pageText` has written. */
export function pageIn(text: string): CoursePage | undefined {
  if (text === "lessons" || text === "rules" || text === "exam") {
    return { kind: text };
  }
  const [, lesson, name, seed] = /^lesson-(\d+)\.(rule|quiz(?:\.(\d{1,15}))?)$/.exec(text) ?? [];
  const chapter = Number(lesson ?? 0) - 1;
  if (chapter < 0 || chapter >= EXAM) {
    return undefined;
  }
  return name === "rule"
    ? { kind: "end", chapter }
    : { kind: "quiz", chapter, seed: seed === undefined ? undefined : Number(seed) };
}
