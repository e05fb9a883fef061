//! Passes the last index to send from a story to its [directed](crate::variant::Variant::Directed) leader.
//!
//! The index travels in `window_bytes`, which such a leader does not need, because it sends only probes. Saved runs
//! hold the index there, so this can't change.

use crate::{LogIndex, Settings};

/// The number of lost entries that stands for the whole disk, if a story [wipes](crate::variant::Variant::WipesDisks) any.
pub const WHOLE_DISK: u32 = 1_000_000;

/// Returns the `window_bytes` with which a directed leader sends its log up to `last_index`.
pub fn window_bytes(last_index: LogIndex) -> u32 {
    u32::try_from(last_index.0).unwrap_or(0)
}

/// Returns the index that [`window_bytes`] has put into these settings.
pub(crate) fn last_index(settings: &Settings) -> usize {
    settings.window_bytes
}
