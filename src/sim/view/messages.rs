//! Views of messages: a summary of each message in flight, for drawing a frame, and the full contents of a
//! single message.

use raftarium_raft::kv::Answer;
use raftarium_raft::{self as raft, ReplicaId, Term};
use serde::{Deserialize, Serialize};

use super::{CommandView, Endpoint, EntryView};
use crate::scenario::action::MessageId;

/// Defines the `MessageKind` enum, and a list of all kinds in numeric order.
macro_rules! message_kinds {
    ($($(#[$doc:meta])* $kind:ident = $number:literal, $name:literal;)*) => {
        /// The kind of a message.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
        #[repr(u8)]
        pub enum MessageKind {
            $($(#[$doc])* #[serde(rename = $name)] $kind = $number,)*
        }

        impl MessageKind {
            /// All kinds, in the order of their numbers.
            pub const ALL: [Self; [$($number),*].len()] = [$(Self::$kind),*];

            /// Returns the kind's name in files.
            pub fn name(self) -> &'static str {
                match self { $(Self::$kind => $name,)* }
            }
        }
    };
}

message_kinds! {
    /// A candidate asks for a vote.
    RequestVote = 0, "request_vote";
    /// The vote is granted.
    VoteGranted = 1, "vote_granted";
    /// The vote is denied.
    VoteDenied = 2, "vote_denied";
    /// An `AppendEntries` without entries.
    Heartbeat = 3, "heartbeat";
    /// An `AppendEntries` with entries.
    AppendEntries = 4, "append_entries";
    /// A follower accepts an `AppendEntries`, because its log matches the leader's.
    AppendAccepted = 5, "append_accepted";
    /// A follower rejects an `AppendEntries`, because its log does not match or the sender's term is
    /// outdated.
    AppendRejected = 6, "append_rejected";
    /// A client sends a request to a replica.
    ClientRequest = 7, "client_request";
    /// A replica answers a client.
    ClientAnswer = 8, "client_answer";
    /// A replica declines a client's request: it redirects the client to another replica, or replies that it
    /// is too busy.
    ClientRedirect = 9, "client_redirect";
    /// A pre-candidate asks whether it would get a vote.
    RequestPreVote = 10, "request_pre_vote";
    /// A replica tells a pre-candidate that it would vote for it.
    PreVoteGranted = 11, "pre_vote_granted";
    /// A replica tells a pre-candidate that it would not vote for it.
    PreVoteDenied = 12, "pre_vote_denied";
    /// A chunk of a snapshot.
    InstallSnapshot = 13, "install_snapshot";
    /// A follower acknowledges a part of a snapshot.
    SnapshotReceived = 14, "snapshot_received";
    /// A follower asks for a read index.
    ReadIndex = 15, "read_index";
    /// The leader answers a follower's request for a read index.
    ReadIndexAnswer = 16, "read_index_answer";
    /// The leader tells its successor to start an election at once.
    TimeoutNow = 17, "timeout_now";
    /// A candidate that was denied a vote requests the entries that its log lacks.
    FetchLog = 18, "fetch_log";
    /// The replica that denied a vote sends its entries to the candidate.
    FetchedEntries = 19, "fetched_entries";
    /// The replica that denied a vote sends a chunk of its snapshot to the candidate.
    FetchedSnapshot = 20, "fetched_snapshot";
}

/// A summary of a message in flight, with the data needed to draw a frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct MessageView {
    /// The message's ID.
    pub id: MessageId,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// The kind of the message.
    pub kind: MessageKind,
    /// The term that the message carries, or zero for a message to or from a client.
    pub term: Term,
    /// The number of entries that the message carries.
    pub entries: u32,
    /// The time at which the message was sent, in microseconds of virtual time, plus any time for which it
    /// was held. With this adjustment, its position on the link can be computed from the times alone.
    pub sent_us: u64,
    /// The time at which the message arrives, or would arrive if it were not lost. In a run by hand, no arrival is
    /// planned, and this equals `sent_us`.
    pub arrive_us: u64,
    /// The time at which the message will be lost, or `None` if it is expected to arrive.
    pub lost_us: Option<u64>,
    /// The time since which the message has been held: by an action, in a clogged link, or at a paused
    /// receiver.
    pub held_us: Option<u64>,
    /// True if the message is a duplicate of another message.
    pub duplicate: bool,
    /// True in a run by hand if the message's term is earlier than the latest term of any replica, unless the latest
    /// move has sent the message. A client's messages have no term, and are never old.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(target_family = "wasm", tsify(optional))]
    pub old: bool,
}

/// The full contents of one message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct MessageDetail {
    /// The summary of the message that a frame shows.
    pub view: MessageView,
    /// The message's body, without the entries and the snapshot bytes, which have their own fields.
    pub body: BodyView,
    /// The entries that the message carries.
    pub entries: Vec<EntryView>,
    /// The number of snapshot bytes that the message carries.
    pub chunk_bytes: u64,
    /// A short label for the message's contents, in the format of
    /// [`World::log_commands`](crate::World::log_commands): `x=1`, or `3 entries`. It is empty if the message
    /// has neither a command nor entries.
    pub short: String,
}

/// A message that a step of the narration [waits for](crate::scenario::StoryEvent::Arrived).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoryMessage {
    /// The number of the step, from 0.
    pub step: u32,
    /// True if the message has arrived in this very microsecond, and false if it is in flight.
    pub has_arrived: bool,
    /// The message.
    pub message: MessageDetail,
}

/// The body of a message, with the field names of the Raft paper.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum BodyView {
    /// A message from one replica to another.
    Raft(raft::Body),
    /// A message between a client and a replica.
    Client(ClientBodyView),
}

/// The body of a message between a client and a replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ClientBodyView {
    /// A client's request.
    Request {
        /// The command.
        command: CommandView,
    },
    /// The answer to a client.
    Answer {
        /// The number of the request.
        sequence: u64,
        /// The store's answer to the request.
        answer: Answer,
    },
    /// The replica is the leader, but cannot accept the request now.
    Busy {
        /// The number of the request.
        sequence: u64,
    },
    /// The replica tells the client to send the request to another replica.
    Redirect {
        /// The number of the request.
        sequence: u64,
        /// The leader, if the replica knows one.
        leader: Option<ReplicaId>,
    },
}
