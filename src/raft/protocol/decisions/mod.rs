//! The results of the [`rules`](super::rules). Each holds the reason for the decision, not only a yes or no.

mod reasons;

use serde::Serialize;

use crate::flaw::Flaw;
use crate::protocol::types::ids::{LogIndex, Position, ReplicaId, Term};
use crate::protocol::types::message::VotePurpose;

/// A decision of a replica, and its reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Decision {
    /// The decision whether to vote for a candidate.
    Vote {
        /// The candidate that asked for the vote.
        candidate: ReplicaId,
        /// The candidate's term.
        term: Term,
        /// The purpose of the vote.
        purpose: VotePurpose,
        /// The decision.
        decision: VoteDecision,
    },
    /// The decision on a message from an older term. A vote request gets a [`Vote`](Self::Vote) decision
    /// instead.
    OlderTerm {
        /// The sender.
        from: ReplicaId,
        /// The message's term.
        term: Term,
        /// The receiver's term.
        current: Term,
        /// The decision.
        decision: OlderTermDecision,
    },
    /// The decision whether the replica's log matches the leader's.
    Match {
        /// The leader.
        leader: ReplicaId,
        /// The decision.
        decision: MatchDecision,
    },
    /// The decision whether to advance the commit index.
    Commit {
        /// The decision.
        decision: CommitDecision,
    },
    /// The decision whether to start an election.
    Election {
        /// The decision.
        decision: ElectionDecision,
    },
    /// The result of a leader's quorum check.
    Quorum {
        /// The decision.
        decision: QuorumDecision,
    },
    /// The decision how to serve a read.
    Read {
        /// The decision.
        decision: ReadDecision,
    },
    /// The decision whether to change the membership.
    Change {
        /// The decision.
        decision: ChangeDecision,
    },
    /// The decision whether to transfer the leadership.
    Transfer {
        /// The decision.
        decision: TransferDecision,
    },
    /// The decision whether entries that a snapshot covers stay in the log for a follower.
    Keep {
        /// The follower.
        follower: ReplicaId,
        /// The decision.
        decision: KeepDecision,
    },
    /// A flaw changed the replica's behaviour in this step.
    Broken {
        /// The flaw that changed the behaviour.
        flaw: Flaw,
        /// The decision that a correct replica would have made.
        rightly: CorrectDecision,
    },
}

/// The decision that a correct replica would have made, where a flaw caused another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum CorrectDecision {
    /// The correct decision on a vote request.
    Vote(VoteDecision),
    /// The correct decision on whether two logs match.
    Match(MatchDecision),
    /// The correct decision on the commit index.
    Commit(CommitDecision),
    /// The correct decision on a read.
    Read(ReadDecision),
    /// The correct decision on a membership change.
    Change(ChangeDecision),
    /// A correct replica would have acted differently, in a way that the flaw's description explains.
    Otherwise {},
}

/// The decision whether entries that a snapshot covers stay in the log for a follower that is catching up
/// (§7).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum KeepDecision {
    /// The entries stay in the log.
    Kept {
        /// The entries after this index are kept.
        after: LogIndex,
    },
    /// The follower has caught up, and no longer needs the entries.
    CaughtUp {
        /// The last index up to which the follower's log matches.
        to: LogIndex,
    },
    /// The entries are no longer kept, because the follower has not answered for too long.
    Silent {
        /// The number of ticks since the follower last answered.
        ticks: u32,
    },
    /// The entries are not kept, because they would exceed the size limit.
    TooLarge {
        /// The number of bytes that the log would have to keep for the follower.
        bytes: u64,
        /// The maximum number of bytes that the log may keep for a follower.
        bytes_max: u64,
    },
}

/// The decision whether to vote for a candidate (§5.2, §5.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum VoteDecision {
    /// The vote is granted.
    Granted,
    /// The candidate's term is older than the voter's.
    OlderTerm {
        /// The voter's term.
        current: Term,
    },
    /// The voter has already voted for another candidate in this term.
    AlreadyVoted {
        /// The candidate that got the vote.
        candidate: ReplicaId,
    },
    /// The candidate's log is less up to date than the voter's (§5.4.1).
    LogOutOfDate {
        /// The position of the voter's last entry.
        ours: Position,
        /// The position of the candidate's last entry.
        theirs: Position,
    },
    /// The voter is the leader or has recently heard from one, and ignores vote requests (thesis §4.2.3).
    LeaderAlive {
        /// The leader.
        leader: Option<ReplicaId>,
        /// The number of ticks since the voter heard from the leader. If the voter is the leader, this is the
        /// time on its heartbeat timer.
        elapsed: u32,
        /// The voter ignores vote requests for this many ticks after hearing from the leader.
        keeps_for: u32,
        /// True if the voter is a follower with `pre_vote` on but `check_quorum` off. A leader with the same
        /// settings does not step down when it loses its quorum, so these denials may continue for ever even
        /// though it can commit nothing.
        unchecked: bool,
    },
    /// The voter has promised a leader not to vote for another replica (thesis §6.4.1), or may have done so
    /// before it was restarted.
    Promised {
        /// The promise binds for this many more ticks.
        ticks_left: u32,
    },
}

