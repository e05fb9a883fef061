//! The replicas that a line is about: `B C crash` lists them, and `all crash` leaves the choice to the verb.

use crate::raft::ReplicaId;

/// The word `all`, or a list of replicas.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Named<'a> {
    /// The replicas that the verb can apply to. For example, `all restart` restarts the crashed ones.
    All,
    These(&'a [ReplicaId]),
}

impl<'a> Named<'a> {
    /// Reads a group of a statement. The grammar stores `all` as a group without names.
    pub(crate) fn of(group: &'a [ReplicaId]) -> Self {
        if group.is_empty() {
            Self::All
        } else {
            Self::These(group)
        }
    }

    /// True if the author has written this replica's name.
    pub(crate) fn lists(self, id: ReplicaId) -> bool {
        matches!(self, Self::These(ids) if ids.contains(&id))
    }
}
