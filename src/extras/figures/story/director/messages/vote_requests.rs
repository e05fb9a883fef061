//! Keeps the vote requests of each replica's latest election.
//!
//! In a story, a timeout and the asking for votes are separate lines:
//!
//! ```text
//! A times out     # A's requests for B and C are kept here.
//! A asks B        # A copy of the request for B is delivered.
//! A times out     # The new requests replace both old ones.
//! ```

use raftarium_raft::ReplicaId;
use raftarium_sim::action::MessageId;
use raftarium_sim::view::MessageView;

use super::{is_vote_request, receiver, sender};

/// The requests for votes and pre-votes that `asks` can deliver.
#[derive(Default)]
pub(crate) struct VoteRequests {
    requests: Vec<MessageView>,
}

impl VoteRequests {
    /// Keeps any vote requests among a replica's new messages, in place of its earlier ones.
    pub(crate) fn keep(&mut self, candidate: ReplicaId, sent: &[MessageView]) {
        if sent.iter().any(is_vote_request) {
            self.forget(candidate);
            self.requests
                .extend(sent.iter().copied().filter(is_vote_request));
        }
    }

    pub(crate) fn find(&self, candidate: ReplicaId, voter: ReplicaId) -> Option<MessageView> {
        let mut requests = self.requests.iter().copied();
        requests.find(|request| sender(request) == candidate && receiver(request) == voter)
    }

    pub(super) fn contains(&self, id: MessageId) -> bool {
        self.requests.iter().any(|request| request.id == id)
    }

    /// Forgets a replica's vote requests, so that no later `asks` can deliver them.
    pub(crate) fn forget(&mut self, candidate: ReplicaId) {
        self.requests.retain(|request| sender(request) != candidate);
    }

    pub(crate) fn clear(&mut self) {
        self.requests.clear();
    }
}
