//! Gives each line a time. One process often has several loggers, which differ in zone, date and precision.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use raftarium_judge::run::{Clock, Role};

use super::lines::{Line, Log};
use super::statement::Event;
use crate::draft::Draft;
use crate::text::Parsed;
use crate::time::{self, SECOND_US, STEP_US, ZONE_US};

/// Two adjacent lines count as written at about the same time if their times are at most this far apart,
/// after allowing for different time zones.
const NEAR_US: u64 = 60 * SECOND_US;

/// A timestamp as it is written in a line.
#[derive(Clone, Copy)]
pub(super) struct Stamp {
    us: u64,
    /// The offset east of UTC in which the time is written.
    zone_us: i64,
    /// Identifies the format of the time, and so the logger that wrote it.
    format: u64,
}

impl Stamp {
    /// Returns the time near the start of a line, and the rest of the line.
    pub(super) fn find(line: &str) -> Option<Parsed<'_, Self>> {
        let since_1970 = || time::epoch(line).filter(|it| it.value > 365 * time::DAY_US);
        let Parsed { value: us, rest } = since_1970().or_else(|| time::wall(line))?;
        let written = &line[..line.len() - rest.len()];
        let mut format = DefaultHasher::new();
        // Identify the format by its punctuation. Ignore decimal points, because a logger may omit a fraction
        // that is zero.
        for sign in written.bytes().filter(|sign| b"/-+:=".contains(sign)) {
            sign.hash(&mut format);
        }
        written.ends_with('Z').hash(&mut format);
        // TiKV puts a space before the zone.
        let zoned = rest
            .get(..8)
            .filter(|zone| {
                zone.ends_with(']') && (zone.starts_with(" +") || zone.starts_with(" -"))
            })
            .map(|zone| format!("{written}{}", &zone[1..]));
        let stamp = Self {
            us: zoned
                .as_deref()
                .and_then(time::wall)
                .map_or(us, |time| time.value),
            zone_us: time::zone_us(zoned.as_deref().unwrap_or(written)),
            format: format.finish(),
        };
        Some(Parsed { value: stamp, rest })
    }
}

/// Sets the times of the lines of one file. For each line, `stamps` holds two optional timestamps: the
/// program's own, and that of a log collector such as Docker. Returns the offset of the file's time zone, if
/// the file has times.
pub(super) fn set_times(lines: &mut [Line], stamps: &[[Option<Stamp>; 2]]) -> Option<i64> {
    // A collector may have got the lines long after they were written, so the logger's time is preferred.
    let of_statement = |column: usize| {
        let mut pairs = lines.iter().zip(stamps);
        pairs.find_map(|(line, both)| Some((column, line.statement.as_ref().and(both[column])?)))
    };
    let of_any_line = || stamps.iter().find_map(|both| Some((0, both[0]?)));
    let (column, anchor) = of_statement(0)
        .or_else(|| of_statement(1))
        .or_else(of_any_line)?;
    let stamps = || stamps.iter().map(|both| both[column]);
    let shifts = shifts(stamps().flatten(), anchor.format);
    let own_time = |(line, stamp): (&Line, Option<Stamp>)| {
        let Stamp { us, format, .. } = stamp?;
        let shift = shifts.get(&format).copied();
        Some(us.saturating_add_signed(shift.or(line.statement.as_ref().map(|_| 0))?))
    };
    let own_times: Vec<_> = lines.iter().zip(stamps()).map(own_time).collect();
    let times = time::filled(&own_times).unwrap_or_default();
    let mut latest = BTreeMap::new();
    for ((line, own), mut at_us) in lines.iter_mut().zip(own_times).zip(times) {
        let latest_us = latest.entry(line.writer).or_insert(at_us);
        // If a timestamp is a whole second and the writer's previous line is within that second, use that
        // line's time. etcd 3.4 gives whole seconds to Raft's lines, and microseconds to the lines between
        // them.
        let is_rounded = at_us % SECOND_US == 0 && (at_us..at_us + SECOND_US).contains(latest_us);
        if is_rounded || own.is_none() {
            at_us = *latest_us;
        }
        *latest_us = at_us;
        (line.at_us, line.is_timed) = (at_us, own.is_some());
        line.has_whole_second = own.is_some_and(|us| us % SECOND_US == 0);
    }
    Some(anchor.zone_us)
}

