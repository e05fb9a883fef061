//! Divides the width of a slide between the lifelines and the *state*: the roles, logs, stores and the words of marks.
//!
//! On a page, a wide state goes below the *lifelines*, the replicas' lines through time. A slide is too low for that, so
//! its state is always at the right. A long log gives way first: of 40 entries, perhaps only `… 35 36 37 38 39 40` stay.
//! After that the lifelines get whatever is left, which may be nothing.

use crate::story::painter::StoryView;
use crate::story::painter::content::marks::ShownMark;
use crate::story::painter::layout::grid::{Arrangement, Grid};
use crate::story::painter::layout::{marks, paragraph};
use crate::svg::{fitting, times};

/// A long log leaves the lifelines this width, which holds about three exchanges of messages.
const LIFELINES_WIDTH: i32 = 270;
/// A log gives up entries for the lifelines only if it is wider than this. The paper's Figure 7 is not.
const LOG_WIDTH_ENOUGH: i32 = 290;
/// The widths at which the words of a mark may wrap, in multiples of their font's size.
const WORDS_WIDTHS_EM: [i32; 3] = [8, 10, 13];

/// Puts the state beside the lifelines, and sets the widths of its parts.
pub(crate) fn arrange(grid: &mut Grid, view: StoryView) {
    let sizes = grid.sizes;
    let mut state = grid.ideal_state;
    grid.arrangement = Arrangement::Beside;
    for step in &grid.footnotes.marks {
        state.mark_words = state.mark_words.max(of_mark_words(grid, step).unwrap_or(0));
    }
    let mut room = grid.width - grid.names_width;
    if view == StoryView::Lifelines {
        // If a step shrinks to fit, its lifelines must gain from that, and not only its log.
        room -= LIFELINES_WIDTH.max(grid.width / 2);
    } else if grid.overwritten_max == 1 {
        // Without lifelines, no note says that an entry is overwritten. So the old entry is shown.
        state.old_column_count = 1;
    }

    // Cells without commands lose nothing by becoming narrow, but a few of them gain little.
    let has_many_cells = times(state.slot_count, state.cell) > LOG_WIDTH_ENOUGH / 2;
    if has_many_cells && state.has_bare_cells(&sizes) {
        state.cell = state.squeezed(&sizes, room).cell;
    }
    let without_log = state.total_without_log(&sizes);
    let at_most = grid.width - grid.names_width - without_log;
    let for_log = (room - without_log).max(LOG_WIDTH_ENOUGH).min(at_most);
    // Fewer cells than a gap, an entry and another gap would show nothing.
    let slot_count = fitting(for_log, state.cell + sizes.cell.gap).max(3);
    state.slot_count = state.slot_count.min(slot_count);
    grid.state = state;
}

/// Returns the least width in which the words of a step's marks fit beside their rings. There is none if the words are
/// too long, or if two marks are level with each other.
pub(crate) fn of_mark_words(grid: &Grid, step: &[ShownMark]) -> Option<i32> {
    let font = marks::words_size(&grid.sizes).font;
    for em in WORDS_WIDTHS_EM {
        let mut width = 0;
        for mark in step {
            let room = paragraph::widest_word(&mark.words, font).max(em * font.size);
            width = width.max(paragraph::used_width(&mark.words, font, room));
        }
        if width <= marks::COLUMN_WIDTH_EM_MAX * font.size
            && marks::fit_in_column(grid, step, width)
        {
            return Some(width);
        }
    }
    None
}
