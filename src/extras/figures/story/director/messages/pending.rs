//! Keeps the messages that a story may still use, and drops the others from the simulated network.
//!
//! Replicas send more than a story shows. For the line `A sends to B`, the leader A also sends to C. So:
//!
//! 1. After each action of the simulator, [`take_new_messages`] lists the new messages as droppable.
//! 2. The line delivers the message for B, which thereby leaves the network.
//! 3. At the end of the line, [`drop_unused`] drops the message for C, without showing it.

use std::mem::take;

use raftarium_raft::ReplicaId;
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::view::{Endpoint, MessageKind, MessageView};

use super::delayed::DelayedMessages;
use super::sender;
use super::vote_requests::VoteRequests;
use crate::story::director::{Director, Outcome};

/// The messages that have been sent, but not delivered.
#[derive(Default)]
pub(crate) struct PendingMessages {
    /// The messages that wait for a line such as `A asks B`.
    pub(crate) vote_requests: VoteRequests,
    /// The messages that wait for `the delayed message arrives` or `the reply arrives`.
    pub(super) delayed: DelayedMessages,
    /// The replies to clients, which are shown by the end of the line.
    pub(crate) answers: Vec<MessageView>,
    /// The handovers of leadership that lines have begun.
    pub(crate) handovers: Vec<Handover>,
    /// The `TimeoutNow` messages that complete those handovers. They too are shown by the end of the line.
    pub(crate) timeouts_now: Vec<MessageView>,
    /// The sender's commit index for each `AppendEntries`, sorted by ID. The picture shows it with the message.
    pub(crate) leader_commits: Vec<(MessageId, u64)>,
    /// All messages that may still be in the network, except the delayed ones. They are sorted by ID.
    droppable: Vec<MessageId>,
}

/// A leader that a line such as `A hands over to B` has told to hand over.
#[derive(PartialEq, Eq)]
pub(crate) struct Handover {
    pub(crate) leader: ReplicaId,
    pub(crate) term: u64,
}

/// Records the messages that were sent since the last call, and returns those that go to replicas.
pub(crate) fn take_new_messages(director: &mut Director) -> Vec<MessageView> {
    // The network numbers its messages from 1, so the last ID is the number of all messages so far.
    let counters = director.cluster.world.counters();
    let first_id = director.newest_message.0 + 1;
    let last_id = counters.replica_messages + counters.client_messages;
    director.newest_message = MessageId(last_id);

    let pending = &mut director.pending;
    let mut for_replicas = Vec::new();
    for id in first_id..=last_id {
        let Some(detail) = director.cluster.world.message_detail(MessageId(id)) else {
            continue;
        };
        let message = detail.view;
        pending.droppable.push(message.id);
        if pending.completes_handover(&message) {
            pending.timeouts_now.push(message);
        }
        match message.to {
            Endpoint::Replica(_) => for_replicas.push(message),
            Endpoint::Client(_) => pending.answers.push(message),
        }
    }
    for_replicas
}

/// Drops the messages that no later line can use.
pub(crate) fn drop_unused(director: &mut Director) -> Outcome {
    for id in take(&mut director.pending.droppable) {
        if director.pending.is_still_needed(id) {
            // The next call looks at it again.
            director.pending.droppable.push(id);
            continue;
        }
        let is_in_network = director.cluster.world.message_detail(id).is_some();
        if is_in_network {
            director.act(Action::Drop { message: id })?;
        }
    }
    Ok(())
}

impl PendingMessages {
    /// Protects a delayed message from [`drop_unused`].
    pub(super) fn never_drop(&mut self, id: MessageId) {
        if let Ok(position) = self.droppable.binary_search(&id) {
            self.droppable.remove(position);
        }
    }

    /// Forgets the messages of the hidden run that has produced the story's first logs.
    pub(crate) fn forget_history(&mut self) {
        self.vote_requests.clear();
        self.answers.clear();
    }

    /// True for the `TimeoutNow` of a handover that a line has begun. A leader that is removed from the cluster also
    /// sends one, but a story does not deliver that.
    fn completes_handover(&self, message: &MessageView) -> bool {
        if message.kind != MessageKind::TimeoutNow {
            return false;
        }
        self.handovers.contains(&Handover {
            leader: sender(message),
            term: message.term.0,
        })
    }

    fn is_still_needed(&self, id: MessageId) -> bool {
        self.vote_requests.contains(id)
            || self.answers.iter().any(|message| message.id == id)
            || self.timeouts_now.iter().any(|message| message.id == id)
    }
}
