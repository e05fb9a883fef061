//! State Machine Safety (§5.4.3): if a server has applied a log entry at a given index to its state machine,
//! no other server will ever apply a different log entry for the same index.
//!
//! The checker remembers the most recently applied entries. Because a world may run for a long time, it keeps
//! only a checksum of older entries: the sum of the hashes of the entries with their indexes. For a lagging
//! replica that applies forgotten entries, the checker computes the same sum. When the replica reaches the
//! remembered entries, both sums must be equal. So a differing entry is detected at that point at the latest.

use raftarium_raft::{Entry, Log, LogIndex, Payload, Position, ReplicaId};
use xxhash_rust::xxh64::xxh64;

use super::by_replica::ByReplica;
use crate::property::violation::Violation;

/// The reference history: the first entry that any replica applied at each index, starting at 1.
#[derive(Clone, Debug, Default)]
pub(super) struct StateMachineSafety {
    /// The applied entries, compacted up to the last forgotten index. They share memory with the replicas'
    /// logs that hold the same entries.
    applied: Log,
    /// The checksum of the forgotten entries.
    sum: u64,
    /// The configuration entries among the forgotten entries. There are few of them.
    configurations: Vec<Entry>,
    of: ByReplica<Seen>,
}

/// The parts of the log that a replica has applied and has stored in a snapshot.
#[derive(Clone, Debug, Default)]
struct Seen {
    /// The part of the log that the replica's store has applied.
    applied: Prefix,
    /// The part of the log that the snapshot on the replica's disk covers.
    snapshot: Prefix,
}

/// The log up to an index.
#[derive(Clone, Copy, Debug, Default)]
struct Prefix {
    index: LogIndex,
    /// The checksum of the entries up to `index`. It is `None` unless the checker has already discarded them.
    sum: Option<u64>,
}

impl StateMachineSafety {
    /// Records that `replica` starts with a store restored from the snapshot on its disk, which ends at
    /// `applied`.
    pub(super) fn on_start(&mut self, replica: ReplicaId, applied: LogIndex) {
        let sum = self.sum_at(applied);
        self.of.get_mut(replica).applied = Prefix {
            index: applied,
            sum,
        };
    }

    /// Records that `replica` has persisted a snapshot that ends at `index`.
    pub(super) fn on_snapshot(&mut self, replica: ReplicaId, index: LogIndex) {
        let sum = self.sum_at(index);
        self.of.get_mut(replica).snapshot = Prefix { index, sum };
    }

    /// Checks that an entry that `replica` has applied equals the first entry that any replica applied at
    /// that index, or records it if it is the first. At a forgotten index, the entry is added to the
    /// replica's checksum instead, which is compared at the last forgotten index. `log` is the replica's log.
    pub(super) fn on_apply(
        &mut self,
        replica: ReplicaId,
        entry: &Entry,
        log: &Log,
    ) -> Result<(), Violation> {
        let index = entry.index;
        let violation = Err(Violation::StateMachineSafety { replica, index });
        let (forgotten, sum) = (self.forgotten(), self.sum);
        let seen = self.of.get_mut(replica);
        let before = std::mem::replace(&mut seen.applied, Prefix { index, sum: None });
        if index <= forgotten {
            let goes_on = before.index.next() == index;
            let sum_now = before
                .sum
                .filter(|_| goes_on)
                .map(|it| it.wrapping_add(hash(entry)));
            seen.applied.sum = sum_now;
            let differs = index == forgotten && sum_now.is_some_and(|it| it != sum);
            return if differs { violation } else { Ok(()) };
        }
        let last = self.applied.last();
        if index == last.index.next() {
            if entry.term < last.term {
                // Terms never decrease within a log.
                return violation;
            }
            let own = log.entries(&(index..index.next()));
            if own.first() == Some(entry) {
                self.applied.extend(&own);
            } else {
                self.applied.push(entry.clone());
            }
            return Ok(());
        }
        if self.applied.get(index) == Some(entry) {
            return Ok(());
        }
        violation
    }

    /// Checks that the snapshot from which `replica` restores its store ends at the same entry (`last`) that
    /// other replicas applied at that index.
    pub(super) fn on_restore(
        &mut self,
        replica: ReplicaId,
        last: Position,
    ) -> Result<(), Violation> {
        let sum = self.sum_at(last.index);
        self.of.get_mut(replica).applied = Prefix {
            index: last.index,
            sum,
        };
        // If the entry is forgotten, the replica is checked when it reaches the remembered entries.
        let is_forgotten = last.index <= self.forgotten();
        if is_forgotten || self.applied.get(last.index).map(Entry::position) == Some(last) {
            return Ok(());
        }
        Err(Violation::StateMachineSafety {
            replica,
            index: last.index,
        })
    }

