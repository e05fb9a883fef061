//! Puts the results in an order in which the last screen is the one to read.
//!
//! That screen has each distinct bug, the number of files that pass, and one report to open. A single bug is
//! explained there in full. Several would not fit, so they are explained above the table, and summarised below it.

use raftarium::judge::short;

use super::causes::{self, Bug};
use super::results::FileResults;
use super::table;
use crate::cli::judge::options::Options;
use crate::cli::judge::summary::SCREEN_LINES;
use crate::cli::terminal::{BAD, GOOD, Text};

/// The lines for one explanation. The rest of a screen is for the table of one file, and for the conclusion.
const EXPLANATION_LINES: usize = SCREEN_LINES - 6;

pub(super) fn text(files: &[FileResults], options: &Options) -> Text {
    let mut text = Text::for_stdout();
    let bugs = causes::distinct(files);
    for file in files {
        add_undecided(file, &mut text);
    }
    match &bugs[..] {
        [] => table::add(files, options.lock_step, &mut text),
        [only] => {
            table::add(files, options.lock_step, &mut text);
            only.explain(EXPLANATION_LINES, &mut text);
        }
        several => {
            for bug in several {
                bug.explain(EXPLANATION_LINES, &mut text);
            }
            table::add(files, options.lock_step, &mut text);
            for bug in several {
                bug.summarise(&mut text);
            }
            text.line("The evidence and the advice for each are above the table.");
            text.line("");
        }
    }
    add_conclusion(files, &bugs, options, &mut text);
    text
}

/// Adds the reason why a file's first undecided run is undecided, and the failure that is in doubt.
fn add_undecided(file: &FileResults, text: &mut Text) {
    let Some((seed, reason)) = file.undecided.first_key_value() else {
        return;
    };
    let name = short(&file.graded.name);
    text.wrap(2, &format!("{name}, seed {seed} is undecided: {reason}"));
    if let Some(doubted) = file.doubted.iter().find(|failing| failing.seed == *seed) {
        doubted.print(text.height() + EXPLANATION_LINES, text);
    }
}

/// Adds the number of files that pass, and the next thing to do.
fn add_conclusion(files: &[FileResults], bugs: &[Bug], options: &Options, text: &mut Text) {
    let passes = files.iter().filter(|file| file.passed()).count();
    let undecided = files.iter().filter(|file| file.failures.is_empty()).count() - passes;
    let all_pass = passes == files.len();
    let count = match files.len() {
        1 if all_pass => "The file passes.".to_owned(),
        1 if undecided == 1 => "The file has no verdict.".to_owned(),
        1 => "The file does not pass.".to_owned(),
        all if undecided > 0 => {
            format!("{passes} of {all} files pass, and {undecided} got no verdict.")
        }
        all => format!("{passes} of {all} files pass."),
    };
    text.line(&text.paint(if all_pass { GOOD } else { BAD }, &count));
    if all_pass && bugs.is_empty() && options.lock_step && options.given_seeds().is_none() {
        text.line("Many bugs show only in some runs. To try more, add --seeds 20.");
    }
    if let Some(file) = report_to_open(files, bugs) {
        let name = short(&file.graded.name);
        let path = short(&file.report_path.to_string_lossy());
        text.line(&format!("Open the report of {name}: {path}"));
    }
}

/// Returns the file whose report the user should open.
///
/// A file's only report shows its worst run, which need not be a bug's example. So this takes the first bug whose
/// example has a report, or else the first file with the worst result.
fn report_to_open<'a>(files: &'a [FileResults], bugs: &[Bug<'a>]) -> Option<&'a FileResults> {
    for bug in bugs {
        if bug
            .file
            .reported
            .is_some_and(|run| run.seed == bug.example.seed)
        {
            return Some(bug.file);
        }
    }
    let severity = |file: &FileResults| file.reported.map(|run| run.severity);
    let worst = files.iter().filter_map(severity).max()?;
    files.iter().find(|file| severity(file) == Some(worst))
}
