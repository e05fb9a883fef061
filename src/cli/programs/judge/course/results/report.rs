//! Keeps one HTML report for a test file, which shows its worst run so far.
//!
//! | seed | result | the report |
//! |---|---|---|
//! | 1 | passes | is written only if the user has asked for it with `--out` |
//! | 2 | is undecided | is written |
//! | 3 | fails | is replaced, because a failure is worse |
//! | 4 | fails | still shows seed 3 |

use std::path::PathBuf;

use raftarium_judge::Run;

use crate::CliError;
use crate::programs::judge::options::Options;
use crate::programs::judge::report;

/// The report of one test file.
pub(crate) struct Report {
    pub(crate) path: PathBuf,
    /// The run that the report shows, or `None` until a report is written.
    pub(crate) shown: Option<ReportedRun>,
}

/// The run that a report shows.
#[derive(Clone, Copy)]
pub(crate) struct ReportedRun {
    pub(crate) seed: u64,
    pub(crate) severity: Severity,
}

/// The result of a run, from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Severity {
    Passed,
    Warning,
    Undecided,
    Failed,
}

impl Severity {
    pub(super) fn of(run: &Run) -> Self {
        if run.failure.is_some() {
            Self::Failed
        } else if run.undecided {
            Self::Undecided
        } else if run.warning.is_some() {
            Self::Warning
        } else {
            Self::Passed
        }
    }
}

impl Report {
    pub(super) fn new(path: PathBuf) -> Self {
        Self { path, shown: None }
    }

    /// Writes the report of a run that is worse than all before it. A clean pass gets one only with `--out`.
    pub(super) fn write_if_worst(
        &mut self,
        seed: u64,
        run: &Run,
        options: &Options,
    ) -> Result<(), CliError> {
        let severity = Severity::of(run);
        let is_requested = options.report.is_some();
        let is_wanted = match self.shown {
            Some(earlier) => severity > earlier.severity,
            None => severity > Severity::Passed || is_requested,
        };
        if !is_wanted {
            return Ok(());
        }
        match report::write(run, &self.path, options.force) {
            Ok(()) => self.shown = Some(ReportedRun { seed, severity }),
            // A read-only folder must not turn a pass into an error.
            Err(_) if severity == Severity::Warning && !is_requested => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }
}

/// Keeps the explanation of a failure visible in the report, for a run that is about to become undecided.
pub(super) fn copy_diagnosis_to_notes(run: &mut Run) {
    let Some(failure) = &run.failure else {
        return;
    };
    let mut notes = failure.hints();
    notes.extend(failure.check());
    // The report shows this many notes, from the first, next to the verdict.
    run.caveat_count = Some(notes.len());
    notes.append(&mut run.notes);
    run.notes = notes;
}
