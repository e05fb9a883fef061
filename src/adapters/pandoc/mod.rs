//! `pandoc --filter raftarium`: a filter, which gets the document as JSON and returns it with figures.
//!
//! The document is a tree of nodes such as `{"t": "CodeBlock", "c": […]}`, with a type and contents. Each code block that
//! is marked `raft-story` or `raft-logs` is replaced: by HTML with buttons for a web page, and by pictures for any other
//! format. Quarto is a publishing tool that runs pandoc, and so this filter too.

mod nodes;

use std::ffi::OsString;
use std::io::Write;
use std::path::Path;

use serde_json::Value;
use xxhash_rust::xxh64::xxh64;

use super::assets::{PageAssets, data_address};
use super::origins::BlockOrigins;
use super::pages::page::FoundBlock;
use nodes::MarkedCode;
use super::report::{NotesReport, PageSettings};
use super::{AdapterError, Host, Verdict, write_json};
use crate::notes::PAPER_WIDTH;
use crate::text::translation::Language;

/// The formats whose result is one page that may run scripts.
const WEB_FORMATS: [&str; 8] = [
    "html", "html4", "html5", "revealjs", "slidy", "slideous", "s5", "dzslides",
];
/// At this width the smallest text keeps 7 pt in pandoc's LaTeX article, whose lines have only 345 pt.
const ARTICLE_WIDTH: i32 = 540;
/// The folder for the pictures under Quarto, which converts a picture for LaTeX only if it is a file.
const QUARTO_PICTURES: &str = "raftarium_files";

/// Returns the output format, if pandoc has started the program as a filter. pandoc passes no other argument.
pub fn format(host: &dyn Host, arguments: &[OsString]) -> Option<String> {
    let is_set = |name| host.variable(name).is_some();
    match arguments {
        [format] if is_set("PANDOC_VERSION") && is_set("PANDOC_READER_OPTIONS") => {
            format.to_str().map(String::from)
        }
        _ => None,
    }
}

/// Reads the document from the standard input, and writes it to `out` with its figures.
///
/// # Errors
/// If the document or a block cannot be read, or an output cannot be written.
pub fn run(host: &dyn Host, format: &str, out: &mut impl Write) -> Result<Verdict, AdapterError> {
    let input = host
        .standard_input()
        .map_err(|error| AdapterError::unread(Path::new("pandoc's document"), &error))?;
    let mut document: Value = serde_json::from_slice(&input)
        .map_err(|error| AdapterError::option("pandoc's document", error))?;
    let mut filter = PandocFilter::new(host, format, &document["meta"]);
    if let Some(blocks) = document.get_mut("blocks") {
        filter.walk(blocks)?;
    }
    filter.report.print_findings(&mut host.standard_error())?;
    write_json(&document, out)?;
    filter.report.exit()
}

struct PandocFilter<'a> {
    host: &'a dyn Host,
    /// Present if Quarto has started pandoc.
    quarto: Option<QuartoDocument>,
    /// True if the format takes figures with steps. Any other gets pictures.
    is_web_page: bool,
    /// The width of those pictures.
    width: i32,
    settings: PageSettings,
    /// The address of Raftarium's script for live figures, if the author serves it.
    script: Option<String>,
    /// The number of stories and tables so far.
    block_count: usize,
    /// Adds the figures' style sheet and the script for their buttons to the first figure.
    assets: PageAssets,
    report: NotesReport,
}

/// The author's file, which Quarto names although pandoc does not.
struct QuartoDocument {
    name: String,
    /// The lines of the blocks in that file, if it can be read.
    origins: Option<BlockOrigins>,
}

impl QuartoDocument {
    fn from_environment(host: &dyn Host) -> Option<Self> {
        let name = host.variable("QUARTO_DOCUMENT_FILE")?;
        let origins = host
            .variable("QUARTO_DOCUMENT_PATH")
            .and_then(|folder| BlockOrigins::of(host, &Path::new(&folder).join(&name)));
        Some(Self { name, origins })
    }
}

