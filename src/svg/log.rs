//! Draws the entries of logs, alike for tables and stories.

use super::typeset::Font;
use super::{Colours, Svg, times};

pub(crate) const CELL_HEIGHT: i32 = 30;
pub(crate) const CELL_GAP: i32 = 3;
/// The room beside a cell's widest text, on both sides together.
pub(crate) const CELL_PADDING: i32 = 6;
pub(crate) const TERM_FONT: Font = Font::of(12).bold();
/// The side of a cell in a legend.
pub(crate) const SWATCH: i32 = 14;

/// The look of an entry. All looks differ in grey too.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CellStyle {
    Solid,
    Dashed,
    Pale,
    StruckOut,
    /// Grey, with square corners. Neighbours join to form one block.
    Snapshot,
}

/// The columns in which all logs of a picture are drawn.
#[derive(Clone, Copy)]
pub(crate) struct LogPainter<'a> {
    pub(crate) colours: &'a Colours,
    pub(crate) left: i32,
    pub(crate) cell_width: i32,
}

impl LogPainter<'_> {
    pub(crate) fn left_of(&self, column: usize) -> i32 {
        self.left + times(column, self.cell_width + CELL_GAP)
    }

    /// Writes an index or another remark in the middle of a column.
    pub(crate) fn label(&self, svg: &mut Svg, column: usize, y: i32, words: &str) {
        let middle = self.left_of(column) + self.cell_width / 2;
        svg.text(middle, y, Font::SMALL, words)
            .centred()
            .fill(&self.colours.muted);
    }

    pub(crate) fn entry(
        &self,
        svg: &mut Svg,
        column: usize,
        top: i32,
        (term, command): (u64, &str),
        style: CellStyle,
    ) {
        let (x, colours) = (self.left_of(column), self.colours);
        cell(
            svg,
            colours,
            [x, top, self.cell_width, CELL_HEIGHT],
            term,
            style,
        );
        let ink = match style {
            CellStyle::Solid => &colours.term(term).ink,
            CellStyle::Snapshot => &colours.ground,
            CellStyle::Dashed | CellStyle::Pale | CellStyle::StruckOut => &colours.ink,
        };
        let middle = x + self.cell_width / 2;
        let baseline = top + if command.is_empty() { 19 } else { 13 };
        svg.text(middle, baseline, TERM_FONT, &term.to_string())
            .centred()
            .fill(ink);
        if !command.is_empty() {
            let command = Font::SMALL.fit(command, self.cell_width - CELL_PADDING);
            svg.text(middle, top + 26, Font::SMALL, &command)
                .centred()
                .fill(ink);
        }
    }

    /// Marks the place of an entry as wrong, also if the log has no entry there.
    pub(crate) fn alarm(&self, svg: &mut Svg, column: usize, top: i32) {
        svg.rect(
            self.left_of(column) - 1,
            top - 1,
            self.cell_width + 2,
            CELL_HEIGHT + 2,
        )
        .set("rx", 6)
        .fill("none")
        .stroke(&self.colours.danger, 3);
    }
}

/// Draws a small empty cell for a legend.
pub(crate) fn swatch(svg: &mut Svg, colours: &Colours, x: i32, top: i32, style: CellStyle) {
    cell(svg, colours, [x, top, SWATCH, SWATCH], 1, style);
}

fn cell(
    svg: &mut Svg,
    colours: &Colours,
    [x, y, width, height]: [i32; 4],
    term: u64,
    style: CellStyle,
) {
    if style == CellStyle::Snapshot {
        svg.rect(x - 2, y, width + CELL_GAP, height)
            .fill(&colours.muted);
        return;
    }
    let (term, is_dashed) = (colours.term(term), style == CellStyle::Dashed);
    svg.rect(x, y, width, height)
        .set("rx", height / 6)
        .fill(&term.fill)
        .set_if(style != CellStyle::Solid, "fill-opacity", "0.16")
        .set_if(is_dashed, "stroke", &term.edge)
        .set_if(is_dashed, "stroke-dasharray", "4 2");
    if style == CellStyle::StruckOut {
        svg.line((x + 2, y + height - 2), (x + width - 2, y + 2))
            .stroke(&colours.danger, "1.5");
    }
}
