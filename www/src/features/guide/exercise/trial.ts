/**
 * Tries an exercise with many student numbers before it is handed out. Each number gives another cluster, in which
 * the goal may come true by itself, or the teacher's solution may fail. This file uses no element.
 */
import {
  type Action,
  type Lesson,
  lessonWithSeed,
  readLesson,
  Simulation,
} from "../../../../pkg/raftarium.js";
import { enterCore, plain } from "../../../base/wasm/load.js";
import { EVENTS_AT_ONCE, goOn, inCopy } from "../../../model/world/copies.js";
import type { Script, Step, Task } from "../guide-state.js";
import { kindOf } from "./draft.js";
import { gradedTasks } from "./exercise.js";
import { openingOf } from "./opening.js";
import { STRIDE_US, TASK_EVENTS_MAX } from "./reach.js";
import { type MadeMove, make, withControl } from "./repetition.js";

/** The student numbers that are tried. They are always the same, so that a result can be repeated. */
export const NUMBERS = Array.from({ length: 50 }, (_, index) => 1_000_001 + index);
/** The maximum number of virtual seconds for which a step waits for its event. */
const SECONDS_MAX = 60;
/** The simulated time between two checks of a cluster. */
const LOOK_US = 10_000;
/**
 * The maximum virtual time for which the simulated student delays a move while waiting for the
 * right leader.
 */
const WAIT_US_MAX = 1_000_000;
/** The wall time after which the test yields, so that the page can render. */
const SLICE_MS = 25;

export interface Trial {
  readonly isRunning: boolean;
  readonly tried: number;
  /** The student numbers with which a task is solved without any move. */
  readonly idle: readonly number[];
  /**
   * The student numbers with which the teacher's solution fails, or with which a task's step never
   * begins.
   */
  readonly unsolved: readonly number[];
  /** The student numbers with which the story or table turns out differently, as when a client retries. */
  readonly unlike: readonly number[];
  /** True if every task has a solution that could be tried. */
  readonly hasWay: boolean;
  /** True if the trial has stopped, because a time limit has too many events. */
  readonly isTooLong?: boolean;
}

/** True if the trial cannot end by showing that every student has a fair task. */
export function hasFailed({ idle, unsolved, unlike, hasWay, isTooLong }: Trial): boolean {
  return !hasWay || isTooLong || idle.length + unsolved.length + unlike.length > 0;
}

/** The teacher's solution for the task of one step, as a student would press it. */
export interface Way {
  readonly step: number;
  readonly moves: readonly MadeMove[];
}

/** Returns the times of a lesson's steps. The list ends before a step that does not occur. */
export function stepsUs(lesson: Lesson): number[] {
  return inCopy(lesson.recording, lesson.recording.seed, (world) => playSteps(world, lesson.steps));
}

/** Plays until these first steps have occurred, and returns the times of those that have. */
function playSteps(world: Simulation, steps: Lesson["steps"]): number[] {
  for (const [index, { at_us = 0 }] of steps.entries()) {
    goOn(world, Math.max(at_us, world.nowUs));
    const endUs = world.nowUs + SECONDS_MAX * 1e6;
    while (world.story().length <= index && world.nowUs < endUs && world.dueAt() !== undefined) {
      goOn(world, world.nowUs + LOOK_US);
    }
    if (world.story().length <= index) {
      break;
    }
  }
  return world.story().map(({ at_us }) => at_us);
}

/**
 * Tries every graded task of an exercise with each of `NUMBERS`, and reports after each number.
 * `way` is the solution for one task; the other tasks use their own `solution`. Rejects when the
 * signal aborts.
 */
