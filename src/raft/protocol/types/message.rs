//! The messages between replicas. They are the remote procedure calls of the paper's Figure 2, with each call
//! and each answer as a separate message.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::entries::Entries;
use super::ids::{LogIndex, Position, ReplicaId, Term};
use super::membership::Membership;

/// A message from one replica to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The sender.
    pub from: ReplicaId,
    /// The receiver.
    pub to: ReplicaId,
    /// The sender's term at the time of sending.
    pub term: Term,
    /// The content of the message.
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Body {
    /// `RequestVote` (§5.2). The message carries the sender's current term; a pre-vote asks about the term
    /// after that.
    RequestVote {
        /// The end of the candidate's log: `lastLogIndex`, `lastLogTerm`.
        last_log: Position,
        /// The purpose of the vote.
        purpose: VotePurpose,
    },
    /// The answer to `RequestVote`.
    Vote {
        /// True if the vote is granted (`voteGranted`).
        granted: bool,
        /// True if this answers a pre-vote request.
        pre_vote: bool,
        /// True if the candidate's log is less up to date than the voter's (§5.4.1). The candidate can then
        /// fetch the missing entries from the voter. Always false if the vote is denied because a leader is
        /// alive or a lease promise binds the voter.
        behind: bool,
    },
    /// `AppendEntries` (§5.3); without entries it is a heartbeat.
    AppendEntries {
        /// The position just before the entries: `prevLogIndex`, `prevLogTerm`.
        prev_log: Position,
        /// The entries, which follow each other without a gap. Messages to several
        /// followers share them, and so do the logs that hold them.
        #[cfg_attr(target_family = "wasm", tsify(type = "unknown[]"))]
        entries: Entries,
        /// The leader's commit index (`leaderCommit`). It is capped at the message's last entry, or at
        /// `prev_log` if there are no entries, so that it is valid however late the message arrives.
        leader_commit: LogIndex,
        /// The number of the leader's current heartbeat round, by which it confirms that it still leads. The
        /// answer repeats the number (thesis §6.4).
        round: u64,
    },
    /// The answer to `AppendEntries` if the follower's log matches. It also answers `InstallSnapshot`, once
    /// the follower has installed the snapshot or does not need it.
    AppendAccepted {
        /// The follower's log matches the leader's up to this index.
        match_index: LogIndex,
        /// The heartbeat round of the message that is answered.
        round: u64,
        /// The lease promise: for this many ticks of its own clock from the moment of answering, the sender
        /// neither votes for another replica nor starts an election (thesis §6.4.1). Zero if it makes no
        /// promise.
        promised_ticks: u32,
    },
    /// The answer to `AppendEntries`: the log doesn't match at `prevLogIndex`.
    /// The hint lets the leader skip a whole term at once (§5.3, end).
    AppendRejected {
        /// The `prevLogIndex` that was rejected. It identifies the probe that this message answers.
        prev_log_index: LogIndex,
        /// The term of the follower's entry at `prev_log_index`; `None` if its log is too short.
        conflict_term: Option<Term>,
        /// The follower's first index of the conflicting term or, if its log is too short, the first index
        /// that it lacks.
        conflict_index: LogIndex,
        /// The heartbeat round of the message that is answered.
        round: u64,
        /// The lease promise: for this many ticks of its own clock from the moment of answering, the sender
        /// neither votes for another replica nor starts an election (thesis §6.4.1). Zero if it makes no
        /// promise.
        promised_ticks: u32,
    },
    /// The answer to an `AppendEntries`, `InstallSnapshot` or `TimeoutNow` from a leader whose term is over.
    /// It carries only the current term.
    AppendStale,
    /// `InstallSnapshot` (§7): one chunk of the leader's snapshot.
    InstallSnapshot {
        /// The last entry that the snapshot covers: `lastIncludedIndex`, `lastIncludedTerm`.
        last: Position,
        /// The configuration as of the snapshot's last entry.
        membership: Arc<Membership>,
        /// The offset of the chunk in the snapshot, in bytes.
        offset: u64,
        /// The chunk.
        #[cfg_attr(target_family = "wasm", tsify(type = "number[]"))]
        chunk: Arc<[u8]>,
        /// The size of the whole snapshot, in bytes.
        total: u64,
        /// The number of the leader's current heartbeat round, as in `AppendEntries`.
        round: u64,
    },
    /// The answer to `InstallSnapshot` while chunks are missing.
    SnapshotReceived {
        /// The snapshot's last entry, which identifies the snapshot.
        last: Position,
        /// The number of leading bytes of the snapshot that the follower has. The next chunk should begin at
        /// this offset.
        received: u64,
        /// The heartbeat round of the message that is answered.
        round: u64,
        /// The lease promise: for this many ticks of its own clock from the moment of answering, the sender
        /// neither votes for another replica nor starts an election (thesis §6.4.1). Zero if it makes no
        /// promise.
        promised_ticks: u32,
    },
    /// A follower asks for a read index on behalf of a client (thesis §6.4).
    ReadIndex {
        /// The follower's id for the read.
        read: u64,
    },
    /// The answer to `ReadIndex`.
    ReadIndexAnswer {
        /// The follower's id for the read.
        read: u64,
        /// The read index. The follower may serve the read once it has applied the log up to this index.
        index: LogIndex,
    },
    /// A candidate requests the entries it lacks from a voter that reported a newer log.
    FetchLog {
        /// The position in the candidate's log after which it wants entries: the end of its log, the end of
        /// the entries fetched so far or, after a mismatch, an earlier position at which the logs may match.
        after: Position,
        /// The position of the candidate's last entry.
        last_log: Position,
        /// The number of leading bytes that the candidate has of the voter's snapshot.
        received: u64,
    },
    /// The answer to `FetchLog`, if the voter's log is more up to date (§5.4.1).
    FetchedEntries {
        /// The position just before the entries. It is the last position in the voter's log whose index and
        /// term are both no higher than those of the requested position. The two logs can't match between it
        /// and the requested position.
        prev_log: Position,
        /// The entries that follow `prev_log`.
        #[cfg_attr(target_family = "wasm", tsify(type = "unknown[]"))]
        entries: Entries,
        /// The position of the voter's last entry.
        last_log: Position,
    },
    /// The answer to `FetchLog` if the requested entries have been compacted: one chunk of the voter's
    /// snapshot.
    FetchedSnapshot {
        /// The last entry that the snapshot covers.
        last: Position,
        /// The configuration as of the snapshot's last entry.
        membership: Arc<Membership>,
        /// The offset of the chunk in the snapshot, in bytes.
        offset: u64,
        /// The chunk.
        #[cfg_attr(target_family = "wasm", tsify(type = "number[]"))]
        chunk: Arc<[u8]>,
        /// The size of the whole snapshot, in bytes.
        total: u64,
    },
    /// The leader asks its successor to start an election at once (thesis §3.10).
    TimeoutNow,
}

