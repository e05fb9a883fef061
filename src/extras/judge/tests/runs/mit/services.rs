//! The contract between a peer and the judge's service, and logs that count from 0.

use raftarium_judge::failure::{Clue, Names, Seconds, Symptom};
use raftarium_judge::script::{Condition, Step};

use super::*;

fn from_zero() -> Scene {
    let mut scene = Scene::new();
    scene.vote(0, 1, 1, (0, -1));
    scene.append(0, 1, 1, (0, -1), &[(1, X)], true);
    scene.apply(0, 1, X);
    scene
}

#[test]
fn commits_are_judged_if_the_rpcs_count_from_zero() {
    let mut scene = from_zero();
    scene.apply(0, 2, Y);
    scene.fails("n0 committed too early", &[Cause::TooFewCopies]);

    let mut scene = from_zero();
    scene.vote(1, 0, 2, (1, 0));
    scene.append(1, 0, 2, (0, 0), &[], true);
    let log = scene.watch.log_of(1).expect("the RPCs are understood");
    assert_eq!((log.last_index(), log.term_at(1)), (1, Some(1)));
    scene.append(1, 0, 2, (1, 0), &[(2, Y)], true);
    scene.apply(0, 2, Y);
    assert!(scene.watch.understands_entries());
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_placeholder_at_index_zero_is_no_sign_of_counting_from_zero() {
    let mut scene = Scene::new();
    scene.append(0, 1, 1, (0, -1), &[(1, 0), (1, X)], true);
    scene.apply(0, 1, X);
    assert!(scene.watch.understands_entries());
}

#[test]
fn old_bytes_are_blamed_on_snapshot_only_if_it_was_called_late() {
    for (is_late, cause) in [
        (true, Cause::LateSnapshotCall),
        (false, Cause::CommitBehindSnapshot),
    ] {
        let mut scene = Scene::new();
        for is_install in [is_late, !is_late] {
            if is_install {
                let args = json!({ "Term": 1, "LastIncludedIndex": 19, "LastIncludedTerm": 1 });
                scene.call((0, 2), "InstallSnapshot", &args, &json!({ "Term": 1 }));
            } else {
                scene.event(2, "snapshot", &json!({ "index": 9, "state_bytes": 50 }));
            }
        }
        scene.boot(2, 9);
        scene.apply(2, 20, X);
        scene.fails("n2 applied out of order", &[cause]);
    }
}

#[test]
fn a_peer_that_knows_of_a_commit_but_lags_does_not_get_the_advice_of_the_test() {
    for (commit, snapshot, restarts, expected) in [
        (0, 0, false, &[][..]),
        (1, 0, false, &[Cause::CommitNotLearned]),
        (1, 1, false, &[Cause::SnapshotOrder]),
        (1, 1, true, &[Cause::CommitNotLearned]),
    ] {
        let mut scene = Scene::with_commit();
        if snapshot > 0 {
            let args = json!({ "Term": 1, "LastIncludedIndex": snapshot, "LastIncludedTerm": 1 });
            scene.call((0, 1), "InstallSnapshot", &args, &json!({ "Term": 1 }));
        }
        if restarts {
            scene.boot(1, 0);
        }
        let args = json!({ "Term": 1, "PrevLogIndex": 1, "PrevLogTerm": 1, "Entries": [], "LeaderCommit": commit });
        scene.call(
            (0, 1),
            "AppendEntries",
            &args,
            &json!({ "Term": 1, "Success": true }),
        );
        let (cause, at_us) = (Cause::LogNotRepaired, 10_000_000);
        let symptom = Symptom::Unmet {
            step: Step::Expect(Condition::CaughtUp),
            cause,
            nodes: Names(scene.run.nodes.clone()),
            waited: Seconds(at_us),
        };
        scene.run.failure = Some(Failure {
            at_us,
            causes: vec![cause],
            ..Failure::of(Kind::Silent, symptom)
        });
        let failure = scene.finish().expect("the failure stands");
        assert_eq!(failure.causes, expected);
        assert_eq!(failure.clues.contains(&Clue::CauseUnknown), commit == 0);
    }
}

#[test]
fn a_hang_gets_advice_about_locks_only_if_a_goroutine_waits_for_one() {
    let mut scene = Scene::new();
    let (_, sender) = GOROUTINES.split_once("\n\n").expect("there are two");
    let stuck =
        json!({ "call": "Start", "waited_us": 6_000_000, "is_final": true, "goroutines": sender });
    scene.event(2, "stuck", &stuck);
    let failure = scene.fails("n2 hangs", &[]);
    assert_eq!(failure.clues.last(), Some(&Clue::CauseUnknown));
    let other = Failure::new(Kind::Hang, String::new(), String::new());
    assert!(failure.shares_cause(&failure) && !failure.shares_cause(&other));
}

#[test]
fn a_command_that_start_did_not_accept_is_named_unless_a_kill_may_hide_the_call() {
    for (accepts, restarts) in [(false, false), (true, false), (false, true)] {
        let mut scene = Scene::with_commit();
        scene.append(0, 1, 1, (1, 1), &[(1, Y)], true);
        scene.apply(0, 2, Y);
        if accepts {
            scene.start(0, X, 1, 1);
        }
        if restarts {
            scene.run.fault(FaultKind::Kill, vec![0], 0..5, None);
        }
        scene.run.failure = Some(Failure::new(Kind::Silent, String::new(), String::new()));
        let failure = scene.finish().expect("the failure stands");
        assert_eq!(failure.may_be(Cause::StartRefuses), !accepts && !restarts);
    }
}

#[test]
fn a_stall_is_not_blamed_on_commits_if_the_elections_may_be_at_fault() {
    for (leaders, cause, expected) in [
        (0, Cause::NotCommitted, &[][..]),
        (2, Cause::UnstableLeader, &[Cause::UnstableLeader]),
    ] {
        let mut scene = Scene::new();
        for term in 1..=leaders {
            scene.state(0, term, true);
            scene.start(0, X + term, term, term);
        }
        scene.run.failure = Some(Failure {
            causes: vec![cause],
            ..Failure::new(Kind::Silent, "stall".into(), String::new())
        });
        scene.fails("stall", expected);
    }
}
