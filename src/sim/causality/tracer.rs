//! Records the happenings of a world as they occur.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use raftarium_raft::kv::ClientId;
use raftarium_raft::{CommitDecision, Decision, LogIndex, ReplicaId};

use super::graph::{Beginning, BeginningReplica, CausalGraph};
use super::happening::{Happening, HappeningId, MessageSummary, Outcome, Place, What};
use super::message::{has_effect, is_noteworthy};
use crate::client::ClientFact;
use crate::network::links::LinkEnds;
use crate::network::packet::Packet;
use crate::scenario::action::{Action, MessageId, Target};
use crate::server::Server;
use crate::server::output::{Fact, Pending, Stepped};
use crate::view::trace::{LossCause, TraceEvent};
use crate::view::{Endpoint, LinkView, MessageKind, RoleKind};

/// Observes a running world and builds its event graph.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tracer {
    graph: CausalGraph,
    event: u64,
    now_us: u64,
    /// True if the current event is a clock tick.
    ticks: bool,
    /// The happening that triggered the current event, such as a received message. It is recorded as the
    /// cause of the event's later happenings.
    trigger: Option<u32>,
    /// The happening of the latest action from outside.
    action: Option<u32>,
    /// The latest happening at each replica and each client.
    last: BTreeMap<Place, u32>,
    /// The happening that sent each in-flight message.
    sent: BTreeMap<MessageId, u32>,
    /// The happening that cut each link.
    cut: BTreeMap<LinkEnds, u32>,
    replicas: BTreeMap<ReplicaId, Traced>,
    /// The happening that started each client's latest request.
    asked: BTreeMap<ClientId, u32>,
}

/// The state that a tracer keeps about a replica. It is reset when the replica starts or crashes.
#[derive(Clone, Debug, Default)]
struct Traced {
    /// For each step whose messages have not been sent yet, the happenings to record as the causes of those
    /// messages. The first is the step's last recorded decision, or its trigger if it has none. The step's
    /// disk write is added once it is durable.
    steps: BTreeMap<u64, Vec<u32>>,
    /// The causes of the messages that the replica is now sending and the entries that it is now applying.
    leaving: Vec<u32>,
    /// The happening that last reset the replica's timer.
    timer: Option<u32>,
    /// The happening that gave the replica its current role or status.
    role: Option<u32>,
    /// The happenings in which the replica received granted votes or pre-votes since its role or term last
    /// changed.
    votes: Vec<u32>,
    /// For a leader: each follower's acknowledgement with the highest index.
    matched: BTreeMap<ReplicaId, Acknowledgement>,
}

/// A follower's acknowledgement that it holds the log up to an index.
#[derive(Clone, Copy, Debug)]
struct Acknowledgement {
    index: LogIndex,
    /// The happening in which the leader received the acknowledgement.
    received: u32,
}

impl Tracer {
    /// Starts tracing a world. The graph holds at most `room` happenings.
    pub(crate) fn new(
        event: u64,
        now_us: u64,
        servers: &[Server],
        cuts: impl Iterator<Item = LinkEnds>,
        mut under_way: Vec<&Packet>,
        room: usize,
    ) -> Self {
        let replicas = servers.iter().map(|server| BeginningReplica {
            id: server.id(),
            status: server.status(),
            role: server.role(),
            term: server.term(),
        });
        let beginning = Beginning {
            at_us: now_us,
            replicas: replicas.collect(),
        };
        let cuts = cuts.map(LinkEnds::view);
        let mut tracer = Self {
            graph: CausalGraph::new(beginning, cuts.collect(), room),
            event,
            ..Self::default()
        };
        // The in-flight messages were sent before tracing began, so their causes are unknown.
        under_way.sort_by_key(|packet| (packet.sent_us, packet.id));
        for packet in under_way {
            let summary = MessageSummary::of(packet);
            tracer.now_us = packet.sent_us;
            let id = tracer.push(summary.from.into(), What::Sent(summary), []);
            tracer.sent.extend(id.map(|id| (summary.message, id)));
        }
        tracer.now_us = now_us;
        tracer
    }

    /// Records a happening at a place, with its causes. Returns its ID, or `None` if the graph is full.
    fn push(
        &mut self,
        place: Place,
        what: What,
        causes: impl IntoIterator<Item = u32>,
    ) -> Option<u32> {
        let happening = Happening {
            at_us: self.now_us,
            event: self.event,
            place,
            previous: self.last.get(&place).copied().map(HappeningId),
            causes: 0..0,
            what,
        };
        let id = self.graph.push(happening, causes)?;
        if super::clocks::is_process(place) {
            self.last.insert(place, id);
        }
        Some(id)
    }

