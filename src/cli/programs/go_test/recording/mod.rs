//! Explains a failed run by repeating it with a recorder. Nothing here changes a verdict.
//!
//! [`hooks`] adds the recorder to a second build, so that the search for failures does not pay for it. A recording
//! counts only if its run has the same fingerprint as the failed one. The judge then checks a Raft's RPCs, and
//! [`history`] checks the answers of a key-value service. [`text`] prints the result.

mod history;
mod hooks;
pub(super) mod text;

use std::path::Path;
use std::sync::atomic::Ordering;

use raftarium_judge::Run;
use raftarium_judge::mit::Lab;
use raftarium_judge::mit::recorded::{Ending, Recording};

use super::package::Builder;
use super::runner::Runner;
use super::selection::Selected;
use super::summary::{Diagnosis, EXAMPLES_MAX, Example, Row, Summary, Written};
use crate::output::Force;
use crate::programs::judge::report;
use crate::programs::virtual_time::{Event, Report, Stop};
use crate::{signals, work};

/// The start of the recorder's lines among the test's output.
const MARKER: &[u8] = b"\x1frecord ";
/// The longest line of the recorder. A history is one line.
const LINE_BYTES_MAX: usize = 256 << 20;
/// Recording takes processor time, so a recorded run may use this many times the usual limit.
const PROCESSOR_FACTOR: u64 = 3;

/// The reason why a run gets no explanation.
#[derive(Clone, Debug, thiserror::Error)]
enum RecordingError {
    #[error("this tester can't be recorded, because the lab's `{0}` was not found")]
    Lacks(String),
    #[error("this tester can't be recorded, because it does not compile with the recorder: {0}")]
    Build(String),
    #[error("the run can't be started again: {0}")]
    Start(String),
    #[error("the run did not repeat exactly when it was recorded")]
    Differs,
    #[error("the recording is damaged or too large")]
    Unreadable,
    #[error("the test does not run exactly one cluster on the lab's network")]
    NoCluster,
    #[error("the test ended without calling Make")]
    NoPeer,
    #[error(
        "Raftarium's checker found no contradicting operations; `--seed` keeps the lab's visualization"
    )]
    NoContradiction,
}

/// The part of a lab that is recorded.
enum Subject {
    Raft(Lab),
    History,
}

/// One run that is to be repeated.
struct Repeat<'a> {
    runner: &'a Runner<'a>,
    test: &'a Selected,
    example: &'a Example,
}

/// Adds a diagnosis to the failures that will be printed, and writes the report of the most telling one. If the user
/// names the report's `file`, one run of every test is recorded, even of those that passed.
pub(super) fn explain(
    summary: &mut Summary,
    mut builder: Builder,
    mut runner: Runner,
    tests: &[Selected],
    file: Option<&Path>,
    force: Force,
) {
    let network = hooks::network_of_raft(&builder.overlay.files, &runner.folder);
    summary.is_raft = network.is_some();
    let rows = tests.iter().zip(&mut summary.tests);
    let chosen = rows.filter_map(|(test, row)| Some((test, choose(row, network.is_some())?)));
    let chosen: Vec<_> = chosen
        .take(file.map_or(EXAMPLES_MAX, |_| usize::MAX))
        .collect();
    if chosen.is_empty() || signals::was_interrupted() {
        summary.lacks_diagnosis = !chosen.is_empty();
        return;
    }
    // `--fail-fast` has only stopped the search.
    runner.stop.store(false, Ordering::SeqCst);
    runner.machine.processor_seconds *= PROCESSOR_FACTOR;
    let progress = work::bar("{wide_bar} {pos}/{len} runs recorded", chosen.len() as u64);
    progress.tick();
    let subject = build(&mut builder, &runner.folder, network.as_deref());
    let mut best: Option<(&Selected, Run)> = None;
    for (test, example) in chosen {
        runner.machine.slowdown = example.slowdown;
        let repeat = Repeat {
            runner: &runner,
            test,
            example,
        };
        let result = match &subject {
            Ok(Subject::Raft(lab)) => repeat.raft(lab).map(|run| {
                let diagnosis = Diagnosis::of(&run);
                if best
                    .as_ref()
                    .is_none_or(|(_, best)| rank(&run) > rank(best))
                {
                    best = Some((test, run));
                }
                diagnosis
            }),
            Ok(Subject::History) => repeat.history(),
            Err(error) => Err(error.clone()),
        };
        if runner.is_stopped() {
            summary.lacks_diagnosis = true;
            break;
        }
        example.diagnosis = Some(result.unwrap_or_else(|error| Diagnosis::Unexplained {
            reason: error.to_string(),
        }));
        progress.inc(1);
    }
    if let Some((test, run)) = best {
        let file = file.unwrap_or(Path::new(report::USUAL_NAME));
        // A read-only folder must not hide the verdict.
        match report::write(&run, file, force) {
            Ok(()) => {
                summary.report = Some(Written {
                    file: file.display().to_string(),
                    test: test.name.clone(),
                });
            }
            Err(error) => eprintln!("raftarium: no report: {error}"),
        }
    }
}

