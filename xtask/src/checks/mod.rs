//! `cargo xtask test`: chooses the checks, runs those that can run, and counts the results.

mod changed;
pub(crate) mod choice;
mod commands;
mod filter;
pub(crate) mod group;
mod list;
mod long_lines;
mod queue;
#[cfg(test)]
mod readers;
pub(crate) mod single;
#[cfg(test)]
mod targets;
mod totals;
mod wide;
mod wine;

use std::fmt::Write as _;
use std::fs;
use std::process::Command;

use self::changed::Input;
use self::choice::{Choice, Options};
use self::group::Group;
use self::list::{CHECKS, FOR_PINNED_RUST};
use crate::process::{Failure, Outcome, target};
use crate::programs::{self, CHROMEDRIVER, CHROMIUM, NODE, NPM, Program};
use crate::{chromium, toolchain};

const ALL_ADDS: &str = "\
`cargo xtask test all` adds the judge, the command line, stories, all page tests, more seeds, optimised wasm,
Firefox and WebKit, embedding in other sites, and the linters.";

struct Check {
    name: &'static str,
    about: &'static str,
    group: Group,
    /// `changed` runs the check if a file of one of these kinds has changed.
    inputs: &'static [Input],
    needs: &'static [&'static Program],
    /// The earlier checks that build the input of this one. They are chosen with it, and must pass.
    built_by: &'static [&'static str],
    /// The earlier checks that must not run beside this one, if they are chosen.
    after: &'static [&'static str],
    /// True if the check can fail on a busy machine. Such checks mostly wait, so they run side by side at the end.
    /// One that fails is repeated once, alone.
    is_in_real_time: bool,
    /// Does the set-up, and returns the commands to run.
    commands: fn() -> Result<Vec<Command>, Failure>,
}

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

struct Finished {
    name: &'static str,
    status: Status,
    /// True if the check has failed once, so that `status` is that of its second run.
    was_repeated: bool,
}

/// Runs the chosen checks. A failing check does not stop the others.
///
/// A group and `changed` print one line per check, and show a check's output only if it failed. Named checks run one after the
/// other, and print their output as they run.
pub(crate) fn run(options: &Options) -> Outcome {
    let choice = Choice::parse(&options.names)?;
    choice.allow_filter(&options.filter)?;
    let chosen = choice.checks()?;
    choose_seed(&chosen, options.seed)?;
    let possible = chosen.iter().filter(|check| check.is_possible());
    let needs: Vec<_> = possible.flat_map(|check| check.needs).copied().collect();
    let missing = provide(&needs)?;
    if !missing.is_empty() {
        println!("{}.", programs::not_found(&missing));
        println!("The checks that need these programs are skipped.\n");
    }
    let mut finished = if choice.is_by_name() {
        let passes = |check: &Check| single::spawn_openly(check, &options.filter);
        queue::run(&chosen, &missing, 1, passes)
    } else {
        println!(
            "The checks may take minutes. Their output goes to {}.\n",
            target().join("checks").display()
        );
        queue::run(&chosen, &missing, queue::WORKERS, single::spawn_quietly)
    };
    if !toolchain::is_pinned() {
        allow_for_another_rust(&mut finished);
    }
    println!("\n{}", counts(&finished));
    for line in repeats(&finished) {
        println!("{line}");
    }
    if let Some(cost) = totals::cost() {
        println!("{cost}");
    }
    conclusion(&finished, &missing, &options.filter)?;
    if choice.groups == [Group::First] {
        println!(
            "These checks passed {} tests.\n{ALL_ADDS}",
            passed_tests(&chosen)?
        );
    }
    Ok(())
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
        let name = self.built_by.iter().find(|name| !has_passed(name))?;
        let reason = format!("it needs the check {name}, which did not pass");
        Some(Status::Skipped(reason))
    }

    /// Prints the check's line of the results.
    fn report(&self, result: &str) {
        println!("{:<16} {} … {result}", self.name, self.about);
    }

    fn report_if_skipped(&self, status: &Status) {
        match status {
            Status::Skipped(reason) => self.report(&format!("SKIPPED: {reason}")),
            Status::Impossible => self.report("skipped: it runs only on Linux"),
            // The check's own process has printed the line, with its times.
            Status::Passed | Status::Failed | Status::Warned => {}
        }
    }
}