/// The decision on a message from an older term (§5.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum OlderTermDecision {
    /// The message is a request, and the reply tells its sender the current term.
    Rejected,
    /// The message has no effect, and gets no reply.
    Ignored,
    /// A flaw or a variant makes the replica handle the message regardless of its term.
    Taken,
}

/// The decision whether the log matches the leader's at `prevLogIndex` (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum MatchDecision {
    /// The logs match.
    Matched,
    /// The log ends before `prevLogIndex`.
    Missing {
        /// The position that the leader asked about.
        prev_log: Position,
        /// The last index of the log.
        last_index: LogIndex,
    },
    /// The entry at `prevLogIndex` has a different term.
    Conflict {
        /// The position that the leader asked about.
        prev_log: Position,
        /// The term of this log's entry at that index.
        term: Term,
        /// The first index of the conflicting term in this log. It is the hint for the leader.
        first_index: LogIndex,
    },
}

/// The decision whether the leader's commit index advances (§5.3, §5.4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum CommitDecision {
    /// The commit index advances.
    Advanced {
        /// The new commit index, up to which a quorum holds the log.
        to: LogIndex,
    },
    /// No quorum holds the next entry.
    NoQuorum {
        /// The first index that is not committed.
        index: LogIndex,
    },
    /// A quorum holds entries beyond the commit index, but they are of an older
    /// term, and those may not be counted (§5.4.2, Figure 8).
    OlderTerm {
        /// The last index that a quorum holds.
        index: LogIndex,
        /// The term of the entry at `index`.
        term: Term,
        /// The leader's term.
        current: Term,
    },
}

/// The decision whether to start an election (§5.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ElectionDecision {
    /// The election starts, because the timer ran out or was forced to.
    Start {
        /// The term of the election.
        term: Term,
    },
    /// The timer is still running.
    Waiting {
        /// The number of ticks since the timer was set.
        elapsed: u32,
        /// The number of ticks at which the timer runs out.
        timeout: u32,
    },
    /// The timer ran out, but the replica has promised a leader not to start an election (thesis §6.4.1).
    Promised {
        /// The promise binds for this many more ticks.
        ticks_left: u32,
    },
    /// The timer ran out, and the replica starts a pre-vote to ask whether it could win.
    StartPreVote {
        /// The term in which the replica would start the election.
        term: Term,
    },
    /// The replica is the leader already.
    Leading,
    /// The replica is not a voter, so it can't be elected.
    NotAVoter,
    /// There is no further term (2^53 − 1 is the last).
    TermExhausted,
    /// There is no further index (2^53 − 1 is the last), and a leader needs one for the
    /// first entry of its term.
    LogFull,
}

/// The result of a leader's quorum check (thesis §6.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum QuorumDecision {
    /// A quorum has answered within an election timeout.
    Kept,
    /// No quorum has answered within an election timeout, so the leader steps down.
    Lost,
}

/// The decision whether to append a command to the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ProposalDecision {
    /// The command was appended at this position. It is committed once an entry with this index and term is.
    /// If another entry is committed at that index, the command was lost.
    Appended(Position),
    /// The replica is not the leader, and only a leader accepts commands.
    NotLeader {
        /// The leader, if the replica knows it.
        leader: Option<ReplicaId>,
    },
    /// The leader is handing over, and takes no more commands (thesis §3.10).
    HandingOver {
        /// The successor.
        to: ReplicaId,
    },
    /// The command would exceed the limit on uncommitted bytes.
    TooMuchUncommitted {
        /// The number of bytes that would be uncommitted.
        bytes: u64,
        /// The maximum number of uncommitted bytes.
        bytes_max: u64,
    },
    /// There is no further index (2^53 − 1 is the last).
    LogFull,
}

impl ProposalDecision {
    /// True if the command was appended to the log.
    pub fn is_appended(self) -> bool {
        matches!(self, Self::Appended(_))
    }
}

