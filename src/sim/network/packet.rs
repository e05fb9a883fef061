//! Packets: messages together with their addresses and delivery state.

use std::sync::Arc;

use raftarium_raft::kv::{Answer, Command};
use raftarium_raft::{self as raft, Entries, ReplicaId, Term, VotePurpose};

use crate::scenario::ReadMode;
use crate::scenario::action::MessageId;
use crate::schedule::Appointment;
use crate::view::trace::LossCause;
use crate::view::{Endpoint, MessageKind};

/// A message in the network.
#[derive(Clone, Debug)]
pub(crate) struct Packet {
    pub(crate) id: MessageId,
    pub(crate) from: Endpoint,
    pub(crate) to: Endpoint,
    pub(crate) body: Body,
    /// The time at which the packet was sent. Releasing a held packet advances this time by the duration of
    /// the hold, so that the packet continues from the same position.
    pub(crate) sent_us: u64,
    /// The time at which the packet arrives, or would arrive if it were not lost.
    pub(crate) arrive_us: u64,
    pub(crate) fate: Fate,
    pub(crate) whereabouts: Whereabouts,
    /// True if the packet is a duplicate of another.
    pub(crate) duplicate: bool,
}

/// The outcome planned for a packet when it is sent: it reaches the end of its link, or is lost on the way.
/// An explicit action can override the plan. A packet that reaches the end may still be lost there, for
/// example if the link has since been cut or the receiver has crashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Arrives,
    Lost { at_us: u64, cause: LossCause },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Whereabouts {
    /// The packet is in flight, and its arrival or loss is scheduled.
    Travelling(Appointment),
    /// The packet of a run by hand waits until an action delivers or drops it.
    Waiting,
    /// The packet is held by an explicit action.
    Held { since_us: u64 },
    /// The packet waits at the end of a clogged link.
    Clogged { since_us: u64 },
    /// The packet has arrived, but its receiver is paused.
    AtTheDoor { since_us: u64 },
}

/// The approximate size of a packet in bytes, excluding its payload.
const PACKET_BYTES: usize = 256;

/// The payload of a packet.
#[derive(Clone, Debug)]
pub(crate) enum Body {
    Raft(raft::Message),
    /// A client's request to execute a command.
    Request {
        command: Arc<Command>,
        /// The read mode that the client requests for a read, if any.
        reads: Option<ReadMode>,
    },
    Answer {
        sequence: u64,
        answer: Answer,
    },
    /// A reply that the replica is the leader but cannot accept the request now.
    Busy {
        sequence: u64,
    },
    /// A reply that the replica is not the leader.
    Redirect {
        sequence: u64,
        leader: Option<ReplicaId>,
    },
}

impl Body {
    pub(crate) fn kind(&self) -> MessageKind {
        match self {
            Self::Raft(message) => match &message.body {
                raft::Body::RequestVote {
                    purpose: VotePurpose::PreVote,
                    ..
                } => MessageKind::RequestPreVote,
                raft::Body::RequestVote { .. } => MessageKind::RequestVote,
                raft::Body::Vote {
                    granted, pre_vote, ..
                } => match (granted, pre_vote) {
                    (true, false) => MessageKind::VoteGranted,
                    (false, false) => MessageKind::VoteDenied,
                    (true, true) => MessageKind::PreVoteGranted,
                    (false, true) => MessageKind::PreVoteDenied,
                },
                raft::Body::AppendEntries { entries, .. } if entries.is_empty() => {
                    MessageKind::Heartbeat
                }
                raft::Body::AppendEntries { .. } => MessageKind::AppendEntries,
                raft::Body::AppendAccepted { .. } => MessageKind::AppendAccepted,
                raft::Body::AppendRejected { .. } | raft::Body::AppendStale => {
                    MessageKind::AppendRejected
                }
                raft::Body::InstallSnapshot { .. } => MessageKind::InstallSnapshot,
                raft::Body::SnapshotReceived { .. } => MessageKind::SnapshotReceived,
                raft::Body::ReadIndex { .. } => MessageKind::ReadIndex,
                raft::Body::ReadIndexAnswer { .. } => MessageKind::ReadIndexAnswer,
                raft::Body::TimeoutNow => MessageKind::TimeoutNow,
                raft::Body::FetchLog { .. } => MessageKind::FetchLog,
                raft::Body::FetchedEntries { .. } => MessageKind::FetchedEntries,
                raft::Body::FetchedSnapshot { .. } => MessageKind::FetchedSnapshot,
            },
            Self::Request { .. } => MessageKind::ClientRequest,
            Self::Answer { .. } => MessageKind::ClientAnswer,
            Self::Redirect { .. } | Self::Busy { .. } => MessageKind::ClientRedirect,
        }
    }

    /// Returns the term of a Raft message, or zero for a message to or from a client.
    pub(crate) fn term(&self) -> Term {
        match self {
            Self::Raft(message) => message.term,
            _ => Term(0),
        }
    }

    /// Returns the packet's approximate memory use in bytes. The value never changes, so the network can add
    /// it on sending and subtract it on removal.
    pub(crate) fn weight(&self) -> usize {
        let carried = match self {
            Self::Raft(message) => {
                let bytes = message.body.entries().weight();
                usize::try_from(bytes).unwrap_or(usize::MAX / 2) + self.chunk().len()
            }
            Self::Request { command, .. } => command.operation.weight(),
            Self::Answer { answer, .. } => answer.weight(),
            Self::Busy { .. } | Self::Redirect { .. } => 0,
        };
        PACKET_BYTES + carried
    }

    /// Returns the entries in a Raft message, or `None` for a message to or from a client.
    pub(crate) fn entries(&self) -> Option<&Entries> {
        match self {
            Self::Raft(message) => Some(message.body.entries()),
            _ => None,
        }
    }

    /// Returns the snapshot bytes in the message, which are empty if it carries none.
    pub(crate) fn chunk(&self) -> &[u8] {
        match self {
            Self::Raft(message) => message.body.chunk(),
            _ => &[],
        }
    }
}

impl Packet {
    /// Returns the time at which the packet is due to arrive or be lost.
    pub(crate) fn due_us(&self) -> u64 {
        match self.fate {
            Fate::Arrives => self.arrive_us,
            Fate::Lost { at_us, .. } => at_us,
        }
    }

    /// Returns the time at which the packet stopped moving, or `None` if it is travelling or has never moved.
    pub(crate) fn held_us(&self) -> Option<u64> {
        match self.whereabouts {
            Whereabouts::Travelling(_) | Whereabouts::Waiting => None,
            Whereabouts::Held { since_us }
            | Whereabouts::Clogged { since_us }
            | Whereabouts::AtTheDoor { since_us } => Some(since_us),
        }
    }

    /// Returns the fraction of its journey that the packet has completed, in parts per million. A held packet
    /// does not advance, and one in a run by hand waits half-way.
    pub(crate) fn way_ppm(&self, now_us: u64) -> u32 {
        const WHOLE: u64 = 1_000_000;
        const HALF: u32 = 500_000;
        if self.whereabouts == Whereabouts::Waiting {
            return HALF;
        }
        let then_us = self.held_us().unwrap_or(now_us);
        let travelled_us = then_us.saturating_sub(self.sent_us);
        let way_us = self.arrive_us.saturating_sub(self.sent_us).max(1);
        // For extremely long journeys the product saturates and the fraction is too small. This affects only
        // rendering.
        let share = travelled_us.saturating_mul(WHOLE) / way_us;
        u32::try_from(share.min(WHOLE)).expect("a million fits")
    }
}
