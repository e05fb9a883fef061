//! The log of a replica, as far as the replica has reported it.

use std::collections::BTreeMap;

use super::snapshots::Snapshot;
use crate::data::keys::EntryId;
use crate::data::run::{Entry, LogChange};

#[derive(Debug, Default)]
pub(super) struct Log {
    /// The entries by index, without those in the snapshot.
    pub(super) entries: BTreeMap<u64, Entry>,
    pub(super) last: u64,
    pub(super) snapshot: Snapshot,
    /// The entries that the last step moved into the snapshot. That step may also have committed them.
    pub(super) compacted: BTreeMap<u64, Entry>,
}

/// The effect that a reported change had on a log.
pub(super) struct Applied {
    /// The part of the change that is new, if any.
    pub(super) news: Option<LogChange>,
    /// The entries that the change removed, by index.
    pub(super) gone: BTreeMap<u64, Entry>,
}

impl Log {
    pub(super) fn term(&self, index: u64) -> Option<u64> {
        let at_snapshot = self.snapshot.term.filter(|_| index == self.snapshot.index);
        self.entries
            .get(&index)
            .map(|entry| entry.term)
            .or(at_snapshot)
    }

    /// Applies the snapshot of a state report. This must happen before the report's entries are applied.
    pub(super) fn compact(&mut self, snapshot: Snapshot) {
        // Treat the covered entries as compacted only if the log matches the snapshot's last entry. Otherwise
        // the snapshot came from the leader, and may replace entries that were never committed.
        if snapshot.index > self.snapshot.index
            && snapshot.term.is_some()
            && snapshot.term == self.term(snapshot.index)
        {
            let covered = self.entries.range(..=snapshot.index);
            self.compacted = covered
                .map(|(&index, entry)| (index, entry.clone()))
                .collect();
        }
        self.snapshot = snapshot;
    }

    /// Returns the term and index of the last entry, by which logs are compared (§5.4.1), or `None` if that
    /// term is unknown.
    pub(super) fn end(&self) -> Option<EntryId> {
        let term = self.term(self.last).or((self.last == 0).then_some(0));
        Some(EntryId {
            term: term?,
            index: self.last,
        })
    }

    /// True if the log certainly has no entry with this index and term.
    pub(super) fn lacks(&self, index: u64, term: u64) -> bool {
        index > self.last || self.term(index).is_some_and(|own| own != term)
    }

    /// Applies a reported change.
    pub(super) fn change(&mut self, mut update: LogChange) -> Applied {
        let first = self.entries.keys().next().map_or(self.last + 1, |&it| it);
        update.snapshot = update.from > self.last + 1 || update.snapshot && update.from != first;
        let pairs = (update.from..).zip(&update.entries);
        let is_kept = |(index, new): &(u64, &Entry)| {
            self.entries.get(index).is_none_or(|old| is_same(old, new))
        };
        let kept = pairs.clone().take_while(is_kept).count();
        let known = pairs
            .take_while(|(index, new)| self.entries.get(index) == Some(new))
            .count();
        let gone = self.entries.split_off(&(update.from + kept as u64));
        let last = update.from - 1 + update.entries.len() as u64;
        if update.snapshot {
            self.entries.clear();
        } else {
            update.entries.drain(..known);
            update.from += known as u64;
        }
        self.entries
            .extend((update.from..).zip(update.entries.iter().cloned()));
        let is_news = update.snapshot || !update.entries.is_empty() || last != self.last;
        self.last = last;
        let news = is_news.then_some(update);
        Applied { news, gone }
    }
}

/// True if two entries have the same term and, if both commands were reported, the same command.
pub(super) fn is_same(one: &Entry, other: &Entry) -> bool {
    let commands = one.command.as_ref().zip(other.command.as_ref());
    one.term == other.term && commands.is_none_or(|(one, other)| one == other)
}
