//! Turns the records of a test into a run, and shows each of them to the watch.

use std::collections::BTreeMap;

use raftarium_sentence::sentence;
use serde_json::Value as Json;

use super::silence::Silences;
use super::standstill::{self, OVERDUE_US};
use super::starts::{Accepted, Starts};
use super::{Commands, Contention, Ending, Fact, Record};
use crate::checks::inferred;
use crate::data::failure::{Breach, Cause, Clue, Failure, Kind, LabAct, LabWarning, Seconds};
use crate::data::run::{Clock, FaultKind, Lost, Message, Step};
use crate::mit::advice::causes_of_panic;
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
    /// The locks for which a goroutine still waits at the end of the recording.
    locks: BTreeMap<usize, Contention>,
    starts: Starts,
    silences: Silences,
    /// For each call of `Snapshot`: true if the persisted state has shrunk.
    trims: Vec<bool>,
    /// The RPC whose handler has panicked.
    panic: Option<Step>,
    /// By peer: the last time at which `GetState` or `Start` said that it leads.
    claims_us: BTreeMap<usize, u64>,
    now_us: u64,
}

impl Replay {
    pub(super) fn new(watch: Watch, locks: BTreeMap<usize, Contention>) -> Self {
        let mut recorder = Recorder::new(watch.names.clone(), Vec::new());
        recorder.run.clock = Clock::Virtual;
        Self {
            watch,
            recorder,
            latest: BTreeMap::new(),
            handlers: BTreeMap::new(),
            locks,
            starts: Starts::default(),
            silences: Silences::default(),
            trims: Vec::new(),
            panic: None,
            claims_us: BTreeMap::new(),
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
            Fact::Network {}
            | Fact::Offered { .. }
            | Fact::Refused { .. }
            | Fact::Contended { .. }
            | Fact::Released {} => {}
            Fact::Trimmed { has_shrunk } => self.trims.push(has_shrunk),
            Fact::Panicked { id, args } => self.panic = self.panic_step(id, &args),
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
                is_own,
            } => self.start(Accepted {
                when,
                value: command,
                index,
                term,
                is_own,
            }),
            Fact::Apply { command, index } => self.apply(when, &command, index),
            Fact::Event(event) => self.event(when, event),
            Fact::Request {
                id,
                to,
                method,
                args,
            } => {
                let fields = format!(r#""msg_id":{id},"args":{args}"#);
                self.send(id, node, to, &method, &fields);
                if let Some(&request) = self.latest.get(&id) {
                    self.silences.note_call(id, request, at_us);
                }
            }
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
            Fact::Returned { id, is_answered } => {
                self.silences.note_return(id, at_us);
                self.settle(id, is_answered);
            }
        }
    }

    /// Ends the run. If the recording `is_full`, the test went on after `end_us`.
    pub(super) fn finish(mut self, ending: &Ending, end_us: u64, is_full: bool) -> Run {
        if !self.is_over() {
            self.now_us = end_us.max(self.now_us);
        }
        // The replay has gone on after a reused index, in case it shows where the entry really is.
        if self
            .watch
            .failure
            .as_ref()
            .is_none_or(|failure| failure.causes != [Cause::StartIndex])
        {
            if let Some(reuse) = self.starts.take_harmful_reuse(&self.watch) {
                self.watch.failure = Some(reuse);
            } else if let Some(reuse) = self.starts.first_reuse() {
                self.recorder
                    .run
                    .note(&format!("This mistake may be unrelated: {}.", reuse.what));
            }
        }
        let is_partial =
            self.watch.failure.is_none() && (self.watch.doubt.take().is_some() || is_full);
        if let Ending::Failed(text)
        | Ending::Stopped(text)
        | Ending::Deadlocked(text)
        | Ending::Panicked(text) = ending
        {
            let mut failure = Failure::new(Kind::Test, "The test failed".into(), text.clone());
            if matches!(ending, Ending::Panicked(_)) {
                failure.steps.extend(self.panic.take());
                failure.causes = causes_of_panic(text);
            } else if !is_partial {
                self.explain(&mut failure, ending);
            }
            self.recorder.fail(None, self.now_us, failure);
        }
        let (leaderless_us, silence) = if !is_partial && matches!(ending, Ending::Failed(_)) {
            let silence = self
                .silences
                .find(&self.watch, &self.recorder.run, self.now_us);
            (self.leaderless_since(), silence)
        } else {
            (None, None)
        };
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
        if let Some((silence, failure)) = silence.zip(run.failure.as_mut()) {
            silence.add_to(failure, &run.nodes);
        }
        run
    }

    fn start(&mut self, call: Accepted) {
        let Accepted {
            when, index, term, ..
        } = call;
        let command = commands(&self.watch).at(&call.value, index);
        self.silences.start_us = when.at_us;
        self.starts.add(&self.watch, call);
        self.event(
            when,
            Event::Start {
                command,
                index,
                term,
            },
        );
    }

