//! Chooses how large a story is drawn on its slides.
//!
//! A *zoom* is a size of the labels in pixels, with a spacing of the rows. Labels have 11 units in the drawing, so at
//! 22 pixels an area of 1200×600 is a *canvas* of 600×300 units. The larger the labels, the less fits.
//!
//! All steps share one zoom, so that the logs stay in place. It is the largest that shows as much as the smallest
//! legible one, on as few slides. A *scene* is a step, before or after its questions are answered.

use super::scene::Scene;
use super::sizes::{LABEL, Spacing};
use super::{SlideArea, SlidePaging};
use crate::story::painter::content::outline::{FixedLabels, Outline};
use crate::story::painter::layout::grid::Grid;
use crate::story::painter::layout::slide::canvas::Canvas;
use crate::story::painter::layout::slide::widths;
use crate::story::painter::{Painter, StoryView};

/// The least size of a label that the back of a room can read, in pixels of a 1280×720 slide.
pub(super) const LEGIBLE_PIXELS: i32 = 20;
/// Larger labels would compete with the slide's heading.
const PIXELS_MAX: i32 = 28;
/// The greatest number of notches by which rows are stretched. Rows that are further apart would be hard to compare.
const STRETCH_MAX: i32 = 4;

#[derive(Clone, Copy)]
pub(super) struct Zoom {
    pub label_pixels: i32,
    pub spacing: Spacing,
}

impl Zoom {
    pub(super) fn tight(label_pixels: i32) -> Self {
        Self {
            label_pixels,
            spacing: Spacing::TIGHT,
        }
    }
}

/// Measures a story at any zoom.
pub(super) struct Ruler {
    /// The view of the story, which is `Logs` also if it has too many messages to draw.
    pub view: StoryView,
    pub paging: SlidePaging,
    area: SlideArea,
    outline: Outline,
    labels: FixedLabels,
    has_commands: bool,
    footer_width: i32,
}

impl Ruler {
    pub(super) fn new(
        painter: &Painter,
        area: SlideArea,
        paging: SlidePaging,
        footer_width: i32,
    ) -> Self {
        let mut outline = Outline::of(&painter.source);
        let mut view = StoryView::Lifelines;
        if !painter.grid.has_lifelines() {
            view = StoryView::Logs;
            outline.has_client = false;
        }
        Self {
            view,
            paging,
            area,
            outline,
            labels: FixedLabels::of(&painter.source),
            has_commands: painter.source.story.has_commands,
            footer_width,
        }
    }

    pub(super) fn canvas(&self, zoom: Zoom) -> Canvas {
        let in_units = |pixels| pixels * LABEL.font.size / zoom.label_pixels;
        let sizes = zoom.spacing.sizes(self.has_commands);
        let width = in_units(self.area.width);
        let mut grid = Grid::new(&sizes, width, &self.outline, self.labels.clone(), true);
        widths::arrange(&mut grid, self.view);
        Canvas {
            grid,
            height: in_units(self.area.height),
            footer_width: self.footer_width,
        }
    }

    /// Returns a grid so wide that it shortens no column's texts. Columns have the same width at every zoom.
    pub(super) fn widest_grid(&self) -> Grid {
        self.canvas(Zoom::tight(1)).grid
    }

    /// Returns the grid on which a step must fit, or else it is abridged.
    pub(super) fn comfortable_grid(&self) -> Grid {
        let zoom = Zoom {
            label_pixels: LEGIBLE_PIXELS,
            spacing: Spacing::LOOSE,
        };
        self.canvas(zoom).grid
    }

    /// Gives up the stores if some scene lacks room, and the story has marks or configurations. Those are its subject
    /// then, and its committed entries still show what is stored. A story with questions may ask about its stores.
    /// Returns true if it has given them up.
    pub(super) fn omit_stores_if_crowded(&mut self, scenes: &[Scene]) -> bool {
        let has_other_subject =
            !self.outline.footnotes.marks.is_empty() || !self.outline.voter_lines.is_empty();
        let has_questions = scenes.iter().any(|scene| scene.is_unanswered);
        let is_crowded =
            self.count_slides(Zoom::tight(LEGIBLE_PIXELS), scenes) != Some(scenes.len());
        let omits = self.outline.has_stores && is_crowded && has_other_subject && !has_questions;
        self.outline.has_stores &= !omits;
        omits
    }

    /// Returns the smallest zoom that scenes may share. It is less than legible only if the replicas or their logs don't fit.
    pub(super) fn least_zoom(&self) -> Zoom {
        let mut least = Zoom::tight(LEGIBLE_PIXELS);
        while least.label_pixels > 1 && !self.canvas(least).holds_picture() {
            least.label_pixels -= 1;
        }
        least
    }

    /// Returns the zoom that all scenes share.
    pub(super) fn shared_zoom(&self, scenes: &[Scene]) -> Zoom {
        let least = self.least_zoom();
        let fewest_slides = self.count_slides(least, scenes);
        let must_shrink_some = match self.paging {
            SlidePaging::Split => fewest_slides.is_none(),
            SlidePaging::OnePerStep => fewest_slides != Some(scenes.len()),
        };
        if must_shrink_some {
            // The other scenes stay as near to those as they can.
            return self.stretched(least, scenes);
        }
        let fullest = self.canvas(least).grid;
        // A looser spacing also enlarges the cells and the marks, which gains more than slightly larger labels.
        for spacing in [Spacing::LOOSE, Spacing::MEDIUM, Spacing::TIGHT] {
            for label_pixels in (least.label_pixels..=PIXELS_MAX).rev() {
                let zoom = Zoom {
                    label_pixels,
                    spacing,
                };
                let keeps_parts = self.canvas(zoom).grid.shows_as_much_as(&fullest);
                if keeps_parts && self.count_slides(zoom, scenes) == fewest_slides {
                    return self.stretched(zoom, scenes);
                }
            }
        }
        least
    }

    /// Spreads the rows over any height that these scenes leave unused.
    pub(super) fn stretched(&self, zoom: Zoom, scenes: &[Scene]) -> Zoom {
        let slide_count = self.count_slides(zoom, scenes);
        for notches in (1..=STRETCH_MAX).rev() {
            let higher = Zoom {
                spacing: zoom.spacing.stretched(notches),
                ..zoom
            };
            if slide_count.is_some() && self.count_slides(higher, scenes) == slide_count {
                return higher;
            }
        }
        zoom
    }

    /// Returns the number of slides that the scenes take if long ones are split, or `None` if one cannot fit at all.
    fn count_slides(&self, zoom: Zoom, scenes: &[Scene]) -> Option<usize> {
        let canvas = self.canvas(zoom);
        let mut count = 0;
        for scene in scenes {
            count += scene.pages(&canvas, self.view)?.len();
        }
        Some(count)
    }
}