/// Returns the run of a test that is worth recording.
fn choose(row: &mut Row, is_raft: bool) -> Option<&mut Example> {
    let failure = row
        .first_failure
        .as_mut()
        .filter(|example| !example.has_only_races);
    if is_raft {
        return failure.or(row.first_passed.as_mut());
    }
    // A slower machine leaves a run undecided, but excuses no wrong answer. These are the words of the lab's tester.
    let is_rejected = |example: &&mut Example| {
        example
            .explanation
            .iter()
            .any(|line| line.contains("not linearizable"))
    };
    failure
        .into_iter()
        .chain(
            row.first_undecided
                .as_mut()
                .filter(|example| example.slowdown > 1),
        )
        .find(is_rejected)
}

fn build(
    builder: &mut Builder,
    folder: &Path,
    network: Option<&str>,
) -> Result<Subject, RecordingError> {
    let files = &mut builder.overlay.files;
    let subject = match network {
        Some(import) => Subject::Raft(hooks::add_to_raft(files, folder, import)?),
        None => hooks::add_to_model(files).map(|()| Subject::History)?,
    };
    // The detector would report the recorder, which has no locks.
    builder.overlay.drop_race_detector();
    builder.rebuild().map_err(|errors| {
        RecordingError::Build(
            errors
                .lines()
                .find(|line| !line.starts_with('#'))
                .unwrap_or_default()
                .into(),
        )
    })?;
    Ok(subject)
}

/// Orders runs by how much their reports explain.
fn rank(run: &Run) -> Option<(bool, bool)> {
    let failure = run.failure.as_ref()?;
    Some((
        failure.steps.iter().any(|step| step.is_culprit),
        !failure.causes.is_empty(),
    ))
}

impl Diagnosis {
    fn of(run: &Run) -> Self {
        let notes = run.notes.clone();
        match run.failure.clone().map(Box::new) {
            // The test's own failure has only the tester's words.
            Some(failure) if failure.symptom.is_some() => Self::Broken { failure, notes },
            failure => Self::Unbroken { failure, notes },
        }
    }
}

impl Repeat<'_> {
    fn raft(&self, lab: &Lab) -> Result<Run, RecordingError> {
        let mut recording = Recording::default();
        let report = self.record(|line, has_failed| recording.add(line, has_failed))?;
        let message = self.example.explanation.join("\n");
        let ending = if message.is_empty() {
            Ending::Passed
        } else if report.has(Event::Panicked) {
            Ending::Panicked(message)
        } else if report.stop == Some(Stop::Deadlock) && !report.has(Event::Failed) {
            Ending::Deadlocked(message)
        } else if report.stop.is_some() && !report.has(Event::Failed) {
            Ending::Stopped(message)
        } else {
            Ending::Failed(message)
        };
        let reason = if recording.is_empty() {
            RecordingError::NoPeer
        } else {
            RecordingError::NoCluster
        };
        let run = recording
            .check(lab.clone(), &ending, report.elapsed_us)
            .ok_or(reason)?;
        Ok(Run {
            source: self.test.name.clone(),
            seed: Some(self.example.seed),
            again: Some(self.example.command.clone()),
            ..run
        })
    }

    fn history(&self) -> Result<Diagnosis, RecordingError> {
        // A test may check several histories, and fails at the last.
        let mut last = Vec::new();
        self.record(|line, has_failed| {
            if !has_failed {
                last = serde_json::from_str(line)?;
            }
            Ok(())
        })?;
        let operations = history::contradiction(&last).ok_or(RecordingError::NoContradiction)?;
        Ok(Diagnosis::Contradiction { operations })
    }

    /// Repeats the run, and gives each of the recorder's lines to `take`, with true if the test has already failed.
    fn record(
        &self,
        mut take: impl FnMut(&str, bool) -> serde_json::Result<()>,
    ) -> Result<Report, RecordingError> {
        let (mut line, mut is_readable) = (Vec::new(), true);
        let mut listen = |piece: &[u8], report: &Report| {
            // A long line arrives in pieces.
            if is_readable && (!line.is_empty() || piece.starts_with(MARKER)) {
                line.extend_from_slice(piece);
                is_readable = line.len() <= LINE_BYTES_MAX;
                if line.ends_with(b"\n") {
                    is_readable = take(
                        &String::from_utf8_lossy(&line[MARKER.len()..]),
                        report.has(Event::Failed),
                    )
                    .is_ok();
                    line.clear();
                }
            }
        };
        let run = self
            .runner
            .overhear(self.test, self.example.seed, &mut listen);
        let report = run
            .map_err(|error| RecordingError::Start(error.to_string()))?
            .report;
        if report.fingerprint != Some(self.example.fingerprint) {
            return Err(RecordingError::Differs);
        }
        is_readable
            .then_some(report)
            .ok_or(RecordingError::Unreadable)
    }
}
