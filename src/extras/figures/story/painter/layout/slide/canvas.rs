//! Divides the room of a slide among its parts, in the units of the drawing.
//!
//! ```text
//! │ names │ grid.last_room()       │ state         │   ┐
//!   S1      ━━━━●━━━━━━━━━━━━━━━━━   leader [1] [2]    │ picture_height()
//!   S2      ─────▸✓───────────────   term 4 [1] [2]    ┘
//! │ below_picture()                       │ footer │
//! ```
//!
//! The *state* is the roles, logs and stores.

use crate::story::painter::content::sentences::{Prominence, SlideParagraph};
use crate::story::painter::drawing::{Rect, SizedDrawing};
use crate::story::painter::layout::grid::Grid;
use crate::story::painter::layout::{paragraph, state_places};

/// The least room beside the state that is worth filling with a part of a step, or with sentences.
const PANE_WIDTH_MIN: i32 = 190;

/// The measures that all slides of a story share.
pub(crate) struct Canvas {
    pub grid: Grid,
    pub height: i32,
    /// The room that the step's number takes in the bottom right corner.
    pub footer_width: i32,
}

impl Canvas {
    /// True if the names, the state and one line of a caption fit.
    pub(crate) fn holds_picture(&self) -> bool {
        let has_caption_line = self.below_picture().height >= self.grid.sizes.caption.line_height;
        has_caption_line && self.grid.last_room() >= 0
    }

    /// True if overwritten entries have a column. Rows are too close for them to hang under their successors.
    pub(crate) fn shows_old_entries(&self) -> bool {
        !self.grid.hangs_old_entries()
    }

    /// True if the state leaves a useful room beside it.
    pub(super) fn has_pane(&self) -> bool {
        self.grid.last_room() >= PANE_WIDTH_MIN
    }

    /// Returns the room for sentences below the picture.
    pub(super) fn below_picture(&self) -> Rect {
        let sizes = &self.grid.sizes;
        // The last row already ends with some room, so the usual gap below lifelines is not needed.
        let mut top = self.grid.strip_height() - sizes.large_gap;
        if self.grid.footer_height > 0 {
            top = state_places::footer(&self.grid).bottom();
        }
        Rect {
            left: sizes.margin,
            top,
            width: self.grid.width - 2 * sizes.margin - self.footer_width,
            height: self.height - top - sizes.tiny_gap,
        }
    }

    /// Returns the room for sentences that take the place of the lifelines.
    pub(super) fn pane(&self) -> Rect {
        let mut pane = self.whole();
        pane.width = self.grid.last_room() - 2 * self.grid.sizes.large_gap;
        if self.grid.footer_height > 0 {
            // The words of marks may extend below the pane.
            pane.height = pane.height.min(state_places::footer(&self.grid).top);
        }
        pane
    }

    /// Returns the room for sentences on a slide without a picture.
    pub(crate) fn whole(&self) -> Rect {
        Rect {
            top: 0,
            height: self.height - self.grid.sizes.caption.line_height,
            ..self.below_picture()
        }
    }

    /// Wraps a paragraph into lines of this width.
    pub(super) fn typeset(&self, paragraph: &SlideParagraph, width: i32) -> SizedDrawing {
        let sizes = &self.grid.sizes;
        let mut size = sizes.caption;
        if let Prominence::Aside = paragraph.prominence {
            size.font = sizes.label.font;
            size.line_height = sizes.label.line_height + sizes.tiny_gap;
        }
        paragraph::place(&paragraph.text, size, paragraph.ink, width)
    }

    /// Counts the leading paragraphs that fit into a room.
    pub(super) fn count_fitting(&self, paragraphs: &[SlideParagraph], room: Rect) -> usize {
        let mut height = 0;
        for (count, paragraph) in paragraphs.iter().enumerate() {
            height += self.typeset(paragraph, room.width).height;
            if height > room.height {
                return count;
            }
        }
        paragraphs.len()
    }
}
