/**
 * Describes a replica's decisions: the inputs of the rule and its outcome. Each rule has one table,
 * and an outcome without a sentence is a compile error.
 */
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/decisions.json" with { type: "json" };
import type {
  ChangeDecision,
  CommitDecision,
  CorrectDecision,
  Decision,
  ElectionDecision,
  KeepDecision,
  MatchDecision,
  Position,
  QuorumDecision,
  ReadDecision,
  TransferDecision,
  VoteDecision,
} from "../../../../pkg/raftarium.js";
import { type Cases, match } from "../../wasm/match.js";
import { NO_OPENING_NO_OP, ruleDescription } from "../flaws.js";
import { bytesText, replicaName, sentence } from "../names.js";
import { counted, joined, say } from "../say.js";

/**
 * Returns a decision as a sentence that does not name the deciding replica. `next` is that replica's
 * next decision, which records the flaw if one caused a commit. With `byLength`, the replica votes by
 * the lengths of the logs alone.
 */
export function decisionText(
  decision: Decision,
  next: Decision | undefined,
  byLength = false,
): string {
  // The rule's reasons may be false for such a commit.
  if (
    "commit" in decision &&
    "advanced" in decision.commit.decision &&
    next &&
    "broken" in next &&
    "commit" in next.broken.rightly
  ) {
    return say(words.commit_by_broken_rule_in_full, { to: decision.commit.decision.advanced.to });
  }
  if (
    byLength &&
    typeof decision === "object" &&
    "vote" in decision &&
    decision.vote.decision === "granted"
  ) {
    const { term, purpose } = decision.vote;
    const candidate = replicaName(decision.vote.candidate);
    return purpose === "pre_vote"
      ? say(words.pre_vote_by_length_in_full, { candidate, term: term + 1 })
      : say(words.vote_by_length_in_full, { candidate, term });
  }
  return match(decision, DECISIONS);
}

/** Returns the sentence for a decision to start an election or a pre-vote, without the timer as its reason. */
export function earlyStartText(decision: Decision): string | undefined {
  const election = "election" in decision ? decision.election.decision : undefined;
  if (typeof election !== "object") {
    return undefined;
  }
  if ("start" in election) {
    return say(words.election_start_early, { term: election.start.term });
  }
  return "start_pre_vote" in election
    ? say(words.election_pre_vote_early, { term: election.start_pre_vote.term })
    : undefined;
}

const DECISIONS: Cases<Decision, string> = {
  vote: ({ candidate: id, term: asked, purpose, decision }) => {
    const candidate = replicaName(id);
    if (purpose === "pre_vote") {
      // A pre-vote concerns the term after the one in which it is requested.
      const term = asked + 1;
      return decision === "granted"
        ? say(words.pre_vote_granted_in_full, { candidate, term })
        : say(words.no_pre_vote, { candidate, term, why: match(decision, NO_VOTES) });
    }
    const term = asked;
    return decision === "granted"
      ? say(words.vote_granted_in_full, { candidate, term })
      : say(words.no_vote, { candidate, term, why: match(decision, NO_VOTES) });
  },
  older_term: ({ from, term, current, decision }) =>
    say(words[`old_${decision}_in_full`], { from: replicaName(from), term, current }),
  match: ({ leader, decision }) => match(decision, matches(replicaName(leader))),
  commit: ({ decision }) => match(decision, COMMITS),
  election: ({ decision }) => match(decision, ELECTIONS),
  quorum: ({ decision }) => match(decision, QUORUMS),
  read: ({ decision }) => match(decision, READS),
  change: ({ decision }) => changeText(decision),
  keep: ({ follower, decision }) => keepText(replicaName(follower), decision),
  transfer: ({ decision }) => transferText(decision),
  broken: ({ flaw, rightly }) => {
    const { title, effect, source } = ruleDescription(flaw);
    // The run of a table of logs may do this without breaking a rule.
    if (flaw === NO_OPENING_NO_OP) {
      return joined("sentences", [title, effect]);
    }
    const broken = say(words.rule_broken_in_full, { flaw, source });
    const right = match(rightly, CORRECT_DECISIONS);
    return right === ""
      ? joined("sentences", [broken, effect])
      : say(words.by_the_rule_in_full, { broken, right });
  },
};

/**
 * Describes the decision that the unbroken rule would have made. If the text is empty, the flaw's
 * effect is shown instead.
 */
const CORRECT_DECISIONS: Cases<CorrectDecision, string> = {
  vote: (decision) =>
    decision === "granted"
      ? words.vote_granted_by_rule
      : say(words.no_vote_by_rule, { why: match(decision, NO_VOTES) }),
  match: (decision) => match(decision, matches(words.the_leader)),
  commit: (decision) => match(decision, COMMITS),
  read: (decision) => match(decision, READS),
  change: (decision) => changeText(decision),
  otherwise: () => "",
};

/** True if the decision was made by a deliberately broken rule. */
export function isBroken(decision: Decision): boolean {
  return typeof decision === "object" && "broken" in decision;
}

/** The reasons for refusing a vote. */
const NO_VOTES: Cases<Exclude<VoteDecision, "granted">, string> = {
  older_term: ({ current }) => say(words.vote_older_term_why, { current }),
  already_voted: ({ candidate }) =>
    say(words.vote_already_voted_why, { other: replicaName(candidate) }),
  log_out_of_date: ({ ours, theirs }) =>
    theirs.term > ours.term
      ? words.vote_log_shorter_why
      : say(words.vote_log_behind_why, { theirs: place(theirs), ours: place(ours) }),
  promised: ({ ticks_left }) =>
    say(words.vote_promised_why, { ticks: counted(counts.more_ticks, ticks_left) }),
  leader_alive: ({ leader, elapsed, keeps_for, unchecked }) => {
    const heard = say(words.vote_leader_alive_why, {
      leader: leader === undefined ? words.a_leader : replicaName(leader),
      ticks: counted(counts.ticks, elapsed),
      keeps_for,
    });
    return unchecked ? joined("sentences", [heard, words.vote_unchecked_why]) : heard;
  },
};

