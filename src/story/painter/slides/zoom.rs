//! Chooses how large a story is drawn on its slides.
//!
//! A *zoom* is a size of the labels in pixels, with a spacing of the rows. Labels have 11 units in the drawing, so at
//! 22 pixels an area of 1200×600 is a *canvas* of 600×300 units. The larger the labels, the less fits.
//!
//! All steps share one zoom, so that the logs stay in place. It is the largest that shows as much as the smallest
//! legible one, on as few slides. A *scene* is a step, before or after its questions are answered.

use super::SlideArea;
use super::scene::Scene;
use super::sizes::{LABEL, Spacing};
use crate::story::painter::content::outline::{FixedLabels, Outline};
use crate::story::painter::layout::grid::Grid;
use crate::story::painter::layout::slide::canvas::Canvas;
use crate::story::painter::layout::slide::widths;
use crate::story::painter::{Painter, StoryView};

/// The least size of a label that the back of a room can read, in pixels of a 1280×720 slide.
pub(super) const LEGIBLE_PIXELS: i32 = 20;
/// Larger labels would compete with the slide's heading.
const PIXELS_MAX: i32 = 28;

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
    area: SlideArea,
    outline: Outline,
    labels: FixedLabels,
    has_commands: bool,
    footer_width: i32,
}

impl Ruler {
    pub(super) fn new(painter: &Painter, area: SlideArea, footer_width: i32) -> Self {
        let mut outline = Outline::of(&painter.source);
        let mut view = StoryView::Lifelines;
        if !painter.grid.has_lifelines() {
            view = StoryView::Logs;
            outline.has_client = false;
        }
        Self {
            view,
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

    /// Returns the zoom that all scenes share. It is less than legible only if the replicas or their logs don't fit.
    pub(super) fn shared_zoom(&self, scenes: &[Scene]) -> Zoom {
        let mut least = Zoom::tight(LEGIBLE_PIXELS);
        while least.label_pixels > 1 && !self.canvas(least).holds_picture() {
            least.label_pixels -= 1;
        }
        let roomiest = self.canvas(least);
        let Some(fewest_slides) = self.count_slides(&roomiest, scenes) else {
            return least;
        };
        // A looser spacing also enlarges the cells and captions, which gains more than slightly larger labels.
        for spacing in [Spacing::LOOSE, Spacing::MEDIUM, Spacing::TIGHT] {
            for label_pixels in (least.label_pixels..=PIXELS_MAX).rev() {
                let zoom = Zoom {
                    label_pixels,
                    spacing,
                };
                let canvas = self.canvas(zoom);
                let keeps_entries = canvas.grid.slot_count() >= roomiest.grid.slot_count();
                if keeps_entries && self.count_slides(&canvas, scenes) == Some(fewest_slides) {
                    return zoom;
                }
            }
        }
        least
    }

    /// Returns the number of slides that the scenes take if long ones are split, or `None` if one cannot fit at all.
    fn count_slides(&self, canvas: &Canvas, scenes: &[Scene]) -> Option<usize> {
        let mut count = 0;
        for scene in scenes {
            count += scene.pages(canvas, self.view)?.len();
        }
        Some(count)
    }
}
