//! `raftarium notes --mdbook`: a preprocessor, which gets the book as JSON and returns it with figures.
//!
//! The input is `[context, book]`. The context has the settings of `book.toml`. The book has a list of items such as
//! `{"Chapter": {"path": "a.md", "content": "…", "sub_items": […]}}`. It stays untyped JSON, so that the fields of any
//! version of mdBook pass through.
//!
//! A *block* is a story or a table. One that is written as a code block is replaced by its figure. One that is written
//! as a *tag*, such as `<raft-story>`, is only checked: our script draws it later, in the reader's browser.

use std::io::Write;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::assets::{PageAssets, data_address};
use super::cluster_files::PageFiles;
use super::live::mdbook::{ADVICE, BookScript};
use super::live::tags;
use super::origins::BlockOrigins;
use super::pages::markdown;
use super::pages::page::{FoundBlock, NotesPage};
use super::pages::tag_mistakes::{TagSyntax, check_page};
use super::pages::tags::waiting_in_page;
use super::report::{NotesReport, PageSettings};
use super::solutions::SolutionRule;
use super::{AdapterError, Host, Verdict, write_json};
use crate::translation::Language;

/// The settings under `[preprocessor.raftarium]`: ours, and those that mdBook reads itself.
const SETTINGS: [&str; 2] = ["answers", "script"];
const MDBOOK_SETTINGS: [&str; 5] = ["after", "before", "command", "optional", "renderers"];

/// Answers one of mdBook's two calls. The first has the arguments `supports RENDERER`, which arrive here as paths
/// because the command usually takes files. The second has the book on the standard input.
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
    warn_of_unknown_settings(&context, &mut preprocessor.report);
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

fn warn_of_unknown_settings(context: &Value, report: &mut NotesReport) {
    let Some(settings) = context["config"]["preprocessor"]["raftarium"].as_object() else {
        return;
    };
    for name in settings.keys().map(String::as_str) {
        if !SETTINGS.contains(&name) && !MDBOOK_SETTINGS.contains(&name) {
            let known = SETTINGS.join(" and ");
            let message = format!("The setting {name:?} is ignored: there are only {known}.");
            report.warn("book.toml", None, &message);
        }
    }
}

struct Preprocessor<'a> {
    host: &'a dyn Host,
    /// The folder of `book.toml`.
    root: &'a Path,
    /// The folder of the chapters, within the root.
    source_folder: &'a Path,
    /// The book's address on its server, from the setting `site-url`.
    site_address: &'a str,
    /// Our script for browsers. It draws tags, and serves the button "Take over", which turns a figure into a live
    /// cluster.
    script: BookScript<'a>,
    /// False for a renderer such as EPUB, which gets still pictures.
    renders_html: bool,
    has_seen_chapter: bool,
    settings: PageSettings,
    report: NotesReport,
}

impl<'a> Preprocessor<'a> {
    fn new(host: &'a dyn Host, context: &'a Value) -> Self {
        let book = &context["config"]["book"];
        let ours = &context["config"]["preprocessor"]["raftarium"];
        let language = book["language"].as_str().and_then(Language::find);
        let root = Path::new(context["root"].as_str().unwrap_or("."));
        let source_folder = Path::new(book["src"].as_str().unwrap_or("src"));
        Self {
            host,
            root,
            source_folder,
            site_address: context["config"]["output"]["html"]["site-url"]
                .as_str()
                .unwrap_or("/"),
            script: BookScript::new(host, root, source_folder, &context["config"]),
            renders_html: context["renderer"] == "html",
            has_seen_chapter: false,
            settings: PageSettings {
                language: language.unwrap_or_default(),
                shows_answers: ours["answers"] == true,
                ..PageSettings::default()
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
        let with_files = self.check_tags(&page, &file);
        let page = with_files.map_or(page, markdown::read);

        let mut current = Chapter {
            file: file.display().to_string(),
            origins: BlockOrigins::of(self.host, &self.root.join(&file)),
            path: path.into(),
            assets: PageAssets::default(),
        };
        let mut text = page.replaced(|found| self.draw_block(found, &mut current));
        let loader = self.loader_for_tags(&page, &current);
        let is_front_page = !std::mem::replace(&mut self.has_seen_chapter, true);
        if is_front_page && let Some(note) = self.script.note_for_front_page(path) {
            text = format!("{text}\n\n{note}\n");
        }
        match loader {
            Some(loader) => Some(format!("{text}\n\n{loader}\n")),
            None => Some(text),
        }
    }

    /// Checks the tags. If they name files, returns the chapter's text with those files inside the tags. No address
    /// could suit the chapter, its copies in `print.html` and `index.html`, `site-url` and `mdbook serve` at once.
    fn check_tags(&mut self, page: &NotesPage, file: &Path) -> Option<String> {
        let mut name = file.display().to_string();
        // mdBook has already expanded each `{{#include}}`, which moves the lines.
        let written = self.host.read(&self.root.join(file)).unwrap_or_default();
        if String::from_utf8_lossy(&written).contains("{{#") {
            name += " with its includes";
        }
        let tags = check_page(page, TagSyntax::Html);
        let setting = "`answers = true` under [preprocessor.raftarium]";
        let solutions = SolutionRule::for_build(self.settings.shows_answers, setting);
        self.report.record_tags(&name, &tags, solutions);
        let files = PageFiles {
            host: self.host,
            root: self.root,
            notes: self.source_folder,
            page: file,
            site_address: Some(self.site_address),
        };
        let mut text = String::new();
        let mut copied_until = 0;
        for file in &tags.files {
            if let Some(path) = files.check(file, &name, |_| solutions, &mut self.report)
                && self.renders_html
                && let Some(address) = files.as_data_address(&path)
            {
                text.extend([
                    &page.text[copied_until..file.attribute.start],
                    "src=\"",
                    &address,
                    "\"",
                ]);
                copied_until = file.attribute.end;
            }
        }
        (!text.is_empty()).then(|| text + &page.text[copied_until..])
    }

    /// Returns the markup that loads the script for tags such as `<raft-cluster>`, or warns if that is impossible.
    fn loader_for_tags(&mut self, page: &NotesPage, chapter: &Chapter) -> Option<String> {
        // These tags wait for the script. There are none if the chapter loads it itself.
        let waiting = waiting_in_page(page);
        if !self.renders_html {
            tags::warn(&waiting, &chapter.file, tags::NO_SCRIPTS, &mut self.report);
            return None;
        }
        if waiting.is_empty() || self.script.is_in_every_page() {
            return None;
        }
        // The address depends on the chapter's folder, as in `../raftarium.js`.
        let Some(address) = self.script.seen_from(&chapter.path, &mut self.report) else {
            tags::warn(&waiting, &chapter.file, ADVICE, &mut self.report);
            return None;
        };
        Some(tags::loader(&address, self.settings.language))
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
            let script = self.script.seen_from(&chapter.path, &mut self.report);
            let figure = self
                .report
                .html(&file, &found, self.settings, script.as_deref())?;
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
    /// The path within the book, from which the page gets its address.
    path: String,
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
