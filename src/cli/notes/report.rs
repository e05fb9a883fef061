//! Checks each block, and collects the findings with their places.

use std::io::{self, Write};

use raftarium::notes::{Block, BlockKind, Locale, Severity};
use raftarium::text::translation::Language;
use raftarium_input::plain::{counted, echo};
use serde::Serialize;

use super::page::Found;
use crate::cli::{CliError, Exit};

/// The choices for all blocks of a page.
#[derive(Clone, Copy)]
pub(super) struct Settings {
    pub(super) language: Language,
    pub(super) shows_answers: bool,
}

#[derive(Default, Serialize)]
pub(super) struct Report {
    blocks: Vec<CheckedBlock>,
    findings: Vec<PlacedFinding>,
}

#[derive(Serialize)]
struct CheckedBlock {
    file: String,
    line: usize,
    kind: BlockKind,
}

#[derive(Serialize)]
struct PlacedFinding {
    file: String,
    line: usize,
    #[serde(rename = "severity")]
    label: &'static str,
    #[serde(skip)]
    severity: Severity,
    message: String,
    /// The line as it is written, unless the finding concerns the whole block.
    text: Option<String>,
}

impl Report {
    /// Checks a block, and returns what `draw` makes of it. The command and every adapter go through here.
    pub(super) fn check<T>(
        &mut self,
        file: &str,
        found: &Found,
        settings: Settings,
        draw: impl FnOnce(&mut Block, Locale) -> Option<T>,
    ) -> Option<T> {
        let mut block = Block::check(found.kind, &found.text, &found.attributes);
        if let Some(flaw) = found.flaw {
            // Whatever else was found would follow from this.
            block.findings.clear();
            block.note(0, Severity::Invalid, flaw);
        }
        if settings.shows_answers {
            block.reveal_answers();
        }
        let language = block.language(Language::find).unwrap_or(settings.language);
        let drawing = draw(
            &mut block,
            Locale {
                code: language.code,
                translate: &|text| language.words(text),
            },
        );
        self.blocks.push(CheckedBlock {
            file: file.into(),
            line: found.line(0),
            kind: found.kind,
        });
        self.findings
            .extend(block.findings.into_iter().map(|finding| {
                PlacedFinding {
                    file: file.into(),
                    line: found.line(finding.line),
                    label: finding.severity.label(),
                    severity: finding.severity,
                    message: finding.message,
                    text: finding
                        .line
                        .checked_sub(1)
                        .and_then(|before| Some(found.text.lines().nth(before)?.trim().into())),
                }
            }));
        drawing
    }

    pub(super) fn warn(&mut self, file: &str, line: usize, message: &str) {
        let severity = Severity::Warning;
        self.findings.push(PlacedFinding {
            file: file.into(),
            line,
            label: severity.label(),
            severity,
            message: message.into(),
            text: None,
        });
    }

    pub(super) fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    pub(super) fn print_findings(&self, out: &mut impl Write) -> io::Result<()> {
        for PlacedFinding {
            file,
            line,
            label,
            message,
            text,
            ..
        } in &self.findings
        {
            // pandoc gives the opening of a block no line.
            let line = if *line == 0 {
                String::new()
            } else {
                format!(":{line}")
            };
            writeln!(
                out,
                "{}{line}: {label}: {message}",
                file.replace(char::is_control, " ")
            )?;
            if let Some(text) = text {
                writeln!(out, "    {}", echo(text))?;
            }
        }
        Ok(())
    }

    pub(super) fn summary(&self) -> String {
        let findings = [Severity::Failure, Severity::Warning, Severity::Doubt]
            .map(Severity::label)
            .map(|label| {
                counted(
                    self.findings.iter().filter(|it| it.label == label).count(),
                    label,
                )
            });
        format!(
            "Checked {}: {}.",
            counted(self.blocks.len(), "block"),
            findings.join(", ")
        )
    }

    /// Returns the status that `story` has for the worst block.
    pub(super) fn exit(&self) -> Result<Exit, CliError> {
        let first = |severity| {
            self.findings
                .iter()
                .find(|finding| finding.severity == severity)
        };
        match first(Severity::Invalid) {
            Some(finding) => Err(CliError::option(
                &echo(&finding.file),
                "a block cannot be read or drawn",
            )),
            None => Ok(Exit::clean_if(first(Severity::Failure).is_none())),
        }
    }
}
