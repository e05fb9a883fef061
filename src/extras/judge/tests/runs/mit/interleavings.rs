//! Rare orders of events in which a correct solution must not be accused.

use super::*;

#[test]
fn a_follower_may_refuse_an_append_that_a_heartbeat_has_overtaken() {
    let mut scene = Scene::with_commit();
    let args =
        json!({ "Term": 1, "PrevLogIndex": 1, "PrevLogTerm": 1, "Entries": [{ "Term": 1 }] });
    let late = scene.send((0, 1), "AppendEntries", &args);
    scene.append(0, 1, 1, (1, 1), &[], true);
    scene.answer(late, &json!({ "Term": 1, "Success": false }));
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_new_leader_without_commands_need_not_spread_an_earlier_commit() {
    let mut scene = Scene::new();
    scene.watch.proceed(scene.now_us, &scene.run);
    scene.commit_first();
    scene.vote(1, 2, 2, (1, 1));
    scene.append(1, 2, 2, (0, 0), &[(1, X)], true);
    scene.watch.proceed(11_000_000, &scene.run);
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_vote_in_the_microsecond_of_a_restart_comes_after_it() {
    let mut scene = Scene::new();
    let request = scene.send((0, 1), "RequestVote", &json!({ "Term": 1 }));
    scene.boot(1, 0);
    scene.now_us -= 2_000;
    scene.answer(request, &json!({ "Term": 1, "VoteGranted": true }));
    // `GetState` had returned just before the vote.
    scene.state(1, 0, false);
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_deposed_leader_may_still_send_the_term_that_it_led_but_not_the_new_one() {
    let mut scene = Scene::with_commit();
    scene.vote(1, 0, 2, (1, 1));
    scene.append(0, 2, 1, (1, 1), &[], false);
    assert!(!scene.watch.is_over());
    scene.append(0, 2, 2, (1, 1), &[], false);
    scene.fails("n0 leads without a majority", &[Cause::KeepsLeading]);
}
