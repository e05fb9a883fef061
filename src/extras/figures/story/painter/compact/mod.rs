//! Draws the *compact figure*: a whole story as one small figure for paper, in the manner of the Raft paper's Figure 8.
//!
//! ```text
//!      1. term 1   2. term 2
//!         1           1   2
//! A    ★ [1]       × [1]           Each step is a tile, which shows the logs at its end.
//! B      [1]       ★ [1] (2)
//!                    1 of 2
//! 1. A leads. 2. B takes over.     Tiles side by side form a band, with their captions below.
//! ★ leader  × crashed
//! ```
//!
//! It has no messages or stores. New and deleted entries need no signs, because the previous step is in sight.
//!
//! | module | job |
//! |---|---|
//! | `tile` | decides what a step shows |
//! | `tile_layout` | measures that |
//! | `tile_shapes` | draws it |
//! | `band` | joins tiles, and adds the names and the captions |

mod band;
mod tile;
mod tile_layout;
mod tile_shapes;

use band::Band;
use raftarium_runs::svg::log::{CellSizes, CellStyle};
use raftarium_runs::svg::typeset::Font;
use tile::Tile;
use tile_layout::MeasuredTile;

use super::Painter;
use super::content::legend::{self, KeySample, Motion};
use super::content::logs::TrackedLogs;
use super::content::outline::{FixedLabels, Outline};
use super::layout::grid::Grid;
use super::sheets::Panel;
use super::sizes::{Sizes, StateSizes, TypeSize};

/// All text has the smallest size, because the figure is scaled to make that size legible.
const TYPE: TypeSize = TypeSize {
    font: Font::SMALL,
    line_height: 13,
};
const BOLD_TYPE: TypeSize = TypeSize {
    font: Font::SMALL.bold(),
    ..TYPE
};

/// The height of a cell that has a term, but no command.
const BARE_CELL_HEIGHT: i32 = 20;

/// The sizes of the ordinary pictures, with smaller type, gaps and cells. All are in pixels.
const SIZES: Sizes = Sizes {
    label: TYPE,
    name: BOLD_TYPE,
    remark: TYPE,
    caption: TYPE,
    margin: 7,
    gap: 4,
    small_gap: 2,
    legend_line_height: 15,
    sample_width: 15,
    state: StateSizes {
        cell_width: 20,
        cell_width_max: 96,
        ..Sizes::READING.state
    },
    cell: CellSizes {
        height: 25,
        gap: 4,
        padding: 4,
        term_font: BOLD_TYPE.font,
        label_font: TYPE.font,
        lone_term_baseline: 16,
        term_baseline: 10,
        command_baseline: 22,
    },
    ..Sizes::READING
};

/// Returns a panel for each band. The last one also has the legend and any error.
pub(super) fn panels(painter: &mut Painter) -> Vec<Panel> {
    let outline = Outline::of(&painter.source);
    painter.grid = compact_grid(painter, &outline);
    let Painter { source, grid, .. } = &*painter;
    let slot_count = tile_layout::slot_count(&grid.sizes, &outline, grid.full_room());
    let steps = painter.chosen_steps();
    let mut logs = TrackedLogs::before(source.story, steps.start);

    let mut panels = Vec::new();
    let mut band = Band::new(grid);
    for step in steps {
        let tile = Tile::of(painter, step, &mut logs, slot_count);
        let tile = MeasuredTile::new(&grid.sizes, tile, grid.full_room());
        if !band.has_room_for(&tile) {
            panels.push(band.finish(painter, &[], None));
            band = Band::new(grid);
        }
        band.add(tile);
    }
    let error = super::content::prose::error(source);
    panels.push(band.finish(painter, &legend_keys(painter), error.as_deref()));
    panels
}

/// Returns the measures that all bands share, such as the width of the names.
fn compact_grid(painter: &Painter, outline: &Outline) -> Grid {
    let mut sizes = SIZES;
    if outline.commands.iter().all(String::is_empty) {
        sizes.cell.height = BARE_CELL_HEIGHT;
        sizes.cell.lone_term_baseline = TYPE.font.baseline(BARE_CELL_HEIGHT / 2);
    }
    // The client has no row, so its name needs no room.
    let labels = FixedLabels {
        client: String::new(),
        ..FixedLabels::of(&painter.source)
    };
    let has_lifelines = false;
    let mut grid = Grid::new(&sizes, painter.grid.width, outline, labels, has_lifelines);
    // The grid has widened the gaps for rings, but the rings of tiles are tighter.
    grid.sizes = tile_layout::sizes_for_marks(&sizes, outline, grid.full_room());
    grid.use_role_signs();
    grid
}

/// Returns the ordinary keys, except those for new and deleted entries.
fn legend_keys(painter: &Painter) -> Vec<legend::LegendKey> {
    let mut keys = painter.legend_keys(painter.chosen_steps(), Motion::Still);
    keys.retain(|key| {
        !matches!(
            key.sample,
            KeySample::NewEntry | KeySample::Cell(CellStyle::StruckOut)
        )
    });
    keys
}
