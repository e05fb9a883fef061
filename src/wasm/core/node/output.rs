//! Turns a node's results and errors into the plain data of `types.d.ts`.

use js_sys::{Array, Error, JSON, Object, Uint8Array};
use raftarium_raft::kv::node::{DiskWrite, NodeError, Outcome, Output, Reply};
use raftarium_raft::kv::{Answer, Logged, Node, Operation};
use raftarium_raft::{Body, Entry, Message, Payload, ReplicaId, StartError, VotePurpose};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// An object under construction.
    type Fields;
    #[wasm_bindgen(method, setter)]
    fn set_bytes(this: &Fields, bytes: Uint8Array);
    #[wasm_bindgen(method, setter)]
    fn set_replaces(this: &Fields, replaces: bool);
    #[wasm_bindgen(method, setter)]
    fn set_messages(this: &Fields, messages: Array);
    #[wasm_bindgen(method, setter)]
    fn set_replies(this: &Fields, replies: Array);
    #[wasm_bindgen(method, setter)]
    fn set_to(this: &Fields, to: u16);
    #[wasm_bindgen(method, setter)]
    fn set_request(this: &Fields, request: f64);
    #[wasm_bindgen(method, setter)]
    fn set_status(this: &Fields, status: &str);
    #[wasm_bindgen(method, setter)]
    fn set_value(this: &Fields, value: JsValue);
    #[wasm_bindgen(method, setter)]
    fn set_swapped(this: &Fields, swapped: bool);
    #[wasm_bindgen(method, setter)]
    fn set_existed(this: &Fields, existed: bool);
    #[wasm_bindgen(method, setter)]
    fn set_leader(this: &Fields, leader: JsValue);
    #[wasm_bindgen(method, setter)]
    fn set_reason(this: &Fields, reason: &str);
    #[wasm_bindgen(method, setter)]
    fn set_next_session(this: &Fields, session: u32);
    #[wasm_bindgen(method, setter)]
    fn set_code(this: &Fields, code: &str);
}

pub(super) fn write(write: &DiskWrite) -> JsValue {
    object(|fields| {
        fields.set_bytes(write.bytes.as_slice().into());
        fields.set_replaces(write.replaces);
    })
}

pub(super) fn output(output: &Output) -> JsValue {
    let messages = output.messages.iter().map(|message| {
        object(|fields| {
            fields.set_to(message.to.0);
            fields.set_bytes(message.bytes.as_slice().into());
        })
    });
    object(|fields| {
        fields.set_messages(messages.collect());
        fields.set_replies(output.replies.iter().map(reply).collect());
    })
}

fn reply(reply: &Reply) -> JsValue {
    let text = |value: Option<&str>| value.map_or(JsValue::NULL, JsValue::from);
    object(|fields| {
        fields.set_request(number(reply.request.0));
        fields.set_status(match &reply.outcome {
            Outcome::Answered(Answer::StoreFull) => "full",
            Outcome::Answered(Answer::Forgotten | Answer::Expired) | Outcome::NumbersReused => {
                "superseded"
            }
            Outcome::Answered(_) | Outcome::MembersChanged => "ok",
            Outcome::Redirect { .. } => "redirect",
            _ => "unknown",
        });
        match &reply.outcome {
            Outcome::Answered(Answer::Value { value }) => fields.set_value(text(value.as_deref())),
            Outcome::Answered(Answer::Deleted { existed }) => fields.set_existed(*existed),
            Outcome::Answered(Answer::Swapped) => fields.set_swapped(true),
            Outcome::Answered(Answer::NotSwapped { found }) => {
                fields.set_swapped(false);
                fields.set_value(text(found.as_deref()));
            }
            Outcome::Redirect { leader, .. } => fields.set_leader(id(*leader)),
            Outcome::NumbersReused => fields.set_reason(
                "the client has used this session and sequence for a different operation; \
                 send this one with a higher sequence, or in next_session",
            ),
            Outcome::Answered(Answer::Forgotten | Answer::Expired) => {
                fields.set_reason(
                    "the client has used higher numbers; send new writes in next_session",
                );
            }
            _ => {}
        }
        if let Some(session) = reply.next_session {
            fields.set_next_session(session);
        }
    })
}

pub(super) fn status(node: &Node) -> Result<JsValue, JsValue> {
    JSON::parse(&json!(node.status()).to_string())
}