    /// Forgets the entries up to `through`, keeping only their checksum.
    pub(super) fn forget(&mut self, through: LogIndex) {
        let through = through.min(self.applied.last_index());
        let forgotten = self.applied.first_index()..through.next();
        for entry in self.applied.range(&forgotten) {
            self.sum = self.sum.wrapping_add(hash(entry));
            for seen in self.of.iter_mut() {
                for prefix in [&mut seen.applied, &mut seen.snapshot] {
                    if prefix.index == entry.index {
                        prefix.sum = Some(self.sum);
                    }
                }
            }
            if let Payload::Membership(_) = entry.payload {
                self.configurations.push(entry.clone());
            }
        }
        self.applied.compact_through(through);
    }

    /// Returns the remembered applied entries in order, preceded by the configuration entries from the
    /// forgotten part of the log.
    pub(super) fn applied(&self) -> impl Iterator<Item = &Entry> {
        let remembered = self.applied.entries_from(self.applied.first_index());
        self.configurations.iter().chain(remembered)
    }

    /// Returns the last index whose entry has been forgotten.
    pub(super) fn forgotten(&self) -> LogIndex {
        self.applied.base().index
    }

    /// Returns the entry that was applied at `index`, if it is still remembered.
    pub(super) fn at(&self, index: LogIndex) -> Option<&Entry> {
        self.applied.get(index)
    }

    /// True if any remembered entry after `from`, up to and including `to`, satisfies `test`.
    pub(super) fn any(&self, from: LogIndex, to: LogIndex, test: impl Fn(&Entry) -> bool) -> bool {
        self.applied.range(&(from.next()..to.next())).any(test)
    }

    /// Returns the highest index that any replica has applied.
    pub(super) fn last_applied(&self) -> LogIndex {
        self.applied.last_index()
    }

    /// Returns the checksum of all entries up to `index`, if it is known.
    fn sum_at(&self, index: LogIndex) -> Option<u64> {
        if index == LogIndex(0) {
            return Some(0);
        }
        if index >= self.forgotten() {
            return (index == self.forgotten()).then_some(self.sum);
        }
        let mut known = self.of.iter().flat_map(|it| [it.applied, it.snapshot]);
        known.find_map(|prefix| prefix.sum.filter(|_| prefix.index == index))
    }
}

/// Hashes an entry, including its index. Different entries almost certainly have different hashes.
fn hash(entry: &Entry) -> u64 {
    let bytes = postcard::to_vec(entry).expect("plain data can be written");
    xxh64(&bytes, 0)
}

#[cfg(test)]
mod tests {
    use super::super::evidence::{R1, R2, R3, entry};
    use super::*;

    impl StateMachineSafety {
        /// Applies an entry that shares no memory with any replica's log.
        fn apply(&mut self, replica: ReplicaId, entry: &Entry) -> Result<(), Violation> {
            self.on_apply(replica, entry, &Log::default())
        }
    }

    fn violation(index: u64) -> Result<(), Violation> {
        Err(Violation::StateMachineSafety {
            replica: R2,
            index: LogIndex(index),
        })
    }

    fn checker() -> StateMachineSafety {
        let mut checker = StateMachineSafety::default();
        assert_eq!(checker.apply(R1, &entry(1, 1, "x")), Ok(()));
        assert_eq!(checker.apply(R1, &entry(2, 2, "y")), Ok(()));
        checker
    }

    #[test]
    fn the_same_entries_are_innocent() {
        let mut checker = checker();
        assert_eq!(checker.apply(R2, &entry(1, 1, "x")), Ok(()));
        assert_eq!(checker.apply(R2, &entry(2, 2, "y")), Ok(()));
        assert_eq!(checker.apply(R2, &entry(3, 2, "z")), Ok(()));
        assert_eq!(checker.last_applied(), LogIndex(3));
    }

    #[test]
    fn another_command_or_another_term_is_convicted() {
        assert_eq!(checker().apply(R2, &entry(2, 2, "z")), violation(2));
        assert_eq!(checker().apply(R2, &entry(2, 3, "y")), violation(2));
    }

