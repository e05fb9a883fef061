//! Checks the author's claims against the cluster.

use raftarium_sentence::{Join, Text, ToText, sentence};

use super::state::command_label;
use super::{Director, clients, membership};
use crate::kv::Operation;
use crate::raft::{CommitDecision, Replica, ReplicaId};
use crate::sim::view::RoleKind;
use crate::story::Seat;
use crate::story::grammar::{Claim, ConfigurationTest};

/// Returns whether a claim holds, and the fact that decides it.
pub(super) fn check(director: &Director, claim: &Claim) -> (bool, Text) {
    // A crashed replica still has a log and a term. No claim is true just because all replicas have crashed.
    let is_about_all = matches!(claim, Claim::Log(..) | Claim::Term(..))
        || director.cluster.named_or_running(&[]).is_empty();
    let members = director
        .cluster
        .configuration(membership::best_informed(director));
    let each = |named: &[ReplicaId], check: &dyn Fn(ReplicaId) -> (bool, Text)| {
        let mut replicas = director.cluster.named_or(named, &|id| {
            is_about_all || director.cluster.running(id).is_ok()
        });
        if named.is_empty() && replicas.iter().any(|&id| members.contains(id)) {
            replicas.retain(|&id| members.contains(id) || director.cluster.leads(id));
        }
        let mut facts = Vec::new();
        for (holds, fact) in replicas.into_iter().map(check) {
            if !holds {
                return (false, fact);
            }
            facts.push(fact);
        }
        (true, Text::list(Join::Sentences, facts))
    };
    match claim {
        Claim::Role {
            replicas,
            role,
            term,
        } => each(replicas, &|id| {
            if *role == RoleKind::Leader && director.cluster.term(id) == 0 {
                return (
                    false,
                    sentence!(not_elected, name = director.cluster.name(id)),
                );
            }
            (
                director.cluster.role(id) == Some(*role)
                    && term.is_none_or(|term| term == director.cluster.term(id)),
                explained_role(director, id),
            )
        }),
        Claim::NotLeading(replicas) => each(replicas, &|id| {
            (!director.cluster.leads(id), explained_role(director, id))
        }),
        Claim::Term(replicas, claimed) => each(replicas, &|id| {
            let term = director.cluster.term(id);
            (
                term == *claimed,
                sentence!(is_in_term, name = director.cluster.name(id), term),
            )
        }),
        Claim::Log(replicas, terms) => each(replicas, &|id| check_log(director, id, terms)),
        Claim::Stores(replicas, key, value) => {
            each(replicas, &|id| check_store(director, id, key, value))
        }
        Claim::EntryCommitted {
            index,
            at: Some(replicas),
            holds,
        } => each(replicas, &|id| {
            check_commit_at(director, id, *index, *holds)
        }),
        Claim::EntryCommitted {
            index,
            at: None,
            holds,
        } => (
            (*index <= last_committed(director)) == *holds,
            commit_fact(director, *index),
        ),
        Claim::PutCommitted { operation, holds } => check_put(director, operation, *holds),
        Claim::ReadReturns(_) | Claim::ReadWaits | Claim::ReadRefused => {
            clients::check_read(director, claim)
        }
        Claim::Voted {
            voters,
            candidate,
            term,
            holds,
        } => each(voters, &|id| {
            let name = director.cluster.name(id);
            let term = term.unwrap_or(director.cluster.term(id));
            let chosen: Vec<_> = director.ballots.votes_by(id, term).collect();
            if chosen.is_empty() {
                return (!holds, sentence!(has_not_voted, name, term));
            }
            (
                candidate.is_none_or(|id| chosen.contains(&id)) == *holds,
                sentence!(
                    has_voted,
                    name,
                    term,
                    names = director.cluster.names(&chosen)
                ),
            )
        }),
        Claim::Configuration { at, test, holds } => each(
            at.as_deref()
                .unwrap_or(&[membership::best_informed(director)]),
            &|id| {
                (
                    passes(director, id, test, *holds),
                    director.cluster.configuration_fact(id),
                )
            },
        ),
        Claim::ChangeRefused(change) => match membership::target_of(director, change) {
            Ok(_) => (
                false,
                sentence!(change_possible, name = director.cluster.name(change.leader)),
            ),
            Err(reason) => (true, reason),
        },
    }
}

fn explained_role(director: &Director, id: ReplicaId) -> Text {
    let term = director.cluster.term(membership::best_informed(director));
    let is_deposed = director.cluster.leads(id) && director.cluster.term(id) < term;
    let reason = director
        .cluster
        .vote_count(id)
        .or_else(|| is_deposed.then(|| sentence!(leads_unaware, term)));
    reason
        .into_iter()
        .fold(director.cluster.role_fact(id), Text::then)
}

fn passes(director: &Director, at: ReplicaId, test: &ConfigurationTest, holds: bool) -> bool {
    let configuration = director.cluster.configuration(at);
    director.cluster.all().all(|id| {
        let is_in = |group: &[ReplicaId]| group.is_empty() || group.contains(&id);
        match test {
            ConfigurationTest::Members(group) => is_in(group) == configuration.contains(id),
            ConfigurationTest::Voters(group) => is_in(group) == configuration.votes(id),
            ConfigurationTest::Seats(group, seat) => {
                !is_in(group) || (Seat::of(id, &configuration) == *seat) == holds
            }
            ConfigurationTest::Joint => configuration.is_joint() == holds,
        }
    })
}

