//! A [`Node`] as a replica for the networks course, behind a UDP socket and with a real clock.
//!
//! ```text
//! course_replica PORT ID OTHER-ID…
//! ```
//!
//! The simulator listens on UDP `localhost:PORT`; ids are four upper-case hexadecimal digits. Each datagram is one
//! JSON object, with `src`, `dst`, `leader` and `type`. Clients send `get` and `put`, and get one `ok`, `fail` or
//! `redirect` for each request. Replicas send each other `raft`, whose field of that name holds a message in Base64.
//! Any other datagram is ignored, with a line on standard error.
//!
//! Gets rely on the leader's lease, so an overdue tick always comes before a message. A request that arrives without
//! a leader waits for one. A process that is killed never comes back, so nothing is written to a disk.

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::net::UdpSocket;
use std::process::ExitCode;
use std::time::Duration;
#[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
use std::time::Instant;
use std::{env, io, mem};

use base64ct::{Base64, Encoding as _};
use raftarium_raft::kv::node::{NodeConfig, NodeError, Outcome, RequestId};
use raftarium_raft::kv::{Answer, ClientId, Command, Logged, Node, Operation};
use raftarium_raft::{Lease, LogIndex, Payload, ReplicaId, Replication, Settings};
use raftarium_runs::test_file;
use raftarium_sim::scenario::{ReadMode, ReplicationMode};
use serde::Deserialize;
use serde_json::{Value, json};
use socket2::SockRef;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The address of a broadcast, and the name of an unknown leader.
const NO_REPLICA: &str = "FFFF";
const DATAGRAM_BYTES_MAX: usize = 65_507;
/// The size limit for commands. A message with this many bytes of commands fits into a datagram, and so does
/// a message with one key and one value of this size each.
const COMMAND_BYTES_MAX: u16 = 23 * 1024;

#[derive(Deserialize)]
struct Datagram {
    src: String,
    #[serde(rename = "type")]
    kind: String,
    #[serde(rename = "MID")]
    mid: Option<String>,
    key: Option<String>,
    value: Option<String>,
    raft: Option<String>,
}

struct Request {
    client: String,
    mid: String,
    operation: Operation,
    since_us: u64,
}

struct Process {
    node: Node,
    socket: UdpSocket,
    /// The sorted names of the replicas. A replica's id is the index of its name.
    names: Vec<String>,
    settings: test_file::Settings,
    /// The time of the last tick.
    now_us: u64,
    /// The `MID` of every request received so far, so that duplicates are ignored.
    seen: BTreeSet<String>,
    /// The requests that have not been submitted to the node yet.
    waiting: Vec<Request>,
    /// The requests that the node is working on.
    open: BTreeMap<RequestId, Request>,
    /// The number of commands that the node has been given.
    sequence: u64,
    /// The keys of puts that an earlier leader accepted and this leader committed. Each key maps to the time
    /// until which gets of that key are delayed. Raft does not need this delay. But the course requires a put
    /// to be answered before a get sees it, so the put's client needs time to send it again.
    inherited: BTreeMap<String, u64>,
    /// The index up to which the log has been searched for puts that an earlier leader accepted.
    searched: LogIndex,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let started = match &arguments[..] {
        [port, ids @ ..] if !ids.is_empty() => match port.parse() {
            Ok(port) => Process::start(port, ids),
            Err(_) => Err(format!("\"{port}\" is not a port number").into()),
        },
        _ => Err("usage: course_replica PORT ID OTHER-ID…".into()),
    };
    match started.and_then(Process::run) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("course_replica: {error}");
            ExitCode::FAILURE
        }
    }
}

impl Process {
    /// Starts the node, and says hello to the simulator.
    fn start(port: u16, ids: &[String]) -> Result<Self> {
        let names = Vec::from_iter(ids.iter().cloned().collect::<BTreeSet<_>>());
        let id = ReplicaId(names.partition_point(|name| *name < ids[0]).try_into()?);
        let voters = (0..u16::try_from(names.len())?).map(ReplicaId);
        let settings = test_file::Settings::default();
        let mut config = NodeConfig::new("course", id, voters);
        config.settings = protocol_settings(&settings);
        config.key_bytes_max = COMMAND_BYTES_MAX.into();
        config.value_bytes_max = COMMAND_BYTES_MAX.into();
        let socket = UdpSocket::bind(("127.0.0.1", 0))?;
        // By default, macOS refuses to send more than 9,216 bytes, and Windows has no room for a burst of entries.
        SockRef::from(&socket).set_send_buffer_size(3 * DATAGRAM_BYTES_MAX)?;
        SockRef::from(&socket).set_recv_buffer_size(3 * DATAGRAM_BYTES_MAX)?;
        socket.connect(("127.0.0.1", port))?;
        let process = Self {
            node: Node::start(&config, port.into(), &[])?,
            socket,
            names,
            settings,
            now_us: 0,
            seen: BTreeSet::new(),
            waiting: Vec::new(),
            open: BTreeMap::new(),
            sequence: 0,
            inherited: BTreeMap::new(),
            searched: LogIndex(0),
        };
        process.send(NO_REPLICA, "hello", json!({}));
        Ok(process)
    }

