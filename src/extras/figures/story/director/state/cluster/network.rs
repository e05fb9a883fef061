//! Answers questions about a story's network.
//!
//! A message from A reaches B unless one of three things prevents it:
//!
//! - B has crashed.
//! - The link in that direction is cut, as by `cut A -> B`.
//! - A and B are on different sides of a split, as after `split A | B C`.

use raftarium_raft::{Body, ReplicaId};
use raftarium_sentence::sentence;
use raftarium_sim::view::{BodyView, MessageView};

use super::Cluster;
use crate::story::director::Outcome;

impl Cluster<'_> {
    pub(crate) fn can_reach(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.check_reach(from, to).is_ok()
    }

    /// Fails with the reason if a message would not arrive now.
    pub(crate) fn check_reach(&self, from: ReplicaId, to: ReplicaId) -> Outcome {
        let name = self.name(from);
        let other = self.name(to);
        self.check_running(to)?;
        if self.is_cut(from, to) {
            return Err(sentence!(is_cut, name, other));
        }
        if self.side(from) != self.side(to) {
            return Err(sentence!(is_split, name, other));
        }
        Ok(())
    }

    pub(crate) fn is_cut(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.cuts.contains(&(from, to))
    }

    /// Identifies the side of a split on which a replica is, by the lowest ID on that side.
    pub(crate) fn side(&self, id: ReplicaId) -> ReplicaId {
        let place = |id| self.sides.iter().position(|side| side.contains(&id));
        self.all()
            .find(|&other| place(other) == place(id))
            .unwrap_or(id)
    }

    /// Returns the contents of a message between replicas, while it is in flight.
    pub(crate) fn body(&self, message: &MessageView) -> Option<Body> {
        match self.world.message_detail(message.id)?.body {
            BodyView::Raft(body) => Some(body),
            BodyView::Client(_) => None,
        }
    }
}
