//! Gives the adapters the files of Node.js, through the object in `www/src/app/notes/node/host.ts`.
//! Node's errors become those of Rust, so that the adapters word them as they do in the native program.

use std::ffi::OsString;
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

use raftarium_figures::adapters::{GitCall, GitOutput, Host, PathKind};
use wasm_bindgen::prelude::*;

const STANDARD_INPUT: u32 = 0;
const STANDARD_OUTPUT: u32 = 1;
const STANDARD_ERROR: u32 = 2;

#[wasm_bindgen]
extern "C" {
    /// The JavaScript object that performs each request.
    pub type NodeHost;
    #[wasm_bindgen(method)]
    fn environment(this: &NodeHost, name: &str) -> Option<String>;
    #[wasm_bindgen(method, js_name = isTerminal)]
    fn is_terminal(this: &NodeHost, descriptor: u32) -> bool;
    #[wasm_bindgen(method, catch)]
    fn stat(this: &NodeHost, path: &str) -> Result<Stats, NodeError>;
    #[wasm_bindgen(method, catch, js_name = realPath)]
    fn real_path(this: &NodeHost, path: &str) -> Result<String, NodeError>;
    #[wasm_bindgen(method, catch)]
    fn list(this: &NodeHost, folder: &str) -> Result<Vec<String>, NodeError>;
    #[wasm_bindgen(method, catch, js_name = openFile)]
    fn open_file(this: &NodeHost, file: &str) -> Result<u32, NodeError>;
    #[wasm_bindgen(method, catch, js_name = readBytes)]
    fn read_bytes(this: &NodeHost, descriptor: u32, into: &mut [u8]) -> Result<usize, NodeError>;
    #[wasm_bindgen(method, catch, js_name = writeBytes)]
    fn write_bytes(this: &NodeHost, descriptor: u32, bytes: &[u8]) -> Result<usize, NodeError>;
    #[wasm_bindgen(method)]
    fn close(this: &NodeHost, descriptor: u32);
    #[wasm_bindgen(method, catch, js_name = makeFolders)]
    fn make_folders(this: &NodeHost, folder: &str) -> Result<(), NodeError>;
    #[wasm_bindgen(method, catch, js_name = replaceFile)]
    fn replace_file(this: &NodeHost, file: &str, contents: &[u8]) -> Result<(), NodeError>;
    #[wasm_bindgen(method, catch, js_name = replaceByCopy)]
    fn replace_by_copy(this: &NodeHost, file: &str, source: &str) -> Result<(), NodeError>;
    #[wasm_bindgen(method, catch)]
    fn unlink(this: &NodeHost, file: &str) -> Result<(), NodeError>;
    #[wasm_bindgen(method, catch, js_name = removeFolder)]
    fn remove_folder(this: &NodeHost, folder: &str) -> Result<(), NodeError>;
    #[wasm_bindgen(method, js_name = runConverter)]
    fn run_converter(this: &NodeHost, svg: &str, words: Vec<String>) -> Option<Vec<u8>>;
    #[wasm_bindgen(method, catch, js_name = spawnGit)]
    fn spawn_git(
        this: &NodeHost,
        folder: &str,
        words: Vec<String>,
        without_variables: Vec<String>,
        names: Vec<String>,
        values: Vec<String>,
    ) -> Result<Ended, NodeError>;
    #[wasm_bindgen(method, catch, js_name = makeTemporaryFolder)]
    fn make_temporary_folder(this: &NodeHost) -> Result<String, NodeError>;
    #[wasm_bindgen(method, catch, js_name = removeWithContents)]
    fn remove_with_contents(this: &NodeHost, folder: &str) -> Result<(), NodeError>;
    #[wasm_bindgen(method, js_name = ownFolder)]
    fn own_folder(this: &NodeHost) -> String;

    type Stats;
    #[wasm_bindgen(method, js_name = isFile)]
    fn is_file(this: &Stats) -> bool;
    #[wasm_bindgen(method, js_name = isDirectory)]
    fn is_directory(this: &Stats) -> bool;
    #[wasm_bindgen(method, getter)]
    fn size(this: &Stats) -> u64;

    type Ended;
    #[wasm_bindgen(method, getter)]
    fn status(this: &Ended) -> Option<i32>;
    #[wasm_bindgen(method, getter)]
    fn stdout(this: &Ended) -> Vec<u8>;
    #[wasm_bindgen(method, getter)]
    fn stderr(this: &Ended) -> Vec<u8>;

    type NodeError;
    #[wasm_bindgen(method, getter)]
    fn code(this: &NodeError) -> Option<String>;
    #[wasm_bindgen(method, getter)]
    fn message(this: &NodeError) -> String;
}

impl NodeHost {
    pub(crate) fn standard_output(&self) -> impl Write {
        self.stream(STANDARD_OUTPUT)
    }

    fn stream(&self, descriptor: u32) -> Stream<'_> {
        Stream {
            host: self,
            descriptor,
        }
    }
}

impl Host for NodeHost {
    fn variable(&self, name: &str) -> Option<String> {
        self.environment(name)
    }

