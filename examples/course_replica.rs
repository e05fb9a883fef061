//! A replica of the course as a process of its own: the same [`Replica`] as in a world,
//! behind a UDP socket, with a real clock in place of the virtual one.
//!
//! ```text
//! course_replica PORT ID OTHER-ID…
//! ```
//!
//! The simulator listens on UDP `localhost:PORT`; ids are four upper-case hexadecimal digits.
//! One JSON object is a datagram, with `src`, `dst`, `leader` and `type`. Clients send `get`
//! and `put`, and are answered `ok`, `fail` or `redirect`, each request once. Replicas send
//! each other `raft`, whose field of that name holds a message in postcard's form, as
//! hexadecimal digits. A datagram that is none of these is ignored, with a line on stderr.
//!
//! No put is answered before it is committed, and no get before the leader is known to
//! lead, by its lease: a tick that is overdue always comes before a message. A request that
//! arrives without a leader waits for one. A process that is killed never comes back, so
//! nothing is written to a disk; a replica that comes back with an empty one would be unsafe.

mod service;

use std::collections::BTreeSet;
use std::env;
use std::fmt::Write as _;
use std::io;
use std::net::UdpSocket;
use std::process::ExitCode;
use std::time::Duration;
#[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
use std::time::Instant;

use raftarium::course;
use raftarium::raft::{Durable, Lease, Message, Replica, Replication, Settings, Write};
use raftarium::rng::Pcg32;
use raftarium::sim::scenario::{ReadMode, ReplicationMode};
use serde::Deserialize;
use serde_json::json;

use service::{Answer, Host, Leader, Names, Patience, Service, Wish};

/// To all, or: it is not known who leads.
const NOBODY: &str = "FFFF";
const DATAGRAM_BYTES_MAX: usize = 65_507;
/// One `AppendEntries` of so many bytes of commands fits into a datagram, in hexadecimal.
const COMMAND_BYTES_MAX: usize = 24 * 1024;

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

/// Whom an answer goes to.
struct Asker {
    client: String,
    mid: String,
}

/// The way to the simulator.
struct Wire {
    socket: UdpSocket,
    names: Names,
}

