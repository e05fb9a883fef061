//! A run as one HTML file, which opens offline.

use std::path::Path;

use raftarium::judge::Run;

use crate::cli::{Fault, files};

pub(in crate::cli) const USUAL_NAME: &str = "raftarium-report.html";
/// `cargo xtask viewer` makes it of `www/src/report`. It is committed, so that Cargo alone builds the program.
const VIEWER: &str = include_str!("viewer.html");
/// Where the run belongs.
const NO_RUN: &str = r#"{"judged_run":0}"#;

pub(in crate::cli) fn write(run: &Run, file: &Path) -> Result<(), Fault> {
    let json = serde_json::to_string(run).expect("a run is plain data");
    // Without `<`, nothing that a replica wrote can end the element that holds the run.
    files::write(
        file,
        &VIEWER.replacen(NO_RUN, &json.replace('<', "\\u003c"), 1),
    )
}
