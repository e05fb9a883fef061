//! The configuration of the cluster: its members, and the quorums among them (§6).

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::ids::{LogIndex, ReplicaId};
use crate::flaw::{Flaw, Flaws};

/// A configuration of the cluster: the paper's `C_old` or `C_new`, or the joint `C_old,new` between them, in
/// which every decision needs a majority of each.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Membership {
    /// The voters. In a joint configuration, these are the new voters, `C_new`.
    pub voters: BTreeSet<ReplicaId>,
    /// While the configuration is joint, the voters of its other half: `C_old`.
    /// Empty otherwise.
    pub outgoing: BTreeSet<ReplicaId>,
    /// The replicas that receive the log without a vote (thesis §4.2.1). In a joint
    /// configuration one of them may still have a vote in the outgoing half.
    pub learners: BTreeSet<ReplicaId>,
}

/// A configuration with the log index from which it is in force.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::protocol) struct IndexedMembership {
    /// The index of the configuration's entry. It is the snapshot's last index if the snapshot covers that
    /// entry, and zero for the initial configuration.
    pub(in crate::protocol) index: LogIndex,
    pub(in crate::protocol) membership: Arc<Membership>,
}

impl IndexedMembership {
    pub(in crate::protocol) fn new(index: LogIndex, membership: &Arc<Membership>) -> Self {
        let membership = Arc::clone(membership);
        Self { index, membership }
    }
}

impl Membership {
    /// Creates a configuration in which all these replicas vote.
    pub fn of_voters(voters: impl IntoIterator<Item = ReplicaId>) -> Self {
        Self {
            voters: voters.into_iter().collect(),
            ..Self::default()
        }
    }

    /// True if the configuration is joint, so that decisions need a majority of both the old and the new
    /// voters.
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// True if `id` is a voter, in either half of a joint configuration.
    pub fn votes(&self, id: ReplicaId) -> bool {
        self.voters.contains(&id) || self.outgoing.contains(&id)
    }

    /// True if `id` is a member, as a voter or a learner.
    pub fn contains(&self, id: ReplicaId) -> bool {
        self.votes(id) || self.learners.contains(&id)
    }

    /// Iterates over the voters of both halves, in the order of their ids.
    pub fn all_voters(&self) -> impl Iterator<Item = ReplicaId> {
        self.members().into_iter().filter(|&id| self.votes(id))
    }

    /// Returns all members: the voters of both halves, and the learners.
    pub fn members(&self) -> BTreeSet<ReplicaId> {
        let mut members = self.voters.clone();
        members.extend(&self.outgoing);
        members.extend(&self.learners);
        members
    }

    /// True if the replicas for which `agrees` holds are a majority of each half. Always false if there are
    /// no voters.
    pub fn is_quorum(&self, agrees: impl FnMut(ReplicaId) -> bool) -> bool {
        self.is_quorum_by(Flaws::NONE, agrees)
    }

    /// Like `is_quorum`, but counts the votes with the given flaws.
    pub(in crate::protocol) fn is_quorum_by(
        &self,
        flaws: Flaws,
        mut agrees: impl FnMut(ReplicaId) -> bool,
    ) -> bool {
        // Each half needs its own majority. A majority of the union could lie mostly in one half, and leave the
        // other half enough voters to decide something else (§6).
        let counted = self.counted(flaws);
        !counted.voters.is_empty()
            && counted.halves().all(|half| {
                let agreeing = half.iter().filter(|&&id| agrees(id)).count();
                agreeing >= majority(half.len(), flaws)
            })
    }

    /// Returns the highest value that a majority of each half has reached, such as a match index for the
    /// commit rule, or a round for a read. `reached` gives each replica's value. Returns the default, zero,
    /// if there are no voters.
    pub fn agreed<T: Copy + Ord + Default>(&self, reached: impl FnMut(ReplicaId) -> T) -> T {
        self.agreed_by(Flaws::NONE, reached)
    }

    /// Like `agreed`, but counts the votes with the given flaws.
    pub(in crate::protocol) fn agreed_by<T: Copy + Ord + Default>(
        &self,
        flaws: Flaws,
        mut reached: impl FnMut(ReplicaId) -> T,
    ) -> T {
        let mut of_half = |half: &BTreeSet<ReplicaId>| {
            let few = &mut [T::default(); 16];
            let mut many = Vec::new();
            let values = if let Some(values) = few.get_mut(..half.len()) {
                values
            } else {
                many.resize(half.len(), T::default());
                &mut many
            };
            for (value, &id) in values.iter_mut().zip(half) {
                *value = reached(id);
            }
            values.sort_unstable();
            // Take the highest value that a majority has reached.
            values[values.len() - majority(values.len(), flaws)]
        };
        let counted = self.counted(flaws);
        if counted.voters.is_empty() {
            return T::default();
        }
        counted.halves().map(&mut of_half).min().unwrap_or_default()
    }

