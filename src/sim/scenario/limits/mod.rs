//! The bounds of everything that comes from outside, checked before a world sees it.
//! They keep the world within what a browser can hold, and rule out what has no meaning.

mod action;
mod protocol;
mod scenario;

use std::fmt::Display;
use std::ops::RangeInclusive;

use litemap::LiteMap;
pub(super) use raftarium_raft::NUMBER_MAX;
use raftarium_raft::ReplicaId;

pub use self::action::{validate_action, validate_operation};
use super::ScenarioError;
use super::action::Target;

/// The longest delay, and the latest first tick: one minute.
pub(super) const DELAY_US_MAX: u64 = 60_000_000;
/// The largest cluster, its spares included.
const REPLICAS_MAX: u16 = 51;
pub(super) const MEBIBYTE: u32 = 1024 * 1024;
/// The most clients that work, besides client 1.
pub(super) const WORKING_CLIENTS_MAX: u16 = 1_000;
/// No operation has a longer key, whatever a scenario's store would take.
pub(super) const KEY_BYTES_MAX: u32 = 256;
/// No operation has a longer value.
pub(super) const VALUE_BYTES_MAX: u32 = 4_096;
const ACTIONS_MAX: usize = 10_000;
const TITLE_BYTES_MAX: usize = 256;
pub(super) const STORY_BYTES_MAX: usize = 16 * 1024;

pub(super) type Valid = Result<(), ScenarioError>;

/// What has been named already.
type Seen<T> = LiteMap<T, ()>;

/// The result of checking the field `path`, as seen from outside that field.
fn inside(path: &str, checked: Valid) -> Valid {
    checked.map_err(|error| error.within(path))
}

/// A replica that exists.
pub(super) fn replica(path: &str, ReplicaId(id): ReplicaId, replicas: u16) -> Valid {
    if (1..=replicas).contains(&id) {
        return Ok(());
    }
    Err(ScenarioError::new(
        path,
        format!("there is no replica {id}, only 1 to {replicas}"),
    ))
}

/// The two ends of a link. Two names may come to mean the same replica; that is
/// for the world to refuse.
pub(super) fn apart(path: &str, from: impl Into<Target>, to: impl Into<Target>) -> Valid {
    match (from.into(), to.into()) {
        (Target::Replica(from), Target::Replica(to)) if from == to => Err(ScenarioError::new(
            path,
            format!("{to} has no link to itself"),
        )),
        _ => Ok(()),
    }
}

/// All clocks together tick at most this often in a second of virtual time. Each of their settings may be
/// within its bounds, and what comes of them all far beyond what a browser can hold.
const TICKS_PER_SECOND_MAX: u64 = 10_000_000;

/// Clocks of these rates, by which ticks have this length.
pub(crate) fn clocks_together(
    path: &str,
    tick_us: u64,
    rates_ppm: impl Iterator<Item = u32>,
) -> Valid {
    // A true clock has a rate of a million, and a second a million microseconds.
    let ticks = rates_ppm.map(u64::from).sum::<u64>() / tick_us;
    if ticks <= TICKS_PER_SECOND_MAX {
        return Ok(());
    }
    let fault = format!(
        "all clocks together would tick {ticks} times in a second; at most {TICKS_PER_SECOND_MAX}"
    );
    Err(ScenarioError::new(path, fault))
}

/// The rate of a clock.
pub(super) fn rate(path: &str, rate_ppm: u32) -> Valid {
    within(path, rate_ppm, 1_000..=1_000_000_000)
}

/// A number within its limits.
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

/// A number of things within its limits.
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
