//! The command line: the page's features without a browser, at full speed.
//!
//! Each subcommand is a module with its options and a function `run`, which writes the output and returns an
//! [`Exit`]. Only [`main`] turns that into an exit status:
//!
//! | status | meaning |
//! |---|---|
//! | 0 | the work is complete, and every check passed |
//! | 1 | a check failed |
//! | 2 | the input or the arguments are bad, or the output could not be written |
//! | 3 | undecided or incomplete: a limit was reached, or `judge` was interrupted |
//! | 141 | the output pipe was closed before there was a verdict |

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]
#![forbid(unsafe_code)]

mod course;
mod export;
mod figure;
mod files;
mod flaws;
mod grade;
mod graded;
mod help;
mod import;
mod input;
mod linearizable;
mod link;
mod new;
mod notes;
mod notices;
mod output;
mod picture;
mod programs;
mod replay;
mod run;
mod scenarios;
mod seeds;
mod shrink;
mod signals;
mod source;
mod story;
mod swarm;
mod terminal;
mod usage;
mod work;

use std::error::Error;
use std::fmt;
use std::io::{self, Write};
use std::ops::RangeInclusive;
use std::path::Path;
use std::process::ExitCode;
use std::str::FromStr;

use clap::{FromArgMatches as _, Parser, Subcommand};
use raftarium_history::Value;
use raftarium_runs::case::Failure;
use raftarium_sim::property::violation::{Violation, blamed_disks};
use raftarium_sim::{Timeline, World};

use self::programs::{go_test, judge, maelstrom};

/// Test your Raft under faults, read its logs, and simulate clusters.
#[derive(Parser)]
#[command(name = "raftarium", version, arg_required_else_help = true)]
struct CommandLine {
    #[command(subcommand)]
    command: Command,
}

// `help::groups` orders the subcommands in the help, and `help::topics` has their examples. A summary has room
// for 64 characters.
#[derive(Subcommand)]
enum Command {
    /// Test your replicas, in any language, as a cluster with faults.
    Judge(judge::Options),
    /// Run a Go package's own tests, such as MIT's, in virtual time.
    GoTest(go_test::Options),
    /// Write a starter in which to build your Raft, stage by stage.
    New(new::Options),
    /// Run `judge` with the options of `maelstrom test`.
    Test(maelstrom::Options),
    /// Read the logs of a run from elsewhere, and write a report.
    Import(import::Options),
    /// Simulate a scenario, a story or a link, and print what happens.
    Run(run::Options),
    /// Check whether a history of operations is linearizable.
    Linearizable(linearizable::Options),
    /// List the shipped scenarios.
    Scenarios,
    /// Run CS3700's or CS4730's test files with the simulated Raft.
    Course(course::Options),
    /// Grade the codes that students have handed in for an exercise.
    Grade(grade::Options),
    /// Answer questions about a table of logs, or draw it.
    Figure(figure::Options),
    /// Check a story with a real cluster, or draw it.
    Story(story::Options),
    // The summary is at the options, which the npm package shares.
    Notes(notes::Options),
    /// Write a simulated run as a diagram, a trace or a history.
    Export(export::Options),
    /// Print a link that opens a scenario or a recording in the page.
    Link(link::Options),
    /// Test the simulated Raft with random faults and many seeds.
    Swarm(swarm::Options),
    /// Replay a seed of `swarm` or a recording, and check it again.
    Replay(replay::Options),
    /// Shrink a failing simulated run to a short scenario.
    Shrink(shrink::Options),
    /// List the bugs that can be switched on in the simulated Raft.
    Flaws(flaws::Options),
    /// Print a shell's script for completing commands and options.
    Completions(help::CompletionsOptions),
    /// Print the man page.
    Man,
}

impl Command {
    /// True if the user gave `-` for an output file of a command that also prints a summary.
    fn prints_file(&self) -> bool {
        match self {
            Self::Import(options) => options.prints_file(),
            Self::Replay(options) => options.prints_file(),
            Self::Shrink(options) => options.prints_file(),
            _ => false,
        }
    }
}

/// The result of a subcommand that ended without an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Exit {
    /// Every check passed.
    Clean,
    /// A check failed: for example, a property was broken or a history is not linearizable.
    Violated,
    /// The result is incomplete or undecided.
    Cut,
}

