//! The times of log lines, and times for what has only an order.

use super::text::{number, start};

pub(super) const SECOND_US: u64 = 1_000_000;
/// From one event to the next, where only their order is known.
pub(super) const STEP_US: u64 = 1000;
/// No time is later, so that sums of a few can't overflow. It is in the year 2255.
pub(super) const LAST_US: u64 = 1 << 53;
pub(super) const DAY_US: u64 = 86_400 * SECOND_US;
/// Time zones differ by quarters of an hour.
pub(super) const ZONE_US: u64 = 900 * SECOND_US;

/// The time of day near the start of a line, with the date if one stands before it, and the rest of the line.
pub(super) fn wall(line: &str) -> Option<(u64, &str)> {
    let is_time = |it: &[u8]| {
        it[2] == b':'
            && it[5] == b':'
            && [0, 1, 3, 4, 6, 7].iter().all(|&at| it[at].is_ascii_digit())
    };
    let at = start(line, 80).as_bytes().windows(8).position(is_time)?;
    let part = |from: usize| line[at + from..at + from + 2].parse::<u64>().ok();
    let seconds = part(0)? * 3600 + part(3)? * 60 + part(6)?;
    let (us, rest) = fraction(&line[at + 8..]);
    let us = days(&line[..at]).unwrap_or(1) * DAY_US + seconds * SECOND_US + us;
    let (east_us, rest) = zone(rest).unwrap_or((0, rest));
    Some((us.saturating_add_signed(-east_us), rest))
}

/// A line without the date and time that it begins with. A lane has little room, and shows the time anyway.
pub(super) fn past_wall(line: &str) -> &str {
    let is_time = |text: &str| {
        text.bytes()
            .all(|it| it.is_ascii_digit() || b"/-+:., TZ".contains(&it))
    };
    wall(line)
        .map(|it| it.1)
        .filter(|rest| is_time(&line[..line.len() - rest.len()]))
        .unwrap_or(line)
}

/// Decimals in millionths, if the text begins with some, and the rest.
pub(super) fn fraction(text: &str) -> (u64, &str) {
    let after = text.strip_prefix(['.', ',']).unwrap_or_default();
    let count = after.bytes().take_while(u8::is_ascii_digit).count();
    if count == 0 {
        return (0, text);
    }
    let digits = after.bytes().take(count).chain([b'0'; 6]).take(6);
    (
        digits.fold(0, |sum, it| sum * 10 + u64::from(it - b'0')),
        &after[count..],
    )
}

/// `Z`, `+08:00` or `-0500`.
fn zone(text: &str) -> Option<(i64, &str)> {
    if let Some(rest) = text.strip_prefix('Z') {
        return Some((0, rest));
    }
    let (hours, rest) = text.strip_prefix(['+', '-'])?.split_at_checked(2)?;
    let (minutes, rest) = rest.trim_start_matches(':').split_at_checked(2)?;
    let us = (hours.parse::<i64>().ok()? * 60 + minutes.parse::<i64>().ok()?) * 60_000_000;
    Some((if text.starts_with('-') { -us } else { us }, rest))
}

/// The days since 1970 of the date with which a text ends: `2025-03-01`, `2025/03/01` or `Mar 01`.
fn days(text: &str) -> Option<u64> {
    const MONTHS: [&str; 12] = [
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
    ];
    let mut numbers = text
        .rsplit(|it: char| !it.is_ascii_digit())
        .filter_map(|it| it.parse::<u64>().ok());
    let day = numbers.next().filter(|day| (1..=31).contains(day))?;
    let (month, year) = match (numbers.next(), numbers.next()) {
        (Some(month @ 1..=12), Some(year @ 1970..2200)) => (month, year),
        _ => (
            MONTHS.iter().position(|it| text.contains(it))? as u64 + 1,
            2001,
        ),
    };
    // In a year that begins in March, the leap day comes last.
    let (year, month) = (year - u64::from(month < 3), (month + 9) % 12);
    Some(year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469)
}

/// A time since 1970, in the unit that its size suggests, or any number of seconds with decimals.
pub(super) fn epoch(text: &str) -> Option<(u64, &str)> {
    let (whole, after) = number(text)?;
    let (decimals, rest) = fraction(after);
    let us = match whole.checked_ilog10().unwrap_or(0) {
        18 => whole / 1000,
        15 => whole,
        12 => whole * 1000 + decimals / 1000,
        9 => whole * SECOND_US + decimals,
        0..9 if rest.len() < after.len() => whole * SECOND_US + decimals,
        _ => return None,
    };
    Some((us.min(LAST_US), rest))
}

/// A time for each line: one without a time has that of the line before. `None` if no line has one.
pub(super) fn filled(stamps: &[Option<u64>]) -> Option<Vec<u64>> {
    let mut now = stamps.iter().find_map(|it| *it)?;
    let fill = |stamp: &Option<u64>| {
        now = match *stamp {
            // Without a date: the day is the one that puts it nearest to the line before.
            Some(us) if us / DAY_US == 1 => {
                us + (now + DAY_US / 2).saturating_sub(us) / DAY_US * DAY_US
            }
            other => other.unwrap_or(now),
        };
        now
    };
    Some(stamps.iter().map(fill).collect())
}

/// What moves one span of times of day onto another of the same run. Go logs the local time, and does not name the
/// zone.
pub(super) fn zone_shift((from_us, until_us): (u64, u64), onto: (u64, u64)) -> Option<i64> {
    let zone = ZONE_US.cast_signed();
    let ahead = onto.0.cast_signed() - from_us.cast_signed();
    let nearest = (ahead + zone / 2).div_euclid(zone) * zone;
    let has_no_date = onto.0.min(from_us) < 2 * DAY_US;
    [0, nearest].into_iter().find(|&us| {
        (has_no_date || us.unsigned_abs() <= 14 * 4 * ZONE_US)
            && from_us.saturating_add_signed(us) <= onto.1
            && onto.0 <= until_us.saturating_add_signed(us)
    })
}

/// The times of so many events of which only the order is known.
pub(super) fn in_order(count: usize) -> Vec<u64> {
    (1..=count as u64).map(|step| step * STEP_US).collect()
}

/// If all times are whole seconds, spreads the lines of each second over it. Returns whether it did.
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

/// Gives times to the places of an order, from the few whose time is known.
pub(super) struct Scale(Vec<(u64, u64)>);

impl Scale {
    /// From places with their times.
    pub(super) fn new(mut known: Vec<(u64, u64)>) -> Self {
        known.sort_unstable();
        known.dedup_by_key(|(place, _)| *place);
        let mut now = 0;
        for (_, us) in &mut known {
            now = now.max(*us);
            *us = now;
        }
        Self(known)
    }

    /// The places whose time is known, with that time, in order.
    pub(super) fn known(&self) -> &[(u64, u64)] {
        &self.0
    }

    pub(super) fn at_us(&self, place: u64) -> u64 {
        let after = self.0.partition_point(|it| it.0 <= place);
        let (one, other) = match self.0[..] {
            [] => ((0, 0), (1, STEP_US)),
            [only] => (only, (only.0 + 1, only.1 + STEP_US)),
            // Outside of what is known, it goes on at the mean pace.
            [first, .., last] if after == 0 || after == self.0.len() => (first, last),
            _ => (self.0[after - 1], self.0[after]),
        };
        let way = (i128::from(place) - i128::from(one.0)) * i128::from(other.1 - one.1);
        let us = i128::from(one.1) + way / i128::from(other.0 - one.0);
        u64::try_from(us.min(LAST_US.into())).unwrap_or(0)
    }
}
