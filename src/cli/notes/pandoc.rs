//! `pandoc --filter raftarium`: a filter, which gets the document as JSON and returns it with figures.

use std::io::{self, Write};
use std::path::Path;
use std::{env, fs};

use raftarium::notes::{BlockKind, Image, PAPER_WIDTH};
use raftarium::text::translation::Language;
use serde_json::{Value, json};
use xxhash_rust::xxh64::xxh64;

use super::origins::Origins;
use super::page::Found;
use super::report::{Report, Settings};
use super::{data_address, with_assets};
use crate::cli::{CliError, Exit, files, write_json};

/// The formats whose result is one page that may run scripts.
const PAGES: [&str; 8] = [
    "html", "html4", "html5", "revealjs", "slidy", "slideous", "s5", "dzslides",
];
/// At this width the smallest text keeps 7 pt in pandoc's LaTeX article, whose lines have only 345 pt.
const ARTICLE_WIDTH: i32 = 540;
/// Quarto converts a picture for LaTeX only if it is a file.
const QUARTO_PICTURES: &str = "raftarium_files";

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
    let quarto_file = env::var("QUARTO_DOCUMENT_FILE").ok();
    let source = env::var_os("QUARTO_DOCUMENT_PATH").zip(quarto_file.as_ref());
    let is_article = format == "latex" && quarto_file.is_none();
    let mut filter = Filter {
        width: if is_article {
            ARTICLE_WIDTH
        } else {
            PAPER_WIDTH
        },
        origins: source
            .and_then(|(folder, file)| Origins::of(&Path::new(&folder).join(file)))
            .unwrap_or_default(),
        quarto_file,
        files: Vec::new(),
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
    for (file, svg) in &filter.files {
        files::make_folder(Path::new(QUARTO_PICTURES))?;
        fs::write(file, svg).map_err(|error| CliError::option(file, files::unwritten(&error)))?;
    }
    write_json(&document, out)?;
    filter.report.exit()
}

/// Reads one word of metadata, from the command line or from the front matter.
fn text_of(value: &Value) -> Option<&str> {
    value["c"].as_str().or(value["c"][0]["c"].as_str())
}

struct Filter {
    /// The name of the document, which only Quarto supplies.
    quarto_file: Option<String>,
    origins: Origins,
    /// The pictures to write, by their paths. A name is the hash of its contents.
    files: Vec<(String, String)>,
    is_page: bool,
    width: i32,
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
        } else if opens_tag(node) {
            let message = "The filter neither checks nor draws a tag. Write a code block, or use `raftarium notes`.";
            self.report.warn(
                self.quarto_file.as_deref().unwrap_or("the document"),
                0,
                message,
            );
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
        let (file, line) = place_in(pairs).unwrap_or_else(|| (format!("block {}", self.count), 0));
        let found = Found::fenced(kind, format!("{text}\n"), 0..0, line);
        let (file, found) = self
            .quarto_file
            .clone()
            .zip(self.origins.locate(&found))
            .unwrap_or((file, found));
        let (report, script) = (&mut self.report, self.script.as_deref());
        let blocks = if self.is_page {
            let html = report.check(&file, &found, self.settings, |block, locale| {
                block.html(locale, script)
            })?;
            vec![json!({ "t": "RawBlock", "c": ["html", with_assets(&html, &mut self.is_first)] })]
        } else {
            let images = report.check(&file, &found, self.settings, |block, locale| {
                block.panels(self.width, locale)
            })?;
            images
                .into_iter()
                .map(|image| self.paragraph(image))
                .collect()
        };
        Some(json!({ "t": "Div", "c": [[id, [], []], blocks] }))
    }

    /// pandoc itself escapes the alternative text for its format.
    fn paragraph(&mut self, Image { svg, alt }: Image) -> Value {
        let address = if self.quarto_file.is_some() {
            let file = format!("{QUARTO_PICTURES}/{:016x}.svg", xxh64(svg.as_bytes(), 0));
            self.files.push((file.clone(), svg));
            file
        } else {
            data_address(&svg)
        };
        let alt = json!([{ "t": "Str", "c": alt }]);
        json!({ "t": "Para", "c": [{ "t": "Image", "c": [["", [], []], alt, [address, ""]] }] })
    }
}

fn opens_tag(node: &Value) -> bool {
    let html = node["c"][1].as_str().filter(|_| node["c"][0] == "html");
    html.is_some_and(|html| html.contains("<raft-story") || html.contains("<raft-logs"))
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
