//! A graded run carries its test through links, files and other settings. `www/tests/course/travel.spec.ts` has the page's ways.

use raftarium_course::{GradedRun, Grading};
use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_runs::lesson::Lesson;
use raftarium_runs::link::{self, LeftOut, Shared, SharedView};
use raftarium_runs::test_file::{Settings, shipped};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::{Scenario, Shipped};
use raftarium_sim::{Recording, SeekRequest, SeekTo, Timeline};
use serde_json::{Value, json};

use crate::program::{raftarium, stderr, stdout};

const SHORT: &str = r#"{"lifetime": 5, "replicas": 3, "requests": 20, "start_wait": 3, "end_wait": 1,
    "events": [{"type": "kill_leader", "time": 2}]}"#;

fn scenario_of(test: &str) -> Scenario {
    let scenario = Settings::default().graded_scenario(test, "Mine");
    scenario.expect("it is valid")
}

fn grade(scenario: Scenario) -> GradedRun {
    Grading::new(scenario, None)
        .and_then(Grading::finish)
        .expect("it can run")
}

fn shared(recording: Recording) -> Shared {
    Shared {
        recording,
        view: SharedView::default(),
        shipped: None,
    }
}

/// Returns the last line of a command's output, which must succeed.
fn last_line(arguments: &[&str]) -> String {
    let output = raftarium(arguments);
    assert!(output.status.success(), "{}", stderr(&output));
    stdout(&output).lines().last().expect("it prints").into()
}

#[test]
fn no_scenario_has_the_name_of_a_test() {
    for (name, _) in shipped() {
        assert!(Shipped::by_name(name).is_none(), "{name}");
    }
}

#[test]
fn a_link_keeps_the_test_and_its_actions_or_there_is_none() {
    let recording = grade(scenario_of(SHORT)).recording;
    assert!(recording.interventions.iter().all(|it| it.by_test));
    let address = shared(recording.clone()).link().expect("it is valid");
    let opened = link::open(&address.fragment.expect("it is short")).expect("it opens");
    assert_eq!(opened.recording.scenario.test.as_deref(), Some(SHORT));
    assert_eq!(opened.recording.interventions, recording.interventions);

    let long = r#"{"lifetime": 10, "replicas": 3, "requests": 3000}"#;
    let address = shared(grade(scenario_of(long)).recording).link();
    let address = address.expect("it is valid");
    assert_eq!(address.left_out, LeftOut::Everything);
    assert_eq!(address.fragment, None);
}

#[test]
fn an_action_after_the_end_leaves_the_graded_branch_unchanged() {
    let graded = grade(scenario_of(SHORT));
    let mut timeline = Timeline::follow(graded.recording.clone()).expect("it is valid");
    let to_end = SeekRequest::on(timeline.shown(), SeekTo::Moment(graded.end));
    timeline.seek(to_end).expect("it can seek").finish();
    let isolate = Action::Isolate {
        replica: ReplicaId(1).into(),
    };
    timeline.apply(isolate).expect("it is possible");
    let tree = timeline.tree();
    assert_eq!(tree.interventions, graded.recording.interventions);
    assert_eq!(tree.branches.len(), 1);
}

#[test]
fn a_lesson_drops_the_test_and_keeps_its_actions() {
    let recording = grade(scenario_of(SHORT)).recording;
    let file =
        json!({"title": "A", "recording": recording, "steps": [{"say": "B", "at_us": 9_000_000}]});
    let lesson = Lesson::from_json(&file.to_string()).expect("it is valid");
    let actions = lesson.recording.interventions;
    assert_eq!(lesson.recording.scenario.test, None);
    assert_eq!(actions.len(), recording.interventions.len());
    assert!(actions.iter().all(|it| !it.by_test));
}

#[test]
fn a_lesson_refuses_a_test_without_its_actions() {
    let bare = json!({"scenario": scenario_of(SHORT), "seed": 1});
    let bare_link = shared(Recording::untouched(scenario_of(SHORT))).link();
    for (recording, cause) in [
        (bare, "none of the test's actions"),
        (
            json!(bare_link.expect("it is valid").fragment),
            "none of the test's actions",
        ),
        (json!("#course.crash-leader"), "link to a built-in test"),
    ] {
        let file =
            json!({"title": "A", "recording": recording, "steps": [{"say": "B", "at_us": 9}]});
        let error = Lesson::from_json(&file.to_string()).expect_err(cause);
        assert_eq!(error.path, "recording");
        assert!(error.fault.contains(cause), "{error}");
    }
}

