//! A happening: one node of the event graph.

use std::ops::Range;

use raftarium_raft::kv::{Answer, ClientId, Operation};
use raftarium_raft::{Decision, LogIndex, Refusal, ReplicaId, Term};
use serde::Serialize;

use crate::scenario::action::{Action, MessageId};
use crate::view::trace::{AttemptEnd, LossCause, TraceEvent};
use crate::view::{Endpoint, MessageKind, RoleKind};

/// The number of a happening in its [graph](super::CausalGraph). Later happenings have higher numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct HappeningId(pub u32);

/// The place where a happening occurred.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Place {
    /// At a replica, its clock and disk included.
    Replica(ReplicaId),
    /// At a client.
    Client(ClientId),
    /// In the network, while a message is in flight.
    Network,
    /// Outside the cluster: the user or the scenario acted.
    Outside,
}

/// One node of the event graph, such as a sent message or a finished disk write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Happening {
    /// The time of the happening, in microseconds of virtual time.
    pub at_us: u64,
    /// The number of the world's event during which the happening occurred.
    pub event: u64,
    /// The place where the happening occurred.
    pub place: Place,
    /// The previous happening at the same replica or client. `None` if it is unknown, or if the place is the
    /// network or the outside.
    pub previous: Option<HappeningId>,
    /// The range of this happening's causes in the graph's shared list of causes. `previous` is stored
    /// separately.
    #[serde(skip)]
    pub(super) causes: Range<u32>,
    /// The kind of the happening, with its details.
    pub what: What,
}

/// The kind of a happening, with its details.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum What {
    // --- messages ---
    /// A message is sent.
    Sent(MessageSummary),
    /// A message is received.
    Received {
        /// The message.
        letter: MessageSummary,
        /// The way in which the receiver handles the message.
        outcome: Outcome,
    },
    /// A message is lost.
    Lost {
        /// The message.
        letter: MessageSummary,
        /// The reason for the loss.
        cause: LossCause,
        /// The fraction of its route that the message had travelled, in millionths.
        way_ppm: u32,
    },

    // --- a replica ---
    /// The replica starts from the state on its disk.
    Started {},
    /// The replica crashes.
    Crashed {},
    /// The replica is paused.
    Paused {},
    /// The replica resumes after a pause.
    Resumed {},
    /// One of the replica's timers expires, or a clock tick makes the replica act for another reason.
    TimedOut {
        /// The replica's role at the timeout. A leader's timer is the heartbeat timer.
        role: RoleKind,
    },
    /// A protocol rule makes a decision.
    Decided(Decision),
    /// The replica's role or term changes.
    Became {
        /// The new role.
        role: RoleKind,
        /// The new term.
        term: Term,
        /// The previous term.
        before: Term,
    },
    /// The replica appends entries to its log.
    Appended {
        /// The index of the first appended entry.
        first: LogIndex,
        /// The index of the last appended entry.
        last: LogIndex,
        /// The term of the last appended entry.
        term: Term,
    },
    /// The replica truncates the end of its log.
    Truncated {
        /// The index of the last entry that the replica keeps.
        last_index: LogIndex,
    },
    /// The replica learns that entries are committed.
    Committed {
        /// The index of the first newly committed entry.
        first: LogIndex,
        /// The index of the last newly committed entry.
        last: LogIndex,
    },
    /// The replica's disk has persisted the changes of a step.
    Wrote {
        /// The last index on the disk.
        last_index: LogIndex,
        /// The term on the disk.
        term: Term,
        /// True if the term or the vote was written.
        vote: bool,
    },
    /// The replica applies an entry to its store.
    Applied {
        /// The index of the applied entry.
        index: LogIndex,
    },
    /// The replica restores its state from a snapshot that it received.
    Restored {
        /// The index of the last entry that the snapshot covers.
        index: LogIndex,
    },
    /// The replica takes a snapshot.
    SnapshotTaken {
        /// The index of the last entry that the snapshot covers.
        index: LogIndex,
    },
    /// The replica serves a read that does not go through the log.
    ReadServed {
        /// The client that requested the read.
        client: ClientId,
        /// The sequence number of the client's request.
        sequence: u64,
        /// The index up to which the store had applied the log when it was read.
        index: LogIndex,
    },

    // --- a client ---
    /// The client is given an operation to perform.
    Asked {
        /// The sequence number of the client's request.
        sequence: u64,
        /// The requested operation.
        operation: Box<Operation>,
    },
    /// The client receives the answer to its request.
    Told {
        /// The sequence number of the client's request.
        sequence: u64,
        /// The requested operation.
        operation: Box<Operation>,
        /// The answer that the client received.
        answer: Box<Answer>,
    },
    /// The client gives up on a request. The operation may have taken effect, or may still do so.
    GaveUp {
        /// The sequence number of the client's request.
        sequence: u64,
        /// The requested operation.
        operation: Box<Operation>,
        /// The number of times that the client sent the request.
        attempts: u32,
        /// The reason why the last attempt ended.
        cause: AttemptEnd,
    },
    /// The client's session has expired, and the client has opened a new one.
    SessionRenewed {
        /// The number of the new session.
        session: u32,
    },

    // --- outside ---
    /// The user or the scenario performs an action.
    Done(Box<Action>),
    /// A checker or the progress watchdog reports a violated safety property, a stale read or a lack of
    /// progress.
    Noted(Box<TraceEvent>),
}

/// A summary of a message, without its payload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct MessageSummary {
    /// The message's ID.
    pub message: MessageId,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// The kind of the message.
    pub kind: MessageKind,
    /// The term that the message carries, or zero for a message to or from a client.
    pub term: Term,
    /// For a Raft message, the last log index that it refers to, or zero if it refers to none. For a message
    /// to or from a client, the sequence number of the request.
    pub number: u64,
    /// The number of entries that the message carries.
    pub entries: u32,
    /// True if the message is a duplicate of another message.
    pub duplicate: bool,
}

/// The way in which a receiver handles a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Outcome {
    /// The receiver processes the message, whatever the result.
    Taken,
    /// The message is malformed: no correct replica would send it.
    Refused(Refusal),
    /// The receiver rejects or ignores the message, because it is from an older term (§5.1).
    OlderTerm {
        /// The receiver's term.
        current: Term,
        /// True if the receiver rejects the message with a reply, and false if it ignores the message.
        rejected: bool,
    },
    /// The receiver ignores the message, because it answers a request that is no longer pending or asks for
    /// something that a replica in the receiver's role does not do.
    NotAsked {
        /// The receiver's role.
        role: RoleKind,
    },
    /// The message requests or supplies part of a log (`FetchLog` or a reply to it), and has no effect on the
    /// receiver.
    NothingNew,
}

impl Happening {
    /// Returns the message that this happening sends, receives or loses, if any.
    pub fn letter(&self) -> Option<&MessageSummary> {
        match &self.what {
            What::Sent(letter) | What::Received { letter, .. } | What::Lost { letter, .. } => {
                Some(letter)
            }
            _ => None,
        }
    }

    /// Returns the replica at which this happening occurred, if any.
    pub fn replica(&self) -> Option<ReplicaId> {
        match self.place {
            Place::Replica(id) => Some(id),
            _ => None,
        }
    }
}

impl From<Endpoint> for Place {
    fn from(endpoint: Endpoint) -> Self {
        match endpoint {
            Endpoint::Replica(id) => Self::Replica(id),
            Endpoint::Client(id) => Self::Client(id),
        }
    }
}
