//! Performs `times out`, `asks`, `wins` and `loses`.

use raftarium_sentence::{Join, Text, sentence};

use super::messages::replica_at;
use super::{Director, Outcome};
use crate::raft::{Candidate, ReplicaId, Role};
use crate::sim::action::Action;
use crate::sim::scenario::Protocol;
use crate::sim::view::{MessageKind, MessageView, RoleKind};
use crate::story::MessageFate;
use crate::story::grammar::Delivery;

impl Director<'_> {
    /// Lets a replica time out `count` times, or until it reaches `term`.
    pub(super) fn time_out(&mut self, id: ReplicaId, term: Option<u64>, count: u64) -> Outcome {
        let own = self.running(id)?.term().0;
        let is_jump = term.is_some_and(|term| term > own + 1);
        let (name, term) = (self.name(id), term.unwrap_or(own + count));
        if self.leads(id) {
            return Err(sentence!(still_leads, name, term = own));
        }
        if term <= own {
            return Err(sentence!(term_passed, name, term = own));
        }
        if !self.protocol().pre_vote {
            return self.campaign_until(id, term);
        }
        if is_jump {
            return Err(sentence!(pre_vote_keeps_term, name));
        }
        self.narrate(sentence!(starts_pre_vote, name, count, term = own));
        self.event.cause = Some(sentence!(cause_timeout, name = self.name(id)));
        self.remark(id, sentence!(label_timeout));
        // Further timeouts change nothing.
        self.expire_timer(id)
    }

    fn campaign_until(&mut self, id: ReplicaId, term: u64) -> Outcome {
        self.event.cause = Some(sentence!(cause_timeout, name = self.name(id)));
        let (name, own) = (self.name(id), self.term(id));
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
            self.expire_timer(id)?;
        }
        Ok(())
    }

    fn expire_timer(&mut self, id: ReplicaId) -> Outcome {
        self.waiting
            .vote_requests
            .retain(|request| replica_at(request.from) != id);
        self.drop_unused()?;
        let before = self.term(id);
        let sent = self.act(Action::TimeOut { replica: id.into() })?;
        if self.term(id) > before {
            self.note_vote(id, self.term(id), id);
        } else if self.role(id) == Some(RoleKind::Follower) {
            self.event.sentences.pop();
            return Err(
                sentence!(cannot_campaign, name = self.name(id)).then(self.configuration_fact(id))
            );
        }
        self.keep_vote_requests(id, &sent);
        Ok(())
    }

    /// Keeps the requests among a replica's new messages, in place of its earlier ones. Returns true if there are any.
    pub(super) fn keep_vote_requests(&mut self, id: ReplicaId, sent: &[MessageView]) -> bool {
        let asks = |message: &&MessageView| {
            matches!(
                message.kind,
                MessageKind::RequestVote | MessageKind::RequestPreVote
            )
        };
        let mut requests = sent.iter().filter(asks).peekable();
        let has_requests = requests.peek().is_some();
        if has_requests {
            self.waiting
                .vote_requests
                .retain(|request| replica_at(request.from) != id);
            self.waiting.vote_requests.extend(requests);
        }
        has_requests
    }

    /// Delivers a candidate's requests and their answers. Returns the sentences about the voters.
    pub(super) fn ask(
        &mut self,
        candidate: ReplicaId,
        voters: &[ReplicaId],
        delivery: Delivery,
    ) -> Outcome<Vec<Text>> {
        self.running(candidate)?;
        let voters = self.receivers(candidate, voters, delivery.request, true)?;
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
        if delivery.request == MessageFate::Arrives {
            self.end_trust(&copies)?;
        }
        let (name, names) = (self.name(candidate), self.names(&voters));
        let is_pre_vote = copies
            .iter()
            .any(|copy| copy.kind == MessageKind::RequestPreVote);
        self.narrate(if is_pre_vote {
            sentence!(asks_pre_vote, name, names)
        } else {
            sentence!(asks, name, names)
        });
        let sentences = self.exchange(&copies, delivery)?;
        if is_pre_vote == self.is_pre_candidate(candidate) {
            self.event.sentences.extend(self.vote_count(candidate));
        }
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
        let voters = self.receivers(candidate, named, MessageFate::Arrives, true)?;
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
        let highest = voters
            .iter()
            .map(|&voter| self.term(voter))
            .fold(own, u64::max);
        let (open_term, can_win) = if self.is_pre_candidate(candidate) {
            (own + 1, highest == own)
        } else {
            (own, voters.iter().all(is_free))
        };
        if !is_open || !term.map_or(!wins || can_win, |term| term == open_term) {
            let has_pre_vote = self.protocol().pre_vote;
            let term = term.unwrap_or(1 + if has_pre_vote && !wins { own } else { highest });
            if has_pre_vote && wins && term > own + 1 && !self.leads(candidate) {
                self.skip_terms(candidate, term - 1)?;
            }
            self.time_out(candidate, Some(term), 1)?;
            self.end_event();
        }
        let (mut reasons, began_with_pre_vote) = (Vec::new(), self.is_pre_candidate(candidate));
        if self
            .configuration(candidate)
            .all_voters()
            .any(|id| id != candidate)
        {
            reasons = self.ask(candidate, named, Delivery::default())?;
        }
        if began_with_pre_vote && self.role(candidate) == Some(RoleKind::Candidate) {
            self.end_event();
            reasons = self.ask(candidate, named, Delivery::default())?;
        }
        let name = self.name(candidate);
        match (wins, self.leads(candidate)) {
            (true, false) => {
                reasons.extend(self.vote_count(candidate));
                Err(sentence!(
                    cannot_win,
                    name,
                    reasons = Text::list(Join::Sentences, reasons)
                ))
            }
            (false, true) => Err(sentence!(does_not_lose, name)),
            (true, true) => {
                let term = self.term(candidate);
                let helps = |id| {
                    self.votes_by(id, term).any(|other| other == candidate)
                        && self.reaches(id, candidate).is_ok()
                };
                let others = self.or_those(&[], &|id| {
                    named.contains(&id) && id != candidate && !helps(id)
                });
                if !others.is_empty() {
                    let reasons = Text::list(Join::Sentences, reasons);
                    self.doubt(&sentence!(
                        doubt_refuser,
                        name,
                        names = self.names(&others),
                        reasons
                    ));
                }
                Ok(())
            }
            (false, false) => Ok(()),
        }
    }

    /// Takes a replica through elections without a result. It must win the next pre-vote, so theirs are left out.
    fn skip_terms(&mut self, id: ReplicaId, term: u64) -> Outcome {
        let (replica, protocol) = (Some(id), self.protocol());
        self.act(Action::SetProtocol {
            replica,
            protocol: Protocol {
                pre_vote: false,
                ..protocol
            },
        })?;
        self.campaign_until(id, term)?;
        self.act(Action::SetProtocol { replica, protocol })?;
        if self.leads(id) {
            self.crash(&[id])?;
            self.restart(&[id])?;
        }
        self.end_event();
        Ok(())
    }

    /// Returns the number of a replica's votes, if it is a candidate or a pre-candidate.
    pub(super) fn votes_of(&self, id: ReplicaId) -> Option<usize> {
        Some(self.candidacy(id)?.votes.len())
    }

    /// Returns a sentence about a candidate's votes.
    pub(super) fn vote_count(&self, id: ReplicaId) -> Option<Text> {
        let votes = &self.candidacy(id)?.votes;
        let tally = self.tally(id, &|voter| votes.contains(&voter));
        let (name, count, majority) = (self.name(id), tally.count, tally.majority);
        Some(tally.explained(if self.is_pre_candidate(id) {
            sentence!(pre_vote_tally, name, count, majority)
        } else {
            sentence!(tally, name, count, majority)
        }))
    }

    fn candidacy(&self, id: ReplicaId) -> Option<&Candidate> {
        match self.world.running_replica(id)?.role() {
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => Some(candidate),
            _ => None,
        }
    }

    fn is_pre_candidate(&self, id: ReplicaId) -> bool {
        self.role(id) == Some(RoleKind::PreCandidate)
    }

    fn vote_request(&self, candidate: ReplicaId, voter: ReplicaId) -> Option<MessageView> {
        let mut requests = self.waiting.vote_requests.iter().copied();
        requests.find(|request| {
            replica_at(request.from) == candidate && replica_at(request.to) == voter
        })
    }
}
