//! Recognises election timers that pile up, because a replica sets a new one without cancelling the old one.
//!
//! The cluster then loses its leaders as if heartbeats restarted no timer. But a single timer can't expire twice in quick
//! succession, and so the two mistakes can be distinguished.

use raftarium_sentence::sentence;

use super::Diagnosis;
use super::timeline::{Moment, Timeline};
use crate::data::failure::{Cause, Clue, Focus, Length, Seconds};
use crate::data::run::Role;

/// Random timeouts of one program are taken to differ by less than this factor.
const SPREAD_MAX: u64 = 10;
/// At least this many recent timeouts must have followed the one before within half a timer.
const SHORT_GAPS_MIN: usize = 10;
/// Elections that ended this long before a failure do not explain it.
const RECENT_US: u64 = 1_000_000;

/// Describes the first needless timeout, if the replicas of a stage seem to run several election timers at once.
pub(super) fn uncancelled(timeline: &Timeline) -> Option<Diagnosis> {
    if timeline.run.stage.is_none() || !timeline.is_exact() {
        return None;
    }
    let by_node: Vec<Vec<Moment>> = (0..timeline.moments.len())
        .map(|node| timeouts(timeline, node))
        .collect();
    // The run's first timeout shows how long one timer lasts.
    let timer_us = by_node.iter().flatten().map(|start| start.at_us).min()?;
    let pairs = by_node.iter().flat_map(|own| own.windows(2));
    let recent = pairs.filter(|pair| pair[1].at_us + RECENT_US >= timeline.end_us);
    let mut intervals_us: Vec<u64> = recent.map(|pair| pair[1].at_us - pair[0].at_us).collect();
    intervals_us.sort_unstable();
    let gap_us = *intervals_us.first()?;
    // One short gap may be chance, if timeouts are drawn from zero upwards.
    let short = intervals_us.partition_point(|&us| 2 * us <= timer_us);
    if gap_us * SPREAD_MAX > timer_us || short < SHORT_GAPS_MIN {
        return None;
    }
    let needless = by_node.iter().flatten().filter_map(|start| {
        let recent = timeline.arrivals(
            start.node,
            start.at_us.saturating_sub(timer_us / 2),
            start.at_us,
        );
        let heard = recent.iter().rfind(|arrival| {
            let message = arrival.message;
            message.from < timeline.moments.len()
                && message.from != start.node
                && timeline.at(message.from, message.sent_us).role == Role::Leader
                && timeline.older_term(message, start.term - 1).is_none()
        })?;
        Some((start, heard))
    });
    let (start, heard) = needless.min_by_key(|(start, _)| start.at_us)?;
    let text = sentence!(
        needless_timeout,
        node = timeline.name(start.node),
        at = Seconds(start.at_us),
        length = Length(start.at_us - heard.at_us),
        leader = timeline.name(heard.message.from),
        gap = Length(gap_us)
    );
    Some(Diagnosis {
        // Timeouts that are drawn from zero upwards look similar.
        causes: vec![Cause::TimerNotCancelled, Cause::TimeoutRange],
        clues: vec![Clue::Fact(text)],
        step: Some(start.step().with_focus(Focus::Timer)),
    })
}

/// Returns the states in which a timer had just made a replica start an election.
fn timeouts(timeline: &Timeline, node: usize) -> Vec<Moment> {
    let starts = timeline.steps(node).filter(|(before, after)| {
        after.role == Role::Candidate
            && after.term > before.term
            && timeline.arrivals(node, after.at_us, after.at_us).is_empty()
    });
    starts.map(|(_, after)| after).collect()
}
