//! Places a *band* of the compact figure: as many steps as fit side by side, with their captions below them.
//!
//! ```text
//!      1. term 1   2. term 2       the names, and a *tile* for each step
//! A    ★ [1]       × [1]
//! B      [1]       ★ [1] [2]
//! 1. A leads. 2. B takes over.     the captions
//! ```
//!
//! The captions run on in one paragraph, as in a journal, because a tile is too narrow for a sentence.

use raftarium_runs::svg::share;

use super::tile_layout::{MeasuredTile, row_top};
use crate::story::painter::Painter;
use crate::story::painter::content::legend::LegendKey;
use crate::story::painter::content::styled::{StyledText, TextStyle};
use crate::story::painter::drawing::{Drawing, GroupKind, Ink, SizedDrawing, point};
use crate::story::painter::layout::grid::Grid;
use crate::story::painter::layout::panel::PanelStack;
use crate::story::painter::layout::{legend, names};
use crate::story::painter::sheets::Panel;

/// The most that a tile grows in order to fill its band. Tiles that are further apart are hard to compare.
const GROWTH_MAX: i32 = 48;

pub(super) struct Band<'a> {
    grid: &'a Grid,
    tiles: Vec<MeasuredTile<'a>>,
    /// The width of the tiles, each with the gap after it.
    used_width: i32,
}

impl<'a> Band<'a> {
    pub(super) fn new(grid: &'a Grid) -> Self {
        Self {
            grid,
            tiles: Vec::new(),
            used_width: 0,
        }
    }

    pub(super) fn has_room_for(&self, tile: &MeasuredTile) -> bool {
        self.used_width + tile.width <= self.grid.full_room()
    }

    pub(super) fn add(&mut self, tile: MeasuredTile<'a>) {
        self.used_width += tile.width + self.grid.sizes.large_gap;
        self.tiles.push(tile);
    }

    /// Draws the band, followed by these keys of the legend, and by the reason why the story stops early.
    pub(super) fn finish(
        self,
        painter: &Painter,
        keys: &[LegendKey],
        error: Option<&str>,
    ) -> Panel {
        let sizes = &self.grid.sizes;
        let mut stack = PanelStack::new(sizes, self.grid.width);
        if let Some(first) = self.tiles.first() {
            stack.add_rules(&first.content.prose.rules);
            stack.add_block(GroupKind::Plain, self.names_and_tiles());
            self.add_captions(&mut stack);
        }
        stack.add_block(GroupKind::Legend, legend::place(self.grid, keys));
        if let Some(error) = error {
            stack.add_remark(error, Ink::Danger);
        }
        Panel::new(
            painter,
            &stack.finish_with_padding(sizes.gap),
            self.tiles.len(),
        )
    }

    fn names_and_tiles(&self) -> SizedDrawing {
        let grid = self.grid;
        let sizes = &grid.sizes;
        let mut drawing = Drawing::default();
        for row in 0..grid.row_count() {
            names::add_name_in_one_line(
                &mut drawing,
                grid,
                row,
                row_top(sizes, row) + sizes.cell.height / 2,
            );
        }
        // The last tile needs no gap after it.
        let spare = grid.full_room() - self.used_width + sizes.large_gap;
        let growth = share(spare, self.tiles.len()).min(GROWTH_MAX);
        let mut x = grid.names_width;
        let mut height = 0;
        for (position, tile) in self.tiles.iter().enumerate() {
            let width = tile.width + growth;
            let is_last = position + 1 == self.tiles.len();
            let room = if is_last {
                grid.width - sizes.margin - x
            } else {
                width
            };
            let placed = tile.place(width, room);
            drawing.group_at(point(x, 0), GroupKind::Plain, placed.drawing);
            x += placed.width + sizes.large_gap;
            height = height.max(placed.height + sizes.gap);
        }
        SizedDrawing {
            drawing,
            width: grid.width,
            height,
        }
    }

    fn add_captions(&self, stack: &mut PanelStack) {
        let mut paragraph = StyledText::default();
        for tile in &self.tiles {
            let prose = &tile.content.prose;
            if prose.caption.is_empty() && !prose.has_more_than_caption() {
                continue;
            }
            // A line drops its leading spaces, and never ends at the no-break space after the label.
            paragraph.push_literal("  ", TextStyle::default());
            paragraph.push_literal(&tile.content.label, TextStyle::strong());
            paragraph.push_literal("\u{a0}", TextStyle::default());
            paragraph.append(&prose.caption);
            // Warnings and questions must follow their own step, so they end the paragraph.
            if prose.has_more_than_caption() {
                stack.add_styled(&paragraph, Ink::Normal);
                stack.add_warnings_and_questions(prose);
                paragraph = StyledText::default();
            }
        }
        stack.add_styled(&paragraph, Ink::Normal);
    }
}
