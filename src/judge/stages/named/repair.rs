//! The named tests of the stage `repair`.

use super::prelude::*;

/// n1 is cut off with a long log of uncommitted entries. n2 leads, and shares a shorter, newer log with n3.
pub(super) const DIVERGED: &[Step] = &[
    Connect(&[N2, N3]),
    Append(N1, 5),
    elect(N2),
    Ask(Put(502)),
    Until(InStep),
];
/// n3 lacks entries that n1 has committed with n2, and n1 is cut off.
pub(super) const N3_LAGS: &[Step] = &[
    Connect(&[N1, N2]),
    CommitEntries(3),
    Until(InStep),
    Connect(&[N2, N3]),
];
/// Of five replicas, n3 replaces the entries that only n1 and n2 had. Then n1 leads again, but reaches only n4.
pub(super) const N1_RETURNS: &[Step] = &[
    Connect(&[N3, N4, N5]),
    elect(N3),
    Ask(Put(502)),
    Connect(&[N1, N3, N4, N5]),
    Until(InStep),
    Connect(&[N1, N4, N5]),
    elect(N1),
    Connect(&[N1, N4]),
];

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "lost-entries", rule: Rule::LogCheck, cause: Cause::EntriesNotSent, nodes: 3,
        claim: "entries that were lost are sent again",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), CommitEntries(3)]],
        then: &[Connect(ALL_THREE), RunTimers, AwaitEqualLogs],
    },
    Test {
        name: "late-append", rule: Rule::Conflict, cause: Cause::LogCut, nodes: 3,
        claim: "a late AppendEntries removes no entry and no commit",
        setup: &[
            N1_LEADS,
            &[Duplicate(N1, N2), Ask(Put(502)), HEARTBEATS, Open(N1, N2), CommitEntries(2), Until(InStep)],
        ],
        then: &[Deliver(N1, N2), SETTLE],
    },
    Test {
        name: "late-uncommitted-append", rule: Rule::Conflict, cause: Cause::LogCut, nodes: 5,
        claim: "a late AppendEntries removes no uncommitted entry either",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Duplicate(N1, N2), Append(N1, 1), Until(HasLogOf(N2, N1)), Open(N1, N2)],
            &[Append(N1, 1), Until(HasLogOf(N2, N1))],
        ],
        then: &[Deliver(N1, N2), SETTLE],
    },
    Test {
        name: "late-answer", rule: Rule::Confirmation, cause: Cause::MatchIndex, nodes: 3,
        claim: "a late answer confirms only the entries that it was for",
        setup: &[N1_LEADS, &[Duplicate(N2, N1), Ask(Put(502)), Until(InStep), Connect(&[]), Append(N1, 2)]],
        then: &[Deliver(N2, N1), SETTLE],
    },
    Test {
        name: "duplicate-answer", rule: Rule::Confirmation, cause: Cause::MatchIndex, nodes: 5,
        claim: "an answer that arrives twice is one copy",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Duplicate(N2, N1), Append(N1, 1), Until(HasLogOf(N2, N1)), SETTLE],
        ],
        then: &[Deliver(N2, N1), SETTLE, Connect(&[N1, N2, N3]), RunTimers, Ask(Put(502))],
    },
    Test {
        name: "equal-log-wins", rule: Rule::UpToDate, cause: Cause::LogComparison, nodes: 3,
        claim: "a candidate with an equal log gets the vote",
        setup: &[N1_LEADS],
        then: &[Connect(&[N2, N3]), RunTimers, AwaitLeader],
    },
    Test {
        name: "new-leader-serves", rule: Rule::NewLeaderServes, cause: Cause::Apply, nodes: 3,
        claim: "a new leader serves from the store that it built as a follower",
        setup: &[N1_LEADS, N2_TAKES_OVER],
        then: &[RunTimers, Ask(Swap(501, 502))],
    },
    Test {
        name: "shorter-log-loses", rule: Rule::UpToDate, cause: Cause::VotesForOlderLog, nodes: 3,
        claim: "a candidate with a shorter log of the same term gets no vote",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Ask(Put(502)), Connect(&[N2, N3])]],
        then: &[TimeOut(N3, HasAsked(N3, N2)), SETTLE],
    },
    Test {
        name: "older-term-loses", rule: Rule::UpToDate, cause: Cause::VotesForOlderLog, nodes: 3,
        claim: "a candidate with a longer log of an older term gets no vote",
        setup: &[N1_LEADS, DIVERGED],
        then: &[Connect(&[N1, N3]), TimeOut(N1, HasAsked(N1, N3)), SETTLE],
    },
    Test {
        name: "newer-term-wins", rule: Rule::UpToDate, cause: Cause::LogComparison, nodes: 3,
        claim: "a candidate with a shorter log of a newer term gets the vote",
        setup: &[N1_LEADS, DIVERGED],
        then: &[Connect(&[N1, N3]), RunTimers, AwaitLeader],
    },
    Test {
        name: "leader-steps-back", rule: Rule::LogCheck, cause: Cause::LogNotRepaired, nodes: 3,
        claim: "a new leader steps back to the end of a follower's log",
        setup: &[N1_LEADS, N3_LAGS, &[elect(N2)]],
        then: &[RunTimers, Ask(Put(502)), AwaitEqualLogs],
    },
    Test {
        name: "conflict-is-replaced", rule: Rule::Conflict, cause: Cause::LogNotRepaired, nodes: 3,
        claim: "conflicting entries are replaced, with all after them",
        setup: &[N1_LEADS, DIVERGED],
        then: &[Block(N1, N2), Block(N1, N3), Connect(ALL_THREE), Until(Follows(N1, N2)), Open(N1, N2),
                Open(N1, N3), RunTimers, AwaitEqualLogs],
    },
    Test {
        name: "previous-term", rule: Rule::LogCheck, cause: Cause::LogUnchecked, nodes: 3,
        claim: "the term of the previous entry is checked, also in a heartbeat",
        setup: &[N1_LEADS, DIVERGED, &[Connect(&[N1, N3]), elect(N3)]],
        then: &[HEARTBEATS, RunTimers, Ask(Put(503)), AwaitEqualLogs],
    },
    Test {
        name: "old-append", rule: Rule::NewTerm, cause: Cause::OldMessageAccepted, nodes: 3,
        claim: "entries from a deposed leader are refused",
        setup: &[N1_LEADS, &[Hold(N1, N3)], DIVERGED],
        then: &[Deliver(N1, N3), SETTLE],
    },
    // If the new leader appends nothing, its heartbeat matches n1's log, which goes on with other entries.
    Test {
        name: "longer-follower", rule: Rule::Confirmation, cause: Cause::MatchIndex, nodes: 3,
        claim: "a follower confirms only the entries that it shares with the leader",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Append(N1, 3), elect(N2)]],
        then: &[Hold(N1, N2), Connect(&[N1, N2]), Until(Follows(N1, N2)), Connect(&[]), SETTLE, Append(N2, 1),
                Deliver(N1, N2), SETTLE],
    },
    Test {
        name: "figure-8", rule: Rule::OwnTermCommit, cause: Cause::OlderTermCommitted, nodes: 5,
        claim: "copies of an entry from an earlier term commit nothing",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Append(N1, 35), Until(HasLogOf(N2, N1)), Connect(&[N2, N3, N4]), elect(N2)],
        ],
        then: &[Until(HasLogOf(N3, N2)), Until(HasLogOf(N4, N2)), SETTLE, RunTimers, Ask(Put(502))],
    },
    // n1 has many uncommitted entries that match, and then some that don't. A message of limited size ends before those.
    Test {
        name: "commit-within-message", rule: Rule::CommitWithinMessage, cause: Cause::FollowerCommit, nodes: 5,
        claim: "a follower commits only entries that the message has confirmed",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Append(N1, 35), Until(HasLogOf(N2, N1)), Connect(&[N2, N3, N4]), Append(N1, 1)],
            &[elect(N2), CommitEntries(2), Until(InStep), Connect(&[N1, N3, N4]), elect(N3)],
        ],
        then: &[RunTimers, Ask(Put(502)), AwaitEqualLogs],
    },
    Test {
        name: "match-is-reset", rule: Rule::NewTerm, cause: Cause::MatchIndex, nodes: 5,
        claim: "a leader forgets the matchIndex of its earlier term",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Append(N1, 6), Until(HasLogOf(N2, N1)), SETTLE], N1_RETURNS],
        then: &[Append(N1, 1), Until(HasLogOf(N4, N1)), SETTLE],
    },
    Test {
        name: "old-answer", rule: Rule::NewTerm, cause: Cause::OldReplyCounted, nodes: 5,
        claim: "an answer from an earlier term is not counted as a copy",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Duplicate(N2, N1), Append(N1, 6), Until(HasLogOf(N2, N1)), SETTLE],
            N1_RETURNS,
            &[Append(N1, 1), Until(HasLogOf(N4, N1)), SETTLE],
        ],
        then: &[Deliver(N2, N1), SETTLE],
    },
    Test {
        name: "replaced-entry", rule: Rule::AnswerByEntry, cause: Cause::AnswersByIndex, nodes: 3,
        claim: "a client whose entry was replaced is not told that it succeeded",
        setup: &[
            N1_LEADS,
            &[Connect(&[N2, N3]), Append(N1, 1), Send(N1, Put(502)), SETTLE, elect(N2), CommitEntries(3)],
        ],
        then: &[Connect(ALL_THREE), Until(InStep), Ask(Swap(501, 503))],
    },
    Test {
        name: "surviving-entry", rule: Rule::AnswerByEntry, cause: Cause::RefusesLoggedWrite, nodes: 3,
        claim: "a request that is in the log is not refused",
        setup: &[
            N1_LEADS,
            &[Block(N2, N1), Block(N3, N1), Send(N1, Put(502)), Append(N1, 1), Until(HasLogOf(N2, N1))],
            N2_TAKES_OVER,
            &[CommitEntries(1)],
        ],
        then: &[Open(N2, N1), Open(N3, N1), Connect(ALL_THREE), Until(InStep), Ask(Swap(501, 503))],
    },
];