function matches(leader: string): Cases<MatchDecision, string> {
  return {
    matched: () => say(words.log_matches_in_full, { leader }),
    missing: ({ prev_log, last_index }) =>
      say(words.log_missing_in_full, { leader, prev_log: place(prev_log), last_index }),
    conflict: ({ prev_log, term, first_index }) =>
      say(words.log_conflict_in_full, { leader, prev_log: place(prev_log), term, first_index }),
  };
}

const COMMITS: Cases<CommitDecision, string> = {
  advanced: ({ to }) => say(words.commit_advanced_in_full, { to }),
  no_quorum: ({ index }) => say(words.commit_no_quorum_in_full, { index }),
  older_term: ({ index, term, current }) =>
    say(words.commit_older_term_in_full, { index, term, current }),
};

const ELECTIONS: Cases<ElectionDecision, string> = {
  start: ({ term }) => say(words.election_start_in_full, { term }),
  start_pre_vote: ({ term }) => say(words.election_pre_vote_in_full, { term }),
  waiting: ({ elapsed, timeout }) => say(words.election_waiting_in_full, { elapsed, timeout }),
  promised: ({ ticks_left }) =>
    say(words.election_promised_in_full, { ticks: counted(counts.more_ticks, ticks_left) }),
  leading: () => words.election_leading_in_full,
  not_a_voter: () => words.election_no_vote_in_full,
  term_exhausted: () => words.election_no_term_in_full,
  log_full: () => words.election_log_full_in_full,
};

const QUORUMS: Cases<QuorumDecision, string> = {
  kept: () => words.quorum_kept_in_full,
  lost: () => words.quorum_lost_in_full,
};

const READS: Cases<ReadDecision, string> = {
  lease: ({ index, ticks_left }) =>
    say(words.read_lease_in_full, { index, ticks: counted(counts.more_ticks, ticks_left) }),
  round: ({ round, index, no_lease }) => {
    const read = say(words.read_round_in_full, { index, round });
    return no_lease === undefined
      ? read
      : joined("sentences", [read, words[`no_lease_${no_lease}_in_full`]]);
  },
  no_own_commit: ({ term }) => say(words.read_no_commit_in_full, { term }),
  forwarded: ({ leader }) => say(words.read_forwarded_in_full, { leader: replicaName(leader) }),
  no_leader: () => words.read_no_leader_in_full,
};

/** Explains why a membership change was accepted or refused. */
export function changeText(change: ChangeDecision): string {
  return sentence(match(change, CHANGES));
}

const CHANGES: Cases<ChangeDecision, string> = {
  started: () => words.change_started_in_full,
  no_voter: () => words.change_no_voter,
  ambiguous: () => words.change_ambiguous,
  unchanged: () => words.change_unchanged,
  taken_back: () => words.change_taken_back_in_full,
  nothing_to_take_back: () => words.change_nothing,
  log_full: () => words.change_log_full_in_full,
  not_leader: ({ leader }) =>
    leader === undefined
      ? words.change_no_leader_in_full
      : say(words.change_not_leader_in_full, { leader: replicaName(leader) }),
  under_way: ({ index }) => say(words.change_under_way_in_full, { index }),
  no_own_commit: ({ term }) => say(words.change_no_commit_in_full, { term }),
  handing_over: ({ to }) => say(words.change_handing_over_in_full, { to: replicaName(to) }),
  unknown_replica: ({ replica }) => say(words.change_unknown_in_full, { replica }),
};

/** Explains why a leadership transfer was started, refused or aborted. */
export function transferText(transfer: TransferDecision): string {
  return sentence(match(transfer, TRANSFERS));
}

const TRANSFERS: Cases<TransferDecision, string> = {
  started: ({ to }) => say(words.transfer_started_in_full, { to: replicaName(to) }),
  aborted: ({ to }) => say(words.transfer_aborted_in_full, { to: replicaName(to) }),
  not_leader: ({ leader }) =>
    leader === undefined
      ? words.transfer_no_leader_in_full
      : say(words.transfer_not_leader_in_full, { leader: replicaName(leader) }),
  already_leading: () => words.transfer_leading_in_full,
  under_way: ({ to }) => say(words.transfer_under_way_in_full, { to: replicaName(to) }),
  not_a_voter: ({ replica }) => say(words.transfer_no_vote, { replica: replicaName(replica) }),
  nobody: () => words.transfer_nobody,
};

/** Explains why a leader keeps entries that its snapshot covers, or why it stops keeping them. */
export function keepText(follower: string, keep: KeepDecision): string {
  return match(keep, keeps(follower));
}

function keeps(follower: string): Cases<KeepDecision, string> {
  return {
    kept: ({ after }) => say(words.keep_in_full, { after, follower }),
    caught_up: ({ to }) => say(words.keep_caught_up_in_full, { follower, to }),
    silent: ({ ticks }) =>
      say(words.keep_silent_in_full, { follower, ticks: counted(counts.ticks, ticks) }),
    too_large: ({ bytes, bytes_max }) =>
      say(words.keep_too_large_in_full, {
        follower,
        bytes: bytesText(bytes),
        bytes_max: bytesText(bytes_max),
      }),
  };
}

function place({ index, term }: Position): string {
  return index === 0 ? words.position_start : say(words.position, { index, term });
}
