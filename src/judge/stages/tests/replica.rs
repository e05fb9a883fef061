//! A Raft replica that is complete up to a stage, in several designs, with bugs that can be switched on.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raftarium_raft::rng::Pcg32;
use serde_json::{Value as Json, json};

use crate::Said;
use crate::data::stage::Stage;
use crate::engine::lock_step::Nodes;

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
    traits: &'static str,
    me: String,
    others: Vec<String>,
    now_us: u64,
    wake_us: u64,
    timeout_us: (u64, u64),
    heard_us: u64,
    log_max: u64,
    term: u64,
    vote: Json,
    role: &'static str,
    leader: Option<String>,
    votes: Vec<String>,
    /// The entries after the snapshot. Each is its term, a space, and a list of requests in JSON. Texts are quick to copy.
    log: Vec<String>,
    snapshot: Json,
    commit: u64,
    /// The values by key, and the sessions by client.
    machine: Json,
    next: BTreeMap<String, u64>,
    matched: BTreeMap<String, u64>,
    /// The requests for the next entry.
    batch: Vec<Json>,
    round: u64,
    /// The reads that wait for a majority, each with its round and the replicas that have confirmed it.
    reads: Vec<(u64, BTreeSet<String>, Json)>,
    out: Vec<String>,
    /// With `group-commit`, the time of the next save. All output waits for it.
    save_us: Option<u64>,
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

fn texts(json: &Json) -> impl Iterator<Item = &str> {
    json.as_array()
        .into_iter()
        .flatten()
        .filter_map(Json::as_str)
}

