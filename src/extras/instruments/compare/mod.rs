//! Two settings, A and B, each run with the same seeds in the same situation.
//!
//! A seed gives both runs the same clocks, the same operations and the same moment of the fault. So
//! the runs are compared in pairs, which shows a difference with fewer seeds than two separate
//! samples would.

mod cast;
mod gauge;
mod situation;
mod statistics;

use raftarium_sim::Recording;
use raftarium_sim::scenario::{Protocol, ScenarioError, Timers};
use serde::{Deserialize, Serialize};

pub use self::gauge::{Measure, Measured};
use self::situation::Script;
pub(crate) use self::situation::Situation;
pub use self::statistics::{Contrast, Difference};

/// A request to compare two settings.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct CompareOrder {
    /// The situation that every run goes through.
    pub situation: Situation,
    /// The settings A and B.
    pub sides: [Tuning; 2],
}

/// The settings of one side, for all replicas and the whole run.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Tuning {
    /// Heartbeats and election timeouts.
    pub timing: Timers,
    /// The extensions in use.
    pub protocol: Protocol,
}

/// The results of the seeds run so far.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct CompareReport {
    /// The runs with A and with B, for the seeds from 1 on.
    pub pairs: Vec<[Measured; 2]>,
    /// The statistical comparison of A and B for each measure. A measure is omitted if no seed gives a
    /// comparable value on both sides.
    pub contrasts: Vec<Contrast>,
    /// How long each run is measured, in microseconds.
    pub measured_us: u64,
    /// The number of recorded actions that are left out of all runs, because they come too late or can't be
    /// repeated with other seeds and settings.
    pub left_out: usize,
}

/// A comparison in progress. The caller decides how many seeds are enough.
#[derive(Debug)]
pub struct Experiment {
    script: Script,
    pairs: Vec<[Measured; 2]>,
}

impl Experiment {
    /// Starts a comparison. No seed is run yet.
    ///
    /// # Errors
    /// Returns the first error in the request, with its field.
    pub fn new(order: CompareOrder) -> Result<Self, ScenarioError> {
        Ok(Self {
            script: Script::new(order)?,
            pairs: Vec::new(),
        })
    }

    /// Runs the next seed with A and with B.
    pub fn run_pair(&mut self) {
        let runs = self.script.play(self.pairs.len() as u64 + 1);
        self.pairs.push(runs.map(|run| run.measured));
    }

    /// Returns recordings of exactly the runs that are measured for a seed, with A and with B.
    pub fn recordings(&self, seed: u64) -> [Recording; 2] {
        self.script.play(seed).map(|run| run.recording)
    }

    /// Returns the results of the seeds run so far.
    pub fn report(&self) -> CompareReport {
        let contrast = |measure| Contrast::of(measure, &self.pairs);
        CompareReport {
            pairs: self.pairs.clone(),
            contrasts: Measure::ALL.into_iter().filter_map(contrast).collect(),
            measured_us: self.script.window_us.end - self.script.window_us.start,
            left_out: self.script.left_out,
        }
    }
}
