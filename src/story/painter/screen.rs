//! Paints a story for a page, whose script reveals each step column by column. A *column* is one exchange of messages.
//!
//! A step's picture is HTML: `div.picture` holds `svg.names`, `div.lifelines` with an `svg` that may scroll, and
//! `svg.state`. The picture's second class is `beside`, `below` or `alone`, for the place of the state. Sizes are in
//! `em`, of 16 pixels, and all steps have the same height.
//!
//! The markup shows the end of the step. After `n` of its columns, a group is visible if
//! `data-from <= n < data-until`, where a missing bound is open. Hidden groups have `display="none"`. Each column is a
//! `g.exchange`. It begins with a `desc.sentence`, a `desc.fields` for each different message, and a `rect.area`.
//!
//! The *chosen range* is the steps that `PictureOptions::range` selects. The other steps get their texts, but no picture.

use serde::Serialize;

use super::content::legend::Motion;
use super::content::logs::TrackedLogs;
use super::markup::wrappers::ScreenLifelines;
use super::{Painter, content, layout, markup};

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
    /// The step. Its picture has the same size as the complete one.
    pub step: Box<ScreenStep>,
    /// The legend, as HTML.
    pub legend: String,
    /// The sentences of each event that has some.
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
    let lifelines = painter.strip(step).map(|strip| ScreenLifelines {
        names: layout::names::place(grid),
        columns: strip.playing(grid, content::descriptions::of_columns(source, step)),
    });
    let theme = painter.theme();
    shown.picture = markup::wrappers::picture(grid.arrangement, lifelines.as_ref(), &state, theme);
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