/// The purpose of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum VotePurpose {
    /// An ordinary election for the message's term.
    Election,
    /// A pre-vote, which finds out whether an election could be won before a new term disturbs the cluster
    /// (thesis §9.6).
    PreVote,
    /// An election that the previous leader asked for. Replicas vote even if they have recently heard from
    /// that leader (thesis §4.2.3), or have made it a lease promise.
    Transfer,
}

static NO_ENTRIES: Entries = Entries::none();

impl Body {
    /// Returns the entries in the message. They are empty for kinds of messages that carry no entries.
    pub fn entries(&self) -> &Entries {
        match self {
            Self::AppendEntries { entries, .. } | Self::FetchedEntries { entries, .. } => entries,
            _ => &NO_ENTRIES,
        }
    }

    /// Returns the snapshot chunk in the message. It is empty for kinds of messages that carry no chunk.
    pub fn chunk(&self) -> &[u8] {
        match self {
            Self::InstallSnapshot { chunk, .. } | Self::FetchedSnapshot { chunk, .. } => chunk,
            _ => &[],
        }
    }

    /// Returns a copy of the message body without its entries or snapshot bytes.
    #[must_use]
    pub fn without_load(&self) -> Self {
        let mut body = self.clone();
        match &mut body {
            Self::AppendEntries { entries, .. } | Self::FetchedEntries { entries, .. } => {
                *entries = Entries::default();
            }
            Self::InstallSnapshot { chunk, .. } | Self::FetchedSnapshot { chunk, .. } => {
                *chunk = Arc::default();
            }
            _ => {}
        }
        body
    }
}

