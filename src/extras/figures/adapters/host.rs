//! The *host* is the process in which an adapter runs: the native program (`src/cli/notes.rs`), or Node.js
//! (`src/wasm/notes/host.rs`). It only performs simple requests, such as "list this folder". The adapters make all
//! decisions and word all errors, so both hosts give the same results.
//!
//! In wasm, `std::fs`, `std::env` and methods such as `Path::exists` compile, but find nothing. Ask the host instead.
//!
//! An *adapter* is the code that puts our figures into the documents of a tool, such as mdBook or pandoc.

use std::ffi::OsString;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use super::AdapterError;

/// The files, the environment and the standard streams of a process.
#[allow(clippy::missing_errors_doc, reason = "each error is the system's")]
pub trait Host {
    /// Returns a variable of the environment.
    fn variable(&self, name: &str) -> Option<String>;

    /// Reads all of the standard input. A terminal counts as empty, so that a user is not left waiting.
    fn standard_input(&self) -> io::Result<Vec<u8>>;

    /// Returns the stream for messages to the author.
    fn standard_error(&self) -> Box<dyn Write + '_>;

    /// Says what is at a path. Symbolic links are followed.
    fn inspect(&self, path: &Path) -> io::Result<PathKind>;

    /// Returns the absolute path of an existing file or folder, without symbolic links.
    fn canonical(&self, path: &Path) -> io::Result<PathBuf>;

    /// Lists a folder, in any order.
    fn names_in(&self, folder: &Path) -> io::Result<Vec<OsString>>;

    /// Opens a file for reading.
    fn open(&self, file: &Path) -> io::Result<Box<dyn Read + '_>>;

    /// Makes a folder and its parents, unless they exist.
    fn make_folder(&self, folder: &Path) -> io::Result<()>;

    /// Writes a file completely, or leaves it unchanged. A symbolic link is itself replaced, because writing through it
    /// would change a file elsewhere.
    fn write(&self, file: &Path, contents: &[u8]) -> io::Result<()>;

    /// Like [`write`](Self::write), with the contents and the permissions of a file of any size.
    fn copy(&self, source: &Path, target: &Path) -> io::Result<()>;

    /// Deletes a file.
    fn remove_file(&self, file: &Path) -> io::Result<()>;

    /// Deletes a folder, and fails unless it is empty.
    fn remove_empty_folder(&self, folder: &Path) -> io::Result<()>;

    /// Runs `rsvg-convert` with a picture as its input, and returns its output, unless it is missing or fails.
    fn convert_svg(&self, svg: &str, arguments: &[&str]) -> Option<Vec<u8>>;

    /// Runs `git` to its end, without input.
    fn run_git(&self, call: &GitCall) -> io::Result<GitOutput>;

    /// Makes an empty folder, which is deleted with its contents when the result is dropped.
    fn temporary_folder(&self) -> io::Result<Box<dyn AsRef<Path> + '_>>;

    /// Returns the folder of the npm package, which has our scripts for browsers. The native program has none.
    fn package_folder(&self) -> Option<PathBuf>;
}

/// One call of Git.
pub struct GitCall<'a> {
    /// The working folder.
    pub folder: &'a Path,
    /// The words after `git`.
    pub arguments: &'a [OsString],
    /// The variables of the environment that Git must not get.
    pub without_variables: &'a [String],
    /// The names and values of the variables that Git gets in any case.
    pub variables: &'a [(&'a str, OsString)],
}

/// The result of a [`GitCall`].
pub struct GitOutput {
    /// True if the exit status is 0.
    pub succeeded: bool,
    /// The standard output.
    pub output: Vec<u8>,
    /// The standard error.
    pub messages: Vec<u8>,
}

/// The thing that a path names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PathKind {
    /// An ordinary file.
    File {
        /// The file's length.
        bytes: u64,
    },
    /// A folder.
    Folder,
    /// A device, a pipe or a socket.
    Other,
}

impl dyn Host + '_ {
    pub(super) fn exists(&self, path: &Path) -> bool {
        self.inspect(path).is_ok()
    }

    pub(super) fn read(&self, file: &Path) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.open(file)?.read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// Writes a file, after making its folder. The caller must know that this destroys no work of the author.
    pub(super) fn save(&self, file: &Path, contents: &[u8]) -> Result<(), AdapterError> {
        self.make_folder_for(file)?;
        self.write(file, contents)
            .map_err(|error| AdapterError::unwritten(file, &error))
    }

    /// Like `save`, with the contents of another file.
    pub(super) fn save_copy(&self, source: &Path, target: &Path) -> Result<(), AdapterError> {
        self.make_folder_for(target)?;
        self.copy(source, target)
            .map_err(|error| AdapterError::unwritten(target, &error))
    }

    pub(super) fn make_folder_for(&self, file: &Path) -> Result<(), AdapterError> {
        match file.parent() {
            Some(folder) if folder != Path::new("") => self
                .make_folder(folder)
                .map_err(|error| AdapterError::unwritten(folder, &error)),
            _ => Ok(()),
        }
    }
}
