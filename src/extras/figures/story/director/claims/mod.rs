//! Checks the author's claims against the cluster, by passing each kind of claim to the module that knows it.
//!
//! The result is a [`Finding`]: a yes or no, with a reason for the reader. `B C do not lead` is checked like this:
//!
//! | positive claim | reason | holds | holds with `not` |
//! |---|---|---|---|
//! | B leads | “B is a follower in term 2.” | no | yes |
//! | C leads | “C leads term 2.” | yes | no |
//!
//! So a claim and its opposite always have the same reason. The caller combines the findings.

mod members;
mod replicas;

use super::finding::Finding;
use super::subjects::subjects;
use super::{Director, answers, commits, rehearsal};
use crate::story::grammar::Claim;
use members::{check_change_refused, check_configuration, check_current_configuration};
use replicas::{check_leads, check_log, check_role, check_term, check_vote};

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
