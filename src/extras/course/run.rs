//! Runs a test file in a simulated world, applying its requests and events as actions.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raftarium_history::{Completion, History, Value, Verdict, answered, asked};
use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{Answer, ClientId, Operation};
use raftarium_raft::rng::Pcg32;
use raftarium_runs::test_file::{
    CLIENTS, Clients, EventKind, Plan, Planned, Scheduled, Settings, TestFile, choose, majority,
    plan,
};
use raftarium_sim::action::{Action, Target};
use raftarium_sim::notice::{AttemptEnd, TraceEvent};
use raftarium_sim::scenario::{Scenario, ScenarioError, Workload};
use raftarium_sim::view::Endpoint;
use raftarium_sim::{Moment, Recorder, Recording, Refused, World};

use super::acknowledged::Acknowledged;
use super::graded::Totals;
use super::outcome::{Fault, Outcome, Tally};
use super::transcript::{Attempt, Reply, Transcript};

/// The first of the world's clients that send the test file's requests. Client 1 is the user of the page.
const FIRST: u16 = 2;
/// The maximum number of the world's clients that send requests. This is all that a world allows, besides
/// client 1.
const SENDERS_MAX: u16 = 1_000;

/// A run in progress. The same file, settings and seed always produce the same run.
#[derive(Clone, Debug)]
pub struct Run {
    file: TestFile,
    world: Recorder,
    clients: Clients,
    /// The random stream that chooses the replicas affected by events.
    faults: Pcg32,
    /// The number of requests drawn as gets.
    gets_drawn: u32,
    /// The requests and events to come, soonest first.
    schedule: VecDeque<Scheduled>,
    living: Vec<ReplicaId>,
    senders: Senders,
    tally: Tally,
    acknowledged: Acknowledged,
    /// The number of wrong gets that returned the value of a put before its acknowledgement.
    gets_before_acknowledgement: u32,
    /// The latency of each attempt that has ended, in ascending order.
    latencies_us: Vec<u64>,
    history: History,
    /// The clients' messages, which are kept only for a run that will be watched.
    pub(super) transcript: Option<Transcript>,
    over: bool,
}

/// A client's request, across all attempts to send it.
#[derive(Clone, Debug)]
struct Request {
    client: usize,
    operation: Operation,
}

/// One attempt to send a request, with its own id, that has not been answered yet.
#[derive(Clone, Debug)]
struct Sent {
    attempt: Attempt,
    request: Request,
    at_us: u64,
}

/// The pool of the world's clients that send requests. A test file's client does not wait for answers, but a
/// world's client sends one request at a time. So each attempt occupies one of the world's clients.
#[derive(Clone, Debug)]
struct Senders {
    free: BTreeSet<ClientId>,
    busy: BTreeMap<ClientId, Sent>,
    /// The number of senders created so far.
    made: u16,
    /// The number of attempts sent so far, including resends. It is also the id of the next attempt.
    sent: u64,
}

impl Run {
    /// Starts a run.
    ///
    /// # Errors
    /// If a setting is out of range.
    pub fn new(
        file: TestFile,
        settings: &Settings,
        seed: u64,
        title: &str,
    ) -> Result<Self, ScenarioError> {
        let scenario = settings.scenario(&file, title)?;
        Ok(Self::in_scenario(file, scenario, seed))
    }

    /// Starts a run in a scenario that [suits the file](TestFile::of_scenario).
    pub(super) fn in_scenario(file: TestFile, scenario: Scenario, seed: u64) -> Self {
        let mut clients = Clients::new(seed);
        let Plan {
            schedule,
            gets_drawn,
        } = plan(&file, &mut clients);
        Self {
            clients,
            gets_drawn,
            faults: Pcg32::fork(seed, "course faults", 0),
            schedule,
            living: scenario.all_replicas().collect(),
            senders: Senders {
                free: (FIRST..FIRST + CLIENTS).map(ClientId).collect(),
                busy: BTreeMap::new(),
                made: CLIENTS,
                sent: 0,
            },
            tally: Tally::default(),
            acknowledged: Acknowledged::default(),
            gets_before_acknowledgement: 0,
            latencies_us: Vec::new(),
            history: History::new(Value::Null),
            transcript: None,
            over: false,
            world: Recorder::new(World::new(scenario, seed)),
            file,
        }
    }