    #[test]
    fn a_lower_term_after_a_higher_one_is_convicted() {
        assert_eq!(checker().apply(R2, &entry(3, 1, "z")), violation(3));
    }

    #[test]
    fn what_a_log_has_is_in_memory_once() {
        let mut log = Log::default();
        for index in 1..=200 {
            log.push(entry(index, 1, "x"));
        }
        let mut checker = StateMachineSafety::default();
        for entry in log.entries_from(LogIndex(1)) {
            checker.on_apply(R1, entry, &log).unwrap();
        }
        assert!(checker.applied.is_shared_with(&log));
        let mut other = log.clone();
        other.truncate_after(LogIndex(199));
        other.push(entry(200, 1, "y"));
        let last = other.get(LogIndex(200)).unwrap();
        assert_eq!(checker.on_apply(R2, last, &other), violation(200));
        checker.forget(LogIndex(150));
        assert_eq!(checker.forgotten(), LogIndex(150));
        assert_eq!(checker.applied().count(), 50);
    }

    #[test]
    fn a_snapshot_of_what_was_never_applied_is_convicted() {
        let last = |index, term| entry(index, term, "").position();
        assert_eq!(checker().on_restore(R2, last(2, 2)), Ok(()));
        assert_eq!(checker().on_restore(R2, last(2, 3)), violation(2));
        assert_eq!(checker().on_restore(R2, last(4, 2)), violation(4));
    }

    #[test]
    fn an_index_beyond_all_that_was_applied_is_convicted() {
        assert_eq!(checker().apply(R2, &entry(4, 2, "z")), violation(4));
    }

    /// Returns a checker in which R1 has applied ten entries, all but the last two of which are forgotten. R2
    /// has applied the first three, and R3 has a snapshot of the first five on its disk.
    fn forgetful() -> StateMachineSafety {
        let mut checker = StateMachineSafety::default();
        for id in [R1, R2, R3] {
            checker.on_start(id, LogIndex(0));
        }
        for index in 1..=10 {
            if index <= 3 {
                checker.apply(R2, &entry(index, 1, "x")).unwrap();
            }
            checker.apply(R1, &entry(index, 1, "x")).unwrap();
        }
        checker.on_snapshot(R3, LogIndex(5));
        checker.forget(LogIndex(4));
        checker.forget(LogIndex(8));
        assert_eq!(
            (checker.forgotten(), checker.last_applied()),
            (LogIndex(8), LogIndex(10))
        );
        checker
    }

    fn goes_on(
        checker: &mut StateMachineSafety,
        id: ReplicaId,
        from: u64,
        other: Option<u64>,
    ) -> Option<u64> {
        (from..=10).find(|&index| {
            let command = if other == Some(index) { "y" } else { "x" };
            checker.apply(id, &entry(index, 1, command)).is_err()
        })
    }

    #[test]
    fn what_is_forgotten_is_convicted_by_its_sum() {
        for other in 4..=8 {
            let convicted = goes_on(&mut forgetful(), R2, 4, Some(other));
            assert_eq!(convicted, Some(8), "another entry at {other}");
        }
        assert_eq!(goes_on(&mut forgetful(), R2, 4, Some(9)), Some(9));
        assert_eq!(goes_on(&mut forgetful(), R2, 4, None), None);
    }

    #[test]
    fn the_checksum_continues_from_a_snapshot() {
        let after_restart = |other| {
            let mut checker = forgetful();
            checker.on_start(R3, LogIndex(5));
            goes_on(&mut checker, R3, 6, other)
        };
        assert_eq!(after_restart(None), None);
        assert_eq!(after_restart(Some(7)), Some(8));
        // The checker forgets more entries while the replica is still catching up.
        let mut checker = forgetful();
        checker.on_start(R3, LogIndex(5));
        checker.apply(R3, &entry(6, 1, "y")).unwrap();
        checker.forget(LogIndex(10));
        checker.apply(R3, &entry(7, 1, "x")).unwrap();
        assert_eq!(goes_on(&mut checker, R3, 8, None), Some(10));
    }

    #[test]
    fn a_snapshot_that_another_has_is_known_by_its_sum() {
        let mut checker = forgetful();
        checker.on_restore(R2, entry(5, 1, "x").position()).unwrap();
        assert_eq!(goes_on(&mut checker, R2, 6, Some(6)), Some(8));
        let mut checker = forgetful();
        checker.on_restore(R2, entry(5, 1, "x").position()).unwrap();
        assert_eq!(goes_on(&mut checker, R2, 6, None), None);
    }
}
