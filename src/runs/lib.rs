//! Opens, saves and exports runs of the simulator.
//!
//! | module | job |
//! |---|---|
//! | [`entrance`], [`document`] | recognise the kind of a file, and read it |
//! | [`link`] | encodes a run in the fragment of an address |
//! | [`lesson`] | explains a run step by step, and sets tasks in it |
//! | [`findings`] | plays an author's scenario or lesson, and lists its mistakes |
//! | [`case`], [`test_file`], [`table_run`] | open the files of three extras as ordinary runs, without those extras |
//! | [`export`], [`svg`] | write a run in the formats of other tools |
//!
//! This crate serves Raftarium's own programs, and may change in any version. The library is `raftarium-raft`.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

pub mod case;
pub mod document;
pub mod entrance;
pub mod export;
pub mod findings;
pub mod lesson;
pub mod link;
pub mod svg;
pub mod table_run;
pub mod test_file;
