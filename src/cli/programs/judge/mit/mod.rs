//! `raftarium judge --protocol mit`: builds a solution of MIT's Raft lab, and judges it.
//!
//! [`layout`] finds the student's package, [`overlay`] puts our Go code from the folder `go` around it, and [`build`]
//! runs the compiler. [`peers`] runs the result in virtual time. The checks are in `raftarium_judge::mit`.

mod build;
mod layout;
mod overlay;
mod peers;
mod source;

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::{self, Write};
use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;

use build::{Binary, Build};
use layout::Layout;
use peers::Peers;
use raftarium_judge::evidence::Finding;
use raftarium_judge::mit::{Lab, Tally, Watch, lock_step};
use raftarium_judge::stages::Stage;
use raftarium_judge::{Run, Settings};

use super::adapter::{Adapter, Timing};
use super::options::{Choice, Options};
use super::processes::system;
use super::program::quoted;
use super::stages;
use crate::programs::virtual_time;
use crate::{CliError, Exit};

/// The parts A to D of the lab.
const PARTS: [Stage; 4] = [
    Stage::Elections,
    Stage::Repair,
    Stage::Disk,
    Stage::Snapshots,
];

/// The share of a core that one run needs if its peers sleep between events.
const RUN_LOAD: f64 = 0.25;

/// A solution that is ready to run.
struct Solution {
    /// The path that the user gave.
    path: OsString,
    binary: Binary,
    timing: Timing,
    /// The number of cores that one run needs in real time.
    cpu_load: f64,
    lab: Lab,
    tallies: Mutex<BTreeMap<Option<Stage>, Tally>>,
}

pub(super) fn run(
    options: &Options,
    stop: &Arc<AtomicBool>,
    out: &mut impl Write,
) -> Result<Exit, CliError> {
    let path = &options.course.files[0];
    let layout = Layout::find(path);
    let lacks_part_d = layout.as_ref().is_ok_and(|layout| !layout.has_snapshots());
    let names_part_d = options.stages.contains(&Choice::One(Stage::Snapshots));
    let offered = &PARTS[..PARTS.len() - usize::from(lacks_part_d && !names_part_d)];
    let prepare = || -> Result<Option<Arc<dyn Adapter>>, CliError> {
        if lacks_part_d && names_part_d {
            let cause = "this year's lab has no part D, because its tester never calls Snapshot; its parts are 2A, 2B and 2C";
            return Err(CliError::file(path, cause));
        }
        let solution = layout.and_then(|layout| Solution::build(options, path, &layout));
        Ok(Some(Arc::new(
            solution.map_err(|cause| CliError::file(path, cause))?,
        )))
    };
    stages::run_with(options, offered, prepare, stop, out)
}

impl Solution {
    fn build(options: &Options, path: &Path, layout: &Layout) -> Result<Self, String> {
        let _progress = virtual_time::building();
        let build = Build::plan(layout)?;
        let (binary, timing) = match (!options.real_time).then(|| build.for_virtual_time()) {
            Some(Ok(binary)) => (binary, Timing::Virtual),
            None => (build.for_real_time()?, Timing::Real),
            Some(Err(reason)) => (build.for_real_time()?, Timing::Fallback(reason.to_string())),
        };
        if let (Timing::Fallback(reason), Some(option)) = (&timing, options.needs_virtual_time()) {
            return Err(format!("{option} can't be used, because {reason}"));
        }
        Ok(Self {
            path: path.into(),
            cpu_load: if timing == Timing::Virtual {
                0.0
            } else {
                cpu_load(&binary)
            },
            binary,
            timing,
            lab: Lab {
                root: source::with_slashes(&layout.root),
                ignores_old_commands: layout.is_of_2021(),
                ignores_saved_snapshot: layout.is_of_2021(),
                is_lab_2: layout.is_lab_2(),
            },
            tallies: Mutex::default(),
        })
    }

    fn count(&self, settings: &Settings, tally: &Tally) {
        self.tallies().entry(settings.stage).or_default().add(tally);
    }

    fn tallies(&self) -> MutexGuard<'_, BTreeMap<Option<Stage>, Tally>> {
        self.tallies.lock().expect("adding counts does not panic")
    }
}

/// Returns the number of cores that one run needs. On a busy machine it is more, since runs that are made side by side
/// would all be undecided.
fn cpu_load(binary: &Binary) -> f64 {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let cores = f64::from(u16::try_from(cores).unwrap_or(u16::MAX));
    let load = system::load_average().and_then(|load| load.parse::<f64>().ok());
    let crowding = (load.unwrap_or(0.0) / cores).max(1.0);
    (RUN_LOAD + 5.0 * binary.idle_load().unwrap_or(0.0)) * crowding
}

impl Adapter for Solution {
    fn program(&self) -> Vec<OsString> {
        vec![self.binary.program.path.clone().into()]
    }

    fn arguments(&self) -> String {
        let clock = if self.timing == Timing::Real {
            "--real-time "
        } else {
            ""
        };
        format!(
            "{clock}--protocol mit {}",
            quoted(std::slice::from_ref(&self.path))
        )
    }

    fn part(&self, stage: Stage) -> Option<String> {
        self.lab.part(stage)
    }

    fn timing(&self) -> &Timing {
        &self.timing
    }

    fn in_lock_step(
        &self,
        settings: &Settings,
        go_on: &dyn Fn() -> bool,
    ) -> io::Result<Option<Run>> {
        let mut peers = Peers::new(&self.binary.program, settings, go_on)?;
        let run = lock_step::run(settings, self.lab.clone(), &mut peers).map(|(mut run, tally)| {
            peers.review(&mut run);
            self.count(settings, &tally);
            run
        });
        peers.close().map(|()| run)
    }

    fn runs(&self) -> u64 {
        if self.timing == Timing::Virtual {
            50
        } else {
            6
        }
    }

    fn cpu_load(&self) -> f64 {
        self.cpu_load
    }

    fn adjust(&self, settings: &mut Settings) {
        raftarium_judge::mit::adjust(settings);
    }

    fn watch(&self, settings: &Settings) -> Watch {
        Watch::new(settings, self.lab.clone())
    }

    fn review(&self, settings: &Settings, watch: Watch, run: &mut Run) {
        self.count(settings, &watch.finish(run));
    }

    fn amend(&self, stage: Stage, findings: &mut Vec<Finding>) {
        self.tallies()
            .entry(Some(stage))
            .or_default()
            .amend(stage, findings);
    }
}