    /// Runs at most `events_max` events. Returns false once the run is over.
    pub fn advance(&mut self, events_max: u32) -> bool {
        (0..events_max).all(|_| self.next())
    }

    /// Runs to the end, and returns the outcome.
    #[must_use]
    pub fn finish(mut self) -> Outcome {
        while self.next() {}
        self.outcome()
    }

    /// Returns the elapsed and the total virtual time of the run, in microseconds.
    pub(crate) fn progress_us(&self) -> (u64, u64) {
        (self.world.now_us(), self.file.length_us())
    }

    pub(super) fn now(&self) -> Moment {
        Moment::of(&self.world)
    }

    /// Returns the totals while the run is under way. A request that is still waiting is no failure yet.
    pub(super) fn totals(&self) -> Totals {
        let waiting = u32::try_from(self.senders.busy.len()).expect("the senders are few");
        let mut duplicates = self.extra_answers();
        if duplicates > 0 {
            // A client that pauses after a reply has not ended its attempt yet.
            let clients = self.world.view().clients;
            let requests = clients.iter().filter_map(|it| it.current.as_ref());
            let pausing = requests.filter(|it| it.asked.is_none()).count();
            duplicates = duplicates.saturating_sub(pausing as u64);
        }
        Totals {
            total_msgs: self.world.counters().replica_messages,
            failures: self.tally.failures() - waiting,
            duplicates,
            median_latency_us: self.median_latency_us(),
            redirects: self.tally.redirects,
        }
    }

    /// Returns the upper of two middle values, as the course's simulator does.
    fn median_latency_us(&self) -> Option<u64> {
        self.latencies_us.get(self.latencies_us.len() / 2).copied()
    }

    /// Counts the answers that have reached clients, beyond one for each attempt that has ended.
    fn extra_answers(&self) -> u64 {
        let on_their_way = self.world.messages();
        let on_their_way = on_their_way.filter(|it| matches!(it.to, Endpoint::Client(_)));
        (self.world.counters().client_messages - self.senders.sent)
            .saturating_sub(self.latencies_us.len() as u64 + on_their_way.count() as u64)
    }

    /// Returns a recording of the run so far.
    pub fn recording(&self) -> Recording {
        self.world.recording()
    }

    /// The outcome so far.
    pub fn outcome(&self) -> Outcome {
        let mut tally = self.tally.clone();
        let counters = self.world.counters();
        tally.total_msgs = counters.replica_messages;
        tally.elections = counters.elections_won;
        tally.stored = u32::try_from(self.clients.stored()).unwrap_or(u32::MAX);
        let early = self.clients.early();
        tally.gets_before_any_put = early.before_any_put;
        tally.gets_while_puts_waited = early.while_puts_waited;
        tally.median_latency_us = self.median_latency_us();
        tally.latency_us_max = self.latencies_us.last().copied().unwrap_or(0);
        tally.duplicates = self.extra_answers();
        let verdict = self.history.check(History::STEPS_MAX);
        let mut faults = Vec::new();
        if tally.wrong > 0 {
            faults.push(Fault::WrongValues {
                gets: tally.wrong,
                before_acknowledgement: self.gets_before_acknowledgement,
                is_linearizable: matches!(verdict, Verdict::Linearizable),
            });
        }
        faults.extend(tally.faults(&self.file, self.gets_drawn));
        if let Some(violation) = self.world.violation() {
            faults.push(Fault::Broken(violation.clone()));
        }
        if let Verdict::NotLinearizable(part) = verdict {
            let key = part.key.to_string();
            faults.push(Fault::NotLinearizable { key });
        }
        Outcome {
            seed: self.world.seed(),
            faults,
            unlucky: tally.unlucky(&self.file, self.gets_drawn),
            grades: tally.grades(&self.file),
            tally,
        }
    }

