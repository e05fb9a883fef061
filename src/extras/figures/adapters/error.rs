//! The errors that stop an adapter, such as `week1.md: there is no such file`. They lead to the exit status 2.
//! A mistake in a story or a table is no such error, but a finding in the `report`.

use std::fmt::Display;
use std::io::{self, ErrorKind};
use std::path::Path;

/// An error that prevents an adapter from doing its work.
#[derive(Debug, thiserror::Error)]
pub enum AdapterError {
    /// A file or an option is bad.
    #[error("{name}: {reason}")]
    Input {
        /// The file or the option.
        name: String,
        /// The fault, in plain words.
        reason: String,
    },
    /// A standard stream cannot be written.
    #[error("cannot write the output: {}", unwritten(.0))]
    Output(#[from] io::Error),
}

impl AdapterError {
    pub(super) fn option(option: &str, reason: impl Display) -> Self {
        Self::Input {
            name: option.into(),
            reason: reason.to_string(),
        }
    }

    pub(super) fn file(file: &Path, reason: impl Display) -> Self {
        Self::option(&file.to_string_lossy(), reason)
    }

    pub(super) fn unread(file: &Path, error: &io::Error) -> Self {
        Self::file(file, unread(error))
    }

    pub(super) fn unwritten(file: &Path, error: &io::Error) -> Self {
        Self::file(file, unwritten(error))
    }
}

/// Rewords an error from reading a file for the user.
pub fn unread(error: &io::Error) -> io::Error {
    let words = match error.kind() {
        ErrorKind::NotFound => "there is no such file",
        ErrorKind::PermissionDenied => "you do not have permission to read it",
        _ => return in_words(error),
    };
    io::Error::new(error.kind(), words)
}

/// Rewords an error from writing a file or creating a folder for the user.
pub fn unwritten(error: &io::Error) -> io::Error {
    let words = match error.kind() {
        ErrorKind::NotFound => "there is no such folder to write into",
        ErrorKind::PermissionDenied => "you do not have permission to write it",
        ErrorKind::AlreadyExists => "this is a file, not a folder",
        _ => return in_words(error),
    };
    io::Error::new(error.kind(), words)
}

/// Rewords the errors that both reading and writing can cause.
fn in_words(error: &io::Error) -> io::Error {
    let words = match error.kind() {
        ErrorKind::IsADirectory => "this is a folder, not a file",
        ErrorKind::NotADirectory => "a part of this path is a file, not a folder",
        ErrorKind::InvalidFilename => "the file name is too long or invalid",
        ErrorKind::ReadOnlyFilesystem => "the file system is read-only",
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => "the disk is full",
        ErrorKind::FileTooLarge => "the file would be too large",
        _ => {
            // Use the operating system's message, without its error number.
            let said = error.to_string();
            let words = said.split(" (os error").next().unwrap_or_default();
            return io::Error::new(error.kind(), words);
        }
    };
    io::Error::new(error.kind(), words)
}
