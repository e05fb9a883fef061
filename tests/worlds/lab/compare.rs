//! Two settings over the same seeds.

use raftarium_instruments::compare::{Contrast, Difference, Experiment, Measure, Measured};
use raftarium_runs::document::read_request;
use raftarium_sim::action::{Action, Target};
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{Scenario, ScenarioError};
use raftarium_sim::{Intervention, Recording, World};
use serde_json::{Value, json};

fn standard(mishap: &str) -> Value {
    json!({ "standard": { "mishap": mishap, "replicas": 5, "latency_us_max": 16_000 } })
}

/// Returns an experiment that compares the paper's settings with those in `b`.
fn experiment(situation: &Value, b: &Value) -> Result<Experiment, ScenarioError> {
    Experiment::new(read_request(
        &json!({ "situation": situation, "sides": [{}, b] }).to_string(),
    )?)
}

fn pairs(situation: &Value, b: &Value) -> Vec<[Measured; 2]> {
    let mut experiment = experiment(situation, b).unwrap();
    (0..4).for_each(|_| experiment.run_pair());
    experiment.report().pairs
}

fn contrast(values: impl Iterator<Item = (u64, u64)>) -> Contrast {
    let pair = |(seed, (a, b))| {
        [a, b].map(|messages| Measured {
            seed,
            messages,
            ..Measured::default()
        })
    };
    let pairs: Vec<_> = (1..).zip(values).map(pair).collect();
    Contrast::of(Measure::Messages, &pairs).unwrap()
}

#[test]
fn pairing_finds_a_difference_far_smaller_than_the_spread() {
    let it = contrast((1..=100).map(|n| (1000 * n, 1000 * n + 1 + 2 * (n % 2))));
    assert_eq!(
        (it.difference, it.lower, it.higher),
        (Difference::Higher, 0, 100)
    );
    assert!((it.mean_difference - 2.0).abs() < 1e-9);
    // Student's t for 99 degrees of freedom is 2.6264, and the standard error is 1 / √99.
    assert!((it.uncertainty - 0.263_96).abs() < 1e-4, "{it:?}");
    let a = &it.sides[0];
    assert_eq!((a.low, a.median, a.high), (5_000, 50_000, 95_000));
    assert_eq!((a.lowest, a.highest), ((1_000, 1), (100_000, 100)));
}

#[test]
fn no_difference_is_claimed_without_evidence() {
    assert_eq!(
        contrast((0..200).map(|n| (n, n))).difference,
        Difference::Same
    );
    assert_eq!(
        contrast((0..200).map(|n| (n, 201 - n))).difference,
        Difference::Unclear
    );
    assert_eq!(
        contrast((0..29).map(|_| (9, 1))).difference,
        Difference::TooFew
    );
    assert_eq!(
        contrast((0..30).map(|_| (9, 1))).difference,
        Difference::Lower
    );
    let whole = Measured::default();
    let stopped = Measured {
        stopped: true,
        ..whole
    };
    assert_eq!(Contrast::of(Measure::Messages, &[[whole, stopped]]), None);
    let spared = Measured {
        skipped: 1,
        ..whole
    };
    assert_eq!(Contrast::of(Measure::Messages, &[[whole, spared]]), None);
    assert_eq!(Contrast::of(Measure::LatencyUs, &[[whole, whole]]), None);
}

#[test]
fn a_calm_cluster_answers_in_two_round_trips_and_equal_settings_give_equal_runs() {
    for [a, b] in pairs(&standard("calm"), &json!({})) {
        assert_eq!(a, b);
        assert_eq!((a.leaderless_us, a.elections, a.skipped), (0, 0, 0));
        assert!((39..=41).contains(&a.answered), "{a:?}");
        // Four trips of 12 ms on average, and two writes of 1 ms.
        assert!((46_000..54_000).contains(&a.latency_us.unwrap()), "{a:?}");
    }
}

#[test]
fn the_run_that_is_watched_has_no_leader_for_just_the_time_that_was_measured() {
    let slow =
        json!({ "timing": { "election_timeout_ticks_min": 50, "election_timeout_ticks_max": 70 } });
    let mut experiment = experiment(&standard("leader_crashes"), &slow).unwrap();
    experiment.run_pair();
    let pair = experiment.report().pairs[0];
    assert!(
        pair[0].leaderless_us < 400_000 && pair[1].leaderless_us > 450_000,
        "{pair:?}"
    );
    for (measured, recording) in pair.into_iter().zip(experiment.recordings(1)) {
        let before = recording
            .replay(recording.shown.unwrap().events)
            .unwrap()
            .counters();
        let crash = &recording.interventions[0];
        let mut world = recording.replay(crash.after_events + 1).unwrap();
        while world.view().leader.is_none() {
            world.step().unwrap();
        }
        assert_eq!(measured.leaderless_us, world.now_us() - crash.at_us);
        world.run_until(recording.end.unwrap().at_us);
        assert_eq!(measured.events, world.events());
        assert_eq!(
            measured.messages,
            world.counters().replica_messages - before.replica_messages
        );
    }
}