struct Process {
    service: Service<Wire>,
    /// The ids of all requests so far.
    seen: BTreeSet<String>,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let started = match &arguments[..] {
        [port, ids @ ..] if !ids.is_empty() => match port.parse() {
            Ok(port) => Process::start(port, ids),
            Err(_) => Err(io::Error::other(format!("\"{port}\" is no port"))),
        },
        _ => Err(io::Error::other("usage: course_replica PORT ID OTHER-ID…")),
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
    /// A replica that has said hello.
    fn start(port: u16, ids: &[String]) -> io::Result<Self> {
        let names = Names::new(&ids[0], ids)?;
        let course::Settings {
            timing, protocol, ..
        } = course::Settings::default();
        let config = names.config(Settings {
            heartbeat_ticks: timing.heartbeat_ticks,
            retry_ticks: timing.retry_ticks,
            election_timeout_ticks_min: timing.election_timeout_ticks_min,
            election_timeout_ticks_max: timing.election_timeout_ticks_max,
            bytes_max: COMMAND_BYTES_MAX,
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
        });
        // Replicas that draw the same timeouts would split their votes: each has a stream
        // of its own, and each run another, by the port.
        let chance = Pcg32::fork(u64::from(port), "process", u64::from(config.id.0));
        let replica = Replica::new(config, Durable::default(), chance).map_err(io::Error::other)?;
        let socket = UdpSocket::bind(("127.0.0.1", 0))?;
        socket.connect(("127.0.0.1", port))?;
        let wire = Wire { socket, names };
        wire.send_to(NOBODY, "hello", json!({}), None);
        let patience = Patience {
            tick_us: timing.tick_us,
            silence_ticks_max: protocol.leader_silence_ticks_max,
            wait_us: protocol.request_wait_us,
            resend_us: 2 * protocol.request_wait_us,
        };
        Ok(Self {
            service: Service::new(replica, wire, patience, 0),
            seen: BTreeSet::new(),
        })
    }

    #[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
    fn run(mut self) -> io::Result<()> {
        let start = Instant::now();
        let mut room = vec![0; DATAGRAM_BYTES_MAX];
        loop {
            let rest =
                Duration::from_micros(self.service.wakes_at_us()).saturating_sub(start.elapsed());
            let socket = &self.service.host.socket;
            socket.set_read_timeout(Some(rest.max(Duration::from_micros(100))))?;
            let received = socket.recv(&mut room);
            // Whatever has come, the time that has passed comes first: a lease is as good as
            // its clock.
            self.service
                .advance(u64::try_from(start.elapsed().as_micros()).unwrap_or(u64::MAX));
            match received {
                Ok(bytes) => self.receive(&room[..bytes]),
                Err(error) => match error.kind() {
                    io::ErrorKind::WouldBlock
                    | io::ErrorKind::TimedOut
                    | io::ErrorKind::Interrupted => {}
                    // The simulator is gone.
                    io::ErrorKind::ConnectionRefused => return Ok(()),
                    _ => return Err(error),
                },
            }
        }
    }

    fn receive(&mut self, bytes: &[u8]) {
        let read = serde_json::from_slice(bytes).map_err(|error| error.to_string());
        if let Err(fault) = read.and_then(|datagram| self.take(datagram)) {
            eprintln!("course_replica: ignored a datagram: {fault}");
        }
    }

    fn take(&mut self, datagram: Datagram) -> Result<(), String> {
        let field = |field: Option<String>, name| field.ok_or(format!("{name} is missing"));
        let asker = |mid| -> Result<Asker, String> {
            Ok(Asker {
                client: datagram.src.clone(),
                mid: field(mid, "MID")?,
            })
        };
        let (asker, wish) = match datagram.kind.as_str() {
            "raft" => {
                let message = unpack(&field(datagram.raft, "raft")?)?;
                if self.service.host.names.id(&datagram.src) != Some(message.from) {
                    return Err(format!("{} speaks for another", datagram.src));
                }
                self.service.receive(message);
                return Ok(());
            }
            "get" => {
                let key = field(datagram.key, "key")?;
                (asker(datagram.mid)?, Wish::Get { key })
            }
            "put" => {
                let key = field(datagram.key, "key")?;
                let value = field(datagram.value, "value")?;
                (asker(datagram.mid)?, Wish::Put { key, value })
            }
            "hello" => return Ok(()),
            other => return Err(format!("there is no type \"{other}\"")),
        };
        if self.seen.insert(asker.mid.clone()) {
            self.service.serve(asker, wish);
        }
        Ok(())
    }
}

impl Host for Wire {
    type Asker = Asker;

    fn save(&mut self, _: &Replica, _: &Write) {}

    fn send(&mut self, message: &Message, leader: Leader) {
        let fields = json!({ "raft": pack(message) });
        self.send_to(self.names.of(message.to), "raft", fields, leader);
    }

    fn answer(&mut self, asker: Asker, _: Wish, answer: Answer, leader: Leader) {
        let mut fields = json!({ "MID": asker.mid });
        let kind = match answer {
            Answer::Done => "ok",
            Answer::Found(value) => {
                fields["value"] = value.unwrap_or_default().into();
                "ok"
            }
            Answer::TooLarge => "fail",
            Answer::Elsewhere | Answer::Unknown => "redirect",
        };
        self.send_to(&asker.client, kind, fields, leader);
    }
}

impl Wire {
    fn send_to(&self, to: &str, kind: &str, mut fields: serde_json::Value, leader: Leader) {
        fields["src"] = self.names.of(self.names.own).into();
        fields["dst"] = to.into();
        fields["leader"] = leader.map_or(NOBODY, |(id, _)| self.names.of(id)).into();
        fields["type"] = kind.into();
        if let Err(error) = self.socket.send(fields.to_string().as_bytes()) {
            eprintln!("course_replica: could not send to {to}: {error}");
        }
    }
}

fn pack(message: &Message) -> String {
    let bytes = postcard::to_allocvec(message).expect("a message is plain data");
    bytes.iter().fold(String::new(), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}

fn unpack(text: &str) -> Result<Message, String> {
    let digits = text.as_bytes().chunks(2);
    let byte = |pair: &[u8]| {
        let pair = std::str::from_utf8(pair).ok()?;
        u8::from_str_radix(pair, 16).ok()
    };
    let bytes: Option<Vec<u8>> = digits.map(byte).collect();
    let bytes = bytes.ok_or("raft is not hexadecimal")?;
    postcard::from_bytes(&bytes).map_err(|error| format!("raft is no message: {error}"))
}
