//! Checks that the votes and the leaders of a stage rest on messages, and not only on reports.

use super::elections::NOT_ELECTED;
use super::{Change, Checker, Role, Rule, Verdict};
use crate::data::failure::{Act, Breach, Cause, Objection};

const VOTES_UNASKED: Rule = Rule {
    breach: Breach::VotesUnasked,
    cause: Cause::VotesNotRequested,
};

impl Checker {
    /// Records that a message from another replica has reached this one.
    pub(crate) fn note_heard(&mut self, node: usize, from: usize, at_us: u64) {
        self.replicas[node].heard_us.insert(from, at_us);
    }

    pub(super) fn check_heard(&mut self, change: &Change) -> Verdict {
        let Change { when, old, new, .. } = change;
        if self.stage.is_none() || !self.sees_messages || self.misses_steps {
            return Ok(());
        }
        if new.term != old.term {
            self.replicas[when.node].candidate_us = if self.is_exact && new.role == Role::Candidate
            {
                when.at_us
            } else {
                0
            };
        }
        let (own, term) = (&self.replicas[when.node], new.term);
        if let Some(candidate) = new
            .vote
            .filter(|&vote| term > 0 && vote != when.node && !own.heard_us.contains_key(&vote))
        {
            let name = &self.names[candidate];
            return self.broken(
                &VOTES_UNASKED,
                *when,
                Act::Voted {
                    candidate: Some(name.clone()),
                    term,
                },
                Objection::Unheard(name.clone()),
            );
        }
        let is_heard =
            |node| node == when.node || own.heard_us.get(&node) >= Some(&own.candidate_us);
        if change.begins_to_lead()
            && let Some(heard) = self.minority(|node, _| is_heard(node))
        {
            return self.broken(
                &NOT_ELECTED,
                *when,
                Act::BecameLeader { term },
                Objection::FewHeard(heard),
            );
        }
        Ok(())
    }
}
