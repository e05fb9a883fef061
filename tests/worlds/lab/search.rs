//! Tests searching from a moment: the results are real, short and within the search's limits, and correct
//! Raft yields none.

use raftarium_instruments::search::{FaultKind, Find, SearchOrder, SearchReport, search};
use raftarium_raft::flaw::Flaw;
use raftarium_runs::document::read_request;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::{Scenario, demonstrations};
use raftarium_sim::view::RoleKind;
use raftarium_sim::{Goal, Moment, Recording, Timeline, World};
use serde_json::{Value, json};

use crate::flaws::harm::promised;
use crate::seeds::seeds;

fn order(recording: &Value) -> SearchOrder {
    let faults =
        "crashes pauses partitions messages timeouts clocks membership transfers snapshots";
    let order = json!({
        "recording": recording, "from": { "events": 0, "at_us": 0 }, "seed": 1,
        "faults": faults.split(' ').collect::<Vec<_>>(), "faults_max": 12, "for_us": 10_000_000,
    });
    read_request(&order.to_string()).unwrap()
}

fn in_world(scenario: Scenario) -> SearchOrder {
    order(&json!(Recording::untouched(scenario)))
}

fn asking(goal: &str) -> SearchOrder {
    let goal = Some(Goal::from_json(goal).unwrap());
    SearchOrder {
        goal,
        ..in_world(Scenario::default())
    }
}

/// Returns each demonstration's name, its scenario without actions, and the number of removed actions.
fn flawed() -> impl Iterator<Item = (&'static str, Scenario, usize)> {
    demonstrations().iter().map(|shipped| {
        let mut scenario = shipped.scenario();
        let actions = std::mem::take(&mut scenario.actions).len();
        (shipped.name, scenario, actions)
    })
}

fn within(order: &SearchOrder, worlds: u64) -> SearchReport {
    search(order, |it| it.worlds < worlds).unwrap()
}

fn replayed(order: &SearchOrder, find: &Find) -> World {
    let mut recording = order.recording.clone();
    recording
        .interventions
        .retain(|it| it.after_events < order.from.events);
    recording.interventions.extend(find.interventions.clone());
    let world = recording.replay(find.at.events).unwrap();
    assert_eq!(Moment::of(&world), find.at);
    world
}

fn shows_harm(name: &str, order: &SearchOrder, find: &Find) -> bool {
    let flaw = Flaw::by_name(name).unwrap();
    promised(flaw).contains(&find.property.unwrap())
        && (flaw != Flaw::TransfersTooEarly || replayed(order, find).view().leader.is_none())
}

/// Returns an order for a cluster in which every violation stops the run, as on the page.
fn planted(name: &str, replicas: u16) -> SearchOrder {
    in_world(Scenario {
        flaw: Flaw::by_name(name),
        replicas,
        candidates_catch_up: false,
        ..Scenario::default()
    })
}

/// The flaws that the search does not find within [`EVENTS_MAX`] events.
const NOT_FOUND: [&str; 3] = ["heeds-removed", "newcomers-vote", "older-snapshot"];

/// The number of events after which a search is given up.
const EVENTS_MAX: u64 = 3_000_000;

#[test]
fn the_search_finds_a_short_run_for_all_flaws_but_three() {
    // The searches that find nothing take longest, so only `cargo xtask test wide` makes them.
    let has_every_case = std::env::var_os("RAFTARIUM_EVERY_CASE").is_some();
    for (name, scenario, known) in flawed() {
        let is_findable = !NOT_FOUND.contains(&name);
        if !is_findable && !has_every_case {
            continue;
        }
        let flaw = scenario.flaw.expect("it is a demonstration");
        let order = in_world(scenario);
        let is_short =
            |find: &Find| find.interventions.len() <= known && shows_harm(name, &order, find);
        let report = search(&order, |report| {
            report.events < EVENTS_MAX && !report.find.as_ref().is_some_and(is_short)
        });
        let find = report.unwrap().find;
        assert_eq!(find.is_some(), is_findable, "{name}");
        let Some(find) = find else {
            continue;
        };
        assert!(
            is_short(&find),
            "{name}: harmless, or longer than its demonstration: {find:?}"
        );
        let mut world = replayed(&order, &find);
        assert_eq!(world.why_idle(flaw), None, "{name} has made a difference");
        let last = format!(
            "{:?}",
            world
                .take_notices()
                .iter()
                .rev()
                .take(3)
                .collect::<Vec<_>>()
        );
        match world.violation().or(world.broken().last()) {
            Some(violation) => assert_eq!(Some(violation.property().name), find.property),
            None => assert!(
                last.contains("Stuck") || last.contains("StaleRead"),
                "{name}: {last}"
            ),
        }
    }
}

