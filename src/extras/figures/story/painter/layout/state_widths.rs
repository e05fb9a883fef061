//! Divides the width of the state among its parts.
//!
//! ```text
//! │ role    │ voters_column │ cell │ cell │ cell │ store │
//!   leader    A B C            1      1      2     x=1
//!   term 2    & A B D         x=1    y=2    x=3    y=2
//! ```
//!
//! The *state* is the part of the picture that shows each replica's role, configuration, log and store. First,
//! [`StateWidths::ideal`] measures the widest texts of the whole story. [`StateWidths::squeezed`] then fits the result into
//! the picture. A *slot* is the place for one cell, and a *bare* cell shows a term without a command.
//!
//! All widths are in pixels. The `Outline` lists the texts that the state shows at any time, and `FixedLabels` has the
//! headings. In the sketch, `A B C & A B D` is a joint configuration.
//!
//! The *lifelines* are the replicas' lines through time. The *grid* (`grid.rs`) puts the state beside or below them.

use raftarium_runs::svg::typeset::Font;
use raftarium_runs::svg::{fitting, share, times};
use raftarium_sim::view::RoleKind;

use super::pointers;
use crate::story::painter::content::indexes::MarkedSlots;
use crate::story::painter::content::outline::{FixedLabels, Outline};
use crate::story::painter::content::replica::RoleLabel;
use crate::story::painter::sizes::Sizes;

/// Beside the lifelines, a long log must show at least this many cells.
const SLOTS_ENOUGH: usize = 12;
/// Commands are shortened only as far as is needed to show this many cells.
const SLOTS_WORTH_SHORTENING: usize = 4;
/// The width of a role that is only a sign.
const ROLE_SIGN_WIDTH: i32 = 24;

/// The widths of the parts of a row. A part that the story does not need has the width 0.
#[derive(Clone, Copy)]
pub(super) struct StateWidths {
    pub role: i32,
    pub has_role_signs: bool,
    /// The width of the configurations in a column of their own, beside the lifelines.
    pub voters_column: i32,
    /// The number of cells in a log.
    pub slot_count: usize,
    /// The number of cells that the author's marks need.
    pub marked_slots: MarkedSlots,
    pub cell: i32,
    /// The least width of a cell, which leaves room for a short command if the story has any.
    cell_min: i32,
    /// The width below which a term or an index would not fit into its cell.
    bare_cell_min: i32,
    /// The number of columns for overwritten entries, after the log. The grid adds them if it has room to spare.
    pub old_column_count: usize,
    /// The width of each of those columns, with the gap before it.
    pub old_column: i32,
    pub store: i32,
    /// The width for the vertical parts of the lines from rings to their words.
    pub mark_rails: i32,
    /// The width of the words of the author's marks, after the store. The grid adds it if it has room to spare.
    pub mark_words: i32,
}

impl StateWidths {
    /// Returns the widths that show every state of the story.
    pub(super) fn ideal(sizes: &Sizes, outline: &Outline, labels: &FixedLabels) -> Self {
        let for_commands = sizes.cell.label_font.widest(&outline.commands) + sizes.cell.padding;
        let cell = for_commands.clamp(sizes.state.cell_width, sizes.state.cell_width_max);
        let bare_cell_min = least_cell_width(sizes, outline);
        let cell_min = if outline.commands.iter().all(String::is_empty) {
            bare_cell_min
        } else {
            bare_cell_min.max(sizes.state.command_cell_width_min)
        };
        let old_heading = sizes.label.font.width(&outline.old_entry_label);
        let rails = outline
            .footnotes
            .marks
            .iter()
            .map(|step| pointers::rails_width(step));
        Self {
            role: role_width(sizes, outline),
            has_role_signs: false,
            voters_column: voters_column_width(sizes, outline, labels),
            slot_count: outline.index_count,
            marked_slots: outline.marked_slots,
            cell: cell.max(cell_min),
            cell_min,
            bare_cell_min,
            old_column_count: 0,
            old_column: sizes.large_gap + cell.max(cell_min).max(old_heading),
            store: ideal_store_width(sizes, outline, labels),
            mark_rails: rails.max().unwrap_or(0),
            mark_words: 0,
        }
    }

    pub(super) fn has_store(&self) -> bool {
        self.store > 0
    }

    pub(super) fn has_voters_column(&self) -> bool {
        self.voters_column > 0
    }

    pub(super) fn without_voters_column(mut self) -> Self {
        self.voters_column = 0;
        self
    }

    pub(super) fn without_store(mut self) -> Self {
        self.store = 0;
        self
    }

    pub(super) fn with_role_signs(mut self) -> Self {
        self.role = ROLE_SIGN_WIDTH;
        self.has_role_signs = true;
        self
    }

    /// Returns the widths that leave the most room for entries, whose cells may become too narrow for their commands.
    pub(super) fn barest(mut self) -> Self {
        self.cell_min = self.bare_cell_min;
        self.without_voters_column()
            .without_store()
            .with_role_signs()
    }

