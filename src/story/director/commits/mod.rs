//! Checks claims about commits and stores.
//!
//! An index does not identify an entry. A deposed leader may hold x=1 at index 1, while its successor has committed x=2
//! there. So each reason compares the entry in question with the *ledger*, the director's record of all commits.
//!
//! The `check_` functions decide a claim. The `why_` functions explain a “no”, and each may pass on to the next: a
//! replica has not applied an entry, because it is not committed, because its leader knows of too few copies.

use raftarium_sentence::{Join, Text, ToText, sentence};

use super::finding::Finding;
use super::state::{Commit, command_label};
use super::{Director, subjects};
use crate::flaw::Flaw;
use crate::kv::Operation;
use crate::raft::ReplicaId;
use crate::sim::view::EntryView;
use crate::story::StoryEntry;

/// Checks that some leader has committed an entry at this index.
pub(super) fn check_entry(director: &Director, index: u64) -> Finding {
    let commits = director.ledger.at(index);
    if !commits.is_empty() {
        let reasons = commits.iter().map(|commit| how_committed(director, commit));
        return Finding::yes(Text::list(Join::Sentences, reasons));
    }
    let last = director.ledger.last_index();
    let fact = match last {
        Some(index) => sentence!(committed_through, index),
        None => sentence!(nothing_committed),
    };
    // A commit covers all earlier indexes, even those for which the ledger has no entry.
    if index <= last.unwrap_or(0) {
        return Finding::yes(fact);
    }
    let reason = match best_first(director).find(|&id| shown_entry(director, id, index).is_some()) {
        Some(holder) => why_uncommitted(director, holder, index),
        None => sentence!(in_no_log, index),
    };
    Finding::no(fact.then(reason))
}

/// Checks that some leader has committed this put, even if a bug or a lost disk has erased the entry since.
pub(super) fn check_put(director: &Director, put: &Operation) -> Finding {
    let command = command_label(put);
    if let Some(commit) = director
        .ledger
        .all()
        .find(|commit| has_operation(&commit.entry, put))
    {
        let place = sentence!(put_is_entry, command, index = commit.entry.index);
        return Finding::yes(place.then(how_committed(director, commit)));
    }
    // With a bug, a follower can apply another entry than the one that its leader has committed.
    let mut applied = director.cluster.world.applied();
    if director.requests.was_answered(put) || applied.any(|entry| has_operation(&entry, put)) {
        return Finding::yes(sentence!(put_applied, command));
    }
    let found = best_first(director).find_map(|id| Some((id, index_of(director, id, put)?)));
    let reason = if let Some((holder, index)) = found {
        let name = director.cluster.name(holder);
        sentence!(put_is_entry_of, command, index, name)
            .then(why_uncommitted(director, holder, index))
    } else {
        let refusal = director.requests.refusal_of(put).unwrap_or_default();
        sentence!(put_in_no_log, command).then(refusal)
    };
    Finding::no(sentence!(put_not_committed, command).then(reason))
}

/// Checks that a replica knows of a commit at this index.
pub(super) fn check_entry_at(director: &Director, id: ReplicaId, index: u64) -> Finding {
    let cluster = &director.cluster;
    let name = cluster.name(id);
    if !cluster.is_running(id) {
        return Finding::no(sentence!(crash_forgets_commits, name));
    }
    let fact = sentence!(commit_index, name, index = cluster.commit_index(id));
    if index <= cluster.commit_index(id) {
        Finding::yes(fact)
    } else {
        Finding::no(fact.then(why_unapplied(director, id, index)))
    }
}

/// Checks that a replica's store has this value for a key.
pub(super) fn check_store(director: &Director, id: ReplicaId, key: &str, claimed: &str) -> Finding {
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
        None => sentence!(stores_nothing, name, key, index = applied),
    };
    if stored.is_some_and(|pair| pair.value == claimed) {
        return Finding::yes(fact);
    }

    let put = Operation::Put {
        key: key.into(),
        value: claimed.into(),
    };
    Finding::no(fact.then(why_not_stored(director, id, &put)))
}

/// Explains why a replica's store does not have the value of this put.
fn why_not_stored(director: &Director, id: ReplicaId, put: &Operation) -> Text {
    let name = director.cluster.name(id);
    let applied = director.cluster.commit_index(id);
    let command = command_label(put);
    match index_of(director, id, put) {
        None => sentence!(put_not_in_log, name, command),
        Some(index) if index <= applied => sentence!(put_overwritten, command),
        Some(index) => sentence!(put_is_entry_of, command, index, name)
            .then(why_unapplied(director, id, index)),
    }
}

/// Says who has committed an entry, and by which rule.
///
/// The `counted` entry is the one whose copies the leader has counted. If its commit index jumps from 0 to 3, that is
/// entry 3 for all three commits. Only a leader with a bug counts an entry of an older term (paper §5.4.2).
fn how_committed(director: &Director, commit: &Commit) -> Text {
    let index = commit.entry.index;
    if commit.is_set_up {
        return sentence!(commit_is_set_up, index);
    }
    let name = director.cluster.name(commit.leader);
    let fact = sentence!(committed_by, name, index, term = commit.leader_term);
    let counted = commit.counted;
    let rules = &director.transcript.performance.rules;
    let has_bug = rules.iter().any(|rule| rule.is_bug && rule.applies);
    fact.then(if counted.term.0 < commit.leader_term {
        sentence!(
            counted_older_term,
            name,
            index = counted.index,
            term = counted.term
        )
    } else if has_bug {
        // A bug may have falsified the count, so the sentence claims no majority.
        sentence!(counted_enough, name, index = counted.index)
    } else if commit.entry.term == counted.term {
        sentence!(counted_majority, name)
    } else {
        sentence!(counted_later_entry, name, index = counted.index)
    })
}

