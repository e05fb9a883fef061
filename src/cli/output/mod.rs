//! Writes the files that the user asks for. Making an [`Output`] checks that nothing would be destroyed, so a command
//! makes its outputs before its work. Only `notes` calls `replace` itself, since it keeps a list of its own files.

mod format;
pub(super) mod replace;
mod stream;

use std::borrow::Cow;
use std::fs::{self, File};
use std::io::{Cursor, Read};
use std::path::{Path, PathBuf};

use same_file::Handle;

use super::{CliError, files};
pub(super) use format::{Format, is_report, with_checksum};
pub(super) use stream::is_dash;

/// This many bytes of an existing file are read to find its kind. No recording that we can open is longer.
const READ_BYTES_MAX: u64 = 64 << 20;
/// No program would open an SVG file that has one of these extensions.
const OTHER_PICTURES: [&str; 9] = [
    "pdf", "png", "jpg", "jpeg", "gif", "webp", "eps", "pptx", "docx",
];

// The flag `--force`, which every command with an output file has. Clap would print a doc comment in their help.
#[derive(clap::Args, Clone, Copy, Debug, Default)]
pub(super) struct Force {
    /// Let an output replace a file that you have written or edited. Inputs stay protected. An earlier case or
    /// trace is replaced without this option, even if you have edited it.
    #[arg(long)]
    force: bool,
}

impl Force {
    pub(super) fn is_given(self) -> bool {
        self.force
    }
}

/// The file that an output would replace.
pub(super) struct Existing {
    pub(super) bytes: Vec<u8>,
    /// The command's inputs that are this file.
    pub(super) read_as: Vec<PathBuf>,
}

/// The reason why an output must not replace a file.
pub(super) struct Refusal {
    pub(super) reason: String,
    /// True if an input would be lost, which not even `--force` allows.
    pub(super) is_final: bool,
}

/// A file that may be written.
pub(super) struct Output {
    /// The path as the user gave it.
    name: PathBuf,
    /// The path that is replaced, or `None` for a stream.
    target: Option<PathBuf>,
    /// The format whose checksum ends the file.
    format: Option<Format>,
}

impl Output {
    /// Checks that a file can be written, and replaces neither an input nor a file that lacks this format.
    pub(super) fn new(
        file: &Path,
        format: Format,
        inputs: &[PathBuf],
        force: Force,
    ) -> Result<Self, CliError> {
        let output = Self::checked_by(file, inputs, force, |old| format.may_replace(old))?;
        Ok(output.with_format(format))
    }

    /// Makes the output end with the checksum of its format, if that has one.
    pub(super) fn with_format(mut self, format: Format) -> Self {
        // Other printed files may become a part of a document.
        if self.target.is_some() || format == Format::Report {
            self.format = Some(format);
        }
        self
    }

    /// Returns the output for an option that may be absent.
    pub(super) fn optional(
        file: Option<&Path>,
        format: Format,
        inputs: &[PathBuf],
        force: Force,
    ) -> Result<Option<Self>, CliError> {
        file.map(|file| Self::new(file, format, inputs, force))
            .transpose()
    }

    /// Returns the output for a picture, unless it goes to the standard output.
    pub(super) fn for_svg(
        file: Option<&Path>,
        inputs: &[PathBuf],
        force: Force,
    ) -> Result<Option<Self>, CliError> {
        let file = file.filter(|file| !is_dash(file));
        if let Some(file) = file
            && let Some(extension) = file.extension()
            && OTHER_PICTURES
                .iter()
                .any(|other| extension.eq_ignore_ascii_case(other))
        {
            let cause = "this command writes only SVG; name a .svg file, and convert it, for example with rsvg-convert";
            return Err(CliError::file(file, cause));
        }
        Self::optional(file, Format::Svg, inputs, force)
    }

