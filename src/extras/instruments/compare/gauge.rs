//! Measures one run of a comparison.

use std::collections::BTreeSet;

use raftarium_raft::{Replica, Role, Term};
use raftarium_sim::World;
use raftarium_sim::notice::TraceEvent;
use serde::Serialize;

/// A number that runs are compared by: the field of [`Measured`] with the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Measure {
    /// Time without a leader.
    LeaderlessUs,
    /// The number of elections.
    Elections,
    /// The mean latency.
    LatencyUs,
    /// The longest wait of a client.
    LongestWaitUs,
    /// Messages between replicas.
    Messages,
    /// The number of answered operations.
    Answered,
}

impl Measure {
    pub(super) const ALL: [Self; 6] = [
        Self::LeaderlessUs,
        Self::Elections,
        Self::LatencyUs,
        Self::LongestWaitUs,
        Self::Messages,
        Self::Answered,
    ];

    /// Returns this measure's value in a run. A run that stopped early has no value, because its counts would
    /// look too good.
    pub(super) fn of(self, run: &Measured) -> Option<u64> {
        let value = match self {
            Self::LeaderlessUs => run.leaderless_us,
            Self::Elections => run.elections,
            Self::LatencyUs => run.latency_us?,
            Self::LongestWaitUs => run.longest_wait_us,
            Self::Messages => run.messages,
            Self::Answered => run.answered,
        };
        (!run.stopped).then_some(value)
    }
}

/// The measurements of one run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Measured {
    /// The seed of the run.
    pub seed: u64,
    /// The time in microseconds during which no leader could reach a quorum that would still follow it.
    pub leaderless_us: u64,
    /// The number of terms in which a replica started an election. A pre-vote starts no term.
    pub elections: u64,
    /// The mean time until a client had its answer, in microseconds, if any client had one.
    pub latency_us: Option<u64>,
    /// The longest wait of a client in microseconds, whether or not an answer ended it.
    pub longest_wait_us: u64,
    /// Messages from replica to replica, lost ones included.
    pub messages: u64,
    /// The number of operations that were answered.
    pub answered: u64,
    /// The number of actions that were impossible, such as restarting a running replica. An action that was
    /// dropped after a short, unsuccessful wait for a leader counts too.
    pub skipped: u64,
    /// True if a property was violated, or a read was stale.
    pub broken: bool,
    /// True if a violation ended the run early.
    pub stopped: bool,
    /// The number of events in the whole run.
    pub events: u64,
}

/// Measures a world from some moment on.
pub(super) struct Gauge {
    measured: Measured,
    terms: BTreeSet<Term>,
    waited_us: u64,
    messages_before: u64,
}

impl Gauge {
    pub(super) fn starting_at(world: &mut World) -> Self {
        world.take_notices();
        Self {
            measured: Measured::default(),
            terms: BTreeSet::new(),
            waited_us: 0,
            messages_before: world.counters().replica_messages,
        }
    }

    /// Runs and measures the world up to `until_us`, or until a violation stops it.
    pub(super) fn run_until(&mut self, world: &mut World, until_us: u64) {
        let mut stepped = true;
        while stepped && world.violation().is_none() {
            let (from_us, led) = (world.now_us(), is_led(world));
            stepped = world.step_until(until_us);
            if !stepped {
                world.advance(until_us);
            }
            if !led {
                self.measured.leaderless_us += world.now_us() - from_us;
            }
            for notice in world.take_notices() {
                self.count(&notice.what);
            }
        }
    }

    /// Runs the world a tick at a time until some replica is leader. Returns false if none is by `until_us`.
    pub(super) fn await_leader(&mut self, world: &mut World, until_us: u64) -> bool {
        while leaders(world).next().is_none() {
            if world.now_us() >= until_us || world.violation().is_some() {
                return false;
            }
            let next_us = world.now_us() + world.scenario().timing.tick_us;
            self.run_until(world, next_us.min(until_us));
        }
        true
    }

    pub(super) fn count_skipped(&mut self) {
        self.measured.skipped += 1;
    }

    pub(super) fn finish(mut self, world: &World) -> Measured {
        let view = world.view();
        // Count the pending requests too, or a cluster that never answers would look fast.
        for request in view.clients.iter().filter_map(|it| it.current.as_ref()) {
            self.count_wait(view.now_us - request.since_us);
        }
        let stopped = view.violation.is_some();
        Measured {
            seed: world.seed(),
            elections: self.terms.len() as u64,
            latency_us: self.waited_us.checked_div(self.measured.answered),
            messages: view.counters.replica_messages - self.messages_before,
            broken: stopped || !view.broken.is_empty() || view.counters.stale_reads > 0,
            stopped,
            events: view.events,
            ..self.measured
        }
    }

    fn count(&mut self, what: &TraceEvent) {
        match *what {
            TraceEvent::ElectionStarted { term, .. } => {
                self.terms.insert(term);
            }
            TraceEvent::Answered { took_us, .. } => {
                self.measured.answered += 1;
                self.waited_us += took_us;
                self.count_wait(took_us);
            }
            TraceEvent::GaveUp { took_us, .. } => self.count_wait(took_us),
            TraceEvent::Skipped { .. } => self.count_skipped(),
            _ => {}
        }
    }

    fn count_wait(&mut self, us: u64) {
        self.measured.longest_wait_us = self.measured.longest_wait_us.max(us);
    }
}

/// True if some leader can reach a quorum of replicas that are not in a later term, and so could commit. A
/// leader that is cut off from the majority or deposed does not count, or the check-quorum setting would look
/// worse only because it makes such a leader step down.
fn is_led(world: &World) -> bool {
    let is_followed = |leader: &Replica| {
        leader.membership().is_quorum(|id| {
            world.can_talk(leader.id(), id) && world.disk_of(id).term <= leader.term()
        })
    };
    leaders(world).any(is_followed)
}

fn leaders(world: &World) -> impl Iterator<Item = &Replica> {
    (world.scenario().all_replicas())
        .filter_map(|id| world.running_replica(id))
        .filter(|replica| matches!(replica.role(), Role::Leader(_)))
}
