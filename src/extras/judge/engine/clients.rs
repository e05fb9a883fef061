//! The clients, which each make one request at a time, and the interpretation of the answers.

use std::collections::BTreeSet;

use raftarium_history::{Answer, Completion, Operation, Value};
use raftarium_raft::rng::Pcg32;
use serde_json::Value as Json;

use super::faults::index;
use super::node::Init;
use super::resends::Attempts;
use super::{Judge, Message, Phase, Settings, Status};
use crate::checks::answers::{Moment, Reply};
use crate::data::failure::{Cause, Defect, Kind, Problem, Refusal, Seconds};
use crate::data::stage::Stage;
use crate::{short, whole_number};

/// A client's timeout for an answer, as in Maelstrom. It is multiplied by the `stretch` setting, and raised
/// to at least ten times the added latency.
const ANSWER_US_MAX: u64 = 1_000_000;
/// A client's timeout while an election is being timed. It is short, so that a client is free to ask the new
/// leader.
const ELECTION_ANSWER_US_MAX: u64 = 200_000;

/// A client request that a script prescribes, instead of the client's random
/// choice.
#[derive(Clone, Copy, Debug)]
pub(super) struct Directed {
    pub(super) node: usize,
    /// The key. By default the client chooses it.
    pub(super) key: Option<u32>,
    pub(super) writes: bool,
}

/// The request that a client has chosen at random.
struct RandomRequest {
    node: usize,
    key: u32,
    operation: Operation,
}

/// A request that awaits an answer.
#[derive(Clone, Debug)]
pub(super) struct OpenRequest {
    key: u32,
    pub(super) operation: Operation,
    /// True if an answer had shown a value of the key before this request was sent.
    had_value: bool,
}

#[derive(Debug)]
pub(super) struct Client {
    /// The number in the client's name: 1 for `c1`.
    pub(super) number: u64,
    pub(super) rng: Pcg32,
    /// The number of requests that the client has made, which is also the `msg_id` of the last one.
    pub(super) requests: u64,
    pub(super) open: Option<OpenRequest>,
    /// The time of the client's last request.
    pub(super) called_us: u64,
    pub(super) attempts: Attempts,
    /// The client's next request, if a script has chosen it.
    next: Option<Directed>,
    /// The `msg_id`s of the requests that ended without an answer.
    given_up: BTreeSet<u64>,
    /// The node that successfully answered the client's last request.
    served_by: Option<usize>,
    /// The time of the client's next request, or of the timeout of its open request.
    pub(super) wakes_at_us: u64,
}

impl Client {
    pub(super) fn new(seed: u64, number: u64) -> Self {
        Self {
            number,
            rng: Pcg32::fork(seed, "judge: client", number),
            requests: 0,
            open: None,
            called_us: 0,
            attempts: Attempts::default(),
            next: None,
            given_up: BTreeSet::new(),
            served_by: None,
            wakes_at_us: 0,
        }
    }

    /// Returns the value that the client's current request may write. Each value is written once, so that an
    /// answer identifies the write. All values are above 127, because some languages intern smaller integers.
    pub(super) fn value(&self) -> i64 {
        i64::try_from(self.requests * 100 + self.number).expect("there are few") + 900
    }

    /// True if the client waits for the answer to a write or a compare-and-set.
    pub(super) fn is_writing(&self) -> bool {
        matches!(&self.open, Some(open) if open.operation != Operation::Read)
    }

    /// Schedules this request as the client's next one, to be sent at once. Returns false if the client
    /// already has an open or scheduled request.
    pub(super) fn direct(&mut self, request: Directed, now_us: u64) -> bool {
        let is_free = self.open.is_none() && self.next.is_none();
        if is_free {
            (self.next, self.wakes_at_us) = (Some(request), now_us);
        }
        is_free
    }

    /// Draws a random request. `known` holds the last value of each key that any client has seen, because a
    /// compare-and-set from that value may succeed.
    ///
    /// If all clients sent any request to any node, all would soon be waiting for a leader that is cut off,
    /// and none would see that leader's stale values. So half of the clients mostly stay with the node that
    /// serves them, and some only read.
    fn draw(&mut self, settings: &Settings, known: &[Option<i64>], reads: bool) -> RandomRequest {
        let any = index(&mut self.rng, settings.nodes);
        let stays = self.rng.below(20) > 0 && matches!(self.number % 4, 1 | 2);
        let (key, kind) = (self.rng.below(settings.keys), self.rng.below(10));
        self.requests += 1;
        let value = self.value();
        let operation = match (kind, known[key as usize]) {
            _ if reads && (kind < 4 || self.number % 4 == 2) => Operation::Read,
            // Without reads, only a compare-and-set shows the value of a key.
            (..6, Some(from)) => Operation::Cas {
                expected: from.into(),
                new: value.into(),
            },
            _ => Operation::Write(value.into()),
        };
        RandomRequest {
            node: self.served_by.filter(|_| stays).unwrap_or(any),
            key,
            operation,
        }
    }
}

