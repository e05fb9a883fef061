//! The list of bugs.
//!
//! To add a bug, add a [`Switch`] here and a [`Bug`] in the file of its subject, and plant it in the node with
//! `self.has(Switch::…)`. Write down `stage` and `right` before you run the judge. No bug leaves the list because it is hard to find.

mod application;
mod availability;
mod commitment;
mod elections;
mod persistence;
mod reads;
mod replication;
mod sessions;
mod snapshots;

use raftarium_judge::failure::{Cause, Failure};
use raftarium_judge::stages::Stage;

/// A bug that a real Raft had.
#[derive(Debug)]
pub struct Bug {
    pub(crate) switch: Switch,
    /// The name that switches the bug on.
    pub name: &'static str,
    /// The stage that introduces the rule that the bug breaks.
    pub stage: Stage,
    /// The mistake, in one sentence.
    pub mistake: &'static str,
    /// A scenario in which the mistake breaks safety or liveness in this node.
    pub harm: &'static str,
    /// The project that had the bug.
    pub project: &'static str,
    /// The address of the public issue or write-up.
    pub source: &'static str,
    /// The causes that describe the mistake. A verdict is right if it names one of them.
    pub right: &'static [Cause],
    /// A seed whose run of `--strict` fails if the node reports its state, with a right verdict if any seed gives one.
    /// It is `None` if the bug needs retries or snapshots, which only stages have.
    pub seed: Option<u64>,
    /// The same for the bug's stage. It is `None` if the stage does not find the bug.
    pub stage_seed: Option<u64>,
}

impl Bug {
    /// Returns all bugs, grouped by the part of Raft that they break.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        let subjects = [
            elections::BUGS,
            availability::BUGS,
            replication::BUGS,
            commitment::BUGS,
            reads::BUGS,
            persistence::BUGS,
            application::BUGS,
            sessions::BUGS,
            snapshots::BUGS,
        ];
        subjects.into_iter().flatten()
    }

    /// Returns the bug with this name.
    ///
    /// # Errors
    /// No bug has this name. The message lists the names.
    pub fn named(name: &str) -> Result<&'static Self, String> {
        Self::all().find(|bug| bug.name == name).ok_or_else(|| {
            let names: Vec<&str> = Self::all().map(|bug| bug.name).collect();
            format!("the bugs are {}", names.join(", "))
        })
    }

    /// True if the bug needs retries or snapshots, which only stages have.
    pub fn needs_stage(&self) -> bool {
        self.seed.is_none()
    }

    /// True if the failure names a cause that describes this bug.
    pub fn is_explained_by(&self, failure: &Failure) -> bool {
        failure
            .named_causes()
            .iter()
            .any(|cause| self.right.contains(cause))
    }
}

/// The name of a bug in the node's code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Switch {
    VoteClearedInTerm,
    OldVoteCounts,
    VotesNotVoters,
    OwnVoteNotRecorded,
    VoteIgnoresLog,
    VoteByLength,
    TermFalls,
    VoteNeedsTermAndLength,
    CandidateNeverRetries,
    CommitStopsAtOlderTerm,
    HeartbeatSkipsCheck,
    AppendSkipsCheck,
    AlwaysTruncates,
    FollowerConfirmsWholeLog,
    OldReplyMovesMatch,
    MatchFromOwnLog,
    MatchKeptAcrossTerms,
    CommitsOlderTerm,
    CommitByMostCommonIndex,
    FollowerCommitsUnchecked,
    ReadWithoutMajority,
    ReadBeforeNoOp,
    OldHeartbeatConfirmsRead,
    TermAndVoteNotSaved,
    VoteNotSynced,
    FollowerConfirmsBeforeSync,
    LeaderCountsUnsyncedCopy,
    RefusesPendingWrites,
    AnswersByIndex,
    FollowersDoNotApply,
    LeaderAdoptsTerm,
    VoterHasNoTimer,
    StaleLeaderAppends,
    NeverBacksUp,
    RefusalMovesMatch,
    LeaseCheckedByTimer,
    EntriesAfterTruncationLost,
    RestartAppliesWholeLog,
    CasIgnoresBatch,
    ShortAppendCrashes,
    NoSessions,
    SessionsOnlyOnLeader,
    SessionPerConnection,
    SessionExpiresEarly,
    SnapshotLacksSessions,
    OldSnapshotRevertsStore,
    VoteForgetsSnapshotTerm,
    SnapshotDropsLaterEntries,
    SnapshotKeepsConflict,
    SnapshotNeverResent,
}
