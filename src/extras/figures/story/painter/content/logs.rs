//! Rebuilds the complete logs from the events, which hold only differences: a `ReplicaChange` truncates a log to `kept`
//! entries, and then appends others. Indexes count from 1, and entries that a snapshot covers stay in these logs.
//!
//! A picture also shows what its step has done to a log. If the step turns the terms `1 2 2` into `1 3`, then entry 2
//! is new, and the old entries 2 and 3 are deleted. The next step forgets both facts.

use super::row_of;
use crate::story::performance::ReplicaState;
use crate::story::{PerformedEvent, ReplicaChange, StoryEntry, StoryPerformance};

/// All replicas with their complete logs. One value moves forward through the steps, so a long story takes linear time.
pub(crate) struct TrackedLogs {
    pub(super) rows: Vec<TrackedLog>,
}

/// A replica, with what the present step has done to its log.
pub(super) struct TrackedLog {
    pub replica: ReplicaState,
    /// The number of entries at the start of the log that the step has not touched.
    untouched: usize,
    deleted: Vec<DeletedEntry>,
}

struct DeletedEntry {
    index: usize,
    entry: StoryEntry,
}

impl TrackedLogs {
    /// Returns the logs at the start of a step.
    pub(crate) fn before(story: &StoryPerformance, step: usize) -> Self {
        let replicas = story.replicas_before(step);
        let rows = replicas.into_iter().map(|replica| TrackedLog {
            untouched: replica.log.len(),
            replica,
            deleted: Vec::new(),
        });
        Self {
            rows: rows.collect(),
        }
    }

    /// Forgets which entries the previous step has added and deleted.
    pub(super) fn begin_step(&mut self) {
        for log in &mut self.rows {
            log.untouched = log.replica.log.len();
            log.deleted.clear();
        }
    }

    /// Returns the indexes at which the step has replaced an entry with another, in any log.
    pub(super) fn overwritten_indexes(&self) -> Vec<usize> {
        let mut indexes = Vec::new();
        for log in &self.rows {
            for old in &log.deleted {
                let is_replaced = log.entry(old.index).is_some_and(|new| *new != old.entry);
                if is_replaced && !indexes.contains(&old.index) {
                    indexes.push(old.index);
                }
            }
        }
        indexes
    }

    pub(super) fn apply(&mut self, events: &[PerformedEvent]) {
        for change in events.iter().flat_map(|event| &event.changes) {
            self.rows[row_of(change.id)].apply(change);
        }
    }
}

impl TrackedLog {
    pub(super) fn entry(&self, index: usize) -> Option<&StoryEntry> {
        self.replica.log.get(index - 1)
    }

    /// True if the step has added the entry at this index.
    pub(super) fn is_new(&self, index: usize) -> bool {
        self.untouched < index && index <= self.replica.log.len()
    }

    /// Returns the first entry that the step has deleted at an index, unless that entry is back.
    pub(super) fn deleted_entry(&self, index: usize) -> Option<&StoryEntry> {
        let deleted = self.deleted.iter().find(|deleted| deleted.index == index)?;
        let is_back = self.entry(index) == Some(&deleted.entry);
        if is_back { None } else { Some(&deleted.entry) }
    }

    fn apply(&mut self, change: &ReplicaChange) {
        let removed = self.replica.log.drain(change.kept..);
        for (index, entry) in (change.kept + 1..).zip(removed) {
            self.deleted.push(DeletedEntry { index, entry });
        }
        self.untouched = self.untouched.min(change.kept);
        // This truncates again, without effect, and then appends the new entries.
        self.replica.apply(change);
    }
}
