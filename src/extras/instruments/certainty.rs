//! Answers “Since when was the failure certain?” It continues the run from earlier moments with other seeds,
//! and counts how many of these continuations (“futures”) fail.
//!
//! This is a sample and no proof: a moment is called certain if all futures tried from it, and from each
//! later moment, have failed. Random choices made before the moment stay fixed, such as running timers and
//! whether the messages in flight will be lost. Futures without the later actions often find the decisive
//! action, and futures with them show how much depended on luck.

use std::collections::BTreeSet;

use raftarium_raft::{ReplicaId, Term};
use raftarium_sim::action::Action;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::{Goal, Moment, Recording};
use serde::{Deserialize, Serialize};

use super::past::{Past, RequestError, election_us, within};

/// The distance from the earliest sampled moment to the failure, in events.
const EVENTS_BACK: u64 = 8_192;
/// The maximum number of actions before the failure at which extra moments are sampled, one just before and
/// one just after each. The probability of the failure often jumps at an action.
const ACTIONS_MAX: usize = 8;

/// A request to find the moment from which a failure was certain.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct CertaintyOrder {
    /// The recording whose shown branch contains the failure.
    pub recording: Recording,
    /// The moment by which the failure has happened.
    pub at: Moment,
    /// The outcome that counts as the failure. A future must reach it at most one election timeout after
    /// `at`.
    pub outcome: CertaintyOutcome,
    /// The time in microseconds from which reaching the goal counts as the failure. It is set if a search
    /// found the failure, because the goal may have held for other reasons before the search began.
    #[serde(default)]
    pub from_us: Option<u64>,
    /// The number of continuations, each with its own seed, to run from each sampled moment.
    pub futures: u64,
    /// If true, the scenario's remaining actions, and the recorded ones up to `at` except changes of seed,
    /// are still applied at their times. If false, futures run without actions.
    #[serde(default)]
    pub keep_actions: bool,
}

/// The outcome that counts as the failure.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum CertaintyOutcome {
    /// This goal is reached.
    Goal(Box<Goal>),
    /// A replica starts an election, and does not win it.
    LostElection {
        /// The candidate.
        replica: ReplicaId,
        /// The election's term.
        term: Term,
    },
}

/// The probability of the failure at each moment sampled so far.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct CertaintyReport {
    /// The total number of continuations that were run, from all moments.
    pub worlds: u64,
    /// The total number of events in all futures.
    pub events: u64,
    /// The elapsed real time in milliseconds. The caller, who has a clock, fills it in.
    pub ms: u32,
    /// The sampled moments, earliest first.
    pub points: Vec<Likelihood>,
    /// The earliest sampled moment from which every continuation failed, as did those from all later moments.
    /// It is set only when sampling has finished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certain: Option<Likelihood>,
}

/// How many of the continuations from one moment ended in the failure.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Likelihood {
    /// The moment.
    pub at: Moment,
    /// The number of futures that were run.
    pub tried: u64,
    /// The number of futures that failed.
    pub failed: u64,
}

/// Estimates how likely a failure was at earlier moments of the run, by continuing from each with many seeds.
/// Samples the latest moment first, and calls `on_progress` after each continuation.
///
/// # Errors
/// Returns the first error in the request.
pub fn certainty(
    order: &CertaintyOrder,
    mut on_progress: impl FnMut(&CertaintyReport),
) -> Result<CertaintyReport, RequestError> {
    within("futures", order.futures, 1..=100_000)?;
    let earliest = Trial::earliest(order)?;
    let mut report = CertaintyReport::default();
    let mut moments = earliest.clone().moments_to_sample()?;
    while let Some(events) = moments.pop().or_else(|| report.moment_in_doubt()) {
        let mut start = earliest.clone();
        start.go_to(events)?;
        let (at, mut failed) = (Moment::of(&start.past.world), 0);
        for seed in 1..=order.futures {
            let mut future = start.clone();
            failed += u64::from(future.fails(seed));
            report.worlds += 1;
            report.events += future.past.world.events() - events;
            on_progress(&report);
        }
        let (tried, place) = (
            order.futures,
            report.points.partition_point(|it| it.at < at),
        );
        report
            .points
            .insert(place, Likelihood { at, tried, failed });
    }
    let certain = report.points.iter().rev();
    report.certain = certain
        .take_while(|it| it.failed == it.tried)
        .last()
        .copied();
    Ok(report)
}

impl CertaintyReport {
    /// Returns the event count to sample next, to narrow down when the failure became certain. It lies
    /// halfway between the last sampled moment at which the failure could be avoided and the following one.
    /// Returns `None` once those are one event apart.
    fn moment_in_doubt(&self) -> Option<u64> {
        let open = self.points.iter().rposition(|it| it.failed < it.tried)?;
        let (from, to) = (self.points[open].at, self.points.get(open + 1)?.at);
        Some(from.events.midpoint(to.events)).filter(|&it| it > from.events)
    }
}

