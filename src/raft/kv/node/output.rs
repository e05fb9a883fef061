//! The values that a node hands to its driver.

use crate::ReplicaId;
use crate::kv::Answer;

/// A change to the disk. The disk holds one sequence of bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct DiskWrite {
    /// One record. The bytes are empty if nothing has to be stored, and the driver may then confirm at once.
    pub bytes: Vec<u8>,
    /// False if the record is to be appended. True if it replaces all earlier records.
    ///
    /// A replacement must be atomic: rename a new file, or use a transaction. A disk that never tears a record may
    /// append instead, and then grows without limit.
    pub replaces: bool,
}

/// The messages and replies that a confirmed write releases.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Output {
    /// The messages for other nodes.
    pub messages: Vec<Outgoing>,
    /// The replies to requests.
    pub replies: Vec<Reply>,
}

/// A message for another node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outgoing {
    /// The receiver.
    pub to: ReplicaId,
    /// The bytes for the receiver's [`Node::receive`](super::Node::receive).
    pub bytes: Vec<u8>,
}

/// The number that connects a request with its reply. A node counts from 1 again at each start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId(pub u64);

/// The reply to a request. A request gets at most one.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reply {
    /// The request.
    pub request: RequestId,
    /// The outcome of the request.
    pub outcome: Outcome,
    /// A session number with which the client can go on, if this attempt had no effect because of its numbers.
    /// The outcome is then [`Outcome::NumbersReused`], [`Answer::Forgotten`] or [`Answer::Expired`]. With the last
    /// two, an earlier attempt may have been applied, so don't send a retry again in the new session.
    pub next_session: Option<u32>,
}

/// The outcome of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    /// The store has answered.
    Answered(Answer),
    /// The membership change is committed, and the requested nodes are the voters.
    MembersChanged,
    /// This attempt had no effect, because the node does not lead or is transferring its leadership. An
    /// earlier attempt may still take effect.
    #[non_exhaustive]
    Redirect {
        /// The leader as far as the node knows, or the successor during a leadership transfer.
        leader: Option<ReplicaId>,
    },
    /// The request may or may not take effect. To find out, send the same request to the leader again.
    Unknown,
    /// The request was not applied, because its client has used the same `session` and `sequence` for a different
    /// operation. Send it again with a higher `sequence`, or in [`Reply::next_session`].
    NumbersReused,
}
