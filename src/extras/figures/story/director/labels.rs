//! Adds messages to the performance, with their labels and fields.
//!
//! An arrow has a *title*, such as `AppendEntries`, and a short *label*, such as `x=1`. Its *fields*, such as
//! `prevLogIndex=0`, appear when the reader points at it.

use raftarium_raft::Body;
use raftarium_sentence::{Join, Text, ToText, sentence};
use raftarium_sim::view::{EntryView, MessageKind, MessageView};

use super::messages::sender;
use super::{Director, replication};
use crate::story::MessageFate;
use crate::tables::labels::entries;

/// The number of entries that a message's fields list.
const LISTED_MAX: usize = 6;
/// The number of commands that fit into an arrow's label.
const NAMED_MAX: usize = 2;

/// Adds a message between replicas to the present event.
pub(super) fn draw_message(director: &mut Director, message: &MessageView, fate: MessageFate) {
    let carried = director
        .cluster
        .world
        .message_detail(message.id)
        .map_or_default(|detail| detail.entries);
    let (title, label) = title_and_label(director, message, &carried);
    director.transcript.draw_arrow(message, title, label, fate);
    director.transcript.last_arrow().fields = fields(director, message, &carried);
}

fn title_and_label(
    director: &Director,
    message: &MessageView,
    carried: &[EntryView],
) -> (Text, Text) {
    match message.kind {
        MessageKind::RequestVote => (
            "RequestVote".to_text(),
            sentence!(label_term, term = message.term),
        ),
        // A pre-vote carries the sender's term, but asks about the next one.
        MessageKind::RequestPreVote => (
            "PreVote".to_text(),
            sentence!(label_term, term = message.term.0 + 1),
        ),
        MessageKind::TimeoutNow => ("TimeoutNow".to_text(), sentence!(label_handover)),
        MessageKind::Heartbeat | MessageKind::AppendEntries => {
            ("AppendEntries".to_text(), entries_label(director, carried))
        }
        MessageKind::InstallSnapshot => ("InstallSnapshot".to_text(), sentence!(label_snapshot)),
        MessageKind::VoteGranted => (sentence!(label_reply), sentence!(label_granted)),
        MessageKind::VoteDenied | MessageKind::PreVoteDenied | MessageKind::AppendRejected => {
            (sentence!(label_reply), sentence!(label_refused))
        }
        _ => (sentence!(label_reply), sentence!(label_accepted)),
    }
}

/// Names one or two entries by their commands, and others by their indexes.
fn entries_label(director: &Director, carried: &[EntryView]) -> Text {
    let (Some(first), Some(last)) = (carried.first(), carried.last()) else {
        return sentence!(label_heartbeat);
    };
    let commands: Vec<Text> = carried
        .iter()
        .map(|entry| command_of(director, entry))
        .collect();
    if commands.len() > NAMED_MAX || commands.iter().any(Text::is_empty) {
        entries(first.index, last.index)
    } else {
        Text::list(Join::Items, commands)
    }
}

/// Returns the fields that the paper gives the message in Figures 2 and 13.
fn fields(
    director: &Director,
    message: &MessageView,
    carried: &[EntryView],
) -> Vec<(&'static str, String)> {
    let sender = director.cluster.name(sender(message)).to_owned();
    let mut fields = match director.cluster.body(message) {
        Some(Body::RequestVote { last_log, .. }) => vec![
            ("candidateId", sender),
            ("lastLogIndex", last_log.index.to_string()),
            ("lastLogTerm", last_log.term.to_string()),
        ],
        // Our leaders limit the message's commit index to its last entry, so the paper's value is looked up instead.
        Some(Body::AppendEntries { prev_log, .. }) => vec![
            ("leaderId", sender),
            ("prevLogIndex", prev_log.index.to_string()),
            ("prevLogTerm", prev_log.term.to_string()),
            ("entries", list_entries(director, carried)),
            (
                "leaderCommit",
                replication::commit_index_when_sent(director, message).to_string(),
            ),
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
fn list_entries(director: &Director, carried: &[EntryView]) -> String {
    let written = |entry: &EntryView| match command_of(director, entry) {
        command if command.is_empty() => entry.term.to_string(),
        command => format!("{}({})", entry.term, command.english()),
    };
    let mut items: Vec<String> = carried.iter().take(LISTED_MAX).map(written).collect();
    if carried.len() > LISTED_MAX {
        items.push("…".into());
    }
    format!("[{}]", items.join(" "))
}

/// Returns an entry's command as the author wrote it, or else the label of its configuration or of a no-op. The text is
/// empty for an entry of `appends` without a command.
pub(super) fn command_of(director: &Director, entry: &EntryView) -> Text {
    if let Some(command) = &entry.command {
        return director.requests.command_by(command.client).to_text();
    }
    if entry.membership.is_some() {
        for (position, label) in director.configuration_labels.iter().rev() {
            if position.term == entry.term && position.index == entry.index {
                return label.clone();
            }
        }
    }
    sentence!(label_no_op)
}
