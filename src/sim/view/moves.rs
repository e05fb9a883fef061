//! The facts from which the page describes a move of a run by hand.

use raftarium_raft::{Decision, LogIndex, ReplicaId, Term};
use serde::Serialize;

use super::{EntryView, RoleKind};
use crate::causality::{MessageSummary, Outcome};

/// A message that the latest move has delivered, and its effects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Delivery {
    /// The message.
    pub message: MessageSummary,
    /// The way in which the receiver handled the message.
    pub outcome: Outcome,
    /// The receiver's decisions, in order.
    pub decisions: Vec<Decision>,
    /// The messages that the receiver sent in response.
    pub sent: Vec<MessageSummary>,
    /// The receiver before the message, unless it is a client.
    pub before: Option<ReceiverState>,
    /// The receiver after the message, unless it is a client.
    pub after: Option<ReceiverState>,
    /// The entries that the receiver has deleted, if any.
    pub overwritten: Option<Overwritten>,
}

/// The variables of a replica that a message may change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ReceiverState {
    /// The replica's role.
    pub role: RoleKind,
    /// The replica's term.
    pub term: Term,
    /// The voters that a candidate has counted.
    pub votes: Vec<ReplicaId>,
    /// The replica's commit index.
    pub commit_index: LogIndex,
    /// The index of the replica's last entry.
    pub last_index: LogIndex,
}

/// The entries that a follower has deleted, because they conflict with the leader's (§5.3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Overwritten {
    /// The first entry with a command, or else the first of all.
    pub entry: EntryView,
    /// The number of the other deleted entries.
    pub others: u64,
    /// True if a majority held `entry` until then.
    pub was_on_majority: bool,
}

/// An election that none of its candidates can win, whichever of the waiting messages arrive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LostElection {
    /// The latest term that has a candidate.
    pub term: Term,
    /// The candidates of that term.
    pub candidates: Vec<ReplicaId>,
    /// True if the candidates have split the votes. Otherwise lost messages, crashes or their logs defeat them.
    pub is_split: bool,
    /// The replica that already leads that term, if any.
    pub leader: Option<ReplicaId>,
    /// The crashed replicas whose votes could still decide the election after a restart.
    pub deciders: Vec<ReplicaId>,
    /// True if too few voters are running for a later election to succeed.
    pub lacks_voters: bool,
}