impl Message {
    /// Creates a message from a replica that is in term `term`.
    pub fn new(from: ReplicaId, to: ReplicaId, term: Term, body: Body) -> Self {
        Self {
            from,
            to,
            term,
            body,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::types::entry::{Entry, Payload};

    const LAST: Position = Position {
        term: Term(2),
        index: LogIndex(9),
    };

    /// A cluster is upgraded one replica at a time, so each version must read the messages of the others. New
    /// kinds of messages are added at the end, and no field of an existing kind is ever added, removed or
    /// moved.
    #[expect(clippy::too_many_lines, reason = "each kind of message is there")]
    #[test]
    fn the_bytes_of_a_message_stay_the_same() {
        let membership = Arc::new(Membership::of_voters([ReplicaId(1), ReplicaId(2)]));
        let chunk: Arc<[u8]> = Arc::from(*b"ab");
        let command = Entry {
            index: LogIndex(10),
            term: Term(3),
            payload: Payload::Command(Arc::from(*b"x")),
        };
        let noop = Entry {
            index: LogIndex(11),
            term: Term(3),
            payload: Payload::Noop,
        };
        let cases: [(Body, &[u8]); 14] = [
            (
                Body::RequestVote {
                    last_log: LAST,
                    purpose: VotePurpose::PreVote,
                },
                &[0, 2, 9, 1],
            ),
            (
                Body::Vote {
                    granted: true,
                    pre_vote: false,
                    behind: false,
                },
                &[1, 1, 0, 0],
            ),
            (
                Body::AppendEntries {
                    prev_log: LAST,
                    entries: Entries::from([command, noop]),
                    leader_commit: LogIndex(8),
                    round: 4,
                },
                &[2, 2, 9, 2, 10, 3, 1, 1, b'x', 11, 3, 0, 8, 4],
            ),
            (
                Body::AppendAccepted {
                    match_index: LogIndex(11),
                    round: 4,
                    promised_ticks: 15,
                },
                &[3, 11, 4, 15],
            ),
            (
                Body::AppendRejected {
                    prev_log_index: LogIndex(9),
                    conflict_term: Some(Term(1)),
                    conflict_index: LogIndex(5),
                    round: 4,
                    promised_ticks: 15,
                },
                &[4, 9, 1, 1, 5, 4, 15],
            ),
            (Body::AppendStale, &[5]),
            (
                Body::InstallSnapshot {
                    last: LAST,
                    membership: Arc::clone(&membership),
                    offset: 6,
                    chunk: Arc::clone(&chunk),
                    total: 8,
                    round: 4,
                },
                &[6, 2, 9, 2, 1, 2, 0, 0, 6, 2, b'a', b'b', 8, 4],
            ),
            (
                Body::SnapshotReceived {
                    last: LAST,
                    received: 8,
                    round: 4,
                    promised_ticks: 15,
                },
                &[7, 2, 9, 8, 4, 15],
            ),
            (Body::ReadIndex { read: 7 }, &[8, 7]),
            (
                Body::ReadIndexAnswer {
                    read: 7,
                    index: LogIndex(11),
                },
                &[9, 7, 11],
            ),
            (
                Body::FetchLog {
                    after: Position::default(),
                    last_log: LAST,
                    received: 6,
                },
                &[10, 0, 0, 2, 9, 6],
            ),
            (
                Body::FetchedEntries {
                    prev_log: Position::default(),
                    entries: Entries::default(),
                    last_log: LAST,
                },
                &[11, 0, 0, 0, 2, 9],
            ),
            (
                Body::FetchedSnapshot {
                    last: LAST,
                    membership,
                    offset: 6,
                    chunk,
                    total: 8,
                },
                &[12, 2, 9, 2, 1, 2, 0, 0, 6, 2, b'a', b'b', 8],
            ),
            (Body::TimeoutNow, &[13]),
        ];
        for (body, bytes) in cases {
            let message = Message {
                from: ReplicaId(1),
                to: ReplicaId(2),
                term: Term(3),
                body,
            };
            let bytes = [&[1, 2, 3], bytes].concat();
            assert_eq!(postcard::to_vec(&message).unwrap(), bytes, "{message:?}");
            assert_eq!(postcard::from_bytes(&bytes), Ok(message));
        }
    }
}
