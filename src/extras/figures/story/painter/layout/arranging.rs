//! Decides how a picture spends its width, and stores the result in its `Grid`.
//!
//! The *lifelines* are the replicas' lines through time. The *state* is the table of their roles, logs and stores. Each
//! part gets room only if the more important parts leave enough:
//!
//! | part | with room | without |
//! |---|---|---|
//! | 1. the state | beside the lifelines | below them, shortened if necessary |
//! | 2. overwritten entries | in *old columns* after the log | in small type under their successors |
//! | 3. the words of the author's marks | beside their rings | below the logs |
//!
//! For example, Figure 8 at 760 pixels has room for the first two. The *ideal* widths show every text in full.

use raftarium_runs::svg::times;

use super::grid::{Arrangement, Grid};
use super::state_widths::StateWidths;
use super::{footer, marks};

/// More columns of overwritten entries would look like a second log.
const OLD_COLUMNS_MAX: usize = 3;
/// A log with a marked entry keeps its store only beside this many cells, or else its commands would be illegible.
const SLOTS_BESIDE_STORE: usize = 3;

pub(super) fn arrange(grid: &mut Grid, has_lifelines: bool) {
    (grid.arrangement, grid.state) = if !has_lifelines {
        (Arrangement::Alone, state_at_full_width(grid))
    } else if let Some(state) = state_beside_lifelines(grid) {
        (Arrangement::Beside, state)
    } else {
        (Arrangement::Below, state_at_full_width(grid))
    };
    add_old_columns(grid);
    if is_too_narrow_for_words(grid, &grid.state) {
        place_mark_words(grid, lifelines_width_min(grid));
    } else {
        // Words are nearly as clear below the logs, so they are not worth making the lifelines wrap.
        place_mark_words(grid, lifelines_width_min(grid) * 3 / 2);
    }
}

/// Returns the state's widths beside the lifelines, unless a command or a store would be shortened there, or too few
/// entries would fit. `squeezed` keeps some minimum widths, so its result may still exceed the room.
fn state_beside_lifelines(grid: &Grid) -> Option<StateWidths> {
    let sizes = &grid.sizes;
    let room = grid.width - grid.names_width - lifelines_width_min(grid);
    let marked = slots_for_marks(grid);
    let state = grid.ideal_state.squeezed(sizes, room, marked);
    let mut needed = state;
    if is_too_narrow_for_words(grid, &state) {
        needed.mark_words = mark_words_width(grid);
    }
    let is_acceptable = needed.total(sizes) <= room
        && state.slot_count >= marked
        && state.shows_enough_of(sizes, &grid.ideal_state);
    is_acceptable.then_some(state)
}

/// Returns the state's widths for `Below` and `Alone`, where the voters go below the rows and need no column.
fn state_at_full_width(grid: &Grid) -> StateWidths {
    let room = grid.width - grid.names_width;
    let marked = slots_for_marks(grid);
    let ideal = grid.ideal_state.without_voters_column();
    // The entries at which the author points matter more than the store, and than the words for the roles.
    let beside_store = ideal.slot_count.min(SLOTS_BESIDE_STORE).max(marked);
    for (parts, least) in [(ideal, beside_store), (ideal.without_store(), marked)] {
        let state = parts.squeezed(&grid.sizes, room, marked);
        if marked == 0 || state.slot_count >= least {
            return state;
        }
    }
    ideal.barest().squeezed(&grid.sizes, room, marked)
}

fn slots_for_marks(grid: &Grid) -> usize {
    let room = grid.width - grid.names_width;
    grid.ideal_state.slots_for_marks(&grid.sizes, room)
}

/// Gives overwritten entries columns of their own, if there is room.
fn add_old_columns(grid: &mut Grid) {
    let needed = times(grid.overwritten_max, grid.state.old_column);
    if grid.overwritten_max <= OLD_COLUMNS_MAX
        && needed <= spare_room(grid, lifelines_width_min(grid))
    {
        grid.state.old_column_count = grid.overwritten_max;
    }
}

/// Gives the words of marks a column, if it leaves the lifelines this width. Other words get room below the logs.
fn place_mark_words(grid: &mut Grid, lifelines_width: i32) {
    let spare = spare_room(grid, lifelines_width);
    grid.state.mark_words = marks::column_width(grid, spare, marks::COLUMN_WIDTH_EM_MAX);
    grid.footer_height = footer::greatest_height(grid);
}

/// True if the words of marks would be cramped below this state, as they are below roles without logs.
fn is_too_narrow_for_words(grid: &Grid, state: &StateWidths) -> bool {
    state.total(&grid.sizes) - 2 * grid.sizes.margin < mark_words_width(grid) * 3 / 4
}

fn mark_words_width(grid: &Grid) -> i32 {
    marks::column_width(grid, grid.width, marks::COLUMN_WIDTH_EM_MAX)
}

/// Returns the width by which the state can grow, if any lifelines beside it keep this width.
fn spare_room(grid: &Grid, lifelines_width: i32) -> i32 {
    let rest = grid.width - grid.names_width - grid.state.total(&grid.sizes);
    match grid.arrangement {
        Arrangement::Beside => rest - lifelines_width,
        Arrangement::Below | Arrangement::Alone => rest,
    }
}

fn lifelines_width_min(grid: &Grid) -> i32 {
    let has_entries = grid.ideal_state.slot_count > 0;
    if has_entries {
        grid.sizes.lifelines_width_min
    } else {
        grid.sizes.elections_width_min
    }
}
