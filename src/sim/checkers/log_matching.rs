//! Log Matching (§5.3): if two logs contain an entry with the same index and term, then the logs are
//! identical in all entries up through the given index.
//!
//! By induction, the property holds exactly if an index and a term together determine both the entry and the
//! term of the previous entry. So each entry is checked once, when it is written. Entries that were applied
//! long ago are forgotten. An entry that differs from a forgotten one does no harm until it is applied, and
//! then the State Machine Safety checker reports it.

use litemap::LiteMap;
use raftarium_raft::list::SharedList;
use raftarium_raft::{Entries, Entry, Log, LogIndex, Payload, Position, ReplicaId, Term};
use xxhash_rust::xxh64::xxh64;

use crate::property::violation::Violation;

#[derive(Clone, Debug, Default)]
pub(super) struct LogMatching {
    /// The last index whose entries have been forgotten.
    forgotten: LogIndex,
    /// For each index after `forgotten`, the first entry that was seen at that index.
    first: SharedList<Seen>,
    /// The entries whose term differs from that of the first entry seen at their index. There are few, since
    /// they arise only when a later leader overwrites entries.
    others: LiteMap<Position, Seen>,
}

/// A summary of an observed entry. It is kept small because every copy of the world holds these summaries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Seen {
    term: Term,
    /// A hash of the entry's payload and of the previous entry's term.
    rest: u64,
}

impl Seen {
    fn of(entry: &Entry, previous_term: Option<Term>) -> Self {
        // The two low bits of the seed distinguish the three kinds of payload.
        let seed = previous_term.map_or(0, |term| term.0.wrapping_add(1)) << 2;
        let rest = match &entry.payload {
            Payload::Noop => xxh64(&[], seed),
            Payload::Command(command) => xxh64(command, seed | 1),
            Payload::Membership(membership) => {
                let bytes = postcard::to_vec(membership).expect("plain data can be written");
                xxh64(&bytes, seed | 2)
            }
        };
        Self {
            term: entry.term,
            rest,
        }
    }
}

impl LogMatching {
    /// Checks that each entry that `replica` has appended equals any entry seen earlier with the same index
    /// and term, and follows an entry of the same term as that one did. `log` is the replica's log after the
    /// append.
    pub(super) fn on_append(
        &mut self,
        replica: ReplicaId,
        entries: &Entries,
        log: &Log,
    ) -> Result<(), Violation> {
        let Some(first) = entries.first() else {
            return Ok(());
        };
        let mut previous_term = log.term_at(first.index.previous());
        for entry in entries {
            if !self.agrees(entry.index, Seen::of(entry, previous_term)) {
                return Err(Violation::LogMatching {
                    replica,
                    index: entry.index,
                    term: entry.term,
                });
            }
            previous_term = Some(entry.term);
        }
        Ok(())
    }

    /// Forgets the entries up to `through`.
    pub(super) fn forget(&mut self, through: LogIndex) {
        let count = through.0.saturating_sub(self.forgotten.0);
        let count = usize::try_from(count).unwrap_or(usize::MAX);
        let count = count.min(self.first.len());
        self.first.drop_front(count);
        self.forgotten.0 += count as u64;
        let forgotten = self.forgotten;
        self.others.retain(|at, _| at.index > forgotten);
    }

