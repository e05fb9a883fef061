//! Tracks when each property was last at stake.
//!
//! The checkers run after every event, so "last checked" would always be "now". This module instead records
//! the events at which a faulty replica could have violated the property.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use raftarium_raft::kv::Operation;
use raftarium_raft::{LogIndex, Membership, Position, ReplicaId, Role, Term};
use raftarium_sim::action::{Action, MessageId, Target};
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::property::{self, Property};
use raftarium_sim::view::MessageKind;
use raftarium_sim::{Moment, World};
use serde::Serialize;

use super::PropertyState;

/// The number of recent candidacies whose votes are kept.
const CANDIDACIES_MAX: usize = 128;

/// A replica's attempt to become leader. The term comes first, so that the oldest candidacy sorts first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Candidacy {
    term: Term,
    candidate: ReplicaId,
}

/// An event at which a faulty replica could have violated a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Trial {
    /// The moment just after the event.
    pub moment: Moment,
    /// The kind of event.
    pub occasion: Occasion,
    /// The replica at which the event occurred.
    pub replica: ReplicaId,
    /// The term or log index that belongs to this kind of event, or 0 if it has none.
    pub number: u64,
}

/// The kinds of steps at which a faulty replica could violate a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Occasion {
    /// The replica persisted a new term.
    NewTerm,
    /// The replica persisted its vote in a term.
    Voted,
    /// The replica won the election of a term.
    Elected,
    /// The replica became leader while the log was committed up to an index.
    Inherited,
    /// The replica, as leader, persisted its log up to an index.
    Appended,
    /// The replica persisted another replica's entries up to an index.
    Stored,
    /// The replica truncated its log after an index.
    Truncated,
    /// The replica, as leader, committed up to an index.
    Committed,
    /// The replica was the first to apply an index.
    AppliedFirst,
    /// The replica applied an index that some replica had applied before.
    AppliedToo,
    /// The replica applied a duplicate of a command at an index.
    Repeated,
    /// The replica took or installed a snapshot up to an index.
    Snapshot,
    /// The replica restarted from its disk.
    Restarted,
    /// The replica, as leader, appended a configuration at an index.
    Proposed,
    /// The replica switched to another configuration.
    Reconfigured,
    /// The replica told its successor to start an election.
    HandedOver,
    /// The replica's answer to a write reached the client.
    Wrote,
    /// The replica's answer to a read reached the client.
    Read,
}

impl Occasion {
    fn at_stake(self) -> &'static [&'static Property] {
        use property as p;
        match self {
            Self::NewTerm | Self::Restarted => &[p::NEVER_BACK],
            Self::Voted => &[p::ONE_VOTE_A_TERM, p::WRITE_BEFORE_SEND],
            Self::Elected => &[p::ELECTION_SAFETY],
            Self::Inherited => &[p::LEADER_COMPLETENESS],
            Self::Appended => &[p::LEADER_APPEND_ONLY],
            Self::Stored => &[p::LOG_MATCHING, p::WRITE_BEFORE_SEND],
            Self::Truncated => &[p::COMMITTED_ON_QUORUM, p::INDEX_ORDER],
            Self::Committed => &[p::COMMITTED_ON_QUORUM, p::COMMITTED_STAYS, p::MATCH_INDEX],
            Self::AppliedFirst => &[p::INDEX_ORDER],
            Self::AppliedToo => &[p::STATE_MACHINE_SAFETY, p::EQUAL_STATE, p::INDEX_ORDER],
            Self::Repeated => &[p::EXACTLY_ONCE],
            Self::Snapshot => &[p::COMMITTED_STAYS, p::INDEX_ORDER],
            Self::Proposed => &[p::ONE_UNCOMMITTED_MEMBERSHIP],
            Self::Reconfigured => &[p::MEMBERSHIP_OF_LOG],
            Self::HandedOver => &[p::PREPARED_SUCCESSOR],
            Self::Wrote => &[p::ACKNOWLEDGED_STAYS, p::NO_PHANTOM_WRITES],
            Self::Read => &[p::NO_STALE_READ],
        }
    }
}

