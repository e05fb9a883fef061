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
