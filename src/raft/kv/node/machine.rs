//! A node's state machine: the store, and a hash of each client's last command.
//!
//! The store takes any command with the numbers of the last one for a retry. The hashes show if it is another
//! command. They change only the reply, so a log builds the same store with and without them.

use std::sync::Arc;

use xxhash_rust::xxh64::xxh64;

use super::Outcome;
use crate::kv::snapshot::CommandHashes;
use crate::kv::{Answer, Logged, NotASnapshot, Store, StoreBounds};
use crate::{Entry, Payload};

#[derive(Debug)]
pub(super) struct Machine {
    pub(super) store: Store,
    hashes: CommandHashes,
}

impl Machine {
    pub(super) fn new(bounds: StoreBounds) -> Self {
        Self {
            store: Store::new(bounds),
            hashes: CommandHashes::new(),
        }
    }

    pub(super) fn restore(snapshot: &[u8], bounds: StoreBounds) -> Result<Self, NotASnapshot> {
        let mut hashes = CommandHashes::new();
        let store = Store::restore_with_hashes(snapshot, bounds, &mut hashes)?;
        Ok(Self { store, hashes })
    }

    pub(super) fn snapshot(&self) -> Arc<[u8]> {
        self.store.snapshot_with_hashes(&self.hashes)
    }

    /// Applies the next entry of the log. Returns the outcome for its client, if the entry holds a command.
    pub(super) fn apply(&mut self, entry: &Entry) -> Option<Outcome> {
        let Payload::Command(bytes) = &entry.payload else {
            return None;
        };
        let logged = Logged::decode(bytes).ok()?;
        let (client, hash) = (logged.command.client, xxh64(bytes, 0));
        let is_new = self.store.sessions.is_new(&logged.command);
        let answer = self.store.apply(&logged);
        if is_new {
            self.hashes.insert(client, hash);
        } else if !matches!(answer, Answer::Forgotten | Answer::Expired)
            // A session from a snapshot of version 1 has no hash, so its retry has to be trusted.
            && self.hashes.get(&client).is_some_and(|&last| last != hash)
        {
            return Some(Outcome::NumbersReused);
        }
        Some(Outcome::Answered(answer))
    }
}
