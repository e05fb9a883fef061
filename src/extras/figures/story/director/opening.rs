//! Performs a story's *set-up*: the lines before `begin here`, which are neither drawn nor counted as steps.
//!
//! ```text
//! A wins
//! put x=1 at A
//! begin here
//! A sends to B      step 1, which opens with A as the leader, and with x=1 in its log
//! ```
//!
//! The lines are performed like any others, with the same errors and warnings. Their events are then discarded, and the
//! state after them becomes the performance's *opening*. Only a story with a question retells them in words.

use std::mem::take;

use raftarium_sentence::sentence;

use super::Director;
use super::state::RequestState;
use crate::story::grammar::Statement;
use crate::story::script::Line;
use crate::story::{MessageFate, PerformedEvent, StoryError, StoryMessage};

/// Performs the set-up, if there is one. If a line fails, the story opens with the state in which it has failed.
pub(super) fn play_set_up(director: &mut Director) -> Result<(), StoryError> {
    let lines = director.script.set_up();
    if lines.is_empty() {
        return Ok(());
    }
    let outcome = lines
        .iter()
        .try_for_each(|line| play_unseen(director, line));
    open_with_present_state(director);
    outcome
}

fn play_unseen(director: &mut Director, line: &Line) -> Result<(), StoryError> {
    director.transcript.begin_line(line.number);
    match line.statement {
        // Here a caption is only a comment.
        Statement::Caption(_) => {}
        Statement::Question(_) | Statement::Mark(_) => {
            director.transcript.warn_author(&sentence!(doubt_in_set_up));
        }
        Statement::Request { .. } => {
            director.play_line(line)?;
            warn_if_refused(director);
        }
        _ => director.play_line(line)?,
    }
    if director.transcript.line_breaks_guarantee() {
        director
            .transcript
            .warn_author(&sentence!(doubt_harm_in_set_up));
    }
    Ok(())
}

/// Warns if the newest request was refused, as `put x=1 at B` is if B does not lead. No picture would show that.
fn warn_if_refused(director: &mut Director) {
    if let Some(request) = director.requests.all.last()
        && let RequestState::Refused(reason) = &request.state
    {
        let warning = sentence!(refused_earlier, reason).then(sentence!(doubt_in_set_up));
        director.transcript.warn_author(&warning);
    }
}

/// Replaces the events so far by their result.
fn open_with_present_state(director: &mut Director) {
    let step = &mut director.transcript.step;
    let events = take(&mut step.events);
    let retold_lines = take(&mut step.lines);
    step.first_line = step.last_line;

    let performance = &mut director.transcript.performance;
    performance.opening = director.shown.complete_replicas();
    performance.under_way = PerformedEvent {
        messages: still_delayed(events),
        waiting: director.requests.waiting_label(),
        ..PerformedEvent::default()
    };
    // Lines are retold only if a question follows. Its answer may depend on facts that no picture shows, such as votes.
    performance.set_up = retold_lines;
}

/// Returns the messages that these events have delayed, and have not delivered since.
fn still_delayed(events: Vec<PerformedEvent>) -> Vec<StoryMessage> {
    let mut delayed: Vec<StoryMessage> = Vec::new();
    for event in events {
        for message in event.messages {
            if message.fate == MessageFate::Delayed {
                delayed.push(message);
            } else if message.is_late
                && let Some(place) = delayed.iter().position(|other| other.id == message.id)
            {
                delayed.swap_remove(place);
            }
        }
    }
    delayed
}
