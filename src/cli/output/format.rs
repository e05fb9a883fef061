//! Recognises the files that an option writes, in this version or an earlier one. Only the contents count, because
//! users' own files have the same extensions.

use raftarium_figures::entrance::kind_of;
use raftarium_input::decode_lossy;
use raftarium_runs::entrance::InputKind;
use raftarium_runs::export::ExportFormat;
use serde_json::Value;
use xxhash_rust::xxh64::xxh64;

use super::{Existing, Refusal};

/// The beginning of the element that holds a report's run, up to the number of its edition.
const REPORT_RUN: &str = r#"<script type="application/json" id="raftarium-run">{"judged_run":"#;
const EDITED_REPORT: &str =
    "the output would replace this report, which is edited, or too old to have a checksum";
/// The words before the checksum at the end of a shrunk scenario's story.
const CHECKSUM_LABEL: &str = " (shrunk, checksum ";

/// The kind of file that a command writes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    Svg,
    Report,
    /// A scenario, or the short recording that `shrink` writes if no scenario can express a failure.
    Scenario,
    /// A run with its end and its failure.
    Case,
    Gradescope,
    /// An export other than a picture.
    Export(ExportFormat),
}

impl Format {
    /// Checks that an output of this format may replace a file, and otherwise returns the reason.
    pub(crate) fn may_replace(self, old: &Existing) -> Result<(), Refusal> {
        let is_saved_again = self == Self::Case && self.describes(&old.bytes);
        if old.is_input() && !is_saved_again {
            return Err(old.refusal("the output would replace this input"));
        }
        self.may_replace_unread(&old.bytes)
    }

    /// Like [`may_replace`](Self::may_replace), for a file that the command does not need.
    pub(crate) fn may_replace_unread(self, bytes: &[u8]) -> Result<(), Refusal> {
        if self.describes(bytes) {
            return Ok(());
        }
        let refusal = |reason| Refusal {
            reason,
            is_final: false,
        };
        let name = match self {
            Self::Report if is_report(bytes) => {
                return Err(refusal(EDITED_REPORT.into()));
            }
            Self::Svg => "an unedited picture that Raftarium drew",
            Self::Report => "a report that Raftarium wrote",
            Self::Scenario => "an unedited result of `shrink`",
            Self::Case => "a run that `replay`, `shrink` or `swarm` saved",
            Self::Export(_) => "recognisable as an unedited export in this format",
            Self::Gradescope => "a result that --gradescope wrote",
        };
        Err(refusal(format!(
            "the output would replace this file, which is not {name}"
        )))
    }

    /// True if a file with these bytes has this format.
    fn describes(self, bytes: &[u8]) -> bool {
        let text = decode_lossy(bytes);
        let json = || text.parse::<Value>().unwrap_or_default();
        match self {
            // A picture and a report end with the same comment.
            Self::Svg => self.is_unedited(&text) && !is_report(bytes),
            Self::Report => self.is_unedited(&text) && is_report(bytes),
            Self::Export(ExportFormat::Tla) => self.is_unedited(&text),
            Self::Scenario => has_its_checksum(&json()),
            Self::Case => is_case(&json()),
            Self::Gradescope => is_gradescope_result(&json()),
            Self::Export(ExportFormat::Jsonl) => kind_of(&text) == Some(InputKind::Trace),
            // Nothing distinguishes the other formats from a user's own diagram, trace or history.
            Self::Export(_) => false,
        }
    }

    /// Returns the comment that ends a file with this text, in a format that people retouch. Its checksum ignores
    /// white space, which Git and editors change.
    pub(super) fn last_line(self, text: &str) -> Option<String> {
        let (opening, closing) = match self {
            Self::Svg | Self::Report => ("<!--", " -->"),
            Self::Export(ExportFormat::Tla) => (r"\*", ""),
            _ => return None,
        };
        let printed: String = text.split_whitespace().collect();
        let checksum = xxh64(printed.as_bytes(), 0) >> u32::BITS;
        Some(format!(
            "{opening} Raftarium, checksum {checksum:08x}{closing}"
        ))
    }

    fn is_unedited(self, text: &str) -> bool {
        let parts = text.trim_end().rsplit_once('\n');
        parts.is_some_and(|(body, last)| self.last_line(body).as_deref() == Some(last))
    }
}

/// Ends the story of a result of `shrink` with a checksum. People write and edit files of the same format, and a
/// scenario has no field for anything but the run and its texts.
pub(crate) fn with_checksum(mut json: Value) -> Value {
    let checksum = xxh64(json.to_string().as_bytes(), 0) >> u32::BITS;
    if let Some(story) = story_in(&mut json) {
        *story = format!("{story}{CHECKSUM_LABEL}{checksum:08x})");
    }
    json
}

fn has_its_checksum(json: &Value) -> bool {
    let mut bare = json.clone();
    let Some(story) = story_in(&mut bare) else {
        return false;
    };
    story.truncate(story.rfind(CHECKSUM_LABEL).unwrap_or(story.len()));
    with_checksum(bare) == *json
}

/// Returns the story of a scenario or a recording, if it is one text.
fn story_in(json: &mut Value) -> Option<&mut String> {
    let path = if is_recording(json) {
        "/scenario/story"
    } else {
        "/story"
    };
    match json.pointer_mut(path)? {
        Value::String(story) => Some(story),
        _ => None,
    }
}

/// True for a report of any version, even if it is edited.
pub(crate) fn is_report(bytes: &[u8]) -> bool {
    let text = decode_lossy(bytes);
    // The edition is 0 in the template without a run, which the site's own page may contain.
    let mut editions = text.split(REPORT_RUN).skip(1);
    text.starts_with("<!doctype html>") && editions.any(|edition| !edition.starts_with('0'))
}

fn is_recording(json: &Value) -> bool {
    json["scenario"].is_object() && json["seed"].is_number()
}

fn is_case(json: &Value) -> bool {
    is_recording(&json["recording"]) && json["end"]["events"].is_number()
}

/// Other autograders write a score and tests too, but rarely ask for plain text in all three places.
fn is_gradescope_result(json: &Value) -> bool {
    let formats = ["output_format", "test_output_format", "test_name_format"];
    json["score"].is_number() && formats.into_iter().all(|name| json[name] == "text")
}