/// Explains why a replica's commit index is below this index.
fn why_unapplied(director: &Director, id: ReplicaId, index: u64) -> Text {
    let name = director.cluster.name(id);
    let Some(own) = director.cluster.entry(id, index) else {
        return sentence!(lacks_entry, name, index);
    };
    let commits = director.ledger.at(index);
    if commits.iter().all(|commit| commit.entry != own) {
        return why_uncommitted(director, id, index);
    }
    // A follower waits to be told. A leader must find out by itself.
    let unaware = sentence!(commit_unknown, name, index);
    if director.cluster.leads(id) {
        unaware.then(why_leader_waits(director, id, index))
    } else {
        unaware
    }
}

/// Explains why no leader has committed the entry that `holder` has at this index.
fn why_uncommitted(director: &Director, holder: ReplicaId, index: u64) -> Text {
    let cluster = &director.cluster;

    let entry = shown_entry(director, holder, index);
    let holders = cluster.replicas_where(&|id| shown_entry(director, id, index) == entry);
    let leaders = holders.iter().copied().filter(|&id| cluster.leads(id));
    let leader = leaders.max_by_key(|&id| cluster.term(id));
    // Another commit dooms the entry, unless a bug or a lost disk has let one of its holders lead since.
    if let Some(rival) = director.ledger.at(index).last()
        && leader.is_none_or(|id| cluster.term(id) < rival.leader_term)
    {
        return sentence!(other_entry_committed, index, term = rival.entry.term);
    }
    who_holds(director, &holders, index, entry).then(match leader {
        Some(leader) => why_leader_waits(director, leader, index),
        None => sentence!(no_leader_holds).then(sentence!(committed_means)),
    })
}

/// Names the holders of an entry, and also its term if other replicas have a different entry at this index.
fn who_holds(
    director: &Director,
    holders: &[ReplicaId],
    index: u64,
    entry: Option<&StoryEntry>,
) -> Text {
    let cluster = &director.cluster;
    let names = cluster.names(holders);
    let count = holders.len();
    let has_rivals = cluster
        .all()
        .any(|id| !holders.contains(&id) && shown_entry(director, id, index).is_some());
    match entry {
        Some(entry) if has_rivals => {
            sentence!(version_held_by, index, names, count, term = entry.term)
        }
        _ => sentence!(held_by, index, names, count),
    }
}

/// Explains why a leader does not commit the entry that it has at this index.
fn why_leader_waits(director: &Director, leader: ReplicaId, index: u64) -> Text {
    let cluster = &director.cluster;
    let name = cluster.name(leader);
    let tally = cluster.copies(leader, index);
    // Only a bug stops a leader whose own entry has enough copies.
    if let Some(index) = first_of_own_term(director, leader, index)
        && cluster.copies(leader, index).is_enough()
    {
        return sentence!(harm_not_committed, name, index);
    }
    let mut reasons = Vec::new();
    if !tally.is_enough() {
        let copies = sentence!(
            knows_copies,
            name,
            count = tally.count,
            majority = tally.majority
        );
        reasons.push(tally.explained(copies));
    }
    // The rule against committing entries of older terms (paper §5.4.2) is no reason for a leader that breaks it.
    if !cluster.flaws(leader).has(Flaw::CommitsOlderTerm) {
        if let Some(term) = term_at(director, leader, index)
            && term < cluster.term(leader)
        {
            reasons.push(sentence!(older_term, name, index, term));
        }
        reasons.push(sentence!(committed_means));
    }
    Text::list(Join::Sentences, reasons)
}

/// Returns the first index, from `start` on, at which a leader has an entry of its own term.
fn first_of_own_term(director: &Director, leader: ReplicaId, start: u64) -> Option<u64> {
    let last = director.shown.log(leader).len() as u64;
    let term = director.cluster.term(leader);
    (start..=last).find(|&index| term_at(director, leader, index) == Some(term))
}

fn term_at(director: &Director, id: ReplicaId, index: u64) -> Option<u64> {
    shown_entry(director, id, index).map(|entry| entry.term)
}

/// Iterates over the replicas for a search. The latest leader, or else the replica with the most up-to-date log, is
/// first, and also appears again in its usual place.
fn best_first(director: &Director) -> impl Iterator<Item = ReplicaId> + use<> {
    [subjects::best_informed(director)]
        .into_iter()
        .chain(director.cluster.all())
}

/// Returns an entry of a replica, even if a snapshot covers it.
fn shown_entry<'a>(director: &'a Director, id: ReplicaId, index: u64) -> Option<&'a StoryEntry> {
    let place = usize::try_from(index).ok()?.checked_sub(1)?;
    director.shown.log(id).get(place)
}

/// Returns the index of a replica's last entry with this put.
fn index_of(director: &Director, id: ReplicaId, put: &Operation) -> Option<u64> {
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

fn has_operation(entry: &EntryView, operation: &Operation) -> bool {
    entry
        .command
        .as_ref()
        .is_some_and(|command| command.operation == *operation)
}
