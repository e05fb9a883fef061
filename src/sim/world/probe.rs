//! What the laboratory reads of a world after every event, where a whole view would cost too much.

use super::World;
use crate::raft::{Durable, LogIndex, Membership, Position, Replica, ReplicaId};

impl World {
    /// What a replica would come back with after a crash.
    pub(crate) fn disk_of(&self, id: ReplicaId) -> &Durable {
        &self.server(id).disk().durable
    }

    /// A replica and the last index that it has applied, unless it has crashed.
    pub(crate) fn memory_of(&self, id: ReplicaId) -> Option<(&Replica, LogIndex)> {
        let volatile = self.server(id).volatile()?;
        Some((&volatile.replica, volatile.last_applied))
    }

    /// A replica, unless it has crashed or is paused.
    pub(crate) fn running_replica(&self, id: ReplicaId) -> Option<&Replica> {
        Some(&self.server(id).running()?.replica)
    }

    /// Whether both replicas run, and neither direction between them is cut or clogged.
    pub(crate) fn can_talk(&self, one: ReplicaId, other: ReplicaId) -> bool {
        let links = &self.network.links;
        let reaches = |from, to| {
            self.server(from).is_running()
                && (from == to || !(links.is_cut(from, to) || links.is_clogged(from, to)))
        };
        reaches(one, other) && reaches(other, one)
    }

    /// The newest committed entry, and the configuration by which its copies were counted.
    pub(crate) fn newest_committed(&self) -> Option<(Position, &Membership)> {
        self.observers.checkers.newest_committed()
    }

    /// The newest applied entry that repeats an earlier command, or zero.
    pub(crate) fn newest_repeat(&self) -> LogIndex {
        self.observers.checkers.newest_repeat()
    }
}
