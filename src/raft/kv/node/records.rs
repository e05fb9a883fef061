//! Encodes a replica's durable state as records for the disk, and rebuilds that state from stored records.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::config::Identity;
use super::frame::{self, Checksum, Kind};
use super::{BytesError, DiskWrite, NodeError};
use crate::{
    Durable, Entries, Log, LogIndex, NUMBER_MAX, Position, Replica, ReplicaId, Snapshot, Term,
    Write,
};

/// A disk writes this many bytes completely or not at all.
const SECTOR_BYTES: usize = 512;

#[derive(Serialize, Deserialize)]
struct Record {
    node: ReplicaId,
    base: Base,
    term: Term,
    voted_for: Option<ReplicaId>,
    promised_ticks: u32,
    entries: Entries,
}

/// The state to which a record adds its entries.
#[derive(Serialize, Deserialize)]
enum Base {
    /// Like `Start`, in records of version 1.
    Snapshot(Option<Snapshot>),
    /// The record follows the one with this checksum, and keeps the log up to this index.
    Previous { checksum: Checksum, kept: LogIndex },
    /// The record replaces all earlier records. Its log begins after this snapshot, or at index 1.
    Start {
        identity: Identity,
        snapshot: Option<Snapshot>,
    },
}

/// Tracks the changes to the replica's durable state since the last record, so that many steps can be
/// persisted in one record.
#[derive(Debug)]
pub(super) struct Recorder {
    identity: Identity,
    /// The checksum of the last record, or `None` if the next record has to replace all others.
    previous: Option<Checksum>,
    /// The index up to which the stored records agree with the replica's log.
    kept: LogIndex,
    has_changes: bool,
}

impl Recorder {
    pub(super) fn new(identity: Identity) -> Self {
        Self {
            identity,
            previous: None,
            kept: LogIndex(0),
            has_changes: false,
        }
    }

    pub(super) fn note(&mut self, write: &Write) {
        if write.snapshot.is_some() {
            self.previous = None;
        }
        if let Some(index) = write.truncate_after {
            self.kept = self.kept.min(index);
        }
        // A compaction needs no record, because records never hold entries that their snapshot covers.
        self.has_changes |= write.vote.is_some()
            || write.promised_ticks.is_some()
            || write.truncate_after.is_some()
            || !write.append.is_empty();
    }

    /// Returns the write that brings the disk up to date.
    pub(super) fn take(&mut self, replica: &Replica, cluster: u64) -> DiskWrite {
        let durable = replica.durable();
        let (base, kept) = match (self.previous, self.kept) {
            (Some(_), _) if !self.has_changes => return DiskWrite::default(),
            (Some(checksum), kept) => (Base::Previous { checksum, kept }, kept),
            (None, _) => {
                let snapshot = durable.snapshot.clone();
                let covered = covered_by(snapshot.as_ref()).index;
                let identity = self.identity.clone();
                (Base::Start { identity, snapshot }, covered)
            }
        };
        let last = durable.log.last_index();
        let record = Record {
            node: replica.id(),
            base,
            term: durable.term,
            voted_for: durable.voted_for,
            promised_ticks: durable.promised_ticks,
            entries: durable.log.entries(&(kept.next()..last.next())),
        };
        let bytes = frame::encode(Kind::Record, cluster, &record);
        let replaces = self.previous.is_none();
        self.previous = Some(frame::checksum(&bytes));
        self.kept = last;
        self.has_changes = false;
        DiskWrite { bytes, replaces }
    }
}

/// Returns the state that the stored records describe.
pub(super) fn read(stored: &[u8], own: &Identity, node: ReplicaId) -> Result<Durable, NodeError> {
    let cluster = own.fingerprint();
    let mut durable = Durable::default();
    let mut previous = None;
    let mut offset = 0;
    while offset < stored.len() {
        let error = move |cause| NodeError::Record {
            offset,
            cause,
            detail: None,
        };
        let Decoded {
            bytes,
            written_in,
            record,
        } = match first_record(&stored[offset..]) {
            Ok(found) => found,
            Err(cause) if is_torn(stored, offset, cause) => break,
            Err(cause) => return Err(error(cause)),
        };
        if written_in != cluster {
            return Err(NodeError::Record {
                offset,
                cause: BytesError::OtherCluster,
                detail: match &record.base {
                    Base::Start { identity, .. } => own.difference(identity),
                    _ => None,
                },
            });
        }
        if record.node != node {
            return Err(error(BytesError::OtherNode(record.node)));
        }
        apply(record, previous, &mut durable).map_err(error)?;
        previous = Some(frame::checksum(bytes));
        offset += bytes.len();
    }
    Ok(durable)
}