fn last_committed(director: &Director) -> u64 {
    director
        .cluster
        .world
        .newest_committed()
        .map_or(0, |(position, _)| position.index.0)
}

fn commit_fact(director: &Director, index: u64) -> Text {
    let last = last_committed(director);
    let fact = if last == 0 {
        sentence!(nothing_committed)
    } else {
        sentence!(committed_through, index = last)
    };
    if index <= last {
        return fact.then(sentence!(committed_means));
    }
    let place = usize::try_from(index - 1).expect("numbers are limited");
    let mut replicas = [membership::best_informed(director)]
        .into_iter()
        .chain(director.cluster.all());
    fact.then(
        match replicas.find(|&id| place < director.shown.log(id).len()) {
            Some(holder) => why_uncommitted(director, holder, place),
            None => sentence!(in_no_log, index),
        },
    )
}

/// Explains why the entry at a place of a replica's log is not committed.
fn why_uncommitted(director: &Director, holder: ReplicaId, place: usize) -> Text {
    let entry = &director.shown.log(holder)[place];
    let index = place as u64 + 1;
    let holders = director
        .cluster
        .replicas_where(&|id| director.shown.log(id).get(place) == Some(entry));
    let held = sentence!(
        held_by,
        index,
        names = director.cluster.names(&holders),
        count = holders.len()
    );
    let Some(leader) = holders
        .into_iter()
        .filter(|&id| director.cluster.leads(id))
        .max_by_key(|&id| director.cluster.term(id))
    else {
        return held.then(sentence!(committed_means));
    };
    let name = director.cluster.name(leader);
    let tally = director.cluster.copies(leader, index);
    let count = tally.count;
    let majority = tally.majority;
    held.then(
        match director
            .cluster
            .world
            .running_replica(leader)
            .and_then(Replica::commit_decision)
        {
            Some(CommitDecision::OlderTerm { index, term, .. }) if tally.is_enough() => {
                sentence!(older_term, name, index, term)
            }
            _ => tally
                .explained(sentence!(knows_copies, name, count, majority))
                .then(sentence!(committed_means)),
        },
    )
}

fn check_commit_at(director: &Director, id: ReplicaId, index: u64, holds: bool) -> (bool, Text) {
    if let Err(fact) = director.cluster.running(id) {
        return (false, fact);
    }
    (
        (index <= director.cluster.commit_index(id)) == holds,
        with_lag(
            director,
            id,
            index,
            sentence!(
                commit_index,
                name = director.cluster.name(id),
                index = director.cluster.commit_index(id)
            ),
        ),
    )
}

/// Adds to a fact that a replica does not know of the commit of an entry, if so.
fn with_lag(director: &Director, id: ReplicaId, index: u64, fact: Text) -> Text {
    if director.cluster.commit_index(id) < index && index <= last_committed(director) {
        fact.then(sentence!(
            commit_unknown,
            name = director.cluster.name(id),
            index
        ))
    } else {
        fact
    }
}

fn check_put(director: &Director, operation: &Operation, holds: bool) -> (bool, Text) {
    let command = command_label(operation).to_text();
    if director.cluster.world.applied().any(|entry| {
        entry
            .command
            .is_some_and(|command| command.operation == *operation)
    }) {
        return (
            holds,
            sentence!(put_committed, command).then(sentence!(committed_means)),
        );
    }
    let reason = [membership::best_informed(director)]
        .into_iter()
        .chain(director.cluster.all())
        .find_map(|id| {
            let place = director
                .shown
                .log(id)
                .iter()
                .position(|entry| entry.command == command)?;
            Some(why_uncommitted(director, id, place))
        });
    (
        !holds,
        reason
            .into_iter()
            .fold(sentence!(put_not_committed, command), Text::then),
    )
}

fn check_log(director: &Director, id: ReplicaId, claimed: &[u64]) -> (bool, Text) {
    let entries = director
        .shown
        .log(id)
        .iter()
        .skip(director.script.first_index - 1);
    let terms: Vec<u64> = entries.map(|entry| entry.term).collect();
    let name = director.cluster.name(id);
    let texts = terms.iter().map(u64::to_string).collect::<Vec<_>>();
    (
        terms == claimed,
        if terms.is_empty() {
            sentence!(log_empty, name)
        } else {
            sentence!(log_terms, name, terms = texts.join(" "))
        },
    )
}

fn check_store(director: &Director, id: ReplicaId, key: &str, claimed: &str) -> (bool, Text) {
    if let Err(fact) = director.cluster.running(id) {
        return (false, fact);
    }
    let name = director.cluster.name(id);
    let index = director.cluster.commit_index(id);
    let pairs = director
        .cluster
        .world
        .store(id, usize::MAX)
        .unwrap_or_default();
    let (holds, fact) = match pairs.iter().find(|pair| pair.key == key) {
        Some(pair) => (
            pair.value == claimed,
            sentence!(stores, name, key, value = pair.value, index),
        ),
        None => (false, sentence!(stores_nothing, name, key, index)),
    };
    (
        holds,
        with_lag(director, id, last_committed(director), fact),
    )
}
