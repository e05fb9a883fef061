//! Presents real processes as the nodes of a lock-step run.

use std::collections::VecDeque;
use std::ffi::OsString;
use std::io;
use std::time::{Duration, Instant};

use raftarium_judge::Said;
use raftarium_judge::lock_step::Nodes;

use super::cluster::{Cluster, Output};
use super::deadline::{Deadline, Expiry};

/// The longest wait for output between two checks of the deadline.
const POLL_INTERVAL_US: u64 = 100_000;
/// The maximum amount of output that is buffered for a node that writes out of turn, in bytes.
const UNHEARD_BYTES_MAX: usize = 32 << 20;

pub(in crate::programs::judge) struct Processes<'a> {
    cluster: &'a mut Cluster,
    /// The command of each node.
    commands: Vec<Vec<OsString>>,
    /// Returns false if the run is to be cancelled.
    goes_on: &'a dyn Fn() -> bool,
    unheard: Vec<Unheard>,
    /// The timeout for `done`.
    wait_us: u64,
    /// The time at which the last input was sent.
    asked: Instant,
    deadline: Deadline,
    pub(in crate::programs::judge) expiry: Option<Expiry>,
    pub(in crate::programs::judge) error: Option<io::Error>,
}

#[derive(Default)]
struct Unheard {
    said: VecDeque<Said>,
    /// The number of bytes received since the queue was last empty.
    bytes: usize,
}

impl<'a> Processes<'a> {
    pub(in crate::programs::judge) fn new(
        cluster: &'a mut Cluster,
        commands: Vec<Vec<OsString>>,
        wait_us: u64,
        goes_on: &'a dyn Fn() -> bool,
    ) -> Self {
        Self {
            cluster,
            unheard: commands.iter().map(|_| Unheard::default()).collect(),
            commands,
            goes_on,
            wait_us,
            asked: Instant::now(),
            deadline: Deadline::default(),
            expiry: None,
            error: None,
        }
    }

    fn listen(&mut self, wait: Duration) {
        for Output { node, said } in self.cluster.listen(wait) {
            let unheard = &mut self.unheard[node];
            unheard.bytes = said.bytes()
                + if unheard.said.is_empty() {
                    0
                } else {
                    unheard.bytes
                };
            if unheard.bytes < UNHEARD_BYTES_MAX {
                unheard.said.push_back(said);
            }
        }
    }
}

impl Nodes for Processes<'_> {
    fn start(&mut self, node: usize) {
        if let Err(error) = self.cluster.start(node, &self.commands[node]) {
            self.error = Some(error);
        }
    }

    fn kill(&mut self, node: usize) {
        self.cluster.kill(node);
        // Discard the node's output after its last `done`, because that output depends on timing.
        self.listen(Duration::ZERO);
        self.unheard[node].said.clear();
    }

    fn send(&mut self, node: usize, line: &str) {
        (self.asked, self.deadline) = (Instant::now(), Deadline::default());
        self.cluster.send(node, line);
    }

    fn hear(&mut self, node: usize) -> Option<Said> {
        while self.unheard[node].said.is_empty() && self.go_on() {
            let passed_us = u64::try_from(self.asked.elapsed().as_micros()).unwrap_or(u64::MAX);
            self.expiry = self.deadline.check(passed_us, self.wait_us, || {
                self.cluster.thread_times_of(node)
            });
            if self.expiry.is_some() {
                return None;
            }
            self.listen(Duration::from_micros(POLL_INTERVAL_US));
        }
        self.unheard[node].said.pop_front()
    }

    fn keeps(&self, node: usize) -> bool {
        self.cluster.keeps(node)
    }

    fn go_on(&mut self) -> bool {
        self.error.is_none() && (self.goes_on)()
    }
}
