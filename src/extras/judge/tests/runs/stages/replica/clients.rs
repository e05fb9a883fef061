//! Requests, reads, sessions and the store.

use serde_json::{Value as Json, json};

use super::{Replica, Stage, number, parts, place, text};

/// A read that waits for a majority.
#[derive(Debug)]
pub(super) struct Read {
    request: Json,
    /// The last round of heartbeats before the read.
    round: u64,
    confirmed: Vec<String>,
}

fn error(code: u64) -> Json {
    json!({"type": "error", "code": code})
}

fn success(body: &Json) -> Json {
    json!({"type": format!("{}_ok", text(&body["type"]))})
}

impl Replica {
    pub(super) fn on_request(&mut self, request: &Json) {
        if self.has_for("ignores", text(&request["body"]["type"])) {
            return;
        }
        if self.is_local(&request["body"]) {
            let answer = self.execute(&request["body"]);
            self.reply(request, answer);
        } else if self.leads() {
            self.accept(request);
        } else if let Some(leader) = self.leader.as_ref().filter(|_| self.has("forwards")) {
            self.out.push(
                json!({"src": request["src"], "dest": leader, "body": request["body"]}).to_string(),
            );
        } else {
            if self.has("refusal-in-session") {
                self.remember(request, &error(11));
            }
            self.reply(request, error(11));
        }
    }

    /// True if the replica answers this request straight from its store.
    fn is_local(&self, body: &Json) -> bool {
        let (kind, value) = (text(&body["type"]), self.value(body));
        let is_shortcut = match kind {
            "read" => {
                !self.solves(Stage::Clients)
                    || self.has("local-reads")
                    || self.has("misses-locally") && value.is_null()
            }
            "cas" => self.has("cas-fails-locally") && *value != body["from"],
            _ => false,
        };
        !self.solves(Stage::Replication)
            || if self.leads() {
                is_shortcut
            } else {
                self.has_for("follower-serves", kind)
            }
    }

    fn accept(&mut self, request: &Json) {
        let (mut request, body) = (request.clone(), &request["body"]);
        let is_waiting = self.waiting.values().any(|other| *other == request);
        if is_waiting && self.has("drops-repeat-of-waiting") {
            return;
        }
        let id_is_taken = |other: &Json| other["body"]["msg_id"] == body["msg_id"];
        if self.has("waits-by-id") {
            self.waiting.retain(|_, other| !id_is_taken(other));
        }
        if self.has("answers-early") && body["type"] == "write"
            || is_waiting && self.has("confirms-repeat-of-waiting")
        {
            self.reply(&request, success(body));
        }
        if self.has("sessions-on-arrival") && self.session(&request)["id"] == body["msg_id"] {
            return self.reply(&request, self.session(&request)["answer"].clone());
        }
        if self.has("compares-on-arrival") {
            request["body"]["matches"] = (*self.value(body) == body["from"]).into();
        }
        if self.has("entry-omits-zero") && body["value"] == 0 {
            request["body"]["value"] = Json::Null;
        }
        // ReadIndex (thesis §6.4) keeps a read out of the log.
        if body["type"] == "read" && self.has("read-index") {
            let shared = self.reads.first().filter(|_| self.has("reads-share-round"));
            let round = shared.map_or(self.round, |read| read.round);
            self.reads.push(Read {
                request,
                round,
                confirmed: Vec::new(),
            });
        } else {
            self.batch.push(request);
        }
        if self.has("beats-only") {
            self.append_batch();
        } else if !self.has("batches") {
            self.broadcast();
        }
    }

    /// Lets a bug answer the requests whose outcome the replica can no longer know.
    pub(super) fn abandon_requests(&mut self, occasion: &str) {
        for (name, code) in [("refuses-waiting", 11), ("times-out-waiting", 0)] {
            if self.has_for(name, occasion) {
                for request in std::mem::take(&mut self.waiting).values() {
                    self.reply(request, error(code));
                }
            }
        }
        if self.has_for("serves-reads", occasion) {
            for Read { request, .. } in std::mem::take(&mut self.reads) {
                let answer = self.execute(&request["body"]);
                self.reply(&request, answer);
            }
        }
    }

    pub(super) fn confirm_reads(&mut self, from: &str, round: u64) {
        let (takes_old, takes_twice) = (self.has("old-round-confirms"), self.has("confirms-twice"));
        for read in &mut self.reads {
            let is_new = takes_twice || !read.confirmed.iter().any(|other| other == from);
            if is_new && (takes_old || read.round < round) {
                read.confirmed.push(from.into());
            }
        }
    }

    pub(super) fn serve_reads(&mut self) {
        let is_informed = self.term_at(self.commit) == Some(self.term)
            || self.has("reads-before-commit")
            || self.has("stays-informed") && self.led.len() > 1;
        for read in std::mem::take(&mut self.reads) {
            if self.is_majority(1 + read.confirmed.len()) && is_informed {
                let answer = self.execute(&read.request["body"]);
                self.reply(&read.request, answer);
            } else {
                self.reads.push(read);
            }
        }
    }

