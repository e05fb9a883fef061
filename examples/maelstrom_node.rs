//! A [`Node`] as a process for Maelstrom's workload `lin-kv`: one JSON message a line, on standard input and output.
//!
//! ```text
//! cargo build --release --example maelstrom_node
//! raftarium judge --strict -- target/release/examples/maelstrom_node
//! raftarium judge --strict --lock-step -- target/release/examples/maelstrom_node
//! raftarium judge --stage all --lock-step -- target/release/examples/maelstrom_node
//! ```
//!
//! In lock-step, the judge provides the time, the seed and the disk. In real time, the process keeps a file in the
//! folder that `RAFTARIUM_FOLDER` names. Without either it stores nothing, and must not be restarted. It reports its
//! state on standard error.
//!
//! The process that a client asks forwards the request to the leader, again and again until it has an answer. The
//! client's session makes that safe. `replica.mjs` is the same program in JavaScript.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
#[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
use std::time::Instant;
use std::{env, process, thread};

use base64ct::{Base64, Encoding as _};
use raftarium_raft::kv::node::{DiskWrite, NodeConfig, Outcome, RequestId, describe};
use raftarium_raft::kv::{Answer, ClientId, Command, Logged, Node, Operation};
use raftarium_raft::{Entry, Payload, ReplicaId, Role};
use serde::Deserialize;
use serde_json::{Value, json};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const TICK_US: u64 = 10_000;
/// The time after which a request is sent to the same leader again.
const RETRY_US: u64 = 100_000;
/// The time after which a request fails. It is shorter than the client's own timeout of one second.
const TIMEOUT_US: u64 = 800_000;
/// The number of entries between snapshots. It is small, so that every run tests snapshots.
const SNAPSHOT_ENTRIES: u32 = 8;

/// A line of the input.
#[derive(Deserialize)]
struct Line {
    src: String,
    body: Value,
    /// The time, in lock-step only.
    now_us: Option<u64>,
}

/// A client's request that this process has to answer.
struct Pending {
    line: Line,
    command: Command,
    since_us: u64,
    last_attempt: Option<Attempt>,
}

/// An attempt to send a request to the leader.
#[derive(Clone, Copy)]
struct Attempt {
    leader: ReplicaId,
    at_us: u64,
}

/// A request that the node is working on.
struct Submitted {
    /// The replica that received the request from the client.
    origin: ReplicaId,
    command: Command,
}

enum Disk {
    Judge,
    Folder(PathBuf),
    None,
}

struct Process {
    node: Node,
    /// The sorted names of the nodes. A node's id is the index of its name.
    names: Vec<String>,
    disk: Disk,
    /// The time of the last tick.
    now_us: u64,
    pending: BTreeMap<ClientId, Pending>,
    submitted: BTreeMap<RequestId, Submitted>,
    /// The last state report.
    reported: Value,
}

fn main() -> Result<()> {
    // Other processes may have started sooner. Their messages before `init` are lost, as in a network.
    while let Some(line) = read()? {
        if line.body["type"] == "init" {
            let process = Process::start(&line)?;
            return match line.now_us {
                Some(_) => process.run_in_lock_step(),
                None => process.run_in_real_time(),
            };
        }
    }
    Ok(())
}

impl Process {
    fn start(init: &Line) -> Result<Self> {
        let mut names = Vec::<String>::deserialize(&init.body["node_ids"])?;
        names.sort_unstable();
        let id = id_of(&names, init.body["node_id"].as_str().unwrap_or_default());
        let id = id.ok_or("node_id is not among the node_ids")?;
        let voters = (0..u16::try_from(names.len())?).map(ReplicaId);
        let mut config = NodeConfig::new("maelstrom", id, voters);
        config.snapshot_entries = Some(SNAPSHOT_ENTRIES);
        if let Some(log_max) = Option::<u32>::deserialize(&init.body["log_max"])? {
            // To keep the log within `log_max`, snapshot at half that length or sooner: the node retains
            // half an interval of entries after a snapshot. Also turn off the extra entries that it retains
            // for a slow follower.
            config.snapshot_entries = Some((log_max / 2).clamp(1, SNAPSHOT_ENTRIES));
            config.settings.catch_up_bytes = 0;
        }

        let disk = match (init.now_us, env::var_os("RAFTARIUM_FOLDER")) {
            (Some(_), _) => Disk::Judge,
            (None, Some(folder)) => Disk::Folder(folder.into()),
            (None, None) => Disk::None,
        };
        let seed = init.body["seed"].as_u64().unwrap_or(process::id().into());
        let mut process = Self {
            node: Node::start(&config, seed, &disk.load(init)?)?,
            names,
            disk,
            now_us: init.now_us.unwrap_or(0),
            pending: BTreeMap::new(),
            submitted: BTreeMap::new(),
            reported: Value::Null,
        };
        process.flush()?;
        process.reply(init, json!({ "type": "init_ok" }));
        Ok(process)
    }

