//! Drives the `Node`, and acts as the store's client for each HTTP request.
//!
//! HTTP has no sessions, so each node lends its requests one of its own client ids. It forwards the command to
//! the leader, which may be the node itself, and repeats it until an answer arrives. The session makes that safe.

use std::collections::{BTreeMap, VecDeque};
use std::net::{SocketAddr, UdpSocket};
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::Duration;
use std::{iter, thread};

use anyhow::{Context, Result};
use raftarium_raft::ReplicaId;
use raftarium_raft::kv::node::{NodeConfig, NodeError, Outcome, RequestId, Status};
use raftarium_raft::kv::{Answer, ClientId, Command, Node, Operation};
use serde::{Deserialize, Serialize};
use socket2::SockRef;
use tokio::sync::oneshot;

use crate::disk::Disk;

const TICK: Duration = Duration::from_millis(10);
const RETRY_TICKS: u64 = 20;
/// Each node owns this many client ids, so it has at most this many requests in progress.
const CLIENTS_PER_NODE: u16 = 64;
/// At most this many inputs share one write to the disk.
const INPUTS_MAX: usize = 1_000;

pub(crate) type Peers = BTreeMap<ReplicaId, SocketAddr>;

pub(crate) enum Input {
    Tick,
    Datagram(Datagram),
    Request(Operation, oneshot::Sender<Answer>),
    Status(oneshot::Sender<Status>),
}

#[derive(Serialize, Deserialize)]
pub(crate) enum Datagram {
    Raft(Vec<u8>),
    Forward(Command),
    Answer(Command, Answer),
}

/// An HTTP request that waits for its answer.
struct Call {
    command: Command,
    reply: oneshot::Sender<Answer>,
    /// The tick at which the command is sent again.
    due: u64,
}

pub(crate) struct Driver {
    node: Node,
    disk: Disk,
    socket: UdpSocket,
    peers: Peers,
    sender: Sender<Input>,
    inputs: Receiver<Input>,
    ticks: u64,
    sequence: u64,
    /// The HTTP requests that wait for a free client id.
    queue: VecDeque<(Operation, oneshot::Sender<Answer>)>,
    /// This node's client ids, each with the request that uses it.
    calls: BTreeMap<ClientId, Option<Call>>,
    /// The forwarded commands to which the `Node` has not replied yet.
    forwarded: BTreeMap<RequestId, Command>,
    last_refusal: Option<NodeError>,
}

impl Driver {
    pub(crate) fn start(config: &NodeConfig, peers: Peers, disk: Disk) -> Result<Self> {
        let from = || format!("cannot start from {}", disk.records.display());
        let stored = disk.load().with_context(from)?;
        let node = Node::start(config, disk.session.into(), &stored).with_context(from)?;
        let address = peers[&config.id];
        let socket =
            UdpSocket::bind(address).with_context(|| format!("cannot use UDP on {address}"))?;
        // The default buffers of some systems are too small for a snapshot's chunk, or for a burst of entries.
        SockRef::from(&socket).set_send_buffer_size(1 << 20)?;
        SockRef::from(&socket).set_recv_buffer_size(1 << 20)?;
        let clients = (0..CLIENTS_PER_NODE).map(|place| config.id.0 * CLIENTS_PER_NODE + place);
        let (sender, inputs) = mpsc::channel();
        Ok(Self {
            node,
            disk,
            socket,
            peers,
            sender,
            inputs,
            ticks: 0,
            sequence: 0,
            queue: VecDeque::new(),
            calls: clients.map(|client| (ClientId(client), None)).collect(),
            forwarded: BTreeMap::new(),
            last_refusal: None,
        })
    }

    pub(crate) fn inputs(&self) -> Sender<Input> {
        self.sender.clone()
    }

    /// Runs the node until a write fails.
    pub(crate) fn run(mut self) -> Result<()> {
        let (clock, network, socket) = (self.inputs(), self.inputs(), self.socket.try_clone()?);
        thread::spawn(move || {
            while clock.send(Input::Tick).is_ok() {
                thread::sleep(TICK);
            }
        });
        thread::spawn(move || listen(&socket, &network));
        loop {
            let inputs = iter::once(self.inputs.recv()?).chain(self.inputs.try_iter());
            for input in inputs.take(INPUTS_MAX).collect::<Vec<_>>() {
                self.take(input);
            }
            self.forward_calls();
            self.flush()?;
        }
    }

