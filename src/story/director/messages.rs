//! Delivers, delays and loses messages.

use std::mem::take;

use raftarium_sentence::{Text, sentence};

use super::{Director, Outcome};
use crate::raft::{Body, Refusal, ReplicaId};
use crate::sim::action::{Action, MessageId};
use crate::sim::view::{BodyView, Endpoint, MessageKind, MessageView};
use crate::story::MessageFate;
use crate::story::grammar::{Delivery, Group};

/// The simulated network loses messages when twice as many are in flight.
const DELAYED_MAX: usize = 50_000;

/// The messages that a line may still use.
#[derive(Default)]
pub(super) struct Waiting {
    /// The requests of each replica's latest election. `asks` delivers copies of them.
    pub(super) vote_requests: Vec<MessageView>,
    /// The replies to clients that the present line has caused.
    pub(super) answers: Vec<MessageView>,
    /// The leaders that a line has told to hand over, with their terms. A removed leader would do so unasked.
    pub(super) handovers: Vec<(ReplicaId, u64)>,
    /// Their messages that start the successor's election.
    pub(super) timeouts_now: Vec<MessageView>,
    /// The sender's commit index for each `AppendEntries`, in order.
    pub(super) leader_commits: Vec<(MessageId, u64)>,
    delayed: Vec<MessageView>,
    /// The replies to the delayed messages that have arrived.
    late_replies: Vec<MessageView>,
    /// The messages that may be in flight, in order. It omits the delayed ones, so that they slow down no later line.
    undelayed: Vec<MessageId>,
}

impl Waiting {
    /// Lets no later line use the messages of the opening table's history, which delays none.
    pub(super) fn release_all(&mut self) {
        self.vote_requests.clear();
        self.answers.clear();
    }
}

