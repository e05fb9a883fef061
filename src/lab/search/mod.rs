//! “Break it from here” and “Can this happen?”: random futures of one moment, until one breaks a property or
//! reaches a goal. That one is then made as short as it can be.
//!
//! The [adversary](crate::adversary) draws busy worlds and changes their settings as it likes. Here the world is
//! somebody's own and is often quiet, so the search keeps its settings, and brings the requests itself.

mod draw;
mod future;
mod shrink;
mod tally;

use serde::{Deserialize, Serialize};

use self::future::{Future, Present};
pub use self::tally::{FaultKind, Stopped, Tried};
use super::past::{OrderError, Past, within};
use crate::rng::Pcg32;
use crate::sim::{Goal, Intervention, Moment, Recording};

/// What to look for, and by which means.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SearchOrder {
    /// Its shown branch is the past of all futures.
    pub recording: Recording,
    /// Where the futures begin.
    pub from: Moment,
    /// Without one: any broken property, or a cluster that stays stuck when the faults are over.
    #[serde(default)]
    pub goal: Option<Goal>,
    /// What may go wrong.
    pub faults: Vec<FaultKind>,
    /// How many faults a future has at most. Requests and repairs do not count.
    pub faults_max: u64,
    /// How long a future lasts at most.
    pub for_us: u64,
    /// Decides which futures are drawn.
    pub seed: u64,
}

/// How a search stands.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SearchReport {
    /// How many futures were played, those for shrinking too.
    pub worlds: u64,
    /// How many events they had together.
    pub events: u64,
    /// How long it has taken. Whoever has a clock fills it in.
    pub ms: u32,
    /// Whether the find is still being shortened.
    pub shrinking: bool,
    /// The faults in all futures until the find.
    pub tried: Vec<Tried>,
    /// What happened in none of them, as sentences.
    pub never: Vec<&'static str>,
    /// For a goal `all`: in how many futures each of its parts held at some time.
    pub parts: Vec<u64>,
    /// The futures that ended at a broken property before they could reach the goal.
    pub stopped: Vec<Stopped>,
    /// The shortest way so far.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub find: Option<Find>,
}

/// A way to what was sought.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Find {
    /// What is done from the order's moment on. Empty if it comes by itself.
    pub interventions: Vec<Intervention>,
    /// When it has happened.
    pub at: Moment,
    /// The property that is broken then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub property: Option<&'static str>,
    /// How many actions the way had when it was found.
    pub actions_before: usize,
    /// How many futures it took to find.
    pub worlds: u64,
}

/// Searches until a find is shrunk, or until `go_on`, which is asked after each future, says no.
///
/// # Errors
/// The first fault of the order.
pub fn search(
    order: &SearchOrder,
    mut go_on: impl FnMut(&SearchReport) -> bool,
) -> Result<SearchReport, OrderError> {
    within("faults_max", order.faults_max, 0..=1_000)?;
    within("for_us", order.for_us, 1..=3_600_000_000)?;
    let parts = order.goal.iter().flat_map(|it| it.all.iter().flatten());
    let goals = order.goal.iter().chain(parts.clone()).cloned().collect();
    let mut past = Past::new(&order.recording, goals, order.from.at_us)?;
    past.go_to(order.from)?;
    let present = Present::new(past, order);
    let mut dice = Pcg32::fork(order.seed, "search", 0);
    let mut report = SearchReport::blank(&order.faults, parts.count());

    // The first future is left alone: no way is shorter than to wait.
    let mut future = Future::new(&present);
    future.wait(order.for_us);
    loop {
        report.count(&future);
        report.tally(&future);
        if future.is_found() {
            shrink::shrink(future, &mut dice, &mut report, go_on);
            return Ok(report);
        }
        if present.world.violation().is_some() || !go_on(&report) {
            return Ok(report);
        }
        future = draw::future(&present, &mut dice);
    }
}
