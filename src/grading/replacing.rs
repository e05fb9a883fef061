//! Decides whether the results may replace a file. The native command and the Node command both ask before any code
//! is replayed.
//!
//! The students' codes can't be made again, so a form must survive every slip. Earlier results may quote the same
//! codes, and differ from the form only in having points.

use std::collections::BTreeSet;

use super::class::Source;
use super::columns::{Columns, TableKind};
use super::files::{normalised, plain_text};
use super::gradebook::{NEW_COLUMNS, Target};
use super::points::Points;
use super::sheet::{RESULT_COLUMNS, summary};
use super::table::Table;
use super::{Grading, GradingOptions, codes, lines, moodle};
use crate::text::printable::printed;

/// A form in which the results are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResultsFormat {
    /// A line for each student.
    Text,
    /// The table of results.
    Csv,
    /// The teacher's table with the points.
    Gradebook,
    /// The results as data.
    Json,
}

impl Grading {
    /// Returns the format that the options and the flags `--csv` and `--json` ask for.
    pub fn format(&self, is_csv: bool, is_json: bool) -> ResultsFormat {
        if is_json {
            ResultsFormat::Json
        } else if self.options.into.is_some() || is_csv && self.options.points.is_some() {
            ResultsFormat::Gradebook
        } else if is_csv {
            ResultsFormat::Csv
        } else {
            ResultsFormat::Text
        }
    }

    /// Checks that the results may replace a file with these bytes, which the command reads under the paths `read_as`.
    /// Call this after [`prepare`](Self::prepare).
    ///
    /// # Errors
    /// Returns the reason why the file must stay.
    pub fn may_replace(
        &self,
        format: ResultsFormat,
        read_as: &[String],
        bytes: &[u8],
    ) -> Result<(), String> {
        // A workbook or an archive has no text here, since the results are never of its kind.
        let text = plain_text(bytes).unwrap_or_default();
        let held = intact_codes(&text);
        let paths: Vec<String> = read_as.iter().map(|path| normalised(path)).collect();
        let is_table = matches!(format, ResultsFormat::Csv | ResultsFormat::Gradebook);
        let table = if is_table && !looks_like_json(&text) {
            Table::read(&lines::split(&text))
        } else {
            None
        };
        let is_results = has_own_layout(&text, !held.is_empty());
        let target = Target::new(&self.class, self.replayer.exercise(), &self.options)
            .map_err(|error| error.fault)?;
        // A column that the teacher's table lacks counts even if all its points were left open.
        let adds_column = target.column.is_none();
        let is_filled = table.as_ref().is_some_and(|table| {
            let column = table.column(&target.heading);
            column.is_some_and(|column| {
                is_graded(table, column) || adds_column && has_only_points(table, column)
            })
        });
        let main = self.class.main();
        let added = main
            .zip(table.as_ref())
            .and_then(|(main, table)| added_columns(table, &main.table));
        // Few students may have had points so far.
        let is_same_class = match (&table, main, target.column) {
            (Some(table), Some(main), Some(column)) => differs_only_in(column, table, &main.table),
            _ => false,
        };
        let is_allowed = if paths.is_empty() {
            // An earlier grading may have given its column another heading, or none.
            is_results
                || is_filled
                || table.as_ref().is_some_and(is_graded_worksheet)
                || added == Some(1)
                    && table
                        .as_ref()
                        .is_some_and(|table| is_graded(table, table.width - 1))
                || held.is_empty() && is_same_class
        } else {
            let is_extended = format == ResultsFormat::Gradebook
                && !text.is_empty()
                && main.is_some_and(|main| is_list_in(main, &paths));
            // A folder or a pattern may include the last results. They must not be the only source of their codes.
            let is_repeated = (is_results || is_filled && added == Some(adds_column.into()))
                && (held.is_empty() || !held.is_disjoint(&self.codes_outside(&paths)));
            is_extended || is_repeated
        };
        let reason = match (is_allowed, held.is_empty(), paths.is_empty()) {
            (true, ..) => return Ok(()),
            (_, false, _) => "the output would replace this file, which holds students' codes",
            (_, _, false) => "the output would replace this input",
            _ => "the output would replace this file, which does not hold earlier results",
        };
        Err(reason.into())
    }

