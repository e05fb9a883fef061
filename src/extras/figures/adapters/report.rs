//! Checks and draws each block, and collects the findings with their places. `raftarium notes` and the adapters for
//! mdBook and pandoc all use this module.
//!
//! A *block* is a story or a table. Its *findings* are errors, warnings and doubts. Their lines count from the top of
//! the block. The report converts them to lines of the file, as in `week1.md:12: error: …`.
//!
//! | `Severity` | printed as | meaning |
//! |---|---|---|
//! | `Doubt` | doubt | a line may not mean what it says |
//! | `Warning` | warning | the result may not be what the author expects |
//! | `Failure` | error | a line of a story cannot happen, a claim is false, a cluster's figure has a mistake, or a solution would be published |
//! | `Invalid` | error | the block cannot be read or drawn, or the cluster cannot run |

use std::io::{self, Write};

use raftarium_input::plain::{counted, echo};
use serde::{Serialize, Serializer};

use super::cluster_figure::TagFinding;
use super::pages::page::{FoundBlock, NotesPage};
use super::pages::tag_mistakes::CheckedTags;
use super::solutions::SolutionRule;
use super::{AdapterError, Verdict};
use crate::blocks::{Block, BlockFinding, BlockKind, Html, Image, Locale, Severity};
use crate::story::Layout;
use crate::translation::Language;

/// The choices for all blocks of a page.
#[derive(Clone, Copy, Default)]
pub(super) struct PageSettings {
    /// The language of the blocks that name none.
    pub(super) language: Language,
    pub(super) shows_answers: bool,
    /// The layout of the blocks that name none.
    pub(super) layout: Layout,
}

/// The blocks and findings of all pages, as `--json` prints them.
#[derive(Default, Serialize)]
pub(crate) struct NotesReport {
    blocks: Vec<CheckedBlock>,
    findings: Vec<PlacedFinding>,
    #[serde(skip)]
    cluster_count: usize,
}

#[derive(Serialize)]
struct CheckedBlock {
    file: String,
    line: Option<usize>,
    kind: BlockKind,
}

#[derive(Serialize)]
struct PlacedFinding {
    file: String,
    /// The line in the file. Only pandoc may leave it unknown.
    line: Option<usize>,
    #[serde(serialize_with = "as_label")]
    severity: Severity,
    message: String,
    /// The line as it is written, unless the finding concerns the whole block.
    text: Option<String>,
}

impl NotesReport {
    /// Checks a block without drawing it.
    pub(super) fn check(&mut self, file: &str, found: &FoundBlock, settings: PageSettings) {
        let draw_nothing = |_: &mut Block, _: Locale| ();
        self.draw(file, found, settings, draw_nothing);
    }

    /// Checks a block, and draws it as one picture unless it has an error.
    pub(super) fn image(
        &mut self,
        file: &str,
        found: &FoundBlock,
        settings: PageSettings,
    ) -> Option<Image> {
        self.draw(file, found, settings, Block::image)
    }

    /// Checks a block, and draws it for a page unless it has an error.
    /// `script` is the address of Raftarium's script for live figures, if the author serves it.
    pub(super) fn html(
        &mut self,
        file: &str,
        found: &FoundBlock,
        settings: PageSettings,
        script: Option<&str>,
    ) -> Option<Html> {
        self.draw(file, found, settings, |block, locale| {
            block.html(locale, script)
        })
    }

    /// Adds the warnings about mistyped openings of code blocks, such as `~~~raft-log`.
    pub(super) fn warn_of_fences(&mut self, file: &str, page: &NotesPage) {
        for warning in &page.warnings {
            self.warn(file, Some(warning.line), &warning.message);
        }
    }

    /// Adds the findings about tags, such as an unclosed one or an unknown scenario.
    pub(super) fn record_tags(&mut self, file: &str, tags: &CheckedTags, solutions: SolutionRule) {
        self.cluster_count += tags.cluster_count;
        for mistake in &tags.mistakes {
            self.add(file, Some(mistake.line), &mistake.finding);
        }
        if let Some(finding) = solutions.finding("This tag") {
            for &line in &tags.solution_lines {
                self.add(file, Some(line), &finding);
            }
        }
    }

    /// Adds a warning that belongs to no block.
    pub(super) fn warn(&mut self, file: &str, line: Option<usize>, message: &str) {
        self.add(file, line, &TagFinding::warning(message.into()));
    }

