//! Shrinks a failing run to the shortest scenario that still violates the same property.
//!
//! The run is converted to a [plan], which lists each action with its virtual time. Parts of the plan are
//! then removed as long as the property is still violated: actions, in ever smaller chunks (Zeller and
//! Hildebrandt 2002: delta debugging); replicas and clients; the workload, in favour of explicit requests;
//! settings, in favour of the defaults; and time. Removing anything changes all later random draws, so any
//! seed that fails is accepted.
//!
//! The result is a scenario with timed actions where possible. A scenario can't name a single message, which
//! has no number before it is sent, nor a point between two events of the same microsecond. If the failure
//! needs either, the actions remain interventions.

mod plan;
pub(crate) mod simpler;

use plan::{Ending, Plan, PlannedAction};
use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use raftarium_runs::case::{Case, End, Failure};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Scenario;
use raftarium_sim::{Recording, ReplayError};

use super::broken::NO_PANIC;
use super::run::Run;
use super::{guarded, is_about_rest};

/// How much later than the best case so far a simplified case may fail and still be accepted, in
/// microseconds.
const GRACE_US: u64 = 200_000;
/// The pause between the last fault and the liveness phase, in microseconds.
const LULL_US: u64 = 100_000;

/// If removing actions leaves a plan with at most this many, and that plan does not fail with its own seed,
/// other seeds are tried.
const ACTIONS_FEW: usize = 6;
/// The maximum number of characters of the failure's description that are copied into the shrunk scenario's
/// `story` text.
const WHAT_CHARS_MAX: usize = 1_000;

/// The limits on the work that shrinking may do.
#[derive(Clone, Copy, Debug)]
pub struct Effort {
    /// Upper bound on the worlds to run.
    pub worlds_max: u64,
    /// The number of other seeds to try if a simplified run does not fail with its own seed.
    pub seeds: u64,
}

impl Default for Effort {
    fn default() -> Self {
        Self {
            worlds_max: 4_000,
            seeds: 10,
        }
    }
}

/// The shortest failing run that was found.
#[derive(Clone, Debug)]
pub struct Shrunk {
    /// The shrunk case, which violates the same property. If that property is checked in the liveness phase,
    /// the interventions that set up the phase come last.
    pub case: Case,
    /// True if the scenario contains all actions. If false, the failure needs something that a scenario can't
    /// express, and all actions are interventions.
    pub is_scenario: bool,
    /// The number of worlds that were run.
    pub worlds: u64,
    /// True if nothing more could be removed. False if the effort ran out first.
    pub minimal: bool,
}

/// The reason why a case can't be shrunk.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ShrinkError {
    /// The case can't be replayed.
    #[error("recording.{0}")]
    Replay(#[from] ReplayError),
    /// The case does not fail.
    #[error("this run breaks no property")]
    Clean,
    /// The failure does not recur when the run is converted to a plan.
    #[error(
        "the run does not break {1} when it is replayed from its actions, with any of {0} seeds"
    )]
    Lost(u64, String),
}

/// Searches for the shortest run that violates the same property as `case`. After each round, calls
/// `on_progress` with the best scenario so far and the number of its planned actions.
///
/// # Errors
/// See [`ShrinkError`].
///
/// # Panics
/// Never: the best run so far is always one that failed.
pub fn shrink(
    case: &Case,
    effort: Effort,
    mut on_progress: impl FnMut(&Scenario, usize),
) -> Result<Shrunk, ShrinkError> {
    let carried = case.in_this_version()?.map(|(case, _)| case);
    let case = carried.as_ref().unwrap_or(case);
    let failure = crate::replay(case, |_| {})?.0.ok_or(ShrinkError::Clean)?;
    let exact = plan_until_failure(case, &failure)?;
    let mut search = Search {
        property: failure.property,
        until_us: case.end.at_us,
        best: None,
        worlds: 0,
        effort,
    };
    // Prefer a plan that a scenario can express, but fall back to the exact plan.
    let simple = exact.clone().plain();
    let put_off = exact.clone().put_off().plain();
    let seeds = 10 * effort.seeds;
    let tries = [(&simple, 0), (&put_off, 0), (&exact, 0), (&simple, seeds)];
    if !tries
        .iter()
        .any(|(plan, seeds)| search.accept(plan, *seeds))
    {
        return Err(ShrinkError::Lost(seeds + 1, search.property));
    }
    let minimal = loop {
        let before = search.plan().clone();
        search.round();
        on_progress(&search.plan().scenario, search.plan().steps.len());
        if search.is_spent() {
            break false;
        }
        if *search.plan() == before {
            break true;
        }
    };
    let FailingRun { plan, mut case } = search.best.expect("the first one failed");
    case.recording.scenario.title = format!("Breaks {}", search.property);
    case.recording.scenario.story = narration(&case).into();
    Ok(Shrunk {
        case,
        is_scenario: plan.is_plain(),
        worlds: search.worlds,
        minimal,
    })
}

