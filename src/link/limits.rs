//! Which links this version makes and reads.

/// The version of the format that is written.
pub(super) const VERSION: u64 = 1;
/// A link is made of at most so many characters: more than that some programs cut.
pub(crate) const WHOLE_MAX: usize = 8_000;
/// And read of so many, in case another version allows for more.
pub(super) const CHARACTERS_MAX: usize = 65_536;
/// At most so many bytes are inflated, whatever they are deflated to.
pub(super) const BYTES_MAX: usize = 1024 * 1024;
