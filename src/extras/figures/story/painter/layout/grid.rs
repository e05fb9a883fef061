//! Finds the measures that all steps of a story share, so that nothing moves from step to step.
//!
//! Each replica has a *row*, with its name, its lifeline and its *state*: the role, the log and the store. All lengths are
//! in pixels. If the state fits beside the lifelines, the width is divided like this:
//!
//! ```text
//! │ names_width │ last_room()        │ state.total()       │
//!   A             ━━━━●━━━━━━━━━━━━━   leader    1 1  x=1
//!   B             ─────▸✓───────────   follower  1 1
//! ```
//!
//! The lifelines of a long step wrap. Only their last part has the state beside it, and gets `last_room()`. The
//! earlier parts get `full_room()`. From the top, each has a two-line heading, the client's row if any, and the rows.
//!
//! A *mark* is the author's ring around entries or replicas, with a few words. The *footnotes* below the logs give the
//! voters, and those words if they don't fit beside the ring. The `Outline` lists the texts of all steps.

use raftarium_runs::svg::times;

use super::state_widths::StateWidths;
use super::{arranging, marks};
use crate::story::painter::content::outline::{FixedLabels, Footnotes, Outline};
use crate::story::painter::sizes::Sizes;

/// The place of the roles, logs and stores.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Arrangement {
    /// Each lifeline ends in its replica's row.
    Beside,
    /// The rows are below the lifelines, and repeat the names.
    Below,
    /// There are no lifelines.
    Alone,
}

/// The measures of a story at one width.
#[derive(Clone)]
pub(crate) struct Grid {
    pub sizes: Sizes,
    /// The width of the whole picture.
    pub width: i32,
    pub arrangement: Arrangement,
    pub(super) labels: FixedLabels,
    pub(super) has_client: bool,
    /// The greatest number of indexes at which one step overwrites entries.
    pub(super) overwritten_max: usize,
    pub(super) footnotes: Footnotes,
    /// The height of the footnotes below the logs, in the step that has the most.
    pub(super) footer_height: i32,
    /// The width to the left of the state that the footnotes may use too. Only a slide has some.
    pub(super) footer_overhang: i32,
    /// The width of the names, with the margin before them and the gap after them.
    pub names_width: i32,
    /// The widths that would show every text and entry in full.
    pub(super) ideal_state: StateWidths,
    /// The widths for which there is room.
    pub(super) state: StateWidths,
}

impl Grid {
    pub(crate) fn new(
        sizes: &Sizes,
        width: i32,
        outline: &Outline,
        labels: FixedLabels,
        has_lifelines: bool,
    ) -> Self {
        let name_width = name_width(sizes, width, outline, &labels);
        let ideal_state = StateWidths::ideal(sizes, outline, &labels);
        let mut grid = Self {
            sizes: *sizes,
            width,
            arrangement: Arrangement::Alone,
            labels,
            has_client: outline.has_client,
            overwritten_max: outline.overwritten_max,
            footnotes: outline.footnotes.clone(),
            footer_height: 0,
            footer_overhang: 0,
            names_width: sizes.margin + name_width + sizes.gap,
            ideal_state,
            state: ideal_state,
        };
        if !grid.footnotes.marks.is_empty() {
            // A ring runs between two cells, and must touch neither.
            grid.sizes.cell.gap = sizes.cell.gap.max(2 * marks::RING_DISTANCE);
        }
        grid.arrange(has_lifelines);
        if grid.state.cell < ideal_state.cell {
            // In a narrow picture, wider gaps make narrower cells. The padding gives way, so that commands keep their room.
            let widening = grid.sizes.cell.gap - sizes.cell.gap;
            grid.sizes.cell.padding -= widening;
        }
        grid
    }

    /// Chooses the arrangement, and fits the state into it. It starts from the ideal widths, so it may be called again.
    pub(crate) fn arrange(&mut self, has_lifelines: bool) {
        arranging::arrange(self, has_lifelines);
    }

    /// True if overwritten entries have no columns, and so hang under the entries that have replaced them.
    pub(super) fn hangs_old_entries(&self) -> bool {
        self.state.old_column_count < self.overwritten_max
    }

    /// True if the story has configurations, or marks without a column for their words.
    pub(super) fn has_footnotes(&self) -> bool {
        !self.footnotes.voters.is_empty()
            || (!self.footnotes.marks.is_empty() && self.state.mark_words == 0)
    }

    pub(crate) fn has_lifelines(&self) -> bool {
        self.arrangement != Arrangement::Alone
    }

    /// Returns the number of cells that fit into each log.
    pub(crate) fn slot_count(&self) -> usize {
        self.state.slot_count
    }

    /// True if signs have replaced the roles and terms.
    pub(crate) fn has_role_signs(&self) -> bool {
        self.state.has_role_signs
    }

    /// Replaces the roles and terms with signs, as the compact figure always does.
    pub(crate) fn use_role_signs(&mut self) {
        self.state = self.state.with_role_signs();
    }

    /// True if this grid has given up no entry or column that the other one has.
    pub(crate) fn shows_as_much_as(&self, other: &Self) -> bool {
        self.slot_count() >= other.slot_count()
            && (self.state.has_store() || !other.state.has_store())
            && (self.state.mark_words > 0 || other.state.mark_words == 0)
            && (!self.has_role_signs() || other.has_role_signs())
    }

    pub(crate) fn row_count(&self) -> usize {
        self.labels.names.len()
    }

    /// Returns the room for lifelines that run to the margin.
    pub(crate) fn full_room(&self) -> i32 {
        self.width - self.names_width - self.sizes.margin
    }

    /// Returns the room for the lifelines that end a step, and may have the state beside them.
    pub(super) fn last_room(&self) -> i32 {
        match self.arrangement {
            Arrangement::Beside => self.width - self.names_width - self.state.total(&self.sizes),
            Arrangement::Below | Arrangement::Alone => self.full_room(),
        }
    }

    pub(super) fn client_y(&self) -> i32 {
        self.heading_height() + self.sizes.client_row_height / 2
    }

    pub(super) fn lifeline_y(&self, row: usize) -> i32 {
        self.row_top(row) + self.sizes.row_height / 2
    }

    /// Returns the `y` of the line above a row that shows a split or a delayed message. It is a pixel low,
    /// to clear the notes of the row above.
    pub(super) fn border_y(&self, row: usize) -> i32 {
        self.row_top(row) + 1
    }

    /// Returns the height of the lifelines, with their headings.
    pub(super) fn strip_height(&self) -> i32 {
        self.row_top(self.row_count()) + self.sizes.large_gap
    }

    fn heading_height(&self) -> i32 {
        2 * self.sizes.label.line_height + self.sizes.small_gap
    }

    fn row_top(&self, row: usize) -> i32 {
        let client = if self.has_client {
            self.sizes.client_row_height
        } else {
            0
        };
        self.heading_height() + client + times(row, self.sizes.row_height)
    }
}

/// Returns the room for a name. Long names wrap, so that a narrow picture keeps most of its width for the story.
fn name_width(sizes: &Sizes, picture_width: i32, outline: &Outline, labels: &FixedLabels) -> i32 {
    let mut widest = sizes.name.font.widest(&labels.names);
    if outline.has_client {
        widest = widest.max(sizes.label.font.width(&labels.client));
    }
    let fifth_of_picture = picture_width / 5;
    widest.min(fifth_of_picture).min(sizes.name_width_max)
}
