//! The disk of a node in lock-step: a list of records. Unlike a file, it loses at a kill what was not synced.

use raftarium_raft::rng::Pcg32;
use serde_json::Value as Json;

use crate::short;

const BYTES_MAX: usize = 32 << 20;

#[derive(Debug, Default)]
pub(super) struct Disk {
    /// As JSON, which takes less room than its values.
    records: Vec<String>,
    synced: usize,
    /// All that was ever written.
    bytes: usize,
}

impl Disk {
    /// Does what stands behind `"disk"` in a line.
    pub(super) fn take(&mut self, order: &Json) -> Result<(), String> {
        if order == "sync" {
            self.synced = self.records.len();
            return Ok(());
        }
        let unknown = || {
            format!(
                "which knows \"sync\" and {{\"append\": …}}, but not {}",
                short(&order.to_string())
            )
        };
        let record = order.get("append").ok_or_else(unknown)?.to_string();
        self.bytes += record.len() + size_of::<String>();
        if self.bytes > BYTES_MAX {
            return Err(
                "which is full at 32 MiB; append what has changed, not the whole log".into(),
            );
        }
        self.records.push(record);
        Ok(())
    }

    /// The records after a kill, as a list in JSON: all that were synced, and perhaps the first few of the others.
    pub(super) fn recover(&mut self, dice: &mut Pcg32) -> String {
        while self.synced < self.records.len() && dice.below(2) == 0 {
            self.synced += 1;
        }
        self.records.truncate(self.synced);
        format!("[{}]", self.records.join(","))
    }
}
