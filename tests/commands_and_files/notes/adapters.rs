//! Tests the preprocessor and the filter with the JSON of their hosts.

use std::fs::File;
use std::process::{Command, Output};

use serde_json::{Value, json};

use super::{FALSE_CLAIM, MARKUP, Notes, QUESTIONS, STORY, TABLE, story, table};
use crate::program::{command, stderr, stdout};

const OF_PANDOC: [(&str, &str); 2] = [("PANDOC_VERSION", "3"), ("PANDOC_READER_OPTIONS", "{}")];

fn fed(command: &mut Command, input: &Value) -> (Value, Output) {
    let folder = Notes::with("input", input.to_string());
    let output = command
        .stdin(File::open(folder.0.path().join("input")).unwrap())
        .output()
        .unwrap();
    (stdout(&output).parse().unwrap(), output)
}

/// Builds a book in the form of mdBook 0.4, which no other test has.
fn chapter(renderer: &str, text: &str) -> (String, Output) {
    let context = json!({ "renderer": renderer, "config": { "preprocessor": { "raftarium": { "script": "raftarium.mjs" } } } });
    let inner = json!({ "Chapter": { "path": "week/index.md", "source_path": "week/README.md", "content": text } });
    let book = json!({ "sections": ["Separator", { "Chapter": { "path": null, "content": "", "sub_items": [inner] } }] });
    let (book, output) = fed(
        command().args(["notes", "--mdbook"]),
        &json!([context, book]),
    );
    (
        book["sections"][1]["Chapter"]["sub_items"][0]["Chapter"]["content"]
            .as_str()
            .unwrap()
            .into(),
        output,
    )
}

fn filtered(format: &str, text: &str, pairs: &Value) -> (Value, Output) {
    let block = json!({ "t": "CodeBlock", "c": [["name", ["raft-story"], pairs], text] });
    let meta = json!({ "raftarium-answers": { "t": "MetaBool", "c": true } });
    let document = json!({ "meta": meta, "blocks": [{ "t": "BlockQuote", "c": [block] }] });
    let (document, output) = fed(command().arg(format).envs(OF_PANDOC), &document);
    (document["blocks"][0]["c"][0]["c"][1].clone(), output)
}

#[test]
fn a_chapter_gets_its_figures_and_one_script_and_keeps_its_tags() {
    let tag = format!("\n<raft-logs>\n{TABLE}</raft-logs>\n");
    let (html, _) = chapter("html", &(table(TABLE) + "\n" + &story(MARKUP) + &tag));
    let (html, _loader) = html.split_once(&tag).unwrap();
    let figures: Vec<_> = html.split("\n\n").collect();
    assert_eq!((figures.len(), html.matches("<script").count()), (2, 1));
    assert!(figures[1].contains("href=\"../raftarium.mjs\""));
    assert!(!figures[1].trim_end().contains(['{', '$', '\n']));
    assert!(
        chapter("epub", &story(STORY))
            .0
            .contains("](data:image/svg+xml;base64,")
    );
}

#[test]
fn a_built_figure_holds_its_picture() {
    for (block, label) in [
        (story(STORY), ">RequestVote</text>"),
        (table(TABLE), ">2</text>"),
    ] {
        let (html, _) = chapter("html", &block);
        assert!(html.contains(label), "{block}");
    }
}

#[test]
fn a_story_that_is_meant_to_stop_shows_its_line_and_the_reason() {
    for (text, line) in [
        (FALSE_CLAIM, "B is leader"),
        ("a: 2 1\nb: 1\na wins\n", "a: 2 1"),
    ] {
        let block = story(&format!("# stops\n{text}"));
        assert!(
            chapter("html", &block)
                .0
                .contains(&format!("{line}</div>The story stops here."))
        );
        assert!(chapter("epub", &block).0.contains("The story stops here."));
    }
}

/// Returns the frames of a built story, each from its further classes on.
fn frames(text: &str) -> Vec<String> {
    let (html, _) = chapter("html", &story(text));
    let (_, frames) = html.split_once("<div class=\"raft-frames\">").unwrap();
    let (frames, _) = frames.split_once("<div class=\"raft-controls\">").unwrap();
    frames
        .split("<div class=\"raft-frame")
        .skip(1)
        .map(String::from)
        .collect()
}

#[test]
fn a_built_story_asks_before_it_answers_and_opens_at_the_chosen_step() {
    let text = format!("# step=2\n{STORY}A crashes\n> Two.\n? B leads\nA restarts\n> Three.\n");
    let frames = frames(&text);
    let openings: Vec<_> = frames
        .iter()
        .map(|frame| frame.split_once('>').unwrap().0)
        .collect();
    assert_eq!(
        openings,
        [
            "\" data-step=\"1\"",
            " raft-asking raft-current\" data-step=\"2\"",
            "\" data-step=\"2\"",
            "\" data-step=\"3\""
        ]
    );
    assert!(frames[0].contains("Step 1 of 3") && !frames[0].contains("crashed"));
    assert!(frames[1].contains("data-do=\"yes\"") && !frames[1].contains("raft-answer"));
    assert!(frames[2].contains("data-after=\"no\"><span class=\"raft-good\">Correct."));
    assert!(frames[2].contains("data-after=\"yes\"><span class=\"raft-bad\">Not quite."));
}

