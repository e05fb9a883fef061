/**
 * The questions of “Can this happen?”: their conditions in words, and their translation into goals.
 */
import words from "../../../../../src/text/en/search.json" with { type: "json" };
import type { Goal, View, Violation } from "../../../../pkg/raftarium.js";
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { goalOf as exerciseGoal } from "../../guide/exercise/goals.js";

type Tags<Union> = Union extends unknown ? keyof Union : never;

/** The display name of each property. A new property does not compile until it has a name here. */
export const propertyNames = (): Record<Tags<Violation> | "any", string> => words.properties;

/**
 * A condition: a sentence with its blanks filled in. It keeps the values of all blanks, even those
 * that its kind does not use.
 */
export interface Condition {
  readonly kind: keyof typeof words.conditions;
  readonly negated: boolean;
  readonly replica: number | "any";
  readonly state: keyof typeof words.states;
  readonly number: number;
  readonly write: string;
  readonly event: keyof typeof words.events;
  readonly property: keyof ReturnType<typeof propertyNames>;
}

export interface Question {
  readonly title?: string;
  readonly conditions: readonly Condition[];
  readonly join: keyof typeof words.joins;
  /**
   * A second question that is searched automatically if the answer to this one is yes, because that
   * answer alone would be misleading.
   */
  readonly sequel?: Question;
}

export function condition(kind: Condition["kind"], values: Partial<Condition> = {}): Condition {
  return {
    kind,
    negated: false,
    replica: 1,
    state: "leader",
    number: 2,
    write: "x = 1",
    event: "leader_elected",
    property: "any",
    ...values,
  };
}

function all(title: string, ...conditions: Condition[]): Question {
  return { title, conditions, join: "all" };
}

/** Returns the ready-made questions that make sense for a cluster of this size. */
export function readyQuestions(replicas: number): Question[] {
  const titles = words.questions;
  const sequel = all(titles.one_term, condition("broken", { property: "election_safety" }));
  const bothLead = [2, 4].map((replica) => condition("replica", { replica }));
  return [
    { ...all(titles.two_leaders, condition("leaders")), sequel },
    ...(replicas >= 4 ? [{ ...all(titles.both_lead, ...bothLead), sequel }] : []),
    all(titles.lost_write, condition("acknowledged"), condition("minority")),
    all(titles.stale_read, condition("stale_read")),
    all(titles.no_majority, condition("broken", { property: "committed_on_quorum" })),
    all(titles.replaced, condition("taken"), condition("nowhere")),
    all(titles.no_leader, condition("no_leader")),
  ];
}

/** Returns the goal of breaking a property. `property` is spelled as in a `Violation`. */
export function brokenGoal(property: string): Goal {
  return { broken: property.replaceAll("_", "-") };
}

/** Returns the display name of a property that a report names. */
export function propertyName(name: string): string {
  return propertyNames()[name.replaceAll("-", "_") as Condition["property"]] ?? name;
}

/**
 * A goal that matches any stale read. It needs two cases, because a stale read caused by a faulty
 * clock or a deliberately broken rule is reported as an event rather than as a violation.
 */
const STALE_READ: Goal = { any: [{ event: "stale_read" }, brokenGoal("no_stale_read")] };

const GOALS: Record<Condition["kind"], (values: Condition, voters: number) => Goal> = {
  replica: ({ replica, state }) => ({ replica, is: state }),
  leaders: ({ number }) => ({ leaders: number }),
  running: ({ number }) => ({ running: number }),
  no_leader: () => exerciseGoal("no_leader", ""),
  taken: ({ write }) => ({ write, taken: true }),
  committed: ({ write }) => ({ write, committed: true }),
  acknowledged: ({ write }) => ({ write, acknowledged: true }),
  has: ({ replica, write }) => ({ replica, has: write }),
  minority: ({ write }, voters) => ({
    any: Array.from({ length: Math.ceil(voters / 2) }, (_, on) => ({ write, on })),
  }),
  nowhere: ({ write }) => ({ write, on: 0 }),
  in_sync: () => ({ in_sync: "all" }),
  stale_read: () => STALE_READ,
  event: ({ event }) => ({ event }),
  broken: ({ property }) => (property === "no_stale_read" ? STALE_READ : brokenGoal(property)),
};

export function goalOf({ conditions, join }: Question, { replicas }: View): Goal {
  const [informed] = replicas.toSorted((a, b) => b.commit_index - a.commit_index);
  const voters = informed?.membership.voters.length || replicas.length;
  const goals = conditions.map((it) => {
    const write = it.write.trim().replace(/\s*=\s*/, "=");
    const goal = GOALS[it.kind]({ ...it, write }, voters);
    return it.negated ? { not: goal } : goal;
  });
  const [first, second] = goals;
  return first && !second ? first : { [join === "sequence" ? "then" : join]: goals };
}

/** Returns a replica that a question names and the cluster lacks. The question may come from a larger cluster. */
export function missingReplica({ conditions }: Question, { replicas }: View): number | undefined {
  return conditions
    .filter(({ kind }) => words.conditions[kind].includes("{replica}"))
    .map(({ replica }) => replica)
    .find((id): id is number => id !== "any" && id > replicas.length);
}

/**
 * True if the goal counts a majority of the current members, so the search must not change the
 * membership.
 */
export function needsSameMembers(question: Question | undefined): boolean {
  return question?.conditions.some(({ kind }) => kind === "minority") ?? false;
}

export function conditionText(it: Condition): string {
  const what = say(words.conditions[it.kind], {
    replica: it.replica === "any" ? words.some_replica : replicaName(it.replica),
    state: words.states[it.state],
    number: it.number,
    write: it.write,
    event: words.events[it.event],
    property: propertyNames()[it.property],
  });
  return it.negated ? say(words.negated, { what }) : what;
}

/** Describes a question's goal, such as “R2 leads and R4 leads”. */
export function goalText({ conditions, join }: Question): string {
  return conditions
    .map(conditionText)
    .reduce((first, second) => say(words.joined[join], { first, second }));
}

/** Returns the title of a search. A search without a question looks for any broken property. */
export function titleOf(question: Question | undefined): string {
  return question
    ? (question.title ?? say(words.own_title, { what: goalText(question) }))
    : words.break_title;
}
