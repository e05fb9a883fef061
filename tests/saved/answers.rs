//! A teacher's answers and the table with points, which the page of commit a2521d80 saved into `files/answers`.
//!
//! The teacher assigned a row of the form and a file of the archive, ignored another file, and entered points by hand.

use std::fs;
use std::path::Path;

use crate::program;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files/answers");

#[test]
fn saved_answers_give_the_same_points_and_settle_the_folder() {
    let command = "grade class.zip form.csv list.csv --exercise exercise.json --points 10 --into Points --answers answers.json --out";
    let out = concat!(env!("CARGO_TARGET_TMPDIR"), "/promised-points.csv");
    // The table of an earlier run must not pass for a new one.
    let _ = fs::remove_file(out);
    let arguments: Vec<&str> = command.split(' ').chain([out]).collect();
    let output = program::raftarium_in(FOLDER, &arguments);
    let read = |path: &Path| fs::read_to_string(path).expect("it is there");
    assert_eq!(
        read(Path::new(out)),
        read(&Path::new(FOLDER).join("points.csv"))
    );
    assert!(!program::stderr(&output).contains("class/late"));
}

#[test]
fn saved_options_apply_unless_the_command_gives_others() {
    let command = "grade class.zip form.csv list.csv --exercise exercise.json --answers ../0.10.0/answers.json";
    let table = fs::read_to_string(Path::new(FOLDER).join("points.csv")).expect("it is there");
    for (more, expected) in [
        ("", table.replace("Points", "Homework 1")),
        ("--into Points", table.clone()),
        ("--into Points --points 4", table.replace(",10\n", ",4\n")),
    ] {
        let arguments: Vec<&str> = command.split(' ').chain(more.split_whitespace()).collect();
        let output = program::raftarium_in(FOLDER, &arguments);
        assert_eq!(program::stdout(&output), expected, "{more}");
    }
}

#[test]
fn answers_that_name_their_cluster_and_goals_apply_only_to_that_exercise() {
    let grade = |exercise: &str| {
        let command = "grade class.zip form.csv list.csv --answers ../0.11.0/answers.json --into Points --exercise";
        let arguments: Vec<&str> = command.split(' ').chain([exercise]).collect();
        program::raftarium_in(FOLDER, &arguments)
    };
    let read = |name| fs::read_to_string(Path::new(FOLDER).join(name)).expect("it is there");
    assert_eq!(program::stdout(&grade("exercise.json")), read("points.csv"));

    let namesake = concat!(env!("CARGO_TARGET_TMPDIR"), "/namesake-exercise.json");
    let smaller = read("exercise.json").replace(r#""replicas":5"#, r#""replicas":3"#);
    fs::write(namesake, smaller).expect("it can be written");
    let refused = grade(namesake);
    assert_eq!(refused.status.code(), Some(2));
    assert!(program::stderr(&refused).contains("“cluster”"));
}
