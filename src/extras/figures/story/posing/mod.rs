//! Builds the performance that a reader sees while a step's questions are open.
//!
//! A question is *open* until the reader has guessed. Its step must show enough to work out the answer, but not the answer
//! itself. The earlier steps are shown completely. The open step starts empty, and only harmless fields are copied into it.
//! So a field that is added to events later stays hidden by default.
//!
//! The subject of the questions decides how much is copied. Their answers never do, since that would be a hint.
//!
//! | question | `QuestionSubject` | the reader sees | module |
//! |---|---|---|---|
//! | `? B has 1` | `State` | only the arrows and faults that the author's lines dictate | `causes` |
//! | `? x=1 is committed` | `Commit` | also replies, roles and logs, but no commits | `replication` |
//! | `? B stores x=1` | `Knowledge` | also the heartbeats that announce a commit | `replication` |
//!
//! If a step has several questions, `State` takes precedence over both others, and `Knowledge` over `Commit`.

mod arrows;
mod causes;
mod replication;

use raftarium_sentence::Text;

use super::performance::ReplicaState;
use super::{PerformedEvent, PerformedStep, QuestionSubject, ReplicaChange, StoryPerformance};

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
        set_up: story.set_up.clone(),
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

/// Returns a copy of the step without anything that gives an answer away.
fn open_step(step: &PerformedStep, replicas_before: Vec<ReplicaState>) -> PerformedStep {
    PerformedStep {
        caption: step.caption.clone(),
        first_line: step.first_line,
        last_line: step.last_line,
        questions: step.questions.clone(),
        premises: step.premises.clone(),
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
    let transferred = replication::transferred_snapshots(step);
    for event in &step.events {
        let mut visible = visible_part(step, event, &shown, &transferred);
        for change in &visible.changes {
            shown[row(change)].apply(change);
        }
        if is_blank(&visible) {
            continue;
        }
        // The narration would give results away, so a line's first event only restates that line.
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
    transferred: &replication::Snapshots,
) -> PerformedEvent {
    let mut visible = if shows_only_causes(step) {
        causes::visible_part(event, shown)
    } else {
        replication::visible_part(step, event, shown, transferred)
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

/// Converts an id, from 1, to a position in the list of replicas.
fn row(replica: &ReplicaChange) -> usize {
    usize::from(replica.id) - 1
}