impl Judge {
    pub(super) fn wake_clients(&mut self) {
        for place in 0..self.clients.len() {
            let client = &self.clients[place];
            if self.phases.current == Phase::Starting || client.wakes_at_us > self.now_us {
                continue;
            }
            match client.open {
                Some(_) => self.time_out(place),
                None if self.staged.are_clients_idle => self.rest(place),
                None => self.ask(place),
            }
        }
    }

    /// Schedules a client's next request after a random pause.
    fn rest(&mut self, place: usize) {
        let (client, think_us) = (&mut self.clients[place], self.settings.think_us);
        client.wakes_at_us = self.now_us + client.rng.between(think_us / 20, think_us);
    }

    fn ask(&mut self, place: usize) {
        let reads = self.has_reads();
        let client = &mut self.clients[place];
        let RandomRequest {
            mut node,
            mut key,
            mut operation,
        } = client.draw(&self.settings, &self.ledger.known, reads);
        let (next, turn, writes) = (
            client.next.take(),
            client.requests,
            operation != Operation::Read,
        );
        let in_script = next.or_else(|| self.direct_in_script(node, writes, turn));
        let directed = in_script.or_else(|| self.direct_in_requirement(place, turn));
        if directed.is_some_and(|directed| !directed.writes && !reads) {
            return self.rest(place);
        }
        let client = &mut self.clients[place];
        if let Some(directed) = directed {
            (node, key) = (directed.node, directed.key.unwrap_or(key));
            operation = if directed.writes {
                Operation::Write(client.value().into())
            } else {
                Operation::Read
            };
        }
        if self.settings.stage.is_some() && in_script.is_none() {
            node = self.aim(place, node);
        }
        self.call(place, node, key, operation);
        self.disturb(place, node);
    }

    /// Sends a client's request. The caller must already have incremented the client's `requests`.
    pub(super) fn call(&mut self, place: usize, node: usize, key: u32, operation: Operation) {
        let resend_us = self.resend_us();
        let client = &mut self.clients[place];
        client.called_us = self.now_us;
        let (kind, msg_id) = (operation.name(), client.requests);
        let body = request_body(&operation, msg_id, key);
        client.open = Some(OpenRequest {
            key,
            operation: operation.clone(),
            had_value: self.ledger.known[key as usize].is_some(),
        });
        client.attempts = Attempts {
            client: place,
            msg_id,
            kind,
            body: body.clone(),
            count: 1,
            ..Attempts::default()
        };
        client.wakes_at_us = self.now_us
            + match (self.phases.current, resend_us) {
                (Phase::Deposed, _) => ELECTION_ANSWER_US_MAX,
                (_, Some(resend_us)) => resend_us,
                _ => (ANSWER_US_MAX * self.settings.stretch).max(10 * self.settings.latency_us),
            };
        let moment = Moment {
            at_us: self.now_us,
            node: Some(node),
        };
        self.ledger.begin(client.number, key, operation, moment);
        self.ledger
            .replies
            .note_request(self.nodes.len() + place, msg_id, node);
        if self.nodes[node].status == Status::Down || self.nodes[node].init.is_some() {
            // The node is down or still starting, so the request fails without being sent.
            return self.end(place, None, Completion::Fail);
        }
        self.nodes[node].asked += 1;
        self.send(self.nodes.len() + place, node, kind, body);
    }

    /// Enters a message into the ledger if it answers a client's request, whether or not the client will take it.
    pub(super) fn note_reply(
        &mut self,
        node: usize,
        lane: usize,
        message: &Message,
        recorded: Option<usize>,
    ) {
        // In MIT's lab, the answers are those of our own adapter.
        if !self.settings.profile.reports_each_step {
            return;
        }
        let body: Json = serde_json::from_str(&message.body).unwrap_or_default();
        if let Some(msg_id) = whole_number(&body["in_reply_to"])
            && let Some(place) = self.ledger.replies.place(lane, msg_id)
            && matches!(&*message.kind, "read_ok" | "write_ok" | "cas_ok" | "error")
        {
            let reply = Reply {
                node,
                at_us: self.now_us,
                after: self.ledger.events(),
                completion: completion(&self.ledger.history().records()[place].operation, &body),
                text: short(&message.body),
                message: recorded,
            };
            self.ledger.replies.note_reply(place, reply);
        }
    }

