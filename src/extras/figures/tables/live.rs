//! Brings an ordinary cluster to a table's logs, for the laboratory and its links.
//!
//! A story's director would record each delivery, and needs further rules. This recording has neither, so its link
//! has fewer actions, and every reader of links opens it.
//!
//! Between moves all links are cut, and election timeouts are too long to expire. A move opens the links that it needs.
//! A message carries one entry, so cutting a link stops a follower at any prefix. Each command has its own client,
//! which leaves before it could send the command again.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::{ClientId, Operation};
use raftarium_raft::{LogIndex, Replica, ReplicaId, Role};
use raftarium_runs::table_run::TIMEOUT_TICKS;
use raftarium_sim::action::{Action, Target};
use raftarium_sim::scenario::{Batch, Latency, LinkQuality, Scenario, Timers, Timing, Workload};
use raftarium_sim::{Moment, Recorder, Recording, ShownMoment, World};

use super::moves::{Log, Move, rank};
use super::past::History;
use super::run::RunError;
use super::table::Table;

const LATENCY_US: u64 = 10_000;
/// Enough time for a disk write and the message that follows it.
const HOP_US: u64 = 13_000;
/// The latest time of a run. It ends before any election timeout, and bounds the work.
const END_US: u64 = 99_000_000;

impl Table {
    /// Returns a recording that opens as an ordinary cluster with these logs. It chooses the contents of unknown logs.
    ///
    /// # Errors
    /// Fails if the logs have no known history, or too long a one.
    pub fn live(&self) -> Result<Recording, RunError> {
        let History { moves, term } = self.history()?;
        let mut cluster = Cluster::new(self, &moves)?;
        moves.iter().try_for_each(|step| cluster.play(step))?;
        cluster.finish_history(term)?;
        cluster.release()?;
        Ok(cluster.recording())
    }
}

struct Cluster<'a> {
    table: &'a Table,
    world: Recorder,
    /// The logs that the moves so far should have produced.
    logs: Vec<Log>,
    term: u32,
    last_client: u16,
}

impl<'a> Cluster<'a> {
    /// Creates a world that suits all the moves that it will play.
    fn new(table: &'a Table, moves: &[Move]) -> Result<Self, RunError> {
        let empty = vec![Log::new(); table.rows.len()];
        let (mut logs, mut term) = (empty.clone(), 0);
        let (mut entries, mut elections, mut has_no_ops) = (0, 0, true);
        // A single replica wins every term, also one without entries.
        let is_alone = table.rows.len() == 1;
        has_no_ops &= !is_alone
            || table
                .term
                .is_none_or(|term| term == table.highest_shown_term());
        for step in moves {
            // A no-op would be one entry too many, or would take the place of the author's command.
            if step.term > term {
                has_no_ops &= !is_alone || step.term == term + 1;
                let opening = table.command(logs[step.leader].len() + 1, step.term);
                has_no_ops &= step.appends > 0 && opening.is_none_or(is_no_op);
                elections += 1;
            }
            entries += step.appends;
            term = step.term;
            step.apply(&mut logs);
        }
        let commands = if has_no_ops {
            entries - elections
        } else {
            entries
        };
        // With a fixed latency, all votes arrive together and commands arrive in order.
        let network = LinkQuality {
            latency: Latency::Fixed { us: LATENCY_US },
            ..LinkQuality::default()
        };
        let usual = Workload::default();
        let scenario = Scenario {
            title: super::words::title(!has_no_ops).english(),
            replicas: id(table.rows.len() - 1).0,
            flaw: (!has_no_ops).then_some(Flaw::NoEntryAtStart),
            timing: Timing {
                election_timeout_ticks_min: TIMEOUT_TICKS,
                election_timeout_ticks_max: TIMEOUT_TICKS,
                ..Timing::default()
            },
            network,
            client_network: network,
            batch: Batch {
                entries_max: 1,
                ..Batch::default()
            },
            workload: Workload {
                clients: usual.clients + u16::try_from(commands).map_err(|_| RunError::TooLong)?,
                ..usual
            },
            ..Scenario::default()
        };
        scenario.validate().map_err(|_| RunError::TooLong)?;
        let world = Recorder::new(World::new(scenario, 1));
        let mut cluster = Self {
            table,
            world,
            logs: empty,
            term: 0,
            last_client: usual.clients + 1,
        };
        let groups = cluster.rows().map(|row| vec![target(row)]).collect();
        cluster.act(Action::Partition { groups })?;
        Ok(cluster)
    }

