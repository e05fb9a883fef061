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
//! Its folders are layers, and each imports only those below it. `layers.rs` tests that.
//!
//! | folder | job |
//! |---|---|
//! | [`wording`] | the symptoms' sentences, and the advice for each audience |
//! | [`mit`] | checks a solution of MIT's lab from its RPCs and its `applyCh` |
//! | [`stages`] | the named tests of the seven stages, and those of MIT's lab |
//! | [`engine`] | the [`Judge`]: a faulty network, clients and scripts. [`lock_step`] drives it in virtual time |
//! | `checks` | decides whether a run is correct, and finds the likely cause if it is not |
//! | `data` | [`Settings`], the steps of a [`script`], a [`Run`] and its [`failure`] |
//!
//! The sentences that `checks`, `engine` and `mit` make with `sentence!` are in `text/en`, in a file for each folder.
//! They are not translated, so the page's catalogue omits them.
//!
//! Start with `data/run.rs`, and then read [`Judge::proceed`] and [`Judge::finish`].
//!
//! A run on the command line takes these steps. The first two and the last two are in `src/cli/programs/judge`.
//!
//! | | file | function | step |
//! |---|---|---|---|
//! | 1 | `campaign.rs` | `attempt` | makes the settings for each seed |
//! | 2 | `processes/cluster.rs` | `Cluster::start` | starts a replica's process |
//! | 3 | `engine/mod.rs` | [`Judge::proceed`] | injects the faults, requests and messages that are due |
//! | 4 | `engine/mod.rs` | [`Judge::hear`] | routes a printed message, or records a client's answer |
//! | 5 | `checks/recorder.rs` | `Recorder::line` | checks a state report against Raft's rules |
//! | 6 | `checks/answers/mod.rs` | `judge` | checks the answers for linearizability, and explains a wrong one |
//! | 7 | `checks/diagnosis/mod.rs` | `narrow` | finds the step that failed, and its possible causes |
//! | 8 | `wording/mod.rs` | `Audience::advice` | puts a cause into words for its reader |
//! | 9 | `summary.rs` | `Summary::add` | counts the verdict |
//! | 10 | `report.rs` | `write` | writes the shortest failing run into the viewer |
//!
//! Replicas that speak the networks course's protocol are judged by `raftarium_course::processes`, beside that
//! course's test files.
//!
//! The Rust interface serves Raftarium's own programs, and may change. The protocols and the JSON of a [`Run`] stay.

#![cfg(not(all(test, target_family = "wasm")))]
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
pub use data::text::{cut, short, without_colours};
use data::text::{listed, whole_number};
pub use data::{evidence, failure, run, script};
pub use engine::{Judge, Order, lock_step, shrink};
use raftarium_input::plain::counted;
pub use raftarium_input::plain::seconds;
