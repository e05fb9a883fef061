/** The contents of the form “Make an exercise” as they were typed, and the draft that they describe. This file uses no element. */
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { errorText, isSimulationError } from "../../../base/wasm/errors.js";
import { type Draft, MOVES } from "./draft.js";
import {
  ALLOWED,
  type GoalName,
  type Group,
  goalOf,
  isAboutWrite,
  isAllowed,
  nameOf,
  withoutGroups,
} from "./goals.js";

export const EXAMPLE = '{ "running": 2 }';
export const ACTIONS = { least: 1, most: 99 };
export const SECONDS = { least: 0.1, most: 600 };

export interface Values {
  readonly title: string;
  readonly beginning: Pick<Draft, "before" | "fromUs">;
  readonly goal: GoalName;
  /** The teacher's own condition, as JSON. */
  readonly own: string;
  readonly write: string;
  readonly say: string;
  readonly may: readonly Group[];
  readonly actions: string;
  readonly seconds: string;
  /** The limit of a run without clocks, in place of `seconds`. */
  readonly moves: string;
  readonly hints: string;
  readonly ownSeed: boolean;
}

export function valuesOf(draft: Draft): Values {
  const named = nameOf(draft.goal);
  return {
    title: draft.title,
    beginning: { before: draft.before, fromUs: draft.fromUs },
    goal: named?.name ?? "own",
    own: named ? EXAMPLE : JSON.stringify(draft.goal),
    write: draft.write,
    say: draft.say,
    may: (Object.keys(ALLOWED) as Group[]).filter((group) => isAllowed(group, draft.may)),
    actions: String(draft.actions ?? ""),
    seconds: String(draft.seconds),
    moves: String(draft.moveUs && Math.floor(Math.round(draft.seconds * 1e6) / draft.moveUs)),
    hints: draft.hints.join("\n"),
    ownSeed: draft.ownSeed,
  };
}

/** Returns the draft `first` with these values. Throws if the teacher's own condition is not valid JSON. */
export function draftWith(values: Values, first: Draft): Draft {
  const write = values.write.trim().replace(/\s*=\s*/, "=") || first.write;
  const checked = values.may.flatMap((group) => ALLOWED[group]);
  return {
    ...first,
    ...values.beginning,
    title: values.title.trim(),
    say: values.say.trim(),
    goal:
      values.goal === "own" ? JSON.parse(values.own.trim() || EXAMPLE) : goalOf(values.goal, write),
    // A mistake in this field must not block the goals that hide the field.
    write: write.includes("=") ? write : first.write,
    may: [...new Set([...checked, ...withoutGroups(first.may)])],
    actions: values.actions === "" ? undefined : Number(values.actions),
    seconds: first.offers.clocks
      ? Number(values.seconds)
      : (Number(values.moves) * first.moveUs) / 1e6,
    hints: values.hints
      .trim()
      .split(/\s*\n\s*/)
      .filter(Boolean),
    ownSeed: values.ownSeed,
  };
}

/** Returns a sentence about a typed number that is out of range. A number from an exercise's file is left alone. */
export function numberProblem({ actions, seconds, moves }: Partial<Values>): string | undefined {
  const isIn = (text: string, { least, most }: typeof ACTIONS) =>
    Number(text) >= least && Number(text) <= most;
  if (actions && !(isIn(actions, ACTIONS) && Number.isInteger(Number(actions)))) {
    return say(words.needs_whole_number, { field: words.actions, ...ACTIONS });
  }
  if (moves !== undefined && !(isIn(moves, MOVES) && Number.isInteger(Number(moves)))) {
    return say(words.needs_whole_number, {
      field: words.moves,
      least: MOVES.least,
      most: MOVES.most,
    });
  }
  if (seconds !== undefined && !isIn(seconds, SECONDS)) {
    return say(words.needs_number, { field: words.seconds, ...SECONDS });
  }
  return undefined;
}

/** Returns a sentence about a text that the draft lacks. */
export function textProblem(draft: Draft): string | undefined {
  const empty = (["title", "say"] as const).find((name) => draft[name] === "");
  return empty && say(words.needs_text, { field: words[empty] });
}

/** Returns a sentence about a put that the students' form could not send. */
export function writeProblem({ goal, write }: Values): string | undefined {
  const isIncomplete = write.trim() !== "" && !/^[^=]+=./.test(write.trim());
  return isAboutWrite(goal) && isIncomplete
    ? say(words.needs_put, { field: words.write })
    : undefined;
}

/** Describes an error in the exercise's file by the form's field, since the teacher does not see the file. */
export function fieldError(error: unknown, goal: GoalName): string {
  const path = isSimulationError(error) ? (error.path ?? "") : "";
  const [, inGoal] = path.split(/\.goal\.?/);
  const reason = errorText(error)
    .replace(/\s*\(line .*$/, "")
    .slice(path === "" ? 0 : `${path}: `.length);
  const about = (field: string, reason: string) => say(words.field_error, { field, reason });
  if (error instanceof SyntaxError || inGoal !== undefined) {
    const located = inGoal ? `${inGoal}: ${reason}` : reason;
    return goal === "own" ? about(words.own_goal, located) : about(words.write, reason);
  }
  // The texts of all steps share one limit.
  return path === "steps" ? about(words.say, reason) : errorText(error);
}
