//! The named tests of MIT's lab: those of the stages for which `GetState`, `applyCh` and the RPCs show enough.
//!
//! Some get other steps. The lab's network delivers nothing twice, so a message is held back instead. And a peer does
//! not report its log or its vote, so it is made to show them in a `RequestVote` or in its reply.

use std::sync::LazyLock;

use super::prelude::*;
use super::repair::{DIVERGED, N1_RETURNS, N3_LAGS};
use super::snapshots::{N3_INSTALLS, N3_IS_AWAY};
use crate::data::stage::Stage;

static PARTS: LazyLock<[(Stage, Vec<Test>); 4]> = LazyLock::new(|| {
    [
        (Stage::Elections, part_a()),
        (Stage::Repair, part_b()),
        (Stage::Disk, part_c()),
        (Stage::Snapshots, part_d()),
    ]
});

/// A higher term reaches the leader n1 together with a timer, and so perhaps between a check of its role and the
/// goroutine that fills in the arguments. Not every timer sends heartbeats, so a test needs many rounds.
#[rustfmt::skip]
const DEPOSED_AT_TIMER: [Step; 10] = [
    Connect(ALL_THREE), HEARTBEATS, elect(N1), SETTLE, Connect(&[N2, N3]),
    Hold(N2, N1), elect(N2), DeliverAtTimer(N2, N1), Open(N2, N1), SETTLE,
];

/// n3 is sent a snapshot. Its handler may wait for the paused service, so these steps expect no reply.
#[rustfmt::skip]
const N3_IS_SENT_SNAPSHOT: &[Step] = &[WriteUntilSnapshot(N1), SETTLE, Connect(ALL_THREE), HEARTBEATS, HEARTBEATS];

/// A fact that only the RPCs show.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Fact {
    /// A peer has granted its vote.
    Vote,
    /// A follower has a copy of an entry.
    Copy,
    /// A candidate's log lacks an entry that a peer has stored.
    LogEnd,
    /// A snapshot has reached a peer whose log goes beyond it.
    LateSnapshot,
    /// A snapshot has reached a peer whose service paused.
    SnapshotInPause,
}

/// The tests whose bug shows only in the RPCs, with the facts that reveal it.
#[rustfmt::skip]
const RELIANCES: [(&[Fact], &[&str]); 6] = [
    (&[Fact::Vote], &["one-vote", "vote-is-kept", "leader-keeps-vote", "candidate-restarts", "voter-restarts", "later-vote"]),
    (&[Fact::Copy], &["minority-of-copies", "slow-answer", "uneven-copies", "longer-follower", "figure-8", "match-is-reset",
                      "old-answer"]),
    (&[Fact::Copy, Fact::LogEnd], &["late-append", "old-append", "leader-restarts", "follower-restarts"]),
    (&[Fact::Copy, Fact::LogEnd, Fact::LateSnapshot], &["late-snapshot"]),
    (&[Fact::SnapshotInPause], &["slow-reader", "late-snapshot-call"]),
    (&[Fact::Copy, Fact::LogEnd, Fact::Vote], &["shorter-log-loses", "many-refusals", "older-term-loses", "vote-after-snapshot"]),
];

/// Returns the facts that the judge must be able to read, for a pass of this test to mean anything.
pub(crate) fn facts_for(test: &Test) -> &'static [Fact] {
    let found = RELIANCES
        .iter()
        .find(|(_, names)| names.contains(&test.name));
    found.map_or(&[], |(facts, _)| facts)
}

/// Returns the tests of a part, in the order in which they run.
pub fn tests(part: Stage) -> &'static [Test] {
    PARTS
        .iter()
        .find(|(stage, _)| *stage == part)
        .map_or(&[], |(_, tests)| tests)
}

/// Returns the tests of all parts.
pub fn all() -> impl Iterator<Item = &'static Test> {
    PARTS.iter().flat_map(|(_, tests)| tests)
}

pub(super) fn part_of(test: &Test) -> Option<Stage> {
    PARTS
        .iter()
        .find(|(_, tests)| tests.contains(test))
        .map(|&(part, _)| part)
}

/// Returns the test of a stage.
fn shared(name: &str) -> Test {
    Test {
        rule: Rule::OfLab,
        ..*Test::named(name).expect("a stage has this test")
    }
}