    fn run_in_lock_step(mut self) -> Result<()> {
        loop {
            let wake_us = self.now_us + TICK_US;
            println!("{}", json!({ "done": true, "wake_us": wake_us }));
            let Some(line) = read()? else { return Ok(()) };
            self.step(line.now_us.unwrap_or(0), Some(line))?;
        }
    }

    #[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
    fn run_in_real_time(mut self) -> Result<()> {
        let (sender, lines) = mpsc::sync_channel(64);
        thread::spawn(move || {
            while let Some(line) = read().transpose()
                && sender.send(line).is_ok()
            {}
        });
        let start = Instant::now();
        loop {
            let next_tick = Duration::from_micros(self.now_us + TICK_US);
            let line = match lines.recv_timeout(next_tick.saturating_sub(start.elapsed())) {
                Ok(line) => Some(line?),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            };
            self.step(start.elapsed().as_micros().try_into()?, line)?;
        }
    }

    fn step(&mut self, now_us: u64, line: Option<Line>) -> Result<()> {
        // Without a lease, the node need not know how many ticks it missed during a pause.
        if now_us >= self.now_us + TICK_US {
            self.now_us = now_us - (now_us - self.now_us) % TICK_US;
            self.node.tick();
        }
        if let Some(line) = line {
            self.take(line)?;
        }
        self.retry();
        self.flush()
    }

    fn take(&mut self, line: Line) -> Result<()> {
        let body = &line.body;
        let command = || Command::deserialize(&body["command"]);
        match (id_of(&self.names, &line.src), body["type"].as_str()) {
            (Some(origin), Some("forward")) => self.submit(origin, command()?),
            (Some(_), Some("answer")) => {
                self.finish(&command()?, Answer::deserialize(&body["answer"])?);
            }
            (Some(_), _) => self.node.receive(&decode(&body["bytes"])?)?,
            (None, Some("tick")) => {}
            (None, _) => match command_in(&line) {
                // A late copy of an old request must not displace the client's current one.
                Some(command) if self.has_newer_request(&command) => {}
                Some(command) => {
                    let pending = Pending {
                        line,
                        command,
                        since_us: self.now_us,
                        last_attempt: None,
                    };
                    self.pending.insert(pending.command.client, pending);
                }
                None => self.reply(&line, error(10, "only read, write and cas are supported")),
            },
        }
        Ok(())
    }

    fn has_newer_request(&self, command: &Command) -> bool {
        let pending = self.pending.get(&command.client);
        pending.is_some_and(|pending| pending.command.session > command.session)
    }

    /// Sends each pending request to the known leader, unless it was sent to that same leader less than
    /// `RETRY_US` ago. Answers with an error instead if the request is too large or has timed out.
    fn retry(&mut self) {
        for (client, mut pending) in std::mem::take(&mut self.pending) {
            if let Some(Answer::TooLarge { .. }) =
                self.node.store().too_large(&pending.command.operation)
            {
                self.reply(&pending.line, error(12, "the request is too large"));
                continue;
            }
            if self.now_us >= pending.since_us + TIMEOUT_US {
                self.reply(&pending.line, error(13, "no leader has answered"));
                continue;
            }
            if let Some(leader) = self.node.leader()
                && pending.last_attempt.is_none_or(|last| {
                    last.leader != leader || self.now_us >= last.at_us + RETRY_US
                })
            {
                let at_us = self.now_us;
                pending.last_attempt = Some(Attempt { leader, at_us });
                if leader == self.id() {
                    self.submit(leader, pending.command.clone());
                } else {
                    let body = json!({ "type": "forward", "command": pending.command });
                    self.send(self.name(leader), &body);
                }
            }
            self.pending.insert(client, pending);
        }
    }

