//! The errors of a node.

use serde::{Serialize, Serializer};

use crate::kv::NotASnapshot;
use crate::{Refusal, ReplicaId, SNAPSHOT_BYTES_MAX, StartError};

/// The reason why a call of a node failed. The call has changed nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NodeError {
    /// A field of the configuration or of a request is invalid.
    #[error("{field}: {problem}")]
    #[non_exhaustive]
    Invalid {
        /// The name of the field.
        field: &'static str,
        /// A description of the problem, for people.
        problem: String,
    },
    /// The settings are invalid, or the records hold a state that no replica can have written.
    #[error(transparent)]
    Start(#[from] StartError),
    /// A stored record cannot be used.
    #[error("the record at byte {offset} {cause}{}", in_parentheses(detail.as_deref()))]
    #[non_exhaustive]
    Record {
        /// The offset in the stored bytes at which the record begins.
        offset: usize,
        /// The problem with the record.
        cause: BytesError,
        /// A description of the field that differs, if the record belongs to another cluster and names its fields.
        detail: Option<String>,
    },
    /// A message cannot be used.
    #[error("the message {0}")]
    Message(BytesError),
    /// A message is intact, but no correct node would have sent it.
    #[error("the message was refused: {0}")]
    Refused(Refusal),
    /// A stored or received snapshot does not hold a store.
    #[error(transparent)]
    Snapshot(#[from] NotASnapshot),
    /// Too many requests, or too many bytes of them, wait for a reply. The caller may try again later.
    #[error("too many requests are waiting; try again later")]
    Busy,
    /// The members can't be changed yet, because the leader must first commit an earlier change or the first
    /// entry of its term, or is transferring its leadership. Or the requested voters would have no majority
    /// without members that are [silent](super::FollowerStatus::silent_ticks) or
    /// [stranded](super::FollowerStatus::stranded). The caller may try again later.
    #[error(
        "the leader cannot change the members yet: too many of these voters are silent or stranded (see \
         followers in the status), or a change of members or of the leader is in progress; try again later"
    )]
    ChangeTooEarly,
    /// The driver called `confirm_write` without a write from `take_write` in progress.
    #[error("there is no write to confirm")]
    NoWrite,
    /// A compare-and-set would fail, and its session has no room to keep the value that it would find. An earlier
    /// attempt may still take effect. A client's next write releases the answer that its session keeps.
    #[error(
        "this cas would fail, and sessions may keep only {bytes_max} bytes of answers (answer_bytes_max); \
         get the value first. A client's next write releases its answer, and a restart may raise the limit"
    )]
    #[non_exhaustive]
    AnswersFull {
        /// The node's `answer_bytes_max`.
        bytes_max: u32,
    },
}

/// The store and its sessions are too large for a snapshot. That needs a log that was written without
/// `answer_bytes_max`. The error is serialised as its message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "a snapshot would take up to {bytes} bytes, but the limit is {SNAPSHOT_BYTES_MAX}, so the log grows; \
     a write by each client whose last cas failed releases the value that its session keeps"
)]
#[non_exhaustive]
pub struct SnapshotError {
    /// An upper bound on the size of the snapshot.
    pub bytes: u64,
}

/// The reason why a message or a record cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BytesError {
    /// The bytes are something else, such as a record in place of a message.
    #[error("has an unknown format")]
    Foreign,
    /// A later version of the library has written the bytes.
    #[error("has format version {0}, which this library cannot read")]
    Version(u8),
    /// The end is missing.
    #[error("is cut short")]
    Truncated,
    /// The checksum is wrong.
    #[error("is damaged: its checksum is wrong")]
    Checksum,
    /// The checksum is correct, but no node would have written these contents.
    #[error("is malformed")]
    Malformed,
    /// The bytes were written with another cluster name, other initial voters or other limits.
    #[error("belongs to another cluster: the name, the initial voters or the size limits differ")]
    OtherCluster,
    /// The bytes belong to this other node of the cluster.
    #[error("belongs to another node, {0}")]
    OtherNode(ReplicaId),
    /// The record does not follow the record before it.
    #[error(
        "is out of order, or the record before it is missing; two running nodes may have shared this disk, \
         for example in two tabs"
    )]
    OutOfOrder,
}

impl NodeError {
    pub(super) fn invalid(field: &'static str, problem: impl Into<String>) -> Self {
        let problem = problem.into();
        Self::Invalid { field, problem }
    }
}

impl Serialize for SnapshotError {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

fn in_parentheses(detail: Option<&str>) -> String {
    detail.map_or_else(String::new, |detail| format!(" ({detail})"))
}
