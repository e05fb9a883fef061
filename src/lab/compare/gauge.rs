//! What is measured of one run.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::raft::{Replica, Role, Term};
use crate::sim::World;
use crate::sim::notice::TraceEvent;

/// A number that runs are compared by: the field of [`Measured`] with the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Measure {
    /// Time without a leader.
    LeaderlessUs,
    /// Elections.
    Elections,
    /// The mean latency.
    LatencyUs,
    /// The longest wait of a client.
    LongestWaitUs,
    /// Messages between replicas.
    Messages,
    /// Answered operations.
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

    /// The value in a run. A run that stopped early has none: it would look cheap and calm.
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

/// The numbers of one run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Measured {
    /// Its seed.
    pub seed: u64,
    /// For how many microseconds no leader reached a quorum that would still follow it.
    pub leaderless_us: u64,
    /// In how many terms a replica stood for election. A pre-vote begins no term.
    pub elections: u64,
    /// The mean time until a client had its answer, in microseconds, if any client had one.
    pub latency_us: Option<u64>,
    /// The longest wait of a client in microseconds, whether or not an answer ended it.
    pub longest_wait_us: u64,
    /// Messages from replica to replica, lost ones included.
    pub messages: u64,
    /// Operations that were answered.
    pub answered: u64,
    /// Actions that could not be done, such as restarting a replica that runs.
    pub skipped: u64,
    /// Whether a property broke, or a read was stale.
    pub broken: bool,
    /// Whether a broken property ended the run early.
    pub stopped: bool,
    /// How many events the whole run had.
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

    /// Lets the world run up to a moment, or until it stops.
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

    /// Lets the world run, a tick at a time, until some replica leads. Returns whether one does.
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
        // Without those who still wait, a cluster that never answers would look quick.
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

/// Whether some leader could commit. Counting one that is cut off or deposed would punish check
/// quorum for making it step down.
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
