//! The ids in the course's messages, for both simulated runs and real processes.

/// The broadcast address, which also means "no leader is known".
pub(crate) const BROADCAST: &str = "FFFF";

/// The course leaves this many ids unused between the replicas and the clients.
const UNUSED: usize = 16;

/// Returns a replica's id. The course counts from 0, and some implementations rely on that.
pub(crate) fn replica(place: usize) -> String {
    format!("{place:04X}")
}

/// Returns a client's id in a cluster with this many replicas. `place` counts from 0.
pub(crate) fn client(replicas: usize, place: usize) -> String {
    replica(replicas + UNUSED + place)
}

/// Returns a message's field `leader`.
pub(crate) fn leader(place: Option<usize>) -> String {
    place.map_or_else(|| BROADCAST.to_owned(), replica)
}