/// Returns the test of a stage, with a claim in the lab's words.
fn reworded(name: &str, claim: &'static str) -> Test {
    Test {
        claim,
        ..shared(name)
    }
}

#[rustfmt::skip]
fn part_a() -> Vec<Test> {
    vec![
        shared("timeout"),
        Test {
            setup: const { &[&[campaign(N1), Connect(&[N1, N2]), Until(VotedFor(N2, N1))]] },
            ..shared("minority-of-votes")
        },
        shared("majority-of-votes"),
        reworded("random-timeouts", "peers that start together elect a leader"),
        shared("one-vote"),
        Test {
            setup: const { &[&[campaign(N1), Hold(N1, N3)], N2_TAKES_OVER, &[Until(SameTerm(N1, N2)), HEARTBEATS]] },
            then: &[Deliver(N1, N3)],
            ..shared("vote-is-kept")
        },
        Test {
            name: "leader-keeps-vote",
            claim: "a leader grants no vote in its own term",
            setup: const { &[&[campaign(N1), Hold(N1, N2)], N2_TAKES_OVER, &[Until(SameTerm(N1, N2)), SETTLE]] },
            then: &[Hold(N2, N1), Deliver(N1, N2), SETTLE],
            ..shared("vote-is-kept")
        },
        shared("refused-vote"),
        shared("old-vote"),
        shared("new-count"),
        shared("leader-is-replaced"),
        shared("voters-time-out"),
        shared("split-vote"),
        shared("leader-steps-down"),
        shared("old-heartbeat"),
        shared("old-refusal"),
        Test {
            then: &[Connect(&[]), SETTLE, RunTimers, Expect(SeeksVotes(N1)), Connect(&[N1, N3]), AwaitLeader],
            ..reworded("deposed-leader", "a deposed leader has an election timer")
        },
        Test {
            name: "heartbeat-race",
            claim: "a leader that is deposed as a timer fires sends no AppendEntries of the new term",
            setup: &[],
            then: const { [DEPOSED_AT_TIMER; 24].as_flattened() },
            ..shared("leader-steps-down")
        },
    ]
}

#[rustfmt::skip]
fn part_b() -> Vec<Test> {
    vec![
        reworded("write-is-served", "the leader commits and applies its commands"),
        reworded("answer-waits", "a command is not applied while only the leader has it"),
        Test { setup: &[N1_LEADS, &[Hold(N1, N3), Hold(N1, N4), Hold(N1, N5)]], ..shared("minority-of-copies") },
        shared("commit-reaches-followers"),
        Test {
            setup: &[
                N1_LEADS,
                &[Connect(&[]), Append(N1, 1), Hold(N2, N1), Connect(&[N1, N2]), Until(HasLogOf(N2, N1))],
                &[Connect(&[]), Append(N1, 1)],
            ],
            ..reworded("slow-answer", "a reply confirms only the entries that it was for")
        },
        shared("uneven-copies"),
        shared("lost-entries"),
        // n1 commits the entries, but n2 does not learn that.
        Test {
            claim: "a late AppendEntries removes no entry",
            setup: &[
                N1_LEADS,
                &[Connect(&[N1, N2]), Hold(N1, N2), Append(N1, 1), HEARTBEATS, Open(N1, N2), Hold(N2, N1)],
                &[Append(N1, 3), Until(HasLogOf(N2, N1)), Connect(&[]), SETTLE, Deliver(N2, N1), HEARTBEATS],
            ],
            then: &[Deliver(N1, N2), SETTLE, TimeOut(N2, SeeksVotes(N2))],
            ..shared("late-append")
        },
        shared("equal-log-wins"),
        Test { setup: &[N1_LEADS, N3_LAGS], ..shared("shorter-log-loses") },
        // The watch warns if these refusals keep n2 from timing out.
        Test {
            name: "many-refusals",
            claim: "a candidate with a shorter log gets no vote, however often it asks",
            setup: &[N1_LEADS, N3_LAGS, &[Hold(N3, N2), Connect(&[])], &[TimeOut(N3, Campaigns(N3)); 90]],
            then: &[RunTimers, DeliverSlowly(N3, N2), Wait(9_000_000)],
            ..shared("shorter-log-loses")
        },
        shared("older-term-loses"),
        shared("newer-term-wins"),
        shared("leader-steps-back"),
        shared("conflict-is-replaced"),
        shared("previous-term"),
        // The watch warns if n3 goes back entry by entry.
        Test {
            name: "long-conflict",
            claim: "a long log of conflicting entries is replaced",
            setup: const { &[
                N1_LEADS,
                &[Connect(&[N2, N3]), Append(N1, 35), elect(N2), CommitEntries(35), Until(InStep)],
                &[Connect(&[N1, N3]), elect(N3)],
            ] },
            then: &[RunTimers, AwaitEqualLogs],
            ..shared("conflict-is-replaced")
        },
        Test {
            setup: &[N1_LEADS, &[Hold(N1, N3)], DIVERGED, &[Connect(&[])]],
            then: &[Deliver(N1, N3), SETTLE, TimeOut(N3, SeeksVotes(N3))],
            ..shared("old-append")
        },
        shared("longer-follower"),
        Test {
            then: &[Until(HasLogOf(N3, N2)), Until(HasLogOf(N4, N2)), HEARTBEATS, RunTimers, Ask(Write)],
            ..shared("figure-8")
        },
        reworded("commit-within-message", "a follower applies no conflicting entry while it catches up"),
        shared("match-is-reset"),
        Test {
            setup: &[
                N1_LEADS,
                &[Connect(&[]), Append(N1, 6), Hold(N2, N1), Connect(&[N1, N2]), Until(HasLogOf(N2, N1))],
                N1_RETURNS,
                &[Append(N1, 1), Until(HasLogOf(N4, N1)), SETTLE],
            ],
            ..reworded("old-answer", "a reply from an earlier term is not counted as a copy")
        },
    ]
}

