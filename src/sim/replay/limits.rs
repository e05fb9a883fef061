//! The versions and the limits of recordings.

/// Which behaviour worlds have in this version. Whoever has to change what happens in a world raises it, and
/// keeps the old way as a switch beside the rule, for recordings and links of the behaviours before: from 4
/// on they go as they always went.
pub const BEHAVIOUR: u32 = 4;

/// Which form recordings have in this version. Those of older forms are read too.
pub const FORMAT: u32 = 2;

/// A recording has at most this many branches, the first included.
pub const BRANCHES_MAX: usize = 256;
/// The name of a branch has at most this many characters.
pub const NAME_CHARS_MAX: usize = 80;
/// About how many bytes of memory the interventions of a timeline may take.
pub(super) const INTERVENTIONS_BYTES_MAX: usize = 32 * 1024 * 1024;
