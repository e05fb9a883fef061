//! Writes the messages between a run's clients and replicas in the course's own JSON.
//!
//! The world's messages have no `MID`, and their senders are not the course's eight clients, so the
//! [`Run`](super::Run) supplies both. Messages between replicas are left out, because the course does not
//! prescribe them.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{Answer, ClientId, Operation};
use serde::Serialize;

use super::ids;

/// A message to or from a client, as the course's simulator would see it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ClientMessage {
    /// The number of the world's event in which the client sent the request, or acted on the reply.
    pub event: u64,
    /// The world's client that sent the request.
    pub sender: ClientId,
    /// The number of the request in that client's session.
    pub sequence: u64,
    /// The message's field `type`.
    pub kind: MessageType,
    /// The message, as one JSON object.
    pub json: String,
}

/// The types of message that the course prescribes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum MessageType {
    /// A client writes a key.
    Put,
    /// A client reads a key.
    Get,
    /// The request has succeeded.
    Ok,
    /// The replica is not the leader.
    Redirect,
    /// The replica has refused the request.
    Fail,
}

/// The ends and the numbers of one attempt to send a request.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    /// The number of earlier attempts in the run.
    pub(super) id: u64,
    /// The position of the test file's client among the eight.
    pub(super) client: usize,
    pub(super) replica: ReplicaId,
    /// The world's client that sends the request.
    pub(super) sender: ClientId,
    /// The number of the request in the sender's session.
    pub(super) sequence: u64,
}

/// A replica's reply to an attempt.
#[derive(Clone, Copy)]
pub(super) enum Reply<'a> {
    Ok { value: Option<&'a str> },
    Redirect,
    Fail,
}

impl<'a> Reply<'a> {
    pub(super) fn of(answer: &'a Answer) -> Self {
        match answer {
            Answer::Written => Self::Ok { value: None },
            // In the course, an unknown key has an empty value.
            Answer::Value { value } => Self::Ok {
                value: Some(value.as_deref().unwrap_or_default()),
            },
            _ => Self::Fail,
        }
    }
}

/// The clients' messages of a run, in the order of their events.
#[derive(Clone, Debug)]
pub(super) struct Transcript {
    replicas: u16,
    pub(super) messages: Vec<ClientMessage>,
}

#[derive(Serialize)]
struct Datagram<'a> {
    src: String,
    dst: String,
    leader: String,
    #[serde(rename = "type")]
    kind: MessageType,
    #[serde(rename = "MID")]
    mid: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<&'a str>,
}

impl Transcript {
    pub(super) fn new(replicas: u16) -> Self {
        Self {
            replicas,
            messages: Vec::new(),
        }
    }

    /// Adds a request. `leader` is the leader that its client knows.
    pub(super) fn request(
        &mut self,
        event: u64,
        attempt: &Attempt,
        leader: Option<ReplicaId>,
        operation: &Operation,
    ) {
        let (kind, value) = match operation {
            Operation::Put { value, .. } => (MessageType::Put, Some(value.as_str())),
            _ => (MessageType::Get, None),
        };
        let datagram = Datagram {
            src: self.client_id(attempt),
            dst: ids::replica(place_of(attempt.replica)),
            leader: ids::leader(leader.map(place_of)),
            kind,
            mid: message_id(attempt),
            key: Some(operation.key()),
            value,
        };
        self.push(event, attempt, &datagram);
    }

    /// Adds a reply. `leader` is the leader that the reply names.
    pub(super) fn reply(
        &mut self,
        event: u64,
        attempt: &Attempt,
        leader: Option<ReplicaId>,
        reply: Reply<'_>,
    ) {
        let (kind, value) = match reply {
            Reply::Ok { value } => (MessageType::Ok, value),
            Reply::Redirect => (MessageType::Redirect, None),
            Reply::Fail => (MessageType::Fail, None),
        };
        let datagram = Datagram {
            src: ids::replica(place_of(attempt.replica)),
            dst: self.client_id(attempt),
            leader: ids::leader(leader.map(place_of)),
            kind,
            mid: message_id(attempt),
            key: None,
            value,
        };
        self.push(event, attempt, &datagram);
    }

    fn push(&mut self, event: u64, attempt: &Attempt, datagram: &Datagram<'_>) {
        self.messages.push(ClientMessage {
            event,
            sender: attempt.sender,
            sequence: attempt.sequence,
            kind: datagram.kind,
            json: serde_json::to_string(datagram).expect("its fields are strings"),
        });
    }

    fn client_id(&self, attempt: &Attempt) -> String {
        ids::client(self.replicas.into(), attempt.client)
    }
}

/// The world counts its replicas from 1.
fn place_of(replica: ReplicaId) -> usize {
    usize::from(replica.0) - 1
}

/// The course draws 16 random characters. A counter is as unique, and easier to follow.
fn message_id(attempt: &Attempt) -> String {
    format!("{:016}", attempt.id + 1)
}
