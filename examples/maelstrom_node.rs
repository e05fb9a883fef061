//! The same [`Replica`] as in a world, as a node of Maelstrom's workload `lin-kv`: one JSON message
//! a line, on standard input and output.
//!
//! ```text
//! cargo build --release --example maelstrom_node
//! raftarium judge -- target/release/examples/maelstrom_node
//! raftarium judge --lock-step -- target/release/examples/maelstrom_node
//! ```
//!
//! It uses all that the judge offers. In lock-step its time, its dice and its disk are the judge's; in
//! real time it keeps a file in the folder that `RAFTARIUM_FOLDER` names. Without either it keeps
//! nothing, and must not be restarted. It tells its Raft on standard error.

mod service;

use std::collections::BTreeSet;
use std::fs::{File, OpenOptions};
use std::io::{self, Read as _, Write as _};
use std::path::Path;
use std::process::{self, ExitCode};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
#[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
use std::time::Instant;
use std::{env, thread};

use raftarium::raft::{
    Durable, Entries, Entry, LogIndex, Message, Replica, Role, Settings, Term, Write,
};
use raftarium::rng::Pcg32;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use service::{Answer, Host, Leader, Names, Patience, Service, Wish};

/// A request is refused well before its client gives up, which takes a second.
const PATIENCE: Patience = Patience {
    tick_us: 10_000,
    silence_ticks_max: 12,
    wait_us: 300_000,
    resend_us: 0,
};

/// A line of the input.
#[derive(Deserialize)]
struct Letter {
    src: String,
    body: Value,
    /// Only in lock-step.
    now_us: Option<u64>,
}

#[derive(Deserialize)]
struct Init {
    node_id: String,
    node_ids: Vec<String>,
    seed: Option<u64>,
    #[serde(default)]
    disk: Vec<Record>,
}

/// Whom an answer goes to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Asker {
    client: String,
    msg_id: Option<u64>,
}

/// A request that is passed on to the leader of a term.
#[derive(Serialize, Deserialize)]
#[serde(tag = "type", rename = "forward")]
struct Forward {
    term: Term,
    asker: Asker,
    wish: Wish,
}

/// A change to what must outlive a crash, and the entries that it appends.
#[derive(Serialize, Deserialize)]
struct Record {
    write: Write,
    entries: Entries,
}

enum Disk {
    OfTheJudge,
    File(File),
    None,
}

/// The standard streams, and the disk.
struct Streams {
    names: Names,
    disk: Disk,
    /// What it told last of its Raft, without the log.
    told: Value,
}

struct Node {
    service: Service<Streams>,
    /// The requests that were passed on to it, by term.
    forwarded: BTreeSet<(Term, Asker)>,
}

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("maelstrom_node: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> io::Result<()> {
    // Others may have begun sooner. What they say before `init` is lost, as in a network.
    while let Some(letter) = read()? {
        if letter.body["type"] == "init" {
            let node = Node::start(&letter)?;
            return match letter.now_us {
                Some(_) => node.in_lock_step(),
                None => node.in_real_time(),
            };
        }
    }
    Ok(())
}

/// The next line, unless the input has ended.
fn read() -> io::Result<Option<Letter>> {
    let line = io::stdin().lines().next().transpose()?;
    Ok(line.as_deref().map(serde_json::from_str).transpose()?)
}

impl Letter {
    fn asker(&self) -> Asker {
        Asker {
            client: self.src.clone(),
            msg_id: self.body["msg_id"].as_u64(),
        }
    }
}

