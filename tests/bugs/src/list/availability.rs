//! Bugs that stop a connected majority from serving.

use super::{Bug, Cause, Stage, Switch};

pub(super) const BUGS: &[Bug] = &[
    Bug {
        switch: Switch::VoteNeedsTermAndLength,
        name: "vote-needs-term-and-length",
        stage: Stage::Repair,
        mistake: "A voter refuses a shorter log even if that log ends in a later term.",
        harm: "One replica of three is down, one has the longer log and one the later term, so neither is ever elected.",
        project: "hashicorp/raft",
        source: "https://github.com/hashicorp/raft/issues/94",
        right: &[Cause::LogComparison],
        seed: Some(1),
        stage_seed: Some(8),
    },
    Bug {
        switch: Switch::CandidateNeverRetries,
        name: "candidate-never-retries",
        stage: Stage::Elections,
        mistake: "A candidate has no election timeout.",
        harm: "After a split vote or lost requests, all connected replicas stay candidates for ever.",
        project: "akka-raft",
        source: "https://github.com/ktoso/akka-raft/issues/31",
        right: &[Cause::NoSecondElection, Cause::NoElection],
        seed: Some(7),
        stage_seed: Some(11),
    },
    Bug {
        switch: Switch::CommitStopsAtOlderTerm,
        name: "commit-stops-at-older-term",
        stage: Stage::Repair,
        mistake: "The leader's search for entries to commit stops at the first entry from an older term.",
        harm: "A leader that inherits an uncommitted entry never commits anything.",
        project: "raftos",
        source: "https://github.com/zhebrak/raftos/pull/30",
        right: &[Cause::NotCommitted, Cause::CopiesNotCounted],
        seed: Some(1),
        stage_seed: Some(1),
    },
    // The source says that the voter became a follower without a timeout. Here only a leader's message starts the timer.
    Bug {
        switch: Switch::VoterHasNoTimer,
        name: "voter-has-no-timer",
        stage: Stage::Elections,
        mistake: "A replica that grants a vote waits for the winner without an election timeout.",
        harm: "The candidate dies before its first heartbeat, and its voters never start an election.",
        project: "RavenDB",
        source: "https://github.com/ravendb/ravendb/pull/3217",
        right: &[Cause::NoElection, Cause::IdleVoter],
        seed: Some(8),
        stage_seed: Some(7),
    },
    // The source fixes three defects. This is the second one.
    Bug {
        switch: Switch::NeverBacksUp,
        name: "never-backs-up",
        stage: Stage::Repair,
        mistake: "A refusal does not move the index from which the leader sends entries.",
        harm: "A follower that has missed one message never catches up, so nothing is committed once the other follower is down.",
        project: "TemporalStore",
        source: "https://github.com/matrixarkai/TemporalStore/pull/114",
        right: &[Cause::LogNotRepaired, Cause::AppendRejected],
        seed: Some(1),
        stage_seed: Some(1),
    },
];
