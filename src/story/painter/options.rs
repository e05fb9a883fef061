//! The choices that an author makes about a story's picture.

use serde::Deserialize;

use crate::svg::Colours;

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
    /// False for a file that ends with its first question, and hides the answer.
    pub answers: bool,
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

impl PictureOptions {
    /// The least width. A smaller one counts as this.
    pub const WIDTH_MIN: i32 = 280;
    /// The greatest width. A larger one counts as this.
    pub const WIDTH_MAX: i32 = 4_000;
}

impl Default for PictureOptions {
    fn default() -> Self {
        Self {
            width: 760,
            range: None,
            view: StoryView::Lifelines,
            answers: true,
            colours: Colours::of(false),
            language: "en".into(),
        }
    }
}
