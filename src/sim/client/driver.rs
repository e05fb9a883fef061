//! All clients of a world: who does what they decide, and gives them work.
//!
//! One way in and one way out, as for a server: [`Clients::step`] is told of one thing that
//! happens, and hands what comes of it to its [`ClientOutput`].

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{Answer, ClientId, Operation};

use super::workload::Load;
use super::{Asked, Client, Next, Request};
use crate::network::packet::Body;
use crate::scenario::action::{Action, MessageId};
use crate::scenario::{ClientSettings, ReadMode, Scenario, Workload};
use crate::schedule::Alarm;

/// The first client that works; client 1 is the person at the page.
const FIRST_WORKING: u16 = 2;

#[derive(Clone, Debug)]
pub(crate) struct Clients {
    all: Vec<Client>,
    load: Load,
    settings: ClientSettings,
    /// How reads are served that ask for nothing else.
    reads: ReadMode,
    replicas: u16,
    seed: u64,
}

/// What happens to clients.
#[derive(Debug)]
pub(crate) enum ClientInput<'a> {
    // --- by itself ---
    /// The world begins.
    Begin,
    /// A client's alarm rings.
    Wake(ClientId),
    /// The workload issues its next operation.
    Offer,
    /// A message from a replica arrives.
    Receive {
        client: ClientId,
        from: ReplicaId,
        message: MessageId,
        body: Body,
    },

    // --- from outside ---
    Act(&'a Action),
}

/// Receives what comes out of clients.
pub(crate) trait ClientOutput {
    /// A client sends a message.
    fn packet(&mut self, from: ClientId, to: ReplicaId, body: Body);

    /// An alarm is set to a moment, in place of the one before; `None` switches the alarm off.
    fn alarm(&mut self, alarm: Alarm, at_us: Option<u64>);

    /// Something has happened.
    fn fact(&mut self, fact: ClientFact<'_>);
}

/// What has happened at a client.
#[derive(Debug)]
pub(crate) enum ClientFact<'a> {
    /// It is new to the world.
    Joined(ClientId),
    /// It was asked for an operation.
    Asked {
        client: ClientId,
        sequence: u64,
        operation: &'a Operation,
    },
    /// A message has told it the answer to its request.
    Told {
        client: ClientId,
        /// Who answered.
        replica: ReplicaId,
        message: MessageId,
        request: Request,
        answer: Answer,
    },
    /// Its session had expired, and it has opened another.
    SessionRenewed { client: ClientId, session: u32 },
    /// It has given up.
    GaveUp { client: ClientId, request: Request },
}

impl Clients {
    pub(crate) fn new(scenario: &Scenario, seed: u64) -> Self {
        Self {
            all: Vec::new(),
            load: Load::new(scenario.workload, 0, seed),
            settings: scenario.clients,
            reads: scenario.protocol.reads,
            replicas: scenario.total(),
            seed,
        }
    }

    /// Something happens to them, at a moment of virtual time in microseconds.
    pub(crate) fn step(
        &mut self,
        input: ClientInput<'_>,
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        match input {
            // By itself.
            ClientInput::Begin => {
                self.add_clients(out);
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
            } => self.receive(client, from, message, body, now_us, out),

            // From outside.
            ClientInput::Act(action) => self.act(action, now_us, out),
        }
    }

    fn act(&mut self, action: &Action, now_us: u64, out: &mut impl ClientOutput) {
        match *action {
            Action::Request {
                client: Some(client),
                ref operation,
                reads,
            } => self.ask(client, operation.clone(), reads, now_us, out),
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
                self.add_clients(out);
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
            // The other settings mean nothing to clients.
            _ => {}
        }
    }

    /// As many clients as the workload asks for, and client 1.
    fn add_clients(&mut self, out: &mut impl ClientOutput) {
        let wanted = usize::from(self.load.settings().clients) + 1;
        while self.all.len() < wanted {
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
        operation: Operation,
        reads: Option<ReadMode>,
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        let sequence = self.client_mut(client).sequence() + 1;
        out.fact(ClientFact::Asked {
            client,
            sequence,
            operation: &operation,
        });
        let asked = Asked {
            operation,
            reads,
            since_us: now_us,
        };
        if let Some(next) = self.client_mut(client).ask(asked) {
            self.follow(client, next, now_us, out);
        }
    }

    fn receive(
        &mut self,
        id: ClientId,
        from: ReplicaId,
        message: MessageId,
        body: Body,
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        let next = match body {
            Body::Answer { sequence, answer } => {
                self.answered(id, from, message, (sequence, answer), now_us, out);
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
        id: ClientId,
        from: ReplicaId,
        message: MessageId,
        (sequence, answer): (u64, Answer),
        now_us: u64,
        out: &mut impl ClientOutput,
    ) {
        let expired = answer == Answer::Expired;
        let over = expired || answer == Answer::TooManySessions;
        let Some(request) = self.client_mut(id).on_answer(from, sequence, over) else {
            return;
        };
        out.fact(ClientFact::Told {
            client: id,
            replica: from,
            message,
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

    /// A client goes on as it decided.
    fn follow(&mut self, id: ClientId, next: Next, now_us: u64, out: &mut impl ClientOutput) {
        out.alarm(Alarm::Wake(id), None);
        let patience_us = match next {
            Next::Rest => return,
            Next::Pause => self.settings.retry_delay_us,
            Next::Send => {
                let attempts_max = self.settings.attempts_max;
                if let Some(request) = self.client_mut(id).give_up(attempts_max) {
                    // It goes on to what it was asked next.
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
        out.alarm(Alarm::Wake(id), Some(now_us + patience_us));
    }

    fn send(&mut self, id: ClientId, out: &mut impl ClientOutput) {
        let default = self.reads;
        let client = self.client_mut(id);
        // Whether its read may be served by whoever is asked.
        let any = client.current().is_some_and(|request| {
            let is_read = matches!(request.command.operation, Operation::Get { .. });
            let reads = request.reads.unwrap_or(default);
            is_read && matches!(reads, ReadMode::ReadIndex { followers: true })
        });
        let to = client.send(any);
        if let Some(request) = client.current() {
            let body = Body::Request {
                command: request.command.clone(),
                reads: request.reads,
            };
            out.packet(id, to, body);
        }
    }

    // --- the workload ---

    /// Enters the workload's next operation in the calendar.
    fn plan_offer(&self, out: &mut impl ClientOutput) {
        out.alarm(Alarm::Offer, self.load.next_us());
    }

    /// Gives operations that wait to clients that are free.
    fn give_out_work(&mut self, now_us: u64, out: &mut impl ClientOutput) {
        while self.load.is_waiting() {
            let all = &self.all;
            let is_free = |working: u16| all[usize::from(working) + 1].is_free();
            let Some(chosen) = self.load.choose(is_free) else {
                return;
            };
            let operation = self.load.draw();
            let client = ClientId(FIRST_WORKING + chosen);
            self.ask(client, operation, None, now_us, out);
        }
    }

    // --- what others see of them ---

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Client> {
        self.all.iter()
    }

    /// The client of a number, if there is one.
    pub(crate) fn get(&self, ClientId(id): ClientId) -> Option<&Client> {
        self.all.get(usize::from(id).checked_sub(1)?)
    }

    pub(crate) fn workload(&self) -> Workload {
        self.load.settings()
    }

    fn client_mut(&mut self, ClientId(id): ClientId) -> &mut Client {
        let place = usize::from(id).checked_sub(1);
        &mut self.all[place.expect("clients are numbered from 1")]
    }
}
