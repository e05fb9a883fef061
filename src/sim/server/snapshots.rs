//! Snapshots of a server's store, either taken by the server or received from its leader.

use raftarium_raft::kv::Store;
use raftarium_raft::{Compact, CompactDecision, Input, LogIndex, Snapshot};

use super::Server;
use super::output::{Fact, Output};

impl Server {
    /// Returns the store that `snapshot` holds, or an empty store if there is no snapshot.
    pub(super) fn store_from(&self, snapshot: Option<&Snapshot>) -> Store {
        // The snapshot may have been written while other flaws were enabled, so read it with no flaw.
        let mut bounds = self.scenario.store_bounds();
        bounds.flaw = None;
        let mut store = match snapshot {
            Some(snapshot) => Store::restore(&snapshot.data, bounds)
                .expect("a store with the same bounds wrote it"),
            None => Store::new(bounds),
        };
        store.set_flaws(self.flaws);
        store
    }

    /// Replaces the store with the contents of a snapshot that another replica sent.
    pub(super) fn restore(&mut self, snapshot: &Snapshot, out: &mut impl Output) {
        let store = self.store_from(Some(snapshot));
        let Some(volatile) = &mut self.volatile else {
            return;
        };
        volatile.store = store;
        volatile.last_applied = snapshot.last.index;
        volatile.applied_bytes = 0;
        let last = snapshot.last;
        out.fact(self, Fact::Restored { last });
    }

    /// Takes a snapshot if the replica has applied enough entries or bytes since the last one.
    pub(super) fn take_snapshot_if_due(&mut self, now_us: u64, out: &mut impl Output) {
        let every = u64::from(self.snapshots.every_entries);
        let every_bytes = u64::from(self.snapshots.every_bytes);
        let Some(volatile) = self.running() else {
            return;
        };
        let by_entries = || {
            let snapshot = volatile.replica.durable().snapshot.as_ref();
            let covered = snapshot.map_or(LogIndex(0), |snapshot| snapshot.last.index);
            every > 0 && volatile.last_applied.0 >= covered.0 + every
        };
        if volatile.applied_bytes >= every_bytes || by_entries() {
            self.take_snapshot(now_us, out);
        }
    }

    /// Takes a snapshot of a running replica's store, and compacts the log that it covers, except for the
    /// last `retain_entries` entries and any entries kept for followers that are catching up.
    pub(super) fn take_snapshot(&mut self, now_us: u64, out: &mut impl Output) {
        let Some(volatile) = self.running() else {
            return;
        };
        let data = volatile.store.snapshot();
        let bytes = data.len() as u64;
        let compact = Compact {
            through: volatile.last_applied,
            data,
            retain: u64::from(self.snapshots.retain_entries),
        };
        let Some(pending) = self.compute_effects(Input::Compact(compact), None, now_us, out) else {
            return;
        };
        if let Some(CompactDecision::Compacted { last }) = pending.effects.compact {
            if let Some(volatile) = &mut self.volatile {
                volatile.applied_bytes = 0;
            }
            let index = last.index;
            out.fact(self, Fact::SnapshotTaken { index, bytes });
        }
        self.submit(pending, now_us, out);
    }
}
