//! The observation that fails a run.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/symptom.rs` explain the variants and fields"
)]

use raftarium_sentence::Text;

use super::{
    Absent, Act, Anomaly, Breach, Cause, Contradiction, Earlier, Exchange, LabAct, Names,
    Objection, Problem, Seconds, Stall,
};
use crate::data::script::Step;

/// The observation that fails a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "a failure keeps it in a box")]
pub enum Symptom {
    BrokenRule {
        node: String,
        breach: Breach,
        did: Act,
        at: Seconds,
        though: Objection,
    },
    Lab {
        node: String,
        breach: Breach,
        did: LabAct,
        earlier: Option<Earlier<LabAct>>,
    },
    Replica {
        node: String,
        problem: Problem,
    },
    Stall(Stall),
    /// A step `Expect` or `Forbid` of a named test is not met. `nodes` has the names of all replicas.
    Unmet {
        step: Step,
        /// The mistake that the test provokes.
        cause: Cause,
        nodes: Names,
        waited: Seconds,
    },
    WrongAnswer {
        exchange: Exchange,
        contradiction: Contradiction,
        anomaly: Option<Anomaly>,
        after: Option<Text>,
    },
    MissedCriterion {
        criterion: Criterion,
        figures: String,
    },
    WrongGet {
        node: String,
        mismatch: Mismatch,
        client: String,
        key: String,
        value: String,
        at: Seconds,
        last: String,
        acknowledged: Seconds,
        fault: Option<(Absent, Seconds)>,
    },
}

/// A criterion of a test file of the networks course. Those from `Availability` on give only a warning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Criterion {
    Hello,
    Leader,
    Announcement,
    Stored,
    Messages,
    FirstPuts,
    Answers,
    Availability,
    StableLeader,
    AllAnswers,
    OneLeader,
    OneAnswer,
}

/// The way in which a get differs from what the networks course expects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mismatch {
    Unanswered,
    Overwritten,
    NeverPut,
    Old,
}
