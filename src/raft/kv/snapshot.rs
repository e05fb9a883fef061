//! Encodes the store as a snapshot, which replaces the log entries that built it.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Deserialize;

use super::bounds::StoreBounds;
use super::command::ClientId;
use super::fingerprint;
use super::session::{Client, Sessions};
use super::store::{Store, size};
use crate::flaw::Flaw;
use crate::map::SharedMap;

/// The first byte of a snapshot: the version of its format.
const SNAPSHOT_VERSION: u8 = 1;

/// The first byte of a [`Node`](super::Node)'s snapshot. [`CommandHashes`] and a snapshot of version 1 follow.
const NODE_VERSION: u8 = 2;

/// The hash of the log entry with each client's last applied command.
pub(super) type CommandHashes = BTreeMap<ClientId, u64>;

/// The contents of a snapshot after its version byte. [`Store::snapshot`] writes the fields in this order.
#[derive(Deserialize)]
struct State {
    log_time_us: u64,
    pairs: Vec<(Arc<str>, Arc<str>)>,
    clients: Vec<(ClientId, Client)>,
}

/// The reason why bytes can't be restored as a store with the given bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotASnapshot {
    /// The snapshot has a format version that this library does not know.
    #[error("the snapshot has version {0}, but only versions 1 to {NODE_VERSION} are supported")]
    Version(u8),
    /// No store would write these bytes.
    #[error("the bytes are not a snapshot of the key-value store")]
    Malformed,
    /// The snapshot holds a state that the store's bounds don't allow.
    #[error("the snapshot exceeds the size limits of the key-value store")]
    OutOfBounds,
}

impl Store {
    /// Encodes the store's whole state, except its bounds, as bytes. Two stores with the same bounds are
    /// equal if and only if their snapshots are.
    pub fn snapshot(&self) -> Arc<[u8]> {
        self.encode_after(Vec::new())
    }

    /// Rebuilds a store from its snapshot, or from that of a [`Node`](super::Node).
    ///
    /// # Errors
    /// If no store with these bounds would have written the bytes.
    pub fn restore(snapshot: &[u8], bounds: StoreBounds) -> Result<Self, NotASnapshot> {
        Self::restore_with_hashes(snapshot, bounds, &mut CommandHashes::new())
    }

    pub(super) fn snapshot_with_hashes(&self, hashes: &CommandHashes) -> Arc<[u8]> {
        let mut head = vec![NODE_VERSION];
        postcard::to_extend(hashes, &mut head).expect("hashes are plain data");
        self.encode_after(head)
    }

    /// Like `restore`, but also reads the snapshot's hashes into `hashes`, if it has any.
    pub(super) fn restore_with_hashes(
        mut snapshot: &[u8],
        bounds: StoreBounds,
        hashes: &mut CommandHashes,
    ) -> Result<Self, NotASnapshot> {
        if let [NODE_VERSION, rest @ ..] = snapshot {
            (*hashes, snapshot) =
                postcard::take_from_bytes(rest).map_err(|_| NotASnapshot::Malformed)?;
        }
        Self::decode(snapshot, bounds)
    }

    /// Returns an upper bound on the size of a snapshot with hashes, without encoding it.
    pub(super) fn snapshot_bytes_bound(&self) -> u64 {
        /// The numbers of a client, or those at the start of a snapshot, take at most this many bytes.
        const NUMBERS_BYTES: u64 = 64;
        // The length of a text takes one byte, and at most one more for every 128 bytes.
        let text = self.bytes + self.sessions.answer_bytes();
        let lengths = 2 * self.len() as u64 + text / 128;
        text + lengths + NUMBERS_BYTES * (self.sessions.clients().len() as u64 + 1)
    }

    fn encode_after(&self, mut bytes: Vec<u8>) -> Arc<[u8]> {
        bytes.push(SNAPSHOT_VERSION);
        let none = SharedMap::default();
        let clients = if self.flaws.has(Flaw::SnapshotWithoutSessions) {
            &none
        } else {
            self.sessions.clients()
        };
        let state = (self.log_time_us, &self.pairs, clients);
        postcard::to_extend(&state, &mut bytes).expect("a store is plain data");
        bytes.into()
    }

