//! Raftarium: a Raft-replicated key-value store that runs as a cluster inside a web page.
//!
//! [`raft`], [`sim`] and [`history`] are packages of their own, which this crate re-exports. A newcomer may want
//! to read the modules in this order:
//!
//! - [`raft`]: the protocol. Pure: no I/O, no clock, no chance but its own stream.
//! - [`kv`]: the state machine that the protocol replicates, and its client sessions.
//! - [`sim`]: the world around the replicas: time, network, disks, clients, faults, checkers.
//! - [`history`]: what clients were told, from anywhere, and whether it is linearizable.
//! - [`adversary`]: draws whole worlds from seeds, and does all it can to break them.
//! - [`course`]: runs the test files of a university course, and grades them.
//! - [`lesson`]: what a person learns from a run, step by step, with tasks in it.
//! - [`document`]: what kind of file is this?
//! - [`link`]: a run in the fragment of an address.
//! - [`text`]: data in English.
//! - [`rng`]: the one source of chance.
//! - [`flaw`]: rules that can be broken on purpose.
//! - `wasm`: what JavaScript sees. The only room that knows of it, built for wasm only.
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
//! hand on the page ── an Action ── simulation.apply(action)      the same door
//! ```
//!
//! A native run is the same loop without the frames. The same scenario, seed and
//! actions give the same digest after every event, natively and in every browser.
//!
//! # As a dependency
//!
//! The feature `cli`, on by default, is the command line and what only that needs. A crate that
//! wants the library says `default-features = false`. The page's wasm modules are packages of their
//! own, in `src/wasm`.

#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

pub mod adversary;
pub mod course;
pub mod document;
pub mod export;
#[doc(hidden)]
pub mod lab;
pub mod lesson;
pub mod link;
pub mod text;
#[cfg(target_family = "wasm")]
pub mod wasm;

/// # How soon they are found, and how short they can be shown
///
/// The first world, from seed 1 on, in which the adversary finds each flaw, and the property that
/// breaks there; at most a thousand worlds are tried. Then what its
/// [demonstration](sim::scenario::demonstrations) breaks, which holds for every seed: with
/// how many replicas and actions, and in which event and millisecond. Where something never
/// comes, the watchdog says so. A flaw that takes several steps in the right order is found soon
/// because the adversary has a script for it (`src/adversary/nemesis/scripted.rs`). A dash: the flaw only costs time,
/// of which the adversary gives its worlds enough.
///
#[doc = include_str!("../tests/worlds/flaws/pins.md")]
#[doc(inline)]
pub use raftarium_raft::flaw;
pub use raftarium_raft::{self as raft, kv, rng};
pub use {raftarium_history as history, raftarium_sim as sim};

/// The judge with the importers. Its Rust interface serves Raftarium's own programs, and is not promised.
#[doc(hidden)]
pub mod judge {
    #[cfg(not(target_family = "wasm"))]
    pub use raftarium_import as import;
    pub use raftarium_judge::*;

    #[cfg(not(target_family = "wasm"))]
    pub use crate::course::processes as course;
}
