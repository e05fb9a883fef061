//! The leader. [`Leader`] holds its state and methods, with one file for each duty:
//!
//! | file | duty |
//! |---|---|
//! | `replication` | accepts commands, sends entries, advances the commit index (§5.3, §5.4) |
//! | `followers`, `progress` | the list of followers, and the replication state of each |
//! | `answer` | the content of a follower's answers |
//! | `heartbeat` | heartbeat rounds and the quorum check (thesis §6.2) |
//! | `reads` | reads outside the log, and the lease (thesis §6.4) |
//! | `reconfigure` | changes the membership (§6) |
//! | `transfer` | hands over the leadership (thesis §3.10) |
//! | `snapshots` | sends a snapshot to a follower that lacks compacted entries (§7) |
//! | `keep` | keeps entries that a snapshot covers while a follower still needs them |
//! | `directed` | obeys a story; not a part of Raft |
//!
//! A leader may resign in the middle of a step, when it has lost its quorum or its vote. So its methods
//! return [`Leads`], and `?` stops the step at that point.

pub(super) mod answer;
mod directed;
pub(super) mod followers;
mod heartbeat;
pub(super) mod keep;
pub(super) mod progress;
mod reads;
mod reconfigure;
mod replication;
mod snapshots;
mod transfer;

use std::collections::VecDeque;
use std::ops::ControlFlow;

use super::core::Core;
use super::effects::Effects;
use super::flaws;
use super::types::entry::Payload;
use super::types::ids::{LogIndex, Position, ReplicaId, Term};
use super::types::membership::Membership;
use super::types::news::{ChangeEnd, ProposalNews};
use crate::flaw::Flaw;
use crate::variant::Variant;
use followers::Followers;
use progress::Progress;

/// The state that only a leader has: "volatile state on leaders" of Figure 2, and more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leader {
    /// The replication state of each other member.
    pub followers: Followers,
    /// The term in which this replica is the leader.
    term: Term,
    /// The target membership of a change that is waiting for its new voters to catch up.
    pub change: Option<Membership>,
    /// The requested membership change, until it ends.
    requested: Option<Box<RequestedChange>>,
    /// True if no membership change needs a further step, so that the check after each answer can be skipped.
    settled: bool,
    /// The leadership transfer in progress, if any.
    pub transfer: Option<Transfer>,
    /// True if the leader has asked a successor to start an election in this term. From then on it can't
    /// trust its lease, because the successor can be elected despite the lease.
    pub handed_over: bool,
    /// The reads that wait for an entry of the leader's term to be committed, or for a heartbeat round.
    pub reads: VecDeque<WaitingRead>,
    /// The number of the latest heartbeat round that the leader has begun.
    pub round: u64,
    /// The rounds that a quorum has not answered yet.
    rounds: VecDeque<RoundStart>,
    /// The latest round that a quorum of the configuration in force had answered when this was last computed.
    answered: u64,
    /// The leader's clock: the number of ticks since its election.
    clock: u64,
    /// The time on `clock` at which the latest round that a quorum has answered began. `None` until a quorum
    /// has answered a round.
    heard_at: Option<u64>,
    /// The start times of heartbeat rounds on `clock`, from which lease promises are counted. Only the first
    /// round of each tick is stored, and only while an answer to it may still matter.
    begun: VecDeque<RoundStart>,
    /// Ticks since the quorum was last checked.
    quorum_elapsed: u32,
    /// The total size of the uncommitted commands, in bytes.
    pub uncommitted_bytes: usize,
}

/// A handover of leadership (thesis §3.10).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    /// The successor.
    pub to: ReplicaId,
    /// Ticks since the transfer was requested. The transfer is aborted after an election timeout.
    pub elapsed: u32,
    /// True if the successor was told to start an election.
    pub told: bool,
}

/// A read that waits at the leader (thesis §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitingRead {
    /// The id that the caller gave the read.
    pub read: u64,
    /// The follower that forwarded the read; `None` for a client of this replica.
    pub from: Option<ReplicaId>,
    /// The index up to which the read must see the log: the commit index when the read arrived. If the leader
    /// had committed no entry of its own term by then, this is `None` until it has, and is then set to the
    /// commit index.
    pub index: Option<LogIndex>,
    /// The round that a quorum must answer.
    pub round: u64,
}