    /// Handles a node's message to a client or to the judge.
    pub(super) fn answer(
        &mut self,
        from: usize,
        lane: usize,
        message: &Message,
        recorded: Option<usize>,
    ) {
        if let Err(defect) = self.take_answer(from, lane, message) {
            let text = short(&message.text);
            let problem = Problem::MalformedAnswer { defect, text };
            let is_first = self.recorder.run.failure.is_none();
            self.blame(Kind::Form, from, problem, Cause::MalformedAnswer);
            if is_first && let Some(failure) = &mut self.recorder.run.failure {
                failure.message = recorded;
            }
        }
    }

    /// Processes an answer. The error says what the node did wrong.
    fn take_answer(&mut self, from: usize, lane: usize, message: &Message) -> Result<(), Defect> {
        let body: Json = serde_json::from_str(&message.body).unwrap_or_default();
        let asker = &message.dest;
        if !body["in_reply_to"].is_number() {
            return Err(Defect::NoReplyId {
                client: asker.clone(),
            });
        }
        let in_reply_to = whole_number(&body["in_reply_to"]);
        let place = lane - self.nodes.len();
        let Some(client) = self.clients.get(place) else {
            match self.nodes[from].init {
                None => {}
                Some(Init { msg_id, .. }) if in_reply_to != Some(msg_id) => {
                    return Err(Defect::InitReplyId { msg_id });
                }
                Some(_) if message.kind != "init_ok" => {
                    return Err(Defect::InitType);
                }
                Some(_) => {
                    self.nodes[from].init = None;
                    self.network.release(from);
                }
            }
            return Ok(());
        };
        // A late, duplicate or unsolicited answer does not enter the history. The ledger has it.
        let Some(OpenRequest {
            key,
            operation,
            had_value,
        }) = client
            .open
            .clone()
            .filter(|_| in_reply_to == Some(client.requests))
        else {
            self.note_refusal(from, message, false);
            let is_late = in_reply_to.is_some_and(|it| self.clients[place].given_up.remove(&it));
            self.phases.progress.late += u64::from(is_late && message.kind == "write_ok");
            return Ok(());
        };
        if let Some(field) = misnamed(&body, self.ledger.known[key as usize]) {
            let field = short(field);
            return Err(Defect::MisnamedValue {
                client: asker.clone(),
                field,
            });
        }
        // Elsewhere, a missing value may be a write that Raft has lost, and any code is allowed.
        if self.settings.stage == Some(Stage::Store) {
            check_fields(&body, asker, had_value)?;
        }
        let kind = operation.name();
        let completion = completion(&operation, &body).ok_or_else(|| Defect::WrongType {
            client: asker.clone(),
            kind,
        })?;
        let called_us = client.called_us;
        let has_written = matches!(completion, Completion::Ok(Answer::Done | Answer::Swapped));
        if let Completion::Ok(answer) = &completion {
            self.phases.progress.answered += 1;
            self.phases.progress.written += u64::from(has_written);
            self.network.idle_messages = 0;
            self.requirements.note_answer(key, called_us);
            if let (
                Operation::Write(value) | Operation::Cas { new: value, .. },
                Answer::Done | Answer::Swapped,
            )
            | (_, Answer::Value(value)) = (&operation, answer)
            {
                self.ledger.known[key as usize] = value.to_string().parse().ok();
            }
        } else {
            self.note_refusal(from, message, true);
            if matches!(operation, Operation::Write(_)) {
                self.check_workload(from, &body);
            }
            if self.retry(place) {
                return Ok(());
            }
        }
        self.clients[place].attempts.code = whole_number(&body["code"]);
        self.end(place, Some(from), completion);
        if has_written {
            self.seen.roles.last_writer = from;
            self.staged.writes += 1;
            if self.is_connected(from) {
                self.seen.repairs.note_write(self.now_us);
            }
            self.check_replicated(from, place, called_us);
            self.seen.outages.note_write(from, called_us, self.now_us);
            self.note_write_in_script(from, key, called_us);
        }
        Ok(())
    }

    fn note_refusal(&mut self, from: usize, message: &Message, is_awaited: bool) {
        self.phases.progress.refused = Some(Refusal {
            text: short(&message.body),
            node: self.name(from).into(),
            at: Seconds(self.now_us),
            is_awaited,
        });
    }

    /// Ends a client's request, and schedules its next one after a pause.
    pub(super) fn end(&mut self, place: usize, node: Option<usize>, completion: Completion) {
        let client = &mut self.clients[place];
        client.open = None;
        client.attempts.is_answered = matches!(completion, Completion::Ok(_));
        client
            .given_up
            .extend(node.is_none().then_some(client.requests));
        client.served_by = node.filter(|_| matches!(completion, Completion::Ok(_)));
        let moment = Moment {
            at_us: self.now_us,
            node,
        };
        self.ledger.end(client.number, completion, moment);
        self.rest(place);
    }
}

