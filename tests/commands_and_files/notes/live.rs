//! Tests that a tag gets the script for live clusters or a warning, and that a broken tag or a missing script is reported.

use std::fs::File;
use std::process::{Command, Output};

use serde_json::{Value, json};

use super::{Notes, TABLE, findings, table};
use crate::program::{command, stderr, stdout};

const TAG: &str = "<raft-cluster></raft-cluster>\n";
/// The beginning of the link that loads the script, as it appears in JSON.
const LOADER: &str = r#"<a class=\"raft-loader\""#;

/// Runs an adapter in a folder that has the script `src/here.js`.
fn adapt(command: &mut Command, input: &Value) -> Output {
    adapt_in(&Notes::with("src/here.js", ""), command, input)
}

/// Runs an adapter, which must fail exactly if it reports an error.
pub(super) fn adapt_in(notes: &Notes, command: &mut Command, input: &Value) -> Output {
    notes.write("input", input.to_string());
    let input = File::open(notes.0.path().join("input")).unwrap();
    let output = command.current_dir(&notes.0).stdin(input).output().unwrap();
    let has_error = stderr(&output).contains(": error: ");
    assert_eq!(output.status.success(), !has_error, "{output:?}");
    output
}

fn book(config: &Value, text: &str) -> Output {
    let context = json!({ "renderer": "html", "config": config });
    let book = json!({ "items": [{ "Chapter": { "path": "a.md", "content": text } }] });
    adapt(
        command().args(["notes", "--mdbook"]),
        &json!([context, book]),
    )
}

fn with_script(address: &str) -> Value {
    json!({ "preprocessor": { "raftarium": { "script": address } } })
}

fn document_with_tag(format: &str, script: &str) -> Output {
    document(format, script, TAG)
}

fn document(format: &str, script: &str, html: &str) -> Output {
    let meta = json!({ "raftarium-script": { "t": "MetaString", "c": script } });
    let document = json!({ "meta": meta, "blocks": [{ "t": "RawBlock", "c": ["html", html] }] });
    let of_pandoc = [("PANDOC_VERSION", "3"), ("PANDOC_READER_OPTIONS", "{}")];
    adapt(command().arg(format).envs(of_pandoc), &document)
}

#[test]
fn a_tag_loads_the_authors_script() {
    for output in [
        book(&with_script("here.js?v=2"), TAG),
        document_with_tag("html", "here.js"),
    ] {
        assert!(stdout(&output).contains(LOADER));
        assert_eq!(stderr(&output), "");
    }
}

#[test]
fn a_tag_that_gets_no_script_gets_a_warning() {
    let warning = "warning: <raft-cluster> is not drawn";
    for output in [
        book(&json!({}), TAG),
        document_with_tag("html", ""),
        document_with_tag("latex", "here.js"),
    ] {
        assert!(stderr(&output).contains(warning), "{output:?}");
    }
    let copied = Notes::with("a.md", table(TABLE) + TAG).run("a.md --out copy", 0);
    assert!(stdout(&copied).contains(&format!("a.md:6: {warning}")));
}

#[test]
fn an_example_or_a_page_with_its_own_script_is_left_alone() {
    let in_every_page = json!({ "output": { "html": { "additional-js": ["raftarium.js"] } } });
    for output in [
        book(&in_every_page, TAG),
        book(&json!({}), "Write `<raft-cluster>`."),
        book(
            &json!({}),
            &format!("{TAG}<script src=\"raftarium.js\"></script>"),
        ),
    ] {
        assert!(!stdout(&output).contains(LOADER));
        assert_eq!(stderr(&output), "");
    }
}

#[test]
fn a_script_that_points_nowhere_gets_one_warning() {
    let figures = table(TABLE).repeat(2);
    for output in [
        book(&with_script("gone.js"), &figures),
        document_with_tag("html", "gone.js"),
    ] {
        assert_eq!(stderr(&output).matches("`gone.js`").count(), 1);
    }
    assert_eq!(stderr(&book(&with_script("/shared.js"), &figures)), "");
}

