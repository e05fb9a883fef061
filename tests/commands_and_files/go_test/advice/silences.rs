//! A leader that stops calling a follower.

use super::*;

const WAITS: &[Cause] = &[Cause::WaitsForCall, Cause::RareHeartbeats];

/// Returns a cluster whose leader has just called the disconnected n2, and the identity of that call.
fn calling() -> (Scene, u64) {
    let mut scene = Scene::replicated();
    scene.add(2, "connected", &json!({ "is_on": false }));
    let id = call_in_vain(&mut scene, 2);
    (scene, id)
}

fn call_in_vain(scene: &mut Scene, to: usize) -> u64 {
    let id = scene.now_us;
    let fields = json!({ "id": id, "to": to, "method": "AppendEntries", "args": heartbeat(1) });
    scene.add(0, "request", &fields);
    id
}

fn time_out(scene: &mut Scene) {
    scene.now_us += 500_000;
    scene.campaign(1, 2, 1, 1);
}

#[test]
fn a_silence_is_shown_with_the_call_that_was_open() {
    let (mut scene, _) = calling();
    time_out(&mut scene);
    let failure = scene.end(&Ending::Failed("no agreement".into()));
    assert_eq!(failure.causes, WAITS);
    assert!(failure.hints()[0].contains("towards n1 for 601 ms"));
    let step = &failure.steps[0];
    assert_eq!((step.is_culprit, step.message), (true, Some(8)));
}

#[test]
fn a_long_silence_needs_no_election() {
    let (mut scene, _) = calling();
    scene.apply(0, 100, 1);
    scene.now_us += 1_900_000;
    scene.fails("for 2.000 s", WAITS);
}

#[test]
fn a_call_that_has_returned_or_is_repeated_is_not_blamed() {
    let (mut scene, id) = calling();
    scene.add(0, "returned", &json!({ "id": id, "is_answered": false }));
    time_out(&mut scene);
    scene.fails("n1 then started", &[Cause::RareHeartbeats]);

    let (mut scene, _) = calling();
    for _ in 0..5 {
        scene.now_us += 100_000;
        call_in_vain(&mut scene, 2);
    }
    scene.campaign(1, 2, 1, 1);
    scene.fails("n1 then started", &[Cause::RareHeartbeats]);
}

#[test]
fn a_leader_that_is_cut_off_killed_deposed_or_unheard_is_not_called_silent() {
    let excuses: [fn(&mut Scene); 5] = [
        |scene| scene.add(0, "connected", &json!({ "is_on": false })),
        |scene| scene.add(1, "connected", &json!({ "is_on": false })),
        |scene| scene.add(0, "killed", &json!({})),
        |scene| {
            let id = scene.now_us;
            scene.campaign(2, 2, 1, 1);
            scene.add(0, "arrived", &json!({ "id": id }));
        },
        |scene| _ = call_in_vain(scene, 1),
    ];
    for excuse in excuses {
        let (mut scene, _) = calling();
        excuse(&mut scene);
        time_out(&mut scene);
        scene.fails("no agreement []", &[]);
    }
}

#[test]
fn a_silence_that_was_short_or_was_followed_by_progress_explains_nothing() {
    let (mut scene, _) = calling();
    scene.campaign(1, 2, 1, 1);
    scene.fails("no agreement []", &[]);

    let (mut scene, _) = calling();
    time_out(&mut scene);
    scene.apply(0, 100, 1);
    scene.fails("no agreement []", &[]);
}

#[test]
fn a_leader_whose_calls_overlap_is_first_asked_about_its_heartbeats() {
    let (mut scene, _) = calling();
    call_in_vain(&mut scene, 2);
    time_out(&mut scene);
    let failure = scene.end(&Ending::Failed("no agreement".into()));
    assert_eq!(failure.causes, [Cause::RareHeartbeats, Cause::WaitsForCall]);
    assert!(failure.steps.iter().all(|step| !step.is_culprit));
}

#[test]
fn an_early_election_may_be_the_fault_of_the_followers_timer() {
    let mut scene = Scene::replicated();
    scene.now_us += 60_000;
    scene.campaign(1, 2, 1, 1);
    scene.fails("161 ms", &[Cause::RareHeartbeats, Cause::TimerNotRestarted]);
}

#[test]
fn a_call_from_start_does_not_excuse_a_loop_that_waits() {
    let (mut scene, _) = calling();
    scene.start(101, 2);
    call_in_vain(&mut scene, 2);
    time_out(&mut scene);
    scene.fails("was silent", WAITS);
}
