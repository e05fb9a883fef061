//! The configuration of a node.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::NodeError;
use crate::kv::StoreBounds;
use crate::{Config, Membership, ReplicaId, Settings};

/// The largest id of a node.
pub const ID_MAX: u16 = 1_023;

/// The largest `store_bytes_max`, and the largest `answer_bytes_max`. Both together fit into a snapshot.
const STORE_BYTES_MAX: u32 = 64 * 1024 * 1024;

/// A command takes at most this many bytes in addition to its key and values.
const COMMAND_OVERHEAD_BYTES: u64 = 64;

/// The configuration of a node.
///
/// `cluster`, `voters`, `key_bytes_max`, `value_bytes_max` and `store_bytes_max` identify the cluster. They
/// must be the same on all nodes and at every start: a node refuses messages and records that were written
/// with other values.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeConfig {
    /// The name of the cluster. Choose a new name whenever you start afresh, so that old disks are refused.
    pub cluster: String,
    /// The id of this node, from 0 to 1,023.
    pub id: ReplicaId,
    /// The voters with which the cluster began. A node that joins later is not among them.
    pub voters: BTreeSet<ReplicaId>,
    /// The settings of the protocol. By default, `pre_vote` and `check_quorum` are on, and every message fits
    /// into a UDP datagram (65,507 bytes).
    pub settings: Settings,
    /// If true, the default, a candidate with an outdated log fetches the missing entries from the voters that
    /// refused it. Turn off this field, `settings.pre_vote` and `settings.check_quorum` for the paper's elections.
    pub candidates_catch_up: bool,
    /// The number of applied entries after which the node takes a snapshot. With `None`, the default, it takes one
    /// when the log has grown by the size of the last snapshot, and by at least 256 KiB.
    pub snapshot_entries: Option<u32>,
    /// The maximum number of requests that may wait for a reply. The default is 1,024.
    pub requests_max: u32,
    /// The maximum length of a key, in bytes. The default is 256.
    pub key_bytes_max: u32,
    /// The maximum length of a value, in bytes. The default is 4,096.
    pub value_bytes_max: u32,
    /// The maximum size of all keys and values together, in bytes. The default is 16 MiB, and the limit is 64
    /// MiB.
    pub store_bytes_max: u32,
    /// The maximum size of the values that sessions keep, in bytes. A session keeps its last answer, and that of a
    /// failed compare-and-set holds the value that was found. The default is 16 MiB, and the limit is 64 MiB.
    pub answer_bytes_max: u32,
}

/// The fields of a configuration that identify the cluster. Stored records hold them and their hash, so the
/// encoding must never change.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Identity {
    cluster: String,
    voters: BTreeSet<ReplicaId>,
    key_bytes_max: u32,
    value_bytes_max: u32,
    store_bytes_max: u32,
}

impl NodeConfig {
    /// Returns the default configuration for one node of a cluster that began with these voters.
    pub fn new(cluster: &str, id: ReplicaId, voters: impl IntoIterator<Item = ReplicaId>) -> Self {
        Self {
            cluster: cluster.to_owned(),
            id,
            voters: voters.into_iter().collect(),
            settings: Settings {
                pre_vote: true,
                check_quorum: true,
                // A joint configuration takes up to twice the bytes that it counts as.
                bytes_max: 30_000,
                // A snapshot travels one chunk per round trip, so a chunk nearly fills a datagram.
                chunk_bytes: 60_000,
                // The log after a snapshot can be as large as the store, and grows while the snapshot travels.
                catch_up_bytes: 2 * u64::from(STORE_BYTES_MAX),
                ..Settings::default()
            },
            candidates_catch_up: true,
            snapshot_entries: None,
            requests_max: 1_024,
            key_bytes_max: 256,
            value_bytes_max: 4_096,
            store_bytes_max: 16 * 1024 * 1024,
            answer_bytes_max: 16 * 1024 * 1024,
        }
    }

