//! The version and the size limits of links.

/// The version of the format that is written.
pub(super) const VERSION: u64 = 1;
/// The maximum length of a link that this version makes, in characters. Some programs cut longer links.
pub const WHOLE_MAX: usize = 8_000;
/// The maximum length of a link that this version reads. It is larger, in case another version makes longer
/// links.
pub(super) const CHARACTERS_MAX: usize = 65_536;
/// The maximum size of a link's contents after inflating, in bytes.
pub(super) const BYTES_MAX: usize = 1024 * 1024;
