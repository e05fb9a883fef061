/** Describes violations, with one sentence for each property. */
import words from "../../../../../src/text/en/properties.json" with { type: "json" };
import type { EntryView, View, Violation } from "../../../../pkg/raftarium.js";
import { type Cases, match } from "../../wasm/match.js";
import { PERSON } from "../../wasm/person.js";
import { clientName, datum, replicaName, replicaNames, sentenceCase } from "../names.js";
import { say } from "../say.js";

const BROKEN: Cases<Violation, string> = {
  election_safety: ({ term, first, second }) =>
    say(words.election_safety, { first: replicaName(first), second: replicaName(second), term }),
  leader_append_only: ({ leader, term, index }) =>
    say(words.leader_append_only, { leader: replicaName(leader), term, index }),
  log_matching: ({ replica, index, term }) =>
    say(words.log_matching, { index, term, replica: replicaName(replica) }),
  leader_completeness: ({ leader, term, index, committed_in }) =>
    say(words.leader_completeness, { leader: replicaName(leader), term, index, committed_in }),
  state_machine_safety: ({ replica, index }) =>
    say(words.state_machine_safety, { replica: replicaName(replica), index }),
  committed_stays: ({ replica, index }) =>
    say(words.committed_stays, { replica: replicaName(replica), index }),
  committed_on_quorum: ({ replica, index }) =>
    say(words.committed_on_quorum, { replica: replicaName(replica), index }),
  never_back: ({ replica, what, from, to }) =>
    say(words.never_back, {
      replica: replicaName(replica),
      what: words[`ratchet_${what}`],
      from,
      to,
    }),
  one_vote_a_term: ({ replica, term, first, second }) => {
    const then = second
      ? say(words.then_voted, { candidate: replicaName(second) })
      : words.then_forgot;
    return say(words.one_vote_a_term, {
      replica: replicaName(replica),
      first: replicaName(first),
      term,
      then,
    });
  },
  index_order: ({ replica, snapshot, applied, commit, last }) =>
    say(words.index_order, { replica: replicaName(replica), snapshot, applied, commit, last }),
  match_index: ({ leader, follower, match_index, next_index, durable_index }) => {
    const but =
      match_index >= next_index
        ? say(words.match_index_sends, { next_index })
        : durable_index < match_index
          ? say(words.match_index_ends, { durable_index })
          : words.match_index_differs;
    return say(words.match_index, {
      leader: replicaName(leader),
      follower: replicaName(follower),
      match_index,
      why: but,
    });
  },
  prepared_successor: ({ leader, successor, last, durable_index }) =>
    say(words.prepared_successor, {
      leader: replicaName(leader),
      successor: replicaName(successor),
      durable_index,
      last,
    }),
  equal_state: ({ replica, index }) =>
    say(words.equal_state, { replica: replicaName(replica), index }),
  one_uncommitted_membership: ({ replica, first, second }) =>
    say(words.one_uncommitted_membership, { replica: replicaName(replica), second, first }),
  membership_of_log: ({ replica, index, latest }) =>
    say(words.membership_of_log, { replica: replicaName(replica), index, latest }),
  write_before_send: (violation) => {
    const { term, lacks } = violation;
    const [replica, to] = [replicaName(violation.replica), replicaName(violation.to)];
    // The core adds this field if the vote is missing from the disk because it is a second vote.
    return "first_vote" in violation && typeof violation.first_vote === "number"
      ? say(words.second_vote, {
          replica,
          term,
          first: replicaName(violation.first_vote),
          second: to,
        })
      : say(words.write_before_send, { replica, to, term, what: words[`lacking_${lacks}`] });
  },
  no_phantom_writes: ({ index, client, sequence }) =>
    say(words.no_phantom_writes, { index, request: requestName(client, sequence) }),
  exactly_once: ({ index, client, sequence }) =>
    say(words.exactly_once, { index, request: requestName(client, sequence) }),
  no_stale_read: ({ replica, client, committed_index, read_index }) =>
    say(words.no_stale_read, {
      replica: replicaName(replica),
      client: clientName(client),
      read_index,
      committed_index,
    }),
  acknowledged_stays: ({ index, client, sequence }) =>
    say(words.acknowledged_stays, { request: sentenceCase(requestName(client, sequence)), index }),
};

/** Returns a violation as a sentence. */
export function violationText(violation: Violation): string {
  return match(violation, BROKEN);
}

/**
 * For a violation of leader completeness, describes the committed `put` that the new leader lacks.
 * Returns an empty string for other violations, if the missing entry is not a `put`, or if no log
 * holds it any more. `entryAt` returns the entry at an index of a replica's log.
 */
export function lossText(
  violation: Violation,
  { replicas }: View,
  entryAt: (replica: number, index: number) => EntryView | undefined,
): string {
  if (!("leader_completeness" in violation)) {
    return "";
  }
  const { index, committed_in } = violation.leader_completeness;
  const entries = replicas.map(({ id }) => entryAt(id, index));
  const operation = entries.find((it) => it?.term === committed_in)?.command?.operation;
  return operation && "put" in operation
    ? say(words.saved_is_lost, {
        key: datum(operation.put.key),
        value: datum(operation.put.value),
      })
    : "";
}

/**
 * Names the replicas whose disks have lost persisted data, which Raft cannot tolerate. Returns an
 * empty string if there are none.
 */
export function diskFaultText({ replicas }: View): string {
  const forgetful = replicas.filter((it) => it.forgetful).map(({ id }) => id);
  return forgetful.length === 0
    ? ""
    : say(words.disks_fault, { count: forgetful.length, replicas: replicaNames(forgetful) });
}

function requestName(client: number, sequence: number): string {
  return client === PERSON
    ? say(words.your_request, { sequence })
    : say(words.request_of, { sequence, client: clientName(client) });
}
