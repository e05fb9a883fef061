/** Makes the sentence for each of the narrator's facts. */

import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/tour.json" with { type: "json" };
import type { Notice } from "../../../pkg/raftarium.js";
import { actionText } from "../../base/text/actions.js";
import { noticeText } from "../../base/text/events/notices.js";
import {
  answerText,
  clientName,
  datum,
  keepPairs,
  membershipText,
  operationText,
  replicaName,
  replicaNames,
} from "../../base/text/names.js";
import { partsOf } from "../../base/text/reading.js";
import { joined, say, sentenceCase, translated } from "../../base/text/say.js";
import { match, tagOf } from "../../base/wasm/match.js";
import { isJoint, isMajority } from "../../base/wasm/membership.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Tally } from "../../picture/scene/scene.js";
import type { Availability, ElectionFact, Fact, RequestFact } from "./facts.js";

/** A line has room for this many faults. */
const FAULTS_MAX = 3;

export function factText(fact: Fact): string {
  if ("operation" in fact) {
    return sentenceCase(requestText(fact));
  }
  const replica = "replica" in fact ? replicaName(fact.replica) : "";
  const leader = "leader" in fact && fact.leader !== undefined ? replicaName(fact.leader) : "";
  switch (fact.kind) {
    case "caption":
      // Another language may have fewer parts.
      return keepPairs(
        captionParts(fact.text, fact.wordsMax ?? Infinity)[fact.part ?? -1] ??
          translated(fact.text),
      );
    case "no_op":
      return say(words.no_op, { leader, index: fact.index });
    case "heartbeats":
    case "commit_spreads":
      return say(words[fact.kind], { leader });
    case "empty_store":
      return say(words.empty_store, { replica });
    case "configuration":
      return isJoint(fact.membership)
        ? say(words.joint_configuration, { leader })
        : say(words.configuration, { leader, membership: membershipText(fact.membership) });
    case "members":
      return noticeText(fact.notice);
    case "unchanged":
      return availabilityText(fact.availability);
    case "fault": {
      const { actions, availability } = fact;
      const texts =
        actions.length > FAULTS_MAX
          ? [say(words.many_faults, { number: actions.length })]
          : actions.map((action) => actionText(action));
      return joined("sentences", [...texts, availabilityText(availability)]);
    }
    case "mismatch":
    case "sends":
      return say(words[fact.kind], { replica, leader });
    case "deleted":
      return say(words.deleted, { replica, first: fact.first });
    case "conflict": {
      const { first, last } = fact;
      if (first === last && fact.lost) {
        return say(words.conflict_request, {
          replica,
          leader,
          first,
          request: operationText(fact.lost),
        });
      }
      return first === last
        ? say(words.conflict_one, { replica, leader, first })
        : say(words.conflict_many, { replica, leader, first, last });
    }
    case "snapshot":
      return say(words.snapshot, { replica, index: fact.index });
    case "caught_up":
    case "missed_nothing": {
      const replicas = replicaNames(fact.replicas);
      const count = fact.replicas.length;
      return fact.kind === "caught_up"
        ? say(words.caught_up, { count, replicas, leader, index: fact.index })
        : say(words.missed_nothing, { count, replicas, leader });
    }
    default:
      return electionText(fact);
  }
}

/** Describes an event. The list of events gives an answer with its duration, which reads like a log. */
export function outcomeText(notice: Notice): string {
  if (!("answered" in notice.what)) {
    return noticeText(notice);
  }
  const { operation, answer } = notice.what.answered;
  const replica = replicaName(notice.what.answered.replica);
  const [fields] = Object.values<{ key: string; value?: string }>(operation);
  const key = datum(fields?.key ?? "");
  const holds = (value: string | undefined) =>
    value === undefined
      ? say(words.answers_no_value, { replica, key })
      : say(words.answers_value, { replica, key, value: datum(value) });
  if (answer === "written" || answer === "swapped") {
    return say(words.answers_saved, { replica, key, value: datum(fields?.value ?? "") });
  }
  if (typeof answer === "string" || "too_large" in answer) {
    return say(words.answers_other, { replica, answer: answerText(answer) });
  }
  if ("deleted" in answer) {
    return answer.deleted.existed ? say(words.answers_deleted, { replica, key }) : holds(undefined);
  }
  return "value" in answer
    ? holds(answer.value.value)
    : joined("sentences", [holds(answer.not_swapped.found), words.answers_not_swapped]);
}

/** Divides a caption, in the reader's language, into parts of at most this many words. */
export function captionParts(english: string, wordsMax: number): string[] {
  return partsOf(translated(english), wordsMax);
}

function availabilityText(availability: Availability): string {
  if (availability.kind === "electing") {
    return say(words.electing, {
      candidate: replicaName(availability.candidate),
      term: availability.term,
    });
  }
  if (!("leader" in availability)) {
    return words[availability.kind];
  }
  const leader = replicaName(availability.leader);
  return "replicas" in availability
    ? say(words[availability.kind], { leader, replicas: replicaNames(availability.replicas) })
    : say(words[availability.kind], { leader });
}

