//! A failed test names the mistake that was made, and quotes its rule only if that rule broke.

use raftarium_judge::failure::Cause;
use raftarium_judge::stages::Stage;
use raftarium_judge::stages::named::Test;

use super::{judge, solution};

/// Each case has a test, a planted bug, the causes, and whether the test's rule is quoted.
#[rustfmt::skip]
const CASES: &[(&str, &str, &[Cause], bool)] = &[
    ("old-vote", "obeys-old:voted", &[Cause::OldVoteCounted], true),
    ("refused-vote", "counts-refusals", &[Cause::RefusalCounted], true),
    ("read", "keeps-old-value:write", &[Cause::Store], false),
    ("write", "ignores:write", &[Cause::Store], true),
    ("zero-value", "zero-is-not-written", &[Cause::ZeroValue, Cause::Store], false),
    ("cas-swaps", "keeps-old-value:cas", &[Cause::Store], true),
    ("cas-with-zero", "zero-is-missing:cas", &[Cause::ZeroValue, Cause::Store], true),
    ("cas-with-zero", "ignores:read", &[Cause::ZeroValue, Cause::Store], false),
    ("cas-missing-key", "no-error-20:cas", &[Cause::Store], true),
    ("leader-stays", "beats-once", &[Cause::RareHeartbeats], true),
    ("leader-stays", "beats-once bare-vote", &[Cause::RareHeartbeats], true),
    ("leader-stays", "beats-once one-type", &[Cause::RareHeartbeats], true),
    ("leads-again", "beats-in-first-term-only", &[Cause::UnstableLeader], true),
    ("leads-again", "keeps-timer:append", &[Cause::UnstableLeader], false),
    ("deposed-leader", "old-beats stops-timer:deposed", &[Cause::NoTimerAfterStepDown], true),
    ("deposed-by-candidate", "old-beats stops-timer:deposed keeps-timer:vote", &[Cause::NoTimerAfterStepDown], true),
    ("deposed-by-leader", "old-beats stops-timer:deposed keeps-timer:append", &[Cause::NoTimerAfterStepDown], true),
    ("refusing-leader", "old-beats stops-timer:deposed", &[Cause::NoTimerAfterStepDown], true),
    ("old-heartbeat", "heartbeat-clears-vote", &[Cause::VoteCleared], false),
    ("commit-within-log", "short-messages commits-unbounded", &[Cause::FollowerCommit], true),
    ("commit-within-log", "answers-early", &[Cause::AnswersEarly], false),
    ("write-is-served", "never-commits", &[Cause::CopiesNotCounted], false),
    ("duplicate-answer", "commits-in-one-step applies-one-per-commit", &[Cause::CommittedUnanswered], false),
    ("conflict-is-replaced", "keeps-after-conflict", &[Cause::ConflictKept], true),
    ("leader-steps-back", "restamps", &[Cause::EntryRestamped], false),
    ("shorter-log-loses", "new-term-cuts-log", &[Cause::LogChangedByElection], false),
    ("deposed-keeps-log", "deposed-cuts-log", &[Cause::LogChangedByElection], true),
    ("conflict-within-message", "compares-first-entry-only", &[Cause::ConflictKept, Cause::LogUnchecked], false),
    ("new-leader-no-vote", "keeps-vote:append", &[Cause::VoteKept], true),
    ("tenth-request", "compares-ids-as-texts", &[Cause::SessionMixedUp, Cause::CommittedUnanswered], false),
    ("refusal-of-old-append", "expects-hint", &[Cause::LateRefusal, Cause::Ended], false),
    ("answer-after-restart", "assumes-it-leads", &[Cause::Ended], false),
    ("follower-refuses", "follower-serves:write", &[Cause::FollowerServes], true),
    ("installed-store", "ignores-store:installed", &[Cause::SnapshotContents, Cause::Apply], true),
    ("sent-is-a-copy", "sends-live-store", &[Cause::SnapshotShared, Cause::AppliedTwice], false),
    ("apply-after-install", "keeps-applied:installed", &[Cause::SnapshotContents, Cause::Apply], true),
    ("leader-restarts", "unsaved:request", &[Cause::Unsaved], true),
    ("later-vote", "saves-no-log:later-vote", &[Cause::Unsaved], false),
    ("session-per-client", "one-session", &[Cause::SessionMixedUp], true),
];

#[test]
fn a_failed_test_points_at_the_planted_bug() {
    let mut wrong = Vec::new();
    for &(name, bug, causes, rule_broke) in CASES {
        let test = Test::named(name).expect("the test exists");
        let run = judge(&test.settings(), solution(test.stage(), bug));
        let seen = (
            run.failure.unwrap_or_default().causes,
            run.test.unwrap().rule_broke,
        );
        if seen != (causes.to_vec(), rule_broke) {
            wrong.push(format!("{name}, {bug}: {seen:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// `--stage all` runs the solution of a later stage through the tests of the store.
#[test]
fn a_single_replica_that_cannot_elect_itself_or_commit_is_not_blamed_for_its_store() {
    use Cause::{NoElection, NotAppended, OwnCopyNotCounted, OwnVoteNotCounted, Store};
    use Stage::{Elections, Replication};

    let test = Test::named("write").unwrap();
    let mut wrong = Vec::new();
    for (stage, bug, causes) in [
        (
            Replication,
            "commits-only-on-reply",
            &[OwnCopyNotCounted][..],
        ),
        (Replication, "counts-only-on-reply", &[OwnVoteNotCounted]),
        (Replication, "stops-timer:init", &[NoElection]),
        (Replication, "ignores:write", &[Store, NotAppended]),
        // This solution serves from its store, whether or not it leads.
        (Elections, "ignores:write", &[Store]),
        (Elections, "ignores:write stops-timer:init", &[Store]),
        (
            Elections,
            "ignores:write counts-only-on-reply",
            &[Store, OwnVoteNotCounted],
        ),
    ] {
        let run = judge(&test.settings(), solution(stage, bug));
        let seen = (run.failure.unwrap().causes, run.test.unwrap().rule_broke);
        if seen != (causes.to_vec(), causes == [Store]) {
            wrong.push(format!("{stage:?}, {bug}: {seen:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_stalled_repeat_of_a_read_is_called_a_read() {
    let test = Test::named("repeated-read").unwrap();
    let design = solution(test.stage(), "repeat-stops-commits");
    let what = judge(&test.settings(), design).failure.unwrap().what;
    assert!(what.contains("served no `read`"), "{what}");
}

#[test]
fn a_storm_of_elections_fails_before_it_gets_slow_to_simulate() {
    let test = Test::named("leader-stays").unwrap();
    let run = judge(&test.settings(), solution(test.stage(), "stacks-timers"));
    let term = run.states.iter().map(|state| state.term).max().unwrap();
    assert!(term < 400, "{term}");
    assert_eq!(
        run.failure.unwrap().causes,
        [Cause::TimerNotCancelled, Cause::TimeoutRange]
    );
}
