//! Prints the results of the test files: each cause of failure once, then the table of grades, then the remarks that
//! several files share.

use std::io::Write;
use std::path::Path;

use raftarium::course::{Row, formats};
use raftarium::judge::failure::{Mismatch, Symptom};
use raftarium::judge::short;
use serde_json::{Value, json};

use super::Judged;
use crate::cli::judge::failing::Failing;
use crate::cli::judge::options::Options;
use crate::cli::judge::summary::SCREEN_LINES;
use crate::cli::terminal::{BAD, Text};
use crate::cli::{CliError, write_json};

/// The lines that are kept free for the table of one file.
const TABLE_LINES: usize = 8;
/// In a wider table, the bounds of the next grades go below their rows.
const TABLE_COLUMNS_MAX: usize = 100;
/// A shared remark names at most this many files, and otherwise counts them.
const NAMES_MAX: usize = 3;

const VIRTUAL_TIME: &str = "In virtual time, latency gets no grade. The numbers of messages, failures and \
    duplicates depend on the modelled delays, most of all if a replica answers `fail` during an election. \
    For the grades, run without --lock-step.";

pub(super) fn print(
    files: &[Judged],
    options: &Options,
    out: &mut impl Write,
) -> Result<(), CliError> {
    if options.json {
        return files
            .iter()
            .try_for_each(|file| print_json(file, options, out));
    }
    let (mut text, mut explained) = (Text::for_stdout(), Vec::new());
    for file in files {
        add_failures(file, &mut explained, &mut text);
    }
    add_table(files.iter().map(Judged::row).collect(), &mut text);
    if options.lock_step && files.iter().any(|file| !file.line.outcomes.is_empty()) {
        text.wrap(2, VIRTUAL_TIME);
    }
    Ok(text.print(out)?)
}

fn print_json(file: &Judged, options: &Options, out: &mut impl Write) -> Result<(), CliError> {
    let row = file.row();
    let result = json!({
        "file": row.file,
        "malformed": file.line.file.as_ref().err(),
        "lock_step": options.lock_step,
        "passed": file.passed(),
        "runs": file.runs,
        "undecided_because": file.undecided,
        "undecided_failures": file.doubted,
        "medians": file.line.medians(),
        "outcomes": file.line.outcomes,
        "unlucky": row.unlucky,
        "remarks": row.remarks,
        "failures": file.failures.iter().map(failure_json).collect::<Vec<_>>(),
        "twice": file.twice,
        "report": file.report.as_deref().map(Path::to_string_lossy),
    });
    write_json(&result, out)
}

/// Returns a failure as JSON. Scripts recognise an old answer by the general id `OldValue`, so that id follows the
/// specific causes.
fn failure_json(failing: &Failing) -> Value {
    let mut failure = json!(failing);
    if let Some(Symptom::WrongGet { mismatch, .. }) = failing.failure.symptom.as_deref()
        && *mismatch == Mismatch::Old
    {
        let causes = failing.failure.named_causes().iter();
        let ids = causes.filter_map(|cause| cause.id());
        failure["causes"] = ids.chain(["OldValue"]).collect();
    }
    failure
}

