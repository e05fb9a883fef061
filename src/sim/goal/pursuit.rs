//! Tracks the goals that are set on a world. The goals observe the world and never change it.

use std::sync::Arc;

use raftarium_raft::Entries;
use raftarium_raft::kv::Answer;

use super::holds::{AfterEvent, Memory};
use super::writes::{Write, gather};
use super::{Check, Goal, GoalView};
use crate::replay::Moment;
use crate::scenario::ScenarioError;
use crate::scenario::action::Action;
use crate::view::trace::TraceEvent;
use crate::world::World;

/// A world's goals, and the state kept for evaluating them.
#[derive(Clone, Debug)]
pub(crate) struct Pursuit {
    goals: Arc<[Goal]>,
    from_us: u64,
    /// True if the evaluation of the goals has started.
    begun: bool,
    /// The number of the last event that was examined.
    looked: u64,
    memories: Vec<Memory>,
    views: Vec<GoalView>,
    writes: Vec<Write>,
}

impl World {
    /// Replaces the world's goals. They are evaluated after each event from `from_us` on, in microseconds.
    /// They count the events after that time, and the actions from outside at exactly that time.
    ///
    /// Set the goals when the world starts, even if `from_us` is later, because the state of a write is known
    /// only if the write was tracked from the start. [`Timeline::pursue`](crate::Timeline::pursue) does this.
    ///
    /// # Errors
    /// Returns the first error found in a goal, with its path, such as `[0].then[1].replica`. The world is
    /// then unchanged.
    pub fn pursue(&mut self, goals: Vec<Goal>, from_us: u64) -> Result<(), ScenarioError> {
        let mut check = Check::new(self.scenario());
        let mut writes = Vec::new();
        for (number, goal) in goals.iter().enumerate() {
            let faulty = |error: ScenarioError| error.within(format_args!("[{number}]"));
            check.goal(goal).map_err(faulty)?;
            gather(goal, &mut writes);
        }
        let pursuit = Pursuit {
            memories: vec![Memory::default(); goals.len()],
            views: vec![GoalView::default(); goals.len()],
            goals: goals.into(),
            from_us,
            begun: false,
            looked: self.events(),
            writes,
        };
        self.observers.pursuit = (!pursuit.views.is_empty()).then(|| Box::new(pursuit));
        Ok(())
    }

    /// Returns the status of each of the [goals](Self::pursue), in order.
    pub fn goals(&self) -> Vec<GoalView> {
        let Some(pursuit) = &self.observers.pursuit else {
            return Vec::new();
        };
        if pursuit.begun || self.now_us() < pursuit.from_us {
            return pursuit.views.clone();
        }
        // No event has occurred since the goals took effect, so evaluate them on the current state.
        let mut first = pursuit.clone();
        first.look(self, self.now_us(), None);
        first.views
    }

    /// Starts evaluating the goals if the upcoming event at `at_us` is the first that they count. `outside`
    /// is true if that event is an action from outside.
    pub(crate) fn begin_goals(&mut self, at_us: u64, outside: bool) {
        let Some(pursuit) = &self.observers.pursuit else {
            return;
        };
        let from_us = pursuit.from_us;
        if !pursuit.begun && (at_us > from_us || (outside && at_us == from_us)) {
            // First evaluate the goals on the state of the world at their start time.
            self.with_goals(|pursuit, world| {
                pursuit.begun = true;
                pursuit.look(world, from_us.max(world.now_us()), None);
            });
        }
    }

    /// Updates the goals after an event or a refused action. `did` is the user's action, if any.
    pub(crate) fn look_at_goals(&mut self, did: Option<&Action>) {
        self.with_goals(|pursuit, world| {
            pursuit.follow_writes(world);
            if pursuit.begun {
                pursuit.look(world, world.now_us(), did);
            }
            pursuit.looked = world.events();
        });
    }

    fn with_goals(&mut self, look: impl FnOnce(&mut Pursuit, &World)) {
        if let Some(mut pursuit) = self.observers.pursuit.take() {
            look(&mut pursuit, self);
            self.observers.pursuit = Some(pursuit);
        }
    }
}

impl Pursuit {
    /// Records the positions of tracked writes among entries that a leader has appended.
    pub(crate) fn on_appended(&mut self, entries: &Entries) {
        if self.writes.is_empty() {
            return;
        }
        for entry in entries {
            for write in &mut self.writes {
                write.on_appended(entry);
            }
        }
    }

    fn follow_writes(&mut self, world: &World) {
        for write in &mut self.writes {
            write.look(&world.servers);
            for what in world.observers.notices_after(self.looked) {
                if let TraceEvent::Answered {
                    operation,
                    answer: Answer::Written,
                    ..
                } = what
                {
                    write.on_written(operation);
                }
            }
        }
    }

    fn look(&mut self, world: &World, now_us: u64, did: Option<&Action>) {
        let sight = AfterEvent {
            world,
            now_us,
            looked: self.looked,
            did,
            writes: &self.writes,
        };
        let goals = self.goals.iter().zip(&mut self.memories);
        for ((goal, memory), view) in goals.zip(&mut self.views) {
            view.holds = sight.holds(goal, memory);
            if view.holds && view.since.is_none() {
                view.since = Some(Moment {
                    events: world.events(),
                    at_us: now_us,
                });
            }
        }
    }
}