    /// True if `seen` matches the entry recorded for its index and term, or if the index has been forgotten.
    /// If no such entry is recorded yet, records `seen` and returns true.
    fn agrees(&mut self, index: LogIndex, seen: Seen) -> bool {
        if index <= self.forgotten {
            return true;
        }
        let after = index.previous().0 - self.forgotten.0;
        let place = usize::try_from(after).expect("a log fits into memory");
        match self.first.get(place) {
            Some(first) if first.term == seen.term => *first == seen,
            None if place == self.first.len() => {
                self.first.push(seen);
                true
            }
            _ => {
                let term = seen.term;
                *self.others.entry(Position { term, index }).or_insert(seen) == seen
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::evidence::{R1, R2, entry, log};
    use super::*;

    fn violation(index: u64, term: u64) -> Result<(), Violation> {
        Err(Violation::LogMatching {
            replica: R2,
            index: LogIndex(index),
            term: Term(term),
        })
    }

    fn all(log: &Log) -> Entries {
        log.entries(&(log.first_index()..log.last_index().next()))
    }

    /// Returns a checker that has seen R1 write a log with these terms, in which each entry holds "x".
    fn checker(terms: &[u64]) -> LogMatching {
        let mut checker = LogMatching::default();
        let log = log(terms);
        let verdict = checker.on_append(R1, &all(&log), &log);
        assert_eq!(verdict, Ok(()));
        checker
    }

    #[test]
    fn the_same_entries_are_innocent_and_other_terms_are_other_entries() {
        let mut checker = checker(&[1, 1, 2]);
        for terms in [&[1, 1, 2][..], &[1, 3, 3], &[1, 3, 3], &[1, 1, 2, 2]] {
            let log = log(terms);
            let verdict = checker.on_append(R2, &all(&log), &log);
            assert_eq!(verdict, Ok(()));
        }
    }

    #[test]
    fn another_command_at_the_same_place_is_convicted() {
        let entries = [entry(2, 1, "y")].into();
        let verdict = checker(&[1, 1]).on_append(R2, &entries, &log(&[1, 1]));
        assert_eq!(verdict, violation(2, 1));
    }

    #[test]
    fn a_noop_is_not_a_command() {
        let mut noop = entry(1, 1, "x");
        noop.payload = Payload::Noop;
        let verdict = checker(&[1]).on_append(R2, &[noop].into(), &log(&[1]));
        assert_eq!(verdict, violation(1, 1));
    }

    #[test]
    fn another_entry_before_the_same_one_is_convicted() {
        let entries = [entry(3, 3, "x")].into();
        let verdict = checker(&[1, 2, 3]).on_append(R2, &entries, &log(&[1, 1, 3]));
        assert_eq!(verdict, violation(3, 3));
    }

    /// The first replica that the checker sees may hold only the later entries of a log.
    #[test]
    fn entries_may_be_seen_in_whatever_order() {
        let mut checker = LogMatching::default();
        let log = log(&[1, 1, 1]);
        for index in [3, 1, 2, 3] {
            let entries = [entry(index, 1, "x")].into();
            assert_eq!(checker.on_append(R1, &entries, &log), Ok(()));
        }
        let verdict = checker.on_append(R2, &[entry(3, 1, "y")].into(), &log);
        assert_eq!(verdict, violation(3, 1));
    }

    /// The first entry seen at an index is stored separately from later entries at that index, so both kinds
    /// are tested.
    #[test]
    fn entries_that_were_overwritten_are_remembered() {
        let mut checker = checker(&[1, 1]);
        assert_eq!(
            checker.on_append(R1, &[entry(2, 2, "a")].into(), &log(&[1, 2])),
            Ok(())
        );
        let verdict = checker.on_append(R2, &[entry(2, 2, "b")].into(), &log(&[1, 2]));
        assert_eq!(verdict, violation(2, 2));
    }

    #[test]
    fn what_is_forgotten_is_left_to_state_machine_safety() {
        let mut checker = LogMatching::default();
        let whole = log(&[1, 1, 2, 2]);
        checker.on_append(R1, &all(&whole), &whole).unwrap();
        checker.forget(LogIndex(2));
        let other = |index, term| entry(index, term, "y");
        let mut append = |entry: Entry| checker.on_append(R2, &[entry].into(), &whole);
        assert_eq!(append(other(2, 1)), Ok(()));
        assert!(append(other(3, 2)).is_err());
        assert!(append(other(4, 2)).is_err());
        assert_eq!(append(other(5, 2)), Ok(()));
    }
}
