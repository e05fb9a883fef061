//! Tests the files that clusters name in `src`.

use std::process::Output;

use base64ct::{Base64, Encoding as _};
use serde_json::{Value, json};

use super::Notes;
use super::live::adapt_in;
use crate::program::{command, stderr, stdout};

const VALID: &str = "\u{feff}// By hand\r\n{ \"replicas\": 3, }";
const INVALID: &str = r#"{ "replica": 3 }"#;
const EXERCISE: &str = include_str!("../../worlds/lessons/majority.json");

fn tag(address: &str) -> String {
    format!(
        "<script src=\"raftarium.js\"></script>\n<raft-cluster src=\"{address}\"></raft-cluster>\n"
    )
}

/// Runs the command, and returns its warnings.
fn warnings(notes: &Notes, arguments: &str) -> Vec<String> {
    lines_with(": warning: ", &notes.run(arguments, 0))
}

/// Runs the command on notes with a figure that cannot run, and returns its errors.
fn errors(notes: &Notes, arguments: &str) -> Vec<String> {
    lines_with(": error: ", &notes.run(arguments, 2))
}

fn lines_with(label: &str, output: &Output) -> Vec<String> {
    let lines = stdout(output).lines();
    lines
        .filter(|line| line.contains(label))
        .map(|line| line.replace('\\', "/"))
        .collect()
}

#[test]
fn a_file_is_found_where_generators_publish_it() {
    for (address, file) in [
        ("a.json", "docs/week/a.json"),
        ("my%20run.json?v=2", "docs/week/my run.json"),
        ("../a.json", "docs/week/a.json"),
        ("/a.json", "docs/a.json"),
        ("/course/week/a.json", "docs/week/a.json"),
        ("/runs/a.json", "docs/public/runs/a.json"),
        ("/a.json", "static/a.json"),
    ] {
        let notes = Notes::with("docs/week/page.md", tag(address));
        let missing = warnings(&notes, "docs");
        assert!(matches!(&missing[..], [it] if it.contains("was not found")));
        notes.write(file, INVALID);
        let expected = format!("docs/week/page.md:2: error: {file} can't be opened");
        let invalid = errors(&notes, "docs");
        assert!(
            matches!(&invalid[..], [it] if it.starts_with(&expected) && it.contains("`replicas`")),
            "{address}: {invalid:?}"
        );
        notes.write(file, VALID);
        assert_eq!(warnings(&notes, "docs"), [""; 0], "{address}");
    }
}

#[test]
fn an_address_that_names_no_file_of_the_notes_is_not_checked() {
    for address in [
        "https://example.edu/a.json",
        "//example.edu/a.json",
        "data:,1",
        "{{ base }}/a.json",
        "",
    ] {
        let notes = Notes::with("a.md", tag(address));
        assert_eq!(warnings(&notes, "a.md"), [""; 0], "{address}");
    }
}

#[test]
fn each_encoding_is_read_as_the_element_reads_it() {
    let notes = Notes::with("a.md", tag("a.json"));
    let wide: Vec<u8> = VALID.encode_utf16().flat_map(u16::to_le_bytes).collect();
    notes.write("a.json", wide);
    assert_eq!(warnings(&notes, "a.md"), [""; 0]);
    notes.write("a.json", b"{ \"title\": \"\xc9lection\" }");
    assert!(errors(&notes, "a.md")[0].contains("UTF-8"));
}

#[test]
fn a_solution_gets_a_warning_if_the_notes_are_only_checked() {
    let notes = Notes::with("src/a.md", tag("/a.json"));
    notes.write("src/a.json", EXERCISE);
    // This file has the same name, but is not published.
    notes.write("a.json", VALID);
    let said = warnings(&notes, "src");
    assert!(
        matches!(&said[..], [it] if it.contains("a.json holds a task's `solution`")),
        "{said:?}"
    );
    let public = raftarium_runs::lesson::Lesson::from_json(EXERCISE).unwrap();
    let public = serde_json::to_string(&public.without_solutions()).unwrap();
    notes.write("src/a.json", public);
    assert_eq!(warnings(&notes, "src"), [""; 0]);
}

#[test]
fn a_solution_inside_a_tag_gets_a_warning_too() {
    let json = EXERCISE.replace('\'', "&#39;");
    let page = format!(
        "<script src=\"raftarium.js\"></script>\n<raft-cluster scenario='{json}'></raft-cluster>\n"
    );
    let said = warnings(&Notes::with("a.html", page), "a.html");
    assert!(
        matches!(&said[..], [it] if it.contains("`solution`")),
        "{said:?}"
    );
}

