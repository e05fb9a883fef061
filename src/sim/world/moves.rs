//! Delivers messages at an action's request, one or a whole round, and records what each has done in a run by hand.

use raftarium_raft::{Log, ReplicaId, Role, Term};

use super::World;
use crate::causality::{MessageSummary, Outcome};
use crate::client::Client;
use crate::network::packet::{Body, Packet};
use crate::scenario::action::MessageId;
use crate::server::Server;
use crate::view::moves::{Delivery, Overwritten, ReceiverState};
use crate::view::{Endpoint, EntryView};

impl World {
    /// Returns the messages that the latest move of a run by hand has delivered, in order.
    #[doc(hidden)]
    pub fn deliveries(&self) -> &[Delivery] {
        &self.observers.deliveries
    }

    /// Returns a test for [old](crate::view::MessageView::old) messages. `moved_us` is the time of the latest move.
    pub(super) fn is_old(&self, moved_us: u64) -> impl Fn(&Packet) -> bool + use<> {
        let latest = if self.scenario.by_hand {
            self.servers.iter().map(Server::term).max()
        } else {
            None
        };
        let latest = latest.unwrap_or(Term(0));
        move |packet| {
            matches!(&packet.body, Body::Raft(message) if message.term < latest)
                && packet.sent_us < moved_us
        }
    }

    /// Returns the messages that `deliver_all` delivers after the move at `moved_us`, in the order of their sending.
    pub(super) fn round(&self, moved_us: u64) -> Vec<MessageId> {
        let is_old = self.is_old(moved_us);
        let can_receive = |end| match end {
            Endpoint::Replica(id) => self.server(id).is_running(),
            Endpoint::Client(id) => !self.clients.get(id).is_some_and(Client::is_away),
        };
        (self.network.packets())
            .filter(|packet| !is_old(packet) && can_receive(packet.to))
            .map(|packet| packet.id)
            .collect()
    }

    /// Delivers one round of messages, up to the first that breaks a property.
    pub(super) fn deliver_round(&mut self) {
        // The time already includes this move.
        for message in self.round(self.now_us - self.scenario.move_us()) {
            if self.violation().is_some() {
                return;
            }
            if let Some(tracer) = &mut self.observers.tracer {
                tracer.return_to_action();
            }
            self.deliver(message);
        }
    }

    /// Delivers a message that an action has chosen.
    pub(super) fn deliver(&mut self, id: MessageId) {
        if !self.scenario.by_hand {
            self.hand_over(id);
            return;
        }
        let Some(packet) = self.network.get(id) else {
            return;
        };
        let receiver = match packet.to {
            Endpoint::Replica(replica) => Some(replica),
            Endpoint::Client(_) => None,
        };
        let old_log = receiver.map(|replica| self.log_of(replica).clone());
        let newest = MessageId(self.network.sent().total());
        let mut delivery = Delivery {
            message: MessageSummary::of(packet),
            outcome: Outcome::Taken,
            decisions: Vec::new(),
            sent: Vec::new(),
            before: receiver.and_then(|replica| self.receiver_state(replica)),
            after: None,
            overwritten: None,
        };
        // The observers add the outcome and the decisions while the receiver takes its step.
        self.observers.deliveries.push(delivery);
        self.hand_over(id);
        delivery = self.observers.deliveries.pop().expect("it was just added");
        let sent = self.network.packets_after(newest);
        delivery.sent = sent.map(MessageSummary::of).collect();
        if let Some((replica, old_log)) = receiver.zip(old_log) {
            delivery.after = self.receiver_state(replica);
            delivery.overwritten = self.overwritten(replica, &old_log);
        }
        self.observers.deliveries.push(delivery);
    }

    fn receiver_state(&self, id: ReplicaId) -> Option<ReceiverState> {
        let server = self.server(id);
        let replica = &server.volatile()?.replica;
        Some(ReceiverState {
            role: server.role(),
            term: replica.term(),
            votes: match replica.role() {
                Role::Candidate(candidate) => candidate.votes.iter().copied().collect(),
                _ => Vec::new(),
            },
            commit_index: replica.commit_index(),
            last_index: replica.log().last_index(),
        })
    }

    /// Returns the entries of `old_log` that a replica has neither kept nor replaced with a snapshot.
    fn overwritten(&self, id: ReplicaId, old_log: &Log) -> Option<Overwritten> {
        let replica = &self.server(id).volatile()?.replica;
        let log = replica.log();
        // Only the end of a log is ever deleted, so most messages need no search.
        let last = old_log.last();
        if log.term_at(last.index) == Some(last.term) {
            return None;
        }
        let deleted: Vec<EntryView> = old_log
            .entries_from(log.first_index().max(old_log.first_index()))
            .filter(|entry| log.term_at(entry.index) != Some(entry.term))
            .map(EntryView::of)
            .collect();
        let with_command = deleted.iter().find(|entry| entry.command.is_some());
        let entry = with_command.or(deleted.first())?.clone();
        let held =
            |other| other == id || self.log_of(other).term_at(entry.index) == Some(entry.term);
        Some(Overwritten {
            was_on_majority: replica.membership().is_quorum(held),
            others: deleted.len() as u64 - 1,
            entry,
        })
    }
}
