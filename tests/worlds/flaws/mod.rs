//! Checks that every deliberate flaw is detected, since a checker that has never found anything proves
//! nothing.
//!
//! `hunt` runs the adversary against each flaw, and `demonstrations` plays the shipped scenarios. Their
//! results are pinned in `pins.md`. This command regenerates the table; append a module's name to regenerate
//! only its columns:
//!
//! ```text
//! UPDATE_PINS=1 cargo test --test worlds flaws::
//! ```

mod demonstrations;
pub(crate) mod harm;
mod hunt;
mod pins;
mod switching;

use std::collections::BTreeSet;

use raftarium_adversary::CHECKED;
use raftarium_raft::flaw::Flaw;
use raftarium_sim::property::WATCHED;

/// Nothing else compares the names that a flaw gives with the properties.
#[test]
fn every_flaw_breaks_properties_that_there_are() {
    let all = WATCHED.iter().chain(&CHECKED);
    let names: BTreeSet<&str> = all.map(|property| property.name).collect();
    for flaw in Flaw::all() {
        for name in flaw.caught_by() {
            assert!(names.contains(name), "{}: {name}", flaw.name());
        }
    }
}
