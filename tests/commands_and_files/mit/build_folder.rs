//! Lets the labs of many tests take turns in a few folders. Go's cache knows a package by its path, so in a new folder
//! Go compiles all packages of a lab again, and not only the one that a test has edited.

use std::fs::{self, File};
use std::ops::Deref;
use std::path::{Path, PathBuf};

/// A folder that no other test uses. Dropping it moves its files back, so that they can be read after a failure.
pub(super) struct BuildFolder {
    path: PathBuf,
    origin: PathBuf,
    /// Two checks may run at once, so a mutex would not do.
    _lock: File,
}

impl BuildFolder {
    /// Moves a test's own folder to the first free path.
    pub(super) fn moved_from(origin: PathBuf) -> Self {
        let free = (0..100).find_map(|number| {
            let path = origin.with_file_name(format!("build-{number}"));
            let lock = File::create(path.with_extension("lock")).ok()?;
            lock.try_lock().is_ok().then_some((path, lock))
        });
        let (path, lock) = free.expect("a file can be locked");
        // An interrupted test leaves its files here.
        let _ = fs::remove_dir_all(&path);
        fs::rename(&origin, &path).expect("a folder can be moved");
        Self {
            path,
            origin,
            _lock: lock,
        }
    }
}

impl Deref for BuildFolder {
    type Target = Path;

    fn deref(&self) -> &Path {
        &self.path
    }
}

impl AsRef<Path> for BuildFolder {
    fn as_ref(&self) -> &Path {
        &self.path
    }
}

impl Drop for BuildFolder {
    fn drop(&mut self) {
        let _ = fs::rename(&self.path, &self.origin);
    }
}
