//! Tests that `notes --out` copies a private file only if the user names it.

use super::{FALSE_CLAIM, Notes, TABLE, story, table};
use crate::program::{stderr, stdout};

fn course(files: &[(&str, &str)]) -> Notes {
    let notes = Notes::with("course/a.md", table(TABLE));
    for (name, text) in files {
        notes.write(name, text);
    }
    notes
}

#[test]
fn hidden_and_ignored_files_are_left_out_and_listed_in_one_line() {
    let ignored = "\u{feff}*.csv\r\n/solutions/\r\n";
    let notes = course(&[
        ("course/.env", "TOKEN=made-up"),
        ("course/.gitignore", ignored),
        ("course/grades.csv", "Ann,10"),
        ("course/solutions/wrong.md", &story(FALSE_CLAIM)),
        ("course/week/.gitignore", "!data.csv"),
        ("course/week/data.csv", "1"),
        ("course/week/marks.csv", "2"),
        ("course/week/solutions/shown.txt", "3"),
    ]);
    let output = notes.run("course --out out", 0);
    let public = ["a.md", "week/data.csv", "week/solutions/shown.txt"];
    assert_eq!(notes.published(), public);
    let line = stdout(&output).lines().next().unwrap();
    for name in [".env", "grades.csv", "solutions/", "week/marks.csv"] {
        assert!(line.contains(name), "{line}");
    }
    assert_eq!(stdout(&output).lines().count(), 2);

    let output = notes.run("course --out out --json", 0);
    assert!(stdout(&output).parse::<serde_json::Value>().is_ok());
    assert_eq!(stderr(&output).trim_end(), line);
    // A check publishes nothing, so it reads the private pages too.
    notes.run("course", 1);
}

#[test]
fn solutions_and_backups_are_copied_only_if_they_are_named() {
    let notes = course(&[
        ("course/a.md~", "An earlier draft"),
        ("course/run.json", r#"{ "replicas": 3 }"#),
        (
            "course/sheet.json",
            include_str!("../../worlds/lessons/majority.json"),
        ),
    ]);
    let output = notes.run("course --out out", 0);
    assert_eq!(notes.published(), ["a.md", "run.json"]);
    let line = stdout(&output).lines().next().unwrap();
    assert!(
        line.contains("a.md~") && line.contains("sheet.json"),
        "{line}"
    );
    notes.run("course course/sheet.json --out out", 0);
    assert_eq!(notes.published(), ["a.md", "run.json", "sheet.json"]);
}

#[test]
fn a_faulty_draft_or_a_renamed_copy_of_an_exercise_is_private_too() {
    let exercise = include_str!("../../worlds/lessons/majority.json");
    let notes = course(&[
        (
            "course/unclosed.json",
            exercise.trim_end().trim_end_matches('}'),
        ),
        ("course/sheet.JSON.bak", exercise),
        (
            "course/chemistry.json",
            r#"{ "task": "mix", "solution": "NaCl" }"#,
        ),
        (
            "course/begun.json",
            r#"{ "steps": [{ "task": { "solution": [] } }] }"#,
        ),
    ]);
    for field in ["recording", "steps", "task", "goal", "solution"] {
        let misspelled = exercise.replace(&format!("\"{field}\""), "\"mistake\"");
        notes.write(&format!("course/{field}.json"), misspelled);
    }
    notes.write(
        "course/latin.json",
        [b"// Zo\xeb\n", exercise.as_bytes()].concat(),
    );
    notes.run("course --out out", 0);
    assert_eq!(notes.published(), ["a.md", "chemistry.json"]);
}

#[test]
fn a_named_file_or_folder_is_copied_but_not_the_private_files_in_that_folder() {
    let notes = course(&[
        ("course/.gitignore", "made/\n*.png"),
        ("course/.nojekyll", ""),
        ("course/made/.env", "TOKEN=made-up"),
        ("course/made/b.svg", "<svg/>"),
        ("course/plot.png", "1"),
    ]);
    let named = "course/.nojekyll course/made course/plot.png";
    let output = notes.run(&format!("course {named} --out out"), 0);
    let all = [".nojekyll", "a.md", "made/b.svg", "plot.png"];
    assert_eq!(notes.published(), all);
    assert!(!stdout(&output).contains("plot.png"), "{output:?}");
}

#[cfg(unix)]
#[test]
fn a_link_reaches_no_private_file_and_none_outside_unless_it_is_named() {
    let notes = course(&[
        ("course/.env", "TOKEN=made-up"),
        ("course/.gitignore", "solutions/"),
        ("course/solutions/one.txt", "R2 wins"),
        ("private/exam.txt", "question 1"),
    ]);
    notes.link("course/answer.txt", "solutions/one.txt");
    notes.link("course/exam.txt", "../private/exam.txt");
    notes.link("course/linked", "../private");
    notes.link("course/same.md", "a.md");
    notes.link("course/settings", ".env");
    notes.run("course --out out", 0);
    assert_eq!(notes.published(), ["a.md", "same.md"]);
    notes.run("course course/linked --out out", 0);
    assert_eq!(notes.published(), ["a.md", "linked/exam.txt", "same.md"]);
}

#[test]
fn a_page_that_refers_to_a_file_that_is_left_out_gets_a_warning() {
    let markdown = "![Plot](../made/my%20plot.png)\n\n\
        [Answers][1] `[code](../made/b.png)`\n\n\
        <img srcset=\"x.png 1x, /made/b.png 2x\">\n\n\
        [Named](../made/c.png) [Web](https://example.org/made/b.png) [Other](made/b.png)\n\n\
        [1]: ./../made/b.png?raw#top\n";
    let notes = course(&[
        ("course/.gitignore", "made/"),
        ("course/made/c.png", "1"),
        ("course/week/b.md", markdown),
        ("course/week/c.html", "<p>\n<a href='../.gitignore'>"),
    ]);
    let output = notes.run("course course/made/c.png --out out", 0);
    let warnings = stdout(&output).lines();
    let places: Vec<_> = warnings
        .filter_map(|line| line.split_once(": warning: ")?.0.rsplit(['/', '\\']).next())
        .collect();
    assert_eq!(places, ["b.md:1", "b.md:3", "b.md:5", "c.html:2"]);
}