    fn replica(&mut self, id: ReplicaId) -> &mut Traced {
        self.replicas.entry(id).or_default()
    }

    /// Records an output of a replica's step, such as an applied entry or a served read, and makes that
    /// happening the cause of the step's next outputs.
    fn leave(&mut self, id: ReplicaId, what: What) {
        let reasons = self.replica(id).leaving.clone();
        let done = self.push(Place::Replica(id), what, reasons);
        self.replica(id).leaving = done.into_iter().collect();
    }

    /// Records that a step's write has become durable.
    fn on_durable(&mut self, server: &Server, pending: &Pending) {
        let write = &pending.effects.write;
        if write.is_empty() {
            return;
        }
        let id = server.id();
        let step = self.replica(id).steps.get(&pending.step);
        let reason = step.and_then(|causes| causes.first().copied());
        let what = What::Wrote {
            last_index: server.disk().durable.log.last_index(),
            term: server.disk().durable.term,
            vote: write.vote.is_some(),
        };
        let written = self.push(Place::Replica(id), what, reason);
        if let Some(step) = self.replica(id).steps.get_mut(&pending.step) {
            step.extend(written);
        }
    }

    /// Records a replica's step: first its trigger, then all its effects.
    fn on_stepped(&mut self, server: &Server, stepped: &Stepped<'_>) {
        let (id, pending) = (server.id(), stepped.pending);
        let Some(volatile) = server.volatile() else {
            return;
        };
        let effects = &pending.effects;
        let (before, after) = (stepped.before, stepped.after);
        if let Some(received) = self.trigger.filter(|_| stepped.message.is_some()) {
            self.judge(received, stepped);
        }
        let step = self.begin_step(id, before.role, has_effect(stepped));

        // Record the decisions. The last one becomes the cause of the step's other effects.
        let mut reason = step;
        for decision in effects.decisions.iter().filter(|it| is_noteworthy(it)) {
            let mut causes: Vec<u32> = step.into_iter().collect();
            if let Decision::Commit {
                decision: CommitDecision::Advanced { to },
            } = *decision
            {
                let answers = self.replica(id).matched.values();
                let holding = answers.filter(|answer| answer.index >= to);
                causes.extend(holding.map(|answer| answer.received));
            }
            let what = What::Decided(*decision);
            reason = self.push(Place::Replica(id), what, causes).or(reason);
        }
        if (before.role, before.term) != (after.role, after.term) {
            self.on_role(id, stepped, reason);
        }
        self.on_log(id, stepped, reason);

        let (elapsed, _) = volatile.replica.timer();
        let traced = self.replica(id);
        if elapsed == 0 {
            traced.timer = step.or(traced.timer);
        }
        if !pending.is_empty() {
            traced.steps.insert(pending.step, Vec::from_iter(reason));
        }
    }

    /// Returns the happening that triggered a step: a received message, an action or a timeout. If the event
    /// is a clock tick and the step has an effect (`does`), first records a timeout as a new happening.
    fn begin_step(&mut self, id: ReplicaId, role: RoleKind, does: bool) -> Option<u32> {
        if self.trigger.is_some() || !does {
            return self.trigger;
        }
        if !self.ticks {
            // No message, action or tick triggered the step, so its cause is the replica's previous
            // happening.
            return self.last.get(&Place::Replica(id)).copied();
        }
        let traced = self.replica(id);
        let cause = match role {
            RoleKind::Leader => traced.role,
            _ => traced.timer,
        };
        self.trigger = self.push(Place::Replica(id), What::TimedOut { role }, cause);
        self.trigger
    }

    /// Records how the replica handled a received message (processed, refused, outdated and so on). Remembers
    /// accepted votes and acknowledgements, which later become the causes of an election win or a commit.
    fn judge(&mut self, received: u32, stepped: &Stepped<'_>) {
        let Some(What::Received {
            letter: summary,
            outcome,
        }) = self.graph.what_mut(received)
        else {
            return;
        };
        *outcome = Outcome::of(summary, stepped);
        let (taken, summary) = (*outcome == Outcome::Taken, *summary);
        let (Endpoint::Replica(from), Endpoint::Replica(to)) = (summary.from, summary.to) else {
            return;
        };
        let traced = self.replica(to);
        match summary.kind {
            MessageKind::VoteGranted | MessageKind::PreVoteGranted if taken => {
                traced.votes.push(received);
            }
            MessageKind::AppendAccepted if taken => {
                let index = LogIndex(summary.number);
                let known = traced.matched.get(&from);
                if known.is_none_or(|known| index > known.index) {
                    traced
                        .matched
                        .insert(from, Acknowledgement { index, received });
                }
            }
            _ => {}
        }
    }

