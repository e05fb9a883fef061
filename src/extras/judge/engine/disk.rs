//! The simulated disk of a node in lock-step: a list of records. Unlike a real file, it may lose unsynced
//! records when the node is killed.

use raftarium_raft::rng::Pcg32;
use serde_json::Value as Json;

use crate::short;

const BYTES_MAX: usize = 32 << 20;

#[derive(Debug, Default)]
pub(super) struct Disk {
    /// The records as JSON text, which takes less memory than parsed values.
    records: Vec<String>,
    synced: usize,
    /// The approximate memory use of `records`, in bytes.
    bytes: usize,
    /// The indices of the records that replace all earlier ones once they are synced.
    replacements: Vec<usize>,
}

impl Disk {
    /// Executes a disk command, which is the value of `"disk"` in a node's output.
    pub(super) fn take(&mut self, order: &Json) -> Result<(), String> {
        if order == "sync" {
            self.synced = self.records.len();
            self.drop_replaced();
            return Ok(());
        }
        let unknown = || {
            format!(
                "which accepts \"sync\", {{\"append\": …}} and {{\"replace\": …}}, but not {}",
                short(&order.to_string())
            )
        };
        let record = order.get("append").or(order.get("replace"));
        let record = record.ok_or_else(unknown)?.to_string();
        if order.get("append").is_none() {
            self.replacements.push(self.records.len());
        }
        self.bytes += record.len() + size_of::<String>();
        if self.bytes > BYTES_MAX {
            return Err(
                "which is full at 32 MiB; append what has changed, not the whole log".into(),
            );
        }
        self.records.push(record);
        Ok(())
    }

    /// Discards all unsynced records.
    pub(super) fn lose_unsynced(&mut self) {
        self.records.truncate(self.synced);
    }

    /// Discards the records that a kill loses, and returns the others as a JSON list. All synced records
    /// survive, and at random the first few unsynced ones, unless a surviving record replaces them.
    pub(super) fn recover(&mut self, rng: &mut Pcg32) -> String {
        while self.synced < self.records.len() && rng.below(2) == 0 {
            self.synced += 1;
        }
        self.records.truncate(self.synced);
        self.drop_replaced();
        format!("[{}]", self.records.join(","))
    }

    /// Frees the records before the last synced replacement. All records must be synced.
    fn drop_replaced(&mut self) {
        let last = self
            .replacements
            .drain(..)
            .rfind(|&place| place < self.synced);
        for record in self.records.drain(..last.unwrap_or(0)) {
            self.bytes -= record.len() + size_of::<String>();
        }
        self.synced = self.records.len();
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::json;

    use super::*;

    #[test]
    fn a_replacement_is_atomic_and_certain_only_after_a_sync() {
        let outcomes = |is_synced: bool| {
            let recover = |seed| {
                let mut disk = Disk::default();
                let orders = [
                    json!({"append": 1}),
                    json!("sync"),
                    json!({"replace": 2}),
                    json!({"append": 3}),
                ];
                for order in orders.into_iter().chain(is_synced.then(|| json!("sync"))) {
                    assert_eq!(disk.take(&order), Ok(()));
                }
                disk.recover(&mut Pcg32::fork(seed, "test", 0))
            };
            (0..30).map(recover).collect::<BTreeSet<_>>()
        };
        assert!(outcomes(false).iter().eq(["[1]", "[2,3]", "[2]"]));
        assert!(outcomes(true).iter().eq(["[2,3]"]));
    }
}