    fn play(&mut self, step: &Move) -> Result<(), RunError> {
        // After two hops the votes have arrived, but the winner's first entries have not.
        self.start_election(step.leader, step.term)?;
        self.wait(2 * HOP_US)?;
        self.act(Action::Isolate {
            replica: target(step.leader),
        })?;
        let before = self.logs.clone();
        step.apply(&mut self.logs);
        self.append(step.leader)?;
        let receivers = self
            .rows()
            .filter(|&row| row != step.leader && self.logs[row] != before[row]);
        self.replicate(step.leader, receivers.collect())?;
        if !self.rows().all(|row| self.has_planned_log(row)) {
            return Err(RunError::Derailed(format!(
                "the logs differ after term {}",
                self.term
            )));
        }
        Ok(())
    }

    /// Gives the cluster the table's highest term, leader and crashes.
    fn finish_history(&mut self, term: u32) -> Result<(), RunError> {
        if term > self.term {
            let row = self
                .table
                .rows
                .iter()
                .position(|row| !row.crashed)
                .unwrap_or(0);
            // The others learn the term from the candidate, but their votes do not reach it.
            self.start_election(row, term)?;
            self.wait(HOP_US)?;
            self.act(Action::Isolate {
                replica: target(row),
            })?;
            self.wait(HOP_US)?;
        }
        for (row, given) in self.table.rows.iter().enumerate() {
            if given.crashed {
                self.act(Action::crash(id(row)))?;
            } else if self.leads(row) && !given.leader {
                self.reboot(row)?;
            }
        }
        Ok(())
    }

    /// Makes the cluster an ordinary one, without letting time pass.
    fn release(&mut self) -> Result<(), RunError> {
        if let Some(flaw) = self.world.scenario().flaw {
            self.act(Action::MendRule { flaw })?;
        }
        self.act(Action::SetTiming {
            replica: None,
            timing: Timers::default(),
        })?;
        // The timers have run for longer than an ordinary timeout, so they would all expire at once.
        for row in self.rows() {
            if self.replica(row).is_some() && !self.leads(row) {
                self.reboot(row)?;
            }
        }
        let quality = LinkQuality::default();
        self.act(Action::SetNetwork { quality })?;
        self.act(Action::SetClientNetwork { quality })?;
        self.act(Action::SetWorkload {
            workload: Workload::default(),
        })?;
        self.act(Action::HealAll {})
    }

    fn now(&self) -> Moment {
        Moment {
            events: self.world.events(),
            at_us: self.world.now_us(),
        }
    }

    fn recording(&self) -> Recording {
        let Moment { events, at_us } = self.now();
        Recording {
            format: raftarium_sim::FORMAT,
            end: Some(self.now()),
            shown: Some(ShownMoment {
                branch: 0,
                events,
                at_us,
                digest: None,
            }),
            ..self.world.recording()
        }
    }

    /// Lets the candidate time out alone until it reaches `term`, and then opens its links.
    fn start_election(&mut self, row: usize, term: u32) -> Result<(), RunError> {
        let replica = target(row);
        while let Some(own) = self
            .replica(row)
            .map(|it| it.term().0)
            .filter(|&own| own < term.into())
        {
            // A leader has no election timer.
            if self.leads(row) {
                self.reboot(row)?;
            }
            self.act(Action::TimeOut { replica })?;
            if own + 1 < term.into() {
                self.wait(HOP_US)?;
            }
        }
        self.term = term;
        self.act(Action::Rejoin { replica })
    }

    /// Sends the leader a command for each planned entry that it lacks.
    fn append(&mut self, leader: usize) -> Result<(), RunError> {
        let first_client = self.last_client + 1;
        for index in self.world.disk_of(id(leader)).log.len() + 1..=self.logs[leader].len() {
            self.last_client += 1;
            let client = ClientId(self.last_client);
            let operation = operation(self.table.command(index, self.term), index);
            self.act(Action::Mislead {
                client,
                replica: target(leader),
            })?;
            self.act(Action::request(Some(client), operation, None))?;
        }
        self.wait(HOP_US)?;
        (first_client..=self.last_client).try_for_each(|client| {
            self.act(Action::Leave {
                client: ClientId(client),
            })
        })
    }

