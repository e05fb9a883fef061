//! Decides which events of a story share a column of the picture. Such a group is an *exchange*.
//!
//! An event has the `messages` that travel in it, the `changes` that it makes to replicas, and `remarks` about replicas.
//! These five events form three exchanges:
//!
//! ```text
//! A's request reaches B  ┐ one arrow, with a tick at its end
//! B's reply reaches A    ┘
//! A crashes              ┐ different replicas, so the order does not matter
//! B crashes              ┘
//! A restarts               A again, so it needs a new column
//! ```

use super::timeline::ClusterState;
use crate::story::performance::CLIENT;
use crate::story::{MessageFate, PerformedEvent, ReplicaChange, StoryMessage};

/// Messages that travel together, with the replies that arrive at once. Events without messages, such as crashes, form
/// exchanges too.
pub(crate) struct Exchange<'a> {
    pub events: &'a [PerformedEvent],
    /// The messages that get arrows.
    pub messages: &'a [StoryMessage],
    /// The replies that arrive at once. They get only a tick or a cross.
    pub replies: &'a [StoryMessage],
}

impl<'a> Exchange<'a> {
    /// Returns the exchange with which these events begin. There must be at least one event.
    ///
    /// | the first event | example | the exchange |
    /// |---|---|---|
    /// | has no messages, and changes the network | a split | that event |
    /// | has no messages otherwise | a crash | the events that `count_concurrent` counts |
    /// | has messages, and the next event `completes` it | a request whose reply arrives | both events |
    /// | has messages otherwise | a request whose reply is lost | that event |
    pub(super) fn first_of(events: &'a [PerformedEvent], before: &ClusterState) -> Self {
        let first = &events[0];
        let alone = Self {
            events: &events[..1],
            messages: &first.messages,
            replies: &[],
        };
        if first.messages.is_empty() {
            let count = count_concurrent(events, before).max(1);
            return Self {
                events: &events[..count],
                ..alone
            };
        }
        match events.get(1) {
            Some(next) if completes(next, first) => Self {
                events: &events[..2],
                replies: &next.messages,
                ..alone
            },
            _ => alone,
        }
    }

    /// Returns the client's request or the answer to it. Such a message has an exchange to itself.
    pub(super) fn client_message(&self) -> Option<&'a StoryMessage> {
        let first = self.messages.first();
        first.filter(|message| message.from == CLIENT || message.to == CLIENT)
    }

    /// True if one label above the column can stand for all messages.
    pub(super) fn has_one_label(&self) -> bool {
        self.messages
            .iter()
            .all(|message| message.label == self.messages[0].label)
    }

    pub(super) fn changes(&self) -> impl Iterator<Item = &'a ReplicaChange> {
        self.events.iter().flat_map(|event| &event.changes)
    }

    /// True if an event breaks a safety property.
    pub(super) fn has_harm(&self) -> bool {
        self.events.iter().any(|event| event.harm.is_some())
    }
}

/// True if `next` comes from the same line of the story as `first`, and all its messages are replies to `first` that
/// arrive. An event without messages qualifies too.
fn completes(next: &PerformedEvent, first: &PerformedEvent) -> bool {
    next.line == first.line
        && next
            .messages
            .iter()
            .all(|message| is_prompt_reply(message, &first.messages))
}

fn is_prompt_reply(message: &StoryMessage, requests: &[StoryMessage]) -> bool {
    let is_reply = requests
        .iter()
        .any(|request| request.reply == Some(message.id));
    is_reply && message.fate == MessageFate::Arrives
}

/// Counts the leading events that can share a column, as `A crashes` and `B restarts` do. They occur at different
/// replicas, with no message between them, so their order does not matter.
fn count_concurrent(events: &[PerformedEvent], before: &ClusterState) -> usize {
    let mut earlier_replicas = Vec::new();
    for (count, event) in events.iter().enumerate() {
        let mut involved: Vec<u16> = event.changes.iter().map(|change| change.id).collect();
        involved.extend(event.remarks.iter().map(|&(id, _)| id));
        let repeats_replica = involved.iter().any(|id| earlier_replicas.contains(id));
        // Messages and changes to the network need the column's heading for themselves.
        let needs_heading = !event.messages.is_empty() || changes_network(event, before);
        if repeats_replica || needs_heading {
            return count;
        }
        earlier_replicas.extend(involved);
    }
    events.len()
}

/// True if a replica moves to another side of a split, or one of its links is cut or healed.
fn changes_network(event: &PerformedEvent, before: &ClusterState) -> bool {
    event.changes.iter().any(|new| {
        let old = before.replica(new.id);
        new.side != old.side || new.cut_to != old.cut_to
    })
}
