//! A replica as a story's picture shows it: its role, term, log and store.
//!
//! An event lists a [`ReplicaChange`] for each replica that it affects. If a log had the terms `1 2 2` and now has
//! `1 3`, then `kept` is 1, and `appended` is the entry of term 3. Applying the changes in order gives the complete
//! log, in a `ReplicaState`.

use std::sync::Arc;

use raftarium_raft::{Membership, ReplicaId};
use raftarium_sentence::Text;
use raftarium_sim::view::RoleKind;

/// The new state of a replica. Only the log is given as a difference, so that long stories stay small.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaChange {
    /// The replica.
    pub id: u16,
    /// Its role, unless it has crashed.
    pub role: Option<RoleKind>,
    /// Its term.
    pub term: u64,
    /// The number of a candidate's votes.
    pub votes: Option<usize>,
    /// The lowest replica on its side of a split network. All replicas have 1 if the network is not split.
    pub side: u16,
    /// The replicas that its messages don't reach, because the link is cut.
    pub cut_to: Vec<u16>,
    /// The latest configuration in its log. A story without spares and changes shows none.
    pub configuration: Option<Arc<Membership>>,
    /// The number of entries at the start of its log that stay, from index 1.
    pub kept: usize,
    /// The entries after those. Entries that a snapshot covers are listed too.
    pub appended: Vec<StoryEntry>,
    /// Its commit index; for a crashed replica, the one before the crash.
    pub commit: u64,
    /// The last index that its snapshot covers, or 0.
    pub snapshot: u64,
    /// The first keys of its store, with their values.
    pub store: Vec<(String, String)>,
    /// The number of all keys.
    pub keys: usize,
}

impl ReplicaChange {
    /// Returns the replica's seat, as far as it knows.
    pub(in crate::story) fn seat(&self) -> Seat {
        self.configuration
            .as_ref()
            .map_or(Seat::Voter, |own| Seat::of(ReplicaId(self.id), own))
    }

    /// Returns the number of entries in the log.
    pub(in crate::story) fn length(&self) -> usize {
        self.kept + self.appended.len()
    }
}

/// A replica with its complete log, rebuilt from its changes.
pub(in crate::story) struct ReplicaState {
    /// The latest change, which has the present role, term, commit index and store.
    pub latest: ReplicaChange,
    /// All entries from index 1, including those that a snapshot covers.
    pub log: Vec<StoryEntry>,
}

impl ReplicaState {
    /// Starts from a replica's first change, which lists its whole log.
    pub(in crate::story) fn new(first: &ReplicaChange) -> Self {
        Self {
            latest: first.clone(),
            log: first.appended.clone(),
        }
    }

    pub(in crate::story) fn apply(&mut self, change: &ReplicaChange) {
        self.log.truncate(change.kept);
        self.log.extend_from_slice(&change.appended);
        self.latest.clone_from(change);
    }

    /// Returns the change that leaves the replica as it is: it keeps the whole log, and repeats all other fields.
    pub(in crate::story) fn no_change(&self) -> ReplicaChange {
        ReplicaChange {
            kept: self.log.len(),
            appended: Vec::new(),
            ..self.latest.clone()
        }
    }
}

/// A replica's place in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Seat {
    /// It counts for majorities, in either half of a joint configuration.
    Voter,
    /// It gets the log, but has no vote.
    Learner,
    /// It is not a member.
    Outside,
}

impl Seat {
    pub(in crate::story) fn of(id: ReplicaId, configuration: &Membership) -> Self {
        if configuration.votes(id) {
            Self::Voter
        } else if configuration.contains(id) {
            Self::Learner
        } else {
            Self::Outside
        }
    }
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryEntry {
    /// The entry's term.
    pub term: u64,
    /// Its command in short, such as `x=1`.
    pub command: Text,
}
