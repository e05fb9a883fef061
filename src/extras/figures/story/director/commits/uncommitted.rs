//! Explains to the reader why an entry is not committed. A holder is a replica that has the entry in its log.
//!
//! | case | explanation |
//! |---|---|
//! | another entry has taken its index | “A different entry 2, from term 3, is committed.” |
//! | no holder leads | “No leader has counted a majority for it …” |
//! | it is from an older term (paper §5.4.2) | “A does not commit entry 2 by counting its copies, …” |
//! | too few followers have confirmed it | “A knows of only 2 of the 3 copies that it needs.” |
//!
//! The first case that applies is the only reason given.

use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_sentence::{Text, sentence};

use super::logs;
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
    let copies = who_holds(director, &holders, index, entry);
    let Some(leader) = leader else {
        return copies.then(sentence!(no_leader_holds));
    };
    let reason = why_leader_waits(director, leader, index);
    // The picture shows the copies. They need words only if the leader's count decides, and differs from the picture.
    if forbidding_term(director, leader, index).is_none()
        && cluster.copies(leader, index).count != holders.len()
    {
        copies.then(reason)
    } else {
        reason
    }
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
    let own_index = logs::first_of_own_term(director, leader, index);
    // Only a bug stops a leader once an entry of its own term has enough copies.
    if let Some(index) = own_index
        && cluster.copies(leader, index).is_enough()
    {
        return sentence!(harm_not_committed, name, index);
    }
    // A count of this entry's copies would suggest that one more commits it, which is the mistake of Figure 8.
    if let Some(term) = forbidding_term(director, leader, index) {
        let reason = sentence!(older_term, name, index, term);
        return match own_index {
            Some(index) => reason.then(why_own_entry_waits(director, leader, index)),
            None => reason,
        };
    }
    let copies = cluster.copies(leader, index);
    if copies.is_enough() {
        return sentence!(commit_index, name, index = cluster.commit_index(leader));
    }
    let count = copies.count;
    let majority = copies.majority;
    copies.explained(sentence!(knows_copies, name, count, majority))
}

/// Names the entry of a leader's own term that would commit the older ones.
fn why_own_entry_waits(director: &Director, leader: ReplicaId, index: u64) -> Text {
    let cluster = &director.cluster;
    let name = cluster.name(leader);
    let is_holder = |id| logs::entry(director, id, index) == logs::entry(director, leader, index);
    if cluster.tally(leader, &is_holder).is_enough() {
        sentence!(own_entry_unconfirmed, name, index)
    } else {
        sentence!(awaits_own_entry, name, index)
    }
}

/// Returns the term of a leader's entry, if the leader may not commit an entry of that term by counting its copies.
fn forbidding_term(director: &Director, leader: ReplicaId, index: u64) -> Option<u64> {
    let cluster = &director.cluster;
    let term = logs::term_at(director, leader, index)?;
    let obeys_rule = !cluster.flaws(leader).has(Flaw::CommitsOlderTerm);
    (obeys_rule && term < cluster.term(leader)).then_some(term)
}
