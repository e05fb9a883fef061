//! Shared support for the test drivers of bare replicas: a replica with its disk, and a state machine. Each
//! driver decides for itself how messages travel and when clocks tick.

mod machine;
mod seeds;
mod server;
mod tally;

pub(crate) use machine::Machine;
pub(crate) use seeds::{has_few_seeds, seeds};
pub(crate) use server::Server;
pub(crate) use tally::tally;