    #[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
    fn run(mut self) -> Result<()> {
        let start = Instant::now();
        let mut buffer = vec![0; DATAGRAM_BYTES_MAX];
        loop {
            let next_tick = Duration::from_micros(self.now_us + self.settings.timing.tick_us);
            let timeout = next_tick.saturating_sub(start.elapsed());
            let timeout = timeout.max(Duration::from_micros(100));
            self.socket.set_read_timeout(Some(timeout))?;
            let received = self.socket.recv(&mut buffer);
            self.advance(start.elapsed().as_micros().try_into()?);
            match received {
                Ok(length) => {
                    if let Err(error) = self.receive(&buffer[..length]) {
                        eprintln!("course_replica: ignored a datagram: {error}");
                    }
                }
                Err(error) => match error.kind() {
                    io::ErrorKind::WouldBlock
                    | io::ErrorKind::TimedOut
                    | io::ErrorKind::Interrupted => {}
                    // The simulator has ended. Windows reports that as a reset.
                    io::ErrorKind::ConnectionRefused | io::ErrorKind::ConnectionReset => {
                        return Ok(());
                    }
                    _ => return Err(error.into()),
                },
            }
            self.note_inherited_puts();
            for request in mem::take(&mut self.waiting) {
                self.serve(request);
            }
            self.flush()?;
        }
    }

    /// Gives the node one tick if any is due. If several are due, first tells the node how many it has
    /// missed.
    fn advance(&mut self, now_us: u64) {
        let tick_us = self.settings.timing.tick_us;
        let ticks = now_us.saturating_sub(self.now_us) / tick_us;
        self.now_us += ticks * tick_us;
        if ticks > 1 {
            let missed = u32::try_from(ticks - 1).unwrap_or(u32::MAX);
            self.node.skip_ticks(missed);
        }
        if ticks > 0 {
            self.node.tick();
        }
    }

    fn receive(&mut self, bytes: &[u8]) -> Result<()> {
        let datagram: Datagram = serde_json::from_slice(bytes)?;
        let operation = match datagram.kind.as_str() {
            "raft" => {
                let message = Base64::decode_vec(&datagram.raft.ok_or("raft is missing")?);
                let message = message.map_err(|_| "raft is not Base64")?;
                return Ok(self.node.receive(&message)?);
            }
            "get" => Operation::Get {
                key: datagram.key.ok_or("key is missing")?,
            },
            "put" => Operation::Put {
                key: datagram.key.ok_or("key is missing")?,
                value: datagram.value.ok_or("value is missing")?,
            },
            "hello" => return Ok(()),
            other => return Err(format!("there is no type \"{other}\"").into()),
        };
        let mid = datagram.mid.ok_or("MID is missing")?;
        if self.seen.insert(mid.clone()) {
            self.waiting.push(Request {
                client: datagram.src,
                mid,
                operation,
                since_us: self.now_us,
            });
        }
        Ok(())
    }

    /// Gives a request to the node, redirects it, or lets it wait.
    fn serve(&mut self, request: Request) {
        let id = self.node.replica().id();
        let is_overdue = self.now_us - request.since_us >= self.settings.protocol.request_wait_us;
        match self.leader() {
            Some(leader) if leader == id && !self.must_wait(&request) => {}
            Some(leader) if leader != id => return self.answer(&request, "redirect", None),
            None if is_overdue => return self.answer(&request, "redirect", None),
            _ => return self.waiting.push(request),
        }
        // The course's clients have no sessions. The process is the store's client, and sends each command once.
        self.sequence += 1;
        let command = Command {
            client: ClientId(id.0),
            session: 1,
            sequence: self.sequence,
            operation: request.operation.clone(),
        };
        match self.node.request(&command) {
            Ok(id) => drop(self.open.insert(id, request)),
            Err(NodeError::Busy) => self.waiting.push(request),
            Err(_) => self.answer(&request, "fail", None),
        }
    }

