//! Changed decisions. Each function takes the `correct` result, and returns the one on which the replica acts.
//!
//! The wrappers hold only bugs, so a replica that has never had one does not call them.

use super::blame::blame;
use crate::flaw::Flaws;
use crate::protocol::core::Core;
use crate::protocol::rules::{Merge, VoteRequest, Voter};
use crate::protocol::{
    Body, CommitDecision, CorrectDecision, Effects, Entries, LogIndex, MatchDecision,
    OlderTermDecision, Position, Replica, ReplicaId, VoteDecision,
};
use crate::variant::Variant;

/// Returns the decision on a message from an older term.
pub(in crate::protocol) fn older_term(
    replica: &Replica,
    body: &Body,
    correct: OlderTermDecision,
) -> OlderTermDecision {
    let flaws = replica.flaws();
    if !flaws.any_ever() {
        return correct;
    }
    flaws.decide_older_term(body, replica.leadership().is_some(), replica.log())
}

/// Returns the decision on a vote request. The blame for a wrong one follows in [`after_vote`](super::after_vote).
pub(in crate::protocol) fn vote(
    core: &Core,
    voter: &Voter,
    request: &VoteRequest,
    correct: VoteDecision,
) -> VoteDecision {
    if !core.flaws.any_ever() {
        return correct;
    }
    core.flaws.decide_vote(voter, request)
}

/// Returns the result of the consistency check, and records the blame for a wrong one.
pub(in crate::protocol) fn log_match(
    core: &Core,
    prev_log: Position,
    correct: MatchDecision,
    effects: &mut Effects,
) -> MatchDecision {
    if !core.flaws.any_ever() {
        return correct;
    }
    let decide = |flaws: Flaws| flaws.decide_match(&core.durable.log, prev_log);
    blame(core.flaws, decide, CorrectDecision::Match(correct), effects);
    decide(core.flaws)
}

/// Returns the change that received entries make to the log, and records the blame for a wrong one.
pub(in crate::protocol) fn merge(
    core: &Core,
    entries: &Entries,
    correct: Merge,
    effects: &mut Effects,
) -> Merge {
    if !core.flaws.any_ever() {
        return correct;
    }
    let decide = |flaws: Flaws| flaws.merge(&core.durable.log, entries);
    blame(core.flaws, decide, CorrectDecision::Otherwise {}, effects);
    decide(core.flaws)
}

/// Returns whether the commit index advances to `agreed`. The blame for a wrong commit follows in
/// [`blame_commit`](super::blame_commit).
pub(in crate::protocol) fn commit(
    core: &Core,
    agreed: LogIndex,
    correct: CommitDecision,
) -> CommitDecision {
    let flaws = core.flaws;
    if !flaws.any_ever() {
        return correct;
    }
    let (log, term) = (&core.durable.log, core.durable.term);
    flaws.decide_commit(agreed, log, term, core.commit_index)
}

/// Returns a follower's `nextIndex`, after it has rejected the entries that follow the index `refused`.
pub(in crate::protocol) fn next_index(
    core: &Core,
    refused: LogIndex,
    correct: LogIndex,
) -> LogIndex {
    if core.uses(Variant::BacksUpByOne) {
        return refused;
    }
    correct
}

/// Returns the index up to which the leader counts a replica's log as a copy of its own.
pub(in crate::protocol) fn match_index(core: &Core, id: ReplicaId, correct: LogIndex) -> LogIndex {
    let mut stale_matches = core.stale_matches.iter();
    match stale_matches.find(|(follower, _)| *follower == id) {
        Some(&(_, stale)) => stale.min(core.durable.log.last_index()),
        None => correct,
    }
}
