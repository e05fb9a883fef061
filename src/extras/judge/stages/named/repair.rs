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
    // A leader that steps back by more than one entry sends n1 two entries that it has, and then one that conflicts.
    Test {
        name: "conflict-within-message", rule: Rule::Conflict, cause: Cause::LogNotRepaired, nodes: 5,
        claim: "a conflicting entry is replaced, also if the message begins before it",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Append(N1, 2), Until(HasLogOf(N2, N1)), Connect(&[N2, N3, N4]), Append(N1, 1)],
            &[elect(N2), CommitEntries(2), Until(InStep), Connect(&[N1, N3, N4]), elect(N3)],
        ],
        then: &[RunTimers, Ask(Put(502)), AwaitEqualLogs],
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
    Test {
        name: "removed-entry-returns", rule: Rule::AnswerByEntry, cause: Cause::RefusesLoggedWrite, nodes: 5,
        claim: "a request is not refused when its entry is replaced in only one log",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Send(N1, Put(502)), Append(N1, 1), Until(HasLogOf(N2, N1))],
            &[Connect(&[N3, N4, N5]), elect(N3), Connect(&[N1, N3]), Append(N3, 1)],
        ],
        then: &[Until(HasLogOf(N1, N3)), SETTLE, Connect(&[N2, N4, N5]), elect(N2), Ask(Swap(501, 503))],
    },
    Test {
        name: "deposed-cas", rule: Rule::AnswerByEntry, cause: Cause::AnswersBeforeApply, nodes: 3,
        claim: "a replaced leader does not fail a cas by its own store",
        setup: &[N1_LEADS, N2_TAKES_OVER, &[Ask(Put(502))]],
        then: &[Send(N1, Swap(502, 503)), HEARTBEATS],
    },
    Test {
        name: "commit-jumps", rule: Rule::NewLeaderServes, cause: Cause::Apply, nodes: 3,
        claim: "entries that are committed together are all applied",
        setup: &[N1_LEADS, &[Block(N2, N1), Block(N3, N1), Append(N1, 4), Send(N1, Swap(501, 502)), SETTLE]],
        then: &[Open(N2, N1), Open(N3, N1), Until(InStep), Expect(Answered)],
    },
    Test {
        name: "cas-in-one-commit", rule: Rule::NewLeaderServes, cause: Cause::Apply, nodes: 3,
        claim: "entries that are committed together are applied one after another",
        setup: &[
            N1_LEADS,
            &[Block(N2, N1), Block(N3, N1), Send(N1, Swap(501, 502)), Send(N1, Swap(501, 503)), SETTLE],
        ],
        then: &[Open(N2, N1), Open(N3, N1), Until(InStep), Ask(Swap(502, 504))],
    },
    // The two cas requests change 501 to 502. Applied again, they change that to 503.
    Test {
        name: "follower-applies-once", rule: Rule::NewLeaderServes, cause: Cause::Apply, nodes: 3,
        claim: "a follower applies each entry once, also if it arrives again",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N3]), Ask(Swap(502, 503)), Ask(Swap(501, 502)), Duplicate(N1, N2), Connect(ALL_THREE)],
            &[Until(InStep), Open(N1, N2), Deliver(N1, N2), SETTLE],
            N2_TAKES_OVER,
        ],
        then: &[Ask(Swap(502, 504))],
    },
    Test {
        name: "replaced-is-not-applied", rule: Rule::NewLeaderServes, cause: Cause::Apply, nodes: 5,
        claim: "a follower's store shows nothing of an entry that was replaced",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Send(N1, Swap(501, 502)), Append(N1, 1), Until(HasLogOf(N2, N1))],
            &[Connect(&[N3, N4, N5]), elect(N3), Ask(Swap(501, 503)), Connect(&[N2, N3, N4, N5]), Until(InStep)],
            &[Connect(&[N2, N4, N5]), elect(N2)],
        ],
        then: &[Ask(Swap(502, 504)), Ask(Swap(501, 505)), Ask(Swap(503, 506))],
    },
    Test {
        name: "own-entry-is-not-applied", rule: Rule::NewLeaderServes, cause: Cause::Apply, nodes: 3,
        claim: "a leader's store shows nothing of its own entry that was replaced",
        setup: &[
            N1_LEADS,
            &[Connect(&[N2, N3]), Send(N1, Swap(501, 502)), Append(N1, 1), elect(N2), Ask(Swap(501, 503))],
            &[CommitEntries(1)],
            N1_TAKES_OVER_AGAIN,
        ],
        then: &[Ask(Swap(503, 504))],
    },
    Test {
        name: "new-term-keeps-log", rule: Rule::Conflict, cause: Cause::LogCut, nodes: 3,
        claim: "a follower keeps its entries when a candidate raises its term",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Ask(Put(502)), Connect(&[N2, N3])]],
        then: &[TimeOut(N3, HasAsked(N3, N2)), Connect(&[]), SETTLE, Connect(&[N2, N3]), elect(N2), SETTLE],
    },
    // n2 leads without learning that its last entry is committed. n3 votes twice, and never gets that entry.
    Test {
        name: "deposed-keeps-log", rule: Rule::Conflict, cause: Cause::LogChangedByElection, nodes: 3,
        claim: "a leader that steps down keeps the entries that it has inherited",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Ask(Put(502)), Connect(&[N2, N3]), elect(N2), Connect(&[]), SETTLE],
            &[Connect(&[N1, N3]), elect(N1), Connect(&[]), SETTLE],
        ],
        then: &[Connect(&[N2, N3]), Until(SteppedDown(N2)), elect(N2), SETTLE],
    },
    Test {
        name: "newer-conflict", rule: Rule::Conflict, cause: Cause::LogNotRepaired, nodes: 3,
        claim: "a conflicting entry is replaced, also by one of an older term",
        setup: &[
            N1_LEADS,
            &[Connect(&[N2, N3]), Append(N1, 3), elect(N2), Connect(&[]), Append(N2, 1), SETTLE],
            &[Connect(&[N1, N3]), elect(N1)],
        ],
        then: &[Connect(ALL_THREE), RunTimers, Ask(Put(502)), AwaitEqualLogs],
    },
    Test {
        name: "empty-follower", rule: Rule::LogCheck, cause: Cause::LogNotRepaired, nodes: 3,
        claim: "a new leader steps back to the very first entry",
        setup: &[&[Connect(&[N1, N2])], N1_LEADS, &[CommitEntries(2), Until(InStep)], N2_TAKES_OVER],
        then: &[RunTimers, Ask(Put(502)), AwaitEqualLogs],
    },
    Test {
        name: "refusal-is-no-copy", rule: Rule::Confirmation, cause: Cause::MatchIndex, nodes: 3,
        claim: "a refusal confirms no entry",
        setup: &[N1_LEADS, N3_LAGS, &[elect(N2), Hold(N3, N2), Append(N2, 1), Until(Held(N3, N2)), Connect(&[])]],
        then: &[Deliver(N3, N2), SETTLE],
    },
    Test {
        name: "late-refusals", rule: Rule::LogCheck, cause: Cause::LateRefusal, nodes: 3,
        claim: "many late refusals do not stop the leader's entries",
        setup: &[
            N1_LEADS,
            N3_LAGS,
            &[elect(N2), Connect(ALL_THREE), Hold(N3, N2), Wait(2_000_000), Open(N3, N2), Ask(Put(502)),
              Until(InStep)],
        ],
        then: &[Deliver(N3, N2), SETTLE, RunTimers, Ask(Put(503)), AwaitEqualLogs],
    },
    Test {
        name: "refusing-follower", rule: Rule::LogCheck, cause: Cause::TimerNotRestarted, nodes: 3,
        claim: "a follower that refuses the leader's entries still restarts its timeout",
        setup: &[N1_LEADS, N3_LAGS, &[elect(N2), Block(N3, N1), Block(N3, N2), Connect(ALL_THREE), HEARTBEATS]],
        then: &[RunTimers, Wait(2_000_000), Forbid(TimedOutEarly(N3, N2))],
    },
    Test {
        name: "refusing-leader", rule: Rule::UpToDate, cause: Cause::NoTimerAfterStepDown, nodes: 3,
        claim: "a leader that steps down for a candidate with an older log has an election timer",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Append(N1, 1), campaign(N2)], N2_DEPOSES_N1],
        then: N1_ONLY_TIMES_OUT,
    },
    Test {
        name: "answer-after-step-down", rule: Rule::NewTerm, cause: Cause::OldReplyCounted, nodes: 5,
        claim: "a deposed leader commits nothing on a late answer",
        setup: &[
            N1_LEADS,
            &[Hold(N2, N1), Hold(N3, N1), Connect(&[N1, N2, N3]), Append(N1, 1), Until(HasLogOf(N2, N1)), SETTLE],
            &[Connect(&[N3, N4, N5]), elect(N3), Connect(&[]), Append(N3, 1), Open(N3, N1), Connect(&[N1, N3])],
            &[Until(HasLogOf(N1, N3)), Connect(&[])],
        ],
        then: &[Deliver(N2, N1), Deliver(N3, N1), SETTLE, Forbid(SendsHeartbeats(N1))],
    },
    // n3 refuses with its own term, which is the one that n1 now leads.
    Test {
        name: "refusal-of-old-append", rule: Rule::NewTerm, cause: Cause::LateRefusal, nodes: 3,
        claim: "the refusal of a message from its earlier term does a leader no harm",
        setup: &[
            N1_LEADS,
            &[Hold(N1, N3)],
            DIVERGED,
            &[Open(N1, N3)],
            N1_TAKES_OVER_AGAIN,
            &[Ask(Put(503)), Block(N1, N3), Append(N1, 1)],
        ],
        then: &[Deliver(N1, N3), SETTLE, Open(N1, N3), RunTimers, Ask(Put(504)), AwaitEqualLogs],
    },
];