    /// Sends the node's messages and replies. There is no disk, so each write is confirmed at once.
    fn flush(&mut self) -> Result<()> {
        while self.node.take_write().is_some() {
            let output = self.node.confirm_write()?;
            for message in output.messages {
                let fields = json!({ "raft": Base64::encode_string(&message.bytes) });
                self.send(self.name(message.to), "raft", fields);
            }
            for reply in output.replies {
                let Some(request) = self.open.remove(&reply.request) else {
                    continue;
                };
                match reply.outcome {
                    Outcome::Answered(Answer::Written) => {
                        self.inherited.remove(request.operation.key());
                        self.answer(&request, "ok", None);
                    }
                    Outcome::Answered(_) if self.must_wait(&request) => self.waiting.push(request),
                    Outcome::Answered(Answer::Value { value }) => {
                        self.answer(&request, "ok", Some(value.unwrap_or_default()));
                    }
                    Outcome::Answered(_) => self.answer(&request, "fail", None),
                    _ => self.answer(&request, "redirect", None),
                }
            }
        }
        Ok(())
    }

    /// Adds the keys of newly committed entries from earlier terms to `inherited`, if this replica leads, and
    /// removes the expired keys. This must run before `flush`, which may compact the log.
    fn note_inherited_puts(&mut self) {
        self.inherited.retain(|_, until_us| self.now_us < *until_us);
        let replica = self.node.replica();
        let first = mem::replace(&mut self.searched, replica.commit_index()).next();
        if replica.leadership().is_none() {
            return;
        }
        let until_us = self.now_us + 2 * self.settings.protocol.request_wait_us;
        for entry in replica.log().range(&(first..self.searched.next())) {
            if entry.term < replica.term()
                && let Payload::Command(bytes) = &entry.payload
                && let Ok(logged) = Logged::decode(bytes)
            {
                let key = logged.command.operation.key();
                self.inherited.insert(key.to_owned(), until_us);
            }
        }
    }

    /// True if the request is a get that must be delayed, because this leader has just committed an earlier
    /// leader's put of the same key.
    fn must_wait(&self, request: &Request) -> bool {
        matches!(&request.operation, Operation::Get { key } if self.inherited.contains_key(key))
    }

    /// Returns the leader, unless it has been silent for so long that it may be dead.
    fn leader(&self) -> Option<ReplicaId> {
        let replica = self.node.replica();
        let (silence_ticks, _) = replica.timer();
        let is_trusted = replica.leadership().is_some()
            || silence_ticks <= self.settings.protocol.leader_silence_ticks_max;
        replica.leader().filter(|_| is_trusted)
    }

    fn answer(&self, request: &Request, kind: &str, value: Option<String>) {
        let mut fields = json!({ "MID": request.mid });
        if let Some(value) = value {
            fields["value"] = value.into();
        }
        self.send(&request.client, kind, fields);
    }

    fn send(&self, to: &str, kind: &str, mut fields: Value) {
        fields["src"] = self.name(self.node.replica().id()).into();
        fields["dst"] = to.into();
        fields["leader"] = self.leader().map_or(NO_REPLICA, |id| self.name(id)).into();
        fields["type"] = kind.into();
        if let Err(error) = self.socket.send(fields.to_string().as_bytes()) {
            eprintln!("course_replica: could not send to {to}: {error}");
        }
    }

    fn name(&self, ReplicaId(id): ReplicaId) -> &str {
        self.names
            .get(usize::from(id))
            .map_or(NO_REPLICA, String::as_str)
    }
}

/// Returns the settings with which the simulated replicas run the course's test files.
fn protocol_settings(
    test_file::Settings {
        timing, protocol, ..
    }: &test_file::Settings,
) -> Settings {
    Settings {
        heartbeat_ticks: timing.heartbeat_ticks,
        retry_ticks: timing.retry_ticks,
        election_timeout_ticks_min: timing.election_timeout_ticks_min,
        election_timeout_ticks_max: timing.election_timeout_ticks_max,
        bytes_max: COMMAND_BYTES_MAX.into(),
        replication: match protocol.replication {
            ReplicationMode::Eager => Replication::Eager,
            ReplicationMode::QuorumFirst => Replication::QuorumFirst,
        },
        pre_vote: protocol.pre_vote,
        check_quorum: protocol.check_quorum,
        lease: match protocol.reads {
            ReadMode::Lease { drift_ppm } => Some(Lease { drift_ppm }),
            ReadMode::Log {} | ReadMode::ReadIndex { .. } => None,
        },
        ..Settings::default()
    }
}
