//! Checks terms, votes and leaders, from the results of `GetState` and from the RPCs.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_sentence::sentence;

use super::replication::Shortfall;
use super::replies::{Answer, Meaning, Replies};
use super::rpc::Vote;
use super::{Verdict, Watch, When};
use crate::data::failure::{Breach, Cause, Clue, LabAct, Names, Seconds};
use crate::data::keys::{EntryId, NodeInTerm};

#[derive(Debug, Default)]
pub(super) struct Votes {
    pub(super) replies: Replies,
    /// True once a `RequestVote` has correctly described a log with entries.
    pub(super) fills_fields: bool,
    /// For each term, the first replica that was seen to lead it.
    leaders: BTreeMap<i64, Leader>,
    /// The time of each candidate's first request for a vote in a term. Possible pre-votes do not count.
    campaigns: BTreeMap<NodeInTerm<i64>, u64>,
    /// Each voter's first vote in a term.
    cast: BTreeMap<NodeInTerm<i64>, Ballot>,
    /// By term and candidate: the other replicas that may have said yes, also to a pre-vote.
    voters: BTreeMap<NodeInTerm<i64>, BTreeSet<usize>>,
    /// By replica: the highest terms that `GetState` has returned.
    terms: Vec<HighestTerms>,
    /// By replica: its promise with the highest term.
    promises: Vec<Promise>,
}

/// A replica that was seen to lead.
#[derive(Clone, Copy, Debug)]
struct Leader {
    when: When,
    /// The name of the call that showed it leading.
    source: &'static str,
}

/// A vote that a replica has cast.
#[derive(Clone, Copy, Debug)]
struct Ballot {
    candidate: usize,
    at_us: u64,
}

/// The highest terms that `GetState` has returned on one replica.
#[derive(Clone, Copy, Debug, Default)]
struct HighestTerms {
    ever: i64,
    before_restart: i64,
}

/// A term that a replica must remember, because it has granted a vote or has led in that term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Promise {
    term: i64,
    at_us: u64,
}

impl Votes {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            terms: vec![HighestTerms::default(); nodes],
            promises: vec![Promise::default(); nodes],
            ..Self::default()
        }
    }

    pub(super) fn restart(&mut self, node: usize) {
        self.terms[node].before_restart = self.terms[node].ever;
    }

    /// True if `GetState` had returned a term higher than `term` on this replica before its last restart.
    pub(super) fn is_below_earlier_life(&self, node: usize, term: i64) -> bool {
        term < self.terms[node].before_restart
    }

    fn promise(&mut self, when: When, term: i64) {
        let When { node, at_us } = when;
        self.promises[node] = self.promises[node].max(Promise { term, at_us });
    }

    /// Records a vote, and returns the voter's first vote in that term.
    fn cast(&mut self, when: When, term: i64, candidate: usize) -> Ballot {
        let at_us = when.at_us;
        let ballot = Ballot { candidate, at_us };
        *self.cast.entry(when.in_term(term)).or_insert(ballot)
    }

    /// Returns the time at which a replica first asked for votes in a term.
    pub(super) fn campaign_us(&self, campaign: NodeInTerm<i64>) -> Option<u64> {
        self.campaigns.get(&campaign).copied()
    }

    /// True if another replica may have voted for this candidate.
    pub(super) fn has_votes(&self, campaign: NodeInTerm<i64>) -> bool {
        self.voters.contains_key(&campaign)
    }

    /// Returns each term that is known to have a leader, with the first sight of that leader.
    pub(super) fn reigns(&self) -> impl Iterator<Item = (i64, When)> {
        self.leaders
            .iter()
            .map(|(&term, leader)| (term, leader.when))
    }

    /// Returns the highest term that is known to have a leader.
    pub(super) fn last_led_term(&self) -> Option<i64> {
        self.leaders.keys().next_back().copied()
    }

    pub(super) fn leader_of(&self, term: i64) -> Option<usize> {
        self.leaders.get(&term).map(|leader| leader.when.node)
    }
}