/// The start of a heartbeat round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct RoundStart {
    round: u64,
    /// The time on the leader's clock, in ticks.
    at: u64,
}

/// A change of the membership that the leader was asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
struct RequestedChange {
    /// The voters and learners before the change, which a cancellation restores. A change that replaces
    /// another inherits this value.
    before: Membership,
    taken_back: bool,
}

/// The result of a leader's method: continue, or resign. On `Break`, the replica becomes a follower at once.
pub(super) type Leads = ControlFlow<Resigns>;

/// The leader resigns.
pub(super) struct Resigns;

impl Leader {
    /// Creates the leader state for the current term of `core`. Nothing is known yet about the followers'
    /// logs.
    pub(super) fn new(core: &Core) -> Self {
        let log = &core.durable.log;
        let mut followers = Followers::default();
        // The leader guesses that each follower has its whole log, which one rejection corrects. It counts nothing
        // as matched, because a wrong guess there would commit entries that are not on a quorum.
        followers.set(&core.membership().members(), core.id(), || {
            Progress::new(log.last_index())
        });
        let uncommitted = log.size_between(core.commit_index, log.last_index());
        Self {
            followers,
            term: core.durable.term,
            change: None,
            requested: None,
            settled: false,
            transfer: None,
            handed_over: false,
            reads: VecDeque::new(),
            round: 0,
            rounds: VecDeque::new(),
            answered: 0,
            clock: 0,
            heard_at: None,
            begun: VecDeque::new(),
            quorum_elapsed: 0,
            uncommitted_bytes: usize::try_from(uncommitted).unwrap_or(usize::MAX),
        }
    }

    /// Begins to lead. A leader first appends an entry of its own term, since only by
    /// committing one may it learn which of the older ones are committed (§5.4.2, §8).
    pub(super) fn take_office(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        core.incoming = None;
        core.elapsed = 0;
        core.timeout = core.settings().heartbeat_ticks;
        if core.breaks(Flaw::NoEntryAtStart) {
            effects.note_flaw(Flaw::NoEntryAtStart); // flaw
        } else if !core.uses(Variant::OmitsNoOp) && !core.uses(Variant::NoOpeningEntry) {
            core.append_own(Payload::Noop, effects);
        }
        self.begin_round();
        self.send_to_all(core, effects);
        // A single voter commits, and answers its own round, by itself.
        self.advance_commit(core, effects)?;
        self.after_answer(core, effects)
    }

    /// Reports the effects of stepping down: a pending membership change ends, the leader's uncommitted
    /// commands become undecided, and its clients' waiting reads are lost.
    pub(super) fn leave_office(self, core: &mut Core, effects: &mut Effects) {
        if self.requested.is_some() {
            effects.changes_ended.push(ChangeEnd::LeadershipLost);
        }
        for entry in core.durable.log.entries_from(core.commit_index.next()) {
            let own = entry.term == self.term && matches!(entry.payload, Payload::Command(_));
            if own {
                let position = entry.position();
                // Positions compare by term first, but this queue is sorted by index.
                let key = |it: &Position| (it.index, it.term);
                if let Err(place) = core.undecided.binary_search_by_key(&key(&position), key) {
                    core.undecided.insert(place, position);
                }
                let news = ProposalNews::Undecided(position);
                effects.proposal_news.push(news);
            }
        }
        // Report only the reads of this replica's clients. Forwarded reads are dropped silently, so their
        // clients must retry.
        let own = self.reads.iter().filter(|waiting| waiting.from.is_none());
        effects.reads_lost.extend(own.map(|waiting| waiting.read));
        flaws::after_leading(core, &self);
    }

    /// Advances the leader's timers by ticks that it missed while paused. It discards all lease promises,
    /// because the partial ticks at the start and end of the pause were not counted.
    pub(super) fn miss(&mut self, ticks: u32) {
        self.forget_promises();
        self.clock += u64::from(ticks);
        self.quorum_elapsed = self.quorum_elapsed.saturating_add(ticks);
        if let Some(transfer) = &mut self.transfer {
            transfer.elapsed = transfer.elapsed.saturating_add(ticks);
        }
    }
}
