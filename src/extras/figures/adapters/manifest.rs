//! The *manifest* lists the files that `raftarium notes --out` has written into a folder, as a JSON object with an entry
//! for each path. A later run may replace or delete a file that still has its checksum, because the author has not
//! edited it.

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::{Xxh64, xxh64};

use super::{AdapterError, Host};

/// The name of the list, in the folder of the copy.
pub(super) const MANIFEST: &str = ".raftarium-notes";

const ALIAS_MARK: char = '#';

/// The files that runs have written into one folder.
pub(super) struct CopyManifest {
    /// The entry of each file, by its path in the folder.
    entries: BTreeMap<String, Entry>,
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Entry {
    /// The paths of the [`Origin`] are relative to the copy, so that they hold in every checkout. The manifest is
    /// published with the copy, so each folder on the way to the root has an [`alias`] in place of its name.
    WithOrigin {
        checksum: String,
        source: String,
        root: String,
    },
    /// The only form that older versions wrote.
    Checksum(String),
}

/// The place from which a file of the copy came, as absolute paths.
#[derive(Clone)]
pub(super) struct Origin {
    /// The file that was copied, or a picture's page.
    pub(super) source: PathBuf,
    /// The folder within which the source must not become private: the private file or folder that the user has named,
    /// or else the folder that holds all notes.
    pub(super) root: PathBuf,
}

impl Origin {
    /// Returns the origin after the root has moved, so that the source has this path.
    pub(super) fn moved_to(&self, source: PathBuf) -> Self {
        let depth = self.source.ancestors().position(|path| path == self.root);
        let root = depth.and_then(|depth| source.ancestors().nth(depth));
        let root = root.unwrap_or(&source).to_owned();
        Self { source, root }
    }
}

impl CopyManifest {
    /// Reads a folder's list. If it is missing or damaged, no file counts as ours.
    pub(super) fn of(host: &dyn Host, folder: &Path) -> Self {
        let json = host.read(&folder.join(MANIFEST)).unwrap_or_default();
        let entries = serde_json::from_slice(&json).unwrap_or_default();
        Self { entries }
    }

    pub(super) fn files(&self) -> impl Iterator<Item = PathBuf> {
        self.entries.keys().map(PathBuf::from)
    }

    /// True if a run wrote these contents into this file. `record` stores the checksum without carriage returns, but a
    /// manifest from an older version of Raftarium has the exact one, so either counts.
    pub(super) fn lists(&self, relative: &Path, contents: &Checksums) -> bool {
        self.entries.get(&key_of(relative)).is_some_and(|entry| {
            let (Entry::WithOrigin { checksum, .. } | Entry::Checksum(checksum)) = entry;
            *checksum == contents.without_returns || *checksum == contents.exact
        })
    }

    /// Returns a file's origin, if it is recorded and its folders can be found. `folder` is the canonical path of the
    /// copy.
    pub(super) fn origin(
        &self,
        folder: &Path,
        relative: &Path,
        names: &mut RealNames,
    ) -> Option<Origin> {
        let Entry::WithOrigin { source, root, .. } = self.entries.get(&key_of(relative))? else {
            return None;
        };
        Some(Origin {
            source: names.restored(&resolved(folder, source)?)?,
            root: names.restored(&resolved(folder, root)?)?,
        })
    }

    pub(super) fn record(&mut self, relative: &Path, contents: &Checksums) {
        let entry = Entry::Checksum(contents.without_returns.clone());
        self.entries.insert(key_of(relative), entry);
    }

    /// Like `record`, with the origin if a relative path leads there. `folder` is the canonical path of the copy.
    pub(super) fn record_with_origin(
        &mut self,
        folder: &Path,
        relative: &Path,
        contents: &Checksums,
        origin: &Origin,
    ) {
        let route_to = |path| route(folder, path, origin);
        let paths = route_to(&origin.source).zip(route_to(&origin.root));
        let Some((source, root)) = paths else {
            return self.record(relative, contents);
        };
        let entry = Entry::WithOrigin {
            checksum: contents.without_returns.clone(),
            source,
            root,
        };
        self.entries.insert(key_of(relative), entry);
    }

    pub(super) fn forget(&mut self, relative: &Path) {
        self.entries.remove(&key_of(relative));
    }

