//! Runs a [`TestFile`] against the user's replica processes, as the simulator of the networks course does.
//! This module does no I/O: the caller passes in datagrams and the time, and executes the commands returned.
//!
//! The [`course`](crate) module defines the meaning of a file and the grading. Its simulated runs are
//! more lenient than the course's simulator in three ways. This module follows the course's simulator in all
//! three, because a student wants to know the course's verdict:
//!
//! - The leader is the replica named in the `leader` field of the latest message. During a partition, only
//!   messages from the majority count.
//! - A get has no key to read until one of its client's puts has succeeded. Too many such gets fail the run.
//!   They are excused only if the gets drawn before their client's first put already exceed the limit.
//! - Requests and events that are due are processed only when a replica sends or prints something, or after
//!   0.1 s of silence. Requests are therefore sent in bursts, which a leader can replicate with fewer
//!   messages. In [virtual time](lock_step) a print does not count, so that adding one changes nothing.

mod claims;
mod clients;
mod datagram;
mod escape;
mod journeys;
pub mod lock_step;
mod minority;
mod notes;
mod pairs;
mod retries;
mod shortfalls;
#[cfg(test)]
mod tests;
mod unanswered;
mod values;
mod verdict;

use std::collections::VecDeque;
use std::mem;

use claims::Claims;
use clients::Requests;
use datagram::Datagram;
pub use escape::Escape;
pub(crate) use escape::EscapeKind;
use raftarium_judge::failure::{Cause, Kind, Problem, Seconds, Symptom};
use raftarium_judge::run::{Clock, Failure, FaultKind, Lost, Message};
use raftarium_judge::{Recorder, Said, seconds, short};
use raftarium_raft::rng::Pcg32;
use raftarium_runs::test_file::{
    CLIENTS, Clients, EventKind, Plan, Planned, Scheduled, TestFile, choose, majority, plan,
};
use retries::Retries;
use values::{Receipt, Values};
pub use verdict::Verdict;

use crate::Tally;
use crate::ids::{self, BROADCAST};

/// The course's simulator sleeps this long if no replica wakes it.
const SLEEP_US: u64 = 100_000;