    fn decode(snapshot: &[u8], bounds: StoreBounds) -> Result<Self, NotASnapshot> {
        let (&version, state) = snapshot.split_first().ok_or(NotASnapshot::Malformed)?;
        if version != SNAPSHOT_VERSION {
            return Err(NotASnapshot::Version(version));
        }
        let State {
            log_time_us,
            pairs,
            clients,
        } = postcard::from_bytes(state).map_err(|_| NotASnapshot::Malformed)?;
        let bytes = pairs.iter().map(|(key, value)| size(key, value)).sum();
        let within = |(key, value): &(Arc<str>, Arc<str>)| {
            key.len() <= as_usize(bounds.key_bytes_max)
                && value.len() <= as_usize(bounds.value_bytes_max)
        };
        if bytes > u64::from(bounds.bytes_max) || !pairs.iter().all(within) {
            return Err(NotASnapshot::OutOfBounds);
        }
        let fingerprint = pairs.iter().fold(0, |all, (key, value)| {
            all ^ fingerprint::of_pair(key, value)
        });
        let sessions = Sessions::new(
            clients,
            log_time_us,
            bounds.session_expiry_us,
            bounds.sessions_max,
        )
        .ok_or(NotASnapshot::OutOfBounds)?;
        let store = Self {
            bounds,
            flaws: bounds.flaw.into(),
            log_time_us,
            pairs: pairs.into_iter().collect(),
            bytes,
            sessions,
            fingerprint,
        };
        // Accept only the canonical encoding. This rejects unsorted or duplicate items, overlong numbers and
        // trailing bytes.
        if *store.snapshot() != *snapshot {
            return Err(NotASnapshot::Malformed);
        }
        Ok(store)
    }
}

fn as_usize(number: u32) -> usize {
    usize::try_from(number).expect("it is no larger than a usize")
}

#[cfg(test)]
mod tests {
    use super::super::testing::{at, delete, get, logged, put, value};
    use super::super::{Answer, Logged};
    use super::*;

    const BOUNDS: StoreBounds = StoreBounds {
        session_expiry_us: 1_000,
        sessions_max: 3,
        key_bytes_max: 4,
        value_bytes_max: 4,
        bytes_max: 12,
        flaw: None,
    };

    /// Returns a log that produces key-value pairs, open sessions, an expired session and a refused one.
    fn log() -> Vec<Logged> {
        vec![
            at(5, 9, 1, 1, put("old", "1")),
            at(2_000, 1, 1, 1, put("b", "1")),
            at(2_001, 2, 4, 7, get("old")),
            at(2_002, 3, 1, 1, delete("old")),
            at(2_003, 4, 1, 1, put("c", "1")),
            at(2_004, 1, 1, 2, put("a", "four")),
            at(2_005, 1, 1, 3, put("b", "seven")),
            at(2_006, 1, 2, 4, put("much", "more")),
        ]
    }

    fn store(log: &[Logged]) -> Store {
        let mut store = Store::new(BOUNDS);
        for logged in log {
            store.apply(logged);
        }
        store
    }

    fn restore(bytes: &[u8]) -> Result<Store, NotASnapshot> {
        Store::restore(bytes, BOUNDS)
    }

    #[test]
    fn a_store_is_restored_from_its_snapshot_at_every_point_of_the_log() {
        let log = log();
        for cut in 0..=log.len() {
            let before = store(&log[..cut]);
            let mut after = restore(&before.snapshot()).expect("it is a snapshot");
            assert_eq!(after, before);
            // The restored store answers the rest of the log like the original.
            let mut went_on = before;
            for logged in &log[cut..] {
                assert_eq!(after.apply(logged), went_on.apply(logged));
            }
            assert_eq!(after, went_on);
            assert_eq!(after.snapshot(), went_on.snapshot());
        }
    }

    #[test]
    fn a_retry_after_a_restore_gets_its_first_answer() {
        let mut before = Store::new(BOUNDS);
        let read = logged(1, 1, get("x"));
        assert_eq!(before.apply(&read), value(None));
        before.apply(&logged(2, 1, put("x", "1")));
        let mut after = restore(&before.snapshot()).expect("it is a snapshot");
        assert_eq!(after.apply(&read), value(None));
        assert_eq!(after.apply(&logged(2, 1, put("x", "1"))), Answer::Written);
        assert_eq!(after, before);
    }

    /// Before each entry of a log, a second store is restored from a snapshot of the first. Both then apply
    /// the entry, and must give the same answer and expire the same sessions.
    #[test]
    fn sessions_expire_in_step_wherever_a_replica_began() {
        let log: Vec<Logged> = (0..200)
            .map(|n| {
                let client = u16::try_from(n * n % 7).expect("it is small") + 1;
                let session = u32::try_from(n / 20).expect("it is small") + 1;
                at(n * 170 % 1_900 + n * 60, client, session, n, get("x"))
            })
            .collect();
        let mut whole = Store::new(BOUNDS);
        let mut expired = 0;
        for (cut, logged) in log.iter().enumerate() {
            let mut restored = restore(&whole.snapshot()).expect("it is a snapshot");
            let answer = whole.apply(logged);
            expired += u32::from(answer == Answer::Expired);
            assert_eq!(restored.apply(logged), answer, "entry {cut}");
            assert_eq!(restored.snapshot(), whole.snapshot(), "entry {cut}");
        }
        assert!((10..190).contains(&expired), "{expired} answers");
    }

