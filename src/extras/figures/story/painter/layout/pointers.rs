//! Places the words of a step's marks, and draws a *pointer* to them from each of their rings.
//!
//! ```text
//! A   1 ╭2╮ 4                      A   1 ╭2╮ 4
//!       │ ├────── 2 of 3                 │ ├──────┐
//! B   1 ╰2╯ 4                      B   1 ╰2╯ 4    │
//! C   1  3 (3)─── a rival          C   1  3 (3)─┐ │
//!                                       a rival ┘ │
//!                                        2 of 3 ──┘
//! ```
//!
//! A pointer crosses no cell. It leaves its ring to the right: along a row that ends there, or else along a *lane*
//! between two rows. After the rows, each mark has a vertical *rail*, which leads to the height of its words.

use raftarium_runs::svg::times;

use crate::story::painter::content::marks::{Ring, ShownMark};
use crate::story::painter::drawing::{Drawing, GroupKind, Ink, Point, Rect, Shape, point};
use crate::story::painter::layout::paragraph;
use crate::story::painter::sizes::TypeSize;

/// The distance from the nearest rail to the words.
pub(crate) const WORDS_DISTANCE: i32 = 7;
/// The distance between the cells of two rows at which a lane passes other marks' rings without touching them.
pub(crate) const ROW_GAP: i32 = 12;
const RAIL_DISTANCE: i32 = 4;
/// The room between the end of a pointer and its words.
const END_GAP: i32 = 2;
/// The room between the words of two marks, which would otherwise read as one text.
const WORDS_GAP: i32 = 5;
/// A ring's top and bottom are straight from this distance to its corners.
const CORNER: i32 = 7;

/// The places of the rows that the marks point at.
pub(crate) trait MarkedRows {
    fn ring(&self, mark: &ShownMark, ring: &Ring) -> Rect;
    /// Returns the middle of a row's right end, after its last cell, store or note.
    fn row_end(&self, row: usize) -> Point;
    /// Returns the height of the lane above a row.
    fn lane_y(&self, row: usize) -> i32;
}

/// Returns the distance from the first rail of these marks to the last.
pub(crate) fn rails_width(marks: &[ShownMark]) -> i32 {
    let count = marks.iter().filter(|mark| !mark.words.is_empty()).count();
    times(count.saturating_sub(1), RAIL_DISTANCE)
}

/// Returns the height of all words, one below the other, in lines of this width.
pub(crate) fn words_height(marks: &[ShownMark], size: TypeSize, width: i32) -> i32 {
    let mut height = 0;
    for mark in marks.iter().filter(|mark| !mark.words.is_empty()) {
        height += paragraph::height(&mark.words, size, width) + WORDS_GAP;
    }
    (height - WORDS_GAP).max(0)
}

/// Puts the words into a column after the rails, as level with their rings as the other words allow. Words that are
/// too high for the column go on below it.
pub(crate) fn add_beside(
    drawing: &mut Drawing,
    rows: &dyn MarkedRows,
    marks: &[ShownMark],
    size: TypeSize,
    column: Rect,
) {
    // Lines that go down take the rails from the right, and those that go up from the left, so that none cross.
    let mut down_rail = column.left - WORDS_DISTANCE;
    let mut up_rail = down_rail - rails_width(marks);
    let mut free_top = column.top;
    let mut remaining = words_height(marks, size, column.width);
    for pointers in leave_rings(rows, marks) {
        // In a wider room, Hebrew or Arabic words would begin far from their pointer.
        let width = paragraph::used_width(&pointers.mark.words, size.font, column.width);
        let words = paragraph::place(&pointers.mark.words, size, Ink::Accent, width);
        let level = pointers.words_y - words.height / 2;
        let top = level.min(column.bottom() - remaining).max(free_top);
        let end = point(column.left - END_GAP, top + words.height / 2);
        let goes_up = end.y < pointers.exits[0].y;
        pointers.finish(drawing, if goes_up { up_rail } else { down_rail }, end);
        drawing.group_at(point(column.left, top), GroupKind::Mark, words.drawing);
        free_top = top + words.height + WORDS_GAP;
        remaining -= words.height + WORDS_GAP;
        down_rail -= RAIL_DISTANCE;
        up_rail += RAIL_DISTANCE;
    }
}