    /// Returns each set of replicas whose votes a replica with these flaws counts, and how many of them it needs.
    #[doc(hidden)]
    pub fn majorities(&self, flaws: Flaws) -> Vec<(BTreeSet<ReplicaId>, usize)> {
        self.counted(flaws)
            .halves()
            .map(|half| (half.clone(), majority(half.len(), flaws)))
            .collect()
    }

    /// Returns the configuration by which votes are counted: this one, unless a flaw alters it.
    fn counted(&self, flaws: Flaws) -> Cow<'_, Self> {
        let mut counted = Cow::Borrowed(self);
        if flaws.has(Flaw::UnionQuorum) {
            counted = Cow::Owned(Self::of_voters(self.halves().flatten().copied()));
        }
        if flaws.has(Flaw::CountsLearners) {
            let Self {
                voters, outgoing, ..
            } = counted.to_mut();
            for half in [voters, outgoing] {
                if !half.is_empty() {
                    half.extend(&self.learners);
                }
            }
        }
        counted
    }

    /// Returns the configuration that follows this joint one: the same, without the outgoing voters.
    #[must_use]
    pub fn left(&self) -> Self {
        Self {
            outgoing: BTreeSet::new(),
            ..self.clone()
        }
    }

    /// Returns the next configuration on the way from this one to `target`. Neither may be joint. If at most
    /// one voter differs, their majorities always overlap, and a single step is enough (thesis §4.1).
    /// Otherwise the next configuration is the joint one, and [`left`](Self::left) gives the step after it.
    #[must_use]
    pub fn towards(&self, target: &Self) -> Self {
        if self.voters.symmetric_difference(&target.voters).count() <= 1 {
            return target.clone();
        }
        Self {
            outgoing: self.voters.clone(),
            ..target.clone()
        }
    }

    /// Iterates over the sets of voters that each need a majority: the voters and, in a joint configuration,
    /// the outgoing voters. Empty sets are skipped.
    pub fn halves(&self) -> impl Iterator<Item = &BTreeSet<ReplicaId>> {
        [&self.voters, &self.outgoing]
            .into_iter()
            .filter(|half| !half.is_empty())
    }
}

/// Returns the size of a majority of `members` replicas.
fn majority(members: usize, flaws: Flaws) -> usize {
    if flaws.has(Flaw::HalfIsMajority) {
        return members.div_ceil(2); // flaw
    }
    members / 2 + 1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::LogIndex;

    fn ids(ids: &[u16]) -> BTreeSet<ReplicaId> {
        ids.iter().copied().map(ReplicaId).collect()
    }

    #[test]
    fn a_joint_quorum_is_one_of_each_half_and_not_of_the_union() {
        let joint = Membership {
            voters: ids(&[3, 4, 5]),
            outgoing: ids(&[1, 2, 3]),
            learners: ids(&[6]),
        };
        let quorum = |agreeing: &[u16]| {
            let agreeing = ids(agreeing);
            joint.is_quorum(|id| agreeing.contains(&id))
        };
        assert!(quorum(&[1, 3, 4]));
        // These are three of the five replicas in the union, but only one of the old half.
        assert!(!quorum(&[3, 4, 5]));
        assert!(!quorum(&[1, 2, 6]));
    }

    #[test]
    fn without_a_voter_nothing_is_agreed_upon() {
        let no_voters = Membership::default();
        let only_outgoing = Membership {
            outgoing: ids(&[1]),
            ..Membership::default()
        };
        for membership in [no_voters, only_outgoing] {
            assert!(!membership.is_quorum(|_| true));
            assert_eq!(membership.agreed(|_| LogIndex(7)), LogIndex(0));
        }
    }

    #[test]
    fn a_step_that_changes_one_voter_needs_no_joint_configuration() {
        let from = Membership::of_voters(ids(&[1, 2, 3]));
        for target in [&[1, 2][..], &[1, 2, 3, 4], &[1, 2, 3]] {
            let target = Membership::of_voters(ids(target));
            assert_eq!(from.towards(&target), target);
        }
        let target = Membership::of_voters(ids(&[1, 2, 4]));
        let joint = from.towards(&target);
        let halves: Vec<_> = joint.halves().cloned().collect();
        assert_eq!(halves, [ids(&[1, 2, 4]), ids(&[1, 2, 3])]);
        assert_eq!(joint.left(), target);
    }

    #[test]
    fn the_agreed_index_is_the_lower_of_the_halves() {
        let joint = Membership {
            voters: ids(&[3, 4, 5]),
            outgoing: ids(&[1, 2, 3]),
            learners: ids(&[6]),
        };
        let held = |id: ReplicaId| LogIndex([0, 9, 4, 7, 8, 2, 99][usize::from(id.0)]);
        // The old half holds 9, 4 and 7, so a majority has reached 7. The new half holds 7, 8 and 2, which
        // also gives 7.
        assert_eq!(joint.agreed(held), LogIndex(7));
        assert_eq!(joint.left().agreed(held), LogIndex(7));
        assert_eq!(
            Membership::of_voters(ids(&[2, 5])).agreed(held),
            LogIndex(2)
        );
    }
}
