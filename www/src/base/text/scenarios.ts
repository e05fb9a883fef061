/** The scenarios, grouped by topic, in a good order for a newcomer. */
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import type { ShippedTitle } from "../../../pkg/raftarium.js";

/** A chapter's title and the names of its scenarios. */
interface Topic {
  readonly title: string;
  readonly names: readonly string[];
}

const topics = (): readonly Topic[] => [
  {
    title: words.start_here,
    names: ["agreement", "first-election", "replicated-put", "leader-crash"],
  },
  {
    title: words.when_something_fails,
    names: [
      "failover",
      "minority-partition",
      "majority-partition",
      "lost-majority",
      "power-cut",
      "lossy-network",
      "slow-disk",
      "disruptive-clock",
    ],
  },
  {
    title: words.elections,
    names: ["split-vote", "one-way-cut", "deaf-leader", "leadership-transfer"],
  },
  {
    title: words.elections_that_disturb_nobody,
    names: ["without-pre-vote", "pre-vote", "check-quorum", "bridge"],
  },
  { title: words.the_log, names: ["diverging-log", "figure-8", "snapshot-catch-up"] },
  { title: words.clients, names: ["lost-answer", "request-without-leader", "session-expiry"] },
  { title: words.reads, names: ["read-index", "lease-read", "stale-lease"] },
  { title: words.the_cluster_changes, names: ["membership-change", "remove-the-leader"] },
  { title: words.many_and_fast, names: ["big-cluster", "batching", "pipelining", "quorum-first"] },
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
const SUCCESSORS = new Map<unknown, string>([["fast-clock", "disruptive-clock"]]);

export interface Chapter {
  readonly title: string;
  readonly scenarios: readonly ShippedTitle[];
}

/** Groups the shipped scenarios into chapters. Those with a flaw come last. */
export function chaptersOf(shipped: readonly ShippedTitle[]): readonly Chapter[] {
  const placed = new Set([...topics(), ...bugTopics()].flatMap(({ names }) => names));
  const others = shipped.filter(({ name }) => !placed.has(name) && !SUCCESSORS.has(name));
  const chapter = ({ title, names }: Topic) => ({
    title,
    scenarios: names.flatMap((name) => shipped.filter((scenario) => scenario.name === name)),
  });
  return [
    ...topics().map(chapter),
    { title: words.more, scenarios: others.filter(({ flaw }) => flaw === undefined) },
    ...bugTopics().map(chapter),
    { title: words.bugs_differ, scenarios: others.filter(({ flaw }) => flaw !== undefined) },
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
