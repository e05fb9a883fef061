//! Opens files and makes folders, with error messages in plain words.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::Path;

pub(super) use raftarium_figures::adapters::error::{unread, unwritten};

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

/// Makes a folder and its parents, unless they exist.
pub(super) fn make_folder(folder: &Path) -> Result<(), CliError> {
    fs::create_dir_all(folder).map_err(|error| CliError::file(folder, unwritten(&error)))
}
