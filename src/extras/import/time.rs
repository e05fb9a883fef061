//! Parses the times of log lines, and estimates times for events that have only an order.

use std::ops::Range;

pub(super) use raftarium_input::time::{
    DAY_US, LAST_US, SECOND_US, STEP_US, filled, fraction, in_order, wall,
};

use super::text::{Parsed, number};

/// Time zones differ by quarters of an hour.
pub(super) const ZONE_US: u64 = 900 * SECOND_US;

/// The time from one moment until another.
#[derive(Clone, Copy)]
pub(super) struct Span {
    pub(super) from_us: u64,
    pub(super) until_us: u64,
}

impl Span {
    pub(super) fn new(from_us: u64, until_us: u64) -> Self {
        Self { from_us, until_us }
    }

    /// Returns the span from the earliest to the latest of these times. If there are none, the span begins at
    /// [`LAST_US`] and ends at 0.
    pub(super) fn of(times: &[u64]) -> Self {
        let moments = times.iter().map(|&us| Self::new(us, us));
        moments.fold(Self::new(LAST_US, 0), Self::joined)
    }

    /// Returns the shortest span that covers both spans.
    pub(super) fn joined(self, other: Self) -> Self {
        Self {
            from_us: self.from_us.min(other.from_us),
            until_us: self.until_us.max(other.until_us),
        }
    }

    /// True if the two spans overlap or touch.
    pub(super) fn overlaps(self, other: Self) -> bool {
        self.from_us <= other.until_us && other.from_us <= self.until_us
    }

    pub(super) fn range(self) -> Range<u64> {
        self.from_us..self.until_us
    }
}

/// Returns a line without its leading date and time. The report has little room for a line, and shows the
/// time anyway.
pub(super) fn past_wall(line: &str) -> &str {
    let is_time = |text: &str| {
        text.bytes()
            .all(|it| it.is_ascii_digit() || b"/-+:., TZ".contains(&it))
    };
    wall(line)
        .map(|time| time.rest)
        .filter(|rest| is_time(&line[..line.len() - rest.len()]))
        .unwrap_or(line)
}

/// Returns the offset east of UTC that the time of day in a line names, or 0 if it names none.
pub(super) fn zone_us(line: &str) -> i64 {
    let offset = || {
        let utc = wall(line)?;
        let (local, _) = line[..line.len() - utc.rest.len()].rsplit_once(['+', '-'])?;
        Some(wall(local)?.value.cast_signed() - utc.value.cast_signed())
    };
    offset().unwrap_or(0)
}

/// Formats the microseconds since a midnight as a time of day, with the number of the day after the first.
pub fn time_of_day(us: u64) -> String {
    let (seconds, ms) = (us % DAY_US / SECOND_US, us % SECOND_US / 1000);
    let time = format!(
        "{:02}:{:02}:{:02}.{ms:03}",
        seconds / 3600,
        seconds / 60 % 60,
        seconds % 60
    );
    match us / DAY_US {
        0 => time,
        days => format!("{time} on day {}", days + 1),
    }
}

/// Parses a time since 1970, in the unit that its size suggests, or any number of seconds with decimals.
/// Returns microseconds and the rest of the text.
pub(super) fn epoch(text: &str) -> Option<Parsed<'_>> {
    let Parsed {
        value: whole,
        rest: after,
    } = number(text)?;
    let Parsed {
        value: decimals,
        rest,
    } = fraction(after);
    let us = match whole.checked_ilog10().unwrap_or(0) {
        18 => whole / 1000,
        15 => whole,
        12 => whole * 1000 + decimals / 1000,
        9 => whole * SECOND_US + decimals,
        0..9 if rest.len() < after.len() => whole * SECOND_US + decimals,
        _ => return None,
    };
    Some(Parsed {
        value: us.min(LAST_US),
        rest,
    })
}

/// Returns the time-zone offset to add to `span` so that it overlaps `onto`, or `None` if none fits. Go logs
/// the local time, and does not name the zone.
pub(super) fn zone_shift(span: Span, onto: Span) -> Option<i64> {
    let zone = ZONE_US.cast_signed();
    let ahead = onto.from_us.cast_signed() - span.from_us.cast_signed();
    let nearest = (ahead + zone / 2).div_euclid(zone) * zone;
    let has_no_date = onto.from_us.min(span.from_us) < 2 * DAY_US;
    [0, nearest].into_iter().find(|&us| {
        let shifted = Span {
            from_us: span.from_us.saturating_add_signed(us),
            until_us: span.until_us.saturating_add_signed(us),
        };
        (has_no_date || us.unsigned_abs() <= 14 * 4 * ZONE_US) && shifted.overlaps(onto)
    })
}

/// If all times are whole seconds, makes equal times distinct by spacing them up to a millisecond apart, and
/// returns true. Otherwise changes nothing.
pub(super) fn spread(times: &mut [u64]) -> bool {
    if times.iter().any(|us| us % SECOND_US != 0) {
        return false;
    }
    for second in times.chunk_by_mut(|one, other| one == other) {
        let step = (SECOND_US / second.len() as u64).min(STEP_US);
        for (place, us) in (0..).zip(second) {
            *us += place * step;
        }
    }
    true
}

/// A position whose time is known.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Anchor {
    pub(super) place: u64,
    pub(super) at_us: u64,
}

impl Anchor {
    pub(super) fn new(place: u64, at_us: u64) -> Self {
        Self { place, at_us }
    }
}

/// Interpolates the times of ordered positions from the few positions whose time is known.
pub(super) struct Scale(Vec<Anchor>);

impl Scale {
    pub(super) fn new(mut known: Vec<Anchor>) -> Self {
        known.sort_unstable();
        known.dedup_by_key(|anchor| anchor.place);
        let mut now = 0;
        for anchor in &mut known {
            now = now.max(anchor.at_us);
            anchor.at_us = now;
        }
        Self(known)
    }

    /// Returns the positions whose time is known, in order.
    pub(super) fn known(&self) -> &[Anchor] {
        &self.0
    }

    pub(super) fn at_us(&self, place: u64) -> u64 {
        let after = self.0.partition_point(|anchor| anchor.place <= place);
        let (one, other) = match self.0[..] {
            [] => (Anchor::new(0, 0), Anchor::new(1, STEP_US)),
            [only] => (only, Anchor::new(only.place + 1, only.at_us + STEP_US)),
            // Outside the known positions, times are extrapolated at the mean rate.
            [first, .., last] if after == 0 || after == self.0.len() => (first, last),
            _ => (self.0[after - 1], self.0[after]),
        };
        let way = (i128::from(place) - i128::from(one.place)) * i128::from(other.at_us - one.at_us);
        let us = i128::from(one.at_us) + way / i128::from(other.place - one.place);
        u64::try_from(us.min(LAST_US.into())).unwrap_or(0)
    }
}
