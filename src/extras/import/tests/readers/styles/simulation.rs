//! Simulates a run with faults, and lists its events for a style to print.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_raft::ReplicaId;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::Timeline;
use raftarium_sim::action::Action;
use raftarium_sim::causality::{Happening, MessageSummary, Outcome, Place, What};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::view::{Endpoint, MessageKind, RoleKind};

/// A caller learns this long after a loss that its call has failed.
const CALL_TIMEOUT_US: u64 = 150_000;

/// An event that a program may log.
#[derive(Clone, Copy)]
pub(super) struct Event {
    pub(super) at_us: u64,
    /// The name under which a style lists the event's templates.
    pub(super) name: &'static str,
    pub(super) server: u16,
    /// The term of the server.
    pub(super) term: u64,
    pub(super) peer: u16,
    /// The term in the message, or the server's term before a change.
    pub(super) other_term: u64,
}

/// A run and the truth about it.
#[derive(Default)]
pub(super) struct Simulation {
    pub(super) servers: usize,
    pub(super) is_unreliable: bool,
    pub(super) events: Vec<Event>,
    /// For each leader and term, the time at which the reign ended, or `u64::MAX` if it lasted to the end of
    /// the run.
    pub(super) reigns: BTreeMap<(u16, u64), u64>,
    /// The number of lost requests, by sender and receiver.
    pub(super) lost: BTreeMap<(u16, u16), usize>,
    terms: BTreeMap<u16, u64>,
    leading: BTreeSet<u16>,
}

impl Simulation {
    pub(super) fn new(seed: u64) -> Self {
        let (servers, is_unreliable) = (
            if seed.is_multiple_of(2) { 5 } else { 3 },
            seed.is_multiple_of(3),
        );
        let loss = if is_unreliable { "1/10" } else { "0/1" };
        let scenario = format!(
            r#"{{"replicas": {servers}, "candidates_catch_up": true, "network": {{"loss": "{loss}"}}, "workload": {{"clients": 1, "operations_per_second": 3}}}}"#
        );
        let mut timeline =
            Timeline::new(Scenario::from_json(&scenario).expect("it is valid"), seed);
        let mut simulation = Self {
            servers,
            is_unreliable,
            ..Self::default()
        };
        let end_us = simulation.inject_faults(&mut timeline, seed);
        let mut tracing = timeline
            .trace(timeline.shown(), 0, end_us)
            .expect("it has run");
        assert!(tracing.advance(&timeline, u64::MAX).done);
        for (_, happening) in tracing.graph().iter() {
            simulation.record(happening);
        }
        simulation.events.sort_by_key(|event| event.at_us);
        simulation
    }

    /// Isolates the leader, then isolates the first replica, and then crashes the leader. Each fault ends
    /// before the next begins. Returns the time at which the run ends.
    fn inject_faults(&mut self, timeline: &mut Timeline, seed: u64) -> u64 {
        let (mut random, mut now_us) = (Pcg32::fork(seed, "styles", 0), 0);
        let mut wait = |timeline: &mut Timeline| {
            now_us += random.between(500_000, 800_000);
            while timeline.due_at().is_some_and(|due_us| due_us <= now_us) {
                timeline.step().expect("it is due");
            }
            timeline.advance(now_us);
            now_us
        };
        let cut = [("isolate", "disconnect"), ("rejoin", "connect")];
        let crash = [("crash", "crash"), ("restart", "restart")];
        for (fault, hits_leader) in [(cut, true), (cut, false), (crash, true)] {
            let mut victim = None;
            for (action, name) in fault {
                let at_us = wait(timeline);
                let leader = timeline.world().view().leader.filter(|_| hits_leader);
                let ReplicaId(replica) = *victim.get_or_insert(leader.unwrap_or(ReplicaId(1)));
                let action =
                    Action::from_json(&format!(r#"{{"{action}": {{"replica": {replica}}}}}"#));
                timeline
                    .apply(action.expect("it is valid"))
                    .expect("it is possible");
                self.add(at_us, name, replica - 1, 0, 0);
            }
        }
        wait(timeline)
    }

    fn add(&mut self, at_us: u64, name: &'static str, server: u16, peer: u16, other_term: u64) {
        let term = self.terms.get(&server).copied().unwrap_or(0);
        self.events.push(Event {
            at_us,
            name,
            server,
            term,
            peer,
            other_term,
        });
    }

    fn record(&mut self, happening: &Happening) {
        let at_us = happening.at_us;
        if let Some(message) = happening.letter() {
            return self.record_message(at_us, message, &happening.what);
        }
        let Place::Replica(ReplicaId(replica)) = happening.place else {
            return;
        };
        let server = replica - 1;
        if matches!(happening.what, What::Became { .. } | What::Crashed {})
            && self.leading.remove(&server)
        {
            self.reigns.insert((server, self.terms[&server]), at_us);
        }
        let What::Became { role, term, before } = happening.what else {
            return;
        };
        self.terms.insert(server, term.0);
        let name = match role {
            RoleKind::Leader => {
                self.leading.insert(server);
                self.reigns.insert((server, term.0), u64::MAX);
                "wins"
            }
            RoleKind::Candidate => "campaigns",
            RoleKind::Follower => "follows",
            RoleKind::PreCandidate => return,
        };
        self.add(at_us, name, server, server, before.0);
    }

    fn record_message(&mut self, at_us: u64, message: &MessageSummary, what: &What) {
        let (Endpoint::Replica(from), Endpoint::Replica(to)) = (message.from, message.to) else {
            return;
        };
        let (from, to, term) = (from.0 - 1, to.0 - 1, message.term.0);
        let (sent, received) = match message.kind {
            MessageKind::RequestVote => (Some("sends_vote"), "gets_vote"),
            MessageKind::Heartbeat => (Some("sends_heartbeat"), "gets_heartbeat"),
            MessageKind::AppendEntries => (Some("sends_entries"), "gets_entries"),
            MessageKind::VoteGranted => (None, "granted"),
            MessageKind::AppendAccepted => (None, "accepted"),
            MessageKind::AppendRejected => (None, "refused"),
            _ => return,
        };
        match (what, sent) {
            (What::Sent(_), Some(name)) => self.add(at_us, name, from, to, term),
            (
                What::Received {
                    outcome: Outcome::OlderTerm { .. },
                    ..
                },
                Some(_),
            ) => {
                self.add(at_us, "gets_stale", to, from, term);
            }
            (What::Received { .. }, _) => self.add(at_us, received, to, from, term),
            (What::Lost { .. }, Some(_)) => {
                *self.lost.entry((from, to)).or_default() += 1;
                self.add(at_us + CALL_TIMEOUT_US, "fails", from, to, term);
            }
            // The caller can't distinguish a lost reply from a lost request.
            (What::Lost { .. }, None) => self.add(at_us + CALL_TIMEOUT_US, "fails", to, from, term),
            _ => {}
        }
    }
}