    /// Runs the next event. Returns false if the run is over.
    fn next(&mut self) -> bool {
        if self.over {
            return false;
        }
        let length_us = self.file.length_us();
        let planned_us = self.schedule.front().map_or(length_us, |next| next.at_us);
        let until_us = planned_us.min(length_us);
        if self.world.due_at().is_some_and(|at_us| at_us <= until_us) {
            let stopped = self.world.step().is_err();
            self.hear();
            let storm = self.file.is_storm(self.world.counters().replica_messages);
            self.over = stopped || storm || self.world.violation().is_some();
            return true;
        }
        self.world.advance(until_us);
        match self.schedule.pop_front() {
            Some(Scheduled { at_us, what }) if at_us <= length_us => match what {
                Planned::Request { is_get } => self.request(is_get),
                Planned::Event(kind) => self.apply_event(kind),
            },
            _ => self.over = true,
        }
        self.hear();
        true
    }

    /// Applies an action to the world, which records it.
    fn act(&mut self, action: Action) {
        match self.world.apply(action) {
            Ok(()) => {}
            Err(Refused::Stopped(_)) => self.over = true,
            Err(refused) => unreachable!("a run asks for what can be done: {refused}"),
        }
    }

    // --- requests ---

    fn request(&mut self, is_get: bool) {
        let turn = self.clients.turn(is_get);
        self.tally.gets_not_made += u32::from(turn.without_key);
        if matches!(turn.operation, Operation::Get { .. }) {
            self.tally.gets += 1;
        } else {
            self.tally.puts += 1;
        }
        self.send(Request {
            client: turn.client,
            operation: turn.operation,
        });
    }

    /// Sends a request under a new id. If no replica is alive, or all senders are busy, the request is not
    /// sent and stays unanswered.
    fn send(&mut self, request: Request) {
        let Some(to) = self.clients.target(request.client, &self.living) else {
            return;
        };
        let Some(sender) = self.sender(request.client) else {
            return;
        };
        let operation = request.operation.clone();
        let (key, call) = asked(&operation);
        let id = self.senders.sent;
        self.senders.sent += 1;
        self.history
            .invoke(id, key, call)
            .expect("every sending has a number of its own");
        self.act(Action::Mislead {
            client: sender,
            replica: to.into(),
        });
        self.act(Action::request(Some(sender), operation, None));
        let attempt = Attempt {
            id,
            client: request.client,
            replica: to,
            sender,
            sequence: self.world.last_sequence(sender).unwrap_or_default(),
        };
        if let Some(transcript) = &mut self.transcript {
            let leader = self.clients.leader(request.client);
            transcript.request(self.world.events(), &attempt, leader, &request.operation);
        }
        let sent = Sent {
            attempt,
            request,
            at_us: self.world.now_us(),
        };
        self.senders.busy.insert(sender, sent);
    }

    /// Takes a free client of the world to send a request for the test file's client `client`. Prefers one
    /// that is assigned to `client`, and creates more if none is free. Returns `None` if all are busy and the
    /// limit is reached.
    fn sender(&mut self, client: usize) -> Option<ClientId> {
        if self.senders.free.is_empty() && self.senders.made < SENDERS_MAX {
            let made = self.senders.made;
            self.senders.made = (made + CLIENTS).min(SENDERS_MAX);
            let new = FIRST + made..FIRST + self.senders.made;
            self.senders.free.extend(new.map(ClientId));
            self.act(Action::SetWorkload {
                workload: Workload {
                    clients: self.senders.made,
                    ..self.world.scenario().workload
                },
            });
        }
        let free = &mut self.senders.free;
        let own = |sender: &&ClientId| usize::from((sender.0 - FIRST) % CLIENTS) == client;
        let sender = *free.iter().find(own).or_else(|| free.first())?;
        free.remove(&sender);
        Some(sender)
    }

    /// Passes answers and redirects to the clients. Called after each event, so that no notice is missed.
    fn hear(&mut self) {
        for notice in self.world.take_notices() {
            match notice.what {
                TraceEvent::Answered { client, answer, .. } => self.answered(client, &answer),
                TraceEvent::GaveUp { client, cause, .. } => self.redirected(client, cause),
                _ => {}
            }
        }
    }