/// Checks an answer for mistakes in its fields, which would otherwise pass for a wrong or a missing answer.
fn check_fields(body: &Json, client: &str, had_value: bool) -> Result<(), Defect> {
    match (body["type"].as_str(), body["code"].as_str()) {
        (Some("read_ok"), _) if had_value && body.get("value").is_none() => {
            Err(Defect::MissingValue {
                client: client.into(),
            })
        }
        // Only these two codes are answers. Any other text leaves the outcome unknown, as in Maelstrom.
        (Some("error"), Some("20" | "22")) => Err(Defect::CodeIsText {
            client: client.into(),
        }),
        _ => Ok(()),
    }
}

/// Detects a `read_ok` that has no `value`, but holds the key's `known` value in another field, and returns
/// that field's name. Otherwise the answer would mean that the key does not exist, and Raft would be blamed
/// for a typo.
fn misnamed(body: &Json, known: Option<i64>) -> Option<&str> {
    let (known, fields) = (known?, body.as_object()?);
    if body["type"] != "read_ok" || fields.contains_key("value") {
        return None;
    }
    let mut others = fields
        .iter()
        .filter(|(name, _)| !matches!(name.as_str(), "msg_id" | "in_reply_to"));
    others
        .find(|(_, value)| **value == known)
        .map(|(name, _)| name.as_str())
}

/// Returns the outcome that an answer gives to an operation, or `None` if the answer's type does not fit the
/// operation.
pub(super) fn completion(operation: &Operation, body: &Json) -> Option<Completion> {
    let kind = body["type"].as_str()?;
    Some(Completion::Ok(match (operation, kind) {
        // A missing `value` counts as null, because JavaScript omits undefined fields.
        (Operation::Read, "read_ok") => Answer::Value(value(&body["value"])),
        (Operation::Write(_), "write_ok") => Answer::Done,
        (Operation::Cas { .. }, "cas_ok") => Answer::Swapped,
        (_, "error") => return Some(refusal(operation, whole_number(&body["code"]))),
        _ => return None,
    }))
}

/// Returns the outcome for an error code. Codes 20 and 22 reveal something about the key's value; treating
/// them as mere failures would hide lost writes.
fn refusal(operation: &Operation, code: Option<u64>) -> Completion {
    match (operation, code) {
        (Operation::Read, Some(20)) => Completion::Ok(Answer::Value(Value::Null)),
        (Operation::Cas { .. }, Some(20)) => Completion::Ok(Answer::NotSwapped {
            found: Some(Value::Null),
        }),
        (Operation::Cas { .. }, Some(22)) => Completion::Ok(Answer::NotSwapped { found: None }),
        (_, Some(1 | 10 | 11 | 12 | 14 | 20 | 21 | 22 | 30)) => Completion::Fail,
        // With any other code, or none, it is unknown whether the request took effect.
        _ => Completion::Info,
    }
}

fn value(json: &Json) -> Value {
    match json {
        Json::Null => Value::Null,
        Json::Bool(truth) => (*truth).into(),
        Json::String(text) => short(text).as_str().into(),
        // Some languages have only floating-point numbers.
        other => match other.to_string().trim_end_matches(".0").parse::<i64>() {
            Ok(whole) => whole.into(),
            Err(_) => Value::Word(short(&other.to_string()).into()),
        },
    }
}

/// Returns the JSON of a client's request.
pub(super) fn request_body(operation: &Operation, msg_id: u64, key: u32) -> String {
    let more = match operation {
        Operation::Write(value) => format!(r#","value":{value}"#),
        Operation::Cas { expected, new } => format!(r#","from":{expected},"to":{new}"#),
        _ => String::new(),
    };
    let kind = operation.name();
    format!(r#"{{"type":"{kind}","msg_id":{msg_id},"key":{key}{more}}}"#)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_missing_key_and_another_value_are_answers() {
        let error = |code: u64| json!({ "type": "error", "code": code });
        let cas = Operation::Cas {
            expected: 1.into(),
            new: 2.into(),
        };
        let ok = |answer| Some(Completion::Ok(answer));
        assert_eq!(
            completion(&Operation::Read, &error(20)),
            ok(Answer::Value(Value::Null))
        );
        let not_swapped = Answer::NotSwapped { found: None };
        assert_eq!(completion(&cas, &error(22)), ok(not_swapped));
        assert_eq!(completion(&cas, &error(11)), Some(Completion::Fail));
        for unknown in [error(0), error(13), error(1000), json!({ "type": "error" })] {
            assert_eq!(completion(&cas, &unknown), Some(Completion::Info));
        }
        assert_eq!(completion(&cas, &json!({ "type": "read_ok" })), None);
    }
}