    /// Submits a command to the node. If the node is busy or does not lead, the command is dropped, and
    /// `origin`, the replica that received it from the client, sends it again later.
    fn submit(&mut self, origin: ReplicaId, command: Command) {
        if let Ok(request) = self.node.request(&command) {
            self.submitted
                .insert(request, Submitted { origin, command });
        }
    }

    /// Persists the node's writes, reports its state, and only then sends its messages and replies.
    fn flush(&mut self) -> Result<()> {
        while let Some(write) = self.node.take_write() {
            self.disk.save(&write)?;
            self.report();
            let output = self.node.confirm_write()?;
            for message in output.messages {
                let contents = describe(&message.bytes)?;
                let kind = serde_variant::to_variant_name(&contents.body)?;
                let bytes = Base64::encode_string(&message.bytes);
                let body = json!({ "type": kind, "term": contents.term, "bytes": bytes });
                self.send(self.name(message.to), &body);
            }
            for reply in output.replies {
                let Some(Submitted { origin, command }) = self.submitted.remove(&reply.request)
                else {
                    continue;
                };
                let Outcome::Answered(answer) = reply.outcome else {
                    continue;
                };
                if origin == self.id() {
                    self.finish(&command, answer);
                } else {
                    let body = json!({ "type": "answer", "command": command, "answer": answer });
                    self.send(self.name(origin), &body);
                }
            }
        }
        self.report();
        Ok(())
    }

    /// Answers the client of a command, unless the command is no longer pending. A cas with
    /// `create_if_not_exists` may be retried instead.
    fn finish(&mut self, command: &Command, answer: Answer) {
        let pending = self.pending.get_mut(&command.client);
        let Some(pending) = pending.filter(|pending| pending.command == *command) else {
            return;
        };
        // A cas with `create_if_not_exists` succeeds if the key is missing or has the expected value. The
        // store checks only one of these cases per command, so retry if it found the other case.
        if pending.line.body["create_if_not_exists"] == true
            && let Answer::NotSwapped { found } = &answer
            && let Operation::CompareAndSet { expected, .. } = &mut pending.command.operation
            && (found.is_none() || *found == Some(pending.line.body["from"].to_string()))
        {
            expected.clone_from(found);
            pending.command.sequence += 1;
            pending.last_attempt = None;
            return;
        }
        let body = match answer {
            Answer::Written => json!({ "type": "write_ok" }),
            Answer::Swapped => json!({ "type": "cas_ok" }),
            Answer::Value { value: Some(text) } => {
                json!({ "type": "read_ok", "value": text.parse::<Value>().ok() })
            }
            Answer::Value { value: None } | Answer::NotSwapped { found: None } => {
                error(20, "there is no such key")
            }
            Answer::NotSwapped { found: Some(text) } => error(22, &format!("the value is {text}")),
            other => error(13, &format!("{other:?}")),
        };
        if let Some(pending) = self.pending.remove(&command.client) {
            self.reply(&pending.line, body);
        }
    }

    /// Prints a state report on standard error if the state has changed. Snapshots keep the log short, so
    /// each report contains the whole log.
    fn report(&mut self) {
        let replica = self.node.replica();
        let log = replica.log();
        let state = json!({ "raft": {
            "term": replica.term(),
            "role": match replica.role() {
                Role::Follower(_) => "follower",
                Role::PreCandidate(_) => "pre_candidate",
                Role::Candidate(_) => "candidate",
                Role::Leader(_) => "leader",
            },
            "vote": replica.voted_for().map(|id| self.name(id)),
            "commit": replica.commit_index(),
            "snapshot": log.base().index,
            "snapshot_term": log.base().term,
            "log": log.entries_from(log.first_index()).map(reported_entry).collect::<Value>(),
        }});
        if state != self.reported {
            // Standard error has no buffer, so format the line first and write it in one piece. A write error
            // is ignored.
            let _ = io::stderr().write_all(format!("{state}\n").as_bytes());
            self.reported = state;
        }
    }