/// A world, and the evidence for the outcome seen in it so far.
#[derive(Clone)]
struct Trial<'a> {
    order: &'a CertaintyOrder,
    past: Past,
    has_started_election: bool,
    winner: Option<ReplicaId>,
}

impl<'a> Trial<'a> {
    fn earliest(order: &'a CertaintyOrder) -> Result<Self, RequestError> {
        let begin = |goals, from_us| {
            let past = Past::new(&order.recording, goals, from_us)?;
            let mut trial = Self {
                order,
                past,
                has_started_election: false,
                winner: None,
            };
            trial.go_to(order.at.events.saturating_sub(EVENTS_BACK))?;
            Ok(trial)
        };
        let plain = begin(Vec::new(), 0)?;
        match &order.outcome {
            CertaintyOutcome::Goal(goal) => {
                let from_us = order.from_us.unwrap_or(plain.past.world.now_us());
                begin(vec![(**goal).clone()], from_us)
            }
            CertaintyOutcome::LostElection { .. } => Ok(plain),
        }
    }

    /// Returns the moments to sample as ascending event counts: an even grid, and both sides of each of the
    /// last actions.
    fn moments_to_sample(mut self) -> Result<Vec<u64>, RequestError> {
        let (first, last) = (self.past.world.events(), self.order.at.events);
        let mut acted = Vec::new();
        for events in first..last {
            self.past.step()?;
            let notices = self.past.world.take_notices();
            if notices
                .iter()
                .any(|it| matches!(it.what, TraceEvent::Done { .. }))
            {
                acted.push([events, events + 1]);
            }
        }
        let grid = (0..=12).map(|it| first + (last - first) * it / 12);
        let acted = acted.into_iter().rev().take(ACTIONS_MAX).flatten();
        let moments: BTreeSet<u64> = grid.chain(acted).collect();
        Ok(moments.into_iter().collect())
    }

    fn go_to(&mut self, events: u64) -> Result<(), RequestError> {
        while self.past.world.events() < events {
            self.past.step()?;
            self.is_decided();
        }
        Ok(())
    }

    fn fails(&mut self, seed: u64) -> bool {
        let Past { world, pending } = &mut self.past;
        let end_us = self.order.at.at_us + election_us(world);
        // Drop the recorded actions that follow the failure. Also drop the recording's own `Reseed` actions,
        // which would make all futures alike again.
        pending.retain(|it| {
            it.after_events < self.order.at.events && !matches!(it.action, Action::Reseed { .. })
        });
        if !self.order.keep_actions {
            // The failure may come after another violation, which must not stop the future.
            pending.retain(|it| matches!(it.action, Action::SetStoppedBy { .. }));
            world.cancel_timed_actions();
        }
        // Restart the goal from this moment, so that an earlier event of the same kind does not count as the
        // failure.
        if let CertaintyOutcome::Goal(goal) = &self.order.outcome
            && goal.event.is_some()
            && self.order.from_us.is_none()
            && world.events() < self.order.at.events
        {
            world.pursue(vec![(**goal).clone()], world.now_us()).ok();
        }
        // Ignore a refusal: a world that has stopped at a violation is judged in its current state.
        world.apply(Action::Reseed { seed }).ok();
        while !self.is_decided() {
            let Past { world, pending } = &mut self.past;
            if !world.step_until(pending.front().map_or(end_us, |it| it.at_us)) {
                let Some(next) = pending.pop_front() else {
                    break;
                };
                world.advance(next.at_us);
                // In this future the action may be impossible.
                world.apply(next.action).ok();
            }
        }
        match self.order.outcome {
            CertaintyOutcome::Goal(_) => self.is_decided(),
            CertaintyOutcome::LostElection { replica, .. } => {
                self.has_started_election && self.winner != Some(replica)
            }
        }
    }

    /// Processes the notices of the last event, and returns true if later events can't change the outcome.
    fn is_decided(&mut self) -> bool {
        let notices = self.past.world.take_notices();
        let CertaintyOutcome::LostElection { replica, term } = self.order.outcome else {
            return self.past.world.goals().iter().any(|it| it.holds);
        };
        for notice in notices {
            self.has_started_election |=
                notice.what == TraceEvent::ElectionStarted { replica, term };
            if let TraceEvent::LeaderElected { replica, term: won } = notice.what
                && won == term
            {
                self.winner = Some(replica);
            }
        }
        self.has_started_election && self.winner.is_some()
    }
}
