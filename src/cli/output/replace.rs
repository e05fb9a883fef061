//! Replaces a file completely, or leaves it unchanged.

use std::fs::{self, File, Metadata, Permissions};
use std::io::{self, ErrorKind, Read, Seek, Write as _};
use std::iter;
use std::path::{self, Path, PathBuf};

use tempfile::{Builder, NamedTempFile};

/// The number of symbolic links in a row that Linux follows.
const LINKS_MAX: usize = 40;

/// Iterates over a path and the symbolic links that it leads through.
pub(super) fn links(file: &Path) -> impl Iterator<Item = PathBuf> {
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

/// Replaces the file or the symbolic link at `target`. Without `permissions`, an existing file keeps its own.
pub(crate) fn write(
    target: &Path,
    contents: &mut (impl Read + Seek),
    permissions: Option<Permissions>,
) -> io::Result<()> {
    let old = fs::symlink_metadata(target).ok().filter(Metadata::is_file);
    let Err(error) = by_renaming(target, old.as_ref(), contents, permissions) else {
        return Ok(());
    };
    // The folder allows no temporary file, the file is a mount point, or it would lose its owner.
    let forbids_renaming = matches!(
        error.kind(),
        ErrorKind::PermissionDenied
            | ErrorKind::ReadOnlyFilesystem
            | ErrorKind::ResourceBusy
            | ErrorKind::CrossesDevices
    );
    if forbids_renaming && old.is_some() {
        contents.rewind()?;
        return in_place(target, contents);
    }
    Err(error)
}

fn by_renaming(
    target: &Path,
    old: Option<&Metadata>,
    contents: &mut impl Read,
    permissions: Option<Permissions>,
) -> io::Result<()> {
    let (mut new, path) = beside(target)?.into_parts();
    // A copy of notes may replace a file that can't be written in place, whose owner then has to change.
    if let Some(old) = old
        && !keep_owner(&new, old)
        && try_out(target).is_ok()
    {
        return Err(ErrorKind::PermissionDenied.into());
    }
    if let Some(permissions) = permissions.or(old.map(Metadata::permissions)) {
        new.set_permissions(permissions)?;
    }
    io::copy(contents, &mut new)?;
    // Waiting for the disk protects the old contents in a power cut. It would slow down a thousand new pictures.
    if old.is_some() {
        new.sync_all()?;
    }
    drop(new);
    Ok(path.persist(target)?)
}

/// Overwrites a file without truncating it first. The old contents so keep their room on a full disk, and are put
/// back after a failure.
fn in_place(target: &Path, contents: &mut impl Read) -> io::Result<()> {
    let old = fs::read(target);
    let mut file = File::options().write(true).open(target)?;
    let error = match io::copy(contents, &mut file) {
        Ok(length) => return file.set_len(length),
        Err(error) => error,
    };
    if let Ok(old) = old {
        file.set_len(old.len() as u64)?;
        file.rewind()?;
        file.write_all(&old)?;
    }
    Err(error)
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

/// Gives the new file the owner and group of the old one. Returns false if the process is not permitted to.
#[cfg(unix)]
fn keep_owner(new: &File, old: &Metadata) -> bool {
    use std::os::unix::fs::{MetadataExt as _, fchown};
    // Some file systems refuse even a change to the same owner.
    let has_same_owner = |new: Metadata| new.uid() == old.uid() && new.gid() == old.gid();
    new.metadata().is_ok_and(has_same_owner)
        || fchown(new, Some(old.uid()), Some(old.gid())).is_ok()
}

#[cfg(not(unix))]
fn keep_owner(_: &File, _: &Metadata) -> bool {
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Failing;

    impl Read for Failing {
        fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
            Err(ErrorKind::StorageFull.into())
        }
    }

    #[test]
    fn a_file_is_overwritten_in_place_completely_or_not_at_all() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("file");
        fs::write(&file, "the old text").unwrap();
        let mut interrupted = "a text that is longer".as_bytes().chain(Failing);
        assert!(in_place(&file, &mut interrupted).is_err());
        assert_eq!(fs::read_to_string(&file).unwrap(), "the old text");
        in_place(&file, &mut "short".as_bytes()).unwrap();
        assert_eq!(fs::read_to_string(&file).unwrap(), "short");
    }
}
