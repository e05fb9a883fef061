//! Predicts the result of a learner's attempt at a task, by running a copy of its cluster.
//!
//! The page asks this module when to pause for the next move, and whether a harm needs the scenario's flaw.

use raftarium_sim::action::Action;
use raftarium_sim::scenario::ScenarioError;
use raftarium_sim::{Goal, Recording, Timeline, TimelineError, World};
use serde::{Deserialize, Serialize};

/// The limit of the look-ahead, in virtual time. The page is blocked while the copy runs.
const AHEAD_US_MAX: u64 = 10_000_000;
/// The virtual time between two checks for a change.
const LOOK_US: u64 = 10_000;
/// A cluster has settled when nothing changes for this long: two heartbeats and their answers.
const SETTLED_US: u64 = 120_000;
/// A cluster that keeps changing counts as settled this long after its first change.
const TURN_US_MAX: u64 = 400_000;
/// The maximum wait for a first change. Some tasks require an action after a quiet period.
const CHANGE_TIMEOUT_US: u64 = 1_000_000;

/// An attempt at a task, as far as the learner has made it.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct AttemptSoFar {
    /// The run, with the learner's moves.
    pub recording: Recording,
    /// The task's goal, followed by the conditions of its `not_yet` cases (the known wrong outcomes).
    pub goals: Vec<Goal>,
    /// The time at which the task began.
    pub from_us: u64,
    /// The time that the attempt has reached.
    pub now_us: u64,
    /// The task's deadline.
    pub until_us: u64,
}

/// The predicted result of an attempt if the learner makes no further move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Foresight {
    /// True if the goal will be reached.
    pub solves: bool,
    /// The result of [`LookAhead::settle`].
    pub settled_us: Option<u64>,
    /// The index of the first `not_yet` case that holds at the end of the look-ahead.
    pub miss: Option<usize>,
}

/// A copy of an attempt's cluster, which tracks the task's goals.
#[derive(Clone, Debug)]
pub struct LookAhead {
    timeline: Timeline,
    goals: Vec<Goal>,
    from_us: u64,
    until_us: u64,
}

impl LookAhead {
    /// Replays an attempt up to the time that it has reached.
    ///
    /// # Errors
    /// If the recording or a goal is invalid.
    pub fn new(attempt: AttemptSoFar) -> Result<Self, ScenarioError> {
        let mut timeline = Timeline::follow(attempt.recording)
            .map_err(|error| ScenarioError::new("recording", error.to_string()))?;
        timeline.pursue(attempt.goals.clone(), attempt.from_us)?;
        let mut copy = Self {
            timeline,
            goals: attempt.goals,
            from_us: attempt.from_us,
            until_us: attempt.until_us,
        };
        copy.run_until(attempt.now_us);
        Ok(copy)
    }

    /// Returns the copy's world.
    pub fn world(&self) -> &World {
        self.timeline.world()
    }

    /// Makes a move in the copy.
    ///
    /// # Errors
    /// If the world refuses the action.
    pub fn apply(&mut self, action: Action) -> Result<(), TimelineError> {
        self.timeline.apply(action)
    }

    /// Lets time pass until `until_us`, unless a violation stops the world earlier.
    pub fn run_until(&mut self, until_us: u64) {
        let timeline = &mut self.timeline;
        while timeline.due_at().is_some_and(|at_us| at_us <= until_us) && timeline.step().is_ok() {}
        timeline.advance(until_us);
    }

    /// True if the goal has been reached.
    pub fn is_solved(&self) -> bool {
        is_solved(self.world())
    }

    /// Returns the index of the first `not_yet` case that holds now.
    pub fn miss(&self) -> Option<usize> {
        let goals = self.world().goals();
        goals.iter().skip(1).position(|case| case.holds)
    }

    /// Runs the copy to the end of the look-ahead, and returns what happened.
    pub fn foresee(mut self, waits_for_change: bool) -> Foresight {
        let end_us = self.end_us();
        let settled_us = self.settle(waits_for_change);
        self.run_until(end_us);
        Foresight {
            solves: self.is_solved(),
            settled_us,
            miss: self.miss(),
        }
    }

    /// Returns the time at which the cluster settles, or `None` if the task or the look-ahead ends first. The
    /// copy runs beyond that time. With `waits_for_change`, the cluster counts as settled only after a change,
    /// or after a timeout.
    pub fn settle(&mut self, waits_for_change: bool) -> Option<u64> {
        let (now_us, end_us) = (self.world().now_us(), self.end_us());
        let mut seen = outline(self.world());
        let mut first_change_us = (!waits_for_change).then_some(now_us);
        let mut last_change_us = now_us;
        let looks = (1..).map(|look| now_us + look * LOOK_US);
        for at_us in looks.take_while(|at_us| *at_us < end_us) {
            self.run_until(at_us);
            let now = outline(self.world());
            if now != seen {
                seen = now;
                first_change_us.get_or_insert(at_us);
                last_change_us = at_us;
            }
            let Some(first_us) = first_change_us else {
                if at_us - now_us >= CHANGE_TIMEOUT_US {
                    return Some(at_us);
                }
                continue;
            };
            if at_us - last_change_us >= SETTLED_US || at_us - first_us >= TURN_US_MAX {
                return Some(last_change_us + LOOK_US);
            }
        }
        None
    }

    /// True if the same moves would not have reached the goal by now without the bugs with which the task began
    /// (rules of Raft that are broken on purpose).
    #[expect(clippy::missing_panics_doc, reason = "`new` has checked the goals")]
    pub fn needs_flaw(&self) -> bool {
        let mut recording = self.timeline.recording();
        recording.scenario.flaw = None;
        // A story switches its flaws on with actions.
        recording.interventions.retain(|made| {
            made.at_us >= self.from_us || !matches!(made.action, Action::BreakRule { .. })
        });
        let rules = &mut recording.scenario.rules;
        *rules = rules.iter().filter(|rule| !rule.name.is_bug()).collect();
        let mut world = World::new(recording.scenario, recording.seed);
        let pursued = world.pursue(self.goals.clone(), self.from_us);
        pursued.expect("`new` has checked the goals");
        let now_us = self.world().now_us();
        let moves = recording.interventions.into_iter();
        for made in moves.take_while(|made| made.at_us <= now_us) {
            world.run_until(made.at_us);
            // Without the flaw the action may be impossible, which is no error.
            let _ = world.apply(made.action);
        }
        world.run_until(now_us);
        !is_solved(&world)
    }

    fn end_us(&self) -> u64 {
        self.until_us.min(self.world().now_us() + AHEAD_US_MAX)
    }
}

fn is_solved(world: &World) -> bool {
    let goals = world.goals();
    goals.first().is_some_and(|goal| goal.since.is_some())
}

/// Returns the parts of a world whose changes a learner notices: each replica's status, role, term, last index and
/// commit index, and which clients have a request pending.
fn outline(world: &World) -> impl PartialEq + use<> {
    let view = world.view();
    let replicas = view.replicas.iter().map(|replica| {
        let state = (replica.status, replica.role, replica.term);
        (state, replica.log.last_index, replica.commit_index)
    });
    let clients = view.clients.iter().map(|client| client.current.is_some());
    (replicas.collect::<Vec<_>>(), clients.collect::<Vec<_>>())
}
