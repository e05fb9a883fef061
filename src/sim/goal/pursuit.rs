//! The goals that are set on a world. It tells them what happens, and they change nothing of it.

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

/// Goals, and what is remembered for them.
#[derive(Clone, Debug)]
pub(crate) struct Pursuit {
    goals: Arc<[Goal]>,
    from_us: u64,
    /// Whether they are looked at already.
    begun: bool,
    /// The last event that was looked at.
    looked: u64,
    memories: Vec<Memory>,
    views: Vec<GoalView>,
    writes: Vec<Write>,
}

impl World {
    /// From `from_us` on, in microseconds, these goals are looked at after each event, in place of any others. They count
    /// what happens after that time, and what is done from outside at that very time.
    ///
    /// Set them at the beginning of the world, though they begin later: what has become of a write is known only if
    /// it was followed. [`Timeline::pursue`](crate::Timeline::pursue) does so.
    ///
    /// # Errors
    /// The first fault found in a goal, by its path, such as `[0].then[1].replica`. Then nothing was changed.
    pub fn pursue(&mut self, goals: Vec<Goal>, from_us: u64) -> Result<(), ScenarioError> {
        let mut check = Check::new(self.scenario().total());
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

    /// How the [goals](Self::pursue) stand, in their order.
    pub fn goals(&self) -> Vec<GoalView> {
        let Some(pursuit) = &self.observers.pursuit else {
            return Vec::new();
        };
        if pursuit.begun || self.now_us() < pursuit.from_us {
            return pursuit.views.clone();
        }
        // Nothing has happened yet since they were set: they see the world as it is.
        let mut first = pursuit.clone();
        first.look(self, self.now_us(), None);
        first.views
    }

    /// Something is about to happen. `outside`: somebody does it.
    pub(crate) fn begin_goals(&mut self, at_us: u64, outside: bool) {
        let Some(pursuit) = &self.observers.pursuit else {
            return;
        };
        let from_us = pursuit.from_us;
        if !pursuit.begun && (at_us > from_us || (outside && at_us == from_us)) {
            // First they see the world as it was at that time.
            self.with_goals(|pursuit, world| {
                pursuit.begun = true;
                pursuit.look(world, from_us.max(world.now_us()), None);
            });
        }
    }

    /// Something has happened, or was refused. `did`: what somebody has done.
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
    /// A leader has appended entries.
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
