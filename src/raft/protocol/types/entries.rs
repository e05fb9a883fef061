//! A run of consecutive entries, such as a message carries, or a step commits or appends.

use std::fmt;
use std::ops::{Index, Range};
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::chunk::{CHUNK_LEN, Chunk, is_sound};
use super::entry::{ENTRY_BYTES, Entry};
use super::ids::LogIndex;

/// A run of entries, most often a part of a log ([`Log::entries`](super::log::Log::entries)). It shares the
/// entries with the log, and keeps them even if the log drops them. A clone costs next to nothing.
///
/// Entries from another source, such as a datagram, are wrapped with `Entries::from(vec)`. That accepts any
/// entries; a replica refuses a message with entries that no log can hold.
#[derive(Clone, Default)]
pub struct Entries(Held);

#[derive(Clone, Default)]
enum Held {
    #[default]
    Nothing,
    /// A range of slots in one chunk.
    Span(Span),
    /// Ranges of slots in several consecutive chunks.
    Spans(Arc<[Span]>),
    /// Entries that did not come from a log, and are in no chunk.
    Own(Arc<Own>),
}

/// A range of slots in a chunk.
#[derive(Clone)]
pub(super) struct Span {
    pub(super) chunk: Arc<Chunk>,
    from: u16,
    to: u16,
}

impl Span {
    pub(super) fn new(chunk: &Arc<Chunk>, places: Range<usize>) -> Self {
        let narrow = |place| u16::try_from(place).expect("a chunk is small");
        let (chunk, from, to) = (Arc::clone(chunk), narrow(places.start), narrow(places.end));
        Self { chunk, from, to }
    }

    pub(super) fn places(&self) -> Range<usize> {
        self.from.into()..self.to.into()
    }
}

struct Own {
    entries: Box<[Entry]>,
    sound: bool,
}

impl Entries {
    pub(super) const fn none() -> Self {
        Self(Held::Nothing)
    }

    /// Joins these spans, in order, into one run. No span may be empty.
    pub(super) fn of_parts(mut parts: impl Iterator<Item = Span>) -> Self {
        Self(match (parts.next(), parts.next()) {
            (None, _) => Held::Nothing,
            (Some(only), None) => Held::Span(only),
            (Some(first), Some(next)) => {
                Held::Spans([first, next].into_iter().chain(parts).collect())
            }
        })
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        match &self.0 {
            Held::Nothing => 0,
            Held::Span(Span { from, to, .. }) => usize::from(to - from),
            Held::Spans(parts) => {
                let between = (parts.len() - 1) * CHUNK_LEN;
                let (first, last) = (&parts[0], &parts[parts.len() - 1]);
                between - usize::from(first.from) + usize::from(last.to)
            }
            Held::Own(own) => own.entries.len(),
        }
    }

    /// True if there are no entries.
    pub fn is_empty(&self) -> bool {
        matches!(self.0, Held::Nothing)
    }

    /// Returns the entry at offset `place` in the run, counted from zero.
    pub fn get(&self, place: usize) -> Option<&Entry> {
        match &self.0 {
            Held::Nothing => None,
            Held::Span(Span { chunk, from, to }) => {
                let place = usize::from(*from).checked_add(place)?;
                chunk.entry(place).filter(|_| place < usize::from(*to))
            }
            Held::Spans(parts) => {
                let place = usize::from(parts[0].from).checked_add(place)?;
                let part = parts.get(place / CHUNK_LEN)?;
                let place = place % CHUNK_LEN;
                part.chunk
                    .entry(place)
                    .filter(|_| place < usize::from(part.to))
            }
            Held::Own(own) => own.entries.get(place),
        }
    }

    /// Returns the first entry, if any.
    pub fn first(&self) -> Option<&Entry> {
        match &self.0 {
            // A fast path, because this is called for every message.
            Held::Span(Span { chunk, from, .. }) => chunk.entry((*from).into()),
            _ => self.get(0),
        }
    }

    /// Returns the last entry, if any.
    pub fn last(&self) -> Option<&Entry> {
        match &self.0 {
            Held::Span(Span { chunk, to, .. }) => chunk.entry(usize::from(*to) - 1),
            _ => self.get(self.len().checked_sub(1)?),
        }
    }

