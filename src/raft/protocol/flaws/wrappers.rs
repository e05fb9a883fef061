//! The rules as a replica with flaws follows them. Each function calls the correct rule, and a flaw or a variant
//! changes the rule's input or its result.

use crate::flaw::{Flaw, Flaws};
use crate::protocol::rules::{self, Merge, VoteRequest, Voter};
use crate::protocol::{
    Body, CommitDecision, Entries, Log, LogIndex, MatchDecision, OlderTermDecision, Position, Term,
    VoteDecision,
};
use crate::variant::Variant;

impl Flaws {
    /// Like [`rules::decide_older_term`], but with these flaws. `leading` is true if the receiver is the leader, and
    /// `log` is the receiver's log.
    pub fn decide_older_term(self, body: &Body, leading: bool, log: &Log) -> OlderTermDecision {
        let is_taken = match *body {
            Body::AppendEntries { .. } => self.has_variant(Variant::AcceptsOlderTerm) && !leading,
            Body::Vote { .. } => self.has(Flaw::CountsOldAnswers),
            Body::AppendAccepted { match_index, .. } => {
                self.has(Flaw::CountsOldAnswers) && match_index <= log.last_index()
            }
            _ => false,
        };
        if is_taken {
            return OlderTermDecision::Taken;
        }
        rules::decide_older_term(body)
    }

    /// Like [`rules::decide_vote`], but with these flaws.
    pub fn decide_vote(self, voter: &Voter, request: &VoteRequest) -> VoteDecision {
        use VoteDecision::{Granted, LogOutOfDate};

        let mut voter = *voter;
        if self.has(Flaw::VotesTwice) {
            voter.voted_for = None;
        }
        match rules::decide_vote(&voter, request) {
            Granted | LogOutOfDate { .. } if self.has_variant(Variant::LongestLogWins) => {
                let (ours, theirs) = (voter.last_log, request.last_log);
                if theirs.index < ours.index {
                    LogOutOfDate { ours, theirs }
                } else {
                    Granted
                }
            }
            LogOutOfDate { .. } if self.has(Flaw::IgnoresOlderLog) => Granted,
            decision => decision,
        }
    }

    /// Like [`rules::decide_match`], but with these flaws.
    pub fn decide_match(self, log: &Log, prev_log: Position) -> MatchDecision {
        match rules::decide_match(log, prev_log) {
            MatchDecision::Conflict { .. } if self.has(Flaw::NoMatchCheck) => {
                MatchDecision::Matched
            }
            decision => decision,
        }
    }

    /// Like [`rules::merge`], but with these flaws.
    pub(super) fn merge(self, log: &Log, entries: &Entries) -> Merge {
        let mut merge = rules::merge(log, entries);
        if self.has(Flaw::KeepsConflicts) {
            let overlap = entries.iter().take_while(|it| it.index <= log.last_index());
            merge = Merge {
                truncate_after: None,
                known: overlap.count(),
            };
        }
        if self.has(Flaw::StaleAppendTruncates) && merge.known == entries.len() {
            merge.truncate_after = entries.last().map(|last| last.index);
        }
        merge
    }

    /// Like [`rules::decide_commit`], but with these flaws.
    pub(super) fn decide_commit(
        self,
        mut to: LogIndex,
        log: &Log,
        current: Term,
        commit_index: LogIndex,
    ) -> CommitDecision {
        // Terms never decrease along a log, so a loop that goes up meets an older term at its first entry or not at all.
        if self.has_variant(Variant::CommitStopsAtOlderTerm)
            && log.term_at(commit_index.next()) != Some(current)
        {
            to = to.min(commit_index.next());
        }
        match rules::decide_commit(to, log, current, commit_index) {
            CommitDecision::OlderTerm { .. } if self.has(Flaw::CommitsOlderTerm) => {
                CommitDecision::Advanced { to }
            }
            decision => decision,
        }
    }
}
