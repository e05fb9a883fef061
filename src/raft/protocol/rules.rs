//! The rules of Raft, each as one small pure function. A rule returns the reason for its decision, not only a
//! yes or no. The replica acts on that same value, so the page explains exactly what happened.
//!
//! The rules need no replica, so another implementation can be checked against them, rule by rule:
//!
//! ```
//! use raftarium_raft::rules::{VoteRequest, Voter, decide_vote};
//! use raftarium_raft::{LogIndex, Position, ReplicaId, Term, VoteDecision, VotePurpose};
//!
//! let at = |term, index| Position { term: Term(term), index: LogIndex(index) };
//! let voter = Voter { term: Term(4), voted_for: None, last_log: at(3, 9) };
//! let request = VoteRequest {
//!     candidate: ReplicaId(2),
//!     term: Term(4),
//!     last_log: at(2, 70),
//!     purpose: VotePurpose::Election,
//! };
//! // The longer log is the older one (§5.4.1).
//! let decision = decide_vote(&voter, &request);
//! assert_eq!(decision, VoteDecision::LogOutOfDate { ours: at(3, 9), theirs: at(2, 70) });
//! ```

use super::decisions::{
    CommitDecision, ElectionDecision, MatchDecision, OlderTermDecision, VoteDecision,
};
use super::types::entries::Entries;
use super::types::ids::{LogIndex, Position, ReplicaId, Term};
use super::types::log::Log;
use super::types::message::{Body, VotePurpose};

/// The change that a matching `AppendEntries` makes to the log (Figure 2, receiver's rules 3 and 4).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Merge {
    /// The log's next entry after this index conflicts with the message, so all entries after this index are
    /// removed. `None` if nothing conflicts.
    pub truncate_after: Option<LogIndex>,
    /// The number of leading entries of the message that the log already has. They stay unchanged, so a stale
    /// or reordered message never removes matching entries. The remaining entries are appended.
    pub known: usize,
}

/// The state of a voter that its decision on a vote request depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Voter {
    /// The voter's term, after it has adopted the candidate's term if that is higher.
    pub term: Term,
    /// The candidate that the voter has voted for in its term (`votedFor`), if any.
    pub voted_for: Option<ReplicaId>,
    /// The end of the voter's log.
    pub last_log: Position,
}

/// A candidate's request for a vote (Figure 2, `RequestVote`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteRequest {
    /// The candidate (`candidateId`).
    pub candidate: ReplicaId,
    /// The candidate's term.
    pub term: Term,
    /// The end of the candidate's log (`lastLogIndex` and `lastLogTerm`).
    pub last_log: Position,
    /// The kind of vote that the candidate asks for.
    pub purpose: VotePurpose,
}

/// Decides what to do with a message from an older term (§5.1).
pub fn decide_older_term(body: &Body) -> OlderTermDecision {
    match body {
        // A deposed leader or an outdated candidate learns the new term from the reply, and steps down.
        Body::RequestVote { .. }
        | Body::AppendEntries { .. }
        | Body::InstallSnapshot { .. }
        | Body::TimeoutNow => OlderTermDecision::Rejected,
        // Answers to requests of an older term are void.
        _ => OlderTermDecision::Ignored,
    }
}

/// Decides whether to vote for a candidate. A replica has one vote per term, first come first served (§5.2),
/// and votes only for a candidate whose log is at least as up to date as its own (§5.4.1). A pre-vote
/// concerns the next term, in which no replica has voted yet (thesis §9.6).
pub fn decide_vote(voter: &Voter, request: &VoteRequest) -> VoteDecision {
    // Refuse a candidate of an older term. The voter no longer knows how it voted in that term, so this could
    // be a second vote.
    if request.term < voter.term {
        return VoteDecision::OlderTerm {
            current: voter.term,
        };
    }
    // Any two majorities share a voter, so with one vote per replica a term has at most one leader. The same
    // candidate may get the vote again, because the first answer may have been lost.
    if let Some(candidate) = voter.voted_for
        && candidate != request.candidate
        && request.purpose != VotePurpose::PreVote
    {
        return VoteDecision::AlreadyVoted { candidate };
    }
    // A committed entry is on a majority, so every winner needs the vote of a replica that holds it. That
    // replica refuses here, unless the candidate holds the entry too. The last term counts before the length,
    // because a long log may be full of a deposed leader's uncommitted entries.
    if request.last_log < voter.last_log {
        return VoteDecision::LogOutOfDate {
            ours: voter.last_log,
            theirs: request.last_log,
        };
    }
    VoteDecision::Granted
}

/// Performs the consistency check of `AppendEntries` (§5.3). A position before the last compacted entry
/// always matches, because compacted entries are committed, and so the leader has them too (§5.4). The term
/// of the last compacted entry is still known, and is compared.
pub fn decide_match(log: &Log, prev_log: Position) -> MatchDecision {
    if prev_log.index < log.base().index {
        return MatchDecision::Matched;
    }
    let Some(term) = log.term_at(prev_log.index) else {
        return MatchDecision::Missing {
            prev_log,
            last_index: log.last_index(),
        };
    };
    // One comparison covers all earlier entries: a leader writes one entry per index in its term, and every
    // replica that accepted that entry had passed this same check (Log Matching).
    if term == prev_log.term {
        return MatchDecision::Matched;
    }
    MatchDecision::Conflict {
        prev_log,
        term,
        first_index: log
            .first_index_of_term_at(prev_log.index)
            .unwrap_or(prev_log.index),
    }
}

