//! Exports the clients' requests and answers in the format that
//! `raftarium linearizable` reads.
//!
//! A client may be given an operation while another is in progress. So each operation is a process of its
//! own, which starts when the operation is requested.

use std::fmt::Write as _;

use raftarium_raft::kv::{Answer, Operation};
use raftarium_sim::causality::{Place, What};
use serde_json::{Value, json};

use super::Stretch;

/// The error for a history that does not begin with the run. Such a history would be misleading, because the
/// initial values of the keys are unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "a history must begin at the start of the run, when the store is empty; this interval begins at {}",
    raftarium_text::seconds(*.from_us)
)]
pub struct NotFromTheStart {
    /// The start of the exported part of the run, in microseconds of virtual time.
    pub from_us: u64,
}

/// Exports the clients' history, one event per line.
///
/// # Errors
/// [`NotFromTheStart`].
pub fn history(stretch: &Stretch<'_>) -> Result<String, NotFromTheStart> {
    let from_us = stretch.from_us;
    if from_us > 0 {
        return Err(NotFromTheStart { from_us });
    }
    let mut lines = history_part(stretch);
    if let Some(left_out) = stretch.left_out() {
        // Add the note about the missing end as a `nemesis` event, which is how Jepsen records anything other
        // than an operation.
        let remark = json!({"process": "nemesis", "type": "info", "f": "stop", "value": left_out});
        writeln!(lines, "{remark}").expect("it is a string");
    }
    Ok(lines)
}

/// Exports one part of a clients' history that is too long for one event graph. The first part begins with
/// the run, and each later part begins where the previous graph [was
/// full](raftarium_sim::causality::CausalGraph::full_at_us).
pub fn history_part(stretch: &Stretch<'_>) -> String {
    let mut lines = String::new();
    if stretch.from_us == 0 {
        lines += "{\"initial\":null}\n";
    }
    let full_at_us = stretch.graph.full_at_us().unwrap_or(u64::MAX);
    let all = stretch.graph.iter().map(|(_, it)| it);
    for happening in all.filter(|it| it.at_us < full_at_us) {
        let Place::Client(client) = happening.place else {
            continue;
        };
        let process = |sequence: u64| format!("C{}.{sequence}", client.0);
        let event = match &happening.what {
            What::Asked {
                sequence,
                operation,
            } => event(&process(*sequence), "invoke", operation),
            What::Told {
                sequence,
                operation,
                answer,
            } => {
                let kind = if answer.is_refusal() {
                    "fail"
                } else if answer.is_unknown() {
                    "info"
                } else {
                    "ok"
                };
                let mut event = event(&process(*sequence), kind, operation);
                if kind == "ok" {
                    add_result(&mut event, answer);
                }
                event
            }
            What::GaveUp {
                sequence,
                operation,
                ..
            } => event(&process(*sequence), "info", operation),
            _ => continue,
        };
        writeln!(lines, "{event}").expect("it is a string");
    }
    lines
}

fn event(process: &str, kind: &str, operation: &Operation) -> Value {
    let (f, value) = match operation {
        Operation::Put { value, .. } => ("write", json!(value)),
        Operation::Get { .. } => ("read", Value::Null),
        Operation::Delete { .. } => ("delete", Value::Null),
        Operation::CompareAndSet {
            expected, value, ..
        } => ("cas", json!([expected, value])),
    };
    json!({"process": process, "type": kind, "f": f, "key": operation.key(), "value": value})
}

/// Adds the result of a successful operation to its event.
fn add_result(event: &mut Value, answer: &Answer) {
    match answer {
        Answer::Value { value } => event["value"] = json!(value),
        Answer::Deleted { existed } => event["existed"] = json!(existed),
        Answer::NotSwapped { found } => {
            event["swapped"] = json!(false);
            event["found"] = json!(found);
        }
        _ => {}
    }
}
