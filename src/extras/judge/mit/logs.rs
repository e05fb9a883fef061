//! Follows the logs that the RPCs imply. They are drawn and explain failures, but no verdict depends on them.
//!
//! By Log Matching (§5.3), an entry determines all entries before it. So a log is kept as its last entry, and each
//! term as the entry after which its leader began to append.

use std::collections::BTreeMap;

use super::When;
use super::replies::Meaning;
use super::rpc::{Append, Request, Vote};
use crate::data::keys::EntryId;

const EMPTY: EntryId<i64> = EntryId { term: 0, index: 0 };
/// An index beyond this is a solution's mistake, and is not followed.
const INDEX_MAX: i64 = 100_000;
const CHANGES_MAX: usize = 300_000;

/// A peer's log, as it is if the peer has done what its RPCs and `Start` say. Entries in a snapshot count as part of it.
#[derive(Clone, Copy, Debug)]
pub struct ImpliedLog<'a> {
    end: End,
    origins: &'a BTreeMap<i64, EntryId<i64>>,
}

impl ImpliedLog<'_> {
    /// Returns the index of the last known entry, or 0 for an empty log.
    pub fn last_index(&self) -> i64 {
        self.end.entry.index
    }

    /// Returns the term of an entry, or `None` if the log ends before it or the RPCs have not shown it.
    pub fn term_at(&self, index: i64) -> Option<i64> {
        let mut entry = Some(self.end.entry).filter(|end| (1..=end.index).contains(&index))?;
        while index < entry.index {
            let origin = *self.origins.get(&entry.term)?;
            if index > origin.index {
                break;
            }
            entry = origin;
        }
        Some(entry.term)
    }

    /// False if the log may have changed unseen, as before a kill or with a reply that could not be read.
    pub fn is_current(&self) -> bool {
        self.end.is_current
    }

    /// True if the log ends before this entry, or is known to have another in its place.
    fn lacks(&self, entry: EntryId<i64>) -> bool {
        entry.index > self.last_index()
            || self
                .term_at(entry.index)
                .is_some_and(|term| term != entry.term)
    }
}

/// The end of a log at some moment.
#[derive(Clone, Copy, Debug)]
pub(super) struct End {
    pub(super) entry: EntryId<i64>,
    is_current: bool,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Peer {
    pub(super) end: End,
    pub(super) applied: i64,
    /// The latest term from which the log is known. A goroutine may still send an RPC of an earlier one.
    term: i64,
}

#[derive(Debug)]
pub(super) struct Logs {
    peers: Vec<Peer>,
    /// By term: the entry before the first one of that term. Its own term is always lower.
    origins: BTreeMap<i64, EntryId<i64>>,
    /// The `LastLogIndex` that the solution sends for an empty log.
    empty_index: Option<i64>,
    pub(super) changes: Vec<(When, Peer)>,
}

impl Logs {
    pub(super) fn new(nodes: usize) -> Self {
        let end = End {
            entry: EMPTY,
            is_current: true,
        };
        Self {
            peers: vec![
                Peer {
                    end,
                    applied: 0,
                    term: 0
                };
                nodes
            ],
            origins: BTreeMap::new(),
            empty_index: None,
            changes: Vec::new(),
        }
    }

    pub(super) fn end_of(&self, node: usize) -> End {
        self.peers[node].end
    }

    /// Returns the last entry that a candidate had when it made this request, if that is known.
    pub(super) fn end_before(&self, node: usize, vote: &Vote) -> Option<EntryId<i64>> {
        let Peer { end, term, .. } = self.peers[node];
        (end.is_current && vote.is_binding && vote.term > term).then_some(end.entry)
    }

    /// Returns the entry that a `RequestVote` means. Some solutions send a length, or count from 0.
    pub(super) fn meant_by(&self, sent: EntryId<i64>) -> EntryId<i64> {
        let index = sent.index - self.empty_index.unwrap_or(0);
        EntryId { index, ..sent }
    }

    pub(super) fn ending(&self, end: End) -> ImpliedLog<'_> {
        ImpliedLog {
            end,
            origins: &self.origins,
        }
    }

    /// Returns true if an empty log has had the `LastLogIndex` -1. The caller must then add 1 to each later one.
    pub(super) fn renumber_votes(&mut self) -> bool {
        let is_from_zero = self.empty_index == Some(-1);
        if is_from_zero {
            self.empty_index = Some(0);
        }
        is_from_zero
    }

