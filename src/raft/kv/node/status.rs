//! A summary of a node's state, for monitoring.

use serde::Serialize;

use super::{Node, SnapshotError};
use crate::{ChangeDecision, LogIndex, Membership, ProgressState, ReplicaId, Role, Term};

/// A summary of a node's state. It may be ahead of the disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Status {
    /// The node's id.
    pub id: ReplicaId,
    /// The node's role.
    pub role: NodeRole,
    /// The node's current term.
    pub term: Term,
    /// The leader of that term, as far as the node knows.
    pub leader: Option<ReplicaId>,
    /// The commit index. The store has applied the log up to it.
    pub commit: LogIndex,
    /// The latest configuration in the node's log. A removed node may never learn of its removal.
    pub members: Membership,
    /// True if the node leads, and an election has interrupted a change of members while its new nodes were
    /// learners. They get no vote until the driver calls [`Node::change_members`] again.
    pub must_repeat_change: bool,
    /// The other members, in the order of their ids. The list is empty unless the node leads.
    pub followers: Vec<FollowerStatus>,
    /// The size of all keys and values, which `store_bytes_max` limits.
    pub store_bytes: u64,
    /// The size of the values in the answers that sessions keep, which `answer_bytes_max` limits.
    pub answer_bytes: u64,
    /// The reason why the node can take no snapshot, so that its log and its disk grow.
    pub snapshot_error: Option<SnapshotError>,
}

/// The role of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum NodeRole {
    /// The node follows a leader, or waits for one.
    Follower,
    /// The node asks whether it could win an election.
    PreCandidate,
    /// The node asks for votes.
    Candidate,
    /// The node leads.
    Leader,
}

/// A leader's knowledge of one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct FollowerStatus {
    /// The follower's id.
    pub id: ReplicaId,
    /// The number of entries in the leader's log that the follower is not known to hold.
    pub lag: u64,
    /// The number of ticks since the follower last answered, or since this leader first addressed it.
    pub silent_ticks: u32,
    /// True if the leader is sending its snapshot to the follower.
    pub needs_snapshot: bool,
    /// True if the follower has lost entries that it had acknowledged, for example with its disk. It no longer
    /// helps to commit. Replace it with a node that has a new id, which needs a majority of the present voters
    /// without it.
    pub stranded: bool,
}

impl Node {
    /// Returns a summary of the node's state. The cost depends only on the number of members.
    pub fn status(&self) -> Status {
        let replica = &self.replica;
        let followers = replica.leadership().into_iter();
        let followers = followers.flat_map(|leader| leader.followers.iter());
        let followers = followers.map(|(id, progress)| {
            let stranded_at = progress.stranded_at();
            let held = stranded_at.unwrap_or(progress.match_index);
            FollowerStatus {
                id,
                lag: replica.log().last_index().0.saturating_sub(held.0),
                silent_ticks: progress.unheard_ticks,
                needs_snapshot: matches!(progress.state, ProgressState::Snapshot { .. }),
                stranded: stranded_at.is_some(),
            }
        });
        // Only a change adds learners. The log does not hold the voters that it asked for, so a later leader
        // can't finish it: the change may also have removed some.
        let members = replica.membership();
        let must_repeat_change = !members.learners.is_empty()
            && replica.change_decision(members) == ChangeDecision::Unchanged;
        Status {
            id: replica.id(),
            role: match replica.role() {
                Role::Follower(_) => NodeRole::Follower,
                Role::PreCandidate(_) => NodeRole::PreCandidate,
                Role::Candidate(_) => NodeRole::Candidate,
                Role::Leader(_) => NodeRole::Leader,
            },
            term: replica.term(),
            leader: replica.leader(),
            commit: replica.commit_index(),
            members: Membership::clone(members),
            must_repeat_change,
            followers: followers.collect(),
            store_bytes: self.store().bytes,
            answer_bytes: self.store().sessions.answer_bytes(),
            snapshot_error: self.snapshot_error(),
        }
    }
}
