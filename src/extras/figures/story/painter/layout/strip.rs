//! Joins the columns of a step into a strip.
//!
//! Each replica has a horizontal *lifeline*, and a *column* is one exchange of messages between the lifelines. The *state*
//! is the block of roles, logs and stores. A `CrossSection` is the look of all lifelines between two columns.
//!
//! A short step fills its spare room with the faded end of the earlier steps. A long one shows no earlier steps,
//! and wraps into *bands*, as a musical score does, and only the last band has the state beside it:
//!
//! ```text
//! names │ column 1 │ column 2 │ column 3 │ column 4
//! ───────────────────────────────── continued below
//! names │ column 5 │ column 6 │ state
//! ```
//!
//! Each band begins with a *lead*: a short piece of the lifelines before the first column. A band's width is
//! `Grid::full_room`, or `Grid::last_room` if the state is beside it.

use std::ops::Range;

use raftarium_runs::svg::times;

use super::grid::Grid;
use super::measure::MeasuredColumn;
use super::{column, lines, names};
use crate::story::painter::content::column::{Column, CrossSection, StepColumns};
use crate::story::painter::content::descriptions::ColumnDetails;
use crate::story::painter::content::state::Period;
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, Rect, Shape, SizedDrawing, point,
};

/// The measured columns of a step's picture.
pub(crate) struct Strip {
    /// The columns of earlier steps that fit in too. A strip that wraps has none.
    earlier: Vec<MeasuredColumn>,
    own: Vec<MeasuredColumn>,
    /// The look of the lifelines after the last column.
    end: CrossSection,
}

/// A band for a screen. Its parts are apart, because the page uncovers only the columns while a step plays.
pub(crate) struct PlayingBand {
    pub names: SizedDrawing,
    pub columns: SizedDrawing,
    /// The line that says `continued below`. The last band has none.
    pub continuation: Option<SizedDrawing>,
}

impl Strip {
    /// Measures a step. `past` yields the columns before the step, the latest first.
    pub(crate) fn new(grid: &Grid, step: StepColumns, past: impl Iterator<Item = Column>) -> Self {
        let measure = |column| MeasuredColumn::new(grid, column);
        let own: Vec<MeasuredColumn> = step.columns.into_iter().map(measure).collect();
        let mut room = grid.last_room() - width_with_lead(grid, &own);
        let mut earlier = Vec::new();
        for column in past.map(measure) {
            if column.width > room {
                break;
            }
            room -= column.width;
            earlier.push(column);
        }
        earlier.reverse();
        Self {
            earlier,
            own,
            end: step.end,
        }
    }

    pub(crate) fn earlier_count(&self) -> usize {
        self.earlier.len()
    }

    /// Returns the bands for a screen, where the columns appear one by one. `details` has an item for each column.
    pub(crate) fn playing(&self, grid: &Grid, details: Vec<ColumnDetails>) -> Vec<PlayingBand> {
        let mut details = details.into_iter();
        let mut bands = Vec::new();
        for columns in self.divide_into_bands(grid) {
            let mut drawing = self.opening(grid, self.lines_before(columns.start));
            let mut x = width_with_lead(grid, &self.earlier);
            // The page counts the columns that have played. Each column appears at its own count, and then stays.
            for (position, details) in columns.clone().zip(&mut details) {
                let column = &self.own[position];
                let kind = GroupKind::Exchange(Period::since(position + 1));
                drawing.group_at(point(x, 0), kind, with_details(grid, column, details));
                x += column.width;
            }
            // The rest of the lifelines appears with the band's last column.
            let width = self.band_width(grid, &columns).max(x);
            let rest = lines::empty_stretch(grid, self.lines_before(columns.end), x..width);
            drawing.group(GroupKind::Timed(Period::since(columns.end)), rest);
            bands.push(PlayingBand {
                names: names::place(grid),
                columns: SizedDrawing {
                    drawing,
                    width,
                    height: grid.strip_height(),
                },
                continuation: (columns.end < self.own.len()).then(|| continuation(grid)),
            });
        }
        bands
    }

    /// Returns the height that wrapping adds on a screen, which is that of all bands but the last.
    pub(crate) fn wrapped_height(&self, grid: &Grid) -> i32 {
        let band_height = grid.strip_height() + continuation(grid).height;
        times(self.divide_into_bands(grid).len() - 1, band_height)
    }

    /// Adds the strip in bands, each with the names, from `top` downwards. Returns the bottom of the last band.
    pub(super) fn add_bands(&self, drawing: &mut Drawing, grid: &Grid, top: i32) -> i32 {
        let mut y = top;
        for columns in self.divide_into_bands(grid) {
            let is_last = columns.end == self.own.len();
            let width = self.band_width(grid, &columns);
            let band = self.place_band(grid, columns, width);
            drawing.group_at(point(0, y), GroupKind::Plain, names::place(grid).drawing);
            drawing.group_at(point(grid.names_width, y), GroupKind::Plain, band);
            y += grid.strip_height();
            if !is_last {
                add_continuation(drawing, grid, y + grid.sizes.tiny_gap);
                y += grid.sizes.large_gap;
            }
        }
        y
    }