#[test]
fn the_search_goes_on_past_a_lesser_violation_to_the_promised_harm() {
    for (name, replicas) in [
        ("votes-twice", 5),
        ("vote-not-persisted", 5),
        ("vote-forgotten", 5),
        ("sends-before-write", 5),
        ("half-is-majority", 4),
        ("union-quorum", 5),
        ("snapshot-without-sessions", 5),
        ("transfers-too-early", 5),
    ] {
        for seed in seeds(1..4) {
            let order = SearchOrder {
                seed,
                ..planted(name, replicas)
            };
            let is_harm = |it: &SearchReport| {
                it.find
                    .as_ref()
                    .is_some_and(|find| shows_harm(name, &order, find))
            };
            let report = search(&order, |it| it.events < EVENTS_MAX && !is_harm(it)).unwrap();
            assert!(
                is_harm(&report),
                "{name} with seed {seed}: {:?}",
                report.find
            );
            let find = report.find.unwrap();
            let world = replayed(&order, &find);
            let last = world.violation().or(world.broken().last());
            assert_eq!(last.map(|it| it.property().name), find.property);
        }
    }
}

#[test]
fn a_question_goes_on_past_other_violations() {
    for name in ["votes-twice", "vote-not-persisted"] {
        for property in ["election-safety", "one-vote-a-term"] {
            let goal = Goal::from_json(&json!({ "broken": property }).to_string()).ok();
            let order = SearchOrder {
                goal,
                ..planted(name, 5)
            };
            let report = search(&order, |it| it.find.is_none() && it.events < EVENTS_MAX);
            let world = replayed(&order, &report.unwrap().find.expect(name));
            let mut broken = world.violation().into_iter().chain(world.second_vote());
            assert!(broken.any(|it| it.property().name == property), "{name}");
        }
    }
}

