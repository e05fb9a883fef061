//! The entry points for outside input. Each target is a function of bytes that asserts what must hold for any
//! bytes. The tests beside this folder call the targets with random bytes, and the fuzzer (`fuzz/`) with
//! bytes chosen by coverage.

// Each fuzzer uses only one of the targets.
#![allow(dead_code, unused_imports)]

mod actions;
mod cases;
mod chance;
mod courses;
mod histories;
mod imports;
mod json;
mod links;
mod messages;
mod scenarios;

pub(crate) use actions::{Tally, actions};
pub(crate) use cases::{Came, cases};
pub(crate) use courses::courses;
pub(crate) use histories::histories;
pub(crate) use imports::imports;
pub(crate) use links::links;
pub(crate) use messages::{Reached, messages};
pub(crate) use scenarios::scenarios;
