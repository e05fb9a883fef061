//! The format of messages and records. Numbers are little-endian.
//!
//! | bytes | contents |
//! |---|---|
//! | 4 | `RftM` for a message, `RftR` for a record |
//! | 1 | the version of the format: 1 for a message, and 1 or 2 for a record |
//! | 4 | the length of the body |
//! | 4 | the low half of the XXH64 of the bytes above, so that a damaged length is not mistaken for a torn record |
//! | any | the body: the cluster's fingerprint and the value, in postcard's format |
//! | 8 | the XXH64 of all bytes above |
//!
//! Version 2 has a mark, the byte 0xFF, before every 255 bytes of the body and after the checksum. So every disk
//! sector that a record touches holds several set bits of it, whatever the values are. A sector of zeros was then
//! never written, and no flipped bit can look like one.

use std::borrow::Cow;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::BytesError;

const PLAIN_VERSION: u8 = 1;
const MARKED_VERSION: u8 = 2;
const MARK: u8 = 0xFF;
const BYTES_PER_MARK: usize = 255;
pub(super) const HEADER_BYTES: usize = 13;
const CHECKSUM_BYTES: usize = 8;

#[derive(Clone, Copy)]
pub(super) enum Kind {
    Message,
    Record,
}

impl Kind {
    fn magic(self) -> [u8; 4] {
        match self {
            Self::Message => *b"RftM",
            Self::Record => *b"RftR",
        }
    }

    /// Returns the version in which new frames are written.
    fn version(self) -> u8 {
        match self {
            Self::Message => PLAIN_VERSION,
            Self::Record => MARKED_VERSION,
        }
    }
}

/// The body of a frame.
#[derive(Serialize, Deserialize)]
pub(super) struct Contents<T> {
    /// The fingerprint of the cluster in which the frame was written.
    pub(super) cluster: u64,
    pub(super) value: T,
}

pub(super) fn encode(kind: Kind, cluster: u64, value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(128);
    bytes.resize(HEADER_BYTES, 0);
    let contents = Contents { cluster, value };
    postcard::to_extend(&contents, &mut bytes).expect("the value is plain data");
    if kind.version() == MARKED_VERSION {
        bytes = with_marks(&bytes);
    }
    let length = u32::try_from(bytes.len() - HEADER_BYTES).expect("a body is smaller than 4 GiB");
    bytes[..4].copy_from_slice(&kind.magic());
    bytes[4] = kind.version();
    bytes[5..9].copy_from_slice(&length.to_le_bytes());
    let header_checksum = hash(&bytes[..9]);
    bytes[9..HEADER_BYTES].copy_from_slice(&header_checksum[..4]);
    let checksum = hash(&bytes);
    bytes.extend(checksum);
    bytes.extend(ending(&bytes));
    bytes
}

/// Returns the length of the frame at the start of `bytes`, according to its header.
pub(super) fn length(kind: Kind, bytes: &[u8]) -> Result<usize, BytesError> {
    if !kind.magic().starts_with(&bytes[..bytes.len().min(4)]) {
        return Err(BytesError::Foreign);
    }
    let header: &[u8; HEADER_BYTES] = bytes.first_chunk().ok_or(BytesError::Truncated)?;
    if header[9..] != hash(&header[..9])[..4] {
        return Err(BytesError::Checksum);
    }
    if !(PLAIN_VERSION..=kind.version()).contains(&header[4]) {
        return Err(BytesError::Version(header[4]));
    }
    let body = u32::from_le_bytes([header[5], header[6], header[7], header[8]]) as usize;
    Ok(body.saturating_add(HEADER_BYTES + CHECKSUM_BYTES + ending(header).len()))
}

/// Decodes exactly one frame.
pub(super) fn decode<T: DeserializeOwned>(
    kind: Kind,
    bytes: &[u8],
) -> Result<Contents<T>, BytesError> {
    let frame = bytes.get(..length(kind, bytes)?);
    let frame = frame.ok_or(BytesError::Truncated)?;
    let checked = &frame[..frame.len() - CHECKSUM_BYTES - ending(frame).len()];
    if checksum(frame) != hash(checked) || !frame.ends_with(ending(frame)) {
        return Err(BytesError::Checksum);
    }
    match postcard::take_from_bytes(&body(checked)) {
        Ok((contents, [])) if frame.len() == bytes.len() => Ok(contents),
        _ => Err(BytesError::Malformed),
    }
}

pub(super) type Checksum = [u8; CHECKSUM_BYTES];

/// Returns the checksum at the end of a complete frame.
pub(super) fn checksum(frame: &[u8]) -> Checksum {
    let frame = &frame[..frame.len() - ending(frame).len()];
    *frame.last_chunk().expect("the frame is complete")
}

/// Returns the bytes that follow the checksum in a frame with this header.
fn ending(header: &[u8]) -> &'static [u8] {
    match header[4] {
        MARKED_VERSION => &[MARK],
        _ => &[],
    }
}

/// Copies a header and a body, and adds the body's marks.
fn with_marks(bytes: &[u8]) -> Vec<u8> {
    let (header, body) = bytes.split_at(HEADER_BYTES);
    let pieces = body.chunks(BYTES_PER_MARK);
    let mut marked = Vec::with_capacity(bytes.len() + pieces.len() + CHECKSUM_BYTES + 1);
    marked.extend_from_slice(header);
    for piece in pieces {
        marked.push(MARK);
        marked.extend_from_slice(piece);
    }
    marked
}

/// Returns the body that follows a header, without any marks.
fn body(bytes: &[u8]) -> Cow<'_, [u8]> {
    let (header, body) = bytes.split_at(HEADER_BYTES);
    if header[4] != MARKED_VERSION {
        return body.into();
    }
    let pieces = body.chunks(1 + BYTES_PER_MARK).map(|piece| &piece[1..]);
    pieces.collect::<Vec<_>>().concat().into()
}

fn hash(bytes: &[u8]) -> Checksum {
    xxh64(bytes, 0).to_le_bytes()
}
