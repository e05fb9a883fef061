//! Builds the performance that a reader sees while a step's questions are open.
//!
//! A question is *open* until the reader has guessed. Its step must show enough to work out the answer, but not the answer
//! itself. The earlier steps are shown completely. The open step starts empty, and only harmless fields are copied into it.
//! So a field that is added to events later stays hidden by default.
//!
//! The director has given each event an [`Origin`]: a *cause* is dictated by the author's line, a *result* is decided by
//! Raft, an *answer* goes to the client, and an *announcement* tells a follower of a commit. This table lists what is shown
//! of `put x=1 at A` and `A sends to all`, before three kinds of question. An empty cell means nothing.
//!
//! | event | origin | `? B has 1` | `? x=1 is committed` | `? B stores x=1` |
//! |---|---|---|---|---|
//! | the request reaches A | cause | the arrow | with the new entry | with the new entry |
//! | the entry reaches B | cause | the arrow | with the new entry | with the new entry |
//! | B's reply reaches A | result | | without the commit | without the commit |
//! | the client gets its OK | answer | | | |
//! | a heartbeat tells B | announcement | | | without the commit |
//!
//! The choice depends only on the subjects of the questions, and never on their answers.

use raftarium_sentence::{Text, ToText, sentence};

use super::performance::{CLIENT, ReplicaState};
use super::{
    MessageFate, Origin, PerformedEvent, PerformedStep, QuestionSubject, ReplicaChange,
    StoryMessage, StoryPerformance,
};
use crate::sim::view::MessageKind;

/// Returns the story up to the open questions of this step, which counts from 0.
pub(super) fn until_question(story: &StoryPerformance, open: usize) -> StoryPerformance {
    let mut steps = story.steps[..open].to_vec();
    let replicas = story.replicas_before(open);
    steps.push(open_step(&story.steps[open], replicas));
    StoryPerformance {
        names: story.names.clone(),
        first_index: story.first_index,
        has_commands: story.has_commands,
        rules: story.rules.clone(),
        settings: story.settings.clone(),
        opening: story.opening.clone(),
        steps,
        ..StoryPerformance::default()
    }
}

/// True if the step's open questions leave the roles, terms and logs as they were before it.
pub(super) fn shows_only_causes(step: &PerformedStep) -> bool {
    asks_about(step, QuestionSubject::State)
}

/// True if the step's open questions allow no commits and no stores in its picture.
pub(super) fn hides_commits(step: &PerformedStep) -> bool {
    asks_about(step, QuestionSubject::Commit) || asks_about(step, QuestionSubject::Knowledge)
}

fn asks_about(step: &PerformedStep, subject: QuestionSubject) -> bool {
    step.questions
        .iter()
        .any(|question| question.subject == subject)
}

/// Builds the open step. `shown` holds the replicas as the reader knows them.
fn open_step(step: &PerformedStep, mut shown: Vec<ReplicaState>) -> PerformedStep {
    let mut events: Vec<PerformedEvent> = Vec::new();
    for event in &step.events {
        let mut visible = if shows_only_causes(step) {
            cause_of(event, &shown)
        } else {
            replication_of(event, &shown, asks_about(step, QuestionSubject::Knowledge))
        };
        // Even an empty change would show that the event has an effect.
        visible
            .changes
            .retain(|change| *change != shown[row(change)].no_change());
        for change in &visible.changes {
            shown[row(change)].apply(change);
        }
        if visible.messages.is_empty() && visible.changes.is_empty() && visible.remarks.is_empty() {
            continue;
        }
        // The narration would give results away, so each line's first event gets the line's retelling instead.
        let begins_line = events.last().is_none_or(|last| last.line != event.line);
        if begins_line && let Some(line) = step.lines.iter().find(|line| line.number == event.line)
        {
            visible.sentences.push(line.sentence.clone());
        }
        visible.line = event.line;
        events.push(visible);
    }
    PerformedStep {
        caption: step.caption.clone(),
        first_line: step.first_line,
        last_line: step.last_line,
        questions: step.questions.clone(),
        lines: step.lines.clone(),
        events,
        waiting: Vec::new(),
    }
}

/// Returns the part of an event that its line dictates: arrows, crashes, restarts and faults of the network.
fn cause_of(event: &PerformedEvent, shown: &[ReplicaState]) -> PerformedEvent {
    let mut visible = PerformedEvent::default();
    let Origin::Cause { remarks } = &event.origin else {
        return visible;
    };
    visible.remarks.clone_from(remarks);
    for message in &event.messages {
        let mut arrow = arrow_of(message);
        // The name of the RPC would show whether a pre-vote has been won.
        if matches!(
            message.kind,
            MessageKind::RequestVote | MessageKind::RequestPreVote
        ) {
            arrow.title = sentence!(label_vote_request);
        }
        visible.messages.push(arrow);
        if message.fate == MessageFate::Arrives {
            visible.remarks.push((message.to, "?".to_text()));
        }
    }
    for change in &event.changes {
        let mut replica = shown[row(change)].no_change();
        replica.side = change.side;
        replica.cut_to.clone_from(&change.cut_to);
        // A crashed replica has no role.
        let crashes_or_restarts = replica.role.is_some() != change.role.is_some();
        if crashes_or_restarts {
            replica.role = change.role;
            replica.commit = replica.commit.min(change.commit);
            replica.store.clear();
            replica.keys = 0;
        }
        visible.changes.push(replica);
    }
    visible
}

/// Returns the messages, roles and logs of an event, from which a reader can work out the commits.
fn replication_of(
    event: &PerformedEvent,
    shown: &[ReplicaState],
    shows_announcements: bool,
) -> PerformedEvent {
    let mut visible = PerformedEvent::default();
    if let Origin::Cause { remarks } = &event.origin {
        visible.remarks.clone_from(remarks);
    }
    // A reader needs an announcement to know what a follower stores, but it would give the commit itself away.
    let shows_messages = match event.origin {
        Origin::Cause { .. } | Origin::Result => true,
        Origin::Announcement => shows_announcements,
        Origin::Answer => false,
    };
    if shows_messages {
        for message in &event.messages {
            visible.messages.push(StoryMessage {
                label: message.label.clone(),
                reply: message.reply,
                refusal: message.refusal.clone(),
                ..arrow_of(message)
            });
        }
    }
    // The commit index and the store stay those from before the step. A new snapshot would show the commit index.
    for change in &event.changes {
        visible.changes.push(ReplicaChange {
            role: change.role,
            term: change.term,
            votes: change.votes,
            side: change.side,
            cut_to: change.cut_to.clone(),
            configuration: change.configuration.clone(),
            kept: change.kept,
            appended: change.appended.clone(),
            snapshot: change.snapshot.min(shown[row(change)].latest.snapshot),
            ..shown[row(change)].no_change()
        });
    }
    visible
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

/// Converts an id, from 1, to a position in the list of replicas.
fn row(replica: &ReplicaChange) -> usize {
    usize::from(replica.id) - 1
}
