//! Remembers the replicas as the picture shows them, so that an event lists only its changes.
//!
//! After each event, `changes` reads every replica from the simulator and passes it to [`ShownState::update`]. After `B
//! crashes`, only B differs, so the event lists only B.
//!
//! The picture still draws the entries that a snapshot has replaced. The simulator has deleted them, so they are kept
//! here.

use raftarium_raft::{Position, ReplicaId};

use crate::story::grammar::Statement;
use crate::story::performance::ReplicaState;
use crate::story::script::Script;
use crate::story::{ReplicaChange, StoryEntry};

/// The state that the events so far have shown.
#[derive(Default)]
pub(crate) struct ShownState {
    /// True if the story has spares or changes its members.
    pub(crate) has_configurations: bool,
    /// The greatest length that a log has had.
    pub(crate) longest: usize,
    /// The replicas, in the order of their IDs.
    replicas: Vec<ReplicaState>,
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
            .get(place_of(id))
            .map_or(&[], |replica| &replica.log)
    }

    /// Returns each replica as a change that lists its whole log.
    pub(crate) fn complete_replicas(&self) -> Vec<ReplicaChange> {
        let complete = |replica: &ReplicaState| ReplicaChange {
            kept: 0,
            appended: replica.log.clone(),
            ..replica.no_change()
        };
        self.replicas.iter().map(complete).collect()
    }

    /// Applies a change, and returns true if the replica now looks different.
    ///
    /// The first change of each replica adds it, so the first changes must be passed in the order of their IDs.
    pub(crate) fn update(&mut self, change: &ReplicaChange) -> bool {
        self.longest = self.longest.max(change.length());
        let Some(shown) = self.replicas.get_mut(place_of(ReplicaId(change.id))) else {
            self.replicas.push(ReplicaState::new(change));
            return true;
        };
        // A change holds the replica's whole state, except that the log is a difference. `no_change` is the shown
        // state, with all entries kept and none appended.
        let differs = *change != shown.no_change();
        shown.apply(change);
        differs
    }

    /// Keeps the entries that a snapshot up to `last` has replaced, unless they are known.
    ///
    /// A new snapshot is first seen at the replica that took it, whose shown log therefore has those entries.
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

/// Returns a replica's place in `ShownState::replicas`. IDs count from 1.
fn place_of(id: ReplicaId) -> usize {
    usize::from(id.0) - 1
}