export async function tryNumbers(
  exercise: string,
  way: Way | undefined,
  signal: AbortSignal,
  report: (trial: Trial) => void,
): Promise<void> {
  signal.throwIfAborted();
  const original = enterCore(() => readLesson(exercise));
  const opening = openingOf(original.recording);
  const picture =
    opening &&
    inCopy(original.recording, original.recording.seed, (world) =>
      replicasAt(world, opening.endUs),
    );
  const { links } = kindOf(original.recording).offers;
  const tasks = gradedTasks(original as Script).map(({ step, task }) => {
    const written = task.solution.map(({ at_us, do: action }) => ({
      at_us,
      action,
      leader: undefined,
    }));
    const moves = way?.step === step ? way.moves : written;
    // Links deliver in another order with another seed, so a message's ID then means another message.
    const namesMessages = links && JSON.stringify(moves).includes('"message":');
    const fits = moves.length > 0 && !namesMessages;
    // A written solution may name a replica by its role, which no button does.
    const controls = moves === written ? undefined : (original as Script).steps[step];
    return { step, task, controls, moves: fits ? moves : undefined };
  });
  const hasWay = tasks.every(({ moves }) => moves !== undefined);
  const idle = new Set<number>();
  const unsolved = new Set<number>();
  const unlike = new Set<number>();
  let isTooLong = false;
  const pause = pauses(signal);
  for (const [index, number] of NUMBERS.entries()) {
    const { recording, steps } = enterCore(() => lessonWithSeed(exercise, number));
    for (const { step, task, controls, moves } of tasks) {
      // One world serves all checks, because the time before a task may be long.
      const world = enterCore(() => new Simulation(plain(recording) as string, recording.seed));
      try {
        const plannedUs = steps[step]?.at_us ?? 0;
        enterCore(() => world.pursue([task.goal], plannedUs));
        if (opening && enterCore(() => replicasAt(world, opening.endUs)) !== picture) {
          unlike.add(number);
        }
        await playTo(world, plannedUs, pause);
        const fromUs = enterCore(() => playSteps(world, steps.slice(0, step + 1)))[step];
        if (fromUs === undefined) {
          unsolved.add(number);
          continue;
        }
        if (fromUs !== plannedUs) {
          // The step has waited for an event. This call replays the beginning.
          enterCore(() => world.pursue([task.goal], fromUs));
        }
        const alone = await attempt(world, task, fromUs, [], pause);
        const repeated =
          alone === "missed" && moves
            ? await attempt(world, task, fromUs, moves, pause, controls)
            : undefined;
        isTooLong ||= alone === "too_long" || repeated === "too_long";
        if (alone === "reached") {
          idle.add(number);
        } else if (repeated === "missed") {
          unsolved.add(number);
        }
      } finally {
        enterCore(() => world.free());
      }
    }
    const tried = index + 1;
    report({
      isRunning: tried < NUMBERS.length && !isTooLong,
      tried,
      idle: [...idle],
      unsolved: [...unsolved],
      unlike: [...unlike],
      hasWay,
      isTooLong,
    });
    if (isTooLong) {
      return;
    }
  }
}

/** Plays to a time, and describes the replicas for a comparison. */
function replicasAt(world: Simulation, atUs: number): string {
  goOn(world, atUs);
  const { replicas } = world.view();
  return replicas.map(({ status, role, term, log }) => [status, role, term, log.last_index]).join();
}

async function playTo(world: Simulation, atUs: number, pause: () => Promise<void>): Promise<void> {
  while (enterCore(() => world.nowUs < atUs && world.dueAt() !== undefined)) {
    enterCore(() => goOn(world, Math.min(world.nowUs + STRIDE_US, atUs)));
    await pause();
  }
}

/**
 * Returns a function that yields to the browser if `SLICE_MS` has passed since it last yielded. The
 * function rejects if the signal has aborted by the end of such a pause.
 */
function pauses(signal: AbortSignal): () => Promise<void> {
  let sinceMs = performance.now();
  return async () => {
    if (performance.now() - sinceMs > SLICE_MS) {
      await new Promise((resolve) => setTimeout(resolve));
      signal.throwIfAborted();
      sinceMs = performance.now();
    }
  };
}

/** Returns to the beginning of the task that the world pursues, and makes the teacher's moves as a student would. */
async function attempt(
  world: Simulation,
  { until_us }: Task,
  fromUs: number,
  moves: readonly MadeMove[],
  pause: () => Promise<void>,
  controls?: Step,
): Promise<"reached" | "missed" | "too_long"> {
  const eventsMax = enterCore(() => {
    let progress = world.seek({ to: { time_us: fromUs } });
    while (!progress.done) {
      progress = world.seekOn(EVENTS_AT_ONCE);
    }
    goOn(world, fromUs);
    return world.events + TASK_EVENTS_MAX;
  });
  const student = new Student(world, moves, controls);
  const isReached = () => world.goals()[0]?.since !== undefined;
  for (let nowUs = fromUs; nowUs < until_us && !enterCore(isReached); await pause()) {
    if (enterCore(() => world.events) > eventsMax) {
      return "too_long";
    }
    nowUs = enterCore(() => {
      const moveUs = student.move(nowUs);
      const lookUs = world.dueAt() === undefined ? until_us : nowUs + 10 * LOOK_US;
      const nextUs = Math.min(moveUs, lookUs, until_us);
      goOn(world, nextUs);
      return nextUs;
    });
  }
  return enterCore(isReached) ? "reached" : "missed";
}