/// The decision how to serve a read (thesis §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ReadDecision {
    /// The lease is valid, so no other replica can lead now. The read is served without asking the followers.
    Lease {
        /// The read sees the log up to this index.
        index: LogIndex,
        /// The number of ticks until the lease expires.
        ticks_left: u32,
    },
    /// The read waits until a quorum has answered a round of heartbeats.
    Round {
        /// The number of the heartbeat round that a quorum must answer.
        round: u64,
        /// The read sees the log up to this index.
        index: LogIndex,
        /// The reason why the leader has no lease, which would have saved the round. `None` if leases are
        /// turned off.
        no_lease: Option<NoLease>,
    },
    /// The leader does not know yet which entries are committed. The read waits until an entry of the
    /// leader's own term is committed (§8).
    NoOwnCommit {
        /// The leader's term.
        term: Term,
    },
    /// The read is forwarded to the leader.
    Forwarded {
        /// The leader.
        leader: ReplicaId,
    },
    /// No leader is known.
    NoLeader,
}

/// The reason why a leader that uses leases has no valid lease at the moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum NoLease {
    /// The leader has asked a successor to start an election.
    HandedOver,
    /// Too few voters have made a lease promise. A follower makes one only if leases are on in its own
    /// settings, and the leader learns of the promise from the follower's next answer.
    NotPromised,
    /// Too many of the followers' promises have expired.
    RanOut,
}

/// The decision whether to change the membership (§6).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ChangeDecision {
    /// The change has started. Replicas that are to become voters first catch up as learners.
    Started,
    /// Only a leader changes the membership.
    NotLeader {
        /// The leader, if the replica knows it.
        leader: Option<ReplicaId>,
    },
    /// The previous change is still in progress.
    UnderWay {
        /// The log index of the latest configuration, which is uncommitted or joint.
        index: LogIndex,
    },
    /// The leader has committed no entry of its own term yet. A change before that is unsafe (the bug in
    /// single-server membership changes that was found in 2015).
    NoOwnCommit {
        /// The leader's term.
        term: Term,
    },
    /// The leader is handing over.
    HandingOver {
        /// The successor.
        to: ReplicaId,
    },
    /// The new membership would have no voter.
    NoVoter,
    /// The requested membership has a replica as both voter and learner, or is a joint configuration.
    Ambiguous,
    /// A replica is not in the address book.
    UnknownReplica {
        /// The replica.
        replica: ReplicaId,
    },
    /// The requested membership is already in force.
    Unchanged,
    /// The change that was waiting for new members to catch up is cancelled
    /// ([`Input::TakeBackChange`](super::Input::TakeBackChange)).
    TakenBack,
    /// There is no change to cancel.
    NothingToTakeBack,
    /// There is no further index (2^53 − 1 is the last).
    LogFull,
}

/// The decision whether to transfer the leadership (thesis §3.10).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum TransferDecision {
    /// The transfer has started. As soon as the successor's log is complete, the leader tells it to start an
    /// election.
    Started {
        /// The successor.
        to: ReplicaId,
    },
    /// The transfer is aborted, and the leader continues. The successor did not take over within an election
    /// timeout, or a membership change removed its vote.
    Aborted {
        /// The successor that did not take over.
        to: ReplicaId,
    },
    /// Only a leader hands over.
    NotLeader {
        /// The leader, if the replica knows it.
        leader: Option<ReplicaId>,
    },
    /// The requested successor is the leader itself.
    AlreadyLeading,
    /// Another transfer is in progress.
    UnderWay {
        /// The successor.
        to: ReplicaId,
    },
    /// The requested successor is not a voter. In a joint configuration, it must be one of the new voters.
    NotAVoter {
        /// The replica.
        replica: ReplicaId,
    },
    /// No successor was named, and there is no other voter to choose. Voters that a pending membership change
    /// removes don't count.
    Nobody,
}

/// The decision whether a snapshot of the state machine replaces the beginning of the log (§7).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum CompactDecision {
    /// The snapshot is accepted, and replaces the beginning of the log.
    Compacted {
        /// The last entry that the snapshot covers.
        last: Position,
    },
    /// The snapshot covers uncommitted entries, which may not be compacted.
    NotCommitted {
        /// The commit index.
        commit_index: LogIndex,
    },
    /// An existing snapshot already covers at least as many entries.
    Older {
        /// The last entry that the existing snapshot covers.
        last: Position,
    },
    /// The snapshot is larger than any replica accepts, so it could never be sent to a follower.
    TooLarge {
        /// The size of the snapshot, in bytes.
        bytes: u64,
        /// The maximum size of a snapshot, in bytes ([`SNAPSHOT_BYTES_MAX`](super::SNAPSHOT_BYTES_MAX)).
        bytes_max: u64,
    },
}
