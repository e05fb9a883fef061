//! Remembers every vote of a story.
//!
//! A replica keeps only its latest vote, and a bug or a wiped disk can lose that too. The complete record answers
//! claims such as `B has voted for A in term 1`, and reveals a second vote in one term.
//!
//! The *history* is the hidden run that produces the story's first logs. Its votes are marked, since the reader has not
//! seen them.

use std::collections::BTreeMap;

use raftarium_raft::ReplicaId;

/// The votes of a story.
#[derive(Default)]
pub(crate) struct Ballots {
    /// The candidates that each voter has voted for in each term, in order.
    cast: BTreeMap<(ReplicaId, u64), Vec<ReplicaId>>,
    /// The lost votes that have not been cast again. The author is warned that losing them had no effect.
    pub(crate) unused_losses: Vec<LostVote>,
    /// The winner and the term of each `wins` line. An `asks` after such a win is probably a mistake.
    pub(crate) declared_wins: Vec<(ReplicaId, u64)>,
    /// A copy of `cast` at the end of the history.
    history: BTreeMap<(ReplicaId, u64), Vec<ReplicaId>>,
}

/// A vote that a line has erased from a disk.
pub(crate) struct LostVote {
    pub(crate) line: usize,
    pub(crate) voter: ReplicaId,
    pub(crate) term: u64,
}

impl Ballots {
    pub(crate) fn record(&mut self, voter: ReplicaId, term: u64, candidate: ReplicaId) {
        self.cast.entry((voter, term)).or_default().push(candidate);
        self.unused_losses
            .retain(|lost| lost.voter != voter || lost.term != term);
    }

    /// Returns the highest term in which a replica has voted.
    pub(crate) fn last_term(&self, voter: ReplicaId) -> Option<u64> {
        let (_, term) = self.cast.keys().rfind(|(id, _)| *id == voter)?;
        Some(*term)
    }

    pub(crate) fn has_voted_for(&self, voter: ReplicaId, term: u64, candidate: ReplicaId) -> bool {
        self.votes_by(voter, term).any(|id| id == candidate)
    }

    /// Marks all votes so far as part of the history.
    pub(crate) fn end_history(&mut self) {
        self.history = self.cast.clone();
    }

    /// True if the replica has voted in this term, but only during the history.
    pub(crate) fn is_from_history(&self, voter: ReplicaId, term: u64) -> bool {
        let early = self.history.get(&(voter, term));
        early.is_some() && early == self.cast.get(&(voter, term))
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