    pub(super) fn note_restart(&mut self, node: usize) {
        self.peers[node].end.is_current = false;
    }

    pub(super) fn note_applied(&mut self, when: When, index: i64) {
        if std::mem::replace(&mut self.peers[when.node].applied, index) != index {
            self.record(when);
        }
    }

    pub(super) fn note_start(&mut self, when: When, entry: EntryId<i64>) {
        self.note_leader(when.node, entry.term);
        self.hold(when, entry.term, entry);
    }

    pub(super) fn note_request(&mut self, when: When, request: &Request) {
        match request {
            Request::Vote(vote) if vote.is_binding && vote.term > self.peers[when.node].term => {
                if let Some(EntryId { term, index }) = vote.log_end {
                    let index = index - *self.empty_index.get_or_insert(index);
                    self.peers[when.node].term = vote.term;
                    self.set_end(
                        when,
                        if index == 0 {
                            EMPTY
                        } else {
                            EntryId { term, index }
                        },
                    );
                }
            }
            Request::Append(append) => {
                self.note_leader(when.node, append.term);
                for (before, entry) in append.ids().zip(append.ids().skip(1)) {
                    if before.index + 1 == entry.index && before.term < entry.term {
                        self.origins.insert(entry.term, before);
                    }
                }
                if let Some(last) = append.ids().last() {
                    self.hold(when, append.term, last);
                }
            }
            _ => {}
        }
    }

    /// Records a peer's reply to a request. `own_term` is the term in the reply.
    pub(super) fn note_reply(
        &mut self,
        when: When,
        request: &Request,
        meaning: Meaning,
        own_term: Option<i64>,
    ) {
        match (request, meaning) {
            (Request::Vote(_) | Request::UnclearVote | Request::Other, _) | (_, Meaning::No) => {}
            (Request::Append(append), Meaning::Yes) => self.note_acceptance(when, append),
            (Request::Snapshot(snapshot), _) if own_term > snapshot.term => {}
            (Request::Snapshot(snapshot), _) => {
                match (snapshot.term, snapshot.end, snapshot.end_term) {
                    (Some(leaders), Some(index), Some(term)) => {
                        self.hold(when, leaders, EntryId { term, index });
                    }
                    _ => self.peers[when.node].end.is_current = false,
                }
            }
            _ => self.peers[when.node].end.is_current = false,
        }
    }

    /// Records that a peer has turned out to lack the entries after this index.
    pub(super) fn note_loss(&mut self, when: When, index: i64) {
        if index == 0 {
            self.set_end(when, EMPTY);
        } else if let Some(term) = self.ending(self.end_of(when.node)).term_at(index) {
            self.set_end(when, EntryId { term, index });
        }
    }

    fn note_acceptance(&mut self, when: When, append: &Append) {
        // A heartbeat changes no log, and some solutions accept it unchecked.
        let is_news = !append.entries.is_empty() || !self.end_of(when.node).is_current;
        if let Some(last) = append.ids().last().filter(|_| is_news) {
            self.hold(when, append.term, last);
        }
    }

    fn note_leader(&mut self, node: usize, term: i64) {
        let End { entry, is_current } = self.end_of(node);
        if is_current && entry.term < term {
            self.origins.entry(term).or_insert(entry);
        }
    }

    /// Records that a peer has this entry in this term. Later entries stay unless they conflict with it.
    fn hold(&mut self, when: When, term: i64, entry: EntryId<i64>) {
        if term >= self.peers[when.node].term {
            self.peers[when.node].term = term;
            if self.ending(self.end_of(when.node)).lacks(entry) {
                self.set_end(when, entry);
            }
        }
    }

    fn set_end(&mut self, when: When, entry: EntryId<i64>) {
        let end = &mut self.peers[when.node].end;
        end.is_current = (0..=INDEX_MAX).contains(&entry.index);
        if end.is_current && std::mem::replace(&mut end.entry, entry) != entry {
            self.record(when);
        }
    }

    fn record(&mut self, when: When) {
        if self.changes.len() < CHANGES_MAX {
            self.changes.push((when, self.peers[when.node]));
        }
    }
}
