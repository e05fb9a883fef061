//! Delivers, delays and loses messages.

use std::mem::take;

use raftarium_sentence::{Text, sentence};

use super::{Director, Outcome};
use crate::raft::{Body, ReplicaId};
use crate::sim::action::Action;
use crate::sim::view::{BodyView, Endpoint, MessageKind, MessageView};
use crate::story::grammar::{Delivery, Group};
use crate::story::{MessageFate, StoryMessage};

/// The messages that a line may still use.
#[derive(Default)]
pub(super) struct Waiting {
    /// The requests of each replica's latest election. `asks` delivers copies of them.
    pub(super) vote_requests: Vec<MessageView>,
    /// The replies to clients that the present line has caused.
    pub(super) answers: Vec<MessageView>,
    delayed: Vec<MessageView>,
    /// The replies to the delayed messages that have arrived.
    late_replies: Vec<MessageView>,
}

impl Director<'_> {
    /// Returns the receivers of a line. `all` means those that the sender can reach.
    pub(super) fn receivers(
        &self,
        from: ReplicaId,
        named: &[ReplicaId],
        fate: MessageFate,
    ) -> Outcome<Group> {
        let mut receivers = self.or_those(named, &|to| {
            fate == MessageFate::Delayed || self.reaches(from, to).is_ok()
        });
        receivers.retain(|&to| to != from);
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
        let replies = self.travel(requests, delivery.request)?;
        let sentences = self.event.sentences[earlier..].to_vec();
        self.end_event();
        self.travel(&replies, delivery.reply)?;
        Ok(sentences)
    }

    pub(super) fn deliver_delayed(&mut self, at: &[ReplicaId]) -> Outcome {
        let mut messages = self.waiting.delayed.clone();
        messages.retain(|message| at.is_empty() || at.contains(&replica_at(message.to)));
        if messages.is_empty() {
            return Err(sentence!(nothing_delayed));
        }
        let replies = self.deliver_late(&messages)?;
        self.waiting.late_replies.extend(replies);
        Ok(())
    }

    pub(super) fn deliver_replies(&mut self) -> Outcome {
        let mut replies = take(&mut self.waiting.late_replies);
        replies.extend(
            self.waiting
                .delayed
                .iter()
                .filter(|message| !is_request(message)),
        );
        if replies.is_empty() {
            return Err(sentence!(no_reply_waits));
        }
        self.deliver_late(&replies).map(drop)
    }

    /// Drops the messages that no later line can use.
    pub(super) fn drop_unused(&mut self) -> Outcome {
        let Waiting {
            vote_requests,
            answers,
            delayed,
            late_replies,
        } = &self.waiting;
        let kept = [vote_requests, answers, delayed, late_replies]
            .into_iter()
            .flatten();
        let mut kept: Vec<u64> = kept.map(|message| message.id.0).collect();
        kept.sort_unstable();
        let unused: Vec<MessageView> = self
            .world
            .messages()
            .filter(|message| kept.binary_search(&message.id.0).is_err())
            .collect();
        unused
            .iter()
            .try_for_each(|unused| self.act(Action::Drop { message: unused.id }).map(drop))
    }

    /// Adds a message to the picture.
    pub(super) fn show(&mut self, message: &MessageView, label: Text, fate: MessageFate) {
        let prev_log_index = match self.body(message) {
            Some(Body::AppendEntries { prev_log, .. }) => Some(prev_log.index.0),
            Some(Body::AppendRejected { prev_log_index, .. }) => Some(prev_log_index.0),
            _ => None,
        };
        self.event.messages.push(StoryMessage {
            id: message.id.0,
            from: replica_at(message.from).0,
            to: replica_at(message.to).0,
            kind: message.kind,
            term: message.term.0,
            label,
            prev_log_index,
            fate,
        });
    }

    pub(super) fn body(&self, message: &MessageView) -> Option<Body> {
        match self.world.message_detail(message.id)?.body {
            BodyView::Raft(body) => Some(body),
            BodyView::Client(_) => None,
        }
    }

    fn reaches(&self, from: ReplicaId, to: ReplicaId) -> Outcome {
        self.running(to)?;
        if self.side(from) != self.side(to) {
            return Err(sentence!(
                is_split,
                name = self.name(from),
                other = self.name(to)
            ));
        }
        Ok(())
    }

    fn deliver_late(&mut self, messages: &[MessageView]) -> Outcome<Vec<MessageView>> {
        let mut replies = Vec::new();
        for message in messages {
            let (from, to) = (replica_at(message.from), replica_at(message.to));
            self.reaches(from, to)?;
            self.waiting.delayed.retain(|other| other.id != message.id);
            self.narrate(sentence!(
                arrives_late,
                name = self.name(from),
                other = self.name(to),
                term = message.term.0
            ));
            replies.extend(self.travel(&[*message], MessageFate::Arrives)?);
        }
        Ok(replies)
    }

    /// Gives messages between replicas their fate, and returns the replies.
    fn travel(&mut self, messages: &[MessageView], fate: MessageFate) -> Outcome<Vec<MessageView>> {
        let mut replies = Vec::new();
        for message in messages {
            self.show(message, self.label(message), fate);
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
                MessageFate::Delayed => {
                    self.narrate(if is_request(message) {
                        sentence!(message_delayed, name, other)
                    } else {
                        sentence!(reply_delayed, name, other)
                    });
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
        let sent = self.act(Action::Deliver {
            message: message.id,
        })?;
        let reply = sent.into_iter().find(|sent| !is_request(sent));
        let is_ignored = if is_request(message) {
            reply.is_none()
        } else {
            self.term(to) < message.term.0
        };
        match (body, &reply) {
            (Some(Body::RequestVote { last_log, .. }), Some(reply)) => {
                self.describe_vote(message, last_log, reply);
            }
            (Some(request), Some(reply)) => self.describe_rejection(&request, reply),
            _ if is_ignored && self.world.violation().is_none() => {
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

    fn label(&self, message: &MessageView) -> Text {
        match message.kind {
            MessageKind::RequestVote => sentence!(label_vote),
            MessageKind::VoteGranted => sentence!(label_yes),
            MessageKind::AppendAccepted => sentence!(label_ok),
            MessageKind::VoteDenied | MessageKind::AppendRejected => sentence!(label_no),
            MessageKind::InstallSnapshot => sentence!(label_snapshot),
            _ => match self
                .world
                .message_detail(message.id)
                .as_ref()
                .map(|detail| &detail.entries[..])
            {
                None | Some([]) => Text::default(),
                Some([entry]) if !self.command_of(entry).is_empty() => self.command_of(entry),
                Some([entry]) => sentence!(label_entry, index = entry.index.0),
                Some(entries) => sentence!(label_entries, count = entries.len()),
            },
        }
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
    use MessageKind::{AppendEntries, Heartbeat, InstallSnapshot, RequestVote};
    matches!(
        message.kind,
        RequestVote | Heartbeat | AppendEntries | InstallSnapshot
    )
}