impl Node {
    fn start(letter: &Letter) -> io::Result<Self> {
        let init = Init::deserialize(&letter.body)?;
        let (disk, records) = match (letter.now_us, env::var_os("RAFTARIUM_FOLDER")) {
            (Some(_), _) => (Disk::OfTheJudge, init.disk),
            (None, Some(folder)) => Disk::open(&Path::new(&folder).join("raft.jsonl"))?,
            (None, None) => (Disk::None, Vec::new()),
        };
        let mut durable = Durable::default();
        for Record { write, entries } in &records {
            durable.apply(write, entries);
        }
        let names = Names::new(&init.node_id, &init.node_ids)?;
        // No lease: reads then rely on no clock.
        let config = names.config(Settings {
            pre_vote: true,
            check_quorum: true,
            ..Settings::default()
        });
        let seed = init.seed.unwrap_or_else(|| process::id().into());
        let dice = Pcg32::fork(seed, "process", names.own.0.into());
        let replica = Replica::new(config, durable, dice).map_err(io::Error::other)?;
        let mut streams = Streams {
            names,
            disk,
            told: Value::Null,
        };
        streams.tell(&replica, Some(LogIndex(1)));
        streams.reply(&letter.asker(), json!({ "type": "init_ok" }));
        Ok(Self {
            service: Service::new(replica, streams, PATIENCE, letter.now_us.unwrap_or(0)),
            forwarded: BTreeSet::new(),
        })
    }

    fn in_lock_step(mut self) -> io::Result<()> {
        loop {
            let wake_us = self.service.wakes_at_us();
            say(&json!({ "done": true, "wake_us": wake_us }));
            let Some(letter) = read()? else { return Ok(()) };
            self.service.advance(letter.now_us.unwrap_or(0));
            self.take(&letter)?;
        }
    }

    #[expect(clippy::disallowed_types, reason = "a process lives by a real clock")]
    fn in_real_time(mut self) -> io::Result<()> {
        let (sender, letters) = mpsc::sync_channel(64);
        thread::spawn(
            move || while read().transpose().is_some_and(|it| sender.send(it).is_ok()) {},
        );
        let start = Instant::now();
        loop {
            let wakes_at = Duration::from_micros(self.service.wakes_at_us());
            let received = letters.recv_timeout(wakes_at.saturating_sub(start.elapsed()));
            self.service
                .advance(u64::try_from(start.elapsed().as_micros()).unwrap_or(u64::MAX));
            match received {
                Ok(letter) => self.take(&letter?)?,
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            }
        }
    }

    fn take(&mut self, letter: &Letter) -> io::Result<()> {
        let (body, streams) = (&letter.body, &self.service.host);
        let is_from_replica = streams.names.id(&letter.src).is_some();
        match body["type"].as_str() {
            Some("forward") if is_from_replica => self.take_over(Forward::deserialize(body)?),
            _ if is_from_replica => self.service.receive(Message::deserialize(&body["raft"])?),
            Some("tick") => {}
            _ => match wish_in(body) {
                Some(wish) => self.service.serve(letter.asker(), wish),
                None => streams.reply(&letter.asker(), error(10, "only read, write and cas")),
            },
        }
        Ok(())
    }

    /// The network may deliver a request twice, and it must be carried out once. A leader remembers
    /// those of its term; after a crash it has forgotten them, but never leads that term again.
    fn take_over(&mut self, Forward { term, asker, wish }: Forward) {
        if !self.forwarded.insert((term, asker.clone())) {
            return;
        }
        if self.service.leader() == Some((self.service.host.names.own, term)) {
            self.service.serve(asker, wish);
        } else {
            self.service.host.answer(asker, wish, Answer::Unknown, None);
        }
    }
}

/// Keys and values are any JSON. The store has them as its text.
fn wish_in(body: &Value) -> Option<Wish> {
    let [key, value, from, to] = ["key", "value", "from", "to"].map(|it| body[it].to_string());
    let creates = body["create_if_not_exists"] == true;
    match body["type"].as_str()? {
        "read" => Some(Wish::Get { key }),
        "write" => Some(Wish::Put { key, value }),
        "cas" => Some(Wish::Swap {
            key,
            from,
            to,
            creates,
        }),
        _ => None,
    }
}

impl Disk {
    fn open(path: &Path) -> io::Result<(Self, Vec<Record>)> {
        let mut file = OpenOptions::new()
            .read(true)
            .create(true)
            .append(true)
            .open(path)?;
        let mut text = String::new();
        file.read_to_string(&mut text)?;
        // A crash may have cut off the last line. Nothing was said that relies on it.
        text.truncate(text.rfind('\n').map_or(0, |at| at + 1));
        file.set_len(text.len() as u64)?;
        let records: Result<_, _> = text.lines().map(serde_json::from_str).collect();
        Ok((Self::File(file), records?))
    }