fn narration(case: &Case) -> String {
    let failure = case.failure.as_ref().expect("it failed");
    let Failure {
        property,
        what,
        event,
        ..
    } = failure;
    let at_us = case.end.at_us;
    let flaw = case.recording.flaws().next();
    let flaw = flaw.map_or_else(String::new, |flaw| flaw.effect().english() + " ");
    let what: String = what.chars().take(WHAT_CHARS_MAX).collect();
    format!("{flaw}At {at_us} us, event {event}, {property} is broken: {what}")
}

/// Returns a plan of all actions up to the failure, except those that set up the liveness phase.
fn plan_until_failure(case: &Case, failure: &Failure) -> Result<Plan, ReplayError> {
    let at_rest = is_about_rest(failure) || failure.property == NO_PANIC.name;
    let Some(rest) = case.end.rest.as_ref().filter(|_| at_rest) else {
        return Plan::of(&case.recording, Ending::None);
    };
    let mut interventions = case.recording.interventions.clone();
    interventions.truncate(rest.faults.unwrap_or(usize::MAX));
    let fault_phase = Recording {
        interventions,
        ..case.recording.clone()
    };
    let ending = rest.center.map_or(Ending::Rest, Ending::Star);
    let mut plan = Plan::of(&fault_phase, ending)?;
    // Restart the replicas that had to converge, and crash the others, whatever their state was.
    let (at_us, after) = plan.steps.last().map_or((0, 0), |it| (it.at_us, it.after));
    let fates = plan.scenario.all_replicas().map(|id| {
        let replica = id.into();
        let action = if rest.living.contains(&id) {
            Action::Restart { replica }
        } else {
            Action::crash(id)
        };
        PlannedAction {
            after,
            ..PlannedAction::new(at_us, action)
        }
    });
    let fates: Vec<PlannedAction> = fates.collect();
    plan.steps.extend(fates);
    Ok(plan)
}

/// A plan, and the run in which it violates the property.
struct FailingRun {
    plan: Plan,
    case: Case,
}

struct Search {
    /// The name of the property that must be violated.
    property: String,
    /// The virtual time by which the violation must occur, if the plan has no liveness phase.
    until_us: u64,
    /// The simplest run so far that fails.
    best: Option<FailingRun>,
    worlds: u64,
    effort: Effort,
}

impl Search {
    fn plan(&self) -> &Plan {
        &self.best.as_ref().expect("the first one failed").plan
    }

    fn is_spent(&self) -> bool {
        self.worlds >= self.effort.worlds_max
    }

    /// Runs the plan with its own seed and then with the seeds 1 to `seeds`. If a run violates the property,
    /// keeps it as the best run and returns true.
    fn accept(&mut self, plan: &Plan, seeds: u64) -> bool {
        let own = plan.scenario.seed.into_iter();
        let found = own
            .chain(1..=seeds)
            .find_map(|seed| self.try_seed(plan, seed));
        let Some(found) = found else {
            return false;
        };
        self.until_us = found.case.end.at_us + GRACE_US;
        self.best = Some(found);
        true
    }

    /// Runs the plan with this seed, and returns the run if it violates the property. Returns `None` without
    /// running if the plan's scenario is invalid or the limit on runs has been reached.
    fn try_seed(&mut self, plan: &Plan, seed: u64) -> Option<FailingRun> {
        let mut plan = plan.clone();
        plan.scenario.seed = Some(seed);
        let scenario = plan.to_scenario();
        if self.is_spent() || scenario.validate().is_err() {
            return None;
        }
        self.worlds += 1;
        let mut run = Run::new(scenario, seed);
        let mut rest = None;
        let lived = guarded(|| {
            plan.execute(&mut run)?;
            let center = match plan.ending {
                Ending::None => return run.pass_until(self.until_us, u32::MAX),
                Ending::Rest => None,
                Ending::Star(center) => Some(center),
            };
            run.pass_until(plan.last_us() + LULL_US, 0)?;
            run.rest_of_all(center, &mut rest)
        });
        let failure = lived.err()?.at(&run.world);
        let fits = failure.property == self.property;
        fits.then(|| {
            let case = Case {
                end: End {
                    events: run.world.events(),
                    at_us: run.world.now_us(),
                    rest: run.rest_to_check(rest, Some(&failure)),
                },
                recording: run.recording(),
                failure: Some(failure),
            };
            FailingRun { plan, case }
        })
    }

    /// Tries every simplification once.
    fn round(&mut self) {
        self.drop_steps();
        self.make_plain();
        self.drop_replicas();
        self.simplify_settings();
        self.make_requests_explicit();
        self.drop_steps();
        self.simplify_actions();
        self.save_time();
    }

    /// Removes chunks of steps as long as the run still fails, halving the chunk size after each pass.
    fn drop_steps(&mut self) {
        let mut piece = self.plan().steps.len();
        while piece > 0 {
            let mut start = 0;
            while start < self.plan().steps.len() {
                let mut fewer = self.plan().clone();
                let end = (start + piece).min(fewer.steps.len());
                fewer.steps.drain(start..end);
                let seeds = match fewer.steps.len() {
                    0..=ACTIONS_FEW => self.effort.seeds,
                    _ => 0,
                };
                if !self.accept(&fewer, seeds) {
                    start += piece;
                }
            }
            piece /= 2;
        }
    }