    fn reply(&self, request: &Line, mut body: Value) {
        body["in_reply_to"] = request.body["msg_id"].clone();
        self.send(&request.src, &body);
    }

    fn send(&self, dest: &str, body: &Value) {
        let src = self.name(self.id());
        println!("{}", json!({ "src": src, "dest": dest, "body": body }));
    }

    fn id(&self) -> ReplicaId {
        self.node.replica().id()
    }

    fn name(&self, ReplicaId(id): ReplicaId) -> &str {
        &self.names[usize::from(id)]
    }
}

impl Disk {
    fn load(&self, init: &Line) -> Result<Vec<u8>> {
        Ok(match self {
            Self::Judge => {
                let records = init.body["disk"].as_array().into_iter().flatten();
                records.map(decode).collect::<Result<Vec<_>>>()?.concat()
            }
            Self::Folder(folder) if folder.join("records").try_exists()? => {
                fs::read(folder.join("records"))?
            }
            _ => Vec::new(),
        })
    }

    fn save(&self, write: &DiskWrite) -> io::Result<()> {
        match self {
            _ if write.bytes.is_empty() => {}
            // A crash never leaves a partly written record on the judge's disk.
            Self::Judge => {
                let record = Base64::encode_string(&write.bytes);
                let operation = if write.replaces { "replace" } else { "append" };
                println!("{}", json!({ "disk": { operation: record } }));
                println!("{}", json!({ "disk": "sync" }));
            }
            Self::Folder(folder) if write.replaces => replace_records(folder, &write.bytes)?,
            Self::Folder(folder) => {
                let mut file = File::options().append(true).open(folder.join("records"))?;
                file.write_all(&write.bytes)?;
                file.sync_data()?;
            }
            Self::None => {}
        }
        Ok(())
    }
}

fn replace_records(folder: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = File::create(folder.join("records.new"))?;
    file.write_all(bytes)?;
    file.sync_all()?;
    fs::rename(folder.join("records.new"), folder.join("records"))?;
    if cfg!(unix) {
        File::open(folder)?.sync_all()?;
    }
    Ok(())
}

/// Returns a client's request as a command. Keys and values are any JSON, and the store holds them as text.
fn command_in(Line { src, body, .. }: &Line) -> Option<Command> {
    let [key, value, from, to] = ["key", "value", "from", "to"].map(|name| body[name].to_string());
    Some(Command {
        client: ClientId(src.strip_prefix('c')?.parse().ok()?),
        // Each request gets its own session, because a cas may take several commands.
        session: body["msg_id"].as_u64()?.try_into().ok()?,
        sequence: 1,
        operation: match body["type"].as_str()? {
            "read" => Operation::Get { key },
            "write" => Operation::Put { key, value },
            "cas" => Operation::CompareAndSet {
                key,
                expected: Some(from),
                value: to,
            },
            _ => return None,
        },
    })
}

fn reported_entry(entry: &Entry) -> Value {
    let Payload::Command(bytes) = &entry.payload else {
        return json!(entry.term);
    };
    let command = match Logged::decode(bytes).map(|logged| logged.command.operation) {
        Ok(Operation::Put { key, value }) => format!("{key}={value}"),
        Ok(Operation::CompareAndSet {
            key,
            expected,
            value,
        }) => format!("{key}:{}→{value}", expected.unwrap_or_default()),
        _ => return json!(entry.term),
    };
    json!({ "term": entry.term, "command": command })
}

/// Returns the next line, or `None` at the end of the input.
fn read() -> io::Result<Option<Line>> {
    let line = io::stdin().lines().next().transpose()?;
    Ok(line.as_deref().map(serde_json::from_str).transpose()?)
}

fn id_of(names: &[String], name: &str) -> Option<ReplicaId> {
    let place = names.iter().position(|known| known == name)?;
    place.try_into().ok().map(ReplicaId)
}

fn decode(text: &Value) -> Result<Vec<u8>> {
    let bytes = text.as_str().and_then(|text| Base64::decode_vec(text).ok());
    Ok(bytes.ok_or("the bytes are not Base64")?)
}

fn error(code: u8, text: &str) -> Value {
    json!({ "type": "error", "code": code, "text": text })
}
