//! Copies a message's arrow without the details that would answer a question for the reader.
//!
//! An arrow has a *title*, such as `AppendEntries`, a short *label*, such as `x=1`, and *fields*, such as
//! `leaderCommit=1`. The fields are always left out.

use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::MessageKind;

use crate::story::StoryMessage;
use crate::story::performance::CLIENT;

/// Returns an arrow with its contents in short, and with the receiver's acceptance or refusal.
pub(super) fn labelled_arrow_of(message: &StoryMessage) -> StoryMessage {
    StoryMessage {
        label: message.label.clone(),
        reply: message.reply,
        refusal: message.refusal.clone(),
        ..arrow_of(message)
    }
}

/// Returns an arrow that has one title for votes and pre-votes. The RPC's name would show whether a pre-vote was won.
pub(super) fn neutral_arrow_of(message: &StoryMessage) -> StoryMessage {
    let mut arrow = arrow_of(message);
    if let MessageKind::RequestVote | MessageKind::RequestPreVote = message.kind {
        arrow.title = sentence!(label_vote_request);
    }
    arrow
}

/// Returns a message without its reply, and without any contents that Raft has chosen.
fn arrow_of(message: &StoryMessage) -> StoryMessage {
    let label = if message.from == CLIENT {
        message.label.clone()
    } else {
        Text::default()
    };
    StoryMessage {
        id: message.id,
        from: message.from,
        to: message.to,
        kind: message.kind,
        term: message.term,
        title: message.title.clone(),
        label,
        fields: Vec::new(),
        reply: None,
        refusal: None,
        is_late: message.is_late,
        fate: message.fate,
    }
}
