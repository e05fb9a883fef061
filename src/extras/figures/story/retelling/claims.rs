//! Puts a question's claim into words that can be translated.
//!
//! Stories are written in English, so an English reader of `? B leads term 2` sees those very words. Other readers get
//! the translation of a phrase that is built here from two parts: “B: leader”, within “…, in term 2”.
//!
//! `sentence!(key, …)` fills in a sentence of `src/text/en/narration.json`.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::view::RoleKind;

use super::names::selected;
use super::parts_of_change;
use crate::story::Seat;
use crate::story::director::command_label;
use crate::story::grammar::{Claim, ConfigurationTest, Selection};
use crate::story::script::Script;
use crate::tables::labels::entries;

/// Returns the phrase for a claim. `holds` is false in a claim with `not`.
pub(in crate::story) fn claim(script: &Script, claim: &Claim) -> Text {
    let names = |replicas: &Selection| selected(script, replicas);
    match claim {
        // Elections.
        Claim::Role {
            replicas,
            role,
            term,
        } => in_term(
            sentence!(claim_is, names = names(replicas), role = role_name(*role)),
            *term,
        ),
        Claim::NotLeading(replicas) => sentence!(
            claim_is_not,
            names = names(replicas),
            role = sentence!(label_leader)
        ),
        Claim::NobodyLeads => sentence!(claim_no_leader),
        Claim::Term(replicas, term) => sentence!(claim_term, names = names(replicas), term),
        Claim::Voted {
            voters,
            candidate,
            term,
            holds,
        } => in_term(vote(script, &names(voters), *candidate, *holds), *term),
        Claim::CanWin { candidate, holds } => can_win(script.name(*candidate), *holds),

        // Logs, stores and reads.
        Claim::Log(replicas, terms) => log(&names(replicas), terms),
        Claim::Stores(replicas, key, value) => {
            sentence!(claim_stores, names = names(replicas), key, value)
        }
        Claim::EntryCommitted { index, at, holds } => {
            let entry = entries(*index, *index);
            as_seen_by(script, at.as_ref(), committed(&entry, *holds))
        }
        Claim::PutCommitted { operation, holds } => {
            committed(&Text::Plain(command_label(operation)), *holds)
        }
        Claim::ReadReturns(Some(value)) => sentence!(claim_read_returns, value),
        Claim::ReadReturns(None) => sentence!(claim_read_empty),
        Claim::ReadWaits => sentence!(claim_read_waits),
        Claim::ReadRefused => sentence!(claim_read_refused),

        // Members.
        Claim::Configuration { at, test, holds } => {
            as_seen_by(script, at.as_ref(), configuration(script, test, *holds))
        }
        Claim::ChangeRefused(change) => {
            let parts = Text::list(Join::And, parts_of_change(script, change));
            sentence!(claim_no_change, name = script.name(change.leader), parts)
        }
    }
}

fn role_name(role: RoleKind) -> Text {
    match role {
        RoleKind::Leader => sentence!(label_leader),
        RoleKind::Follower => sentence!(label_follower),
        RoleKind::Candidate => sentence!(label_candidate),
        RoleKind::PreCandidate => sentence!(label_pre_candidate),
    }
}

fn vote(script: &Script, names: &Text, candidate: Option<ReplicaId>, holds: bool) -> Text {
    match (candidate.map(|id| script.name(id)), holds) {
        (Some(other), true) => sentence!(claim_voted_for, names, other),
        (Some(other), false) => sentence!(claim_not_voted_for, names, other),
        (None, true) => sentence!(claim_voted, names),
        (None, false) => sentence!(claim_not_voted, names),
    }
}

fn can_win(name: &str, holds: bool) -> Text {
    if holds {
        sentence!(claim_can_win, name)
    } else {
        sentence!(claim_cannot_win, name)
    }
}

fn log(names: &Text, terms: &[u64]) -> Text {
    if terms.is_empty() {
        return sentence!(claim_empty_log, names);
    }
    let terms: Vec<String> = terms.iter().map(u64::to_string).collect();
    sentence!(claim_log, names, terms = terms.join(" "))
}

fn committed(entry: &Text, holds: bool) -> Text {
    if holds {
        sentence!(claim_committed, entry)
    } else {
        sentence!(claim_not_committed, entry)
    }
}

fn configuration(script: &Script, test: &ConfigurationTest, holds: bool) -> Text {
    let names = |replicas: &Selection| selected(script, replicas);
    let has_role = |replicas: &Selection, role: Text| {
        if holds {
            sentence!(claim_is, names = names(replicas), role)
        } else {
            sentence!(claim_is_not, names = names(replicas), role)
        }
    };
    match test {
        ConfigurationTest::Members(group) => sentence!(claim_members, names = names(group)),
        ConfigurationTest::Voters(group) => sentence!(claim_voters, names = names(group)),
        ConfigurationTest::Seats(group, Seat::Learner) => has_role(group, sentence!(label_learner)),
        ConfigurationTest::Seats(group, _) => has_role(group, sentence!(claim_voter)),
        ConfigurationTest::Contains(group) => has_role(group, sentence!(claim_member)),
        ConfigurationTest::Joint if holds => sentence!(claim_joint),
        ConfigurationTest::Joint => sentence!(claim_not_joint),
    }
}

/// Adds the line's `in term 2`, if it has that.
fn in_term(claim: Text, term: Option<u64>) -> Text {
    match term {
        Some(term) => sentence!(claim_in_term, claim, term),
        None => claim,
    }
}

/// Adds the line's `at B`, if it has that.
fn as_seen_by(script: &Script, at: Option<&Selection>, claim: Text) -> Text {
    match at {
        Some(replicas) => sentence!(claim_at, claim, names = selected(script, replicas)),
        None => claim,
    }
}
