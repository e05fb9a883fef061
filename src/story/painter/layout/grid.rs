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
//! On paper, the lifelines of a long step wrap. Only their last part has the state beside it, and gets `last_room()`. The
//! earlier parts get `full_room()`. From the top, each has a two-line heading, the client's row if any, and the rows.

use super::state_widths::StateWidths;
use crate::story::painter::content::outline::{FixedLabels, Outline};
use crate::story::painter::sizes::Sizes;
use crate::svg::times;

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
    /// True if a row needs room for a replaced entry under its log.
    pub(super) has_deletions: bool,
    /// The width of the names, with the margin before them and the gap after them.
    pub(super) names_width: i32,
    /// The widths that would show every text and entry in full.
    ideal_state: StateWidths,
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
            has_deletions: outline.has_deletions,
            names_width: sizes.margin + name_width + sizes.gap,
            ideal_state,
            state: ideal_state,
        };
        grid.arrange(has_lifelines);
        grid
    }

    /// Chooses the arrangement, and fits the state into it. It starts from the ideal widths, so it may be called again.
    pub(crate) fn arrange(&mut self, has_lifelines: bool) {
        (self.arrangement, self.state) = if !has_lifelines {
            (Arrangement::Alone, self.state_at_full_width())
        } else if let Some(state) = self.state_beside_lifelines() {
            (Arrangement::Beside, state)
        } else {
            (Arrangement::Below, self.state_at_full_width())
        };
    }

    /// Returns the state's widths beside the lifelines, unless a command or a store would be shortened there, or too few
    /// entries would fit. `squeezed` keeps some minimum widths, so its result may still exceed the room.
    fn state_beside_lifelines(&self) -> Option<StateWidths> {
        let sizes = &self.sizes;
        let has_entries = self.ideal_state.slot_count > 0;
        let lifelines_width = if has_entries {
            sizes.lifelines_width_min
        } else {
            sizes.elections_width_min
        };
        let room = self.width - self.names_width - lifelines_width;
        let state = self.ideal_state.squeezed(sizes, room);
        let is_acceptable =
            state.total(sizes) <= room && state.shows_enough_of(sizes, &self.ideal_state);
        is_acceptable.then_some(state)
    }

    /// Returns the state's widths for `Below` and `Alone`, where the voters go under each row and need no column.
    fn state_at_full_width(&self) -> StateWidths {
        let room = self.width - self.names_width;
        self.ideal_state
            .without_voters_column()
            .squeezed(&self.sizes, room)
    }

    pub(crate) fn has_lifelines(&self) -> bool {
        self.arrangement != Arrangement::Alone
    }

    /// Returns the number of cells that fit into each log.
    pub(crate) fn slot_count(&self) -> usize {
        self.state.slot_count
    }

    pub(super) fn row_count(&self) -> usize {
        self.labels.names.len()
    }

    /// Returns the room for lifelines that run to the margin.
    pub(super) fn full_room(&self) -> i32 {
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
