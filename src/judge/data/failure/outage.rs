//! The clues to why a cluster served nothing.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/outage.rs` explain the variants and fields"
)]

use super::{Length, Names, Time};

/// Evidence from the messages and roles during an outage. A term of 0 is unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutageClue {
    NoLeaderNamed,
    NeverLed {
        is_guess: bool,
        never_named: bool,
    },
    Leaderless {
        has_faults: bool,
        from: Time,
        until: Time,
        is_guess: bool,
        never_named: bool,
    },
    NoElection(Length),
    LoneCandidate {
        node: String,
        term: u64,
        is_readable: bool,
    },
    Election {
        request: VoteRequest,
        result: ElectionResult,
    },
    OlderReply {
        older: u64,
        term: u64,
    },
    ElectionsAlike {
        same: usize,
        all: usize,
    },
    NoFurtherElection(Length),
    NoVoteReplies,
    NoWrite {
        led: Led,
        from: Time,
        until: Time,
        since: Option<Time>,
        is_guess: bool,
    },
    LeaderSilent {
        node: String,
        since: Time,
    },
    NoAppendReplies {
        node: String,
        sent: usize,
    },
    AppendsRejected {
        rejected: usize,
        all: usize,
    },
    AppendsAnswered {
        accepted: usize,
        all: usize,
    },
    ShortReigns {
        is_guess: bool,
        count: usize,
        from: Time,
        until: Time,
        median: Length,
    },
    SteppedDown(Led),
    SilentBeforeElection {
        led: Led,
        silence: Length,
        rival: String,
    },
    DeposedItself {
        led: Led,
        after: Length,
    },
    HeartbeatIgnored {
        led: Led,
        silence: Length,
        rival: String,
    },
}

/// The way in which an election ended without a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectionResult {
    Won {
        replies: Replies,
        is_repeated: bool,
        count: usize,
        all: usize,
    },
    Answered {
        replies: Replies,
        is_repeated: bool,
    },
    Refused {
        replies: Replies,
        count: usize,
    },
    RefusedByIdle {
        replies: Replies,
        count: usize,
        idle: Names,
    },
    Split {
        rivals: usize,
    },
    Misdirected {
        voter: String,
        to: String,
    },
    Late,
    Unanswered {
        reached: usize,
        replied: usize,
    },
}

/// A leader and its term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Led {
    pub node: String,
    pub term: u64,
}

/// The replies that reached a candidate in time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replies {
    pub count: usize,
    pub within: Length,
}

/// The start of an election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoteRequest {
    pub node: String,
    pub is_pre_vote: bool,
    pub term: Option<u64>,
    pub at: Time,
}
