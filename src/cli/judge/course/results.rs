//! Collects the verdicts of one test file's runs, and writes the report of its worst run.
//!
//! A file is run once for each seed. If seed 1 passes, seed 2 is undecided, and seeds 3 and 4 fail, the file's row
//! says “1 of 4”, and its report shows seed 3. A failure is *doubted*, and its run undecided, if a busy machine may
//! have caused it.
//!
//! With `--twice`, each seed is run again straight after its first run. The repetition is only compared with that
//! run, and is not counted.

use std::collections::BTreeMap;
use std::path::PathBuf;

use raftarium::course::{FileRuns, Row, Standing};
use raftarium::judge::Run;
use raftarium::judge::compare::first_difference;
use raftarium::judge::failure::Doubt;

use super::runs::Finished;
use crate::cli::CliError;
use crate::cli::judge::failing::Failing;
use crate::cli::judge::options::Options;
use crate::cli::judge::program::quoted;
use crate::cli::judge::report;
use crate::cli::judge::summary::Twice;

/// Once a file has this many notes, the notes of its later runs are dropped.
const NOTES_MAX: usize = 3;

const UNREPEATABLE: &str = "the seed did not repeat, so the replica depends on something outside virtual time. Judge it without --lock-step";

/// A test file and the results of its runs so far.
pub(super) struct FileResults {
    /// The file, with the outcomes of the runs that were not cut short by a failure.
    pub(super) graded: FileRuns,
    pub(super) path: PathBuf,
    /// The number of seeds that have been run.
    pub(super) finished_runs: u64,
    pub(super) failures: Vec<Failing>,
    /// The serious problems of runs that passed.
    pub(super) warnings: Vec<Failing>,
    /// The reason why each undecided seed is undecided.
    pub(super) undecided: BTreeMap<u64, String>,
    /// The failures of undecided runs.
    pub(super) doubted: Vec<Failing>,
    /// With `--twice`, the comparison for the last seed whose two runs differed, or else for the first seed.
    pub(super) twice: Option<Twice>,
    /// The path of the file's report, if it gets one.
    pub(super) report_path: PathBuf,
    /// The run that the report shows, once a report has been written.
    pub(super) reported: Option<ReportedRun>,
    notes: Vec<SeedNote>,
    /// With `--twice`, a seed's first run, which is kept for `record_repetition`.
    first_run: Option<Run>,
}

/// The run that a report shows.
#[derive(Clone, Copy)]
pub(super) struct ReportedRun {
    pub(super) seed: u64,
    pub(super) severity: Severity,
}

/// The result of a run, from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Severity {
    Passed,
    Warning,
    Undecided,
    Failed,
}

/// A remark of the judge on a run, with the first seed that had it. The table prints it as `seed 3: …`.
struct SeedNote {
    seed: u64,
    text: String,
}

impl FileResults {
    pub(super) fn new(graded: FileRuns, path: PathBuf, report_path: PathBuf) -> Self {
        Self {
            graded,
            path,
            finished_runs: 0,
            failures: Vec::new(),
            warnings: Vec::new(),
            undecided: BTreeMap::new(),
            doubted: Vec::new(),
            twice: None,
            report_path,
            reported: None,
            notes: Vec::new(),
            first_run: None,
        }
    }

    /// True if the file could be parsed, and every planned run has passed. A run with a warning counts as passed.
    pub(super) fn passed(&self) -> bool {
        self.graded.file.is_ok()
            && self.failures.is_empty()
            && self.undecided.is_empty()
            && self.finished_runs == self.planned_runs()
    }

    /// Records the first run of a seed, and writes its report if it is the worst so far.
    pub(super) fn record(&mut self, finished: Finished, options: &Options) -> Result<(), CliError> {
        let Finished { verdict, doubt } = finished;
        let mut run = verdict.run;
        let seed = run.seed.unwrap_or_default();
        run.source = format!("{}, {}", quoted(&options.program), self.graded.name);
        run.again = Some(self.command_to_repeat(seed, options));

        // The table gets only the run's own notes. Those that are added below are for the report.
        self.keep_notes(seed, &run.notes);
        // A doubted run gets no grades. Its failure is saved first, because `make_undecided` removes it from the run.
        match doubt {
            Some(doubt) => {
                self.doubted.extend(Failing::of(&run));
                make_undecided(&mut run, doubt);
            }
            None => self.graded.outcomes.extend(verdict.outcome),
        }
        self.count(seed, &run);

        if options.twice {
            self.first_run = Some(run.clone());
        }
        // The report says which messages it leaves out.
        run.notes.extend(verdict.omission);
        self.report_if_worst(seed, &run, options)
    }

