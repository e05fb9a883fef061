//! Finds the replicas that an event has changed, by comparing the simulator with the picture so far.
//!
//! A log is reported as a difference. If its terms were `1 2 2` and are now `1 3`, then one entry is *kept*, and an
//! entry of term 3 is *appended*.

use super::{Director, clients};
use crate::raft::{LogIndex, ReplicaId};
use crate::story::{ReplicaChange, StoryEntry};

/// The number of a store's keys that a picture may show.
const KEYS_SHOWN: usize = 8;

/// Returns the replicas that have changed since the last call.
pub(super) fn since_last_event(director: &mut Director) -> Vec<ReplicaChange> {
    let mut changes = Vec::new();
    for id in director.cluster.all() {
        let change = state_of(director, id);
        if director.shown.update(&change) {
            changes.push(change);
        }
    }
    changes
}

/// Returns a replica's present state, with its log as a difference from the shown one.
fn state_of(director: &mut Director, id: ReplicaId) -> ReplicaChange {
    let (kept, appended) = log_change(director, id);
    let pairs = director
        .cluster
        .world
        .store(id, KEYS_SHOWN)
        .unwrap_or_default();
    let detail = director.cluster.world.replica_detail(id, 0);
    ReplicaChange {
        id: id.0,
        role: director.cluster.role(id),
        term: director.cluster.term(id),
        votes: director.cluster.votes_of(id),
        side: director.cluster.side(id).0,
        cut_to: director
            .cluster
            .all()
            .filter(|&to| director.cluster.cuts.contains(&(id, to)))
            .map(|to| to.0)
            .collect(),
        configuration: director
            .shown
            .has_configurations
            .then(|| director.cluster.configuration(id)),
        kept,
        appended,
        commit: director.cluster.commit_index(id),
        snapshot: director.cluster.world.disk_of(id).log.base().index.0,
        keys: detail.map_or(0, |detail| detail.view.keys as usize),
        store: pairs
            .into_iter()
            .map(|pair| (pair.key, pair.value))
            .collect(),
    }
}

/// Returns the number of shown entries that stay, and the entries after them.
fn log_change(director: &mut Director, id: ReplicaId) -> (usize, Vec<StoryEntry>) {
    let base = director.cluster.world.disk_of(id).log.base();
    director.shown.remember_snapshot(id, base);
    let shown = director.shown.log(id);
    let prefix = director.shown.covered_by(base).unwrap_or_default();
    // A place counts from 0. The simulator has deleted the entries that a snapshot covers, so `prefix` supplies them.
    let entry_at = |place: usize| {
        prefix.get(place).cloned().or_else(|| {
            let entry = director
                .cluster
                .world
                .entry(id, LogIndex(place as u64 + 1))
                .ok()??;
            Some(StoryEntry {
                term: entry.term.0,
                command: clients::command_of(director, &entry),
            })
        })
    };
    // A log changes only at its end, so the comparison starts there.
    let kept = (0..shown.len())
        .rfind(|&place| entry_at(place).as_ref() == Some(&shown[place]))
        .map_or(0, |place| place + 1);
    (kept, (kept..).map_while(entry_at).collect())
}
