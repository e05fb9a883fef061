//! The named tests of the stage `disk`.

use super::prelude::*;

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "candidate-restarts", rule: Rule::SaveVote, cause: Cause::Unsaved, nodes: 3,
        claim: "a candidate's term and vote survive a kill",
        setup: &[&[campaign(N1), Connect(&[]), SETTLE]],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "voter-restarts", rule: Rule::SaveVote, cause: Cause::Unsaved, nodes: 3,
        claim: "a granted vote survives a kill",
        setup: &[&[TimeOut(N1, VotedFor(N2, N1)), Connect(&[]), SETTLE]],
        then: &[Restart(&[N2]), SETTLE],
    },
    // n3 learns the term from n2, whose log is too short. So only its vote changes when n1 asks.
    Test {
        name: "later-vote", rule: Rule::SaveVote, cause: Cause::Unsaved, nodes: 5,
        claim: "a vote survives a kill, also if the term was known before",
        setup: &[
            &[elect(N5), Ask(Put(501)), Until(InStep), Connect(&[N1, N3, N5]), Ask(Put(502))],
            &[Connect(&[N2, N3, N4]), TimeOut(N2, HasAsked(N2, N3)), Connect(&[N1, N3, N4])],
        ],
        then: &[TimeOut(N1, VotedFor(N3, N1)), Connect(&[]), SETTLE, Restart(&[N3]), SETTLE],
    },
    Test {
        name: "leader-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "the leader's entries survive a kill",
        setup: &[N1_LEADS, &[Ask(Put(502))]],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "follower-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "a follower's entries survive a kill",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Ask(Put(502)), Connect(&[])]],
        then: &[Restart(&[N2]), SETTLE],
    },
    Test {
        name: "repaired-log-restarts", rule: Rule::SaveLog, cause: Cause::Unsaved, nodes: 3,
        claim: "entries that have replaced others survive a kill",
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
        claim: "the store is rebuilt after all replicas were killed",
        setup: &[N1_LEADS, &[Ask(Swap(502, 503)), Ask(Swap(501, 502)), Until(InStep), Restart(ALL_THREE)]],
        then: &[RunTimers, AwaitLeader, Ask(Swap(502, 504)), AwaitEqualLogs],
    },
    Test {
        name: "uncommitted-is-not-applied", rule: Rule::ApplyAfterRestart, cause: Cause::ApplyAfterRestart, nodes: 3,
        claim: "a restarted replica applies only committed entries",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Send(N1, Put(502)), Append(N1, 1), SETTLE]],
        then: &[Restart(&[N1]), elect(N2), CommitEntries(1), Connect(ALL_THREE), Until(InStep),
                Connect(&[N1, N3]), elect(N1), Ask(Swap(501, 503))],
    },
];
