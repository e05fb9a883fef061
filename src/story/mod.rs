//! Stories: a few lines of text, such as `S1 sends to S2`, that a real cluster performs. This module serves
//! `raftarium story` and the page, and is not a stable interface. The language is stable, because links carry it.
//!
//! [`perform`] reads the text into a *script*, which the *director* plays on a simulated cluster. The result is a
//! *performance*: the events of each step, any error, and *doubts*, which are warnings to the author.
//!
//! A *table* lists the terms in each replica's log, as in `A: 1 1 2`. It is a text of its own, or a story's beginning.
//!
//! | module | job |
//! |---|---|
//! | `script` | reads a whole text |
//! | `lines`, `sections`, `manner` | find its lines, and sort them into settings, rows of a table and statements |
//! | `tokens`, `grammar`, `question`, `wording` | read one line |
//! | `links` | packs a text into a link |
//! | `attributes` | reads the values of the picture's options |
//! | `completion`, `typos` | complete a line, and find the word that a typing error stands for |
//! | `tables` | writes the history and the futures of a table of logs as stories |
//! | `director` | performs statements as ordinary actions on a world, which the checkers watch |
//! | `performance`, `doubt` | the result, as data |
//! | `advice` | proposes lines that mend a story |
//! | `retelling`, `posing` | give a reader the lines before a question, and the step without its results |
//! | `painter` | draws a performance as SVG, for the page, for paper and for files |

// The submodules use the macro that this defines.
include!(concat!(env!("OUT_DIR"), "/narration.rs"));

mod advice;
mod attributes;
mod completion;
mod director;
mod doubt;
mod grammar;
mod lines;
mod links;
mod manner;
mod painter;
mod performance;
mod posing;
mod question;
mod retelling;
mod script;
mod sections;
mod tables;
mod tokens;
mod typos;
mod wording;

pub use attributes::attributes;
pub use completion::completions;
pub use doubt::StoryDoubt;
pub use links::{is_link, link, open, unpacked};
pub use painter::{
    FigurePart, Hidden, Layout, Painter, PictureOptions, ScreenPictures, ScreenQuestion,
    ScreenStep, Slide, SlideArea, SlidePaging, SlideWarning, Slides, StoryView, UnansweredStep,
};
pub use performance::{
    Mark, MessageFate, Origin, PerformedEvent, PerformedStep, QuestionSubject, ReplicaChange,
    RetoldLine, Seat, StoryEntry, StoryError, StoryMessage, StoryPerformance, StoryQuestion,
    StoryRule,
};
pub use script::{TEXT_BYTES_MAX, is_story};
pub use tables::{WrittenLine, lines_of_table, of_table};

use raftarium_sentence::{Text, sentence};

use crate::figure::{STEPS_MAX, Table, first_line, words};
use crate::sim::Recording;
use crate::sim::scenario::Ruled;
use advice::Adviser;
use script::Script;

/// The number of rules, and of lost votes, whose effect is checked. Each costs another performance.
const RULES_TRIED_MAX: usize = 4;
/// A limit on the steps to play that no story reaches.
const ALL_STEPS: usize = usize::MAX;

/// Says whether a story's `bug:` lines apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bugs {
    /// The cluster has the bugs.
    On,
    /// The cluster ignores the bugs, so that the reader can compare it with correct Raft.
    Off,
}

/// Performs a story as far as it can happen.
pub fn perform(text: &str, bugs: Bugs) -> StoryPerformance {
    read_and_play(text, bugs).unwrap_or_else(|error| StoryPerformance {
        error: Some(error),
        ..StoryPerformance::default()
    })
}

