//! Short labels for log entries, which fit into a cell of a drawn log.

use std::fmt::Write as _;

use raftarium_raft::kv::{Logged, Operation};
use raftarium_raft::{Entry, Payload, ReplicaId};

use super::datum::datum;

/// The maximum length of a key, a value or a list of replicas in a label, in bytes. Longer text would never
/// be drawn.
const BYTES_MAX: usize = 48;

/// Returns the short label of an entry. `x=1` sets a key, `x=–` removes it, `x=1→2` sets it if it holds 1,
/// and `x?` reads it. `R1–R3` lists the voters of a configuration, with `→` between the two halves of a joint
/// configuration. A no-op is `no-op`.
pub(crate) fn short(entry: &Entry) -> String {
    match &entry.payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Membership(it) => {
            let voters = spans(it.voters.iter().copied());
            if it.outgoing.is_empty() {
                voters
            } else {
                spans(it.outgoing.iter().copied()) + "→" + &voters
            }
        }
        // A log may hold the commands of another state machine.
        Payload::Command(bytes) => Logged::decode(bytes)
            .map_or_else(|_| "?".to_owned(), |it| operation(&it.command.operation)),
    }
}

/// Returns the short label of a client's operation, such as `x=1` or `x?`.
pub(crate) fn operation(operation: &Operation) -> String {
    let key = datum(&cut(operation.key()));
    match operation {
        Operation::Put { value, .. } => key + "=" + &held(Some(value)),
        Operation::Get { .. } => key + "?",
        Operation::Delete { .. } => key + "=" + &held(None),
        Operation::CompareAndSet {
            expected, value, ..
        } => key + "=" + &held(expected.as_ref()) + "→" + &held(Some(value)),
    }
}

/// Formats a key's value as the page draws it in a store. An absent value is a dash.
fn held(value: Option<&String>) -> String {
    value.map_or_else(|| "–".to_owned(), |value| datum(&cut(value)))
}

fn cut(text: &str) -> String {
    let end = text.floor_char_boundary(BYTES_MAX);
    let rest = if end < text.len() { "…" } else { "" };
    text[..end].to_owned() + rest
}

/// Formats a list of replicas, joining consecutive numbers into ranges: `R1–R3,R5`.
fn spans(replicas: impl Iterator<Item = ReplicaId>) -> String {
    let mut text = String::new();
    let mut replicas = replicas.peekable();
    while let Some(first) = replicas.next() {
        let mut last = first;
        while let Some(next) = replicas.next_if(|next| next.0 == last.0 + 1) {
            last = next;
        }
        let comma = if text.is_empty() { "" } else { "," };
        let _ = write!(text, "{comma}{first}");
        if last != first {
            let _ = write!(text, "–{last}");
        }
    }
    cut(&text)
}
