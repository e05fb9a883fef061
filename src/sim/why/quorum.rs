//! Counts voters, and puts the count into words. A joint configuration needs a majority of its old voters and
//! a majority of its new voters, so each half is counted by itself (§6).

use std::collections::BTreeSet;

use raftarium_raft::{Membership, ReplicaId};
use raftarium_sentence::{Join, Text, sentence};

use super::words::{listed, names};

/// A count of which voters have agreed (for example, granted a vote or stored an entry) and which have not.
/// The old and new voters of a joint configuration are counted separately.
pub(super) struct Tally {
    halves: Vec<Half>,
}

/// The voters that a half consists of.
#[derive(Clone, Copy)]
enum Voters {
    All,
    Old,
    New,
}

struct Half {
    kind: Voters,
    size: usize,
    agreeing: Vec<ReplicaId>,
    others: Vec<ReplicaId>,
}

impl Half {
    fn majority(&self) -> usize {
        self.size / 2 + 1
    }

    fn missing(&self) -> usize {
        self.majority().saturating_sub(self.agreeing.len())
    }

    fn count_text(&self) -> Text {
        let (part, count) = (self.agreeing.len(), self.size);
        let voters = match self.kind {
            Voters::All => sentence!(of_voters, part, count),
            Voters::Old => sentence!(of_old_voters, part, count),
            Voters::New => sentence!(of_new_voters, part, count),
        };
        match part {
            0 => voters,
            _ => sentence!(named, voters, replicas = names(&self.agreeing)),
        }
    }

    fn missing_text(&self) -> Text {
        let count = self.missing();
        let voters = match self.kind {
            Voters::All => sentence!(more_voters, count),
            Voters::Old => sentence!(more_old_voters, count),
            Voters::New => sentence!(more_new_voters, count),
        };
        let join = if count == self.others.len() {
            Join::And
        } else {
            Join::Or
        };
        sentence!(named, voters, replicas = listed(&self.others, join))
    }
}

impl Tally {
    pub(super) fn of(membership: &Membership, agrees: impl Fn(ReplicaId) -> bool) -> Self {
        let half = |kind, voters: &BTreeSet<ReplicaId>| {
            let (agreeing, others) = voters.iter().partition(|&&id| agrees(id));
            Half {
                kind,
                size: voters.len(),
                agreeing,
                others,
            }
        };
        let halves = if membership.is_joint() {
            vec![
                half(Voters::Old, &membership.outgoing),
                half(Voters::New, &membership.voters),
            ]
        } else {
            vec![half(Voters::All, &membership.voters)]
        };
        Self { halves }
    }

    pub(super) fn is_quorum(&self) -> bool {
        self.short_halves().next().is_none()
    }

    /// Returns the voters that have not agreed, without duplicates, or nothing if there is already a quorum.
    /// In a joint configuration, leaves out a half that already has its majority.
    pub(super) fn wanted(&self) -> Vec<ReplicaId> {
        let others = self.short_halves().flat_map(|half| &half.others);
        Vec::from_iter(others.copied().collect::<BTreeSet<_>>())
    }

    /// Excludes voters that will never agree.
    pub(super) fn give_up_on(&mut self, voters: &[ReplicaId]) {
        for half in &mut self.halves {
            half.others.retain(|id| !voters.contains(id));
        }
    }

    /// True if a quorum is still possible, counting the voters that have agreed and those that still may.
    pub(super) fn is_reachable(&self) -> bool {
        let mut halves = self.halves.iter();
        halves.all(|half| half.others.len() >= half.missing())
    }

    /// Returns a count such as "2 of 5 voters (R1 and R2)", with one count per half in a joint configuration.
    pub(super) fn count(&self) -> Text {
        Text::list(Join::And, self.halves.iter().map(Half::count_text))
    }

    /// Returns the sentence "A majority is 3.", or one that names the majority of each half.
    pub(super) fn majority(&self) -> Text {
        match &self.halves[..] {
            [old, new] => sentence!(both_majorities, old = old.majority(), new = new.majority()),
            halves => sentence!(majority, size = halves[0].majority()),
        }
    }

    /// Describes the missing voters, for example "1 more old voter (R2 or R3) and 2 more new voters (R2, R3,
    /// R4 or R5)".
    pub(super) fn missing(&self) -> Text {
        Text::list(Join::And, self.short_halves().map(Half::missing_text))
    }

    fn short_halves(&self) -> impl Iterator<Item = &Half> {
        self.halves.iter().filter(|half| half.missing() > 0)
    }
}
