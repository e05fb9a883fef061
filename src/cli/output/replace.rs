//! Replaces a file completely, or leaves it unchanged.

use std::fs::{self, File, Metadata};
use std::io::{self, ErrorKind, Seek as _, Write as _};
use std::iter;
use std::path::{self, Component, Path, PathBuf, Prefix};

use tempfile::{Builder, NamedTempFile};

/// The number of symbolic links in a row that Linux follows.
const LINKS_MAX: usize = 40;

/// True for a device, a pipe, or a name of one of the process's open files. These are only appended to.
pub(super) fn is_stream(file: &Path) -> bool {
    links(file).any(|name| names_stream(&name))
        || fs::metadata(file).is_ok_and(|there| !there.is_file() && !there.is_dir())
}

fn names_stream(file: &Path) -> bool {
    let path = path::absolute(file).unwrap_or_default();
    // Windows turns `NUL` into `\\.\NUL`, and has its pipes there too.
    let is_windows_device = matches!(
        path.components().next(),
        Some(Component::Prefix(prefix)) if matches!(prefix.kind(), Prefix::DeviceNS(_))
    );
    let is_among = |path: &Path, names: [&str; 2]| names.map(Path::new).contains(&path);
    is_windows_device
        || is_among(&path, ["/dev/stdout", "/dev/stderr"])
        || (path.parent()).is_some_and(|folder| is_among(folder, ["/dev/fd", "/proc/self/fd"]))
}

/// Iterates over a path and the symbolic links that it leads through.
fn links(file: &Path) -> impl Iterator<Item = PathBuf> {
    let next = |path: &PathBuf| Some(folder_of(path).join(fs::read_link(path).ok()?));
    iter::successors(Some(file.to_owned()), next).take(LINKS_MAX)
}

/// Returns the path that a write changes. Symbolic links are followed, also to a file that does not exist yet.
pub(super) fn target(file: &Path) -> PathBuf {
    let path = links(file).last().unwrap_or_default();
    match (fs::canonicalize(folder_of(&path)), path.file_name()) {
        (Ok(folder), Some(name)) => folder.join(name),
        _ => path,
    }
}

/// Checks that a file can be written, without changing it.
pub(super) fn try_out(file: &Path) -> io::Result<()> {
    if is_stream(file) {
        return Ok(());
    }
    if file.is_dir()
        || file
            .to_string_lossy()
            .trim_end_matches('.')
            .ends_with(path::is_separator)
    {
        return Err(ErrorKind::IsADirectory.into());
    }
    // A user who may not write the file must not replace it by a rename either.
    match File::options().append(true).open(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => beside(&target(file)).map(drop),
        opened => opened.map(drop),
    }
}

pub(super) fn write(file: &Path, bytes: &[u8]) -> io::Result<()> {
    if is_stream(file) {
        return File::options()
            .write(true)
            .append(cfg!(unix))
            .open(file)?
            .write_all(bytes);
    }
    let target = target(file);
    by_renaming(&target, bytes).or_else(|error| match error.kind() {
        // The folder allows no temporary file, or the file is a mount point.
        ErrorKind::PermissionDenied
        | ErrorKind::ReadOnlyFilesystem
        | ErrorKind::ResourceBusy
        | ErrorKind::CrossesDevices
            if target.exists() =>
        {
            in_place(&target, bytes)
        }
        _ => Err(error),
    })
}

fn by_renaming(target: &Path, bytes: &[u8]) -> io::Result<()> {
    let (mut new, path) = beside(target)?.into_parts();
    if let Ok(old) = fs::metadata(target) {
        keep_owner(&path, &old);
        new.set_permissions(old.permissions())?;
    }
    new.write_all(bytes)?;
    new.sync_all()?;
    drop(new);
    Ok(path.persist(target)?)
}

/// Overwrites a file without truncating it first. The old contents so keep their room on a full disk, and are put
/// back after a failure.
fn in_place(target: &Path, bytes: &[u8]) -> io::Result<()> {
    let old = fs::read(target);
    let mut file = File::options().write(true).open(target)?;
    let written = file.write_all(bytes);
    if written.is_ok() {
        return file.set_len(bytes.len() as u64);
    }
    if let Ok(old) = old {
        file.set_len(old.len() as u64)?;
        file.rewind()?;
        file.write_all(&old)?;
    }
    written
}

/// Creates a temporary file in the target's folder, with the permissions of an ordinary new file.
fn beside(target: &Path) -> io::Result<NamedTempFile> {
    Builder::new()
        .prefix(".raftarium-")
        .suffix(".part")
        .make_in(folder_of(target), |path| File::create_new(path))
}

fn folder_of(file: &Path) -> &Path {
    let folder = file.parent().filter(|it| !it.as_os_str().is_empty());
    folder.unwrap_or(Path::new("."))
}

/// Gives `file` the owner and group of `other`, if the process is permitted to.
#[cfg(unix)]
fn keep_owner(file: &Path, other: &Metadata) {
    use std::os::unix::fs::{MetadataExt as _, chown};
    let _ = chown(file, Some(other.uid()), Some(other.gid()));
}

#[cfg(not(unix))]
fn keep_owner(_: &Path, _: &Metadata) {}
