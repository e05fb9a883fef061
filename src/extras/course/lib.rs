//! The test files of the networks course CS3700, in which students build what this project simulates: a
//! replicated key-value store on Raft, judged on correctness, messages, failures, duplicates and latency.
//!
//! A [`TestFile`] gives the number of replicas, the requests and their times, the message loss, the faults,
//! and the criteria for a good result. A [`Run`] applies the file to a [`World`](raftarium_sim::World) and
//! produces an [`Outcome`]. [`Settings`] holds everything that a test file leaves open. A [`Table`] runs many
//! files, each with one [`Choice`] or several, and reports each file's result. The page and the command line
//! show the same table. A [`Grading`] runs the test that a scenario carries, with its totals at each moment.
//!
//! ```
//! use raftarium_course::Run;
//! use raftarium_runs::test_file::{Settings, TestFile, shipped};
//!
//! let (name, json) = shipped()[0];
//! let file = TestFile::from_json(json)?;
//! let outcome = Run::new(file, &Settings::default(), 7, name)?.finish();
//! assert!(outcome.passed());
//! # Ok::<(), raftarium_sim::scenario::ScenarioError>(())
//! ```
//!
//! [`TestFile`]: raftarium_runs::test_file::TestFile
//! [`Settings`]: raftarium_runs::test_file::Settings
//! [`Choice`]: raftarium_runs::test_file::Choice
//!
//! # A run
//!
//! A run lasts `start_wait + lifetime + end_wait` seconds. Request k of n is sent at
//! `start_wait + k · lifetime / n` by a random one of eight clients, which do not wait for earlier answers.
//! With probability `mix` the request is a get of a key that this client has put successfully. If there is no
//! such key, the get becomes a put. A put uses a new key with probability one half, and otherwise a known
//! one. No two clients put under the same key.
//!
//! A client sends to the leader that it last heard of, if that is alive, and otherwise to any live replica.
//! Each answer names the replica that the sender believes to be the leader. A redirected client resends at
//! once, as a new request. A client never retries on its own: a request without an answer is a failure.
//!
//! A get must return the value of the last put that was acknowledged before the get's answer. A linearizable
//! run can break this rule, for example if a new leader commits a put that the old leader never answered.
//!
//! If more gets become puts than the file allows, the course's simulator fails the run. That happens if
//! requests are few, or if no replica answers. Here such a run is reported as unlucky, and does not fail, if
//! the client had sent no put or its puts were only pending. A get that can't be made because an earlier put
//! of its client is never answered does count as a fault.
//!
//! A run ends after `max_packets` messages between replicas. That is reported too, but is no fault: the run
//! is judged by the requests sent until then.
//!
//! Messages between replicas are lost with probability `drops`. Messages to and from clients are never lost.
//! A replica that is killed never comes back. In a partition, a majority (`replicas / 2 + 1`, drawn from all
//! replicas, including dead ones) is cut off from the rest. Clients can reach every replica.
//!
//! # Implementation
//!
//! All requests and events reach the world as actions, so a run is a [`Recording`](raftarium_sim::Recording):
//! a scenario, a seed and interventions. It can be watched and rewound like any other recording, and the
//! world's checkers apply. The answers must also be linearizable, which the course does not check.
//!
//! # Limits
//!
//! A world's client sends one request at a time, so each pending request occupies one of the world's clients.
//! While a thousand requests are pending, further ones are not sent. A client learns a millisecond late that
//! there is no leader. A request does not remember its earlier ids, so a put that was sent twice may be
//! applied twice. The linearizability check allows for that.

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]

mod acknowledged;
pub mod formats;
mod graded;
mod ids;
mod outcome;
#[cfg(not(target_family = "wasm"))]
pub mod processes;
mod row;
mod run;
mod table;
#[cfg(test)]
mod tests;
mod transcript;

pub use graded::{GradedRun, Grading, Limit, Totals, TotalsFrom};
pub use outcome::{Figure, Grade, Outcome, Tally, Tier};
pub use row::{Cell, Next, Row, Standing};
pub use run::Run;
pub use table::{FILES_MAX, FileRuns, Progress, SEEDS_MAX, Table};
pub use transcript::{ClientMessage, MessageType};
