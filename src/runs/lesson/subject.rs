//! The things that a lesson step's text is about. The page highlights them in its picture of the cluster, and
//! dims the rest.

use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::scenario::Party;
use serde::{Deserialize, Serialize};

/// A part of the picture of the cluster that a lesson step can highlight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
#[cfg_attr(
    target_family = "wasm",
    derive(tsify::Tsify),
    tsify(rename = "StepSubject")
)]
pub enum Subject {
    /// The learner, who is drawn as the client.
    Client,
    /// A replica.
    Replica(ReplicaId),
    /// An entry in the log of a replica.
    Cell {
        /// The replica whose log holds the entry.
        replica: ReplicaId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// The messages that are in flight on a link, or were just lost there.
    Message {
        /// The sender, or `None` for any sender.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(target_family = "wasm", tsify(type = "number | \"client\""))]
        from: Option<Party>,
        /// The receiver, or `None` for any receiver.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(target_family = "wasm", tsify(type = "number | \"client\""))]
        to: Option<Party>,
    },
}

impl Subject {
    /// Returns the replicas that this subject names.
    pub(super) fn replicas(self) -> impl Iterator<Item = ReplicaId> {
        let parties = match self {
            Self::Client => [None, None],
            Self::Replica(replica) | Self::Cell { replica, .. } => {
                [Some(Party::Replica(replica)), None]
            }
            Self::Message { from, to } => [from, to],
        };
        parties.into_iter().filter_map(|party| match party {
            Some(Party::Replica(replica)) => Some(replica),
            _ => None,
        })
    }
}