/// Fails if the story cannot even begin. A later error is a part of the performance.
fn read_and_play(text: &str, bugs: Bugs) -> Result<StoryPerformance, StoryError> {
    let mut script = Script::read(text)?;
    let mut performance = play_with_advice(text, &script, bugs)?;
    if bugs == Bugs::On {
        doubt_idle_rules(&mut script, &mut performance);
    }
    // A comment in the first line may hold the picture's options. This warns of misspelt or misplaced ones.
    if let Some(doubt) = first_line::doubt(text) {
        performance.doubts.insert(0, StoryDoubt::from(&doubt));
    }
    Ok(performance)
}

/// Plays a script. If it stops, adds advice to its error. If a disk loses a vote without any consequence, adds a doubt.
fn play_with_advice(
    text: &str,
    script: &Script,
    bugs: Bugs,
) -> Result<StoryPerformance, StoryError> {
    let mut director = director::prepare(script, bugs)?;
    let mut performance = director.play(ALL_STEPS);
    let adviser = Adviser { text, script, bugs };
    if let Some(error) = &mut performance.error
        && let Some(advice) = adviser.for_error(error.line)
    {
        *error = StoryError::new(error.line, error.text.clone().then(advice));
    }
    for lost in director.unused_lost_votes().iter().take(RULES_TRIED_MAX) {
        let doubt = sentence!(
            doubt_idle_loss,
            name = script.name(lost.voter),
            term = lost.term
        );
        let advice = adviser.for_lost_vote(lost).unwrap_or_default();
        performance
            .doubts
            .push(StoryDoubt::at(lost.line, doubt.then(advice)));
    }
    Ok(performance)
}

/// Adds a doubt for each `bug:` or `rule:` that makes no difference. It takes each out in turn, plays the story again,
/// and puts it back.
fn doubt_idle_rules(script: &mut Script, performance: &mut StoryPerformance) {
    for place in 0..script.rules.len().min(RULES_TRIED_MAX) {
        let rule = script.rules.remove(place);
        let without_rule =
            director::prepare(script, Bugs::On).map(|mut director| director.play(ALL_STEPS));
        if without_rule.is_ok_and(|other| other.is_like(performance)) {
            let message = sentence!(doubt_idle_rule, name = rule.name.name());
            performance.doubts.push(StoryDoubt::at(rule.line, message));
        }
        script.rules.insert(place, rule);
    }
}

/// Returns a recording that opens as an ordinary cluster after this many steps.
///
/// # Errors
/// Fails if the text is not understood, or its table cannot occur.
pub fn take_over(text: &str, bugs: Bugs, steps: usize) -> Result<Ruled<Recording>, StoryError> {
    let script = Script::read(text)?;
    let mut director = director::prepare(&script, bugs)?;
    director.play(steps);
    Ok(director::release(director))
}

/// Returns the recording of a whole story, or of the run that leads to a table's logs. The text may be a link.
///
/// # Errors
/// Fails if a line is not understood or cannot happen, or if the logs cannot occur.
pub fn recording(text: &str) -> Result<Ruled<Recording>, Text> {
    let text = unpacked(text).map_err(|error| error.text())?;
    if is_story(&text) {
        story_recording(&text).map_err(|error| at_line(error.line, &error.text))
    } else {
        table_recording(&text)
    }
}

fn story_recording(text: &str) -> Result<Ruled<Recording>, StoryError> {
    // `take_over` stops silently at a line that cannot happen, so a first performance looks for such a line.
    match perform(text, Bugs::On).error {
        Some(error) => Err(error),
        None => take_over(text, Bugs::On, ALL_STEPS),
    }
}

fn table_recording(text: &str) -> Result<Ruled<Recording>, Text> {
    let table = text
        .parse::<Table>()
        .map_err(|error| at_line(error.line, &error.text))?;
    table.live().map(Ruled::plain).map_err(|error| {
        // Either the logs are possible but have no run here, or the answers say what is wrong with them.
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

/// Reads a story without performing it.
///
/// # Errors
/// Returns the first line that is not understood.
pub fn check_syntax(text: &str) -> Result<(), StoryError> {
    Script::read(text).map(drop)
}
