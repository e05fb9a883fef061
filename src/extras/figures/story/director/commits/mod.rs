//! Checks a story's claims about commits, and gives a reason for each answer.
//!
//! | claim | asks about | function |
//! |---|---|---|
//! | `entry 2 is committed` | any leader, at any time | [`check_entry`] |
//! | `x=1 is committed` | any leader, at any time | [`check_put`] |
//! | `entry 2 is committed at B` | the present commit index of B | [`check_entry_at`] |
//! | `B stores x=1` | the present store of B | [`check_store`] |
//!
//! Replicas forget commits when they crash, so the first two use `director.ledger`, which records every commit.

mod at_replica;
mod committed;
mod logs;
mod uncommitted;

pub(super) use at_replica::{check_entry_at, check_store};
use committed::how_committed;
use raftarium_raft::kv::Operation;
use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::view::EntryView;
use uncommitted::why_uncommitted;

use super::Director;
use super::finding::Finding;
use super::state::command_label;

/// Checks that some leader has committed an entry at this index.
pub(super) fn check_entry(director: &Director, index: u64) -> Finding {
    let commits = director.ledger.at(index);
    if !commits.is_empty() {
        let reasons = commits.iter().map(|commit| how_committed(director, commit));
        return Finding::yes(Text::list(Join::Sentences, reasons));
    }
    // A commit covers all earlier indexes, even those for which the ledger has no entry.
    match director.ledger.last_index() {
        Some(last) if index <= last => {
            return Finding::yes(sentence!(committed_through, index = last));
        }
        None if index == 0 => return Finding::yes(sentence!(nothing_committed)),
        _ => {}
    }
    let reason = match logs::holder_of_index(director, index) {
        Some(holder) => why_uncommitted(director, holder, index),
        None => sentence!(in_no_log, index),
    };
    Finding::no(reason)
}

/// Checks that some leader has committed this put, even if a bug or a lost disk has erased the entry since.
pub(super) fn check_put(director: &Director, put: &Operation) -> Finding {
    let command = command_label(put);
    let mut commits = director.ledger.all();
    if let Some(commit) = commits.find(|commit| has_operation(&commit.entry, put)) {
        let fact = sentence!(put_is_entry, command, index = commit.entry.index);
        return Finding::yes(fact.then(how_committed(director, commit)));
    }
    // With a bug, a follower can apply another entry than the one that its leader has committed.
    let mut applied = director.cluster.world.applied();
    if director.requests.was_answered(put) || applied.any(|entry| has_operation(&entry, put)) {
        return Finding::yes(sentence!(put_applied, command));
    }
    Finding::no(why_put_is_uncommitted(director, put))
}

fn why_put_is_uncommitted(director: &Director, put: &Operation) -> Text {
    let command = command_label(put);
    for id in logs::search_order(director) {
        if let Some(index) = logs::index_of_put(director, id, put) {
            let name = director.cluster.name(id);
            let fact = sentence!(put_is_entry_of, command, index, name);
            return fact.then(why_uncommitted(director, id, index));
        }
    }
    let refusal = director.requests.refusal_of(put).unwrap_or_default();
    sentence!(put_in_no_log, command).then(refusal)
}

fn has_operation(entry: &EntryView, operation: &Operation) -> bool {
    entry
        .command
        .as_ref()
        .is_some_and(|command| command.operation == *operation)
}
