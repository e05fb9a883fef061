//! A Raft replica that is complete up to a stage, in several designs, with bugs that can be switched on.
//!
//! Each `self.has(…)` marks a variation or a planted bug. A name with a colon, such as `unsaved:vote`, applies to one
//! type of message, one occasion or one field.

mod clients;
mod disk;
mod elections;
mod log;
mod snapshots;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raftarium_judge::Said;
use raftarium_judge::engine::lock_step::Nodes;
use raftarium_judge::stages::Stage;
use raftarium_raft::rng::Pcg32;
use serde_json::{Value as Json, json};

/// The time of a timer that a bug has stopped.
const NEVER_US: u64 = 1 << 40;

/// The choices of a solution.
#[derive(Clone, Copy, Debug)]
pub(super) struct Design {
    /// The last stage that it solves.
    pub(super) stage: Stage,
    pub(super) timeout_ms: u64,
    pub(super) heartbeat_ms: u64,
    /// The names of its variations and bugs, with spaces between them.
    pub(super) traits: &'static str,
}

#[derive(Debug, Default)]
struct Replica {
    stage: Option<Stage>,
    traits: Vec<&'static str>,
    me: String,
    others: Vec<String>,
    now_us: u64,
    wake_us: u64,
    /// With `stacks-timers`, the times of the election timers that should have been cancelled.
    old_timers_us: BTreeSet<u64>,
    timeout_us: u64,
    heartbeat_us: u64,
    heard_us: u64,
    log_max: u64,
    term: u64,
    vote: Json,
    role: &'static str,
    leader: Option<String>,
    votes: Vec<String>,
    /// The term of the replica's last election.
    campaigned: u64,
    /// The terms that the replica has led since its start.
    led: Vec<u64>,
    /// The time and the term of a heartbeat that leaves after the replica has stepped down.
    stray: Option<(u64, u64)>,
    /// The entries after the snapshot. Each is its term, a space, and a list of requests in JSON. Texts are quick to copy.
    log: Vec<String>,
    snapshot: Json,
    /// The source of the snapshot: `taken`, `loaded` or `installed`.
    origin: &'static str,
    commit: u64,
    applied: u64,
    /// The values by key, and the sessions by client.
    machine: Json,
    next: BTreeMap<String, u64>,
    matched: BTreeMap<String, u64>,
    /// The index of the last snapshot that each follower was sent.
    installing: BTreeMap<String, u64>,
    /// The requests for the next entry.
    batch: Vec<Json>,
    /// The requests that the replica has appended and not answered, by index. Only bugs read them.
    waiting: BTreeMap<u64, Json>,
    round: u64,
    reads: Vec<clients::Read>,
    out: Vec<String>,
    /// The record that the replica found on its disk.
    loaded: Json,
    /// The reason for the next save.
    occasion: &'static str,
    /// With `group-commit`, the time of the next save. All output waits for it.
    save_us: Option<u64>,
    /// True if a bug has made the replica look up something that does not exist.
    has_crashed: bool,
}

/// The replicas of a run.
pub(super) struct Cluster {
    design: Design,
    replicas: BTreeMap<usize, (Replica, Pcg32)>,
    said: VecDeque<Said>,
    /// The number of inputs that all replicas have got.
    pub(super) inputs: usize,
}

fn number(json: &Json) -> u64 {
    json.as_u64().unwrap_or(0)
}

fn text(json: &Json) -> &str {
    json.as_str().unwrap_or_default()
}

fn texts(json: &Json) -> impl Iterator<Item = &str> {
    json.as_array().into_iter().flatten().map(text)
}

/// Returns the term and the requests of an entry.
fn parts(entry: &str) -> (u64, &str) {
    let (term, requests) = entry.split_once(' ').expect("it is an entry");
    (term.parse().expect("it is a term"), requests)
}

/// Parses a line, and undoes the variations `one-type` and `epochs`.
fn decode(line: &str) -> Json {
    let mut message: Json = serde_json::from_str(line).expect("it is a message");
    let body = &mut message["body"];
    if let Some(bytes) = body.get_mut("bytes").map(Json::take) {
        let bytes: Vec<u8> = serde_json::from_value(bytes).expect("they are bytes");
        *body = serde_json::from_slice(&bytes).expect("it is a body");
    } else if let Some(epoch) = body.get_mut("epoch").map(Json::take) {
        body["term"] = epoch;
    }
    message
}

fn place(index: u64) -> usize {
    usize::try_from(index).expect("logs are short")
}

impl Cluster {
    pub(super) fn new(design: Design) -> Self {
        Self {
            design,
            replicas: BTreeMap::new(),
            said: VecDeque::new(),
            inputs: 0,
        }
    }
}

impl Nodes for Cluster {
    fn start(&mut self, _: usize) {}

    fn kill(&mut self, _: usize) {}

