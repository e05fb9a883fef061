//! Phrases that the explanations and the watchdog share. `en/` holds all of this package's sentences.

pub(crate) use raftarium_input::plain::seconds;
use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, ToText, sentence};

include!(concat!(env!("OUT_DIR"), "/phrases.rs"));

/// Turns a clause into a sentence by capitalising it and adding a full stop.
pub(crate) fn as_sentence(clause: Text) -> Text {
    sentence!(full_stop, clause = clause.capital())
}

pub(crate) fn ticks(count: u32) -> Text {
    sentence!(ticks, count)
}

/// Returns the leader's name, or “a leader” if it is unknown.
pub(crate) fn some_leader(leader: Option<ReplicaId>) -> Text {
    leader.map_or_else(|| sentence!(a_leader), |leader| leader.to_text())
}
