//! A summary of all logs, from which a caller can choose the part to display.

use raftarium_raft::{LogIndex, ReplicaId, Term};
use serde::Serialize;

/// A summary of all logs at one moment. `newest`, `differ` and `runs` ignore the logs of crashed replicas,
/// unless all replicas have crashed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LogsView {
    /// The replica with the most up-to-date log (§5.4.1).
    pub newest: ReplicaId,
    /// The lowest index that any log still holds, including the logs of crashed replicas.
    pub first_index: LogIndex,
    /// The highest index that any log holds, including the logs of crashed replicas.
    pub last_index: LogIndex,
    /// The range in which some log has a different term than the most up-to-date log, or `None` if every log
    /// is a prefix of that log.
    pub differ: Option<LogRange>,
    /// The first index and term of each run of same-term entries in the most up-to-date log, oldest first.
    /// Only the newest 256 runs are listed.
    pub runs: Vec<TermRun>,
}

/// An inclusive range of log indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LogRange {
    /// The first index of the range.
    pub first_index: LogIndex,
    /// The last index of the range.
    pub last_index: LogIndex,
}

/// A run of consecutive entries with the same term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TermRun {
    /// The index of the run's first entry.
    pub first_index: LogIndex,
    /// The term of the run's entries.
    pub term: Term,
}

/// The moment at which a step of a scenario's narration was reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct StoryMoment {
    /// The number of events that had happened.
    pub events: u64,
    /// The virtual time, in microseconds.
    pub at_us: u64,
}
