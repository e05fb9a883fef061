//! The functions that turn a line's names and numbers into a `Statement`. `forms.rs` chooses one for each pattern, so
//! a function may index the values that its patterns require.

pub(super) mod claims;
pub(super) mod events;
pub(super) mod faults;
pub(super) mod members;
