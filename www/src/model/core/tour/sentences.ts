/** Makes the sentence for each hop of a request. */
import words from "../../../../../src/text/en/tour.json" with { type: "json" };
import type { Operation } from "../../../../pkg/raftarium.js";
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import { tagOf } from "../../../base/wasm/match.js";
import type { Tally } from "../../../picture/scene/scene.js";
import { type Hop, isMajority } from "./hops.js";

export function hopText(hop: Hop, operation: Operation): string {
  const request = words[`your_${tagOf(operation)}`];
  const isGet = "get" in operation;
  const replica = "replica" in hop ? replicaName(hop.replica) : "";
  const leader = "leader" in hop && hop.leader !== undefined ? replicaName(hop.leader) : "";
  switch (hop.kind) {
    case "request":
      return hop.leads
        ? say(words.to_leader, { request, replica })
        : say(words.to_other, { request, replica });
    case "redirect":
      return leader
        ? say(words.redirect, { replica, leader })
        : say(words.redirect_nowhere, { replica });
    case "entry":
      if (isMajority(hop.tallies)) {
        return say(words.entry_alone, { leader, index: hop.index });
      }
      return isGet
        ? say(words.entry_of_get, { leader, index: hop.index })
        : say(words.entry, { leader, index: hop.index });
    case "replies":
      return say(words.replies, { leader, copies: copiesText(hop.tallies) });
    case "lacks_copies":
      return say(words.lacks_copies, { leader, index: hop.index, copies: copiesText(hop.tallies) });
    case "commit":
      // With a bug, a leader may commit too early.
      if (!isMajority(hop.tallies)) {
        return say(words.commit_without_majority, { leader, index: hop.index });
      }
      return isGet
        ? say(words.commit_of_get, { leader })
        : say(words.commit, { leader, index: hop.index });
    case "round":
      return say(words.round, { leader });
    case "confirmations":
      return say(words.confirmations, { leader, yeses: yesesText(hop.tallies) });
    case "lacks_confirmations":
      return say(words.lacks_confirmations, { leader, yeses: yesesText(hop.tallies) });
    case "may_read":
      return hop.by === "lease"
        ? say(words.may_read_by_lease, { leader })
        : say(words.may_read, { leader });
    case "forward":
      return say(words.forward, { replica, leader });
    case "read_index":
      return say(words.read_index, { replica, leader });
    case "answer":
      return hop.isAhead && !isGet
        ? say(words.answer_of_write, { replica })
        : say(words.answer, { replica });
  }
}

/** Returns a phrase such as “2 of the 3 copies that it needs”. */
export function copiesText(tallies: readonly Tally[]): string {
  const { count, needed } = weakest(tallies);
  return amongVoters(say(words.copies, { has: count, count: needed }), tallies);
}

function yesesText(tallies: readonly Tally[]): string {
  const { count, needed } = weakest(tallies);
  return amongVoters(say(words.yeses, { has: count, count: needed }), tallies);
}

/** A joint configuration has two tallies. The one that lacks more decides. */
export function weakest(tallies: readonly Tally[]): Tally {
  return tallies.reduce((one, other) =>
    other.needed - other.count > one.needed - one.count ? other : one,
  );
}

function amongVoters(tally: string, tallies: readonly Tally[]): string {
  if (tallies.length === 1) {
    return tally;
  }
  return weakest(tallies) === tallies[0]
    ? say(words.of_old_voters, { tally })
    : say(words.of_new_voters, { tally });
}
