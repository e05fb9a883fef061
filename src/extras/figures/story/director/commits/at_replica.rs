//! Checks a story's claims about one replica's commit index and its key-value store.
//!
//! A “no” begins with its cause. If the leader has committed x=1 but has not told B yet, the answer to `B stores x=1`
//! has two parts:
//!
//! 1. [`why_not_stored`]: “x=1 is entry 1 of B.”
//! 2. [`why_unapplied`]: “B does not know that entry 1 is committed.”

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sentence::{Join, Text, sentence};

use super::committed::story_has_bug;
use super::logs;
use super::uncommitted::{why_leader_waits, why_uncommitted};
use crate::story::director::Director;
use crate::story::director::finding::Finding;
use crate::story::director::state::command_label;

/// Checks that a replica knows of a commit at this index.
pub(crate) fn check_entry_at(director: &Director, id: ReplicaId, index: u64) -> Finding {
    let cluster = &director.cluster;
    let name = cluster.name(id);
    if !cluster.is_running(id) {
        return Finding::no(sentence!(crash_forgets_commits, name));
    }
    let fact = sentence!(commit_index, name, index = cluster.commit_index(id));
    let holds = index <= cluster.commit_index(id);
    if director.ledger.history_decides(cluster, id, index) {
        Finding::new(holds, fact.then(sentence!(commit_index_is_set_up)))
    } else if holds {
        Finding::yes(fact)
    } else {
        Finding::no(why_unapplied(director, id, index))
    }
}

/// Checks that a replica's store has this value for a key.
pub(crate) fn check_store(director: &Director, id: ReplicaId, key: &str, claimed: &str) -> Finding {
    let cluster = &director.cluster;
    let name = cluster.name(id);
    if !cluster.is_running(id) {
        return Finding::no(sentence!(crash_forgets_commits, name));
    }
    let applied = cluster.commit_index(id);
    let pairs = cluster.world.store(id, usize::MAX).unwrap_or_default();
    let stored = pairs.iter().find(|pair| pair.key == key);
    let fact = match stored {
        Some(pair) => sentence!(stores, name, key, value = pair.value, index = applied),
        None => Text::default(),
    };
    if stored.is_some_and(|pair| pair.value == claimed) {
        return Finding::yes(fact);
    }

    let put = Operation::Put {
        key: key.into(),
        value: claimed.into(),
    };
    Finding::no(Text::list(
        Join::Sentences,
        [why_not_stored(director, id, &put), fact],
    ))
}

/// Explains why a replica's store does not have the value of this put.
fn why_not_stored(director: &Director, id: ReplicaId, put: &Operation) -> Text {
    let name = director.cluster.name(id);
    let applied = director.cluster.commit_index(id);
    let command = command_label(put);
    match logs::index_of_put(director, id, put) {
        None => sentence!(put_not_in_log, name, command),
        Some(index) if index <= applied => sentence!(put_overwritten, command),
        Some(index) => sentence!(put_is_entry_of, command, index, name)
            .then(why_unapplied(director, id, index)),
    }
}

/// Explains why a replica's commit index is below this index.
fn why_unapplied(director: &Director, id: ReplicaId, index: u64) -> Text {
    let name = director.cluster.name(id);
    let Some(own) = director.cluster.entry(id, index) else {
        return sentence!(lacks_entry, name, index);
    };
    // The ledger records every commit. The one at this index may be of a different entry.
    let commits = director.ledger.at(index);
    let is_committed = commits.iter().any(|commit| commit.entry == own);
    if !is_committed {
        return why_uncommitted(director, id, index);
    }
    // A follower waits to be told. A leader must find out by itself.
    let unaware = sentence!(commit_unknown, name, index);
    if director.cluster.leads(id) {
        unaware.then(why_leader_waits(director, id, index))
    } else if has_known_commit(director, id, index) && !story_has_bug(director) {
        unaware.then(sentence!(commit_forgotten, name))
    } else {
        unaware
    }
}

/// True if the reader has seen a replica's commit index at this index or beyond. Without a bug, only a restart lowers it.
fn has_known_commit(director: &Director, id: ReplicaId, index: u64) -> bool {
    let performance = &director.transcript.performance;
    let events = performance.steps.iter().flat_map(|step| &step.events);
    let mut states = performance
        .opening
        .iter()
        .chain(events.flat_map(|event| &event.changes));
    states.any(|state| state.id == id.0 && state.commit >= index)
}
