/** Assigns each flaw to a part of Raft. A new flaw does not compile until it is listed here. */
import type words from "../../../../../src/text/en/flaws.json";
import type { Flaw } from "../../../../pkg/raftarium.js";

/**
 * The group of each flaw, in the order of the switches. Within a group, the flaw that is easiest to
 * understand comes first.
 */
export const GROUP_OF: Record<Flaw, keyof typeof words.groups> = {
  "votes-twice": "elections",
  "ignores-older-log": "elections",
  "half-is-majority": "elections",
  "vote-forgotten": "elections",
  "counts-old-answers": "elections",
  "refusal-resets-timer": "elections",
  "pre-vote-resets-timer": "elections",
  "no-match-check": "log",
  "keeps-conflicts": "log",
  "stale-append-truncates": "log",
  "match-from-hint": "log",
  "match-goes-back": "log",
  "commits-older-term": "commit",
  "applies-unmatched": "commit",
  "commit-goes-back": "commit",
  "no-entry-at-start": "commit",
  "vote-not-persisted": "disk",
  "sends-before-write": "disk",
  "snapshot-drops-tail": "disk",
  "older-snapshot": "disk",
  "snapshot-without-sessions": "disk",
  "applies-retries": "clients",
  "reads-without-round": "clients",
  "reads-too-early": "clients",
  "lease-ignores-drift": "clients",
  "lease-after-transfer": "clients",
  "union-quorum": "members",
  "counts-learners": "members",
  "newcomers-vote": "members",
  "changes-too-early": "members",
  "change-not-rolled-back": "members",
  "heeds-removed": "members",
  "leaves-too-early": "members",
  "transfers-too-early": "members",
};
