//! A node's folder. Every change is synced before its function returns.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{self, Path, PathBuf};
use std::time::UNIX_EPOCH;

use anyhow::{Context, Result};
use raftarium_raft::kv::node::DiskWrite;

const RECORDS: &str = "records";

pub(crate) struct Disk {
    /// The file with the node's records.
    pub(crate) records: PathBuf,
    /// A session number that is higher than those of all earlier starts.
    pub(crate) session: u32,
    _lock: File,
}

impl Disk {
    pub(crate) fn exists(folder: &Path) -> bool {
        folder.join(RECORDS).exists()
    }

    /// Makes the folder of a new node, which has no records yet.
    pub(crate) fn create(folder: &Path) -> io::Result<()> {
        let folder = path::absolute(folder)?;
        let new_folders: Vec<_> = folder.ancestors().take_while(|it| !it.exists()).collect();
        fs::create_dir_all(&folder)?;
        new_folders.into_iter().try_for_each(sync_name)?;
        let records = folder.join(RECORDS);
        File::create_new(&records)?.sync_all()?;
        sync_name(&records)
    }

    pub(crate) fn open(folder: &Path) -> Result<Self> {
        let folder = path::absolute(folder)?;
        let lock = File::create(folder.join("lock"))?;
        lock.try_lock().context("another process uses it")?;

        let path = folder.join("session");
        let last = match String::from_utf8_lossy(&read(&path)?).trim() {
            "" => 0,
            text => text
                .parse::<u32>()
                .context("the file `session` is damaged")?,
        };
        // The file covers a clock that was set back, and the clock covers a folder that was deleted.
        let session = u32::try_from(UNIX_EPOCH.elapsed()?.as_secs().max(u64::from(last) + 1))?;
        replace(&path, session.to_string().as_bytes())?;
        Ok(Self {
            records: folder.join(RECORDS),
            session,
            _lock: lock,
        })
    }

    pub(crate) fn load(&self) -> io::Result<Vec<u8>> {
        fs::read(&self.records)
    }

    pub(crate) fn save(&self, write: &DiskWrite) -> io::Result<()> {
        if write.replaces {
            replace(&self.records, &write.bytes)?;
        } else if !write.bytes.is_empty() {
            let mut file = File::options().append(true).open(&self.records)?;
            file.write_all(&write.bytes)?;
            file.sync_data()?;
        }
        Ok(())
    }
}

/// Reads a file. A missing file counts as empty.
fn read(path: &Path) -> io::Result<Vec<u8>> {
    match fs::read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
        read => read,
    }
}

/// Replaces a file atomically.
fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let new = path.with_extension("new");
    let mut file = File::create(&new)?;
    file.write_all(bytes)?;
    file.sync_all()?;
    fs::rename(new, path)?;
    sync_name(path)
}

/// Makes a new name durable. On Unix, that takes a sync of the folder that holds the name.
fn sync_name(path: &Path) -> io::Result<()> {
    match path.parent() {
        Some(folder) if cfg!(unix) => File::open(folder)?.sync_all(),
        _ => Ok(()),
    }
}