#[test]
fn a_built_story_has_only_the_buttons_that_do_something() {
    let has_buttons = |text: &str| {
        let (html, _) = chapter("html", &story(text));
        ["play", "next", "narration"].map(|action| html.contains(&format!("data-do=\"{action}\"")))
    };
    assert_eq!(has_buttons(STORY), [true, false, true]);
    assert_eq!(
        has_buttons(&format!("# view=logs\n{STORY}A crashes\n")),
        [false, true, true]
    );
}

#[test]
fn a_page_refuses_too_many_steps() {
    let (_, output) = chapter(
        "html",
        &story(&format!("replicas: A\n{}", "> Again.\n".repeat(201))),
    );
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("range=1-200"));
}

#[test]
fn a_false_claim_fails_with_the_place_that_the_host_supplies() {
    for (output, place) in [
        (
            chapter("html", &story(FALSE_CLAIM)).1,
            "README.md:4: error: ",
        ),
        (
            filtered("html", FALSE_CLAIM, &json!([])).1,
            "block 1:3: error: ",
        ),
        (
            filtered(
                "opendocument",
                FALSE_CLAIM,
                &json!([["data-pos", "a@b.md@7:1-12:1"]]),
            )
            .1,
            "a@b.md:10: error: ",
        ),
    ] {
        assert_eq!(output.status.code(), Some(1));
        assert!(stderr(&output).contains(place), "{output:?}");
    }
}

#[test]
fn quarto_gets_files_and_the_lines_of_its_document() {
    let notes = Notes::with("a.qmd", story(STORY) + &story(FALSE_CLAIM));
    let blocks = [STORY, FALSE_CLAIM]
        .map(|text| json!({ "t": "CodeBlock", "c": [["", ["raft-story"], []], text] }));
    let of_quarto = [
        ("QUARTO_DOCUMENT_PATH", "."),
        ("QUARTO_DOCUMENT_FILE", "a.qmd"),
    ];
    let filter = |blocks: &[Value]| {
        fed(
            command()
                .arg("opendocument")
                .envs(OF_PANDOC)
                .envs(of_quarto)
                .current_dir(&notes.0),
            &json!({ "blocks": blocks }),
        )
    };
    let (_, output) = filter(&blocks);
    assert!(stderr(&output).starts_with("a.qmd:9: error: "));
    let (document, _) = filter(&blocks[..1]);
    let file = &document["blocks"][0]["c"][1][0]["c"][0]["c"][2][0];
    assert!(notes.read(file.as_str().unwrap()).contains("A leads."));
}

#[test]
fn the_option_print_chooses_the_view_only_on_paper() {
    let figure = |format, options| {
        let (blocks, _) = filtered(format, &format!("# {options}\n{QUESTIONS}"), &json!([]));
        blocks
    };
    assert_eq!(
        figure("opendocument", "print=logs"),
        figure("opendocument", "view=logs")
    );
    assert_ne!(
        figure("opendocument", "print=logs"),
        figure("opendocument", "")
    );
    assert_eq!(figure("epub", "print=logs"), figure("epub", ""));
}

/// The filter for pandoc and the plugin for markdown-it get the same cases.
#[test]
fn anything_that_is_ignored_gets_a_warning_from_the_command_and_from_mdbook() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("ignored.json")).unwrap();
    for case in cases {
        let page = table(TABLE) + case["markdown"].as_str().unwrap();
        let warning = case["warning"].as_str().unwrap();
        let checked = Notes::with("a.md", &page).run("a.md", 0);
        assert!(stdout(&checked).contains(warning), "{case}");
        let (_, built) = chapter("html", &page);
        assert!(stderr(&built).contains(warning), "{case}");
    }
}

#[test]
fn the_hosts_settings_choose_the_script_and_the_answers() {
    let block = json!({ "t": "CodeBlock", "c": [["", ["raft-logs"], []], TABLE] });
    let meta = json!({ "raftarium-script": { "t": "MetaString", "c": "light.js" }, "raftarium-answers": { "t": "MetaBool", "c": true } });
    let document = json!({ "meta": meta, "blocks": [block] });
    let (_, output) = fed(command().arg("html").envs(OF_PANDOC), &document);
    assert!(stdout(&output).contains("light.js"));

    for answers in [false, true] {
        let context = json!({ "renderer": "html", "config": { "preprocessor": { "raftarium": { "answers": answers } } } });
        let book = json!({ "items": [{ "Chapter": { "path": "a.md", "content": table(TABLE) } }] });
        let (_, output) = fed(
            command().args(["notes", "--mdbook"]),
            &json!([context, book]),
        );
        assert_eq!(stdout(&output).contains("can win"), answers);
    }
}
