//! The replicas that a line is about: `B C crash` lists them, and `all crash` leaves the choice to the verb.

use raftarium_raft::ReplicaId;

use crate::story::grammar::Selection;

/// The word `all`, or a list of replicas. It borrows a line's [`Selection`], or a list that the director has made.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Named<'a> {
    /// The replicas that the verb can apply to. For example, `all restart` restarts the crashed ones.
    All,
    These(&'a [ReplicaId]),
}

impl<'a> Named<'a> {
    pub(crate) fn of(selection: &'a Selection) -> Self {
        match selection {
            Selection::All => Self::All,
            Selection::These(ids) => Self::These(ids),
        }
    }

    /// True if the author has written this replica's name.
    pub(crate) fn lists(self, id: ReplicaId) -> bool {
        matches!(self, Self::These(ids) if ids.contains(&id))
    }
}
