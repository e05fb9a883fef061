//! Lays out the table of grades, with each remark once.
//!
//! ```text
//! file      passed  messages             failures       duplicates     median latency
//! simple-1  yes     1530 partial credit  0 full credit  0 full credit  0.412 ms
//!     a better grade needs messages < 1200
//! ```
//!
//! A *figure* is one of the four measured numbers, and has a `Cell`. Its grade is a `Tier`, whose bounds the test file
//! sets.

use raftarium_course::{Cell, Row, Standing, Tier, formats};
use raftarium_judge::short;

use super::results::FileResults;
use crate::terminal::Text;

/// At most this many files are named together. More are only counted.
const NAMES_MAX: usize = 3;
/// The indent of a paragraph's lines after the first.
pub(super) const HANGING_INDENT: usize = 2;
/// The start of a remark below its row.
const REMARK_MARGIN: &str = "    ";

const VIRTUAL_TIME: &str = "In virtual time, latency gets no grade. The numbers of messages, failures and \
    duplicates depend on the modelled delays, most of all if a replica answers `fail` during an election. \
    For the grades, run without --lock-step.";

/// Adds the table. The remarks are wrapped, and the rows are not.
pub(super) fn add(files: &[FileResults], is_virtual: bool, text: &mut Text) {
    let rows: Vec<Row> = files.iter().map(FileResults::printed_row).collect();
    add_rows(&rows, text);
    if is_virtual && rows.iter().any(|row| !row.cells.is_empty()) {
        text.wrap(HANGING_INDENT, VIRTUAL_TIME);
    }
    text.line("");
}

/// Returns the names of a few files, or the number of many.
pub(super) fn name_files(names: &[&str]) -> String {
    if names.len() > NAMES_MAX {
        format!("{} files", names.len())
    } else {
        short(&names.join(", "))
    }
}

/// Adds each row with its own remarks, and then the remarks that several rows share.
fn add_rows(rows: &[Row], text: &mut Text) {
    let lines = formats::lines(rows, with_credit);
    let (heading, row_lines) = lines.split_first().expect("a table has a heading");
    let shared = shared_remarks(rows);
    // Grades can wait until no file fails.
    let has_failure = rows.iter().any(|row| row.standing == Standing::Failed);
    text.line(heading);
    for (row, line) in rows.iter().zip(row_lines) {
        text.line(line);
        if !has_failure {
            add_better_grades(row, text);
        }
        for remark in row.remarks.iter().filter(|remark| !shared.contains(remark)) {
            add_below_row(&printable(remark), text);
        }
    }
    for remark in shared {
        let files = name_files(&files_with(remark, rows));
        text.wrap(HANGING_INDENT, &format!("{files}: {}", printable(remark)));
    }
}

/// Returns each remark that several rows have, once.
fn shared_remarks(rows: &[Row]) -> Vec<&String> {
    let mut shared = Vec::new();
    for remark in rows.iter().flat_map(|row| &row.remarks) {
        if files_with(remark, rows).len() > 1 && !shared.contains(&remark) {
            shared.push(remark);
        }
    }
    shared
}

fn files_with<'a>(remark: &str, rows: &'a [Row]) -> Vec<&'a str> {
    rows.iter()
        .filter(|row| row.remarks.iter().any(|own| own == remark))
        .map(|row| row.file.as_str())
        .collect()
}

fn add_better_grades(row: &Row, text: &mut Text) {
    let bounds: Vec<String> = row.cells.iter().filter_map(next_bound).collect();
    if !bounds.is_empty() {
        add_below_row(&format!("a better grade needs {}", bounds.join(", ")), text);
    }
}

fn add_below_row(remark: &str, text: &mut Text) {
    let indent = REMARK_MARGIN.len() + HANGING_INDENT;
    text.wrap(indent, &format!("{REMARK_MARGIN}{remark}"));
}

/// Returns a figure with its grade, in the words of the course's simulator.
fn with_credit(cell: &Cell) -> String {
    let credit = match cell.tier {
        // The figure is not graded.
        None => "",
        Some(Tier::Bonus) => " bonus",
        Some(Tier::Full) => " full credit",
        Some(Tier::Partial) => " partial credit",
        Some(Tier::None) => " no credit",
    };
    // Without its grades, a cell prints only its number and unit.
    let figure = Cell {
        tier: None,
        next: None,
        ..cell.clone()
    };
    format!("{figure}{credit}")
}

/// Returns the condition for a figure's next grade, such as “messages < 1200”.
fn next_bound(cell: &Cell) -> Option<String> {
    let below = &cell.next.as_ref()?.below;
    Some(match cell.unit {
        "" => format!("{} < {below}", cell.figure),
        unit => format!("{} < {below} {unit}", cell.figure),
    })
}

/// A remark may quote a test file, which must not control the terminal.
fn printable(remark: &str) -> String {
    remark.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use raftarium_course::{Table, Tally};
    use raftarium_runs::test_file::Choice;

    use super::*;
    use crate::course::add;

    #[test]
    fn the_table_is_narrow_and_has_each_remark_once() {
        let mut files = Table::new(&[Choice::default()], None).unwrap();
        let path = Path::new("src/runs/test_file/shipped/010-simple-reads.json");
        assert!(add(&mut files, path, "reads").is_ok());
        while files.advance(u32::MAX).unwrap() {}
        let mut line = files.lines()[0].clone();
        let tally: &mut Tally = &mut line.outcomes[0].tally;
        tally.total_msgs = 9_000;
        tally.failed = 900;
        tally.duplicates = 900;
        tally.median_latency_us = Some(900_000);
        let mut rows = vec![line.row(); 2];
        rows[0].remarks = vec!["word ".repeat(60), "busy".into()];
        rows[1].remarks = vec!["busy".into()];
        let mut text = Text::plain();
        add_rows(&rows, &mut text);
        let text = text.to_string();
        let counts = ["word", "busy", "needs messages <", "9000 no credit"]
            .map(|part| text.matches(part).count());
        assert_eq!(counts, [60, 1, 2, 2], "{text}");
        assert!(text.lines().all(|line| line.len() <= 100), "{text}");

        rows[1].standing = Standing::Failed;
        let mut text = Text::plain();
        add_rows(&rows, &mut text);
        assert!(!text.to_string().contains("a better grade"));
    }
}
