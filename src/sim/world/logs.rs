//! All logs side by side: where they differ, and what a window of them holds.

use raftarium_raft::{Log, LogIndex, Payload, ReplicaId};

use super::World;
use super::capture::known;
use super::refused::Refused;
use crate::server::Server;
use crate::view::short::short;
use crate::view::{EntryView, LogRange, LogsView, TermRun, View};

/// Of more terms than this only the newest are told.
const RUNS_MAX: usize = 256;
/// Where a rule is broken, two logs may be equal behind a place where they differ: so far back
/// from their ends they are compared entry by entry.
const SCAN_MAX: u64 = 512;

/// What [`World::log_window`] says of an index beyond the end of a log.
const BEYOND: i64 = 0;
/// And of one that is in the snapshot only.
const COMPACTED: i64 = -1;

impl World {
    /// All logs side by side.
    pub fn logs(&self) -> LogsView {
        let running = |server: &&Server| server.volatile().is_some();
        let any_runs = self.servers.iter().any(|server| running(&server));
        let compared = || (self.servers.iter()).filter(|server| !any_runs || running(server));
        // The log that would win an election, §5.4.1; of several the first.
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

    /// The same, with what the entries of the logs hold ([`LogView::commands`](crate::view::LogView)).
    pub fn view_with_commands(&self) -> View {
        let mut view = self.view();
        for replica in &mut view.replicas {
            let (id, log) = (replica.id, &mut replica.log);
            log.commands = Some(commands(self.server(id), log.first_index, log.terms.len()));
        }
        view
    }

    /// For each replica, in the order of their numbers, what is at `count` indices from `first`
    /// on: twice the term of the entry, and one more if it holds a configuration; 0 beyond the end
    /// of the log; −1 where only the snapshot has it.
    pub fn log_window(&self, first: LogIndex, count: usize) -> Vec<i64> {
        let cells = self.servers.iter().flat_map(|server| {
            let log = server.log();
            (first.0..)
                .take(count)
                .map(move |index| cell(log, LogIndex(index)))
        });
        cells.collect()
    }

    /// What the log of a replica holds at `count` indices from `first` on, each in so few letters that a
    /// cell has room for them: `x=1` sets a key, `x=–` removes it, `x=1→2` sets it if it holds 1, `x?`
    /// reads it; `R1–R3` are the voters of a configuration, after `→` the new ones; `no-op`. Long keys and
    /// values are cut. Empty where there is no entry.
    ///
    /// # Errors
    /// [`Refused::NoSuchReplica`].
    pub fn log_commands(
        &self,
        id: ReplicaId,
        first: LogIndex,
        count: usize,
    ) -> Result<Vec<String>, Refused> {
        Ok(commands(known(self, id)?, first, count))
    }

    /// An entry of a replica's log, if it is there.
    ///
    /// # Errors
    /// [`Refused::NoSuchReplica`].
    pub fn entry(&self, id: ReplicaId, index: LogIndex) -> Result<Option<EntryView>, Refused> {
        Ok(known(self, id)?.log().get(index).map(EntryView::of))
    }
}

/// Where both logs have an entry, and not of the same term.
fn difference(one: &Log, other: &Log, flawed: bool) -> Option<LogRange> {
    let first = one.first_index().max(other.first_index()).0;
    let last = one.last_index().min(other.last_index()).0;
    let differ = |index: u64| one.term_at(LogIndex(index)) != other.term_at(LogIndex(index));
    let scan = if flawed { SCAN_MAX } else { 0 };
    let mut found: Option<LogRange> = None;
    let mut index = last;
    // By the Log Matching Property (§5.3) nothing before an equal entry differs.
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

/// The terms of a log, oldest first, each with the first index that is of it.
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

/// What the log of a replica has at so many indices from `first` on, in a few letters each.
fn commands(server: &Server, first: LogIndex, count: usize) -> Vec<String> {
    let log = server.log();
    let entries = (first.0..)
        .take(count)
        .map(|index| log.get(LogIndex(index)));
    entries
        .map(|entry| entry.map(short).unwrap_or_default())
        .collect()
}
