//! Performs `times out`, `asks`, `wins` and `loses`.

use raftarium_sentence::{Join, Text, sentence};

use super::messages::replica_at;
use super::{Director, Outcome};
use crate::raft::rules::{Voter, decide_vote_by};
use crate::raft::variant::Variant;
use crate::raft::{Position, ReplicaId, Role, VoteDecision, VotePurpose};
use crate::sim::action::Action;
use crate::sim::property::harm::{HarmKind, HarmReport};
use crate::sim::view::{MessageKind, MessageView};
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

/// A replica's latest vote. The director remembers it, because a replica with a bug may not.
pub(super) struct Vote {
    voter: ReplicaId,
    term: u64,
    candidate: ReplicaId,
}

impl Director<'_> {
    /// Lets a replica time out once, or until it reaches `term`.
    pub(super) fn time_out(&mut self, id: ReplicaId, term: Option<u64>) -> Outcome {
        let own = self.running(id)?.term().0;
        let (name, term) = (self.name(id), term.unwrap_or(own + 1));
        if self.leads(id) {
            return Err(sentence!(still_leads, name, term = own));
        }
        if term <= own {
            return Err(sentence!(term_passed, name, term = own));
        }
        self.narrate(if term == own + 1 {
            sentence!(times_out, name, term)
        } else {
            sentence!(times_out_often, name, term)
        });
        let (replica, sentences) = (id.into(), self.event.sentences.len());
        for _ in own..term {
            // A replica that is a majority by itself wins every term on the way.
            if self.leads(id) {
                self.act(Action::crash(id))?;
                self.act(Action::Restart { replica })?;
                self.event.sentences.truncate(sentences);
            }
            self.waiting
                .vote_requests
                .retain(|request| replica_at(request.from) != id);
            self.drop_unused()?;
            let requests = self.act(Action::TimeOut { replica })?;
            self.waiting.vote_requests.extend(
                requests
                    .iter()
                    .filter(|request| request.kind == MessageKind::RequestVote),
            );
        }
        self.note_vote(Vote {
            voter: id,
            term,
            candidate: id,
        });
        Ok(())
    }

    /// Delivers a candidate's requests and their answers. Returns the sentences about the voters.
    pub(super) fn ask(
        &mut self,
        candidate: ReplicaId,
        voters: &[ReplicaId],
        delivery: Delivery,
    ) -> Outcome<Vec<Text>> {
        self.running(candidate)?;
        let voters = self.receivers(candidate, voters, delivery.request)?;
        if voters.is_empty() {
            self.narrate(sentence!(reaches_nobody, name = self.name(candidate)));
            self.remark(candidate, sentence!(label_reaches_nobody));
            return Ok(Vec::new());
        }
        let mut copies = Vec::new();
        for &voter in &voters {
            let request = self
                .vote_request(candidate, voter)
                .ok_or_else(|| sentence!(no_candidate, name = self.name(candidate)))?;
            copies.extend(self.act(Action::Duplicate {
                message: request.id,
            })?);
        }
        self.narrate(sentence!(
            asks,
            name = self.name(candidate),
            names = self.names(&voters)
        ));
        let sentences = self.exchange(&copies, delivery)?;
        self.event.sentences.extend(self.tally(candidate));
        Ok(sentences)
    }

    /// Holds an election, and fails unless it ends as the author says.
    pub(super) fn elect(
        &mut self,
        candidate: ReplicaId,
        named: &[ReplicaId],
        term: Option<u64>,
        wins: bool,
    ) -> Outcome {
        let own = self.running(candidate)?.term().0;
        let voters = self.receivers(candidate, named, MessageFate::Arrives)?;
        // An election that has begun continues, unless it is to be won and a voter has used its term for another.
        let is_open = self.votes_of(candidate).is_some()
            && voters
                .iter()
                .all(|&voter| self.vote_request(candidate, voter).is_some());
        let is_free = |&voter: &ReplicaId| {
            let vote = self.world.disk_of(voter).voted_for;
            self.term(voter) < own
                || self.term(voter) == own && vote.is_none_or(|other| other == candidate)
        };
        if !is_open || !term.map_or(!wins || voters.iter().all(is_free), |term| term == own) {
            let highest = voters
                .iter()
                .map(|&voter| self.term(voter))
                .fold(own, u64::max);
            self.time_out(candidate, term.or(Some(highest + 1)))?;
            self.end_event();
        }
        let mut reasons = if self.script.names.len() > 1 {
            self.ask(candidate, named, Delivery::default())?
        } else {
            Vec::new()
        };
        let name = self.name(candidate);
        match (wins, self.leads(candidate)) {
            (true, false) => {
                reasons.extend(self.tally(candidate));
                Err(sentence!(
                    cannot_win,
                    name,
                    reasons = Text::list(Join::Sentences, reasons)
                ))
            }
            (false, true) => Err(sentence!(does_not_lose, name)),
            _ => Ok(()),
        }
    }

    /// Describes a refusal or a second vote.
    pub(super) fn describe_vote(
        &mut self,
        request: &MessageView,
        theirs: Position,
        reply: &MessageView,
    ) {
        let (candidate, id, term) = (
            replica_at(request.from),
            replica_at(request.to),
            request.term,
        );
        if reply.kind == MessageKind::VoteGranted {
            return self.note_vote(Vote {
                voter: id,
                term: term.0,
                candidate,
            });
        }
        let Ok(replica) = self.running(id) else {
            return;
        };
        // A refusal changes nothing that the rule looks at, so the rule gives the same reason again.
        let ours = replica.log().last();
        let voter = Voter {
            term: replica.term(),
            voted_for: replica.voted_for(),
            last_log: ours,
            flaw: None,
        };
        let by_length = ours.term == theirs.term
            || theirs.index.0 == 0
            || replica.flaws().has_variant(Variant::LongestLogWins);
        let (name, other) = (self.name(id), self.name(candidate));
        let (reason, sentence) = match decide_vote_by(
            replica.flaws(),
            &voter,
            candidate,
            term,
            theirs,
            VotePurpose::Election,
        ) {
            VoteDecision::OlderTerm { current: term } => (
                sentence!(reason_later_term, term),
                sentence!(refuses_older_term, name, term),
            ),
            VoteDecision::AlreadyVoted { candidate } => {
                let other = self.name(candidate);
                let sentence = if candidate == id {
                    sentence!(refuses_as_candidate, name, term)
                } else {
                    sentence!(refuses_second_vote, name, other, term)
                };
                (sentence!(reason_voted, name = other), sentence)
            }
            _ if by_length => (
                sentence!(reason_longer_log),
                sentence!(refuses_shorter_log, name, other),
            ),
            _ => {
                let (term, other_term) = (ours.term, theirs.term);
                let sentence = sentence!(refuses_older_log, name, other, term, other_term);
                (sentence!(reason_newer_log), sentence)
            }
        };
        self.last_shown().refusal = Some(reason);
        self.narrate(sentence);
    }

    /// Returns the number of a replica's votes, if it is a candidate.
    pub(super) fn votes_of(&self, id: ReplicaId) -> Option<usize> {
        match self.world.running_replica(id)?.role() {
            Role::Candidate(candidate) => Some(candidate.votes.len()),
            _ => None,
        }
    }

    fn tally(&self, candidate: ReplicaId) -> Option<Text> {
        Some(sentence!(
            tally,
            name = self.name(candidate),
            count = self.votes_of(candidate)?,
            majority = self.majority()
        ))
    }

    fn vote_request(&self, candidate: ReplicaId, voter: ReplicaId) -> Option<MessageView> {
        let mut requests = self.waiting.vote_requests.iter().copied();
        requests.find(|request| {
            replica_at(request.from) == candidate && replica_at(request.to) == voter
        })
    }

    fn note_vote(&mut self, vote: Vote) {
        let conflicts = |first: &&Vote| {
            first.voter == vote.voter
                && first.term == vote.term
                && first.candidate != vote.candidate
        };
        if let Some(first) = self.votes.iter().find(conflicts) {
            let (first, second) = (self.name(first.candidate), self.name(vote.candidate));
            let text = sentence!(
                votes_twice,
                name = self.name(vote.voter),
                term = vote.term,
                first,
                second
            );
            self.narrate(text.clone());
            let harm = HarmReport::new(HarmKind::TwoVotes, text, &[vote.voter], None);
            self.note_harm(harm);
        }
        self.votes.retain(|earlier| earlier.voter != vote.voter);
        self.votes.push(vote);
    }
}
