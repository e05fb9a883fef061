//! The state that the judge keeps for each node.

use super::alarm::Alarm;
use super::disk::Disk;
use super::message::Lines;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Status {
    #[default]
    Down,
    Running,
    Paused,
}

#[derive(Debug, Default)]
pub(super) struct Node {
    pub(super) lines: Lines,
    pub(super) status: Status,
    pub(super) init: Option<Init>,
    /// True if the node has stored data that survives a kill.
    pub(super) keeps: bool,
    pub(super) disk: Disk,
    pub(super) alarm: Alarm,
    /// The time by which the node's clock is behind, because a named test has stopped it.
    pub(super) lag_us: u64,
    /// The time by which the node's clock is ahead, because a user has made the node time out.
    pub(super) lead_us: u64,
    pub(super) forced_timeout: Option<ForcedTimeout>,
    /// The time at which the node last got a message.
    pub(super) handled_us: u64,
    /// A decaying count of the node's messages to other nodes, in which older messages weigh less.
    pub(super) sent: u64,
    /// The time at which the node last sent a message.
    pub(super) spoke_us: u64,
    /// The number of client requests that were sent to the node since `spoke_us`.
    pub(super) asked: u64,
    /// The latest time at which any message that this node has received was sent.
    pub(super) news_us: u64,
    /// The number of messages that the node has received from other nodes.
    pub(super) received: u64,
    /// The number of messages that the node has sent to other nodes.
    pub(super) sent_total: u64,
    pub(super) long_log: Option<LongLog>,
}

/// A user's request that a node time out, which has not made the node send anything yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct ForcedTimeout {
    /// The node's `sent_total` at the time of the request.
    pub(super) sent_total: u64,
    /// The time that the node's clock may still skip.
    pub(super) left_us: u64,
}

/// An `init` that a node has not answered yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Init {
    pub(super) msg_id: u64,
    pub(super) sent_us: u64,
}

/// The current period in which a node's log has been too long.
#[derive(Clone, Copy, Debug)]
pub(super) struct LongLog {
    pub(super) since_us: u64,
    /// The last index of the node's snapshot when the period began.
    pub(super) snapshot: u64,
}

/// A node that has not written `done` for its input yet, in lock-step.
#[derive(Debug)]
pub(super) struct Busy {
    pub(super) node: usize,
    pub(super) input: String,
    /// True if the input is a message, and a timer of the node was due too. The node may then handle both.
    pub(super) is_double: bool,
}
