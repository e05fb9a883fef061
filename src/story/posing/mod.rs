//! Builds the performance that a reader sees while a step's questions are open.
//!
//! A question is *open* until the reader has guessed. Its step must show enough to work out the answer, but not the answer
//! itself. The earlier steps are shown completely. The open step starts empty, and only harmless fields are copied into it.
//! So a field that is added to events later stays hidden by default.
//!
//! Each event has an [`Origin`]: a `Cause` is dictated by the author's line, a `Result` is decided by Raft, an `Answer` goes
//! to the client, and an `Announcement` tells a follower of a commit. This table lists what is shown of `put x=1 at A` and
//! `A sends to all`, with a column for each `QuestionSubject`.
//!
//! | event | `Origin` | `State`: `? B has 1` | `Commit`: `? x=1 is committed` | `Knowledge`: `? B stores x=1` |
//! |---|---|---|---|---|
//! | the request reaches A | `Cause` | only the arrow | with the new entry | with the new entry |
//! | the entry reaches B | `Cause` | only the arrow | with the new entry | with the new entry |
//! | B's reply reaches A | `Result` | hidden | without the commit | without the commit |
//! | the client gets its OK | `Answer` | hidden | hidden | hidden |
//! | a heartbeat tells B | `Announcement` | hidden | hidden | without the commit |
//!
//! `cause_of` implements the `State` column, and `replication_of` the other two. If a step has questions on several
//! subjects, `State` takes precedence over both others, and `Knowledge` over `Commit`.
//!
//! The choice depends only on the subjects of the questions, and never on their answers.
//!
//! A `ReplicaChange` holds a replica's complete new state; only its log is a difference. So a field is hidden by repeating
//! its old value. `shown.no_change()` repeats all the values that the reader has last seen, and keeps the whole log.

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
        under_way: story.under_way.clone(),
        steps,
        ..StoryPerformance::default()
    }
}

/// True if the step's open questions leave the roles, terms and logs as they were before it.
pub(super) fn shows_only_causes(step: &PerformedStep) -> bool {
    asks_about(step, QuestionSubject::State)
}

/// True if the step's open questions allow no commits and no stores in its picture. The painter then omits even those
/// of earlier steps.
pub(super) fn hides_commits(step: &PerformedStep) -> bool {
    asks_about(step, QuestionSubject::Commit) || asks_about(step, QuestionSubject::Knowledge)
}

fn asks_about(step: &PerformedStep, subject: QuestionSubject) -> bool {
    step.questions
        .iter()
        .any(|question| question.subject == subject)
}

fn open_step(step: &PerformedStep, replicas_before: Vec<ReplicaState>) -> PerformedStep {
    PerformedStep {
        caption: step.caption.clone(),
        first_line: step.first_line,
        last_line: step.last_line,
        questions: step.questions.clone(),
        lines: step.lines.clone(),
        events: visible_events(step, replicas_before),
        waiting: Vec::new(),
        // A ring or its words may point at the answer.
        marks: Vec::new(),
    }
}

/// Returns the events of the open step. `shown` holds the replicas as the reader knows them.
fn visible_events(step: &PerformedStep, mut shown: Vec<ReplicaState>) -> Vec<PerformedEvent> {
    let mut events: Vec<PerformedEvent> = Vec::new();
    for event in &step.events {
        let mut visible = visible_part(step, event, &shown);
        for change in &visible.changes {
            shown[row(change)].apply(change);
        }
        if is_blank(&visible) {
            continue;
        }
        // The narration would give results away, so each line's first event gets the line's retelling instead.
        let begins_line = events.last().is_none_or(|last| last.line != event.line);
        if begins_line {
            visible.sentences.extend(retelling_of(step, event.line));
        }
        events.push(visible);
    }
    events
}

/// Returns the part of an event that the module's table allows. It may be blank.
fn visible_part(
    step: &PerformedStep,
    event: &PerformedEvent,
    shown: &[ReplicaState],
) -> PerformedEvent {
    let mut visible = if shows_only_causes(step) {
        cause_of(event, shown)
    } else {
        replication_of(step, event, shown)
    };
    visible.line = event.line;
    // Even an empty change would show that the event has an effect.
    visible
        .changes
        .retain(|change| *change != shown[row(change)].no_change());
    visible
}