/// Provides the programs that the checks need, and returns those that are still missing.
fn provide(needs: &[&'static Program]) -> Result<Vec<&'static Program>, Failure> {
    // Too few checks run without Node.js to be worth the wait.
    if needs.contains(&&NODE) {
        programs::require(&[&NODE, &NPM])?;
    }
    let mut missing = programs::provide(needs);
    let needs_pair = needs.contains(&&CHROMEDRIVER) || missing.contains(&&CHROMIUM);
    if needs_pair && NODE.find().is_some() {
        if chromium::provide()? {
            missing.retain(|program| !chromium::is_in_pair(program));
        } else if !missing.contains(&&CHROMEDRIVER) {
            missing.push(&CHROMEDRIVER);
        }
    }
    Ok(missing)
}

/// Fixes and prints the first seed, if one of the checks takes new seeds.
fn choose_seed(checks: &[&Check], named: Option<u64>) -> Outcome {
    if let Some(seed) = named {
        wide::FIRST_SEED.get_or_init(|| seed);
    }
    if checks.iter().any(|check| check.group == Group::Wide) {
        let seed = wide::first_seed();
        println!("The random tests begin at seed {seed}. To repeat them, add --seed {seed}\n");
    } else if named.is_some() {
        return Err(Failure::new(
            "these checks have fixed seeds",
            "--seed is for `wide` and its parts",
        ));
    }
    Ok(())
}

/// Returns the number of tests that have passed in checks that ran quietly.
fn passed_tests(checks: &[&Check]) -> Result<usize, Failure> {
    let mut count = 0;
    for check in checks {
        let path = single::log_of(check);
        let output = fs::read(&path).map_err(|error| Failure::file(&path, &error))?;
        count += totals::passed_tests(&String::from_utf8_lossy(&output));
    }
    Ok(count)
}

/// Turns the failures that another version of Rust may have caused into warnings.
fn allow_for_another_rust(finished: &mut [Finished]) {
    for Finished { name, status, .. } in finished {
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

/// Returns a line of the summary for each check that has run twice.
fn repeats(finished: &[Finished]) -> Vec<String> {
    let repeated = finished.iter().filter(|check| check.was_repeated);
    let line = |check: &Finished| {
        let result = match check.status {
            Status::Passed => "passed",
            _ => "failed again",
        };
        format!(
            "The check {} depends on real time. It failed, was repeated alone, and {result}.",
            check.name
        )
    };
    repeated.map(line).collect()
}

/// Fails if a check has failed, or was skipped although this system can have it.
fn conclusion(finished: &[Finished], missing: &[&Program], filter: &[String]) -> Outcome {
    let open = finished.iter();
    let open = open.filter(|check| matches!(check.status, Status::Failed | Status::Skipped(_)));
    let names: Vec<&str> = open.map(|check| check.name).collect();
    if names.is_empty() {
        return Ok(());
    }
    let mut hint = format!("to run them: cargo xtask test {}", names.join(" "));
    if CHECKS
        .iter()
        .any(|check| check.group == Group::Wide && names.contains(&check.name))
    {
        let _ = write!(hint, " --seed {}", wide::first_seed());
    }
    if names.iter().any(|name| filter::WITH_FILTER.contains(name)) {
        hint.push_str(&filter::as_typed(filter));
    }
    if !missing.is_empty() {
        let _ = write!(hint, "\n{}", programs::not_found(missing));
    }
    let what = format!("these checks did not pass: {}", names.join(", "));
    Err(Failure::new(what, hint))
}

#[cfg(test)]
mod tests;
