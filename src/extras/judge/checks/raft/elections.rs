//! Checks the rules for terms, votes and leaders.

use super::log::Log;
use super::{Candidacy, Change, Checker, Claim, Deferred, Role, Rule, Verdict, Vote, When};
use crate::data::failure::{Act, Breach, Cause, Objection};
use crate::data::keys::NodeInTerm;
use crate::data::stage::Stage;

const FORGETS_TERM: Rule = Rule {
    breach: Breach::ForgetsTerm,
    cause: Cause::Unsaved,
};
/// A replica must remember its vote across a restart.
pub const FORGETS_VOTE: Rule = Rule {
    breach: Breach::ForgetsVote,
    cause: Cause::Unsaved,
};
const TERM_FALLS: Rule = Rule {
    breach: Breach::TermFalls,
    cause: Cause::TermLowered,
};
/// A replica votes for at most one candidate in a term.
pub const VOTES_TWICE: Rule = Rule {
    breach: Breach::VotesTwice,
    cause: Cause::VotesTwice,
};
const WITHDRAWS_VOTE: Rule = Rule {
    breach: Breach::WithdrawsVote,
    cause: Cause::VoteCleared,
};
const VOTES_FOR_OLDER_LOG: Rule = Rule {
    breach: Breach::VotesForOlderLog,
    cause: Cause::VotesForOlderLog,
};
const ELECTION_SAFETY: Rule = Rule {
    breach: Breach::ElectionSafety,
    cause: Cause::VotesMiscounted,
};
const KEEPS_LEADING: Rule = Rule {
    breach: Breach::ElectionSafety,
    cause: Cause::KeepsLeading,
};
pub(super) const NOT_ELECTED: Rule = Rule {
    breach: Breach::NotElected,
    cause: Cause::VotesMiscounted,
};

impl Checker {
    pub(super) fn check_election(&mut self, change: &Change) -> Verdict {
        let Change { when, old, new, .. } = change;
        let term = new.term;
        // A polled state may show a term that the replica had not persisted or used yet, so that term may
        // fall after a restart. But a term in which the replica led must have been persisted.
        let mut later = self.leaders.range(term + 1..);
        let may_be_unsaved =
            self.misses_steps && change.is_back && !later.any(|(_, first)| first.node == when.node);
        let is_excused = change.is_back && self.replicas[when.node].excused_term == Some(old.term);
        if term < old.term && !may_be_unsaved && !is_excused {
            let (rule, did) = if change.is_back {
                (FORGETS_TERM, Act::RestartedInTerm(term))
            } else {
                (TERM_FALLS, Act::WentToTerm(term))
            };
            let done = Act::HadBeenInTerm(old.term);
            return self.contradicts(&rule, *when, did, change.before(), done);
        }
        // Elections begin with term 1, so this replica reports no terms or has seen no election.
        if term == 0 {
            return Ok(());
        }
        if new.role == Role::Candidate {
            let (key, when) = (when.in_term(term), *when);
            match self.replicas[when.node].log.as_ref().and_then(Log::end) {
                Some(log_end) => self.candidates.insert(key, Candidacy { log_end, when }),
                None => self.candidates.remove(&key),
            };
        }
        if (old.term, old.vote) != (term, new.vote) {
            self.check_vote(change)?;
        }
        if change.begins_to_lead() {
            let first = *self.leaders.entry(term).or_insert(*when);
            if first.node != when.node {
                let did = Act::BecameLeader { term };
                let done = Act::HadBecomeLeader { term };
                let has_stayed = old.role == Role::Leader && !self.misses_steps;
                let rule = if has_stayed {
                    KEEPS_LEADING
                } else {
                    ELECTION_SAFETY
                };
                return self.contradicts(&rule, *when, did, first, done);
            }
            let claim = Claim::Elected { term };
            self.claims.push_back(Deferred { when: *when, claim });
        }
        Ok(())
    }

