//! Short labels for places, messages and happenings.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use raftarium_sim::causality::{Happening, MessageSummary, Outcome, Place, What};
use raftarium_sim::notice::AttemptEnd;
use raftarium_sim::view::RoleKind;
use raftarium_text::printable::one_line;
use serde::Serialize;

/// The name of an enum's variant, as serde writes it.
pub(super) fn name(value: &impl Serialize) -> &'static str {
    serde_variant::to_variant_name(value).unwrap_or_default()
}

/// Returns the label of a place: “R1”, “C2”, “network” or “outside”.
pub(super) fn place(place: Place) -> String {
    match place {
        Place::Replica(id) => id.to_string(),
        Place::Client(id) => format!("C{}", id.0),
        Place::Network => "network".into(),
        Place::Outside => "outside".into(),
    }
}

/// Returns a short label for a message.
pub(super) fn message(message: &MessageSummary) -> String {
    let mut label = name(&message.kind).to_owned();
    if message.term.0 > 0 {
        write!(label, " term {}", message.term).expect("it is a string");
    }
    if message.entries > 0 {
        write!(label, " entries to {}", message.number).expect("it is a string");
    } else if message.number > 0 {
        write!(label, " {}", message.number).expect("it is a string");
    }
    label
}

/// Returns a vector clock keyed by the names of the places, without its zero components.
pub(super) fn clock(places: &[Place], known: &[u32]) -> BTreeMap<String, u32> {
    let mut clock = BTreeMap::new();
    for (&at, &count) in places.iter().zip(known).filter(|(_, count)| **count > 0) {
        clock.insert(place(at), count);
    }
    clock
}

/// The maximum length of a label. Longer labels are cut, because a value may have thousands of characters.
const CHARACTERS_MAX: usize = 160;

/// Describes a happening in a few words on one line.
pub(super) fn label(happening: &Happening) -> String {
    let label = one_line(&what(happening));
    match label.char_indices().nth(CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", &label[..end]),
        None => label,
    }
}

fn what(happening: &Happening) -> String {
    match &happening.what {
        What::Sent(it) => format!("send {}", message(it)),
        What::Received {
            letter: it,
            outcome,
        } => match outcome {
            Outcome::Taken => format!("receive {}", message(it)),
            Outcome::Refused(refusal) => format!("refuse {}: {refusal}", message(it)),
            Outcome::OlderTerm { current, rejected } => {
                let verb = if *rejected { "reject" } else { "ignore" };
                format!("{verb} {}: already in term {current}", message(it))
            }
            Outcome::NotAsked { role } => format!("ignore {}: as {role}", message(it)),
            Outcome::NothingNew => format!("receive {}: nothing new", message(it)),
        },
        What::Lost {
            letter: it, cause, ..
        } => format!("lose {}: {}", message(it), name(cause)),
        What::TimedOut {
            role: RoleKind::Leader,
        } => "heartbeat due".into(),
        What::TimedOut { .. } => "timer".into(),
        What::Decided(decision) => match happening.replica() {
            Some(id) => raftarium_text::decision(id, decision),
            None => name(decision).into(),
        },
        What::Became { role, term, .. } => format!("{role} in term {term}"),
        What::Appended { first, last, term } => format!("append {first} to {last} of term {term}"),
        What::Truncated { last_index } => format!("truncate after {last_index}"),
        What::Committed { first, last } => format!("commit {first} to {last}"),
        What::Wrote { last_index, .. } => format!("written to {last_index}"),
        What::Applied { index } => format!("apply {index}"),
        What::Restored { index } => format!("restore snapshot to {index}"),
        What::SnapshotTaken { index } => format!("snapshot to {index}"),
        What::ReadServed { index, .. } => format!("read at {index}"),
        What::Done(action) => format!("done: {}", name(&**action)),
        What::Noted(event) => raftarium_text::event(event).unwrap_or_else(|| name(&**event).into()),
        What::Asked { operation, .. } => {
            format!("ask: {}", raftarium_text::request(operation).english())
        }
        What::Told {
            operation, answer, ..
        } => format!(
            "answer to {}: {}",
            raftarium_text::request(operation).english(),
            raftarium_text::answered(answer).english()
        ),
        What::GaveUp {
            operation,
            attempts: 1,
            cause: AttemptEnd::Redirect { .. },
            ..
        } => format!(
            "redirected: {}",
            raftarium_text::request(operation).english()
        ),
        What::GaveUp { operation, .. } => {
            format!("give up: {}", raftarium_text::request(operation).english())
        }
        other => name(other).replace('_', " "),
    }
}

#[cfg(test)]
mod tests {
    use raftarium_raft::ReplicaId;
    use raftarium_sim::scenario::action::Action;
    use raftarium_sim::view::MessageKind;

    use super::*;

    #[test]
    fn each_kind_of_variant_has_its_name() {
        let replica = ReplicaId(1);
        assert_eq!(name(&MessageKind::RequestVote), "request_vote");
        assert_eq!(name(&Action::Tick { replica }), "tick");
        assert_eq!(name(&What::Started {}), "started");
        assert_eq!(name(&Place::Replica(replica)), "replica");
    }
}
