//! The seven stages in which a learner builds Raft. A stage is a choice of faults, requests and requirements for
//! the one judge.
//!
//! A stage is judged in two rounds. Its [`named`] tests each make the situation of one [`Rule`], so that a mistake fails
//! at once and in a few steps. Random runs follow, for the mistakes that no test foresees. Both go by reported
//! states and by answers, so the learner is free to design the messages.
//!
//! A correct design may avoid a test's situation, for example with pre-votes. The test is then not reached, which fails
//! nothing. `tests` guards against both kinds of error: every named test must fail on a planted bug, and several
//! correct designs must pass.
//!
//! MIT's lab reuses four stages as its parts, with the differences in `lab_settings` and [`named::lab`].

pub(crate) mod lab_settings;
pub mod named;

pub use crate::data::costs::{Cost, Mean, Measures};
pub use crate::data::rule::{Rule, Statement};
pub use crate::data::stage::{LOG_MAX, Stage};
