//! What replicas say to one another: the remote procedure calls of the paper's
//! Figure 2, each call and each answer a message of its own.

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
    /// The sender's term when it sent it.
    pub term: Term,
    /// Its content.
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Body {
    /// `RequestVote` (§5.2). The message's term is the one the sender is in: with a
    /// pre-vote it asks about the term after that.
    RequestVote {
        /// The end of the candidate's log: `lastLogIndex`, `lastLogTerm`.
        last_log: Position,
        /// The purpose of the vote.
        purpose: VotePurpose,
    },
    /// The answer to `RequestVote`.
    Vote {
        /// `voteGranted`.
        granted: bool,
        /// Whether a pre-vote was asked for.
        pre_vote: bool,
        /// Whether the candidate's log is less up to date than the voter's (§5.4.1), who
        /// knows of no leader and can give it what it lacks.
        behind: bool,
    },
    /// `AppendEntries` (§5.3); without entries it is a heartbeat.
    AppendEntries {
        /// The place just before the entries: `prevLogIndex`, `prevLogTerm`.
        prev_log: Position,
        /// The entries, which follow each other without a gap. Messages to several
        /// followers share them, and so do the logs that hold them.
        #[cfg_attr(target_family = "wasm", tsify(type = "unknown[]"))]
        entries: Entries,
        /// `leaderCommit`, but never beyond the last entry that this message
        /// vouches for, so that it means the same whenever it arrives.
        leader_commit: LogIndex,
        /// Which round of the leader's questions "do you still follow me?" this is
        /// part of. The answer repeats it (thesis §6.4).
        round: u64,
    },
    /// The answer to `AppendEntries`: the follower's log matches.
    AppendAccepted {
        /// Up to this index it is the leader's.
        match_index: LogIndex,
        /// The round of the message that is answered.
        round: u64,
        /// For how many ticks of its own clock the sender keeps to the leader, from the
        /// moment when it answered: it neither votes for another nor stands (thesis
        /// §6.4.1). Zero if it promises nothing.
        promised_ticks: u32,
    },
    /// The answer to `AppendEntries`: the log doesn't match at `prevLogIndex`.
    /// The hint lets the leader skip a whole term at once (§5.3, end).
    AppendRejected {
        /// The `prevLogIndex` that was refused; tells the leader which probe this answers.
        prev_log_index: LogIndex,
        /// The term of the follower's entry there; `None` if its log is too short.
        conflict_term: Option<Term>,
        /// The first index that the follower has for that term; or, without a
        /// term, the first index that is missing.
        conflict_index: LogIndex,
        /// The round of the message that is answered.
        round: u64,
        /// For how many ticks of its own clock the sender keeps to the leader, from the
        /// moment when it answered: it neither votes for another nor stands (thesis
        /// §6.4.1). Zero if it promises nothing.
        promised_ticks: u32,
    },
    /// The answer to an `AppendEntries` of a leader whose term is over. It only tells the term.
    AppendStale,
    /// `InstallSnapshot` (§7): one chunk of the leader's snapshot.
    InstallSnapshot {
        /// The last entry that the snapshot covers: `lastIncludedIndex`, `lastIncludedTerm`.
        last: Position,
        /// The configuration at that point.
        membership: Arc<Membership>,
        /// Where in the snapshot the chunk begins, in bytes.
        offset: u64,
        /// The chunk.
        #[cfg_attr(target_family = "wasm", tsify(type = "number[]"))]
        chunk: Arc<[u8]>,
        /// The size of the whole snapshot, in bytes.
        total: u64,
        /// See `AppendEntries`.
        round: u64,
    },
    /// The answer to `InstallSnapshot` while chunks are missing.
    SnapshotReceived {
        /// Which snapshot.
        last: Position,
        /// How many bytes of it are here, without a gap: where the next chunk should begin.
        received: u64,
        /// The round of the message that is answered.
        round: u64,
        /// For how many ticks of its own clock the sender keeps to the leader, from the
        /// moment when it answered: it neither votes for another nor stands (thesis
        /// §6.4.1). Zero if it promises nothing.
        promised_ticks: u32,
    },
    /// A follower asks for a read index on behalf of a client (thesis §6.4).
    ReadIndex {
        /// The follower's name for the read.
        read: u64,
    },
    /// The answer to `ReadIndex`.
    ReadIndexAnswer {
        /// The follower's name for the read.
        read: u64,
        /// Once it has applied the log up to here, the follower may serve the read.
        index: LogIndex,
    },
    /// A candidate asks a replica that denied it for what its own log lacks.
    FetchLog {
        /// The candidate has an entry here, and asks for what follows: the end of its log, of
        /// what it has fetched, or where the logs may yet match if they don't there.
        after: Position,
        /// Where the candidate's log ends.
        last_log: Position,
        /// How many bytes it has of the denier's snapshot, without a gap.
        received: u64,
    },
    /// The answer to `FetchLog`, if the denier's log is more up to date (§5.4.1).
    FetchedEntries {
        /// The place that was asked about; or the last one before where both logs may be the
        /// same, since neither its index nor its term is above.
        prev_log: Position,
        /// The entries that follow it.
        #[cfg_attr(target_family = "wasm", tsify(type = "unknown[]"))]
        entries: Entries,
        /// Where the denier's log ends.
        last_log: Position,
    },
    /// The answer to `FetchLog` if what follows has been compacted: one chunk of the
    /// denier's snapshot.
    FetchedSnapshot {
        /// The last entry that the snapshot covers.
        last: Position,
        /// The configuration at that point.
        membership: Arc<Membership>,
        /// Where in the snapshot the chunk begins, in bytes.
        offset: u64,
        /// The chunk.
        #[cfg_attr(target_family = "wasm", tsify(type = "number[]"))]
        chunk: Arc<[u8]>,
        /// The size of the whole snapshot, in bytes.
        total: u64,
    },
    /// The leader asks its successor to stand for election at once (thesis §3.10).
    TimeoutNow,
}

/// The purpose of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum VotePurpose {
    /// To lead this term.
    Election,
    /// To learn whether an election could be won, before a new term disturbs anyone (thesis §9.6).
    PreVote,
    /// To lead this term, on the wish of the leader before: replicas that have heard from that
    /// leader just now vote all the same (thesis §4.2.3).
    Transfer,
}

static NO_ENTRIES: Entries = Entries::none();

impl Body {
    /// The entries that it carries; none if it is of a kind that carries none.
    pub fn entries(&self) -> &Entries {
        match self {
            Self::AppendEntries { entries, .. } | Self::FetchedEntries { entries, .. } => entries,
            _ => &NO_ENTRIES,
        }
    }

    /// The bytes of a snapshot that it carries; none if it is of a kind that carries none.
    pub fn chunk(&self) -> &[u8] {
        match self {
            Self::InstallSnapshot { chunk, .. } | Self::FetchedSnapshot { chunk, .. } => chunk,
            _ => &[],
        }
    }

    /// The same without entries and without bytes of a snapshot.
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
    /// What a replica that is in this term says to another.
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

    /// A cluster is upgraded one replica at a time, so what one version sends another must read: new
    /// kinds of messages come at the end, and no field of an old kind is ever added, taken away or moved.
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
            assert_eq!(
                postcard::to_allocvec(&message).unwrap(),
                bytes,
                "{message:?}"
            );
            assert_eq!(postcard::from_bytes(&bytes), Ok(message));
        }
    }
}
