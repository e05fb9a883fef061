//! Tests the readers that the page has too. The files `www/tests/story/shared-cases.*` give it the same cases.

use std::collections::BTreeMap;

use raftarium_figures::tables::first_line;
use serde::Deserialize;

use super::{Notes, story, table};

#[derive(Deserialize)]
struct FirstLineCase {
    text: String,
    options: BTreeMap<String, String>,
    /// The line and the word that are doubted.
    doubt: Option<(usize, String)>,
}

#[derive(Deserialize)]
struct HtmlCase {
    about: String,
    html: String,
    text: String,
}

#[test]
fn a_first_line_gives_its_options_and_one_that_is_almost_valid_gets_a_doubt() {
    let cases: Vec<FirstLineCase> = serde_json::from_str(include_str!("first-lines.json")).unwrap();
    for case in cases {
        let mut options = BTreeMap::new();
        for (name, value) in first_line::options(&case.text) {
            options.insert(name.to_owned(), value);
        }
        assert_eq!(options, case.options, "{:?}", case.text);
        let doubt = first_line::doubt(&case.text).map(|doubt| (doubt.line, doubt.text));
        assert_eq!(doubt, case.doubt, "{:?}", case.text);
    }
}

#[test]
fn a_block_in_html_has_the_picture_of_the_text_that_its_author_wrote() {
    let cases: Vec<HtmlCase> = serde_json::from_str(include_str!("html.json")).unwrap();
    for HtmlCase { about, html, text } in cases {
        let fenced = if html.contains("raft-logs") {
            table
        } else {
            story
        };
        let notes = Notes::with("a.html", html);
        notes.write("a.md", fenced(&(text + "\n")));
        notes.run(". --out out", 0);
        assert!(
            notes.read("out/raft-a.html-1.svg") == notes.read("out/raft-a.md-1.svg"),
            "{about}"
        );
    }
}
