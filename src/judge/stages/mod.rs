//! The seven stages in which a learner builds Raft. A stage is a choice of faults, requests and requirements for
//! the one judge.

pub(crate) mod lab_settings;
pub mod named;
#[cfg(test)]
mod tests;

pub use crate::data::costs::{Cost, Mean, Measures};
pub use crate::data::rule::{Rule, Statement};
pub use crate::data::stage::{LOG_MAX, Stage};
