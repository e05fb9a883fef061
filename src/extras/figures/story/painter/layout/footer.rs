//! Divides the *footer*, which is the room below the logs. It has the texts for which the rows have no column:
//!
//! ```text
//!        2 of 3                       the words of the author's marks, which `marks.rs` places
//! voters for A, B: A B C & A B D      a sentence for each configuration
//! voters for C: A B C
//! ```

use raftarium_runs::svg::times;

use super::grid::Grid;
use super::{marks, state_places as places};
use crate::story::painter::content::state::{StateBlock, StatePart};
use crate::story::painter::drawing::{Drawing, Ink, point};

/// Returns a height that holds the footer of any step.
pub(super) fn greatest_height(grid: &Grid) -> i32 {
    let voters = grid
        .footnotes
        .voters
        .iter()
        .map(|moment| voters_height(grid, moment));
    let words = grid
        .footnotes
        .marks
        .iter()
        .map(|step| marks::height_below(grid, step));
    voters.max().unwrap_or(0) + words.max().unwrap_or(0)
}

/// Returns the height of one step's footer.
pub(super) fn height(grid: &Grid, block: &StateBlock) -> i32 {
    let mut for_voters = 0;
    for timed in &block.parts {
        if let StatePart::Surroundings { voters, .. } = &timed.part {
            for_voters = for_voters.max(voters_height(grid, voters));
        }
    }
    marks::height_below(grid, &block.marks) + for_voters
}

pub(super) fn add_voters(
    drawing: &mut Drawing,
    grid: &Grid,
    block: &StateBlock,
    sentences: &[String],
) {
    let size = grid.sizes.label;
    let footer = places::footer(grid);
    let mut top = footer.top + marks::height_below(grid, &block.marks);
    for line in voter_lines(grid, sentences) {
        let at = point(footer.left, top + size.font.size);
        drawing.label(at, size.font, Ink::Normal, &line);
        top += size.line_height;
    }
}

fn voters_height(grid: &Grid, sentences: &[String]) -> i32 {
    times(
        voter_lines(grid, sentences).len(),
        grid.sizes.label.line_height,
    )
}

fn voter_lines(grid: &Grid, sentences: &[String]) -> Vec<String> {
    if grid.state.has_voters_column() {
        return Vec::new();
    }
    let room = places::footer(grid).width;
    let mut lines = Vec::new();
    for sentence in sentences {
        lines.append(&mut grid.sizes.label.font.wrap(sentence, room));
    }
    lines
}