/// Decides how received entries change the log (Figure 2, `AppendEntries` rules 3 and 4). The log is
/// truncated only at an entry that conflicts: one with the same index and a different term.
pub fn merge(log: &Log, entries: &Entries) -> Merge {
    // Cutting the log at `prevLogIndex` would be simpler, and wrong: a delayed, shorter message would remove
    // entries that this follower has confirmed since, and that the leader has counted.
    let known = entries
        .iter()
        .take_while(|entry| {
            entry.index <= log.base().index || log.term_at(entry.index) == Some(entry.term)
        })
        .count();
    let truncate_after = entries
        .get(known)
        .filter(|first| first.index <= log.last_index())
        .map(|first| first.index.previous());
    Merge {
        truncate_after,
        known,
    }
}

/// Decides whether the commit index advances (Figure 2, rules for leaders). It advances to `to`, the highest
/// index that a quorum holds (see [`Membership::agreed`](super::Membership::agreed)), if the entry there is
/// of the leader's own term (§5.4.2). In a joint configuration, a majority of each half must hold that entry
/// (§6).
pub fn decide_commit(
    to: LogIndex,
    log: &Log,
    current: Term,
    commit_index: LogIndex,
) -> CommitDecision {
    if to <= commit_index {
        return CommitDecision::NoQuorum {
            index: commit_index.next(),
        };
    }
    // ANCHOR: commit
    let term = log.term_at(to).unwrap_or_default();
    // A majority of copies does not protect an older entry: a candidate whose log ends in a later term can still
    // win their votes, and overwrite it (Figure 8). Once that majority holds an entry of the current term, no
    // such candidate wins, and all entries before it are safe too.
    if term != current {
        return CommitDecision::OlderTerm {
            index: to,
            term,
            current,
        };
    }
    CommitDecision::Advanced { to }
    // ANCHOR_END: commit
}

/// The state on which the start of an election depends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is one thing that the rule asks about"
)]
pub struct Candidacy {
    /// True if the replica is the leader already.
    pub leading: bool,
    /// True if the replica is a voter in the last committed configuration or in any later one.
    pub votes: bool,
    /// True if the setting `pre_vote` is on, so that a pre-vote comes before an election.
    pub pre_vote: bool,
    /// True if the log has no room for an entry of the new term ([`Log::is_full`]).
    pub log_full: bool,
    /// The number of ticks since the election timer was set.
    pub elapsed: u32,
    /// The number of ticks at which the election timer runs out.
    pub timeout: u32,
    /// The number of ticks for which the replica is still bound by its promise to a leader not to start an
    /// election.
    pub promised: u32,
    /// The replica's term.
    pub term: Term,
}

/// Decides whether to start an election. A replica starts one if it has heard from no leader for an election
/// timeout (§5.2), or first holds a pre-vote if that is on (thesis §9.6). It does neither while a promise to
/// a leader binds it (thesis §6.4.1), even if its timeouts have been shortened since. It must also be a
/// voter, and have a further term and log index to use.
pub fn decide_election(candidacy: &Candidacy) -> ElectionDecision {
    let &Candidacy {
        elapsed, timeout, ..
    } = candidacy;
    if candidacy.leading {
        return ElectionDecision::Leading;
    }
    if elapsed < timeout {
        return ElectionDecision::Waiting { elapsed, timeout };
    }
    // A candidate votes for itself, and the leader's lease relies on this replica not voting at all.
    if candidacy.promised > 0 {
        let ticks_left = candidacy.promised;
        return ElectionDecision::Promised { ticks_left };
    }
    if !candidacy.votes {
        return ElectionDecision::NotAVoter;
    }
    if candidacy.log_full {
        return ElectionDecision::LogFull;
    }
    match candidacy.term.next() {
        // Without a pre-vote, an isolated replica raises its term again and again, and deposes a working
        // leader when it returns.
        Some(term) if candidacy.pre_vote => ElectionDecision::StartPreVote { term },
        Some(term) => ElectionDecision::Start { term },
        None => ElectionDecision::TermExhausted,
    }
}

/// Returns the leader's new `nextIndex` after a rejection (§5.3, end). If the leader has entries of the
/// conflicting term, that is the index after the last of them. Otherwise it is `conflict_index`: the
/// follower's first index of that term, or the first index that the follower lacks. The next probe is always
/// earlier than the rejected one.
pub fn next_after_rejection(
    log: &Log,
    conflict_term: Option<Term>,
    conflict_index: LogIndex,
    refused: LogIndex,
) -> LogIndex {
    // Going back a whole term at a time, instead of one entry, saves round trips. The `min` ensures that
    // every rejection moves the probe backwards, so the search ends whatever the hint says.
    conflict_term
        .and_then(|term| log.last_index_of_term(term))
        .map_or(conflict_index, LogIndex::next)
        .min(refused)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::types::entry::{Entry, Payload};

    /// Returns a log whose entries 1, 2 and 3 have the terms 1, 1 and 2, compacted through index 2.
    fn compacted() -> Log {
        let mut log = Log::default();
        for (index, term) in [(1, 1), (2, 1), (3, 2)] {
            log.push(Entry {
                index: LogIndex(index),
                term: Term(term),
                payload: Payload::Noop,
            });
        }
        log.compact_through(LogIndex(2));
        log
    }

    #[test]
    fn the_term_of_the_last_compacted_entry_still_has_to_match() {
        let log = compacted();
        let decided = |index, term| {
            let prev_log = Position {
                index: LogIndex(index),
                term: Term(term),
            };
            decide_match(&log, prev_log)
        };
        assert_eq!(decided(1, 9), MatchDecision::Matched);
        assert_eq!(decided(2, 1), MatchDecision::Matched);
        assert!(matches!(decided(2, 9), MatchDecision::Conflict { .. }));
        assert_eq!(decided(3, 2), MatchDecision::Matched);
        assert!(matches!(decided(3, 9), MatchDecision::Conflict { .. }));
        assert!(matches!(decided(4, 2), MatchDecision::Missing { .. }));
    }
}