/// The newest election that was won. It can't be reconstructed from the disks later, because each keeps only
/// one vote.
#[derive(Clone, Debug)]
pub(super) struct Election {
    pub(super) term: Term,
    pub(super) leader: ReplicaId,
    pub(super) membership: Arc<Membership>,
    pub(super) votes: BTreeSet<ReplicaId>,
}

/// A replica's state after the previous event.
#[derive(Clone, Debug, Default)]
struct Seen {
    term: Term,
    vote: Option<ReplicaId>,
    last: Position,
    applied: LogIndex,
    membership: Option<Arc<Membership>>,
}

/// A summary of the events that have tested or violated each property. Its size does not grow with the run.
#[derive(Clone, Debug, Default)]
pub struct Trials {
    now: Moment,
    latest: BTreeMap<Occasion, Trial>,
    breaches: BTreeMap<&'static str, Notice>,
    replicas: Vec<Seen>,
    candidacies: BTreeMap<Candidacy, BTreeSet<ReplicaId>>,
    pub(super) election: Option<Election>,
    applied: LogIndex,
    repeat: LogIndex,
    handover: Option<MessageId>,
}

impl Trials {
    /// Updates the summary from the world after an event, and from that event's notices.
    pub(super) fn observe(&mut self, world: &World, notices: &[Notice]) {
        self.now = Moment::of(world);
        let mut replicas = std::mem::take(&mut self.replicas);
        replicas.resize_with(world.scenario().total().into(), Seen::default);
        for (id, seen) in world.scenario().all_replicas().zip(&mut replicas) {
            self.look_at_disk(world, id, seen);
            self.look_at_memory(world, id, seen);
        }
        self.replicas = replicas;
        for notice in notices {
            self.hear(world, notice);
        }
        // A second vote has no notice of its own.
        if let Some(violation) = world.second_vote().cloned() {
            let notice = Notice {
                at_us: self.now.at_us,
                event: self.now.events,
                what: TraceEvent::Violated { violation },
            };
            self.on_breach(property::ONE_VOTE_A_TERM, &notice);
        }
    }

    pub(super) fn last_of(&self, property: &Property) -> Option<Trial> {
        (self.latest.values().copied())
            .filter(|trial| trial.occasion.at_stake().contains(&property))
            .max_by_key(|trial| trial.moment)
    }

    pub(super) fn breach_of(&self, property: &Property) -> Option<&Notice> {
        self.breaches.get(property.name)
    }

    fn note(&mut self, occasion: Occasion, replica: ReplicaId, number: u64) {
        let moment = self.now;
        self.latest.insert(
            occasion,
            Trial {
                moment,
                occasion,
                replica,
                number,
            },
        );
    }

    fn look_at_disk(&mut self, world: &World, id: ReplicaId, seen: &mut Seen) {
        let disk = world.disk_of(id);
        let (term, vote, last) = (disk.term, disk.voted_for, disk.log.last());
        if term > seen.term {
            self.note(Occasion::NewTerm, id, term.0);
        }
        if let Some(candidate) = vote
            && (term, vote) != (seen.term, seen.vote)
        {
            self.note(Occasion::Voted, id, term.0);
            self.count_vote(id, term, candidate);
        }
        // Ignore changes to a crashed replica's log, because only disk damage can cause them.
        if last != seen.last
            && let Some((replica, _)) = world.memory_of(id)
        {
            let occasion = match replica.role() {
                Role::Leader(_) => Occasion::Appended,
                _ => Occasion::Stored,
            };
            self.note(occasion, id, last.index.0);
        }
        (seen.term, seen.vote, seen.last) = (term, vote, last);
    }

