//! `raftarium notes --mdbook`: a preprocessor, which gets the book as JSON and returns it with figures.
//!
//! The input is `[context, book]`. The context has the settings of `book.toml`. The book has a list of items such as
//! `{"Chapter": {"path": "a.md", "content": "…", "sub_items": […]}}`. It stays untyped JSON, so that the fields of any
//! version of mdBook pass through.

use std::io::Write;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::assets::{PageAssets, data_address};
use super::origins::BlockOrigins;
use super::pages::markdown;
use super::pages::page::FoundBlock;
use super::report::{NotesReport, PageSettings};
use super::{AdapterError, Host, Verdict, write_json};
use crate::text::translation::Language;

/// Answers one of mdBook's two calls: `supports RENDERER`, whose words are parsed as paths, or the one with the book.
pub(super) fn run(
    host: &dyn Host,
    arguments: &[PathBuf],
    out: &mut impl Write,
) -> Result<Verdict, AdapterError> {
    // mdBook first asks whether its renderer is supported. All are.
    if matches!(arguments, [question, _renderer] if question == Path::new("supports")) {
        return Ok(Verdict::Passed);
    }
    let Some((context, mut book)) = read_input(host) else {
        let reason = "--mdbook takes a book from mdBook; `raftarium notes --help` shows the lines for book.toml";
        return Err(AdapterError::option("the standard input", reason));
    };
    let mut preprocessor = Preprocessor::new(host, &context);
    preprocessor.draw_items(book.get_mut("items"));
    // A book has only one of the two lists: mdBook 0.4 calls it `sections`, and later versions `items`.
    preprocessor.draw_items(book.get_mut("sections"));
    preprocessor
        .report
        .print_findings(&mut host.standard_error())?;
    write_json(&book, out)?;
    preprocessor.report.exit()
}

/// Returns the context and the book.
fn read_input(host: &dyn Host) -> Option<(Value, Value)> {
    serde_json::from_slice(&host.standard_input().ok()?).ok()
}

struct Preprocessor<'a> {
    host: &'a dyn Host,
    /// The folder of `book.toml`.
    root: &'a Path,
    /// The folder of the chapters, within the root.
    source_folder: &'a Path,
    /// The address of Raftarium's script for live figures, if the author serves it.
    script: Option<&'a str>,
    /// False for a renderer such as EPUB, which gets still pictures.
    renders_html: bool,
    settings: PageSettings,
    report: NotesReport,
}

impl<'a> Preprocessor<'a> {
    fn new(host: &'a dyn Host, context: &'a Value) -> Self {
        let book = &context["config"]["book"];
        let ours = &context["config"]["preprocessor"]["raftarium"];
        let language = book["language"].as_str().and_then(Language::find);
        Self {
            host,
            root: Path::new(context["root"].as_str().unwrap_or(".")),
            source_folder: Path::new(book["src"].as_str().unwrap_or("src")),
            script: ours["script"].as_str(),
            renders_html: context["renderer"] == "html",
            settings: PageSettings {
                language: language.unwrap_or_default(),
                shows_answers: ours["answers"] == true,
            },
            report: NotesReport::default(),
        }
    }

    /// Draws the figures of each chapter in a list, and of its subchapters.
    fn draw_items(&mut self, items: Option<&mut Value>) {
        let Some(items) = items.and_then(Value::as_array_mut) else {
            return;
        };
        for chapter in items.iter_mut().filter_map(|item| item.get_mut("Chapter")) {
            if let Some(content) = self.content_with_figures(chapter) {
                chapter["content"] = content.into();
            }
            self.draw_items(chapter.get_mut("sub_items"));
        }
    }

    /// Returns a chapter's new text. A draft has no path and no text.
    fn content_with_figures(&mut self, chapter: &Value) -> Option<String> {
        let path = chapter["path"].as_str()?;
        // The paths differ for `README.md`, which mdBook renames to `index.md`.
        let source_path = chapter["source_path"].as_str().unwrap_or(path);
        let file = self.source_folder.join(source_path);
        let page = markdown::read(chapter["content"].as_str()?.into());
        self.report.warn_of_fences(&file.to_string_lossy(), &page);

        let mut current = Chapter {
            file: file.display().to_string(),
            origins: BlockOrigins::of(self.host, &self.root.join(&file)),
            script: self.script.map(|address| seen_from(path, address)),
            assets: PageAssets::default(),
        };
        Some(page.replaced(|found| self.draw_block(found, &mut current)))
    }

    /// Checks a block, and returns the markup that replaces it, if any.
    fn draw_block(&mut self, found: &FoundBlock, chapter: &mut Chapter) -> Option<String> {
        let (file, found) = chapter.locate(found.clone());
        if !found.is_fenced {
            // A tag stays in the page, because the author's scripts may use it.
            self.report.check(&file, &found, self.settings);
            return None;
        }
        if self.renders_html {
            let script = chapter.script.as_deref();
            let figure = self.report.html(&file, &found, self.settings, script)?;
            Some(chapter.assets.attach_to(figure))
        } else {
            let image = self.report.image(&file, &found, self.settings)?;
            Some(found.image_markup(&image, &data_address(&image.svg)))
        }
    }
}

/// The things that the blocks of one chapter share.
struct Chapter {
    file: String,
    /// The lines of the blocks in that file, if it can be read.
    origins: Option<BlockOrigins>,
    /// The address of the script, as seen from this chapter.
    script: Option<String>,
    /// Adds the figures' style sheet and the script for their buttons to the chapter's first figure.
    assets: PageAssets,
}

impl Chapter {
    /// Returns the file's name for a finding, and the block with its lines in that file. The lines in mdBook's text
    /// differ, because it has already expanded each `{{#include}}`.
    ///
    /// A block that is not in the file must come from an include, and keeps its lines in mdBook's text. So do all
    /// blocks if the file can't be read.
    fn locate(&mut self, mut found: FoundBlock) -> (String, FoundBlock) {
        if let Some(origins) = &mut self.origins {
            let Some(lines) = origins.take_lines(&found) else {
                return (format!("{} with its includes", self.file), found);
            };
            found.lines = lines;
        }
        (self.file.clone(), found)
    }
}

/// Converts an address that is relative to the book into one for a chapter: `a.js` is `../a.js` for `week/one.md`.
fn seen_from(chapter: &str, address: &str) -> String {
    if address.starts_with('/') || address.contains("://") {
        return address.into();
    }
    let names = Path::new(chapter).iter().filter(|name| *name != ".");
    let folder_count = names.count().saturating_sub(1);
    "../".repeat(folder_count) + address
}
