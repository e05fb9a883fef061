//! Bugs in the commit rules.

use super::{Bug, Cause, Stage, Switch};

pub(super) const BUGS: &[Bug] = &[
    Bug {
        switch: Switch::CommitsOlderTerm,
        name: "commits-older-term",
        stage: Stage::Repair,
        mistake: "A leader commits an entry from an older term by counting its copies.",
        harm: "As in Figure 8, the entry reaches a majority before the leader's no-op does, and a later leader overwrites it.",
        project: "LogCabin",
        source: "https://github.com/logcabin/logcabin/issues/44",
        right: &[
            Cause::OlderTermCommitted,
            Cause::IncompleteLeader,
            Cause::LogRules,
        ],
        seed: Some(19),
        stage_seed: Some(19),
    },
    // The source does not say how a tie is broken. Here the last replica's index wins.
    Bug {
        switch: Switch::CommitByMostCommonIndex,
        name: "commit-by-most-common-index",
        stage: Stage::Replication,
        mistake: "A leader commits the most common `matchIndex`, and not the one that a majority has reached.",
        harm: "Among five replicas, two have an entry and the other three lag by different amounts, so the entry is committed.",
        project: "akka-raft",
        source: "https://github.com/ktoso/akka-raft/issues/42",
        right: &[Cause::MinorityCommits, Cause::TooFewCopies],
        seed: Some(2),
        stage_seed: Some(6),
    },
    Bug {
        switch: Switch::FollowerCommitsUnchecked,
        name: "follower-commits-unchecked",
        stage: Stage::Repair,
        mistake: "A follower commits up to the leader's commit index, beyond the entries that the message has checked.",
        harm: "A deposed leader applies its own uncommitted entries in place of the committed ones.",
        project: "Copycat",
        source: "https://github.com/atomix/copycat/issues/265",
        right: &[Cause::FollowerCommit],
        seed: Some(1),
        stage_seed: Some(1),
    },
];
