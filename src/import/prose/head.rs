//! What stands before the server's name in a line: its time and its topic.

use std::collections::BTreeMap;

use raftarium_judge::run::{Clock, Role};

use super::meaning::Meaning;
use super::talk::Talk;
use crate::draft::Draft;
use crate::text::{number, start};
use crate::time::{self, LAST_US};

/// Threads print a little out of order. A stamp that is further behind comes from a clock that began anew.
const DISORDER_US: u64 = 50_000;

#[derive(Clone, Copy)]
pub(super) enum Stamp {
    /// Off a clock that all servers share, in microseconds.
    Wall(u64),
    /// Since a process began, in microseconds.
    Elapsed(u64),
    /// Since a process began, in a unit that is not written. It has so many digits.
    Count(u64, usize),
}

/// The stamp and the server of a line.
pub(super) type Head = (Option<Stamp>, Option<u64>);

/// The time of a line, and what follows time and topic.
pub(super) fn split(line: &str) -> (Option<Stamp>, &str) {
    if let Some((stamp, rest)) = elapsed(line).or_else(|| elapsed(past_unended(line)?)) {
        return (Some(stamp), past_topic(rest));
    }
    // A logger's own time may stand before the student's, which is finer.
    let wall = time::wall(line);
    let rest = match wall {
        Some((_, rest))
            if line.len() - rest.len() < 45
                && super::server_in(&line[..line.len() - rest.len()]).is_none() =>
        {
            rest
        }
        _ => line,
    };
    let topical = || elapsed(past_topic(rest)).filter(|_| wall.is_none());
    match elapsed(rest).or_else(topical) {
        Some((stamp, rest)) => (Some(stamp), past_topic(rest)),
        None => (wall.map(|it| Stamp::Wall(it.0)), past_topic(rest)),
    }
}

/// A line in the course's form, behind words that lack the end of their line.
fn past_unended(line: &str) -> Option<&str> {
    let (before, _) = start(line, 100).split_once(" S")?;
    let at = before.len().checked_sub("001234 VOTE".len())?;
    let (before, head) = before.split_at_checked(at)?;
    let is_head = number(head)?.1.len() == " VOTE".len();
    // Six digits are also the end of a time of day.
    let before = before.trim_end_matches(|it: char| it.is_ascii_digit());
    (is_head && !before.ends_with(['.', ',', ':'])).then(|| &line[before.len()..])
}

fn elapsed(line: &str) -> Option<(Stamp, &str)> {
    let text = line.trim_start_matches(['[', '(', '>', ' ', '\t']);
    let (count, after) = number(text)?;
    let (decimals, rest) = time::fraction(after);
    let digits = text.len() - after.len();
    let in_unit = |unit_us: u64| {
        Stamp::Elapsed(
            count.saturating_mul(unit_us).min(LAST_US) + decimals * unit_us / time::SECOND_US,
        )
    };
    let unit = [("ms", 1000), ("us", 1), ("µs", 1), ("s", time::SECOND_US)]
        .into_iter()
        .find(|it| rest.starts_with(it.0));
    let (stamp, rest) = match unit {
        Some((name, unit_us)) => (in_unit(unit_us), &rest[name.len()..]),
        None if digits >= 10 && !text.starts_with('0') => (Stamp::Wall(time::epoch(text)?.0), rest),
        None if rest.len() < after.len() => (in_unit(time::SECOND_US), rest),
        None if digits >= 3 || rest.starts_with(' ') && past_topic(rest).len() < rest.len() => {
            (Stamp::Count(count, digits), rest)
        }
        None => return None,
    };
    (rest.starts_with([' ', '\t', ']', ')', '|', '[']) || rest.starts_with(": "))
        .then_some((stamp, rest))
}

/// Passes over `VOTE`, `[LOG1]` or `raft.go:120:`. A topic says too little: `LEAD` is on followers' lines too.
fn past_topic(line: &str) -> &str {
    let text = line.trim_start_matches(['[', ']', ')', ':', '|', ' ', '\t']);
    let (topic, rest) = text.split_once([' ', '\t', ']', '|']).unwrap_or_default();
    let name = topic.trim_end_matches(['1', '2', '3', ':']);
    let is_topic = (3..=5).contains(&name.len()) && name.bytes().all(|it| it.is_ascii_uppercase());
    if is_topic && !matches!(name, "KVS" | "NODE" | "PEER" | "RAFT") || topic.contains(".go:") {
        rest
    } else {
        line
    }
}

