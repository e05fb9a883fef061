//! Remembers each leader's commits. A bug or a lost disk can make two histories, so an index may have several.
//!
//! A replica knows only its commit index, and forgets it in a crash. The answer to `? entry 1 is committed` also says
//! who committed the entry, and why. If A counts a majority for entry 3, and so raises its commit index from 0 to 3,
//! the ledger gets three commits, each with entry 3 as the `counted` one.

use std::collections::BTreeMap;

use raftarium_raft::{LogIndex, Position, ReplicaId};
use raftarium_sim::view::EntryView;

use super::Cluster;

/// The commits of a story.
#[derive(Default)]
pub(crate) struct Ledger {
    /// The first commit of each different entry, by index.
    commits: BTreeMap<u64, Vec<Commit>>,
    /// The commit index that each leader has reached in each of its terms.
    reached: BTreeMap<(ReplicaId, u64), u64>,
    /// Each replica's commit index at the end of the history.
    inherited: Vec<(ReplicaId, u64)>,
}

/// The commit of one entry, with the facts that decided it.
pub(crate) struct Commit {
    pub(crate) entry: EntryView,
    pub(crate) leader: ReplicaId,
    pub(crate) leader_term: u64,
    /// The entry whose copies the leader has counted: this one, or a later one.
    pub(crate) counted: Position,
    /// True if the commit belongs to the history: the hidden run that produces the story's first logs.
    pub(crate) is_from_history: bool,
}

impl Ledger {
    /// Records that a leader has just raised its commit index to `last`.
    pub(crate) fn record(&mut self, cluster: &Cluster, leader: ReplicaId, last: LogIndex) {
        let leader_term = cluster.term(leader);
        let first = match self.reached.insert((leader, leader_term), last.0) {
            Some(previous) if previous < last.0 => previous + 1,
            // This is the term's first commit, or the leader has lost its disk and leads the same term again.
            // Entries that an earlier leader has committed are skipped by `add_if_new`.
            _ => 1,
        };
        let log = &cluster.world.disk_of(leader).log;
        let counted = Position {
            term: log.term_at(last).unwrap_or_default(),
            index: last,
        };
        for entry in (first..=last.0).filter_map(|index| cluster.entry(leader, index)) {
            self.add_if_new(Commit {
                entry,
                leader,
                leader_term,
                counted,
                is_from_history: false,
            });
        }
    }

    fn add_if_new(&mut self, commit: Commit) {
        let known = self.commits.entry(commit.entry.index.0).or_default();
        if known.iter().all(|other| other.entry != commit.entry) {
            known.push(commit);
        }
    }

    /// Marks all commits so far as part of the history.
    pub(crate) fn end_history(&mut self, cluster: &Cluster) {
        self.inherited = cluster
            .all()
            .map(|id| (id, cluster.commit_index(id)))
            .collect();
        for commit in self.commits.values_mut().flatten() {
            commit.is_from_history = true;
        }
    }

    /// True if the history has committed a replica's entry, and the replica has the commit index that it got there.
    pub(crate) fn history_decides(&self, cluster: &Cluster, id: ReplicaId, index: u64) -> bool {
        let own = cluster.entry(id, index);
        let is_inherited =
            |commit: &Commit| commit.is_from_history && own.as_ref() == Some(&commit.entry);
        // A leader that does not know of the commit has a reason of its own, such as the entry's term.
        cluster.is_running(id)
            && !cluster.leads(id)
            && self.at(index).iter().any(is_inherited)
            && self.inherited.contains(&(id, cluster.commit_index(id)))
    }

    /// Returns the commits at an index, the oldest first. A correct cluster has at most one.
    pub(crate) fn at(&self, index: u64) -> &[Commit] {
        self.commits.get(&index).map_or(&[], Vec::as_slice)
    }

    /// Iterates over all commits, by their indexes.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Commit> {
        self.commits.values().flatten()
    }

    pub(crate) fn last_index(&self) -> Option<u64> {
        self.commits.keys().next_back().copied()
    }

    /// True if the leader of a later term has committed an entry.
    pub(crate) fn has_commit_after(&self, term: u64) -> bool {
        self.reached.keys().any(|&(_, other)| other > term)
    }
}
