//! The digest: a single hash of everything that has happened in a world so far.
//!
//! The digest is a hash chain. After each action, the action and its effects are hashed, with the previous
//! digest as the seed. Two worlds with the same digest have the same history, and once two runs differ, their
//! digests differ from then on. All numbers are hashed as little-endian bytes of a stated width, in an order
//! that the world fixes, so the digest is the same natively and in every browser.

use serde::Serialize;
use xxhash_rust::xxh64::xxh64;

use super::scenario::action::Action;

#[derive(Clone, Debug)]
pub(super) struct Digest {
    chain: u64,
    /// The bytes recorded for the current action. The buffer is reused to avoid allocations.
    buffer: Vec<u8>,
}

impl Digest {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            chain: xxh64(b"raftarium", seed),
            buffer: Vec::new(),
        }
    }

    pub(super) fn value(&self) -> u64 {
        self.chain
    }

    pub(super) fn add(&mut self, number: u64) {
        self.buffer.extend_from_slice(&number.to_le_bytes());
    }

    /// Adds serialisable data to the digest, in a self-delimiting format.
    pub(super) fn add_data(&mut self, data: &impl Serialize) {
        postcard::to_extend(data, &mut self.buffer).expect("plain data can be written");
    }

    /// Adds an action to the digest: its [tag](Action::tag), followed by its fields.
    pub(super) fn add_action(&mut self, action: &Action) {
        let start = self.buffer.len();
        self.add_data(action);
        // The encoding begins with the variant's index in the enum, which takes one byte because there are
        // fewer than 128 variants. Replace it with the tag, so that the variants can be reordered without
        // changing digests.
        self.buffer[start] = action.tag();
    }

    /// Ends the current action and hashes its recorded bytes into the chain.
    pub(super) fn seal(&mut self) {
        self.chain = xxh64(&self.buffer, self.chain);
        self.buffer.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_digest_depends_on_the_data_and_its_order() {
        let digest_of = |numbers: &[u64]| {
            let mut digest = Digest::new(1);
            for &number in numbers {
                digest.add(number);
                digest.seal();
            }
            digest.value()
        };
        assert_eq!(digest_of(&[1, 2]), digest_of(&[1, 2]));
        assert_ne!(digest_of(&[1, 2]), digest_of(&[2, 1]));
        assert_ne!(digest_of(&[1]), digest_of(&[1, 1]));
        assert_ne!(Digest::new(1).value(), Digest::new(2).value());
    }

    /// The hash function is part of a seed's reproducible result: a change here changes every pinned digest.
    #[test]
    fn the_digest_of_known_data_is_pinned() {
        let mut digest = Digest::new(7);
        digest.add(1);
        digest.add_data(&(2u16, "three"));
        digest.seal();
        assert_eq!(digest.value(), 0xbe64_8b86_9edb_169e);
    }
}
