//! Reads the time at the start of each line, and puts the lines of a log on one clock.
//!
//! A clock is used only if its stamps have a unit, or if the length of the test leaves only one unit. Otherwise the
//! lines keep their order and have no times.

use raftarium_judge::run::Clock;

use super::thresholds::{
    COVERED_PERCENT, DISORDER_US, NEARLY_ALL_PERCENT, SET_BACK_MAX_US, SET_UP_US, STAMP_BYTES_MAX,
    UNSTAMPED_MAX_US,
};
use super::words;
use super::writer::past_tags;
use crate::draft::Draft;
use crate::text::{Parsed, number};
use crate::time::{self, DAY_US, LAST_US, SECOND_US};

/// The units that a timestamp without a unit may have: each in microseconds, with its name. The first is that
/// of the logger in MIT 6.824.
const UNITS: [(u64, &str); 4] = [
    (100, "tenths of a millisecond"),
    (1000, "milliseconds"),
    (10, "hundredths of a millisecond"),
    (1, "microseconds"),
];
/// The number of digits in the zero-padded timestamps of MIT 6.824's logger.
const COURSE_DIGITS: usize = 6;

/// The time of a line as it is written.
#[derive(Clone, Copy)]
pub(super) struct Stamp {
    pub(super) form: Form,
    /// The time in microseconds, or in an unknown unit for [`Form::Count`].
    pub(super) value: u64,
    /// The offset east of UTC in which a time of day is written.
    zone_us: i64,
}

/// A way to write times. Only stamps of one form can be compared.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Form {
    /// A time of day.
    Wall { has_date: bool, has_zone: bool },
    /// The time since the process began, with a unit.
    Elapsed,
    /// A number with decimals and without a unit, read as seconds.
    Decimal,
    /// A whole number without a unit.
    Count { is_padded: bool },
}

/// A line's stamp, and the text after it.
pub(super) struct Split<'a> {
    pub(super) stamp: Option<Stamp>,
    pub(super) rest: &'a str,
}

/// Splits a line after its stamp.
pub(super) fn split(line: &str) -> Split<'_> {
    // A time after a server's name is part of what the server says.
    let wall = time::wall(line).filter(|Parsed { rest, .. }| {
        let head = &line[..line.len() - rest.len()];
        let spaced = words::spaced(head);
        let words: Vec<&str> = spaced.split_whitespace().collect();
        head.len() <= STAMP_BYTES_MAX && words::servers(&words).next().is_none()
    });
    let Some(Parsed { value: us, rest }) = wall else {
        let found = elapsed(line).or_else(|| elapsed(past_tags(line)));
        return found.unwrap_or(Split {
            stamp: None,
            rest: line,
        });
    };
    let clock = line[..line.len() - rest.len()].rsplit([' ', 'T']).next();
    let form = Form::Wall {
        has_date: us >= 2 * DAY_US,
        has_zone: clock.is_some_and(|clock| clock.contains(['Z', '+', '-'])),
    };
    // If a zero-padded counter follows the time of Go's logger, use the counter. It is the student's own
    // timestamp, and is more precise.
    let is_padded = |stamp: Stamp| stamp.form == Form::Count { is_padded: true };
    let counter = elapsed(rest).filter(|counter| counter.stamp.is_some_and(is_padded));
    let stamp = Some(Stamp {
        form,
        value: us,
        zone_us: time::zone_us(line),
    });
    counter.unwrap_or(Split { stamp, rest })
}

