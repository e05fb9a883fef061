//! Writes the files that the user asks for. Only an [`Output`] can write, and making one checks that nothing would
//! be destroyed. A command therefore makes its outputs before its work.

mod replace;

use std::fs::{self, File};
use std::io::Read as _;
use std::path::{Path, PathBuf};

use raftarium::entrance::InputKind;
use same_file::Handle;
use serde_json::Value;

use super::{CliError, files};

/// This many bytes of an existing file are read to find its kind. No recording that we can open is longer.
const READ_BYTES_MAX: u64 = 64 << 20;

/// The kind of file that a command writes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Svg,
    Report,
    /// A scenario or a recording.
    Run,
    /// A run with its end and its failure.
    Case,
    Gradescope,
}

/// The file that an output would replace.
pub(super) struct Existing {
    /// The path after following symbolic links, whose names say nothing about the file.
    pub(super) path: PathBuf,
    pub(super) bytes: Vec<u8>,
    /// The command's inputs that are this file.
    pub(super) read_as: Vec<PathBuf>,
}

/// A file that may be written.
pub(super) struct Output(PathBuf);

impl Output {
    /// Checks that a file of this format can be written, and replaces neither an input nor a file of another kind.
    pub(super) fn new(file: &Path, format: Format, inputs: &[PathBuf]) -> Result<Self, CliError> {
        Self::checked_by(file, inputs, |old| format.may_replace(old))
    }

    /// Returns the output for an option that may be absent.
    pub(super) fn optional(
        file: Option<&Path>,
        format: Format,
        inputs: &[PathBuf],
    ) -> Result<Option<Self>, CliError> {
        file.map(|file| Self::new(file, format, inputs)).transpose()
    }

    /// Returns the output for `--svg`, unless the picture goes to the standard output.
    pub(super) fn for_svg(file: Option<&Path>, input: &Path) -> Result<Option<Self>, CliError> {
        let file = file.filter(|file| file.as_os_str() != "-");
        Self::optional(file, Format::Svg, &[input.to_owned()])
    }

    /// Checks that a file can be written. If it is an input or is not empty, `may_replace` decides.
    pub(super) fn checked_by(
        file: &Path,
        inputs: &[PathBuf],
        may_replace: impl FnOnce(&Existing) -> Result<(), String>,
    ) -> Result<Self, CliError> {
        if let Some(old) = Existing::at(file, inputs) {
            may_replace(&old).map_err(|reason| refusal(file, &reason))?;
            // The extension `json` is shared by too many kinds to speak for these.
            if old.kind().is_some_and(InputKind::is_irreplaceable) {
                return Err(refusal(
                    file,
                    "the output would replace this file of another kind",
                ));
            }
        }
        replace::try_out(file).map_err(|error| CliError::file(file, files::unwritten(&error)))?;
        Ok(Self(file.to_owned()))
    }

    /// Fails if another output of the same command would replace this one.
    pub(super) fn keep_apart(&self, other: &Self) -> Result<(), CliError> {
        if !replace::is_stream(&self.0) && replace::target(&self.0) == replace::target(&other.0) {
            return Err(refusal(&self.0, "two outputs would go into this one file"));
        }
        Ok(())
    }

    /// Writes the file. If that fails, an existing file keeps its contents.
    pub(super) fn write(&self, text: &str) -> Result<(), CliError> {
        replace::write(&self.0, text.as_bytes())
            .map_err(|error| CliError::file(&self.0, files::unwritten(&error)))
    }
}

impl Format {
    pub(super) fn may_replace(self, old: &Existing) -> Result<(), String> {
        let is_saved_again = self == Self::Case && old.kind() == Some(InputKind::Case);
        if !old.read_as.is_empty() && !is_saved_again {
            return Err("the output would replace this input".into());
        }
        let text = files::decoded(&old.bytes);
        let (name, extensions): (_, &[&str]) = match self {
            Self::Svg => ("an SVG picture", &["svg"]),
            Self::Report => ("a report in HTML", &["html", "htm"]),
            Self::Run | Self::Case => ("a run in JSON", &["json"]),
            Self::Gradescope => ("results in JSON", &["json"]),
        };
        let extension = old.path.extension().unwrap_or_default();
        let is_same_kind = extensions
            .iter()
            .any(|own| extension.eq_ignore_ascii_case(own))
            || match self {
                Self::Svg => is_svg(&text),
                Self::Report => old.is_report(),
                Self::Run | Self::Case => matches!(
                    old.kind(),
                    Some(InputKind::Scenario | InputKind::Recording | InputKind::Case)
                ),
                Self::Gradescope => text
                    .parse()
                    .is_ok_and(|json: Value| json["score"].is_number()),
            };
        if is_same_kind {
            return Ok(());
        }
        Err(format!(
            "the output is {name}, and would replace this file of another kind"
        ))
    }
}

impl Existing {
    pub(super) fn is_report(&self) -> bool {
        self.bytes.starts_with(b"<") && self.kind() == Some(InputKind::Report)
    }

    fn kind(&self) -> Option<InputKind> {
        InputKind::of(&files::decoded(&self.bytes))
    }

    /// Returns `None` if writing to `file` can destroy nothing.
    fn at(file: &Path, inputs: &[PathBuf]) -> Option<Self> {
        let metadata = fs::metadata(file).ok().filter(fs::Metadata::is_file)?;
        let own = Handle::from_path(file).ok();
        let is_same = |input: &&PathBuf| own.is_some() && handle(input) == own;
        let read_as: Vec<PathBuf> = inputs.iter().filter(is_same).cloned().collect();
        if read_as.is_empty() && (metadata.len() == 0 || replace::is_stream(file)) {
            return None;
        }
        // Only its extension can speak for a file that is not readable.
        let mut bytes = Vec::new();
        let _ = File::open(file).and_then(|old| old.take(READ_BYTES_MAX).read_to_end(&mut bytes));
        Some(Self {
            path: replace::target(file),
            bytes,
            read_as,
        })
    }
}

/// Returns the identity of an input, which is the same under every spelling and link.
fn handle(input: &Path) -> Option<Handle> {
    if input.as_os_str() == "-" {
        return Handle::stdin().ok();
    }
    // Opening a named pipe would wait for a writer.
    input.is_file().then(|| Handle::from_path(input).ok())?
}

/// True if the text is XML whose root is `svg`. Notes that merely contain a picture don't count.
fn is_svg(text: &str) -> bool {
    use quick_xml::events::Event;
    let mut reader = quick_xml::Reader::from_str(text);
    reader.config_mut().trim_text(true);
    loop {
        match reader.read_event() {
            Ok(Event::Decl(_) | Event::DocType(_) | Event::Comment(_) | Event::PI(_)) => {}
            Ok(Event::Start(root)) => {
                return root.name().as_ref() == b"svg" && text.trim_end().ends_with("</svg>");
            }
            _ => return false,
        }
    }
}

fn refusal(file: &Path, reason: &str) -> CliError {
    CliError::file(file, format!("{reason}; give the output another name"))
}
