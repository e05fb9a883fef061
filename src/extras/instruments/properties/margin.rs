//! Margins show how close a property is to being violated. Like the checkers, they count the votes and log
//! entries on disk, and not those in memory.

use raftarium_raft::{Log, LogIndex, Membership, Position, ReplicaId, Term};
use raftarium_sim::World;
use raftarium_sim::property::{self, Property};
use raftarium_sim::view::{ReplicaView, Status, View};
use serde::Serialize;

use super::trials::{Election, Trials};

/// The number of voters in one voter set that meet some condition, and the size of that set. A joint
/// configuration has two such counts, the new set's first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Headcount {
    /// The number of voters counted.
    pub some: usize,
    /// How many voters the set has.
    pub of: usize,
}

/// A measure of how close a safety property is to being violated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Margin {
    /// The newest election that was won.
    Votes {
        /// The winner of the election.
        leader: ReplicaId,
        /// The term of the election.
        term: Term,
        /// The winner's own vote and the persisted votes of others, including late ones.
        votes: Vec<Headcount>,
        /// The minimum number of the winner's voters that would have to vote a second time in this term for
        /// another candidate to win it too.
        double_votes: usize,
    },
    /// The copies of the newest committed entry.
    Copies {
        /// The index of the newest committed entry.
        index: LogIndex,
        /// The voters whose disks hold the entry, or a snapshot that covers it.
        disks: Vec<Headcount>,
        /// The voters that hold the entry but are crashed or paused.
        down: Vec<ReplicaId>,
        /// The fewest further crashes after which the running voters that hold the entry are no majority.
        crashes: usize,
    },
    /// The prospects of electing a voter that lacks the newest committed entry (§5.4.1).
    Rivals {
        /// The index of the newest committed entry.
        index: LogIndex,
        /// The voters that lack the entry.
        lacking: Vec<ReplicaId>,
        /// The votes that the most up-to-date voter without the entry could get.
        votes: Vec<Headcount>,
        /// True if a voter without the entry could get a quorum of votes.
        could_win: bool,
    },
    /// Some logs diverge from the most up-to-date log. That is allowed as long as the differing entries have
    /// different terms.
    Forked {
        /// The replica with the most up-to-date log.
        newest: ReplicaId,
        /// The replicas whose last entry is not in the most up-to-date log.
        others: Vec<ReplicaId>,
    },
    /// How far the members that have not crashed have applied their logs.
    Applied {
        /// The lowest applied index.
        least: LogIndex,
        /// The highest applied index.
        most: LogIndex,
    },
    /// The leader's log has a configuration that is not committed.
    Changing {
        /// The index of the configuration's entry.
        index: LogIndex,
    },
    /// A leader holds a lease, and answers reads without contacting other replicas.
    Lease {
        /// The leader.
        leader: ReplicaId,
        /// The remaining time of the lease in microseconds, unless it is renewed.
        left_us: u64,
    },
}

impl Margin {
    pub(super) fn of(
        property: &Property,
        world: &World,
        view: &View,
        trials: &Trials,
    ) -> Option<Self> {
        match property {
            property::ELECTION_SAFETY => votes(trials.election.as_ref()?),
            property::LOG_MATCHING => forked(world),
            property::LEADER_COMPLETENESS => rivals(world),
            property::STATE_MACHINE_SAFETY => applied(world, view),
            property::COMMITTED_ON_QUORUM => copies(world),
            property::ONE_UNCOMMITTED_MEMBERSHIP => changing(world, view),
            property::NO_STALE_READ => view.replicas.iter().find_map(|it| lease(it, view.now_us)),
            _ => None,
        }
    }
}

impl Headcount {
    fn among(membership: &Membership, counts: impl Fn(ReplicaId) -> bool) -> Vec<Self> {
        (membership.halves())
            .map(|half| Self {
                some: half.iter().filter(|id| counts(**id)).count(),
                of: half.len(),
            })
            .collect()
    }

    fn majority(self) -> usize {
        self.of / 2 + 1
    }
}

fn votes(election: &Election) -> Option<Margin> {
    let votes = Headcount::among(&election.membership, |id| election.votes.contains(&id));
    // A rival needs a majority of every set, so the set that is hardest to win decides.
    let missing = |it: &Headcount| it.majority().saturating_sub(it.of - it.some);
    Some(Margin::Votes {
        leader: election.leader,
        term: election.term,
        double_votes: votes.iter().map(missing).max()?,
        votes,
    })
}

fn copies(world: &World) -> Option<Margin> {
    let (entry, membership) = world.newest_committed()?;
    let has = |id| holds(&world.disk_of(id).log, entry);
    let runs = |id| world.running_replica(id).is_some();
    // Losing the majority of one set is enough, so the weakest set decides.
    let running = Headcount::among(membership, |id| has(id) && runs(id));
    let crashes = |it: &Headcount| (it.some + 1).saturating_sub(it.majority());
    Some(Margin::Copies {
        index: entry.index,
        disks: Headcount::among(membership, has),
        down: voters(membership)
            .filter(|&id| has(id) && !runs(id))
            .collect(),
        crashes: running.iter().map(crashes).min()?,
    })
}

fn rivals(world: &World) -> Option<Margin> {
    let (entry, membership) = world.newest_committed()?;
    let log = |id| &world.disk_of(id).log;
    let lacking: Vec<_> = voters(membership)
        .filter(|&id| !holds(log(id), entry))
        .collect();
    let best = lacking.iter().map(|&id| log(id).last()).max();
    let would_vote = |id| best.is_some_and(|best| log(id).last() <= best);
    Some(Margin::Rivals {
        index: entry.index,
        lacking,
        votes: Headcount::among(membership, would_vote),
        could_win: membership.is_quorum(would_vote),
    })
}

fn forked(world: &World) -> Option<Margin> {
    let log = |id| &world.disk_of(id).log;
    let all = || world.scenario().all_replicas();
    let newest = all().max_by_key(|&id| log(id).last())?;
    let others: Vec<_> = all()
        .filter(|&id| !holds(log(newest), log(id).last()))
        .collect();
    (!others.is_empty()).then_some(Margin::Forked { newest, others })
}

fn applied(world: &World, view: &View) -> Option<Margin> {
    let (_, membership) = world.newest_committed()?;
    let indices = (view.replicas.iter())
        .filter(|it| it.status != Status::Crashed && membership.contains(it.id))
        .map(|it| it.last_applied);
    Some(Margin::Applied {
        least: indices.clone().min()?,
        most: indices.max().filter(|most| *most > LogIndex(0))?,
    })
}

fn changing(world: &World, view: &View) -> Option<Margin> {
    let leader = world.running_replica(view.leader?)?;
    let index = leader.membership_index();
    (index > leader.commit_index()).then_some(Margin::Changing { index })
}

fn lease(replica: &ReplicaView, now_us: u64) -> Option<Margin> {
    Some(Margin::Lease {
        leader: replica.id,
        left_us: replica.lease_until_us?.checked_sub(now_us)?,
    })
}

fn voters(membership: &Membership) -> impl Iterator<Item = ReplicaId> {
    membership.voters.union(&membership.outgoing).copied()
}

/// True if the log has the entry, or a snapshot covers it.
fn holds(log: &Log, entry: Position) -> bool {
    entry.index < log.base().index || log.term_at(entry.index) == Some(entry.term)
}
