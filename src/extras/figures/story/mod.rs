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
//! | `performing`, `recordings` | the entry points: turn a text into a performance, or into a run for the simulator |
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
mod performing;
mod posing;
mod question;
mod recordings;
mod retelling;
mod script;
mod sections;
mod tables;
mod tokens;
pub(crate) mod typos;
mod wording;

pub use attributes::attributes;
pub(crate) use attributes::length_in_pixels;
pub use completion::completions;
pub use doubt::StoryDoubt;
pub use links::{is_link, link, open, unpacked};
pub(crate) use painter::ScreenQuestion;
pub use painter::{
    FigurePart, Hidden, Layout, Painter, PictureOptions, ScreenPictures, ScreenStep, Slide,
    SlideArea, SlidePaging, Slides, StoryView, UnansweredStep,
};
pub use performance::{
    Mark, MessageFate, Origin, PerformedEvent, PerformedStep, StoryMessage, StoryPerformance,
    StoryQuestion,
};
pub(crate) use performance::{
    Premises, QuestionSubject, ReplicaChange, RetoldLine, Seat, StoryEntry, StoryError, StoryRule,
};
pub use performing::perform;
pub use recordings::{recording, take_over};
use script::Script;
pub use script::{TEXT_BYTES_MAX, is_story};
pub use tables::{WrittenLine, lines_of_table, of_table};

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

/// Reads a story without performing it.
///
/// # Errors
/// Returns the first line that is not understood.
pub fn check_syntax(text: &str) -> Result<(), StoryError> {
    Script::read(text).map(drop)
}