/// The time of each line, from its stamp and its server. `took_us` is how long the tester says the test took.
pub(super) fn times(
    draft: &mut Draft,
    heads: &[Head],
    meanings: &[Meaning],
    took_us: Option<u64>,
) -> Vec<u64> {
    let spoken = || heads.iter().filter(|it| it.1.is_some()).map(|it| it.0);
    let wall_us = |stamp| match stamp {
        Some(Stamp::Wall(us)) => Some(us),
        _ => None,
    };
    let walls = spoken().filter_map(wall_us).count();
    let stamped = spoken().flatten().count();
    if stamped * 4 <= spoken().count() {
        draft.run.clock = Clock::Order;
        return time::in_order(heads.len());
    }
    if walls * 2 > stamped {
        let stamps: Vec<_> = heads.iter().map(|it| wall_us(it.0)).collect();
        let mut times = time::filled(&stamps).unwrap_or_default();
        if time::spread(&mut times) {
            draft.note(
                "The lines have whole seconds only. Within a second, only their order is right.",
            );
        }
        return times;
    }
    let (unit_us, digits_min) = unit(draft, heads, meanings, took_us);
    let elapsed_us = |stamp| match stamp? {
        Stamp::Count(count, digits) if digits >= digits_min => {
            Some(count.saturating_mul(unit_us).min(LAST_US))
        }
        Stamp::Elapsed(us) => Some(us),
        _ => None,
    };
    let is_shared = is_one_clock(heads.iter().filter_map(|it| elapsed_us(it.0).zip(it.1)));
    let mut behind = BTreeMap::new();
    let mut now = 0;
    let stamp = |&(stamp, server): &Head| {
        let us = elapsed_us(stamp)?;
        let clock = server.map(|it| if is_shared { 0 } else { it });
        let Some(behind) = clock.map(|it| behind.entry(it).or_insert(0)) else {
            // A line without a server may begin with any number.
            now =
                Some(us).filter(|it| (now..now + 15 * time::SECOND_US).contains(it) && now > 0)?;
            return Some(now);
        };
        if us + *behind + DISORDER_US < now {
            *behind = now - us;
            draft.note("The stamps go back in places, as when a server starts its clock anew. Time goes on from the line before.");
        }
        now = now.max(us + *behind).min(LAST_US);
        Some(now)
    };
    let stamps: Vec<Option<u64>> = heads.iter().map(stamp).collect();
    time::filled(&stamps).unwrap_or_else(|| time::in_order(heads.len()))
}

/// Whether a server that starts the clock anew does so for all. Separate clocks go back and forth between lines.
fn is_one_clock(stamps: impl Iterator<Item = (u64, u64)>) -> bool {
    let (mut latest, mut latest_us) = (BTreeMap::new(), 0);
    let (mut own_jumps, mut jumps) = (0, 0);
    for (us, server) in stamps {
        let own_us = latest.entry(server).or_insert(0);
        own_jumps += usize::from(us + DISORDER_US < *own_us);
        jumps += usize::from(us + DISORDER_US < latest_us);
        (*own_us, latest_us) = (us, us);
    }
    jumps <= own_jumps + 1
}

/// Whether bare numbers are too small for tenths of a millisecond: the first election would come within 150 ms, and
/// messages would hardly ever rest for 25 ms.
fn is_hasty<'a>(lines: impl Iterator<Item = (u64, &'a Meaning)> + Clone) -> bool {
    let runs = |it: &Meaning| it.becomes.is_some_and(|it| it != Role::Follower);
    let is_early = lines
        .clone()
        .find(|it| runs(it.1))
        .is_some_and(|it| it.0 < 1500);
    let talks = lines.filter(|it| it.1.beats || it.1.talk.is_some_and(Talk::is_plain));
    let rests = talks.clone().zip(talks.skip(1));
    let rests = rests.map(|(one, next)| next.0.saturating_sub(one.0));
    let [all, long] = [20, 250].map(|min| rests.clone().filter(|&it| it >= min).count());
    is_early && all >= 5 && long * 4 < all
}

/// The unit of bare numbers, and the fewest digits that they have. Six digits are the course's tenths of a
/// millisecond, unless the test's length or the pace of the servers says otherwise.
fn unit(
    draft: &mut Draft,
    heads: &[Head],
    meanings: &[Meaning],
    took_us: Option<u64>,
) -> (u64, usize) {
    let counts = || {
        heads.iter().zip(meanings).filter_map(|it| match it {
            (&(Some(Stamp::Count(count, digits)), Some(_)), meaning) => {
                Some((count, digits, meaning))
            }
            _ => None,
        })
    };
    let Some((first, last, digits)) = counts()
        .map(|it| (it.0, it.0, it.1))
        .reduce(|all, it| (all.0.min(it.0), all.1.max(it.1), all.2.min(it.2)))
    else {
        return (1, usize::MAX);
    };
    let fits = |unit_us: &u64| {
        took_us.is_some_and(|took| {
            (took / 10 * 7..took + took / 10).contains(&(last - first).saturating_mul(*unit_us))
        })
    };
    let known = [100, 1000, 1].into_iter().find(fits);
    let unit_us = known.unwrap_or_else(|| {
        if digits < 6 || is_hasty(counts().map(|it| (it.0, it.2))) {
            1000
        } else {
            100
        }
    });
    if known != Some(100) {
        let name = match unit_us {
            1 => "microseconds",
            100 => "tenths of a millisecond",
            _ => "milliseconds",
        };
        draft.note(format!(
            "The stamps have no unit, and are taken for {name}."
        ));
    }
    (unit_us, digits)
}