impl Exit {
    /// Returns `Violated` if the run ended with a `failure`, or if the world broke a property and continued.
    /// Otherwise returns `Clean`.
    fn after(failure: Option<&Failure>, world: &World) -> Self {
        Self::clean_if(failure.is_none() && world.broken().is_empty())
    }

    fn clean_if(is_clean: bool) -> Self {
        if is_clean {
            Self::Clean
        } else {
            Self::Violated
        }
    }
}

/// Prints the properties that were broken without ending the run, the stranded followers (which have less of
/// the log than they acknowledged), and the disks that have lost data.
fn print_damage(world: &World, out: &mut impl Write) -> io::Result<()> {
    for violation in world.broken() {
        let name = violation.blamed_property().name;
        writeln!(out, "the run continued after breaking {name}: {violation}")?;
    }
    let stranded = world.stranded_followers();
    for follower in &stranded {
        writeln!(out, "{}", notices::stranded(follower))?;
    }
    // A late reply can strand a follower too. So don't blame the disks if followers are stranded and the only
    // violations concern the match index.
    let mut broken = world.broken().iter().chain(world.violation());
    let is_explained = !stranded.is_empty()
        && broken.all(|violation| matches!(violation, Violation::MatchIndex { .. }));
    if let Some(blame) = blamed_disks(world.forgetful())
        && !is_explained
    {
        writeln!(out, "{}", blame.english())?;
    }
    Ok(())
}

/// An error that prevents a subcommand from doing its work.
#[derive(Debug, thiserror::Error)]
enum CliError {
    #[error(
        "there is no shipped scenario \"{name}\"{near}; `raftarium scenarios` lists them",
        name = .0,
        near = scenarios::near(.0)
    )]
    Unknown(String),
    /// The name of a bad file or option, and the error about it.
    #[error("{0}: {1}")]
    Input(String, Box<dyn Error>),
    #[error(transparent)]
    Settings(raftarium_sim::scenario::ScenarioError),
    #[error(transparent)]
    Import(#[from] raftarium_import::ImportError),
    #[error("key {key:#} is not decided after {after}")]
    Undecided { key: Value, after: String },
    #[error("cannot write the output: {}", files::unwritten(.0))]
    Output(#[from] io::Error),
}

impl CliError {
    fn file(file: &Path, error: impl Into<Box<dyn Error>>) -> Self {
        Self::Input(file.display().to_string(), error.into())
    }

    fn option(option: &str, error: impl Into<Box<dyn Error>>) -> Self {
        Self::Input(option.into(), error.into())
    }
}

/// The exit status of a process whose output pipe was closed, as a shell reports it for SIGPIPE.
const CLOSED_PIPE_STATUS: u8 = 141;

/// Runs the subcommand that the arguments of the process name.
fn main() -> ExitCode {
    let mut out: io::BufWriter<Box<dyn Write>> = io::BufWriter::new(Box::new(io::stdout().lock()));
    if let Some(format) = notes::pandoc_format() {
        return status(notes::run_filter(&format, &mut out), out.flush()).into();
    }
    let matches = help::command().try_get_matches();
    let command = match matches.and_then(|matches| CommandLine::from_arg_matches(&matches)) {
        Ok(line) => line.command,
        Err(usage) if usage.use_stderr() => usage::explain(usage).exit(),
        // Clap returns the help and the version as errors too.
        Err(text) => return status(Ok(Exit::Clean), text.print()).into(),
    };
    // A file on the standard output must stay readable, so the command's other lines make way.
    if command.prints_file() {
        out = io::BufWriter::new(Box::new(io::stderr()));
    }
    let done = match command {
        Command::Run(options) => run::run(&options, &mut out),
        Command::Scenarios => scenarios::run(&mut out),
        Command::Linearizable(options) => linearizable::run(&options, &mut out),
        Command::Flaws(options) => flaws::run(&options, &mut out),
        Command::Swarm(options) => swarm::run(&options, &mut out),
        Command::Course(options) => course::run(&options, &mut out),
        Command::Grade(options) => grade::run(&options, &mut out),
        Command::Judge(options) if options.lacks_program() => usage::missing_program().exit(),
        Command::Judge(options) => judge::run(&options, &mut out),
        Command::GoTest(options) => go_test::run(&options, &mut out),
        Command::New(options) => new::run(&options, &mut out),
        Command::Test(options) => maelstrom::run(&options, &mut out),
        Command::Import(options) => import::run(&options, &mut out),
        Command::Replay(options) => replay::run(&options, &mut out),
        Command::Export(options) => export::run(&options, &mut out),
        Command::Figure(options) => figure::run(&options, &mut out),
        Command::Story(options) => story::run(&options, &mut out),
        Command::Notes(options) => notes::run(&options, &mut out),
        Command::Link(options) => link::run(&options, &mut out),
        Command::Shrink(options) => shrink::run(&options, &mut out),
        Command::Completions(options) => help::completions(&options, &mut out),
        Command::Man => help::man(&mut out),
    };
    status(done, out.flush()).into()
}

/// Returns the exit status for the result of a subcommand and of the last write of its output, and prints the error
/// if there is one.
fn status(done: Result<Exit, CliError>, flushed: io::Result<()>) -> u8 {
    let is_closed = |error: &io::Error| error.kind() == io::ErrorKind::BrokenPipe;
    let done = match flushed {
        Err(error) if !is_closed(&error) => done.and(Err(error.into())),
        // The verdict holds even if the reader of a pipe did not wait for it.
        _ => done,
    };
    match done {
        Ok(Exit::Clean) if signals::was_interrupted() => 3,
        Ok(Exit::Clean) => 0,
        Ok(Exit::Violated) => 1,
        Ok(Exit::Cut) => 3,
        // The subcommand stopped at a write, before it had returned a verdict.
        Err(CliError::Output(error)) if is_closed(&error) => CLOSED_PIPE_STATUS,
        Err(error) => {
            // The standard error may be closed or full too, and `eprintln!` would panic.
            let _ = writeln!(io::stderr(), "raftarium: {error}");
            let is_undecided = matches!(error, CliError::Undecided { .. });
            if is_undecided { 3 } else { 2 }
        }
    }
}

/// Returns a "did you mean" suffix for an error message, or an empty string if no name is similar to `typed`.
fn did_you_mean<'a>(typed: &str, names: impl Iterator<Item = &'a str>) -> String {
    /// The similarity above which a name is suggested. Clap uses the same threshold.
    const ALIKE_MIN: f64 = 0.7;
    let alike = names.map(|name| (strsim::jaro(typed, name), name));
    let best = alike.max_by(|(one, _), (other, _)| one.total_cmp(other));
    let best = best.filter(|(alike, _)| *alike > ALIKE_MIN);
    best.map_or_else(String::new, |(_, name)| format!("; did you mean `{name}`?"))
}

