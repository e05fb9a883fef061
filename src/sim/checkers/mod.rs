//! The checkers, which verify Raft's safety properties after every event in every world. The properties are
//! described in [`property`](super::property).
//!
//! A checker does not trust the replicas. It keeps its own record of what it has observed, and compares each
//! new observation with that record. It reports a failure as a [`Violation`], which names the replicas and
//! log positions involved. The work per event is proportional to what changed, so the checkers are always
//! enabled: in the page, in every test and in the benchmarks.
//!
//! # When a step counts
//!
//! A step counts once it is durable. Until then no other replica has heard of it, and a crash undoes it. For
//! example, a lone replica may elect itself, accept a command, lose both in a crash, and then elect itself
//! for the same term again, all without violating a property. So most checkers inspect the disks when a write
//! completes, rather than the replicas' memory.
//!
//! | event | checkers that run |
//! |---|---|
//! | a replica starts | `never_back` across restarts; `configurations`; `equal_state` on its snapshot |
//! | a replica takes a step | `never_back` and `index_order` in memory; `match_index` if the step handled a follower's message |
//! | a step becomes durable | the first four of Figure 3; `committed`, `configurations`; `never_back` on disk |
//! | a disk becomes idle | `configurations` in memory |
//! | a message is sent | `write_before_send`, `prepared_successor` |
//! | an entry is applied | `state_machine_safety`, `never_back`, `equal_state`, `requests` |
//! | a store is restored from a snapshot | `state_machine_safety`, `never_back`, `equal_state` |
//! | a read is served without a log entry | `no_stale_read` |
//! | a client receives an answer | `requests` |
//!
//! # Bounded memory
//!
//! A world may run for days. The checkers remember the last 32,768 applied entries and the latest thousands
//! of terms, and keep only a checksum of older entries. A replica that lags further behind is checked against
//! the checksum when it reaches the remembered entries.
//!
//! # Not checked here
//!
//! Linearizability of the clients' history cannot be checked incrementally. Stale reads are detected where
//! they are served. If the [assumptions](super::view::lease) of the read's lease did not hold, or a
//! deliberate flaw has been enabled, the stale read is only a
//! [notice](super::view::trace::TraceEvent::StaleRead) and does not stop the world.

mod append_only;
mod by_replica;
mod committed;
mod configurations;
mod election_safety;
mod equal_state;
#[cfg(test)]
mod evidence;
mod index_order;
mod leader_completeness;
mod log_matching;
mod match_index;
mod never_back;
mod no_stale_read;
mod prepared_successor;
mod requests;
mod sent_votes;
mod spared;
mod state_machine_safety;
#[cfg(test)]
mod tests;
mod write_before_send;

use append_only::AppendOnly;
use committed::Committed;
pub(super) use configurations::Configuration;
use configurations::Configurations;
use election_safety::ElectionSafety;
use equal_state::EqualState;
use leader_completeness::LeaderCompleteness;
use litemap::LiteMap;
use log_matching::LogMatching;
use never_back::NeverBack;
use no_stale_read::NoStaleRead;
pub(super) use no_stale_read::ReadId;
use raftarium_raft::kv::{Answer, ClientId, Command, Logged, Operation};
use raftarium_raft::{
    Durable, Effects, Entry, Log, LogIndex, Membership, Message, Payload, Position, Replica,
    ReplicaId, Term,
};
use requests::Requests;
use sent_votes::SentVotes;
use spared::Spared;
use state_machine_safety::StateMachineSafety;

use super::footprint::Footprint;
use super::property::violation::Violation;
use super::scenario::action::MessageId;
use super::server::output::{Applied, Pending};
use super::view::lease::BrokenLease;

/// The number of applied entries that the checkers remember. They keep only a checksum of earlier entries.
const REMEMBERED_MAX: u64 = 32_768;
/// The checkers discard old entries each time this many more entries have been applied.
const FORGET_EVERY: u64 = 1_024;

/// The state of all checkers of one world.
#[derive(Clone, Debug, Default)]
pub(super) struct Checkers {
    election_safety: ElectionSafety,
    append_only: AppendOnly,
    log_matching: LogMatching,
    leader_completeness: LeaderCompleteness,
    state_machine_safety: StateMachineSafety,
    committed: Committed,
    configurations: Configurations,
    never_back: NeverBack,
    equal_state: EqualState,
    requests: Requests,
    no_stale_read: NoStaleRead,
    sent_votes: SentVotes,
    /// The properties whose violation does not stop the world.
    spared: Spared,
}

/// A stale read that is reported but does not count as a violation, because the assumptions of its lease did
/// not hold or a deliberate flaw has been enabled at some time in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct StaleRead {
    /// The index up to which the read should have seen the log.
    pub(super) committed_index: LogIndex,
    /// The reason why the stale read does not count as a violation.
    pub(super) voided_by: BrokenLease,
}

