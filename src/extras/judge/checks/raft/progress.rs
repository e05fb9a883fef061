//! The rules for a leader's `nextIndex` and `matchIndex`.
//!
//! A `matchIndex` is a promise about a follower's log, so it is checked against that log. A `nextIndex` is only a guess,
//! which may be too high or too low for the follower. It must still lie within the leader's own log.

use super::report::PeerIndex;
use super::{Checker, Claim, Deferred, Role, Rule, Verdict, When};
use crate::data::failure::{Act, Breach, Cause, Objection};
use crate::data::keys::EntryId;

const WRONG_MATCH: Rule = Rule {
    breach: Breach::WrongMatch,
    cause: Cause::MatchIndex,
};
const WRONG_NEXT: Rule = Rule {
    breach: Breach::WrongNext,
    cause: Cause::NextIndex,
};

impl Checker {
    /// Checks the `nextIndex` and `matchIndex` values that a replica has just reported. They are ignored
    /// unless the replica leads and reports its log.
    pub(super) fn check_progress(
        &mut self,
        when: When,
        next: &[PeerIndex],
        matched: &[PeerIndex],
    ) -> Verdict {
        let replica = &self.replicas[when.node];
        let leads = replica
            .state
            .as_ref()
            .is_some_and(|state| state.role == Role::Leader);
        let Some(log) = replica.log.as_ref().filter(|_| leads) else {
            return Ok(());
        };
        let is_follower = |peer: &&PeerIndex| peer.node != when.node;
        let beyond = |indices: &[PeerIndex], limit| {
            let peer = indices
                .iter()
                .filter(is_follower)
                .find(|peer| peer.index > limit)?;
            Some((self.names[peer.node].clone(), peer.index))
        };
        let though = Objection::OwnLogEnded(log.last);
        if let Some((follower, index)) = beyond(matched, log.last) {
            let did = Act::HadMatchIndex { follower, index };
            return self.broken(&WRONG_MATCH, when, did, though);
        }
        if let Some((follower, index)) = beyond(next, log.last + 1) {
            let did = Act::HadNextIndex { follower, index };
            return self.broken(&WRONG_NEXT, when, did, though);
        }
        for peer in matched.iter().filter(is_follower) {
            let (follower, index) = (peer.node, peer.index);
            if let Some(term) = log
                .term(index)
                .filter(|&term| !self.may_have_stored(follower, index, term))
            {
                let claim = Claim::Matched {
                    follower,
                    index,
                    term,
                };
                self.claims.push_back(Deferred { when, claim });
            }
        }
        Ok(())
    }

    pub(super) fn check_matched(
        &self,
        when: When,
        follower: usize,
        index: u64,
        term: u64,
    ) -> Verdict {
        if self.may_have_stored(follower, index, term) {
            return Ok(());
        }
        let name = &self.names[follower];
        let did = Act::HadMatchIndex {
            follower: name.clone(),
            index,
        };
        let though = Objection::NeverStored {
            node: name.clone(),
            index,
            term,
        };
        self.broken(&WRONG_MATCH, when, did, though)
    }

    /// True unless a replica has certainly never had this entry. Its log may be unreported, or a snapshot may
    /// cover that index.
    pub(super) fn may_have_stored(&self, node: usize, index: u64, term: u64) -> bool {
        let stored = self.entries.get(&EntryId { term, index });
        let log = self.replicas[node].log.as_ref();
        stored.is_some_and(|stored| stored.holders.contains(&node))
            || log.is_none_or(|log| !log.lacks(index, term))
    }
}
