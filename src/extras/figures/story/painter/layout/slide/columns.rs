//! Measures the columns of a step, and places those of one slide side by side.
//!
//! A *column* is one exchange of messages between the *lifelines*, the replicas' lines through time. Its title is often
//! its widest text. So neighbours with the same title share it, unless a new slide begins between them:
//!
//! ```text
//! RequestVote   AppendEntries
//! term 4        entry 2         entry 3   entry 4
//! ```

use std::mem;

use raftarium_runs::svg::share;

use crate::story::painter::content::brief::BriefColumn;
use crate::story::painter::content::column::CrossSection;
use crate::story::painter::drawing::{DASH_PERIOD, Drawing, GroupKind, Ink, point};
use crate::story::painter::layout::grid::Grid;
use crate::story::painter::layout::measure::{MeasuredColumn, round_up};
use crate::story::painter::layout::{column, lines};

/// The greatest gap by which spare room separates two columns.
const GAP_MAX: i32 = 48;
/// Pieces of a lifeline overlap by this much. If they only touched, enlarging them would leave a pale seam.
const OVERLAP: i32 = 1;

/// A measured column.
pub(crate) struct SlideColumn {
    measured: MeasuredColumn,
    /// The title, if it was removed because the column before has it too. Otherwise it is empty.
    shared_title: String,
    /// The number of the step's columns up to and including this one, counting those that slides omit.
    pub played: usize,
}

impl SlideColumn {
    /// Returns the width that the column needs in addition if it begins a slide, and must show a shared title.
    fn title_excess(&self, grid: &Grid) -> i32 {
        let title = grid.sizes.label.font.width(&self.shared_title) + grid.sizes.gap;
        (round_up(title, DASH_PERIOD) - self.measured.width).max(0)
    }
}

/// Measures the columns of a step.
pub(crate) fn measure(grid: &Grid, columns: Vec<BriefColumn>) -> Vec<SlideColumn> {
    let mut measured = Vec::new();
    let mut latest_title = String::new();
    for BriefColumn { mut column, played } in columns {
        let mut shared_title = String::new();
        if column.title == latest_title && !column.arrows.is_empty() {
            shared_title = mem::take(&mut column.title);
        } else {
            latest_title.clone_from(&column.title);
        }
        measured.push(SlideColumn {
            measured: MeasuredColumn::new(grid, column),
            shared_title,
            played,
        });
    }
    measured
}

/// True if all columns fit on one slide, beside the logs.
pub(crate) fn fit_on_one_slide(grid: &Grid, columns: &[SlideColumn]) -> bool {
    count_fitting(grid, columns, grid.last_room()) == columns.len()
}

/// Counts the leading columns that fit into this width.
pub(super) fn count_fitting(grid: &Grid, columns: &[SlideColumn], room: i32) -> usize {
    let mut count = 0;
    while count < columns.len() && least_width(grid, &columns[..=count]) <= room {
        count += 1;
    }
    count
}

/// Spreads columns over this width. If there are none, the lifelines have the look `at_rest`.
pub(super) fn place(
    grid: &Grid,
    columns: &[SlideColumn],
    at_rest: &CrossSection,
    width: i32,
) -> Drawing {
    let Some(first) = columns.first() else {
        return lines::empty_stretch(grid, at_rest, 0..width);
    };
    // A gap of whole dashes lets a dashed lifeline continue evenly.
    let spare = share(width - least_width(grid, columns), columns.len() + 1);
    let gap = spare.min(GAP_MAX) / DASH_PERIOD * DASH_PERIOD;

    let mut x = grid.sizes.column.lead_width + gap;
    let mut drawing = lines::empty_stretch(grid, &first.measured.content.before, 0..x + OVERLAP);
    if !first.shared_title.is_empty() {
        let label = grid.sizes.label;
        let at = point(x + grid.sizes.tiny_gap, label.line_height);
        drawing.label(at, label.font, Ink::Muted, &first.shared_title);
    }
    for (position, SlideColumn { measured, .. }) in columns.iter().enumerate() {
        let origin = point(x, 0);
        let right = x + measured.width;
        x = if position + 1 == columns.len() {
            width
        } else if position == 0 {
            right + first.title_excess(grid) + gap
        } else {
            right + gap
        };
        let joint = right - OVERLAP..x + OVERLAP;
        drawing.append(lines::empty_stretch(grid, &measured.content.after, joint));
        drawing.group_at(origin, GroupKind::Plain, column::place(grid, measured));
    }
    drawing
}

/// Returns the width of one or more columns without gaps.
fn least_width(grid: &Grid, columns: &[SlideColumn]) -> i32 {
    let own: i32 = columns.iter().map(|column| column.measured.width).sum();
    grid.sizes.column.lead_width + columns[0].title_excess(grid) + own
}
