//! The pipeline of a step: the replica computes its effects, the disk persists its write, and then the server
//! sends the messages, applies the commands to the store and answers the clients.
//!
//! The order follows Figure 2: stable storage is updated before a replica responds. A vote or an
//! acknowledgement is a promise that other replicas rely on. If it were sent before its write, a crash could
//! make the replica break that promise.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::Logged;
use raftarium_raft::{CorrectDecision, Decision, Durable, Effects, Entry, Input, Payload};

use super::Server;
use super::disk::Record;
use super::fetch;
use super::output::{Applied, Fact, Output, Pending, Served, Stepped};
use super::volatile::Transition;
use crate::network::packet::Body;
use crate::scenario::action::{MessageId, UnfinishedWrite};
use crate::schedule::Alarm;
use crate::view::Endpoint;

impl Server {
    /// Steps a running replica with `input`, submits the effects for execution, and then processes the
    /// requests that wait for a leader.
    pub(super) fn step_replica(
        &mut self,
        input: Input,
        message: Option<MessageId>,
        now_us: u64,
        out: &mut impl Output,
    ) {
        if let Some(pending) = self.compute_effects(input, message, now_us, out) {
            self.submit(pending, now_us, out);
            self.serve_waiting(now_us, out);
        }
    }

    /// Steps the replica and returns the effects without executing them. Returns `None` if the replica is not
    /// running.
    pub(super) fn compute_effects(
        &mut self,
        input: Input,
        message: Option<MessageId>,
        now_us: u64,
        out: &mut impl Output,
    ) -> Option<Box<Pending>> {
        let volatile = self.volatile.as_mut().filter(|it| !it.paused)?;
        let heard = match &input {
            Input::Receive(message) => Some(message.from),
            _ => None,
        };
        let served = Served::of(&input);
        let supplier = fetch::supplier(&input);
        let mut pending = self.spare.take();
        let old_last_index = volatile.replica.log().last_index();
        let Transition { before, after } = volatile.step(input, &mut pending);
        volatile.note_fetch(supplier, &pending.effects, now_us);
        let flaw = Flaw::SendsBeforeWrite;
        let effects = &mut pending.effects;
        let awaits = !effects.write.is_empty() && !effects.messages.is_empty();
        if self.flaws.has(flaw) && awaits {
            let rightly = CorrectDecision::Otherwise {}; // flaw
            effects.decisions.push(Decision::Broken { flaw, rightly }); // flaw
        }
        let stepped = Stepped {
            pending: &pending,
            before,
            after,
            old_last_index,
            heard,
            served,
            message,
        };
        out.fact(self, Fact::Stepped(stepped));
        if let Some(volatile) = &mut self.volatile {
            volatile.keep_decisions(&mut pending.effects.decisions, now_us);
        }
        Some(pending)
    }

    // --- the disk ---

    /// Queues a step for the disk. If the step writes nothing and the disk is idle, executes its effects
    /// immediately instead.
    pub(crate) fn submit(&mut self, mut pending: Box<Pending>, now_us: u64, out: &mut impl Output) {
        if pending.is_empty() {
            return self.spare.put(pending);
        }
        if self.flaws.has(Flaw::SendsBeforeWrite) {
            out.fact(self, Fact::Released { step: pending.step });
            self.send(&mut pending, out);
        }
        if self.disk.is_busy() {
            // Even a step that writes nothing must wait. Its messages may depend on a term or an entry that
            // an earlier step is still writing.
            self.disk.queue(pending);
        } else if pending.effects.write.is_empty() {
            self.settle(&pending, out);
            self.release(pending, out);
            self.take_snapshot_if_due(now_us, out);
        } else {
            self.disk.queue(pending);
            self.pump(now_us, out);
        }
    }

    /// Starts the next write whenever the disk is idle and steps are waiting. Does nothing while the server
    /// is paused or crashed.
    pub(super) fn pump(&mut self, now_us: u64, out: &mut impl Output) {
        // A snapshot taken at the end of a write may already have started the next write.
        while self.is_running() && !self.disk.is_writing() {
            let Some(latency_us) = self.disk.begin() else {
                out.fact(self, Fact::DiskIdle);
                return;
            };
            if latency_us > 0 {
                out.alarm(Alarm::Persist(self.id), Some(now_us + latency_us));
                return;
            }
            self.finish_write(now_us, out);
        }
    }

    /// Makes the current write durable, and executes the effects of its steps in order. If the server is
    /// paused, the effects wait until it resumes.
    pub(super) fn finish_write(&mut self, now_us: u64, out: &mut impl Output) {
        let mut steps = self.disk.finish();
        for pending in steps.drain(..) {
            let write = &pending.effects.write;
            // Apply one step at a time, so that the checkers compare each message with the disk state that it
            // relies on, and not with what later steps of the same write add.
            self.disk.durable.apply(write, &pending.appended);
            self.settle(&pending, out);
            // The disk keeps working while its replica is paused, but a paused process sends nothing.
            match &mut self.volatile {
                Some(volatile) if volatile.paused => volatile.finished.push(pending),
                _ => self.release(pending, out),
            }
        }
        self.disk.recycle(steps);
        // A snapshot starts a write of its own, which must not overtake the rest of this one.
        self.take_snapshot_if_due(now_us, out);
    }

