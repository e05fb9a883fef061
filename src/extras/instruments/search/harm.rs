//! The harm that a flaw's description promises, where another violation may come first and stop the run.

use raftarium_raft::flaw::Flaw;
use raftarium_sim::World;
use raftarium_sim::property::{
    ELECTION_SAFETY, EXACTLY_ONCE, LEADER_COMPLETENESS, LOG_MATCHING, PREPARED_SUCCESSOR, Property,
};
use raftarium_sim::scenario::RuleName;

#[derive(Clone, Copy, Debug)]
pub(super) enum Harm {
    /// One of these properties is broken.
    Breaks(&'static [&'static Property]),
    /// The cluster has no leader after a handover to an unprepared successor.
    FailedHandover,
}

impl Harm {
    /// Returns the harm of a flaw of the world that can have broken this property.
    pub(super) fn after(property: &str, world: &World) -> Option<Self> {
        let of_replicas = world.rules().iter().filter_map(|rule| match rule.name {
            RuleName::Flaw(flaw) => Some(flaw),
            RuleName::Variant(_) => None,
        });
        let flaws = world.flaws().broken().chain(of_replicas);
        flaws
            .filter(|flaw| flaw.caught_by().contains(&property))
            .find_map(Self::of)
    }

    /// Returns the properties that should still stop a run that looks for this harm.
    pub(super) fn properties(self) -> &'static [&'static Property] {
        match self {
            Self::Breaks(properties) => properties,
            Self::FailedHandover => &[],
        }
    }

    /// Returns the property to report if this harm has occurred in a world that has broken these properties.
    pub(super) fn shown_by(
        self,
        mut broken: impl Iterator<Item = &'static Property>,
        world: &World,
    ) -> Option<&'static Property> {
        match self {
            Self::Breaks(properties) => broken.find(|it| properties.contains(it)),
            Self::FailedHandover => {
                broken.find(|&it| it == PREPARED_SUCCESSOR && world.view().leader.is_none())
            }
        }
    }

    /// Returns `None` for a flaw whose first violation is its harm.
    fn of(flaw: Flaw) -> Option<Self> {
        Some(Self::Breaks(match flaw {
            Flaw::VotesTwice
            | Flaw::VoteNotPersisted
            | Flaw::VoteForgotten
            | Flaw::HalfIsMajority => &[ELECTION_SAFETY],
            Flaw::SendsBeforeWrite | Flaw::UnionQuorum => &[ELECTION_SAFETY, LEADER_COMPLETENESS],
            Flaw::CommitsOlderTerm => &[LEADER_COMPLETENESS],
            Flaw::NoMatchCheck => &[LOG_MATCHING],
            Flaw::SnapshotWithoutSessions => &[EXACTLY_ONCE],
            Flaw::TransfersTooEarly => return Some(Self::FailedHandover),
            _ => return None,
        }))
    }
}
