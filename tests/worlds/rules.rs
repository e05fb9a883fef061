//! A run's further rules: they reach the right replicas, and travel in files and links.

use raftarium_adversary::{Changes, Effort, shrink, simulate};
use raftarium_instruments::compare::Experiment;
use raftarium_instruments::search::search;
use raftarium_raft::variant::Variant;
use raftarium_runs::case::Case;
use raftarium_runs::document::{Document, read_request};
use raftarium_runs::link::{Shared, SharedView};
use raftarium_sim::action::Action;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::property::WATCHED;
use raftarium_sim::scenario::{RuleName, Rules, Scenario};
use raftarium_sim::{Recorder, Recording, Timeline, World};
use serde_json::{Value, json};

/// R1 and R3 start elections at once, and only R2 hears both.
fn rivals(rules: &Value) -> Value {
    json!({
        "replicas": 3, "rules": rules, "network": { "latency": { "fixed": { "us": 10_000 } } },
        "links": [{ "from": 1, "to": 3, "cut": true }, { "from": 3, "to": 1, "cut": true }],
        "actions": [
            { "at_us": 20_000, "do": { "time_out": { "replica": 1 } } },
            { "at_us": 25_000, "do": { "time_out": { "replica": 3 } } },
        ],
    })
}

fn double_voter(replica: u16) -> Value {
    rivals(&json!([{ "name": "votes-twice", "replica": replica }, "backs-up-by-one"]))
}

fn world(scenario: &Value) -> World {
    World::new(Scenario::from_json(&scenario.to_string()).unwrap(), 1)
}

fn act(world: &mut World, action: &str) {
    world.apply(Action::from_json(action).unwrap()).unwrap();
}

fn shared(recording: Recording) -> Shared {
    Shared {
        recording,
        view: SharedView::default(),
        shipped: None,
    }
}