impl<'a> PandocFilter<'a> {
    fn new(host: &'a dyn Host, format: &str, metadata: &Value) -> Self {
        let quarto = QuartoDocument::from_environment(host);
        let is_article = format == "latex" && quarto.is_none();
        let language = nodes::metadata_word(&metadata["lang"]).and_then(Language::find);
        Self {
            host,
            quarto,
            is_web_page: WEB_FORMATS.contains(&format),
            width: if is_article {
                ARTICLE_WIDTH
            } else {
                PAPER_WIDTH
            },
            settings: PageSettings {
                language: language.unwrap_or_default(),
                shows_answers: nodes::is_true(&metadata["raftarium-answers"]),
            },
            script: nodes::metadata_word(&metadata["raftarium-script"]).map(String::from),
            block_count: 0,
            assets: PageAssets::default(),
            report: NotesReport::default(),
        }
    }

    /// Replaces our code blocks in a node or a list of nodes, at any depth.
    fn walk(&mut self, node: &mut Value) -> Result<(), AdapterError> {
        if let Some(code) = nodes::marked_code(node) {
            if let Some(figure) = self.draw(&code)? {
                *node = figure;
            }
        } else if nodes::opens_tag(node) {
            self.warn_of_tag();
        } else if let Value::Array(items) = node {
            for item in items {
                self.walk(item)?;
            }
        } else if let Some(content) = node.get_mut("c") {
            self.walk(content)?;
        }
        Ok(())
    }

    /// Warns of a `<raft-story>` or `<raft-logs>` in raw HTML, which stays unchanged.
    fn warn_of_tag(&mut self) {
        let file = self
            .quarto
            .as_ref()
            .map_or("the document", |quarto| &quarto.name);
        let message = "The filter neither checks nor draws a tag. Write a code block, or use `raftarium notes`.";
        let unknown_line = None;
        self.report.warn(file, unknown_line, message);
    }

    /// Returns the node of a block's figure, unless the block has an error.
    fn draw(&mut self, code: &MarkedCode) -> Result<Option<Value>, AdapterError> {
        self.block_count += 1;
        let (file, found) = self.locate(code);
        if self.is_web_page {
            let html = self.draw_html(&file, &found);
            return Ok(html.map(|html| nodes::div(&code.id, &[html])));
        }
        let Some(images) = self.report.panels(&file, &found, self.settings, self.width) else {
            return Ok(None);
        };
        let mut pictures = Vec::new();
        for image in images {
            pictures.push(nodes::image(&image.alt, &self.address_of(&image.svg)?));
        }
        Ok(Some(nodes::div(&code.id, &pictures)))
    }

    fn draw_html(&mut self, file: &str, found: &FoundBlock) -> Option<Value> {
        let script = self.script.as_deref();
        let html = self.report.html(file, found, self.settings, script)?;
        Some(nodes::raw_html(&self.assets.attach_to(html)))
    }

    /// Returns an address for a picture: that of a new file for Quarto, or else one that holds the picture itself.
    fn address_of(&self, svg: &str) -> Result<String, AdapterError> {
        if self.quarto.is_some() {
            save_for_quarto(self.host, svg)
        } else {
            Ok(data_address(svg))
        }
    }

    /// Returns the name of a block's file, and the block with its lines there. The first case that applies wins:
    ///
    /// 1. Quarto's file has a block with the same text. A finding then begins with `week1.qmd:12`.
    /// 2. pandoc supplies a position, with its extension `sourcepos`: `week1.md:12`.
    /// 3. The block's number serves as the name, and lines count from the top of the block: `block 3:2`.
    fn locate(&mut self, code: &MarkedCode) -> (String, FoundBlock) {
        let opening = code.position.as_ref().map(|position| position.line);
        // The filter replaces nodes, and so needs no range of bytes.
        let no_bytes = 0..0;
        let mut found = FoundBlock::fenced(code.kind, code.text.clone(), no_bytes, opening);
        if let Some(quarto) = &mut self.quarto
            && let Some(origins) = &mut quarto.origins
            && let Some(lines) = origins.take_lines(&found)
        {
            found.lines = lines;
            return (quarto.name.clone(), found);
        }
        match &code.position {
            Some(position) => (position.file.clone(), found),
            None => (format!("block {}", self.block_count), found),
        }
    }
}

/// Writes a picture, and returns its path. The name is a hash of the picture, so it replaces no other file.
fn save_for_quarto(host: &dyn Host, svg: &str) -> Result<String, AdapterError> {
    let file = format!("{QUARTO_PICTURES}/{:016x}.svg", xxh64(svg.as_bytes(), 0));
    host.save(Path::new(&file), svg.as_bytes())?;
    Ok(file)
}