fn elapsed(line: &str) -> Option<Split<'_>> {
    let text = line.trim_start_matches(['[', '(', ' ', '\t']);
    let Parsed {
        value: count,
        rest: after,
    } = number(text)?;
    let Parsed {
        value: decimals,
        rest,
    } = time::fraction(after);
    let digits = text.len() - after.len();
    let in_unit =
        |unit_us: u64| count.saturating_mul(unit_us).min(LAST_US) + decimals * unit_us / SECOND_US;
    let units = [("ms", 1000), ("us", 1), ("µs", 1), ("s", SECOND_US)];
    let unit = units
        .iter()
        .find_map(|(name, us)| Some((*us, rest.strip_prefix(name)?)));
    let has_topic = rest
        .trim_start()
        .bytes()
        .take(3)
        .filter(u8::is_ascii_uppercase)
        .count()
        == 3;
    let (form, value, rest) = match (unit, time::epoch(text)) {
        (Some((unit_us, rest)), _) => (Form::Elapsed, in_unit(unit_us), rest),
        (None, Some(Parsed { value: us, .. })) if us >= 365 * DAY_US => (
            Form::Wall {
                has_date: true,
                has_zone: true,
            },
            us,
            rest,
        ),
        _ if rest.len() < after.len() => (Form::Decimal, in_unit(SECOND_US), rest),
        // Accept a plain number as a timestamp only if it has at least three digits, or a topic such as
        // `VOTE` follows. Otherwise it is more likely a server.
        _ if digits >= 3 || has_topic => (
            Form::Count {
                is_padded: digits >= COURSE_DIGITS,
            },
            count.min(LAST_US),
            rest,
        ),
        _ => return None,
    };
    let is_complete = rest.starts_with([' ', '\t', ']', ')', '|', '[']) || rest.starts_with(": ");
    let stamp = Some(Stamp {
        form,
        value,
        zone_us: 0,
    });
    is_complete.then_some(Split { stamp, rest })
}

/// Returns the time of each line. If the timestamps can't be used, returns evenly spaced times and sets the
/// draft's clock to `Clock::Order`. `events` are the indexes of the lines about roles and faults, and
/// `took_us` is the length of the test.
pub(super) fn times(
    draft: &mut Draft,
    stamps: &[Option<Stamp>],
    events: &[usize],
    took_us: Option<u64>,
) -> Vec<u64> {
    clocked(draft, stamps, events, took_us).unwrap_or_else(|| {
        if stamps.iter().any(Option::is_some) {
            draft.note(
                "No single clock was recognised, so only the order of the lines is shown. For \
                 times, begin every line of one run with the time of day, or with a number and \
                 its unit, as in 702ms.",
            );
        }
        draft.run.clock = Clock::Order;
        time::in_order(stamps.len())
    })
}

fn clocked(
    draft: &mut Draft,
    stamps: &[Option<Stamp>],
    events: &[usize],
    took_us: Option<u64>,
) -> Option<Vec<u64>> {
    // Use only the most common timestamp format. Other formats come from other loggers, with another time
    // zone or origin.
    let mut forms: Vec<Form> = stamps.iter().flatten().map(|stamp| stamp.form).collect();
    forms.sort_unstable();
    let form = forms.chunk_by(Form::eq).max_by_key(|same| same.len())?[0];
    let fits = |stamp: &Stamp| {
        stamp.form == form
            || form == Form::Count { is_padded: false } && matches!(stamp.form, Form::Count { .. })
    };
    let values = stamps.iter().map(|stamp| Some(stamp.filter(fits)?.value));
    let mut values: Vec<Option<u64>> = values.collect();
    let is_wall = matches!(form, Form::Wall { .. });
    let unit = match form {
        Form::Count { .. } => Some(scale(&mut values, &UNITS, took_us?)?),
        Form::Decimal => Some(scale(&mut values, &[(1, "seconds")], took_us?)?),
        Form::Elapsed | Form::Wall { .. } => None,
    };
    let times = if is_wall {
        time::filled(&values).filter(|times| !goes_back(times))
    } else {
        rising(&values)
    };
    let mut times =
        times.filter(|times| fits_test(times, took_us) && has_time_for(events, stamps, times))?;
    if values.contains(&None) {
        draft.note(
            "A line in which no time was recognised is shown at the time of a line next to it.",
        );
    }
    if let Some(unit) = unit {
        draft.note(format!(
            "The numbers that begin the lines are taken for {unit}. That is a guess from the \
             length of the test."
        ));
    }
    if is_wall && draft.zone_us.is_none() {
        draft.zone_us = stamps
            .iter()
            .flatten()
            .copied()
            .find(fits)
            .map(|stamp| stamp.zone_us);
    }
    if is_wall && time::spread(&mut times) {
        if let Some(took_us) = took_us {
            shrink(&mut times, took_us);
        }
        draft.note("The times were read as whole seconds, so each may be up to a second off.");
    }
    Some(times)
}

