//! Runs the named tests of a stage, and prints their checklist.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use raftarium_judge::stages::named::{Checklist, Status, Test};
use raftarium_judge::{Run, Settings};

use crate::CliError;
use crate::programs::judge::campaign::Judged;
use crate::programs::judge::options::Options;
use crate::programs::judge::progress::Progress;
use crate::programs::judge::runner::Runner;
use crate::programs::judge::shared_files::SharedFiles;
use crate::programs::judge::summary::Summary;
use crate::terminal::{BAD, GOOD, Text, UNSURE};

/// The results of a stage's named tests.
pub(super) struct Tested {
    pub(super) checklist: Checklist,
    /// The failures and doubts of the tests, and the run of the first failure, or else of the first test.
    pub(super) judged: Judged,
}

/// Runs the named tests that the options ask for.
pub(super) fn run(options: &Options, stop: &Arc<AtomicBool>) -> Result<Tested, CliError> {
    let mut runner = Runner::new(options, stop);
    let mut shared_files = SharedFiles::new();
    let mut tested = attempt(&runner, &mut shared_files)?;
    if let Some(left_out) = shared_files.separate() {
        runner.left_out = Some(left_out);
        tested = attempt(&runner, &mut shared_files)?;
    }
    if !runner.goes_on() {
        tested.judged.summary.interrupt();
    }
    Ok(tested)
}

fn attempt(runner: &Runner, shared_files: &mut SharedFiles) -> Result<Tested, CliError> {
    let (options, tests) = (runner.options, runner.options.tests());
    let stage = options.stage.map_or_default(|stage| options.name_of(stage));
    let progress = Progress::new(
        options,
        &format!("the named tests of {stage}"),
        tests.len() as u64,
    );
    let Settings {
        setup,
        wait_us,
        stretch,
        first_node,
        ..
    } = options.settings(1);
    let settings = |test: &&'static Test| Settings {
        setup,
        wait_us,
        stretch,
        first_node,
        ..test.settings()
    };
    let (mut checklist, mut summary, mut shown) =
        (Checklist::default(), Summary::of(0), None::<Run>);
    summary.clean = true;
    runner.each(tests.iter().map(settings), |settings, mut run| {
        if !shared_files.admits(runner, &settings, &mut run) {
            return true;
        }
        progress.inc(1);
        let place = checklist.rows.len();
        let goes_on = checklist.add(&run, &tests[place + 1..]);
        let has_failed = checklist.rows[place].status == Status::Failed;
        if has_failed || run.undecided {
            summary.add_test(&run);
        }
        if place == 0 || has_failed && summary.failures.len() == 1 {
            shown = Some(run);
        }
        !goes_on
    })?;
    Ok(Tested {
        checklist,
        judged: Judged { summary, shown },
    })
}

/// Prints the tests that have passed by their names alone, so that a pass stays short, and a row for each other test.
pub(super) fn print_briefly(checklist: &Checklist, text: &mut Text) {
    let (passed, rows): (Vec<_>, _) = checklist
        .rows
        .iter()
        .cloned()
        .partition(|row| row.status == Status::Passed);
    // The no-break space keeps a sign with its name.
    let names: Vec<String> = passed
        .iter()
        .map(|row| format!("  {}\u{a0}{}", text.paint(GOOD, "✓"), row.name))
        .collect();
    if !names.is_empty() {
        text.wrap(2, &names.concat());
    }
    print(&Checklist { rows }, text);
}

/// Prints a row for each test. Tests in a row that were not reached for one reason give it once.
pub(super) fn print(checklist: &Checklist, text: &mut Text) {
    for rows in checklist
        .rows
        .chunk_by(|one, other| one.reason.is_some() && one.reason == other.reason)
    {
        for row in rows {
            let (style, sign) = match row.status {
                Status::Passed => (GOOD, "✓"),
                Status::Failed => (BAD, "✗"),
                Status::NotReached => (UNSURE, "–"),
            };
            text.wrap(
                4,
                &format!("  {} {} ({})", text.paint(style, sign), row.claim, row.name),
            );
        }
        if let Some(reason) = &rows[0].reason {
            text.wrap(
                6,
                &format!("      {} {reason}", text.paint(UNSURE, "not reached:")),
            );
        }
    }
}

/// Returns the number of tests that were not reached, if they are more than half.
pub(super) fn mostly_missed(checklist: &Checklist) -> Option<usize> {
    Some(checklist.count(Status::NotReached)).filter(|missed| 2 * missed > checklist.rows.len())
}

/// Returns the result of the tests in a few words, if any were run.
pub(super) fn verdict(checklist: &Checklist) -> Option<String> {
    let [passed, failed, missed] =
        [Status::Passed, Status::Failed, Status::NotReached].map(|status| checklist.count(status));
    Some(match (checklist.rows.len(), failed, missed) {
        (0, ..) => return None,
        (1, 0, 0) => "the test passes".into(),
        (1, 0, _) => "the test was not reached".into(),
        (1, ..) => "the test fails".into(),
        (all, 0, 0) => format!("all {all} tests pass"),
        (all, 0, _) => format!("{passed} of {all} tests pass, {missed} not reached"),
        (all, 1, _) => format!("1 of {all} tests fails"),
        (all, ..) => format!("{failed} of {all} tests fail"),
    })
}