#[test]
fn a_search_that_cannot_reach_the_harm_reports_the_first_violation() {
    // Only a crash loses the vote.
    let mut order = planted("vote-not-persisted", 3);
    order.faults = vec![FaultKind::Partitions, FaultKind::Timeouts];
    let find = search(&order, |_| true).unwrap().find.unwrap();
    assert_eq!(find.property, Some("write-before-send"));
    assert_eq!(find.interventions, []);
    order.goal = Goal::from_json(r#"{"broken":"election-safety"}"#).ok();
    let report = within(&order, 20);
    assert_eq!(report.find, None);
    assert_eq!(report.stopped[0].property, "write-before-send");
}

/// In a browser, a panic would end the search.
#[test]
fn no_flaw_causes_a_panic_in_futures_that_go_on() {
    for (name, scenario, _) in flawed() {
        for seed in seeds(1..2) {
            println!("{name} with seed {seed}");
            let order = SearchOrder {
                goal: Goal::from_json(r#"{"leaders":9}"#).ok(),
                seed,
                ..in_world(Scenario {
                    stopped_by: None,
                    ..scenario.clone()
                })
            };
            assert_eq!(within(&order, 150).find, None);
        }
    }
}

#[test]
fn the_same_worlds_without_their_flaws_have_no_find() {
    for (name, scenario, _) in flawed() {
        let order = in_world(Scenario {
            flaw: None,
            ..scenario
        });
        assert_eq!(within(&order, 40).find, None, "{name}");
    }
}

#[test]
fn two_replicas_can_lead_but_in_different_terms() {
    let order = asking(r#"{"all":[{"replica":2,"is":"leader"},{"replica":4,"is":"leader"}]}"#);
    let report = within(&order, 600);
    assert_eq!(
        report,
        within(&order, 600),
        "the same order, the same result"
    );
    let view = replayed(&order, &report.find.unwrap()).view();
    let (two, four) = (&view.replicas[1], &view.replicas[3]);
    assert_eq!([two.role, four.role], [RoleKind::Leader; 2]);
    assert_ne!(two.term, four.term);
}

#[test]
fn an_acknowledged_write_leaves_its_majority_only_on_disks_that_lose_it() {
    let mut order =
        asking(r#"{"all":[{"write":"y=7","acknowledged":true},{"write":"y=7","on":2}]}"#);
    order.faults = vec![FaultKind::Partitions, FaultKind::Timeouts];
    let report = within(&order, 100);
    assert_eq!(report.find, None);
    assert!(
        report.parts.iter().all(|it| (1..100).contains(it)),
        "{report:?}"
    );
    let never = |english| report.never.iter().any(|text| text.english() == english);
    assert!(never("The membership never changed."));
    assert!(!never("No leader was elected."));
    order.faults.push(FaultKind::Disks);
    // This seed finds it within a hundred runs, and others take much longer.
    order.seed = 3;
    let report = search(&order, |it| it.find.is_none() && it.worlds < 20_000);
    assert!(report.unwrap().find.is_some());
}

#[test]
fn a_goal_may_ask_for_a_cluster_that_does_not_work() {
    for goal in [
        r#"{"hold":{"not":{"leader":"any"}},"for_us":3000000}"#,
        r#"{"running":0}"#,
    ] {
        let report = search(&asking(goal), |it| it.find.is_none() && it.worlds < 500);
        assert!(report.unwrap().find.is_some(), "{goal}");
    }
}

#[test]
fn futures_keep_to_the_kinds_the_number_and_the_length_ordered() {
    let mut order = asking(r#"{"running":3}"#);
    (order.faults, order.faults_max) = (vec![FaultKind::Pauses], 1);
    assert_eq!(within(&order, 200).find, None);
    (order.faults_max, order.for_us) = (2, 400_000);
    let find = within(&order, 1_000).find.unwrap();
    let kinds = find
        .interventions
        .iter()
        .map(|it| FaultKind::of(&it.action));
    assert_eq!(kinds.collect::<Vec<_>>(), [Some(FaultKind::Pauses); 2]);
    let mut early = asking(r#"{"leaders":1}"#);
    early.for_us = 10_000;
    assert_eq!(within(&early, 200).find, None);
}

#[test]
fn a_find_leaves_a_branch_with_later_actions_at_the_moment_of_the_order() {
    let mut order = asking(r#"{"leaders":1}"#);
    order.from = Moment::of(&order.recording.replay(10).unwrap());
    assert_eq!(within(&order, 50).find.unwrap().interventions, []);
    let at_us = order.recording.replay(20).unwrap().now_us();
    let later = json!([{ "after_events": 20, "at_us": at_us, "action": { "heal_all": {} } }]);
    order.recording.interventions = read_request(&later.to_string()).unwrap();
    let find = within(&order, 50).find.unwrap();
    assert_eq!(find.interventions[0].after_events, 10);
    assert!(replayed(&order, &find).view().leader.is_some());
}

#[test]
fn a_faulty_order_names_its_field() {
    let told = |order| search(&order, |_| false).unwrap_err().to_string();
    assert_eq!(
        told(asking(r#"{"leader":9}"#)),
        "goal: leader: there is no replica 9, only 1 to 5"
    );
    let order = SearchOrder {
        for_us: 0,
        ..asking("{}")
    };
    assert_eq!(told(order), "for_us: must be 1 to 3600000000, not 0");
}

#[test]
fn a_find_leaves_a_branch_that_begins_as_the_find_would() {
    let mut timeline = Timeline::new(Scenario::default(), 1);
    timeline.apply(Action::Reseed { seed: 1 }).unwrap();
    timeline.apply(Action::HealAll {}).unwrap();
    let order = SearchOrder {
        recording: timeline.recording(),
        ..asking(r#"{"leaders":1}"#)
    };
    let first = within(&order, 1).find.unwrap().interventions.remove(0);
    timeline.rewind(0).unwrap();
    timeline.apply(first.action.clone()).unwrap();
    assert_eq!(timeline.recording().interventions, [first]);
}
