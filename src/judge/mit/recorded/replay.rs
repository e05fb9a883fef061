//! Turns the records of a test into a run, and shows each of them to the watch.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use super::{Ending, Fact, Record};
use crate::checks::inferred;
use crate::data::command::Command;
use crate::data::failure::{Breach, Cause, Failure, Kind, LabAct, LabWarning, Seconds};
use crate::data::run::{Clock, FaultKind, Lost, Message};
use crate::mit::event::Event;
use crate::mit::{Watch, When};
use crate::{Recorder, Run, Said, seconds};

/// The end of a fault that still lasts.
const OPEN: u64 = u64::MAX;
/// The tester disconnects a peer for a moment whenever it starts or kills one. Such faults are not shown.
const FAULT_US_MIN: u64 = 5_000;
/// A handler hangs if it takes as long as the tester waits for one command.
const HANG_US: u64 = 2_000_000;
/// The tester waits a little longer than this for a leader.
const LEADERLESS_US: u64 = 4_000_000;
/// The interval at which the watch looks for lost calls and for peers that lag.
const PROCEED_US: u64 = 10_000;

pub(super) struct Replay {
    watch: Watch,
    recorder: Recorder,
    /// For each call, its latest message, as an index into the run's `messages`.
    latest: BTreeMap<u64, usize>,
    /// The calls whose handlers are running.
    handlers: BTreeMap<u64, When>,
    now_us: u64,
}

impl Replay {
    pub(super) fn new(watch: Watch) -> Self {
        let mut recorder = Recorder::new(watch.names.clone(), Vec::new());
        recorder.run.clock = Clock::Virtual;
        Self {
            watch,
            recorder,
            latest: BTreeMap::new(),
            handlers: BTreeMap::new(),
            now_us: 0,
        }
    }

    pub(super) fn is_over(&self) -> bool {
        self.watch.is_over()
    }