#[test]
fn endless_redirects_are_refused() {
    let mut scenario = json!(scenario_of(SHORT));
    scenario["client_network"]["latency"] = json!({"fixed": {"us": 0}});
    scenario["protocol"]["leader_silence_ticks_max"] = json!(0);
    let scenario = Scenario::from_json(&scenario.to_string()).expect("it is valid");
    let mut grading = Grading::new(scenario, None).expect("it can begin");
    let Err(error) = grading.advance(1_000_000) else {
        panic!("it is not refused");
    };
    assert_eq!(error.path, "test");
    assert!(error.fault.contains("redirected"), "{error}");
}

#[test]
fn run_and_export_end_with_the_test() {
    for source in ["crash-leader", "#course.crash-leader.1.0-0.AgE"] {
        let state: Value =
            serde_json::from_str(&last_line(&["run", source, "--json"])).expect("it is JSON");
        assert_eq!(state["view"]["now_us"], 37_000_000, "{source}");
    }
    let export = |end: &[&str]| {
        let arguments = [&["export", "history", "crash-leader"], end].concat();
        stdout(&raftarium(&arguments)).to_owned()
    };
    let whole = export(&[]);
    assert!(whole.len() > export(&["--until", "10"]).len());
    assert_eq!(whole, export(&["--until", "37"]));
}

#[test]
fn a_test_runs_with_other_settings_or_names_the_field() {
    let with = |field: &str, value: Value| {
        let mut scenario = json!(scenario_of(SHORT));
        let place = field
            .split('.')
            .fold(&mut scenario, |it, name| &mut it[name]);
        *place = value;
        let scenario = Scenario::from_json(&scenario.to_string()).expect(field);
        Grading::new(scenario, None).and_then(Grading::finish)
    };
    let usual = grade(scenario_of(SHORT)).final_totals;
    let faster = with("timing.heartbeat_ticks", json!(5)).expect("it can run");
    assert!(faster.final_totals.total_msgs > 2 * usual.total_msgs);
    // The test's clients must cope with any bug. Some bugs are refused with these settings.
    let flawed = Flaw::all().map(|flaw| Scenario {
        flaw: Some(flaw),
        ..scenario_of(SHORT)
    });
    let started = flawed.filter_map(|scenario| Grading::new(scenario, None).ok());
    let ends: Vec<_> = started
        .map(|it| it.finish().expect("it ends").end)
        .collect();
    assert!(ends.len() > 30 && ends.iter().all(|end| end.events > 0));

    let crash = json!([{"at_us": 1, "do": {"crash": {"replica": 1}}}]);
    for (field, value, path) in [
        ("replicas", json!(5), "replicas"),
        ("spares", json!(1), "spares"),
        ("network.loss", json!("1/2"), "network.loss"),
        ("client_network.loss", json!("1/2"), "client_network"),
        ("clients.attempts_max", json!(3), "clients"),
        ("workload.operations_per_second", json!(5), "workload"),
        (
            "protocol.reads",
            json!({"read_index": {"followers": true}}),
            "protocol.reads",
        ),
        ("actions", crash, "actions"),
        (
            "test",
            json!("{\"lifetime\": 1, \"replicas\": 3, \"requests\": 1}"),
            "test.lifetime",
        ),
    ] {
        assert_eq!(with(field, value).expect_err(field).path, path);
    }
}

#[test]
fn the_command_line_opens_and_prints_the_link_to_a_built_in_test() {
    let link = "#course.crash-leader.7";
    assert_eq!(last_line(&["link", "crash-leader", "--seed", "7"]), link);

    let folder = tempfile::tempdir().expect("there is room");
    let file = folder.path().join("run.json");
    let name = file.to_str().expect("it is text");
    let found = shipped().iter().find(|(name, _)| *name == "crash-leader");
    let scenario = Settings::default().graded_scenario(found.expect("it ships").1, "crash-leader");
    let grading = Grading::new(scenario.expect("it is valid"), Some(7));
    let GradedRun {
        mut recording, end, ..
    } = grading.and_then(Grading::finish).expect("it can run");
    std::fs::write(&file, recording.to_json()).expect("it is written");
    assert_eq!(last_line(&["link", name]), link);

    let at_end = format!("{link}.{}-{}", end.events, end.at_us);
    assert_eq!(last_line(&["link", &at_end]), at_end);
    let state: Value =
        serde_json::from_str(&last_line(&["run", &at_end, "--json"])).expect("it is JSON");
    let world = recording.replay(end.events).expect("it replays");
    assert_eq!(state["digest"], format!("{:016x}", world.digest()));

    recording.interventions.truncate(10);
    std::fs::write(&file, recording.to_json()).expect("it is written");
    assert!(last_line(&["link", name]).starts_with("#run."));

    let refused = raftarium(&["run", "#course.crash-ledaer"]);
    assert!(stderr(&refused).contains("no built-in test `crash-ledaer`"));
}
