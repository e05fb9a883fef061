//! The adversary is a randomized tester that tries to break the cluster with many kinds of faults.
//!
//! # A run
//!
//! From a seed, the adversary generates a whole world: the number of replicas, Raft's extensions, the
//! network, disks and clocks, and the clients' requests. It also draws the faults. A run has two phases, as
//! in the simulator of `TigerBeetle`:
//!
//! - the **fault phase**: the [nemesis](https://jepsen.io) injects faults of some kinds, one
//!   after another, while the cluster works. No committed entry may be lost and no client may
//!   receive a wrong answer: *safety*;
//! - the **liveness phase**: the faults stop for a connected quorum, while the other replicas
//!   stay dead or cut off. Within a time limit there is a leader, all requests are answered, and
//!   the surviving replicas have converged to the same state: *liveness*.
//!
//! ```
//! use raftarium_adversary::{Changes, simulate};
//!
//! let result = simulate(17, &Changes::default());
//! assert_eq!(result.failure, None);
//! ```
//!
//! # A failure is data
//!
//! Every action goes through [`World::apply`](raftarium_sim::World::apply) and is recorded. So a run is a
//! [`Case`]: a recording with its end and its failure, which can be saved as a file and replayed event by
//! event. A panic in the core is caught (except in wasm, where that is impossible) and is a failure like any
//! other.
//!
//! # Always and sometimes
//!
//! The properties of [`property`](raftarium_sim::property) and of [`CHECKED`] must always hold. Each of the
//! [`GOALS`] must be reached somewhere in a [`Campaign`] of many seeds: a campaign in which no leader ever
//! crashed would prove little about leader crashes.
//!
//! # Files
//!
//! | file | contents |
//! |---|---|
//! | `draw` | generates the world |
//! | `nemesis` | draws the faults: their kinds, those that depend on the world's state, and scripted attacks |
//! | `run` | applies the faults to the world |
//! | `liveness` | chooses the surviving replicas, and checks that they converge |
//! | `monitor`, `log_oracle` | checks beyond the world's own: against the log, and with the [complete checker](raftarium_history) |
//! | `coverage` | the coverage goals |
//! | [`replay()`] | repeats a saved run, and checks it again |
//! | [`shrink()`] | reduces a failing run to the shortest scenario that fails |
//! | `campaign` | sums up many runs, and merges campaigns |
//!
//! # Limits
//!
//! The random choices are not coverage-guided: nothing steers them to code that was never reached. If
//! sessions expire, clients can't know the outcome of some commands. The log oracle needs those outcomes, so
//! it then defers to the complete checker of [`history`](raftarium_history), which may run out of steps without
//! a verdict. The fault phase can leave a cluster without a working quorum, for example by requesting a
//! membership that can't work. Such a run has no liveness phase.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

mod broken;
mod campaign;
mod coverage;
mod draw;
mod liveness;
mod log_oracle;
mod monitor;
mod nemesis;
mod replay;
mod run;
mod shrink;

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

use broken::Broken;
pub use broken::CHECKED;
pub use campaign::{Campaign, MergeError};
pub(crate) use coverage::Coverage;
pub use coverage::{GOALS, Goal};
use draw::{Drawn, Trust};
use nemesis::Nemesis;
use raftarium_raft::flaw::Flaw;
use raftarium_runs::case::{Case, End, Failure, LivenessCore};
use raftarium_sim::scenario::{ReadMode, Rules};
pub use replay::{ReplayedEvent, replay};
use run::Run;
pub use shrink::simpler::renumbered;
pub use shrink::{Effort, ShrinkError, Shrunk, shrink};

/// Changes to the protocol of a seed's run. The default is none.
#[derive(Clone, Debug, Default)]
pub struct Changes {
    /// A rule that all replicas break on purpose.
    pub flaw: Option<Flaw>,
    /// The further rules.
    pub rules: Rules,
    /// True if candidates do not catch up, as in the paper.
    pub without_catch_up: bool,
}

/// The result of a run.
#[derive(Clone, Debug)]
pub struct RunResult {
    /// How often each goal was reached.
    pub coverage: Coverage,
    /// The digest of all events of the run.
    pub digest: u64,
    /// The failure that was found, if any.
    pub failure: Option<Failure>,
    /// The run as a case that can be replayed.
    pub case: Case,
}

/// Simulates the run for one seed, which must be at most 2^53 − 1.
///
/// # Panics
/// In wasm, if the core panics. On other targets such a panic is reported as a failure.
pub fn simulate(seed: u64, changes: &Changes) -> RunResult {
    let Drawn {
        mut scenario,
        mut trust,
    } = draw::scenario(seed);
    scenario.flaw = changes.flaw;
    scenario.rules = changes.rules.clone();
    scenario.candidates_catch_up &= !changes.without_catch_up;
    if scenario.rules.has_no_opening_entry() {
        scenario.protocol.reads = ReadMode::Log {};
        trust = Trust::Needless;
    }
    let mut nemesis = Nemesis::new(seed, trust);
    let mut run = Run::new(scenario, seed);
    let mut rest = None;
    let outcome = guarded(|| {
        run.run_fault_phase(&mut nemesis)?;
        run.run_liveness_phase(seed, &mut rest)
    });
    let failure = outcome.err().map(|broken| broken.at(&run.world));
    RunResult {
        digest: run.world.digest(),
        case: Case {
            end: End {
                events: run.world.events(),
                at_us: run.world.now_us(),
                rest: run.rest_to_check(rest, failure.as_ref()),
            },
            recording: run.recording(),
            failure: failure.clone(),
        },
        coverage: run.monitor.seen,
        failure,
    }
}

impl Run {
    /// Returns the replicas that a replay of this run must check for convergence at its end. Returns `None`
    /// if the run failed before it reached that check. A panic during the check counts as reaching it.
    fn rest_to_check(
        &self,
        rest: Option<LivenessCore>,
        failure: Option<&Failure>,
    ) -> Option<LivenessCore> {
        rest.filter(|_| self.is_at_rest || failure.is_none_or(is_about_rest))
    }
}

/// True if the violated property is one of those that are checked at the end of the liveness phase.
fn is_about_rest(failure: &Failure) -> bool {
    liveness::CHECKED_AT_REST
        .iter()
        .any(|it| it.name == failure.property)
}

/// Runs the closure, and converts a panic into a violation of `no-panic`.
fn guarded<T>(inside: impl FnOnce() -> Result<T, Broken>) -> Result<T, Broken> {
    catch_unwind(AssertUnwindSafe(inside)).unwrap_or_else(|panic| {
        let message = message_of(&*panic);
        Err(Broken::new(broken::NO_PANIC, message))
    })
}

fn message_of(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<&str>().map(ToString::to_string);
    let message = text.or_else(|| panic.downcast_ref::<String>().cloned());
    message.unwrap_or_else(|| "a panic without a message".into())
}