/// An input to the simulator. Replicas are numbered from 0.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum Input<'a> {
    /// Time has passed.
    Clock,
    /// A datagram has come to the port of this replica.
    Datagram(usize, &'a [u8]),
    /// The process of this replica has printed something, or ended.
    Said(usize, &'a Said),
}

/// A command that the simulator's caller must execute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Connect this replica to the address from which this step's datagram came.
    Connect(usize),
    /// Send this replica a datagram.
    Send(usize, String),
    /// Kill this replica's process permanently.
    Kill(usize),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Life {
    /// The replica has not sent `hello` yet.
    Starting,
    Running,
    Killed,
}

/// A run of a test file. Times are in microseconds since the processes were started.
pub struct Simulator {
    file: TestFile,
    seed: u64,
    wait_us: u64,
    now_us: u64,
    /// The time by which every replica had sent `hello`, or `None` until then. The file's times are relative
    /// to it.
    began_us: Option<u64>,
    /// The time at which requests and events were last checked.
    woke_us: u64,
    /// The ids of the replicas, followed by those of the clients. An index into this list is called a lane.
    ids: Vec<String>,
    lives: Vec<Life>,
    leader: Option<usize>,
    /// The index of the current partition among the run's faults, if there is one.
    partition: Option<usize>,
    schedule: VecDeque<Scheduled>,
    gets_drawn: u32,
    clients: Clients,
    requests: Requests,
    retries: Retries,
    values: Values,
    claims: Claims,
    /// The indexes of the messages to replicas that had not said `hello`.
    before_hello: Vec<usize>,
    /// The last datagram that a crashed replica read, if it is known to have left later ones unread. The text is
    /// empty if it read none.
    unread_after: Option<String>,
    /// The random stream that chooses the replicas affected by events.
    faults: Pcg32,
    /// Chooses the messages that are lost.
    drops: Pcg32,
    tally: Tally,
    recorder: Recorder,
    commands: Vec<Command>,
}

impl Simulator {
    /// Starts a run. Each replica has `wait_us` to send `hello`.
    pub fn new(file: TestFile, seed: u64, wait_us: u64) -> Self {
        let replicas: Vec<String> = (0..file.replicas.into()).map(ids::replica).collect();
        let client_ids: Vec<String> = (0..CLIENTS.into())
            .map(|place| ids::client(replicas.len(), place))
            .collect();
        let mut clients = Clients::new(seed);
        let Plan {
            mut schedule,
            gets_drawn,
        } = plan(&file, &mut clients);
        // In the course a request leaves before an event of the same moment, so a kill may leave it unanswered.
        let order = |item: &Scheduled| (item.at_us, matches!(item.what, Planned::Event(_)));
        schedule.make_contiguous().sort_by_key(order);
        Self {
            file,
            seed,
            wait_us,
            now_us: 0,
            began_us: None,
            woke_us: 0,
            ids: [&replicas[..], &client_ids].concat(),
            lives: vec![Life::Starting; replicas.len()],
            leader: None,
            partition: None,
            schedule,
            gets_drawn,
            clients,
            requests: Requests::default(),
            retries: Retries::default(),
            values: Values::default(),
            claims: Claims::default(),
            before_hello: Vec::new(),
            unread_after: None,
            faults: Pcg32::fork(seed, "course faults", 0),
            drops: Pcg32::fork(seed, "course drops", 0),
            tally: Tally::default(),
            recorder: Recorder::new(replicas, client_ids),
            commands: Vec::new(),
        }
    }

    /// The ids of the replicas.
    pub fn replicas(&self) -> &[String] {
        &self.ids[..self.lives.len()]
    }

    /// Returns the seed of a replica's string hashes. Python draws another in each process, and reads 0 as none.
    pub fn hash_seed(&self, node: usize) -> u32 {
        Pcg32::fork(self.seed, "course hashes", node as u64)
            .next_u32()
            .max(1)
    }

    /// Returns the time at which the simulator next needs [`Input::Clock`].
    pub fn wakes_at_us(&self) -> u64 {
        self.began_us.map_or(self.wait_us, |began_us| {
            let retry_us = self.retries.due_us().unwrap_or(u64::MAX);
            (self.woke_us + SLEEP_US)
                .min(retry_us)
                .min(began_us + self.file.length_us())
        })
    }

    /// True if the run has ended, so that there is a verdict.
    pub fn is_over(&self) -> bool {
        let is_late = |began_us| self.now_us >= began_us + self.file.length_us();
        self.recorder.run.failure.is_some()
            || self.began_us.is_some_and(is_late)
            || self.file.is_storm(self.tally.total_msgs)
            || self.lives.iter().all(|&it| it == Life::Killed)
    }

    /// Processes an input, and returns the commands to execute, in order.
    pub fn step(&mut self, now_us: u64, input: Input) -> Vec<Command> {
        if let Input::Said(node, Said::Out(line) | Said::Log(line)) = input
            && self.recorder.run.clock == Clock::Virtual
        {
            self.recorder.line(node, now_us, line);
            return Vec::new();
        }
        let is_over = self.is_over();
        if !is_over {
            self.now_us = self.now_us.max(now_us);
        }
        match input {
            // The course's starter code logs to standard output. A process's last lines may arrive after the
            // run has ended.
            Input::Said(node, Said::Out(line) | Said::Log(line) | Said::Note(line)) => {
                self.recorder.line(node, self.now_us, line);
            }
            _ if is_over => {}
            Input::Datagram(node, _) | Input::Said(node, _) if self.lives[node] == Life::Killed => {
            }
            Input::Said(node, Said::Ended(how)) => {
                self.blame(
                    node,
                    Kind::Ended,
                    Problem::EndedInCourse { how: how.clone() },
                    Cause::Ended,
                );
            }
            Input::Datagram(node, bytes) => {
                let text = String::from_utf8_lossy(bytes);
                let routed = Datagram::read(bytes).and_then(|it| self.route(node, &it, &text));
                if let Err(error) = routed {
                    let problem = match bytes {
                        [] => Problem::EmptyDatagram,
                        _ => Problem::MalformedDatagram {
                            error,
                            text: short(&text),
                        },
                    };
                    self.blame(node, Kind::Form, problem, Cause::NotAMessage);
                }
            }
            Input::Clock => {}
        }
        let is_woken = match input {
            Input::Clock => self.now_us >= self.wakes_at_us(),
            Input::Datagram(node, _) | Input::Said(node, _) => self.lives[node] != Life::Killed,
        };
        if is_woken && !is_over && self.recorder.run.failure.is_none() {
            self.wake();
        }
        mem::take(&mut self.commands)
    }

    /// Sends the requests and applies the events that are due. While a replica has not yet sent `hello`, only
    /// checks whether its time for that has run out.
    fn wake(&mut self) {
        self.woke_us = self.now_us;
        if let Some(node) = self.lives.iter().position(|&it| it == Life::Starting) {
            if self.now_us >= self.wait_us {
                let problem = Problem::NoHello(Seconds(self.wait_us));
                self.blame(node, Kind::Silent, problem, Cause::InitUnanswered);
            }
            return;
        }
        if let Some(request) = self.retries.take_due(self.now_us) {
            self.send(request);
        }
        let passed_us = self.now_us - self.began_us.unwrap_or(self.now_us);
        while let Some(due) = self.schedule.pop_front_if(|next| next.at_us < passed_us) {
            match due.what {
                Planned::Request { is_get } => self.request(is_get),
                Planned::Event(kind) => self.apply_event(kind),
            }
        }
    }

    /// Ends the run with a failure of this replica.
    fn blame(&mut self, node: usize, kind: Kind, problem: Problem, cause: Cause) {
        let mut failure = Failure::of(
            kind,
            Symptom::Replica {
                node: self.ids[node].clone(),
                problem,
            },
        );
        failure.causes = vec![cause];
        failure.is_at_start = self.began_us.is_none();
        self.recorder.fail(Some(node), self.now_us, failure);
    }

    // --- the network ---

    fn lane(&self, id: &str) -> Option<usize> {
        self.ids.iter().position(|it| it == id)
    }

    fn replica(&self, id: &str) -> Option<usize> {
        self.lane(id).filter(|&lane| lane < self.lives.len())
    }

    fn living(&self) -> impl Iterator<Item = usize> {
        (0..self.lives.len()).filter(|&node| self.lives[node] != Life::Killed)
    }

    /// True if the replica is on the majority side of the partition, or if there is no partition.
    fn is_inside(&self, replica: Option<usize>) -> bool {
        self.partition.is_none_or(|place| {
            replica.is_some_and(|it| !self.recorder.run.faults[place].nodes.contains(&it))
        })
    }

    fn route(&mut self, from: usize, datagram: &Datagram, text: &str) -> Result<(), String> {
        if datagram.kind == "hello" {
            self.lives[from] = Life::Running;
            self.commands.push(Command::Connect(from));
            if !self.lives.contains(&Life::Starting) {
                self.began_us.get_or_insert(self.now_us);
            }
            return Ok(());
        }
        // The course trusts `src`, even if a replica forwards a request in its client's name.
        let src = self.replica(&datagram.src);
        if self.is_inside(src) {
            self.leader = self.replica(&datagram.leader);
        }
        if src == Some(from) {
            self.claims
                .record(from, datagram.leader == datagram.src, self.now_us);
        }
        let replicas = self.lives.len();
        let receivers = match self.lane(&datagram.dst) {
            Some(client) if client >= replicas => return self.answer(from, client, datagram, text),
            Some(to) => vec![to],
            None if datagram.dst == BROADCAST => {
                (0..replicas).filter(|&to| Some(to) != src).collect()
            }
            None => return Err("a message whose `dst` is neither a replica nor a client".into()),
        };
        // A broadcast in a client's name reaches every replica, but the course counts it like any other.
        self.tally.total_msgs += receivers.len().min(replicas - 1) as u64;
        self.deliver(from, &receivers, datagram, text);
        Ok(())
    }

    /// Passes a datagram to each receiver for which it is not lost, and follows the values and requests in it.
    fn deliver(&mut self, from: usize, receivers: &[usize], datagram: &Datagram, text: &str) {
        let src = self.replica(&datagram.src);
        let mut receipts = Vec::new();
        let mut first_message = None;
        for &to in receivers {
            let lost = if self.is_cut(src, to) {
                Some(Lost::Cut)
            } else if self.file.drops.ratio().draw(&mut self.drops) {
                Some(Lost::Dropped)
            } else {
                (self.lives[to] != Life::Running).then_some(Lost::Down)
            };
            let message = self.record(from, to, &datagram.kind, text, lost);
            first_message = first_message.or(message);
            if lost.is_none() {
                self.commands.push(Command::Send(to, text.to_owned()));
                receipts.push(Receipt {
                    from,
                    node: to,
                    at_us: self.now_us,
                    message,
                });
            } else if lost == Some(Lost::Down) && self.lives[to] == Life::Starting {
                self.before_hello.extend(message);
            }
        }
        let is_from_leader = self.claims.leads_since_us(from).is_some();
        let puts = self.values.follow(text, &receipts, is_from_leader);
        self.follow_requests(from, datagram, text, &puts, first_message);
    }

    /// True if the partition stops a message. The course stops it if exactly one of its replicas is in the majority,
    /// and so also if such a replica sends to itself.
    fn is_cut(&self, src: Option<usize>, to: usize) -> bool {
        if src == Some(to) {
            return self.partition.is_some() && self.is_inside(src);
        }
        self.is_inside(src) != self.is_inside(Some(to))
    }

    /// Adds a message to the run, and returns its index if there was room for it.
    fn record(
        &mut self,
        from: usize,
        to: usize,
        kind: &str,
        text: &str,
        lost: Option<Lost>,
    ) -> Option<usize> {
        let sent = Message::new(from, to, self.now_us, &short(kind), text);
        let message = sent.arriving(lost.is_none().then_some(self.now_us));
        self.recorder.message(Message { lost, ..message })
    }

    // --- events ---

    fn apply_event(&mut self, kind: EventKind) {
        match kind {
            EventKind::KillLeader => {
                let victim = self.leader.filter(|&it| self.lives[it] != Life::Killed);
                self.kill(
                    victim,
                    "the preceding message does not name a running replica as `leader`",
                );
                if self.leader.is_some() {
                    self.forget_leader();
                }
            }
            EventKind::KillNonLeader => {
                let others: Vec<usize> = self
                    .living()
                    .filter(|&it| Some(it) != self.leader)
                    .collect();
                let victim = (self.living().count() > 1)
                    .then(|| others[choose(&mut self.faults, others.len())]);
                self.kill(victim, "the last running replica is never killed");
            }
            EventKind::PartEasy => self.part(self.leader),
            EventKind::PartHard => self.part(None),
            EventKind::PartEnd => self.heal(),
        }
    }

    fn forget_leader(&mut self) {
        self.leader = None;
        self.clients.forget();
    }

    fn kill(&mut self, victim: Option<usize>, why_not: &str) {
        let Some(victim) = victim else {
            self.tally.events_skipped += 1;
            let note = format!(
                "The kill at {} was skipped: {why_not}.",
                seconds(self.now_us)
            );
            return self.recorder.run.notes.push(note);
        };
        self.lives[victim] = Life::Killed;
        self.commands.push(Command::Kill(victim));
        self.begin(FaultKind::Kill, vec![victim]);
    }

    fn part(&mut self, with: Option<usize>) {
        self.heal();
        if with.is_none() {
            self.forget_leader();
        }
        let all = 0..self.lives.len();
        let inside = majority(all.clone().collect(), with, &mut self.faults);
        self.partition = Some(self.recorder.run.faults.len());
        self.begin(
            FaultKind::Cut,
            all.filter(|it| !inside.contains(it)).collect(),
        );
    }

    fn heal(&mut self) {
        if let Some(place) = self.partition.take() {
            self.recorder.run.faults[place].until_us = self.now_us;
        }
    }

    fn begin(&mut self, kind: FaultKind, nodes: Vec<usize>) {
        let span = self.now_us..u64::MAX;
        self.recorder.run.fault(kind, nodes, span, None);
    }
}
