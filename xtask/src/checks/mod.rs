//! `cargo xtask test`: chooses the checks, runs those that can run, and counts the results.

mod commands;
mod list;
mod long_lines;
pub(crate) mod single;
mod wine;

use std::fmt::Write as _;
use std::process::Command;
use std::sync::{Condvar, Mutex};
use std::thread;

use clap::builder::{PossibleValue, PossibleValuesParser};

use self::list::{CHECKS, FOR_PINNED_RUST};
use crate::process::{Failure, Outcome};
use crate::programs::{self, Program};
use crate::toolchain;

/// The name that chooses the second tier, which has every test.
const ALL: &str = "all";

struct Check {
    name: &'static str,
    about: &'static str,
    tier: Tier,
    lane: Lane,
    needs: &'static [&'static Program],
    /// The checks that build the input of this one. They are earlier in the list, and in the first phase.
    after: &'static [&'static str],
    /// Does the set-up, and returns the commands to run.
    commands: fn() -> Result<Vec<Command>, Failure>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tier {
    /// `cargo xtask test` runs the check, which is a cheaper part of a check of the second tier.
    First,
    /// `cargo xtask test all` runs the check.
    Second,
    /// The check repeats tests of other checks, and runs only by its name.
    Named,
}

/// A sequence of checks that run one after the other.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lane {
    Compiler,
    Browser,
    Page,
    RealTime,
    /// The checks in real time that run replicas in Go, Python or JavaScript.
    RealTimeLanguages,
}

/// The lanes of a phase run side by side, and the next phase waits for all of them.
const PHASES: [&[Lane]; 3] = [
    // A compiler or a browser often uses only one processor.
    &[Lane::Compiler, Lane::Browser],
    // A page plays in real time while its test waits, so other work would make it draw more frames.
    &[Lane::Page],
    // These tests can fail on a busy machine, but spend most of their time waiting.
    &[Lane::RealTime, Lane::RealTimeLanguages],
];

#[derive(Clone, Debug, PartialEq, Eq)]
enum Status {
    Passed,
    Failed,
    /// The check did not pass, but the cause may be that Rust is not the pinned version.
    Warned,
    /// The check did not run, for this reason.
    Skipped(String),
    /// The check was skipped because this operating system can't have it.
    Impossible,
}

#[derive(Clone)]
struct Finished {
    name: &'static str,
    status: Status,
}

/// The results so far, which the lanes share.
#[derive(Default)]
struct Results {
    finished: Mutex<Vec<Finished>>,
    grown: Condvar,
}

/// Returns a parser for the names that `cargo xtask test` accepts.
pub(crate) fn names() -> PossibleValuesParser {
    let checks = CHECKS.iter();
    let checks = checks.map(|check| PossibleValue::new(check.name).help(check.about));
    let all = PossibleValue::new(ALL).help("every test and linter");
    [all].into_iter().chain(checks).into()
}

/// Returns the names and descriptions of the checks, by tier.
pub(crate) fn list() -> String {
    let mut text = String::new();
    for (tier, heading) in [
        (Tier::First, "`cargo xtask test` runs:"),
        (
            Tier::Second,
            "\n`cargo xtask test all` runs those tests in full, and all others:",
        ),
        (Tier::Named, "\nOnly by name:"),
    ] {
        let _ = writeln!(text, "{heading}");
        for check in CHECKS.iter().filter(|check| check.tier == tier) {
            let _ = writeln!(text, "  {:<16} {}", check.name, check.about);
        }
    }
    text
}

/// Runs a tier, or the named checks. A failing check does not stop the others.
///
/// A tier prints one line per check, and shows a check's output only if it failed. Named checks run one after the
/// other, and print their output as they run.
pub(crate) fn run(names: &[String]) -> Outcome {
    let chosen = choose(names);
    let possible = chosen.iter().filter(|check| check.is_possible());
    let needs: Vec<_> = possible.flat_map(|check| check.needs).copied().collect();
    let missing = programs::provide(&needs);
    if !missing.is_empty() {
        println!("{}.", programs::not_found(&missing));
        println!("The checks that need these programs are skipped.\n");
    }
    let mut finished = if names.is_empty() || names.iter().any(|name| name == ALL) {
        in_lanes(&chosen, &missing, single::spawn_quietly)
    } else {
        let results = Results::default();
        in_order(&chosen, &missing, &results, single::spawn_openly);
        results.after(&[])
    };
    if !toolchain::is_pinned() {
        allow_for_another_rust(&mut finished);
    }
    println!("\n{}", counts(&finished));
    conclusion(&finished, &missing)
}

impl Check {
    fn is_possible(&self) -> bool {
        self.needs.iter().all(|need| need.is_for_this_system())
    }

