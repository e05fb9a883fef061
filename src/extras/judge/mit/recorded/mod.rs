//! Checks a run of the lab's own tester, which `go-test` has recorded, with the same [`Watch`] as a run of the judge.
//!
//! The tester has already given its verdict. The result here only explains it.

mod commands;
mod replay;
mod silence;
mod standstill;
mod starts;

use std::collections::BTreeMap;

pub(super) use commands::Commands;
use replay::Replay;
use serde::Deserialize;
use serde_json::Value as Json;

use super::{Lab, Watch, When};
use crate::data::failure::Frames;
use crate::{Run, Settings};

/// The limits of a recording. With fewer lines than this, a run has room for all its messages.
const LINES_MAX: usize = crate::checks::recorder::MESSAGES_MAX;
const BYTES_MAX: usize = 128 << 20;
const NODES_MAX: usize = 64;
/// The lab's network holds a call for up to 7 s, and its tester waits 10 s for an agreement.
const WAIT_US: u64 = 8_000_000;

/// The lines that the hooks in a tester have printed.
#[derive(Debug, Default)]
pub struct Recording {
    lines: Vec<String>,
    bytes: usize,
    nodes: usize,
    networks: usize,
    commands: Commands,
    /// By peer: its lock, while a goroutine waits for it.
    locks: BTreeMap<usize, Contention>,
    /// The time of the first line that was left out.
    end_us: Option<u64>,
    is_full: bool,
}

/// The way in which a recorded test ended.
#[derive(Debug)]
pub enum Ending {
    /// The test passed.
    Passed,
    /// The test failed with this message.
    Failed(String),
    /// The test was stopped with this message. A peer may be blocked, so missing elections explain nothing.
    Stopped(String),
    /// Every goroutine was blocked, so no lock will ever be released.
    Deadlocked(String),
    /// The program panicked with this message, so a lack of progress explains nothing.
    Panicked(String),
}

/// The places at which a lock was taken and is wanted.
#[derive(Debug)]
struct Contention {
    since_us: u64,
    taken: Frames,
    wanted: Frames,
}

/// One line of a recording.
#[derive(Deserialize)]
struct Record {
    at_us: u64,
    node: usize,
    fact: Fact,
}

/// An observation about one peer. `peers.go`, `calls.go` and `locks.go` print these.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Fact {
    Boot {
        peers: usize,
        state_bytes: usize,
        snapshot: i64,
    },
    /// The tester has begun to use another network.
    Network {},
    Killed {},
    Connected {
        is_on: bool,
    },
    Reliable {
        is_on: bool,
    },
    /// `Start` is about to be called.
    Offered {
        command: Json,
    },
    /// `Start` has returned false.
    Refused {
        command: Json,
    },
    /// `Snapshot` has returned.
    Trimmed {
        has_shrunk: bool,
    },
    Contended {
        taken: Vec<String>,
        wanted: Vec<String>,
    },
    Released {},
    /// A handler has ended without returning.
    Panicked {
        id: u64,
        args: Json,
    },
    Start {
        command: Json,
        index: i64,
        term: i64,
        /// True if the solution itself has made the call, and not the tester.
        #[serde(default)]
        is_own: bool,
    },
    Apply {
        command: Json,
        index: i64,
    },
    /// An event that needs no translation.
    Event(super::Event),
    Request {
        id: u64,
        to: usize,
        method: String,
        args: Json,
    },
    Arrived {
        id: u64,
    },
    Reply {
        id: u64,
        reply: Json,
    },
    Returned {
        id: u64,
        is_answered: bool,
    },
}

impl Recording {
    /// Adds a line. Once the test `has_failed`, the tester only cleans up, and a line just marks the end.
    ///
    /// # Errors
    ///
    /// Fails if the line is damaged. The recording is then useless, because a missing reply would look like a bug.
    pub fn add(&mut self, line: &str, has_failed: bool) -> serde_json::Result<()> {
        if self.end_us.is_some() {
            return Ok(());
        }
        let record: Record = serde_json::from_str(line)?;
        self.is_full = self.lines.len() == LINES_MAX || self.bytes > BYTES_MAX;
        if has_failed || self.is_full {
            self.end_us = Some(record.at_us);
            return Ok(());
        }
        // An RPC may carry a command before `Start` has returned, so the checks need all commands in advance.
        let mut highest = record.node;
        // These facts are frequent, and only their sum matters.
        let is_summed = matches!(
            record.fact,
            Fact::Offered { .. }
                | Fact::Refused { .. }
                | Fact::Contended { .. }
                | Fact::Released {}
        );
        match record.fact {
            Fact::Start { command, index, .. } => {
                self.commands.add(&command, index);
                self.commands.count_call(&command, -1);
            }
            Fact::Offered { command } => self.commands.count_call(&command, 1),
            Fact::Refused { command } => {
                let (node, at_us) = (record.node, record.at_us);
                self.commands.refuse(&command, When { node, at_us });
            }
            Fact::Contended { taken, wanted } => {
                let lock = Contention {
                    since_us: record.at_us,
                    taken: Frames(taken),
                    wanted: Frames(wanted),
                };
                self.locks.insert(record.node, lock);
            }
            Fact::Boot { peers, .. } if self.nodes == 0 && peers <= NODES_MAX => self.nodes = peers,
            Fact::Released {} | Fact::Killed {} | Fact::Boot { .. } => {
                self.locks.remove(&record.node);
            }
            Fact::Request { to, .. } => highest = highest.max(to),
            Fact::Network {} => self.networks += 1,
            _ => {}
        }
        if highest >= self.nodes {
            return Err(serde::de::Error::custom("the peer is unknown"));
        }
        if !is_summed {
            self.bytes += line.len();
            self.lines.push(line.into());
        }
        Ok(())
    }

    /// True if no peer was started.
    pub fn is_empty(&self) -> bool {
        self.nodes == 0
    }

    /// Returns the run up to its first broken rule, or `None` unless it has one cluster. If no rule is broken, the
    /// run's failure is that of the test, with any clues.
    pub fn check(self, lab: Lab, ending: &Ending, elapsed_us: u64) -> Option<Run> {
        // A student's own test may set a peer's state by hand, or start a second cluster with empty logs.
        let is_cut_short = self.networks == 0
            && self.nodes > 0
            && matches!(
                ending,
                Ending::Panicked(_) | Ending::Stopped(_) | Ending::Deadlocked(_)
            );
        if self.networks != 1 && !is_cut_short {
            return None;
        }
        let settings = Settings {
            first_node: 0,
            nodes: self.nodes,
            wait_us: WAIT_US,
            ..Settings::new(0)
        };
        let mut watch = Watch::new(&settings, lab);
        watch.given = Some(self.commands);
        let mut replay = Replay::new(watch, self.locks);
        for line in &self.lines {
            replay.take(serde_json::from_str(line).ok()?);
            if replay.is_over() {
                break;
            }
        }
        let mut run = replay.finish(ending, self.end_us.unwrap_or(elapsed_us), self.is_full);
        if is_cut_short {
            run.note("The tester had not connected any peer yet, so look at Make and the goroutines that it starts.");
        }
        Some(run)
    }
}