/// A record that was read from the disk.
struct Decoded<'a> {
    /// The record's frame.
    bytes: &'a [u8],
    /// The fingerprint of the cluster in which the record was written.
    written_in: u64,
    record: Record,
}

/// Decodes the first record in `bytes`.
fn first_record(bytes: &[u8]) -> Result<Decoded<'_>, BytesError> {
    let bytes = bytes.get(..frame::length(Kind::Record, bytes)?);
    let bytes = bytes.ok_or(BytesError::Truncated)?;
    let contents = frame::decode(Kind::Record, bytes)?;
    Ok(Decoded {
        bytes,
        written_in: contents.cluster,
        record: contents.value,
    })
}

/// True if a crash during an append explains the unreadable record at `offset`. Such a record was never confirmed.
/// Other damage may have hit a confirmed record, and a node that forgets one can lose committed entries.
fn is_torn(stored: &[u8], offset: usize, cause: BytesError) -> bool {
    match cause {
        // The first record is always written atomically, so a crash can't have torn it.
        _ if offset == 0 => false,
        BytesError::Truncated => true,
        // The record is torn if it is the last one and one of its sectors holds only zeros: the file has
        // grown, but that sector never reached the disk.
        BytesError::Foreign | BytesError::Checksum => {
            let length_at = |at: usize| frame::length(Kind::Record, &stored[at..]);
            if let Ok(length) = length_at(offset) {
                return offset + length == stored.len()
                    && has_empty_sector(stored, offset..stored.len());
            }
            // Zeros further on may belong to a later record, and don't explain a damaged header.
            has_empty_sector(stored, offset..offset + frame::HEADER_BYTES)
                && (offset..stored.len()).all(|at| length_at(at).is_err())
        }
        _ => false,
    }
}

/// True if a sector that the range touches holds only zeros. Bytes before the range don't count.
fn has_empty_sector(stored: &[u8], range: Range<usize>) -> bool {
    let end = range.end.min(stored.len());
    (range.start / SECTOR_BYTES..end.div_ceil(SECTOR_BYTES)).any(|sector| {
        let start = range.start.max(sector * SECTOR_BYTES);
        let end = stored.len().min((sector + 1) * SECTOR_BYTES);
        stored[start..end].iter().all(|&byte| byte == 0)
    })
}

fn apply(
    record: Record,
    previous: Option<Checksum>,
    durable: &mut Durable,
) -> Result<(), BytesError> {
    match record.base {
        Base::Snapshot(snapshot) | Base::Start { snapshot, .. } => {
            durable.log = Log::starting_after(covered_by(snapshot.as_ref()));
            durable.snapshot = snapshot;
        }
        Base::Previous { checksum, .. } if previous != Some(checksum) => {
            return Err(BytesError::OutOfOrder);
        }
        Base::Previous { kept, .. } if durable.log.term_at(kept).is_none() => {
            return Err(BytesError::Malformed);
        }
        Base::Previous { kept, .. } => durable.log.truncate_after(kept),
    }
    for entry in &record.entries {
        let last = durable.log.last();
        if entry.index != last.index.next() || entry.index.0 > NUMBER_MAX || entry.term < last.term
        {
            return Err(BytesError::Malformed);
        }
        durable.log.push(entry.clone());
    }
    durable.term = record.term;
    durable.voted_for = record.voted_for;
    durable.promised_ticks = record.promised_ticks;
    Ok(())
}

fn covered_by(snapshot: Option<&Snapshot>) -> Position {
    snapshot.map_or_else(Position::default, |snapshot| snapshot.last)
}
