//! Raftarium: a Raft-replicated key-value store that runs as a cluster inside a web page.
//!
//! [`raft`], [`sim`] and [`history`] are packages of their own, which this crate re-exports. A newcomer may
//! want to read the modules in this order:
//!
//! - [`raft`]: the protocol. It is pure: no I/O, no clock, and no randomness except its own stream.
//! - [`kv`]: the state machine that the protocol replicates, and its client sessions.
//! - [`sim`]: the world around the replicas: time, network, disks, clients, faults, checkers.
//! - [`history`]: histories of client operations from any source, and the linearizability checker.
//! - [`adversary`]: generates whole worlds from seeds, and injects faults to break them.
//! - [`course`]: runs and grades the test files of the networks course CS3700.
//! - [`lesson`]: lessons, which explain a run step by step and set tasks in it.
//! - [`document`]: detects the kind of a file, and reads it.
//! - [`link`]: encodes a run in the fragment of an address.
//! - [`text`]: describes data in English sentences.
//! - [`rng`]: the only source of randomness.
//! - [`flaw`]: rules that can be broken on purpose.
//!
//! # How data flows
//!
//! ```text
//! frame ── virtual clock advances (speed, pause and step are JavaScript's)
//!   while an event is due:                      JavaScript drives ticks and deliveries
//!      tick     -> simulation.tick(replica)
//!      delivery -> simulation.deliver(message)
//!      faster than a person can follow -> simulation.proceedUntil(moment, most)
//!         World::apply(Action)
//!           Replica::step(Input) -> Effects { write, messages, committed, … }
//!           disk     holds the effects until the write is durable
//!           kv       applies committed commands, answers the client
//!           network  gives each message its latency, loss, duplication; a cut link drops it
//!           checkers look at what changed; a violation is data, never a panic
//!   once: draw(simulation.view())
//! user on the page ── an Action ── simulation.apply(action)      the same entry point
//! ```
//!
//! A native run is the same loop without the frames. The same scenario, seed and actions give the same digest
//! after every event, natively and in every browser.
//!
//! This crate serves Raftarium's own programs, and may change in any version. The library is `raftarium-raft`.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

#[cfg(feature = "adapters")]
#[doc(hidden)]
pub mod adapters;
pub mod adversary;
pub mod course;
pub mod document;
#[doc(hidden)]
pub mod entrance;
pub mod export;
#[doc(hidden)]
pub mod figure;
#[doc(hidden)]
pub mod grading;
#[doc(hidden)]
pub mod lab;
pub mod lesson;
pub mod link;
#[doc(hidden)]
pub mod notes;
#[doc(hidden)]
pub mod story;
#[doc(hidden)]
pub mod svg;
pub mod text;

/// # How soon each flaw is found, and its shortest demonstration
///
/// For each flaw, the table gives the first seed, counting from 1, with which the adversary finds it, and the property
/// that is violated there. At most a thousand seeds are tried. The table then gives the property that the flaw's
/// [demonstration](sim::scenario::demonstrations) violates with every seed, the demonstration's numbers of replicas and
/// actions, and the event and millisecond of the violation. The watchdog reports a lack of progress. A flaw that needs
/// several steps in the right order is found soon because the adversary has a script for it
/// (`src/adversary/nemesis/scripted.rs`). A dash means that the flaw only costs time, and the adversary's time limits
/// are generous enough for it to pass.
///
#[doc = include_str!("../tests/worlds/flaws/pins.md")]
#[doc(inline)]
pub use raftarium_raft::flaw;
pub use raftarium_raft::{self as raft, kv, rng};
pub use {raftarium_history as history, raftarium_sim as sim};

/// The judge with the importers.
#[doc(hidden)]
pub mod judge {
    #[cfg(not(target_family = "wasm"))]
    pub use raftarium_import as import;
    pub use raftarium_judge::*;

    #[cfg(not(target_family = "wasm"))]
    pub use crate::course::processes as course;
}
