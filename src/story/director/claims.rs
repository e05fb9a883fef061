//! Checks the author's claims against the cluster.

use raftarium_sentence::{Join, Text, ToText, sentence};

use super::Director;
use super::clients::label;
use crate::kv::Operation;
use crate::raft::{CommitDecision, Replica, ReplicaId};
use crate::sim::view::RoleKind;
use crate::story::Seat;
use crate::story::grammar::{Claim, ConfigurationTest};

impl Director<'_> {
    /// Returns whether a claim holds, and the fact that decides it.
    pub(super) fn check(&self, claim: &Claim) -> (bool, Text) {
        // A crashed replica still has a log and a term. No claim is true just because all replicas have crashed.
        let is_about_all =
            matches!(claim, Claim::Log(..) | Claim::Term(..)) || self.or_running(&[]).is_empty();
        let members = self.configuration(self.best_informed());
        let each = |named: &[ReplicaId], check: &dyn Fn(ReplicaId) -> (bool, Text)| {
            let mut replicas = self.or_those(named, &|id| is_about_all || self.running(id).is_ok());
            if named.is_empty() && replicas.iter().any(|&id| members.contains(id)) {
                replicas.retain(|&id| members.contains(id) || self.leads(id));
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
                if *role == RoleKind::Leader && self.term(id) == 0 {
                    return (false, sentence!(not_elected, name = self.name(id)));
                }
                (
                    self.role(id) == Some(*role) && term.is_none_or(|term| term == self.term(id)),
                    self.explained_role(id),
                )
            }),
            Claim::NotLeading(replicas) => {
                each(replicas, &|id| (!self.leads(id), self.explained_role(id)))
            }
            Claim::Term(replicas, claimed) => each(replicas, &|id| {
                let term = self.term(id);
                (
                    term == *claimed,
                    sentence!(is_in_term, name = self.name(id), term),
                )
            }),
            Claim::Log(replicas, terms) => each(replicas, &|id| self.check_log(id, terms)),
            Claim::Stores(replicas, key, value) => {
                each(replicas, &|id| self.check_store(id, key, value))
            }
            Claim::EntryCommitted {
                index,
                at: Some(replicas),
                holds,
            } => each(replicas, &|id| self.check_commit_at(id, *index, *holds)),
            Claim::EntryCommitted {
                index,
                at: None,
                holds,
            } => (
                (*index <= self.last_committed()) == *holds,
                self.commit_fact(*index),
            ),
            Claim::PutCommitted { operation, holds } => self.check_put(operation, *holds),
            Claim::ReadReturns(_) | Claim::ReadWaits | Claim::ReadRefused => self.check_read(claim),
            Claim::Voted {
                voters,
                candidate,
                term,
                holds,
            } => each(voters, &|id| {
                let (name, term) = (self.name(id), term.unwrap_or(self.term(id)));
                let chosen: Vec<_> = self.votes_by(id, term).collect();
                if chosen.is_empty() {
                    return (!holds, sentence!(has_not_voted, name, term));
                }
                (
                    candidate.is_none_or(|id| chosen.contains(&id)) == *holds,
                    sentence!(has_voted, name, term, names = self.names(&chosen)),
                )
            }),
            Claim::Configuration { at, test, holds } => {
                each(at.as_deref().unwrap_or(&[self.best_informed()]), &|id| {
                    (self.passes(id, test, *holds), self.configuration_fact(id))
                })
            }
            Claim::ChangeRefused(change) => match self.target_of(change) {
                Ok(_) => (
                    false,
                    sentence!(change_possible, name = self.name(change.leader)),
                ),
                Err(reason) => (true, reason),
            },
        }
    }

    /// Returns a sentence with a replica's role and term.
    pub(super) fn role_fact(&self, id: ReplicaId) -> Text {
        let (name, term) = (self.name(id), self.term(id));
        match self.role(id) {
            None => sentence!(has_crashed, name),
            Some(RoleKind::Leader) => sentence!(is_leader, name, term),
            Some(RoleKind::Follower) => sentence!(is_follower, name, term),
            Some(RoleKind::PreCandidate) => sentence!(is_pre_candidate, name, term),
            Some(RoleKind::Candidate) => sentence!(is_candidate, name, term),
        }
    }

    fn explained_role(&self, id: ReplicaId) -> Text {
        let term = self.term(self.best_informed());
        let is_deposed = self.leads(id) && self.term(id) < term;
        let reason = self
            .vote_count(id)
            .or_else(|| is_deposed.then(|| sentence!(leads_unaware, term)));
        reason.into_iter().fold(self.role_fact(id), Text::then)
    }

    fn passes(&self, at: ReplicaId, test: &ConfigurationTest, holds: bool) -> bool {
        let configuration = self.configuration(at);
        self.all().all(|id| {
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

    fn last_committed(&self) -> u64 {
        self.world
            .newest_committed()
            .map_or(0, |(position, _)| position.index.0)
    }

    fn commit_fact(&self, index: u64) -> Text {
        let last = self.last_committed();
        let fact = if last == 0 {
            sentence!(nothing_committed)
        } else {
            sentence!(committed_through, index = last)
        };
        if index <= last {
            return fact.then(sentence!(committed_means));
        }
        let place = usize::try_from(index - 1).expect("numbers are limited");
        let mut replicas = [self.best_informed()].into_iter().chain(self.all());
        fact.then(
            match replicas.find(|&id| place < self.picture.log(id).len()) {
                Some(holder) => self.why_uncommitted(holder, place),
                None => sentence!(in_no_log, index),
            },
        )
    }

    /// Explains why the entry at a place of a replica's log is not committed.
    fn why_uncommitted(&self, holder: ReplicaId, place: usize) -> Text {
        let (entry, index) = (&self.picture.log(holder)[place], place as u64 + 1);
        let holders = self.or_those(&[], &|id| self.picture.log(id).get(place) == Some(entry));
        let held = sentence!(
            held_by,
            index,
            names = self.names(&holders),
            count = holders.len()
        );
        let Some(leader) = holders
            .into_iter()
            .filter(|&id| self.leads(id))
            .max_by_key(|&id| self.term(id))
        else {
            return held.then(sentence!(committed_means));
        };
        let (name, tally) = (self.name(leader), self.copies(leader, index));
        let (count, majority) = (tally.count, tally.majority);
        held.then(
            match self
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

    fn check_commit_at(&self, id: ReplicaId, index: u64, holds: bool) -> (bool, Text) {
        if let Err(fact) = self.running(id) {
            return (false, fact);
        }
        (
            (index <= self.commit_index(id)) == holds,
            self.with_lag(
                id,
                index,
                sentence!(
                    commit_index,
                    name = self.name(id),
                    index = self.commit_index(id)
                ),
            ),
        )
    }

    /// Adds to a fact that a replica does not know of the commit of an entry, if so.
    fn with_lag(&self, id: ReplicaId, index: u64, fact: Text) -> Text {
        if self.commit_index(id) < index && index <= self.last_committed() {
            fact.then(sentence!(commit_unknown, name = self.name(id), index))
        } else {
            fact
        }
    }

    fn check_put(&self, operation: &Operation, holds: bool) -> (bool, Text) {
        let command = label(operation).to_text();
        if self.world.applied().any(|entry| {
            entry
                .command
                .is_some_and(|command| command.operation == *operation)
        }) {
            return (
                holds,
                sentence!(put_committed, command).then(sentence!(committed_means)),
            );
        }
        let reason = [self.best_informed()]
            .into_iter()
            .chain(self.all())
            .find_map(|id| {
                let place = self
                    .picture
                    .log(id)
                    .iter()
                    .position(|entry| entry.command == command)?;
                Some(self.why_uncommitted(id, place))
            });
        (
            !holds,
            reason
                .into_iter()
                .fold(sentence!(put_not_committed, command), Text::then),
        )
    }

    fn check_log(&self, id: ReplicaId, claimed: &[u64]) -> (bool, Text) {
        let entries = self
            .picture
            .log(id)
            .iter()
            .skip(self.script.first_index - 1);
        let terms: Vec<u64> = entries.map(|entry| entry.term).collect();
        let (name, texts) = (
            self.name(id),
            terms.iter().map(u64::to_string).collect::<Vec<_>>(),
        );
        (
            terms == claimed,
            if terms.is_empty() {
                sentence!(log_empty, name)
            } else {
                sentence!(log_terms, name, terms = texts.join(" "))
            },
        )
    }

    fn check_store(&self, id: ReplicaId, key: &str, claimed: &str) -> (bool, Text) {
        if let Err(fact) = self.running(id) {
            return (false, fact);
        }
        let (name, index) = (self.name(id), self.commit_index(id));
        let pairs = self.world.store(id, usize::MAX).unwrap_or_default();
        let (holds, fact) = match pairs.iter().find(|pair| pair.key == key) {
            Some(pair) => (
                pair.value == claimed,
                sentence!(stores, name, key, value = pair.value, index),
            ),
            None => (false, sentence!(stores_nothing, name, key, index)),
        };
        (holds, self.with_lag(id, self.last_committed(), fact))
    }
}