    /// Stores that differ in their pairs, their sessions or their log time have different snapshots and
    /// different fingerprints.
    #[test]
    fn stores_are_equal_if_and_only_if_their_bytes_are() {
        let log = log();
        let mut stores: Vec<Store> = (0..=log.len()).map(|cut| store(&log[..cut])).collect();
        // The same key-value pairs, but written by another client, in another session, with another sequence
        // number, or at another time.
        stores.extend([
            store(&[at(1, 1, 1, 1, put("x", "1"))]),
            store(&[at(1, 2, 1, 1, put("x", "1"))]),
            store(&[at(1, 1, 2, 1, put("x", "1"))]),
            store(&[at(1, 1, 1, 2, put("x", "1"))]),
            store(&[at(2, 1, 1, 1, put("x", "1"))]),
        ]);
        for (a, one) in stores.iter().enumerate() {
            for (b, other) in stores.iter().enumerate() {
                assert_eq!(one == other, a == b, "{a} and {b}");
                assert_eq!(one.snapshot() == other.snapshot(), a == b, "{a} and {b}");
                let same = one.fingerprint() == other.fingerprint();
                assert_eq!(same, a == b, "{a} and {b}");
            }
        }
    }

    /// Snapshots are sent over the network and stored on disk, so their format is pinned.
    #[test]
    fn the_bytes_of_a_snapshot_are_pinned() {
        let store = store(&[at(300, 1, 3, 2, put("x", "yz"))]);
        assert_eq!(
            store.snapshot()[..],
            [
                1, // version
                0xac, 2, // log time
                1, 1, b'x', 2, b'y', b'z', // pairs
                1, 1, 3, 1, 2, 0, 0xac, 2, // clients: session, sequence, answer, time
            ]
        );
    }

    #[test]
    fn a_truncated_or_extended_snapshot_is_refused() {
        let bytes = store(&log()).snapshot();
        for cut in 0..bytes.len() {
            assert_eq!(
                restore(&bytes[..cut]).err(),
                Some(NotASnapshot::Malformed),
                "{cut} bytes"
            );
        }
        let longer = [&bytes[..], &[0]].concat();
        assert_eq!(restore(&longer).err(), Some(NotASnapshot::Malformed));
        let other = [&[3], &bytes[1..]].concat();
        assert_eq!(restore(&other).err(), Some(NotASnapshot::Version(3)));
    }

    /// A snapshot with one byte changed is either rejected, or restores to a store that writes exactly those
    /// bytes.
    #[test]
    fn no_bytes_restore_to_a_store_that_would_write_others() {
        let bytes = store(&log()).snapshot();
        let mut restored = 0;
        for place in 0..bytes.len() {
            for byte in 0..=u8::MAX {
                let mut bent = bytes.to_vec();
                bent[place] = byte;
                if let Ok(store) = restore(&bent) {
                    assert_eq!(*store.snapshot(), *bent);
                    restored += 1;
                }
            }
        }
        assert!(restored > bytes.len(), "each true byte is one");
    }

    #[test]
    fn keys_out_of_order_are_no_snapshot() {
        let twice = [1, 0, 2, 1, b'x', 0, 1, b'x', 0, 0];
        assert_eq!(restore(&twice).err(), Some(NotASnapshot::Malformed));
        let backwards = [1, 0, 2, 1, b'y', 0, 1, b'x', 0, 0];
        assert_eq!(restore(&backwards).err(), Some(NotASnapshot::Malformed));
        let forwards = [1, 0, 2, 1, b'x', 0, 1, b'y', 0, 0];
        assert_eq!(restore(&forwards).map(|store| store.len()), Ok(2));
    }

    #[test]
    fn a_snapshot_beyond_the_bounds_is_refused() {
        let bytes = store(&log()).snapshot();
        let refused = |bounds| Store::restore(&bytes, bounds).err();
        assert_eq!(refused(BOUNDS), None);
        // A store that is exactly full is accepted.
        let full = StoreBounds {
            bytes_max: 7,
            ..BOUNDS
        };
        assert_eq!(refused(full), None);
        for bounds in [
            StoreBounds {
                session_expiry_us: 4,
                ..BOUNDS
            },
            StoreBounds {
                sessions_max: 2,
                ..BOUNDS
            },
            StoreBounds {
                key_bytes_max: 0,
                ..BOUNDS
            },
            StoreBounds {
                value_bytes_max: 3,
                ..BOUNDS
            },
            StoreBounds {
                bytes_max: 6,
                ..BOUNDS
            },
        ] {
            assert_eq!(
                refused(bounds),
                Some(NotASnapshot::OutOfBounds),
                "{bounds:?}"
            );
        }
        // A session whose last use is later than the log time.
        let late = [1, 0, 0, 1, 1, 1, 1, 1, 0, 9];
        assert_eq!(restore(&late).err(), Some(NotASnapshot::OutOfBounds));
    }
}
