//! Paints a story for a page, whose script reveals each step column by column. A *column* is one exchange of messages.
//!
//! A step's picture is HTML, with sizes in `em` of 16 pixels. A long step wraps into *bands*, so all of it is visible:
//!
//! ```text
//! div.picture             also `beside`, `below` or `alone`, for the place of the state
//!     div.band            svg.names and svg.columns
//!     svg.continuation    the line between two bands
//!     div.band
//!     svg.state           the roles, logs and stores
//! ```
//!
//! The markup shows the end of the step. After `n` of its columns, a group is visible if
//! `data-from <= n < data-until`, where a missing bound is open. Hidden groups have `display="none"`. Each column is a
//! `g.exchange`. It begins with a `desc.sentence`, a `desc.fields` for each different message, and a `rect.area`.
//!
//! The *chosen range* is the steps that `PictureOptions::range` selects. The other steps get their texts, but no picture.

use serde::Serialize;

use super::content::legend::Motion;
use super::content::logs::TrackedLogs;
use super::{Painter, content, layout, markup};

/// In a story with more columns, measuring the steps outside the chosen range would delay the page.
const MEASURED_COLUMNS_MAX: usize = 1_000;

/// A story as markup for a page. The author's texts are escaped in all HTML.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ScreenPictures {
    /// All steps of the story.
    pub steps: Vec<ScreenStep>,
    /// The legend for all steps, as HTML.
    pub legend: String,
}

/// A step as markup for a page.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ScreenStep {
    /// The caption, as HTML.
    pub caption: String,
    /// The harm and any other warning below the caption, as plain text.
    pub warning: String,
    /// The picture, as HTML. It is empty outside the chosen range.
    pub picture: String,
    /// The pixels by which the picture is higher because it wraps. A page keeps room for the highest picture. In a very
    /// long story, this is 0 outside the chosen range.
    pub wrapped_height: i32,
    /// The number of columns that play.
    pub columns: usize,
    /// The roles, logs and stores at the end, as plain text for screen readers. It is empty outside the chosen range.
    pub description: String,
    /// The questions about the end of the step.
    pub questions: Vec<ScreenQuestion>,
    /// The parts to show instead, until all those questions are answered. It is absent outside the chosen range.
    pub unanswered: Option<UnansweredStep>,
}

/// A question as markup for a page.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ScreenQuestion {
    /// The question, as HTML.
    pub prompt: String,
    /// True for “yes”.
    pub answer: bool,
    /// The answer with its reason, as plain text.
    pub explanation: String,
}

/// The parts of a [`ScreenStep`], without anything that gives away an answer.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct UnansweredStep {
    /// The step. Its picture has the same rows and widths as the complete one.
    pub step: Box<ScreenStep>,
    /// The legend, as HTML.
    pub legend: String,
    /// The settings and the set-up, and then the sentences of each event that has some.
    pub narration: Vec<String>,
}

pub(super) fn pictures(painter: &Painter) -> ScreenPictures {
    let story = painter.source.story;
    let chosen = painter.chosen_steps();
    let mut logs = TrackedLogs::before(story, chosen.start);
    let mut steps = Vec::new();
    for step in 0..story.steps.len() {
        let mut shown = without_picture(painter, step);
        if chosen.contains(&step) {
            add_picture(&mut shown, painter, step, &mut logs);
            if !shown.questions.is_empty() {
                let draw = |hiding: &Painter| unanswered_step(hiding, step);
                shown.unanswered = Some(painter.with_answers_hidden(step, draw));
            }
        } else if painter.source.timeline.exchanges.len() <= MEASURED_COLUMNS_MAX
            && let Some(strip) = painter.strip(step)
        {
            shown.wrapped_height = strip.wrapped_height(&painter.grid);
        }
        steps.push(shown);
    }
    ScreenPictures {
        steps,
        legend: legend(painter, story.steps.len()),
    }
}

/// Returns the legend of this many steps from the first, as HTML.
pub(super) fn legend(painter: &Painter, step_count: usize) -> String {
    let keys = painter.legend_keys(0..step_count, Motion::Playing);
    let legend = layout::legend::place(&painter.grid, &keys);
    markup::wrappers::inline("legend", &legend, painter.theme()).into_markup()
}

/// Returns the parts that a step has even outside the chosen range.
fn without_picture(painter: &Painter, step: usize) -> ScreenStep {
    let source = &painter.source;
    let asked = &source.story.steps[step].questions;
    let questions = asked.iter().map(|question| ScreenQuestion {
        prompt: markup::text::html(&content::prose::prompt(source, question)),
        answer: question.answer,
        explanation: source.words(&question.explanation()),
    });
    let columns = if painter.grid.has_lifelines() {
        source.timeline.steps[step].len()
    } else {
        0
    };
    ScreenStep {
        caption: markup::text::html(&content::prose::caption(source, step)),
        warning: content::prose::warning_paragraph(source, step),
        picture: String::new(),
        wrapped_height: 0,
        columns,
        description: String::new(),
        questions: questions.collect(),
        unanswered: None,
    }
}

/// Adds the picture and its description. It moves `logs` from the start of the step to its end.
fn add_picture(shown: &mut ScreenStep, painter: &Painter, step: usize, logs: &mut TrackedLogs) {
    let Painter { source, grid, .. } = painter;
    // Without lifelines, there are no columns to play.
    let block = if grid.has_lifelines() {
        content::state::playing(source, step, logs, grid.slot_count())
    } else {
        content::state::at_rest(source, step, logs, grid.slot_count())
    };
    let state = layout::state::playing(grid, &block);
    let mut bands = Vec::new();
    if let Some(strip) = painter.strip(step) {
        bands = strip.playing(grid, content::descriptions::of_columns(source, step));
        shown.wrapped_height = strip.wrapped_height(grid);
    }
    shown.picture = markup::wrappers::picture(grid.arrangement, &bands, &state, painter.theme());
    shown.description = content::descriptions::of_state(source, step, logs);
}

/// Draws a step with a painter that hides its answers.
fn unanswered_step(painter: &Painter, step: usize) -> UnansweredStep {
    let mut shown = without_picture(painter, step);
    // The questions hold their answers, so only the complete step has them.
    shown.questions.clear();
    let mut logs = TrackedLogs::before(painter.source.story, step);
    add_picture(&mut shown, painter, step, &mut logs);
    UnansweredStep {
        step: Box::new(shown),
        legend: legend(painter, step + 1),
        narration: content::descriptions::of_events(&painter.source, step),
    }
}
