//! The named tests of the stage `disk`.

use super::prelude::*;
use super::repair::{DIVERGED, N3_LAGS};

/// n2 learns a higher term from n3, whose log is too short for a vote.
pub(super) const N2_REFUSES_N3: &[Step] = &[
    TimeOut(N3, HasAsked(N3, N2)),
    Connect(&[]),
    SETTLE,
    ExcuseTerm(N2),
];
/// n2 is a candidate, and the vote of n3 never reaches it.
pub(super) const N3_VOTES_FOR_N2: &[Step] = &[
    Connect(&[N2, N3]),
    TimeOut(N2, VotedFor(N3, N2)),
    Connect(&[]),
    SETTLE,
];

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "candidate-restarts", rule: Rule::SaveVote, cause: Cause::Unsaved, nodes: 3,
        claim: "a candidate's term and vote survive a crash",
        setup: &[&[campaign(N1), Connect(&[]), SETTLE]],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "voter-restarts", rule: Rule::SaveVote, cause: Cause::Unsaved, nodes: 3,
        claim: "a granted vote survives a crash",
        setup: &[&[TimeOut(N1, VotedFor(N2, N1)), Connect(&[]), SETTLE]],
        then: &[Restart(&[N2]), SETTLE],
    },
    // n3 learns the term from n2, whose log is too short. So only its vote changes when n1 asks.
    Test {
        name: "later-vote", rule: Rule::SaveVote, cause: Cause::Unsaved, nodes: 5,
        claim: "a vote survives a crash, also if the term was known before",
        setup: &[
            &[elect(N5), Ask(Put(501)), Until(InStep), Connect(&[N1, N3, N5]), Ask(Put(502))],
            &[Connect(&[N2, N3, N4]), TimeOut(N2, HasAsked(N2, N3)), Connect(&[N1, N3, N4])],
        ],
        then: &[TimeOut(N1, VotedFor(N3, N1)), Connect(&[]), SETTLE, Restart(&[N3]), SETTLE],
    },
    Test {
        name: "leader-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "the leader's entries survive a crash",
        setup: &[N1_LEADS, &[Ask(Put(502))]],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "follower-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "a follower's entries survive a crash",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Ask(Put(502)), Connect(&[])]],
        then: &[Restart(&[N2]), SETTLE],
    },
    Test {
        name: "repaired-log-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "entries that have replaced others survive a crash",
        setup: &[
            N1_LEADS,
            &[Connect(&[N2, N3]), Append(N1, 2), elect(N2), Ask(Put(502))],
            &[Connect(ALL_THREE), Until(HasLogOf(N1, N2)), Connect(&[]), SETTLE],
        ],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "restarts-as-follower", rule: Rule::RestartAsFollower, cause: Cause::RestartsAsLeader, nodes: 3,
        claim: "a restarted leader is a follower",
        setup: &[N1_LEADS],
        then: &[Connect(&[]), Restart(&[N1]), SETTLE, Forbid(Leads(N1))],
    },
    // A kill drops the messages that are held already, so in these two tests the answer is still under way.
    Test {
        name: "vote-after-restart", rule: Rule::RestartAsFollower, cause: Cause::RestartsAsLeader, nodes: 3,
        claim: "a restarted candidate does not count a late vote",
        setup: &[&[TimeOut(N1, VotedFor(N2, N1)), Hold(N2, N1), Connect(&[]), Restart(&[N1])]],
        then: &[Deliver(N2, N1), SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "answer-after-restart", rule: Rule::RestartAsFollower, cause: Cause::RestartsAsLeader, nodes: 3,
        claim: "a late answer to its entries does a restarted leader no harm",
        setup: &[N1_LEADS, &[Append(N1, 1), Until(HasLogOf(N2, N1)), Hold(N2, N1), Connect(&[]), Restart(&[N1])]],
        then: &[Deliver(N2, N1), SETTLE],
    },
    Test {
        name: "store-is-rebuilt", rule: Rule::ApplyAfterRestart, cause: Cause::ApplyAfterRestart, nodes: 3,
        claim: "the store is rebuilt after all replicas have crashed",
        setup: &[N1_LEADS, &[Ask(Swap(502, 503)), Ask(Swap(501, 502)), Until(InStep), Restart(ALL_THREE)]],
        then: &[RunTimers, AwaitLeader, Ask(Swap(502, 504)), AwaitEqualLogs],
    },
    Test {
        name: "uncommitted-is-not-applied", rule: Rule::ApplyAfterRestart, cause: Cause::ApplyAfterRestart, nodes: 3,
        claim: "a restarted replica does not take its whole log as committed",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Send(N1, Put(502)), Append(N1, 1), SETTLE]],
        then: &[Restart(&[N1]), elect(N2), CommitEntries(1), Connect(ALL_THREE), Until(InStep),
                Connect(&[N1, N3]), elect(N1), Ask(Swap(501, 503))],
    },
    // Only one of the two cas requests from 501 can succeed, so n1's store shows which it has applied.
    Test {
        name: "loaded-is-not-applied", rule: Rule::ApplyAfterRestart, cause: Cause::ApplyAfterRestart, nodes: 3,
        claim: "a restarted replica applies only committed entries",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Send(N1, Swap(501, 502)), Append(N1, 1), SETTLE]],
        then: &[Restart(&[N1]), elect(N2), Ask(Swap(501, 503)), CommitEntries(1), Connect(ALL_THREE), Until(InStep),
                Connect(&[N1, N3]), elect(N1), Ask(Swap(503, 504))],
    },
    Test {
        name: "term-from-leader", rule: Rule::SaveVote, cause: Cause::Unsaved, nodes: 3,
        claim: "a term that was learned from the leader survives a crash, with the log",
        setup: &[
            N1_LEADS,
            N2_TAKES_OVER,
            &[Block(N1, N2), Block(N1, N3), Connect(ALL_THREE), Until(Follows(N1, N2)), Connect(&[]), SETTLE],
        ],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "refuser-restarts", rule: Rule::SaveLog, cause: Cause::PartlySaved, nodes: 3,
        claim: "the log survives a crash just after a candidate was refused",
        setup: &[N1_LEADS, N3_LAGS, N2_REFUSES_N3],
        then: &[Restart(&[N2]), SETTLE],
    },
    Test {
        name: "deposed-restarts", rule: Rule::SaveLog, cause: Cause::PartlySaved, nodes: 3,
        claim: "the log survives a crash just after an answer has deposed the leader",
        setup: &[N1_LEADS, N2_TAKES_OVER, &[Connect(&[N1, N3]), Until(SteppedDown(N1)), Connect(&[]), SETTLE]],
        then: &[ExcuseTerm(N1), Restart(&[N1]), SETTLE],
    },
    Test {
        name: "election-keeps-log", rule: Rule::SaveLog, cause: Cause::PartlySaved, nodes: 3,
        claim: "the logs of a candidate and its voter survive a crash",
        setup: &[N1_LEADS, N3_VOTES_FOR_N2],
        then: &[Restart(&[N2, N3]), SETTLE],
    },
    Test {
        name: "new-leader-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "a leader's log survives a crash just after its election",
        setup: &[N1_LEADS, N2_TAKES_OVER, &[Until(InStep), Connect(&[])]],
        then: &[Restart(&[N2]), SETTLE],
    },
    Test {
        name: "uncommitted-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 5,
        claim: "a confirmed entry survives a crash before it is committed",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Append(N1, 1), Until(HasLogOf(N2, N1)), Connect(&[]), SETTLE]],
        then: &[Restart(&[N2]), SETTLE],
    },
    Test {
        name: "shortened-log-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "entries that were removed do not come back after a crash",
        setup: &[N1_LEADS, DIVERGED, &[Connect(ALL_THREE), Until(HasLogOf(N1, N2)), Connect(&[]), SETTLE]],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "second-restart", rule: Rule::SaveLog, cause: Cause::PartlySaved, nodes: 3,
        claim: "a loaded log survives the next saves and crashes",
        setup: &[N1_LEADS, &[Restart(&[N2]), SETTLE]],
        then: &[Restart(&[N2]), Ask(Put(502)), Until(InStep), SETTLE, Restart(&[N2]), SETTLE],
    },
    Test {
        name: "single-replica-restarts", rule: Rule::ApplyAfterRestart, cause: Cause::ApplyAfterRestart, nodes: 1,
        claim: "a single replica rebuilds its store after a crash",
        setup: &[&[elect(N1), Ask(Put(501)), Ask(Swap(0, 503)), Ask(Swap(501, 0))]],
        then: &[Restart(&[N1]), RunTimers, AwaitLeader, Ask(Swap(0, 504))],
    },
];
