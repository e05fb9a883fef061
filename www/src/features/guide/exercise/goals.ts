/**
 * The name of a goal in the form. A teacher can choose any goal but `own` without writing a
 * condition.
 */
import type words from "../../../../../src/text/en/exercise.json";
import type { Goal, Offers } from "../../../../pkg/raftarium.js";

export type GoalName = keyof typeof words.goals;

/** Builds the condition of each predefined goal. `write` is a write such as `x=1`. */
const GOALS: Record<Exclude<GoalName, "own">, (write: string) => Goal> = {
  two_leaders: () => ({ leaders: 2 }),
  new_leader: () => ({ event: "leader_elected" }),
  no_leader: () => ({ hold: { not: { leader: "any" } }, for_us: 1_000_000 }),
  saved: (write) => ({ write, acknowledged: true }),
  uncommitted: (write) => ({ hold: { write, taken: true, committed: false }, for_us: 500_000 }),
  replaced: (write) => ({
    // biome-ignore lint/suspicious/noThenProperty: conditions have this field, and are never awaited.
    then: [
      { write, taken: true },
      { write, on: 0 },
    ],
  }),
  // Otherwise the first election would reach this goal, with empty logs.
  in_sync: () => ({ in_sync: "all", client_entry: true }),
  stale_read: () => ({ event: "stale_read" }),
  broken: () => ({ broken: "any" }),
};

/** The name of a predefined goal, which is any goal but the teacher's own condition. */
export type KnownGoal = keyof typeof GOALS;
export const GOAL_NAMES = Object.keys(GOALS) as readonly KnownGoal[];

/** Returns the predefined goals that suit a run. Without clocks, nothing can hold for a while. */
export function goalNamesFor({ clocks }: Offers): readonly KnownGoal[] {
  return GOAL_NAMES.filter((name) => clocks || !goalOf(name, "").hold);
}

/** True if the goal is about a write, which the goal's text names. */
export function isAboutWrite(name: GoalName): boolean {
  return name === "saved" || name === "uncommitted" || name === "replaced";
}

export function goalOf(name: KnownGoal, write: string): Goal {
  return GOALS[name](write);
}

/**
 * Returns the predefined goal that equals a condition, and its write if any. Returns `undefined` for a
 * teacher's own condition.
 */
export function nameOf(goal: Goal): { name: KnownGoal; write: string | undefined } | undefined {
  const text = JSON.stringify(goal);
  const write = writeIn(goal);
  const name = GOAL_NAMES.find((name) => JSON.stringify(goalOf(name, write ?? "")) === text);
  return name && { name, write };
}

/** Returns the first write that a condition names, at any depth. */
function writeIn(value: unknown): string | undefined {
  if (typeof value !== "object" || value === null) {
    return undefined;
  }
  return "write" in value && typeof value.write === "string"
    ? value.write
    : Object.values(value).map(writeIn).find(Boolean);
}

/** A group of actions that students can be allowed to use. */
export type Group = keyof typeof words.allowed;

/** The action names that each group adds to a step's list of allowed actions (`may`). */
export const ALLOWED: Record<Group, readonly string[]> = {
  crash: ["crash", "restart"],
  pause: ["pause", "resume"],
  links: ["links"],
  timers: ["timers"],
  heartbeat: ["heartbeat"],
  wake: ["wake"],
  deliver: ["deliver"],
  round: ["deliver_all"],
  tidy: ["drop", "drop_all", "duplicate"],
  messages: ["drop", "hold", "release", "duplicate"],
  transfer: ["transfer_leadership"],
  disks: ["forget_vote", "lose_entries"],
};

/** Returns the groups that suit a run. Some only do the work of the clocks or the links that a run lacks. */
export function groupsFor({ clocks, links }: Offers): Group[] {
  const suits = {
    heartbeat: !clocks,
    wake: !clocks,
    round: !links,
    tidy: !links,
    links,
    messages: links,
  };
  const groups = Object.keys(ALLOWED) as Group[];
  return groups.filter((group) => suits[group as keyof typeof suits] ?? true);
}

/**
 * Returns the action names in `may` that no ticked checkbox covers, such as `clocks`, or `crash`
 * without `restart`.
 */
export function withoutGroups(may: readonly string[]): string[] {
  const groups = Object.values(ALLOWED).filter((names) =>
    names.every((name) => may.includes(name)),
  );
  return may.filter((name) => !groups.flat().includes(name));
}

export function isAllowed(group: Group, may: readonly string[]): boolean {
  return ALLOWED[group].every((name) => may.includes(name));
}
