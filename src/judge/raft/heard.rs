//! Checks that the votes and the leaders of a stage rest on messages, and not only on reports.

use super::{Change, Checker, Role, Rule, Verdict};
use crate::failure::Cause;

const VOTES_UNASKED: Rule = Rule {
    title: "voted without being asked",
    cause: Cause::VotesNotRequested,
};
const LEADS_UNHEARD: Rule = Rule {
    title: "leads without a majority",
    cause: Cause::VotesMiscounted,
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
                &format!("voted for {name} in term {term}"),
                &format!("no message from {name} had reached it"),
            );
        }
        let is_heard =
            |node| node == when.node || own.heard_us.get(&node) >= Some(&own.candidate_us);
        if change.begins_to_lead()
            && let Some(heard) = self.minority(|node, _| is_heard(node))
        {
            return self.broken(
                &LEADS_UNHEARD,
                *when,
                &format!("became the leader of term {term}"),
                &format!("it had heard only {heard} in that election, counting itself"),
            );
        }
        Ok(())
    }
}
