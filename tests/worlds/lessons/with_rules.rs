//! Exercises whose runs have further rules, such as those that continue a story.

use raftarium_figures::story::{Bugs, take_over};
use raftarium_grading::{Grading, GradingOptions};
use raftarium_runs::document::Document;
use raftarium_runs::lesson::foresight::{AttemptSoFar, LookAhead};
use raftarium_runs::lesson::{Lesson, Replayer, grade, hand_in, join_codes};
use raftarium_runs::link::{self, Shared, SharedView};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Rules;
use raftarium_sim::{SeekRequest, SeekTo, Timeline};
use serde_json::{Value, json};

/// S1 has the longest log, but lacks the committed entry. Only a bug lets it win.
const STORY: &str =
    "S1: 1 1 1\nS2: 1\nS3: 1\nS1 crashes\nS2 wins\nput x=3 at S2\nS2 sends to S3\nS2 crashes";
const SOLUTION: [&str; 3] = [
    r#"{"restart": {"replica": 1}}"#,
    r#"{"time_out": {"replica": 1}}"#,
    r#"{"time_out": {"replica": 1}}"#,
];
const UNTIL_US: u64 = 100_000;

/// Returns the file of an exercise that continues the story with these lines before it.
fn file(rules: &str) -> Value {
    let run = take_over(&format!("{rules}\n{STORY}"), Bugs::On, usize::MAX).unwrap();
    let recording: Value = serde_json::from_str(&run.to_json()).unwrap();
    let step = json!({
        "at_us": Rules::LIVE_US, "say": "Let R1 win.", "may": ["restart", "timers"],
        "task": { "goal": { "leader": 1 }, "until_us": UNTIL_US },
    });
    json!({ "title": "An old log", "recording": recording, "own_seed": true, "steps": [step] })
}

fn read(file: &Value) -> Lesson {
    Lesson::read(&file.to_string()).unwrap()
}

fn rules(lesson: &Lesson) -> &Rules {
    &lesson.recording.scenario.rules
}

fn attempt(exercise: &Lesson) -> Timeline {
    let mut timeline = Timeline::follow(exercise.recording()).unwrap();
    let start = SeekRequest::to(SeekTo::TimeUs(Rules::LIVE_US));
    timeline.seek(start).unwrap().finish();
    for action in SOLUTION {
        timeline.apply(Action::from_json(action).unwrap()).unwrap();
    }
    timeline
}

fn code(exercise: &Lesson) -> String {
    hand_in(exercise, &attempt(exercise).tree()).unwrap()
}

#[test]
fn every_form_of_a_lesson_keeps_its_rules() {
    let file = file("bug: longest-log-wins at S3");
    let lesson = read(&file);
    let shown: Vec<_> = rules(&lesson)
        .shown()
        .map(|rule| rule.to_string())
        .collect();
    assert_eq!(shown, ["longest-log-wins in R3"]);
    let shared = Shared {
        recording: lesson.recording.clone(),
        view: SharedView::default(),
        shipped: None,
    };
    let mut linked = file.clone();
    linked["recording"] = json!(shared.link().unwrap().fragment);
    let mut beside = file.clone();
    let scenario = beside["recording"]["scenario"].as_object_mut().unwrap();
    beside["rules"] = scenario.remove("rules").unwrap();
    let written = json!(lesson).to_string();
    assert_eq!(serde_json::from_str::<Lesson>(&written).unwrap(), lesson);
    for text in [
        file.to_string(),
        linked.to_string(),
        beside.to_string(),
        written,
        lesson.link().unwrap(),
    ] {
        let run = Document::read(&text).unwrap().into_recording().unwrap();
        assert_eq!(run.scenario.rules, *rules(&lesson));
        let graded = grade(&Lesson::read(&text).unwrap(), &code(&lesson)).unwrap();
        assert_eq!(graded.solved.unwrap().actions, 3);
    }
}

#[test]
fn a_code_counts_only_with_the_rules_of_its_exercise() {
    let flawed = read(&file("bug: longest-log-wins"));
    let mut other = flawed.clone();
    other.recording.scenario.rules = rules(&flawed)
        .iter()
        .filter(|rule| !rule.name.is_bug())
        .collect();
    let reason = |code: &str| grade(&other, code).unwrap().solved.unwrap_err();
    assert!(reason(&code(&other)).contains("not reached"));
    assert!(reason(&code(&flawed)).contains("different rules"));
    assert!(hand_in(&other, &attempt(&flawed).tree()).is_err());
    assert!(join_codes(&[Some(&code(&flawed)), Some(&code(&other))]).is_err());

    other.recording.scenario.rules = rules(&flawed).shown().chain(rules(&other).iter()).collect();
    assert_ne!(rules(&other), rules(&flawed));
    assert!(grade(&other, &code(&flawed)).unwrap().solved.is_ok());
}

#[test]
fn a_sheet_with_student_numbers_is_graded_and_can_be_watched() {
    let mut sheet = read(&file("bug: longest-log-wins"));
    sheet.steps.push(sheet.steps[0].clone());
    let single = code(&sheet.with_seed(4711));
    let code = join_codes(&[Some(&single), Some(&single)]).unwrap();
    assert_eq!(Replayer::new(&sheet).unwrap().replay(&code).points(), 2);

    let mut grading = Grading::new(&sheet).unwrap();
    let form = format!("Name,Room,Other,Code\nA,12,4711,{code}\nB,13,4712,{code}\n");
    grading.add("form.csv", form.as_bytes(), false).unwrap();
    grading.prepare(GradingOptions::default()).unwrap();
    assert_eq!(grading.finish().unwrap().solved(), (1, 2));
    let watched = grading.watch(&code, 1, "A").unwrap();
    let opened = link::open(&watched).unwrap();
    assert_eq!(opened.recording.scenario.rules, *rules(&sheet));
}

#[test]
fn the_look_ahead_knows_that_a_harm_needs_the_bug_of_a_story() {
    for bug in ["bug: longest-log-wins", "bug: ignores-older-log"] {
        let lesson = read(&file(bug));
        let recording = attempt(&lesson).recording();
        for (goal, needs_bug) in [
            (json!({ "leader": 1 }), true),
            (json!({ "running": 2 }), false),
        ] {
            let ahead = LookAhead::new(AttemptSoFar {
                recording: recording.clone(),
                goals: vec![serde_json::from_value(goal).unwrap()],
                from_us: Rules::LIVE_US,
                now_us: UNTIL_US,
                until_us: UNTIL_US,
            })
            .unwrap();
            assert!(ahead.is_solved(), "{bug}");
            assert_eq!(ahead.needs_flaw(), needs_bug, "{bug}");
        }
    }
}

#[test]
fn a_bad_rule_of_a_lesson_is_refused_where_it_is_written() {
    let refusal = |object: &str, field: &str, value: Value| {
        let mut file = file("");
        file.pointer_mut(object).unwrap()[field] = value;
        Lesson::read(&file.to_string()).unwrap_err()
    };
    let stranger = || json!([{ "name": "votes-twice", "replica": 4 }]);
    assert_eq!(refusal("", "rules", stranger()).path, "rules[0].replica");
    let error = refusal("/recording/scenario", "rules", stranger());
    assert_eq!(error.path, "recording.scenario.rules[0].replica");
    let error = refusal("/recording/scenario", "flaw", json!("longest-log-wins"));
    assert!(
        error.fault.ends_with(r#""rules": ["longest-log-wins"]"#),
        "{error}"
    );
}