    /// Returns the status of a check that can't run, or `None` if it can.
    fn obstacle(&self, missing: &[&Program], earlier: &[Finished]) -> Option<Status> {
        if !self.is_possible() {
            return Some(Status::Impossible);
        }
        let mut lacking = self.needs.to_vec();
        lacking.retain(|need| missing.contains(need));
        if !lacking.is_empty() {
            let reason = format!("it needs {}", programs::listed(&lacking));
            return Some(Status::Skipped(reason));
        }
        let has_passed = |name: &str| {
            let mut earlier = earlier.iter();
            earlier.any(|check| check.name == name && check.status == Status::Passed)
        };
        let name = self.after.iter().find(|name| !has_passed(name))?;
        let reason = format!("it needs the check {name}, which did not pass");
        Some(Status::Skipped(reason))
    }

    /// Prints the check's line of the results.
    fn report(&self, result: &str) {
        println!("{:<16} {} … {result}", self.name, self.about);
    }
}

impl Results {
    fn add(&self, check: Finished) {
        self.finished.lock().expect("no lane panics").push(check);
        self.grown.notify_all();
    }

    /// Waits until the named checks have finished, and returns all results so far.
    fn after(&self, names: &[&str]) -> Vec<Finished> {
        let is_early = |all: &mut Vec<Finished>| {
            names
                .iter()
                .any(|name| all.iter().all(|check| check.name != *name))
        };
        let finished = self
            .finished
            .lock()
            .and_then(|all| self.grown.wait_while(all, is_early));
        finished.expect("no lane panics").clone()
    }
}

/// Returns the checks that the names choose and the checks that they need, in the order of the list.
fn choose(names: &[String]) -> Vec<&'static Check> {
    let is_named = |wanted: &str| names.iter().any(|name| name == wanted);
    let mut chosen: Vec<&Check> = Vec::new();
    for check in CHECKS.iter().rev() {
        let is_in_tier = match check.tier {
            Tier::First => names.is_empty(),
            Tier::Second => is_named(ALL),
            Tier::Named => false,
        };
        // `all` includes the first tier's tests, whose build would replace its wasm modules.
        if check.tier == Tier::First && is_named(ALL) {
            continue;
        }
        let is_needed = chosen.iter().any(|later| later.after.contains(&check.name));
        if is_in_tier || is_needed || is_named(check.name) {
            chosen.insert(0, check);
        }
    }
    chosen
}

/// Runs the checks phase by phase. `passes` runs one check.
fn in_lanes(
    checks: &[&Check],
    missing: &[&Program],
    passes: impl Fn(&Check) -> bool + Sync,
) -> Vec<Finished> {
    let results = Results::default();
    let run_lane = |lane| {
        let mut checks = checks.to_vec();
        checks.retain(|check| check.lane == lane);
        in_order(&checks, missing, &results, &passes);
    };
    for lanes in PHASES {
        thread::scope(|scope| {
            for &lane in lanes {
                scope.spawn(move || run_lane(lane));
            }
        });
    }
    results.after(&[])
}

/// Runs checks one after the other, and adds their results. A check waits for its input from the other lane.
fn in_order(
    checks: &[&Check],
    missing: &[&Program],
    results: &Results,
    passes: impl Fn(&Check) -> bool,
) {
    for check in checks {
        let status = match check.obstacle(missing, &results.after(check.after)) {
            Some(status) => status,
            None if passes(check) => Status::Passed,
            None => Status::Failed,
        };
        match &status {
            Status::Skipped(reason) => check.report(&format!("SKIPPED: {reason}")),
            Status::Impossible => check.report("skipped: it runs only on Linux"),
            // The check's own process has printed the line, with its times.
            Status::Passed | Status::Failed | Status::Warned => {}
        }
        let name = check.name;
        results.add(Finished { name, status });
    }
}

/// Turns the failures that another version of Rust may have caused into warnings.
fn allow_for_another_rust(finished: &mut [Finished]) {
    for Finished { name, status } in finished {
        if *status == Status::Failed && FOR_PINNED_RUST.contains(name) {
            *status = Status::Warned;
            let version = toolchain::PINNED;
            println!(
                "warning: the check {name} did not pass, which is an error only with Rust {version}; to be sure: cargo +{version} xtask test {name}"
            );
        }
    }
}

fn counts(finished: &[Finished]) -> String {
    let count = |status| finished.iter().filter(|it| it.status == status).count();
    let (passed, failed) = (count(Status::Passed), count(Status::Failed));
    let warned = count(Status::Warned);
    let skipped = finished.len() - passed - failed - warned;
    let mut line = format!("{passed} passed, {failed} failed, {skipped} skipped");
    if warned > 0 {
        let _ = write!(line, ", {warned} with warnings");
    }
    line
}

/// Fails if a check has failed, or was skipped although this system can have it.
fn conclusion(finished: &[Finished], missing: &[&Program]) -> Outcome {
    let open = finished.iter();
    let open = open.filter(|check| matches!(check.status, Status::Failed | Status::Skipped(_)));
    let names: Vec<&str> = open.map(|check| check.name).collect();
    if names.is_empty() {
        return Ok(());
    }
    let mut hint = format!("to run them: cargo xtask test {}", names.join(" "));
    if !missing.is_empty() {
        let _ = write!(hint, "\n{}", programs::not_found(missing));
    }
    let what = format!("these checks did not pass: {}", names.join(", "));
    Err(Failure::new(what, hint))
}

#[cfg(test)]
mod tests;