#[test]
fn a_copy_has_the_file_or_says_that_it_lacks_it() {
    let notes = Notes::with("notes/a.md", tag("a.json"));
    notes.write("notes/a.json", VALID);
    let alone = warnings(&notes, "notes/a.md --out out");
    assert!(matches!(&alone[..], [it] if it.contains("a.json is not copied")));
    assert_eq!(notes.published(), ["a.md"]);
    assert_eq!(warnings(&notes, "notes --out out"), [""; 0]);
    assert_eq!(notes.read("out/a.json"), VALID);

    notes.write("notes/a.md", tag(".a.json"));
    notes.write("notes/.a.json", VALID);
    let private = warnings(&notes, "notes --out out");
    assert!(matches!(&private[..], [it] if it.contains(".a.json is not copied")));
}

#[test]
fn an_earlier_copy_is_not_checked_in_place_of_its_source() {
    let notes = Notes::with("notes/a.md", tag("/a.json"));
    notes.write("notes/a.json", VALID);
    assert_eq!(warnings(&notes, "notes --out public"), [""; 0]);
    notes.write("notes/a.json", INVALID);
    assert!(errors(&notes, "notes --out public")[0].contains("notes/a.json can't be opened"));
}

#[test]
fn a_file_outside_the_notes_is_not_checked_in_place_of_their_own() {
    let notes = Notes::with("course/docs/week/a.md", tag("/a.json"));
    notes.write("course/docs/public/a.json", VALID);
    for other in ["a.json", "course/a.json", "static/a.json"] {
        notes.write(other, EXERCISE);
    }
    assert_eq!(warnings(&notes, "course/docs"), [""; 0]);
}

/// Returns the text of the chapter `week/a.md` after the preprocessor, and the number of warnings.
fn in_book(notes: &Notes, site_url: Option<&str>, text: &str) -> (String, usize) {
    let chapter = json!({ "Chapter": { "path": "week/a.md", "content": text } });
    let config = json!({ "output": { "html": { "site-url": site_url } } });
    let context = json!({ "renderer": "html", "root": notes.0.path(), "config": config });
    let book = json!([context, { "items": [chapter] }]);
    let output = adapt_in(notes, command().args(["notes", "--mdbook"]), &book);
    let book: Value = stdout(&output).parse().unwrap();
    let text = book["items"][0]["Chapter"]["content"].as_str().unwrap();
    (text.into(), stderr(&output).matches(": warning: ").count())
}

#[test]
fn a_book_gets_each_file_inside_its_tag() {
    let notes = Notes::with("src/week/a.json", VALID);
    let chapter = |src: &str| {
        format!(
            "Été `<b>`\n\n> <raft-cluster title='src=a.json'\n> {src}></raft-cluster>\n\n<raft-cluster {src} paused></raft-cluster>\n"
        )
    };
    let data = Base64::encode_string(VALID.as_bytes());
    let expected = chapter(&format!("src=\"data:application/json;base64,{data}\""));
    for (site_url, src) in [
        (None, "src=a.json"),
        (None, "SRC = '/week/a.json'"),
        (None, "src=\"../week/a.json\""),
        (Some("/course/"), "src=a.json"),
        (Some("/course/"), "src=\"/course/week/a.json?a&amp;b\""),
        (Some("/my course"), "src=\"/my%20course/week/a.json\""),
        (Some("https://example.edu/a/b/"), "src=/a/b/week/a.json"),
    ] {
        assert_eq!(
            in_book(&notes, site_url, &chapter(src)).0,
            expected,
            "{src}"
        );
    }
}

#[test]
fn a_book_gets_only_the_file_that_an_address_names() {
    let notes = Notes::with("draft.json", VALID);
    for file in ["src/a.json", "src/week/b.json", "src/static/c.json"] {
        notes.write(file, VALID);
    }
    let course = Some("/course/");
    for (site_url, address, warning_count) in [
        (None, "/draft.json", 1),
        (None, "missing.json", 1),
        (None, "/course/a.json", 1),
        (None, "/b.json", 1),
        (None, "../b.json", 1),
        (None, "/c.json", 1),
        (None, "../../draft.json", 0),
        (course, "/course/week/a.json", 1),
        (course, "/last-year/a.json", 0),
        (course, "/course-2/a.json", 0),
        (course, "/course/../a.json", 0),
        (course, "/a.json", 0),
    ] {
        let built = in_book(&notes, site_url, &tag(address));
        assert_eq!(built, (tag(address), warning_count), "{address}");
    }
}