#[test]
fn a_fault_waits_for_a_leader_and_a_run_that_never_has_one_counts() {
    let hasty = |min: u32, max: u32| {
        json!({ "timing": {
        "heartbeat_ticks": min - 1,
        "election_timeout_ticks_min": min,
        "election_timeout_ticks_max": max,
    } })
    };
    // With seed 41, side B has no leader when the fault is due.
    for mishap in ["leader_crashes", "leader_cut_off", "leader_deaf"] {
        let runs = experiment(&standard(mishap), &hasty(3, 6))
            .unwrap()
            .recordings(41);
        let [a, b] = runs.map(|run| run.interventions);
        assert_eq!(a.len(), b.len(), "{mishap}");
        let late_us = b[0].at_us - a[0].at_us;
        assert!(late_us > 0);
        assert!(a.iter().zip(&b).all(|(a, b)| a.at_us + late_us == b.at_us));
    }
    let mut slow = standard("leader_crashes");
    slow["standard"]["latency_us_max"] = json!(50_000);
    let contrast = Contrast::of(Measure::LeaderlessUs, &pairs(&slow, &hasty(2, 2))).unwrap();
    assert_eq!(contrast.sides[1].values, [2_000_000; 4]);
}

#[test]
fn each_extension_does_what_it_is_for() {
    let with = |mishap, protocol: Value| pairs(&standard(mishap), &json!({ "protocol": protocol }));
    for [a, b] in with("follower_cut_off", json!({ "pre_vote": true })) {
        assert!(a.elections >= 4 && a.leaderless_us > 0, "{a:?}");
        assert_eq!((b.elections, b.leaderless_us), (0, 0));
    }
    for [a, b] in with("leader_deaf", json!({ "check_quorum": true })) {
        assert_eq!((a.elections, a.leaderless_us), (0, 1_000_000));
        assert!(b.elections > 0 && b.leaderless_us < 1_000_000, "{b:?}");
    }
    let lease = json!({ "check_quorum": true, "reads": { "lease": { "drift_ppm": 10_000 } } });
    for [a, b] in with("calm", lease) {
        assert!(b.latency_us.unwrap() + 5_000 < a.latency_us.unwrap());
    }
}

#[test]
fn clients_that_are_never_answered_count_as_waiting() {
    let mut situation = standard("leader_crashes");
    situation["standard"]["replicas"] = json!(2);
    for [a, _] in pairs(&situation, &json!({})) {
        assert!(
            a.longest_wait_us > 1_900_000 && a.leaderless_us >= 1_950_000,
            "{a:?}"
        );
    }
}

#[test]
fn what_was_done_to_the_leader_by_hand_is_done_to_the_leader_of_each_seed() {
    let mut world = World::new(Scenario::default(), 7);
    world.run_until(900_000);
    let replica = Target::from(world.view().leader.unwrap());
    let done = [
        (900_000, Action::Reseed { seed: 3 }),
        (
            900_000,
            Action::SetTiming {
                replica: None,
                timing: world.view().timing,
            },
        ),
        (1_000_000, Action::crash(replica)),
        (1_600_000, Action::Restart { replica }),
    ]
    .map(|(at_us, action)| {
        world.run_until(at_us);
        let after_events = world.events();
        world.apply(action.clone()).unwrap();
        Intervention {
            after_events,
            at_us,
            action,
            same_press: false,
            by_test: false,
        }
    });
    let recording = Recording::new(Scenario::default(), 7, done.to_vec());
    let situation = json!({ "recorded": { "recording": recording, "for_us": 1_700_000 } });
    let experiment = experiment(&situation, &json!({})).unwrap();
    assert_eq!(experiment.report().left_out, 2);
    let victims = [1, 2, 3, 4].map(|seed| {
        let [run, _] = experiment.recordings(seed);
        let mut world = run.replay(run.interventions[0].after_events).unwrap();
        let replica = Target::from(world.view().leader.unwrap());
        let actions: Vec<_> = run.interventions.into_iter().map(|it| it.action).collect();
        assert_eq!(
            actions,
            [Action::crash(replica), Action::Restart { replica }]
        );
        assert!(
            world
                .take_notices()
                .iter()
                .any(|it| matches!(it.what, TraceEvent::Answered { .. }))
        );
        replica
    });
    assert!(victims.iter().any(|it| *it != replica));
}

#[test]
fn a_bad_order_names_its_field() {
    let error = |situation, b| experiment(&situation, &b).unwrap_err().to_string();
    assert_eq!(
        error(
            standard("calm"),
            json!({ "timing": { "heartbeat_ticks": 15 } })
        ),
        "sides[1].timing.heartbeat_ticks: must be 1 to 14, not 15"
    );
    let recording = Recording::untouched(Scenario::default());
    assert_eq!(
        error(
            json!({ "recorded": { "recording": recording, "for_us": 0 } }),
            json!({})
        ),
        "situation.for_us: must be 1 to 60000000, not 0"
    );
}
