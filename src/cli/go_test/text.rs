//! The results as text.

use std::cmp::Reverse;
use std::io::{self, Write};

use super::runner::{Obstacle, Run};
use super::summary::Summary;
use crate::cli::Exit;
use crate::cli::virtual_time::{Report, Stop};

/// The maximum numbers of groups of goroutines that are shown, and of lines for each group.
const GROUPS_MAX: usize = 8;
const FRAMES_MAX: usize = 3;
/// The maximum number of runs that are explained. An unfinished solution fails every test.
const EXAMPLES_MAX: usize = 5;

pub(super) const OUTSIDE: &str = "the tests start processes or use sockets, as the lab's tester does since 2026, but virtual time covers only one process; `raftarium judge --protocol mit` tests the Raft of such a lab";

/// Returns the lines that explain why a run did not pass.
pub(super) fn explanation(run: &Run, path_prefix: &str) -> Vec<String> {
    let mut lines = ending(run);
    lines.extend(goroutines(&run.report, path_prefix));
    lines.extend(run.report.busy_loops.iter().map(|line| {
        let line = line.replace(path_prefix, "");
        format!(
            "Slowing down the loop at {line} may have caused this. Make that loop sleep or end."
        )
    }));
    lines
}

fn ending(run: &Run) -> Vec<String> {
    let report = &run.report;
    let elapsed = seconds(report.elapsed_us);
    let cause = match report.stop {
        None if report.fingerprint.is_none() => {
            format!("The process ended from outside, with {}.", run.status)
        }
        None if run.excerpt.is_empty() => format!(
            "The test printed no message, and ended with {}.",
            run.status
        ),
        None => return run.excerpt.clone(),
        Some(Stop::Deadlock) => format!("Deadlock after {elapsed}: every goroutine is blocked."),
        Some(Stop::Timeout) => format!("The test did not end in {elapsed} of virtual time."),
        Some(Stop::Stuck) => {
            "A goroutine spun or computed for 3 s of processor time, without ever waiting.".into()
        }
        Some(Stop::Processor) => {
            format!("The run used 60 s of processor time for {elapsed} of virtual time.")
        }
        Some(Stop::Memory) => "The run keeps more than 1 GiB of memory.".into(),
        Some(Stop::Outside) => OUTSIDE.into(),
        Some(Stop::Benchmark) => "The test runs a benchmark.".into(),
    };
    let mut lines = if report.has_failed_test {
        run.excerpt.clone()
    } else {
        Vec::new()
    };
    lines.push(cause);
    lines
}

/// Returns a line for each place where goroutines were at a stop, with the likely culprits first.
fn goroutines(report: &Report, path_prefix: &str) -> Vec<String> {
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
        (Reverse(place.is_spinning()), Reverse(is_test), distance_us)
    });
    for (place, group) in groups.iter().take(GROUPS_MAX) {
        let frames = place.lines.iter().take(FRAMES_MAX);
        let frames: Vec<_> = frames
            .map(|line| line.strip_prefix(path_prefix).unwrap_or(line))
            .collect();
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
            counted((groups.len() - GROUPS_MAX) as u64, "other place")
        ));
    }
    lines
}

/// Prints the lines that follow a run's own output.
pub(super) fn print_end(run: &Run, out: &mut impl Write) -> io::Result<()> {
    if let Some(fingerprint) = run.report.fingerprint {
        let elapsed = seconds(run.report.elapsed_us);
        writeln!(
            out,
            "Seed {} took {elapsed} of virtual time (run {fingerprint:016x}).",
            run.seed
        )?;
    }
    if let Some(folder) = &run.kept {
        writeln!(
            out,
            "The files that the test wrote are in {}",
            folder.display()
        )?;
    }
    writeln!(out)?;
    out.flush()
}

pub(super) fn print(summary: &Summary, out: &mut impl Write) -> io::Result<()> {
    let failures = summary
        .tests
        .iter()
        .filter_map(|row| Some((&row.name, "fails", row.first_failure.as_ref()?)));
    let undecided = summary
        .tests
        .iter()
        .filter_map(|row| Some((&row.name, "is undecided", row.first_undecided.as_ref()?)));
    let examples: Vec<_> = failures.chain(undecided).take(EXAMPLES_MAX).collect();
    for (name, verb, example) in &examples {
        let (seed, fingerprint) = (example.seed, example.fingerprint);
        writeln!(
            out,
            "{name} {verb} with seed {seed} (run {fingerprint:016x}):"
        )?;
        writeln!(out, "    {}\n", example.explanation.join("\n    "))?;
    }
    print_table(summary, out)?;
    writeln!(
        out,
        "\n{}: {} of {} failed. They took {} of virtual time in {}.",
        summary.package,
        summary.total(|row| row.failures),
        counted(summary.total(|row| row.runs), "run"),
        seconds(summary.total(|row| row.virtual_us)),
        seconds(summary.real_us),
    )?;
    if summary.interrupted {
        writeln!(out, "Interrupted, so some runs are missing.")?;
    }
    if summary.needs_outside() {
        writeln!(out, "Some of {OUTSIDE}.")?;
    }
    for line in &summary.busy_loops {
        writeln!(
            out,
            "The loop at {line} spins, and was slowed down. In real time it occupies a core."
        )?;
    }
    if summary.exit() == Exit::Clean {
        let more = ((summary.seeds.end - summary.seeds.start) * 10).clamp(100, super::SEEDS_MAX);
        writeln!(
            out,
            "`--seeds {more}` looks for rarer failures. Only `go test -race` finds data races."
        )?;
    }
    let commands: Vec<_> = examples
        .iter()
        .map(|(_, _, example)| &*example.command)
        .collect();
    if !commands.is_empty() {
        writeln!(
            out,
            "Repeat a run with its output, also after you add print statements:"
        )?;
        writeln!(out, "    {}", commands.join("\n    "))?;
    }
    Ok(())
}

fn print_table(summary: &Summary, out: &mut impl Write) -> io::Result<()> {
    let width = summary
        .tests
        .iter()
        .map(|row| row.name.chars().count())
        .max()
        .unwrap_or(0);
    writeln!(
        out,
        "{:width$}    runs  failures  first failing seed",
        "test"
    )?;
    for row in &summary.tests {
        let remarks = [
            row.first_failure
                .as_ref()
                .map(|first| first.seed.to_string()),
            (row.undecided > 0).then(|| format!("({} undecided)", row.undecided)),
            row.not_judged
                .map(|obstacle| format!("(not judged: {})", reason(obstacle))),
        ];
        let remarks: Vec<_> = remarks.into_iter().flatten().collect();
        let line = format!(
            "{:width$} {:7} {:9}  {}",
            row.name,
            row.runs,
            row.failures,
            remarks.join(" ")
        );
        writeln!(out, "{}", line.trim_end())?;
    }
    Ok(())
}

fn reason(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::Speed => "measures speed; use `go test`",
        Obstacle::ProcessorTime => "measures processor time; use `go test`",
        Obstacle::Outside => "uses processes, pipes or sockets; use `go test`",
        Obstacle::Skipped => "skips itself",
    }
}

fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

fn seconds(time_us: u64) -> String {
    format!(
        "{:.1} s",
        std::time::Duration::from_micros(time_us).as_secs_f64()
    )
}
