//! The results as text.

use std::io::{self, Write};

use raftarium_input::plain::counted;

use super::daemons::sharing;
use super::races::Access;
use super::recording;
use super::runner::{Obstacle, Run, SLOWDOWN};
use super::settings::Ignored;
use super::summary::{Diagnosis, EXAMPLES_MAX, FoundRace, Summary, Written};
use crate::Exit;
use crate::programs::judge::quoted;

pub(super) const OUTSIDE: &str = "the tests use processes, sockets, pipes or signals, which virtual time does not cover, so they need `go test`";

/// Prints the lines that follow a run's own output.
pub(super) fn print_end(run: &Run, is_deferred: bool, out: &mut impl Write) -> io::Result<()> {
    if let Some(fingerprint) = run.report.fingerprint {
        let elapsed = seconds(run.report.elapsed_us);
        writeln!(
            out,
            "Seed {} took {elapsed} of virtual time (run {fingerprint:016x}).",
            run.seed
        )?;
    }
    if is_deferred {
        writeln!(
            out,
            "The run has used up its processor time, and will be repeated with `--slowdown {SLOWDOWN}`."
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
    // One race often fails every test, so races are shown apart from the tests.
    print_races(summary.races.as_deref().unwrap_or_default(), out)?;
    let failures = failures.filter(|(_, _, example)| !example.has_only_races);
    let passed = summary.tests.iter().filter_map(|row| {
        let example = row.first_passed.as_ref()?;
        let is_plain = matches!(example.diagnosis.as_ref()?, Diagnosis::Unbroken { .. });
        (!is_plain).then_some((&row.name, "passes", example))
    });
    let examples: Vec<_> = failures
        .chain(undecided)
        .chain(passed)
        .take(EXAMPLES_MAX)
        .collect();
    let mut earlier = Vec::new();
    for (name, verb, example) in &examples {
        let (seed, fingerprint) = (example.seed, example.fingerprint);
        writeln!(
            out,
            "{name} {verb} with seed {seed} (run {fingerprint:016x}):"
        )?;
        for line in &example.explanation {
            writeln!(out, "    {line}")?;
        }
        if let Some(diagnosis) = &example.diagnosis {
            recording::text::print(diagnosis, &earlier, out)?;
            if summary.is_raft {
                recording::text::print_next(diagnosis, example.stop, &judge_command(summary), out)?;
            }
            earlier.push((name.as_str(), diagnosis));
        }
        writeln!(out)?;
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
    print_remarks(summary, out)?;
    if let Some(Written { file, test }) = &summary.report {
        writeln!(
            out,
            "Open {file} in a browser to see the RPCs and the logs of {test}."
        )?;
    }
    let commands: Vec<_> = examples
        .iter()
        .map(|(_, _, example)| &*example.command)
        .collect();
    if !commands.is_empty() {
        let heading = if summary.lacks_diagnosis {
            "The search for causes was interrupted. Each of these commands repeats one run, and looks for its cause:"
        } else {
            "Repeat a run with its output, also after you add print statements:"
        };
        writeln!(out, "{heading}")?;
        writeln!(out, "    {}", commands.join("\n    "))?;
    }
    Ok(())
}

/// Prints the races, and joins those that share a line, because one missing lock causes them all.
fn print_races(races: &[FoundRace], out: &mut impl Write) -> io::Result<()> {
    let mut rest: Vec<_> = races.iter().collect();
    for _ in 0..EXAMPLES_MAX {
        let Some(&first) = rest.first() else { break };
        let opposites = |access| -> Vec<_> {
            rest.iter()
                .filter_map(|race| race.accesses.opposite(access))
                .collect()
        };
        let [one, other] = &first.accesses.0;
        let shared = if opposites(other).len() > opposites(one).len() {
            other
        } else {
            one
        };
        let others = opposites(shared);
        match others.len() {
            1 => writeln!(out, "Data race in {}:", counted(first.runs, "run")),
            count => writeln!(out, "{count} data races share one line:"),
        }?;
        print_access("one goroutine", shared, out)?;
        for access in others {
            print_access("another", access, out)?;
        }
        writeln!(out, "    Repeat it: {}\n", first.command)?;
        rest.retain(|race| race.accesses.opposite(shared).is_none());
    }
    if !rest.is_empty() {
        writeln!(out, "`--json` lists all {} data races.\n", races.len())?;
    }
    Ok(())
}

fn print_access(goroutine: &str, access: &Access, out: &mut impl Write) -> io::Result<()> {
    let verb = if access.is_write { "writes" } else { "reads" };
    let place = match &access.lines[..] {
        [] => "a line that the detector has forgotten".into(),
        lines => lines.join(", from "),
    };
    writeln!(out, "    {goroutine} {verb} at {place}")
}

/// Prints the limits of the result.
fn print_remarks(summary: &Summary, out: &mut impl Write) -> io::Result<()> {
    for ignored in &summary.ignored {
        match ignored {
            Ignored::Flag(flag) => writeln!(out, "`{flag}` in GOFLAGS was ignored."),
            Ignored::Workspace(file) => writeln!(
                out,
                "{file} was ignored, because it does not use this module."
            ),
            Ignored::Cgo(file) => writeln!(out, "{file} was left out, because it needs cgo."),
        }?;
    }
    if summary.interrupted {
        writeln!(out, "Interrupted, so some runs are missing.")?;
    }
    if summary.needs_outside() {
        writeln!(out, "Some of {OUTSIDE}.")?;
    }
    if let Some(shared) = &summary.shared_variables {
        if !shared.is_empty() {
            writeln!(out, "{}", sharing::remark(shared))?;
        }
        if summary
            .races
            .as_ref()
            .is_some_and(|races| !races.is_empty())
        {
            writeln!(
                out,
                "The lab's own tester only prints a data race in a server, and may still pass the test."
            )?;
        }
    }
    for line in &summary.busy_loops {
        writeln!(
            out,
            "The loop at {line} spins, and was slowed down. In real time it occupies a core."
        )?;
    }
    if summary.exit() == Exit::Clean {
        let more = ((summary.seeds.end - summary.seeds.start) * 10).clamp(100, super::SEEDS_MAX);
        let races = match summary.races {
            Some(_) => "No data race was found.",
            None => "`--race` looks for data races.",
        };
        writeln!(
            out,
            "`--seeds {more}` looks for rarer failures. {races} Unlike `go test`, this has not run `go vet`."
        )?;
        if summary.is_raft {
            let command = judge_command(summary);
            writeln!(
                out,
                "The lab's tests miss some bugs. For further tests, run: {command}"
            )?;
        }
    }
    Ok(())
}

fn judge_command(summary: &Summary) -> String {
    let package = quoted(&[summary.package.as_str().into()]);
    format!("raftarium judge --protocol mit {package}")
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
            row.slowdown
                .map(|factor| format!("({} with `--slowdown {factor}`)", row.slowed)),
            row.is_slower_than_real_time()
                .then(|| "(`go test` is probably faster)".into()),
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
        Obstacle::Outside => "uses processes, sockets, pipes or signals; use `go test`",
        Obstacle::Skipped => "skips itself",
        Obstacle::Unmatched => "no subtest matches",
    }
}

/// Formats a time to a tenth of a second.
pub(super) fn seconds(time_us: u64) -> String {
    format!(
        "{:.1} s",
        std::time::Duration::from_micros(time_us).as_secs_f64()
    )
}

#[cfg(test)]
mod tests {
    use super::super::races::Race;
    use super::*;

    #[test]
    fn races_that_share_a_line_are_shown_together() {
        let race = |lines: [&str; 2]| FoundRace {
            accesses: Race(lines.map(|line| Access {
                is_write: line != "get",
                lines: line.lines().map(String::from).collect(),
            })),
            runs: 1,
            test: String::new(),
            seed: 1,
            command: String::new(),
        };
        let mut out = Vec::new();
        print_races(
            &[["a", "get"], ["c", ""], ["get", "b"], ["", "d"]].map(race),
            &mut out,
        )
        .unwrap();
        let text = String::from_utf8(out).unwrap();
        let joined = "2 data races share one line:\n    one goroutine reads at get\n    another writes at a\n    another writes at b\n";
        assert!(text.starts_with(joined), "{text}");
        assert_eq!(text.matches("Data race in").count(), 2, "{text}");
    }
}