    pub(super) fn take(&mut self, Record { at_us, node, fact }: Record) {
        if at_us / PROCEED_US > self.now_us / PROCEED_US {
            self.watch.proceed(at_us, &self.recorder.run);
        }
        self.now_us = at_us;
        let when = When { node, at_us };
        match fact {
            Fact::Boot {
                state_bytes,
                snapshot,
                ..
            } => {
                // A peer gets new links at each start, which the tester has yet to enable.
                self.set_fault(FaultKind::Kill, vec![node], false);
                self.set_fault(FaultKind::Cut, vec![node], true);
                self.event(
                    when,
                    Event::Boot {
                        me: node,
                        state_bytes,
                        snapshot,
                    },
                );
            }
            Fact::Network {} => {}
            Fact::Killed {} => {
                self.set_fault(FaultKind::Cut, vec![node], false);
                self.set_fault(FaultKind::Kill, vec![node], true);
                // The recording has nothing more from this peer, so its handlers would seem to hang.
                self.handlers.retain(|_, handler| handler.node != node);
            }
            Fact::Connected { is_on } => self.set_fault(FaultKind::Cut, vec![node], !is_on),
            Fact::Reliable { is_on } => self.set_fault(
                FaultKind::Loss,
                (0..self.watch.names.len()).collect(),
                !is_on,
            ),
            Fact::Start {
                command,
                index,
                term,
            } => {
                let command = self.command(&command, index);
                self.event(
                    when,
                    Event::Start {
                        command,
                        index,
                        term,
                    },
                );
            }
            Fact::Apply { command, index } => {
                let command = self.command(&command, index);
                self.event(when, Event::Apply { index, command });
            }
            Fact::Event(event) => self.event(when, event),
            Fact::Request {
                id,
                to,
                method,
                args,
            } => self.send(
                id,
                node,
                to,
                &method,
                &format!(r#""msg_id":{id},"args":{args}"#),
            ),
            Fact::Arrived { id } => {
                self.handlers.insert(id, when);
                self.settle(id, true);
            }
            Fact::Reply { id, reply } => {
                self.handlers.remove(&id);
                if let Some(request) = self.message(id) {
                    let (to, kind) = (request.from, format!("{}Reply", request.kind));
                    self.send(
                        id,
                        node,
                        to,
                        &kind,
                        &format!(r#""in_reply_to":{id},"reply":{reply}"#),
                    );
                }
            }
            Fact::Returned { id, is_answered } => self.settle(id, is_answered),
        }
    }

    /// Ends the run. If the recording `is_full`, the test went on after `end_us`.
    pub(super) fn finish(mut self, ending: Ending, end_us: u64, is_full: bool) -> Run {
        if !self.is_over() {
            self.now_us = end_us.max(self.now_us);
        }
        let is_partial =
            self.watch.failure.is_none() && (self.watch.doubt.take().is_some() || is_full);
        let failure = match ending {
            Ending::Passed => None,
            Ending::Failed(text) if !is_partial => Some((Kind::Silent, text)),
            Ending::Failed(text) | Ending::Panicked(text) => Some((Kind::Test, text)),
        };
        // A peer that hangs also lags, and keeps the others from making progress.
        let may_stall = matches!(failure, Some((Kind::Silent, _)));
        if may_stall && self.watch.failure.as_ref().is_none_or(Failure::is_outage) {
            self.watch.failure = self.hang().or(self.watch.failure.take());
        }
        if may_stall && self.watch.failure.is_none() {
            self.warn_of_own_command();
        }
        if let Some((kind, text)) = failure {
            self.recorder.fail(
                None,
                self.now_us,
                Failure::new(kind, "The test failed".into(), text),
            );
        }
        let leaderless_us = self.leaderless_since().filter(|_| may_stall);
        let mut run = self.recorder.finish(self.now_us);
        name_losses(&mut run);
        run.faults.retain(|fault| {
            fault.kind == FaultKind::Kill || fault.until_us >= fault.from_us + FAULT_US_MIN
        });
        // Asking a peer for its state would change the run, so the roles come from the RPCs.
        run.states = inferred::states(&run);
        if let Some(since_us) = leaderless_us {
            inferred::diagnose(&mut run, since_us, self.now_us);
        }
        if is_partial {
            run.note(&format!(
                "Only the first {} of the test could be checked.",
                seconds(self.now_us)
            ));
        }
        let obstacles = &self.watch.tally.obstacles;
        for obstacle in [&obstacles.votes, &obstacles.commits, &obstacles.logs]
            .into_iter()
            .flatten()
        {
            run.note(&format!("Some rules were not checked: {obstacle}."));
        }
        self.watch.finish(&mut run);
        run
    }

    fn command(&self, value: &Json, index: i64) -> Command {
        self.watch
            .given
            .as_ref()
            .expect("a recording has its commands")
            .at(value, index)
    }

    fn message(&self, id: u64) -> Option<&Message> {
        self.recorder.run.messages.get(*self.latest.get(&id)?)
    }

    fn event(&mut self, when: When, event: Event) {
        if let Some(sentence) = event.sentence() {
            self.recorder.line(when.node, when.at_us, &sentence);
        }
        let verdict = self.watch.take_event(when, event);
        self.watch
            .logs
            .note_applied(when, self.watch.applies.index_of(when.node));
        self.watch.record(verdict);
    }

    /// Adds a message in the form in which a peer of the judge would have sent it.
    fn send(&mut self, id: u64, from: usize, to: usize, kind: &str, fields: &str) {
        let names = &self.watch.names;
        let line = format!(
            r#"{{"src":"{}","dest":"{}","body":{{"type":{},{fields}}}}}"#,
            names[from],
            names[to],
            Json::from(kind)
        );
        let place = self
            .recorder
            .message(Message::new(from, to, self.now_us, kind, &line));
        self.latest.extend(place.map(|place| (id, place)));
        self.watch.hear(self.now_us, from, Said::Out(line));
    }

    /// Records the fate of a call's latest message.
    fn settle(&mut self, id: u64, has_arrived: bool) {
        let Some(&place) = self.latest.get(&id) else {
            return;
        };
        let message = &mut self.recorder.run.messages[place];
        if message.arrived_us.is_none() {
            message.arrived_us = has_arrived.then_some(self.now_us);
            message.lost = (!has_arrived).then_some(Lost::Dropped);
        }
    }

    fn set_fault(&mut self, kind: FaultKind, nodes: Vec<usize>, is_on: bool) {
        let run = &mut self.recorder.run;
        let open = run
            .faults
            .iter_mut()
            .rfind(|fault| fault.until_us == OPEN && fault.kind == kind && fault.nodes == nodes);
        match open {
            Some(fault) if !is_on => fault.until_us = self.now_us,
            None if is_on => run.fault(kind, nodes, self.now_us..OPEN, None),
            _ => {}
        }
    }

    /// Notes a no-op. The tests that kill peers expect no exact indices, and a kill can hide a call of `Start`.
    fn warn_of_own_command(&mut self) {
        let applies = &self.watch.applies;
        if self
            .recorder
            .run
            .faults
            .iter()
            .all(|fault| fault.kind != FaultKind::Kill)
            && let Some(index) =
                (1..=applies.highest()).find(|&index| applies.command_at(index).is_none())
        {
            self.watch.warn(LabWarning::OwnCommand(index));
        }
    }

    /// Blames the oldest handler that is still running, if it has taken too long.
    fn hang(&self) -> Option<Failure> {
        let (&id, &since) = self
            .handlers
            .iter()
            .find(|(_, since)| since.at_us + HANG_US <= self.now_us)?;
        let did = LabAct::Blocked {
            call: self.message(id)?.kind.clone(),
            wait: Seconds(self.now_us - since.at_us),
        };
        let causes = &[Cause::Deadlock, Cause::SendUnderLock, Cause::CallUnderLock];
        let when = When {
            at_us: self.now_us,
            ..since
        };
        Some(Failure {
            kind: Kind::Hang,
            ..*self.watch.blame(when, Breach::Hangs, did, causes)
        })
    }

    /// Returns the time since which a connected majority has sent nothing but requests for votes, if that is long ago.
    fn leaderless_since(&self) -> Option<u64> {
        let run = &self.recorder.run;
        let faults = run
            .faults
            .iter()
            .filter(|fault| fault.kind != FaultKind::Loss);
        let absent: Vec<_> = faults
            .clone()
            .filter(|fault| fault.until_us == OPEN)
            .flat_map(|fault| &fault.nodes)
            .collect();
        let changes = faults
            .flat_map(|fault| [fault.from_us, fault.until_us])
            .filter(|&us| us != OPEN);
        let led = self
            .watch
            .calls
            .history
            .iter()
            .rfind(|call| call.vote().is_none() && !absent.contains(&&call.caller));
        let since_us = changes.chain(led.map(|call| call.out.sent_us)).max()?;
        (absent.len() * 2 < run.nodes.len() && since_us + LEADERLESS_US <= self.now_us)
            .then_some(since_us)
    }
}

/// Attributes the messages that never arrived to the faults during which they were sent.
fn name_losses(run: &mut Run) {
    for message in run
        .messages
        .iter_mut()
        .filter(|message| message.arrived_us.is_none())
    {
        let mut faults = run.faults.iter().filter(|fault| {
            (fault.from_us..=fault.until_us).contains(&message.sent_us)
                && (fault.nodes == [message.from] || fault.nodes == [message.to])
        });
        let lost = faults.find_map(|fault| match fault.kind {
            FaultKind::Kill => Some(Lost::Down),
            FaultKind::Cut => Some(Lost::Cut),
            _ => None,
        });
        message.lost = lost.or(message.lost);
    }
}