impl Checkers {
    /// Creates the checkers. Violations of the properties named in `stopped_by` stop the world; with `None`,
    /// all violations do. Indexes that are out of order, or a commit or applied index that decreases, always
    /// stop it.
    pub(super) fn new(stopped_by: Option<&[String]>) -> Self {
        Self {
            spared: Spared::all_but(stopped_by),
            ..Self::default()
        }
    }

    /// Changes the properties whose violations stop the world, which are given as to [`Self::new`].
    pub(super) fn stop_by(&mut self, stopped_by: Option<&[String]>) {
        self.spared.stopped_by = stopped_by.map(Into::into);
    }

    /// Returns the violations that did not stop the world, at most one (the first) per property.
    pub(super) fn broken(&self) -> &[Violation] {
        self.spared.broken()
    }

    /// Returns the earliest vote that a replica has sent after another in the same term.
    pub(super) fn second_vote(&self) -> Option<&Violation> {
        self.sent_votes.second.as_ref()
    }

    /// Records a violation that does not stop the world.
    ///
    /// # Errors
    /// Returns the violation if it does stop the world.
    pub(super) fn spare(&mut self, violation: Violation) -> Result<(), Violation> {
        self.spared.take(violation)
    }

    // --- replica lifecycle ---

    /// Checks a replica that has just started from its disk. Its store has been restored from the snapshot on
    /// that disk, if there is one.
    pub(super) fn on_start(
        &mut self,
        replica: &Replica,
        applied: LogIndex,
        fingerprint: u64,
    ) -> Result<(), Violation> {
        let mut spare = |it| self.spared.take(it);
        self.configurations.on_start(replica);
        self.state_machine_safety.on_start(replica.id(), applied);
        self.never_back
            .on_start(replica, applied)
            .or_else(&mut spare)?;
        if applied > LogIndex(0) {
            self.equal_state
                .on_state(replica.id(), applied, fingerprint)
                .map(drop)
                .or_else(&mut spare)?;
        }
        Ok(())
    }

