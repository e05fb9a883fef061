//! Encodes and decodes the two commands of a story that have no action of their own.
//!
//! A run's digest covers the bytes of each action, so saved stories need these encodings unchanged. A server decodes
//! an action after the world has hashed it, and passes on only typed values.

use raftarium_raft::LogIndex;
use raftarium_raft::flaw::Flaws;
use raftarium_raft::variant::Variant;

use crate::scenario::Protocol;

/// The `count` of `lose_entries` that stands for the whole disk, in a run with the variant `WipesDisks`.
pub const WHOLE_DISK: u32 = 1_000_000;

/// True if a server with these flaws loses its whole disk when it is told to lose `count` entries.
pub(crate) fn is_whole_disk(count: u32, flaws: Flaws) -> bool {
    count == WHOLE_DISK && flaws.has_variant(Variant::WipesDisks)
}

/// Returns the protocol with which a directed leader sends its log up to `last_index`. The index takes the place of
/// `window_bytes`, which such a leader does not need, because it sends only probes.
pub fn sending_up_to(last_index: LogIndex, protocol: Protocol) -> Protocol {
    Protocol {
        window_bytes: u32::try_from(last_index.0).unwrap_or(0),
        ..protocol
    }
}

/// Returns the index that [`sending_up_to`] has put into `protocol`, or `None` if a server with these flaws is not
/// directed.
pub(crate) fn last_index(protocol: &Protocol, flaws: Flaws) -> Option<LogIndex> {
    let is_directed = flaws.has_variant(Variant::Directed);
    is_directed.then(|| LogIndex(protocol.window_bytes.into()))
}