    pub(super) fn apply_up_to(&mut self, index: u64) {
        let times = 1 + usize::from(self.has_for("applies-twice", self.role));
        let indices = self.applied + 1..=index;
        self.applied = self.applied.max(index);
        if self.has_for("applies-nothing", self.role) {
            return;
        }
        for index in std::iter::repeat_n(indices, times).flatten() {
            if self.has("sessions-expire") && index.is_multiple_of(50) {
                self.machine["sessions"] = Json::Null;
            }
            // Only a bug leads to an index that the snapshot covers. As in Python, it counts from the log's end.
            let wrap = if index > self.base() {
                0
            } else {
                self.log.len() as u64
            };
            let Some(offset) = (index + wrap).checked_sub(self.base() + 1) else {
                continue;
            };
            let (_, requests) = parts(&self.log[place(offset)]);
            let requests: Vec<Json> = serde_json::from_str(requests).expect("it is a list");
            for request in &requests {
                if let Some(answer) = self.apply(request) {
                    self.answer(index, request, answer);
                }
            }
        }
        if self.has_for("shares-store", self.origin) && self.base() > 0 {
            self.snapshot["machine"]["values"] = self.machine["values"].clone();
        }
    }

    fn answer(&mut self, index: u64, request: &Json, answer: Json) {
        let waiting = self.waiting.get(&index).cloned();
        if waiting.as_ref() == Some(request) {
            self.waiting.remove(&index);
        }
        if self.has("answers-by-index") || self.has("waits-by-id") {
            if let Some(waiting) = waiting {
                self.reply(&waiting, answer);
            }
        } else if self.leads() || self.has("all-answer") {
            self.reply(request, answer);
        }
    }

    fn client<'a>(&self, request: &'a Json) -> &'a str {
        if self.has("one-session") {
            "all"
        } else {
            text(&request["src"])
        }
    }

    fn session(&self, request: &Json) -> &Json {
        &self.machine["sessions"][self.client(request)]
    }

    fn remember(&mut self, request: &Json, answer: &Json) {
        let client = self.client(request);
        self.machine["sessions"][client] =
            json!({"id": request["body"]["msg_id"], "answer": answer});
    }

    fn apply(&mut self, request: &Json) -> Option<Json> {
        let (body, session) = (&request["body"], self.session(request));
        let (id, last, stored) = (
            number(&body["msg_id"]),
            number(&session["id"]),
            session["answer"].clone(),
        );
        let checks = self.solves(Stage::Clients)
            && !self.has("no-sessions")
            && !self.has("sessions-on-arrival")
            && !self.has_for("no-sessions", text(&body["type"]));
        if checks && id == last {
            let answer = if self.has("repeat-succeeds") {
                success(body)
            } else {
                stored
            };
            return (!self.has("ignores-repeats")).then_some(answer);
        }
        let is_late = if self.has("compares-ids-as-texts") {
            id.to_string() < last.to_string()
        } else {
            id < last
        };
        if checks && is_late && !self.has("applies-late-copy") {
            if self.has("late-copy-lowers-session") {
                self.remember(request, &stored);
            }
            return self.has("answers-late-copy").then_some(stored);
        }
        if id > last + 1 && self.has("expects-next-id") {
            return None;
        }
        let answer = self.execute(body);
        if self.has("read-ends-session") && body["type"] == "read" {
            self.machine["sessions"][text(&request["src"])] = Json::Null;
        } else if !self.has_for("not-in-session", text(&answer["type"]))
            && !self.has_for("not-in-session", self.role)
        {
            self.remember(request, &answer);
        }
        Some(answer)
    }

    fn value(&self, body: &Json) -> &Json {
        &self.machine["values"][body["key"].to_string()]
    }

    fn execute(&mut self, body: &Json) -> Json {
        let (kind, mut value) = (text(&body["type"]), self.value(body).clone());
        if value == 0 && self.has_for("zero-is-missing", kind) {
            value = Json::Null;
        } else if value.is_null()
            && (self.has_for("missing-is-zero", kind)
                || self.has("zero-matches-missing") && body["from"] == 0)
        {
            value = 0.into();
        }
        let matches = body["matches"].as_bool().unwrap_or(value == body["from"])
            || self.has("ignores-from")
            || self.has("accepts-present-value") && value == body["to"];
        let new = match kind {
            "write" if body["value"] == 0 && self.has("zero-is-not-written") => {
                return success(body);
            }
            "write" => &body["value"],
            _ if value.is_null() && !self.has_for("no-error-20", kind) => return error(20),
            "read" => return json!({"type": "read_ok", "value": value}),
            _ if !matches => return error(22),
            _ => &body["to"],
        };
        if value.is_null() || !self.has_for("keeps-old-value", kind) {
            self.machine["values"][body["key"].to_string()] = new.clone();
        }
        success(body)
    }
}
