//! Draws a story with `layout=slide` for a deck that pandoc or Marp builds as HTML.
//!
//! The story stays on one slide of the deck, and has no buttons. A *frame* is the view between two presses of the
//! presenter's clicker. Each step has one frame, or two if it asks a question: before the answer, and after it.
//!
//! ```text
//! .raft-screen
//!     .raft-frames
//!         .raft-frame        only .raft-current is visible
//!             .raft-slide    the picture, which has the caption and the questions in it
//! ```
//!
//! `www/src/app/notes/deck.ts` fits the figure below its heading, follows the clicker, and prints each frame.

use raftarium_sentence::{Text, sentence};

use super::figure_html::page_colours;
use super::frames::FramePlace;
use super::html::{Element, Html, div};
use super::story_html::{StoryHtml, opening_step, reason_for_stop};
use super::{BlockFinding, BlockOptions, Locale, Severity};
use crate::story::{Painter, Slide, SlideArea, SlidePaging, StoryPerformance};

/// reveal.js shows its slides at this scale on a screen of 1280×720.
const REVEAL_SCALE_PERCENT: i32 = 92;

/// Draws the story that was performed from `text`, or says why it can't.
pub(super) fn draw(
    story: &StoryPerformance,
    text: &str,
    options: &BlockOptions,
    locale: Locale,
) -> Result<StoryHtml, Text> {
    let area = area_of(options);
    let mut picture = options.for_painter(area.width, locale).for_deck();
    picture.colours = page_colours();
    let painted = Painter::slides(
        story,
        &picture,
        locale.translate,
        area,
        SlidePaging::OnePerStep,
    )?;

    let mut slides = painted.slides;
    // The reason why a story stops takes no press of its own. It goes below the last step.
    slides.retain(|slide| slide.step < story.steps.len());
    let stop = reason_for_stop(story, text, locale);
    let html = Element::new("div")
        .class("raft-screen")
        .set("role", "group")
        // There is no button that could take the focus, and so the arrow keys.
        .set("tabindex", "0")
        .set("aria-label", &locale.plain(&sentence!(story)))
        .containing(frames(&slides, opening_step(story, options), &stop));
    let mut warnings = Vec::new();
    for warning in painted.warnings {
        warnings.push(BlockFinding {
            line: story.steps.get(warning.step).map(|step| step.last_line),
            severity: Severity::Warning,
            message: warning.text.english(),
        });
    }
    Ok(StoryHtml { html, warnings })
}

/// Returns the room for the pictures, which an author's `width=600` narrows.
fn area_of(options: &BlockOptions) -> SlideArea {
    // Only pandoc's filter names an area, and it measures for reveal.js.
    let (mut area, scale_percent) = match options.slide_area {
        Some(area) => (area, REVEAL_SCALE_PERCENT),
        None => (SlideArea::MARP, 100),
    };
    if let Some(width) = options.width {
        area.width = area.width.min(width.saturating_mul(scale_percent) / 100);
    }
    area
}

/// Returns a frame for each slide. `opening_step` counts from 1, and `ending` goes into the last frame.
fn frames(slides: &[Slide], opening_step: usize, ending: &Html) -> Html {
    let current = slides.partition_point(|slide| slide.step + 1 < opening_step);
    let mut frames = Html::default();
    for (position, slide) in slides.iter().enumerate() {
        let mut content = Element::new("div")
            .class("raft-slide")
            .set("role", "img")
            .set("aria-label", &slide.alt)
            .containing(Html::from_painter(slide.svg.trim_end()));
        if position + 1 == slides.len() {
            content += ending.clone();
        }
        let place = FramePlace {
            step: slide.step + 1,
            is_asking: slide.is_unanswered,
            is_current: position == current,
        };
        frames += place.element().containing(content);
    }
    div("raft-frames", frames)
}
