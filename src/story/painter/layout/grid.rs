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

use super::state_widths::StateWidths;
use super::{footer, marks};
use crate::story::painter::content::marks::MarkTarget;
use crate::story::painter::content::outline::{FixedLabels, Footnotes, Outline};
use crate::story::painter::sizes::Sizes;
use crate::svg::times;

/// More columns of overwritten entries would look like a second log.
const OLD_COLUMNS_MAX: usize = 3;
/// With this many cells, a log can show any entry: `… 7 …`.
const SLOTS_FOR_A_MARK: usize = 3;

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
            names_width: sizes.margin + name_width + sizes.gap,
            ideal_state,
            state: ideal_state,
        };
        if !grid.footnotes.marks.is_empty() {
            // A ring runs between two cells, and must touch neither.
            grid.sizes.cell.gap = sizes.cell.gap.max(2 * marks::RING_DISTANCE);
        }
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
        self.add_old_columns();
        if self.is_too_narrow_for_words(&self.state) {
            self.prefer_marks_beside();
        } else {
            // Words are nearly as clear below the logs, so they are not worth making the lifelines wrap.
            self.place_mark_words(2 * self.lifelines_width_min());
        }
    }

    /// Puts the words of marks beside their rings, even if the lifelines keep only their least width.
    pub(crate) fn prefer_marks_beside(&mut self) {
        self.place_mark_words(self.lifelines_width_min());
    }

    /// Gives overwritten entries columns of their own, if there is room.
    fn add_old_columns(&mut self) {
        let needed = times(self.overwritten_max, self.state.old_column);
        if self.overwritten_max <= OLD_COLUMNS_MAX
            && needed <= self.spare_room(self.lifelines_width_min())
        {
            self.state.old_columns = self.overwritten_max;
        }
    }

    /// Gives the words of marks a column, if it leaves the lifelines this width. Other words get room below the logs.
    fn place_mark_words(&mut self, lifelines_width: i32) {
        self.state.mark_words = self.mark_words_width();
        if self.spare_room(lifelines_width) < 0 {
            self.state.mark_words = 0;
        }
        self.footer_height = footer::greatest_height(self);
    }

    /// True if the words of marks would be cramped below this state, as they are below roles without logs.
    fn is_too_narrow_for_words(&self, state: &StateWidths) -> bool {
        state.total(&self.sizes) - 2 * self.sizes.margin < self.mark_words_width() * 3 / 4
    }

    fn mark_words_width(&self) -> i32 {
        let steps = self.footnotes.marks.iter();
        steps
            .map(|step| marks::column_width(&self.sizes, step))
            .max()
            .unwrap_or(0)
    }

    /// Returns the width by which the state can grow, if any lifelines beside it keep this width.
    fn spare_room(&self, lifelines_width: i32) -> i32 {
        let rest = self.width - self.names_width - self.state.total(&self.sizes);
        match self.arrangement {
            Arrangement::Beside => rest - lifelines_width,
            Arrangement::Below | Arrangement::Alone => rest,
        }
    }

    fn lifelines_width_min(&self) -> i32 {
        let has_entries = self.ideal_state.slot_count > 0;
        if has_entries {
            self.sizes.lifelines_width_min
        } else {
            self.sizes.elections_width_min
        }
    }

    /// True if overwritten entries have no columns, and so hang under the entries that have replaced them.
    pub(super) fn hangs_old_entries(&self) -> bool {
        self.state.old_columns < self.overwritten_max
    }

    /// True if the story has configurations, or marks without a column for their words.
    pub(super) fn has_footnotes(&self) -> bool {
        !self.footnotes.voters.is_empty()
            || (!self.footnotes.marks.is_empty() && self.state.mark_words == 0)
    }

    /// Returns the state's widths beside the lifelines, unless a command or a store would be shortened there, or too few
    /// entries would fit. `squeezed` keeps some minimum widths, so its result may still exceed the room.
    fn state_beside_lifelines(&self) -> Option<StateWidths> {
        let sizes = &self.sizes;
        let room = self.width - self.names_width - self.lifelines_width_min();
        let state = self.ideal_state.squeezed(sizes, room);
        let mut needed = state.total(sizes);
        if self.is_too_narrow_for_words(&state) {
            needed += sizes.gap + self.mark_words_width();
        }
        let is_acceptable = needed <= room && state.shows_enough_of(sizes, &self.ideal_state);
        is_acceptable.then_some(state)
    }

    /// Returns the state's widths for `Below` and `Alone`, where the voters go below the rows and need no column.
    fn state_at_full_width(&self) -> StateWidths {
        let room = self.width - self.names_width;
        let mut ideal = self.ideal_state.without_voters_column();
        let state = ideal.squeezed(&self.sizes, room);
        let mut marks = self.footnotes.marks.iter().flatten();
        let has_marked_entries = marks.any(|mark| matches!(mark.target, MarkTarget::Slots(_)));
        if has_marked_entries && state.slot_count < ideal.slot_count.min(SLOTS_FOR_A_MARK) {
            // The entry at which the author points matters more than the store.
            ideal.store = 0;
            return ideal.squeezed(&self.sizes, room);
        }
        state
    }

    pub(crate) fn has_lifelines(&self) -> bool {
        self.arrangement != Arrangement::Alone
    }

    /// Returns the number of cells that fit into each log.
    pub(crate) fn slot_count(&self) -> usize {
        self.state.slot_count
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