    /// Returns the codes in all files but these.
    fn codes_outside(&self, paths: &[String]) -> BTreeSet<String> {
        let documents = self.documents.list.iter();
        documents
            .filter(|document| !paths.contains(&document.path))
            .flat_map(|document| intact_codes(&document.text))
            .collect()
    }
}

/// True if the table that gets the points is a class list without answers, and was read from one of these paths.
fn is_list_in(main: &Source, paths: &[String]) -> bool {
    let is_source = |path: &String| {
        let path = printed(path);
        main.table.rows.iter().any(|row| row.path == path)
    };
    main.is_class_list() && !main.table.has_codes() && paths.iter().any(is_source)
}

/// True if a text has a layout that only the results have, unlike a teacher's table with points.
fn has_own_layout(text: &str, has_codes: bool) -> bool {
    if looks_like_json(text) {
        let fields = [r#""own_seed":"#, r#""points_max":"#, r#""students":"#];
        return fields.iter().all(|field| text.contains(field));
    }
    let heading = text.lines().next().unwrap_or_default();
    let last = text.lines().next_back().unwrap_or_default();
    let numbers: Vec<usize> = last
        .split(' ')
        .filter_map(|word| word.parse().ok())
        .collect();
    heading.contains(&RESULT_COLUMNS.join(","))
        || heading.contains(&NEW_COLUMNS.join(","))
        || !has_codes
            && matches!(numbers[..], [solved, all] if last == summary(solved, all).trim_end())
}

fn looks_like_json(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
}

/// True if each student's cell in a column is empty or holds points.
fn has_only_points(table: &Table, column: usize) -> bool {
    let mut cells = table.students().map(|row| row.cell(column));
    cells.all(|cell| cell.is_empty() || Points::parse(cell).is_some())
}

/// True if a table begins with the rows of the main one, apart from the cells of one column.
fn differs_only_in(column: usize, table: &Table, main: &Table) -> bool {
    let mut pairs = table.rows.iter().zip(&main.rows);
    table.width == main.width
        && table.rows.len() >= main.rows.len()
        && pairs.all(|(row, original)| {
            (0..main.width).all(|other| other == column || row.cell(other) == original.cell(other))
        })
}

/// True if at least half of the students have points in a column. In a form, only those with a code count.
fn is_graded(table: &Table, column: usize) -> bool {
    let is_form = table.has_codes();
    let rows = table
        .students()
        .filter(|row| !is_form || row.line.has_code());
    let (graded, open): (Vec<_>, Vec<_>) =
        rows.partition(|row| Points::parse(row.cell(column)).is_some());
    graded.len() >= open.len()
}

/// True for a Moodle worksheet that an earlier grading has filled, perhaps for another class.
fn is_graded_worksheet(table: &Table) -> bool {
    Columns::new(table, &GradingOptions::default()).kind == TableKind::MoodleWorksheet
        && moodle::grade_column(table).is_some_and(|column| is_graded(table, column))
}

/// Returns the number of further columns, if a table has all columns of the main one.
fn added_columns(table: &Table, main: &Table) -> Option<usize> {
    let [own, original] = [table, main].map(|table| &table.rows[table.heading.unwrap_or(0)].cells);
    let is_copy = original.iter().all(|cell| own.contains(cell));
    table.width.checked_sub(main.width).filter(|_| is_copy)
}

fn intact_codes(text: &str) -> BTreeSet<String> {
    let found = codes::find(text).into_iter().map(|found| found.code);
    found.filter(|code| codes::is_intact(code)).collect()
}
