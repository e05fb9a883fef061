//! Tests that an exercise's solution is published only on request. `tests/embeds/plugin.mjs` tests the plugin for
//! markdown-it.

use std::process::Output;

use base64ct::{Base64, Encoding as _};
use serde_json::json;

use super::live::adapt_in;
use super::{Notes, STORY, story};
use crate::program::{command, files_in, raftarium_in, stderr, stdout};

const EXERCISE: &str = include_str!("../../worlds/lessons/majority.json");

fn tag(attribute: &str) -> String {
    format!("<script src=\"raftarium.js\"></script>\n<raft-cluster {attribute}></raft-cluster>\n")
}

fn inline(json: &str) -> String {
    let json = json.replace('\'', "&#39;").replace('\n', " ");
    tag(&format!("scenario='{json}'"))
}

/// Returns an exercise whose only answer is the `example` of a wrong attempt.
fn with_example() -> String {
    let example = json!([{ "at_us": 1_000_000, "do": { "crash": { "replica": 1 } } }]);
    let not_yet = json!([{ "if": { "running": 4 }, "say": "No.", "example": example }]);
    let task = json!({ "goal": { "leaders": 2 }, "until_us": 5_000_000, "not_yet": not_yet });
    let step = json!({ "at_us": 1_000_000, "say": "Try.", "may": ["crash"], "task": task });
    let recording = json!({ "scenario": { "replicas": 5 }, "seed": 1, "behaviour": 5 });
    json!({ "title": "Mine", "recording": recording, "steps": [step] }).to_string()
}

#[track_caller]
fn assert_refusal(said: &str, setting: &str) {
    let errors: Vec<_> = said.lines().filter(|it| it.contains(": error: ")).collect();
    assert!(
        matches!(errors[..], [it] if it.contains("exercise's link") && it.contains(setting)),
        "{said}"
    );
}

#[test]
fn the_copy_is_unchanged_unless_the_option_permits_a_solution() {
    let with_placeholder = EXERCISE.replacen('{', r#"{ "own_seed": {{ own }}, "#, 1);
    let base64 = Base64::encode_string(EXERCISE.as_bytes());
    let escaped = with_example().replace('"', "%22");
    for page in [
        inline(EXERCISE),
        inline(&with_example()),
        inline(EXERCISE).replacen("scenario=", ":scenario=", 1),
        tag(&format!("src='data:application/json;base64,{base64}'")),
        tag(&format!("src='data:,{escaped}'")),
        format!("<raft-cluster scenario={{{EXERCISE}}} />\n"),
        inline(&with_placeholder),
        tag("src=sheet.json"),
        tag("src=/sheet.json"),
        tag("src=sheet.txt"),
    ] {
        let notes = Notes::with("course/a.md", story(STORY));
        notes.run("course --out out", 0);
        let before = files_in(&notes.0.path().join("out"));
        notes.write("course/a.md", &page);
        notes.write("course/sheet.json", EXERCISE);
        notes.write("course/sheet.txt", EXERCISE);
        // Naming the page is no request for its solutions.
        for arguments in ["course --out out", "course/a.md --out out --force"] {
            assert_refusal(stdout(&notes.run(arguments, 1)), "--answers");
            assert_eq!(files_in(&notes.0.path().join("out")), before);
        }
        let permitted = notes.run("course --out out --answers", 0);
        assert!(stdout(&permitted).contains(" 0 warnings"), "{permitted:?}");
        assert_eq!(notes.read("out/a.md"), page);
    }
}

#[test]
fn the_option_publishes_only_the_exercises_of_tags_and_only_while_they_are_there() {
    let addresses = ["sheet.json", "ignored.json", "/last-year/exam.json"];
    let tags = addresses.map(|address| tag(&format!("src={address}")));
    let notes = Notes::with("course/a.md", tags.concat());
    notes.write("course/.gitignore", "ignored.json");
    for name in ["sheet", "ignored", "exam", "unused"] {
        notes.write(&format!("course/{name}.json"), EXERCISE);
    }
    let output = notes.run("course --out out --answers", 0);
    assert_eq!(notes.published(), ["a.md", "sheet.json"]);
    assert_eq!(stdout(&output).matches("is not copied").count(), 2);

    notes.write("course/a.md", story(STORY));
    notes.run("course --out out", 0);
    assert_eq!(notes.published(), ["a.md"]);
}

#[test]
fn a_named_file_and_a_link_are_published() {
    let notes = Notes::with("course/a.md", tag("src=sheet.json"));
    notes.write("course/sheet.json", EXERCISE);
    notes.run("course course/sheet.json --out out", 0);
    assert_eq!(notes.read("out/sheet.json"), EXERCISE);

    let link = raftarium_in(&notes.0, &["link", "course/sheet.json"]);
    notes.write(
        "course/a.md",
        tag(&format!("link={}", stdout(&link).trim())),
    );
    let output = notes.run("course --out other", 0);
    assert!(stdout(&output).contains(" 0 warnings"), "{output:?}");
}

fn in_book(notes: &Notes, page: &str, answers: bool) -> Output {
    let config = json!({ "preprocessor": { "raftarium": { "answers": answers } } });
    let context = json!({ "renderer": "html", "root": notes.0.path(), "config": config });
    let book = json!({ "items": [{ "Chapter": { "path": "a.md", "content": page } }] });
    let input = json!([context, book]);
    adapt_in(notes, command().args(["notes", "--mdbook"]), &input)
}

fn in_document(notes: &Notes, format: &str, page: &str, answers: bool) -> Output {
    let meta = json!({ "raftarium-answers": { "t": "MetaBool", "c": answers } });
    let figure = json!({ "t": "CodeBlock", "c": [["", ["raft-story"], []], STORY] });
    let blocks = json!([figure, { "t": "RawBlock", "c": ["html", page] }]);
    let of_pandoc = [("PANDOC_VERSION", "3"), ("PANDOC_READER_OPTIONS", "{}")];
    let input = json!({ "meta": meta, "blocks": blocks });
    adapt_in(notes, command().arg(format).envs(of_pandoc), &input)
}

#[test]
fn a_book_is_built_with_a_solution_only_on_request() {
    let notes = Notes::with("src/sheet.json", EXERCISE);
    for page in [inline(EXERCISE), tag("src=/sheet.json")] {
        assert_refusal(stderr(&in_book(&notes, &page, false)), "answers = true");
        assert_eq!(stderr(&in_book(&notes, &page, true)), "");
    }
    let without_site_url = in_book(&notes, &tag("src=/course/sheet.json"), false);
    assert_refusal(stderr(&without_site_url), "answers = true");
}

#[test]
fn a_document_that_would_keep_a_solution_is_written_only_on_request() {
    let notes = Notes::with("sheet.json", EXERCISE);
    let page = inline(EXERCISE);
    for (format, page) in [
        ("html", &page),
        // pandoc may run in any folder of a site, so a file that is not found there gets no warning.
        (
            "revealjs",
            &(tag("src=sheet.json") + &tag("src=/else.json")),
        ),
        ("epub", &page),
        ("gfm", &page),
    ] {
        let refused = in_document(&notes, format, page, false);
        assert_refusal(stderr(&refused), "raftarium-answers");
        assert!(!notes.0.path().join("raftarium_files").exists());
        let permitted = in_document(&notes, format, page, true);
        assert!(permitted.status.success() && !stderr(&permitted).contains("`solution`"));
    }
    // A format for paper drops the tag.
    assert!(in_document(&notes, "typst", &page, false).status.success());
}
