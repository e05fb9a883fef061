//! The clients for real processes: they send requests as datagrams and evaluate the answers.

use std::collections::BTreeMap;

use raftarium_judge::run::{Operation, Outcome};
use raftarium_judge::short;
use raftarium_raft::{ReplicaId, kv};
use serde_json::json;
use xxhash_rust::xxh64::xxh64;

use super::datagram::Datagram;
use super::journeys::Journey;
use super::pairs::Duplicate;
use super::{Command, Simulator};
use crate::acknowledged::Acknowledged;
use crate::ids;

/// The maximum number of attempts per request that a report keeps. A redirected request is resent again and
/// again while there is no leader, which would crowd out everything else.
pub(super) const SENDINGS_SHOWN: u32 = 8;
/// The first letter and the length of each `MID`.
pub(super) const MID_PREFIX: char = 'R';
pub(super) const MID_BYTES: usize = 16;

#[derive(Default)]
pub(super) struct Requests {
    /// All requests in the order sent, with the same indexes as the run's operations.
    pub(super) all: Vec<Request>,
    /// The indexes of the requests that await an answer, by `MID`.
    pub(super) open: BTreeMap<String, usize>,
    /// The ids that were answered `ok`, each with the index of that message if it was recorded.
    completed: BTreeMap<String, Option<usize>>,
    /// The recorded answers to such ids.
    pub(super) duplicates: Vec<Duplicate>,
    acknowledged: Acknowledged,
    /// For each key, the index in `all` of the put that was acknowledged last. A failure cites that put.
    last_puts: BTreeMap<String, usize>,
    /// A histogram of latencies: the number of answers for each latency in microseconds.
    pub(super) latencies_us: BTreeMap<u64, u64>,
}

/// A request, across all attempts to send it.
pub(super) struct Request {
    client: usize,
    /// The operation as `Clients` drew it, with its short key and value.
    drawn: kv::Operation,
    pub(super) key: String,
    /// The value of a put, or `None` for a get.
    pub(super) value: Option<String>,
    pub(super) sendings: u32,
    /// The time at which the request was last sent.
    pub(super) sent_us: u64,
    pub(super) journey: Journey,
}

impl Request {
    /// Returns the `type` of the request's message.
    pub(super) fn kind(&self) -> &'static str {
        if self.value.is_some() { "put" } else { "get" }
    }
}

/// Abbreviates a key or a value to a prefix that is long enough to identify it and to search a log for it.
pub(super) fn brief(text: &str) -> String {
    match text.char_indices().nth(6) {
        Some((at, _)) => format!("{}…", short(&text[..at])),
        None if text.is_empty() => "nothing".to_owned(),
        None => short(text),
    }
}

fn id_of(node: usize) -> ReplicaId {
    ReplicaId(u16::try_from(node).expect("there are 21 at most"))
}

impl Simulator {
    /// Hashes a text to 32 hex digits. That is the length of the course's keys and values, so a log that
    /// outgrows a datagram there does so here too.
    fn digits(&self, of: &str) -> String {
        let [high, low] = [self.seed, !self.seed].map(|seed| xxh64(of.as_bytes(), seed));
        format!("{high:016x}{low:016x}")
    }

    pub(super) fn request(&mut self, is_get: bool) {
        let turn = self.clients.turn(is_get);
        let is_get = is_get && !turn.without_key;
        self.tally.gets_not_made += u32::from(turn.without_key);
        self.tally.gets += u32::from(is_get);
        self.tally.puts += u32::from(!is_get);
        let key = self.digits(turn.operation.key()).to_uppercase();
        // As in the course, a value is derived from the last acknowledged one. So concurrent puts have the
        // same value, and their order does not matter.
        let last = self.requests.acknowledged.value(&key);
        let value = (!is_get).then(|| self.digits(last.unwrap_or(&key)));
        if let Some(value) = &value {
            self.values.add(value, self.requests.all.len());
        }
        self.recorder.run.operations.push(Operation {
            client: self.lives.len() + turn.client,
            node: None,
            answered_by: None,
            called_us: self.now_us,
            ended_us: None,
            key: brief(&key),
            request: Some(
                value
                    .as_deref()
                    .map_or(raftarium_history::Operation::Read, |value| {
                        raftarium_history::Operation::Write(raftarium_history::Value::Text(
                            value.into(),
                        ))
                    }),
            ),
            asked: value
                .as_ref()
                .map_or("get".into(), |it| format!("put {}", brief(it))),
            outcome: Outcome::Info,
            answer: "no answer".into(),
        });
        self.requests.all.push(Request {
            client: turn.client,
            drawn: turn.operation,
            key,
            value,
            sendings: 0,
            sent_us: 0,
            journey: Journey::default(),
        });
        self.send(self.requests.all.len() - 1);
    }