    fn answered(&mut self, sender: ClientId, answer: &Answer) {
        let Some(sent) = self.ended(sender, answered(answer)) else {
            return;
        };
        let (client, request) = (sent.request.client, &sent.request);
        // In the course, every message names the replica that its sender believes to be the leader.
        let view = self.world.view();
        let from = view
            .replicas
            .iter()
            .find(|it| it.id == sent.attempt.replica);
        self.hear_reply(
            &sent.attempt,
            from.and_then(|it| it.leader),
            Reply::of(answer),
        );
        match (&request.operation, answer) {
            (Operation::Put { key, value }, Answer::Written) => {
                self.tally.puts_answered += 1;
                self.clients.confirm(client, key, value);
                self.acknowledged.record(key, value);
            }
            (Operation::Get { key }, Answer::Value { value }) => {
                self.tally.gets_answered += 1;
                let value = value.as_deref();
                if !self.acknowledged.accepts(key, value) {
                    self.tally.wrong += 1;
                    let is_early = value.is_some_and(|it| self.clients.is_unconfirmed(client, it));
                    self.gets_before_acknowledgement += u32::from(is_early);
                }
            }
            // Any other answer is no success, so the request counts as a failure.
            _ => {}
        }
    }

    /// Resends a request that was redirected, because the world's client does not retry.
    fn redirected(&mut self, sender: ClientId, cause: AttemptEnd) {
        let view = self.world.view();
        let client = view.clients.iter().find(|it| it.id == sender);
        let leader = client.and_then(|it| it.believed_leader);
        // The client does not know whether a put has taken effect, or will.
        let Some(sent) = self.ended(sender, Completion::Info) else {
            return;
        };
        self.tally.redirects += 1;
        let reply = match cause {
            AttemptEnd::Redirect { .. } => Reply::Redirect,
            AttemptEnd::Busy { .. } | AttemptEnd::NoReply {} => Reply::Fail,
        };
        self.hear_reply(&sent.attempt, leader, reply);
        self.send(sent.request);
    }

    /// Lets a client learn the leader that a reply names.
    fn hear_reply(&mut self, attempt: &Attempt, leader: Option<ReplicaId>, reply: Reply<'_>) {
        self.clients.hear(attempt.client, leader);
        if let Some(transcript) = &mut self.transcript {
            transcript.reply(self.world.events(), attempt, leader, reply);
        }
    }

    /// Ends an attempt: frees its sender, and records its latency and its outcome.
    fn ended(&mut self, sender: ClientId, how: Completion) -> Option<Sent> {
        let sent = self.senders.busy.remove(&sender)?;
        self.senders.free.insert(sender);
        let latency_us = self.world.now_us() - sent.at_us;
        let place = self.latencies_us.partition_point(|&us| us <= latency_us);
        self.latencies_us.insert(place, latency_us);
        // The history rejects an answer of the wrong kind, so the operation stays unanswered there.
        let _ = self.history.end(sent.attempt.id, how);
        Some(sent)
    }

    // --- events ---

    fn apply_event(&mut self, kind: EventKind) {
        let leader = self.world.view().leader;
        match kind {
            EventKind::KillLeader => self.kill(leader),
            EventKind::KillNonLeader => {
                let others = self.living.iter().filter(|&&id| Some(id) != leader);
                let others: Vec<ReplicaId> = others.copied().collect();
                let rng = &mut self.faults;
                let victim = (!others.is_empty()).then(|| others[choose(rng, others.len())]);
                self.kill(victim);
            }
            EventKind::PartEasy => self.part(leader),
            EventKind::PartHard => {
                self.part(None);
                self.clients.forget();
            }
            EventKind::PartEnd => self.act(Action::HealAll {}),
        }
    }

    fn kill(&mut self, victim: Option<ReplicaId>) {
        let Some(victim) = victim else {
            self.tally.events_skipped += 1;
            return;
        };
        self.living.retain(|&id| id != victim);
        self.act(Action::crash(victim));
    }

    /// Cuts a random majority of all replicas, including dead ones, off from the rest. The majority includes
    /// `with`, if given.
    fn part(&mut self, with: Option<ReplicaId>) {
        let all = self.world.scenario().all_replicas().map(Target::Replica);
        let mut majority = majority(all.collect(), with.map(Target::Replica), &mut self.faults);
        majority.sort_unstable();
        let groups = vec![majority];
        self.act(Action::Partition { groups });
    }
}
