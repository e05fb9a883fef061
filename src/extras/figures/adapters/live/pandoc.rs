//! Connects pandoc's document to the *live script*, which runs clusters in the reader's browser.
//!
//! A filter does not learn where pandoc will write its page, and so cannot put the script beside it. The author does
//! that, and names the script in the metadata: `raftarium-script: raftarium.js`.

use std::path::Path;

use serde_json::{Value, json};

use super::{script, tags};
use crate::adapters::Host;
use crate::adapters::cluster_files::PageFiles;
use crate::adapters::pages::tag_mistakes::{CheckedTags, TagSyntax, check_html};
use crate::adapters::pages::tags::{CLUSTER, WaitingTag, may_have_tag, waiting_in_html};
use crate::adapters::report::NotesReport;
use crate::adapters::solutions::SolutionRule;
use crate::translation::Language;

/// The name in warnings, since pandoc does not name the file.
const DOCUMENT: &str = "the document";
const ADVICE: &str =
    "Put raftarium.js beside the page, and add `-M raftarium-script=raftarium.js`.";

/// Checks the tags and the script's address, and makes the page load the script if it has tags. `address` is empty if the author gave none.
pub(crate) fn finish_web_page(
    host: &dyn Host,
    document: &mut Value,
    address: &str,
    language: Language,
    solutions: SolutionRule,
    report: &mut NotesReport,
) {
    check_tags(host, document, solutions, report);
    if address.is_empty() {
        warn_of_clusters(document, ADVICE, report);
        return;
    }
    script::warn_unless_nearby(host, address, DOCUMENT, report);
    if !waiting_tags(document).is_empty()
        && let Some(Value::Array(blocks)) = document.get_mut("blocks")
    {
        // Anywhere but beside a tag, the loader could change how pandoc divides a deck into slides.
        let first_tag = blocks
            .iter()
            .position(|block| may_have_tag(&raw_html_in(block)));
        let loader = json!({ "t": "RawBlock", "c": ["html", tags::loader(address, language)] });
        blocks.insert(first_tag.unwrap_or(blocks.len()), loader);
    }
}

/// Warns of the clusters in a format such as PDF, which drops them.
pub(crate) fn finish_other_format(document: &Value, report: &mut NotesReport) {
    warn_of_clusters(document, tags::NO_SCRIPTS, report);
}

/// Reports the solutions in a format such as EPUB or Markdown, which keeps the text of each tag.
pub(crate) fn check_kept_tags(document: &Value, solutions: SolutionRule, report: &mut NotesReport) {
    let html = raw_html_in(document);
    if may_have_tag(&html) {
        report_solutions(&check_html(&html, TagSyntax::Html), solutions, report);
    }
}

fn report_solutions(tags: &CheckedTags, solutions: SolutionRule, report: &mut NotesReport) {
    if !tags.solution_lines.is_empty()
        && let Some(finding) = solutions.finding("A tag")
    {
        report.add(DOCUMENT, None, &finding);
    }
}

/// The filter has its own warning for the tag of a story or a table.
fn warn_of_clusters(document: &Value, advice: &str, report: &mut NotesReport) {
    let mut clusters = waiting_tags(document);
    clusters.retain(|tag| tag.name == CLUSTER);
    tags::warn(&clusters, DOCUMENT, advice, report);
}

fn waiting_tags(document: &Value) -> Vec<WaitingTag> {
    let html = raw_html_in(document);
    // The figures are raw HTML too. Parsing them would take long, and is rarely needed.
    if !may_have_tag(&html) {
        return Vec::new();
    }
    let mut waiting = waiting_in_html(&html);
    for tag in &mut waiting {
        // These are lines of the joined HTML, and not of the author's file.
        tag.line = None;
    }
    waiting
}

fn check_tags(
    host: &dyn Host,
    document: &Value,
    solutions: SolutionRule,
    report: &mut NotesReport,
) {
    let html = raw_html_in(document);
    if !may_have_tag(&html) {
        return;
    }
    let tags = check_html(&html, TagSyntax::Html);
    for mistake in &tags.mistakes {
        report.add(DOCUMENT, None, &mistake.finding);
    }
    report_solutions(&tags, solutions, report);
    // The document may be outside the working folder, so a file that is not found there gets no warning.
    let here = Path::new("");
    let files = PageFiles {
        host,
        root: here,
        notes: here,
        page: here,
        site_address: None,
    };
    for file in tags.files {
        if let Some(path) = files.find(&file.address) {
            let solution = files.solution_in(&path, solutions);
            for finding in files
                .findings_in(&path, file.showing)
                .into_iter()
                .chain(solution)
            {
                report.add(DOCUMENT, None, &finding);
            }
        }
    }
}

/// Joins all nodes such as `{"t": "RawBlock", "c": ["html", "<p>"]}`. Those in the metadata may load a script.
fn raw_html_in(node: &Value) -> String {
    if node["c"][0] == "html" {
        return node["c"][1].as_str().unwrap_or_default().into();
    }
    match node {
        Value::Array(items) => items.iter().map(raw_html_in).collect(),
        Value::Object(fields) => fields.values().map(raw_html_in).collect(),
        _ => String::new(),
    }
}