/// Adds a file's failures, grouped by cause. A cause that an earlier file has `explained` gets only its command.
fn add_failures<'a>(
    file: &'a Judged,
    explained: &mut Vec<(&'a str, &'a Failing)>,
    text: &mut Text,
) {
    let name = short(&file.line.name);
    let mut groups: Vec<Vec<&Failing>> = Vec::new();
    for failing in &file.failures {
        match groups
            .iter_mut()
            .find(|group| group[0].is_same_bug(failing))
        {
            Some(group) => group.push(failing),
            None => groups.push(vec![failing]),
        }
    }
    for group in groups {
        let first = group[0];
        let subject = match file.runs {
            1 => format!("{name}, "),
            runs => format!("{name}, {} of {runs} runs: ", group.len()),
        };
        if let Some((other, _)) = explained.iter().find(|(_, other)| other.is_same_bug(first)) {
            let fails = text.paint(BAD, &format!("{subject}seed {} fails", first.seed));
            text.wrap(
                2,
                &format!("{fails} like {}: {}", short(other), first.failure.title),
            );
            first.print_command(text);
        } else {
            explained.push((&file.line.name, first));
            text.wrap(2, &first.heading(&subject, &[].into(), text));
            first.print(text.height() + SCREEN_LINES - TABLE_LINES, text);
        }
    }
    if let Some((seed, why)) = file.undecided.first_key_value() {
        text.wrap(2, &format!("{name}, seed {seed} is undecided: {why}"));
        if let Some(doubted) = file.doubted.iter().find(|failing| failing.seed == *seed) {
            doubted.print(text.height() + SCREEN_LINES - TABLE_LINES, text);
        }
    }
    if let Some(path) = &file.report {
        text.line(&format!(
            "the report of {name}: {}\n",
            short(&path.to_string_lossy())
        ));
    }
}

/// Adds the table. The remarks are wrapped, and the rows are not.
fn add_table(mut rows: Vec<Row>, text: &mut Text) {
    let shared = take_shared_remarks(&mut rows);
    let bare = |row: &Row| Row {
        remarks: Vec::new(),
        ..row.clone()
    };
    let table_of = |rows: &[Row]| formats::text(&rows.iter().map(bare).collect::<Vec<_>>());
    if table_of(&rows)
        .lines()
        .any(|line| line.len() > TABLE_COLUMNS_MAX)
    {
        rows.iter_mut().for_each(move_bounds_to_remarks);
    }
    let table = formats::text(&rows);
    let mut lines = table.lines();
    text.line(lines.next().unwrap_or_default());
    for row in &rows {
        text.line(lines.next().unwrap_or_default());
        for remark in lines.by_ref().take(row.remarks.len()) {
            text.wrap(remark.len() - remark.trim_start().len() + 2, remark);
        }
    }
    for remark in shared {
        text.wrap(2, &remark.replace(char::is_control, " "));
    }
}

/// Removes the remarks that several rows have, and returns each once, after the names of its files.
fn take_shared_remarks(rows: &mut [Row]) -> Vec<String> {
    let all: Vec<String> = rows.iter().flat_map(|row| row.remarks.clone()).collect();
    let mut shared = Vec::new();
    for remark in all {
        let having = rows.iter().filter(|row| row.remarks.contains(&remark));
        let names: Vec<&str> = having.map(|row| &*row.file).collect();
        shared.push(match names.len() {
            0 | 1 => continue,
            2..=NAMES_MAX => format!("{}: {remark}", names.join(", ")),
            count => format!("{count} files: {remark}"),
        });
        for row in &mut *rows {
            row.remarks.retain(|other| *other != remark);
        }
    }
    shared
}

fn move_bounds_to_remarks(row: &mut Row) {
    let bounds = row.cells.iter_mut().filter_map(|cell| {
        let below = cell.next.take()?.below;
        if below == "1" {
            return Some(format!("0 {}", cell.figure));
        }
        Some(
            format!("{} < {below} {}", cell.figure, cell.unit)
                .trim_end()
                .to_owned(),
        )
    });
    let bounds: Vec<String> = bounds.collect();
    if !bounds.is_empty() {
        row.remarks
            .insert(0, format!("a better grade needs {}", bounds.join(", ")));
    }
}

#[cfg(test)]
mod tests {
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
        (tally.total_msgs, tally.failed, tally.duplicates) = (9_000, 900, 900);
        tally.median_latency_us = Some(900_000);
        let mut rows = vec![line.row(); 2];
        rows[0].remarks = vec!["word ".repeat(60), "busy".into()];
        rows[1].remarks = vec!["busy".into()];
        let mut text = Text::plain();
        add_table(rows, &mut text);
        let text = text.to_string();
        let counts = ["word", "busy", "needs messages <"].map(|part| text.matches(part).count());
        assert_eq!(counts, [60, 1, 2], "{text}");
        assert!(text.lines().all(|line| line.len() <= 100), "{text}");
    }
}
