//! Reads the test files of the networks course CS3700, and plans their requests. `raftarium-course` runs and grades them.
//!
//! This module reads every file that the course's simulator reads, and more: see [`TestFile::from_json`]. A
//! field that is ignored, or interpreted differently from the course's simulator, gets a remark.
//!
//! A test file can [be used](TestFile::scenario) as a scenario. Its requests and events then become
//! timed actions with the world's own clients. Those clients follow redirects by themselves, send one request
//! at a time, and retry if no answer arrives. So the scenario is only for watching, and the figures come from
//! a graded run.

mod choice;
mod clients;
mod decimal;
mod file;
mod graded;
mod plan;
mod settings;
mod shipped;
mod watch;

pub use choice::{Choice, Reads};
pub use clients::{Clients, Turn, choose};
pub use decimal::Decimal;
pub use file::{Event, EventKind, TestFile};
pub use plan::{Plan, Planned, Scheduled, majority, plan};
pub use settings::{CLIENTS, Settings};
pub use shipped::shipped;
