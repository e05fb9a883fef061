//! Finds and reads Go code, for `go-test` and for the judge of MIT's lab.

mod code;
pub(super) mod packages;
mod tokens;

pub(super) use code::Code;
pub(super) use tokens::{is_of_name, tokens};
