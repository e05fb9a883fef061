//! The reader for whom a failure is put into words.

use super::stage::Stage;

/// The reader of a failure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Audience {
    /// The surroundings of the reader's code.
    pub setup: Setup,
    /// The stage that the reader has reached, if the run belongs to one.
    pub stage: Option<Stage>,
}

/// The surroundings of the code that is judged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Setup {
    /// A program that speaks the protocol itself.
    #[default]
    Program,
    /// A starter of `raftarium new`, whose harness speaks the protocol.
    Starter(Language),
    /// The workbench in the page.
    Page,
    /// MIT's Raft lab.
    MitLab,
    /// The project of the networks course.
    NetworksCourse,
}

/// The language of a starter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "they are names")]
pub enum Language {
    Go,
    JavaScript,
    Python,
}
