//! The named tests of the stage `snapshots`.

use super::clients::OVERWRITTEN;
use super::disk::{N2_REFUSES_N3, N3_VOTES_FOR_N2};
use super::prelude::*;
use super::repair::{DIVERGED, N3_LAGS};

/// n3 is cut off.
pub(super) const N3_IS_AWAY: &[Step] = &[Connect(&[N1, N2])];
/// n3 comes back after n1 has discarded the entries that it lacks, and gets a snapshot.
pub(super) const N3_INSTALLS: &[Step] = &[
    WriteUntilSnapshot(N1),
    SETTLE,
    Connect(ALL_THREE),
    Until(HasSnapshot(N3)),
];
/// n3 catches up, and replaces n1.
const N3_TAKES_OVER: &[Step] = &[Until(InStep), Connect(&[N2, N3]), elect(N3)];
/// These requests change 501 to 502. If they are applied to their own result, they change it to 503. The last writes
/// make each replica save after it has applied them.
const NOT_REPEATABLE: &[Step] = &[
    Ask(Swap(502, 503)),
    Ask(Swap(501, 502)),
    Until(InStep),
    CommitEntries(1),
    Until(InStep),
];

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "short-log", rule: Rule::TakeSnapshot, cause: Cause::LogNotCompacted, nodes: 3,
        claim: "every replica applies its entries and keeps its log short",
        setup: &[N1_LEADS],
        then: &[RunTimers, CommitEntries(2 * LONG), AwaitEqualLogs, Ask(Read)],
    },
    Test {
        name: "many-commits-at-once", rule: Rule::TakeSnapshot, cause: Cause::LogNotCompacted, nodes: 3,
        claim: "the log stays short if the commit index jumps over the limit",
        setup: &[N1_LEADS, &[Block(N2, N1), Block(N3, N1), Append(N1, LONG), SETTLE]],
        then: &[Open(N2, N1), Open(N3, N1), HEARTBEATS, RunTimers, CommitEntries(LONG), AwaitEqualLogs],
    },
    Test {
        name: "snapshot-ends-at-applied", rule: Rule::TakeSnapshot, cause: Cause::SnapshotUncommitted, nodes: 3,
        claim: "a snapshot covers only applied entries, and later ones stay",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Hold(N2, N1), Append(N1, LONG), SETTLE, Hold(N1, N2), Append(N1, 2)],
        ],
        then: &[Deliver(N2, N1), SETTLE, Open(N1, N2), Open(N2, N1), RunTimers, Ask(Read)],
    },
    // n3 learns only from the next leader that the entry which fills its log is committed.
    Test {
        name: "snapshot-term", rule: Rule::TakeSnapshot, cause: Cause::SnapshotTerm, nodes: 3,
        claim: "a snapshot has the term of its last entry",
        setup: &[N1_LEADS, &[WriteUntilSnapshot(N1), Connect(&[N1, N2]), Until(InStep)], N2_TAKES_OVER],
        then: &[RunTimers, Ask(Read), AwaitEqualLogs],
    },
    Test {
        name: "snapshot-restarts", rule: Rule::SaveSnapshot, cause: Cause::SnapshotContents, nodes: 3,
        claim: "the store is loaded from the snapshot after a crash",
        setup: &[N1_LEADS, &[WriteUntilSnapshot(N1), Until(InStep)]],
        then: &[Restart(ALL_THREE), RunTimers, AwaitLeader, Ask(Read), AwaitEqualLogs],
    },
    Test {
        name: "sessions-restart", rule: Rule::SaveSnapshot, cause: Cause::SessionsNotInSnapshot, nodes: 3,
        claim: "the sessions are saved in the snapshot, and loaded after a crash",
        setup: &[N1_LEADS, OVERWRITTEN, &[WriteUntilSnapshot(N1), Until(InStep), Restart(ALL_THREE), elect(N1)]],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "snapshot-is-a-copy", rule: Rule::SnapshotIsCopy, cause: Cause::SnapshotShared, nodes: 3,
        claim: "later entries do not change a snapshot",
        setup: &[N1_LEADS, &[WriteUntilSnapshot(N1), Until(InStep)], NOT_REPEATABLE],
        then: &[Restart(ALL_THREE), elect(N1), Ask(Read), CommitEntries(1), Until(InStep), Restart(ALL_THREE),
                elect(N1), Ask(Read)],
    },
    Test {
        name: "vote-after-snapshot", rule: Rule::SnapshotInLog, cause: Cause::SnapshotLastTerm, nodes: 3,
        claim: "a snapshot's last entry counts in an election",
        setup: &[N1_LEADS, N3_IS_AWAY, &[WriteUntilSnapshot(N1), Until(InStep), Connect(&[N2, N3])]],
        then: &[TimeOut(N3, HasAsked(N3, N2)), SETTLE, RunTimers, AwaitLeader],
    },
    Test {
        name: "append-before-snapshot", rule: Rule::SnapshotInLog, cause: Cause::EntriesInSnapshot, nodes: 3,
        claim: "late entries that a snapshot covers do no harm",
        setup: &[
            N1_LEADS,
            &[Duplicate(N1, N2), WriteUntilSnapshot(N1), Open(N1, N2), CommitEntries(2), Until(InStep)],
        ],
        then: &[Deliver(N1, N2), SETTLE, RunTimers, Ask(Read), AwaitEqualLogs],
    },
    Test {
        name: "snapshot-is-sent", rule: Rule::SendSnapshot, cause: Cause::SnapshotNotSent, nodes: 3,
        claim: "a follower that lacks discarded entries gets the snapshot, also if the first is lost",
        setup: &[N1_LEADS, N3_IS_AWAY, &[WriteUntilSnapshot(N1), CommitEntries(2), HEARTBEATS]],
        then: &[Connect(ALL_THREE), RunTimers, AwaitEqualLogs],
    },
    // A leader that sends without waiting learns only from an answer that n3 needs the snapshot.
    Test {
        name: "lost-snapshot", rule: Rule::SendSnapshot, cause: Cause::SnapshotNotSent, nodes: 3,
        claim: "a follower catches up even if the leader's reaction to its answers is lost",
        setup: &[
            N1_LEADS,
            N3_IS_AWAY,
            &[WriteUntilSnapshot(N1), SETTLE, Hold(N3, N1), Connect(ALL_THREE), HEARTBEATS],
        ],
        then: &[Block(N1, N3), Deliver(N3, N1), HEARTBEATS, Open(N1, N3), Open(N3, N1), RunTimers, AwaitEqualLogs],
    },
    Test {
        name: "loaded-snapshot-is-sent", rule: Rule::SendSnapshot, cause: Cause::SnapshotNotSent, nodes: 3,
        claim: "a restarted leader sends the snapshot that it has loaded",
        setup: &[N1_LEADS, N3_IS_AWAY, &[WriteUntilSnapshot(N1), Until(InStep), Restart(&[N2])], N2_TAKES_OVER],
        then: &[RunTimers, Ask(Read), AwaitEqualLogs],
    },
    Test {
        name: "installed-store", rule: Rule::InstallSnapshot, cause: Cause::SnapshotContents, nodes: 3,
        claim: "an installed snapshot replaces the store",
        setup: &[N1_LEADS, N3_IS_AWAY, &[Ask(Put(502))], N3_INSTALLS, N3_TAKES_OVER],
        then: &[RunTimers, Ask(Read)],
    },
    Test {
        name: "installed-sessions", rule: Rule::InstallSnapshot, cause: Cause::SessionsNotInSnapshot, nodes: 3,
        claim: "an installed snapshot replaces the sessions",
        setup: &[N1_LEADS, N3_IS_AWAY, OVERWRITTEN, N3_INSTALLS, N3_TAKES_OVER],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "installed-restarts", rule: Rule::SaveSnapshot, cause: Cause::SnapshotUnsaved, nodes: 3,
        claim: "an installed snapshot survives a crash",
        setup: &[N1_LEADS, N3_IS_AWAY, N3_INSTALLS],
        then: &[Connect(&[N1, N2]), SETTLE, Restart(&[N3]), SETTLE],
    },
    Test {
        name: "installed-is-a-copy", rule: Rule::SnapshotIsCopy, cause: Cause::SnapshotShared, nodes: 3,
        claim: "later entries do not change an installed snapshot",
        setup: &[N1_LEADS, N3_IS_AWAY, N3_INSTALLS, NOT_REPEATABLE, &[Restart(&[N3])], N3_TAKES_OVER],
        then: &[Ask(Read)],
    },
    Test {
        name: "sent-is-a-copy", rule: Rule::SnapshotIsCopy, cause: Cause::SnapshotShared, nodes: 3,
        claim: "a leader sends the store as it was at the snapshot's index",
        setup: &[N1_LEADS, N3_IS_AWAY, &[WriteUntilSnapshot(N1)], NOT_REPEATABLE, &[Connect(ALL_THREE)], N3_TAKES_OVER],
        then: &[Ask(Read)],
    },
    // The first entries that n3 gets after the snapshot are a committed one, and one that is replaced later.
    Test {
        name: "apply-after-install", rule: Rule::InstallSnapshot, cause: Cause::SnapshotContents, nodes: 5,
        claim: "after an installed snapshot, only committed entries are applied",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2, N4, N5]), WriteUntilSnapshot(N1), SETTLE, Connect(&[N1, N2, N3, N4, N5])],
            &[Until(HasSnapshot(N3)), Connect(&[N1, N2, N4, N5]), Ask(Put(502)), Until(InStep)],
            &[Connect(&[]), Try(N1, Swap(502, 503)), Append(N1, 1), Connect(&[N1, N3]), Until(HasLogOf(N3, N1))],
            &[Connect(&[N2, N4, N5]), elect(N2), Ask(Swap(502, 504)), Connect(&[N2, N3, N4, N5]), Until(InStep)],
            &[Connect(&[N3, N4, N5]), elect(N3)],
        ],
        then: &[Ask(Read)],
    },
    Test {
        name: "snapshot-is-confirmed", rule: Rule::OldSnapshot, cause: Cause::SnapshotUnanswered, nodes: 3,
        claim: "a snapshot is confirmed again if the first answer was lost",
        setup: &[N1_LEADS, N3_IS_AWAY, N3_INSTALLS],
        then: &[Block(N3, N1), SETTLE, Open(N3, N1), RunTimers, Ask(Put(502)), AwaitEqualLogs],
    },
    Test {
        name: "late-snapshot", rule: Rule::OldSnapshot, cause: Cause::OldSnapshotInstalled, nodes: 3,
        claim: "a late snapshot does not take a follower back",
        setup: &[
            N1_LEADS,
            N3_IS_AWAY,
            &[Duplicate(N1, N3)],
            N3_INSTALLS,
            &[Open(N1, N3), Ask(Put(502)), Until(InStep)],
        ],
        then: &[Deliver(N1, N3), SETTLE, Connect(&[N2, N3]), elect(N3), Ask(Read)],
    },
    Test {
        name: "old-snapshot", rule: Rule::SendSnapshot, cause: Cause::OldMessageAccepted, nodes: 3,
        claim: "a snapshot from an earlier term is refused",
        setup: &[N1_LEADS, N3_IS_AWAY, &[Duplicate(N1, N3)], N3_INSTALLS, &[Open(N1, N3)], N3_TAKES_OVER],
        then: &[Deliver(N1, N3), SETTLE, Forbid(SteppedDown(N3))],
    },
    // n1 never hears that n3 has the entries, and so sends it a snapshot that ends within its log.
    Test {
        name: "matching-suffix", rule: Rule::LogAfterSnapshot, cause: Cause::SuffixDropped, nodes: 3,
        claim: "entries after a matching snapshot are kept",
        setup: &[
            N1_LEADS,
            &[Block(N3, N1), Hold(N2, N1), Append(N1, LONG), SETTLE, Hold(N1, N2), Append(N1, 2),
              Until(HasLogOf(N3, N1))],
            &[Block(N1, N3), Deliver(N2, N1), Until(HasSnapshot(N1)), SETTLE],
        ],
        then: &[Open(N1, N3), Until(HasSnapshot(N3)), SETTLE],
    },
    // The same for a leader that sends without waiting: n3 asks for a snapshot while the entries are still under way.
    Test {
        name: "overtaken-snapshot", rule: Rule::LogAfterSnapshot, cause: Cause::SuffixDropped, nodes: 3,
        claim: "entries that arrive just before a snapshot are kept",
        setup: &[
            N1_LEADS,
            &[Hold(N1, N3), Hold(N2, N1), Append(N1, LONG), SETTLE, Hold(N1, N2), Append(N1, 2), SETTLE],
            &[Block(N1, N3), Deliver(N2, N1), Until(HasSnapshot(N1)), SETTLE],
            &[Hold(N3, N1), Open(N1, N3), Until(Held(N3, N1)), Hold(N1, N3), Deliver(N3, N1), HEARTBEATS],
        ],
        then: &[Deliver(N1, N3), SETTLE],
    },
    Test {
        name: "conflicting-suffix", rule: Rule::LogAfterSnapshot, cause: Cause::SuffixKept, nodes: 3,
        claim: "entries after a conflicting snapshot are discarded",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Append(N1, LONG + 6), elect(N2), WriteUntilSnapshot(N2), SETTLE]],
        then: &[Connect(ALL_THREE), RunTimers, AwaitEqualLogs, Ask(Read)],
    },
    Test {
        name: "one-entry-short", rule: Rule::SendSnapshot, cause: Cause::SnapshotNotSent, nodes: 3,
        claim: "a follower that lacks only the snapshot's last entry catches up",
        setup: &[N1_LEADS, &[Hold(N1, N3), LagUntilSnapshot(N3, N1), SETTLE]],
        then: &[Open(N1, N3), RunTimers, AwaitEqualLogs, Ask(Read)],
    },
    Test {
        name: "late-confirmation", rule: Rule::SendSnapshot, cause: Cause::SnapshotMatch, nodes: 3,
        claim: "a confirmation does not count for the leader's next snapshot",
        setup: &[N1_LEADS, N3_IS_AWAY, N3_INSTALLS, &[Hold(N3, N1), Block(N1, N3), WriteUntilSnapshot(N1), SETTLE]],
        then: &[Deliver(N3, N1), SETTLE, Open(N1, N3), Open(N3, N1), RunTimers, AwaitEqualLogs],
    },
    Test {
        name: "confirmation-is-no-copy", rule: Rule::SendSnapshot, cause: Cause::SnapshotMatch, nodes: 3,
        claim: "a confirmation does not count for the entries after the snapshot",
        setup: &[N1_LEADS, N3_IS_AWAY, N3_INSTALLS, &[Hold(N3, N1), Connect(&[]), Append(N1, 2)]],
        then: &[Deliver(N3, N1), SETTLE],
    },
    Test {
        name: "confirmation-after-step-down", rule: Rule::SendSnapshot, cause: Cause::HeartbeatsAfterStepDown, nodes: 3,
        claim: "a late confirmation does not make a deposed leader send entries",
        setup: &[
            N1_LEADS,
            N3_IS_AWAY,
            N3_INSTALLS,
            &[Hold(N3, N1), Connect(&[]), Append(N1, 1)],
            N2_TAKES_OVER,
            N2_DEPOSES_N1,
        ],
        then: &[Deliver(N3, N1), SETTLE, Forbid(SendsHeartbeats(N1))],
    },
    Test {
        name: "refusal-after-snapshot", rule: Rule::SendSnapshot, cause: Cause::LateRefusal, nodes: 3,
        claim: "a late refusal that points into the snapshot does no harm",
        setup: &[
            N1_LEADS,
            N3_LAGS,
            &[elect(N2), Duplicate(N3, N2), Ask(Put(502)), Open(N3, N2), WriteUntilSnapshot(N2), Until(InStep)],
        ],
        then: &[Deliver(N3, N2), SETTLE, RunTimers, Ask(Read), AwaitEqualLogs],
    },
    Test {
        name: "candidate-installs", rule: Rule::SendSnapshot, cause: Cause::DoesNotFollow, nodes: 5,
        claim: "a candidate that gets a snapshot of its own term becomes a follower",
        setup: &[
            N1_LEADS,
            &[Connect(&[N3, N4, N5]), campaign(N3), Connect(&[N2, N4, N5]), elect(N2), Until(SameTerm(N2, N3))],
            &[WriteUntilSnapshot(N2), SETTLE],
        ],
        then: &[Connect(&[N2, N3, N4, N5]), Until(HasSnapshot(N3)), Connect(&[N2, N4, N5]), Expect(Follows(N3, N2))],
    },
    Test {
        name: "second-snapshot", rule: Rule::TakeSnapshot, cause: Cause::SnapshotContents, nodes: 3,
        claim: "a second snapshot still has the old values, also a 0",
        setup: &[N1_LEADS, &[Ask(Put(0)), WriteUntilSnapshot(N1), WriteUntilSnapshot(N1), Until(InStep)]],
        then: &[Restart(ALL_THREE), elect(N1), Ask(Read)],
    },
    Test {
        name: "second-install", rule: Rule::InstallSnapshot, cause: Cause::SnapshotContents, nodes: 3,
        claim: "a newer snapshot replaces a follower's own",
        setup: &[
            N1_LEADS,
            &[WriteUntilSnapshot(N1), Until(InStep)],
            N3_IS_AWAY,
            &[Ask(Put(502)), WriteUntilSnapshot(N1), SETTLE],
        ],
        then: &[Connect(ALL_THREE), RunTimers, AwaitEqualLogs, Connect(&[N2, N3]), elect(N3),
                Ask(Read)],
    },
    Test {
        name: "installed-is-sent", rule: Rule::SendSnapshot, cause: Cause::SnapshotNotSent, nodes: 5,
        claim: "a leader sends the snapshot that it has installed",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N4, N5]), Ask(Put(502)), WriteUntilSnapshot(N1), SETTLE, Connect(&[N1, N3, N4, N5])],
            &[Until(InStep), Connect(&[N2, N3, N4]), elect(N3)],
        ],
        then: &[RunTimers, AwaitEqualLogs, Connect(&[N2, N4, N5]), elect(N2), Ask(Read)],
    },
    Test {
        name: "conflict-after-snapshot", rule: Rule::SnapshotInLog, cause: Cause::SnapshotOffset, nodes: 3,
        claim: "conflicting entries after a snapshot are replaced",
        setup: &[N1_LEADS, &[WriteUntilSnapshot(N1), Until(InStep)], DIVERGED],
        then: &[Connect(ALL_THREE), RunTimers, AwaitEqualLogs, Ask(Read)],
    },
    Test {
        name: "vote-after-load", rule: Rule::SnapshotInLog, cause: Cause::SnapshotLastTerm, nodes: 3,
        claim: "a loaded snapshot's last entry counts in an election",
        setup: &[
            N1_LEADS,
            N3_IS_AWAY,
            &[WriteUntilSnapshot(N1), Until(InStep), Connect(&[N2, N3]), SETTLE, Restart(&[N2])],
        ],
        then: &[TimeOut(N3, HasAsked(N3, N2)), SETTLE],
    },
    Test {
        name: "refuser-keeps-snapshot", rule: Rule::SaveSnapshot, cause: Cause::PartlySaved, nodes: 3,
        claim: "a snapshot survives a crash just after a candidate was refused",
        setup: &[N1_LEADS, N3_IS_AWAY, &[WriteUntilSnapshot(N1), Until(InStep), Connect(&[N2, N3])], N2_REFUSES_N3],
        then: &[Restart(&[N2]), SETTLE],
    },
    Test {
        name: "election-keeps-snapshot", rule: Rule::SaveSnapshot, cause: Cause::PartlySaved, nodes: 3,
        claim: "the snapshots of a candidate and its voter survive a crash",
        setup: &[N1_LEADS, &[WriteUntilSnapshot(N1), Until(InStep)], N3_VOTES_FOR_N2],
        then: &[Restart(&[N2, N3]), Connect(&[N2, N3]), elect(N2), Ask(Read)],
    },
    Test {
        name: "suffix-restarts", rule: Rule::SaveSnapshot, cause: Cause::PartlySaved, nodes: 3,
        claim: "the vote and the later entries survive a crash just after a snapshot",
        setup: &[
            N1_LEADS,
            &[Connect(&[N1, N2]), Hold(N2, N1), Append(N1, LONG), SETTLE, Hold(N1, N2), Append(N1, 2)],
            &[Deliver(N2, N1), Until(HasSnapshot(N1)), HEARTBEATS],
        ],
        then: &[Restart(&[N1]), SETTLE],
    },
    Test {
        name: "retry-of-compacted", rule: Rule::TakeSnapshot, cause: Cause::SessionsNotInSnapshot, nodes: 3,
        claim: "a request that a snapshot covers gets its first result, before and after a crash",
        setup: &[N1_LEADS, &[AskUnanswered(Swap(502, 503)), Ask(Put(502)), WriteUntilSnapshot(N1), Until(InStep)]],
        then: &[Retry(N1), HEARTBEATS, Restart(ALL_THREE), elect(N1), RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "waiting-in-snapshot", rule: Rule::InstallSnapshot, cause: Cause::RefusesLoggedWrite, nodes: 3,
        claim: "a waiting request that an installed snapshot covers is not refused",
        setup: &[
            N1_LEADS,
            &[Block(N2, N1), Block(N3, N1), Send(N1, Put(502)), Append(N1, 1), Until(HasLogOf(N2, N1))],
            N2_TAKES_OVER,
            &[WriteUntilSnapshot(N2), SETTLE],
        ],
        then: &[Open(N2, N1), Open(N3, N1), Connect(ALL_THREE), Until(InStep), Ask(Read)],
    },
];
