//! Collects the verdicts of one test file, which is run once for each seed.
//!
//! | the run | is listed in |
//! |---|---|
//! | passes | no list |
//! | passes, but has a serious problem | `warnings` |
//! | fails | `failures` |
//! | gets no verdict | `undecided` |
//! | fails, but a busy machine may be to blame | `undecided` and `uncertain_failures` |

mod repetitions;
mod report;
mod row;

use std::collections::BTreeMap;
use std::path::PathBuf;

use raftarium_course::FileRuns;
use raftarium_judge::Run;
use raftarium_judge::failure::{Cause, Doubt};
use repetitions::Repetitions;
use report::{Report, Severity};
use row::SeedNotes;

use super::commands;
use super::ending::Finished;
use crate::CliError;
use crate::programs::judge::failing::Failing;
use crate::programs::judge::options::Options;
use crate::programs::judge::program::quoted;

const UNREPEATABLE: &str = "the seed did not repeat, so the replica depends on something outside virtual time. Judge it without --lock-step";
const GO_JSON: &str =
    "If the replica is in Go: its JSON omits fields whose names begin in lower case.";

/// A test file and the results of its runs so far.
pub(super) struct FileResults {
    pub(super) path: PathBuf,
    /// The file's name and contents, the number of planned runs, and the grades so far.
    pub(super) graded: FileRuns,
    /// The number of seeds that have been run.
    pub(super) finished_runs: u64,
    /// The number of runs that passed, although a packet storm ended them early.
    pub(super) passed_storms: u64,

    pub(super) warnings: Vec<Failing>,
    pub(super) failures: Vec<Failing>,
    /// The seeds without a verdict, each with the reason.
    pub(super) undecided: BTreeMap<u64, String>,
    pub(super) uncertain_failures: Vec<Failing>,

    /// The comparisons of `--twice`, which runs each seed a second time.
    pub(super) repetitions: Repetitions,
    /// The HTML report, which shows the worst run.
    pub(super) report: Report,
    /// The judge's notes on the runs, for the table of grades.
    notes: SeedNotes,
}

impl FileResults {
    pub(super) fn new(graded: FileRuns, path: PathBuf, report_path: PathBuf) -> Self {
        Self {
            path,
            graded,
            finished_runs: 0,
            passed_storms: 0,
            warnings: Vec::new(),
            failures: Vec::new(),
            undecided: BTreeMap::new(),
            uncertain_failures: Vec::new(),
            repetitions: Repetitions::default(),
            report: Report::new(report_path),
            notes: SeedNotes::default(),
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
        let verdict = finished.verdict;
        let mut run = verdict.run;
        let seed = run.seed.unwrap_or_default();
        // Say where the run comes from, and how the user can see it again.
        run.source = format!("{}, {}", quoted(&options.program), self.graded.name);
        run.again = Some(commands::to_repeat(&self.path, seed, options));
        note_go_json(&mut run, options);
        self.notes.add(seed, &run.notes);

        if let Some(busy_machine) = finished.doubt {
            self.excuse_failure(&mut run, busy_machine);
        } else if let Some(grades) = verdict.outcome {
            self.graded.outcomes.push(grades);
        }
        self.count(seed, &run);
        if verdict.is_storm && matches!(Severity::of(&run), Severity::Passed | Severity::Warning) {
            self.passed_storms += 1;
        }
        if options.twice {
            self.repetitions.remember_first(&run);
        }

        if let Some(note_on_omitted_messages) = verdict.omission {
            run.notes.push(note_on_omitted_messages);
        }
        self.report.write_if_worst(seed, &run, options)
    }

    /// Records the second run of a seed, which is only compared with the first, and is not counted.
    pub(super) fn record_repetition(&mut self, second: &Run) {
        let differs = self.repetitions.record_second(second);
        // A pass that does not repeat can't be trusted. A failure still counts.
        if differs && self.failures.is_empty() {
            let seed = second.seed.unwrap_or_default();
            self.undecided
                .entry(seed)
                .or_insert_with(|| UNREPEATABLE.into());
        }
    }

    /// Makes a failed run undecided. The user still sees the failure, in case it is real.
    fn excuse_failure(&mut self, run: &mut Run, busy_machine: Doubt) {
        self.uncertain_failures.extend(Failing::of(run));
        report::copy_diagnosis_to_notes(run);
        run.leave_undecided(busy_machine);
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

    fn planned_runs(&self) -> u64 {
        self.graded.runs
    }
}

/// Names Go's usual reason for missing values, unless the replica is in Python. Only Python runs in lock-step.
fn note_go_json(run: &mut Run, options: &Options) {
    if let Some(failure) = &run.failure
        && failure.may_be(Cause::ValuesNotSent)
        && !options.lock_step
        && !commands::seems_python(&options.program)
    {
        run.note(GO_JSON);
    }
}

#[cfg(test)]
mod tests {
    use clap::{Args, Command, FromArgMatches};
    use raftarium_judge::failure::Failure;

    use super::*;

    #[test]
    fn a_python_replica_gets_no_note_about_go() {
        for (line, notes) in [
            ("judge -- ./kvstore", 1),
            ("judge -- python3 kvstore", 0),
            ("judge --lock-step -- ./kvstore", 0),
        ] {
            let matches =
                Options::augment_args(Command::new("judge")).get_matches_from(line.split(' '));
            let mut run = Run {
                failure: Some(Failure {
                    causes: vec![Cause::ValuesNotSent],
                    ..Failure::default()
                }),
                ..Run::default()
            };
            note_go_json(&mut run, &Options::from_arg_matches(&matches).unwrap());
            assert_eq!(run.notes.len(), notes, "{line}");
        }
    }
}
