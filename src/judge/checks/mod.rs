//! The checks.

pub mod answers;
pub mod compare;
pub(crate) mod diagnosis;
pub mod fields;
mod findings;
pub mod inferred;
pub mod raft;
pub(crate) mod recorder;
pub mod traceback;