    /// Sends a request under a new id.
    pub(super) fn send(&mut self, place: usize) {
        let living: Vec<ReplicaId> = self.living().map(id_of).collect();
        let request = &mut self.requests.all[place];
        let Some(target) = self.clients.target(request.client, &living) else {
            return;
        };
        request.sendings += 1;
        request.sent_us = self.now_us;
        let (from, to) = (self.lives.len() + request.client, usize::from(target.0));
        let leader = self.clients.leader(request.client);
        let kind = request.kind();
        let mid = format!("{MID_PREFIX}{place:05}S{:09}", request.sendings);
        let mut message = json!({
            "src": self.ids[from],
            "dst": self.ids[to],
            "leader": ids::leader(leader.map(|id| id.0.into())),
            "type": kind,
            "MID": mid,
            "key": request.key,
        });
        if let Some(value) = &request.value {
            message["value"] = value.as_str().into();
        }
        let text = message.to_string();
        let recorded = if request.sendings <= SENDINGS_SHOWN {
            self.record(from, to, kind, &text, None)
        } else {
            None
        };
        self.requests.all[place].journey.attempt = self.attempt_at(to, recorded);
        self.requests.open.insert(mid, place);
        self.recorder.run.operations[place].node = Some(to);
        self.commands.push(Command::Send(to, text));
    }

    /// Handles a replica's answer to a client. `lane` is the client's index in `ids`. An error describes the
    /// invalid answer in words that continue the sentence "0001 sent …".
    pub(super) fn answer(
        &mut self,
        from: usize,
        lane: usize,
        answer: &Datagram,
        text: &str,
    ) -> Result<(), String> {
        let (client, kind) = (lane - self.lives.len(), answer.kind.as_str());
        let place = answer
            .mid
            .as_ref()
            .and_then(|mid| self.requests.open.remove(mid));
        let is_news = |place: usize| {
            let request = &self.requests.all[place];
            request.sendings <= SENDINGS_SHOWN
                || !request
                    .journey
                    .refusals
                    .contains_key(&self.refusal_of(from, answer))
        };
        let recorded = if kind == "ok" || place.is_none_or(is_news) {
            self.record(from, lane, kind, text, None)
        } else {
            None
        };
        let mid = answer.mid.as_ref().ok_or("an answer without `MID`")?;
        if !answer.is_answer() {
            return Err("an answer whose `type` is not ok, fail or redirect".into());
        }
        // The course counts a second answer as a harmless duplicate only after an `ok`.
        if let Some(&ok) = self.requests.completed.get(mid) {
            self.tally.duplicates += 1;
            if let Some((first, second)) = ok.zip(recorded) {
                self.requests.duplicates.push(Duplicate { first, second });
            }
            return Ok(());
        }
        let place = place.ok_or(
            "an answer to a `MID` that no client sent, or that was already answered with redirect or fail",
        )?;
        let request = &self.requests.all[place];
        if request.client != client {
            return Err("an answer addressed to the wrong client".into());
        }
        *self
            .requests
            .latencies_us
            .entry(self.now_us - request.sent_us)
            .or_default() += 1;
        self.clients
            .hear(client, self.replica(&answer.leader).map(id_of));
        self.follow_answer(place, from, answer, recorded);
        if kind == "ok" {
            self.requests.completed.insert(mid.clone(), recorded);
            return self.complete(place, from, answer.value.as_deref());
        }
        self.tally.redirects += 1;
        self.tally.failed += u32::from(kind == "fail");
        let sendings = self.requests.all[place].sendings;
        if !self.retries.delay(place, sendings, self.recorder.run.clock) {
            self.send(place);
        }
        Ok(())
    }

    fn complete(&mut self, place: usize, by: usize, value: Option<&str>) -> Result<(), String> {
        let (request, operation) = (
            &self.requests.all[place],
            &mut self.recorder.run.operations[place],
        );
        operation.answer = match request.value {
            Some(_) => "done".into(),
            None => brief(value.ok_or("an `ok` to a get without `value`")?),
        };
        operation.answered_by = Some(by);
        operation.ended_us = Some(self.now_us);
        operation.outcome = Outcome::Ok;
        if let kv::Operation::Put { key, value } = &request.drawn
            && let Some(sent_value) = &request.value
        {
            self.tally.puts_answered += 1;
            self.clients.confirm(request.client, key, value);
            self.requests.acknowledged.record(&request.key, sent_value);
            self.requests.last_puts.insert(request.key.clone(), place);
            return Ok(());
        }
        self.tally.gets_answered += 1;
        if !self.requests.acknowledged.accepts(&request.key, value) {
            let put = self.requests.last_puts[&request.key];
            let failure = self.wrong_value(put, place, by, value.unwrap_or_default());
            self.recorder.run.failure = Some(failure);
        }
        Ok(())
    }
}
