//! The interface of code that the judge has to wrap before it can run.

use std::ffi::OsString;
use std::io;

use raftarium_judge::evidence::Finding;
use raftarium_judge::mit::Watch;
use raftarium_judge::stages::Stage;
use raftarium_judge::{Run, Settings};

/// The clock of an adapter's runs.
#[derive(PartialEq, Eq)]
pub(super) enum Timing {
    Virtual,
    /// The user has asked for real time.
    Real,
    /// Real time is used for this reason.
    Fallback(String),
}

/// Runs code that is not a program of its own, such as a solution of MIT's lab, as a replica.
pub(super) trait Adapter: Send + Sync {
    /// Returns the command that starts one replica.
    fn program(&self) -> Vec<OsString>;
    /// Returns the arguments of `judge` that name the user's code, quoted for a shell.
    fn arguments(&self) -> String;
    /// Returns the name that the user knows a stage by, if it has one of its own.
    fn part(&self, stage: Stage) -> Option<String>;
    /// Returns the clock of the runs.
    fn timing(&self) -> &Timing;
    /// Makes a run in virtual time. Returns `None` if `go_on` has cancelled it.
    fn in_lock_step(
        &self,
        settings: &Settings,
        go_on: &dyn Fn() -> bool,
    ) -> io::Result<Option<Run>>;
    /// Returns the default number of runs for a stage.
    fn runs(&self) -> u64;
    /// Returns the number of cores that one run in real time keeps busy.
    fn cpu_load(&self) -> f64;
    /// Changes the settings of a stage. The user's options are applied afterwards, and they alone set the stretch.
    fn adjust(&self, settings: &mut Settings);
    /// Returns the watch that receives the replicas' output in one run in real time, before the judge does.
    fn watch(&self, settings: &Settings) -> Watch;
    /// Adds the verdict of the watch to a finished run.
    fn review(&self, settings: &Settings, watch: Watch, run: &mut Run);
    /// Changes the table of what the runs of a stage have shown, after they have all passed.
    fn amend(&self, stage: Stage, findings: &mut Vec<Finding>);
}
