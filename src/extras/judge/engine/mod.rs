//! The engine of a run: the network, the clients and the faults. It serves plain runs, the stages and MIT's lab. Its
//! lines are those of [Maelstrom's](https://github.com/jepsen-io/maelstrom) protocol, workload `lin-kv`.
//!
//! The caller runs the nodes. It passes their output to the [`Judge`] with [`hear`](Judge::hear), advances
//! the time with [`Judge::proceed`], and executes the [`Order`]s that this returns.
//!
//! A run has four phases: each node answers `init`; clients send requests until the cluster first
//! acknowledges a write; faults are injected; all faults end, and the cluster has to answer once more. The
//! tests of any requirements follow. Every random choice comes from the seed, in separate streams for each
//! link, each client, the faults, each script and the requirements. In a run of a stage, scripts take the place
//! of the random faults and the tests of requirements.
//!
//! The state of a [`Judge`] is divided into parts, each in the file of its name. A method that needs one part belongs to
//! that part. A method that connects several belongs to `Judge`, and lies in the file of its subject.
//!
//! | part | state |
//! |---|---|
//! | `phases` | the current phase, and the answers since it began |
//! | `node`, `alarm`, `processes` | each node's status, disk and next tick; the orders for the caller |
//! | `network` | the messages that are in flight or held back |
//! | `clients`, `ledger` | the open requests; the history of all requests |
//! | `faults`, `scripts`, `requirements` | the faults that are planned or active, and the scripts that cause more |
//! | `control` | the links and clocks that a named test directs |
//! | `roles`, `outages`, `repairs`, `storms` | what the traffic has shown so far |
//!
//! Printed commands must repeat their runs in later versions. So the order of the calls in [`Judge::proceed`] and of
//! the random draws is fixed, and a new kind of fault needs a stream of its own.

include!(concat!(env!("OUT_DIR"), "/engine.rs"));

mod alarm;
mod clients;
pub(crate) mod conclusion;
mod control;
mod disk;
mod faults;
mod kill_voters;
mod ledger;
pub mod lock_step;
pub mod manual;
mod message;
mod network;
mod node;
mod observer;
mod outages;
mod phases;
mod processes;
mod repairs;
mod requirements;
mod resends;
mod roles;
mod scripts;
pub mod services;
pub mod shrink;
mod steps;
mod storms;
mod workload;

use alarm::Alarm;
use clients::Client;
use control::Control;

use faults::Faults;
use ledger::Ledger;
use message::{InitBody, Lines, Message, Written};
use network::Network;
use node::{Busy, Init, Node, Status};
use outages::Outages;
use phases::{Phase, Phases};
pub use processes::Order;
use processes::Processes;
use raftarium_raft::rng::Pcg32;
use repairs::Repairs;
use requirements::Requirements;
use roles::Roles;
use scripts::Running;
use serde_json::value::RawValue;
use steps::Staged;
use storms::Storms;

use crate::checks::answers::Repeats;
use crate::checks::diagnosis;
use crate::checks::recorder::GRACE_US;
use crate::data::audience::{Audience, Setup};
use crate::data::failure::{Cause, Kind, Problem, Symptom};
use crate::data::run::{Clock, Failure};
use crate::data::stage::{LOG_MAX, Stage};
use crate::{Recorder, Run, Said, Settings, short};

/// The sender name of the judge's own messages.
const JUDGE: &str = "c0";

/// The judge of one run.
#[derive(Debug)]
pub struct Judge {
    settings: Settings,
    now_us: u64,
    phases: Phases,

    // The cluster and its surroundings.
    nodes: Vec<Node>,
    processes: Processes,
    network: Network,
    clients: Vec<Client>,

    // The parts that decide what happens to the cluster.
    faults: Faults,
    script: Option<Running>,
    requirements: Requirements,
    control: Control,
    staged: Staged,

    // The parts that remember what has happened.
    ledger: Ledger,
    seen: Observations,
    recorder: Recorder,
}

/// The conclusions that the engine draws from the traffic during a run.
#[derive(Debug)]
struct Observations {
    outages: Outages,
    roles: Roles,
    repairs: Repairs,
    /// Only a stage in lock-step has the reports that distinguish a storm from progress.
    storms: Option<Storms>,
}

