//! `raftarium scenarios`: lists the shipped scenarios.

use std::io::Write;

use raftarium_sim::scenario::{demonstrations, shipped};

use super::{CliError, Exit, did_you_mean};

pub(super) fn run(out: &mut impl Write) -> Result<Exit, CliError> {
    for shipped in shipped() {
        writeln!(out, "{:26} {}", shipped.name, shipped.title)?;
    }
    for shipped in demonstrations() {
        writeln!(out, "{:26} FLAWED: {}", shipped.name, shipped.title)?;
    }
    Ok(Exit::Clean)
}

/// Returns a "did you mean" suffix with a similar scenario name for an error message, or an empty string.
pub(super) fn near(name: &str) -> String {
    let shipped = shipped().iter().chain(demonstrations());
    did_you_mean(name, shipped.map(|shipped| shipped.name))
}
