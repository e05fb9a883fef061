//! Draws the parts of a table for a page that has its sentences as HTML.
//!
//! Every entry stays visible in a narrow picture. The cells first get narrower, and then the logs wrap into *bands*.
//! A row's *note*, such as “can win”, is in the last band:
//!
//! ```text
//!     1 2 3 4 5 6
//! a   1 1 1 4 4 5
//! b   1 1 1 4
//!     7 8
//! a   5 6    can win
//! b          cannot win
//! ```

use std::ops::Range;

use raftarium_runs::svg::log::{CELL_PADDING, LogPainter, SWATCH, TERM_FONT, swatch};
use raftarium_runs::svg::typeset::Font;
use raftarium_runs::svg::{Colours, Svg, Translate, fitting, share};
use raftarium_sentence::Text;

use super::labels::{fate_label, highest_term};
use super::svg::{
    BASELINE, FATES, GAP, MARGIN, PROSE, ROW, TOP, draw_indexes, draw_row, log_painter, style_of,
};
use super::{Answers, Table, words};

/// The distance between the lines of a note below a row.
const NOTE_LINE: i32 = 15;
/// The least room after the last cell of a band.
const RIGHT_MARGIN: i32 = 4;

/// Draws the rows for a page that has `room` pixels. The picture is only as wide as its contents.
pub(crate) fn rows(
    table: &Table,
    answers: Option<&Answers>,
    room: i32,
    colours: &Colours,
    translate: Translate,
) -> String {
    let (mut logs, column_count) = log_painter(table, colours);
    let room_for_cells = room - logs.left - RIGHT_MARGIN;
    // The narrowest cells decide the number of bands, which then share the columns evenly.
    let narrowest = narrowest_cell(table, column_count);
    let columns_per_band_max = fitting(room_for_cells, narrowest + logs.sizes.gap).max(1);
    let band_count = column_count.div_ceil(columns_per_band_max);
    let columns_per_band = column_count.div_ceil(band_count);
    let even_width = share(room_for_cells, columns_per_band) - logs.sizes.gap;
    logs.cell_width = logs.cell_width.min(even_width).max(narrowest);

    let mut notes = Vec::new();
    for row in 0..table.rows.len() {
        notes.push(translate(&words::row_note(table, answers, row)));
    }
    let mut picture = RowsPicture {
        table,
        answers,
        logs,
        room,
        svg: Svg::default(),
        right: 0,
        bottom: 0,
    };
    for start in (0..column_count).step_by(columns_per_band) {
        let end = column_count.min(start + columns_per_band);
        let is_last = end == column_count;
        picture.add_band(start..end, if is_last { &notes } else { &[] });
    }
    if let Some(term) = table.term {
        picture.add_remark(&translate(&highest_term(term)));
    }
    let width = (picture.right + MARGIN).min(room).max(picture.right);
    element(picture.svg, width, picture.bottom)
}

/// Returns a swatch and a label for each fate that an entry has.
pub(crate) fn keys(answers: &Answers, colours: &Colours) -> Vec<(String, Text)> {
    let occurs = |fate: &_| {
        answers.safe_through.is_some() && answers.fates.iter().any(|row| row.contains(fate))
    };
    let key = |fate| {
        let mut svg = Svg::default();
        swatch(&mut svg, colours, 1, 1, style_of(fate));
        (element(svg, SWATCH + 2, SWATCH + 2), fate_label(fate))
    };
    FATES.into_iter().filter(occurs).map(key).collect()
}

/// The picture of the rows, which grows downwards.
struct RowsPicture<'a> {
    table: &'a Table,
    answers: Option<&'a Answers>,
    logs: LogPainter<'a>,
    room: i32,
    svg: Svg,
    /// The right edge of everything so far.
    right: i32,
    bottom: i32,
}