impl Judge {
    /// Begins a run. With a virtual clock, the run is in lock-step.
    pub fn new(settings: Settings, clock: Clock) -> Self {
        let Settings {
            seed,
            nodes,
            clients,
            ..
        } = settings;
        let names = (1..=clients)
            .map(|it| format!("c{it}"))
            .chain([JUDGE.into()]);
        let mut recorder = Recorder::new(settings.names(), names.collect());
        recorder.run.seed = Some(seed);
        recorder.run.clock = clock;
        recorder.run.stage = settings.stage;
        recorder.checker.stage = settings.stage;
        recorder.checker.misses_steps = !settings.profile.reports_each_step;
        recorder.checker.sees_messages = true;
        recorder.checker.is_exact = clock == Clock::Virtual && settings.profile.reports_each_step;
        let mut judge = Self {
            now_us: 0,
            phases: Phases::at(Phase::Starting, 0),
            nodes: (0..nodes).map(|_| Node::default()).collect(),
            clients: (1..=clients as u64)
                .map(|it| Client::new(seed, it))
                .collect(),
            network: Network::new(seed, nodes),
            faults: Faults::new(&settings),
            script: None,
            requirements: Requirements::new(&settings),
            seen: Observations {
                outages: Outages::default(),
                roles: Roles::new(nodes),
                repairs: Repairs::default(),
                storms: (recorder.checker.is_exact && settings.stage.is_some())
                    .then(Storms::default),
            },
            staged: Staged::default(),
            control: Control {
                stops_clocks: settings.test.is_some(),
                ..Control::default()
            },
            ledger: Ledger::new(settings.keys),
            recorder,
            processes: Processes::default(),
            settings,
        };
        (0..nodes).for_each(|node| judge.start(node));
        judge
    }

    /// Performs everything that is due at this time, and returns the commands to execute on the nodes. The
    /// caller must pass in all output of a killed node before the next call.
    pub fn proceed(&mut self, now_us: u64) -> Vec<Order> {
        self.advance(now_us);
        self.settle();
        if !self.is_over() {
            // Faults come first, so that nothing is handed to a node that is killed or paused in this moment.
            self.end_faults();
            self.begin_faults();
            self.kill_voters();
            self.run_script();
            self.begin_requirement();
            self.watch_outages();
            self.wake_clients();
            self.deliver_notice();
            self.give_inputs();
            self.change_phase();
        }
        self.processes.take_orders()
    }

    /// Processes a node's output. Lines of standard error are recorded even after the run is over.
    pub fn hear(&mut self, now_us: u64, node: usize, said: &Said) {
        self.advance(now_us);
        match said {
            Said::Note(text) => self.recorder.log(node, self.now_us, text, true),
            Said::Log(text) => self.recorder.line(node, self.now_us, text),
            _ if self.is_over() => {}
            Said::Out(text) => match self.nodes[node]
                .lines
                .read(text, &self.recorder.run.nodes[node])
            {
                Ok(written) => written.into_iter().for_each(|it| self.take(node, it)),
                Err(error) => {
                    let problem = Problem::NotAMessage { error };
                    self.blame(Kind::Form, node, problem, Cause::NotAMessage);
                }
            },
            Said::Ended(how) => {
                let problem = Problem::Ended { how: how.clone() };
                self.blame(Kind::Ended, node, problem, Cause::Ended);
            }
        }
    }

    /// Records which nodes have stored data that survives a kill. Only those nodes are killed, unless
    /// durability is required.
    pub fn look(&mut self, keeps: impl Fn(usize) -> bool) {
        for (place, node) in self.nodes.iter_mut().enumerate() {
            // A node without storage would forget its vote in a kill, and Raft does not promise to survive that.
            node.keeps = node.keeps || keeps(place);
        }
    }

    /// True if a node is expected to survive a kill: it has persisted something, or the settings require
    /// durability.
    fn is_durable(&self, node: usize) -> bool {
        self.nodes[node].keeps || self.settings.required.durability
    }

    /// True if the run has ended.
    pub fn is_over(&self) -> bool {
        self.phases.current == Phase::Over || self.recorder.run.failure.is_some()
    }

    /// Returns the latest time at which the caller must call `proceed` again.
    pub fn wakes_at_us(&self) -> u64 {
        // Ignore the clients until all nodes have started, and the ticks of paused nodes. Their wake times
        // can be in the past, which would make the caller spin.
        let clients = self
            .clients
            .iter()
            .filter(|_| self.phases.current != Phase::Starting);
        let running = self
            .nodes
            .iter()
            .enumerate()
            .filter(|(_, it)| it.status == Status::Running);
        let soon = clients
            .map(|client| client.wakes_at_us)
            .chain(running.filter_map(|(place, node)| {
                node.alarm
                    .wake_us
                    .filter(|&us| us <= self.clock_stops_us(place).max(self.now_us))
            }))
            .chain(self.network.next_us())
            .chain(self.next_fault_us())
            .chain(self.processes.has_notice().then_some(self.now_us))
            .chain(self.script.as_ref().map(Running::wakes_at_us));
        // All other checks can wait for 50 ms.
        soon.fold(self.now_us + 50_000, u64::min)
    }

