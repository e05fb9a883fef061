//! Turns a story into a *recording*: a list of actions that the simulator replays, so that a reader can continue from there.
//!
//! A mere table of logs, such as `A: 1 1` and `B: 1`, gets the recording of a run that produces those logs.

use raftarium_sentence::{Text, sentence};
use raftarium_sim::Recording;

use super::script::Script;
use super::{ALL_STEPS, Bugs, StoryError, director, is_story, perform, unpacked};
use crate::tables::{STEPS_MAX, Table, words};

/// Returns a recording that opens as an ordinary cluster after this many steps.
///
/// # Errors
/// Fails if the text is not understood, or its table cannot occur.
pub fn take_over(text: &str, bugs: Bugs, steps: usize) -> Result<Recording, StoryError> {
    let script = Script::read(text)?;
    let mut director = director::prepare(&script, bugs)?;
    director.play(steps);
    Ok(director::release(director))
}

/// Returns the recording of a whole story, or of the run that leads to a table's logs. The text may be a link.
///
/// # Errors
/// Fails if a line is not understood or cannot happen, or if the logs cannot occur.
pub fn recording(text: &str) -> Result<Recording, Text> {
    let text = unpacked(text).map_err(|error| error.text())?;
    if is_story(&text) {
        story_recording(&text).map_err(|error| at_line(error.line, &error.text))
    } else {
        table_recording(&text)
    }
}

fn story_recording(text: &str) -> Result<Recording, StoryError> {
    // `take_over` stops silently at a line that cannot happen, so a first performance looks for such a line.
    match perform(text, Bugs::On).error {
        Some(error) => Err(error),
        None => take_over(text, Bugs::On, ALL_STEPS),
    }
}

fn table_recording(text: &str) -> Result<Recording, Text> {
    let table = text
        .parse::<Table>()
        .map_err(|error| at_line(error.line, &error.text))?;
    table.live().map_err(|error| {
        // No run was made. A search says whether Raft can produce these logs at all, which decides the error.
        let answers = table.answers(STEPS_MAX);
        match answers.occurs {
            Some(true) => words::no_run(&error),
            _ => words::occurs(&table, &answers),
        }
    })
}

fn at_line(line: usize, message: &Text) -> Text {
    sentence!(error, line, message)
}
