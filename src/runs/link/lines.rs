//! Converts between a recording and its branches in the form that a link stores.

use raftarium_sim::{FORMAT, Intervention, Moment, RecordedBranch, Recording, ShownMoment};

use super::error::LinkError;
use super::wire::bytes::WireError;
use super::wire::column::Column;
use super::wire::shared::{Digests, Line};

/// The number of bits that a link stores of the world's digest after each intervention.
const DIGEST_BITS: u32 = 8;

/// Converts all branches of a recording to the form that a link stores, the main branch first.
pub(super) fn lines(recording: &Recording) -> Vec<Line> {
    let first = Line {
        name: recording.name.clone(),
        end: recording.end,
        ..line(
            Moment::default(),
            &recording.interventions,
            &recording.digests,
        )
    };
    let others = recording.branches.iter().map(|branch| Line {
        parent: branch.parent,
        name: branch.name.clone(),
        end: branch.end,
        ..line(branch.left_at, &branch.interventions, &branch.digests)
    });
    [first].into_iter().chain(others).collect()
}

/// Converts one branch to the form that a link stores: separate lists of event counts, times and actions.
/// Each count and time is relative to the previous intervention, or to `left_at` for the first one.
fn line(left_at: Moment, interventions: &[Intervention], digests: &[u32]) -> Line {
    let mut line = Line {
        left_at,
        digests: Digests(digests.iter().map(|it| it.to_le_bytes()[0]).collect()),
        ..Line::default()
    };
    let mut last = left_at;
    for Intervention {
        after_events,
        at_us,
        action,
        ..
    } in interventions
    {
        line.events.0.push(after_events.saturating_sub(last.events));
        line.times_us.0.push(at_us.saturating_sub(last.at_us));
        line.actions.push(action.clone());
        // The intervention is itself an event.
        last = Moment {
            events: after_events + 1,
            at_us: *at_us,
        };
    }
    line.same_press = flags(interventions, |it| it.same_press);
    line.by_test = flags(interventions, |it| it.by_test);
    line
}

/// Returns a column with 1 for each intervention that has a flag, or an empty one if none has.
fn flags(interventions: &[Intervention], has_flag: fn(&Intervention) -> bool) -> Column {
    if !interventions.iter().any(has_flag) {
        return Column::default();
    }
    Column(interventions.iter().map(has_flag).map(u64::from).collect())
}

/// Fills an empty recording with the branches read from a link, and sets its shown moment.
pub(super) fn record(
    recording: &mut Recording,
    lines: Vec<Line>,
    shown: Option<ShownMoment>,
) -> Result<(), LinkError> {
    let mut lines = lines.into_iter();
    if let Some(first) = lines.next() {
        if first.parent != 0 || first.left_at != Moment::default() {
            return Err(LinkError::Nonsense);
        }
        recording.interventions = interventions(&first)?;
        recording.digests = digests(first.digests);
        (recording.name, recording.end) = (first.name, first.end);
    }
    for line in lines {
        let interventions = interventions(&line)?;
        recording.branches.push(RecordedBranch {
            parent: line.parent,
            left_at: line.left_at,
            name: line.name,
            interventions,
            digests: digests(line.digests),
            end: line.end,
        });
    }
    recording.shown = shown;
    let all = recording.branches.iter().map(|it| &it.digests);
    if all.chain([&recording.digests]).any(|it| !it.is_empty()) {
        recording.digest_bits = DIGEST_BITS;
    }
    if !recording.is_plain() {
        recording.format = FORMAT;
    }
    Ok(())
}

fn digests(digests: Digests) -> Vec<u32> {
    digests.0.into_iter().map(u32::from).collect()
}

/// Rebuilds a branch's interventions from the link's lists of relative event counts, relative times and
/// actions.
fn interventions(line: &Line) -> Result<Vec<Intervention>, WireError> {
    let Line {
        left_at,
        events: Column(events),
        times_us: Column(times_us),
        actions,
        same_press: Column(same_press),
        by_test: Column(by_test),
        ..
    } = line;
    let fits = |column: &[u64]| column.len() == actions.len();
    let flags_fit = |column: &[u64]| column.is_empty() || fits(column);
    if !(fits(events) && fits(times_us) && flags_fit(same_press) && flags_fit(by_test)) {
        return Err(WireError::Nonsense);
    }
    let mut last = *left_at;
    let mut interventions = Vec::with_capacity(actions.len());
    for ((events, time_us), action) in events.iter().zip(times_us).zip(actions) {
        let sum = |one: u64, other: u64| one.checked_add(other).ok_or(WireError::Nonsense);
        let after_events = sum(last.events, *events)?;
        let at_us = sum(last.at_us, *time_us)?;
        interventions.push(Intervention {
            after_events,
            at_us,
            action: action.clone(),
            same_press: same_press.get(interventions.len()) == Some(&1),
            by_test: by_test.get(interventions.len()) == Some(&1),
        });
        last = Moment {
            events: sum(after_events, 1)?,
            at_us,
        };
    }
    Ok(interventions)
}
