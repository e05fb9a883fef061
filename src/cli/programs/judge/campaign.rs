//! Runs a campaign against a Maelstrom node: a calibration run, one run for each seed, and shrinking of a
//! failure.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Instant;

use raftarium_judge::compare::first_difference;
use raftarium_judge::failure::{Cause, Kind};
use raftarium_judge::run::Outcome;
use raftarium_judge::shrink::{Shrunk, fails_alike, shrink};
use raftarium_judge::{Run, Settings};

use super::failing::{Failing, rank};
use super::options::Options;
use super::processes::load::{self, Meter};
use super::processes::system;
use super::progress::Progress;
use super::runner::{Measured, Runner};
use super::shared_files::SharedFiles;
use super::summary::{Smaller, Summary, Twice};
use crate::CliError;

/// A campaign stops after this many failing runs, because more would show nothing new.
const FAILURES_MAX: usize = 10;
/// Unless the user has chosen the seeds, a campaign in lock-step makes this many runs from its first failure on.
const FURTHER_RUNS: u64 = 10;
/// A stage stops after this many failing runs. A learner runs a stage often, and reads only its first
/// failure.
const STAGE_FAILURES_MAX: usize = 3;
/// The number of runs with which shrinking tests each candidate in real time, where runs don't repeat
/// exactly.
const TRIES: usize = 4;

/// The result of a campaign.
pub(super) struct Judged {
    pub(super) summary: Summary,
    /// The run for the report: the failing run that is explained first (shrunk, with `--shrink`), or else the first
    /// undecided run, or else the first. There is none if Ctrl-C was pressed before any run ended.
    pub(super) shown: Option<Run>,
}

/// The result of running the seeds once, before any shrinking.
struct Attempt {
    summary: Summary,
    /// The run for the report.
    shown: Option<Played>,
}

/// A finished run with its settings.
struct Played {
    settings: Settings,
    run: Run,
}

/// The result of the calibration.
struct Calibration {
    settings: Settings,
    /// The calibration run, if it failed at startup.
    startup_failure: Option<Run>,
}

impl Calibration {
    fn without_failure(settings: Settings) -> Self {
        Self {
            settings,
            startup_failure: None,
        }
    }
}

/// Makes the runs of one campaign.
pub(super) fn judge(options: &Options, stop: &Arc<AtomicBool>) -> Result<Judged, CliError> {
    let Judged {
        mut summary,
        mut shown,
    } = run(&mut Runner::new(options, stop))?;
    if let Some(shown) = &mut shown {
        shown.campaign = std::mem::take(&mut summary.campaign);
        shown.findings.clone_from(&summary.findings);
        if let Some(reason) = &summary.why_undecided {
            (shown.undecided, shown.why_undecided) = (true, Some(reason.clone()));
        }
    }
    Ok(Judged { summary, shown })
}

/// Runs the campaign.
fn run(runner: &mut Runner) -> Result<Judged, CliError> {
    let mut shared_files = SharedFiles::new();
    let Attempt {
        mut summary,
        mut shown,
    } = attempt(runner, &mut shared_files)?;
    if let Some(left_out) = shared_files.separate() {
        runner.left_out = Some(left_out);
        Attempt { summary, shown } = attempt(runner, &mut shared_files)?;
    }
    if !runner.goes_on() {
        summary.interrupt();
    }
    if runner.options.has_default_demands() {
        summary.doubt_replication();
    }
    if let Some((adapter, stage)) = runner.options.adapter.as_ref().zip(runner.options.stage)
        && summary.clean
    {
        adapter.amend(stage, &mut summary.findings);
    }
    let Some(Played { settings, mut run }) = shown else {
        return Ok(Judged {
            summary,
            shown: None,
        });
    };
    if summary.clean
        && summary.kills > 0
        && !runner.options.lock_step
        && runner.options.adapter.is_none()
    {
        summary.notes.push("killing a process loses no written data, so a missing fsync goes unnoticed; the simulated disk of --lock-step detects it".into());
    }
    if runner.options.shrink && run.failure.as_ref().is_some_and(|it| !it.is_at_start) {
        run = smaller(runner, &settings, run, &mut summary)?;
    }
    let note = shared_files.note(run.failure.is_some());
    summary.notes.extend(note.clone());
    run.notes.extend(note);
    Ok(Judged {
        summary,
        shown: Some(run),
    })
}

