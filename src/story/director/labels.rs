//! Adds messages to the performance, with their labels and fields.

use raftarium_sentence::{Join, Text, ToText, sentence};

use super::Director;
use super::messages::replica_at;
use crate::figure::labels::entries;
use crate::raft::Body;
use crate::sim::view::{EntryView, MessageKind, MessageView};
use crate::story::{MessageFate, StoryMessage};

/// The number of entries that a message's fields list.
const LISTED_MAX: usize = 6;

impl Director<'_> {
    /// Adds a message between replicas to the present event.
    pub(super) fn show(&mut self, message: &MessageView, fate: MessageFate) -> &mut StoryMessage {
        let carried = self
            .world
            .message_detail(message.id)
            .map(|detail| detail.entries)
            .unwrap_or_default();
        let (title, label) = match message.kind {
            MessageKind::RequestVote => (
                "RequestVote".to_text(),
                sentence!(label_term, term = message.term),
            ),
            MessageKind::RequestPreVote => (
                "PreVote".to_text(),
                sentence!(label_term, term = message.term.0 + 1),
            ),
            MessageKind::TimeoutNow => ("TimeoutNow".to_text(), sentence!(label_handover)),
            MessageKind::Heartbeat | MessageKind::AppendEntries => {
                ("AppendEntries".to_text(), self.entries_label(&carried))
            }
            MessageKind::InstallSnapshot => {
                ("InstallSnapshot".to_text(), sentence!(label_snapshot))
            }
            MessageKind::VoteGranted => (sentence!(label_reply), sentence!(label_granted)),
            MessageKind::VoteDenied | MessageKind::PreVoteDenied | MessageKind::AppendRejected => {
                (sentence!(label_reply), sentence!(label_refused))
            }
            _ => (sentence!(label_reply), sentence!(label_accepted)),
        };
        self.show_as(message, title, label, fate);
        self.last_shown().fields = self.fields(message, &carried);
        self.last_shown()
    }

    /// Adds any message to the present event.
    pub(super) fn show_as(
        &mut self,
        message: &MessageView,
        title: Text,
        label: Text,
        fate: MessageFate,
    ) {
        self.event.messages.push(StoryMessage {
            id: message.id.0,
            from: replica_at(message.from).0,
            to: replica_at(message.to).0,
            kind: message.kind,
            term: message.term.0,
            title,
            label,
            fields: Vec::new(),
            reply: None,
            refusal: None,
            is_late: false,
            fate,
        });
    }

    pub(super) fn last_shown(&mut self) -> &mut StoryMessage {
        self.event
            .messages
            .last_mut()
            .expect("a message is shown before it is delivered")
    }

    /// Names one or two entries by their commands, and others by their indexes.
    fn entries_label(&self, carried: &[EntryView]) -> Text {
        let (Some(first), Some(last)) = (carried.first(), carried.last()) else {
            return sentence!(label_heartbeat);
        };
        let commands = || carried.iter().map(|entry| self.command_of(entry));
        if carried.len() > 2 || commands().any(|command| command.is_empty()) {
            entries(first.index, last.index)
        } else {
            Text::list(Join::Items, commands())
        }
    }

    /// Returns the fields that the paper gives the message in Figures 2 and 13.
    fn fields(&self, message: &MessageView, carried: &[EntryView]) -> Vec<(&'static str, String)> {
        let sender = self.name(replica_at(message.from)).to_owned();
        let mut fields = match self.body(message) {
            Some(Body::RequestVote { last_log, .. }) => vec![
                ("candidateId", sender),
                ("lastLogIndex", last_log.index.to_string()),
                ("lastLogTerm", last_log.term.to_string()),
            ],
            Some(Body::AppendEntries { prev_log, .. }) => vec![
                ("leaderId", sender),
                ("prevLogIndex", prev_log.index.to_string()),
                ("prevLogTerm", prev_log.term.to_string()),
                ("entries", self.listed(carried)),
                ("leaderCommit", self.leader_commit(message).to_string()),
            ],
            Some(Body::InstallSnapshot { last, .. }) => vec![
                ("leaderId", sender),
                ("lastIncludedIndex", last.index.to_string()),
                ("lastIncludedTerm", last.term.to_string()),
            ],
            Some(Body::Vote { granted, .. }) => vec![("voteGranted", granted.to_string())],
            Some(Body::AppendAccepted { .. }) => vec![("success", true.to_string())],
            Some(Body::AppendRejected { .. } | Body::AppendStale) => {
                vec![("success", false.to_string())]
            }
            _ => Vec::new(),
        };
        fields.insert(0, ("term", message.term.to_string()));
        fields
    }

    /// Lists entries as a table of logs does, such as `[1(x=7) 2]`.
    fn listed(&self, carried: &[EntryView]) -> String {
        let written = |entry: &EntryView| match self.command_of(entry) {
            command if command.is_empty() => entry.term.to_string(),
            command => format!("{}({})", entry.term, command.english()),
        };
        let mut items: Vec<String> = carried.iter().take(LISTED_MAX).map(written).collect();
        items.extend((carried.len() > LISTED_MAX).then(|| "…".into()));
        format!("[{}]", items.join(" "))
    }
}
