//! One entry of the log.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::ids::{LogIndex, Position, Term};
use super::membership::Membership;

/// Roughly how many bytes of memory an entry takes beside its command.
pub const ENTRY_BYTES: u64 = 64;

/// One entry of the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Its place in the log.
    pub index: LogIndex,
    /// The term in which a leader received it.
    pub term: Term,
    /// Its content.
    pub payload: Payload,
}

/// The content of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Payload {
    /// Nothing: a leader's first entry of its term, with which it learns what is committed (§8).
    Noop,
    /// A command for the state machine. The core doesn't look inside; the bytes
    /// are shared by all logs and messages that hold the entry.
    Command(Arc<[u8]>),
    /// The configuration that is in force from this entry on (§6).
    Membership(Arc<Membership>),
}

impl Entry {
    /// An entry with this content.
    pub fn new(Position { term, index }: Position, payload: Payload) -> Self {
        Self {
            index,
            term,
            payload,
        }
    }

    /// The entry's index and term.
    pub fn position(&self) -> Position {
        Position {
            term: self.term,
            index: self.index,
        }
    }

    /// The configuration that the entry holds, if it holds one.
    pub fn membership(&self) -> Option<&Arc<Membership>> {
        match &self.payload {
            Payload::Membership(membership) => Some(membership),
            _ => None,
        }
    }

    /// About how many bytes of memory the entry takes: its command, and [`ENTRY_BYTES`].
    pub fn weight(&self) -> u64 {
        self.size() as u64 + ENTRY_BYTES
    }

    /// How many bytes of command the entry holds, which is what the batch cap counts.
    pub fn size(&self) -> usize {
        match &self.payload {
            Payload::Noop => 0,
            Payload::Command(bytes) => bytes.len(),
            Payload::Membership(membership) => 2 * membership.members().len(),
        }
    }
}
