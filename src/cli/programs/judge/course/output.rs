//! Puts the results in an order in which the last screen is the one to read.
//!
//! That screen has each distinct bug, the number of files that pass, and one report to open. A single bug is
//! explained there in full. Several would not fit, so they are explained above the table, and summarised below it.
//!
//! A *bug* is a group of runs with the same likely cause, and its *example* is the run that is explained. A run is
//! *undecided* if it has no verdict, for example because a busy machine may have caused its failure. Such runs belong
//! to no bug, and are printed first.

use raftarium_judge::short;

use super::bugs::{self, Bug};
use super::causes;
use super::results::FileResults;
use super::table::{self, HANGING_INDENT};
use crate::programs::judge::options::Options;
use crate::programs::judge::summary::SCREEN_LINES;
use crate::terminal::{BAD, GOOD, Text};

/// The lines that the table of one file and the conclusion need.
const RESERVED_LINES: usize = 6;
/// The lines that remain for one explanation.
const EXPLANATION_LINES: usize = SCREEN_LINES - RESERVED_LINES;

pub(super) fn text(files: &[FileResults], options: &Options) -> Text {
    let mut text = Text::for_stdout();
    let bugs = bugs::distinct(files);
    for file in files {
        add_undecided(file, &mut text);
    }
    match &bugs[..] {
        [] => table::add(files, options.lock_step, &mut text),
        [only] => {
            table::add(files, options.lock_step, &mut text);
            causes::explain(only, EXPLANATION_LINES, &mut text);
        }
        several => {
            for bug in several {
                causes::explain(bug, EXPLANATION_LINES, &mut text);
            }
            table::add(files, options.lock_step, &mut text);
            for bug in several {
                causes::summarise(bug, &mut text);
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
    text.wrap(
        HANGING_INDENT,
        &format!("{name}, seed {seed} is undecided: {reason}"),
    );
    let mut failures = file.uncertain_failures.iter();
    if let Some(failure) = failures.find(|failing| failing.seed == *seed) {
        let last_line = text.height() + EXPLANATION_LINES;
        failure.print(last_line, text);
    }
}

/// Adds the number of files that pass, and the next thing to do.
fn add_conclusion(files: &[FileResults], bugs: &[Bug], options: &Options, text: &mut Text) {
    let all_pass = files.iter().all(FileResults::passed);
    let style = if all_pass { GOOD } else { BAD };
    text.line(&text.paint(style, &verdict_sentence(files)));

    // A run that passes with a warning has a bug too.
    let is_flawless = all_pass && bugs.is_empty();
    let can_try_more_seeds = options.lock_step && options.given_seeds().is_none();
    if is_flawless && can_try_more_seeds {
        text.line("Many bugs show only in some runs. To try more, add --seeds 20.");
    }
    if let Some(file) = report_to_open(files, bugs) {
        let name = short(&file.graded.name);
        let path = short(&file.report.path.to_string_lossy());
        text.line(&format!("Open the report of {name}: {path}"));
    }
}

fn verdict_sentence(files: &[FileResults]) -> String {
    let all = files.len();
    let passed = files.iter().filter(|file| file.passed()).count();
    let failed = files
        .iter()
        .filter(|file| !file.failures.is_empty())
        .count();
    let undecided = all - passed - failed;
    let verdict: String = match all {
        1 if passed == 1 => "The file passes.".into(),
        1 if failed == 1 => "The file does not pass.".into(),
        1 => "The file has no verdict.".into(),
        _ if undecided == 0 => format!("{passed} of {all} files pass."),
        _ => format!("{passed} of {all} files pass, and {undecided} got no verdict."),
    };
    match files.iter().map(|file| file.passed_storms).sum::<u64>() {
        0 => verdict,
        1 => format!("{verdict} A packet storm ended 1 passing run early."),
        runs => format!("{verdict} Packet storms ended {runs} passing runs early."),
    }
}

/// Returns the file whose report the user should open.
///
/// A file's only report shows its worst run, which need not be a bug's example. So this takes the first bug whose
/// example has a report, or else the first file with the worst result.
fn report_to_open<'a>(files: &'a [FileResults], bugs: &[Bug<'a>]) -> Option<&'a FileResults> {
    for bug in bugs {
        let reported_seed = bug.file.report.shown.map(|run| run.seed);
        if reported_seed == Some(bug.example.seed) {
            return Some(bug.file);
        }
    }
    let severity = |file: &FileResults| file.report.shown.map(|run| run.severity);
    let worst = files.iter().filter_map(severity).max()?;
    files.iter().find(|file| severity(file) == Some(worst))
}