    fn apply(&mut self, when: When, value: &Json, index: i64) {
        if index > self.watch.applies.highest() {
            self.silences.progress_us = when.at_us;
        }
        let commands = commands(&self.watch);
        let command = commands.at(value, index);
        let verdict = self
            .starts
            .check_apply(&self.watch, commands, when, value, index);
        self.watch.record(verdict);
        self.event(when, Event::Apply { index, command });
    }

    fn panic_step(&self, id: u64, args: &Json) -> Option<Step> {
        let (request, names) = (self.message(id)?, &self.watch.names);
        let (caller, receiver) = (&names[request.from], &names[request.to]);
        let step = sentence!(panicked, caller, receiver, method = request.kind, args);
        Some(Step {
            is_culprit: true,
            message: self.latest.get(&id).copied(),
            ..Step::of(self.now_us, Some(request.to), &step)
        })
    }

    fn message(&self, id: u64) -> Option<&Message> {
        self.recorder.run.messages.get(*self.latest.get(&id)?)
    }

    fn event(&mut self, when: When, event: Event) {
        if matches!(
            event,
            Event::Start { .. }
                | Event::State {
                    is_leader: true,
                    ..
                }
        ) {
            self.claims_us.insert(when.node, when.at_us);
        }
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

    /// Looks for the reason of the tester's own failure, unless a safety rule is broken.
    fn explain(&mut self, failure: &mut Failure, ending: &Ending) {
        // These are the words of the lab's tester, whose limit differs between the years.
        if failure.what.contains("size too large")
            && !self.trims.is_empty()
            && !self.trims.contains(&true)
        {
            failure.clues.push(Clue::NeverShrank(sentence!(
                never_shrank,
                count = self.trims.len()
            )));
            failure.causes.push(Cause::LogNotCompacted);
            return;
        }
        failure.kind = Kind::Silent;
        // A peer that hangs also lags, and keeps the others from making progress.
        if self.watch.failure.as_ref().is_none_or(Failure::is_outage) {
            self.watch.calls.link(&self.recorder.run);
            self.watch.failure = self
                .held_lock(ending)
                .or_else(|| self.hang())
                .or_else(|| standstill::find(&self.watch, &self.starts.pending, self.now_us))
                .or(self.watch.failure.take());
        }
        let pending = &self.starts.pending;
        if self.watch.applies.highest() == 0
            && pending
                .first()
                .is_some_and(|call| call.when.at_us + OVERDUE_US <= self.now_us)
        {
            failure.clues.push(Clue::Fact(sentence!(
                nothing_applied,
                count = pending.len()
            )));
            // With several leaders, the elections may be at fault.
            failure
                .causes
                .extend((self.watch.tally.leaders == 1).then_some(Cause::NeverApplies));
        }
        // The tests that kill peers expect no exact indices.
        if let Some(index) = self.starts.own_index
            && self.watch.failure.is_none()
            && self
                .recorder
                .run
                .faults
                .iter()
                .all(|fault| fault.kind != FaultKind::Kill)
        {
            self.watch.warn(LabWarning::OwnCommand(index));
        }
    }

    /// Blames the lock that was the first to be held for too long.
    fn held_lock(&self, ending: &Ending) -> Option<Failure> {
        let (&node, lock) = self.locks.iter().min_by_key(|(_, lock)| lock.since_us)?;
        let did = LabAct::HeldLock {
            taken: lock.taken.clone(),
            wanted: lock.wanted.clone(),
            since: Seconds(lock.since_us),
        };
        (matches!(ending, Ending::Deadlocked(_)) || lock.since_us + OVERDUE_US <= self.now_us)
            .then(|| self.hangs(node, did, &[Cause::LockHeld]))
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
        Some(self.hangs(since.node, did, &[Cause::HandlerWaits]))
    }

    fn hangs(&self, node: usize, did: LabAct, causes: &'static [Cause]) -> Failure {
        let at_us = self.now_us;
        Failure {
            kind: Kind::Hang,
            ..*self
                .watch
                .blame(When { node, at_us }, Breach::Hangs, did, causes)
        }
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
        // A leader that sends no heartbeats has still counted its votes.
        let claims = self
            .claims_us
            .iter()
            .filter(|(node, _)| !absent.contains(node));
        let since_us = changes
            .chain(claims.map(|(_, &us)| us))
            .chain(led.map(|call| call.out.sent_us))
            .max()?;
        (absent.len() * 2 < run.nodes.len() && since_us + LEADERLESS_US <= self.now_us)
            .then_some(since_us)
    }
}

fn commands(watch: &Watch) -> &Commands {
    watch.given.as_ref().expect("a recording has its commands")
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
