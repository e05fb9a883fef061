//! The habits that earn a warning, and the correct programs that resemble them.

use raftarium_judge::mit::Tally;

use super::*;

fn tally(mut scene: Scene, seed: u64) -> Tally {
    scene.run.seed = Some(seed);
    let tally = scene.watch.finish(&mut scene.run);
    assert_eq!(scene.run.failure, None);
    tally
}

fn warnings(scene: Scene) -> String {
    tally(scene, 1).warnings().map(|row| row.text).collect()
}

/// Plays 6 s in which n1 refuses n2 every 200 ms. `meanwhile` gets the term of each refusal.
fn refusals(timeout_us: u64, meanwhile: impl Fn(&mut Scene, i64)) -> Scene {
    let mut scene = Scene::new();
    scene.now_us += timeout_us;
    scene.commit_first();
    for term in 2..33 {
        scene.now_us += 196_000;
        scene.ask(2, 1, term, (0, 0), false);
        meanwhile(&mut scene, term);
    }
    scene
}

#[test]
fn a_peer_that_only_refuses_votes_earns_one_warning_for_all_runs() {
    let mut all = Tally::default();
    for seed in [7, 3, 5] {
        all.add(&tally(refusals(400_000, |_, _| {}), seed));
    }
    let rows: Vec<_> = all.warnings().collect();
    assert_eq!(rows.len(), 1);
    assert!(
        rows[0]
            .text
            .starts_with("with seed 3, n1 heard from no leader and granted no vote for 6.000 s"),
        "{rows:?}"
    );
}

#[test]
fn a_timer_that_fires_or_has_another_reason_to_wait_earns_none() {
    let reasons: [fn(&mut Scene); 4] = [
        |scene| scene.ask(1, 0, 16, (1, 1), false),
        |scene| scene.vote(0, 1, 16, (1, 1)),
        |scene| scene.append(0, 1, 1, (1, 1), &[], true),
        |scene| scene.boot(1, 0),
    ];
    for reason in reasons {
        assert_eq!(
            warnings(refusals(400_000, |scene, term| if term == 15 {
                reason(scene);
            })),
            ""
        );
    }
    assert_eq!(
        warnings(refusals(2_000_000, |_, _| {})),
        "",
        "its timeout is long"
    );
    let waits_in_call = |scene: &mut Scene, term| {
        if term == 2 {
            scene.send((1, 0), "RequestVote", &json!({ "Term": 3 }));
        }
    };
    assert_eq!(warnings(refusals(400_000, waits_in_call)), "");
}

/// Plays a search through two logs of 60 entries, whose terms the two functions give.
fn backup(
    leaders: fn(i64) -> i64,
    followers: fn(i64) -> i64,
    probes: impl IntoIterator<Item = i64>,
) -> String {
    let mut scene = Scene::new();
    for index in 1..=60 {
        scene.start(1, X + index, index, followers(index));
    }
    for index in probes {
        scene.append(0, 1, 500, (leaders(index), index), &[], false);
    }
    warnings(scene)
}

#[test]
fn backing_up_entry_by_entry_earns_a_warning() {
    let text = backup(|_| 2, |_| 1, (1..=60).rev());
    assert!(
        text.contains("n0 needed 60 rejections") && text.contains("from index 60 to 1 for n1"),
        "{text}"
    );
    assert_ne!(
        backup(|_| 2, |_| 1, (61..=120).rev().step_by(2)),
        "",
        "the follower's log is short"
    );
}

#[test]
fn backing_up_by_term_by_halving_or_by_doubling_earns_none() {
    assert_eq!(backup(|_| 99, |index| index, (1..=60).rev()), "");
    assert_eq!(backup(|index| index + 1, |_| 1, (1..=60).rev()), "");
    for probes in [[60, 30, 15, 7, 3, 1], [60, 59, 57, 53, 45, 29]] {
        assert_eq!(backup(|_| 2, |_| 1, probes.repeat(20)), "");
    }
    assert_eq!(backup(|_| 2, |_| 1, 1..=60), "", "the leader sends ahead");
}
