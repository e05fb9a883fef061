//! Remembers all votes, because a replica keeps only its latest, and one with a bug or a wiped disk not even that.

use std::collections::BTreeMap;

use crate::raft::ReplicaId;

/// The votes of a story.
#[derive(Default)]
pub(crate) struct Ballots {
    /// The candidates that each voter has voted for in each term, in order.
    cast: BTreeMap<(ReplicaId, u64), Vec<ReplicaId>>,
}

impl Ballots {
    pub(crate) fn record(&mut self, voter: ReplicaId, term: u64, candidate: ReplicaId) {
        self.cast.entry((voter, term)).or_default().push(candidate);
    }

    /// Iterates over the candidates that have got a replica's vote in a term, the latest first.
    pub(crate) fn votes_by(&self, voter: ReplicaId, term: u64) -> impl Iterator<Item = ReplicaId> {
        self.cast
            .get(&(voter, term))
            .into_iter()
            .flatten()
            .rev()
            .copied()
    }
}
