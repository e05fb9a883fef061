//! The three ways in which a run can end.
//!
//! | ending | example | `RunResult` |
//! |---|---|---|
//! | it has a verdict | the replicas pass, or elect no leader | `Ok(Some(Finished))` |
//! | it is interrupted | the user presses Ctrl-C | `Ok(None)` |
//! | the program can't be judged | the program does not exist | `Err(RunError)` |

use std::ffi::OsString;
use std::io;

use raftarium_course::processes::{Escape, Verdict};
use raftarium_judge::failure::Doubt;

use crate::CliError;
use crate::programs::judge::options::Options;
use crate::programs::judge::program::{quoted, unstartable};

pub(super) type RunResult = Result<Option<Finished>, RunError>;

/// A run that has reached its end.
pub(super) struct Finished {
    pub(super) verdict: Verdict,
    /// Present if the run has failed, but a busy machine may be to blame.
    pub(super) doubt: Option<Doubt>,
}

/// The reason why a program can't be judged at all.
#[derive(Debug, thiserror::Error)]
pub(super) enum RunError {
    /// A process, or something that it needs, such as a socket, could not be set up.
    #[error(transparent)]
    Start(#[from] io::Error),
    /// A replica did something that virtual time does not allow, such as starting a thread.
    #[error("{0}")]
    Escape(Escape),
}

impl RunError {
    /// Returns the error for the user, with the command for real time if that may work.
    pub(super) fn explain(self, options: &Options) -> CliError {
        match self {
            Self::Start(error) => unstartable(&options.program, &error),
            Self::Escape(escape) if escape.allows_real_time() => {
                let command = real_time_command(options);
                let message = format!("{escape}\nTo judge it in real time: {command}");
                CliError::option("--lock-step", message)
            }
            Self::Escape(_) => CliError::option("--protocol course", self),
        }
    }
}

/// Returns the command that judges the same program on the same files, without `--lock-step`.
fn real_time_command(options: &Options) -> String {
    let files: Vec<OsString> = options.course.files.iter().map(OsString::from).collect();
    let program = options.subject();
    format!(
        "raftarium judge --protocol course {} {program}",
        quoted(&files)
    )
}