    fn standard_input(&self) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        if !self.is_terminal(STANDARD_INPUT) {
            self.stream(STANDARD_INPUT).read_to_end(&mut bytes)?;
        }
        Ok(bytes)
    }

    fn standard_error(&self) -> Box<dyn Write + '_> {
        Box::new(self.stream(STANDARD_ERROR))
    }

    fn inspect(&self, path: &Path) -> io::Result<PathKind> {
        let stats = self.stat(&path.to_string_lossy())?;
        if stats.is_file() {
            let bytes = stats.size();
            Ok(PathKind::File { bytes })
        } else if stats.is_directory() {
            Ok(PathKind::Folder)
        } else {
            Ok(PathKind::Other)
        }
    }

    fn canonical(&self, path: &Path) -> io::Result<PathBuf> {
        Ok(self.real_path(&path.to_string_lossy())?.into())
    }

    fn names_in(&self, folder: &Path) -> io::Result<Vec<OsString>> {
        let names = self.list(&folder.to_string_lossy())?;
        Ok(names.into_iter().map(OsString::from).collect())
    }

    fn open(&self, file: &Path) -> io::Result<Box<dyn Read + '_>> {
        let descriptor = self.open_file(&file.to_string_lossy())?;
        Ok(Box::new(self.stream(descriptor)))
    }

    fn make_folder(&self, folder: &Path) -> io::Result<()> {
        Ok(self.make_folders(&folder.to_string_lossy())?)
    }

    fn write(&self, file: &Path, contents: &[u8]) -> io::Result<()> {
        Ok(self.replace_file(&file.to_string_lossy(), contents)?)
    }

    fn copy(&self, source: &Path, target: &Path) -> io::Result<()> {
        Ok(self.replace_by_copy(&target.to_string_lossy(), &source.to_string_lossy())?)
    }

    fn remove_file(&self, file: &Path) -> io::Result<()> {
        Ok(self.unlink(&file.to_string_lossy())?)
    }

    fn remove_empty_folder(&self, folder: &Path) -> io::Result<()> {
        Ok(self.remove_folder(&folder.to_string_lossy())?)
    }

    fn convert_svg(&self, svg: &str, arguments: &[&str]) -> Option<Vec<u8>> {
        self.run_converter(svg, arguments.iter().copied().map(String::from).collect())
    }

    fn run_git(&self, call: &GitCall) -> io::Result<GitOutput> {
        let words = call
            .arguments
            .iter()
            .map(|word| word.to_string_lossy().into_owned());
        let (names, values) = (call.variables.iter())
            .map(|(name, value)| ((*name).to_owned(), value.to_string_lossy().into_owned()))
            .unzip();
        let ended = self.spawn_git(
            &call.folder.to_string_lossy(),
            words.collect(),
            call.without_variables.to_vec(),
            names,
            values,
        )?;
        Ok(GitOutput {
            succeeded: ended.status() == Some(0),
            output: ended.stdout(),
            messages: ended.stderr(),
        })
    }

    fn temporary_folder(&self) -> io::Result<Box<dyn AsRef<Path> + '_>> {
        let path = self.make_temporary_folder()?;
        Ok(Box::new(TemporaryFolder { host: self, path }))
    }

    fn package_folder(&self) -> Option<PathBuf> {
        Some(self.own_folder().into())
    }
}

struct TemporaryFolder<'a> {
    host: &'a NodeHost,
    path: String,
}

impl AsRef<Path> for TemporaryFolder<'_> {
    fn as_ref(&self) -> &Path {
        Path::new(&self.path)
    }
}

impl Drop for TemporaryFolder<'_> {
    fn drop(&mut self) {
        // The folder holds nothing of the author's, so it does no harm if it stays.
        let _ = self.host.remove_with_contents(&self.path);
    }
}

/// An open file, or a standard stream.
struct Stream<'a> {
    host: &'a NodeHost,
    descriptor: u32,
}

impl Read for Stream<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        Ok(self.host.read_bytes(self.descriptor, into)?)
    }
}

impl Write for Stream<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        Ok(self.host.write_bytes(self.descriptor, bytes)?)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Drop for Stream<'_> {
    fn drop(&mut self) {
        if ![STANDARD_INPUT, STANDARD_OUTPUT, STANDARD_ERROR].contains(&self.descriptor) {
            self.host.close(self.descriptor);
        }
    }
}

impl From<NodeError> for io::Error {
    fn from(error: NodeError) -> Self {
        let kind = match error.code().unwrap_or_default().as_str() {
            "ENOENT" => ErrorKind::NotFound,
            "EACCES" | "EPERM" => ErrorKind::PermissionDenied,
            "EEXIST" => ErrorKind::AlreadyExists,
            "EISDIR" => ErrorKind::IsADirectory,
            "ENOTDIR" => ErrorKind::NotADirectory,
            "ENAMETOOLONG" => ErrorKind::InvalidFilename,
            "EROFS" => ErrorKind::ReadOnlyFilesystem,
            "ENOSPC" | "EDQUOT" => ErrorKind::StorageFull,
            "EFBIG" => ErrorKind::FileTooLarge,
            "EPIPE" => ErrorKind::BrokenPipe,
            "ELOOP" => return Self::other("Too many levels of symbolic links"),
            _ => ErrorKind::Other,
        };
        Self::new(kind, error.message())
    }
}
