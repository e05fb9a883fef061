//! The *manifest* lists the files that `raftarium notes --out` has written into a folder, as a JSON object from paths to
//! checksums. A later run may replace a file that still has its checksum, because the author has not edited it.

use std::collections::BTreeMap;
use std::io::{self, BufRead};
use std::path::{Path, PathBuf};

use xxhash_rust::xxh64::Xxh64;

use super::Host;

/// The name of the list, in the folder of the copy.
pub(super) const MANIFEST: &str = ".raftarium-notes";

/// The files that runs have written into one folder.
pub(super) struct CopyManifest {
    /// The checksum of each file, by its path in the folder.
    checksums: BTreeMap<String, String>,
}

impl CopyManifest {
    /// Reads a folder's list. If it is missing or damaged, no file counts as ours.
    pub(super) fn of(host: &dyn Host, folder: &Path) -> Self {
        let json = host.read(&folder.join(MANIFEST)).unwrap_or_default();
        let checksums = serde_json::from_slice(&json).unwrap_or_default();
        Self { checksums }
    }

    pub(super) fn files(&self) -> impl Iterator<Item = PathBuf> {
        self.checksums.keys().map(PathBuf::from)
    }

    /// True if a run wrote these contents into this file. `record` stores the checksum without carriage returns, but a
    /// manifest from an older version of Raftarium has the exact one, so either counts.
    pub(super) fn lists(&self, relative: &Path, contents: &Checksums) -> bool {
        let recorded = self.checksums.get(&key_of(relative));
        recorded == Some(&contents.without_returns) || recorded == Some(&contents.exact)
    }

    pub(super) fn record(&mut self, relative: &Path, contents: &Checksums) {
        let checksum = contents.without_returns.clone();
        self.checksums.insert(key_of(relative), checksum);
    }

    pub(super) fn to_json(&self) -> String {
        serde_json::to_string_pretty(&self.checksums).expect("it has only strings")
    }
}

/// Two checksums of a file's contents.
pub(super) struct Checksums {
    pub(super) exact: String,
    /// This one ignores carriage returns, which Git adds on Windows and removes again.
    pub(super) without_returns: String,
}

impl Checksums {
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
fn key_of(relative: &Path) -> String {
    relative.to_string_lossy().replace('\\', "/")
}