/// Returns, for each timestamp format, the offset that converts its times to the time zone and year of the
/// `anchor` format.
///
/// The offset is the most common one between adjacent lines in the two formats. A format for which no offset
/// is found is left out: it is a date within a text, such as the time of a build.
fn shifts(stamps: impl Iterator<Item = Stamp>, anchor: u64) -> BTreeMap<u64, i64> {
    let mut votes: BTreeMap<(u64, i64), usize> = BTreeMap::from([((anchor, 0), 1)]);
    let mut previous: Option<Stamp> = None;
    for stamp in stamps {
        let (known, other) = match previous.replace(stamp) {
            Some(before) if before.format == stamp.format => continue,
            Some(before) if before.format == anchor => (before, stamp),
            Some(before) if stamp.format == anchor => (stamp, before),
            _ => continue,
        };
        let zone = ZONE_US.cast_signed();
        let difference = known.us.cast_signed() - other.us.cast_signed();
        let shift = (difference + zone / 2).div_euclid(zone) * zone;
        if difference.abs_diff(shift) <= NEAR_US {
            *votes.entry((other.format, shift)).or_default() += 1;
        }
    }
    let mut ranked: Vec<_> = votes.into_iter().collect();
    ranked.sort_by_key(|&((_, shift), count)| (count, shift == 0));
    ranked.into_iter().map(|(choice, _)| choice).collect()
}

/// Sorts the lines of all files by time, and drops the lines of log sources that have no times.
///
/// If a source of Raft statements has no real times, keeps all lines instead, and gives them evenly spaced
/// artificial times. Several files are then first merged by Raft term.
pub(super) fn sort(log: &mut Log, draft: &mut Draft) {
    let mut has_times = vec![false; log.writers.len()];
    for line in &log.lines {
        has_times[line.writer] |= line.is_timed;
    }
    // Some tests write a counter instead of the time. Its values look like times exactly one second apart.
    let is_counter = log.lines.len() > 3
        && (log.lines.windows(2)).all(|pair| pair[0].at_us + SECOND_US == pair[1].at_us);
    if !is_counter && log.statements().all(|it| has_times[it.line.writer]) {
        log.lines.retain(|line| has_times[line.writer]);
        log.lines.sort_by_key(|line| line.at_us);
        draft.zone_us = log.zone_us;
        return;
    }
    draft.run.clock = Clock::Order;
    let first_file = log.writers.first().map(|writer| &writer.file.name);
    if (log.writers.iter()).any(|writer| Some(&writer.file.name) != first_file) {
        draft.note("Not all files have times, so their lines are merged by term. Within a term, only the order of each file's own lines is known.");
        sort_by_term(log);
    }
    for (step, line) in (1..).zip(&mut log.lines) {
        (line.at_us, line.is_timed) = (step * STEP_US, true);
    }
}

/// Sorts the lines by Raft term. Within a term, the leader's lines up to its election win come before all
/// other lines.
fn sort_by_term(log: &mut Log) {
    let mut terms = vec![0; log.writers.len()];
    let mut wins = BTreeMap::new();
    for line in &mut log.lines {
        let term = &mut terms[line.writer];
        if let Some(statement) = &line.statement {
            *term = statement.term.unwrap_or(0).max(*term);
            if statement.event == Event::Becomes(Role::Leader) {
                wins.entry((line.writer, *term)).or_insert(line.number);
            }
        }
        line.at_us = *term;
    }
    log.lines.sort_by_key(|line| {
        let win = wins.get(&(line.writer, line.at_us));
        (line.at_us, win.is_none_or(|&number| line.number > number))
    });
}