fn is_blank(event: &PerformedEvent) -> bool {
    event.messages.is_empty() && event.changes.is_empty() && event.remarks.is_empty()
}

/// Returns the sentence that says what a line does, without its results.
fn retelling_of(step: &PerformedStep, number: usize) -> Option<Text> {
    let line = step.lines.iter().find(|line| line.number == number)?;
    Some(line.sentence.clone())
}

/// Returns the part of an event that its line dictates: arrows, crashes, restarts and faults of the network.
fn cause_of(event: &PerformedEvent, shown: &[ReplicaState]) -> PerformedEvent {
    let mut visible = PerformedEvent::default();
    let Origin::Cause { remarks } = &event.origin else {
        return visible;
    };
    visible.remarks.clone_from(remarks);
    for message in &event.messages {
        visible.messages.push(neutral_arrow_of(message));
        // A question mark stands for the receiver's hidden reaction.
        if message.fate == MessageFate::Arrives {
            visible.remarks.push((message.to, "?".to_text()));
        }
    }
    for change in &event.changes {
        visible
            .changes
            .push(only_faults(change, &shown[row(change)]));
    }
    visible
}

/// Returns the part of a change that is a fault or its end: a split, a cut link, a crash or a restart.
fn only_faults(change: &ReplicaChange, shown: &ReplicaState) -> ReplicaChange {
    let mut replica = shown.no_change();
    replica.side = change.side;
    replica.cut_to.clone_from(&change.cut_to);
    // A crashed replica has no role.
    let crashes_or_restarts = replica.role.is_some() != change.role.is_some();
    if crashes_or_restarts {
        replica.role = change.role;
        // A restart may lower the commit index. A higher index would reveal a hidden commit earlier in this step.
        replica.commit = replica.commit.min(change.commit);
        // The store is shown as empty. `store` lists only its first keys, and `keys` counts all of them.
        replica.store.clear();
        replica.keys = 0;
    }
    replica
}

/// Returns the messages, roles and logs of an event, from which a reader can work out the commits.
fn replication_of(
    step: &PerformedStep,
    event: &PerformedEvent,
    shown: &[ReplicaState],
) -> PerformedEvent {
    let mut visible = PerformedEvent::default();
    if let Origin::Cause { remarks } = &event.origin {
        visible.remarks.clone_from(remarks);
    }
    // A reader needs an announcement to know what a follower stores, but it would give the commit itself away.
    let shows_messages = match event.origin {
        Origin::Cause { .. } | Origin::Result => true,
        Origin::Announcement => asks_about(step, QuestionSubject::Knowledge),
        Origin::Answer => false,
    };
    if shows_messages {
        visible.messages = event.messages.iter().map(labelled_arrow_of).collect();
    }
    for change in &event.changes {
        visible
            .changes
            .push(without_commit(change, &shown[row(change)]));
    }
    visible
}

/// Leaves the commit index and the store as the reader knows them. A new snapshot would show the commit index too.
fn without_commit(change: &ReplicaChange, shown: &ReplicaState) -> ReplicaChange {
    ReplicaChange {
        role: change.role,
        term: change.term,
        votes: change.votes,
        side: change.side,
        cut_to: change.cut_to.clone(),
        configuration: change.configuration.clone(),
        kept: change.kept,
        appended: change.appended.clone(),
        snapshot: change.snapshot.min(shown.latest.snapshot),
        ..shown.no_change()
    }
}

/// Returns an arrow with its contents in short, and with the receiver's acceptance or refusal.
fn labelled_arrow_of(message: &StoryMessage) -> StoryMessage {
    StoryMessage {
        label: message.label.clone(),
        reply: message.reply,
        refusal: message.refusal.clone(),
        ..arrow_of(message)
    }
}

/// Returns an arrow that has one title for votes and pre-votes. The RPC's name would show whether a pre-vote was won.
fn neutral_arrow_of(message: &StoryMessage) -> StoryMessage {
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

/// Converts an id, from 1, to a position in the list of replicas.
fn row(replica: &ReplicaChange) -> usize {
    usize::from(replica.id) - 1
}