    /// Ends the run and judges it. `go_on` is called periodically, and stops the linearizability check by
    /// returning false.
    pub fn finish(self, go_on: impl FnMut() -> bool) -> Run {
        self.finish_reviewed(go_on, |_| {})
    }

    /// Like [`Judge::finish`], but `review` may change the verdict before it becomes the result of a named test.
    pub(crate) fn finish_reviewed(
        self,
        go_on: impl FnMut() -> bool,
        review: impl FnOnce(&mut Run),
    ) -> Run {
        let repeats = Repeats {
            has_sessions: self.has_sessions(),
            doubles_forwarded: self.settings.duplicates_requests && self.settings.allowed.duplicate,
        };
        let excused = self.recorder.checker.excused_loss();
        let mut run = self.recorder.finish(self.now_us);
        if let Some(failure) = &mut run.failure {
            failure.is_at_start = matches!(self.phases.current, Phase::Starting | Phase::Waking);
        }
        // A named test knows why its own expectation matters.
        let needs_diagnosis = !self.staged.test_steps.is_unmet;
        if needs_diagnosis {
            crate::checks::inferred::read_since(&mut run, self.staged.failed_since_us);
        }
        let lane =
            |client| self.nodes.len() + self.clients.partition_point(|it| it.number < client);
        self.ledger.judge(&mut run, lane, repeats, go_on);
        if run.stage.is_none() {
            phases::check_served(&mut run);
        }
        if self.settings.profile.reports_each_step {
            diagnosis::narrow(&mut run);
            diagnosis::locate(&mut run);
        }
        diagnosis::mention_excused(&mut run, excused);
        diagnosis::mention_unsaved(&mut run, |node| self.nodes[node].keeps);
        crate::checks::traceback::mention(&mut run);
        workload::mention(&mut run);
        if self.settings.setup == Setup::Program {
            workload::mention_course(&mut run);
        }
        if let Some(failure) = &mut run.failure {
            failure.audience = Audience {
                setup: self.settings.setup,
                stage: run.stage,
            };
        }
        run.prefer_failure();

        if run.failure.is_none() && !run.undecided {
            let mut evidence = self.seen.outages.evidence(&run, &self.settings);
            evidence.measures = self.staged.measures;
            run.findings = evidence.findings();
            run.evidence = Some(evidence);
            run.absences = self.seen.outages.absences(&run, &self.settings);
        }
        review(&mut run);
        if let Some(test) = self.settings.test {
            test.conclude(&mut run, self.staged.test_steps);
        }
        diagnosis::keep_supported(&mut run);
        run
    }

    /// In lock-step, returns the node whose `done` the judge is waiting for.
    pub(super) fn busy(&self) -> Option<usize> {
        self.processes
            .busy
            .as_ref()
            .map(|busy| busy.node)
            .filter(|_| !self.is_over())
    }

    /// Fails the run because the busy node has not written `done`.
    pub(super) fn give_up(&mut self) {
        if let Some(Busy { node, input, .. }) = self.processes.busy.take() {
            let problem = Problem::Hangs {
                input: short(&input),
            };
            self.blame(Kind::Silent, node, problem, Cause::NeverDone);
        }
    }

    /// Advances the clock. The fault plan is suspended during a script, and while a process starts, because
    /// a slow process would otherwise miss all of the faults.
    fn advance(&mut self, now_us: u64) {
        let passed_us = now_us.saturating_sub(self.now_us);
        self.now_us += passed_us;
        self.stop_clocks(passed_us);
        let waits = self.script.is_some() || self.nodes.iter().any(|it| it.init.is_some());
        if self.phases.current == Phase::Faults && waits {
            self.phases.since_us += passed_us;
        }
    }

    fn is_lock_step(&self) -> bool {
        self.recorder.run.clock == Clock::Virtual
    }

    fn name(&self, lane: usize) -> &str {
        self.recorder.run.name(lane)
    }

    fn own_lane(&self) -> usize {
        self.nodes.len() + self.clients.len()
    }

    fn is_ready(&self) -> bool {
        self.nodes
            .iter()
            .all(|it| it.status == Status::Running && it.init.is_none())
    }

