/**
 * Compares an attempt with the known solution, to decide when playback pauses and when the feedback
 * “Not yet” is fair.
 */
import type { Action, TimedAction } from "../../../pkg/raftarium.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Task } from "./guide-state.js";

/** The moves of an attempt so far. */
interface Moves {
  /** The number of actions that count towards the task's limit. Requests don't count. */
  readonly used: number;
  /** All actions and requests, in order. */
  readonly made: readonly Action[];
}

/** Moves of a solution that are at most this far apart count as simultaneous. */
const AT_ONCE_US = 10_000;
/**
 * If a move of the solution follows the previous move within this time, it must be made while that
 * move's messages are still in flight.
 */
const IN_FLIGHT_US = 20_000;

/**
 * True if the learner has used all allowed actions, and has made at least as many moves as the
 * solution has. Always false without a known solution, since requests are unlimited and one more
 * might solve the task.
 */
export function isSpent({ actions, solution }: Task, { used, made }: Moves): boolean {
  return used === actions && solution.length > 0 && made.length >= solution.length;
}

/**
 * Returns the virtual time after which to pause for the learner's next move, if the solution makes
 * that move too soon after the previous one for a person to react. The result is 0 if the
 * solution's two moves count as simultaneous. Returns `undefined` if no early pause is needed.
 */
export function nextMoveInUs({ solution }: Task, { used, made }: Moves): number | undefined {
  const gapAfter = (at: number) => {
    const [last, next] = [solution[at], solution[at + 1]];
    return last && next ? next.at_us - last.at_us : Number.POSITIVE_INFINITY;
  };
  // After a spare move the learner is no longer in step with the solution, and needs the pause just as much.
  const last = made.at(-1);
  const alike = [...solution.entries()].filter(([, move]) => last && serves(move.do, last));
  const isInStep = alike.some(([at]) => at === made.length - 1);
  const gapUs =
    (isInStep ? [] : alike)
      .map(([at]) => gapAfter(at))
      .find((gapUs) => gapUs > AT_ONCE_US && gapUs <= IN_FLIGHT_US) ?? gapAfter(made.length - 1);
  if (gapUs <= AT_ONCE_US) {
    // A learner who has only sent a request wants to watch it travel.
    return used > 0 ? 0 : undefined;
  }
  return gapUs <= IN_FLIGHT_US ? gapUs : undefined;
}

/**
 * Returns the feedback for the known wrong outcome (`not_yet` case) with this index, or `undefined`
 * if it is too early to show it. The feedback describes a complete attempt, so it is withheld while
 * the learner's moves could still be the beginning of a solution.
 */
export function earlyMiss(task: Task, index: number, moves: Moves): string | undefined {
  const { made } = moves;
  const miss = task.not_yet[index];
  const solution = actionsOf(task.solution);
  if (isOnTheWay(task, moves)) {
    return undefined;
  }
  if (!miss || made.length >= solution.length) {
    return miss?.say;
  }
  const example = actionsOf(miss.example ?? []);
  const isExample = made.length === example.length && begins(example, made, isSameMove);
  const isInSolution = made.every((move) => solution.some((right) => isSameMove(right, move)));
  if (isExample && !isInSolution) {
    return miss.say;
  }
  if (made.length < 2 || begins(solution, made, isSameKind)) {
    return undefined;
  }
  return made.length >= (example.length || solution.length - 1) ? miss.say : undefined;
}

/** True if two actions are equal, whether or not they spell out their optional fields. */
export function isSameMove(a: Action, b: Action): boolean {
  return canonical(a) === canonical(b);
}

/** True if a value has all fields of the pattern. Lists must be equal. */
export function fits(value: unknown, pattern: unknown): boolean {
  return pattern instanceof Object && !Array.isArray(pattern)
    ? Object.entries(pattern).every(([key, field]) => fits(Object(value)[key], field))
    : JSON.stringify(value) === JSON.stringify(pattern);
}

/** True if the moves contain an unfinished solution, and the last one has helped. */
export function isOnTheWay({ solution }: Task, { made }: Moves): boolean {
  let [next, hasHelped] = [0, false];
  for (const move of made) {
    const right = solution[next]?.do;
    hasHelped = right !== undefined && serves(right, move);
    next += Number(hasHelped);
  }
  return hasHelped && next < solution.length;
}

/** True if a move does the job of a solution's move. Any request counts, whatever its value. */
function serves(right: Action, move: Action): boolean {
  return ("request" in move ? isSameKind : isSameMove)(right, move);
}

function isSameKind(a: Action, b: Action): boolean {
  return Object.keys(a)[0] === Object.keys(b)[0];
}

/** Writes an action with sorted keys, and without the fields that the core fills with defaults. */
function canonical(action: Action): string {
  return JSON.stringify(action, (key, value: unknown) => {
    if (
      value === null ||
      (key === "write" && value === "lost") ||
      (key === "client" && value === PERSON)
    ) {
      return undefined;
    }
    const isRecord = typeof value === "object" && !Array.isArray(value);
    return isRecord ? Object.fromEntries(Object.entries(value).sort()) : value;
  });
}

function begins(
  whole: readonly Action[],
  start: readonly Action[],
  matches: (a: Action, b: Action) => boolean,
): boolean {
  return start.every((move, index) => whole[index] !== undefined && matches(whole[index], move));
}

function actionsOf(moves: readonly TimedAction[]): Action[] {
  return moves.map((move) => move.do);
}
