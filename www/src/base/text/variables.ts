/** Lists a replica's state by the names in Figure 2 of the Raft paper, which are not translated. */
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import type { FollowerView, ReplicaView } from "../../../pkg/raftarium.js";
import { replicaName } from "./names.js";
import { counted } from "./say.js";

export type Variables = Record<string, string | number>;

/** Returns the variables of every server, and those of a leader. A crash leaves only the persistent ones. */
export function variablesOf(replica: ReplicaView, followers: readonly FollowerView[]): Variables[] {
  const { term, voted_for, log, status, commit_index, last_applied } = replica;
  const own = {
    currentTerm: term,
    votedFor: voted_for === undefined ? words.no_vote : replicaName(voted_for),
    "log[]": counted(counts.entries, log.last_index - replica.snapshot_index),
    ...(status === "crashed" ? {} : { commitIndex: commit_index, lastApplied: last_applied }),
  };
  const list = (index: "next_index" | "match_index") =>
    followers.map((follower) => `${replicaName(follower.id)}:${follower[index]}`).join(" ");
  return followers.length > 0
    ? [own, { "nextIndex[]": list("next_index"), "matchIndex[]": list("match_index") }]
    : [own];
}
