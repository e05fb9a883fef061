//! Drives all clients of a world: executes their decisions and assigns the workload's operations to them.
//!
//! As with a server, there is one input and one output: [`Clients::step`] handles one event and passes the
//! results to its [`ClientOutput`].

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{Answer, ClientId, Operation};

use super::workload::Load;
use super::{Client, NewRequest, Next, Request};
use crate::network::packet::Body;
use crate::scenario::action::{Action, MessageId, Target};
use crate::scenario::{ClientSettings, ReadMode, Scenario, Workload};
use crate::schedule::Alarm;

/// The ID of the first workload client. Client 1 is reserved for the user of the page.
const FIRST_WORKING: u16 = 2;

#[derive(Clone, Debug)]
pub(crate) struct Clients {
    all: Vec<Client>,
    load: Load,
    settings: ClientSettings,
    /// True if only an action ends a timeout or a pause.
    by_hand: bool,
    /// The read mode for requests that do not specify one.
    reads: ReadMode,
    replicas: u16,
    seed: u64,
}

/// An event that the clients handle.
#[derive(Debug)]
pub(crate) enum ClientInput<'a> {
    // --- simulated events ---
    /// The world starts.
    Begin,
    /// A client's timer fires.
    Wake(ClientId),
    /// The workload's timer fires, and the workload issues its next operation.
    Offer,
    /// A message from a replica arrives.
    Receive {
        client: ClientId,
        from: ReplicaId,
        message: MessageId,
        body: Body,
    },

    // --- external actions ---
    Act(&'a Action),
}

/// Receives the messages, timers and facts that clients produce.
pub(crate) trait ClientOutput {
    /// Sends a message from a client to a replica.
    fn packet(&mut self, from: ClientId, to: ReplicaId, body: Body);

    /// Sets an alarm to fire at `at_us`, replacing its previous setting. `None` cancels the alarm.
    fn alarm(&mut self, alarm: Alarm, at_us: Option<u64>);

    /// Reports something that happened at a client.
    fn fact(&mut self, fact: ClientFact<'_>);
}

/// Something that happened at a client, reported to the world's observers.
#[derive(Debug)]
pub(crate) enum ClientFact<'a> {
    /// The client was added to the world.
    Joined(ClientId),
    /// The client was asked to perform an operation.
    Requested {
        client: ClientId,
        sequence: u64,
        operation: &'a Operation,
    },
    /// The client received the answer to its request.
    Answered {
        client: ClientId,
        /// The replica that answered.
        replica: ReplicaId,
        message: MessageId,
        request: Request,
        answer: Answer,
    },
    /// The client's session expired, and the client opened a new one.
    SessionRenewed { client: ClientId, session: u32 },
    /// The client abandoned a request.
    GaveUp { client: ClientId, request: Request },
}

/// The addresses and the ID of a message that has reached a client.
#[derive(Clone, Copy, Debug)]
struct Envelope {
    client: ClientId,
    from: ReplicaId,
    message: MessageId,
}

impl Clients {
    pub(crate) fn new(scenario: &Scenario, seed: u64) -> Self {
        Self {
            all: Vec::new(),
            load: Load::new(scenario.workload, 0, seed),
            settings: scenario.clients,
            by_hand: scenario.by_hand,
            reads: scenario.protocol.reads,
            replicas: scenario.total(),
            seed,
        }
    }

    /// Handles one event at the virtual time `now_us`, in microseconds.
    pub(crate) fn step(
        &mut self,
        input: ClientInput<'_>,
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        match input {
            // Simulated events.
            ClientInput::Begin => {
                self.add_clients(self.last_working(), out);
                self.plan_offer(out);
            }
            ClientInput::Wake(id) => {
                let next = self.client_mut(id).on_alarm();
                self.follow(id, next, now_us, out);
            }
            ClientInput::Offer => {
                self.load.issue();
                self.plan_offer(out);
                self.give_out_work(now_us, out);
            }
            ClientInput::Receive {
                client,
                from,
                message,
                body,
            } => {
                let envelope = Envelope {
                    client,
                    from,
                    message,
                };
                self.receive(envelope, body, now_us, out);
            }

            // External actions.
            ClientInput::Act(action) => self.act(action, now_us, out),
        }
    }

