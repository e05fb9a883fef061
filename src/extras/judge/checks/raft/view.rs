//! Gives a stage access to the state reports during its run, and checks that no write is acknowledged too
//! early.

use super::{Checker, Claim, Deferred, Role, Rule, Verdict, When};
use crate::data::failure::{Act, Breach, Cause, Objection, Seconds};
use crate::data::keys::EntryId;

/// A write is acknowledged only when a majority has it.
pub(crate) const ANSWERS_EARLY: Rule = Rule {
    breach: Breach::AnswersEarly,
    cause: Cause::AnswersEarly,
};

/// The last reported state of a replica. A term or index that it has not reported is 0, and an unreported
/// role is follower.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct View {
    pub(crate) term: u64,
    pub(crate) role: Role,
    pub(crate) vote: Option<usize>,
    pub(crate) commit: u64,
    /// The index of the last entry.
    pub(crate) last: u64,
    /// The term of the last entry, if it is known.
    pub(crate) last_term: Option<u64>,
    /// The last index that is in a snapshot.
    pub(crate) snapshot: u64,
}

impl Checker {
    pub(crate) fn view(&self, node: usize) -> View {
        if let Some(&view) = self.implied.get(node) {
            return view;
        }
        let (state, log) = (
            self.replicas[node].state.as_ref(),
            self.replicas[node].log.as_ref(),
        );
        View {
            term: state.map_or(0, |state| state.term),
            role: state.map_or(Role::Follower, |state| state.role),
            vote: state.and_then(|state| state.vote),
            commit: state.and_then(|state| state.commit).unwrap_or(0),
            last: log.map_or(0, |log| log.last),
            last_term: log.and_then(|log| log.term(log.last)),
            snapshot: log.map_or(0, |log| log.snapshot.index),
        }
    }

    /// True if the log of `node` contains the last entry of the log that `other` describes, as far as the
    /// reports show.
    pub(crate) fn has_end_of(&self, node: usize, other: View) -> bool {
        if let Some(own) = self.implied.get(node) {
            // Applied entries show even if the RPCs can't be read.
            return own.commit >= other.last
                || own.last_term >= other.last_term && own.last >= other.last;
        }
        match (&self.replicas[node].log, other.last_term) {
            (None, _) => false,
            (Some(log), Some(term)) => !log.lacks(other.last, term),
            (Some(log), None) => log.last >= other.last,
        }
    }

    /// Returns the first replica that has reported no state.
    pub(crate) fn unreported(&self) -> Option<usize> {
        self.replicas
            .iter()
            .position(|replica| replica.state.is_none())
    }

    /// True if any replica has reported this field, which must be `term`, `role`, `vote`, `commit` or `log`.
    pub(crate) fn has_field(&self, name: &str) -> bool {
        self.fields.contains(name)
    }

    /// Notes that a replica has acknowledged a write that a client first sent at `called_us`.
    pub(crate) fn acknowledge(&mut self, node: usize, at_us: u64, client: u64, called_us: u64) {
        let claim = Claim::Acknowledged { client, called_us };
        let when = When { node, at_us };
        self.claims.push_back(Deferred { when, claim });
    }

    /// Checks an acknowledged write: a majority must have stored some entry that first appeared after the
    /// request was sent. The exact entry is unknown, since an entry may hold several requests and its command
    /// may be unreported. The check is skipped unless all replicas report their logs.
    pub(super) fn check_acknowledged(&self, when: When, client: u64, called_us: u64) -> Verdict {
        if self.replicas.iter().any(|replica| replica.log.is_none()) {
            return Ok(());
        }
        let recent = self.appended.iter().rev();
        let recent = recent.take_while(|key| self.entries[key].first.at_us >= called_us);
        let mut though = Objection::NoEntrySince(Seconds(called_us));
        for &EntryId { term, index } in recent {
            let Some(holders) = self.minority(|node, _| self.may_have_stored(node, index, term))
            else {
                return Ok(());
            };
            though = Objection::FewCopiesOfWrite { holders, index };
        }
        self.broken(&ANSWERS_EARLY, when, Act::Acknowledged { client }, though)
    }
}
