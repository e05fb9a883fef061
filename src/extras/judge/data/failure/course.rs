//! The evidence about a replica of the networks course.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/course.rs` explain the variants and fields"
)]

use super::{Length, Names, Seconds};

/// A fact that the datagrams show. Most are about the value that a wrong get should have returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CourseClue {
    ValuesEncoded,
    NoValueSent,
    ValueNotSent,
    AcknowledgedEarly {
        node: String,
        holders: Names,
        all: usize,
    },
    Rejected {
        nodes: Names,
    },
    AcknowledgedItself {
        node: String,
    },
    NeverReceived {
        node: String,
        holders: Names,
    },
    Received {
        node: String,
        at: Seconds,
        before: Length,
    },
    /// The messages show that the replica asked for votes and then led, both within a minority.
    LedInMinority {
        node: String,
        at: Seconds,
    },
    /// Only the field `leader` suggests that the replica led within a minority.
    NamedItselfInMinority {
        node: String,
        at: Seconds,
    },
    LastMessage {
        at: Seconds,
        text: String,
    },
    /// The largest group of unanswered requests. `node` had the example at the time `at`.
    Unanswered {
        count: usize,
        all: usize,
        fate: Fate,
        node: String,
        at: Seconds,
    },
    CameWhileBusy {
        count: usize,
    },
    FirstAcknowledged {
        at: Seconds,
    },
    BeforeHello {
        from: String,
        to: String,
        at: Seconds,
    },
    /// `won_term` is the earlier term that the replica had won, if it has not asked for votes since.
    SecondLeader {
        node: String,
        term: u64,
        won_term: Option<u64>,
    },
    OtherLeader {
        node: String,
        term: u64,
    },
    SecondAnswer {
        node: String,
        at: Seconds,
    },
    FirstAnswer {
        node: String,
        at: Seconds,
    },
}

impl CourseClue {
    /// True if the clue cites one of two messages that show a mistake only together.
    pub fn is_of_pair(&self) -> bool {
        matches!(
            self,
            Self::SecondLeader { .. }
                | Self::OtherLeader { .. }
                | Self::SecondAnswer { .. }
                | Self::FirstAnswer { .. }
        )
    }
}

/// The furthest point that an unanswered request reached.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    TypeIgnored { kind: &'static str },
    IgnoredByLeader,
    IgnoredByOther,
    Untraceable,
    CutOff,
    Failed,
    Redirected(NamedLeader),
    Forwarded,
    Replicated,
    Skipped,
    LeaderDeposed,
    Misaddressed { to_itself: bool },
}

/// The leader that a redirect names.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NamedLeader {
    Unknown,
    Sender,
    Killed(String),
    Running(String),
}