#[test]
fn a_rule_reaches_only_its_replica_and_outlasts_the_switches() {
    for replica in 1..=3 {
        let mut world = world(&double_voter(replica));
        assert!(world.flaws().any_ever() && world.view().flaws.is_empty());
        act(&mut world, r#"{"break_rule": {"flaw": "votes-twice"}}"#);
        act(&mut world, r#"{"mend_rule": {"flaw": "votes-twice"}}"#);
        world.run_until(100_000);
        assert_eq!(world.violation().is_some(), replica == 2);
    }
    assert!(
        !world(&rivals(&json!(["backs-up-by-one"])))
            .flaws()
            .any_ever()
    );
}

#[test]
fn a_directed_run_becomes_ordinary_and_keeps_its_flaws() {
    let mut world = world(&rivals(&json!(["directed", "omits-no-op"])));
    assert_eq!(world.rules().shown().count(), 0);
    let mut broken = world.clone();
    world.run_until(100_000);
    assert!(
        world.counters().committed_entries > 0,
        "the leader has a no-op"
    );
    act(&mut broken, r#"{"break_rule": {"flaw": "votes-twice"}}"#);
    broken.run_until(100_000);
    assert!(broken.violation().is_some());
}

#[test]
fn files_and_links_carry_the_rules() {
    let mut world = world(&double_voter(2));
    let run = Recorder::new(world.clone()).recording();
    world.run_until(100_000);
    let fragment = shared(run.clone()).link().unwrap().fragment.unwrap();
    let scenario = double_voter(2).to_string();
    // Without a behaviour, the recording is converted first.
    let by_hand = json!({ "scenario": double_voter(2), "seed": 1 }).to_string();
    let case = json!(Case::of_recording(run.clone(), 1)).to_string();
    let tree = Timeline::follow(run.clone()).unwrap().tree().to_json();
    for text in [&run.to_json(), &fragment, &scenario, &by_hand, &case, &tree] {
        let recording = Document::read(text).unwrap().into_recording().unwrap();
        assert_eq!(recording.scenario.rules, *world.rules());
        let replayed = recording.replay(world.events()).unwrap();
        assert_eq!(replayed.digest(), world.digest());
    }
}

#[test]
fn a_bad_rule_is_refused_with_its_path() {
    for (scenario, path) in [
        (double_voter(4), "rules[0].replica"),
        (rivals(&json!(["votes-twice", "votes-thrice"])), "rules[1]"),
        (rivals(&json!([{ "replica": 1 }])), "rules[0]"),
        (rivals(&json!("votes-twice")), "rules"),
        (json!({ "network": { "rules": [] } }), "network.rules"),
    ] {
        let error = Scenario::from_json(&scenario.to_string()).unwrap_err();
        assert_eq!(error.path, path, "{error}");
    }
}

#[test]
fn the_instruments_run_with_the_rules() {
    let recording = json!({ "scenario": double_voter(2), "seed": 1 });
    let order = json!({
        "recording": recording, "from": { "events": 0, "at_us": 0 },
        "faults": [], "faults_max": 0, "for_us": 100_000, "seed": 1,
    });
    let report = search(&read_request(&order.to_string()).unwrap(), |_| false).unwrap();
    assert_eq!(report.find.unwrap().property, Some("election-safety"));

    let situation = json!({ "recorded": { "recording": recording, "for_us": 100_000 } });
    let order = json!({ "situation": situation, "sides": [{}, {}] });
    let experiment = Experiment::new(read_request(&order.to_string()).unwrap()).unwrap();
    let [run, _] = experiment.recordings(1);
    let replayed = run.replay(run.end.unwrap().events);
    assert!(replayed.unwrap().violation().is_some());
}

#[test]
fn a_second_vote_is_named_and_its_run_can_be_shrunk() {
    let run = Recorder::new(world(&double_voter(2))).recording();
    let case = Case::of_recording(run, 100_000);
    let failure = raftarium_adversary::replay(&case, |_| ())
        .unwrap()
        .0
        .unwrap();
    assert_eq!(failure.property, "write-before-send");
    let votes = "R2 voted twice in term 1, for R1 and then for R3";
    assert!(failure.what.starts_with(votes), "{}", failure.what);

    let effort = Effort {
        worlds_max: 50,
        seeds: 1,
    };
    let shrunk = shrink(&case, effort, |_, _| ()).unwrap();
    let (again, _) = raftarium_adversary::replay(&shrunk.case, |_| ()).unwrap();
    assert_eq!(again.unwrap().property, failure.property);
}

#[test]
fn no_variant_panics_and_a_correct_one_is_safe() {
    for name in Variant::all()
        .filter(|it| it.is_offered())
        .map(RuleName::Variant)
    {
        for seed in 1..=6 {
            let replica = (seed > 4).then_some(raftarium_raft::ReplicaId(1));
            let rules = Rules::fixes().with(name, replica);
            let changes = Changes {
                rules: rules.clone(),
                ..Changes::default()
            };
            let Some(failure) = simulate(seed, &changes).failure else {
                continue;
            };
            // A correct variant may be too slow for the adversary's deadlines.
            let is_unsafe = WATCHED.iter().any(|it| it.name == failure.property);
            assert!(name.is_bug() || !is_unsafe, "{name:?}: {failure:?}");
            assert_ne!(failure.property, "no-panic", "{name:?}: {failure:?}");
        }
    }
}

#[test]
fn a_stall_counts_pre_votes_apart_from_elections() {
    // Saving a vote takes longer than the election timeout.
    let disk = json!({ "write_latency": { "fixed": { "us": 320_000 } } });
    let mut world = world(&json!({
        "replicas": 3, "candidates_catch_up": false, "network": { "latency": { "fixed": { "us": 10_000 } } },
        "protocol": { "pre_vote": true, "check_quorum": true },
        "actions": [
            { "at_us": 20_000, "do": { "time_out": { "replica": 1 } } },
            { "at_us": 500_000, "do": { "crash": { "replica": 1 } } },
            { "at_us": 500_000, "do": { "set_disk": { "disk": disk } } },
        ],
    }));
    let mut elections = 0;
    while world.step_until(10_000_000) {
        for notice in world.take_notices() {
            match notice.what {
                TraceEvent::ElectionStarted { replica, .. } if replica.0 == 3 => elections += 1,
                TraceEvent::Stuck { why, .. } => {
                    assert!(
                        why.contains(&format!(
                            "R3 started {elections} elections and 12 pre-votes"
                        )),
                        "{why}"
                    );
                    assert!(why.contains("R2 started 11 pre-votes."), "{why}");
                    return;
                }
                _ => {}
            }
        }
    }
    panic!("the stall is not reported");
}
