//! Who can talk with whom, as far as links, crashes and clocks allow.

use std::sync::Arc;

use raftarium_raft::{LogIndex, Membership, Replica, ReplicaId, Role};

use super::sight::WorldSight;
use crate::scenario::ratio::Ratio;
use crate::view::Endpoint;

/// A link that loses more than this does not count.
pub(super) const LOSS_MAX: Ratio = Ratio::new(1, 2);

/// Some replicas: a bit for each, since a scenario has 51 at most. All pairs of them are looked at a
/// dozen times in a virtual second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Group(u64);

impl Group {
    pub(super) fn contains(self, ReplicaId(id): ReplicaId) -> bool {
        self.0 >> id & 1 == 1
    }

    fn insert(&mut self, ReplicaId(id): ReplicaId) {
        self.0 |= 1 << id;
    }

    fn extend(&mut self, ids: impl IntoIterator<Item = ReplicaId>) {
        ids.into_iter().for_each(|id| self.insert(id));
    }

    /// By their numbers.
    pub(super) fn iter(self) -> impl Iterator<Item = ReplicaId> {
        (0..64).map(ReplicaId).filter(move |&id| self.contains(id))
    }
}

/// Who can talk with whom at one moment.
pub(super) struct Reach<'a> {
    /// The replicas that run, and whose clocks do not stand still.
    able: Vec<&'a Replica>,
    /// The replicas that are in a configuration of a running one, or are to be. How slow the
    /// others are does not matter.
    members: Group,
    /// By replica: who can talk with it, itself not included.
    around: [Group; 64],
    /// The greatest loss on a link between two that can talk.
    loss: Ratio,
    /// The longest latency on such a link, in microseconds.
    latency_us_max: u64,
}

impl<'a> Reach<'a> {
    pub(super) fn of(world: &WorldSight<'a>) -> Self {
        let nodes = world.servers.iter();
        let able = nodes.filter(|server| server.clock().stalled_until_us <= world.now_us);
        let able = able.filter_map(|server| Some(&server.running()?.replica));
        let able: Vec<&Replica> = able.collect();
        let mut reach = Self {
            members: members(&able),
            able,
            around: [Group::default(); 64],
            loss: Ratio::ZERO,
            latency_us_max: 0,
        };
        let links = &world.network.links;
        let quality = |from, to| {
            let quality = links.quality_of(Endpoint::Replica(from), Endpoint::Replica(to));
            let is_open = !links.is_cut(from, to) && !links.is_clogged(from, to);
            (is_open && quality.loss.at_most(LOSS_MAX)).then_some(quality)
        };
        for (place, one) in reach.able.iter().enumerate() {
            for other in &reach.able[place + 1..] {
                let (one, other) = (one.id(), other.id());
                let (Some(there), Some(back)) = (quality(one, other), quality(other, one)) else {
                    continue;
                };
                reach.around[usize::from(one.0)].insert(other);
                reach.around[usize::from(other.0)].insert(one);
                if !reach.is_member(one) || !reach.is_member(other) {
                    continue;
                }
                for way in [there, back] {
                    if !way.loss.at_most(reach.loss) {
                        reach.loss = way.loss;
                    }
                    reach.latency_us_max = reach.latency_us_max.max(way.latency.us_max());
                }
            }
        }
        reach
    }

    /// Whether it takes part in the cluster, or is to.
    pub(super) fn is_member(&self, id: ReplicaId) -> bool {
        self.members.contains(id)
    }

    pub(super) fn can_talk(&self, one: ReplicaId, other: ReplicaId) -> bool {
        self.around[usize::from(one.0)].contains(other)
    }

    /// About how many tries it takes to get a message there and an answer back.
    pub(super) fn tries(&self) -> u64 {
        self.loss.tries_there_and_back()
    }

    pub(super) fn latency_us_max(&self) -> u64 {
        self.latency_us_max
    }

    pub(super) fn able(&self) -> impl Iterator<Item = &'a Replica> {
        self.able.iter().copied()
    }

    /// Those who can talk with `center`, itself included.
    pub(super) fn around(&self, center: ReplicaId) -> Group {
        let mut around = self.around[usize::from(center.0)];
        around.insert(center);
        around
    }

    /// Whether a replica can talk with a quorum of its own configuration.
    pub(super) fn has_quorum(&self, replica: &Replica) -> bool {
        let around = self.around(replica.id());
        replica.membership().is_quorum(|id| around.contains(id))
    }

    /// The leader of the highest term among those who can talk with a quorum of their own
    /// configuration.
    pub(super) fn leader(&self) -> Option<&'a Replica> {
        let leads = |it: &&Replica| matches!(it.role(), Role::Leader(_)) && self.has_quorum(it);
        self.able().filter(leads).max_by_key(|it| it.term())
    }

    /// A voter and those voters who can talk with it, if they are a quorum of each configuration
    /// that may be in force: of the newest one that is committed, and of what is newer in the
    /// log of any replica that runs. The largest such group, the one that all can talk with
    /// first.
    pub(super) fn quorum(
        &self,
        committed: Option<&(LogIndex, Arc<Membership>)>,
    ) -> Option<Vec<ReplicaId>> {
        let since = committed.map_or(LogIndex(0), |(index, _)| *index);
        let newer = self.able().filter(|it| it.membership_index() >= since);
        let committed = committed.map(|(_, membership)| membership);
        let in_force = distinct(newer.map(Replica::membership).chain(committed));
        let groups = self.able().filter_map(|center| {
            let own = center.membership();
            if !own.votes(center.id()) {
                return None;
            }
            let around = self.around(center.id());
            let is_quorum = |it: &Arc<Membership>| it.is_quorum(|id| around.contains(id));
            if !in_force.iter().copied().all(is_quorum) || !is_quorum(own) {
                return None;
            }
            let id = center.id();
            let others = around.iter().filter(|&it| it != id && own.votes(it));
            Some([id].into_iter().chain(others).collect::<Vec<_>>())
        });
        // The first of the largest.
        groups.reduce(|best, next| if next.len() > best.len() { next } else { best })
    }
}

/// Mostly they have one configuration, which need not be asked for each of them.
fn distinct<'a>(all: impl Iterator<Item = &'a Arc<Membership>>) -> Vec<&'a Arc<Membership>> {
    let mut seen: Vec<&Arc<Membership>> = Vec::new();
    for membership in all {
        let is_known = |it: &&Arc<Membership>| Arc::ptr_eq(it, membership) || *it == membership;
        if !seen.iter().any(is_known) {
            seen.push(membership);
        }
    }
    seen
}

fn members(able: &[&Replica]) -> Group {
    let mut members = Group::default();
    for membership in distinct(able.iter().map(|it| it.membership())) {
        members.extend(membership.members());
    }
    for replica in able {
        if let Role::Leader(leader) = replica.role()
            && let Some(wish) = &leader.change
        {
            members.extend(wish.members());
        }
    }
    members
}
