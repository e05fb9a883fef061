//! A side-by-side view of all logs: where they differ, and the contents of a range of indexes.

use raftarium_raft::{Log, LogIndex, Payload, ReplicaId};

use super::World;
use super::capture::known;
use super::refused::Refused;
use crate::server::Server;
use crate::view::short::short;
use crate::view::{EntryView, LogRange, LogsView, TermRun};

/// The maximum number of terms reported for a log. Only the newest terms are included.
const RUNS_MAX: usize = 256;
/// The number of entries at the end of two logs that are compared one by one if a flaw is or was enabled.
/// With a flaw, logs may agree again after an index at which they differ.
const SCAN_MAX: u64 = 512;

/// The value that [`World::log_window`] returns for an index beyond the end of a log.
const BEYOND: i64 = 0;
/// The value that `World::log_window` returns for an index that only the snapshot covers.
const COMPACTED: i64 = -1;

impl World {
    /// Returns the range of indexes that all logs span together, the terms of the most up-to-date log, and
    /// the range in which other logs conflict with that log. Crashed replicas count only for the first range,
    /// unless all replicas have crashed.
    pub fn logs(&self) -> LogsView {
        let running = |server: &&Server| server.volatile().is_some();
        let any_runs = self.servers.iter().any(|server| running(&server));
        let compared = || (self.servers.iter()).filter(|server| !any_runs || running(server));
        // Find the most up-to-date log (§5.4.1). On a tie, take the first replica.
        let newest = compared().rev().max_by_key(|server| {
            let last = server.log().last();
            (last.term, last.index)
        });
        let newest = newest.unwrap_or(&self.servers[0]);
        let log = newest.log();
        let flawed = self.flaws().any_ever();
        let differ = compared()
            .filter_map(|other| difference(log, other.log(), flawed))
            .reduce(|a, b| LogRange {
                first_index: a.first_index.min(b.first_index),
                last_index: a.last_index.max(b.last_index),
            });
        let logs = || self.servers.iter().map(Server::log);
        LogsView {
            newest: newest.id(),
            first_index: logs().map(Log::first_index).min().unwrap_or_default(),
            last_index: logs().map(Log::last_index).max().unwrap_or_default(),
            differ,
            runs: runs(log),
        }
    }

    /// Returns `count` numbers for each replica, one per log index from `first` on, concatenated in the order
    /// of the replica IDs. Each number is:
    ///
    /// - twice the entry's term, plus one if the entry holds a configuration;
    /// - 0 if the index is beyond the end of the log;
    /// - −1 if only the snapshot covers the index.
    pub fn log_window(&self, first: LogIndex, count: usize) -> Vec<i64> {
        let cells = self.servers.iter().flat_map(|server| {
            let log = server.log();
            (first.0..)
                .take(count)
                .map(move |index| cell(log, LogIndex(index)))
        });
        cells.collect()
    }

    /// Returns abbreviations of `count` entries of a replica's log, starting at index `first`, short enough
    /// to fit in a cell. `x=1` sets a key, `x=–` removes it, `x=1→2` sets it if it holds 1, and `x?` reads
    /// it. `R1–R3` lists the voters of a configuration, with the new voters after `→`. An empty entry is
    /// `no-op`. Long keys and values are truncated. The string is empty where there is no entry.
    ///
    /// # Errors
    /// Returns [`Refused::NoSuchReplica`] if the replica does not exist.
    pub fn log_commands(
        &self,
        id: ReplicaId,
        first: LogIndex,
        count: usize,
    ) -> Result<Vec<String>, Refused> {
        Ok(commands(known(self, id)?, first, count))
    }

    /// Returns the entry at `index` in a replica's log, if there is one.
    ///
    /// # Errors
    /// Returns [`Refused::NoSuchReplica`] if the replica does not exist.
    pub fn entry(&self, id: ReplicaId, index: LogIndex) -> Result<Option<EntryView>, Refused> {
        Ok(known(self, id)?.log().get(index).map(EntryView::of))
    }
}

/// Returns the range of indexes at which both logs have entries but with different terms, if any.
fn difference(one: &Log, other: &Log, flawed: bool) -> Option<LogRange> {
    let first = one.first_index().max(other.first_index()).0;
    let last = one.last_index().min(other.last_index()).0;
    let differ = |index: u64| one.term_at(LogIndex(index)) != other.term_at(LogIndex(index));
    let scan = if flawed { SCAN_MAX } else { 0 };
    let mut found: Option<LogRange> = None;
    let mut index = last;
    // By the Log Matching Property (§5.3), the logs cannot differ before an entry on which they agree.
    while index >= first.max(1) && (last - index < scan || differ(index)) {
        if differ(index) {
            let end = found.map_or(LogIndex(index), |it| it.last_index);
            found = Some(LogRange {
                first_index: LogIndex(index),
                last_index: end,
            });
        }
        index -= 1;
    }
    found
}

/// Returns the newest terms in a log, oldest first, each with the index of its first entry.
fn runs(log: &Log) -> Vec<TermRun> {
    let mut runs = Vec::new();
    let mut index = log.last_index();
    while index >= log.first_index()
        && runs.len() < RUNS_MAX
        && let Some(term) = log.term_at(index)
    {
        let first_index = log
            .first_index_of_term_at(index)
            .unwrap_or(index)
            .max(log.first_index());
        runs.push(TermRun { first_index, term });
        let Some(before) = first_index.0.checked_sub(1) else {
            break;
        };
        index = LogIndex(before);
    }
    runs.reverse();
    runs
}

fn cell(log: &Log, index: LogIndex) -> i64 {
    if index > log.last_index() {
        return BEYOND;
    }
    let Some(entry) = log.get(index) else {
        return COMPACTED;
    };
    let configuration = matches!(entry.payload, Payload::Membership(_));
    i64::try_from(entry.term.0).unwrap_or(i64::MAX / 2) * 2 + i64::from(configuration)
}

/// Returns abbreviations of `count` entries of a replica's log, starting at index `first`.
fn commands(server: &Server, first: LogIndex, count: usize) -> Vec<String> {
    let log = server.log();
    let entries = (first.0..)
        .take(count)
        .map(|index| log.get(LogIndex(index)));
    entries.map(|entry| entry.map_or_default(short)).collect()
}
