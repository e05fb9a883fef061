//! Paints a story as slides: one step on each, in type that the back of a room can read.
//!
//! A slide is drawn from the same parts as a page, and then enlarged to fill its area. It has no legend, nothing of
//! earlier steps, and fewer details (see `content/brief.rs`). The modules run in this order:
//!
//! | module | job | for example |
//! |---|---|---|
//! | `scene` | collects what each step shows | step 3 has seven exchanges of messages, and a caption |
//! | `zoom`, with `sizes` | chooses one size for the whole story | labels get 22 pixels |
//! | `fitting` | splits or shrinks a step that is too long | step 3 takes two slides |
//! | `writer` | writes the SVG files | they are numbered `3.1 / 5` and `3.2 / 5` |

mod area;
mod fitting;
mod scene;
mod sizes;
mod writer;
mod zoom;

use raftarium_sentence::{Text, sentence};

pub use area::SlideArea;

use super::Painter;
use fitting::Fitter;
use writer::SlideWriter;
use zoom::Ruler;

/// The greatest number of steps. No lecture shows more, and each is measured at many sizes.
const STEPS_MAX: usize = 200;

/// The treatment of a step that is too long for one slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlidePaging {
    /// The step takes several slides.
    Split,
    /// The step shrinks, or shows only its logs, and gets a warning. So a deck keeps its clicker's steps.
    OnePerStep,
}

/// A story as slides.
#[derive(Debug, Default)]
pub struct Slides {
    /// The slides in order. A step with questions occurs first without its answers, and then one slide gives them.
    pub slides: Vec<Slide>,
    /// The warnings for the author, about slides that are hard to read or incomplete.
    pub warnings: Vec<SlideWarning>,
}

/// The picture of one slide, with its caption.
#[derive(Debug)]
pub struct Slide {
    /// The step, from 0. The slide with a story's error has the number of steps.
    pub step: usize,
    /// True if the slide hides the answers to its step's questions.
    pub is_unanswered: bool,
    /// A complete SVG file, which has the size of the area.
    pub svg: String,
    /// The words for readers who can't see the picture.
    pub alt: String,
}

/// A warning for the author.
#[derive(Debug)]
pub struct SlideWarning {
    /// The step, from 0. A warning about all slides has the first step that is shown.
    pub step: usize,
    /// The problem, and what to do about it.
    pub text: Text,
}

pub(super) fn paint(
    painter: &Painter,
    area: SlideArea,
    paging: SlidePaging,
) -> Result<Slides, Text> {
    check_step_count(painter)?;
    let area = area.clamped();
    let writer = SlideWriter::new(painter, area, paging);
    let mut ruler = Ruler::new(painter, area, paging, writer.footer_width());
    let mut scenes = scene::all(painter, &ruler);
    if ruler.omit_stores_if_crowded(&scenes) {
        // More messages may fit now.
        scenes = scene::all(painter, &ruler);
    }
    let fitter = Fitter {
        ruler: &ruler,
        shared: ruler.shared_zoom(&scenes),
    };

    let mut deck = Slides::default();
    for scene in &mut scenes {
        let step = scene.step;
        let Some(fit) = fitter.fit(&painter.source, scene) else {
            return Err(sentence!(slide_impossible, step = step + 1));
        };
        // A step with questions has two scenes, but needs only one warning.
        let is_warned = deck.warnings.last().is_some_and(|last| last.step == step);
        if !is_warned && let Some(text) = fitter.scene_warning(scene, &fit) {
            deck.warnings.push(SlideWarning { step, text });
        }
        let mut slides = if scene.is_unanswered {
            painter.with_answers_hidden(step, |hiding| writer.write(&hiding.source, scene, &fit))
        } else {
            writer.write(&painter.source, scene, &fit)
        };
        deck.slides.append(&mut slides);
    }
    if let Some(text) = fitter.story_warning() {
        let step = painter.chosen_steps().start;
        deck.warnings.insert(0, SlideWarning { step, text });
    }
    Ok(deck)
}

fn check_step_count(painter: &Painter) -> Result<(), Text> {
    let story = painter.source.story;
    let steps = painter.chosen_steps();
    if steps.is_empty() && story.error.is_none() {
        return Err(sentence!(no_such_step, count = story.steps.len()));
    }
    if steps.len() > STEPS_MAX {
        return Err(sentence!(picture_too_large, most = STEPS_MAX));
    }
    Ok(())
}