function electionText(fact: ElectionFact): string {
  const candidate = "candidate" in fact ? replicaName(fact.candidate) : "";
  const term = "term" in fact ? fact.term : 0;
  const voters = "voters" in fact ? replicaNames(fact.voters) : "";
  switch (fact.kind) {
    case "campaign":
      if (fact.cause === "message") {
        return say(words.campaign, { candidate, term });
      }
      return fact.rivals.length > 0
        ? say(fact.cause === "timer" ? words.rival : words.forced_rival, {
            candidate,
            term,
            rivals: replicaNames(fact.rivals),
          })
        : say(fact.cause === "timer" ? words.timeout : words.forced, { candidate, term });
    case "asks_again":
      return say(words.asks_again, { candidate, term });
    case "powerless":
      return say(words.powerless, { leader: candidate });
    case "pre_vote":
    case "blocks":
    case "removed":
    case "hopeless":
      return say(words[fact.kind], { candidate });
    case "vote": {
      const votes = votesText(fact.tallies);
      return say(words.vote, { count: fact.voters.length, voters, candidate, votes });
    }
    case "refusal":
      return refusalText(fact);
    case "fetched":
      return say(controls.caught_up, { replica: candidate, voter: replicaName(fact.voter) });
    case "no_winner": {
      const candidates = replicaNames(fact.candidates);
      return say(fact.candidates.length > 1 ? words.split : words.too_few, { candidates, term });
    }
    case "opening":
    case "more_elections":
      return words[fact.kind];
    case "elected":
      return fact.voters.length > 0
        ? say(words.elected_by, { count: fact.voters.length, voters, candidate, term })
        : say(words.elected, { candidate, term });
    case "outdated_leader":
      return say(words.outdated_leader, { replica: replicaName(fact.replica), term });
    case "deposed": {
      const replica = replicaName(fact.replica);
      return fact.by === undefined
        ? say(words.deposed, { replica, term })
        : say(words.deposed_by, { replica, term, other: replicaName(fact.by) });
    }
    case "retired":
    case "quorum_lost":
      return say(words[fact.kind], { replica: replicaName(fact.replica) });
  }
}

function refusalText(fact: Extract<Fact, { kind: "refusal" }>): string {
  const voter = replicaName(fact.voter);
  const candidate = replicaName(fact.candidate);
  return match(fact.reason, {
    already_voted: ({ candidate: other }) =>
      other === fact.voter
        ? say(words.refuses_for_itself, { voter, candidate })
        : say(words.refuses_for_other, { voter, candidate, other: replicaName(other) }),
    older_term: ({ current: term }) => say(words.refuses_term, { voter, candidate, term }),
    // With a bug, a voter compares only the lengths.
    log_out_of_date: ({ ours, theirs }) =>
      say(theirs.term < ours.term ? words.refuses_older_log : words.refuses_shorter_log, {
        voter,
        candidate,
      }),
    promised: () => say(words.refuses_for_lease, { voter, candidate }),
    leader_alive: () => say(words.refuses_for_leader, { voter, candidate }),
  });
}

function requestText(hop: RequestFact): string {
  const { operation } = hop;
  const request = words[`your_${tagOf(operation)}`];
  const isGet = "get" in operation;
  const replica = "replica" in hop ? replicaName(hop.replica) : "";
  const leader = "leader" in hop && hop.leader !== undefined ? replicaName(hop.leader) : "";
  switch (hop.kind) {
    case "request":
      if ("isRedirected" in hop) {
        return say(words.as_redirected, { replica });
      }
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
        ? say(words.entry_of_get, { leader })
        : say(words.entry, { leader, request, index: hop.index });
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
      return hop.client === PERSON
        ? say(words.answer, { replica })
        : say(words.answer_other, { replica, client: clientName(hop.client) });
    case "to_down":
      return say(hop.isFrozen ? words.to_frozen : words.to_down, { request, replica });
    case "to_deposed":
      return say(words.to_deposed, { request, replica });
    case "to_leader_via":
      return say(words.to_leader_via, { replica, via: replicaName(hop.via) });
    case "tries_others":
      return say(words.tries_others, { silent: replicaName(hop.silent) });
    case "retry":
      return say(words.retry, { silent: replicaName(hop.silent), replica });
    case "unanswered":
      return say(hop.isDown ? words.unanswered_down : words.unanswered, { replica });
    case "still_travels":
      return say(words.still_travels, { replica });
    case "routine":
    case "too_early":
      return say(words[hop.kind], { request });
    case "lost":
      return leader ? say(words.lost, { leader, replica }) : say(words.lost_yours, { replica });
    case "keeps_asking":
      return words.keeps_asking;
    case "queued":
      return say(words.queued, { leader, request, index: hop.index });
    case "overwrites":
    case "overtaken":
      return say(words[hop.kind], {
        index: hop.index,
        key: datum(hop.newer.key),
        value: datum(hop.newer.value),
      });
    case "dequeued":
    case "inherited":
      return say(words[hop.kind], { leader, index: hop.index });
    case "entry_again":
    case "repeat":
      return say(words[hop.kind], { leader, index: hop.index, first: hop.first });
  }
}

/** Returns a phrase such as “2 of 3 needed copies”. */
export function copiesText(tallies: readonly Tally[]): string {
  const { count, needed } = weakest(tallies);
  return amongVoters(say(words.copies, { has: count, count: needed }), tallies);
}

export function votesText(tallies: readonly Tally[]): string {
  const { count, needed } = weakest(tallies);
  return amongVoters(say(words.votes, { has: count, count: needed }), tallies);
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
