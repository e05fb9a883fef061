//! The named tests of the stage `replication`.

use super::prelude::*;

// No message is lost or overtaken in this stage, and the leader stays.

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "answer-waits", rule: Rule::Apply, cause: Cause::AnswersEarly, nodes: 5,
        claim: "a write is not answered while only the leader has it",
        setup: &[&[elect(N1), SETTLE, Hold(N1, N2), Hold(N1, N3), Hold(N1, N4), Hold(N1, N5)]],
        then: &[Send(N1, Put(501)), HEARTBEATS],
    },
    Test {
        name: "minority-of-copies", rule: Rule::MajorityOfCopies, cause: Cause::MinorityCommits, nodes: 5,
        claim: "two copies of five commit nothing",
        setup: &[&[elect(N1), SETTLE, Hold(N1, N3), Hold(N1, N4), Hold(N1, N5)]],
        then: &[Append(N1, 1), Until(HasLogOf(N2, N1)), SETTLE],
    },
    Test {
        name: "half-of-copies", rule: Rule::MajorityOfCopies, cause: Cause::MinorityCommits, nodes: 4,
        claim: "two copies of four commit nothing",
        setup: &[&[elect(N1), SETTLE, Hold(N1, N3), Hold(N1, N4)]],
        then: &[Append(N1, 1), Until(HasLogOf(N2, N1)), SETTLE],
    },
    Test {
        name: "write-is-served", rule: Rule::LeaderAppends, cause: Cause::NotCommitted, nodes: 3,
        claim: "the leader logs, commits and answers a write and a cas",
        setup: &[&[elect(N1), SETTLE]],
        then: &[RunTimers, Ask(Put(501)), Ask(Swap(501, 502)), Ask(Swap(501, 503))],
    },
    Test {
        name: "majority-of-copies", rule: Rule::MajorityOfCopies, cause: Cause::WaitsForAll, nodes: 5,
        claim: "three copies of five commit an entry",
        setup: &[N1_LEADS],
        then: &[Hold(N1, N4), Hold(N1, N5), Send(N1, Put(502)), Expect(Answered)],
    },
    Test {
        name: "single-copy", rule: Rule::MajorityOfCopies, cause: Cause::OwnCopyNotCounted, nodes: 1,
        claim: "a single replica commits alone",
        setup: &[&[elect(N1), SETTLE]],
        then: &[RunTimers, Send(N1, Put(501)), Expect(Answered)],
    },
    Test {
        name: "commit-reaches-followers", rule: Rule::FollowerCommit, cause: Cause::CommitNotLearned, nodes: 3,
        claim: "followers learn the commit index, at the latest with the next entry",
        setup: &[&[elect(N1), Ask(Put(501))]],
        then: &[RunTimers, AwaitEqualLogs],
    },
    Test {
        name: "entry-arrives-twice", rule: Rule::FollowerAppends, cause: Cause::EntryMisplaced, nodes: 3,
        claim: "an entry that arrives twice is stored once",
        setup: &[N1_LEADS],
        then: &[Hold(N2, N1), Ask(Put(502)), HEARTBEATS, Ask(Put(503)), Deliver(N2, N1), Open(N2, N1),
                RunTimers, Ask(Put(504)), AwaitEqualLogs],
    },
    Test {
        name: "slow-answer", rule: Rule::PeerIndices, cause: Cause::MatchIndex, nodes: 3,
        claim: "an answer confirms only the entries that it was for",
        setup: &[
            N1_LEADS,
            &[Hold(N1, N3), Hold(N2, N1), Append(N1, 1), Until(HasLogOf(N2, N1)), Hold(N1, N2), SETTLE,
              Append(N1, 1)],
        ],
        then: &[Deliver(N2, N1), SETTLE],
    },
    Test {
        name: "uneven-copies", rule: Rule::MajorityOfCopies, cause: Cause::MinorityCommits, nodes: 5,
        claim: "only a majority's index is committed if each follower has another",
        setup: &[N1_LEADS, &[Hold(N1, N5), Ask(Put(502)), Hold(N1, N4), Ask(Put(503)), Hold(N1, N3)]],
        then: &[Append(N1, 1), Until(HasLogOf(N2, N1)), SETTLE],
    },
    // A leader that limits the size of a message sends n3 only the first entries, with a commit index beyond them.
    Test {
        name: "commit-within-log", rule: Rule::FollowerCommit, cause: Cause::FollowerCommit, nodes: 3,
        claim: "a follower commits no entry that it lacks",
        setup: &[N1_LEADS],
        then: &[Hold(N3, N1), CommitEntries(35), HEARTBEATS],
    },
    Test {
        name: "slow-follower", rule: Rule::PeerIndices, cause: Cause::EntriesNotSent, nodes: 3,
        claim: "a slow follower gets all entries in the end",
        setup: &[N1_LEADS, &[Hold(N1, N3), CommitEntries(35)]],
        then: &[Deliver(N1, N3), Open(N1, N3), RunTimers, AwaitEqualLogs],
    },
    Test {
        name: "cas-in-order", rule: Rule::Apply, cause: Cause::Apply, nodes: 3,
        claim: "of two cas requests from one value, only one succeeds",
        setup: &[N1_LEADS],
        then: &[Send(N1, Swap(501, 502)), Ask(Swap(501, 503)), Expect(Answered), Ask(Swap(502, 504))],
    },
    Test {
        name: "follower-refuses", rule: Rule::OnlyLeaderServes, cause: Cause::FollowerServes, nodes: 3,
        claim: "a follower does not serve a request by itself",
        setup: &[N1_LEADS],
        then: &[Send(N2, Put(502)), SETTLE, RunTimers, Ask(Swap(501, 503)), Send(N3, Swap(503, 504)), SETTLE,
                Ask(Swap(503, 505)), AwaitEqualLogs],
    },
    Test {
        name: "applied-once", rule: Rule::Apply, cause: Cause::Apply, nodes: 3,
        claim: "the leader applies each entry once",
        setup: &[N1_LEADS],
        then: &[Ask(Swap(502, 503)), Ask(Swap(501, 502)), HEARTBEATS, Ask(Swap(502, 504)), Forbid(AnswersDiffer)],
    },
    Test {
        name: "two-clients", rule: Rule::Apply, cause: Cause::WaitingClientLost, nodes: 3,
        claim: "two clients that use the same msg_id both get their answers",
        setup: &[N1_LEADS, &[Hold(N2, N1), Hold(N3, N1), Send(N1, Swap(502, 503)), Append(N1, 1), SETTLE]],
        then: &[Deliver(N2, N1), Deliver(N3, N1), Open(N2, N1), Open(N3, N1), Until(InStep), Expect(Answered)],
    },
    Test {
        name: "zero-in-log", rule: Rule::LeaderAppends, cause: Cause::ZeroValue, nodes: 3,
        claim: "an entry keeps the value 0",
        setup: &[N1_LEADS, &[Ask(Swap(501, 502))]],
        then: &[Ask(Put(0)), Ask(Swap(0, 503)), Ask(Swap(503, 0)), Ask(Swap(0, 504))],
    },
];