#[test]
fn each_adapter_reports_an_unknown_scenario_and_an_unclosed_tag() {
    let page = "<raft-cluster scenario=\"leader-crsh\"></raft-cluster>\n\n<raft-cluster paused />\n\nText\n";
    for said in [
        stderr(&book(&with_script("here.js"), page)).to_owned(),
        stderr(&document("html", "here.js", page)).to_owned(),
        stdout(&Notes::with("a.md", page).run("a.md", 2)).to_owned(),
    ] {
        assert_eq!(said.matches(": error: ").count(), 1, "{said}");
        assert_eq!(said.matches("warning: ").count(), 1, "{said}");
        assert!(said.contains("Did you mean `leader-crash`?"), "{said}");
        assert!(said.contains("Add </raft-cluster>"), "{said}");
    }
    assert_eq!(findings("a.md", page, 2), ["1 error", "3 warning"]);
    assert_eq!(findings("a.mdx", page, 2), ["1 error"]);
    let page = format!("<script src=raftarium.js></script>\n<RAFT-CLUSTER>\n{TAG}<raft-story/>");
    assert_eq!(findings("a.html", page, 0), ["2 warning", "4 warning"]);
}

#[test]
fn only_a_scenario_that_the_element_would_refuse_is_an_error() {
    let wrong = ["lesson-11", "mine.json", "Leader-Crash"];
    let right = [
        "figure-8",
        "votes-twice",
        "lesson-10",
        "lesson-3.2",
        "exam-before",
        "#learn.rules",
        include_str!("../links/v1/own-scenario.link").trim(),
        "{\"replicas\": 3}",
        "{{ page.scenario }}",
        "",
    ];
    let tags: Vec<_> = (wrong.iter().chain(&right))
        .map(|name| format!("<raft-cluster scenario='{name}'></raft-cluster>"))
        .collect();
    assert_eq!(
        findings("a.html", tags.join("\n"), 2),
        ["1 error", "2 error", "3 error"]
    );
}

#[test]
fn each_invalid_attribute_gets_one_finding_with_its_own_advice() {
    for (attribute, advice) in [
        ("level=step", "none, play, steps, all"),
        ("speed='1/2'", "0.01 to 100"),
        ("theme=Dark", "light, dark"),
        ("layout=row", "rows"),
        ("poster=332ms", "such as 0.332"),
        ("poster=-1", "such as 0.332"),
        ("data-poster=0,332", "data-poster=\"0,332\" is not valid"),
        ("poster=332ms data-poster=0.332", " poster=\"332ms\""),
        ("parts='ring log'", "logs"),
        ("scenario=crash-ledaer", "`crash-leader`"),
        ("link='#course.crash-ledaer.7'", "no built-in test"),
        ("link='#course.crash-leader.x'", "can't be opened"),
        ("seed=-1", "integer"),
        ("paused=false", "remove"),
        ("lang=cn", "zh-Hans"),
        ("scenario=mine.json", "src=\"mine.json\""),
        (r#"scenario='{"replica": 3}'"#, "`replicas`"),
        (r#"scenario='{"story": "R1's log is long."}'"#, "&#39;"),
        (r#"scenario="{"replicas": 3}""#, "&#39;"),
        ("link='#run.1.AXEA'", "can't be opened"),
        ("link='https://example.edu/'", "#run."),
    ] {
        let page = format!("See <raft-cluster {attribute}></raft-cluster>");
        let is_source = attribute.starts_with("scenario") || attribute.starts_with("link");
        let status = if is_source { 2 } else { 0 };
        let output = Notes::with("a.md", page).run("a.md", status);
        let said = stdout(&output);
        assert_eq!(said.matches("a.md:1: ").count(), 1, "{attribute}: {said}");
        assert!(said.contains(advice), "{said}");
    }
    let valid = r#"<raft-cluster level=Steps controls speed=.5 seed={seed} parts="ring, logs" paused="" lang=zh-CN
poster="0.332 s" data-poster=1472 scenario='{"story": "R1&#39;s log"}'></raft-cluster>
<raft-cluster scenario="crash-leader"></raft-cluster><raft-cluster link="https://example.edu/#course.crash-leader.7.30-400"></raft-cluster>

```html
<raft-cluster scenario='{"story": "R1's log"}'>
```"#;
    assert_eq!(findings("a.mdx", valid, 0), [""; 0]);
}

#[test]
fn a_first_chapter_in_a_folder_also_has_the_scripts_address_within_the_book() {
    let context = json!({ "renderer": "html", "config": with_script("here.js") });
    let items = ["week/a.md", "week/b.md"]
        .map(|path| json!({ "Chapter": { "path": path, "content": TAG } }));
    let output = adapt(
        command().args(["notes", "--mdbook"]),
        &json!([context, { "items": items }]),
    );
    let note = r#"data-raft-script=\"here.js\""#;
    assert_eq!(stdout(&output).matches(note).count(), 1);
}