#[rustfmt::skip]
fn part_c() -> Vec<Test> {
    vec![
        Test {
            setup: &[N2_TAKES_OVER, &[Connect(&[])]],
            then: const { &[Restart(&[N2]), Connect(&[N1, N2]), campaign(N1)] },
            ..shared("candidate-restarts")
        },
        Test {
            setup: &[&[Connect(&[N2, N3]), TimeOut(N2, VotedFor(N3, N2)), Connect(&[])]],
            then: const { &[Restart(&[N3]), Connect(&[N1, N3]), campaign(N1)] },
            ..shared("voter-restarts")
        },
        Test {
            setup: const { &[
                &[elect(N5), Ask(Write), Until(InStep), Connect(&[N1, N3, N4, N5]), Ask(Write), Until(InStep)],
                &[Connect(&[N2, N3]), TimeOut(N2, HasAsked(N2, N3))],
                &[Connect(&[N1, N3]), TimeOut(N1, VotedFor(N3, N1)), Connect(&[])],
            ] },
            then: const { &[Restart(&[N3]), Connect(&[N3, N4]), campaign(N4), Until(SameTerm(N4, N1))] },
            ..shared("later-vote")
        },
        Test {
            setup: &[N1_LEADS, &[CommitEntries(3), Connect(&[])]],
            then: &[Restart(&[N1]), TimeOut(N1, SeeksVotes(N1))],
            ..shared("leader-restarts")
        },
        Test {
            setup: &[N1_LEADS, &[Connect(&[N1, N2]), CommitEntries(3), Connect(&[])]],
            then: &[Restart(&[N2]), TimeOut(N2, SeeksVotes(N2))],
            ..shared("follower-restarts")
        },
        reworded("store-is-rebuilt", "commands are applied after all peers were killed"),
        reworded("uncommitted-is-not-applied", "a restarted peer applies only committed entries"),
    ]
}