/// The greatest seed. JavaScript must be able to represent every seed exactly.
const SEED_MAX: u64 = raftarium_raft::NUMBER_MAX;
/// The upper bound for numeric options that have no other limit.
const COUNT_MAX: u64 = 1_000_000_000_000_000;

/// Returns a parser for a whole number in a range, both ends included. The options that take one whole number
/// share it, so that they have the same error message.
fn number_in<T>(
    range: RangeInclusive<T>,
) -> impl Fn(&str) -> Result<T, String> + Clone + Send + Sync
where
    T: FromStr + PartialOrd + fmt::Display + Clone + Send + Sync,
{
    move |text| {
        let number = text.parse().ok();
        number
            .filter(|number| range.contains(number))
            .ok_or_else(|| {
                let (low, high) = (range.start(), range.end());
                format!("write a whole number from {low} to {high}")
            })
    }
}

fn breaks(failure: &Failure) -> String {
    let (property, event) = (&failure.property, failure.event);
    // Some descriptions begin with the event too.
    let what = failure.what.strip_prefix(&format!("event {event}: "));
    format!(
        "breaks {property} at event {event}: {}",
        what.unwrap_or(&failure.what)
    )
}

/// Returns the time from which the current branch is known to differ from its recording, in microseconds.
fn differs_from_us(timeline: &Timeline) -> Option<u64> {
    let branches = timeline.branches();
    let shown = branches
        .branches
        .into_iter()
        .find(|it| it.id == branches.shown);
    shown?.differs_from_us
}

/// Returns the warning that a run differs from its recording from `from_us` on.
fn differs(from_us: u64) -> String {
    let from = raftarium_text::seconds(from_us);
    format!("made by another version of Raftarium, or by hand: the run differs from {from} on")
}

/// Writes one JSON value as one line.
fn write_json(value: &impl serde::Serialize, out: &mut impl Write) -> Result<(), CliError> {
    serde_json::to_writer(&mut *out, value).map_err(io::Error::from)?;
    writeln!(out)?;
    Ok(())
}