    /// Connects each receiver to the leader until it has its planned log.
    fn replicate(&mut self, leader: usize, mut receivers: Vec<usize>) -> Result<(), RunError> {
        let from = target(leader);
        for &row in &receivers {
            self.act(Action::Heal {
                from,
                to: target(row),
                both: true,
            })?;
        }
        while !receivers.is_empty() {
            if !self.world.step_until(END_US) {
                return Err(self.stopped());
            }
            if let Some(done) = receivers.iter().position(|&row| self.has_planned_log(row)) {
                // The way back stays open, so that the leader can count the copy and commit.
                let to = target(receivers.remove(done));
                self.act(Action::Cut {
                    from,
                    to,
                    both: false,
                })?;
            }
        }
        self.wait(HOP_US)?;
        self.act(Action::Isolate { replica: from })
    }

    /// Restarts a replica as a follower, after the messages that it sent as a leader are lost.
    fn reboot(&mut self, row: usize) -> Result<(), RunError> {
        let was_leader = self.leads(row);
        self.act(Action::crash(id(row)))?;
        if was_leader {
            self.wait(HOP_US)?;
        }
        self.act(Action::Restart {
            replica: target(row),
        })
    }

    fn has_planned_log(&self, row: usize) -> bool {
        let log = self
            .replica(row)
            .map_or(&self.world.disk_of(id(row)).log, Replica::log);
        let planned = rank(&self.logs[row]);
        let last = LogIndex(planned.length as u64);
        log.last_index() == last
            && log.term_at(last).map_or(0, |term| term.0) == u64::from(planned.term)
    }

    fn rows(&self) -> std::ops::Range<usize> {
        0..self.logs.len()
    }

    fn replica(&self, row: usize) -> Option<&Replica> {
        self.world.running_replica(id(row))
    }

    fn leads(&self, row: usize) -> bool {
        self.replica(row)
            .is_some_and(|it| matches!(it.role(), Role::Leader(_)))
    }

    fn act(&mut self, action: Action) -> Result<(), RunError> {
        self.world
            .apply(action)
            .map_err(|refused| RunError::Derailed(refused.to_string()))
    }

    fn wait(&mut self, duration_us: u64) -> Result<(), RunError> {
        let until_us = self.world.now_us() + duration_us;
        while self.world.step_until(until_us) {}
        self.world.advance(until_us);
        if until_us > END_US || self.world.violation().is_some() {
            return Err(self.stopped());
        }
        Ok(())
    }

    fn stopped(&self) -> RunError {
        self.world
            .violation()
            .map_or(RunError::TooLong, |violation| {
                RunError::Derailed(violation.to_string())
            })
    }
}

fn id(row: usize) -> ReplicaId {
    ReplicaId(u16::try_from(row + 1).expect("a table has few rows"))
}

fn target(row: usize) -> Target {
    id(row).into()
}

fn is_no_op(command: &str) -> bool {
    ["no-op", "noop", "nop"]
        .iter()
        .any(|name| command.eq_ignore_ascii_case(name))
}

/// Turns an assignment such as `x←3` into that put. Any other command becomes a key with an empty value.
fn operation(command: Option<&str>, index: usize) -> Operation {
    let Some(command) = command else {
        return Operation::Put {
            key: "x".into(),
            value: index.to_string(),
        };
    };
    assignment(command).unwrap_or_else(|| Operation::Put {
        key: command.trim().into(),
        value: String::new(),
    })
}

/// Returns the put that a command such as `x←3` means, if it is an assignment.
pub(crate) fn assignment(command: &str) -> Option<Operation> {
    let (key, value) = ["←", "<-", ":=", "="]
        .iter()
        .find_map(|sign| command.split_once(sign))?;
    (!key.trim().is_empty()).then(|| Operation::Put {
        key: key.trim().into(),
        value: value.trim().into(),
    })
}
