//! The outputs of a server: packets, alarms and facts.
//!
//! Outputs are passed on one at a time, as soon as they arise, rather than collected. The checkers must
//! compare a fact with the disks as they are *at that moment*, and the order of the outputs determines both
//! the order of scheduled events and the digest. So [`Output`] is a server's only output channel, and it must
//! not drop anything.

use raftarium_raft::kv::{Answer, ClientId, Command, Logged};
use raftarium_raft::{
    self as raft, Effects, Entries, Entry, Input, LogIndex, Message, Position, ReplicaId, Term,
};

use super::Server;
use crate::network::packet::Body;
use crate::scenario::action::MessageId;
use crate::schedule::Alarm;
use crate::view::{Endpoint, RoleKind};

/// Receives the packets, alarms and facts that a server produces.
pub(crate) trait Output {
    /// Sends a message from the server.
    fn packet(&mut self, from: &Server, to: Endpoint, body: Body);

    /// Sets an alarm to fire at `at_us`, replacing its previous setting. `None` cancels the alarm.
    fn alarm(&mut self, alarm: Alarm, at_us: Option<u64>);

    /// Reports something that happened at a server. `server` is in the state right after that event.
    fn fact(&mut self, server: &Server, fact: Fact<'_>);
}

/// Something that happened at a server, reported to the world's observers.
#[derive(Debug)]
pub(crate) enum Fact<'a> {
    /// The server has started from the contents of its disk.
    Started,
    /// The replica has taken a step, whose effects have not left the server yet.
    Stepped(Stepped<'a>),
    /// A step has become durable. This is reported only for steps that matter to the checkers; see
    /// `Pending::changes_facts`.
    Durable(&'a Pending),
    /// The server is about to execute a step's effects, beginning with its messages.
    Released {
        /// The number of the step since the replica last started, or zero if the effects did not come from
        /// the replica.
        step: u64,
    },
    /// The disk has completed all requested writes.
    DiskIdle,
    /// A crash has interrupted a disk write, and the first `intact` of its `records` records survived. This
    /// is not reported if the crash action discards the write outright.
    WriteInterrupted { intact: u32, records: u32 },
    /// The store has applied an entry.
    Applied {
        entry: &'a Entry,
        /// The result of the entry's command, if it held one.
        command: Option<Applied<'a>>,
    },
    /// The store has been restored from a snapshot that another replica sent.
    Restored { last: Position },
    /// The server has taken a snapshot.
    SnapshotTaken { index: LogIndex, bytes: u64 },
    /// The server answers a client.
    Answered {
        client: ClientId,
        sequence: u64,
        answer: Answer,
        /// The last log index that the answer reflects, or zero if the request was rejected without
        /// consulting the log.
        index: LogIndex,
    },
    /// The server answers a read that bypassed the log, from its store at `index`.
    ReadServed {
        /// The server's own ID for the read.
        name: u64,
        command: &'a Command,
        answer: Answer,
        index: LogIndex,
    },
    /// The server has resumed, and a message that was queued during the pause can now be delivered.
    Admitted(MessageId),
    /// The server has crashed. The messages in `door`, which were queued during a pause, are lost.
    Crashed { door: Vec<MessageId> },
    /// The disk has lost durable data.
    Lost,
    /// The disk has been emptied, except for the term.
    Wiped { term: Term },
}

/// A replica's step: its effects, and the replica's state before and after it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stepped<'a> {
    pub(crate) pending: &'a Pending,
    pub(crate) before: RoleSummary,
    pub(crate) after: RoleSummary,
    /// The index at which the replica's log ended before the step.
    pub(crate) old_last_index: LogIndex,
    /// The sender of the message that caused the step, if a message caused it.
    pub(crate) heard: Option<ReplicaId>,
    /// The read that the step's input asked the replica to serve, if any.
    pub(crate) served: Option<Served>,
    /// The ID of the message that caused the step, if it came through the network.
    pub(crate) message: Option<MessageId>,
}

/// Identifies a read that a replica is asked to serve.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Served {
    /// A read that a client sent directly to this replica, with this replica's ID for that read.
    Own(u64),
    /// A read forwarded by a follower, with the follower's ID for that read.
    Of(ReplicaId, u64),
}

impl Served {
    /// Returns the read that a step with this input may serve immediately, if any.
    pub(super) fn of(input: &Input) -> Option<Self> {
        match input {
            Input::Read(read) => Some(Self::Own(*read)),
            Input::Receive(Message {
                from,
                body: raft::Body::ReadIndex { read },
                ..
            }) => Some(Self::Of(*from, *read)),
            _ => None,
        }
    }
}

