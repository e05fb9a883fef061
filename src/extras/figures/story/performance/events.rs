//! An *event* of a performed story, and the messages that travel in it.
//!
//! `A sends to B, once` gives two events: B gets the message and its log grows; then A gets the reply and commits.
//!
//! Replicas count from 1. A *lifeline* is a replica's line through time in the picture. A question is *open* until the
//! reader has answered it. A *harm* is the damage that a bug has done.

use raftarium_sentence::Text;
use raftarium_sim::property::harm::HarmReport;
use raftarium_sim::view::MessageKind;
use serde::Serialize;

use super::ReplicaChange;

/// The ID that stands for the client, as the sender or the receiver of a [`StoryMessage`].
pub(in crate::story) const CLIENT: u16 = 0;

/// One movement of the picture: messages travel together, and then replicas change.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct PerformedEvent {
    /// The number of the line that causes the event.
    pub line: usize,
    /// The sentences that describe it. A routine reply has none.
    pub sentences: Vec<Text>,
    /// The reason why it occurs, which decides whether an open question shows it.
    #[serde(skip)]
    pub origin: Origin,
    /// The messages that travel.
    #[serde(skip)]
    pub messages: Vec<StoryMessage>,
    /// The replicas that differ afterwards.
    #[serde(skip)]
    pub changes: Vec<ReplicaChange>,
    /// A few words for a replica's lifeline, about something that its change does not show.
    #[serde(skip)]
    pub remarks: Vec<(u16, Text)>,
    /// A few words about the requests that wait afterwards.
    #[serde(skip)]
    pub waiting: Text,
    /// The harm that the event does.
    pub harm: Option<HarmReport>,
}

/// The reason why an event occurs.
#[derive(Clone, Debug, Default)]
pub enum Origin {
    /// The line itself says so, as with a crash, a timeout or its first messages.
    Cause {
        /// A few words for some lifelines, which name the event without its effects.
        remarks: Vec<(u16, Text)>,
    },
    /// Raft has decided it, as with a reply or a second attempt.
    #[default]
    Result,
    /// It is a result that follows only from a commit: a further heartbeat, or the reply to it.
    Announcement,
    /// It is the result that a client gets.
    Answer,
}

/// A message on its way.
#[derive(Clone, Debug)]
pub struct StoryMessage {
    /// The ID. A delayed message has the same ID when it arrives.
    pub id: u64,
    /// The sender.
    pub from: u16,
    /// The receiver.
    pub to: u16,
    /// The kind.
    pub kind: MessageKind,
    /// The sender's term, or 0 for a message of a client or to one.
    pub term: u64,
    /// The name of its RPC. An answer to a client has the command that it answers.
    pub title: Text,
    /// Its contents in a few words.
    pub label: Text,
    /// Its fields, by the names of the paper's Figure 2.
    pub fields: Vec<(&'static str, String)>,
    /// The ID of its reply.
    pub reply: Option<u64>,
    /// The reason why its receiver refuses it, in a few words.
    pub refusal: Option<Text>,
    /// True if an earlier event has delayed it.
    pub is_late: bool,
    /// The end of its journey in this event.
    pub fate: MessageFate,
}

/// The end of a message's journey.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MessageFate {
    /// The message arrives.
    #[default]
    Arrives,
    /// The message disappears on the way.
    Lost,
    /// The message stays on the way, until a later event has it again.
    Delayed,
}
