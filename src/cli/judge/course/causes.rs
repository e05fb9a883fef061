//! Groups the failures and warnings of all test files by their likely cause, so that each cause is explained once.
//!
//! Such a group is called a *bug*. A replica that never counts its votes fails all 17 files, but has one bug:
//!
//! ```text
//! simple-1, seed 1 fails: No leader was elected (also in 16 files)
//! ```
//!
//! A file is run once for each seed. A `Failing` is one run that failed or passed with a warning. Its `Failure` has
//! the possible *causes*, and the *clues*, which are the evidence for them.

use raftarium::judge::failure::{Cause, Clue, Failure};
use raftarium::judge::short;

use super::results::FileResults;
use super::table::{HANGING_INDENT, name_files};
use crate::cli::judge::failing::Failing;
use crate::cli::terminal::{BAD, Text, UNSURE};

/// The runs that seem to have the same bug.
pub(super) struct Bug<'a> {
    /// The first of these runs. It is a failure, unless all of them passed with a warning.
    pub(super) example: &'a Failing,
    /// The test file of the example.
    pub(super) file: &'a FileResults,
    /// The file's name for each run that failed.
    failed: Vec<&'a str>,
    /// The file's name for each run that passed with a warning.
    warned: Vec<&'a str>,
}

/// Returns the distinct bugs, in the order in which to fix them.
pub(super) fn distinct(files: &[FileResults]) -> Vec<Bug<'_>> {
    let mut bugs = Vec::new();
    for file in files {
        for failure in &file.failures {
            find_or_add(&mut bugs, file, failure)
                .failed
                .push(&file.graded.name);
        }
    }
    let mut bugs = most_urgent_first(bugs);
    // Warnings are added after sorting, so that a bug that fails no run comes last.
    for file in files {
        for warning in &file.warnings {
            find_or_add(&mut bugs, file, warning)
                .warned
                .push(&file.graded.name);
        }
    }
    bugs
}

impl Bug<'_> {
    /// Adds the bug with its evidence, its advice and the command that repeats its run, in about this many lines.
    pub(super) fn explain(&self, lines: usize, text: &mut Text) {
        let last_line = text.height() + lines;
        self.add_heading(text);
        self.example.print(last_line, text);
    }

    /// Adds the bug with only its most telling sentence.
    pub(super) fn summarise(&self, text: &mut Text) {
        self.add_heading(text);
        let sentence = most_telling_sentence(&self.example.failure);
        text.wrap(HANGING_INDENT, &format!("  {sentence}"));
    }

    /// Adds a line such as “crash-1, 2 of 5 runs: seed 3 fails: Nothing was stored (also in crash-2)”.
    fn add_heading(&self, text: &mut Text) {
        let name = self.file.graded.name.as_str();
        let (style, verdict, files_of_runs) = if self.failed.is_empty() {
            (UNSURE, "passes with a warning", &self.warned)
        } else {
            (BAD, "fails", &self.failed)
        };
        let share = self.share_of_runs(files_of_runs);
        let subject = format!(
            "{}, {share}seed {} {verdict}",
            short(name),
            self.example.seed
        );
        let also = match &self.other_files()[..] {
            [] => String::new(),
            others => format!(" (also in {})", name_files(others)),
        };
        let title = &self.example.failure.title;
        text.wrap(
            HANGING_INDENT,
            &format!("{}: {title}{also}", text.paint(style, &subject)),
        );
    }

    /// Returns words such as “2 of 5 runs: ” for the example's file, unless that had only one run.
    fn share_of_runs(&self, files_of_runs: &[&str]) -> String {
        let own_name = self.file.graded.name.as_str();
        let count = files_of_runs
            .iter()
            .filter(|&&name| name == own_name)
            .count();
        match self.file.finished_runs {
            1 => String::new(),
            runs => format!("{count} of {runs} runs: "),
        }
    }

    /// Returns the name of each file with this bug, except for the example's.
    fn other_files(&self) -> Vec<&str> {
        let mut names = Vec::new();
        for &name in self.failed.iter().chain(&self.warned) {
            if name != self.file.graded.name && !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }
}

/// Puts uncounted votes first, since nothing works without a leader. The rest keep the order of the files.
fn most_urgent_first(bugs: Vec<Bug<'_>>) -> Vec<Bug<'_>> {
    let (mut urgent, others): (Vec<_>, Vec<_>) = bugs
        .into_iter()
        .partition(|bug| bug.example.failure.may_be(Cause::VotesNotCounted));
    urgent.extend(others);
    urgent
}

/// Returns the sentence of the best clue, or else the failure's own description.
fn most_telling_sentence(failure: &Failure) -> String {
    let best_clue = match &failure.clues[..] {
        // The first clue of an outage only says whether a replica led, so take the second.
        [Clue::NoLeader(_) | Clue::NoWrite(_), _, ..] => 1,
        // Otherwise take the first clue that quotes a message, or else the very first.
        clues => clues.iter().position(Failing::is_quoted).unwrap_or(0),
    };
    let sentences_of_clues = failure.hints();
    sentences_of_clues
        .get(best_clue)
        .unwrap_or(&failure.what)
        .clone()
}

/// Returns the bug of a run. If the bug is new, the run becomes its example.
fn find_or_add<'a, 'list>(
    bugs: &'list mut Vec<Bug<'a>>,
    file: &'a FileResults,
    run: &'a Failing,
) -> &'list mut Bug<'a> {
    if let Some(known) = bugs.iter().position(|bug| bug.example.is_same_bug(run)) {
        return &mut bugs[known];
    }
    bugs.push(Bug {
        example: run,
        file,
        failed: Vec::new(),
        warned: Vec::new(),
    });
    bugs.last_mut().expect("one was just added")
}
