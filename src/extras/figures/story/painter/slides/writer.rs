//! Writes the slides of a scene as SVG files, once it is known how the scene fits.
//!
//! A *scene* is a step, before or after its questions are answered, and a *page* is the plan for one of its slides. If the
//! third of five steps has two pages, they are numbered `3.1 / 5` and `3.2 / 5`. The first of them shows the roles and logs
//! as they are after its own *columns*, the exchanges of messages.

use raftarium_runs::svg::{Colours, Svg};

use super::fitting::Fit;
use super::scene::Scene;
use super::sizes::LABEL;
use super::{Slide, SlideArea, SlidePaging};
use crate::story::painter::Painter;
use crate::story::painter::content::state::StateBlock;
use crate::story::painter::content::{PictureSource, brief, descriptions, sentences};
use crate::story::painter::drawing::Drawing;
use crate::story::painter::layout::slide::canvas::Canvas;
use crate::story::painter::layout::slide::pages::Page;
use crate::story::painter::layout::slide::place::{self, SlidePicture};
use crate::story::painter::markup::{self, Theme};

/// The room for reveal.js's arrows in the bottom right corner, in the units of the drawing.
const ARROWS_WIDTH: i32 = 40;

/// Holds everything that is the same on all slides of a story.
pub(super) struct SlideWriter<'a> {
    area: SlideArea,
    colours: Colours,
    language: &'a str,
    /// The number of the story's steps, unless the author has singled one out.
    step_count: Option<usize>,
    /// The words in the footer of a story with a bug.
    reminder: String,
    /// The room that stays empty to the right of the footer.
    corner_width: i32,
}

impl<'a> SlideWriter<'a> {
    pub(super) fn new(painter: &Painter<'a>, area: SlideArea, paging: SlidePaging) -> Self {
        // Only HTML decks keep each step on one slide, and only in reveal.js does a picture reach the screen's corner.
        let meets_arrows =
            paging == SlidePaging::OnePerStep && area.width >= SlideArea::REVEAL.width;
        // A slide's picture is not set off from any text around it, so it has the colour of the page.
        let mut colours = painter.options.colours.clone();
        colours.panel.clone_from(&colours.ground);
        Self {
            area,
            colours,
            language: &painter.options.language,
            step_count: (painter.chosen_steps().len() > 1)
                .then_some(painter.source.story.steps.len()),
            reminder: sentences::reminder(&painter.source),
            corner_width: if meets_arrows { ARROWS_WIDTH } else { 0 },
        }
    }

    /// Returns the room that the widest footer needs.
    pub(super) fn footer_width(&self) -> i32 {
        let count = self.step_count.unwrap_or(0);
        let whole_step = format!("{} {count} / {count}", self.reminder);
        let split_step = format!("{} {count}.00 / {count}", self.reminder);
        let font = LABEL.font;
        font.width(&split_step)
            .max(font.width(&whole_step) + self.corner_width)
    }

    /// Returns the slides of a scene. If the scene hides its answers, `source` must hide them too.
    pub(super) fn write(&self, source: &PictureSource, scene: &Scene, fit: &Fit) -> Vec<Slide> {
        let canvas = &fit.canvas;
        let alt = alternative_text(source, scene);
        let mut slides = Vec::new();
        for (position, page) in fit.pages.iter().enumerate() {
            let mut drawing = place::blank(canvas);
            if let Some(end) = &scene.end {
                let state = state_after(source, scene, page, canvas);
                let picture = SlidePicture {
                    columns: &scene.columns[page.columns.clone()],
                    end,
                    state,
                };
                place::add_picture(&mut drawing, &canvas.grid, page.kind, &picture);
                let number = self.number(scene.step, position, fit.pages.len());
                place::add_footer(
                    &mut drawing,
                    canvas,
                    self.corner_width,
                    &self.reminder,
                    &number,
                );
            }
            let paragraphs = &scene.paragraphs[page.paragraphs.clone()];
            place::add_paragraphs(&mut drawing, canvas, page.kind, paragraphs);
            slides.push(Slide {
                step: scene.step,
                is_unanswered: scene.is_unanswered,
                svg: self.file(canvas, &drawing, &alt),
                alt: alt.clone(),
            });
        }
        slides
    }

    /// Numbers a page. A step that is shown alone numbers only its pages, if it has several.
    fn number(&self, step: usize, page: usize, page_count: usize) -> String {
        let step = step + 1;
        let page = page + 1;
        match (self.step_count, page_count) {
            (None, 1) => String::new(),
            (None, _) => format!("{page} / {page_count}"),
            (Some(step_count), 1) => format!("{step} / {step_count}"),
            (Some(step_count), _) => format!("{step}.{page} / {step_count}"),
        }
    }

    fn file(&self, canvas: &Canvas, drawing: &Drawing, title: &str) -> String {
        let theme = Theme {
            colours: &self.colours,
            cell: &canvas.grid.sizes.cell,
        };
        let mut file = Svg::default();
        file.scaled_root(
            [&canvas.grid.width, &canvas.height],
            [&self.area.width, &self.area.height],
        )
        .in_language(self.language)
        .titled(title)
        .containing(markup::write(drawing, theme));
        file.into_file()
    }
}

fn alternative_text(source: &PictureSource, scene: &Scene) -> String {
    if scene.end.is_none() {
        // The scene is an error.
        return scene.paragraphs[0].text.plain();
    }
    let texts = descriptions::of_panels(source, scene.step..scene.step + 1, !scene.is_unanswered);
    source.words(&texts[0])
}

/// Returns the roles, logs and stores after a page's columns. A page without columns shows the end of the step.
fn state_after(source: &PictureSource, scene: &Scene, page: &Page, canvas: &Canvas) -> StateBlock {
    let slot_count = canvas.grid.slot_count();
    let mut block = if page.columns.is_empty() || page.columns.end == scene.columns.len() {
        brief::final_state(source, scene.step, slot_count)
    } else {
        let played = scene.columns[page.columns.end - 1].played;
        brief::state_midway(source, scene.step, played, slot_count)
    };
    if !canvas.shows_old_entries() {
        block.overwritten.clear();
    }
    block
}