/// Returns the term and the requests of an entry.
fn parts(entry: &str) -> (u64, &str) {
    let (term, requests) = entry.split_once(' ').expect("it is an entry");
    (term.parse().expect("it is a term"), requests)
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
        let message: Json = serde_json::from_str(line).expect("it is a message");
        if message["body"]["type"] == "init" {
            let rng = Pcg32::fork(number(&message["body"]["seed"]), "timeouts", 0);
            self.replicas
                .insert(node, (Replica::new(self.design, &message), rng));
        }
        let (replica, rng) = self.replicas.get_mut(&node).expect("`init` comes first");
        replica.now_us = number(&message["now_us"]);
        let timeout_us = self.design.timeout_ms * 1_000;
        replica.timeout_us.0 = rng.between(timeout_us, 2 * timeout_us);
        let before = (replica.durable(), replica.role, replica.commit);
        if message["body"]["type"] != "tick" || replica.now_us >= replica.wake_us {
            replica.take(&message);
        }
        if replica.solves(Stage::Disk)
            && !replica.has("never-saves")
            && replica.durable() != before.0
        {
            let delay_us = if replica.has("group-commit") {
                8_000
            } else {
                0
            };
            replica.save_us.get_or_insert(replica.now_us + delay_us);
        }
        if replica
            .save_us
            .take_if(|us| *us <= replica.now_us)
            .is_some()
        {
            replica
                .out
                .extend([replica.save(), r#"{"disk":"sync"}"#.into()]);
        }
        if message["body"]["type"] == "init"
            || (replica.durable(), replica.role, replica.commit) != before
        {
            self.said.extend(replica.report().map(Said::Log));
        }
        if replica.save_us.is_none() || replica.has("sends-unsaved") {
            self.said.extend(replica.out.drain(..).map(Said::Out));
        }
        let wake_us = replica.wake_us.min(replica.save_us.unwrap_or(u64::MAX));
        self.said
            .push_back(Said::Out(format!(r#"{{"done":true,"wake_us":{wake_us}}}"#)));
    }

    fn hear(&mut self, _: usize) -> Option<Said> {
        self.said.pop_front()
    }
}

impl Replica {
    fn new(design: Design, init: &Json) -> Self {
        let (body, saved) = (&init["body"], &init["body"]["disk"][0]);
        let me = body["node_id"].as_str().expect("it has a name");
        let names = texts(&body["node_ids"]);
        Self {
            stage: Some(design.stage),
            traits: design.traits,
            me: me.into(),
            others: names.filter(|&name| name != me).map(String::from).collect(),
            timeout_us: (design.timeout_ms * 1_000, design.heartbeat_ms * 1_000),
            log_max: body["log_max"].as_u64().unwrap_or(u64::MAX),
            term: number(&saved["term"]),
            vote: saved["vote"].clone(),
            role: "follower",
            log: texts(&saved["log"]).map(String::from).collect(),
            snapshot: saved["snapshot"].clone(),
            commit: number(&saved["snapshot"]["index"]),
            machine: saved["snapshot"]["machine"].clone(),
            ..Self::default()
        }
    }

    fn has(&self, name: &str) -> bool {
        self.traits.split(' ').any(|own| own == name)
    }

    fn solves(&self, stage: Stage) -> bool {
        self.stage >= Some(stage)
    }

    /// Returns a summary of the state that must be saved.
    fn durable(&self) -> (u64, Json, [u64; 2], Option<u64>) {
        (
            self.term,
            self.vote.clone(),
            [self.base(), self.last()],
            self.term_at(self.last()),
        )
    }

    fn save(&self) -> String {
        let vote = if self.has("forgets-vote") {
            &Json::Null
        } else {
            &self.vote
        };
        let (term, log, snapshot) = (self.term, json!(self.log), &self.snapshot);
        format!(
            r#"{{"disk":{{"replace":{{"term":{term},"vote":{vote},"log":{log},"snapshot":{snapshot}}}}}}}"#
        )
    }

    fn report(&self) -> Option<String> {
        let mut raft = json!({"term": self.term, "role": self.role, "vote": self.vote});
        if self.has("sampled") {
            raft = json!({"term": self.term, "role": if self.role == "leader" { "leader" } else { "follower" }});
        } else if self.solves(Stage::Replication) {
            raft["log"] = self.log.iter().map(|entry| parts(entry).0).collect();
            (raft["commit"], raft["snapshot"]) = (self.commit.into(), self.base().into());
        }
        self.solves(Stage::Elections)
            .then(|| json!({ "raft": raft }).to_string())
    }

    fn base(&self) -> u64 {
        number(&self.snapshot["index"])
    }

    fn last(&self) -> u64 {
        self.base() + self.log.len() as u64
    }

    fn term_at(&self, index: u64) -> Option<u64> {
        match index.checked_sub(self.base())? {
            0 => Some(number(&self.snapshot["term"])),
            offset => self.log.get(place(offset - 1)).map(|entry| parts(entry).0),
        }
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.others.len() + 1
    }

    fn send(&mut self, to: &str, kind: &str, mut body: Json) {
        (body["type"], body["term"]) = (kind.into(), self.term.into());
        self.out.push(format!(r#"{{"dest":"{to}","body":{body}}}"#));
    }

    fn reply(&mut self, request: &Json, mut body: Json) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.out
            .push(format!(r#"{{"dest":{},"body":{body}}}"#, request["src"]));
    }

    fn wait(&mut self) {
        self.wake_us = self.now_us + self.timeout_us.0;
    }

    fn take(&mut self, message: &Json) {
        let (from, body) = (
            message["src"].as_str().unwrap_or_default(),
            &message["body"],
        );
        if number(&body["term"]) > self.term {
            if self.role == "leader" {
                self.wait();
            }
            let vote = if self.has("keeps-vote") {
                self.vote.take()
            } else {
                Json::Null
            };
            (self.term, self.vote, self.role, self.leader) =
                (number(&body["term"]), vote, "follower", None);
            (self.batch, self.reads) = (Vec::new(), Vec::new());
        }
        let is_current = number(&body["term"]) == self.term;
        match body["type"].as_str().unwrap_or_default() {
            "init" => {
                self.wait();
                self.reply(message, json!({"type": "init_ok"}));
            }
            "tick" if self.role == "leader" => self.broadcast(),
            "tick" => self.campaign(self.has("pre-vote")),
            "vote" => self.on_vote(from, body, is_current),
            "voted" if is_current && body["granted"] == true && body["role"] == self.role => {
                self.count_vote(from);
            }
            "append" | "install" if !is_current => {
                self.send(from, "appended", json!({"stale": true}));
            }
            "append" | "install" => self.follow(from, body),
            "appended" if is_current && self.role == "leader" && body["stale"] != true => {
                self.on_appended(from, body);
            }
            "read" | "write" | "cas" => self.on_request(&json!({"src": from, "body": body})),
            _ => {}
        }
    }

    fn campaign(&mut self, is_pre_vote: bool) {
        self.role = if is_pre_vote {
            "pre-candidate"
        } else {
            "candidate"
        };
        if !is_pre_vote {
            (self.term, self.vote) = (self.term + 1, self.me.clone().into());
        }
        (self.votes, self.leader) = (Vec::new(), None);
        self.wait();
        let request =
            json!({"role": self.role, "last": self.last(), "last_term": self.term_at(self.last())});
        for other in self.others.clone() {
            self.send(&other, "vote", request.clone());
        }
        self.count_vote(&self.me.clone());
    }

    fn on_vote(&mut self, from: &str, body: &Json, is_current: bool) {
        let theirs = (body["last_term"].as_u64(), number(&body["last"]));
        let is_behind =
            self.solves(Stage::Repair) && theirs < (self.term_at(self.last()), self.last());
        let mut granted = is_current && !is_behind;
        if body["role"] == "pre-candidate" {
            granted &=
                self.role != "leader" && self.now_us >= self.heard_us + self.timeout_us.0 / 2;
        } else {
            granted &= self.vote.is_null() || self.vote == from;
            if granted {
                self.vote = from.into();
                self.wait();
            }
        }
        self.send(
            from,
            "voted",
            json!({"granted": granted, "role": body["role"]}),
        );
    }

    fn count_vote(&mut self, from: &str) {
        if !self.votes.iter().any(|voter| voter == from) {
            self.votes.push(from.into());
        }
        if !self.is_majority(self.votes.len()) {
            return;
        }
        if self.role == "pre-candidate" {
            return self.campaign(false);
        }
        self.role = "leader";
        self.next = self
            .others
            .iter()
            .map(|other| (other.clone(), self.last() + 1))
            .collect();
        self.matched.clear();
        if self.has("no-op") {
            self.log.push(format!("{} []", self.term));
        }
        self.broadcast();
    }

    fn append_batch(&mut self) {
        if !self.batch.is_empty() {
            self.log.push(format!(
                "{} {}",
                self.term,
                Json::from(std::mem::take(&mut self.batch))
            ));
        }
    }

    fn broadcast(&mut self) {
        self.wake_us = self.now_us + self.timeout_us.1;
        self.round += 1;
        self.append_batch();
        for other in self.others.clone() {
            let previous = self.next[&other] - 1;
            if previous >= self.base() {
                let entries = &self.log[place(previous - self.base())..];
                let body = json!({"before": previous, "before_term": self.term_at(previous), "entries": entries, "commit": self.commit, "round": self.round});
                self.send(&other, "append", body);
            } else if self.has("never-installs") {
                self.send(
                    &other,
                    "append",
                    json!({"before": self.base(), "before_term": self.snapshot["term"]}),
                );
            } else {
                self.send(&other, "install", json!({"snapshot": self.snapshot}));
            }
        }
        self.advance();
    }

    fn follow(&mut self, from: &str, body: &Json) {
        (self.role, self.leader, self.heard_us) = ("follower", Some(from.into()), self.now_us);
        self.wait();
        let mut index = number(&body["before"]);
        let fits = self.term_at(index) == body["before_term"].as_u64()
            || !self.solves(Stage::Repair) && index <= self.last();
        if body["type"] == "install" {
            index = number(&body["snapshot"]["index"]);
            if index > self.commit {
                let fits = self.term_at(index) == body["snapshot"]["term"].as_u64();
                self.log.drain(
                    ..if fits {
                        place(index - self.base())
                    } else {
                        self.log.len()
                    },
                );
                (self.snapshot, self.commit) = (body["snapshot"].clone(), index);
                self.machine = self.snapshot["machine"].clone();
            }
        } else if fits {
            for entry in texts(&body["entries"]) {
                index += 1;
                if self.term_at(index) != Some(parts(entry).0) {
                    self.log.truncate(place(index - self.base() - 1));
                    self.log.push(entry.into());
                }
            }
            self.commit_up_to(number(&body["commit"]).min(index));
        } else {
            let hint = if self.has("one-step") {
                (index - 1).max(self.commit)
            } else {
                self.commit
            };
            return self.send(
                from,
                "appended",
                json!({"ok": false, "index": hint, "round": body["round"]}),
            );
        }
        self.send(
            from,
            "appended",
            json!({"ok": true, "index": index, "round": body["round"]}),
        );
    }

    fn on_appended(&mut self, from: &str, body: &Json) {
        let (index, last) = (number(&body["index"]), self.last());
        let matched = self.matched.entry(from.into()).or_default();
        if body["ok"] == true {
            *matched = index.max(*matched);
        }
        self.next
            .insert(from.into(), index.max(*matched).min(last) + 1);
        for (_, confirmed, _) in self
            .reads
            .iter_mut()
            .filter(|(round, ..)| *round < number(&body["round"]))
        {
            confirmed.insert(from.into());
        }
        self.advance();
    }

    fn advance(&mut self) {
        for index in self.commit + 1..=self.last() {
            let copies = 1 + self
                .matched
                .values()
                .filter(|&&matched| matched >= index)
                .count();
            let is_own = self.term_at(index) == Some(self.term);
            if is_own && (self.is_majority(copies) || copies == 2 && self.has("commits-early")) {
                self.commit_up_to(index);
            }
        }
        for (round, confirmed, request) in std::mem::take(&mut self.reads) {
            if self.is_majority(1 + confirmed.len()) && self.term_at(self.commit) == Some(self.term)
            {
                let answer = self.execute(&request["body"]);
                self.reply(&request, answer);
            } else {
                self.reads.push((round, confirmed, request));
            }
        }
    }

    fn on_request(&mut self, request: &Json) {
        let is_read = request["body"]["type"] == "read";
        let is_local = is_read && (!self.solves(Stage::Clients) || self.has("local-reads"));
        if !self.solves(Stage::Replication) || is_local && self.role == "leader" {
            let answer = self.execute(&request["body"]);
            self.reply(request, answer);
        } else if self.role == "leader" {
            if self.has("answers-early") && request["body"]["type"] == "write" {
                self.reply(request, json!({"type": "write_ok"}));
            }
            if is_read && self.has("read-index") {
                self.reads
                    .push((self.round, BTreeSet::new(), request.clone()));
            } else {
                self.batch.push(request.clone());
            }
            if self.has("beats-only") {
                self.append_batch();
            } else if !self.has("batches") {
                self.broadcast();
            }
        } else if let Some(leader) = self.leader.as_ref().filter(|_| self.has("forwards")) {
            self.out.push(
                json!({"src": request["src"], "dest": leader, "body": request["body"]}).to_string(),
            );
        } else {
            self.reply(request, json!({"type": "error", "code": 11}));
        }
    }

    fn commit_up_to(&mut self, index: u64) {
        while self.commit < index {
            let (_, requests) = parts(&self.log[place(self.commit - self.base())]);
            let requests: Vec<Json> = serde_json::from_str(requests).expect("it is a list");
            self.commit += 1;
            for request in &requests {
                if let Some(answer) = self.apply(request).filter(|_| self.role == "leader") {
                    self.reply(request, answer);
                }
            }
        }
        if self.solves(Stage::Snapshots) && self.commit - self.base() > self.log_max {
            let mut snapshot = json!({"index": self.commit, "term": self.term_at(self.commit), "machine": self.machine});
            if self.has("snapshot-lacks-sessions") {
                snapshot["machine"]["sessions"] = Json::Null;
            }
            self.log.drain(..place(self.commit - self.base()));
            self.snapshot = snapshot;
        }
    }

    fn apply(&mut self, request: &Json) -> Option<Json> {
        let (client, id) = (request["src"].as_str()?, number(&request["body"]["msg_id"]));
        let session = &self.machine["sessions"][client];
        let last = number(&session["id"]);
        if self.solves(Stage::Clients) && !self.has("no-sessions") && id <= last {
            return (id == last && !self.has("ignores-repeats")).then(|| session["answer"].clone());
        }
        let answer = self.execute(&request["body"]);
        self.machine["sessions"][client] = json!({"id": id, "answer": answer});
        Some(answer)
    }

    fn execute(&mut self, body: &Json) -> Json {
        let ignores_from = self.has("ignores-from");
        let value = &mut self.machine["values"][body["key"].to_string()];
        match body["type"].as_str().unwrap_or_default() {
            "write" => *value = body["value"].clone(),
            _ if value.is_null() => return json!({"type": "error", "code": 20}),
            "read" => return json!({"type": "read_ok", "value": value}),
            _ if *value != body["from"] && !ignores_from => {
                return json!({"type": "error", "code": 22});
            }
            _ => *value = body["to"].clone(),
        }
        json!({"type": format!("{}_ok", body["type"].as_str().unwrap_or_default())})
    }
}
