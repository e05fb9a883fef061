/** The scenarios, grouped by topic, in a good order for a newcomer. */
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";

/** The scenario in which the reader makes every move. It belongs to no chapter. */
export const BY_HAND = "by-hand";

/** A chapter's title and the names of its scenarios. */
interface Topic {
  readonly title: string;
  readonly names: readonly string[];
}

/** The figures of the manual's gallery, in the order of a chapter on Raft. */
const mainTopics = (): readonly Topic[] => [
  {
    title: words.leader_election,
    names: ["election", "heartbeats", "two-candidates", "tied-vote"],
  },
  {
    title: words.log_replication,
    names: ["replicated-put", "quorum", "lost-append", "log-repair", "batching"],
  },
  {
    title: words.failures_and_safety,
    names: [
      "failover",
      "partition",
      "shorter-log",
      "refused-vote",
      "unfinished-put",
      "overwritten-entry",
      "protected-entry",
      "persistence",
    ],
  },
  {
    title: words.clients_snapshots_members,
    names: ["retry", "safe-read", "snapshot", "joint-consensus"],
  },
];

const furtherTopics = (): readonly Topic[] => [
  {
    title: words.when_something_fails,
    names: ["figure-8", "majority-partition", "lossy-network", "slow-disk", "disruptive-clock"],
  },
  {
    title: words.elections,
    names: [
      "first-election",
      "one-way-cut",
      "deaf-leader",
      "leadership-transfer",
      "remove-the-leader",
    ],
  },
  {
    title: words.elections_that_disturb_nobody,
    names: ["without-pre-vote", "pre-vote", "check-quorum", "bridge"],
  },
  { title: words.clients, names: ["request-without-leader", "session-expiry"] },
  { title: words.reads, names: ["lease-read", "stale-lease"] },
  { title: words.many_and_fast, names: ["big-cluster", "pipelining", "quorum-first"] },
];

/** The scenarios about broken rules, grouped by the harm that results. */
const bugTopics = (): readonly Topic[] => [
  {
    title: words.bugs_lost,
    names: ["ignores-older-log", "commits-older-term", "stale-append-truncates"],
  },
  {
    title: words.bugs_leaders,
    names: [
      "votes-twice",
      "vote-forgotten",
      "vote-not-persisted",
      "half-is-majority",
      "counts-old-answers",
      "sends-before-write",
    ],
  },
  {
    title: words.bugs_stale,
    names: [
      "reads-without-round",
      "reads-too-early",
      "lease-ignores-drift",
      "lease-after-transfer",
    ],
  },
  {
    title: words.bugs_stuck,
    names: [
      "pre-vote-resets-timer",
      "refusal-resets-timer",
      "no-entry-at-start",
      "transfers-too-early",
      "leaves-too-early",
      "heeds-removed",
      "newcomers-vote",
    ],
  },
];

/** The scenarios that still open by name, each with the scenario that the menu offers in its place. */
export const SUCCESSORS: ReadonlyMap<unknown, string> = new Map([
  ["agreement", "replicated-put"],
  ["diverging-log", "log-repair"],
  ["fast-clock", "disruptive-clock"],
  ["leader-crash", "unfinished-put"],
  ["lost-answer", "retry"],
  ["lost-majority", "quorum"],
  ["membership-change", "joint-consensus"],
  ["minority-partition", "partition"],
  ["power-cut", "persistence"],
  ["read-index", "safe-read"],
  ["snapshot-catch-up", "snapshot"],
  ["split-vote", "tied-vote"],
]);

/** The parts of the menu: the gallery's figures, the other correct clusters, and the planted flaws. */
export type Section = "main" | "further" | "flawed";

export interface Chapter {
  readonly title: string;
  readonly section: Section;
  readonly scenarios: readonly ShippedTitle[];
}

/** Groups the shipped scenarios into chapters. Those with a flaw come last. */
export function chaptersOf(shipped: readonly ShippedTitle[]): readonly Chapter[] {
  const topics = [...mainTopics(), ...furtherTopics(), ...bugTopics()];
  const placed = new Set([BY_HAND, ...topics.flatMap(({ names }) => names)]);
  const others = shipped.filter(({ name }) => !placed.has(name) && !SUCCESSORS.has(name));
  const correct = others.filter(({ flaw }) => flaw === undefined).map(({ name }) => name);
  const flawed = others.filter(({ flaw }) => flaw !== undefined).map(({ name }) => name);
  const chapters = (section: Section, ofSection: readonly Topic[]) =>
    ofSection.map(({ title, names }) => ({
      title,
      section,
      scenarios: names.flatMap((name) => shipped.filter((scenario) => scenario.name === name)),
    }));
  return [
    ...chapters("main", mainTopics()),
    ...chapters("further", [...furtherTopics(), { title: words.more, names: correct }]),
    ...chapters("flawed", [...bugTopics(), { title: words.bugs_differ, names: flawed }]),
  ].filter(({ scenarios }) => scenarios.length > 0);
}

/**
 * Returns the scenario that follows the named one, or `undefined` after the last. If no scenario has that
 * name, returns the first scenario.
 */
export function scenarioAfter(
  shipped: readonly ShippedTitle[],
  name: unknown,
): ShippedTitle | undefined {
  const all = chaptersOf(shipped).flatMap(({ scenarios }) => scenarios);
  const here = all.findIndex((scenario) => scenario.name === (SUCCESSORS.get(name) ?? name));
  return all[here + 1];
}
