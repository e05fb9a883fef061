/** Says how an attempt stands towards its goal: what is still missing, or why it can no longer be won. */
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import type { Action, AttemptSoFar, Goal, GoalView } from "../../../pkg/raftarium.js";
import { inEnglish, spelled, type Wording } from "../../base/text/language.js";
import { joined } from "../../base/text/say.js";
import { outcome } from "../../model/world/copies.js";
import type { DeadEnd } from "./chapters/course.js";
import { earlyMiss, fits, isOnTheWay, nextMoveInUs } from "./fairness.js";
import type { GuideState, Task } from "./guide-state.js";
import { limitIn } from "./outcome.js";
import { hasForm, lessonText } from "./state.js";

/** A dead end may have to hold for a while, until the last messages have arrived. A pause waits this long for it. */
const CERTAIN_US = 100_000;
/** Advice that comes this many times in one try has not helped. */
const CIRCLE_TIMES = 3;

/** A moment from which a task can no longer be won, and the reason. */
export interface Loss {
  readonly us: number;
  readonly reason: Wording;
}

/** A planned pause. */
export interface Rest {
  /** The virtual time at which playback pauses. */
  readonly us: number;
  /** The index of the `not_yet` case (a known wrong outcome) that the look-ahead predicts, or -1. */
  readonly miss: number;
  readonly hasWaited?: boolean;
  /** The reason why the task is lost by then, if it is. */
  readonly loss?: Wording;
}

/** Returns the goal of a task, followed by the conditions of its `not_yet` cases. */
export function goalsOf(task: Task): Goal[] {
  return [task.goal, ...task.not_yet.map((it) => it.if)];
}

/**
 * Returns the verdict at a pause, at which the `not_yet` case with the index `holding` is the first
 * that holds. It is a reproach only if the try is complete or a known mistake, and waiting won't change it.
 * `timerUs` is the shortest election timeout.
 */
export function verdictAt(
  { miss, hasWaited }: Rest,
  holding: number,
  task: Task,
  state: GuideState,
  timerUs: number,
): Partial<GuideState> {
  const isMeasured = limitIn(task.goal) !== undefined && "request" in (state.made.at(-1) ?? {});
  // The try is complete if it has been measured, or if the learner has let a quick move's moment pass.
  const isComplete =
    task.reads !== undefined ||
    (isMeasured && !isOnTheWay(task, state)) ||
    (hasWaited && nextMoveInUs(task, state) !== undefined);
  const text = task.not_yet[holding]?.say;
  const waitsInVain =
    hasWaited &&
    timerUs >= task.until_us &&
    task.solution.some((move) => "time_out" in move.do) &&
    !state.made.some((move) => "time_out" in move);
  const advice = () => waitsInVain && words.timers_are_slow;
  if (text !== undefined && holding === miss && (isComplete || earlyMiss(task, miss, state))) {
    return { notYet: () => joined("sentences", [lessonText(state, text), advice()]) };
  }
  // The cases of the ten lessons are true at any pause. A teacher's may describe only a finished try.
  const missing = () => (state.place && lessonText(state, text)) || words.not_reached;
  return { missing: () => joined("sentences", [missing(), advice()]) };
}

/**
 * Adds a verdict's advice to `given`. If the learner keeps getting that advice without getting closer, appends
 * a way out: the hints lead to the goal from a fresh start. A teacher's task may have none.
 */
export function withWayOut(
  verdict: Partial<GuideState>,
  given: (string | undefined)[],
  task: Task,
  state: GuideState,
): Partial<GuideState> {
  if (!state.place || isOnTheWay(task, state)) {
    return verdict;
  }
  const kind = verdict.notYet === undefined ? "missing" : "notYet";
  const english = inEnglish(() => spelled(verdict[kind]));
  given.push(english);
  const times = given.filter((advice) => advice === english).length;
  return times < CIRCLE_TIMES
    ? verdict
    : { [kind]: () => joined("sentences", [spelled(verdict[kind]), words.way_out]) };
}

/** True if a dead end applies after the moves `made`. */
export function applies({ after }: DeadEnd, made: readonly Action[]): boolean {
  if (!after) {
    return true;
  }
  const kinds = after.flatMap((pattern) => Object.keys(pattern));
  const alike = made.filter((move) => kinds.some((kind) => kind in move));
  return alike.length > 0 && alike.every((move) => after.some((pattern) => fits(move, pattern)));
}

/** Returns the first dead end that has been reached. `views` has the status of each. */
export function lossIn(
  deadEnds: readonly DeadEnd[],
  views: readonly GoalView[],
  made: readonly Action[],
): Loss | undefined {
  const losses = deadEnds.flatMap((deadEnd, at) => {
    const since = views[at]?.since;
    return since && applies(deadEnd, made) ? [{ us: since.at_us, reason: deadEnd.say }] : [];
  });
  return losses.sort((a, b) => a.us - b.us)[0];
}

/** Returns the dead end that an attempt reaches by the time it has settled, if any. */
export function lossAhead(
  { recording, from_us }: AttemptSoFar,
  deadEnds: readonly DeadEnd[],
  settledUs: number,
  made: readonly Action[],
): Loss | undefined {
  const goals = deadEnds.map((it) => it.if);
  const span = { from_us, to_us: settledUs + CERTAIN_US };
  return goals.length > 0 ? lossIn(deadEnds, outcome(recording, goals, span), made) : undefined;
}

/**
 * If the page offers no further move, the rest of the run is fixed. Returns the loss if that run misses
 * the goal. Only the ten lessons are run ahead like this, since other tasks may last for any time.
 */
export function lossWithoutMoves(
  { recording, goals, from_us, until_us }: AttemptSoFar,
  task: Task,
  state: GuideState,
): Loss | undefined {
  const mayAsk = hasForm(state) || task.offers.some((offer) => "request" in offer.do);
  if (!state.place || state.used !== task.actions || mayAsk) {
    return undefined;
  }
  const [goal, ...cases] = outcome(recording, goals, { from_us, to_us: until_us });
  const miss = cases.findIndex(({ holds }) => holds);
  const text = () => lessonText(state, task.not_yet[miss]?.say) || words.not_it;
  const reason = () => joined("sentences", [text(), words.no_action_left]);
  return goal?.since ? undefined : { us: cases[miss]?.since?.at_us ?? from_us, reason };
}
