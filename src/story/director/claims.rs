//! Checks the author's claims against the cluster.

use raftarium_sentence::{Text, sentence};

use super::clients::label;
use super::{Director, Outcome};
use crate::kv::Answer;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::grammar::Claim;

impl Director<'_> {
    /// Checks a claim. The error is the fact that contradicts it.
    pub(super) fn check(&self, claim: &Claim) -> Outcome {
        // A crashed replica still has a log and a term. No claim is true just because all replicas have crashed.
        let is_about_all =
            matches!(claim, Claim::Log(..) | Claim::Term(..)) || self.or_running(&[]).is_empty();
        let each = |replicas: &[ReplicaId], check: &dyn Fn(ReplicaId) -> Outcome| {
            let replicas = self.or_those(replicas, &|id| is_about_all || self.running(id).is_ok());
            replicas.into_iter().try_for_each(check)
        };
        match claim {
            Claim::Role {
                replicas,
                role,
                term,
            } => each(replicas, &|id| {
                let holds =
                    self.role(id) == Some(*role) && term.is_none_or(|term| term == self.term(id));
                let is_unelected = *role == RoleKind::Leader && self.term(id) == 0;
                require(
                    holds,
                    if is_unelected {
                        sentence!(not_elected, name = self.name(id))
                    } else {
                        self.role_fact(id)
                    },
                )
            }),
            Claim::NotLeading(replicas) => {
                each(replicas, &|id| require(!self.leads(id), self.role_fact(id)))
            }
            Claim::Term(replicas, term) => each(replicas, &|id| {
                require(
                    self.term(id) == *term,
                    sentence!(is_in_term, name = self.name(id), term = self.term(id)),
                )
            }),
            Claim::Log(replicas, terms) => each(replicas, &|id| self.check_log(id, terms)),
            Claim::Stores(replicas, key, value) => {
                each(replicas, &|id| self.check_store(id, key, value))
            }
            &Claim::EntryCommitted {
                index,
                at: Some(ref replicas),
                holds,
            } => each(replicas, &|id| {
                let commit = self.running(id)?.commit_index().0;
                require(
                    (index <= commit) == holds,
                    sentence!(commit_index, name = self.name(id), index = commit),
                )
            }),
            &Claim::EntryCommitted {
                index,
                at: None,
                holds,
            } => {
                let last = self
                    .world
                    .newest_committed()
                    .map_or(0, |(position, _)| position.index.0);
                require(
                    (index <= last) == holds,
                    if last == 0 {
                        sentence!(nothing_committed)
                    } else {
                        sentence!(committed_through, index = last)
                    },
                )
            }
            Claim::PutCommitted { operation, holds } => {
                let is_committed = self.world.applied().any(|entry| {
                    entry
                        .command
                        .is_some_and(|command| command.operation == *operation)
                });
                let command = label(operation);
                require(
                    is_committed == *holds,
                    if is_committed {
                        sentence!(put_committed, command)
                    } else {
                        sentence!(put_not_committed, command)
                    },
                )
            }
            Claim::ReadReturns(value) => self.check_read(Some(Answer::Value {
                value: value.clone(),
            })),
            Claim::ReadWaits => self.check_read(None),
        }
    }

    /// Returns a sentence with a replica's role and term.
    pub(super) fn role_fact(&self, id: ReplicaId) -> Text {
        let (name, term) = (self.name(id), self.term(id));
        match self.role(id) {
            None => sentence!(has_crashed, name),
            Some(RoleKind::Leader) => sentence!(is_leader, name, term),
            Some(RoleKind::Follower) => sentence!(is_follower, name, term),
            Some(_) => sentence!(is_candidate, name, term),
        }
    }

    fn check_log(&self, id: ReplicaId, claimed: &[u64]) -> Outcome {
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
        require(
            terms == claimed,
            if terms.is_empty() {
                sentence!(log_empty, name)
            } else {
                sentence!(log_terms, name, terms = texts.join(" "))
            },
        )
    }

    fn check_store(&self, id: ReplicaId, key: &str, claimed: &str) -> Outcome {
        let (name, index) = (self.name(id), self.running(id)?.commit_index().0);
        let pairs = self.world.store(id, usize::MAX).unwrap_or_default();
        let value = &pairs
            .iter()
            .find(|pair| pair.key == key)
            .ok_or_else(|| sentence!(stores_nothing, name, key, index))?
            .value;
        require(value == claimed, sentence!(stores, name, key, value, index))
    }
}

fn require(holds: bool, fact: Text) -> Outcome {
    if holds { Ok(()) } else { Err(fact) }
}
