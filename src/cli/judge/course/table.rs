//! Lays out the table of grades, with each remark once.
//!
//! ```text
//! file      passed  messages             failures       duplicates     median latency
//! simple-1  yes     1530 partial credit  0 full credit  0 full credit  0.412 ms
//!     a better grade needs messages < 1200
//! crash-1   NO
//! ```

use raftarium::course::{Cell, Row, Tier, formats};
use raftarium::judge::short;

use super::results::FileResults;
use crate::cli::judge::summary::Twice;
use crate::cli::terminal::Text;

/// At most this many files are named together. More are only counted.
const NAMES_MAX: usize = 3;

const VIRTUAL_TIME: &str = "In virtual time, latency gets no grade. The numbers of messages, failures and \
    duplicates depend on the modelled delays, most of all if a replica answers `fail` during an election. \
    For the grades, run without --lock-step.";

/// Adds the table. The remarks are wrapped, and the rows are not.
pub(super) fn add(files: &[FileResults], is_virtual: bool, text: &mut Text) {
    let rows: Vec<Row> = files.iter().map(shown_row).collect();
    add_rows(&rows, text);
    if is_virtual && rows.iter().any(|row| !row.cells.is_empty()) {
        text.wrap(2, VIRTUAL_TIME);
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

/// Returns a file's row. The course does not grade a failed file, and its runs' remarks would only be consequences.
fn shown_row(file: &FileResults) -> Row {
    let mut row = file.row();
    if !file.failures.is_empty()
        && let Ok(test) = &file.graded.file
    {
        row.cells.clear();
        row.unlucky = 0;
        row.remarks.clone_from(&test.remarks);
        row.remarks.extend(file.twice.as_ref().map(Twice::sentence));
    }
    row
}

/// Adds each row with its own remarks, and then the remarks that several rows share.
fn add_rows(rows: &[Row], text: &mut Text) {
    let files_with = |remark: &String| -> Vec<&str> {
        let having = rows.iter().filter(|row| row.remarks.contains(remark));
        having.map(|row| row.file.as_str()).collect()
    };
    let lines = formats::lines(rows, with_credit);
    let mut shared = Vec::new();
    text.line(&lines[0]);
    for (row, line) in rows.iter().zip(&lines[1..]) {
        text.line(line);
        let bounds: Vec<String> = row.cells.iter().filter_map(next_bound).collect();
        if !bounds.is_empty() {
            text.wrap(
                6,
                &format!("    a better grade needs {}", bounds.join(", ")),
            );
        }
        for remark in &row.remarks {
            if files_with(remark).len() == 1 {
                text.wrap(6, &format!("    {}", printable(remark)));
            } else if !shared.contains(&remark) {
                shared.push(remark);
            }
        }
    }
    for remark in shared {
        text.wrap(
            2,
            &format!("{}: {}", name_files(&files_with(remark)), printable(remark)),
        );
    }
}

/// Returns a figure with its grade, in the words of the course's simulator.
fn with_credit(cell: &Cell) -> String {
    let credit = match cell.tier {
        None => "",
        Some(Tier::Bonus) => " bonus",
        Some(Tier::Full) => " full credit",
        Some(Tier::Partial) => " partial credit",
        Some(Tier::None) => " no credit",
    };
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

    use raftarium::course::{Choice, Table, Tally};

    use super::*;
    use crate::cli::course::add;

    #[test]
    fn the_table_is_narrow_and_has_each_remark_once() {
        let mut files = Table::new(&[Choice::default()], None).unwrap();
        let path = Path::new("src/course/shipped/010-simple-reads.json");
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
    }
}
