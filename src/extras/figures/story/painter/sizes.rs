//! The sizes of type and the spacing of a picture, in CSS pixels.
//!
//! The layout takes them all from one [`Sizes`], so another medium needs only another value. The shapes of signs and
//! arrowheads and the widths of lines are fixed, and grow only with the whole picture.

use raftarium_runs::svg::log::CellSizes;
use raftarium_runs::svg::times;
use raftarium_runs::svg::typeset::Font;

/// All sizes of a picture.
#[derive(Clone, Copy)]
pub(crate) struct Sizes {
    /// The type of headings, notes, roles, stores and the legend.
    pub label: TypeSize,
    /// The type of the replicas' names.
    pub name: TypeSize,
    /// The type of rules, warnings and answers.
    pub remark: TypeSize,
    /// The type of captions and questions.
    pub caption: TypeSize,
    /// The room at the left and the right edge.
    pub margin: i32,
    /// The room between panels, and below lifelines.
    pub large_gap: i32,
    /// The room between the parts of a row, such as the log and the store.
    pub gap: i32,
    /// The room between things that belong together, such as a sample and its meaning.
    pub small_gap: i32,
    /// The room that only keeps two things from touching.
    pub tiny_gap: i32,
    /// The distance between lifelines. It holds two lines of notes, or a cell and a line below it.
    pub row_height: i32,
    pub client_row_height: i32,
    pub name_width_max: i32,
    /// If the logs leave the lifelines less room than this, they go below them.
    pub lifelines_width_min: i32,
    /// The same limit for a story without entries, because roles alone are hardly worth a block of their own.
    pub elections_width_min: i32,
    /// The least width of a panel without lifelines, for its caption.
    pub panel_width_min: i32,
    pub legend_line_height: i32,
    /// The width of a sample in the legend.
    pub sample_width: i32,
    pub column: ColumnSizes,
    pub state: StateSizes,
    pub cell: CellSizes,
}

/// A font, with the distance between its lines.
#[derive(Clone, Copy)]
pub(crate) struct TypeSize {
    pub font: Font,
    pub line_height: i32,
}

/// The widths in a column of the lifelines. Each `…_x` counts from the column's left edge.
#[derive(Clone, Copy)]
pub(crate) struct ColumnSizes {
    /// The room before the first column, in which each lifeline has its term.
    pub lead_width: i32,
    pub width_max: i32,
    pub heading_width_max: i32,
    /// The greatest width of the client's request or answer.
    pub request_width_max: i32,
    /// A single note that is wider than this takes both sides of its lifeline.
    pub note_width: i32,
    /// The room for each sign that follows the arrows.
    pub sign_width: i32,
    /// The room for each cut link.
    pub cut_width: i32,
    pub first_cut_x: i32,
    /// The place where messages between replicas leave.
    pub sent_x: i32,
    /// The place where they arrive.
    pub received_x: i32,
    /// The start of the sender's notes.
    pub sender_notes_x: i32,
    /// The start of the other replicas' notes.
    pub receiver_notes_x: i32,
}

/// The limits for the widths of cells and stores.
#[derive(Clone, Copy)]
pub(crate) struct StateSizes {
    /// The width of a cell with short texts, if there is enough room.
    pub cell_width: i32,
    pub cell_width_max: i32,
    /// The least width of a cell that has only a term.
    pub bare_cell_width_min: i32,
    /// The least width of a cell that has a command too.
    pub command_cell_width_min: i32,
    /// A lack of room does not make a store narrower than this.
    pub store_width_min: i32,
    pub store_width_max: i32,
    /// The room beside a store's text, on both sides together.
    pub store_padding: i32,
}

impl Sizes {
    /// The sizes for a picture amid text, on a screen or on paper.
    pub(crate) const READING: Self = Self {
        label: TypeSize {
            font: Font::SMALL,
            line_height: 14,
        },
        name: TypeSize {
            font: Font::of(13).bold(),
            line_height: 16,
        },
        remark: TypeSize {
            font: Font::of(12),
            line_height: 17,
        },
        caption: TypeSize {
            font: Font::of(14),
            line_height: 19,
        },
        margin: 10,
        large_gap: 8,
        gap: 6,
        small_gap: 4,
        tiny_gap: 2,
        row_height: 44,
        client_row_height: 28,
        name_width_max: 130,
        lifelines_width_min: 280,
        elections_width_min: 200,
        panel_width_min: 200,
        legend_line_height: 20,
        sample_width: 18,
        column: ColumnSizes {
            lead_width: 24,
            width_max: 252,
            heading_width_max: 170,
            request_width_max: 130,
            note_width: 96,
            sign_width: 22,
            cut_width: 14,
            first_cut_x: 10,
            sent_x: 7,
            received_x: 33,
            sender_notes_x: 22,
            receiver_notes_x: 38,
        },
        state: StateSizes {
            cell_width: 26,
            cell_width_max: 120,
            bare_cell_width_min: 18,
            command_cell_width_min: 32,
            store_width_min: 44,
            store_width_max: 150,
            store_padding: 10,
        },
        cell: CellSizes::READING,
    };
}

impl TypeSize {
    /// Returns the baseline of one of `count` lines, which together are centred on the height `middle`.
    pub(crate) fn baseline(self, middle: i32, line: usize, count: usize) -> i32 {
        let first_to_last = times(count - 1, self.line_height);
        self.font.baseline(middle) - first_to_last / 2 + times(line, self.line_height)
    }
}