    fn check_vote(&mut self, change: &Change) -> Verdict {
        let (when, term) = (change.when, change.new.term);
        let earlier = self
            .votes
            .get(&when.in_term(term))
            .copied()
            .filter(|vote| !vote.is_lost);
        let voted = |node: usize| Act::Voted {
            candidate: (node != when.node).then(|| self.names[node].clone()),
            term,
        };
        let Some(candidate) = change.new.vote else {
            return match earlier {
                Some(first) if change.is_back => {
                    let did = Act::RestartedWithoutVote;
                    self.contradicts(&FORGETS_VOTE, when, did, first.when, voted(first.candidate))
                }
                Some(_) => {
                    let claim = Claim::Withdrawn { term };
                    self.claims.push_back(Deferred { when, claim });
                    Ok(())
                }
                None => Ok(()),
            };
        };
        // Some replicas record the leader that they follow as their vote. Such a vote elects no second
        // leader.
        let has_won = self
            .leaders
            .get(&term)
            .is_some_and(|it| it.node == candidate);
        if let Some(first) = earlier.filter(|first| first.candidate != candidate && !has_won) {
            let (did, done) = (voted(candidate), voted(first.candidate));
            return self.contradicts(&VOTES_TWICE, when, did, first.when, done);
        }
        // The log may have changed in the same step, before or after the vote, so use the less up to date of
        // the old and the new log.
        let own = self.replicas[when.node]
            .log
            .as_ref()
            .and_then(Log::end)
            .min(change.old_end);
        let candidacy = self.candidates.get(&NodeInTerm {
            term,
            node: candidate,
        });
        if let Some((own, candidacy)) = own.zip(candidacy)
            && candidacy.log_end < own
            && self.has_reached(Stage::Repair)
            && !has_won
            && !change.is_back
        {
            let (did, theirs) = (voted(candidate), candidacy.log_end);
            let done = if theirs.term < own.term {
                Act::AskedWithOlderTerm {
                    term: theirs.term,
                    voters_term: own.term,
                }
            } else {
                Act::AskedWithShorterLog {
                    index: theirs.index,
                    voters_index: own.index,
                    term: own.term,
                }
            };
            return self.contradicts(&VOTES_FOR_OLDER_LOG, when, did, candidacy.when, done);
        }
        if earlier.is_none() {
            self.votes.insert(
                when.in_term(term),
                Vote {
                    candidate,
                    when,
                    is_lost: false,
                },
            );
        }
        Ok(())
    }

    /// Checks that a replica that cleared its vote has since left that term or restarted. It may report the
    /// cleared vote in one line, and the new term in the next.
    pub(super) fn check_withdrawn(&self, when: When, term: u64) -> Verdict {
        let replica = &self.replicas[when.node];
        let is_same_term = replica
            .state
            .as_ref()
            .is_some_and(|state| state.term == term);
        let Some(vote) = self.votes.get(&when.in_term(term)) else {
            return Ok(());
        };
        if !is_same_term || replica.restarted_us >= when.at_us {
            return Ok(());
        }
        let candidate = (vote.candidate != when.node).then(|| self.names[vote.candidate].clone());
        let (did, done) = (Act::ClearedVote { term }, Act::HadVoted { candidate });
        self.contradicts(&WITHDRAWS_VOTE, when, did, vote.when, done)
    }

    pub(super) fn check_elected(&self, when: When, term: u64) -> Verdict {
        // A replica that never reports its votes may have cast this one, so it counts as a voter.
        let voters =
            self.minority(
                |node, replica| match self.votes.get(&NodeInTerm { term, node }) {
                    Some(vote) => vote.candidate == when.node,
                    None => node == when.node || !replica.reports_votes,
                },
            );
        voters.map_or(Ok(()), |voters| {
            let did = Act::BecameLeader { term };
            self.broken(&NOT_ELECTED, when, did, Objection::FewVotes(voters))
        })
    }
}
