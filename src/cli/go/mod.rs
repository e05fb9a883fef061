//! Finds and reads Go code, for `go-test` and for the judge of MIT's lab.

pub(super) mod packages;
mod tokens;

pub(super) use tokens::{is_of_name, tokens};
