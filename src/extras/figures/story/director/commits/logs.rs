//! Looks entries up in the logs as the picture shows them.
//!
//! Unlike a replica's real log, the shown one keeps the entries that a snapshot has replaced. So it always begins at
//! index 1, and a claim about entry 2 can be explained even after a snapshot up to entry 5.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sentence::{Text, ToText};

use crate::story::StoryEntry;
use crate::story::director::{Director, subjects};

/// Returns an entry of a replica, even if a snapshot covers it.
pub(super) fn entry<'a>(
    director: &'a Director,
    id: ReplicaId,
    index: u64,
) -> Option<&'a StoryEntry> {
    let place = usize::try_from(index).ok()?.checked_sub(1)?;
    director.shown.log(id).get(place)
}

pub(super) fn term_at(director: &Director, id: ReplicaId, index: u64) -> Option<u64> {
    entry(director, id, index).map(|found| found.term)
}

/// Returns the first index, from `start` on, at which a leader has an entry of its own term.
pub(super) fn first_of_own_term(director: &Director, leader: ReplicaId, start: u64) -> Option<u64> {
    let last = director.shown.log(leader).len() as u64;
    let term = director.cluster.term(leader);
    (start..=last).find(|&index| term_at(director, leader, index) == Some(term))
}

/// Returns the index of a replica's last entry with this put.
pub(super) fn index_of_put(director: &Director, id: ReplicaId, put: &Operation) -> Option<u64> {
    // The author may have written the put in several ways, such as `x=1` and `x←1`.
    let requests = director
        .requests
        .all
        .iter()
        .filter(|request| request.operation == *put);
    let labels: Vec<Text> = requests.map(|request| request.label.to_text()).collect();
    let place = director
        .shown
        .log(id)
        .iter()
        .rposition(|entry| labels.contains(&entry.command))?;
    Some(place as u64 + 1)
}

/// Returns a replica that has an entry at this index.
pub(super) fn holder_of_index(director: &Director, index: u64) -> Option<ReplicaId> {
    search_order(director).find(|&id| entry(director, id, index).is_some())
}

/// Iterates over the replicas for a search. The latest leader, or else the replica with the most up-to-date log, is
/// first, and also appears again in its usual place.
pub(super) fn search_order(director: &Director) -> impl Iterator<Item = ReplicaId> + use<> {
    [subjects::best_informed(director)]
        .into_iter()
        .chain(director.cluster.all())
}