impl Watch {
    pub(super) fn check_state(&mut self, when: When, term: i64, is_leader: bool) -> Verdict {
        let highest = &mut self.votes.terms[when.node].ever;
        *highest = term.max(*highest);
        let Promise {
            term: promised,
            at_us,
        } = self.votes.promises[when.node];
        if term < promised && self.restart_since(when.node, at_us).is_some() {
            let did = LabAct::RestartedInTerm(term);
            let failure = self.blame(when, Breach::ForgetsTerm, did, &[Cause::Unsaved]);
            let done = LabAct::VotedInTerm(promised);
            return Err(self.though(failure, When { at_us, ..when }, done));
        }
        if is_leader {
            self.check_leader(when, term, "GetState")?;
        }
        Ok(())
    }

    /// Records that a replica acts as the leader of a term. Fails if the term already has another leader, or
    /// if the RPCs prove that this replica had no majority. `source` names the call that showed it leading.
    pub(super) fn check_leader(&mut self, when: When, term: i64, source: &'static str) -> Verdict {
        if let Some(first) = self.votes.leaders.get(&term) {
            if first.when.node == when.node {
                return Ok(());
            }
            let did = LabAct::Led { term, source };
            let causes = self.second_leader_advice(when.node, term);
            let failure = self.blame(when, Breach::ElectionSafety, did, causes);
            let done = LabAct::LedToo {
                source: first.source,
            };
            return Err(self.though(failure, first.when, done));
        }
        self.votes.leaders.insert(term, Leader { when, source });
        self.votes.promise(when, term);
        self.votes.replies.confirm(term);
        self.tally.leaders += 1;
        let Some(voters) = self.lacking_majority(when.node, term) else {
            return Ok(());
        };
        let did = LabAct::LedMinority {
            term,
            source,
            voters,
            all: self.names.len(),
        };
        let causes = self.second_leader_advice(when.node, term);
        Err(self.blame(when, Breach::NotElected, did, causes))
    }

    pub(super) fn check_candidate(&mut self, when: When, vote: &Vote) -> Verdict {
        if !vote.is_binding {
            return Ok(());
        }
        self.tally.knows_campaigns = true;
        let campaign = when.in_term(vote.term);
        self.votes.campaigns.entry(campaign).or_insert(when.at_us);
        let Some(Shortfall { log_end, floor }) = self.behind_floor(when.node, vote) else {
            return Ok(());
        };
        let EntryId { term, index } = log_end;
        let did = LabAct::AskedForVotes { index, term };
        let (breach, causes) = match self.restart_since(when.node, floor.since_us) {
            Some(_) => (
                Breach::ForgetsCommitted,
                &[Cause::LogUnsaved, Cause::VoteFields],
            ),
            None => (Breach::LosesCommitted, &[Cause::LogCut, Cause::VoteFields]),
        };
        let earlier = When {
            at_us: floor.since_us,
            ..when
        };
        Err(self.though(self.blame(when, breach, did, causes), earlier, floor.held()))
    }

    pub(super) fn check_vote(
        &mut self,
        when: When,
        candidate: usize,
        vote: &Vote,
        answer: Answer,
    ) -> Verdict {
        if answer.meaning == Meaning::No || candidate == when.node {
            return Ok(());
        }
        let term = vote.term;
        let campaign = NodeInTerm {
            term,
            node: candidate,
        };
        let voters = self.votes.voters.entry(campaign).or_default();
        voters.insert(when.node);
        // Don't count a possible pre-vote as a vote, nor a reply with a higher term than the request's, which
        // the candidate discards.
        if !vote.is_binding
            || answer.meaning != Meaning::Yes
            || answer.term.is_some_and(|own| own > term)
        {
            return Ok(());
        }
        if !self.votes.replies.is_binding() {
            self.votes.cast(when, term, candidate);
            return Ok(());
        }
        self.tally.votes += 1;
        self.votes.promise(when, term);
        // Don't check a vote for the term's known leader, because it can't elect a second one. Some solutions
        // record the leader that they follow as their vote.
        if self.votes.leader_of(term) == Some(candidate) {
            self.votes.cast(when, term, candidate);
            return Ok(());
        }
        self.check_one_vote(when, candidate, term)?;
        self.check_up_to_date(when, candidate, vote)
    }

