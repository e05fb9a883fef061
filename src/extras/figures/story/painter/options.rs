//! The choices that an author makes about a story's picture.

use raftarium_runs::svg::Colours;
use serde::{Deserialize, Serialize};

/// The size, the colours and the contents of a picture.
#[derive(Clone, Debug, Deserialize)]
#[serde(default)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct PictureOptions {
    /// The width in CSS pixels.
    pub width: i32,
    /// The first and the last step, from 1. The default is all steps.
    pub range: Option<(usize, usize)>,
    /// The kind of picture.
    pub view: StoryView,
    /// The parts that the picture leaves out.
    pub hide: Hidden,
    /// False for a file that ends with its first question, and hides the answer.
    pub answers: bool,
    /// False if slides show the answers at once, without a slide that asks.
    #[serde(skip)]
    pub asks_first: bool,
    /// The colours.
    pub colours: Colours,
    /// The code of the texts' language.
    pub language: String,
}

/// The kind of a story's picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum StoryView {
    /// The messages between lifelines, which end in the logs.
    Lifelines,
    /// A compact panel of logs for each step, as in the paper's Figure 8.
    Logs,
}

/// The parts of a picture that an author leaves out, as with `hide=legend,store`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
#[expect(
    clippy::struct_excessive_bools,
    reason = "an author may hide any combination of the parts"
)]
pub struct Hidden {
    /// True to draw committed and uncommitted entries alike.
    #[serde(default)]
    pub commits: bool,
    /// True to leave out the explanation of the signs.
    pub legend: bool,
    /// True to leave out each replica's keys and values.
    pub store: bool,
    /// True to leave out each replica's list of voters and learners.
    pub voters: bool,
}

/// The medium for which a story is arranged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layout {
    /// A web page or a sheet of paper, on which a figure is as tall as it needs to be.
    #[default]
    Page,
    /// Slides, each with one step in large type.
    Slide,
}

impl PictureOptions {
    /// The least width. A smaller one counts as this.
    pub(crate) const WIDTH_MIN: i32 = 280;
    /// The greatest width. A larger one counts as this.
    pub const WIDTH_MAX: i32 = 4_000;

    /// Returns the options for a deck, which goes on past each question. Its author's `answers` only skips the asking.
    #[must_use]
    pub fn for_deck(self) -> Self {
        Self {
            asks_first: !self.answers,
            answers: true,
            ..self
        }
    }
}

impl Default for PictureOptions {
    fn default() -> Self {
        Self {
            width: 760,
            range: None,
            view: StoryView::Lifelines,
            hide: Hidden::default(),
            answers: true,
            asks_first: true,
            colours: Colours::of(false),
            language: "en".into(),
        }
    }
}
