//! Checks the author's claims against the cluster. `commits` has those about commits and stores.
//!
//! Each check finds out a positive fact, such as “B leads”. A claim with `not` inverts the result and keeps the reason,
//! so the two cannot disagree. Readers see the reasons, which therefore give no advice.
//!
//! A `Finding` is a yes or no with its reason. `B C do not lead` has one for B and one for C. Each is inverted by
//! itself, and the caller combines them.

use raftarium_sentence::{Text, sentence};

use super::finding::Finding;
use super::state::Cluster;
use super::subjects::{best_informed, current_lead, subjects};
use super::{Director, Named, answers, commits, membership, rehearsal};
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::Seat;
use crate::story::grammar::{Change, Claim, ConfigurationTest, Group};

/// Returns a finding for each replica that the claim is about, or a single one.
pub(super) fn check(director: &Director, claim: &Claim) -> Vec<Finding> {
    let findings = check_positive(director, claim);
    if has_not(claim) || matches!(claim, Claim::NobodyLeads) {
        findings.into_iter().map(Finding::inverted).collect()
    } else {
        findings
    }
}

/// True if the claim has the word `not`.
pub(super) fn has_not(claim: &Claim) -> bool {
    matches!(
        claim,
        Claim::NotLeading(_)
            | Claim::EntryCommitted { holds: false, .. }
            | Claim::PutCommitted { holds: false, .. }
            | Claim::CanWin { holds: false, .. }
            | Claim::Voted { holds: false, .. }
            | Claim::Configuration { holds: false, .. }
    )
}

/// Checks a claim as if it had no `not` or `nobody`.
fn check_positive(director: &Director, claim: &Claim) -> Vec<Finding> {
    let cluster = &director.cluster;
    let ids = subjects(director, claim).into_iter();
    match claim {
        // Claims about each of some replicas.
        Claim::Role { role, term, .. } => ids
            .map(|id| check_role(cluster, id, *role, *term))
            .collect(),
        Claim::NotLeading(_) | Claim::NobodyLeads => {
            ids.map(|id| check_leads(cluster, id)).collect()
        }
        Claim::Term(_, term) => ids.map(|id| check_term(cluster, id, *term)).collect(),
        Claim::Log(_, terms) => ids.map(|id| check_log(director, id, terms)).collect(),
        Claim::Stores(_, key, value) => ids
            .map(|id| commits::check_store(director, id, key, value))
            .collect(),
        Claim::Voted {
            candidate, term, ..
        } => ids
            .map(|id| check_vote(director, id, *candidate, *term))
            .collect(),
        Claim::EntryCommitted {
            index, at: Some(_), ..
        } => ids
            .map(|id| commits::check_entry_at(director, id, *index))
            .collect(),
        Claim::Configuration {
            test, at: Some(_), ..
        } => ids
            .flat_map(|id| check_configuration(cluster, id, test))
            .collect(),

        // Claims about the cluster as a whole.
        Claim::EntryCommitted { index, .. } => vec![commits::check_entry(director, *index)],
        Claim::Configuration { test, .. } => check_current_configuration(director, test),
        Claim::PutCommitted { operation, .. } => vec![commits::check_put(director, operation)],
        Claim::ReadReturns(_) | Claim::ReadWaits | Claim::ReadRefused => {
            vec![answers::check_read(director, claim)]
        }
        Claim::CanWin { candidate, .. } => vec![rehearsal::check_can_win(director, *candidate)],
        Claim::ChangeRefused(change) => vec![check_change_refused(cluster, change)],
    }
}

/// Checks a claim such as `A cannot add D`.
fn check_change_refused(cluster: &Cluster, change: &Change) -> Finding {
    match membership::target_of(cluster, change) {
        Ok(_) => Finding::no(sentence!(
            change_possible,
            name = cluster.name(change.leader)
        )),
        Err(reason) => Finding::yes(reason),
    }
}

fn check_leads(cluster: &Cluster, id: ReplicaId) -> Finding {
    Finding::new(cluster.leads(id), explain_role(cluster, id))
}

fn check_role(cluster: &Cluster, id: ReplicaId, role: RoleKind, term: Option<u64>) -> Finding {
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

fn check_term(cluster: &Cluster, id: ReplicaId, claimed: u64) -> Finding {
    let name = cluster.name(id);
    let term = cluster.term(id);
    Finding::new(term == claimed, sentence!(is_in_term, name, term))
}

fn check_log(director: &Director, id: ReplicaId, claimed: &[u64]) -> Finding {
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
fn check_vote(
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
    if director.ballots.is_set_up(voter, term) {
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

/// Checks the configuration of the [best-informed](best_informed) replica, and says why that one counts: it is the
/// latest leader, or else has the most up-to-date log.
fn check_current_configuration(director: &Director, test: &ConfigurationTest) -> Vec<Finding> {
    let cluster = &director.cluster;
    let id = best_informed(director);
    let authority = match current_lead(director, id) {
        Some(_) => cluster.role_fact(id),
        None => sentence!(has_newest_log, name = cluster.name(id)),
    };
    check_configuration(cluster, id, test)
        .into_iter()
        .map(|finding| Finding::new(finding.holds, authority.clone().then(finding.reason)))
        .collect()
}

/// Checks one replica's configuration. A claim about the seats of several replicas has a finding for each.
fn check_configuration(cluster: &Cluster, at: ReplicaId, test: &ConfigurationTest) -> Vec<Finding> {
    let configuration = cluster.configuration(at);
    let results = match test {
        ConfigurationTest::Members(group) => {
            vec![is_exactly(cluster, group, |id| configuration.contains(id))]
        }
        ConfigurationTest::Voters(group) => {
            vec![is_exactly(cluster, group, |id| configuration.votes(id))]
        }
        ConfigurationTest::Contains(group) => {
            test_each(cluster, group, |id| configuration.contains(id))
        }
        ConfigurationTest::Seats(group, seat) => {
            test_each(cluster, group, |id| Seat::of(id, &configuration) == *seat)
        }
        ConfigurationTest::Joint => vec![configuration.is_joint()],
    };
    results
        .into_iter()
        .map(|holds| Finding::new(holds, cluster.configuration_fact(at)))
        .collect()
}

/// True if the replicas of the group pass the test, and no others do.
fn is_exactly(cluster: &Cluster, group: &[ReplicaId], test: impl Fn(ReplicaId) -> bool) -> bool {
    let ids = cluster.named_or_all(Named::of(group));
    cluster.all().all(|id| ids.contains(&id) == test(id))
}

fn test_each(
    cluster: &Cluster,
    group: &[ReplicaId],
    test: impl Fn(ReplicaId) -> bool,
) -> Vec<bool> {
    let ids = cluster.named_or_all(Named::of(group));
    ids.into_iter().map(test).collect()
}