/// Runs the seeds. Stops early after enough failures, after a failure at startup, or if files in the shared
/// working directory may have disturbed the runs.
fn attempt(runner: &mut Runner, shared_files: &mut SharedFiles) -> Result<Attempt, CliError> {
    let options = runner.options;
    let seeds = options.seeds();
    let runs_asked = if options.twice {
        2
    } else {
        seeds.end - seeds.start
    };
    let mut summary = Summary::of(runs_asked);
    let progress = Progress::new(
        options,
        &options
            .stage
            .map_or("judging".into(), |stage| options.name_of(stage)),
        runs_asked,
    );
    let mut failures_max = FAILURES_MAX;
    if options.stage.is_some() {
        // In real time, each run of MIT's lab takes many seconds, so stop at the first failure.
        failures_max = if options.adapter.is_some() && !options.lock_step {
            1
        } else {
            STAGE_FAILURES_MAX
        };
    }
    let Calibration {
        settings,
        startup_failure,
    } = first_look(runner, &mut summary.notes)?;
    if let Some(mut run) = startup_failure {
        run.again = Some(options.again(&settings));
        shared_files.admits(runner, &settings, &mut run);
        summary.add(&run);
        let shown = Some(Played { settings, run });
        return Ok(Attempt { summary, shown });
    }
    let runner = &*runner;
    // In real time, the runs that are under way take seconds already.
    let mut further_runs = match options.given_seeds() {
        Some(_) => u64::MAX,
        None if options.lock_step => FURTHER_RUNS,
        None => 1,
    };
    let mut shown: Option<Played> = None;
    let seeds = seeds.chain(options.seed.filter(|_| options.twice));
    runner.each(
        seeds.map(|seed| Settings {
            first_node: settings.first_node,
            ..options.settings_of(seed, settings.stretch)
        }),
        |settings, mut run| {
            if !shared_files.admits(runner, &settings, &mut run) {
                return true;
            }
            summary.add(&run);
            progress.inc(1);
            if !summary.failures.is_empty() {
                progress.set_message(format!("; {} failed", summary.failures.len()));
                further_runs = further_runs.saturating_sub(1);
            }
            // A failure at startup, before any fault is injected, would recur with every seed.
            let is_enough = run.failure.as_ref().is_some_and(|it| it.is_at_start)
                || summary.failures.len() >= failures_max
                || further_runs == 0;
            if let Some(first) = shown.as_ref().filter(|_| options.twice) {
                summary.twice = Some(Twice {
                    first_difference: first_difference(&first.run, &run),
                });
            }
            let both = shown.take().into_iter().chain([Played { settings, run }]);
            shown = both.min_by_key(|Played { run, .. }| {
                (
                    run.failure.is_none(),
                    run.failure.as_ref().map(rank),
                    !run.undecided,
                    run.seed,
                )
            });
            is_enough
        },
    )?;
    progress.finish_and_clear();
    Ok(Attempt { summary, shown })
}

/// Makes a calibration run with up to two elections, and uses it to choose the length of faults, the first
/// node name and the number of parallel runs. Lock-step runs and stages need no calibration.
fn first_look(runner: &mut Runner, notes: &mut Vec<String>) -> Result<Calibration, CliError> {
    let options = runner.options;
    let settings = options.settings(1);
    // A lock-step node was written for this judge, and lock-step runs must depend only on the command line.
    if options.lock_step {
        return Ok(Calibration::without_failure(settings));
    }
    // A stage states its own deadlines, and the early stages have no writes by which to time an election.
    if options.stage.is_some() {
        return Ok(Calibration::without_failure(settings));
    }
    let look = |first_node| -> Result<Option<Measured>, CliError> {
        let mut settings = settings.clone();
        (settings.time_us, settings.first_node) = (0, first_node);
        // Cut the leader off to time a second election, if failover is required or any allowed fault can
        // replace the leader.
        let mut kinds = settings.allowed.names().into_iter();
        settings.allowed.partition = settings.required.failover
            || kinds.any(|kind| !matches!(kind, "delay" | "loss" | "duplicate"));
        let mut looked = runner.measured(&settings)?;
        if let Some(Measured { run, .. }) = &mut looked {
            // Leave later failures for the seeds to find, because no command can repeat this calibration run.
            run.failure.take_if(|failure| !failure.is_at_start);
        }
        Ok(looked)
    };
    let begin = Instant::now();
    let mut first_node = settings.first_node;
    let Some(Measured { mut run, mut meter }) = look(first_node)? else {
        return Ok(Calibration::without_failure(settings));
    };
    // Some nodes use their number as a list index, or make `n0` the leader, so they need names from `n0` on.
    let may_be_names = run.failure.as_ref().is_some_and(|it| {
        it.kind == Kind::Ended || it.node.is_none() || it.may_be(Cause::UnknownDestination)
    });
    if may_be_names
        && options.first_node.is_none()
        && let Some(other) = look(0)?.filter(|it| it.run.failure.is_none() && !it.run.undecided)
    {
        let what = run.failure.map_or_default(|it| it.what);
        notes.push(format!(
            "the replicas are named from n0, as in Maelstrom's runs; when they were named from n1, {what}"
        ));
        first_node = 0;
        Measured { run, meter } = other;
    }
    if run.failure.is_some() {
        return Ok(Calibration {
            settings,
            startup_failure: Some(run),
        });
    }
    // Some nodes busy-wait. Measure their CPU load, so that parallel clusters don't starve each other.
    let cpu_load =
        system::processor_time_of_children().as_secs_f64() / begin.elapsed().as_secs_f64();
    runner.threads = options.threads(cpu_load);
    let stretch = match options.stretch {
        Some(stretch) => stretch,
        None => fitting_stretch(&run, &meter, notes),
    };
    Ok(Calibration::without_failure(Settings {
        first_node,
        ..options.settings(stretch)
    }))
}

