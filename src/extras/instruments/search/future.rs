//! One future of a search: its moves, and whether it has reached the goal or violated a property.

use raftarium_sim::action::Action;
use raftarium_sim::lease::BrokenLease;
use raftarium_sim::notice::{Stuck, TraceEvent};
use raftarium_sim::property::{NO_STALE_READ, Property};
use raftarium_sim::scenario::StoryEvent;
use raftarium_sim::view::LinkView;
use raftarium_sim::violation::Violation;
use raftarium_sim::{Recorder, World, narration_event};

use super::harm::Harm;
use super::{FaultKind, SearchOrder};
use crate::past::{Past, election_us};

/// The maximum number of events in a future. A very busy world ends early, which leaves time for other
/// futures.
const EVENTS_MAX: u64 = 200_000;

/// The common starting point of all futures of a search.
#[derive(Clone)]
pub(super) struct Present<'a> {
    pub(super) world: World,
    pub(super) order: &'a SearchOrder,
    /// The longest time for a message to arrive over a default link, plus the longest disk write.
    pub(super) hop_us: u64,
    /// Enough time for a leader to reach its followers and commit.
    pub(super) settle_us: u64,
    pub(super) election_us: u64,
    cuts: Vec<LinkView>,
    /// The action that comes next in the recording, if any. Each future must start at once with a different
    /// action, so that it forks a new branch and does not continue the recorded one.
    recorded_next: Option<Action>,
    /// The action with which each future goes on past violations, if it does.
    pub(super) going_on: Option<Action>,
    /// The only failure that counts in a search without a goal, if not every failure does.
    harm: Option<Harm>,
}

impl<'a> Present<'a> {
    pub(super) fn new(Past { world, pending }: Past, order: &'a SearchOrder) -> Self {
        let (view, scenario) = (world.view(), world.scenario());
        let hop_us = world.hop_us() + 1;
        let heartbeat_us = u64::from(view.timing.heartbeat_ticks) * scenario.timing.tick_us;
        Self {
            hop_us,
            settle_us: heartbeat_us + 8 * hop_us,
            election_us: election_us(&world),
            cuts: view.cuts,
            recorded_next: pending.into_iter().next().map(|it| it.action),
            going_on: None,
            harm: None,
            order,
            world,
        }
    }

    /// Returns a copy whose futures go on past other violations, towards the harm or else the order's goal.
    pub(super) fn towards(&self, harm: Option<Harm>) -> Self {
        let stopped_by = if let Some(harm) = harm {
            harm.properties().iter().map(|it| it.name.into()).collect()
        } else {
            let asked = self
                .order
                .goal
                .iter()
                .filter_map(|goal| goal.broken.clone());
            asked.filter(|name| name != "any").collect()
        };
        Self {
            going_on: Some(Action::SetStoppedBy {
                stopped_by: Some(stopped_by),
            }),
            harm,
            ..self.clone()
        }
    }
}

/// A step of a future. Moves wait for events rather than for times, so that they still work after shrinking
/// has removed an earlier move.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Move {
    Do(Action),
    /// Waits for `us` microseconds, or until exactly the event `until` if that occurs sooner.
    Wait {
        us: u64,
        until: Option<StoryEvent>,
    },
}

#[derive(Clone)]
pub(super) struct Future<'a> {
    pub(super) present: &'a Present<'a>,
    pub(super) world: Recorder,
    pub(super) moves: Vec<Move>,
    pub(super) seen: Vec<StoryEvent>,
    /// A violated property that is reported only by a notice, because it does not stop the world.
    noticed: Option<&'static str>,
}

impl<'a> Future<'a> {
    pub(super) fn new(present: &'a Present<'a>) -> Self {
        Self {
            present,
            world: Recorder::new(present.world.clone()),
            moves: Vec::new(),
            seen: Vec::new(),
            noticed: None,
        }
    }

    pub(super) fn events(&self) -> u64 {
        self.world.events() - self.present.world.events()
    }

    pub(super) fn faults(&self) -> impl Iterator<Item = FaultKind> {
        let done = self.world.interventions().iter();
        done.filter_map(|it| FaultKind::of(&it.action))
    }