    /// Handles a disk write that a crash interrupted. Depending on `write`, persists none, all, or a random
    /// prefix of its records.
    pub(super) fn end_write(
        &mut self,
        write: UnfinishedWrite,
        records: &[Record],
        out: &mut impl Output,
    ) {
        let intact = self.disk.surviving(write, records.len());
        self.disk.lost_write |= intact < records.len();
        for record in &records[..intact] {
            self.disk.durable.apply(&record.write, &record.entries);
            // The checkers must learn what the disk holds. No messages are sent, because the replica has
            // crashed.
            let pending = Pending {
                effects: Effects {
                    write: record.write.clone(),
                    ..Effects::default()
                },
                appended: record.entries.within(&record.write.append),
                term: self.disk.durable.term,
                ..Pending::default()
            };
            self.settle(&pending, out);
        }
        if write != UnfinishedWrite::Lost {
            let count = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
            let (intact, records) = (count(intact), count(records.len()));
            out.fact(self, Fact::WriteInterrupted { intact, records });
        }
    }

    /// Reports that a step has become durable, if the step matters to the checkers.
    fn settle(&self, pending: &Pending, out: &mut impl Output) {
        if pending.changes_facts() {
            out.fact(self, Fact::Durable(pending));
        }
    }

    /// Asserts that the disk matches the replica's in-memory copy of its durable state, comparing the term,
    /// the vote, and the bounds of the log and snapshot. This must hold whenever no write is pending, unless
    /// a flaw has ever been enabled.
    pub(crate) fn assert_disk_is_as_believed(&self) {
        let Some(volatile) = &self.volatile else {
            return;
        };
        let (disk, belief) = (&self.disk.durable, volatile.replica.durable());
        let account = |durable: &Durable| {
            (
                (durable.term, durable.voted_for),
                (durable.log.base(), durable.log.last(), durable.log.len()),
                durable.snapshot.as_ref().map(|snapshot| snapshot.last),
            )
        };
        // This assertion stays enabled in release builds, because the randomised test campaigns run in
        // release builds.
        assert!(
            self.flaws.any_ever() || account(disk) == account(belief),
            "the disk of {} differs from its memory: {:?} and {:?}",
            self.id,
            account(disk),
            account(belief)
        );
    }

    // --- executing effects ---

    /// Executes the effects of a durable step.
    pub(super) fn release(&mut self, mut pending: Box<Pending>, out: &mut impl Output) {
        let deposed = pending.deposed();
        out.fact(self, Fact::Released { step: pending.step });
        self.send(&mut pending, out);
        // Restore the snapshot first, because the committed entries follow it. Serve reads last, because they
        // must see both.
        let restore = pending.effects.restore.take();
        if let Some(snapshot) = &restore {
            self.restore(snapshot, out);
        }
        // ANCHOR: apply
        for entry in &pending.committed {
            self.apply_entry(entry, out);
        }
        // ANCHOR_END: apply
        for &ready in &pending.effects.reads {
            self.read_is_ready(ready, out);
        }
        for reply in pending.replies.drain(..) {
            self.send_reply(reply, out);
        }
        // Redirect the waiting clients only now, because applying the entries above may have answered some of
        // them.
        if deposed || !self.scenario.clients_time_out() {
            self.disown(pending.term, out);
        }
        if restore.is_some() || !pending.effects.committed.is_empty() {
            self.answer_reads(out);
        }
        self.spare.put(pending);
    }

    fn send(&self, pending: &mut Pending, out: &mut impl Output) {
        for message in pending.effects.messages.drain(..) {
            out.packet(self, Endpoint::Replica(message.to), Body::Raft(message));
        }
    }

    /// Applies a committed entry to the store, and answers its client if this replica accepted the request.
    fn apply_entry(&mut self, entry: &Entry, out: &mut impl Output) {
        let Some(volatile) = &mut self.volatile else {
            return;
        };
        assert_eq!(
            entry.index,
            volatile.last_applied.next(),
            "{} applies its log without a gap",
            self.id
        );
        volatile.last_applied = entry.index;
        volatile.applied_bytes += entry.weight();
        // Every replica skips entries that do not hold a command.
        let logged = match &entry.payload {
            Payload::Command(bytes) => Logged::decode(bytes).ok(),
            _ => None,
        };
        let Some(logged) = logged else {
            let command = None;
            return out.fact(self, Fact::Applied { entry, command });
        };
        let before = volatile.store.pairs_fingerprint();
        let answer = volatile.store.apply(&logged);
        let changed = volatile.store.pairs_fingerprint() != before;
        let (client, sequence) = (logged.command.client, logged.command.sequence);
        // Compare the term as well as the index. An entry of another term at the awaited index means that
        // this replica was deposed, and then it must not answer.
        let owed = volatile.owed.get(&client);
        let answers = owed.is_some_and(|owed| owed.position == entry.position());
        if answers {
            volatile.owed.remove(&client);
        }
        let command = Some(Applied {
            logged: &logged,
            answer: &answer,
            changed,
        });
        out.fact(self, Fact::Applied { entry, command });
        if answers {
            let answered = Fact::Answered {
                client,
                sequence,
                answer,
                index: entry.index,
            };
            out.fact(self, answered);
        }
    }
}