impl RowsPicture<'_> {
    /// Adds some columns of every row. The notes go below their rows if they don't fit beside them.
    fn add_band(&mut self, columns: Range<usize>, notes: &[String]) {
        let part = cut_to(self.table, &columns);
        let mut indexes = Svg::default();
        draw_indexes(&mut indexes, &self.logs, &part, columns.len());
        self.svg.group(indexes).at(0, self.bottom);
        self.bottom += TOP;

        let logs_right = self.logs.left_of(columns.len());
        self.right = self.right.max(logs_right);
        let notes_fit_beside = logs_right + GAP + PROSE.widest(notes) <= self.room;
        for (position, row) in part.rows.iter().enumerate() {
            let fates = self
                .answers
                .and_then(|answers| answers.fates[position].get(columns.start..));
            draw_row(
                &mut self.svg,
                &self.logs,
                row,
                self.bottom,
                fates.unwrap_or_default(),
            );
            self.add_alarms(position, &columns);
            match notes.get(position).filter(|note| !note.is_empty()) {
                Some(note) if notes_fit_beside => self.add_note(logs_right + GAP, BASELINE, note),
                Some(note) => self.add_note_below(note),
                None => {}
            }
            self.bottom += ROW;
        }
    }

    /// Frames the row's cells that show why these logs cannot occur.
    fn add_alarms(&mut self, row: usize, columns: &Range<usize>) {
        let Some(answers) = self.answers else {
            return;
        };
        for cell in &answers.marked {
            let column = cell.index - self.table.first_index;
            if cell.row == row && columns.contains(&column) {
                self.logs
                    .alarm(&mut self.svg, column - columns.start, self.bottom);
            }
        }
    }

    fn add_note_below(&mut self, note: &str) {
        let left = self.logs.left.min(self.room / 3);
        for line in PROSE.wrap(note, self.room - left) {
            self.add_note(left, ROW + 4, &line);
            self.bottom += NOTE_LINE;
        }
    }

    /// Adds one line. Its baseline counts from the top of the current row.
    fn add_note(&mut self, left: i32, baseline: i32, words: &str) {
        self.svg
            .text(left, self.bottom + baseline, PROSE, words)
            .fill(&self.logs.colours.muted);
        self.right = self.right.max(left + PROSE.width(words));
    }

    /// Adds a sentence below all rows.
    fn add_remark(&mut self, words: &str) {
        self.svg
            .text(MARGIN, self.bottom + 10, PROSE, words)
            .fill(&self.logs.colours.ink);
        self.right = self.right.max(MARGIN + PROSE.width(words));
        self.bottom += NOTE_LINE;
    }
}

/// Returns the least width of a cell that holds every index, term and command in full.
fn narrowest_cell(table: &Table, column_count: usize) -> i32 {
    let last_index = table.first_index + column_count - 1;
    let mut width = Font::SMALL.width(&last_index.to_string());
    for row in &table.rows {
        for (_, entry) in row.entries() {
            let term = TERM_FONT.width(&entry.term.to_string());
            let command = Font::SMALL.width(entry.command.as_deref().unwrap_or_default());
            width = width.max(term.max(command) + CELL_PADDING);
        }
    }
    width
}

/// Returns the table with only these columns.
fn cut_to(table: &Table, columns: &Range<usize>) -> Table {
    let mut part = table.clone();
    part.first_index += columns.start;
    for row in &mut part.rows {
        if let Some(log) = &mut row.log {
            log.truncate(columns.end);
            log.drain(..columns.start.min(log.len()));
        }
    }
    part
}

/// The page's style sheet sizes the element by the variable `--_width`.
fn element(drawing: Svg, width: i32, height: i32) -> String {
    let (mut svg, mut content) = (Svg::default(), Svg::default());
    content.group(drawing).set("font-size", Font::SMALL.size);
    svg.element("svg")
        .set("viewBox", format_args!("0 0 {width} {height}"))
        .set("style", format_args!("--_width:{width}"))
        .containing(content);
    svg.into_markup()
}
