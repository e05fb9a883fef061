/** A story as the guide tells it. */
import words from "../../../src/text/en/guide.json" with { type: "json" };
import { type Action, type Goal, readLesson, type TimedAction } from "../../pkg/raftarium.js";
import { plain } from "../core/world/load.js";
import type { RunningWorld, WorldSource } from "../core/world/running-world.js";

/** A lesson as it comes out of the core, with all lists that a file may leave out. */
export interface Told {
  readonly title: string;
  readonly steps: readonly Step[];
  readonly learned?: string | undefined;
  /** Everybody has a run of their own, by their number. */
  readonly own_seed?: boolean | undefined;
}

export interface Step {
  readonly title?: string | undefined;
  readonly say: string;
  readonly at_us?: number | undefined;
  readonly from_us?: number | undefined;
  /** What is to be seen beside the ring. */
  readonly show: readonly string[];
  /** What may be done without leaving the story. */
  readonly may: readonly string[];
  readonly task?: Task | undefined;
}

export interface Task {
  readonly goal: Goal;
  readonly until_us: number;
  readonly actions?: number | undefined;
  /** Asked before time goes on. */
  readonly guess?: Question | undefined;
  /** Asked once the goal is reached. */
  readonly rule?: Question | undefined;
  readonly offers: readonly Offer[];
  readonly hints: readonly string[];
  readonly not_yet: readonly Miss[];
  readonly solution: readonly TimedAction[];
  readonly learned?: string | undefined;
}

/** A wrong way, and what is said of it. */
interface Miss {
  readonly if: Goal;
  readonly say: string;
  readonly example?: readonly TimedAction[] | undefined;
}

export interface Question {
  /** Whether any number of the answers may be right. */
  readonly several: boolean;
  readonly answers: readonly Choice[];
}

export interface Choice {
  readonly say: string;
  readonly right: boolean;
  /** What is said to whoever chose it wrongly, or wrongly did not. */
  readonly why?: string | undefined;
}

/** An action with a name for its button. */
export interface Offer {
  readonly say: string;
  readonly do: Action;
}

/** How many actions an attempt has used up, and how many moves it has made: those and requests. */
interface Attempt {
  readonly used: number;
  readonly moves: number;
}

/** Moves of a solution that are so close are made in one moment. */
const AT_ONCE_US = 10_000;
/** And so close, while the messages of the first are under way. */
const IN_FLIGHT_US = 20_000;

/** Whether nothing is left to do. Requests are free: without a known solution one may always be missing. */
export function isSpent({ actions, solution }: Task, { used, moves }: Attempt): boolean {
  return used === actions && solution.length > 0 && moves >= solution.length;
}

/** How soon the known solution makes its next move, where a person would miss that moment; otherwise none. */
export function nextMoveInUs({ solution }: Task, { used, moves }: Attempt): number | undefined {
  const [last, next] = [solution[moves - 1], solution[moves]];
  const gapUs = last && next ? next.at_us - last.at_us : Number.POSITIVE_INFINITY;
  if (gapUs <= AT_ONCE_US) {
    // Somebody who has only sent a request wants to see it go.
    return used > 0 ? 0 : undefined;
  }
  return gapUs <= IN_FLIGHT_US ? gapUs : undefined;
}

/** A “not yet” speaks of a whole attempt: it is kept from somebody who has only begun, perhaps rightly. */
export function earlyMiss(task: Task, place: number, { moves }: Attempt): string | undefined {
  const miss = task.not_yet[place];
  const whole = task.solution.length;
  return moves >= Math.min(miss?.example?.length || whole - 1, whole) ? miss?.say : undefined;
}

/** The lesson that a world was made from; of any other world the story, with all that can be seen. */
export function lessonOf(run: RunningWorld, source: WorldSource): Told {
  try {
    return run.enter(() => readLesson(plain(source) as string)) as Told;
  } catch {
    const { title, story } = run.scenario;
    const steps = typeof story === "string" ? [{ say: story }] : story;
    return {
      title: title || words.your_own_scenario,
      steps: steps
        .filter(({ say }) => say !== "")
        .map(({ say }) => ({ say, may: [], show: ["logs", "terms", "timers"] })),
    };
  }
}
