//! Places the parts of one slide: the picture, the paragraphs and the footer.
//!
//! The picture has the replicas' names, their *lifelines* with a *column* for each exchange of messages, and their
//! *state*: the roles, logs and stores. The `PageKind` says which of these a slide has, and the `Canvas` where they go.

use raftarium_runs::svg::{share, times};

use super::canvas::Canvas;
use super::columns::{self, SlideColumn};
use super::pages::PageKind;
use crate::story::painter::content::column::CrossSection;
use crate::story::painter::content::sentences::SlideParagraph;
use crate::story::painter::content::state::StateBlock;
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, LineKind, Rect, Shape, point,
};
use crate::story::painter::layout::grid::Grid;
use crate::story::painter::layout::{names, state};

/// The contents of one slide's picture.
pub(crate) struct SlidePicture<'a> {
    pub columns: &'a [SlideColumn],
    /// The look of the lifelines at the end of the step.
    pub end: &'a CrossSection,
    pub state: StateBlock,
}

/// Returns a slide that has only its background.
pub(crate) fn blank(canvas: &Canvas) -> Drawing {
    let background = Rect {
        left: 0,
        top: 0,
        width: canvas.grid.width,
        height: canvas.height,
    };
    let mut drawing = Drawing::default();
    drawing.add(Shape::Box(BoxKind::Panel, background));
    drawing
}

pub(crate) fn add_picture(
    drawing: &mut Drawing,
    grid: &Grid,
    kind: PageKind,
    picture: &SlidePicture,
) {
    match kind {
        PageKind::ColumnsAndState => {
            add_lifelines(drawing, grid, picture, grid.last_room());
            add_state(drawing, grid, picture);
        }
        PageKind::Columns => add_lifelines(drawing, grid, picture, grid.full_room()),
        PageKind::State | PageKind::TextAndState => {
            add_names_and_walls(drawing, grid, picture);
            add_state(drawing, grid, picture);
        }
        PageKind::Text => {}
    }
}

pub(crate) fn add_paragraphs(
    drawing: &mut Drawing,
    canvas: &Canvas,
    kind: PageKind,
    paragraphs: &[SlideParagraph],
) {
    let room = match kind {
        PageKind::ColumnsAndState | PageKind::Columns | PageKind::State => canvas.below_picture(),
        PageKind::TextAndState => canvas.pane(),
        PageKind::Text => canvas.whole(),
    };
    let mut blocks = Vec::new();
    let mut spare = room.height;
    for paragraph in paragraphs {
        let block = canvas.typeset(paragraph, room.width);
        spare -= block.height;
        blocks.push(block);
    }
    let gap = share(spare, blocks.len() + 1).min(canvas.grid.sizes.large_gap);
    let mut y = room.top;
    if matches!(kind, PageKind::TextAndState | PageKind::Text) {
        // Text that has the whole height is centred in it.
        y += (spare - times(blocks.len(), gap)) / 2;
    }
    for block in blocks {
        drawing.group_at(point(room.left, y + gap), GroupKind::Plain, block.drawing);
        y += gap + block.height;
    }
}

/// Adds the step's number in the bottom right corner, and the reminder of a bug before it. Either may be empty.
/// `inset` moves both to the left.
pub(crate) fn add_footer(
    drawing: &mut Drawing,
    canvas: &Canvas,
    inset: i32,
    reminder: &str,
    number: &str,
) {
    let sizes = &canvas.grid.sizes;
    let font = sizes.label.font;
    let mut x = canvas.grid.width - sizes.margin - inset;
    for (words, ink) in [(number, Ink::Muted), (reminder, Ink::Danger)] {
        if !words.is_empty() {
            x -= font.width(words);
            drawing.label(point(x, canvas.height - sizes.margin), font, ink, words);
            x -= sizes.gap;
        }
    }
}

fn add_lifelines(drawing: &mut Drawing, grid: &Grid, picture: &SlidePicture, width: i32) {
    drawing.append(names::place(grid).drawing);
    let lifelines = columns::place(grid, picture.columns, picture.end, width);
    drawing.group_at(point(grid.names_width, 0), GroupKind::Plain, lifelines);
}

fn add_state(drawing: &mut Drawing, grid: &Grid, picture: &SlidePicture) {
    let origin = point(grid.names_width + grid.last_room(), 0);
    let state = state::still(grid, &picture.state);
    drawing.group_at(origin, GroupKind::Plain, state.drawing);
}

/// Without lifelines, the names move up to the state, and the *walls* between the sides of a split network cross it.
fn add_names_and_walls(drawing: &mut Drawing, grid: &Grid, picture: &SlidePicture) {
    let mut names = Drawing::default();
    for row in 0..grid.row_count() {
        names::add_name(&mut names, grid, row, grid.lifeline_y(row));
    }
    let left = grid.last_room();
    drawing.group_at(point(left, 0), GroupKind::Plain, names);
    for &row in &picture.end.walls {
        let span = left..grid.width - grid.sizes.margin;
        drawing.horizontal(LineKind::Wall, span, grid.border_y(row));
    }
}