    /// Compares the second run of a seed with its first.
    pub(super) fn record_repetition(&mut self, second: &Run) {
        let Some(first) = self.first_run.take() else {
            return;
        };
        let first_difference = first_difference(&first, second);
        let differs = first_difference.is_some();
        // A pass that does not repeat can't be trusted. A failure still counts.
        if differs && self.failures.is_empty() {
            let seed = second.seed.unwrap_or_default();
            self.undecided
                .entry(seed)
                .or_insert_with(|| UNREPEATABLE.into());
        }
        // A later seed that repeats must not hide an earlier one that did not.
        if differs || self.twice.is_none() {
            self.twice = Some(Twice { first_difference });
        }
    }

    /// Returns the table row as `raftarium course` prints it, except that the pass count also includes runs
    /// that failed before they could be graded.
    pub(super) fn row(&self) -> Row {
        let mut row = self.graded.row();
        for SeedNote { seed, text } in &self.notes {
            row.remarks.push(format!("seed {seed}: {text}"));
        }
        row.remarks.extend(self.twice.as_ref().map(Twice::sentence));
        if !self.failures.is_empty() {
            row.standing = Standing::Failed;
            row.passed = self.pass_count();
        } else if !self.undecided.is_empty() {
            row.passed = "undecided".into();
        }
        row
    }

    /// Returns the column “passed” of a file that has failed, such as “1 of 4”.
    fn pass_count(&self) -> String {
        if self.planned_runs() == 1 {
            return "NO".into();
        }
        let not_passed = self.failures.len() + self.undecided.len();
        let passed = self.finished_runs - not_passed as u64;
        format!("{passed} of {}", self.finished_runs)
    }

    fn planned_runs(&self) -> u64 {
        self.graded.runs
    }

    /// Counts a run, and adds it to the list for its result.
    fn count(&mut self, seed: u64, run: &Run) {
        self.finished_runs += 1;
        match Severity::of(run) {
            Severity::Passed => {}
            Severity::Warning => self.warnings.extend(Failing::of_warning(run)),
            Severity::Undecided => {
                let reason = run.why_undecided.clone().unwrap_or_default();
                self.undecided.insert(seed, reason);
            }
            Severity::Failed => self.failures.extend(Failing::of(run)),
        }
    }

    /// Returns the command that repeats a run.
    fn command_to_repeat(&self, seed: u64, options: &Options) -> String {
        let clock = if options.lock_step {
            " --lock-step"
        } else {
            ""
        };
        let file = quoted(&[self.path.clone().into()]);
        let program = quoted(&options.program);
        format!("raftarium judge --protocol course{clock} --seed {seed} {file} -- {program}")
    }

    /// Keeps the notes that no earlier seed had.
    fn keep_notes(&mut self, seed: u64, notes: &[String]) {
        if self.notes.len() >= NOTES_MAX {
            return;
        }
        for text in notes {
            if self.notes.iter().all(|known| known.text != *text) {
                self.notes.push(SeedNote {
                    seed,
                    text: text.clone(),
                });
            }
        }
    }

    /// Writes the report of a run that is worse than all before it. A clean pass gets one only with `--report`.
    fn report_if_worst(&mut self, seed: u64, run: &Run, options: &Options) -> Result<(), CliError> {
        let severity = Severity::of(run);
        let is_requested = options.report.is_some();
        let is_wanted = match self.reported {
            Some(earlier) => severity > earlier.severity,
            None => severity > Severity::Passed || is_requested,
        };
        if !is_wanted {
            return Ok(());
        }
        match report::write(run, &self.report_path, options.force) {
            Ok(()) => self.reported = Some(ReportedRun { seed, severity }),
            // A read-only folder must not turn a pass into an error.
            Err(_) if severity == Severity::Warning && !is_requested => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }
}

impl Severity {
    fn of(run: &Run) -> Self {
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

/// Makes a failed run undecided. Its diagnosis becomes the notes that the report shows next to the verdict.
fn make_undecided(run: &mut Run, doubt: Doubt) {
    if let Some(failure) = &run.failure {
        let diagnosis: Vec<String> = failure.hints().into_iter().chain(failure.check()).collect();
        // The report shows this many notes, from the first, next to the verdict.
        run.caveat_count = Some(diagnosis.len());
        let own_notes = std::mem::replace(&mut run.notes, diagnosis);
        run.notes.extend(own_notes);
    }
    run.leave_undecided(doubt);
}
