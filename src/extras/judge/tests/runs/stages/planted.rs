//! Shows that each named test can fail: it is run on planted bugs that do what its title forbids.

use raftarium_judge::stages::named::{Status, Test};

use super::{judge, solution};

/// Each test, with the variations that its bugs need, and those bugs. `replica` has their code.
#[rustfmt::skip]
const PLANTED: &[(&str, &str, &[&str])] = &[
    // The stage `store`.
    ("write", "", &["ignores:write"]),
    ("read", "", &["keeps-old-value:write"]),
    ("cas-swaps", "", &["keeps-old-value:cas"]),
    ("cas-refuses", "", &["ignores-from"]),
    ("read-missing-key", "", &["no-error-20:read", "missing-is-zero:read"]),
    ("cas-missing-key", "", &["no-error-20:cas"]),
    ("zero-value", "", &["zero-is-missing:read", "zero-is-not-written"]),
    ("cas-with-zero", "", &["zero-is-missing:cas"]),
    ("missing-is-not-zero", "", &["zero-matches-missing"]),
    ("cas-to-same-value", "", &["accepts-present-value"]),
    // The stage `elections`.
    ("timeout", "", &["stops-timer:init"]),
    ("own-vote", "", &["own-vote-unrecorded"]),
    ("minority-of-votes", "", &["needs-a-vote-less"]),
    ("half-of-votes", "", &["needs-a-vote-less"]),
    ("majority-of-votes", "", &["needs-all-votes"]),
    ("single-replica", "", &["counts-only-on-reply"]),
    ("random-timeouts", "", &["fixed-timeout"]),
    ("vote-is-kept", "", &["heartbeat-clears-vote"]),
    ("leader-stays", "", &["keeps-timer:append"]),
    ("one-vote", "", &["votes-twice:follower"]),
    ("refused-vote", "", &["counts-refusals"]),
    ("duplicate-vote", "", &["counts-voter-twice"]),
    ("old-vote", "", &["obeys-old:voted"]),
    ("new-count", "", &["keeps-voters"]),
    ("new-term-new-vote", "", &["keeps-vote"]),
    ("new-leader-no-vote", "", &["keeps-vote:append"]),
    ("leader-is-replaced", "", &["stops-timer:append"]),
    ("voters-time-out", "", &["stops-timer:vote"]),
    ("split-vote", "", &["stops-timer:campaign"]),
    ("candidate-yields", "", &["candidate-ignores:append"]),
    ("leader-steps-down", "", &["keeps-role:leader"]),
    ("old-heartbeat", "", &["obeys-old:append"]),
    ("old-refusal", "", &["lowers-term:appended"]),
    ("old-request", "", &["obeys-old:vote"]),
    ("old-request-free-vote", "", &["obeys-old:vote"]),
    ("deposed-leader", "", &["stops-timer:deposed", "deposed-beats:appended", "deposed-sends-after:append"]),
    ("deposed-by-candidate", "", &["deposed-beats:vote", "stops-timer:deposed keeps-timer:vote"]),
    ("deposed-by-leader", "", &["deposed-beats:append", "stops-timer:deposed keeps-timer:append"]),
    ("candidate-steps-down", "", &["keeps-role:candidate"]),
    ("candidate-keeps-vote", "", &["votes-twice:candidate"]),
    ("leader-keeps-vote", "", &["votes-twice:leader"]),
    ("vote-after-step-down", "", &["follower-counts-votes"]),
    ("old-request-to-leader", "", &["request-deposes"]),
    ("old-heartbeats-go-on", "", &["old-heartbeat-restarts-timer"]),
    ("leads-again", "", &["beats-in-first-term-only"]),
    // The stage `replication`.
    ("answer-waits", "", &["answers-early"]),
    ("minority-of-copies", "", &["commits-early"]),
    ("half-of-copies", "", &["commits-early"]),
    ("write-is-served", "", &["never-commits", "ignores:cas"]),
    ("majority-of-copies", "", &["needs-all-copies"]),
    ("single-copy", "", &["commits-only-on-reply"]),
    ("commit-reaches-followers", "", &["commit-not-sent"]),
    ("entry-arrives-twice", "", &["appends-blindly"]),
    ("slow-answer", "", &["matches-own-log:append"]),
    ("uneven-copies", "", &["commits-early"]),
    ("commit-within-log", "short-messages", &["commits-unbounded"]),
    ("slow-follower", "short-messages", &["sends-only-uncommitted"]),
    ("cas-in-order", "", &["compares-on-arrival"]),
    ("follower-refuses", "", &["follower-serves:write", "follower-serves:cas"]),
    ("applied-once", "", &["applies-twice:leader"]),
    ("two-clients", "", &["waits-by-id"]),
    ("zero-in-log", "", &["entry-omits-zero"]),
    // The stage `repair`.
    ("lost-entries", "pipeline", &["never-steps-back"]),
    ("late-append", "", &["always-cuts"]),
    ("late-uncommitted-append", "", &["always-cuts"]),
    ("late-answer", "", &["matches-own-log:append"]),
    ("duplicate-answer", "", &["counts-answers"]),
    ("equal-log-wins", "", &["refuses-equal-log"]),
    ("new-leader-serves", "", &["applies-nothing:follower"]),
    ("shorter-log-loses", "", &["compares-terms-only"]),
    ("older-term-loses", "", &["compares-lengths-only"]),
    ("newer-term-wins", "", &["needs-term-and-length"]),
    ("leader-steps-back", "", &["never-steps-back"]),
    ("conflict-is-replaced", "", &["keeps-after-conflict"]),
    ("previous-term", "", &["ignores-previous-term", "heartbeat-unchecked"]),
    ("conflict-within-message", "", &["compares-first-entry-only"]),
    ("old-append", "", &["obeys-old:append"]),
    ("longer-follower", "", &["confirms-whole-log"]),
    ("figure-8", "", &["commits-older-term"]),
    ("commit-within-message", "short-messages", &["commits-to-own-end"]),
    ("match-is-reset", "", &["keeps-match"]),
    ("old-answer", "", &["obeys-old:appended"]),
    ("replaced-entry", "", &["answers-by-index"]),
    ("surviving-entry", "", &["refuses-waiting:deposed"]),
    ("removed-entry-returns", "", &["refuses-waiting:replace"]),
    ("deposed-cas", "", &["cas-fails-locally"]),
    ("commit-jumps", "commits-in-one-step", &["applies-one-per-commit"]),
    ("cas-in-one-commit", "", &["compares-on-arrival"]),
    ("follower-applies-once", "", &["applies-twice:follower"]),
    ("replaced-is-not-applied", "", &["follower-applies-at-once"]),
    ("own-entry-is-not-applied", "", &["deposed-applies-log"]),
    ("new-term-keeps-log", "", &["new-term-cuts-log"]),
    ("deposed-keeps-log", "", &["deposed-cuts-log"]),
    ("newer-conflict", "", &["keeps-newer-conflict"]),
    ("empty-follower", "", &["stops-at-second-entry"]),
    ("refusal-is-no-copy", "", &["refusal-confirms-all"]),
    ("late-refusals", "", &["steps-back-without-floor"]),
    ("refusing-follower", "", &["keeps-timer:mismatch"]),
    ("refusing-leader", "", &["stops-timer:deposed"]),
    ("answer-after-step-down", "", &["follower-counts-copies"]),
    ("refusal-of-old-append", "", &["expects-hint"]),
    // The stage `disk`.
    ("candidate-restarts", "", &["unsaved:campaign", "saves-no-vote:campaign"]),
    ("voter-restarts", "", &["saves-no-vote:vote"]),
    ("later-vote", "", &["unsaved:later-vote"]),
    ("leader-restarts", "", &["unsaved:request"]),
    ("follower-restarts", "", &["unsaved:append"]),
    ("repaired-log-restarts", "", &["unsaved:replace"]),
    ("restarts-as-follower", "", &["loads-role"]),
    ("vote-after-restart", "", &["loads-role"]),
    ("answer-after-restart", "", &["assumes-it-leads"]),
    ("store-is-rebuilt", "", &["skips-loaded-log"]),
    ("uncommitted-is-not-applied", "", &["commits-loaded-log"]),
    ("loaded-is-not-applied", "", &["applies-loaded-log"]),
    ("term-from-leader", "", &["unsaved:deposed", "saves-no-log:deposed"]),
    ("refuser-restarts", "", &["saves-no-log:term"]),
    ("deposed-restarts", "", &["saves-no-log:deposed"]),
    ("election-keeps-log", "", &["saves-no-log:campaign", "saves-no-log:vote"]),
    ("new-leader-restarts", "no-op", &["unsaved:no-op"]),
    ("uncommitted-restarts", "", &["saves-only-committed"]),
    ("shortened-log-restarts", "", &["unsaved:replace"]),
    ("second-restart", "", &["saves-only-new-entries"]),
    ("single-replica-restarts", "", &["skips-loaded-log"]),
    // The stage `clients`.
    ("repeated-write", "", &["no-sessions:write"]),
    ("repeated-cas", "", &["no-sessions:cas"]),
    ("repeated-error", "", &["not-in-session:error", "repeat-succeeds"]),
    ("session-per-client", "", &["one-session"]),
    ("twice-in-log", "", &["sessions-on-arrival"]),
    ("late-copy", "", &["applies-late-copy"]),
    ("session-on-new-leader", "", &["not-in-session:follower"]),
    ("session-after-restart", "", &["applies-loaded-log starts-without-sessions"]),
    ("follower-read", "", &["follower-serves:read"]),
    ("deposed-read", "", &["local-reads"]),
    ("earlier-read", "read-index", &["reads-share-round"]),
    ("old-confirmation", "read-index", &["old-round-confirms"]),
    ("new-leader-read", "read-index", &["reads-before-commit"]),
    ("minority-read", "read-index", &["confirms-twice"]),
    ("read-while-deposed", "read-index", &["serves-reads:deposed"]),
    ("read-in-second-term", "read-index", &["stays-informed"]),
    ("deposed-missing-key", "", &["misses-locally"]),
    ("repeated-read", "", &["ignores-repeats"]),
    ("lost-error", "", &["not-in-session:error", "repeat-succeeds"]),
    ("copy-after-read", "", &["read-ends-session", "answers-late-copy"]),
    ("copy-keeps-session", "", &["late-copy-lowers-session"]),
    ("skipped-id", "", &["expects-next-id"]),
    ("tenth-request", "", &["compares-ids-as-texts"]),
    ("old-session", "", &["sessions-expire"]),
    ("retry-of-refused", "", &["refusal-in-session"]),
    ("retry-of-uncommitted", "", &["confirms-repeat-of-waiting"]),
    ("retry-of-inherited", "", &["sessions-on-arrival"]),
    ("retry-of-replaced", "", &["drops-repeat-of-waiting"]),
    // The stage `snapshots`.
    ("short-log", "", &["never-compacts:leader", "never-compacts:follower"]),
    ("many-commits-at-once", "commits-in-one-step", &["compacts-at-exact-length"]),
    ("snapshot-ends-at-applied", "", &["compacts-whole-log"]),
    ("snapshot-term", "reports-snapshot-term", &["snapshot-has-current-term"]),
    ("snapshot-restarts", "", &["ignores-store:loaded"]),
    ("sessions-restart", "", &["snapshot-lacks-sessions", "ignores-sessions:loaded"]),
    ("snapshot-is-a-copy", "", &["shares-store:taken", "shares-store:loaded"]),
    ("vote-after-snapshot", "", &["no-last-term:taken"]),
    ("append-before-snapshot", "", &["looks-before-snapshot"]),
    ("snapshot-is-sent", "", &["never-installs", "sends-snapshot-once"]),
    ("lost-snapshot", "pipeline", &["sends-snapshot-once"]),
    ("loaded-snapshot-is-sent", "", &["never-sends:loaded"]),
    ("installed-store", "", &["ignores-store:installed"]),
    ("installed-sessions", "", &["ignores-sessions:installed"]),
    ("installed-restarts", "", &["unsaved:install"]),
    ("installed-is-a-copy", "", &["shares-store:installed"]),
    ("sent-is-a-copy", "", &["sends-live-store"]),
    ("apply-after-install", "", &["keeps-applied:installed"]),
    ("snapshot-is-confirmed", "", &["old-snapshot-unconfirmed"]),
    ("late-snapshot", "", &["installs-old-snapshot"]),
    ("old-snapshot", "", &["obeys-old:install"]),
    ("matching-suffix", "", &["drops-suffix"]),
    ("overtaken-snapshot", "pipeline", &["drops-suffix"]),
    ("conflicting-suffix", "", &["keeps-suffix"]),
    ("one-entry-short", "", &["snapshot-off-by-one"]),
    ("late-confirmation", "", &["matches-own-snapshot:install"]),
    ("confirmation-is-no-copy", "", &["matches-own-log:install"]),
    ("confirmation-after-step-down", "", &["deposed-sends-after:install"]),
    ("refusal-after-snapshot", "", &["looks-up-hint"]),
    ("candidate-installs", "", &["candidate-ignores:install"]),
    ("second-snapshot", "", &["snapshot-has-only-changes", "snapshot-omits-zero"]),
    ("second-install", "", &["keeps-own-snapshot"]),
    ("installed-is-sent", "", &["never-sends:installed"]),
    ("conflict-after-snapshot", "", &["cuts-without-offset"]),
    ("vote-after-load", "", &["no-last-term:loaded"]),
    ("refuser-keeps-snapshot", "", &["saves-no-snapshot:term"]),
    ("election-keeps-snapshot", "", &["saves-no-snapshot:campaign", "saves-no-snapshot:vote"]),
    ("suffix-restarts", "", &["saves-no-log:compact", "saves-no-vote:compact"]),
    ("retry-of-compacted", "", &["compacting-ends-sessions", "snapshot-lacks-results"]),
    ("waiting-in-snapshot", "", &["refuses-waiting:install"]),
];

