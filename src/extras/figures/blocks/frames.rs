//! Lists the frames of a story in a page that mdBook or pandoc builds. A frame is what the reader sees between two
//! presses of “Next”.
//!
//! A step with questions has two frames. For example, these are the frames if the second of three steps asks:
//!
//! | frame | step | picture | the legend explains |
//! |---|---|---|---|
//! | 1 | 1 | complete | step 1 |
//! | 2 | 2, asking | without the results | steps 1 and 2, without those results |
//! | 3 | 2, answered | complete | all steps |
//! | 4 | 3 | complete | all steps |
//!
//! With the option `answers`, the asking frames are left out, and every legend explains all steps.
//!
//! The *legend* explains the symbols in the pictures. Before a question is answered, it must not list a later symbol,
//! such as that of a crash. The *painter* draws the pictures, and the *narration* tells a step in sentences.

use raftarium_sentence::{Join, Text};

use super::figure_html::page_colours;
use super::html::Element;
use super::{BlockOptions, Html, Locale, controls};
use crate::story::{Painter, PerformedStep, ScreenStep, StoryPerformance};

/// One frame, at one width.
pub(super) struct StoryFrame {
    /// The number of the step in the whole story, from 1.
    pub(super) number: usize,
    /// True if the frame waits for the reader's guesses, and so gives no answer away.
    pub(super) is_asking: bool,
    /// The step's picture and its words.
    pub(super) step: ScreenStep,
    pub(super) legend: Html,
    pub(super) questions: Html,
    pub(super) narration: Text,
}

/// The facts about a frame that the page's script reads from its element.
pub(super) struct FramePlace {
    /// The number of the step in the whole story, from 1.
    pub(super) step: usize,
    pub(super) is_asking: bool,
    /// True for the frame that the reader sees first.
    pub(super) is_current: bool,
}

impl FramePlace {
    /// Begins the frame's element, such as `<div class="raft-frame raft-asking" data-step="2">`.
    pub(super) fn element(&self) -> Element {
        let mut class = String::from("raft-frame");
        if self.is_asking {
            class += " raft-asking";
        }
        if self.is_current {
            class += " raft-current";
        }
        Element::new("div")
            .class(&class)
            .set("data-step", &self.step.to_string())
    }
}

/// Returns the frames of the steps in the author's range.
pub(super) fn frames(
    story: &StoryPerformance,
    options: &BlockOptions,
    width: i32,
    locale: Locale,
) -> Vec<StoryFrame> {
    let mut picture = options.for_painter(width, locale);
    picture.colours = page_colours();
    // The painter then draws a step with questions both with and without its results.
    picture.answers = true;
    let painter = Painter::new(story, &picture, locale.translate);
    let screen = painter.screen();
    let shown = options.shown_steps(story.steps.len());

    // A legend may explain only the steps before the next question, or its keys would hint at the answer. So the list
    // is made backwards: it starts with the complete legend, and each question shortens that for all earlier frames.
    let mut frames = Vec::new();
    let mut legend = Html::from_painter(&screen.legend);
    for (position, mut step) in screen.steps.into_iter().enumerate().rev() {
        if !shown.contains(&position) {
            continue;
        }
        // Only a step with questions has this second version, without results.
        let unanswered = step.unanswered.take();
        let asked = controls::asked(&step.questions, locale);
        frames.push(StoryFrame {
            number: position + 1,
            is_asking: false,
            legend: legend.clone(),
            questions: controls::answered(&step.questions, locale),
            narration: narration_of(&story.steps[position]),
            step,
        });
        // The asking frame is pushed after the answered one, and so comes before it once the list is reversed.
        if let Some(unanswered) = unanswered
            && !options.shows_answers()
        {
            frames.push(StoryFrame {
                number: position + 1,
                is_asking: true,
                legend: Html::from_painter(&unanswered.legend),
                questions: asked,
                narration: Text::list(Join::Sentences, &unanswered.narration),
                step: *unanswered.step,
            });
            legend = legend_before(&painter, position);
        }
    }
    frames.reverse();
    frames
}

/// Returns the legend for the steps before an open question, whose step has this position from 0. The whole legend
/// would show what happens later.
pub fn legend_before(painter: &Painter, position: usize) -> Html {
    Html::from_painter(&painter.inline_legend(position))
}

/// Returns a step in sentences: each event with the harm that it does, and then the requests that still wait.
fn narration_of(step: &PerformedStep) -> Text {
    let mut sentences: Vec<&Text> = Vec::new();
    for event in &step.events {
        sentences.extend(&event.sentences);
        if let Some(harm) = &event.harm {
            sentences.push(&harm.text);
        }
    }
    sentences.extend(&step.waiting);
    Text::list(Join::Sentences, sentences)
}