    /// Records that a replica's role or term has changed.
    fn on_role(&mut self, id: ReplicaId, stepped: &Stepped<'_>, reason: Option<u32>) {
        let (before, after) = (stepped.before, stepped.after);
        let traced = self.replica(id);
        let votes = match (before.role, after.role) {
            (RoleKind::Candidate, RoleKind::Leader)
            | (RoleKind::PreCandidate, RoleKind::Candidate) => std::mem::take(&mut traced.votes),
            _ => Vec::new(),
        };
        traced.votes.clear();
        traced.matched.clear();
        let what = What::Became {
            role: after.role,
            term: after.term,
            before: before.term,
        };
        let causes = reason.into_iter().chain(votes);
        let role = self.push(Place::Replica(id), what, causes);
        self.replica(id).role = role;
    }

    /// Records the changes that a step made to a replica's log and commit index.
    fn on_log(&mut self, id: ReplicaId, stepped: &Stepped<'_>, reason: Option<u32>) {
        let (pending, place) = (stepped.pending, Place::Replica(id));
        if let Some(last_index) = pending.effects.write.truncate_after {
            self.push(place, What::Truncated { last_index }, reason);
        }
        if let (Some(first), Some(last)) = (pending.appended.first(), pending.appended.last()) {
            let what = What::Appended {
                first: first.index,
                last: last.index,
                term: last.term,
            };
            self.push(place, what, reason);
        }
        let (known, now) = (stepped.before.commit_index, stepped.after.commit_index);
        if now > known {
            let what = What::Committed {
                first: known.next(),
                last: now,
            };
            self.push(place, what, reason);
        }
    }

    pub(crate) fn graph(&self) -> &CausalGraph {
        &self.graph
    }

    // --- actions ---

    /// Starts tracing a new event.
    pub(crate) fn begin(&mut self, event: u64, now_us: u64, action: &Action) {
        (self.event, self.now_us) = (event, now_us);
        self.ticks = matches!(action, Action::Tick { .. });
        self.trigger = None;
    }

    /// Records an action from outside, just before it is performed.
    pub(crate) fn on_action(&mut self, action: &Action) {
        let about = action.message().and_then(|id| self.sent.get(&id).copied());
        self.trigger = self.push(Place::Outside, What::Done(Box::new(action.clone())), about);
        self.action = self.trigger;
        let (replica, what) = match *action {
            Action::Pause { replica } => (replica, What::Paused {}),
            Action::Resume { replica } => (replica, What::Resumed {}),
            _ => return,
        };
        if let Target::Replica(id) = replica {
            self.replica(id).role = self.push(Place::Replica(id), what, self.trigger);
        }
    }

    /// Makes the current action the cause of the next happening, because no message of a round causes another's arrival.
    pub(crate) fn return_to_action(&mut self) {
        self.trigger = self.action;
    }

    /// Records the links that an action from outside has just cut or healed, if any.
    pub(crate) fn after_action(&mut self, cuts: impl Iterator<Item = LinkEnds>) {
        let cuts: Vec<LinkView> = cuts.map(LinkEnds::view).collect();
        let (_, before) = self.graph.cuts().last().expect("the first is there");
        if *before == cuts {
            return;
        }
        for &LinkView { from, to } in cuts.iter().filter(|link| !before.contains(link)) {
            if let Some(trigger) = self.trigger {
                self.cut.insert(LinkEnds { from, to }, trigger);
            }
        }
        self.graph.note_cuts(self.now_us, cuts);
    }

    /// Records a report from a checker or the watchdog.
    pub(crate) fn on_notice(&mut self, what: &TraceEvent) {
        let place = match what {
            TraceEvent::StaleRead { replica, .. } => Place::Replica(*replica),
            TraceEvent::Violated { .. } | TraceEvent::Stuck { .. } => Place::Outside,
            _ => return,
        };
        let latest = self.graph.len().checked_sub(1);
        let latest = latest.and_then(|id| u32::try_from(id).ok());
        let cause = self.trigger.or(latest);
        self.push(place, What::Noted(Box::new(what.clone())), cause);
    }

    // --- messages ---

    /// Records that a message is sent. `messages` holds its ID and the IDs of the copies that the network
    /// makes.
    pub(crate) fn on_sent(&mut self, summary: MessageSummary, messages: RangeInclusive<u64>) {
        let reasons = match summary.from {
            Endpoint::Replica(id) => self.replica(id).leaving.clone(),
            Endpoint::Client(id) => {
                let asked = self.asked.get(&id).copied();
                self.trigger.into_iter().chain(asked).collect()
            }
        };
        let sent = self.push(summary.from.into(), What::Sent(summary), reasons);
        if let Some(sent) = sent {
            self.sent
                .extend(messages.map(|message| (MessageId(message), sent)));
        }
    }