    fn send(&mut self, node: usize, line: &str) {
        self.inputs += 1;
        let message = decode(line);
        let kind = text(&message["body"]["type"]);
        if kind == "init" {
            let rng = Pcg32::fork(number(&message["body"]["seed"]), "timeouts", 0);
            self.replicas
                .insert(node, (Replica::new(self.design, &message["body"]), rng));
        }
        let (replica, rng) = self.replicas.get_mut(&node).expect("`init` comes first");
        replica.now_us = number(&message["now_us"]);
        if !replica.has("fixed-timeout") {
            let shortest_us = self.design.timeout_ms * 1_000;
            replica.timeout_us = rng.between(shortest_us, 2 * shortest_us);
        }
        let before = (replica.durable(), replica.role, replica.commit);
        replica.send_stray();
        replica.fire_old_timer();
        // The judge also wakes the replica for a save, a stray heartbeat or an old timer.
        if kind != "tick" || replica.now_us >= replica.wake_us {
            replica.take(&message);
        }
        if replica.has_crashed {
            return self.said.push_back(Said::Ended("crashed".into()));
        }
        replica.save_if_due(replica.durable() != before.0);
        if kind == "init" || (replica.durable(), replica.role, replica.commit) != before {
            self.said.extend(replica.report().map(Said::Log));
        }
        if replica.save_us.is_none() || replica.has("sends-unsaved") {
            self.said.extend(replica.out.drain(..).map(Said::Out));
        }
        let others = [
            replica.save_us,
            replica.stray.map(|(at_us, _)| at_us),
            replica.old_timers_us.first().copied(),
        ];
        let wake_us = others.into_iter().flatten().fold(replica.wake_us, u64::min);
        self.said
            .push_back(Said::Out(format!(r#"{{"done":true,"wake_us":{wake_us}}}"#)));
    }

    fn hear(&mut self, _: usize) -> Option<Said> {
        self.said.pop_front()
    }
}

impl Replica {
    fn new(design: Design, init: &Json) -> Self {
        let me = text(&init["node_id"]);
        let names = texts(&init["node_ids"]);
        let mut replica = Self {
            stage: Some(design.stage),
            traits: design.traits.split_whitespace().collect(),
            me: me.into(),
            others: names.filter(|&name| name != me).map(String::from).collect(),
            timeout_us: design.timeout_ms * 1_000,
            heartbeat_us: design.heartbeat_ms * 1_000,
            log_max: init["log_max"].as_u64().unwrap_or(u64::MAX),
            role: "follower",
            ..Self::default()
        };
        replica.load(&init["disk"][0]);
        replica
    }

    fn has(&self, name: &str) -> bool {
        self.traits.contains(&name)
    }

    fn has_for(&self, name: &str, case: &str) -> bool {
        self.traits
            .iter()
            .any(|own| own.split_once(':') == Some((name, case)))
    }

    fn solves(&self, stage: Stage) -> bool {
        self.stage >= Some(stage)
    }

    fn leads(&self) -> bool {
        self.role == "leader"
    }

    fn report(&self) -> Option<String> {
        let mut raft = json!({"term": self.term, "role": self.role, "vote": self.vote});
        if self.has("sampled") {
            raft = json!({"term": self.term, "role": if self.leads() { "leader" } else { "follower" }});
        } else if self.solves(Stage::Replication) {
            raft["log"] = self.log.iter().map(|entry| parts(entry).0).collect();
            (raft["commit"], raft["snapshot"]) = (self.commit.into(), self.base().into());
        }
        if self.has("reports-snapshot-term") {
            raft["snapshot_term"] = number(&self.snapshot["term"]).into();
        }
        self.solves(Stage::Elections)
            .then(|| json!({ "raft": raft }).to_string())
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.others.len() + 1
    }

    fn send(&mut self, to: &str, kind: &str, mut body: Json) {
        body["type"] = kind.into();
        if body["term"].is_null() {
            body["term"] = self.term.into();
        }
        if self.has("one-type") {
            body = json!({"type": "wrapped", "bytes": body.to_string().into_bytes()});
        } else if self.has("epochs") {
            body["epoch"] = body["term"].take();
        }
        self.out.push(format!(r#"{{"dest":"{to}","body":{body}}}"#));
    }

    fn reply(&mut self, request: &Json, mut body: Json) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        if self.has("long-answers") {
            body["text"] = "long ".repeat(100).into();
        }
        self.out
            .push(format!(r#"{{"dest":{},"body":{body}}}"#, request["src"]));
    }

    fn take(&mut self, message: &Json) {
        let (from, body) = (text(&message["src"]), &message["body"]);
        let (kind, term) = (text(&body["type"]), number(&body["term"]));
        if term > self.term || term < self.term && self.has_for("lowers-term", kind) {
            self.enter_term(term, kind);
        }
        // The timeout is drawn anew for each input, so it serves as a random number.
        if kind == "tick" && self.has("compacts-at-random") && self.timeout_us.is_multiple_of(2) {
            self.take_snapshot();
        }
        let is_current = term == self.term || self.has_for("obeys-old", kind);
        match kind {
            "init" => {
                self.wait(kind);
                self.reply(message, json!({"type": "init_ok"}));
            }
            "tick" if self.leads() => self.broadcast(),
            "tick" => self.campaign(self.has("pre-vote")),
            "vote" => self.on_vote(from, body, is_current),
            "voted" => self.on_voted(from, body, is_current),
            "append" | "install" if !is_current => {
                if self.has("old-heartbeat-restarts-timer") && !self.leads() {
                    self.wait(kind);
                }
                self.send(from, "appended", json!({"stale": true}));
            }
            "append" | "install" => self.follow(from, body),
            "appended" => self.on_appended(from, body, is_current),
            "read" | "write" | "cas" => self.on_request(&json!({"src": from, "body": body})),
            _ => {}
        }
    }
}
