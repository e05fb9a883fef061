//! Divides the width of a slide between the lifelines and the *state*: the roles, logs, stores and the words of marks.
//!
//! On a page, a wide state goes below the *lifelines*, the replicas' lines through time. A slide is too low for that, so
//! its state is always at the right. A long log gives way first: of 40 entries, perhaps only `… 35 36 37 38 39 40` stay.
//! After that the lifelines get whatever is left, which may be nothing.
//!
//! Marked entries never give way. In a narrow picture, the words of marks go below the logs, then the stores go, and
//! then signs replace the roles. If the state is still too wide, the caller must choose smaller type.

use raftarium_runs::svg::{fitting, times};

use crate::story::painter::StoryView;
use crate::story::painter::layout::grid::{Arrangement, Grid};
use crate::story::painter::layout::state_widths::StateWidths;
use crate::story::painter::layout::{footer, marks};

/// A long log leaves the lifelines this width, which holds about three exchanges of messages.
const LIFELINES_WIDTH: i32 = 270;
/// A log gives up entries for the lifelines only if it is wider than this. The paper's Figure 7 is not.
const LOG_WIDTH_ENOUGH: i32 = 290;
/// Fewer cells than a gap, an entry and another gap would show nothing.
const SLOTS_MIN: usize = 3;
/// The words of marks get a column only if it leaves a log this many cells.
const SLOTS_BEFORE_WORDS: usize = 5;
/// A slide with more cells would be illegible, so a longer marked range keeps only its ends.
const MARKED_SLOTS_MAX: usize = 24;

/// Puts the state beside the lifelines, and sets the widths of its parts.
pub(crate) fn arrange(grid: &mut Grid, view: StoryView) {
    let sizes = grid.sizes;
    let mut state = grid.ideal_state;
    grid.arrangement = Arrangement::Beside;
    let full_room = grid.width - grid.names_width;
    let mut room = full_room;
    if view == StoryView::Lifelines {
        // If a step shrinks to fit, its lifelines must gain from that, and not only its log.
        room -= LIFELINES_WIDTH.max(grid.width / 2);
    } else if grid.overwritten_max == 1 {
        // Without lifelines, no note says that an entry is overwritten. So the old entry is shown.
        state.old_column_count = 1;
    }

    // Cells without commands lose nothing by becoming narrow, but a few of them gain little.
    let marked = state.marked_slots.within(MARKED_SLOTS_MAX);
    state.mark_words = marks::column_width(grid, full_room, marks::COLUMN_WIDTH_EM_MIN);
    let has_many_cells = times(state.slot_count, state.cell) > LOG_WIDTH_ENOUGH / 2;
    if state.has_bare_cells(&sizes) && (has_many_cells || state.total(&sizes) > full_room) {
        state.cell = state.squeezed(&sizes, room, marked).cell;
    }
    state = with_room_for_marks(grid, state, marked);

    let without_log = state.total_without_log(&sizes);
    let for_log = (room - without_log)
        .max(LOG_WIDTH_ENOUGH)
        .min(full_room - without_log);
    let slot_count = fitting(for_log, state.cell + sizes.cell.gap);
    state.slot_count = state.slot_count.min(slot_count.max(SLOTS_MIN).max(marked));
    grid.state = state;
    grid.footer_overhang = grid.names_width + grid.last_room();
    grid.footer_height = footer::greatest_height(grid);
}

/// Gives up the parts that leave too little room for this many cells.
fn with_room_for_marks(grid: &Grid, mut state: StateWidths, marked: usize) -> StateWidths {
    let spare = |mut state: StateWidths, slot_count: usize| {
        state.slot_count = state.slot_count.min(slot_count);
        grid.width - grid.names_width - state.total(&grid.sizes)
    };
    state.mark_words = 0;
    if marked > 0 && spare(state, marked) < 0 {
        state = state.without_store();
        if spare(state, marked) < 0 {
            state = state.with_role_signs();
        }
    }
    let for_words = spare(state, marked.max(SLOTS_BEFORE_WORDS));
    state.mark_words = marks::column_width(grid, for_words, marks::COLUMN_WIDTH_EM_MIN);
    state
}
