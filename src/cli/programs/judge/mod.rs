//! `raftarium judge`: runs the user's program as a cluster, and judges it. The judging itself is in
//! `src/extras/judge`.
//!
//! That package has no I/O, and this folder supplies it. `options` becomes a `campaign`, which spreads the seeds over
//! threads. For each run, `processes` starts the replicas, and their lines and the judge's orders are passed back and
//! forth. `summary` counts the verdicts, `failing` explains each kind of failure once, and `report` saves a run with its
//! viewer. `stages`, `mit` and `course` are the variations for their protocols.

#![expect(clippy::disallowed_types, reason = "processes live in real time")]

mod adapter;
mod campaign;
mod course;
mod ending;
mod excerpt;
mod failing;
mod findings;
mod mit;
mod options;
mod processes;
mod program;
mod progress;
pub(crate) mod report;
mod runner;
mod shared_files;
mod stages;
mod summary;

use std::io::Write;

use campaign::{Judged, judge};
use ending::{conclude, write_report};
use options::Protocol;
pub(crate) use options::{Options, interval_seconds};
pub(crate) use program::{quoted, unquoted};

use super::go::packages;
use crate::output::{self, Format, Output};
use crate::terminal::Text;
use crate::{CliError, Exit, signals, write_json};

pub(crate) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    check_outputs(options)?;
    let stop = signals::interrupt()?;
    options.check_protocol()?;
    let options = &match options.test {
        Some(test) => options.for_test(test)?,
        None => options.clone(),
    };
    match options.course.protocol {
        Protocol::Course => return course::run(options, &stop, out),
        Protocol::Mit => return mit::run(options, &stop, out),
        Protocol::Maelstrom if options.stages.is_empty() => options.check()?,
        Protocol::Maelstrom => return stages::run(options, &stop, out),
    }
    let Judged { mut summary, shown } = judge(options, &stop)?;
    summary.report = shown.and_then(|run| write_report(&run, options));
    let printed = if options.json {
        write_json(&summary, out)
    } else {
        let mut text = Text::for_stdout();
        summary.print(&mut text);
        text.print(out).map_err(CliError::from)
    };
    let exit = match summary.failures[..] {
        [] if summary.clean => Exit::Clean,
        [] => Exit::Cut,
        _ => Exit::Violated,
    };
    conclude(
        exit,
        printed,
        options.report.is_some() && summary.report.is_none(),
    )
}

/// Refuses an output that would replace the program, a test file or the other output.
fn check_outputs(options: &Options) -> Result<(), CliError> {
    output::refuse_dash("--out", options.report.as_deref())?;
    output::refuse_dash("--gradescope", options.gradescope.as_deref())?;
    let mut inputs = program::files(&options.program);
    inputs.extend_from_slice(&options.course.files);
    if matches!(options.course.protocol, Protocol::Mit) {
        inputs.extend(
            options
                .course
                .files
                .iter()
                .flat_map(|lab| packages::sources(lab)),
        );
    }
    let report = Output::optional(
        options.report.as_deref(),
        Format::Report,
        &inputs,
        options.force,
    )?;
    let results = Output::optional(
        options.gradescope.as_deref(),
        Format::Gradescope,
        &inputs,
        options.force,
    )?;
    match (report, results) {
        (Some(report), Some(results)) => report.keep_apart(&results),
        _ => Ok(()),
    }
}
