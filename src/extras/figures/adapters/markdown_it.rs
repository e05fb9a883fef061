//! Answers the plugin for markdown-it (`www/src/app/notes/markdown-it.ts`), which serves site generators and Marp.
//!
//! The plugin sends each code block that may be ours as a tiny page of Markdown. So it gets the same checks and warnings
//! as the other adapters. For example:
//!
//! ```text
//! request  {"file": "a.md", "lang": "en", "task": {"block": {"markdown": "~~~raft-logs\na: 1\n~~~", "line": 7}}}
//! answer   {"result": "<div class=\"raft-figure …", "findings": "", "hasErrors": false}
//! ```
//!
//! *Findings* are errors and warnings. *Tags* are our HTML elements, such as `<raft-cluster>`. They work only in a page
//! that loads our *script*, the JavaScript file that runs clusters in the reader's browser.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::cluster_files::PageFiles;
use super::live::script::{self, PublishedSite};
use super::live::tags;
use super::pages::markdown;
use super::pages::page::NotesPage;
use super::pages::tag_mistakes::{CheckedTags, TagSyntax, check_html};
use super::pages::tags::waiting_in_html;
use super::report::{NotesReport, PageSettings};
use super::solutions::SolutionRule;
use super::{AdapterError, Host};
use crate::blocks::Html;
use crate::translation::Language;

/// A task, with the settings of its page.
#[derive(Deserialize)]
pub struct Request {
    task: Task,
    /// The page's name, for findings.
    file: String,
    lang: String,
    layout: Option<String>,
    #[serde(default)]
    answers: bool,
    /// The address of the script that runs live clusters. It is `false` or null if there is none.
    #[serde(default)]
    script: Value,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum Task {
    /// Draw a code block whose opening fence is in this line. The line is 0 if the block's text is a file of its own.
    Block { markdown: String, line: usize },
    /// Warn of the mistakes in the tags of this HTML, which may become a template of Vue. The page's path begins at
    /// the site's sources, if the site is known.
    #[serde(rename_all = "camelCase")]
    CheckTags {
        html: String,
        is_for_vue: bool,
        page: PathBuf,
        site: Option<PublishedSite>,
    },
    /// Return the markup that loads the script for the tags in this HTML, or else warn with this advice.
    Tags { html: String, advice: String },
    /// Check the author's `script`, and return the address to use. Most generators say nothing about their site.
    Script { site: Option<PublishedSite> },
}

/// The outcome of a task.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The figure's HTML, the markup that loads the script, or the script's address, depending on the task.
    result: Option<String>,
    /// The errors and warnings, as the command line prints them.
    findings: String,
    has_errors: bool,
}

/// Performs a request's task.
///
/// # Errors
/// If an option of the plugin is invalid.
pub fn answer(host: &dyn Host, request: &Request) -> Result<Answer, AdapterError> {
    let mut report = NotesReport::default();
    let result = match &request.task {
        Task::Block { markdown, line } => request.draw(&read_at(markdown, *line), &mut report)?,
        Task::CheckTags {
            html,
            is_for_vue,
            page,
            site,
        } => {
            let syntax = if *is_for_vue {
                TagSyntax::SelfClosing
            } else {
                TagSyntax::Html
            };
            request.check_tags(
                host,
                &check_html(html, syntax),
                page,
                site.as_ref(),
                &mut report,
            );
            None
        }
        Task::Tags { html, advice } => request.load_for_tags(html, advice, &mut report),
        Task::Script { site: Some(site) } => site.choose_script(host, &request.script, &mut report),
        Task::Script { site: None } => request.check_script(host, &mut report),
    };
    let mut findings = Vec::new();
    report.print_findings(&mut findings)?;
    Ok(Answer {
        result,
        findings: String::from_utf8_lossy(&findings).trim_end().into(),
        has_errors: report.error_count() > 0,
    })
}

impl Request {
    /// Returns a figure if the page is one story or table without an error.
    fn draw(
        &self,
        page: &NotesPage,
        report: &mut NotesReport,
    ) -> Result<Option<String>, AdapterError> {
        let settings = self.settings()?;
        report.warn_of_fences(&self.file, page);
        for found in &page.blocks {
            // The page is a single code block. If ours begins later, it is nested in that one, as in a `{note}` box.
            if found.range.start == 0 {
                let figure = report.html(&self.file, found, settings, self.script.as_str());
                return Ok(figure.map(Html::into_markup));
            }
            let message =
                "This block is not drawn, because markdown-it reads the box around it as code.";
            report.warn(&self.file, found.lines.opening, message);
        }
        Ok(None)
    }

    /// Reports the mistakes in a page's tags, and the solutions in their files.
    fn check_tags(
        &self,
        host: &dyn Host,
        tags: &CheckedTags,
        page: &Path,
        site: Option<&PublishedSite>,
        report: &mut NotesReport,
    ) {
        let solutions =
            SolutionRule::for_build(self.answers, "the plugin's option `answers: true`");
        report.record_tags(&self.file, tags, solutions);
        // A search for files must not go above the project.
        let project = host.canonical(Path::new(".")).unwrap_or_default();
        let page = page.strip_prefix(project).unwrap_or(page);
        let here = Path::new("");
        let notes = site.map_or(here, |site| &site.public_folder);
        let files = PageFiles {
            host,
            root: here,
            notes,
            page: &notes.join(page),
            site_address: site.map(|site| site.base.as_str()),
        };
        for file in &tags.files {
            if let Some(path) = files.find(&file.address)
                && let Some(finding) = files.solution_in(&path, solutions)
            {
                report.add(&self.file, Some(file.line), &finding);
            }
        }
    }

    /// Returns the markup that loads the script, if the HTML has tags and does not load it already.
    fn load_for_tags(&self, html: &str, advice: &str, report: &mut NotesReport) -> Option<String> {
        let waiting = waiting_in_html(html);
        if waiting.is_empty() {
            return None;
        }
        let Some(address) = self.script.as_str() else {
            tags::warn(&waiting, &self.file, advice, report);
            return None;
        };
        Some(tags::loader(address, self.language()))
    }

    /// Returns the author's address for the script. Warns if no such file is in the working folder or a folder in it.
    fn check_script(&self, host: &dyn Host, report: &mut NotesReport) -> Option<String> {
        let address = self.script.as_str().filter(|address| !address.is_empty())?;
        script::warn_unless_nearby(host, address, &self.file, report);
        Some(address.into())
    }

    fn settings(&self) -> Result<PageSettings, AdapterError> {
        let layout = self.layout.as_deref().unwrap_or("page");
        let invalid = |reason| AdapterError::option("Raftarium's option `layout`", reason);
        Ok(PageSettings {
            language: self.language(),
            shows_answers: self.answers,
            layout: layout.parse().map_err(invalid)?,
        })
    }

    fn language(&self) -> Language {
        Language::find(&self.lang).unwrap_or_default()
    }
}

/// Reads a piece of Markdown whose first line has the number `first_line` in the author's file.
fn read_at(text: &str, first_line: usize) -> NotesPage {
    // With a `first_line` of 7, line 2 becomes 8. With 0, the fence is not in the file, and counts as line 1.
    let in_file = |line: usize| (first_line + line - 1).max(1);
    let mut page = markdown::read(text.into());
    for warning in &mut page.warnings {
        warning.line = in_file(warning.line);
    }
    for block in &mut page.blocks {
        block.lines.opening = block.lines.opening.map(in_file);
        for line in &mut block.lines.of_text {
            *line = in_file(*line);
        }
    }
    page
}
