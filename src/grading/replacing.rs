//! Decides whether the results may replace a file. The native command and the Node command both ask before any code
//! is replayed.
//!
//! The students' codes can't be made again, so a form must survive every slip. Earlier results may quote the same
//! codes, and differ from the form only in having points.

use std::collections::BTreeSet;

use super::class::Source;
use super::columns::{Columns, TableKind};
use super::files::{extension, normalised, plain_text};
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

/// The file that the results would replace.
#[derive(Debug)]
pub struct ReplacedFile {
    /// The path after following symbolic links.
    pub path: String,
    /// The paths under which the command reads this file.
    pub read_as: Vec<String>,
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

    /// Checks that the results may replace a file with these bytes. Call this after [`prepare`](Self::prepare).
    ///
    /// # Errors
    /// Returns the reason why the file must stay.
    pub fn may_replace(
        &self,
        format: ResultsFormat,
        file: &ReplacedFile,
        bytes: &[u8],
    ) -> Result<(), String> {
        // A workbook or an archive has no text here, since the results are never of its kind.
        let text = plain_text(bytes).unwrap_or_default();
        let table = Table::read(&lines::split(&text));
        let earlier = self.format_of(&text, table.as_ref());
        let held = intact_codes(&text);
        let paths: Vec<String> = file.read_as.iter().map(|path| normalised(path)).collect();
        let is_allowed = if paths.is_empty() {
            let extension = extension(&file.path);
            earlier.is_some() || held.is_empty() && format.extensions().contains(&&*extension)
        } else {
            let main = self
                .class
                .main()
                .filter(|_| format == ResultsFormat::Gradebook);
            let is_extended = !text.is_empty() && main.is_some_and(|main| is_list_in(main, &paths));
            // A folder or a pattern may include the results of the last run.
            let is_repeated = earlier == Some(format)
                && held.is_subset(&self.codes_outside(&paths))
                && main
                    .zip(table)
                    .is_none_or(|(main, table)| is_copy(&table, &main.table));
            is_extended || is_repeated
        };
        let reason = match (is_allowed, held.is_empty(), paths.is_empty()) {
            (true, ..) => return Ok(()),
            (_, false, _) => "the output would replace this file, which holds students' codes",
            (_, _, false) => "the output would replace this input",
            _ => "the output is the results, and would replace this file of another kind",
        };
        Err(reason.into())
    }

    /// Returns the format of earlier results, or `None` for any other text.
    fn format_of(&self, text: &str, table: Option<&Table>) -> Option<ResultsFormat> {
        if text.trim_start().starts_with('{') {
            return text
                .contains("\"points_max\":")
                .then_some(ResultsFormat::Json);
        }
        let words = text.lines().next_back()?.split(' ');
        let numbers: Vec<usize> = words.filter_map(|word| word.parse().ok()).collect();
        if matches!(numbers[..], [solved, all] if text.trim_end().ends_with(summary(solved, all).trim_end()))
        {
            return Some(ResultsFormat::Text);
        }
        let has_columns = |names: &[&str]| {
            let heading = text.lines().next().unwrap_or_default();
            let whole = table
                .map(|table| table.headings().join(","))
                .unwrap_or_default();
            [heading, &whole]
                .iter()
                .any(|line| line.contains(&names.join(",")))
        };
        if has_columns(&RESULT_COLUMNS) {
            return Some(ResultsFormat::Csv);
        }
        (has_columns(&NEW_COLUMNS) || self.has_points(table?)).then_some(ResultsFormat::Gradebook)
    }

    /// True if a table has points where this grading would write them, or where one with other options would.
    fn has_points(&self, table: &Table) -> bool {
        let columns = Columns::new(table, &GradingOptions::default());
        let target = Target::new(&self.class, self.replayer.exercise(), &self.options).ok();
        let named = target
            .as_ref()
            .and_then(|target| table.column(&target.heading));
        if named.is_some() && target.is_some_and(|target| target.column.is_none()) {
            // The column is not in the teacher's table, so it counts even if all its points were left open.
            return true;
        }
        // An added column is the last. Without codes, any table that ends with numbers would pass.
        let is_filled_form = table.has_codes()
            || self
                .class
                .main()
                .is_some_and(|main| is_copy(table, &main.table));
        let usual = match columns.kind {
            TableKind::MoodleWorksheet => moodle::grade_column(table),
            TableKind::Other if is_filled_form => table.width.checked_sub(1),
            _ => None,
        };
        let usual = usual.filter(|_| usual != columns.number && usual != columns.id);
        named.or(usual).is_some_and(|column| {
            table
                .students()
                .any(|row| Points::parse(row.cell(column)).is_some())
        })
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

impl ResultsFormat {
    fn extensions(self) -> &'static [&'static str] {
        match self {
            Self::Text => &["txt"],
            Self::Csv | Self::Gradebook => &["csv", "tsv"],
            Self::Json => &["json"],
        }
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

/// True if a table is the main one with at most one more column.
fn is_copy(table: &Table, main: &Table) -> bool {
    let own = table.rows[table.heading.unwrap_or(0)].cells.as_slice();
    let original = main.rows[main.heading.unwrap_or(0)].cells.as_slice();
    own.len() <= main.width + 1 && original.iter().all(|cell| own.contains(cell))
}

fn intact_codes(text: &str) -> BTreeSet<String> {
    let found = codes::find(text).into_iter().map(|found| found.code);
    found.filter(|code| codes::is_intact(code)).collect()
}
