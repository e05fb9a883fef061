//! Answers questions about one replica of a story: whether it runs, and its role, term and log.
//!
//! A method that returns an [`Outcome`] is also a check. Its error is a sentence for the author, so
//! `cluster.check_running(id)?` stops a line of the story with “B has crashed.”

use raftarium_raft::flaw::Flaws;
use raftarium_raft::{Candidate, LogIndex, Replica, ReplicaId, Role};
use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::{EntryView, ReplicaDetail, RoleKind};

use super::Cluster;
use crate::story::director::Outcome;

impl Cluster<'_> {
    pub(crate) fn is_running(&self, id: ReplicaId) -> bool {
        self.world.running_replica(id).is_some()
    }

    /// Returns the replica, or fails if it has crashed.
    pub(crate) fn running(&self, id: ReplicaId) -> Outcome<&Replica> {
        self.world
            .running_replica(id)
            .ok_or_else(|| sentence!(has_crashed, name = self.name(id)))
    }

    /// Fails if the replica has crashed.
    pub(crate) fn check_running(&self, id: ReplicaId) -> Outcome {
        self.running(id)?;
        Ok(())
    }

    /// Returns a replica's role, unless it has crashed.
    pub(crate) fn role(&self, id: ReplicaId) -> Option<RoleKind> {
        Some(match self.world.running_replica(id)?.role() {
            Role::Follower(_) => RoleKind::Follower,
            Role::PreCandidate(_) => RoleKind::PreCandidate,
            Role::Candidate(_) => RoleKind::Candidate,
            Role::Leader(_) => RoleKind::Leader,
        })
    }

    /// Returns a sentence such as “B is a follower in term 2.”
    pub(crate) fn role_fact(&self, id: ReplicaId) -> Text {
        let name = self.name(id);
        let term = self.term(id);
        match self.role(id) {
            None => sentence!(has_crashed, name),
            Some(RoleKind::Leader) => sentence!(is_leader, name, term),
            Some(RoleKind::Follower) => sentence!(is_follower, name, term),
            Some(RoleKind::PreCandidate) => sentence!(is_pre_candidate, name, term),
            Some(RoleKind::Candidate) => sentence!(is_candidate, name, term),
        }
    }

    /// Returns the open election or pre-vote of a replica.
    pub(crate) fn candidacy(&self, id: ReplicaId) -> Option<&Candidate> {
        match self.world.running_replica(id)?.role() {
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => Some(candidate),
            _ => None,
        }
    }

    pub(crate) fn is_pre_candidate(&self, id: ReplicaId) -> bool {
        self.role(id) == Some(RoleKind::PreCandidate)
    }

    /// Returns a replica's term; for a crashed one, that on its disk.
    pub(crate) fn term(&self, id: ReplicaId) -> u64 {
        self.world
            .running_replica(id)
            .map_or(self.world.disk_of(id).term, Replica::term)
            .0
    }

    /// Returns a replica's commit index; for a crashed one, that before the crash.
    pub(crate) fn commit_index(&self, id: ReplicaId) -> u64 {
        self.world
            .running_replica(id)
            .map_or(self.world.commit_at_crash(id), Replica::commit_index)
            .0
    }

    /// Returns the index of the last entry that a replica's snapshot covers.
    pub(crate) fn snapshot_index(&self, id: ReplicaId) -> u64 {
        self.world.disk_of(id).log.base().index.0
    }

    /// Returns an entry of a replica's log, unless a snapshot has replaced it.
    pub(crate) fn entry(&self, id: ReplicaId, index: u64) -> Option<EntryView> {
        self.world.entry(id, LogIndex(index)).ok().flatten()
    }

    /// Returns the bugs and other rules that the story has given a running replica.
    pub(crate) fn flaws(&self, id: ReplicaId) -> Flaws {
        self.world
            .running_replica(id)
            .map_or(Flaws::NONE, Replica::flaws)
    }

    /// Returns the simulator's report on a replica, without any entries of its log.
    pub(crate) fn detail(&self, id: ReplicaId) -> Option<ReplicaDetail> {
        let entries_max = 0;
        self.world.replica_detail(id, entries_max).ok()
    }
}