    /// Divides the step's columns into bands. A step without columns has one empty band.
    fn divide_into_bands(&self, grid: &Grid) -> Vec<Range<usize>> {
        let mut bands = Vec::new();
        let mut start = 0;
        loop {
            let rest = &self.own[start..];
            let fits_beside_state = count_fitting(grid, rest, grid.last_room()) == rest.len();
            if fits_beside_state || rest.len() <= 1 {
                bands.push(start..self.own.len());
                return bands;
            }
            // Each band takes at least one column, and leaves at least one to lead up to the state.
            let count = count_fitting(grid, rest, grid.full_room()).clamp(1, rest.len() - 1);
            bands.push(start..start + count);
            start += count;
        }
    }

    fn band_width(&self, grid: &Grid, columns: &Range<usize>) -> i32 {
        if columns.end == self.own.len() {
            grid.last_room()
        } else {
            grid.full_room()
        }
    }

    fn place_band(&self, grid: &Grid, columns: Range<usize>, width: i32) -> Drawing {
        let mut drawing = self.opening(grid, self.lines_before(columns.start));
        let left = width_with_lead(grid, &self.earlier);
        let end = self.lines_before(columns.end);
        let right = add_columns(&mut drawing, grid, &self.own[columns], left);
        drawing.append(lines::empty_stretch(grid, end, right..width));
        drawing
    }

    /// Returns everything to the left of a band's first column: the lead, and any earlier columns.
    fn opening(&self, grid: &Grid, first_lines: &CrossSection) -> Drawing {
        let Some(earliest) = self.earlier.first() else {
            return lines::lead(grid, first_lines);
        };
        let mut past = lines::lead(grid, &earliest.content.before);
        add_columns(&mut past, grid, &self.earlier, grid.sizes.column.lead_width);
        let mut drawing = Drawing::default();
        drawing.group(GroupKind::Earlier, past);
        drawing
    }

    /// Returns the lines before one of the step's columns, or those after the last.
    fn lines_before(&self, column: usize) -> &CrossSection {
        match self.own.get(column) {
            Some(column) => &column.content.before,
            None => &self.end,
        }
    }
}

/// Returns a column with an invisible area, at which the reader can point to see the details.
fn with_details(grid: &Grid, column: &MeasuredColumn, details: ColumnDetails) -> Drawing {
    // The page outlines the area, which must therefore stay inside the picture.
    const OUTLINE: i32 = 1;
    let area = Rect {
        left: 0,
        top: OUTLINE,
        width: column.width,
        height: grid.strip_height() - 2 * OUTLINE,
    };
    let mut drawing = Drawing::default();
    drawing.add(Shape::Details(details));
    drawing.add(Shape::Box(BoxKind::PointerArea, area));
    drawing.append(column::place(grid, column));
    drawing
}

fn width_with_lead(grid: &Grid, columns: &[MeasuredColumn]) -> i32 {
    grid.sizes.column.lead_width + columns.iter().map(|column| column.width).sum::<i32>()
}

/// Counts the leading columns that fit into a band of this width.
fn count_fitting(grid: &Grid, columns: &[MeasuredColumn], room: i32) -> usize {
    (1..=columns.len())
        .take_while(|&count| width_with_lead(grid, &columns[..count]) <= room)
        .count()
}

/// Adds columns side by side, and returns their right edge.
fn add_columns(drawing: &mut Drawing, grid: &Grid, columns: &[MeasuredColumn], left: i32) -> i32 {
    let mut x = left;
    for column in columns {
        drawing.group_at(point(x, 0), GroupKind::Plain, column::place(grid, column));
        x += column.width;
    }
    x
}

/// Returns the line between two bands as a drawing of its own.
fn continuation(grid: &Grid) -> SizedDrawing {
    let height = grid.sizes.label.line_height;
    let mut drawing = Drawing::default();
    add_continuation(&mut drawing, grid, height / 2);
    SizedDrawing {
        drawing,
        width: grid.width,
        height,
    }
}

/// Adds the line between two bands, which ends in the words `continued below`.
fn add_continuation(drawing: &mut Drawing, grid: &Grid, y: i32) {
    let sizes = &grid.sizes;
    let font = sizes.label.font;
    let words = &grid.labels.continues;
    let words_x = grid.width - sizes.margin - font.width(words);
    drawing.add(Shape::Hairline {
        from: point(sizes.margin, y),
        to: point(words_x - sizes.large_gap, y),
        ink: Ink::Faint,
    });
    drawing.label(point(words_x, font.baseline(y)), font, Ink::Muted, words);
}