    /// Iterates over the entries, in order.
    pub fn iter(&self) -> Iter<'_> {
        Iter {
            entries: self,
            places: 0..self.len(),
        }
    }

    /// Copies the entries into a vector, which the caller can change.
    pub fn to_vec(&self) -> Vec<Entry> {
        self.iter().cloned().collect()
    }

    /// Returns the entries whose log indices are in `indices`. The run's indices must be consecutive.
    #[must_use]
    pub fn within(&self, indices: &Range<LogIndex>) -> Self {
        let Some(first) = self.first() else {
            return Self::default();
        };
        let place = |index: LogIndex| {
            let after = index.0.saturating_sub(first.index.0);
            usize::try_from(after).map_or(self.len(), |place| place.min(self.len()))
        };
        self.slice(place(indices.start)..place(indices.end))
    }

    /// Returns the entries at these offsets in the run, ignoring offsets past its end.
    pub(in crate::protocol) fn slice(&self, places: Range<usize>) -> Self {
        let (from, to) = (places.start, places.end.min(self.len()));
        if from >= to {
            return Self::default();
        }
        if to - from == self.len() {
            return self.clone();
        }
        if let Held::Own(own) = &self.0 {
            return own.entries[from..to].to_vec().into();
        }
        let mut before = 0;
        Self::of_parts(self.parts().iter().filter_map(|part| {
            let (start, len) = (usize::from(part.from), part.places().len());
            let place = |at: usize| start + at.saturating_sub(before).min(len);
            let inside = place(from)..place(to);
            before += len;
            (!inside.is_empty()).then(|| Span::new(&part.chunk, inside))
        }))
    }

    /// Returns the spans of chunks that hold the entries. Empty if the entries did not come from a log.
    pub(super) fn parts(&self) -> &[Span] {
        match &self.0 {
            Held::Nothing | Held::Own(_) => &[],
            Held::Span(only) => std::slice::from_ref(only),
            Held::Spans(parts) => parts,
        }
    }

    /// True if the entries did not come from a log, and so are in no chunk.
    pub(super) fn is_own(&self) -> bool {
        matches!(self.0, Held::Own(_))
    }

    /// True if the entries are known to be a run that a correct log may hold: their indices are consecutive,
    /// their terms never decrease, and each is valid. This was checked once, when they were appended to a log
    /// or wrapped from a vector.
    pub(in crate::protocol) fn is_sound(&self) -> bool {
        match &self.0 {
            Held::Own(own) => own.sound,
            _ => self.parts().iter().all(|part| part.chunk.is_sound()),
        }
    }

    /// True if any of the entries may be a configuration. The chunks' flags usually rule that out without a
    /// scan.
    pub(in crate::protocol) fn may_have_memberships(&self) -> bool {
        self.is_own() || self.parts().iter().any(|part| part.chunk.has_memberships())
    }

    /// Returns the total [weight](Entry::weight) of the entries, in bytes.
    pub fn weight(&self) -> u64 {
        let weight = |part: &Span| part.chunk.weight(part.places());
        match &self.0 {
            Held::Own(own) => own.entries.iter().map(Entry::weight).sum(),
            _ => self.parts().iter().map(weight).sum(),
        }
    }

    /// Returns the total size of the entries' payloads in bytes, which is what the batch limit counts.
    #[expect(
        clippy::missing_panics_doc,
        reason = "what is in memory has a usize of bytes"
    )]
    pub fn size(&self) -> usize {
        let size = self.weight() - self.len() as u64 * ENTRY_BYTES;
        usize::try_from(size).expect("they are in memory")
    }

    /// True if both runs are the same range of slots in the same chunk. False for runs in several chunks, or
    /// in none.
    #[cfg(test)]
    pub(in crate::protocol) fn shares_with(&self, other: &Self) -> bool {
        match (self.parts(), other.parts()) {
            ([one], [other]) => {
                Arc::ptr_eq(&one.chunk, &other.chunk) && one.places() == other.places()
            }
            _ => false,
        }
    }
}

/// An iterator over [`Entries`], in order.
#[derive(Clone, Debug)]
pub struct Iter<'a> {
    entries: &'a Entries,
    places: Range<usize>,
}

impl<'a> Iterator for Iter<'a> {
    type Item = &'a Entry;

    fn next(&mut self) -> Option<&'a Entry> {
        self.entries.get(self.places.next()?)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.places.size_hint()
    }
}

impl DoubleEndedIterator for Iter<'_> {
    fn next_back(&mut self) -> Option<Self::Item> {
        self.entries.get(self.places.next_back()?)
    }
}

impl ExactSizeIterator for Iter<'_> {}

impl<'a> IntoIterator for &'a Entries {
    type Item = &'a Entry;
    type IntoIter = Iter<'a>;

    fn into_iter(self) -> Iter<'a> {
        self.iter()
    }
}

impl Index<usize> for Entries {
    type Output = Entry;

    fn index(&self, place: usize) -> &Entry {
        self.get(place).expect("a place within the entries")
    }
}

impl From<Vec<Entry>> for Entries {
    fn from(entries: Vec<Entry>) -> Self {
        if entries.is_empty() {
            return Self::default();
        }
        let follow = entries.windows(2).all(|pair| {
            let (one, next) = (&pair[0], &pair[1]);
            next.index > one.index && next.index == one.index.next() && next.term >= one.term
        });
        Self(Held::Own(Arc::new(Own {
            sound: follow && entries.iter().all(is_sound),
            entries: entries.into(),
        })))
    }
}

