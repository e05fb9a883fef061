//! Decides whether a run is correct, and explains it if it is not.
//!
//! The checks read a run and never steer it, so the engine, the importers and the networks course share them. They are
//! of two kinds, and only the first may fail a run:
//!
//! | verdicts | |
//! |---|---|
//! | `recorder`, [`raft`] | records the replicas' lines, and checks each state report against the paper as it arrives |
//! | [`answers`] | checks the clients' answers at the end |
//!
//! | explanations | |
//! |---|---|
//! | [`inferred`], [`fields`] | guesses terms and leaders from messages of an unknown format |
//! | `diagnosis` | narrows the causes down by the reported states. It knows more than `inferred`, and so runs after it |
//! | `stepping_back` | recognises a leader that searches a follower's log, which also excuses a delay |
//! | [`traceback`], `frames` | finds an exception in a replica's output, and the replica's own frames in it |
//! | [`compare`] | finds the place where two runs of one seed diverge |
//! | `findings` | says what passing runs have shown |
//!
//! A broken rule takes precedence over a wrong answer, and a wrong answer over a stall, because each is nearer to the
//! mistake than the next.

include!(concat!(env!("OUT_DIR"), "/checks.rs"));

pub mod answers;
pub mod compare;
pub(crate) mod diagnosis;
pub mod fields;
mod findings;
mod frames;
pub mod inferred;
pub mod raft;
pub(crate) mod recorder;
pub(crate) mod stepping_back;
pub mod traceback;
