//! Finds the replicas that an event has changed, by comparing the simulator with the picture so far.
//!
//! A log is reported as a difference. If its terms were `1 2 2` and are now `1 3`, then one entry is *kept*, and an
//! entry of term 3 is *appended*.

use raftarium_raft::ReplicaId;

use super::{Director, labels};
use crate::story::{ReplicaChange, StoryEntry};

/// The number of a store's keys that a picture may show.
const KEYS_SHOWN: usize = 8;

/// Returns the replicas that have changed since the last call.
pub(super) fn since_last_event(director: &mut Director) -> Vec<ReplicaChange> {
    let mut changes = Vec::new();
    for id in director.cluster.all() {
        let snapshot_end = director.cluster.world.disk_of(id).log.base();
        // This must come first, because `entry_at` looks up the entries that the snapshot covers.
        director.shown.remember_snapshot(id, snapshot_end);
        let change = state_of(director, id);
        let has_changed = director.shown.update(&change);
        if has_changed {
            changes.push(change);
        }
    }
    changes
}

/// Returns a replica's present state, with its log as a difference from the shown one.
fn state_of(director: &Director, id: ReplicaId) -> ReplicaChange {
    let cluster = &director.cluster;
    let kept = count_kept(director, id);
    let appended = (kept..).map_while(|place| entry_at(director, id, place));
    let store = cluster.world.store(id, KEYS_SHOWN).unwrap_or_default();
    let cut_to = cluster.all().filter(|&to| cluster.cuts.contains(&(id, to)));
    let shows_configuration = director.shown.has_configurations;
    ReplicaChange {
        id: id.0,
        role: cluster.role(id),
        term: cluster.term(id),
        votes: cluster.votes_of(id),
        side: cluster.side(id).0,
        cut_to: cut_to.map(|to| to.0).collect(),
        configuration: shows_configuration.then(|| cluster.configuration(id)),
        kept,
        appended: appended.collect(),
        commit: cluster.commit_index(id),
        snapshot: cluster.snapshot_index(id),
        keys: cluster.detail(id).map_or(0, |it| it.view.keys as usize),
        store: store.into_iter().map(|it| (it.key, it.value)).collect(),
    }
}

/// Counts the shown entries that stay. A log changes only at its end, so the comparison starts there.
fn count_kept(director: &Director, id: ReplicaId) -> usize {
    let shown = director.shown.log(id);
    let last_equal = (0..shown.len())
        .rfind(|&place| entry_at(director, id, place).as_ref() == Some(&shown[place]));
    last_equal.map_or(0, |place| place + 1)
}

/// Returns an entry of a replica's present log. Places count from 0, and Raft's indexes from 1.
fn entry_at(director: &Director, id: ReplicaId, place: usize) -> Option<StoryEntry> {
    // The simulator has deleted the entries that a snapshot covers, but the picture remembers them.
    let snapshot_end = director.cluster.world.disk_of(id).log.base();
    let covered = director.shown.covered_by(snapshot_end).unwrap_or_default();
    if let Some(entry) = covered.get(place) {
        return Some(entry.clone());
    }
    let index = place as u64 + 1;
    let entry = director.cluster.entry(id, index)?;
    Some(StoryEntry {
        term: entry.term.0,
        command: labels::command_of(director, &entry),
    })
}