impl<const N: usize> From<[Entry; N]> for Entries {
    fn from(entries: [Entry; N]) -> Self {
        Vec::from(entries).into()
    }
}

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        Vec::from_iter(entries).into()
    }
}

impl PartialEq for Entries {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other)
    }
}

impl Eq for Entries {}

impl fmt::Debug for Entries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self).finish()
    }
}

impl Serialize for Entries {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self)
    }
}

impl<'de> Deserialize<'de> for Entries {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(Self::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::types::entry::Payload;
    use crate::protocol::types::ids::Term;
    use crate::protocol::types::log::Log;

    fn entry(index: u64, term: u64) -> Entry {
        Entry {
            index: LogIndex(index),
            term: Term(term),
            payload: Payload::Command(vec![u8::try_from(index % 256).expect("a byte"); 3].into()),
        }
    }

    fn log(len: u64) -> Log {
        let mut log = Log::default();
        (1..=len).for_each(|index| log.push(entry(index, 1)));
        log
    }

    fn range(from: u64, to: u64) -> Range<LogIndex> {
        LogIndex(from)..LogIndex(to)
    }

    /// Entries behave like a list, whether they are stored in one chunk, in several, or in none.
    #[test]
    fn entries_are_equal_only_if_each_entry_is() {
        let shared = log(2).entries(&range(1, 3));
        assert_eq!(shared, Entries::from([entry(1, 1), entry(2, 1)]));
        assert_ne!(shared, Entries::from([entry(1, 1), entry(2, 2)]));
        assert_ne!(shared, Entries::from([entry(1, 1)]));
    }

    #[test]
    fn entries_behave_like_a_list_wherever_they_are_stored() {
        let log = log(1_000);
        for (from, to) in [
            (1, 1),
            (1, 2),
            (200, 257),
            (256, 258),
            (257, 513),
            (100, 900),
        ] {
            let shared = log.entries(&range(from, to));
            let expected: Vec<Entry> = (from..to).map(|index| entry(index, 1)).collect();
            let own = Entries::from(expected.clone());
            for entries in [&shared, &own] {
                assert_eq!(entries.len(), expected.len());
                assert_eq!(entries.is_empty(), expected.is_empty());
                assert!(entries.iter().eq(&expected));
                assert!(entries.iter().rev().eq(expected.iter().rev()));
                assert_eq!(
                    (entries.first(), entries.last()),
                    (expected.first(), expected.last())
                );
                assert_eq!(entries.get(expected.len()), None);
                assert_eq!(entries.get(usize::MAX), None);
                let weight: u64 = expected.iter().map(Entry::weight).sum();
                assert_eq!(
                    (entries.weight(), entries.size()),
                    (weight, 3 * expected.len())
                );
                for (start, end) in [
                    (from, to),
                    (from + 1, to),
                    (0, 300),
                    (257, 258),
                    (600, 2_000),
                ] {
                    let within = |it: &&Entry| (start..end).contains(&it.index.0);
                    let expected: Vec<_> = expected.iter().filter(within).cloned().collect();
                    assert_eq!(entries.within(&range(start, end)), Entries::from(expected));
                }
            }
            assert_eq!(shared, own);
            assert_eq!(format!("{shared:?}"), format!("{expected:?}"));
            let bytes = postcard::to_vec(&shared).unwrap();
            assert_eq!(bytes, postcard::to_vec(&expected).unwrap());
            assert_eq!(postcard::from_bytes::<Entries>(&bytes), Ok(own));
        }
    }

    #[test]
    fn entries_from_outside_a_log_are_checked_once() {
        let mut no_voters = entry(2, 1);
        no_voters.payload = Payload::Membership(Arc::default());
        for (entries, sound) in [
            (vec![], true),
            (vec![entry(7, 1), entry(8, 1), entry(9, 4)], true),
            (vec![entry(7, 1), entry(9, 1)], false),
            (vec![entry(7, 1), entry(7, 1)], false),
            (vec![entry(7, 2), entry(8, 1)], false),
            (vec![entry(7, 0)], false),
            (vec![entry(u64::MAX, 1)], false),
            (vec![entry(1, 1), no_voters], false),
        ] {
            assert_eq!(
                Entries::from(entries.clone()).is_sound(),
                sound,
                "{entries:?}"
            );
        }
        assert!(log(300).entries(&range(1, 301)).is_sound());
    }

    #[test]
    fn entries_stay_valid_when_the_log_changes() {
        let mut log = log(600);
        let kept = log.entries(&range(250, 520));
        log.truncate_after(LogIndex(300));
        log.push(entry(301, 9));
        log.compact_through(LogIndex(299));
        assert!(
            kept.iter()
                .eq(&(250..520).map(|index| entry(index, 1)).collect::<Vec<_>>())
        );
    }
}