/// Converts timestamps without a unit to microseconds, by the unit with which they span about the length of the
/// test. Returns the name of that unit, or `None` if none fits.
fn scale(
    values: &mut [Option<u64>],
    units: &[(u64, &'static str)],
    took_us: u64,
) -> Option<&'static str> {
    let span = values.iter().flatten().max()? - values.iter().flatten().min()?;
    let &(unit_us, name) = units.iter().find(|(unit_us, _)| {
        COVERED_PERCENT.contains(&(span.saturating_mul(unit_us * 100) / took_us.max(1)))
    })?;
    for value in values.iter_mut().flatten() {
        *value = value.saturating_mul(unit_us).min(LAST_US);
    }
    Some(name)
}

/// Turns the timestamps into times that never decrease. Returns `None` if one goes back by more than a
/// second, or many are out of order, as happens with separate or restarted clocks.
fn rising(stamps: &[Option<u64>]) -> Option<Vec<u64>> {
    let mut latest_us = stamps.iter().find_map(|stamp| *stamp)?;
    let (mut times, mut in_order) = (Vec::new(), 0);
    for &stamp in stamps {
        let us = stamp.unwrap_or(latest_us);
        if us + SET_BACK_MAX_US < latest_us {
            return None;
        }
        in_order += usize::from(latest_us <= us + DISORDER_US);
        latest_us = latest_us.max(us);
        times.push(latest_us);
    }
    (in_order * 100 >= stamps.len() * NEARLY_ALL_PERCENT).then_some(times)
}

/// True if some line's time is more than a second before that of the previous line, as in the joined logs of
/// several programs or time zones.
fn goes_back(times: &[u64]) -> bool {
    times
        .windows(2)
        .any(|pair| pair[1] + SET_BACK_MAX_US < pair[0])
}

/// True if the time of each line in `places` is known well enough: the line has a timestamp, or the next
/// timestamp is at most a second after the previous one. A line without a timestamp takes the previous one.
fn has_time_for(places: &[usize], stamps: &[Option<Stamp>], times: &[u64]) -> bool {
    let stamped: Vec<usize> = (0..stamps.len())
        .filter(|&at| stamps[at].is_some())
        .collect();
    places.iter().all(|&place| {
        let next = stamped.get(stamped.partition_point(|&at| at < place));
        next.is_some_and(|&next| times[next] <= times[place] + UNSTAMPED_MAX_US)
    })
}

/// True unless the times span clearly more than the test took.
fn fits_test(times: &[u64], took_us: Option<u64>) -> bool {
    let span_us = times[times.len() - 1].saturating_sub(times[0]);
    took_us.is_none_or(|took_us| span_us <= took_us / 100 * COVERED_PERCENT.end + SET_UP_US)
}

/// Scales the times down to fit the test's length, if they exceed it by less than a second. That can happen
/// when timestamps have only whole seconds.
fn shrink(times: &mut [u64], took_us: u64) {
    let (first_us, span_us) = (times[0], times[times.len() - 1].saturating_sub(times[0]));
    if (took_us + 1..took_us + SECOND_US).contains(&span_us) {
        for us in times {
            let shrunk =
                u128::from(us.saturating_sub(first_us)) * u128::from(took_us) / u128::from(span_us);
            *us = first_us + u64::try_from(shrunk).unwrap_or(took_us);
        }
    }
}