    /// Adds an error or a warning that belongs to no block.
    pub(super) fn add(&mut self, file: &str, line: Option<usize>, finding: &TagFinding) {
        self.findings.push(PlacedFinding {
            file: file.into(),
            line,
            severity: finding.severity,
            message: finding.message.clone(),
            text: None,
        });
    }

    pub(super) fn has_checked_nothing(&self) -> bool {
        self.blocks.is_empty() && self.cluster_count == 0
    }

    pub(super) fn error_count(&self) -> usize {
        self.count(Severity::Failure) + self.count(Severity::Invalid)
    }

    /// Prints each finding as a compiler does, so that editors can go to its line.
    pub(super) fn print_findings(&self, out: &mut impl Write) -> io::Result<()> {
        for finding in &self.findings {
            write!(out, "{}", finding.file.replace(char::is_control, " "))?;
            if let Some(line) = finding.line {
                write!(out, ":{line}")?;
            }
            writeln!(out, ": {}: {}", finding.severity.label(), finding.message)?;
            if let Some(text) = &finding.text {
                writeln!(out, "    {}", echo(text))?;
            }
        }
        Ok(())
    }

    pub(super) fn summary(&self) -> String {
        let checked = if self.blocks.is_empty() {
            counted(self.cluster_count, "cluster")
        } else {
            counted(self.blocks.len(), "block")
        };
        let errors = counted(self.error_count(), "error");
        let warnings = counted(self.count(Severity::Warning), "warning");
        let doubts = counted(self.count(Severity::Doubt), "doubt");
        format!("Checked {checked}: {errors}, {warnings}, {doubts}.")
    }

    /// Returns the exit status. An invalid block is bad input, whereas any other error is a failed check.
    /// Bad input wins if both occur. Warnings and doubts don't change the status.
    pub(super) fn exit(&self) -> Result<Verdict, AdapterError> {
        for finding in &self.findings {
            if finding.severity == Severity::Invalid {
                let reason = "a figure cannot be read or drawn";
                return Err(AdapterError::option(&echo(&finding.file), reason));
            }
        }
        if self.error_count() > 0 {
            return Ok(Verdict::Failed);
        }
        Ok(Verdict::Passed)
    }

    /// Checks a block, and returns the result of `draw`. The findings are recorded afterwards, because drawing may add some.
    pub(super) fn draw<'a, T>(
        &mut self,
        file: &str,
        found: &'a FoundBlock,
        settings: PageSettings,
        draw: impl FnOnce(&mut Block<'a>, Locale) -> T,
    ) -> T {
        let mut block = checked(found, settings);
        let language = block.language(Language::find).unwrap_or(settings.language);
        let locale = Locale {
            code: language.code,
            translate: &|text| language.words(text),
        };
        let drawing = draw(&mut block, locale);
        self.record(file, found, block.findings);
        drawing
    }

    fn record(&mut self, file: &str, found: &FoundBlock, findings: Vec<BlockFinding>) {
        self.blocks.push(CheckedBlock {
            file: file.into(),
            line: found.lines.opening,
            kind: found.kind,
        });
        for finding in findings {
            self.findings.push(placed(finding, file, found));
        }
    }

    fn count(&self, severity: Severity) -> usize {
        let findings = self.findings.iter();
        findings.filter(|it| it.severity == severity).count()
    }
}

/// Reads and checks a block, so that it is ready to be drawn.
fn checked(found: &FoundBlock, settings: PageSettings) -> Block<'_> {
    let mut block = Block::check(found.kind, &found.text, &found.attributes);
    // This error concerns the markup around the block, such as a tag that is never closed.
    if let Some(error) = found.error {
        // Any other finding would only follow from this one.
        block.findings.clear();
        let no_line = None;
        block.note(no_line, Severity::Invalid, error);
    }
    block.default_to(settings.layout);
    if settings.shows_answers {
        block.reveal_answers();
    }
    block
}

/// Gives a finding its line in the file. A finding about the whole block gets the line of the opening.
/// For example, line 2 of a code block that opens in line 10 is line 12.
fn placed(finding: BlockFinding, file: &str, found: &FoundBlock) -> PlacedFinding {
    let mut line = found.lines.opening;
    let mut text = None;
    if let Some(in_block) = finding.line
        && let Some(in_page) = found.lines.in_page(in_block)
    {
        line = Some(in_page);
        text = found.text.lines().nth(in_block - 1);
    }
    PlacedFinding {
        file: file.into(),
        line,
        severity: finding.severity,
        message: finding.message,
        text: text.map(|text| text.trim().into()),
    }
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde passes a reference"
)]
fn as_label<S: Serializer>(severity: &Severity, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(severity.label())
}
