//! Remembers the replicas as the picture shows them, so that an event lists only its changes.

use std::mem::take;

use crate::raft::{Position, ReplicaId};
use crate::story::grammar::Statement;
use crate::story::script::Script;
use crate::story::{ReplicaChange, StoryEntry};

/// The state that the events so far have shown.
#[derive(Default)]
pub(crate) struct ShownState {
    /// True if the story has spares or changes its members.
    pub(crate) has_configurations: bool,
    /// The greatest length that a log has had.
    pub(crate) longest: usize,
    /// Each replica, with its whole log.
    replicas: Vec<ReplicaChange>,
    /// The entries that each snapshot has replaced. A follower that installs the snapshot never sees them.
    snapshots: Vec<(Position, Vec<StoryEntry>)>,
}

impl ShownState {
    pub(crate) fn new(script: &Script) -> Self {
        Self {
            has_configurations: script.spares > 0
                || script.has(|it| matches!(it, Statement::Change(_))),
            ..Self::default()
        }
    }

    /// Returns a replica's log from index 1, including the entries that a snapshot covers.
    pub(crate) fn log(&self, id: ReplicaId) -> &[StoryEntry] {
        self.replicas
            .get(usize::from(id.0) - 1)
            .map_or(&[], |replica| &replica.appended)
    }

    /// Applies a change, and returns true if the replica now looks different.
    pub(crate) fn update(&mut self, change: &ReplicaChange) -> bool {
        self.longest = self.longest.max(change.length());
        let Some(shown) = self.replicas.get_mut(usize::from(change.id) - 1) else {
            self.replicas.push(change.clone());
            return true;
        };
        // For the comparison, the shown state takes the form of a change that keeps the whole log.
        let log = take(&mut shown.appended);
        shown.kept = log.len();
        let differs = shown != change;
        shown.appended = log;
        if differs {
            change.apply_to(shown);
        }
        differs
    }

    /// Keeps the entries of a replica up to `last`, if its snapshot is the first that ends there.
    pub(crate) fn remember_snapshot(&mut self, id: ReplicaId, last: Position) {
        if self.covered_by(last).is_none() {
            let covered = usize::try_from(last.index.0).expect("a story's logs are short");
            let entries = self.log(id).iter().take(covered).cloned().collect();
            self.snapshots.push((last, entries));
        }
    }

    /// Returns the entries of the snapshot that ends at `last`.
    pub(crate) fn covered_by(&self, last: Position) -> Option<&[StoryEntry]> {
        let (_, entries) = self
            .snapshots
            .iter()
            .rfind(|(position, _)| *position == last)?;
        Some(entries)
    }
}
