//! Draws the entries of logs, alike for tables and stories.

use super::typeset::Font;
use super::{Colours, Svg, times};

/// The usual height of a cell.
pub const CELL_HEIGHT: i32 = 30;
/// The usual room beside a cell's widest text.
pub const CELL_PADDING: i32 = 6;
/// The usual font of an entry's term.
pub const TERM_FONT: Font = Font::of(12).bold();
/// The side of a cell in a legend.
pub const SWATCH: i32 = 14;

/// The type and the spacing of cells. Baselines count from a cell's top.
#[derive(Clone, Copy)]
pub struct CellSizes {
    /// The height of a cell.
    pub height: i32,
    /// The room between neighbours.
    pub gap: i32,
    /// The room beside a cell's widest text, on both sides together.
    pub padding: i32,
    /// The font of an entry's term.
    pub term_font: Font,
    /// The font of commands and other labels.
    pub label_font: Font,
    /// The baseline of a term without a command.
    pub lone_term_baseline: i32,
    /// The baseline of a term above a command.
    pub term_baseline: i32,
    /// The baseline of a command.
    pub command_baseline: i32,
}

impl CellSizes {
    /// The sizes for a picture amid text.
    pub const READING: Self = Self {
        height: CELL_HEIGHT,
        gap: 3,
        padding: CELL_PADDING,
        term_font: TERM_FONT,
        label_font: Font::SMALL,
        lone_term_baseline: 19,
        term_baseline: 13,
        command_baseline: 26,
    };
}

/// The look of an entry. All looks differ in grey too.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CellStyle {
    /// Filled with the term's colour.
    Solid,
    /// With a dashed outline.
    Dashed,
    /// In faint colours.
    Pale,
    /// With a line through it.
    StruckOut,
    /// Grey, with square corners. Neighbours join to form one block.
    Snapshot,
}

/// The columns in which all logs of a picture are drawn.
#[derive(Clone, Copy)]
pub struct LogPainter<'a> {
    /// The colours of the picture.
    pub colours: &'a Colours,
    /// The sizes of a cell and its texts.
    pub sizes: &'a CellSizes,
    /// The left edge of the first column.
    pub left: i32,
    /// The width of each cell.
    pub cell_width: i32,
}

impl LogPainter<'_> {
    /// Returns the left edge of a column.
    pub fn left_of(&self, column: usize) -> i32 {
        self.left + times(column, self.cell_width + self.sizes.gap)
    }

    /// Writes an index or another remark in the middle of a column.
    pub fn label(&self, svg: &mut Svg, column: usize, y: i32, words: &str) {
        let middle = self.left_of(column) + self.cell_width / 2;
        svg.text(middle, y, self.sizes.label_font, words)
            .centred()
            .fill(&self.colours.muted);
    }

    /// Draws an entry's cell.
    pub fn entry(
        &self,
        svg: &mut Svg,
        column: usize,
        top: i32,
        (term, command): (u64, &str),
        style: CellStyle,
    ) {
        let x = self.left_of(column);
        let colours = self.colours;
        self.cell(svg, x, top, self.sizes.height, term, style);
        let ink = match style {
            CellStyle::Solid => &colours.term(term).ink,
            CellStyle::Snapshot => &colours.ground,
            CellStyle::Dashed | CellStyle::Pale | CellStyle::StruckOut => &colours.ink,
        };
        let middle = x + self.cell_width / 2;
        let baseline = if command.is_empty() {
            self.sizes.lone_term_baseline
        } else {
            self.sizes.term_baseline
        };
        svg.text(
            middle,
            top + baseline,
            self.sizes.term_font,
            &term.to_string(),
        )
        .centred()
        .fill(ink);
        if !command.is_empty() {
            let command = self
                .sizes
                .label_font
                .fit(command, self.cell_width - self.sizes.padding);
            let y = top + self.sizes.command_baseline;
            svg.text(middle, y, self.sizes.label_font, &command)
                .centred()
                .fill(ink);
        }
    }

    /// Marks the place of an entry as wrong, also if the log has no entry there.
    pub fn alarm(&self, svg: &mut Svg, column: usize, top: i32) {
        svg.rect(
            self.left_of(column) - 1,
            top - 1,
            self.cell_width + 2,
            self.sizes.height + 2,
        )
        .set("rx", 6)
        .fill("none")
        .stroke(&self.colours.danger, 3);
    }

    /// Draws an empty square cell in the first column, for a legend.
    pub fn swatch(&self, svg: &mut Svg, top: i32, style: CellStyle) {
        self.cell(svg, self.left, top, self.cell_width, 1, style);
    }

    fn cell(&self, svg: &mut Svg, x: i32, y: i32, height: i32, term: u64, style: CellStyle) {
        let width = self.cell_width;
        if style == CellStyle::Snapshot {
            svg.rect(x - 2, y, width + self.sizes.gap, height)
                .fill(&self.colours.muted);
            return;
        }
        let term = self.colours.term(term);
        let is_dashed = style == CellStyle::Dashed;
        svg.rect(x, y, width, height)
            .set("rx", height / 6)
            .fill(&term.fill)
            .set_if(style != CellStyle::Solid, "fill-opacity", "0.16")
            .set_if(is_dashed, "stroke", &term.edge)
            .set_if(is_dashed, "stroke-dasharray", "4 2");
        if style == CellStyle::StruckOut {
            svg.line((x + 2, y + height - 2), (x + width - 2, y + 2))
                .stroke(&self.colours.danger, "1.5");
        }
    }
}

/// Draws a small empty cell for a table's legend.
pub fn swatch(svg: &mut Svg, colours: &Colours, left: i32, top: i32, style: CellStyle) {
    let painter = LogPainter {
        colours,
        sizes: &CellSizes::READING,
        left,
        cell_width: SWATCH,
    };
    painter.swatch(svg, top, style);
}