    fn look_at_memory(&mut self, world: &World, id: ReplicaId, seen: &mut Seen) {
        let Some((replica, applied)) = world.memory_of(id) else {
            return;
        };
        if applied > self.applied {
            self.applied = applied;
            self.note(Occasion::AppliedFirst, id, applied.0);
            if world.newest_repeat() > self.repeat {
                self.repeat = world.newest_repeat();
                self.note(Occasion::Repeated, id, self.repeat.0);
            }
        } else if applied > seen.applied {
            self.note(Occasion::AppliedToo, id, applied.0);
        }
        seen.applied = applied;

        let before = seen.membership.replace(Arc::clone(replica.membership()));
        if before.is_some() && before != seen.membership {
            self.note(Occasion::Reconfigured, id, 0);
        }
        if matches!(replica.role(), Role::Leader(leader) if leader.transfer.is_some()) {
            let orders = world
                .messages()
                .filter(|it| it.kind == MessageKind::TimeoutNow);
            let newest = orders.map(|it| it.id).max();
            if newest > self.handover {
                self.handover = newest;
                self.note(Occasion::HandedOver, id, 0);
            }
        }
    }

    fn hear(&mut self, world: &World, notice: &Notice) {
        match notice.what {
            TraceEvent::LeaderElected { replica, term } => self.on_elected(world, replica, term),
            TraceEvent::Committed {
                replica,
                commit_index,
            } => self.note(Occasion::Committed, replica, commit_index.0),
            TraceEvent::LogTruncated {
                replica,
                last_index,
                ..
            } => self.note(Occasion::Truncated, replica, last_index.0),
            TraceEvent::SnapshotTaken { replica, index, .. }
            | TraceEvent::SnapshotInstalled { replica, index } => {
                self.note(Occasion::Snapshot, replica, index.0);
            }
            TraceEvent::MembershipAppended {
                replica,
                ref membership,
            } => self.note(Occasion::Proposed, replica, membership.index.0),
            TraceEvent::Done {
                action:
                    Action::Restart {
                        replica: Target::Replica(id),
                    },
                ..
            } => self.note(Occasion::Restarted, id, 0),
            TraceEvent::Answered {
                replica,
                operation: Operation::Get { .. },
                ..
            } => self.note(Occasion::Read, replica, 0),
            TraceEvent::Answered { replica, .. } => self.note(Occasion::Wrote, replica, 0),
            TraceEvent::StaleRead { .. } => self.on_breach(property::NO_STALE_READ, notice),
            TraceEvent::Violated { ref violation } => {
                self.on_breach(violation.blamed_property(), notice);
            }
            _ => {}
        }
    }

    /// Records a violation. The first violation of a property is kept, except that a later one replaces an
    /// excused stale read.
    fn on_breach(&mut self, property: &Property, notice: &Notice) {
        if self.breach_of(property).map(PropertyState::after) != Some(PropertyState::Broken) {
            self.breaches.insert(property.name, notice.clone());
        }
    }

    fn on_elected(&mut self, world: &World, leader: ReplicaId, term: Term) {
        self.note(Occasion::Elected, leader, term.0);
        if let Some((entry, _)) = world.newest_committed()
            && entry.term < term
        {
            self.note(Occasion::Inherited, leader, entry.index.0);
        }
        // A sole voter wins before its own vote is on its disk.
        let candidacy = Candidacy {
            term,
            candidate: leader,
        };
        let mut votes = self.candidacies.remove(&candidacy).unwrap_or_default();
        votes.insert(leader);
        self.election = world.memory_of(leader).map(|(replica, _)| Election {
            term,
            leader,
            membership: Arc::clone(replica.membership()),
            votes,
        });
    }

    fn count_vote(&mut self, voter: ReplicaId, term: Term, candidate: ReplicaId) {
        let tally = match &mut self.election {
            Some(won) if (won.term, won.leader) == (term, candidate) => &mut won.votes,
            _ => self
                .candidacies
                .entry(Candidacy { term, candidate })
                .or_default(),
        };
        tally.insert(voter);
        if self.candidacies.len() > CANDIDACIES_MAX {
            self.candidacies.pop_first();
        }
    }
}
