/** Lists a replica's state by the names in Figure 2 of the Raft paper, which are not translated. */

import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import type { ReplicaDetail, ReplicaView } from "../../../pkg/raftarium.js";
import { lastEntryOf } from "../wasm/logs.js";
import { count, replicaName } from "./names.js";
import { counted, say } from "./say.js";

export interface Variable {
  readonly name: string;
  /** The follower's name, if this is one element of a leader's array. */
  readonly follower?: string;
  readonly value: string;
  /** The earlier value, if it differs. */
  readonly old?: string;
  /** True if the replica had the variable earlier, but no longer has it. */
  readonly isGone?: boolean;
}

/**
 * Returns the variables of every server, and those of a leader. Each has its old value if that differs in `before`.
 * A leader's variables are “none” before its election and after it has stepped down, and so are those that a crash has lost.
 */
export function variablesOf(replica: ReplicaDetail, before = replica): Variable[] {
  // The length does not show that entries were replaced by as many others.
  const isAsLong = logText(replica.view, false) === logText(before.view, false);
  const isReplaced = isAsLong && lastEntryOf(replica.view).term !== lastEntryOf(before.view).term;
  const current = valuesOf(replica, isReplaced);
  const earlier = valuesOf(before, isReplaced);
  return [...new Map([...current, ...earlier])].map(([key, variable]) => {
    const value = current.get(key)?.value ?? words.none;
    const old = earlier.get(key)?.value ?? words.none;
    return { ...variable, value, ...(old === value ? {} : { old, isGone: !current.has(key) }) };
  });
}

/** Returns a name such as `commitIndex` or `nextIndex[R2]`. */
export function variableName({ name, follower }: Variable): string {
  return follower === undefined ? name : `${name}[${follower}]`;
}

function valuesOf({ view, followers }: ReplicaDetail, namesTerm: boolean): Map<string, Variable> {
  const { term, voted_for, status, commit_index, last_applied } = view;
  const all: Variable[] = [
    { name: "currentTerm", value: String(term) },
    { name: "votedFor", value: voted_for === undefined ? words.none : replicaName(voted_for) },
    { name: "log[]", value: logText(view, namesTerm) },
  ];
  if (status !== "crashed") {
    all.push(
      { name: "commitIndex", value: String(commit_index) },
      { name: "lastApplied", value: String(last_applied) },
    );
  }
  for (const { id, next_index, match_index } of followers) {
    const follower = replicaName(id);
    all.push(
      { name: "nextIndex", follower, value: String(next_index) },
      { name: "matchIndex", follower, value: String(match_index) },
    );
  }
  return new Map(all.map((variable) => [variableName(variable), variable]));
}

function logText(view: ReplicaView, namesTerm: boolean): string {
  const { log, snapshot_index: index } = view;
  const kept = counted(counts.entries, log.last_index - index);
  const entries =
    index > 0 ? say(words.log_after_snapshot, { entries: kept, index: count(index) }) : kept;
  return namesTerm ? say(words.log_up_to_term, { entries, term: lastEntryOf(view).term }) : entries;
}