    /// Returns the properties that were violated in this future, in that order.
    pub(super) fn broken(&self) -> impl Iterator<Item = &'static Property> {
        let new = &self.world.broken()[self.present.world.broken().len()..];
        let violations = new.iter().chain(self.world.violation());
        violations.map(Violation::blamed_property)
    }

    /// Returns the property that shows the harm that the search looks for. Without such a harm, returns the
    /// property that was violated last.
    pub(super) fn property(&self) -> Option<&'static str> {
        match self.present.harm {
            Some(harm) => harm.shown_by(self.broken(), &self.world).map(|it| it.name),
            None => self.broken().last().map(|it| it.name).or(self.noticed),
        }
    }

    /// Returns a start from which only the harm counts that this future's flaw promises, if it promises one.
    pub(super) fn towards_harm(&self) -> Option<Present<'a>> {
        let harm = Harm::after(self.property()?, &self.world)?;
        let mut start = self.present.towards(Some(harm));
        if harm.shown_by(self.broken(), &self.world).is_some() {
            start.going_on = None;
        }
        Some(start)
    }

    /// Repeats the moves of another future, and waits for their effects.
    pub(super) fn play(&mut self, moves: &[Move]) {
        for step in moves {
            match *step {
                Move::Do(ref action) => self.act(action.clone()),
                Move::Wait { us, until } => self.wait_for(until, us),
            };
        }
        self.wait(self.present.settle_us);
    }

    pub(super) fn is_found(&self) -> bool {
        match self.world.goals().first() {
            Some(goal) => goal.holds,
            None => self.property().is_some(),
        }
    }

    fn end_us(&self) -> u64 {
        self.present.world.now_us() + self.present.order.for_us
    }

    pub(super) fn is_over(&self) -> bool {
        let is_spent = self.world.now_us() >= self.end_us() || self.events() >= EVENTS_MAX;
        is_spent || self.world.violation().is_some() || self.is_found()
    }

    pub(super) fn may(&self, kind: FaultKind) -> bool {
        let order = self.present.order;
        order.faults.contains(&kind) && (self.faults().count() as u64) < order.faults_max
    }

    /// Applies the action if the search's limits on faults and the world allow it. Returns true if it was
    /// applied.
    pub(super) fn act(&mut self, action: Action) -> bool {
        if self.moves.is_empty() && self.present.recorded_next.as_ref() == Some(&action) {
            return false;
        }
        // Check for a refusal first: goals would count a refused attempt, which no recording contains.
        let is_done = !self.is_over()
            && FaultKind::of(&action).is_none_or(|kind| self.may(kind))
            && !self.world.is_due(&action)
            && self.world.refusal(&action).is_none()
            && self.world.apply(action.clone()).is_ok();
        if is_done {
            self.moves.push(Move::Do(action));
            self.hear(None);
        }
        is_done
    }

    pub(super) fn wait(&mut self, us: u64) {
        self.wait_for(None, us);
    }

    /// Waits for an event, for at most `us` microseconds. Returns true if the event occurred.
    pub(super) fn wait_for(&mut self, until: Option<StoryEvent>, us: u64) -> bool {
        if self.present.recorded_next.is_some()
            && self.moves.is_empty()
            && !self.act(Action::Reseed { seed: 1 })
        {
            self.act(Action::Reseed { seed: 2 });
        }
        if self.is_over() {
            return false;
        }
        self.moves.push(Move::Wait { us, until });
        let until_us = self.end_us().min(self.world.now_us() + us);
        while self.world.step_until(until_us) {
            let has_occurred = self.hear(until);
            if has_occurred || self.is_over() {
                return has_occurred;
            }
        }
        self.world.advance(until_us);
        false
    }

    /// Waits until there is a leader and no client request has been pending for long, or until the future is
    /// over.
    pub(super) fn wait_until_settled(&mut self) {
        let mut us = self.present.settle_us;
        while !self.is_over() {
            self.wait(us);
            let view = self.world.view();
            let waited_us = view.now_us.saturating_sub(self.present.settle_us);
            let mut pending = view.clients.iter().filter_map(|it| it.current.as_ref());
            if view.leader.is_some() && pending.all(|it| it.since_us > waited_us) {
                return;
            }
            us *= 2;
        }
    }

    fn hear(&mut self, awaited: Option<StoryEvent>) -> bool {
        let mut has_occurred = false;
        for notice in self.world.take_notices() {
            if let Some(event) = narration_event(&notice.what) {
                has_occurred |= awaited == Some(event);
                if !self.seen.contains(&event) {
                    self.seen.push(event);
                }
            }
            // A stale read is not the protocol's fault if a clock has voided the lease.
            if let TraceEvent::StaleRead {
                voided_by: BrokenLease::Flaw {},
                ..
            } = notice.what
            {
                self.noticed = Some(NO_STALE_READ.name);
            }
            if let TraceEvent::Stuck { what, since_us, .. } = notice.what
                && self.was_left_in_peace(since_us)
            {
                self.noticed = Some(match what {
                    Stuck::Election { .. } => "leader-emerges",
                    Stuck::Commit { .. } | Stuck::Request { .. } => "requests-answered",
                    Stuck::Change { .. } => "joint-left",
                });
            }
        }
        has_occurred
    }

    /// True if a cluster that has been stuck since `since_us` counts as a liveness failure. Raft promises
    /// progress only once the faults are over (§5.6). So this requires a search without a goal, no action in
    /// the second half of the time since `since_us`, and no cut link except those that were cut before the
    /// search began.
    fn was_left_in_peace(&self, since_us: u64) -> bool {
        let half_time_us = since_us.midpoint(self.world.now_us());
        let last = self.world.interventions().last();
        let cuts = self.world.view().cuts;
        self.present.order.goal.is_none()
            && last.is_none_or(|it| it.at_us <= half_time_us)
            && cuts.iter().all(|it| self.present.cuts.contains(it))
    }
}