    fn act(&mut self, action: &Action, now_us: u64, out: &mut impl ClientOutput) {
        match *action {
            Action::Request {
                client: Some(client),
                ref operation,
                reads,
                to,
                new_client,
            } => {
                self.add_clients(client, out);
                self.end_single_attempt(client, now_us, out);
                let request = NewRequest {
                    operation: operation.clone(),
                    reads,
                    since_us: now_us,
                    to: to.map(Target::id),
                    is_sent_once: new_client,
                };
                self.ask(client, request, now_us, out);
            }
            Action::Leave { client: id } => {
                self.client_mut(id).leave();
                out.alarm(Alarm::Wake(id), None);
            }
            Action::Return { client: id } => {
                let next = self.client_mut(id).come_back();
                self.follow(id, next, now_us, out);
                self.give_out_work(now_us, out);
            }
            Action::Mislead { client, replica } => self.client_mut(client).believe(replica.id()),
            Action::SetWorkload { workload } => {
                self.load.change(workload, now_us);
                self.add_clients(self.last_working(), out);
                for id in (FIRST_WORKING..=self.last_working().0).map(ClientId) {
                    self.end_single_attempt(id, now_us, out);
                }
                self.plan_offer(out);
            }
            Action::SetProtocol { protocol, .. } => self.reads = protocol.reads,
            Action::Reseed { seed } => {
                self.seed = seed;
                self.load.reseed(seed);
                for client in &mut self.all {
                    client.reseed(seed);
                }
            }
            // The other settings do not affect clients.
            _ => {}
        }
    }

    /// Makes a further client give up, because it could wait for ever, and other requests need it now.
    fn end_single_attempt(&mut self, id: ClientId, now_us: u64, out: &mut impl ClientOutput) {
        if self.client_mut(id).sends_once() && !self.client_mut(id).is_away() {
            self.follow(id, Next::Send, now_us, out);
        }
    }

    /// Adds clients until the client `last` exists.
    fn add_clients(&mut self, last: ClientId, out: &mut impl ClientOutput) {
        while self.all.len() < usize::from(last.0) {
            let number = self.all.len() + 1;
            let id = ClientId(u16::try_from(number).expect("the workload's clients are few"));
            let client = Client::new(id, self.replicas, self.seed);
            self.all.push(client);
            out.fact(ClientFact::Joined(id));
        }
    }

    fn ask(
        &mut self,
        client: ClientId,
        request: NewRequest,
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        let sequence = self.client_mut(client).sequence() + 1;
        out.fact(ClientFact::Requested {
            client,
            sequence,
            operation: &request.operation,
        });
        if let Some(next) = self.client_mut(client).ask(request) {
            self.follow(client, next, now_us, out);
        }
    }

    fn receive(
        &mut self,
        envelope: Envelope,
        body: Body,
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        let (id, from) = (envelope.client, envelope.from);
        let next = match body {
            Body::Answer { sequence, answer } => {
                self.answered(envelope, sequence, answer, now_us, out);
                None
            }
            Body::Busy { sequence } => self.client_mut(id).on_busy(from, sequence),
            Body::Redirect { sequence, leader } => {
                self.client_mut(id).on_redirect(from, sequence, leader)
            }
            Body::Raft(_) | Body::Request { .. } => unreachable!("no client is sent this"),
        };
        if let Some(next) = next {
            self.follow(id, next, now_us, out);
        }
    }

    fn answered(
        &mut self,
        envelope: Envelope,
        sequence: u64,
        answer: Answer,
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        let (id, from) = (envelope.client, envelope.from);
        let expired = answer == Answer::Expired;
        let over = expired || answer == Answer::TooManySessions;
        let Some(request) = self.client_mut(id).on_answer(from, sequence, over) else {
            return;
        };
        out.fact(ClientFact::Answered {
            client: id,
            replica: from,
            message: envelope.message,
            request,
            answer,
        });
        if expired {
            let session = self.client_mut(id).session();
            out.fact(ClientFact::SessionRenewed {
                client: id,
                session,
            });
        }
        let next = self.client_mut(id).begin();
        self.follow(id, next, now_us, out);
        self.give_out_work(now_us, out);
    }

