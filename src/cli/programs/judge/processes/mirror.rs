//! Gives a run a working directory of its own, with links to the files of the real one.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use super::system;

/// Paths of files, relative to the working directory.
pub(in crate::programs::judge) type Files = BTreeSet<PathBuf>;

/// Builds a mirror of the working directory below `root`, without the files in `left_out`, and returns its
/// path. The parent folders are mirrored too, so that paths with `..` keep working.
pub(in crate::programs::judge) fn mirror(root: &Path, left_out: &Files) -> io::Result<PathBuf> {
    let here = env::current_dir()?;
    let left_out: BTreeSet<PathBuf> = left_out.iter().map(|file| here.join(file)).collect();
    let above = left_out.iter().flat_map(|file| file.ancestors().skip(1));
    let folders: BTreeSet<&Path> = above.chain(here.ancestors()).collect();
    let likeness = |path: &Path| {
        let relative = path
            .iter()
            .skip(path.ancestors().last().map_or(0, |top| top.iter().count()));
        root.join(relative.collect::<PathBuf>())
    };
    for &folder in &folders {
        fs::create_dir_all(likeness(folder))?;
        // A folder above the working directory may be unreadable.
        for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
            let path = entry.path();
            if !left_out.contains(&path) && !folders.contains(&*path) {
                system::link(&path, &likeness(&path))?;
            }
        }
    }
    Ok(likeness(&here))
}
