//! The end of the command: its report and its exit status.

use std::io::ErrorKind;
use std::path::Path;

use raftarium_judge::Run;

use super::options::Options;
use super::report;
use crate::{CliError, Exit};

/// Returns `exit`, or an error if printing failed, or if all runs passed but the requested report could not
/// be written.
pub(super) fn conclude(
    exit: Exit,
    printed: Result<(), CliError>,
    lacks_report: bool,
) -> Result<Exit, CliError> {
    match printed {
        // The exit status is the verdict, even if the reader of a pipe did not wait for it.
        Err(CliError::Output(error)) if error.kind() == ErrorKind::BrokenPipe => {}
        printed => printed?,
    }
    if exit == Exit::Clean && lacks_report {
        return Err(CliError::option(
            "--out",
            "no run failed, but the report could not be written",
        ));
    }
    Ok(exit)
}

/// Writes the report if the user requested it or the run failed, and returns its name. A write error is only
/// printed, so that a read-only folder does not hide the verdict.
pub(super) fn write_report(run: &Run, options: &Options) -> Option<String> {
    let usual = run.failure.as_ref().map(|_| Path::new(report::USUAL_NAME));
    let file = options.report.as_deref().or(usual)?;
    let written = report::write(run, file, options.force)
        .map_err(|error| eprintln!("raftarium: no report: {error}"));
    written.ok().map(|()| file.display().to_string())
}
