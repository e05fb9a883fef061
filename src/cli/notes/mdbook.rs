//! `raftarium notes --mdbook`: a preprocessor, which gets the book as JSON and returns it with figures.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use raftarium::text::translation::Language;
use serde_json::Value;

use super::origins::Origins;
use super::report::{Report, Settings};
use super::{data_address, markdown, with_assets};
use crate::cli::{CliError, Exit, write_json};

pub(super) fn run(arguments: &[PathBuf], out: &mut impl Write) -> Result<Exit, CliError> {
    // mdBook first asks whether its renderer is supported. All are.
    if matches!(arguments, [question, _] if question == Path::new("supports")) {
        return Ok(Exit::Clean);
    }
    let input = Some(io::stdin()).filter(|input| !io::IsTerminal::is_terminal(input));
    let Some((context, mut book)) =
        input.and_then(|input| serde_json::from_reader::<_, (Value, Value)>(input.lock()).ok())
    else {
        let reason = "--mdbook takes a book from mdBook; `raftarium notes --help` shows the lines for book.toml";
        return Err(CliError::option("the standard input", reason));
    };
    let mut report = Report::default();
    // mdBook 0.4 has the second name.
    for name in ["items", "sections"] {
        draw_chapters(book.get_mut(name), &context, &mut report);
    }
    report.print_findings(&mut io::stderr())?;
    write_json(&book, out)?;
    report.exit()
}

fn draw_chapters(items: Option<&mut Value>, context: &Value, report: &mut Report) {
    let items = items.and_then(Value::as_array_mut).into_iter().flatten();
    for chapter in items.filter_map(|item| item.get_mut("Chapter")) {
        if let Some(content) = drawn(chapter, context, report) {
            chapter["content"] = content.into();
        }
        draw_chapters(chapter.get_mut("sub_items"), context, report);
    }
}

/// Returns a chapter's text with figures. Its tags are checked too, but stay, because scripts may use them.
fn drawn(chapter: &Value, context: &Value, report: &mut Report) -> Option<String> {
    let (book, own) = (
        &context["config"]["book"],
        &context["config"]["preprocessor"]["raftarium"],
    );
    let path = chapter["path"].as_str()?;
    let file = Path::new(book["src"].as_str().unwrap_or("src"))
        .join(chapter["source_path"].as_str().unwrap_or(path));
    let settings = Settings {
        language: book["language"]
            .as_str()
            .and_then(Language::find)
            .unwrap_or_default(),
        shows_answers: own["answers"] == true,
    };
    let script = own["script"]
        .as_str()
        .map(|address| seen_from(path, address));
    let mut origins = Origins::of(&Path::new(context["root"].as_str().unwrap_or(".")).join(&file));
    let (file, page) = (
        file.to_string_lossy(),
        markdown::read(chapter["content"].as_str()?.into()),
    );
    for &(line, message) in &page.warnings {
        report.warn(&file, line, message);
    }
    let mut is_first = true;
    Some(page.replaced(|found| {
        let located = origins.as_mut().and_then(|origins| origins.locate(found));
        let remark = if origins.is_some() && located.is_none() {
            " with its includes"
        } else {
            ""
        };
        report.check(
            &format!("{file}{remark}"),
            located.as_ref().unwrap_or(found),
            settings,
            |block, locale| {
                if !found.is_fenced {
                    None
                } else if context["renderer"] == "html" {
                    Some(with_assets(
                        &block.html(locale, script.as_deref())?,
                        &mut is_first,
                    ))
                } else {
                    let image = block.image(locale)?;
                    Some(found.image(&image.alt, &data_address(&image.svg)))
                }
            },
        )
    }))
}

/// Converts an address that is relative to the book into one for a chapter.
fn seen_from(chapter: &str, address: &str) -> String {
    if address.starts_with('/') || address.contains("://") {
        return address.into();
    }
    let names = Path::new(chapter).iter().filter(|name| *name != ".");
    "../".repeat(names.count().saturating_sub(1)) + address
}
