//! Grading a class: the files that come back from students, and the table that goes into the gradebook.

mod bare_codes;
mod cautions;
mod columns;
mod encodings;
mod exports;
mod files;
mod identity;
mod lists;
mod matching;
mod numbers;
mod office;
mod platforms;
mod random;
mod ready;
mod tables;

use raftarium_grading::{Grading, GradingOptions, Sheet};
use raftarium_runs::lesson::{Lesson, hand_in};
use raftarium_sim::action::Action;
use raftarium_sim::{SeekRequest, SeekTo, Timeline};
use serde_json::Value;

/// An exercise with a cluster for each student. Cutting off the leader solves it.
const EXERCISE: &str = r#"{
  "title": "Two leaders",
  "recording": { "scenario": { "replicas": 5 }, "seed": 1, "behaviour": 4 },
  "own_seed": true,
  "steps": [{ "at_us": 1500000, "say": "Make two leaders.", "may": ["links", "crash"],
    "task": { "goal": { "leaders": 2 }, "until_us": 4000000 } }]
}"#;
const CUT_OFF: &str = r#"{"isolate": {"replica": "leader"}}"#;
const CRASH: &str = r#"{"crash": {"replica": "leader"}}"#;

fn exercise() -> Lesson {
    Lesson::from_json(EXERCISE).expect("it is valid")
}

/// Returns the exercise with one cluster for all. Its codes have the number 1.
fn same_for_all() -> Lesson {
    let mut exercise = exercise();
    exercise.own_seed = false;
    exercise
}

/// Returns the code of a student who performs these actions at these times.
fn code(exercise: &Lesson, actions: &[(u64, &str)]) -> String {
    let mut timeline = Timeline::follow(exercise.recording()).expect("it can be followed");
    for (at_us, action) in actions {
        let there = SeekRequest::to(SeekTo::TimeUs(*at_us));
        timeline.seek(there).expect("it is a moment").finish();
        let action = Action::from_json(action).expect("it is an action");
        timeline.apply(action).expect("it can be done");
    }
    hand_in(exercise, &timeline.tree()).expect("it is short")
}

/// Returns a code that solves the exercise with a student number.
fn solution(number: u64) -> String {
    code(&exercise().with_seed(number), &[(1_500_000, CUT_OFF)])
}

/// Returns a code that does not solve the exercise.
fn failure(number: u64) -> String {
    code(&exercise().with_seed(number), &[(1_500_000, CRASH)])
}

/// Returns the options for ten points.
fn ten_points() -> GradingOptions {
    GradingOptions {
        points: Some("10".into()),
        ..GradingOptions::default()
    }
}

/// Grades files. A file whose path has a slash is in a folder.
fn try_grade(
    exercise: &Lesson,
    files: &[(&str, &[u8])],
    options: GradingOptions,
) -> Result<Sheet, String> {
    let mut grading = Grading::new(exercise).expect("it can be graded");
    let added = files
        .iter()
        .try_for_each(|(path, bytes)| grading.add(path, bytes, path.contains('/')));
    let prepared = added.and_then(|()| grading.prepare(options));
    prepared
        .and_then(|_| grading.finish())
        .map_err(|error| error.to_string())
}

/// Grades texts for ten points.
fn grade(texts: &[(&str, &str)]) -> Sheet {
    grade_answered(&exercise(), texts, &serde_json::json!({}))
}

/// Grades texts for ten points, with the teacher's answers.
fn grade_answered(exercise: &Lesson, texts: &[(&str, &str)], answers: &Value) -> Sheet {
    let options = GradingOptions {
        answers: Some(answers.to_string()),
        ..ten_points()
    };
    let files: Vec<_> = texts
        .iter()
        .map(|(path, text)| (*path, text.as_bytes()))
        .collect();
    try_grade(exercise, &files, options).expect("they can be graded")
}

fn questions(sheet: &Sheet) -> Vec<Value> {
    let report = serde_json::to_value(sheet.report()).expect("it is data");
    report["questions"]
        .as_array()
        .expect("it is a list")
        .clone()
}

fn students(sheet: &Sheet) -> Vec<Value> {
    let report = serde_json::to_value(sheet.report()).expect("it is data");
    report["students"].as_array().expect("it is a list").clone()
}

/// Returns a text such as “Ann 10” for each student. A dash means no points, and “!” means that the teacher should look.
fn points(sheet: &Sheet) -> Vec<String> {
    let line = |student: &Value| {
        let name = student["name"].as_str().expect("it is a text");
        let points = student["points"].to_string().replace("null", "-");
        let mark = if student["needs_review"] == true {
            "!"
        } else {
            ""
        };
        format!("{name} {points}{mark}")
    };
    students(sheet).iter().map(line).collect()
}

/// Runs `raftarium grade` in the folder with the sample files, and returns its output.
fn grade_case(arguments: &[&str]) -> String {
    let folder = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/commands_and_files/grading/cases"
    );
    let output = crate::program::raftarium_in(folder, &[&["grade"], arguments].concat());
    assert_ne!(
        output.status.code(),
        Some(2),
        "{}",
        crate::program::stderr(&output)
    );
    crate::program::stdout(&output).to_owned()
}
