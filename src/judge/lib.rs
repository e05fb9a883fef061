//! The judge: tests other people's Raft replicas under faults, and explains each failure.
//!
//! The judge plays the network and the clients. It delays, drops and duplicates the replicas' messages, orders kills
//! and pauses, and records everything as a [`Run`]. It checks the clients' answers for linearizability, and any
//! state that the replicas report against the rules of the Raft paper.
//!
//! The judge has no I/O and no clock. Its caller passes in what the replicas print, and executes the judge's
//! commands. The command line does that with processes, and the page with JavaScript. This package does not depend
//! on the simulator.
//!
//! | module | job |
//! |---|---|
//! | [`engine`] | the [`Judge`]: a faulty network and clients, for plain runs, the stages and MIT's lab |
//! | [`lock_step`] | drives a judge in virtual time |
//! | [`run`] | a run as data. A [`Recorder`] writes it, the importers produce it too, and a report shows it |
//! | [`failure`], [`wording`] | a failure as data; its sentences for each audience |
//! | `diagnosis` | narrows the causes of a failure down by the reported states |
//! | [`answers`] | checks the answers, and describes the wrong one in a sentence |
//! | [`raft`] | checks reported terms, votes and logs against the paper |
//! | [`inferred`] | reads terms and leaders from the messages, and explains why a cluster serves nothing |
//! | [`traceback`] | finds the traceback that a replica printed |
//! | [`fields`] | finds the fields of a map that may be cut short, however a language prints it |
//! | [`evidence`] | sums up what passing runs have shown, and what they have not |
//! | [`stages`] | the seven stages in which a learner builds Raft, with their costs |
//! | [`shrink`], [`compare`] | finds a smaller run that fails too; finds where two runs diverge |
//!
//! Replicas that speak the networks course's protocol are judged by `raftarium::course::processes`, beside that
//! course's test files.
//!
//! The Rust interface serves Raftarium's own programs, and may change. The protocols and the JSON of a [`Run`] stay.

#![forbid(unsafe_code)]

mod checks;
mod data;
pub mod engine;
#[cfg(test)]
mod layers;
pub mod mit;
pub mod stages;
pub mod wording;

pub use checks::recorder::Recorder;
pub use checks::{answers, compare, fields, inferred, raft, traceback};
pub use data::output::{LINE_BYTES_MAX, Said};
pub use data::run::Run;
pub use data::settings::{Allowed, Profile, Required, Settings};
use data::text::{counted, listed, whole_number};
pub use data::text::{cut, seconds, short, without_colours};
pub use data::{evidence, failure, run, script};
pub use engine::{Judge, Order, lock_step, shrink};
