//! `pandoc --filter raftarium`: a filter, which gets the document as JSON and returns it with figures.

use std::env;
use std::io::{self, Write};

use raftarium::notes::{BlockKind, Image};
use raftarium::text::translation::Language;
use serde_json::{Value, json};

use super::page::Found;
use super::report::{Report, Settings};
use super::{data_address, with_assets};
use crate::cli::{CliError, Exit, write_json};

/// The formats whose result is one page that may run scripts.
const PAGES: [&str; 8] = [
    "html", "html4", "html5", "revealjs", "slidy", "slideous", "s5", "dzslides",
];
/// The 345 pt of a line in a LaTeX article, which is narrower than those of other formats.
const PAPER_WIDTH: i32 = 460;

/// Returns the output format, if pandoc has started the program as a filter. pandoc passes no other argument.
pub(in crate::cli) fn format() -> Option<String> {
    env::var_os("PANDOC_VERSION").and(env::var_os("PANDOC_READER_OPTIONS"))?;
    let mut arguments = env::args_os().skip(1);
    let format = arguments.next()?.into_string().ok()?;
    arguments.next().is_none().then_some(format)
}

pub(in crate::cli) fn run(format: &str, out: &mut impl Write) -> Result<Exit, CliError> {
    let mut document: Value = serde_json::from_reader(io::stdin().lock())
        .map_err(|error| CliError::option("pandoc's document", error))?;
    let meta = &document["meta"];
    let mut filter = Filter {
        is_page: PAGES.contains(&format),
        settings: Settings {
            language: text_of(&meta["lang"])
                .and_then(Language::find)
                .unwrap_or_default(),
            shows_answers: meta["raftarium-answers"]["c"] == true,
        },
        script: text_of(&meta["raftarium-script"]).map(String::from),
        count: 0,
        is_first: true,
        report: Report::default(),
    };
    if let Some(blocks) = document.get_mut("blocks") {
        filter.walk(blocks);
    }
    filter.report.print_findings(&mut io::stderr())?;
    write_json(&document, out)?;
    filter.report.exit()
}

/// Reads one word of metadata, from the command line or from the front matter.
fn text_of(value: &Value) -> Option<&str> {
    value["c"].as_str().or(value["c"][0]["c"].as_str())
}

struct Filter {
    is_page: bool,
    settings: Settings,
    script: Option<String>,
    count: usize,
    is_first: bool,
    report: Report,
}

impl Filter {
    fn walk(&mut self, node: &mut Value) {
        if let Some(figure) = self.figure(node) {
            *node = figure;
        } else if let Value::Array(items) = node {
            for item in items {
                self.walk(item);
            }
        } else if let Some(content) = node.get_mut("c") {
            self.walk(content);
        }
    }

    fn figure(&mut self, node: &Value) -> Option<Value> {
        let content = (node["t"] == "CodeBlock").then(|| &node["c"])?;
        let ([id, classes, pairs], text) = (&content[0].as_array()?[..], content[1].as_str()?)
        else {
            return None;
        };
        let kind = classes
            .as_array()?
            .iter()
            .find_map(|class| BlockKind::named(class.as_str()?))?;
        self.count += 1;
        let (file, line) = place_in(pairs).unwrap_or_else(|| {
            let file = env::var("QUARTO_DOCUMENT_FILE").map(|file| file + ", ");
            (
                format!("{}block {}", file.unwrap_or_default(), self.count),
                0,
            )
        });
        let found = Found::fenced(kind, format!("{text}\n"), 0..0, line);
        let blocks = self
            .report
            .check(&file, &found, self.settings, |block, locale| {
                if self.is_page {
                    let html = with_assets(
                        &block.html(locale, self.script.as_deref())?,
                        &mut self.is_first,
                    );
                    return Some(vec![json!({ "t": "RawBlock", "c": ["html", html] })]);
                }
                Some(
                    block
                        .panels(PAPER_WIDTH, locale)?
                        .iter()
                        .map(paragraph)
                        .collect(),
                )
            })?;
        Some(json!({ "t": "Div", "c": [[id, [], []], blocks] }))
    }
}

/// Reads a place such as `notes.md@7:1-12:1`, which only the extension `sourcepos` supplies.
fn place_in(pairs: &Value) -> Option<(String, usize)> {
    let place = pairs
        .as_array()?
        .iter()
        .find(|pair| pair[0] == "data-pos")?[1]
        .as_str()?;
    let (file, span) = place.rsplit_once('@').unwrap_or(("-", place));
    Some((file.into(), span.split(':').next()?.parse().ok()?))
}

/// pandoc itself escapes the alternative text for its format.
fn paragraph(image: &Image) -> Value {
    let alt = json!([{ "t": "Str", "c": image.alt }]);
    json!({ "t": "Para", "c": [{ "t": "Image", "c": [["", [], []], alt, [data_address(&image.svg), ""]] }] })
}