    fn append(&mut self, record: &Record) -> io::Result<()> {
        match self {
            Self::OfTheJudge => {
                say(&json!({ "disk": { "append": record } }));
                say(&json!({ "disk": "sync" }));
            }
            Self::File(file) => {
                file.write_all(format!("{}\n", json!(record)).as_bytes())?;
                file.sync_data()?;
            }
            Self::None => {}
        }
        Ok(())
    }
}

impl Host for Streams {
    type Asker = Asker;

    fn save(&mut self, replica: &Replica, write: &Write) {
        if !write.is_empty() {
            let record = Record {
                write: write.clone(),
                entries: replica.log().entries(&write.append),
            };
            self.disk
                .append(&record)
                .expect("a replica that can't write must not go on");
        }
        let appended = (!write.append.is_empty()).then_some(write.append.start);
        self.tell(
            replica,
            write.truncate_after.map(LogIndex::next).or(appended),
        );
    }

    fn send(&mut self, message: &Message, _: Leader) {
        let raft = json!(message);
        // The name of the body's variant labels the message in a report.
        let kind = match &raft["body"] {
            Value::Object(variant) => json!(variant.keys().next()),
            name => name.clone(),
        };
        self.send_to(
            self.names.of(message.to),
            &json!({ "type": kind, "raft": raft }),
        );
    }

    fn answer(&mut self, asker: Asker, wish: Wish, answer: Answer, leader: Leader) {
        if let (Answer::Elsewhere, Some((leader, term))) = (&answer, leader) {
            return self.send_to(self.names.of(leader), &json!(Forward { term, asker, wish }));
        }
        let body = match (answer, wish) {
            (Answer::Done, Wish::Swap { .. }) => json!({ "type": "cas_ok" }),
            (Answer::Done, _) => json!({ "type": "write_ok" }),
            (Answer::Found(Some(text)), Wish::Get { .. }) => {
                json!({ "type": "read_ok", "value": text.parse::<Value>().ok() })
            }
            (Answer::Found(Some(text)), _) => error(22, &format!("the value is {text}")),
            (Answer::Found(None), _) => error(20, "there is no such key"),
            (Answer::TooLarge, _) => error(12, "it is too large"),
            (Answer::Elsewhere, _) => error(11, "there is no leader"),
            (Answer::Unknown, _) => error(13, "the leader was deposed"),
        };
        self.reply(&asker, body);
    }
}

impl Streams {
    fn reply(&self, asker: &Asker, mut body: Value) {
        body["in_reply_to"] = asker.msg_id.into();
        self.send_to(&asker.client, &body);
    }

    fn send_to(&self, dest: &str, body: &Value) {
        say(&json!({ "src": self.names.of(self.names.own), "dest": dest, "body": body }));
    }

    /// Tells its Raft if anything is new; of the log, what has changed from an index on.
    fn tell(&mut self, replica: &Replica, from: Option<LogIndex>) {
        let mut raft = json!({
            "term": replica.term(),
            "role": match replica.role() {
                Role::Follower(_) => "follower",
                Role::PreCandidate(_) => "pre_candidate",
                Role::Candidate(_) => "candidate",
                Role::Leader(_) => "leader",
            },
            "vote": replica.voted_for().map(|id| self.names.of(id)),
            "commit": replica.commit_index(),
        });
        if raft == self.told && from.is_none() {
            return;
        }
        self.told = raft.clone();
        if let Some(from) = from {
            raft["from"] = from.0.into();
            raft["log"] = replica.log().entries_from(from).map(shown).collect();
        }
        // In one piece: standard error has no buffer. A log that nobody reads is no reason to stop.
        let _ = io::stderr().write_all(format!("{}\n", json!({ "raft": raft })).as_bytes());
    }
}

fn shown(entry: &Entry) -> Value {
    let command = match Wish::of(entry) {
        Some(Wish::Put { key, value }) => format!("{key}={value}"),
        Some(Wish::Swap { key, from, to, .. }) => format!("{key}:{from}→{to}"),
        _ => return json!(entry.term),
    };
    json!({ "term": entry.term, "command": command })
}

fn error(code: u8, text: &str) -> Value {
    json!({ "type": "error", "code": code, "text": text })
}

fn say(line: &Value) {
    println!("{line}");
}
