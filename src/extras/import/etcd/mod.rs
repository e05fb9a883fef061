//! The state trace of etcd's Raft library. Its log lines are read by `dialects`.

pub(super) mod answers;
mod members;
pub(super) mod trace;

use raftarium_judge::run::Clock;

use super::draft::Draft;
use super::fields::Fields;
use super::time;

/// Returns the text that has a line's time: a JSON field, or else the line itself.
fn written_time(line: &str) -> Option<&str> {
    if !line.trim_start().starts_with('{') {
        return Some(line);
    }
    let fields = Fields::of(line);
    ["ts", "time", "timestamp"]
        .iter()
        .find_map(|it| fields.word(it))
}

/// Returns the offset of a line's time zone, if the line has a time of day or a time since 1970.
fn zone_us(line: &str) -> Option<i64> {
    let written = written_time(line)?;
    let is_of_day = time::wall(written).is_some() || stamp(line)? > 365 * time::DAY_US;
    is_of_day.then(|| time::zone_us(written))
}

/// Returns the time of a line.
fn stamp(line: &str) -> Option<u64> {
    let written = written_time(line)?;
    time::wall(written)
        .or_else(|| time::epoch(written))
        .map(|it| it.value)
}

/// Returns the time of each line of a file. If the file has no real times, the lines are numbered and the
/// draft's clock is set to their order.
fn times(draft: &mut Draft, stamps: &[Option<u64>]) -> Vec<u64> {
    // Tests write a counter in the place of the time.
    let counts = |times: &Vec<u64>| {
        times.len() > 3 && times.windows(2).all(|it| it[0] + time::SECOND_US == it[1])
    };
    time::filled(stamps)
        .filter(|it| !counts(it))
        .unwrap_or_else(|| {
            draft.run.clock = Clock::Order;
            time::in_order(stamps.len())
        })
}