/**
 * A simulated student who repeats the teacher's moves in a cluster with another seed. That cluster
 * elects different leaders at different times. So a move that targeted the teacher's leader is
 * redirected to the student's leader, and is delayed until that leader exists.
 */
class Student {
  readonly #world: Simulation;
  readonly #moves: MadeMove[];
  /** The step whose buttons the student is limited to, if any. */
  readonly #controls: Step | undefined;
  /**
   * Maps replica IDs in the teacher's run to the corresponding IDs in the student's run. A replica
   * is added when a move names it, or when it was the leader during a move.
   */
  readonly #replicas = new Map<number, number>();
  /** The time by which the student is behind the teacher. */
  #lateUs = 0;

  constructor(world: Simulation, moves: readonly MadeMove[], controls: Step | undefined) {
    this.#world = world;
    this.#controls = controls;
    this.#moves = [...moves];
  }

  /** Makes the moves that are due, and returns the time at which to call again. */
  move(nowUs: number): number {
    for (let [move] = this.#moves; move; [move] = this.#moves) {
      const dueUs = move.at_us + this.#lateUs;
      if (nowUs < dueUs) {
        return dueUs;
      }
      if (!this.#isReadyFor(move) && nowUs - dueUs < WAIT_US_MAX) {
        return nowUs + LOOK_US;
      }
      this.#lateUs = nowUs - move.at_us;
      this.#moves.shift();
      this.#make(move);
    }
    return Number.POSITIVE_INFINITY;
  }

  /** Skips a move that has no button or is refused. Only reaching the goal matters. */
  #make({ at_us, action, subject }: MadeMove): void {
    const wanted = {
      at_us,
      action: this.#translated(action) as Action,
      ...(subject?.kind === "replica" && {
        subject: { ...subject, id: this.#replicaFor(subject.id) },
      }),
    };
    const move = this.#controls ? withControl(wanted, this.#controls, this.#world) : wanted;
    if (move) {
      make(move, this.#world);
    }
  }

  /**
   * True if the move needs no leader, or the student's cluster has the leader that the move needs.
   * If neither the teacher's leader nor the student's leader is in `#replicas` yet, first maps the
   * one to the other.
   */
  #isReadyFor({ action, leader: theirs }: MadeMove): boolean {
    const { leader } = this.#world.view();
    if (theirs === undefined) {
      return leader !== undefined || !JSON.stringify(action).includes(':"leader"');
    }
    const isFree = leader !== undefined && ![...this.#replicas.values()].includes(leader);
    if (isFree && !this.#replicas.has(theirs)) {
      this.#replicas.set(theirs, leader);
    }
    return leader !== undefined && this.#replicas.get(theirs) === leader;
  }

  /** Returns a part of an action with the student's replicas in place of the teacher's. */
  #translated(value: unknown, field = ""): unknown {
    if (Array.isArray(value)) {
      return value.map((item) => this.#translated(item, field));
    }
    if (typeof value === "object" && value !== null) {
      const entries = Object.entries(value);
      return Object.fromEntries(
        entries.map(([name, item]) => [name, this.#translated(item, name)]),
      );
    }
    const namesReplica = ["replica", "from", "to", "groups", "voters", "learners"].includes(field);
    return namesReplica && typeof value === "number" ? this.#replicaFor(value) : value;
  }

  #replicaFor(theirs: number): number {
    const taken = [...this.#replicas.values()];
    const all = this.#world.view().replicas.map(({ id }) => id);
    const own =
      this.#replicas.get(theirs) ?? [theirs, ...all].find((id) => !taken.includes(id)) ?? theirs;
    this.#replicas.set(theirs, own);
    return own;
  }
}
