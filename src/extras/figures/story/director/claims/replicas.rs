//! Checks a story's claims about one replica's role, term, log or vote.
//!
//! The result is a [`Finding`]: a yes or no, with a reason. The reason states the truth, whatever was claimed. If B is
//! a follower, `B leads` and `B is a follower` both get the reason “B is a follower in term 2.”

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::RoleKind;

use crate::story::director::Director;
use crate::story::director::finding::Finding;
use crate::story::director::state::Cluster;
use crate::story::grammar::Group;

pub(super) fn check_leads(cluster: &Cluster, id: ReplicaId) -> Finding {
    Finding::new(cluster.leads(id), explain_role(cluster, id))
}

/// Checks a replica's role, and also its term if the claim names one.
pub(super) fn check_role(
    cluster: &Cluster,
    id: ReplicaId,
    role: RoleKind,
    term: Option<u64>,
) -> Finding {
    let holds = cluster.role(id) == Some(role) && term.is_none_or(|term| term == cluster.term(id));
    Finding::new(holds, explain_role(cluster, id))
}

/// States a replica's role, with a candidate's votes, or with the later leader of which a leader is unaware.
fn explain_role(cluster: &Cluster, id: ReplicaId) -> Text {
    let fact = cluster.role_fact(id);
    if let Some(count) = cluster.vote_count(id) {
        return fact.then(count);
    }
    let later_leader = cluster
        .all()
        .find(|&other| cluster.leads(other) && cluster.term(other) > cluster.term(id));
    match later_leader {
        Some(rival) if cluster.leads(id) => fact.then(sentence!(
            leads_unaware,
            name = cluster.name(id),
            other = cluster.name(rival),
            term = cluster.term(rival)
        )),
        _ => fact,
    }
}

pub(super) fn check_term(cluster: &Cluster, id: ReplicaId, claimed: u64) -> Finding {
    let name = cluster.name(id);
    let term = cluster.term(id);
    Finding::new(term == claimed, sentence!(is_in_term, name, term))
}

/// Checks the terms of a replica's entries.
pub(super) fn check_log(director: &Director, id: ReplicaId, claimed: &[u64]) -> Finding {
    let name = director.cluster.name(id);
    let log = director.shown.log(id);
    let index = director.script.first_index;
    // The setting `first index:` crops the picture, and a claim lists only the visible entries.
    let cropped = index - 1;
    let terms: Vec<u64> = log.iter().skip(cropped).map(|entry| entry.term).collect();
    let reason = if log.is_empty() {
        sentence!(log_empty, name)
    } else if terms.is_empty() {
        sentence!(lacks_entry, name, index)
    } else {
        let numbers: Vec<String> = terms.iter().map(u64::to_string).collect();
        sentence!(log_terms, name, terms = numbers.join(" "))
    };
    Finding::new(terms == claimed, reason)
}

/// Checks that a replica has voted, for this candidate or for any. The default term is the voter's own.
pub(super) fn check_vote(
    director: &Director,
    voter: ReplicaId,
    candidate: Option<ReplicaId>,
    term: Option<u64>,
) -> Finding {
    let cluster = &director.cluster;
    let name = cluster.name(voter);
    let term = term.unwrap_or(cluster.term(voter));
    let chosen: Group = director.ballots.votes_by(voter, term).collect();
    let mut reason = if chosen.is_empty() {
        sentence!(has_not_voted, name, term)
    } else {
        sentence!(has_voted, name, term, names = cluster.names(&chosen))
    };
    // The reader has not seen a vote that was cast before the story begins.
    if director.ballots.is_from_history(voter, term) {
        reason = reason.then(sentence!(vote_is_set_up));
    }
    // A replica is behind a term in which it has voted only if it has lost its disk.
    if let Some(term) = director.ballots.last_term(voter)
        && term > cluster.term(voter)
    {
        reason = reason.then(sentence!(term_was_lost, name, term));
    }
    let holds = match candidate {
        Some(id) => chosen.contains(&id),
        None => !chosen.is_empty(),
    };
    Finding::new(holds, reason)
}
