//! Runs one world under the monitor. Every fault is applied as an action and recorded, so that the run can be
//! [replayed](super::replay()).

use raftarium_sim::action::{Action, UnfinishedWrite};
use raftarium_sim::scenario::{Scenario, TimedAction};
use raftarium_sim::view::View;
use raftarium_sim::violation::Violation;
use raftarium_sim::{Recorder, Recording, Refused, World};

use super::broken::{self, Broken, in_json};
use super::coverage::Goal;
use super::monitor::{Monitor, is_blow};
use super::nemesis::{Awaited, Move, Nemesis};

/// The interval at which the monitor inspects the world's state. Notices are processed after every event.
const LOOK_US: u64 = 100_000;
/// A fault within this time of an election counts as "just after" the election.
const JUST_AFTER_US: u64 = 50_000;

#[derive(Debug)]
pub(super) struct Run {
    pub(super) world: Recorder,
    pub(super) monitor: Monitor,
    next_look_us: u64,
    /// True if any replica's timeouts may differ from the scenario's.
    pub(super) timing_changed: bool,
    /// The time at which the latest election was won, or 0 before the first.
    elected_us: u64,
    elections_won: u64,
    /// True if the liveness phase has converged, and only its final checks remain.
    pub(super) is_at_rest: bool,
}

impl Run {
    pub(super) fn new(scenario: Scenario, seed: u64) -> Self {
        let times = |it: &TimedAction| matches!(it.action, Action::SetTiming { .. });
        Self {
            timing_changed: scenario.actions.iter().any(times),
            monitor: Monitor::new(&scenario),
            world: Recorder::new(World::new(scenario, seed)),
            next_look_us: 0,
            elected_us: 0,
            elections_won: 0,
            is_at_rest: false,
        }
    }

    /// Returns a recording of the run so far.
    pub(super) fn recording(&self) -> Recording {
        self.world.recording()
    }

    /// Returns the number of interventions so far.
    pub(super) fn interventions(&self) -> usize {
        self.world.interventions().len()
    }

    /// Runs the whole fault phase.
    pub(super) fn run_fault_phase(&mut self, nemesis: &mut Nemesis) -> Result<(), Broken> {
        let many = nemesis.kinds() >= 6;
        self.monitor.seen.see_if(Goal::FaultsOfManyKinds, many);
        while self.world.now_us() < nemesis.length_us {
            self.pass(nemesis.draw_pause_us())?;
            for step in nemesis.draw_moves(&self.world) {
                self.make(step)?;
            }
        }
        Ok(())
    }

    fn make(&mut self, step: Move) -> Result<(), Broken> {
        match step {
            Move::Do(action) => self.apply(&action).map(drop),
            Move::Wait { us } => self.pass(us),
            Move::Await { what, us_max } => self.wait_for(what, us_max),
            Move::CrashAtWrite {
                us_max,
                after,
                write,
            } => self.crash_at_write(us_max, after, write),
        }
    }

    /// Runs the world for `us` microseconds, checking every event.
    pub(super) fn pass(&mut self, us: u64) -> Result<(), Broken> {
        // Waiting for no time must not run the events that are due at the current time.
        if us == 0 {
            return Ok(());
        }
        let until_us = self.world.now_us() + us;
        while self.world.step_until(until_us) {
            self.hear()?;
            self.look_around();
        }
        self.world.advance(until_us);
        self.look_around();
        Ok(())
    }

    fn look_around(&mut self) {
        if self.world.now_us() >= self.next_look_us {
            self.next_look_us = self.world.now_us() + LOOK_US;
            self.monitor.look(&self.world, &self.world.view());
        }
    }

    /// Runs the world up to `at_us`, including the first `events` events due at exactly that time.
    pub(super) fn pass_until(&mut self, at_us: u64, events: u32) -> Result<(), Broken> {
        self.pass(at_us.saturating_sub(self.world.now_us() + 1))?;
        for _ in 0..events {
            if !self.world.step_until(at_us) {
                break;
            }
            self.hear()?;
        }
        self.world.advance(at_us);
        Ok(())
    }

    /// Runs the world event by event until `what` occurs, so that the next action hits exactly that moment.
    /// Gives up after `us_max`.
    fn wait_for(&mut self, what: Awaited, us_max: u64) -> Result<(), Broken> {
        let until_us = self.world.now_us() + us_max;
        let before = what.count(&self.world.counters());
        while self.world.step_until(until_us) {
            self.hear()?;
            self.look_around();
            if what.count(&self.world.counters()) != before {
                break;
            }
        }
        Ok(())
    }