pub(super) fn view(node: &Node) -> Result<JsValue, JsValue> {
    let replica = node.replica();
    let (log, snapshot) = (replica.log(), replica.durable().snapshot.as_ref());
    let view = json!({
        "id": replica.id(),
        "role": node.status().role,
        "term": replica.term(),
        "vote": replica.voted_for(),
        "leader": replica.leader(),
        "voters": replica.membership().voters,
        "commit": replica.commit_index(),
        "snapshot": snapshot.map_or(0, |snapshot| snapshot.last.index.0),
        "compacted": log.base().index,
        "log": log.entries_from(log.first_index()).map(entry).collect::<Value>(),
        "store": node.store().pairs().collect::<Vec<_>>(),
    });
    JSON::parse(&view.to_string())
}

pub(super) fn message(message: &Message) -> Result<JsValue, JsValue> {
    let mut view = json!({
        "from": message.from,
        "to": message.to,
        "term": message.term,
        "kind": serde_variant::to_variant_name(&message.body).unwrap_or_default(),
        "entries": message.body.entries().iter().map(entry).collect::<Value>(),
    });
    match message.body {
        Body::RequestVote { last_log, purpose } => {
            view["last_log_index"] = last_log.index.0.into();
            view["last_log_term"] = last_log.term.0.into();
            view["pre_vote"] = (purpose == VotePurpose::PreVote).into();
        }
        Body::Vote {
            granted, pre_vote, ..
        } => {
            view["granted"] = granted.into();
            view["pre_vote"] = pre_vote.into();
        }
        Body::AppendEntries {
            prev_log,
            leader_commit,
            ..
        } => {
            view["prev_log_index"] = prev_log.index.0.into();
            view["prev_log_term"] = prev_log.term.0.into();
            view["leader_commit"] = leader_commit.0.into();
        }
        Body::AppendAccepted { match_index, .. } => {
            view["success"] = true.into();
            view["match_index"] = match_index.0.into();
        }
        Body::AppendRejected { prev_log_index, .. } => {
            view["success"] = false.into();
            view["prev_log_index"] = prev_log_index.0.into();
        }
        Body::AppendStale => view["success"] = false.into(),
        _ => {}
    }
    JSON::parse(&view.to_string())
}

fn entry(entry: &Entry) -> Value {
    let mut view = json!({ "index": entry.index, "term": entry.term });
    match &entry.payload {
        Payload::Noop => {}
        Payload::Membership(membership) => view["voters"] = json!(membership.voters),
        Payload::Command(bytes) => {
            if let Ok(logged) = Logged::decode(bytes) {
                view["operation"] = operation(&logged.command.operation);
            }
        }
    }
    view
}

fn operation(operation: &Operation) -> Value {
    match operation {
        Operation::Get { key } => json!({ "type": "get", "key": key }),
        Operation::Put { key, value } => json!({ "type": "put", "key": key, "value": value }),
        Operation::Delete { key } => json!({ "type": "delete", "key": key }),
        Operation::CompareAndSet {
            key,
            expected,
            value,
        } => json!({ "type": "cas", "key": key, "expected": expected, "value": value }),
    }
}

#[expect(clippy::needless_pass_by_value, reason = "it is passed to `map_err`")]
pub(super) fn error(error: NodeError) -> JsValue {
    let code = match error {
        NodeError::Record { .. } | NodeError::Start(StartError::Durable(_)) => "record",
        NodeError::Message(_) | NodeError::Refused(_) | NodeError::Snapshot(_) => "message",
        NodeError::Busy | NodeError::ChangeTooEarly | NodeError::AnswersFull { .. } => "busy",
        NodeError::NoWrite => "no_write",
        _ => "argument",
    };
    throw(code, &error.to_string())
}

pub(super) fn throw(code: &str, message: &str) -> JsValue {
    let error = Error::new(message);
    error.set_name("NodeError");
    error.unchecked_ref::<Fields>().set_code(code);
    error.into()
}

pub(super) fn id(id: Option<ReplicaId>) -> JsValue {
    id.map_or(JsValue::NULL, |ReplicaId(id)| id.into())
}

#[expect(clippy::cast_precision_loss, reason = "the integers are below 2^53")]
pub(super) fn number(integer: u64) -> f64 {
    integer as f64
}

fn object(fill: impl FnOnce(&Fields)) -> JsValue {
    let object = Object::new();
    fill(object.unchecked_ref());
    object.into()
}
