//! Delivers, delays and loses the messages between replicas.
//!
//! A message stays in the simulated network until a line of the story decides what happens to it:
//!
//! | line | the request | its reply | module |
//! |---|---|---|---|
//! | `A sends to B` | arrives | arrives | `round_trip` |
//! | `A sends to B, reply lost` | arrives | is lost | `round_trip` |
//! | `A sends to B, delayed` | stays in the network | does not exist yet | `round_trip` |
//! | `the delayed message arrives` | arrives | stays in the network | `delayed` |
//! | `the reply arrives` | | arrives | `delayed` |
//!
//! `pending` keeps the messages that a later line may use, and drops the others.

mod delayed;
mod pending;
mod round_trip;
mod vote_requests;

pub(super) use delayed::{deliver_delayed, deliver_replies};
pub(super) use pending::{Handover, PendingMessages, drop_unused, take_new_messages};
use raftarium_raft::ReplicaId;
use raftarium_sim::view::{Endpoint, MessageKind, MessageView};
pub(super) use round_trip::exchange;

/// Returns the sender of a message that comes from a replica.
pub(super) fn sender(message: &MessageView) -> ReplicaId {
    replica_at(message.from)
}

/// Returns the receiver of a message that goes to a replica.
pub(super) fn receiver(message: &MessageView) -> ReplicaId {
    replica_at(message.to)
}

fn replica_at(end: Endpoint) -> ReplicaId {
    match end {
        Endpoint::Replica(id) => id,
        Endpoint::Client(_) => unreachable!("the caller knows that this end is a replica"),
    }
}

/// True for a replica's request, and false for its reply.
pub(super) fn is_request(message: &MessageView) -> bool {
    use MessageKind::{
        AppendEntries, Heartbeat, InstallSnapshot, RequestPreVote, RequestVote, TimeoutNow,
    };
    matches!(
        message.kind,
        RequestPreVote | TimeoutNow | RequestVote | Heartbeat | AppendEntries | InstallSnapshot
    )
}

/// True for a request for a vote or a pre-vote.
pub(super) fn is_vote_request(message: &MessageView) -> bool {
    matches!(
        message.kind,
        MessageKind::RequestVote | MessageKind::RequestPreVote
    )
}
