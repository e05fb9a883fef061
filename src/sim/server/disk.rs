//! A replica's disk: the state that survives a crash, and the steps that wait to be written.
//!
//! The disk performs one write at a time. Steps that arrive in the meantime wait, and are then written
//! together (group commit). A step that writes nothing is released immediately if no step is ahead of it.
//! Otherwise it waits too, so steps are never reordered. A crash loses the write in progress, unless the
//! crash action specifies that its first records, or all of them, survive.

use raftarium_raft::rng::Pcg32;
use raftarium_raft::{Durable, Entries, LogIndex, ReplicaId, Write};

use super::output::Pending;
use crate::scenario::DiskSettings;
use crate::scenario::action::UnfinishedWrite;

#[derive(Clone, Debug)]
pub(crate) struct Disk {
    pub(crate) durable: Durable,
    /// True if the disk's checksums do not match. A replica cannot start from a corrupt disk.
    pub(crate) corrupt: bool,
    /// True if the latest crash has lost some or all of a write.
    pub(crate) lost_write: bool,
    settings: DiskSettings,
    rng: Pcg32,
    /// The random number generator used only to decide how many records of a torn write survive.
    tears: Pcg32,
    /// The steps in the write that is in progress.
    writing: Vec<Box<Pending>>,
    /// The steps that arrived after the current write began.
    waiting: Vec<Box<Pending>>,
    /// True if a write with non-zero latency is in progress. Only such a write can be torn by a crash.
    busy: bool,
}

/// The durable data that a faulty disk loses.
#[derive(Clone, Copy, Debug)]
pub(crate) enum DiskLoss {
    /// The term, the vote, the log and the snapshot.
    Everything,
    Vote,
    /// This many entries from the end of the log, but no entry that the snapshot covers.
    Entries(u32),
}

/// One record of a write that a crash has interrupted.
#[derive(Debug)]
pub(super) struct Record {
    pub(super) write: Write,
    /// All entries that the record's step appends. The record itself may write only some of them.
    pub(super) entries: Entries,
}

impl Disk {
    pub(super) fn new(settings: DiskSettings, id: ReplicaId, seed: u64) -> Self {
        Self {
            durable: Durable::default(),
            corrupt: false,
            lost_write: false,
            settings,
            rng: Pcg32::fork(seed, "disk", u64::from(id.0)),
            tears: Pcg32::fork(seed, "tear", u64::from(id.0)),
            writing: Vec::new(),
            waiting: Vec::new(),
            busy: false,
        }
    }

    pub(super) fn reseed(&mut self, id: ReplicaId, seed: u64) {
        let fresh = Self::new(self.settings, id, seed);
        (self.rng, self.tears) = (fresh.rng, fresh.tears);
    }

    /// Discards durable data. The remaining data is still readable, so the replica does not notice the loss.
    pub(super) fn lose(&mut self, loss: DiskLoss) {
        let Durable {
            voted_for,
            snapshot,
            log,
            ..
        } = &mut self.durable;
        match loss {
            DiskLoss::Everything => self.durable = Durable::default(),
            DiskLoss::Vote => *voted_for = None,
            DiskLoss::Entries(count) => {
                let covered = snapshot
                    .as_ref()
                    .map_or(0, |snapshot| snapshot.last.index.0);
                let kept = log.last_index().0.saturating_sub(count.into());
                log.truncate_after(LogIndex(kept.max(covered)));
            }
        }
    }

    /// Changes the disk's settings, starting with the next write.
    pub(super) fn set(&mut self, settings: DiskSettings) {
        self.settings = settings;
    }

    /// Returns the maximum latency of a write, in microseconds.
    pub(crate) fn latency_us_max(&self) -> u64 {
        self.settings.write_latency.us_max()
    }

    /// True if any step is being written or is waiting to be written.
    pub(super) fn is_busy(&self) -> bool {
        !self.writing.is_empty() || !self.waiting.is_empty()
    }

    /// Returns the number of steps that are being written or are waiting to be written.
    pub(crate) fn steps(&self) -> usize {
        self.writing.len() + self.waiting.len()
    }

    /// True if a write is in progress.
    pub(crate) fn is_writing(&self) -> bool {
        self.busy
    }

    pub(super) fn queue(&mut self, step: Box<Pending>) {
        // A step without a write is queued too, because its messages may depend on state that an earlier step
        // has not persisted yet.
        self.waiting.push(step);
    }

    /// Starts writing the waiting steps and returns the write's latency in microseconds, or `None` if no step
    /// is waiting. If the queue begins with steps that write nothing, only those are taken, with zero
    /// latency.
    pub(super) fn begin(&mut self) -> Option<u64> {
        if self.waiting.is_empty() {
            return None;
        }
        let idle = |step: &Pending| step.effects.write.is_empty();
        let free = self.waiting.iter().take_while(|step| idle(step)).count();
        if free > 0 {
            self.writing.extend(self.waiting.drain(..free));
            return Some(0);
        }
        // All waiting steps share one write, so a slow disk adds latency but does not cap throughput (thesis
        // §10.2.2).
        std::mem::swap(&mut self.writing, &mut self.waiting);
        let latency_us = self.settings.write_latency.draw_us(&mut self.rng);
        self.busy = latency_us > 0;
        Some(latency_us)
    }

    /// Completes the current write and returns its steps in order. The caller must still apply their writes
    /// to [`durable`](Self::durable).
    pub(super) fn finish(&mut self) -> Vec<Box<Pending>> {
        self.busy = false;
        std::mem::take(&mut self.writing)
    }