    /// Executes a client's decision `next`: sends its request or pauses, and sets its timer. An idle client's
    /// timer is cancelled. A request that has used up its attempts is abandoned instead of being sent again.
    fn follow(&mut self, id: ClientId, next: Next, now_us: u64, out: &mut impl ClientOutput) {
        out.alarm(Alarm::Wake(id), None);
        let sends_once = self.client_mut(id).sends_once();
        let timeout_us = match next {
            Next::Rest => return,
            Next::Pause if !sends_once => self.settings.retry_delay_us,
            Next::Pause | Next::Send => {
                let attempts_max = self.settings.attempts_max;
                if let Some(request) = self.client_mut(id).give_up(attempts_max) {
                    // The client continues with its next queued operation.
                    out.fact(ClientFact::GaveUp {
                        client: id,
                        request,
                    });
                    let next = self.client_mut(id).begin();
                    self.follow(id, next, now_us, out);
                    self.give_out_work(now_us, out);
                    return;
                }
                self.send(id, out);
                self.settings.request_timeout_us
            }
        };
        out.alarm(
            Alarm::Wake(id),
            (timeout_us > 0 && !sends_once && !self.by_hand).then_some(now_us + timeout_us),
        );
    }

    fn send(&mut self, id: ClientId, out: &mut impl ClientOutput) {
        let default = self.reads;
        let client = self.client_mut(id);
        // True if this is a read that any replica may serve.
        let any = client.current().is_some_and(|request| {
            let is_read = matches!(request.command.operation, Operation::Get { .. });
            let reads = request.reads.unwrap_or(default);
            is_read && matches!(reads, ReadMode::ReadIndex { followers: true })
        });
        // ANCHOR: send
        let to = client.send(any);
        if let Some(request) = client.current() {
            let body = Body::Request {
                command: request.command.clone(),
                reads: request.reads,
            };
            out.packet(id, to, body);
        }
        // ANCHOR_END: send
    }

    // --- the workload ---

    /// Schedules the workload's next operation.
    fn plan_offer(&self, out: &mut impl ClientOutput) {
        out.alarm(Alarm::Offer, self.load.next_us());
    }

    /// Assigns waiting operations to idle clients.
    fn give_out_work(&mut self, now_us: u64, out: &mut impl ClientOutput) {
        while self.load.is_waiting() {
            let all = &self.all;
            let is_free = |working: u16| all[usize::from(working) + 1].is_free();
            let Some(chosen) = self.load.choose(is_free) else {
                return;
            };
            let request = NewRequest {
                operation: self.load.draw(),
                reads: None,
                since_us: now_us,
                to: None,
                is_sent_once: false,
            };
            let client = ClientId(FIRST_WORKING + chosen);
            self.ask(client, request, now_us, out);
        }
    }

    // --- accessors ---

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Client> {
        self.all.iter()
    }

    /// Returns the client with this ID, if it exists.
    pub(crate) fn get(&self, ClientId(id): ClientId) -> Option<&Client> {
        self.all.get(usize::from(id).checked_sub(1)?)
    }

    /// Returns the last client of the workload, or the user's if the workload has none.
    pub(crate) fn last_working(&self) -> ClientId {
        ClientId(1 + self.load.settings().clients)
    }

    /// Returns the client that would send a request with `new_client`. It may not exist yet.
    pub(crate) fn further(&self) -> ClientId {
        let mut id = ClientId(self.last_working().0 + 1);
        while self.get(id).is_some_and(|client| !client.is_free()) {
            id.0 += 1;
        }
        id
    }

    pub(crate) fn workload(&self) -> Workload {
        self.load.settings()
    }

    fn client_mut(&mut self, ClientId(id): ClientId) -> &mut Client {
        let place = usize::from(id).checked_sub(1);
        &mut self.all[place.expect("clients are numbered from 1")]
    }
}