    fn check_one_vote(&mut self, when: When, candidate: usize, term: i64) -> Verdict {
        let cast = self.votes.cast(when, term, candidate);
        // A candidate that gives up may safely vote for another candidate. So its vote for itself counts as a
        // conflict only if it has won, or has restarted since and may have forgotten that vote.
        let campaign = self.votes.campaigns.get(&when.in_term(term));
        let own = campaign.map(|&at_us| Ballot {
            candidate: when.node,
            at_us,
        });
        let own = own.filter(|own| self.restart_since(when.node, own.at_us).is_some());
        let won = self
            .votes
            .leaders
            .get(&term)
            .filter(|leader| leader.when.node == when.node);
        let own = won
            .map(|leader| Ballot {
                candidate: when.node,
                at_us: leader.when.at_us,
            })
            .or(own);
        let Some(earlier) = Some(cast).filter(|it| it.candidate != candidate).or(own) else {
            return Ok(());
        };
        let (first, at_us) = (earlier.candidate, earlier.at_us);
        let did = LabAct::Granted {
            candidate: self.names[candidate].clone(),
            term,
        };
        let restart_us = self.restart_since(when.node, at_us);
        let mut failure = match restart_us {
            Some(_) => self.blame(when, Breach::ForgetsVote, did, &[Cause::VoteUnsaved]),
            None => self.blame(when, Breach::VotesTwice, did, &[Cause::VotesTwice]),
        };
        failure
            .clues
            .extend(restart_us.map(|us| Clue::Fact(sentence!(restarted, at = Seconds(us)))));
        let done = match (first != when.node).then(|| self.names[first].clone()) {
            None if won.is_some() => LabAct::HadLed,
            candidate => LabAct::HadVoted { candidate },
        };
        Err(self.though(failure, When { at_us, ..when }, done))
    }

    fn check_up_to_date(&self, when: When, candidate: usize, vote: &Vote) -> Verdict {
        let Some(Shortfall { log_end, floor }) = self.behind_floor(when.node, vote) else {
            return Ok(());
        };
        let EntryId { term, index } = log_end;
        let did = LabAct::VotedForLog {
            candidate: self.names[candidate].clone(),
            index,
            term,
        };
        let causes: &[Cause] = match self.restart_since(when.node, floor.since_us) {
            Some(_) => &[Cause::LogUnsaved, Cause::VotesForOlderLog],
            None => &[Cause::VotesForOlderLog],
        };
        let earlier = When {
            at_us: floor.since_us,
            ..when
        };
        let failure = self.blame(when, Breach::VotesForOlderLog, did, causes);
        Err(self.though(failure, earlier, floor.held()))
    }

    /// If the RPCs prove that a replica had no majority in this term, returns the others that voted for it.
    fn lacking_majority(&self, node: usize, term: i64) -> Option<Names> {
        if self.tally.obstacles.votes.is_some() || self.votes.campaigns.is_empty() {
            return None;
        }
        let voters = self
            .votes
            .voters
            .get(&NodeInTerm { term, node })
            .into_iter()
            .flatten();
        let names: Names = voters.map(|&voter| &*self.names[voter]).collect();
        (names.0.len() < self.names.len() / 2).then_some(names)
    }

    fn second_leader_advice(&self, node: usize, term: i64) -> &'static [Cause] {
        let has_campaigned = self
            .votes
            .campaigns
            .contains_key(&NodeInTerm { term, node });
        let mut earlier = self.votes.leaders.range(..term);
        match self.lacking_majority(node, term) {
            None => &[
                Cause::VotesTwice,
                Cause::VotesMiscounted,
                Cause::GetStateUnlocked,
            ],
            Some(_) if !has_campaigned && earlier.any(|(_, it)| it.when.node == node) => {
                &[Cause::KeepsLeading]
            }
            Some(_) => &[Cause::VotesMiscounted],
        }
    }
}
