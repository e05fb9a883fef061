//! Opens files and makes folders, with error messages in plain words.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use raftarium::document;

use super::CliError;

/// Opens a file for reading, or the standard input if `file` is `-`.
pub(super) fn open(file: &Path) -> io::Result<Box<dyn Read>> {
    if file.as_os_str() == "-" {
        return Ok(Box::new(io::stdin()));
    }
    // Windows would report a missing permission instead.
    if file.is_dir() {
        return Err(ErrorKind::IsADirectory.into());
    }
    Ok(Box::new(File::open(file)?))
}

/// Returns bytes in UTF-8 or UTF-16 as text, as far as they can be decoded. That is enough to find their kind.
pub(super) fn decoded(bytes: &[u8]) -> String {
    let mut narrow = Vec::new();
    let _ = document::utf_8(bytes).and_then(|mut text| text.read_to_end(&mut narrow));
    String::from_utf8_lossy(&narrow)
        .trim_start_matches('\u{feff}')
        .to_owned()
}

/// Rewords an error from reading a file for the user.
pub(super) fn unread(error: &io::Error) -> io::Error {
    let words = match error.kind() {
        ErrorKind::NotFound => "there is no such file",
        ErrorKind::PermissionDenied => "you do not have permission to read it",
        _ => return in_words(error),
    };
    io::Error::new(error.kind(), words)
}

/// Rewords an error from writing a file or creating a folder for the user.
pub(super) fn unwritten(error: &io::Error) -> io::Error {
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

/// Makes a folder and its parents, unless they exist.
pub(super) fn make_folder(folder: &Path) -> Result<(), CliError> {
    fs::create_dir_all(folder).map_err(|error| CliError::file(folder, unwritten(&error)))
}