    /// Checks that a file can be written. If it is an input or is not empty, `may_replace` decides.
    pub(super) fn checked_by(
        file: &Path,
        inputs: &[PathBuf],
        force: Force,
        may_replace: impl FnOnce(&Existing) -> Result<(), Refusal>,
    ) -> Result<Self, CliError> {
        if let Some(old) = Existing::at(file, inputs)
            && let Err(Refusal { reason, is_final }) = may_replace(&old)
        {
            if is_final {
                return Err(refusal(file, &reason));
            }
            if !force.is_given() {
                let advice = "give the output another name, or add --force";
                return Err(CliError::file(file, format!("{reason}; {advice}")));
            }
        }
        let name = file.to_owned();
        if stream::is_stream(file) {
            return Ok(Self {
                name,
                target: None,
                format: None,
            });
        }
        replace::try_out(file).map_err(|error| CliError::file(file, files::unwritten(&error)))?;
        let target = Some(replace::target(file));
        Ok(Self {
            name,
            target,
            format: None,
        })
    }

    /// Fails if another output of the same command would replace this one.
    pub(super) fn keep_apart(&self, other: &Self) -> Result<(), CliError> {
        if self.target.is_some() && self.target == other.target {
            return Err(refusal(
                &self.name,
                "two outputs would go into this one file",
            ));
        }
        Ok(())
    }

    /// Writes the file. If that fails, an existing file keeps its contents.
    pub(super) fn write(&self, contents: impl AsRef<[u8]>) -> Result<(), CliError> {
        let mut contents = Cow::Borrowed(contents.as_ref());
        let text = String::from_utf8_lossy(&contents);
        if let Some(line) = self.format.and_then(|format| format.last_line(&text)) {
            contents = format!("{}\n{line}\n", text.trim_end()).into_bytes().into();
        }
        let contents = &mut Cursor::new(&*contents);
        let written = match &self.target {
            Some(target) => replace::write(target, contents, None),
            None => stream::append(&self.name, contents),
        };
        match written {
            Ok(()) => Ok(()),
            // A closed pipe then has the same status as for all other printed text.
            Err(error) if is_dash(&self.name) => Err(CliError::Output(error)),
            Err(error) => Err(CliError::file(&self.name, files::unwritten(&error))),
        }
    }
}

/// Refuses `-` for an option that writes several files, or one file several times, or names it in the results.
pub(super) fn refuse_dash(option: &str, file: Option<&Path>) -> Result<(), CliError> {
    if file.is_some_and(is_dash) {
        let cause = "this output cannot be printed; give a name instead of -";
        return Err(CliError::option(option, cause));
    }
    Ok(())
}

impl Existing {
    pub(super) fn is_input(&self) -> bool {
        !self.read_as.is_empty()
    }

    /// Returns a refusal to replace this file, which `--force` overrules unless the file is an input.
    pub(super) fn refusal(&self, reason: impl Into<String>) -> Refusal {
        Refusal {
            reason: reason.into(),
            is_final: self.is_input(),
        }
    }

    /// Returns `None` if writing to `file` can destroy nothing.
    fn at(file: &Path, inputs: &[PathBuf]) -> Option<Self> {
        if is_dash(file) {
            return None;
        }
        let metadata = fs::metadata(file).ok().filter(fs::Metadata::is_file)?;
        let own = Handle::from_path(file).ok();
        let is_same = |input: &&PathBuf| own.is_some() && handle(input) == own;
        let read_as: Vec<PathBuf> = inputs.iter().filter(is_same).cloned().collect();
        if read_as.is_empty() && (metadata.len() == 0 || stream::is_stream(file)) {
            return None;
        }
        // A file that is not readable has no bytes here, and so none of our formats.
        let mut bytes = Vec::new();
        if let Ok(mut old) = File::open(file) {
            let _ = old.by_ref().take(READ_BYTES_MAX).read_to_end(&mut bytes);
            // A report may be longer, and ends with its checksum.
            if metadata.len() > READ_BYTES_MAX && is_report(&bytes) {
                let _ = old.read_to_end(&mut bytes);
            }
        }
        Some(Self { bytes, read_as })
    }
}

/// Returns the identity of an input, which is the same under every spelling and link.
fn handle(input: &Path) -> Option<Handle> {
    if is_dash(input) {
        return Handle::stdin().ok();
    }
    // Opening a named pipe would wait for a writer.
    input.is_file().then(|| Handle::from_path(input).ok())?
}

fn refusal(file: &Path, reason: &str) -> CliError {
    CliError::file(file, format!("{reason}; give the output another name"))
}
