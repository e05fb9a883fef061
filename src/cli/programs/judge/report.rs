//! Writes a run as a single HTML file that works offline.

use std::path::Path;

use raftarium_judge::Run;

use crate::CliError;
use crate::output::{Force, Format, Output};

pub(crate) const USUAL_NAME: &str = "raftarium-report.html";
/// The report's HTML template. `cargo xtask viewer` builds it from `www/src/features/report`. It is committed, so that
/// Cargo alone can build the program.
const VIEWER: &str = include_str!("viewer.html");
/// The placeholder in the template that is replaced by the run's JSON.
const NO_RUN: &str = r#"{"judged_run":0}"#;

/// Writes a report whose name may be a default. A name that the user gave was compared with the inputs at the start.
pub(crate) fn write(run: &Run, file: &Path, force: Force) -> Result<(), CliError> {
    Output::new(file, Format::Report, &[], force)?.write(html(run))
}

pub(crate) fn html(run: &Run) -> String {
    let json = serde_json::to_string(run).expect("a run is plain data");
    // Escape `<`, so that a replica's output can't close the HTML element that holds the run.
    VIEWER.replacen(NO_RUN, &json.replace('<', "\\u003c"), 1)
}