/// Puts the words into a room below the rows. The rails begin at `rail`, or after the widest words.
pub(crate) fn add_below(
    drawing: &mut Drawing,
    rows: &dyn MarkedRows,
    marks: &[ShownMark],
    size: TypeSize,
    room: Rect,
    mut rail: i32,
) {
    let width_of = |mark: &ShownMark| paragraph::used_width(&mark.words, size.font, room.width);
    for mark in marks {
        rail = rail.max(room.left + width_of(mark) + WORDS_DISTANCE);
    }
    let right = rail - WORDS_DISTANCE;
    let mut top = room.top;
    // The lowest ring gets the first words and the innermost rail, so that the pointers don't cross.
    for pointers in leave_rings(rows, marks).into_iter().rev() {
        let width = width_of(pointers.mark);
        let words = paragraph::place(&pointers.mark.words, size, Ink::Accent, width);
        pointers.finish(
            drawing,
            rail,
            point(right + END_GAP, top + size.line_height / 2),
        );
        drawing.group_at(point(right - width, top), GroupKind::Mark, words.drawing);
        top += words.height + WORDS_GAP;
        rail += RAIL_DISTANCE;
    }
}

/// The pointers of one mark, before they reach its rail.
struct Pointers<'a> {
    mark: &'a ShownMark,
    exits: Vec<Exit>,
    /// The best height for the middle of the words.
    words_y: i32,
}

/// The way from one ring to the end of the rows.
struct Exit {
    /// A point on the ring.
    start: Point,
    /// The height at which the pointer runs to the right.
    y: i32,
}

impl Pointers<'_> {
    fn finish(&self, drawing: &mut Drawing, rail: i32, end: Point) {
        for &Exit { start, y } in &self.exits {
            let turn = point(rail, y);
            drawing.add(Shape::Pointer { start, turn, end });
        }
    }
}

/// Returns the pointers of each mark that has words, from the top.
fn leave_rings<'a>(rows: &dyn MarkedRows, marks: &'a [ShownMark]) -> Vec<Pointers<'a>> {
    let mut all: Vec<Pointers> = Vec::new();
    let mut taken = Vec::new();
    for mark in marks.iter().filter(|mark| !mark.words.is_empty()) {
        let mut exits = Vec::new();
        for ring in &mark.rings {
            let exit = exit(rows, mark, ring, &taken);
            taken.push(exit.y);
            exits.push(exit);
        }
        // Words at the height of an outer lane would seem to concern the neighbouring row too.
        let y = exits[0].y;
        let ringed = &mark.rings[0].rows;
        let words_y = y
            .max(rows.row_end(ringed.start).y)
            .min(rows.row_end(ringed.end - 1).y);
        let place = all.partition_point(|other| other.exits[0].y <= y);
        all.insert(
            place,
            Pointers {
                mark,
                exits,
                words_y,
            },
        );
    }
    all
}

/// Chooses the way out of a ring. Other pointers have `taken` some heights.
fn exit(rows: &dyn MarkedRows, mark: &ShownMark, ring: &Ring, taken: &[i32]) -> Exit {
    let rect = rows.ring(mark, ring);
    let free_row = (ring.rows.clone())
        .map(|row| rows.row_end(row))
        .filter(|end| end.x <= rect.right() && !taken.contains(&end.y))
        .min_by_key(|end| (end.y - rect.centre().y).abs());
    let y = free_row.map_or(rows.lane_y(ring.lane), |end| end.y);
    let start = if y < rect.top + CORNER {
        point(rect.right() - CORNER, rect.top)
    } else if y > rect.bottom() - CORNER {
        point(rect.right() - CORNER, rect.bottom())
    } else {
        point(rect.right(), y)
    };
    Exit { start, y }
}