    /// Checks a replica's in-memory state after a step. `heard` is the sender of the message that caused the
    /// step, if any. The store has applied the log up to `applied`.
    pub(super) fn on_step<'a>(
        &mut self,
        replica: &Replica,
        applied: LogIndex,
        step: &Pending,
        heard: Option<ReplicaId>,
        disk_of: impl Fn(ReplicaId) -> &'a Durable,
    ) -> Result<(), Violation> {
        let mut spare = |it| self.spared.take(it);
        self.never_back.on_step(replica).or_else(&mut spare)?;
        let Effects { write, restore, .. } = &step.effects;
        index_order::on_step(replica, applied, write, restore.is_some()).or_else(&mut spare)?;
        match heard {
            Some(from) => {
                self.never_back
                    .on_heard(replica, from)
                    .or_else(&mut spare)?;
                match_index::on_heard(replica, from, disk_of(from))
            }
            None => Ok(()),
        }
    }

    /// Records that a replica has crashed and is therefore no longer a leader.
    pub(super) fn on_crash(&mut self, replica: ReplicaId) {
        self.append_only.on_crash(replica);
        self.leader_completeness.on_crash(replica);
    }

    /// Records that a crashed replica's disk has lost data, possibly its vote. A missing vote is then not
    /// reported as a violation when the replica restarts.
    pub(super) fn on_loss(&mut self, replica: ReplicaId, term: Term) {
        self.never_back.on_loss(replica, term);
    }

    // --- disks ---

    /// Checks a step of `replica` that has become durable. `disk_of` returns the current contents of a
    /// replica's disk.
    pub(super) fn on_durable<'a>(
        &mut self,
        replica: ReplicaId,
        step: &Pending,
        disk_of: impl Fn(ReplicaId) -> &'a Durable,
    ) -> Result<(), Violation> {
        let mut spare = |it| self.spared.take(it);
        let disk = disk_of(replica);
        let log_of = |id| &disk_of(id).log;
        let (write, appended, committed) = (&step.effects.write, &step.appended, &step.committed);
        let term = step.term;
        let leads = step.leads.then_some(term);
        self.log_matching
            .on_append(replica, appended, &disk.log)
            .or_else(&mut spare)?;
        self.append_only
            .on_write(replica, leads, write.truncate_after, &disk.log)
            .or_else(&mut spare)?;
        if step.elected() {
            self.election_safety
                .on_elected(replica, term)
                .or_else(&mut spare)?;
        }
        self.leader_completeness
            .on_role(replica, leads, &disk.log)
            .or_else(&mut spare)?;
        if let (true, Some(last)) = (step.led(), committed.last()) {
            self.leader_completeness
                .on_commit(term, last.position(), log_of)
                .or_else(&mut spare)?;
            // Count the copies under the configuration that was in force before the step, or under one that
            // the step appended.
            let before = self.configurations.latest(replica).cloned();
            let new = appended.iter().filter_map(Configuration::of);
            let by = before.into_iter().chain(new);
            self.committed
                .on_commit(replica, committed, by, &disk_of)
                .or_else(&mut spare)?;
        }
        if let Some(snapshot) = &write.snapshot {
            let index = snapshot.last.index;
            self.state_machine_safety.on_snapshot(replica, index);
        }
        if !write.is_empty() {
            self.committed
                .on_write(replica, write, &disk_of)
                .or_else(&mut spare)?;
            let known = step.led().then_some(&self.committed);
            self.configurations
                .on_write(replica, write, appended, &disk.log, known)
                .or_else(&mut spare)?;
            self.never_back
                .on_write(replica, disk)
                .or_else(&mut spare)?;
        }
        Ok(())
    }

    /// Checks a replica whose disk has completed all requested writes.
    pub(super) fn on_rest(&mut self, replica: &Replica) -> Result<(), Violation> {
        self.configurations.on_rest(replica)
    }

    /// Checks a message at the moment it is sent. `disk_of` returns the current contents of a replica's disk.
    pub(super) fn on_send<'a>(
        &mut self,
        message: &Message,
        disk_of: impl Fn(ReplicaId) -> &'a Durable,
    ) -> Result<(), Violation> {
        self.sent_votes.on_send(message);
        let mut spare = |it| self.spared.take(it);
        let (from, to) = (disk_of(message.from), disk_of(message.to));
        write_before_send::on_send(message, from).or_else(&mut spare)?;
        prepared_successor::on_send(message, from, to)
    }

    // --- stores ---

    /// Checks an entry that `replica` has applied to its store. If the entry held a command, `applied`
    /// describes the result.
    pub(super) fn on_applied(
        &mut self,
        replica: ReplicaId,
        log: &Log,
        entry: &Entry,
        fingerprint: u64,
        applied: Option<Applied>,
    ) -> Result<(), Violation> {
        let mut spare = |it| self.spared.take(it);
        let index = entry.index;
        self.never_back
            .on_apply(replica, index)
            .or_else(&mut spare)?;
        self.state_machine_safety
            .on_apply(replica, entry, log)
            .or_else(&mut spare)?;
        let first = self.equal_state.on_state(replica, index, fingerprint);
        let first = first.or_else(|it| spare(it).map(|()| false))?;
        if first && index.0.is_multiple_of(FORGET_EVERY) {
            self.forget();
        }
        let Some(applied) = applied.filter(|_| first) else {
            return Ok(());
        };
        let command = &applied.logged.command;
        self.requests
            .on_applied(index, command, applied.answer, applied.changed)
    }

    /// Checks `replica` after it has restored its store from a snapshot that ends at `last`.
    pub(super) fn on_restore(
        &mut self,
        replica: ReplicaId,
        last: Position,
        fingerprint: u64,
    ) -> Result<(), Violation> {
        let mut spare = |it| self.spared.take(it);
        self.never_back
            .on_apply(replica, last.index)
            .or_else(&mut spare)?;
        self.state_machine_safety
            .on_restore(replica, last)
            .or_else(&mut spare)?;
        self.equal_state
            .on_state(replica, last.index, fingerprint)
            .map(drop)
    }

    // --- clients ---

    /// Records that a client was asked to perform `operation` as its request number `sequence`.
    pub(super) fn on_ask(&mut self, client: ClientId, sequence: u64, operation: &Operation) {
        self.requests.on_ask(client, sequence, operation);
        self.no_stale_read.on_ask(client, sequence);
    }

    /// Records that a server has sent an answer that reflects the log up to `index`.
    pub(super) fn on_answer_sent(&mut self, message: MessageId, index: LogIndex) {
        self.no_stale_read.on_answer_sent(message, index);
    }

    /// Records that the network has duplicated `message` as `copy`.
    pub(super) fn on_copied(&mut self, message: MessageId, copy: MessageId) {
        self.no_stale_read.on_copied(message, copy);
    }

    /// Records that an answer was lost, or was ignored by its client.
    pub(super) fn on_answer_gone(&mut self, message: MessageId) {
        self.no_stale_read.on_answer_gone(message);
    }

    /// Checks the answer that a client has received for its request.
    pub(super) fn on_answered(
        &mut self,
        client: ClientId,
        message: MessageId,
        sequence: u64,
        operation: &Operation,
        answer: &Answer,
    ) -> Result<(), Violation> {
        // For a write, this is the index of the entry that produced the answer.
        let index = self.no_stale_read.on_answer_gone(message);
        self.no_stale_read.on_answered(client, sequence, index);
        if index > LogIndex(0) && index <= self.state_machine_safety.forgotten() {
            // The answer was in flight for so long that its entry is now only part of the checksum.
            return Ok(());
        }
        let entry = self.state_machine_safety.at(index);
        let logged_command = entry
            .filter(|entry| self.committed.holds(entry.position()))
            .and_then(command);
        let logged_command = logged_command.as_ref();
        self.requests
            .on_answered(client, sequence, operation, answer, index, logged_command)
    }

    /// Records that a leader serves a read, for itself or a follower, under a lease whose assumptions do not
    /// hold. If the read turns out to be stale, it will not count as a violation.
    pub(super) fn on_doubt(
        &mut self,
        read: ReadId,
        voided: BrokenLease,
        awaits: impl Fn(ReadId) -> bool,
    ) {
        self.no_stale_read.on_doubt(read, voided, awaits);
    }

    /// Checks that a read is not stale. The replica answers the read without a log entry, from a store that
    /// has applied the log up to `read_index`. The read is stale if that store lacks a write to the read's
    /// key, and an answer had reflected that write before the read was requested.
    ///
    /// Returns `None` if the read is fresh. A stale read is normally an error. If the assumptions of its
    /// lease did not hold, or a deliberate flaw has been enabled (`flawed`), it is returned as `Some`
    /// instead.
    pub(super) fn on_read(
        &mut self,
        read: ReadId,
        command: &Command,
        read_index: LogIndex,
        flawed: bool,
    ) -> Result<Option<StaleRead>, Violation> {
        let voided = self.no_stale_read.on_read(read);
        let client = command.client;
        let committed_index = self.no_stale_read.must_see(client, command.sequence);
        if read_index >= committed_index {
            return Ok(None);
        }
        let key = command.operation.key();
        let changes = |entry: &Entry| {
            self::command(entry).is_some_and(|Command { operation, .. }| {
                operation.key() == key && !matches!(operation, Operation::Get { .. })
            })
        };
        let safety = &self.state_machine_safety;
        if !safety.any(read_index, committed_index, changes) {
            return Ok(None);
        }
        let Some(voided_by) = voided.or(flawed.then_some(BrokenLease::Flaw {})) else {
            return Err(Violation::NoStaleRead {
                replica: read.replica,
                client,
                committed_index,
                read_index,
            });
        };
        Ok(Some(StaleRead {
            committed_index,
            voided_by,
        }))
    }

    // --- recorded history ---

    /// Discards old entries. The checksum is enough to detect a difference in them.
    fn forget(&mut self) {
        let last = self.state_machine_safety.last_applied();
        let through = LogIndex(last.0.saturating_sub(REMEMBERED_MAX));
        self.state_machine_safety.forget(through);
        self.equal_state.forget(through);
        self.log_matching.forget(through);
    }

    /// Returns the last applied index whose entry the checkers have forgotten.
    pub(super) fn forgotten(&self) -> LogIndex {
        self.state_machine_safety.forgotten()
    }

    /// Adds the checkers' memory use to `takes`, excluding the entries that they remember.
    pub(super) fn count(&self, takes: &mut Footprint) {
        takes.add(self.requests.weight() + self.committed.weight() + self.election_safety.weight());
        takes.add(self.no_stale_read.weight());
    }

    /// Returns the applied entries that the checkers remember, in order, preceded by the configuration
    /// entries from the forgotten part of the log.
    pub(super) fn applied(&self) -> impl Iterator<Item = &Entry> {
        self.state_machine_safety.applied()
    }

    /// Returns the position of the newest committed entry, and the configuration under which its copies were
    /// counted.
    pub(super) fn newest_committed(&self) -> Option<(Position, &Membership)> {
        self.committed.newest()
    }

    /// Returns the term of the entry that is committed at an index, if one is remembered.
    pub(super) fn committed_term(&self, index: LogIndex) -> Option<Term> {
        self.committed.term_at(index)
    }

    /// Returns the index of the newest applied entry whose command is a repeat, or was applied after a later
    /// command of the same client. Returns zero if there is no such entry.
    pub(super) fn newest_repeat(&self) -> LogIndex {
        self.requests.newest_repeat
    }

    /// Returns the highest index that any replica has applied.
    pub(super) fn last_applied(&self) -> LogIndex {
        self.state_machine_safety.last_applied()
    }
}

fn command(entry: &Entry) -> Option<Command> {
    match &entry.payload {
        Payload::Command(bytes) => Logged::decode(bytes).ok().map(|logged| logged.command),
        _ => None,
    }
}

/// Removes the map's lowest key, which is the oldest term or index.
fn forget_first<K: Ord + Copy, V>(map: &mut LiteMap<K, V>) {
    if let Some((&first, _)) = map.first() {
        map.remove(&first);
    }
}
