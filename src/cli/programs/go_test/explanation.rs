//! Says why one run did not pass.

use std::cmp::Reverse;

use raftarium_input::plain::counted;

use super::daemons::sharing;
use super::paths::Paths;
use super::runner::{Run, Runner};
use super::text::{OUTSIDE, seconds};
use crate::programs::virtual_time::{Distortion, Event, Report, Stop};

/// The maximum numbers of groups of goroutines that are shown, and of lines for each group.
const GROUPS_MAX: usize = 8;
const FRAMES_MAX: usize = 3;

/// Returns the lines that explain a run.
pub(super) fn of(run: &Run, runner: &Runner) -> Vec<String> {
    let (report, paths) = (&run.report, &runner.paths);
    let races = format!("The run has {}.", counted(run.races.len(), "data race"));
    if run.has_only_races() {
        return vec![races];
    }
    let mut lines = ending(run, runner);
    if let (Some(Stop::Stuck), Some(line)) = (report.stop, &report.library) {
        lines.push(format!("It is in a library, at {}.", paths.shortened(line)));
        lines.push(
            "The clock stands still while a library computes, so no timeout can end that. Use `go \
             test`."
                .into(),
        );
    }
    lines.extend(goroutines(report, paths));
    lines.extend(sharing::exit(report));
    match run.excuse() {
        Some(Distortion::BusyLoop) => lines.extend(report.busy_loops.iter().map(|line| {
            let line = paths.shortened(line);
            format!(
                "Slowing down the loop at {line} may have caused this. Make that loop sleep or \
                 end."
            )
        })),
        Some(Distortion::ProcessorTime) => lines.push(
            "The test had read its processor time, which does not fit the virtual clock. Use `go \
             test`."
                .into(),
        ),
        Some(Distortion::MissingFile(path)) => lines.push(format!(
            "The test looked for {path}, which is not copied into a run's folder. Move it into \
             testdata."
        )),
        Some(Distortion::SlowMachine) => lines.push(format!(
            "The virtual machine was {} times slower than usual. That can explain a missed \
             deadline, but not a wrong value.",
            run.slowdown
        )),
        Some(Distortion::SharedVariable) => lines.push(sharing::excuse(&report.variables.shared)),
        None => {}
    }
    lines.extend((!run.races.is_empty()).then_some(races));
    lines
}

fn ending(run: &Run, runner: &Runner) -> Vec<String> {
    let report = &run.report;
    let elapsed = seconds(report.elapsed_us);
    let cause = match report.stop {
        None if report.fingerprint.is_none() && run.status.code().is_none() => {
            format!("The process ended from outside, with {}.", run.status)
        }
        None if run.excerpt.is_empty() => format!(
            "The test printed no message, and ended with {}.",
            run.status
        ),
        None => return run.excerpt.clone(),
        Some(Stop::Deadlock) => format!("Deadlock after {elapsed}: every goroutine is blocked."),
        Some(Stop::Timeout) => {
            format!("The test did not end in {elapsed} of virtual time (`--timeout`).")
        }
        Some(Stop::Stuck) => {
            "A goroutine spun or computed for 3 s of processor time, without ever waiting.".into()
        }
        Some(Stop::Processor) => {
            format!(
                "The run used {} s of processor time (`--processor-limit`) for {elapsed} of \
                 virtual time.",
                runner.machine.processor_seconds
            )
        }
        Some(Stop::RealTime) => format!(
            "The run did not end in {} s of real time (`--real-limit`). It waits in a system \
             call, or the machine is too busy.",
            runner.real_limit.as_secs()
        ),
        Some(Stop::Memory) => "The run keeps more than 1 GiB of memory.".into(),
        Some(Stop::Outside) => OUTSIDE.into(),
        Some(Stop::Benchmark) => "The test runs a benchmark.".into(),
    };
    // Without a failed check, the last lines are only prints.
    let mut lines = if report.has(Event::Failed) {
        run.excerpt.clone()
    } else {
        Vec::new()
    };
    lines.push(cause);
    lines
}

/// Returns a line for each place where goroutines were at a stop, with the likely culprits first.
fn goroutines(report: &Report, paths: &Paths) -> Vec<String> {
    let mut lines = Vec::new();
    // The goroutine that holds a lock began to wait at about the same time as the first one that wants the lock.
    let mut groups: Vec<_> = report.goroutines.iter().collect();
    let on_mutex = groups.iter().filter(|(place, _)| place.waits_for_mutex());
    let onset_us = on_mutex
        .map(|(_, group)| group.waited_us_max)
        .max()
        .filter(|waited_us| *waited_us > 1_000_000);
    groups.sort_by_key(|(place, group)| {
        let is_test = place.lines.iter().any(|line| line.contains("_test.go:"));
        let distance_us = group.waited_us_max.abs_diff(onset_us.unwrap_or(u64::MAX));
        // The limit on processor time interrupts an arbitrary goroutine.
        let has_caused_stop = place.is_running() && report.stop != Some(Stop::Processor);
        (
            Reverse(has_caused_stop || place.is_spinning()),
            Reverse(is_test),
            distance_us,
        )
    });
    for (place, group) in groups.iter().take(GROUPS_MAX) {
        let frames = place.lines.iter().take(FRAMES_MAX);
        let frames: Vec<_> = frames.map(|line| paths.shortened(line)).collect();
        let waited = match group.waited_us_max {
            ..1_000_000 => String::new(),
            waited_us => format!(", {}", seconds(waited_us)),
        };
        lines.push(format!(
            "{} [{}{waited}] at {}",
            counted(group.count, "goroutine"),
            place.state,
            frames.join(", from ")
        ));
    }
    if groups.len() > GROUPS_MAX {
        lines.push(format!(
            "and goroutines at {}",
            counted(groups.len() - GROUPS_MAX, "other place")
        ));
    }
    lines
}