#[test]
fn every_named_test_has_a_planted_bug() {
    let covered = PLANTED.iter().filter(|(_, _, bugs)| !bugs.is_empty());
    let covered: Vec<_> = covered.map(|(name, ..)| *name).collect();
    assert_eq!(
        covered,
        Test::all().map(|test| test.name).collect::<Vec<_>>()
    );
}

#[test]
fn every_named_test_fails_on_its_planted_bugs() {
    let mut wrong = Vec::new();
    for &(name, variations, bugs) in PLANTED {
        let test = Test::named(name).expect("the test exists");
        let run = |traits| judge(&test.settings(), solution(test.stage(), traits));
        if !variations.is_empty() {
            assert_eq!(
                run(variations).test.unwrap().status,
                Status::Passed,
                "{name}"
            );
        }
        for bug in bugs {
            let run = run(format!("{variations} {bug}").leak());
            let result = run.test.unwrap();
            let seen = run.failure.map(|failure| (failure.title, failure.causes));
            if result.status != Status::Failed || result.is_in_setup {
                wrong.push(format!(
                    "{name}, {bug}: {seen:?} {:?} {}",
                    result.reason, result.is_in_setup
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn early_snapshots_do_not_hide_the_bugs_of_an_install() {
    let names = [
        "installed-restarts",
        "late-snapshot",
        "old-snapshot",
        "confirmation-is-no-copy",
        "confirmation-after-step-down",
        "candidate-installs",
    ];
    let mut missed = Vec::new();
    for &(name, _, bugs) in PLANTED.iter().filter(|(name, ..)| names.contains(name)) {
        let test = Test::named(name).expect("the test exists");
        for bug in bugs {
            let traits = format!("compacts-at-once {bug}").leak();
            let run = judge(&test.settings(), solution(test.stage(), traits));
            if run.test.unwrap().status != Status::Failed {
                missed.push(name);
            }
        }
    }
    assert!(missed.is_empty(), "{missed:?}");
}
