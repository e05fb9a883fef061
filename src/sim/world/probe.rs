//! Direct accessors for the analysis tools in the `lab` package. They need more than a view provides, and
//! building a view after every event would be too slow.

use raftarium_raft::{Durable, LogIndex, Membership, Position, Replica, ReplicaId, Term};

use super::World;
use crate::view::{DecisionView, Endpoint};

impl World {
    /// Returns a replica's durable state, from which it would restart after a crash.
    #[doc(hidden)]
    pub fn disk_of(&self, id: ReplicaId) -> &Durable {
        &self.server(id).disk().durable
    }

    /// Returns a replica and its last applied index, or `None` if it has crashed.
    #[doc(hidden)]
    pub fn memory_of(&self, id: ReplicaId) -> Option<(&Replica, LogIndex)> {
        let volatile = self.server(id).volatile()?;
        Some((&volatile.replica, volatile.last_applied))
    }

    /// Returns the index up to which a replica knew its durable entries to be committed when it last crashed.
    #[doc(hidden)]
    pub fn commit_at_crash(&self, id: ReplicaId) -> LogIndex {
        self.server(id).commit_at_crash
    }

    /// Returns a replica's latest decision to refuse a vote or to reject entries, unless its term or its log
    /// has changed since, or it has crashed.
    #[doc(hidden)]
    pub fn current_refusal(&self, id: ReplicaId) -> Option<&DecisionView> {
        self.server(id).volatile()?.current_refusal()
    }

    /// Returns a replica, or `None` if it has crashed or is paused.
    #[doc(hidden)]
    pub fn running_replica(&self, id: ReplicaId) -> Option<&Replica> {
        Some(&self.server(id).running()?.replica)
    }

    /// True if both replicas are running and neither direction between them is cut or clogged.
    #[doc(hidden)]
    pub fn can_talk(&self, one: ReplicaId, other: ReplicaId) -> bool {
        let links = &self.network.links;
        let reaches = |from, to| {
            self.server(from).is_running()
                && (from == to || !(links.is_cut(from, to) || links.is_clogged(from, to)))
        };
        reaches(one, other) && reaches(other, one)
    }

    /// Returns the position of the newest committed entry, and the configuration under which its copies were
    /// counted.
    #[doc(hidden)]
    pub fn newest_committed(&self) -> Option<(Position, &Membership)> {
        self.observers.checkers.newest_committed()
    }

    /// Returns the term of the entry that is committed at an index, if the checkers remember one.
    pub(crate) fn committed_term(&self, index: LogIndex) -> Option<Term> {
        self.observers.checkers.committed_term(index)
    }

    /// Returns the index of the newest applied entry that repeats an earlier command, or zero.
    #[doc(hidden)]
    pub fn newest_repeat(&self) -> LogIndex {
        self.observers.checkers.newest_repeat()
    }

    /// Returns the approximate maximum time, in microseconds, for one message between replicas plus the write
    /// that it causes on the slowest disk. Uses the network's default latency, and ignores the settings of
    /// single links.
    #[doc(hidden)]
    pub fn hop_us(&self) -> u64 {
        // No replica has a link to itself, so this yields the network's default quality.
        let someone = Endpoint::Replica(ReplicaId(1));
        let quality = self.network.links.quality_of(someone, someone);
        let writes_us = self.servers.iter().map(|it| it.disk().latency_us_max());
        quality.latency.us_max() + writes_us.max().unwrap_or(0)
    }

    /// Cancels the scenario's remaining timed actions. A recording cannot express this, so the world can no
    /// longer be replayed.
    #[doc(hidden)]
    pub fn cancel_timed_actions(&mut self) {
        self.schedule.cancel_timed();
    }
}