    pub(super) fn to_json(&self) -> String {
        serde_json::to_string_pretty(&self.entries).expect("it has only strings")
    }
}

/// Two checksums of a file's contents.
pub(super) struct Checksums {
    pub(super) exact: String,
    /// This one ignores carriage returns, which Git adds on Windows and removes again.
    pub(super) without_returns: String,
}

impl Checksums {
    pub(super) fn of_file(host: &dyn Host, path: &Path) -> Result<Self, AdapterError> {
        host.open(path)
            .and_then(|file| Self::of(BufReader::new(file)))
            .map_err(|error| AdapterError::unread(path, &error))
    }

    /// Reads in pieces, because notes may include videos.
    pub(super) fn of(mut reader: impl BufRead) -> io::Result<Self> {
        let mut exact = Xxh64::new(0);
        let mut without_returns = Xxh64::new(0);
        loop {
            let piece = reader.fill_buf()?;
            if piece.is_empty() {
                break;
            }
            exact.update(piece);
            for part in piece.split(|&byte| byte == b'\r') {
                without_returns.update(part);
            }
            let length = piece.len();
            reader.consume(length);
        }
        Ok(Self {
            exact: format!("{:016x}", exact.digest()),
            without_returns: format!("{:016x}", without_returns.digest()),
        })
    }
}

/// Spells a path in the same way on every system.
pub(super) fn key_of(relative: &Path) -> String {
    relative.to_string_lossy().replace('\\', "/")
}

/// Returns the path to which a route such as `../a/b.md` leads from a folder, unless it climbs above that path's start.
pub(super) fn resolved(folder: &Path, route: &str) -> Option<PathBuf> {
    let mut path = folder.to_owned();
    for name in route.split('/') {
        match name {
            "" | "." => {}
            ".." => path = path.parent()?.to_owned(),
            _ => path.push(name),
        }
    }
    Some(path)
}

/// Returns the route from a folder to one of an origin's paths, unless they are on two drives or a name is not Unicode.
fn route(folder: &Path, path: &Path, origin: &Origin) -> Option<String> {
    let mut parents = folder.ancestors().filter(|parent| *parent != Path::new(""));
    let steps_up = parents.position(|parent| path.starts_with(parent))?;
    let mut names = vec!["..".to_owned(); steps_up];
    let mut place = folder.ancestors().nth(steps_up)?.to_owned();
    for name in path.strip_prefix(&place).ok()? {
        place.push(name);
        let is_private = origin.root.starts_with(&place) && place != origin.source;
        names.push(if is_private {
            alias(name)
        } else {
            name.to_str()?.to_owned()
        });
    }
    Some(names.join("/"))
}

/// Returns a checksum by which a name can be recognised, but not read.
fn alias(name: &OsStr) -> String {
    let checksum = xxh64(name.to_string_lossy().as_bytes(), 0);
    format!("{ALIAS_MARK}{checksum:016x}")
}

/// Finds the names for which aliases stand, and lists each folder only once.
pub(super) struct RealNames<'a> {
    host: &'a dyn Host,
    /// The folder that holds this run's notes.
    base: &'a Path,
    /// The names in each folder by their aliases, unless the folder forbids a listing.
    listings: BTreeMap<PathBuf, Option<BTreeMap<String, OsString>>>,
}

impl<'a> RealNames<'a> {
    pub(super) fn new(host: &'a dyn Host, base: &'a Path) -> Self {
        Self {
            host,
            base,
            listings: BTreeMap::new(),
        }
    }

    /// Replaces each alias in a path. If no folder has that alias any more, the result does not exist either.
    ///
    /// A folder such as `/home` may forbid a listing. The result is then nothing, unless the base has the name.
    fn restored(&mut self, path: &Path) -> Option<PathBuf> {
        let mut real = PathBuf::new();
        for name in path {
            let written = name.to_string_lossy();
            if !written.starts_with(ALIAS_MARK) {
                real.push(name);
            } else if let Some(known) = self.base.iter().find(|other| alias(other) == written) {
                real.push(known);
            } else {
                let found = self.listing(&real)?.get(&*written);
                real.push(found.map_or(name, OsString::as_os_str));
            }
        }
        Some(real)
    }

    fn listing(&mut self, folder: &Path) -> Option<&BTreeMap<String, OsString>> {
        let list = || {
            let names = match self.host.names_in(folder) {
                Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
                listed => listed.ok()?,
            };
            Some(names.into_iter().map(|name| (alias(&name), name)).collect())
        };
        self.listings
            .entry(folder.into())
            .or_insert_with(list)
            .as_ref()
    }
}
