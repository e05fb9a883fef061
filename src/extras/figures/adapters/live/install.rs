//! Copies the script that runs live clusters from the npm package into an author's site. In mdBook, the result is:
//!
//! ```text
//! src/raftarium_files/standalone.js               the script, with its wasm inside
//! src/raftarium_files/THIRD-PARTY-LICENCES.txt    the licences that the script's banner names
//! src/raftarium_files/raftarium.zh-Hans.js        one file for each translation
//! src/raftarium_files/.raftarium-notes            the manifest: a checksum for each file that we wrote
//! ```
//!
//! The files go among the sources, because a generator empties its output folder after our adapter has run.

use std::path::Path;

use crate::adapters::manifest::{Checksums, CopyManifest, MANIFEST};
use crate::adapters::{AdapterError, Host};
use crate::translation::Language;

const FOLDER: &str = "raftarium_files";
/// Unlike the light script, this one is a single file, and also works in a page that is opened from a disk.
/// `www/src/app/notes/live-script.ts` knows its name, and fetches the translations beside it.
const SCRIPT: &str = "standalone.js";
const LICENCES: &str = "THIRD-PARTY-LICENCES.txt";

/// Brings the files up to date, and returns the script's path within `public_folder`.
pub(super) fn install(
    host: &dyn Host,
    package: &Path,
    public_folder: &Path,
) -> Result<String, AdapterError> {
    let folder = public_folder.join(FOLDER);
    update_file(host, package, &folder, Path::new(SCRIPT))?;
    update_file(host, package, &folder, Path::new(LICENCES))?;
    // The first language is English, which is in the script.
    for language in Language::all().skip(1) {
        let name = format!("raftarium.{}.js", language.code);
        update_file(host, package, &folder, Path::new(&name))?;
    }
    Ok(format!("{FOLDER}/{SCRIPT}"))
}

/// Copies one file from the package into the folder. It replaces only a file that the manifest lists as ours.
fn update_file(
    host: &dyn Host,
    package: &Path,
    folder: &Path,
    name: &Path,
) -> Result<(), AdapterError> {
    let source = package.join(name);
    let target = folder.join(name);
    let contents = read(host, &source)?;
    let new = Checksums::of(contents.as_slice())?;
    let mut manifest = CopyManifest::of(host, folder);
    if host.exists(&target) {
        let old = Checksums::of(read(host, &target)?.as_slice())?;
        // `mdbook serve` builds again after every write, and would never stop.
        if old.without_returns == new.without_returns {
            return Ok(());
        }
        if !manifest.lists(name, &old) {
            let reason = "this file is not as Raftarium left it; remove it, or name it as `script`";
            return Err(AdapterError::file(&target, reason));
        }
    }
    host.save(&target, &contents)?;
    manifest.record(name, &new);
    host.save(&folder.join(MANIFEST), manifest.to_json().as_bytes())
}

fn read(host: &dyn Host, file: &Path) -> Result<Vec<u8>, AdapterError> {
    host.read(file)
        .map_err(|error| AdapterError::unread(file, &error))
}
