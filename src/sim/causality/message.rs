//! Summarises messages, and decides which messages and decisions matter to the event graph.

use raftarium_raft::{
    self as raft, CommitDecision, Decision, ElectionDecision, LogIndex, Message, OlderTermDecision,
    QuorumDecision, VoteDecision,
};

use super::happening::{MessageSummary, Outcome};
use crate::network::packet::{Body, Packet};
use crate::scenario::action::MessageId;
use crate::server::output::Stepped;
use crate::view::{Endpoint, MessageKind, RoleKind};

impl MessageSummary {
    /// Summarises the message in a packet.
    pub(crate) fn of(packet: &Packet) -> Self {
        Self {
            duplicate: packet.duplicate,
            ..Self::new(packet.id, packet.from, packet.to, &packet.body)
        }
    }

    pub(crate) fn new(message: MessageId, from: Endpoint, to: Endpoint, body: &Body) -> Self {
        let entries = body.entries().map_or(0, raft::Entries::len);
        Self {
            message,
            from,
            to,
            kind: body.kind(),
            term: body.term(),
            number: match body {
                Body::Raft(message) => index_of(message).0,
                Body::Request { command, .. } => command.sequence,
                Body::Answer { sequence, .. }
                | Body::Busy { sequence }
                | Body::Redirect { sequence, .. } => *sequence,
            },
            entries: u32::try_from(entries).unwrap_or(u32::MAX),
            duplicate: false,
        }
    }
}

impl Outcome {
    /// Returns the way in which a replica's step has handled a message.
    pub(crate) fn of(summary: &MessageSummary, stepped: &Stepped<'_>) -> Self {
        let effects = &stepped.pending.effects;
        let before = stepped.before;
        let does = has_effect(stepped);
        if let Some(refusal) = effects.refused {
            Self::Refused(refusal)
        } else if let Some(outcome) = effects.decisions.iter().find_map(older_term) {
            outcome
        } else if !does && summary.term == before.term && !listens(before.role, summary.kind) {
            Self::NotAsked { role: before.role }
        } else if does || says_something(summary.kind) {
            Self::Taken
        } else {
            Self::NothingNew
        }
    }
}

/// True if a step changes its replica, has any output, or makes a noteworthy decision.
pub(super) fn has_effect(stepped: &Stepped<'_>) -> bool {
    let pending = stepped.pending;
    stepped.before != stepped.after
        || !pending.is_empty()
        || pending.effects.decisions.iter().any(is_noteworthy)
}

/// Returns the last log index that a message refers to, or zero if it refers to none.
fn index_of(message: &Message) -> LogIndex {
    let last = message.body.entries().last();
    match &message.body {
        raft::Body::RequestVote { last_log, .. } => last_log.index,
        raft::Body::AppendEntries { prev_log, .. }
        | raft::Body::FetchedEntries { prev_log, .. } => {
            last.map_or(prev_log.index, |last| last.index)
        }
        raft::Body::AppendAccepted { match_index, .. } => *match_index,
        raft::Body::AppendRejected { prev_log_index, .. } => *prev_log_index,
        raft::Body::InstallSnapshot { last, .. }
        | raft::Body::SnapshotReceived { last, .. }
        | raft::Body::FetchedSnapshot { last, .. } => last.index,
        raft::Body::ReadIndexAnswer { index, .. } => *index,
        raft::Body::FetchLog { after, .. } => after.index,
        raft::Body::Vote { .. }
        | raft::Body::AppendStale
        | raft::Body::ReadIndex { .. }
        | raft::Body::TimeoutNow => LogIndex(0),
    }
}

/// True if a decision is worth recording in the event graph. Only three routine decisions are not: a leader
/// still has its quorum, no new entry is on a quorum yet, and an election timer is still running. The usual
/// decisions on an older term are recorded as the [outcome](older_term) of their message instead.
pub(super) fn is_noteworthy(decision: &Decision) -> bool {
    !matches!(
        decision,
        Decision::Quorum {
            decision: QuorumDecision::Kept
        } | Decision::Commit {
            decision: CommitDecision::NoQuorum { .. }
        } | Decision::Election {
            decision: ElectionDecision::Waiting { .. }
        } | Decision::OlderTerm {
            decision: OlderTermDecision::Rejected | OlderTermDecision::Ignored,
            ..
        }
    )
}

/// Returns the outcome of a message that `decision` rejects or ignores for its older term.
fn older_term(decision: &Decision) -> Option<Outcome> {
    let (current, decision) = match *decision {
        Decision::OlderTerm {
            current, decision, ..
        } => (current, decision),
        Decision::Vote {
            decision: VoteDecision::OlderTerm { current },
            ..
        } => (current, OlderTermDecision::Rejected),
        _ => return None,
    };
    let rejected = decision == OlderTermDecision::Rejected;
    (decision != OlderTermDecision::Taken).then_some(Outcome::OlderTerm { current, rejected })
}

/// True if a replica in this role handles this kind of message when the message is from its own term.
fn listens(role: RoleKind, kind: MessageKind) -> bool {
    match kind {
        MessageKind::VoteGranted | MessageKind::VoteDenied => role == RoleKind::Candidate,
        MessageKind::PreVoteGranted | MessageKind::PreVoteDenied => role == RoleKind::PreCandidate,
        MessageKind::AppendAccepted
        | MessageKind::AppendRejected
        | MessageKind::SnapshotReceived
        | MessageKind::ReadIndex => role == RoleKind::Leader,
        MessageKind::FetchedEntries | MessageKind::FetchedSnapshot => {
            matches!(role, RoleKind::Candidate | RoleKind::PreCandidate)
        }
        MessageKind::TimeoutNow => role == RoleKind::Follower,
        _ => true,
    }
}

/// True if this kind of message counts as processed even when it has no immediate effect.
fn says_something(kind: MessageKind) -> bool {
    !matches!(
        kind,
        MessageKind::FetchLog | MessageKind::FetchedEntries | MessageKind::FetchedSnapshot
    )
}