    /// Rewrites as many steps as possible in a form that a scenario can express.
    fn make_plain(&mut self) {
        if self.plan().is_plain() {
            return;
        }
        let at_once = self.plan().clone().plain();
        let put_off = self.plan().clone().put_off().plain();
        if [at_once, put_off]
            .iter()
            .any(|plan| self.accept(plan, self.effort.seeds))
        {
            return;
        }
        for place in 0..self.plan().steps.len() {
            for later_us in [0, 1] {
                let mut simple = self.plan().clone();
                let step = &mut simple.steps[place];
                if step.after == 0 {
                    break;
                }
                step.after = 0;
                step.at_us += later_us;
                simple.steps.sort_by_key(|step| (step.at_us, step.after));
                if self.accept(&simple, 0) {
                    break;
                }
            }
        }
    }

    /// Tries to remove each replica. If the run then no longer fails, tries to remove a second one too,
    /// because the failure may need an even or an odd number of replicas.
    fn drop_replicas(&mut self) {
        for id in (1..=self.plan().scenario.total()).rev().map(ReplicaId) {
            let Some(fewer) = simpler::without(self.plan(), id) else {
                continue;
            };
            if !self.accept(&fewer, self.effort.seeds)
                && let Some(fewer) = simpler::without(&fewer, ReplicaId(id.0.max(2) - 1))
            {
                self.accept(&fewer, self.effort.seeds);
            }
        }
    }

    fn simplify_settings(&mut self) {
        for change in simpler::SETTINGS {
            let mut simple = self.plan().clone();
            change(&mut simple.scenario);
            if simple != *self.plan() {
                self.accept(&simple, self.effort.seeds);
            }
        }
        let mut without_star = self.plan().clone();
        if let Ending::Star(_) = without_star.ending {
            without_star.ending = Ending::Rest;
            self.accept(&without_star, self.effort.seeds);
        }
    }

    fn simplify_actions(&mut self) {
        for place in 0..self.plan().steps.len() {
            for action in simpler::instead_of(&self.plan().steps[place].action) {
                let mut simple = self.plan().clone();
                simple.steps[place].action = action;
                if self.accept(&simple, 0) {
                    break;
                }
            }
        }
    }

    /// Replaces the workload by explicit request actions at the same times.
    fn make_requests_explicit(&mut self) {
        let FailingRun { plan, case } = self.best.as_ref().expect("the first one failed");
        if plan.scenario.workload.operations_per_second == 0 {
            return;
        }
        let mut explicit = plan.clone();
        let replayed = crate::replay(case, |moment| {
            if moment.by_hand || *moment.action != (Action::Offer {}) {
                return;
            }
            let at_us = moment.world.now_us();
            for client in moment.world.view().clients {
                let request = client.current.filter(|it| it.since_us == at_us);
                explicit.steps.extend(request.map(|request| {
                    let request = Action::request(
                        Some(client.id).filter(|&id| id != ClientId(1)),
                        request.operation,
                        None,
                    );
                    PlannedAction::new(at_us, request)
                }));
            }
        });
        if replayed.is_ok() {
            explicit.steps.sort_by_key(|step| (step.at_us, step.after));
            explicit.scenario.workload.operations_per_second = 0;
            self.accept(&explicit, self.effort.seeds);
        }
    }

    /// Tries to move steps earlier, to round their times, and to find a seed that fails sooner.
    fn save_time(&mut self) {
        for place in 0..self.plan().steps.len() {
            let steps = &self.plan().steps;
            let before_us = place.checked_sub(1).map_or(0, |it| steps[it].at_us);
            let gap_us = steps[place].at_us - before_us;
            for less_us in [gap_us, gap_us / 2] {
                let mut earlier = self.plan().clone();
                for step in &mut earlier.steps[place..] {
                    step.hurry(less_us);
                }
                if less_us > 0 && self.accept(&earlier, 0) {
                    break;
                }
            }
            for unit_us in [100_000, 10_000, 1_000] {
                let mut rounder = self.plan().clone();
                let at_us = &mut rounder.steps[place].at_us;
                let round_us = *at_us / unit_us * unit_us;
                if round_us == *at_us {
                    break;
                }
                *at_us = round_us;
                rounder.steps.sort_by_key(|step| (step.at_us, step.after));
                if self.accept(&rounder, 0) {
                    break;
                }
            }
        }
        let plan = self.plan().clone();
        for seed in 1..=self.effort.seeds {
            let ends_us = self.best.as_ref().map_or(0, |best| best.case.end.at_us);
            if let Some(found) = self.try_seed(&plan, seed)
                && found.case.end.at_us < ends_us
            {
                self.until_us = found.case.end.at_us + GRACE_US;
                self.best = Some(found);
            }
        }
    }
}
