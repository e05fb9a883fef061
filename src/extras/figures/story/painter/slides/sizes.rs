//! The sizes of a slide's drawing, before the whole drawing is enlarged to fill its room.
//!
//! Labels keep their usual 11 units, so a drawing that is enlarged twice has labels of 22 pixels. A slide is low for such
//! type. Its gaps are therefore smaller than a page's, and come in three [`Spacing`]s.

use raftarium_runs::svg::log::CellSizes;
use raftarium_runs::svg::typeset::Font;

use crate::story::painter::sizes::{ColumnSizes, Sizes, StateSizes, TypeSize};

/// The type of labels, which is the smallest on a slide.
pub(super) const LABEL: TypeSize = TypeSize {
    font: Font::SMALL,
    line_height: 12,
};

/// The sizes that grow if a slide has height to spare.
#[derive(Clone, Copy)]
pub(super) struct Spacing {
    row_height: i32,
    cell_height: i32,
    /// The font size of names and of the words of marks.
    text_size: i32,
    caption_size: i32,
}

impl Spacing {
    pub(super) const LOOSE: Self = Self {
        row_height: 44,
        cell_height: 32,
        text_size: 14,
        caption_size: 14,
    };
    pub(super) const MEDIUM: Self = Self {
        row_height: 40,
        cell_height: 29,
        text_size: 13,
        caption_size: 13,
    };
    /// A row holds just a lifeline with a label on each side, and a cell just two lines.
    pub(super) const TIGHT: Self = Self {
        row_height: 36,
        cell_height: 26,
        text_size: 12,
        caption_size: 12,
    };

    /// Returns a spacing with higher rows and larger captions, whose picture is no wider.
    pub(super) fn stretched(self, notches: i32) -> Self {
        Self {
            row_height: self.row_height + 3 * notches,
            caption_size: self.caption_size + notches.min(2),
            ..self
        }
    }

    /// Returns all sizes. `has_commands` is true if the cells of the logs have a command below the term.
    pub(super) fn sizes(self, has_commands: bool) -> Sizes {
        let text = TypeSize {
            font: Font::of(self.text_size),
            line_height: self.text_size + 3,
        };
        Sizes {
            label: LABEL,
            name: TypeSize {
                font: text.font.bold(),
                ..text
            },
            remark: text,
            caption: TypeSize {
                font: Font::of(self.caption_size),
                line_height: self.caption_size + 3,
            },
            margin: 4,
            large_gap: 10,
            row_height: self.row_height,
            client_row_height: self.cell_height - 8,
            name_width_max: 80,
            column: COLUMN,
            state: StateSizes {
                cell_width: self.cell_height - 1,
                cell_width_max: 80,
                store_width_max: 90,
                ..Sizes::READING.state
            },
            cell: self.cell_sizes(has_commands),
            ..Sizes::READING
        }
    }

    fn cell_sizes(self, has_commands: bool) -> CellSizes {
        let middle = self.cell_height / 2;
        let term_font = if has_commands {
            LABEL.font.bold()
        } else {
            Font::of(self.text_size + 1).bold()
        };
        CellSizes {
            height: self.cell_height,
            term_font,
            lone_term_baseline: term_font.baseline(middle),
            term_baseline: LABEL.baseline(middle, 0, 2),
            command_baseline: LABEL.baseline(middle, 1, 2),
            ..CellSizes::READING
        }
    }
}

/// Columns are narrow, because notes take two lines early, and the lifelines begin without their terms.
const COLUMN: ColumnSizes = ColumnSizes {
    lead_width: 0,
    note_width: 72,
    ..Sizes::READING.column
};
