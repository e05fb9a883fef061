/**
 * Checks whether an exercise can be solved. Some goals are plainly impossible; for the others, only
 * a solution is proof.
 */
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import { type Goal, type GoalView, linkOf } from "../../../../pkg/raftarium.js";
import { say } from "../../../base/text/say.js";
import { isSimulationError } from "../../../base/wasm/errors.js";
import { goOn, inCopy } from "../../../model/world/copies.js";
import type { Basis, Draft } from "./draft.js";
import { type MadeMove, repeatAsStudent } from "./repetition.js";
import { NUMBERS, type Trial, type Way } from "./trial.js";

/** The maximum length of a code: `link::WHOLE_MAX`. */
const CODE_CHARACTERS_MAX = 8_000;
/** An estimate of what an action adds to a code. A crash or a restart takes about seven characters. */
const ACTION_CHARACTERS = 8;
/** A code must have room for this many actions, or for as many as the teacher made if that is more. */
const ACTIONS_MIN = 15;

/** The fields of a condition that count replicas, or name some. */
const OF_REPLICAS = [
  "leaders",
  "running",
  "on",
  "leader",
  "replica",
  "longer_than",
  "in_sync",
  "members",
] as const;

/**
 * Returns the reason why no run with this many replicas can reach the goal, or `undefined` if some
 * run might.
 */
export function beyondReach(goal: Goal, replicas: number): string | undefined {
  for (const field of OF_REPLICAS) {
    const number = [goal[field]].flat().find((it) => typeof it === "number" && it > replicas);
    if (number !== undefined) {
      return say(words.beyond_reach, { field, number, replicas });
    }
  }
  const why = (goals: Goal[] = []) => goals.map((it) => beyondReach(it, replicas));
  const needed = [goal.all, goal.then, goal.hold && [goal.hold]].flatMap((goals) => why(goals));
  const ways = why(goal.any);
  return needed.find(Boolean) ?? (ways.every(Boolean) ? ways[0] : undefined);
}

/** Returns the reason why no student could work from the draft's starting point, whatever the goal is. */
export function badBeginning({ recording, done }: Basis, draft: Draft): string | undefined {
  const start = { ...recording, interventions: done.slice(0, draft.before) };
  return inCopy(start, start.seed, (world) => {
    goOn(world, draft.fromUs);
    if (world.view().violation) {
      return words.stopped;
    }
    // A code is a link to the whole run, including the actions before the task.
    const scenario = { ...start.scenario, story: "" };
    const { whole, fragment = "" } = linkOf({ recording: { ...start, scenario } });
    const room = Math.max(ACTIONS_MIN, done.length - draft.before) * ACTION_CHARACTERS;
    return whole && fragment.length + room <= CODE_CHARACTERS_MAX ? undefined : words.no_room;
  });
}

/** The moves with which a student gets the points, or else the reason for a doubt. */
type Finding = readonly MadeMove[] | "not_shown" | "not_within" | "not_repeated";

/** The latest finding about each run, with the fields on which it depends. It takes several replays. */
const findings = new WeakMap<Basis, { fields: string; finding: Finding }>();

/**
 * Returns the reason why a student who repeats the teacher's presses gets no points, or `undefined` if they do.
 * `goal` is the goal's status in the teacher's own run.
 */
export function doubtOf(
  basis: Basis,
  draft: Draft,
  goal: GoalView | undefined,
): string | undefined {
  const finding = findingOf(basis, draft, goal);
  return typeof finding === "string" ? words[finding] : undefined;
}

/** Returns the teacher's solution as a student would press it, unless there is a doubt about it. */
export function wayOf(basis: Basis, draft: Draft, goal: GoalView | undefined): Way | undefined {
  const moves = findingOf(basis, draft, goal);
  return typeof moves === "string" ? undefined : { step: draft.original?.step ?? 0, moves };
}

function findingOf(basis: Basis, draft: Draft, goal: GoalView | undefined): Finding {
  if (!goal?.since) {
    return "not_shown";
  }
  const { before, fromUs, seconds, may, actions, original } = draft;
  const fields = JSON.stringify([
    before,
    fromUs,
    seconds,
    draft.goal,
    may,
    actions,
    original?.step,
  ]);
  const known = findings.get(basis);
  const finding = known?.fields === fields ? known.finding : findAsStudent(basis, draft);
  findings.set(basis, { fields, finding });
  return finding;
}

function findAsStudent(basis: Basis, draft: Draft): Finding {
  try {
    const { moves, solves, lacksControl } = repeatAsStudent(basis, draft);
    if (solves) {
      return moves;
    }
    const used = moves.filter(({ action }) => !("request" in action)).length;
    return lacksControl || used > (draft.actions ?? used) ? "not_within" : "not_repeated";
  } catch (error) {
    // For example, the moves do not fit into a code.
    if (isSimulationError(error)) {
      return "not_repeated";
    }
    throw error;
  }
}

/**
 * Returns sentences that describe the progress or the result of testing the exercise with many
 * student numbers.
 */
export function trialText(trial: Trial | undefined): string[] {
  if (!trial) {
    return [];
  }
  const { isRunning, tried, idle, unsolved, unlike, hasWay } = trial;
  const whole = NUMBERS.length;
  if (isRunning) {
    return [say(words.trial_running, { tried, whole })];
  }
  if (trial.isTooLong) {
    return [words.trial_too_long];
  }
  const warning = (sentence: string, numbers: readonly number[]) =>
    numbers
      .slice(0, 1)
      .map((number) => say(sentence, { failed: numbers.length, whole, number: String(number) }));
  const warnings = [
    ...warning(words.trial_unlike, unlike),
    ...warning(words.trial_idle, idle),
    ...warning(words.trial_unsolved, unsolved),
  ];
  if (!hasWay) {
    const passed = idle.length === 0 ? [say(words.trial_none_idle, { whole })] : [];
    return [...passed, ...warnings, words.trial_without_way];
  }
  return warnings.length > 0 ? warnings : [say(words.trial_passed, { whole })];
}
