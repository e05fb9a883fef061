//! Collects what the slides show of each step, before any size is chosen.
//!
//! A *scene* is one press of the clicker. A step is one scene, or two if it has questions: first without the answers,
//! and then with them. An error is a last scene, which has no picture.

use std::mem;

use raftarium_sentence::{Text, sentence};

use super::SlidePaging;
use super::zoom::Ruler;
use crate::story::PerformedStep;
use crate::story::painter::content::column::{self, CrossSection};
use crate::story::painter::content::sentences::{self, SlideParagraph};
use crate::story::painter::content::{PictureSource, abridged, brief, prose};
use crate::story::painter::drawing::Ink;
use crate::story::painter::layout::slide::canvas::Canvas;
use crate::story::painter::layout::slide::columns::{self, SlideColumn};
use crate::story::painter::layout::slide::pages::{self, Page};
use crate::story::painter::{Painter, StoryView};

/// A step with room to spare keeps notes up to this width in one line, where no lifeline divides them.
const UNBROKEN_NOTE_WIDTH: i32 = 140;

pub(super) struct Scene {
    /// The step, from 0. An error comes after the story's last step.
    pub step: usize,
    pub is_unanswered: bool,
    /// If the scene answers the one before it, the number of messages that the question has hidden.
    pub hidden_messages: Option<usize>,
    /// The exchanges of messages.
    pub columns: Vec<SlideColumn>,
    /// The look of the replicas' lines at the end of the step. An error has none.
    pub end: Option<CrossSection>,
    pub paragraphs: Vec<SlideParagraph>,
    /// True if the paragraph after the caption names messages that are not drawn.
    pub has_trace: bool,
}

impl Scene {
    fn of_step(painter: &Painter, ruler: &Ruler, step: usize) -> Self {
        let source = &painter.source;
        let mut scene = Self {
            step,
            is_unanswered: source.open_step.is_some(),
            hidden_messages: None,
            columns: Vec::new(),
            end: Some(column::after_step(source, step)),
            paragraphs: sentences::of_step(source, step, painter.chosen_steps().start),
            has_trace: false,
        };
        if painter.grid.has_lifelines() {
            scene.choose_columns(source, ruler);
        } else if painter.options.view == StoryView::Lifelines {
            scene.admit_missing_messages(source);
        }
        scene
    }

    /// Takes the step's columns in the first form that fits on a slide: with unbroken notes, with narrow ones, with folded
    /// refusals, or without routine messages.
    fn choose_columns(&mut self, source: &PictureSource, ruler: &Ruler) {
        let step = self.step;
        let slide = ruler.comfortable_grid();
        let mut grid = ruler.widest_grid();
        for note_width in [UNBROKEN_NOTE_WIDTH, grid.sizes.column.note_width] {
            grid.sizes.column.note_width = note_width;
            self.columns = columns::measure(&grid, brief::columns(source, step));
            if columns::fit_on_one_slide(&slide, &self.columns) {
                return;
            }
        }
        // The answer to a question may depend on any message.
        if self.is_unanswered {
            let kept = abridged::without_appends(source, step)
                .into_iter()
                .map(|(_, brief)| brief);
            self.columns = columns::measure(&grid, kept.collect());
            return;
        }
        let canvas = ruler.canvas(ruler.least_zoom());
        self.columns = columns::measure(&grid, abridged::folded(source, step));
        let is_answer = !source.story.steps[step].questions.is_empty();
        if is_answer || columns::fit_on_one_slide(&canvas.grid, &self.columns) {
            return;
        }
        let (shortest, trace) = abridged::shortest(source, step);
        let folded = mem::replace(&mut self.columns, columns::measure(&grid, shortest));
        self.set_trace(source, trace);
        // A step that is split anyway keeps its messages, or else the trace would be on another slide than the gap.
        let slide_count = self.pages(&canvas, ruler.view).map(|pages| pages.len());
        if ruler.paging == SlidePaging::Split && slide_count != Some(1) {
            self.columns = folded;
            self.set_trace(source, None);
        }
    }

    /// Says that the step's messages are not drawn, if it has any.
    pub(super) fn admit_missing_messages(&mut self, source: &PictureSource) {
        let step = source.story.steps.get(self.step);
        if step.is_some_and(|step| step.events.iter().any(|event| !event.messages.is_empty())) {
            self.set_trace(source, Some(sentence!(omitted_all_messages)));
        }
    }

    /// Says how many messages the audience misses if this answer shows only the logs.
    pub(super) fn admit_hidden_messages(&mut self, source: &PictureSource) {
        if let Some(count @ 1..) = self.hidden_messages {
            self.set_trace(source, Some(sentence!(omitted_results, count)));
        }
    }

    fn set_trace(&mut self, source: &PictureSource, trace: Option<Text>) {
        let after_caption = 1;
        if self.has_trace {
            self.paragraphs.remove(after_caption);
        }
        self.has_trace = trace.is_some();
        if let Some(trace) = trace {
            let paragraph = SlideParagraph::aside(&source.words(&trace), Ink::Muted);
            self.paragraphs.insert(after_caption, paragraph);
        }
    }

    /// Divides the scene among slides. Returns `None` if some part of it is too large for a slide.
    pub(super) fn pages(&self, canvas: &Canvas, view: StoryView) -> Option<Vec<Page>> {
        if self.end.is_none() {
            pages::only_text(canvas, &self.paragraphs)
        } else if !canvas.holds_picture() {
            None
        } else if view == StoryView::Logs {
            pages::without_lifelines(canvas, &self.paragraphs)
        } else {
            pages::with_lifelines(canvas, &self.columns, &self.paragraphs)
        }
    }
}

/// Returns the scenes of the steps that the author has chosen.
pub(super) fn all(painter: &Painter, ruler: &Ruler) -> Vec<Scene> {
    let story = painter.source.story;
    let mut scenes = Vec::new();
    for step in painter.chosen_steps() {
        let scene_of = |painter: &Painter| Scene::of_step(painter, ruler, step);
        let mut hidden_messages = None;
        if painter.options.asks_first && !story.steps[step].questions.is_empty() {
            painter.with_answers_hidden(step, |hiding| {
                let shown = count_messages(&hiding.source.story.steps[step]);
                hidden_messages = Some(count_messages(&story.steps[step]) - shown);
                scenes.push(scene_of(hiding));
            });
        }
        if painter.has_open_question(step) {
            // Even an error might give the answer away.
            return scenes;
        }
        scenes.push(Scene {
            hidden_messages,
            ..scene_of(painter)
        });
    }
    if let Some(error) = prose::error(&painter.source) {
        scenes.push(Scene {
            step: story.steps.len(),
            is_unanswered: false,
            hidden_messages: None,
            columns: Vec::new(),
            end: None,
            paragraphs: vec![SlideParagraph::aside(&error, Ink::Danger)],
            has_trace: false,
        });
    }
    scenes
}

fn count_messages(step: &PerformedStep) -> usize {
    step.events.iter().map(|event| event.messages.len()).sum()
}
