//! Counts a candidate's votes or the copies of an entry, and compares the count with a majority.
//!
//! Usually there is one set of voters. A joint configuration has two, the old and the new, and needs a majority of each
//! (paper §6). The set that is further from its majority is then reported. Suppose that A and B agree:
//!
//! | voters | count | majority | |
//! |---|---|---|---|
//! | old: A B C | 2 | 2 | |
//! | new: A D E | 1 | 2 | reported |

use std::collections::BTreeSet;

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};

use super::Cluster;

/// A count of votes or copies, and the majority that it must reach.
#[derive(Default)]
pub(crate) struct Tally {
    pub(crate) count: usize,
    pub(crate) majority: usize,
    /// A sentence that names the voters, unless all replicas are counted.
    among: Option<Text>,
}

impl Tally {
    pub(crate) fn is_enough(&self) -> bool {
        self.count >= self.majority
    }

    /// Returns how many more are needed for the majority.
    fn shortfall(&self) -> usize {
        self.majority.saturating_sub(self.count)
    }

    /// Adds the names of the counted voters to a sentence about the count.
    pub(crate) fn explained(self, sentence: Text) -> Text {
        match self.among {
            Some(among) => sentence.then(among),
            None => sentence,
        }
    }
}

impl Cluster<'_> {
    /// Returns the number of a replica's votes, if it is a candidate or a pre-candidate.
    pub(crate) fn votes_of(&self, id: ReplicaId) -> Option<usize> {
        Some(self.candidacy(id)?.votes.len())
    }

    /// Returns a sentence such as “A has 1 of the 2 votes that it needs.”
    pub(crate) fn vote_count(&self, id: ReplicaId) -> Option<Text> {
        let votes = &self.candidacy(id)?.votes;
        let tally = self.tally(id, &|voter| votes.contains(&voter));
        let name = self.name(id);
        let count = tally.count;
        let majority = tally.majority;
        Some(tally.explained(if self.is_pre_candidate(id) {
            sentence!(pre_vote_tally, name, count, majority)
        } else {
            sentence!(tally, name, count, majority)
        }))
    }

    /// Counts the voters that a leader knows to have an entry.
    pub(crate) fn copies(&self, leader: ReplicaId, index: u64) -> Tally {
        let has_copy = |id| id == leader || self.has_confirmed(leader, id, index);
        self.tally(leader, &has_copy)
    }

    /// True if a replica needs no vote or copy but its own, as the only voter does.
    pub(crate) fn is_majority_alone(&self, id: ReplicaId) -> bool {
        self.tally(id, &|voter| voter == id).is_enough()
    }

    /// True if a majority could answer this leader, and is in no later term.
    pub(crate) fn reaches_majority(&self, leader: ReplicaId) -> bool {
        let would_answer =
            |id| self.world.can_talk(leader, id) && self.term(id) <= self.term(leader);
        self.tally(leader, &would_answer).is_enough()
    }

    /// Counts the voters that agree, as the replica `counter` does: by its own configuration, and with its bugs.
    pub(crate) fn tally(&self, counter: ReplicaId, agrees: &dyn Fn(ReplicaId) -> bool) -> Tally {
        let voter_sets = self.configuration(counter).majorities(self.flaws(counter));
        let tallies = voter_sets.iter().map(|(voters, majority)| Tally {
            count: voters.iter().filter(|&&id| agrees(id)).count(),
            majority: *majority,
            among: self.name_counted_voters(voters, voter_sets.len()),
        });
        tallies.max_by_key(Tally::shortfall).unwrap_or_default()
    }

    /// Returns a sentence such as “It counts only A and B.”, unless all replicas form the only set of voters.
    fn name_counted_voters(&self, voters: &BTreeSet<ReplicaId>, set_count: usize) -> Option<Text> {
        let names = self.names(&self.group(voters));
        if set_count > 1 {
            Some(sentence!(among_half, names))
        } else if voters.len() < self.script.names.len() {
            Some(sentence!(among_voters, names))
        } else {
            None
        }
    }
}
