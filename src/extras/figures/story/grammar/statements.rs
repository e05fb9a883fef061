//! The meanings that a story's line can have. The grammar makes these values, and the director performs them.
//!
//! Most statements are *events*, which make something happen: `A wins`. A *claim* changes nothing, and stops the story if
//! it is false: `A leads`. A *question* asks the reader about a claim: `? A leads`. A *caption* ends a step.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;

use super::{
    Change, Claim, DataLoss, Election, Group, Links, NewEntries, Repeat, Selection, Sending,
    VoteRequest, WrittenMark,
};
use crate::story::question::Question;

/// The meaning of a line.
pub(in crate::story) enum Statement {
    /// `> A is elected.`
    Caption(String),
    /// `? A leads`
    Question(Question),
    /// `mark entry 2 at A B > 2 of 3`
    Mark(WrittenMark),
    /// `begin here`, which hides the lines before it from the reader.
    BeginHere,
    /// `A times out 3 times`
    TimeOut(Selection, Repeat),
    /// `A asks B C`
    Ask(VoteRequest),
    /// `A wins`, or `A loses`
    Elect(Election),
    /// `put x=1 at A`, or `get x at A`
    Request {
        at: ReplicaId,
        operation: Operation,
    },
    /// `A appends 2 entries`, or `A appends x=1`. The clients of these entries are not shown.
    Append(NewEntries),
    /// `the client retries at B`
    Retry {
        at: ReplicaId,
        /// The operation to repeat, if the line names one. Otherwise, the latest unanswered request is repeated.
        operation: Option<Operation>,
    },
    /// `A sends entry 2 to B`
    Send(Sending),
    /// `the delayed message arrives at B`
    DelayedArrives {
        at: Selection,
    },
    /// `the reply arrives`
    ReplyArrives,
    Crash(Selection),
    Restart(Selection),
    /// A crash and a restart in one line.
    Reboot(Selection),
    Snapshot(Selection),
    /// `split A | B C`. Any replicas that it omits form one more side.
    Split(Vec<Group>),
    /// `heal`, which ends a split and all cuts.
    Heal,
    /// `cut A - B`, or `heal A -> B`
    Links(Links),
    /// `A adds D`
    Change(Change),
    StepDown(ReplicaId),
    HandOver {
        leader: ReplicaId,
        successor: ReplicaId,
    },
    GiveUpHandover(ReplicaId),
    /// `A loses its disk`
    Lose(DataLoss),
    Claim(Claim),
}

impl Statement {
    /// True if the line makes something happen in the cluster.
    pub(in crate::story) fn is_event(&self) -> bool {
        !matches!(
            self,
            Self::Caption(_) | Self::Question(_) | Self::Claim(_) | Self::Mark(_) | Self::BeginHere
        )
    }

    /// True for `A can win`, as a claim or as a question.
    pub(in crate::story) fn asks_who_can_win(&self) -> bool {
        match self {
            Self::Claim(claim) | Self::Question(Question { claim, .. }) => {
                matches!(claim, Claim::CanWin { .. })
            }
            _ => false,
        }
    }
}