    /// Takes back the emptied vector from [`finish`](Self::finish), to reuse its allocation.
    pub(super) fn recycle(&mut self, steps: Vec<Box<Pending>>) {
        debug_assert!(steps.is_empty());
        self.writing = steps;
    }

    /// Simulates a power failure, which discards all steps that are not durable. Returns the records of the
    /// interrupted write in order, so that the caller can let some of them survive. Returns `None` if no
    /// write was in progress.
    pub(super) fn crash(&mut self) -> Option<Vec<Record>> {
        // The messages of these steps are lost with them, so no other replica has heard of their unpersisted
        // state.
        self.lost_write = (self.waiting.iter()).any(|step| !step.effects.write.is_empty());
        self.waiting.clear();
        let unfinished = std::mem::take(&mut self.writing);
        let records = unfinished.iter().flat_map(|step| {
            let records = step.effects.write.records();
            records.map(|write| Record {
                write,
                entries: step.appended.clone(),
            })
        });
        std::mem::take(&mut self.busy).then(|| records.collect())
    }

    /// Returns how many of an interrupted write's `records` survive the crash.
    pub(super) fn surviving(&mut self, write: UnfinishedWrite, records: usize) -> usize {
        match write {
            UnfinishedWrite::Lost => 0,
            UnfinishedWrite::Kept => records,
            // A torn write loses at least its last record.
            UnfinishedWrite::Torn => {
                let bound = u32::try_from(records).unwrap_or(u32::MAX).max(1);
                usize::try_from(self.tears.below(bound)).unwrap_or_default()
            }
        }
    }

    /// Returns the index up to which the replica's log is durable. The disk may hold further entries that a
    /// pending write will truncate.
    pub(crate) fn durable_index(&self) -> LogIndex {
        self.writing
            .iter()
            .chain(&self.waiting)
            .filter_map(|step| step.effects.write.truncate_after)
            .fold(self.durable.log.last_index(), LogIndex::min)
    }
}

#[cfg(test)]
mod tests {
    use raftarium_raft::{Effects, Entry, Payload, Term, VoteWrite};

    use super::*;
    use crate::scenario::Latency;

    fn disk() -> Disk {
        let settings = DiskSettings {
            write_latency: Latency::Fixed { us: 9 },
        };
        Disk::new(settings, ReplicaId(1), 1)
    }

    fn step(write: Write) -> Box<Pending> {
        Box::new(Pending {
            effects: Effects {
                write,
                ..Effects::default()
            },
            term: Term(1),
            ..Pending::default()
        })
    }

    fn vote(term: u64) -> Box<Pending> {
        step(Write {
            vote: Some(VoteWrite {
                term: Term(term),
                voted_for: None,
            }),
            ..Write::default()
        })
    }

    #[test]
    fn steps_that_arrive_during_a_write_are_written_together() {
        let mut disk = disk();
        disk.queue(vote(1));
        assert_eq!(disk.begin(), Some(9));
        disk.queue(vote(2));
        disk.queue(step(Write::default()));
        disk.queue(vote(3));
        assert_eq!(disk.finish().len(), 1);
        assert_eq!(disk.begin(), Some(9));
        assert_eq!(disk.finish().len(), 3);
        assert_eq!(disk.begin(), None);
        assert!(!disk.is_busy());
    }

    #[test]
    fn what_writes_nothing_waits_only_for_what_is_before_it() {
        let mut disk = disk();
        disk.queue(vote(1));
        disk.begin();
        disk.queue(step(Write::default()));
        disk.queue(vote(2));
        disk.finish();
        assert_eq!(disk.begin(), Some(0));
        assert_eq!(disk.finish().len(), 1);
        assert_eq!(disk.begin(), Some(9));
    }

    #[test]
    fn a_torn_write_is_never_complete_and_a_kept_one_always_is() {
        let mut disk = disk();
        let mut seen = [false; 3];
        for _ in 0..100 {
            seen[disk.surviving(UnfinishedWrite::Torn, 3)] = true;
        }
        assert_eq!(seen, [true; 3]);
        assert_eq!(disk.surviving(UnfinishedWrite::Torn, 1), 0);
        assert_eq!(disk.surviving(UnfinishedWrite::Torn, 0), 0);
        assert_eq!(disk.surviving(UnfinishedWrite::Kept, 3), 3);
        assert_eq!(disk.surviving(UnfinishedWrite::Lost, 3), 0);
    }

    #[test]
    fn a_step_queued_after_the_current_write_never_survives_a_crash() {
        let mut disk = disk();
        disk.queue(vote(1));
        disk.begin();
        disk.queue(vote(2));
        let records = disk.crash().expect("a write is under way");
        let terms: Vec<_> = records
            .iter()
            .map(|record| record.write.vote.unwrap().term)
            .collect();
        assert_eq!(terms, [Term(1)]);
        assert!(!disk.is_busy());
    }

    #[test]
    fn a_truncation_under_way_counts_as_done() {
        let mut disk = disk();
        for index in 1..=3 {
            disk.durable.log.push(Entry {
                index: LogIndex(index),
                term: Term(1),
                payload: Payload::Noop,
            });
        }
        assert_eq!(disk.durable_index(), LogIndex(3));
        disk.queue(step(Write {
            truncate_after: Some(LogIndex(1)),
            ..Write::default()
        }));
        assert_eq!(disk.durable_index(), LogIndex(1));
        disk.crash();
        assert_eq!(disk.durable_index(), LogIndex(3));
    }
}