/// Returns the factor (1 to 3) by which faults are lengthened, based on the slower of the two elections in
/// the calibration run. A partition that ends before the followers miss their leader tests nothing. Adds a
/// note if the factor is above 1.
fn fitting_stretch(run: &Run, meter: &Meter, notes: &mut Vec<String>) -> u64 {
    let asked_us = run.operations.first().map_or(0, |it| it.called_us);
    let cut_us = run.faults.first().map_or(run.end_us, |it| it.from_us);
    let elections = [asked_us..cut_us, cut_us..run.end_us];
    let slower = elections.into_iter().max_by_key(|it| it.end - it.start);
    let slower = slower.unwrap_or_default();
    let stretch = match slower.end - slower.start {
        ..1_200_000 => return 1,
        1_200_000..2_000_000 => 2,
        _ => 3,
    };
    let load = meter.between(slower.start, slower.end);
    let has_failed_over = run.operations.iter().any(|operation| {
        operation.called_us > cut_us && operation.outcome == Outcome::Ok && !operation.is_read()
    });
    let reason = if load::is_overloaded(load) {
        format!("the machine was too busy to time an election ({load})")
    } else if slower.start == cut_us && !has_failed_over {
        "an election took more than a second, or did not happen: no write was acknowledged for 2 s after the leader was cut off".into()
    } else {
        "an election took more than a second".into()
    };
    notes.push(format!("{reason}, so faults last {stretch} times as long"));
    if load::is_busy(load) && !load::is_overloaded(load) {
        notes.push(format!(
            "the machine was busy, which may have slowed that election down: {load}"
        ));
    }
    stretch
}

/// Shrinks a failing run, and returns the smallest run that fails alike. Records the result in `summary`.
fn smaller(
    runner: &Runner,
    first: &Settings,
    run: Run,
    summary: &mut Summary,
) -> Result<Run, CliError> {
    let progress = Progress::new(runner.options, "shrinking", 0);
    progress.set_message("; Ctrl-C keeps the smallest so far");
    let (faults, requests) = (run.faults.len(), run.operations.len());
    let tries = if runner.options.lock_step { 1 } else { TRIES };
    let Shrunk { settings, mut run } = shrink(first, run, tries, |all| {
        progress.inc(1);
        // If the program can't be started any more, the runs below report the error.
        runner.all(all).unwrap_or_default()
    });
    // These settings were chosen because they failed, so only fresh runs give an unbiased failure rate.
    let fresh = runner.all(&vec![settings.clone(); 2 * tries])?;
    let smaller = Failing::of(&run).map(|failing| Smaller {
        failing,
        faults: [faults, run.faults.len()],
        clients: [first.clients, settings.clients],
        requests: [requests, run.operations.len()],
        fails: fresh.iter().filter(|it| fails_alike(it, &run)).count(),
        tries: fresh.len(),
    });
    run.notes.extend(smaller.as_ref().map(Smaller::sentence));
    summary.shrunk = smaller;
    Ok(run)
}
