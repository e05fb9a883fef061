//! Records that a candidate has [caught up](crate::scenario::Scenario::candidates_catch_up). A reader of the paper
//! expects such a candidate to lose, so the page and the command line report it.

use raftarium_raft::{Body, Effects, Input, ReplicaId, Term};
use serde::Serialize;

use super::volatile::Volatile;

/// The least time for which a fetch is reported, so that a reader also sees it if the candidate loses at once.
const REPORTED_US_MIN: u64 = 3_000_000;

/// A candidate has added entries or a snapshot from a voter to its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct CandidateFetch {
    /// The candidate.
    pub replica: ReplicaId,
    /// The voter that sent the entries.
    pub from: ReplicaId,
    /// The candidate's term at that time.
    pub term: Term,
    /// The virtual time, in microseconds.
    pub at_us: u64,
}

/// A replica's latest fetch.
#[derive(Clone, Copy, Debug)]
pub(super) struct LatestFetch {
    fetch: CandidateFetch,
    /// True if the replica has followed a leader since, so that the fetch does not explain a later victory.
    has_followed: bool,
}

/// Returns the sender of the input, if the input answers a candidate's request for entries.
pub(super) fn supplier(input: &Input) -> Option<ReplicaId> {
    let Input::Receive(message) = input else {
        return None;
    };
    matches!(
        message.body,
        Body::FetchedEntries { .. } | Body::FetchedSnapshot { .. }
    )
    .then_some(message.from)
}

impl Volatile {
    /// Returns the replica's latest fetch, if it is recent or the replica has followed no leader since.
    pub(crate) fn reported_fetch(&self, now_us: u64) -> Option<CandidateFetch> {
        let LatestFetch {
            fetch,
            has_followed,
        } = self.latest_fetch?;
        (!has_followed || now_us < fetch.at_us + REPORTED_US_MIN).then_some(fetch)
    }

    /// Updates the latest fetch after a step, whose input had this [`supplier`].
    pub(super) fn note_fetch(
        &mut self,
        supplier: Option<ReplicaId>,
        effects: &Effects,
        now_us: u64,
    ) {
        if let Some(from) = supplier
            && (!effects.write.append.is_empty() || effects.restore.is_some())
        {
            let fetch = CandidateFetch {
                replica: self.replica.id(),
                from,
                term: self.replica.term(),
                at_us: now_us,
            };
            self.latest_fetch = Some(LatestFetch {
                fetch,
                has_followed: false,
            });
        } else if let Some(latest) = &mut self.latest_fetch {
            latest.has_followed |= self
                .replica
                .leader()
                .is_some_and(|leader| leader != self.replica.id());
        }
    }
}
