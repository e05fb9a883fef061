//! Explains to the reader why an entry is not committed. A holder is a replica that has the entry in its log.
//!
//! | case | explanation |
//! |---|---|
//! | another entry has taken its index | “A different entry 2, from term 3, is committed.” |
//! | no holder leads | “No leader has committed it, and no replica that has it leads now.” |
//! | too few followers have confirmed it | “A knows of only 2 of the 3 copies that it needs.” |
//! | it is from an older term (paper §5.4.2) | “A does not commit entry 2 by counting its copies, …” |

use raftarium_sentence::{Join, Text, sentence};

use super::logs;
use crate::flaw::Flaw;
use crate::raft::ReplicaId;
use crate::story::StoryEntry;
use crate::story::director::Director;
use crate::story::director::state::Cluster;

/// Explains why no leader has committed the entry that `holder` has at this index.
pub(super) fn why_uncommitted(director: &Director, holder: ReplicaId, index: u64) -> Text {
    let cluster = &director.cluster;
    let entry = logs::entry(director, holder, index);
    let holders = cluster.replicas_where(&|id| logs::entry(director, id, index) == entry);
    let leader = latest_leader_among(cluster, &holders);

    if let Some(other_commit) = director.ledger.at(index).last() {
        // That commit settles the matter, unless a bug or a lost disk has let a holder become leader since.
        let leads_since = leader.is_some_and(|id| cluster.term(id) >= other_commit.leader_term);
        if !leads_since {
            return sentence!(other_entry_committed, index, term = other_commit.entry.term);
        }
    }
    let reason = match leader {
        Some(leader) => why_leader_waits(director, leader, index),
        None => sentence!(no_leader_holds).then(definition_of_committed()),
    };
    who_holds(director, &holders, index, entry).then(reason)
}

fn latest_leader_among(cluster: &Cluster, ids: &[ReplicaId]) -> Option<ReplicaId> {
    let leaders = ids.iter().copied().filter(|&id| cluster.leads(id));
    leaders.max_by_key(|&id| cluster.term(id))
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
        .any(|id| !holders.contains(&id) && logs::entry(director, id, index).is_some());
    match entry {
        Some(entry) if has_rivals => {
            sentence!(version_held_by, index, names, count, term = entry.term)
        }
        _ => sentence!(held_by, index, names, count),
    }
}

/// Explains why a leader does not commit the entry that it has at this index.
pub(super) fn why_leader_waits(director: &Director, leader: ReplicaId, index: u64) -> Text {
    let cluster = &director.cluster;
    let name = cluster.name(leader);
    // Only a bug stops a leader once an entry of its own term has enough copies.
    if let Some(own_index) = logs::first_of_own_term(director, leader, index)
        && cluster.copies(leader, own_index).is_enough()
    {
        return sentence!(harm_not_committed, name, index = own_index);
    }

    let mut reasons = Vec::new();
    reasons.extend(too_few_copies(cluster, leader, index));
    let obeys_rule_on_terms = !cluster.flaws(leader).has(Flaw::CommitsOlderTerm);
    if obeys_rule_on_terms {
        reasons.extend(from_older_term(director, leader, index));
        reasons.push(definition_of_committed());
    }
    Text::list(Join::Sentences, reasons)
}

fn too_few_copies(cluster: &Cluster, leader: ReplicaId, index: u64) -> Option<Text> {
    let copies = cluster.copies(leader, index);
    if copies.is_enough() {
        return None;
    }
    let name = cluster.name(leader);
    let count = copies.count;
    let majority = copies.majority;
    Some(copies.explained(sentence!(knows_copies, name, count, majority)))
}

fn from_older_term(director: &Director, leader: ReplicaId, index: u64) -> Option<Text> {
    let name = director.cluster.name(leader);
    let term = logs::term_at(director, leader, index)?;
    let is_older = term < director.cluster.term(leader);
    is_older.then(|| sentence!(older_term, name, index, term))
}

/// Returns “An entry counts as committed once a leader knows that a majority …”.
fn definition_of_committed() -> Text {
    sentence!(committed_means)
}
