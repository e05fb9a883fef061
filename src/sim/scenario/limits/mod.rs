//! The limits on all input, which are checked before a world uses it. They keep the world within a browser's
//! memory, and rule out meaningless values.

mod action;
mod protocol;
mod scenario;

use std::fmt::Display;
use std::ops::RangeInclusive;

use litemap::LiteMap;
pub(super) use raftarium_raft::NUMBER_MAX;
use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, sentence};

pub use self::action::{validate_action, validate_operation};
use super::ScenarioError;
use super::action::Target;

include!(concat!(env!("OUT_DIR"), "/refused.rs"));

/// The longest delay, and the latest first tick: one minute.
pub(super) const DELAY_US_MAX: u64 = 60_000_000;
/// The maximum number of replicas, including spares.
const REPLICAS_MAX: u16 = 51;
pub(super) const MEBIBYTE: u32 = 1024 * 1024;
/// The maximum number of workload clients. Client 1 is not one of them.
pub(crate) const WORKING_CLIENTS_MAX: u16 = 1_000;
/// The maximum length of a key in any operation, regardless of the scenario's store settings.
pub(super) const KEY_BYTES_MAX: u32 = 256;
/// The maximum length of a value in any operation.
pub(super) const VALUE_BYTES_MAX: u32 = 4_096;
const ACTIONS_MAX: usize = 10_000;
const TITLE_BYTES_MAX: usize = 256;
const TEST_BYTES_MAX: usize = 256 * 1024;
pub(super) const NARRATION_BYTES_MAX: usize = 16 * 1024;

pub(super) type Valid = Result<(), ScenarioError>;

/// A set of the items listed so far, for detecting duplicates.
type Seen<T> = LiteMap<T, ()>;

/// Prefixes the path of the error in `checked`, if any, with the field `path`.
fn inside(path: &str, checked: Valid) -> Valid {
    checked.map_err(|error| error.within(path))
}

/// Checks that a replica with this number exists.
pub(super) fn replica(path: &str, ReplicaId(id): ReplicaId, replicas: u16) -> Valid {
    if (1..=replicas).contains(&id) {
        return Ok(());
    }
    let fault = format!("there is no replica {id}, only 1 to {replicas}");
    Err(ScenarioError::new(path, fault).in_form(too_few_replicas(replicas)))
}

/// Tells the user of a form that a cluster of this size lacks a replica that the input names.
pub(crate) fn too_few_replicas(replicas: u16) -> Text {
    sentence!(too_few_replicas, count = replicas)
}

/// Checks that the two ends of a link are different replicas. Two names such as "leader" may later resolve to
/// the same replica; the world then refuses the action.
pub(super) fn apart(path: &str, from: impl Into<Target>, to: impl Into<Target>) -> Valid {
    match (from.into(), to.into()) {
        (Target::Replica(from), Target::Replica(to)) if from == to => Err(ScenarioError::new(
            path,
            format!("{to} has no link to itself"),
        )),
        _ => Ok(()),
    }
}

/// The maximum total number of ticks of all clocks in a second of virtual time. Each clock's settings may be
/// within their limits while the total is far more than a browser can handle.
const TICKS_PER_SECOND_MAX: u64 = 10_000_000;

/// Checks that clocks with these rates and this tick length do not tick too often in total.
pub(crate) fn clocks_together(
    path: &str,
    tick_us: u64,
    rates_ppm: impl Iterator<Item = u32>,
) -> Valid {
    // An accurate clock has a rate of one million, and a second has one million microseconds, so the two
    // cancel.
    let ticks = rates_ppm.map(u64::from).sum::<u64>() / tick_us;
    if ticks <= TICKS_PER_SECOND_MAX {
        return Ok(());
    }
    let fault = format!(
        "all clocks together would tick {ticks} times in a second; the limit is {TICKS_PER_SECOND_MAX}"
    );
    Err(ScenarioError::new(path, fault).in_form(sentence!(too_many_ticks)))
}

/// Checks that the rate of a clock is within its limits.
pub(super) fn rate(path: &str, rate_ppm: u32) -> Valid {
    within(path, rate_ppm, 1_000..=1_000_000_000)
}

/// Checks that a number is within `limits`.
pub(super) fn within<T>(path: &str, value: T, limits: RangeInclusive<T>) -> Valid
where
    T: Copy + PartialOrd + Display,
{
    if limits.contains(&value) {
        return Ok(());
    }
    let (min, max) = limits.into_inner();
    Err(ScenarioError::new(
        path,
        format!("must be {min} to {max}, not {value}"),
    ))
}

/// Checks that a count is within `limits`. `things` names the unit in the error message.
pub(super) fn size(
    path: &str,
    number: usize,
    limits: RangeInclusive<usize>,
    things: &str,
) -> Valid {
    if limits.contains(&number) {
        return Ok(());
    }
    let (min, max) = limits.into_inner();
    Err(ScenarioError::new(
        path,
        format!("must be {min} to {max} {things}, not {number}"),
    ))
}