    fn crash_at_write(
        &mut self,
        us_max: u64,
        after: bool,
        write: UnfinishedWrite,
    ) -> Result<(), Broken> {
        let until_us = self.world.now_us() + us_max;
        while let Some(due) = self.world.next_due().filter(|due| due.at_us <= until_us) {
            let victim = match due.action {
                Action::Persist { replica } => Some(replica),
                _ => None,
            };
            if let (Some(replica), false) = (victim, after) {
                self.world.advance(due.at_us);
                let replica = replica.into();
                let crashed = self.apply(&Action::Crash { replica, write })?;
                self.monitor
                    .seen
                    .see_if(Goal::CrashedBeforeWriteDone, crashed);
                return Ok(());
            }
            let stepped = self.world.step();
            self.hear()?;
            if let (Some(replica), Ok(Some(_))) = (victim, stepped) {
                let crashed = self.apply(&Action::crash(replica))?;
                self.monitor
                    .seen
                    .see_if(Goal::CrashedAfterWriteDone, crashed);
                return Ok(());
            }
        }
        Ok(())
    }

    /// Applies an action to the world. Returns false if the world refused it.
    pub(super) fn apply(&mut self, action: &Action) -> Result<bool, Broken> {
        self.hear()?;
        let digest = self.world.digest();
        let before = self.world.view();
        match self.world.attempt(action.clone()) {
            Ok(()) => {
                let after = self.world.view();
                self.monitor.note(action, &self.world, &before, &after);
                self.timing_changed |= matches!(action, Action::SetTiming { .. });
                let just_after = self.world.now_us() < self.elected_us + JUST_AFTER_US;
                let struck = is_blow(action) && self.elections_won > 0 && just_after;
                self.monitor.seen.see_if(Goal::StruckAfterElection, struck);
                self.hear()?;
                Ok(true)
            }
            Err(Refused::Stopped(violation)) => Err(violated(&violation)),
            Err(refused) => {
                self.monitor.seen.see(Goal::ActionRefused);
                unchanged(&self.world, digest, &before, action, &refused)?;
                self.world.take_back();
                Ok(false)
            }
        }
    }

    /// Passes the world's notices to the monitor, and fails if the world or the monitor has found a
    /// violation. Called after each event.
    fn hear(&mut self) -> Result<(), Broken> {
        let notices = self.world.take_notices();
        let elections = self.world.counters().elections_won;
        if elections > self.elections_won {
            self.elected_us = self.world.now_us();
            self.elections_won = elections;
        }
        // Report a violation first, because wrong answers may be its consequence.
        if let Some(violation) = self.world.violation() {
            return Err(violated(violation));
        }
        self.monitor.hear(&notices, self.world.notices_missed())
    }
}

/// Checks that a refused action left the world's digest and view unchanged.
pub(super) fn unchanged(
    world: &World,
    digest: u64,
    view: &View,
    action: &Action,
    refused: &Refused,
) -> Result<(), Broken> {
    if world.digest() == digest && world.view() == *view {
        return Ok(());
    }
    let what = format!("{}: {refused}", in_json(action));
    Err(Broken::new(broken::REFUSAL_CHANGES_NOTHING, what))
}

/// Converts a violation found by the world's own checkers to a `Broken`.
pub(super) fn violated(violation: &Violation) -> Broken {
    Broken::new(violation.property(), violation.to_string())
}

#[cfg(test)]
mod tests {
    use raftarium_raft::ReplicaId;
    use raftarium_sim::scenario::{Latency, LinkQuality, Workload};

    use super::*;

    /// With more than 5,000 answers in 100 ms, followed by the crash of a replica that was paused during that
    /// time, the monitor misses no notice, and all answers match the log.
    #[test]
    fn the_monitor_misses_no_notice_in_a_busy_cluster() {
        let quality = LinkQuality {
            latency: Latency::Fixed { us: 500 },
            ..LinkQuality::default()
        };
        let scenario = Scenario {
            replicas: 3,
            network: quality,
            client_network: quality,
            workload: Workload {
                clients: 400,
                operations_per_second: 100_000,
                ..Workload::default()
            },
            ..Scenario::default()
        };
        let mut run = Run::new(scenario, 1);
        run.pass(500_000).expect("nothing breaks");
        let answered = run.world.counters().answered_operations;
        let replica = ReplicaId(3).into();
        run.apply(&Action::Pause { replica }).expect("it runs");
        run.pass(100_000).expect("nothing breaks");
        let in_a_slice = run.world.counters().answered_operations - answered;
        assert!(in_a_slice > 5_000, "{in_a_slice}: a busy cluster");
        run.apply(&Action::crash(ReplicaId(3)))
            .expect("it is there");
        let workload = Workload::default();
        run.apply(&Action::SetWorkload { workload })
            .expect("it can be set");
        run.pass(2_000_000).expect("nothing breaks");
        let view = run.world.view();
        assert!(view.clients.iter().all(|client| client.current.is_none()));
        let checked = run.monitor.check_answers(&run.world, &view);
        assert_eq!(checked, Ok(()));
    }
}
