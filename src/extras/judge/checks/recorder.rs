//! Records a run as it happens, in bounded memory whatever the replicas do.

use std::collections::VecDeque;

use crate::checks::raft::{self, Checker, Observation};
use crate::data::failure::{Kind, Problem, Symptom};
use crate::data::run::{Failure, Line, Message, Run, Step};
use crate::{cut, short, without_colours};

pub(crate) const MESSAGES_MAX: usize = 300_000;
/// The maximum number of bytes that are kept of each message and each line.
const TEXT_BYTES_MAX: usize = 4_000;
/// Once the texts of all messages exceed this size, only the beginning of each further message is kept.
const MESSAGE_BYTES_MAX: usize = 32 << 20;
const BEGINNING_BYTES: usize = 100;
/// The maximum memory for each replica's log lines, including overhead. The oldest lines are dropped first.
const LOG_BYTES_MAX: usize = 8 << 20;
/// In real time, a replica's state report may arrive this much later than the effects of its step on other
/// replicas.
pub(crate) const GRACE_US: u64 = 250_000;

/// A run that is being recorded.
#[derive(Debug)]
pub struct Recorder {
    /// The run so far, without its lines.
    pub run: Run,
    message_bytes: usize,
    /// One log for each replica, so that a verbose replica does not displace the lines of the others.
    logs: Vec<Log>,
    pub(crate) checker: Checker,
}

#[derive(Debug, Default)]
struct Log {
    lines: VecDeque<Line>,
    bytes: usize,
    has_dropped: bool,
}

impl Recorder {
    /// Begins a run with these replicas and clients.
    pub fn new(nodes: Vec<String>, clients: Vec<String>) -> Self {
        Self {
            message_bytes: 0,
            logs: nodes.iter().map(|_| Log::default()).collect(),
            checker: Checker::new(nodes.clone()),
            run: Run {
                nodes,
                clients,
                ..Run::default()
            },
        }
    }

    /// Adds a message, and returns its index if there was room for it.
    pub fn message(&mut self, mut message: Message) -> Option<usize> {
        if self.run.messages.len() == MESSAGES_MAX {
            self.run.note("Only the first 300,000 messages are shown.");
            return None;
        }
        let is_full = self.message_bytes > MESSAGE_BYTES_MAX;
        let room = if is_full {
            BEGINNING_BYTES
        } else {
            TEXT_BYTES_MAX
        };
        message.text = cut(&message.text, room);
        message.kind = cut(&message.kind, BEGINNING_BYTES);
        self.message_bytes += message.text.len();
        self.run.messages.push(message);
        Some(self.run.messages.len() - 1)
    }

    /// Marks the message that was just added as the judge's copy of another.
    pub fn mark_copy(&mut self) {
        let messages = &mut self.run.messages;
        let had_room = messages.len() < MESSAGES_MAX;
        if let Some(copy) = messages.last_mut().filter(|_| had_room) {
            copy.is_copy = true;
        }
    }

    /// Processes a line of a replica's standard error. A state report is recorded as a state and checked
    /// against Raft's rules, and any other line is added to the replica's log lines. A malformed state report
    /// fails the run.
    pub fn line(&mut self, node: usize, at_us: u64, text: &str) {
        match raft::read(text, &self.run.nodes) {
            Ok(None) => self.log(node, at_us, text, false),
            Ok(Some(_)) if self.checker.is_full() => self.run.note(
                "The replicas reported more states than the judge keeps. The rest are neither shown nor checked.",
            ),
            Ok(Some(update)) => {
                let Observation { state, verdict } = self.checker.observe(node, at_us, update);
                self.run.states.extend(state);
                if let Err(failure) = verdict {
                    self.run.failure.get_or_insert(*failure);
                }
            }
            Err(error) => {
                self.log(node, at_us, text, false);
                let problem = Problem::MalformedReport { error, text: short(text) };
                let symptom = Symptom::Replica { node: self.run.name(node).into(), problem };
                self.fail(Some(node), at_us, Failure::of(Kind::Form, symptom));
            }
        }
    }

    /// Records that a replica was killed and has restarted.
    pub fn restarted(&mut self, node: usize, at_us: u64) {
        self.run.states.extend(self.checker.restart(node, at_us));
    }

    /// Fails the run at this replica and time. Only the first failure of a run counts.
    pub fn fail(&mut self, node: Option<usize>, at_us: u64, mut failure: Failure) {
        failure.at_us = at_us;
        failure.node = node.map(|node| self.run.name(node).into());
        failure
            .steps
            .push(Step::new(at_us, node, failure.what.clone()));
        self.run.failure.get_or_insert(failure);
    }

    /// Runs the deferred checks for the steps reported up to `until_us`, such as whether each election and
    /// commit had a majority. All replicas must have reported their steps up to that time.
    pub fn settle(&mut self, until_us: u64) {
        if let Err(mut failure) = self.checker.settle(until_us) {
            failure.misses_deadline = true;
            self.run.failure.get_or_insert(*failure);
        }
    }

    /// Runs the deferred checks, except for steps in the last `GRACE_US`, and returns the finished run with
    /// all log lines.
    pub fn finish(mut self, end_us: u64) -> Run {
        self.settle(end_us.saturating_sub(GRACE_US));
        let mut run = self.run;
        run.end_us = end_us;
        for (node, log) in self.logs.into_iter().enumerate() {
            if log.has_dropped {
                let name = run.name(node);
                run.note(&format!(
                    "{name} logged more than the judge keeps, so its first lines are omitted."
                ));
            }
            run.lines.extend(log.lines);
        }
        run.lines.sort_by_key(|line| line.at_us);
        for fault in &mut run.faults {
            fault.until_us = fault.until_us.min(end_us);
        }
        run
    }

    /// Adds a line to a replica's log.
    pub(crate) fn log(&mut self, node: usize, at_us: u64, text: &str, by_judge: bool) {
        let size = |line: &Line| line.text.len() + 2 * size_of::<Line>();
        let text = without_colours(&cut(text, TEXT_BYTES_MAX));
        let line = Line {
            lane: Some(node),
            at_us,
            text,
            by_judge,
        };
        let log = &mut self.logs[node];
        log.bytes += size(&line);
        log.lines.push_back(line);
        while log.bytes > LOG_BYTES_MAX
            && let Some(oldest) = log.lines.pop_front()
        {
            log.bytes -= size(&oldest);
            log.has_dropped = true;
        }
    }
}