#[rustfmt::skip]
fn part_d() -> Vec<Test> {
    vec![
        // A log of this length exceeds the lab's limit, unless it is trimmed.
        Test {
            then: &[RunTimers, CommitEntries(240), AwaitEqualLogs],
            ..reworded("short-log", "Snapshot keeps the persisted state small")
        },
        reworded("snapshot-restarts", "a restarted peer goes on after its snapshot"),
        Test {
            name: "snapshot-is-kept", cause: Cause::SnapshotUnsaved,
            ..reworded("snapshot-is-a-copy", "the snapshot survives later saves and a second kill")
        },
        shared("vote-after-snapshot"),
        Test {
            setup: &[
                N1_LEADS,
                &[Hold(N1, N2), Ask(Write), HEARTBEATS, Open(N1, N2), WriteUntilSnapshot(N1), Until(HasSnapshot(N2))],
            ],
            ..shared("append-before-snapshot")
        },
        reworded("snapshot-is-sent", "a follower that lacks discarded entries gets the snapshot"),
        Test {
            setup: &[
                N1_LEADS,
                N3_IS_AWAY,
                &[WriteUntilSnapshot(N1), HEARTBEATS, Hold(N3, N1), Connect(ALL_THREE), HEARTBEATS],
            ],
            ..reworded("lost-snapshot", "a peer catches up even if a snapshot is lost")
        },
        Test {
            setup: &[
                N1_LEADS,
                N3_IS_AWAY,
                &[WriteUntilSnapshot(N1), Until(HasSnapshot(N2)), HEARTBEATS, Restart(&[N2])],
                N2_TAKES_OVER,
            ],
            ..shared("loaded-snapshot-is-sent")
        },
        reworded("installed-store", "a peer can lead after it has installed a snapshot"),
        Test {
            setup: &[N1_LEADS, N3_IS_AWAY, N3_INSTALLS],
            then: &[Connect(&[N1, N2]), SETTLE, Restart(&[N3]), Connect(ALL_THREE), RunTimers, AwaitEqualLogs],
            ..reworded("installed-restarts", "a peer that is killed after InstallSnapshot catches up")
        },
        reworded("snapshot-is-confirmed", "a peer catches up even if its reply to a snapshot is lost"),
        Test {
            setup: &[
                N1_LEADS,
                N3_IS_AWAY,
                &[WriteUntilSnapshot(N1), SETTLE, Hold(N1, N3), HEARTBEATS, Open(N1, N3), Connect(&[N1, N3])],
                &[CommitEntries(3), Until(InStep), Connect(&[])],
            ],
            then: &[Deliver(N1, N3), SETTLE, TimeOut(N3, SeeksVotes(N3)), Connect(ALL_THREE), RunTimers,
                    AwaitEqualLogs],
            ..reworded("late-snapshot", "a late snapshot removes no later entry")
        },
        Test {
            cause: Cause::LogNotRepaired,
            ..reworded("conflicting-suffix", "a peer whose log conflicts with a snapshot catches up")
        },
        // n3 learns of four commits at once, and its service pauses after the first.
        Test {
            name: "slow-reader", rule: Rule::OfLab, cause: Cause::SnapshotOrder, nodes: 3,
            claim: "a snapshot overtakes no command while applyCh is read slowly",
            setup: &[
                N1_LEADS,
                N3_IS_AWAY,
                &[Ask(Write); 4],
                &[PauseReader(N3), Connect(ALL_THREE), HEARTBEATS, HEARTBEATS],
                N3_IS_AWAY,
                N3_IS_SENT_SNAPSHOT,
            ],
            then: &[Append(N1, 2), HEARTBEATS, EndPause(N3), RunTimers, AwaitEqualLogs],
        },
        // n3 must get the entries themselves, so it is the leader's only follower at first. The restart shows which of
        // the two snapshots it has kept.
        Test {
            name: "late-snapshot-call", rule: Rule::OfLab, cause: Cause::SnapshotOrder, nodes: 3,
            claim: "a call of Snapshot after a newer InstallSnapshot does no harm",
            setup: &[
                N1_LEADS,
                &[PauseBeforeSnapshot(N3), Connect(&[N1, N3]), WriteUntilSnapshot(N1), Connect(ALL_THREE)],
                &[HEARTBEATS, HEARTBEATS],
                N3_IS_AWAY,
                N3_IS_SENT_SNAPSHOT,
            ],
            then: &[EndPause(N3), HEARTBEATS, Restart(&[N3]), RunTimers, AwaitEqualLogs],
        },
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_name_among_the_reliances_is_that_of_a_different_test() {
        let names = RELIANCES.iter().flat_map(|(_, names)| *names);
        assert_eq!(
            names.count(),
            all().filter(|test| !facts_for(test).is_empty()).count()
        );
    }
}
