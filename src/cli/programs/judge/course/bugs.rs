//! Groups the failures and warnings of all test files by their likely cause, so that each cause is explained once.
//!
//! Such a group is a [`Bug`]. A replica that never counts its votes fails all 17 files, but has only one bug.
//!
//! A file is run once for each seed. A `Failing` describes one run that failed, or that passed with a warning.

use raftarium_judge::failure::Cause;

use super::results::FileResults;
use crate::programs::judge::failing::Failing;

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
            let position = find_or_add(&mut bugs, file, failure);
            bugs[position].failed.push(&file.graded.name);
        }
    }
    let mut bugs = most_urgent_first(bugs);
    // Warnings are added after sorting, so that a bug that fails no run comes last.
    for file in files {
        for warning in &file.warnings {
            let position = find_or_add(&mut bugs, file, warning);
            bugs[position].warned.push(&file.graded.name);
        }
    }
    bugs
}

/// Returns the position of a run's bug. If the bug is new, the run becomes its example.
fn find_or_add<'a>(bugs: &mut Vec<Bug<'a>>, file: &'a FileResults, run: &'a Failing) -> usize {
    if let Some(known) = bugs.iter().position(|bug| bug.example.is_same_bug(run)) {
        return known;
    }
    bugs.push(Bug {
        example: run,
        file,
        failed: Vec::new(),
        warned: Vec::new(),
    });
    bugs.len() - 1
}

/// Puts uncounted votes first, since nothing works without a leader. The rest keep the order of the files.
fn most_urgent_first(bugs: Vec<Bug<'_>>) -> Vec<Bug<'_>> {
    let (mut urgent, others): (Vec<_>, Vec<_>) = bugs
        .into_iter()
        .partition(|bug| bug.example.failure.may_be(Cause::VotesNotCounted));
    urgent.extend(others);
    urgent
}

impl Bug<'_> {
    /// True if all runs with this bug have passed nevertheless.
    pub(super) fn is_only_warning(&self) -> bool {
        self.failed.is_empty()
    }

    /// Counts the runs of the example's file that have this bug, and the same verdict as the example.
    pub(super) fn runs_like_example(&self) -> usize {
        let own_name = self.file.graded.name.as_str();
        let names = self.names_like_example().iter();
        names.filter(|&&name| name == own_name).count()
    }

    /// Returns the name of each other file in which this bug has the same verdict as in the example.
    pub(super) fn files_like_example(&self) -> Vec<&str> {
        distinct_except(self.names_like_example(), &[&self.file.graded.name])
    }

    /// Returns the name of each file in which this bug causes only warnings, although it fails the example.
    pub(super) fn files_only_warned(&self) -> Vec<&str> {
        distinct_except(&self.warned, self.names_like_example())
    }

    /// Returns the file's name for each run with the same verdict as the example.
    fn names_like_example(&self) -> &[&str] {
        if self.is_only_warning() {
            &self.warned
        } else {
            &self.failed
        }
    }
}

/// Returns each name once, except for the excluded ones.
fn distinct_except<'a>(names: &[&'a str], excluded: &[&str]) -> Vec<&'a str> {
    let mut distinct = Vec::new();
    for name in names {
        if !excluded.contains(name) && !distinct.contains(name) {
            distinct.push(*name);
        }
    }
    distinct
}