/// The parts of a replica's state whose changes are reported to the observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RoleSummary {
    pub(crate) role: RoleKind,
    pub(crate) term: Term,
    pub(crate) commit_index: LogIndex,
}

/// The result of applying a command to a store.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Applied<'a> {
    /// The command that the entry held.
    pub(crate) logged: &'a Logged,
    /// The store's answer to the command.
    pub(crate) answer: &'a Answer,
    /// True if the command changed the store's key-value pairs.
    pub(crate) changed: bool,
}

/// The effects of a replica's step. They are held back until the step's write is durable, so that no message
/// leaves the server before then.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pending {
    pub(crate) effects: Effects,
    /// The number of the step, counted from 1 since the replica last started. Zero if the effects did not
    /// come from the replica.
    pub(crate) step: u64,
    /// The entries that the step appends; `committed` holds those that it commits. Both are kept here because
    /// the replica's log may drop them before the effects are executed.
    pub(crate) appended: Entries,
    pub(crate) committed: Entries,
    /// The redirects and other replies to clients that do not result from a log entry.
    pub(crate) replies: Vec<Reply>,
    /// The replica's term after the step.
    pub(crate) term: Term,
    /// True if the replica is the leader of `term` after the step.
    pub(crate) leads: bool,
    /// The term in which the replica was leader before the step, if it was leader.
    pub(crate) led_before: Option<Term>,
}

/// A reply to a client that does not result from a log entry.
#[derive(Clone, Debug)]
pub(crate) struct Reply {
    pub(super) client: ClientId,
    pub(super) sequence: u64,
    pub(super) what: ReplyKind,
}

#[derive(Clone, Debug)]
pub(super) enum ReplyKind {
    /// The client should try another replica. `leader` names the leader, if the replica can name one other
    /// than itself.
    Redirect { leader: Option<ReplicaId> },
    /// The replica is the leader, but cannot accept the request now.
    Busy,
    /// The request can never be executed, for the reason given in the answer.
    Answer(Answer),
}

impl Pending {
    /// True if this step made the replica leader.
    pub(crate) fn elected(&self) -> bool {
        self.leads && self.led_before != Some(self.term)
    }

    /// True if the replica was leader before the step and no longer leads that term.
    pub(crate) fn deposed(&self) -> bool {
        self.led_before
            .is_some_and(|led| !self.leads || led != self.term)
    }

    /// True if the replica took the step as leader of its term. This includes a leader that steps down
    /// because the step commits its own removal.
    pub(crate) fn led(&self) -> bool {
        self.leads || self.led_before == Some(self.term)
    }

    /// True if the step leaves nothing to write, send, apply, answer or report to the checkers, as is the
    /// case for most ticks.
    pub(crate) fn is_empty(&self) -> bool {
        let Effects {
            messages,
            committed,
            restore,
            reads,
            ..
        } = &self.effects;
        messages.is_empty()
            && committed.is_empty()
            && restore.is_none()
            && reads.is_empty()
            && self.replies.is_empty()
            && !self.changes_facts()
    }

    /// True if the checkers must see this step once it is durable: it writes to disk, gains or loses
    /// leadership, or commits entries as leader.
    pub(crate) fn changes_facts(&self) -> bool {
        !self.effects.write.is_empty()
            || self.elected()
            || self.deposed()
            || (self.led() && !self.effects.committed.is_empty())
    }

    /// Resets the step, but keeps its allocations.
    fn clear(&mut self) {
        self.effects.clear();
        self.step = 0;
        self.appended = Entries::default();
        self.committed = Entries::default();
        self.replies.clear();
        self.term = Term(0);
        self.leads = false;
        self.led_before = None;
    }
}

/// A pool of finished, emptied steps whose allocations can be reused. Cloning yields an empty pool.
#[derive(Debug, Default)]
pub(super) struct Spare(Vec<Box<Pending>>);

/// The maximum size of the pool. It is rare for more steps than this to wait for one disk at the same time.
const SPARE_MAX: usize = 8;

impl Spare {
    pub(super) fn take(&mut self) -> Box<Pending> {
        self.0.pop().unwrap_or_default()
    }

    pub(super) fn put(&mut self, mut step: Box<Pending>) {
        if self.0.len() < SPARE_MAX {
            step.clear();
            self.0.push(step);
        }
    }
}

impl Clone for Spare {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl Reply {
    pub(super) fn to(command: &Command, what: ReplyKind) -> Self {
        Self {
            client: command.client,
            sequence: command.sequence,
            what,
        }
    }
}