    fn take(&mut self, input: Input) {
        match input {
            Input::Tick => {
                self.ticks += 1;
                self.node.tick();
            }
            Input::Request(operation, reply) => self.queue.push_back((operation, reply)),
            Input::Status(reply) => drop(reply.send(self.node.status())),
            Input::Datagram(Datagram::Raft(bytes)) => {
                if let Err(error) = self.node.receive(&bytes)
                    && self.last_refusal.as_ref() != Some(&error)
                {
                    eprintln!("node {}: {error}", self.node.status().id.0);
                    self.last_refusal = Some(error);
                }
            }
            // If the node is busy or does not lead, the sender gets no answer, and tries again.
            Input::Datagram(Datagram::Forward(command)) => {
                if let Ok(request) = self.node.request(&command) {
                    self.forwarded.insert(request, command);
                }
            }
            Input::Datagram(Datagram::Answer(command, answer)) => {
                if let Some(slot) = self.calls.get_mut(&command.client)
                    && let Some(call) = slot.take_if(|call| call.command == command)
                {
                    let _ = call.reply.send(answer);
                }
            }
        }
    }

    /// Gives the free client ids to waiting requests, and sends the commands that are due to the leader.
    fn forward_calls(&mut self) {
        let leader = self.node.leader().and_then(|id| self.peers.get(&id));
        // A closed channel means that the HTTP request has timed out.
        self.queue.retain(|(_, reply)| !reply.is_closed());
        for (&client, slot) in &mut self.calls {
            if slot.as_ref().is_none_or(|call| call.reply.is_closed()) {
                *slot = self.queue.pop_front().map(|(operation, reply)| {
                    self.sequence += 1;
                    let (session, sequence) = (self.disk.session, self.sequence);
                    let command = Command {
                        client,
                        session,
                        sequence,
                        operation,
                    };
                    Call {
                        command,
                        reply,
                        due: 0,
                    }
                });
            }
            if let Some(call) = slot.as_mut().filter(|call| call.due <= self.ticks) {
                call.due = self.ticks + RETRY_TICKS;
                send(
                    &self.socket,
                    leader,
                    &Datagram::Forward(call.command.clone()),
                );
            }
        }
    }

    /// Makes the node's changes durable, and only then sends its messages and answers.
    fn flush(&mut self) -> Result<()> {
        while let Some(write) = self.node.take_write() {
            let saved = self.disk.save(&write);
            saved.with_context(|| format!("cannot write {}", self.disk.records.display()))?;
            let output = self.node.confirm_write()?;
            for message in output.messages {
                send(
                    &self.socket,
                    self.peers.get(&message.to),
                    &Datagram::Raft(message.bytes),
                );
            }
            for reply in output.replies {
                if let Some(command) = self.forwarded.remove(&reply.request)
                    && let Outcome::Answered(answer) = reply.outcome
                {
                    let owner = self
                        .peers
                        .get(&ReplicaId(command.client.0 / CLIENTS_PER_NODE));
                    send(&self.socket, owner, &Datagram::Answer(command, answer));
                }
            }
        }
        Ok(())
    }
}

/// Sends a datagram. If that fails, or the receiver is unknown, the datagram counts as lost.
fn send(socket: &UdpSocket, to: Option<&SocketAddr>, datagram: &Datagram) {
    if let Some(to) = to {
        let bytes = postcard::to_vec(datagram).expect("it is plain data");
        let _ = socket.send_to(&bytes, to);
    }
}

fn listen(socket: &UdpSocket, driver: &Sender<Input>) {
    let mut buffer = vec![0; 65_536];
    loop {
        if let Ok(length) = socket.recv(&mut buffer)
            && let Ok(datagram) = postcard::from_bytes(&buffer[..length])
        {
            let _ = driver.send(Input::Datagram(datagram));
        }
    }
}
