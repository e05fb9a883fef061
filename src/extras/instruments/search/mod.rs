//! “Break it from here” and “Can this happen?”: tries random futures of one moment until one violates a
//! property or reaches a goal, and then shrinks that future.
//!
//! The [adversary](raftarium_adversary) generates busy worlds and changes their settings freely. Here the world
//! is the user's own and is often idle, so the search keeps its settings and adds its own requests.
//!
//! A flaw often breaks a lesser property before it does the harm that a reader expects. The search then goes on
//! past that property, with the action `set_stopped_by`, so that the page can replay the result.

mod draw;
mod future;
mod harm;
mod shrink;
mod tally;

use raftarium_raft::rng::Pcg32;
use raftarium_sentence::Text;
use raftarium_sim::{Goal, Intervention, Moment, Recording};
use serde::{Deserialize, Serialize};

use self::future::{Future, Move, Present};
pub(crate) use self::tally::Tried;
pub use self::tally::{FaultKind, Stopped};
use super::past::{Past, RequestError, within};

/// The number of events after which the search stops looking for a flaw's harm, and keeps the first violation.
const HARM_EVENTS_MAX: u64 = 1_500_000;

/// A request for a search: the goal, and the faults that may be used.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SearchOrder {
    /// The recording of the run. The search continues the branch that the page shows.
    pub recording: Recording,
    /// The moment at which the futures begin.
    pub from: Moment,
    /// The goal to reach. If `None`, the search looks for any violated property, or a cluster that stays
    /// stuck after the faults are over.
    #[serde(default)]
    pub goal: Option<Goal>,
    /// The kinds of faults that the search may use.
    pub faults: Vec<FaultKind>,
    /// The maximum number of faults in a future. Requests and repairs do not count.
    pub faults_max: u64,
    /// The maximum length of a future, in microseconds.
    pub for_us: u64,
    /// The seed from which the futures are drawn.
    pub seed: u64,
}

/// The progress and the result of a search.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SearchReport {
    /// The number of futures run, including those for shrinking.
    pub worlds: u64,
    /// The total number of events in all futures.
    pub events: u64,
    /// The elapsed real time in milliseconds. The caller, who has a clock, fills it in.
    pub ms: u32,
    /// True while the search is still improving the action sequence that it found.
    pub shrinking: bool,
    /// The number of faults of each kind that were injected, summed over all futures up to the first
    /// successful one.
    pub tried: Vec<Tried>,
    /// Sentences that list the kinds of events that occurred in no future.
    pub never: Vec<Text>,
    /// For each part of an `all` goal, the number of futures in which it held at some time.
    pub parts: Vec<u64>,
    /// For each property, the number of futures that broke it first, and did not reach the goal.
    pub stopped: Vec<Stopped>,
    /// The shortest action sequence found so far that reaches the goal or, in a search without a goal,
    /// violates a property.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub find: Option<Find>,
}

/// The actions that reach the goal or violate a property.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Find {
    /// The interventions from the search's starting moment on. Empty if none is needed.
    pub interventions: Vec<Intervention>,
    /// The moment at which the goal is reached or the property is violated.
    pub at: Moment,
    /// The name of the violated property, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub property: Option<&'static str>,
    /// The number of actions before shrinking.
    pub actions_before: usize,
    /// The number of futures that were run until the first one succeeded.
    pub worlds: u64,
}

/// Tries random continuations of the run until one reaches the goal or, in a search without a goal, violates
/// a property. Then shrinks that continuation. Calls `should_continue` after each continuation, and stops early if it
/// returns false.
///
/// # Errors
/// Returns the first error in the request.
pub fn search(
    order: &SearchOrder,
    mut should_continue: impl FnMut(&SearchReport) -> bool,
) -> Result<SearchReport, RequestError> {
    within("faults_max", order.faults_max, 0..=1_000)?;
    within("for_us", order.for_us, 1..=3_600_000_000)?;
    let parts = order.goal.iter().flat_map(|it| it.all.iter().flatten());
    let goals = order.goal.iter().chain(parts.clone()).cloned().collect();
    let mut past = Past::new(&order.recording, goals, order.from.at_us)?;
    past.go_to(order.from)?;
    let present = Present::new(past, order);
    let mut rng = Pcg32::fork(order.seed, "search", 0);
    let mut report = SearchReport::blank(&order.faults, parts.count());

    // First try just waiting, because no solution can be shorter than one without actions.
    let mut future = Future::new(&present);
    future.wait(order.for_us);
    let going_on = present.towards(None);
    let mut start = &present;
    loop {
        report.count(&future);
        report.tally(&future);
        if future.is_found() {
            improve(future, &mut rng, &mut report, should_continue);
            return Ok(report);
        }
        if present.world.violation().is_some() || !should_continue(&report) {
            return Ok(report);
        }
        if future.world.violation().is_some() && future.world.flaws().any_ever() {
            start = &going_on;
        }
        future = draw::future(start, &mut rng);
    }
}

/// Looks for the harm that a flaw promises, and shrinks a future so that it keeps that harm. Falls back on the
/// violation that was found.
fn improve(
    found: Future<'_>,
    rng: &mut Pcg32,
    report: &mut SearchReport,
    mut should_continue: impl FnMut(&SearchReport) -> bool,
) {
    let present = found.present;
    let may_go_on = present.order.goal.is_none() && present.world.violation().is_none();
    if may_go_on && let Some(start) = found.towards_harm() {
        report.announce(&found);
        let events_max = report.events + HARM_EVENTS_MAX;
        // The same moves may already lead to the harm.
        let first = start.going_on.iter().cloned().map(Move::Do);
        let mut future = Future::new(&start);
        future.play(&first.chain(found.moves.clone()).collect::<Vec<_>>());
        while report.events < events_max {
            report.count(&future);
            if future.is_found() {
                return shrink::shrink(future, rng, report, should_continue);
            }
            if !should_continue(report) {
                report.shrinking = false;
                return;
            }
            future = draw::future(&start, rng);
        }
    }
    shrink::shrink(found, rng, report, should_continue);
}
