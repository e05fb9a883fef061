//! Limits the answers that sessions keep. The answer to a failed compare-and-set holds a copy of the value.
//!
//! The leader enforces the limit before it proposes a command. The store knows nothing of the limit, so a log
//! always replays with the same results.

use std::sync::Arc;

use super::{NodeConfig, NodeError};
use crate::kv::{Command, Logged, Store};
use crate::{Payload, Replica};

#[derive(Debug)]
pub(super) struct AnswerLimit {
    bytes_max: u32,
    /// The store as it will be after all commands in the leader's log and in its queue. It exists only while the
    /// limit is near.
    ahead: Option<Store>,
}

impl AnswerLimit {
    pub(super) fn new(config: &NodeConfig) -> Self {
        Self {
            bytes_max: config.answer_bytes_max,
            ahead: None,
        }
    }

    /// Counts a command that the leader is about to add to the `queued` ones, or refuses it.
    pub(super) fn admit<'a>(
        &mut self,
        command: &Command,
        store: &Store,
        leader: &'a Replica,
        queued: impl ExactSizeIterator<Item = &'a Arc<[u8]>>,
    ) -> Result<(), NodeError> {
        let bytes_max = self.bytes_max;
        let (log, applied) = (leader.log(), leader.commit_index());
        let commands = log.last_index().0 - applied.0 + queued.len() as u64 + 1;
        let worst_growth = commands.saturating_mul(store.bounds.value_bytes_max.into());
        if store.sessions.answer_bytes().saturating_add(worst_growth) <= bytes_max.into() {
            self.ahead = None;
            return Ok(());
        }
        // If the command is ever applied, then exactly these commands are applied before it.
        let ahead = self.ahead.get_or_insert_with(|| {
            let in_log = log.entries_from(applied.next());
            let in_log = in_log.filter_map(|entry| match &entry.payload {
                Payload::Command(bytes) => Some(bytes),
                _ => None,
            });
            let mut ahead = store.clone();
            for logged in in_log.chain(queued).flat_map(|it| Logged::decode(it)) {
                ahead.apply(&logged);
            }
            ahead
        });
        let growth = ahead.answer_growth(command);
        if growth > 0 && ahead.sessions.answer_bytes() + growth > bytes_max.into() {
            return Err(NodeError::AnswersFull { bytes_max });
        }
        let command = command.clone();
        ahead.apply(&Logged { at_us: 0, command });
        Ok(())
    }

    /// Forgets the admitted commands, because they may not be applied in that order after all.
    pub(super) fn reset(&mut self) {
        self.ahead = None;
    }
}
