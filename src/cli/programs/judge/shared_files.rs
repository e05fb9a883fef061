//! Protects a program from a false verdict when it keeps its state in the working directory, which all runs share.
//!
//! Many programs merely write a log there, and their users want that log. So nothing changes until a run fails while
//! files change. Two short runs without faults then show whether those files do harm. If they may, the campaign starts
//! again, and each run gets a working directory of its own. That directory has links to everything in the real one,
//! except for those files. The judge itself never changes or removes a file of the user.

use std::collections::VecDeque;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use raftarium_judge::failure::{Cause, Doubt, Kind};
use raftarium_judge::{Allowed, Required, Run, Settings, short};

use super::processes::mirror::Files;
use super::processes::system;
use super::runner::Runner;

/// The maximum number of files and folders that are examined, in breadth-first order.
const ENTRIES_MAX: usize = 20_000;
/// Folders in which tools keep their own files.
const TOOLS_FOLDERS: [&str; 4] = [".git", "__pycache__", "node_modules", "target"];
const PROBE_US: u64 = 1_000_000;

const ADVICE: &str = "A replica should keep its state in the folder that the variable \
                      RAFTARIUM_FOLDER names: that folder is empty at the start of each run, and \
                      survives a kill";

/// Watches the working directory during a campaign.
pub(super) struct SharedFiles {
    /// Only files that were modified after this time count as changed.
    since: SystemTime,
    /// The files that changed during the two probe runs, which have no faults.
    files: Files,
    finding: Finding,
    /// True if the failing run or a probe run read a value that none of its own clients had written.
    has_foreign_values: bool,
    /// True if the failing run or a probe run got past startup in the shared directory.
    has_served: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Finding {
    Unknown,
    /// Files changed, but the probe runs gave no reason to blame them for the failure.
    Harmless,
    /// The runs so far may have disturbed each other.
    Suspect,
    /// Each run has a working directory of its own.
    Separated,
}

impl SharedFiles {
    pub(super) fn new() -> Self {
        Self {
            since: SystemTime::now(),
            files: Files::new(),
            finding: Finding::Unknown,
            has_foreign_values: false,
            has_served: false,
        }
    }

    /// Checks whether files in the shared working directory may have caused a run's failure, which can take
    /// two extra runs. Returns false if the run must not count, and the campaign has to start again with
    /// separate directories. If directories are already separate and the failure may still be due to such
    /// files, marks the run as undecided.
    pub(super) fn admits(&mut self, runner: &Runner, settings: &Settings, run: &mut Run) -> bool {
        let Some(failure) = run
            .failure
            .as_ref()
            .filter(|failure| failure.kind != Kind::Form)
        else {
            return self.finding != Finding::Suspect;
        };
        let is_at_start = failure.is_at_start;
        match self.finding {
            // An adapter's replicas work in their own folders.
            Finding::Unknown if runner.options.adapter.is_some() => {}
            Finding::Unknown if !changed_since(self.since).is_empty() => {
                // The next seeds are already running, and would disturb the probe runs and change files too.
                runner.alone(|runner| self.probe(runner, settings, run));
            }
            Finding::Separated => {
                // The program may find the real directory by an absolute path, or need a file that was left out.
                let still_shares = self.has_foreign_values && !changed_since(self.since).is_empty();
                if still_shares || is_at_start && self.has_served {
                    run.leave_undecided(Doubt::SharedFiles);
                }
            }
            _ => {}
        }
        self.finding != Finding::Suspect
    }

    fn probe(&mut self, runner: &Runner, settings: &Settings, failing: &Run) {
        let calm = Settings {
            allowed: Allowed::default(),
            required: Required::default(),
            time_us: PROBE_US,
            only: None,
            ..settings.clone()
        };
        // A named test needs its own cluster and its kills, so it is repeated as it is.
        let probes = [1, 2].map(|step| {
            if settings.test.is_some() {
                settings.clone()
            } else {
                runner.options.for_seed(&calm, settings.seed ^ step)
            }
        });
        let begin = SystemTime::now();
        // If the program can't be started any more, the next run of the campaign reports that.
        let probes = runner.all(&probes).unwrap_or_default();
        // Keep only the files that changed again during the probe runs. The others were probably written by
        // an editor or a build.
        self.files = changed_since(begin);
        let runs = probes.iter().chain([failing]);
        let mut failures = runs.clone().filter_map(|run| run.failure.as_ref());
        self.has_foreign_values = failures.any(|failure| failure.may_be(Cause::ForeignValue));
        self.has_served = runs.into_iter().any(|run| {
            run.failure
                .as_ref()
                .is_none_or(|failure| !failure.is_at_start)
        });
        let is_disturbed =
            self.has_foreign_values || probes.iter().any(|run| run.failure.is_some());
        self.finding = if is_disturbed && !self.files.is_empty() {
            Finding::Suspect
        } else {
            Finding::Harmless
        };
    }

    /// If the campaign has to start again, switches to separate working directories, and returns the files to
    /// leave out of them. Otherwise returns `None`.
    pub(super) fn separate(&mut self) -> Option<Files> {
        if self.finding != Finding::Suspect {
            return None;
        }
        let left_out = changed_since(self.since);
        (self.finding, self.since) = (Finding::Separated, SystemTime::now());
        Some(left_out)
    }

    /// Returns the note for the user, if the changed files made a difference. Otherwise a compiler or an editor may
    /// have written them.
    pub(super) fn note(&self, still_fails: bool) -> Option<String> {
        if self.finding != Finding::Separated || still_fails && !self.has_foreign_values {
            return None;
        }
        let first = short(&self.files.first()?.to_string_lossy());
        let files = match self.files.len() - 1 {
            0 => first,
            1 => format!("{first} and one other file"),
            others => format!("{first} and {others} other files"),
        };
        let outcome = if system::HAS_LINKS {
            "Files there outlive a run and reach the next one, so the judge started again, and \
             gave each run a working directory of its own"
        } else {
            "Files there outlive a run and reach the next one"
        };
        Some(format!(
            "{files} changed in the working directory, which all runs share. {outcome}. {ADVICE}."
        ))
    }
}

/// Returns the files in the working directory and below it that have changed since this time. Skips
/// `TOOLS_FOLDERS` and the judge's own files.
fn changed_since(since: SystemTime) -> Files {
    let mut changed = Files::new();
    let (mut folders, mut budget) = (VecDeque::from([PathBuf::new()]), ENTRIES_MAX);
    while budget > 0
        && let Some(folder) = folders.pop_front()
    {
        let entries = fs::read_dir(Path::new(".").join(&folder))
            .into_iter()
            .flatten();
        for entry in entries.flatten().take(budget) {
            budget -= 1;
            let name = entry.file_name();
            // The names of the judge's own reports and temporary folders have this prefix.
            let is_ours = name.to_string_lossy().starts_with("raftarium-");
            match entry.metadata() {
                _ if is_ours || TOOLS_FOLDERS.iter().any(|tool| name == *tool) => {}
                Ok(file) if file.is_dir() => folders.push_back(folder.join(name)),
                Ok(file) if file.is_file() && file.modified().is_ok_and(|at| at >= since) => {
                    changed.insert(folder.join(name));
                }
                _ => {}
            }
        }
    }
    changed
}