impl Director<'_> {
    /// Returns the messages for replicas that were sent since the last call, and keeps those for clients.
    pub(super) fn take_new_messages(&mut self) -> Vec<MessageView> {
        // The network numbers its messages consecutively.
        let counters = self.world.counters();
        let newest = counters.replica_messages + counters.client_messages;
        let ids = (self.newest_message.0 + 1..=newest).map(MessageId);
        self.newest_message = MessageId(newest);
        let mut sent = Vec::new();
        for detail in ids.filter_map(|id| self.world.message_detail(id)) {
            self.waiting.undelayed.push(detail.view.id);
            let sender = (replica_at(detail.view.from), detail.view.term.0);
            if detail.view.kind == MessageKind::TimeoutNow
                && self.waiting.handovers.contains(&sender)
            {
                self.waiting.timeouts_now.push(detail.view);
            }
            match detail.view.to {
                Endpoint::Replica(_) => sent.push(detail.view),
                Endpoint::Client(_) => self.waiting.answers.push(detail.view),
            }
        }
        sent
    }

    /// Returns the receivers of a line. `all` means the members, or the voters, that the sender can reach.
    pub(super) fn receivers(
        &self,
        from: ReplicaId,
        named: &[ReplicaId],
        fate: MessageFate,
        only_voters: bool,
    ) -> Outcome<Group> {
        let configuration = self.configuration(from);
        let is_known = |to| configuration.votes(to) || !only_voters && configuration.contains(to);
        let mut receivers = self.or_those(named, &|to| {
            is_known(to) && (fate == MessageFate::Delayed || self.reaches(from, to).is_ok())
        });
        receivers.retain(|&to| to != from);
        if let Some(&to) = receivers.iter().find(|&&to| !is_known(to)) {
            let (name, other) = (self.name(from), self.name(to));
            return Err(if only_voters {
                sentence!(no_voter_there, name, other)
            } else {
                sentence!(no_member_there, name, other)
            });
        }
        if fate == MessageFate::Arrives {
            receivers
                .iter()
                .try_for_each(|&to| self.reaches(from, to))?;
        }
        Ok(receivers)
    }

    /// Lets requests travel together, and then their replies. Returns the sentences about the requests' arrival.
    pub(super) fn exchange(
        &mut self,
        requests: &[MessageView],
        delivery: Delivery,
    ) -> Outcome<Vec<Text>> {
        let earlier = self.event.sentences.len();
        let mut replies = self.travel(requests, delivery.request)?;
        let mut sentences = self.event.sentences[earlier..].to_vec();
        self.end_event();
        let is_cut = |reply: &mut MessageView| {
            delivery.reply == MessageFate::Arrives
                && self
                    .cuts
                    .contains(&(replica_at(reply.from), replica_at(reply.to)))
        };
        let lost: Vec<_> = replies.extract_if(.., is_cut).collect();
        self.travel(&replies, delivery.reply)?;
        if !lost.is_empty() {
            self.end_event();
            self.travel(&lost, MessageFate::Lost)?;
            sentences.extend_from_slice(&self.event.sentences);
        }
        Ok(sentences)
    }

    pub(super) fn deliver_delayed(&mut self, at: &[ReplicaId]) -> Outcome {
        let is_meant =
            |message: &mut MessageView| at.is_empty() || at.contains(&replica_at(message.to));
        let messages: Vec<_> = self.waiting.delayed.extract_if(.., is_meant).collect();
        if messages.is_empty() {
            return Err(sentence!(nothing_delayed));
        }
        self.deliver_late(&messages)
    }

    pub(super) fn deliver_replies(&mut self) -> Outcome {
        let mut replies = take(&mut self.waiting.late_replies);
        replies.extend(
            self.waiting
                .delayed
                .extract_if(.., |message| !is_request(message)),
        );
        if replies.is_empty() {
            return Err(sentence!(no_reply_waits));
        }
        self.deliver_late(&replies)
    }

    /// Drops the messages that no later line can use.
    pub(super) fn drop_unused(&mut self) -> Outcome {
        for id in take(&mut self.waiting.undelayed) {
            let mut usable = self
                .waiting
                .vote_requests
                .iter()
                .chain(&self.waiting.answers)
                .chain(&self.waiting.timeouts_now);
            if usable.any(|message| message.id == id) {
                self.waiting.undelayed.push(id);
            } else if self.world.message_detail(id).is_some() {
                self.act(Action::Drop { message: id })?;
            }
        }
        Ok(())
    }

    pub(super) fn body(&self, message: &MessageView) -> Option<Body> {
        match self.world.message_detail(message.id)?.body {
            BodyView::Raft(body) => Some(body),
            BodyView::Client(_) => None,
        }
    }

    pub(super) fn reaches(&self, from: ReplicaId, to: ReplicaId) -> Outcome {
        self.running(to)?;
        if self.cuts.contains(&(from, to)) {
            return Err(sentence!(
                is_cut,
                name = self.name(from),
                other = self.name(to)
            ));
        }
        if self.side(from) != self.side(to) {
            return Err(sentence!(
                is_split,
                name = self.name(from),
                other = self.name(to)
            ));
        }
        Ok(())
    }

    /// Delivers delayed messages. Those of one broadcast arrive together, and all replies are delayed in turn.
    fn deliver_late(&mut self, messages: &[MessageView]) -> Outcome {
        let are_together = |one: &MessageView, next: &MessageView| {
            (one.from, one.kind, one.term) == (next.from, next.kind, next.term)
                && replica_at(one.to) < replica_at(next.to)
        };
        for broadcast in messages.chunk_by(are_together) {
            self.end_trust(broadcast)?;
            let mut replies = Vec::new();
            for message in broadcast {
                let (from, to) = (replica_at(message.from), replica_at(message.to));
                self.reaches(from, to)?;
                let (name, other) = (self.name(from), self.name(to));
                self.narrate(sentence!(arrives_late, name, other, term = message.term));
                self.show(message, MessageFate::Arrives).is_late = true;
                replies.extend(self.deliver(message)?);
            }
            self.end_event();
            for reply in replies {
                self.show(&reply, MessageFate::Delayed);
                self.keep_in_flight(&reply);
                self.waiting.late_replies.push(reply);
            }
            self.end_event();
        }
        Ok(())
    }

    fn keep_in_flight(&mut self, message: &MessageView) {
        if let Ok(place) = self.waiting.undelayed.binary_search(&message.id) {
            self.waiting.undelayed.remove(place);
        }
    }

    /// Gives messages between replicas their fate, and returns the replies.
    fn travel(&mut self, messages: &[MessageView], fate: MessageFate) -> Outcome<Vec<MessageView>> {
        let mut replies = Vec::new();
        for message in messages {
            self.show(message, fate);
            let (name, other) = (
                self.name(replica_at(message.from)),
                self.name(replica_at(message.to)),
            );
            match fate {
                MessageFate::Arrives => replies.extend(self.deliver(message)?),
                MessageFate::Lost if !is_request(message) => {
                    self.narrate(sentence!(reply_lost, name, other));
                }
                MessageFate::Lost => self.narrate(sentence!(message_lost, name, other)),
                MessageFate::Delayed if self.waiting.delayed.len() >= DELAYED_MAX => {
                    return Err(sentence!(too_many_delayed, count = DELAYED_MAX));
                }
                MessageFate::Delayed => {
                    self.narrate(if is_request(message) {
                        sentence!(message_delayed, name, other)
                    } else {
                        sentence!(reply_delayed, name, other)
                    });
                    self.keep_in_flight(message);
                    self.waiting.delayed.push(*message);
                }
            }
        }
        Ok(replies)
    }

    /// Delivers a message, describes the receiver's reaction, and returns its reply.
    fn deliver(&mut self, message: &MessageView) -> Outcome<Option<MessageView>> {
        let (from, to) = (replica_at(message.from), replica_at(message.to));
        let (body, next_index) = (self.body(message), self.next_index(to, from));
        let base = self.world.disk_of(to).log.base();
        let sent = self.act(Action::Deliver {
            message: message.id,
        })?;
        let starts_election = self.keep_vote_requests(to, &sent);
        if starts_election {
            self.narrate(sentence!(
                starts_election,
                name = self.name(to),
                term = self.term(to)
            ));
            self.note_vote(to, self.term(to), to);
        }
        let reply = sent.into_iter().find(|sent| !is_request(sent));
        self.last_shown().reply = reply.map(|reply| reply.id.0);
        let is_ignored = if is_request(message) {
            reply.is_none()
                && !starts_election
                && !(message.kind == MessageKind::TimeoutNow && self.leads(to))
        } else {
            self.term(to) < message.term.0
        };
        match (body, &reply) {
            _ if let Some(refusal) = self.refusal => self.describe_guard(from, to, refusal),
            (Some(Body::RequestVote { .. }), _)
                if let Some(decision) = self.vote_decision(message) =>
            {
                self.describe_vote(message, decision, reply.is_some());
            }
            (Some(Body::InstallSnapshot { .. }), Some(reply))
                if reply.kind != MessageKind::AppendRejected
                    && self.world.disk_of(to).log.base() == base =>
            {
                self.narrate(sentence!(needs_no_snapshot, name = self.name(to)));
                self.remark(to, sentence!(label_not_installed));
            }
            (Some(request), Some(reply)) => self.describe_rejection(&request, reply),
            _ if is_ignored && self.world.violation().is_none() => {
                self.remark(to, sentence!(label_ignored));
                self.narrate(sentence!(
                    ignores,
                    name = self.name(to),
                    other = self.name(from)
                ));
            }
            _ => {}
        }
        if self.leads(to) && self.term(to) < message.term.0 {
            self.note_stall(
                sentence!(harm_still_leads, name = self.name(to), term = message.term),
                to,
                None,
            );
        }
        if let Some(index) = self
            .next_index(to, from)
            .filter(|&index| Some(index) < next_index)
        {
            self.narrate(sentence!(
                lowers_next_index,
                name = self.name(to),
                other = self.name(from),
                index
            ));
        }
        Ok(reply)
    }

    /// Explains why a replica drops a message that no correct cluster sends.
    fn describe_guard(&mut self, from: ReplicaId, to: ReplicaId, refusal: Refusal) {
        let reason = match refusal {
            Refusal::SecondLeader { known } => {
                sentence!(guard_second_leader, name = self.name(known))
            }
            other => other.text(),
        };
        let sentence = sentence!(guard, name = self.name(to), other = self.name(from), reason);
        self.doubt(&sentence);
        self.narrate(sentence);
        self.remark(to, sentence!(label_guard));
    }
}

/// Returns the replica at an end of a message, or replica 0 for a client.
pub(super) fn replica_at(end: Endpoint) -> ReplicaId {
    match end {
        Endpoint::Replica(id) => id,
        Endpoint::Client(_) => ReplicaId(0),
    }
}

fn is_request(message: &MessageView) -> bool {
    use MessageKind::{
        AppendEntries, Heartbeat, InstallSnapshot, RequestPreVote, RequestVote, TimeoutNow,
    };
    matches!(
        message.kind,
        RequestPreVote | TimeoutNow | RequestVote | Heartbeat | AppendEntries | InstallSnapshot
    )
}