    /// Returns the number of cells that the marks need, in a picture that has at most this room for the state.
    pub(super) fn slots_for_marks(&self, sizes: &Sizes, room: i32) -> usize {
        let barest = self.barest();
        let for_log = room - barest.total_without_log(sizes);
        self.marked_slots
            .within(fitting(for_log, barest.cell_min + sizes.cell.gap))
    }

    /// Returns widths for this much room. It narrows the store, then the cells, and at last omits entries. Commands
    /// are shortened further if the marks need more slots.
    ///
    /// Suppose that 200 pixels remain for ten cells of 60, with gaps of 3. Four cells are worth shortening the commands,
    /// so each gets 200 / 4 - 3 = 47 pixels, and the log shows four slots.
    pub(super) fn squeezed(mut self, sizes: &Sizes, room: i32, marked_slots: usize) -> Self {
        if self.total(sizes) <= room {
            return self;
        }
        let quarter_of_room = room / 4;
        let room_for_store = quarter_of_room.max(sizes.state.store_width_min);
        self.store = self.store.min(room_for_store);

        let room_for_log = room - self.total_without_log(sizes);
        // Bare cells have no command to lose, so they shrink to keep the whole log.
        let wanted_slots = if self.has_bare_cells(sizes) {
            self.slot_count
        } else {
            self.slot_count
                .min(SLOTS_WORTH_SHORTENING.max(marked_slots))
        };
        let room_for_cell = share(room_for_log, wanted_slots) - sizes.cell.gap;
        self.cell = room_for_cell.clamp(self.cell_min, self.cell);

        let fitting_slots = fitting(room_for_log, self.cell + sizes.cell.gap);
        self.slot_count = self.slot_count.min(fitting_slots.max(1));
        self
    }

    /// True if these widths shorten no text that the ideal ones show, and keep enough entries. Otherwise, the grid
    /// puts the state below the lifelines, where it has the full width.
    pub(super) fn shows_enough_of(&self, sizes: &Sizes, ideal: &Self) -> bool {
        let keeps_commands = self.cell == ideal.cell || ideal.has_bare_cells(sizes);
        let keeps_entries = self.slot_count >= ideal.slot_count.min(SLOTS_ENOUGH);
        keeps_commands && keeps_entries && self.store == ideal.store
    }

    /// Returns the width of a row, with the margin after it.
    pub(super) fn total(&self, sizes: &Sizes) -> i32 {
        self.total_without_log(sizes) + times(self.slot_count, self.cell + sizes.cell.gap)
    }

    pub(super) fn total_without_log(&self, sizes: &Sizes) -> i32 {
        let with_gap = |width| if width > 0 { sizes.gap + width } else { 0 };
        let after_log = times(self.old_column_count, self.old_column)
            + with_gap(self.store)
            + self.for_marks(sizes);
        self.role + self.voters_column + after_log + sizes.margin
    }

    /// Returns the width after the store, for the lines and the words of marks.
    pub(super) fn for_marks(&self, sizes: &Sizes) -> i32 {
        if self.mark_words == 0 {
            return self.mark_rails;
        }
        sizes.tiny_gap + self.mark_rails + pointers::WORDS_DISTANCE + self.mark_words
    }

    /// True if the cells are narrower than they are high. Such a cell has only a term, and loses nothing by shrinking.
    pub(super) fn has_bare_cells(&self, sizes: &Sizes) -> bool {
        self.cell < sizes.cell.height
    }
}

pub(super) fn role_font(sizes: &Sizes, role: &RoleLabel) -> Font {
    if role.kind == Some(RoleKind::Leader) {
        sizes.label.font.bold()
    } else {
        sizes.label.font
    }
}

/// The role and the term are written one above the other, so the wider one counts.
fn role_width(sizes: &Sizes, outline: &Outline) -> i32 {
    let mut widest = sizes.label.font.width(&outline.highest_term_label);
    for role in &outline.roles {
        widest = widest.max(role_font(sizes, role).width(&role.words));
    }
    sizes.gap + widest + sizes.gap
}

fn voters_column_width(sizes: &Sizes, outline: &Outline, labels: &FixedLabels) -> i32 {
    let font = sizes.label.font;
    if outline.voter_lines.is_empty() {
        return 0;
    }
    let widest = font
        .widest(&outline.voter_lines)
        .max(font.width(&labels.voters));
    sizes.gap + widest + sizes.gap
}

fn least_cell_width(sizes: &Sizes, outline: &Outline) -> i32 {
    let for_term = sizes
        .cell
        .term_font
        .width(&outline.highest_term.to_string())
        + sizes.cell.padding;
    let for_index = sizes.label.font.width(&outline.last_index.to_string()) + sizes.tiny_gap;
    sizes.state.bare_cell_width_min.max(for_term).max(for_index)
}

fn ideal_store_width(sizes: &Sizes, outline: &Outline, labels: &FixedLabels) -> i32 {
    if !outline.has_stores {
        return 0;
    }
    let font = sizes.label.font;
    let widest = font
        .widest(&outline.store_lines)
        .max(font.width(&labels.store));
    (widest + sizes.state.store_padding).min(sizes.state.store_width_max)
}
