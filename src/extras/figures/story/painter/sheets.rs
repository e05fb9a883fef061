//! Collects finished panels into SVG files, each of which fits on a page.
//!
//! A *panel* is a picture that is never divided: one step, several steps of the compact figure, or the legend. Panels
//! run from left to right, and wrap as words do. If a page holds three panels, then three steps and their legend give:
//!
//! ```text
//! part 1:  step 1, step 2
//! part 2:  step 3, legend      the legend takes the last step with it
//! ```

use raftarium_runs::svg::Svg;
use raftarium_sentence::{Join, Text, sentence};

use super::drawing::{Point, SizedDrawing, point};
use super::{Painter, markup};

/// As much of a figure as fits on one page.
pub struct FigurePart {
    /// A complete SVG file.
    pub svg: String,
    /// The words for readers who can't see it.
    pub alt: Text,
    /// The width in CSS pixels.
    pub width: i32,
    /// The height in CSS pixels.
    pub height: i32,
}

/// A panel as markup, which takes less memory than its shapes.
pub(super) struct Panel {
    pub svg: Svg,
    pub width: i32,
    pub height: i32,
    /// The number of steps that it shows, which is 0 for the legend.
    step_count: usize,
}

impl Panel {
    pub(super) fn new(painter: &Painter, placed: &SizedDrawing, step_count: usize) -> Self {
        Self {
            svg: markup::write(&placed.drawing, painter.theme()),
            width: placed.width,
            height: placed.height,
            step_count,
        }
    }

    fn is_legend(&self) -> bool {
        self.step_count == 0
    }
}

/// Returns one file with all panels.
pub(super) fn join(painter: &Painter, panels: Vec<Panel>) -> String {
    let mut sheet = Sheet::default();
    for panel in panels {
        sheet.add(painter, panel);
    }
    sheet.into_file(painter)
}

/// Returns parts of at most this height. Only a part with a single line of steps can be taller.
pub(super) fn divide(painter: &Painter, panels: Vec<Panel>, height_max: i32) -> Vec<FigurePart> {
    // Each step has one text. A finished part takes those of its own steps from the front.
    let mut texts = painter.alternative_texts();
    let mut parts = Vec::new();
    let mut sheet = Sheet::default();
    let mut panels = panels.into_iter().peekable();
    while let Some(panel) = panels.next() {
        let top = sheet.place_for(painter, &panel).y;
        let mut bottom = sheet.height.max(top + panel.height);
        // The legend must not be alone on a page, so the step before it needs room for both.
        if let Some(next) = panels.peek()
            && next.is_legend()
        {
            bottom += painter.grid.sizes.large_gap + next.height;
        }
        let is_in_first_line = top == 0;
        if bottom > height_max && !is_in_first_line && !panel.is_legend() {
            let later_texts = texts.split_off(sheet.step_count);
            parts.push(sheet.into_part(painter, texts));
            texts = later_texts;
            sheet = Sheet::default();
        }
        sheet.add(painter, panel);
    }
    if let Some(error) = &painter.source.story.error {
        texts.push(sentence!(error, line = error.line, message = error.text));
    }
    parts.push(sheet.into_part(painter, texts));
    parts
}

/// A file that is being filled.
#[derive(Default)]
struct Sheet {
    svg: Svg,
    /// The place to the right of the latest panel, if there is one.
    next: Option<Point>,
    height: i32,
    step_count: usize,
}

impl Sheet {
    /// Returns a panel's top left corner: beside the latest panel if it fits there, or else in a new line.
    fn place_for(&self, painter: &Painter, panel: &Panel) -> Point {
        match self.next {
            None => point(0, 0),
            Some(next) if next.x + panel.width <= painter.grid.width => next,
            Some(_) => point(0, self.height + painter.grid.sizes.large_gap),
        }
    }

    fn add(&mut self, painter: &Painter, panel: Panel) {
        let Point { x, y } = self.place_for(painter, &panel);
        self.next = Some(point(x + panel.width + painter.grid.sizes.large_gap, y));
        self.height = self.height.max(y + panel.height);
        self.step_count += panel.step_count;
        self.svg.group(panel.svg).set("class", "panel").at(x, y);
    }

    fn into_part(self, painter: &Painter, texts: Vec<Text>) -> FigurePart {
        FigurePart {
            alt: Text::list(Join::Sentences, texts),
            width: painter.grid.width,
            height: self.height,
            svg: self.into_file(painter),
        }
    }

    fn into_file(self, painter: &Painter) -> String {
        let title = painter.source.words(&sentence!(picture_title));
        let language = &painter.options.language;
        markup::wrappers::file(self.svg, painter.grid.width, self.height, &title, language)
    }
}