    /// Fails the run and blames a node.
    fn blame(&mut self, kind: Kind, node: usize, problem: Problem, cause: Cause) {
        let mut failure = Failure::of(
            kind,
            Symptom::Replica {
                node: self.name(node).into(),
                problem,
            },
        );
        failure.causes = vec![cause];
        failure.misses_deadline = matches!(cause, Cause::ElectionUnreported | Cause::LogUnreported);
        self.recorder.fail(Some(node), self.now_us, failure);
    }

    /// Runs the deferred checks that need other replicas' state reports, such as whether a new leader had a
    /// majority. A process may be paused between a step and its report, so in real time these checks wait
    /// until all nodes have been running for a while.
    fn settle(&mut self) {
        if self.is_lock_step() {
            // A node reports a step before its `done`, so all reports that a claim may depend on have
            // arrived.
            self.recorder.settle(self.now_us);
        } else if !self.is_ready() {
            self.processes.unready_us = self.now_us;
        } else if self.now_us > self.processes.unready_us + GRACE_US {
            self.recorder.settle(self.now_us - GRACE_US);
        }
    }

    fn start(&mut self, place: usize) {
        let init = self.processes.start(place);
        let mut body = InitBody {
            msg_id: init,
            node_id: &self.recorder.run.nodes[place],
            node_ids: &self.recorder.run.nodes,
            r#type: "init",
            log_max: (self.settings.stage == Some(Stage::Snapshots)).then_some(LOG_MAX),
            seed: None,
            disk: None,
        };
        if self.is_lock_step() {
            // Each start has its own random stream, so a restarted node does not draw the same timeouts
            // again.
            let mut rng = Pcg32::fork(self.settings.seed, "judge: start", init);
            body.seed = Some(rng.next_u32());
            let disk = RawValue::from_string(self.nodes[place].disk.recover(&mut rng));
            body.disk = Some(disk.expect("the disk accepts only JSON"));
        }
        let body = serde_json::to_string(&body).expect("it is plain data");
        let node = &mut self.nodes[place];
        node.status = Status::Running;
        node.init = Some(Init {
            msg_id: init,
            sent_us: self.now_us,
        });
        // A kill may have cut a line short, and the new process must not be blamed for that piece.
        node.lines = Lines::default();
        node.alarm = Alarm::default();
        self.recorder.restarted(place, self.now_us);
        self.seen.roles.restart(place);
        self.send(self.own_lane(), place, "init", body);
    }

    /// Hands over the messages and ticks that are due. Messages come first, unless a tick has waited too long.
    fn give_inputs(&mut self) {
        for node in &mut self.nodes {
            if node.status == Status::Running {
                node.alarm.watch(self.now_us);
            } else {
                node.alarm.note_pause();
            }
        }
        self.tick(Alarm::is_overdue);
        self.deliver();
        self.tick(Alarm::is_due);
    }

    /// In lock-step, sends a `tick` to one node whose alarm rings now, unless another node is still busy.
    fn tick(&mut self, rings: fn(&Alarm, u64) -> bool) {
        let is_due =
            |node: &Node| node.status == Status::Running && rings(&node.alarm, self.now_us);
        // Only one node works at a time. Otherwise the system's scheduler would order their output, and no run would repeat.
        if self.processes.busy.is_none()
            && let Some(node) = self.nodes.iter().position(is_due)
        {
            let tick = Message::new(JUDGE, self.name(node), "tick", r#"{"type":"tick"}"#.into());
            self.nodes[node].alarm = Alarm::default();
            self.hand_over(node, &tick.text);
        }
    }

    fn take(&mut self, place: usize, written: Written) {
        let is_lock_step = self.is_lock_step();
        let node = &mut self.nodes[place];
        match written {
            Written::Message(message) => self.route(place, &message),
            // A replica may write `done` in real time too, where it is ignored.
            Written::Done { .. } if !is_lock_step => {}
            Written::Done { wake_us } => {
                let asked_us =
                    wake_us.map(|us| us.saturating_add(node.lag_us).saturating_sub(node.lead_us));
                node.alarm.set(asked_us, self.now_us);
                self.processes.busy = None;
            }
            Written::Disk(order) => {
                node.keeps = true;
                let done = if is_lock_step {
                    node.disk.take(&order)
                } else {
                    Err("which exists only with --lock-step".into())
                };
                if let Err(error) = done {
                    let cause = Cause::DiskMisused;
                    self.blame(Kind::Form, place, Problem::MisusedDisk { error }, cause);
                }
            }
        }
    }
}
