//! A world that replays one branch of a timeline, including the history that the branch shares with its
//! ancestors, and performs each recorded action at its time.

use super::error::TimelineError;
use super::intervention::Intervention;
use super::tree::{Lineage, Tree};
use crate::world::{Due, World};

#[derive(Clone, Debug)]
pub(super) struct Playhead {
    pub(super) world: World,
    pub(super) line: Lineage,
    /// The number of recorded actions on this branch and its ancestors that have been replayed so far.
    pub(super) done: usize,
}

impl Playhead {
    /// Starts replaying `line` (a branch with its ancestors) from `world`, which must be at some moment of
    /// that history.
    pub(super) fn new(world: World, line: Lineage, tree: &Tree) -> Self {
        let done = tree.done(&line, world.events());
        Self { world, line, done }
    }

    /// Returns the next recorded action of the branch being replayed, or `None` if there is none or other
    /// events come first.
    pub(super) fn recorded_next<'t>(&self, tree: &'t Tree) -> Option<&'t Intervention> {
        let next = tree.intervention(&self.line, self.done);
        next.filter(|it| it.after_events <= self.world.events())
    }

    /// Returns the next event: a recorded intervention, or else the world's next scheduled event.
    pub(super) fn next_due(&self, tree: &Tree) -> Option<Due> {
        match self.recorded_next(tree) {
            Some(next) if self.world.violation().is_none() => Some(Due {
                at_us: next.at_us,
                action: next.action.clone(),
            }),
            _ => self.world.next_due(),
        }
    }

    /// Returns the time of the next event, recorded or scheduled, in microseconds.
    pub(super) fn next_due_us(&self, tree: &Tree) -> Option<u64> {
        match self.recorded_next(tree) {
            Some(next) if self.world.violation().is_none() => Some(next.at_us),
            _ => self.world.due_at(),
        }
    }

    /// Executes the next event: a recorded intervention, or else the world's next scheduled event.
    pub(super) fn step(&mut self, tree: &Tree) -> Result<Option<Due>, TimelineError> {
        let Some(next) = self.recorded_next(tree) else {
            return Ok(self.world.step()?);
        };
        next.repeat(&mut self.world)
            .map_err(TimelineError::OtherThanRecorded)?;
        self.done += 1;
        Ok(Some(Due {
            at_us: next.at_us,
            action: next.action.clone(),
        }))
    }

    /// Runs until the world has had `events` events, executing at most `budget` events. Returns true if the
    /// world has arrived or cannot go further, and false if the budget ran out.
    pub(super) fn run_to(&mut self, events: u64, tree: &Tree, budget: &mut u64) -> bool {
        while self.world.events() < events {
            if *budget == 0 {
                return false;
            }
            *budget -= 1;
            if !matches!(self.step(tree), Ok(Some(_))) {
                return true;
            }
            self.world.drop_notices();
        }
        true
    }
}
