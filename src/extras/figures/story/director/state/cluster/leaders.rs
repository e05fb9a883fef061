//! Answers questions about a story's leaders, and about their knowledge of their followers.
//!
//! Each answer is one replica's own belief. If A is cut off while B wins a later term, both `leads(A)` and `leads(B)`
//! are true. And if a follower has stored an entry but its reply was lost, it has not confirmed that entry.

use raftarium_raft::{Progress, Replica, ReplicaId};
use raftarium_sentence::sentence;

use super::Cluster;
use crate::story::director::Outcome;

impl Cluster<'_> {
    pub(crate) fn leads(&self, id: ReplicaId) -> bool {
        self.world
            .running_replica(id)
            .is_some_and(|replica| replica.leadership().is_some())
    }

    /// Returns the replica, or fails with its role if it does not lead.
    pub(crate) fn leading(&self, id: ReplicaId) -> Outcome<&Replica> {
        let replica = self.running(id)?;
        if self.leads(id) {
            Ok(replica)
        } else {
            Err(sentence!(not_leader, fact = self.role_fact(id)))
        }
    }

    /// True if the replica leads, and has committed an entry of its term.
    pub(crate) fn has_own_commit(&self, id: ReplicaId) -> bool {
        self.leading(id)
            .is_ok_and(|leader| leader.log().term_at(leader.commit_index()) == Some(leader.term()))
    }

    /// Returns the replica to which a leader is handing over.
    pub(crate) fn successor(&self, id: ReplicaId) -> Option<ReplicaId> {
        Some(self.world.running_replica(id)?.leadership()?.transfer?.to)
    }

    /// Returns a leader's record of a follower.
    pub(crate) fn progress(&self, leader: ReplicaId, follower: ReplicaId) -> Option<&Progress> {
        self.world
            .running_replica(leader)?
            .leadership()?
            .followers
            .get(follower)
    }

    pub(crate) fn match_index(&self, leader: ReplicaId, follower: ReplicaId) -> Option<u64> {
        Some(self.progress(leader, follower)?.match_index.0)
    }

    pub(crate) fn next_index(&self, leader: ReplicaId, follower: ReplicaId) -> Option<u64> {
        Some(self.progress(leader, follower)?.next_index.0)
    }

    /// True if the leader knows that the follower has its log up to this index.
    pub(crate) fn has_confirmed(&self, leader: ReplicaId, follower: ReplicaId, index: u64) -> bool {
        self.match_index(leader, follower)
            .is_some_and(|matched| matched >= index)
    }

    /// Returns the leader that a replica has heard from within the shortest election timeout. A leader trusts itself.
    pub(crate) fn trusted_leader(&self, id: ReplicaId) -> Option<ReplicaId> {
        let replica = self.world.running_replica(id)?;
        let (silent_ticks, _) = replica.timer();
        if silent_ticks >= self.shortest_timeout() {
            return None;
        }
        replica.leader()
    }
}