    pub(super) fn validate(&self) -> Result<(), NodeError> {
        check_id("id", self.id)?;
        check_voters(&self.voters)?;
        if self.snapshot_entries == Some(0) {
            return Err(NodeError::invalid("snapshot_entries", "must be at least 1"));
        }
        if self.requests_max == 0 {
            return Err(NodeError::invalid("requests_max", "must be at least 1"));
        }
        for (field, bytes) in [
            ("store_bytes_max", self.store_bytes_max),
            ("answer_bytes_max", self.answer_bytes_max),
        ] {
            if bytes > STORE_BYTES_MAX {
                let problem = format!("must be at most {STORE_BYTES_MAX}");
                return Err(NodeError::invalid(field, problem));
            }
        }
        // A compare-and-set holds two values.
        let command_bytes = u64::from(self.key_bytes_max)
            + 2 * u64::from(self.value_bytes_max)
            + COMMAND_OVERHEAD_BYTES;
        let bytes_max = self.settings.uncommitted_bytes_max;
        if command_bytes > bytes_max as u64 {
            let problem = format!(
                "a key and two values may take {command_bytes} bytes, but only {bytes_max} bytes may be uncommitted"
            );
            let field = if self.key_bytes_max / 2 > self.value_bytes_max {
                "key_bytes_max"
            } else {
                "value_bytes_max"
            };
            return Err(NodeError::invalid(field, problem));
        }
        Ok(self.settings.validate().map_err(crate::StartError::from)?)
    }

    pub(super) fn identity(&self) -> Identity {
        Identity {
            cluster: self.cluster.clone(),
            voters: self.voters.clone(),
            key_bytes_max: self.key_bytes_max,
            value_bytes_max: self.value_bytes_max,
            store_bytes_max: self.store_bytes_max,
        }
    }

    /// Returns the size limits of the store. There is room for a session for every possible client id, so
    /// sessions never need to expire.
    pub(super) fn bounds(&self) -> StoreBounds {
        StoreBounds {
            session_expiry_us: 0,
            sessions_max: u32::from(u16::MAX) + 1,
            key_bytes_max: self.key_bytes_max,
            value_bytes_max: self.value_bytes_max,
            bytes_max: self.store_bytes_max,
            flaw: None,
        }
    }

    /// Returns the replica's configuration. Its address book has every id, so that any node can join later.
    pub(super) fn for_replica(&self) -> Config {
        Config {
            id: self.id,
            peers: (0..=ID_MAX).map(ReplicaId).collect(),
            membership: Membership::of_voters(self.voters.iter().copied()),
            settings: self.settings.clone(),
        }
    }
}

impl Identity {
    /// Returns the hash that every message and record carries.
    pub(super) fn fingerprint(&self) -> u64 {
        let bytes = postcard::to_vec(self);
        xxh64(&bytes.expect("the fields are plain data"), 0)
    }

    /// Describes the first field in which the `stored` identity differs from this one.
    pub(super) fn difference(&self, stored: &Self) -> Option<String> {
        let mut fields = stored.fields().into_iter().zip(self.fields());
        let ((name, was), (_, is)) = fields.find(|(stored, own)| stored != own)?;
        Some(format!("{name}: {was} in the record, but {is} now"))
    }

    fn fields(&self) -> [(&'static str, String); 5] {
        let voters: Vec<u16> = self.voters.iter().map(|id| id.0).collect();
        [
            ("cluster", format!("{:?}", self.cluster)),
            ("voters", format!("{voters:?}")),
            ("key_bytes_max", self.key_bytes_max.to_string()),
            ("value_bytes_max", self.value_bytes_max.to_string()),
            ("store_bytes_max", self.store_bytes_max.to_string()),
        ]
    }
}

pub(super) fn check_voters(voters: &BTreeSet<ReplicaId>) -> Result<(), NodeError> {
    match voters.last() {
        Some(&highest) => check_id("voters", highest),
        None => Err(NodeError::invalid("voters", "must not be empty")),
    }
}

fn check_id(field: &'static str, ReplicaId(id): ReplicaId) -> Result<(), NodeError> {
    if id > ID_MAX {
        let problem = format!("an id must be at most {ID_MAX}, not {id}");
        return Err(NodeError::invalid(field, problem));
    }
    Ok(())
}