    /// Records that an action has duplicated a message.
    pub(crate) fn on_copied(&mut self, message: MessageId, copy: MessageId) {
        let sent = self.sent.get(&message).copied();
        self.sent.extend(sent.map(|sent| (copy, sent)));
    }

    /// Records that a message is received.
    pub(crate) fn on_received(&mut self, packet: &Packet) {
        let sent = self.sent.remove(&packet.id);
        let what = What::Received {
            letter: MessageSummary::of(packet),
            outcome: Outcome::Taken,
        };
        self.trigger = self.push(packet.to.into(), what, sent.into_iter().chain(self.trigger));
    }

    /// Records that a message is lost.
    pub(crate) fn on_lost(&mut self, packet: &Packet, cause: LossCause, way_ppm: u32) {
        let sent = self.sent.remove(&packet.id);
        let because = match (cause, packet.from, packet.to) {
            (LossCause::Cut, Endpoint::Replica(from), Endpoint::Replica(to)) => {
                self.cut.get(&LinkEnds { from, to }).copied()
            }
            (LossCause::Dead, _, Endpoint::Replica(to)) => {
                self.replicas.get(&to).and_then(|it| it.role)
            }
            _ => self.trigger,
        };
        let what = What::Lost {
            letter: MessageSummary::of(packet),
            cause,
            way_ppm,
        };
        self.push(Place::Network, what, because.into_iter().chain(sent));
    }

    // --- servers ---

    /// Records a fact that a server reports.
    pub(crate) fn on_fact(&mut self, server: &Server, fact: &Fact<'_>) {
        let id = server.id();
        let place = Place::Replica(id);
        match fact {
            Fact::Started => {
                let role = self.push(place, What::Started {}, self.trigger);
                *self.replica(id) = Traced {
                    timer: role,
                    role,
                    ..Traced::default()
                };
            }
            Fact::Crashed { .. } => {
                let role = self.push(place, What::Crashed {}, self.trigger);
                *self.replica(id) = Traced {
                    role,
                    ..Traced::default()
                };
            }
            Fact::Stepped(stepped) => self.on_stepped(server, stepped),
            Fact::Durable(pending) => self.on_durable(server, pending),
            Fact::Released { step } => {
                let trigger = self.trigger;
                let traced = self.replica(id);
                let causes = traced.steps.remove(step);
                traced.leaving = causes.unwrap_or_else(|| Vec::from_iter(trigger));
            }
            Fact::Applied { entry, .. } => self.leave(id, What::Applied { index: entry.index }),
            Fact::Restored { last } => self.leave(id, What::Restored { index: last.index }),
            Fact::SnapshotTaken { index, .. } => {
                let last = self.last.get(&place).copied();
                self.push(place, What::SnapshotTaken { index: *index }, last);
            }
            Fact::ReadServed { command, index, .. } => {
                let what = What::ReadServed {
                    client: command.client,
                    sequence: command.sequence,
                    index: *index,
                };
                self.leave(id, what);
            }
            Fact::DiskIdle
            | Fact::WriteInterrupted { .. }
            | Fact::Answered { .. }
            | Fact::Admitted(_)
            | Fact::Lost
            | Fact::Wiped { .. } => {}
        }
    }

    // --- clients ---

    /// Records a fact that a client reports.
    pub(crate) fn on_client_fact(&mut self, fact: &ClientFact<'_>) {
        match fact {
            ClientFact::Joined(_) => {}
            ClientFact::Requested {
                client,
                sequence,
                operation,
            } => {
                let what = What::Asked {
                    sequence: *sequence,
                    operation: Box::new((*operation).clone()),
                };
                let asked = self.push(Place::Client(*client), what, self.trigger);
                self.asked.extend(asked.map(|asked| (*client, asked)));
            }
            ClientFact::Answered {
                client,
                request,
                answer,
                ..
            } => {
                let what = What::Told {
                    sequence: request.sequence,
                    operation: Box::new(request.operation.clone()),
                    answer: Box::new(answer.clone()),
                };
                self.push(Place::Client(*client), what, self.trigger);
            }
            ClientFact::SessionRenewed { client, session } => {
                let what = What::SessionRenewed { session: *session };
                self.push(Place::Client(*client), what, self.trigger);
            }
            ClientFact::GaveUp { client, request } => {
                let what = What::GaveUp {
                    sequence: request.sequence,
                    operation: Box::new(request.operation.clone()),
                    attempts: request.attempts,
                    cause: request.attempt_end,
                };
                let asked = self.asked.get(client).copied();
                self.push(Place::Client(*client), what, asked);
            }
        }
    }
}
