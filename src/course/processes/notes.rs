//! Adds evidence to a finished run: about a crash, a packet storm, or a long outage.

use std::collections::BTreeMap;
use std::mem;
use std::ops::Range;

use crate::judge::failure::{Cause, Clue, CourseClue, Kind, Seconds};
use crate::judge::run::{Clock, Failure, Run};
use crate::judge::{inferred, seconds, short, traceback};

/// The words for `EMSGSIZE` on Unix, in Node.js and on Windows, in lower case.
const TOO_LONG: [&str; 3] = [
    "message too long",
    "emsgsize",
    "larger than the internal message buffer",
];
/// The number of a process's last lines that are searched for its error.
const LAST_LINES: usize = 30;
/// A put that waits this long has waited for more than one slow election.
const OUTAGE_US_MIN: u64 = 4_000_000;

const NOTE_STILL_CLOCK: &str = "Computing takes no virtual time, so two readings of a clock can be equal. If the \
    replica divided by their difference, allow for 0, or judge it without --lock-step.";

/// Adds the last message to a replica that has ended, and the cause if its error shows one.
pub(super) fn explain_crash(run: &mut Run, unread_after: Option<&str>) {
    let crash = traceback::of_crash(run);
    let Some(failure) = run
        .failure
        .as_mut()
        .filter(|failure| failure.kind == Kind::Ended)
    else {
        return;
    };
    let node = run
        .nodes
        .iter()
        .position(|name| Some(name) == failure.node.as_ref());
    let lines = run.lines.iter().rev().filter(|line| line.lane == node);
    let is_too_long = lines.take(LAST_LINES).any(|line| {
        let text = line.text.to_lowercase();
        TOO_LONG.iter().any(|words| text.contains(words))
    });
    if run.clock == Clock::Virtual
        && crash
            .as_ref()
            .is_some_and(|crash| crash.error.starts_with("ZeroDivisionError"))
    {
        run.notes.push(NOTE_STILL_CLOCK.into());
    }
    // Only a Unix socket connects to a file.
    let lacks_socket_file = crash.is_some_and(|crash| {
        crash.error.contains("[Errno 2]")
            && crash.lines.iter().any(|line| line.contains(".connect("))
    });
    if is_too_long {
        failure.causes = vec![Cause::DatagramTooLong];
    } else if lacks_socket_file && failure.is_at_start {
        failure.causes = vec![Cause::UnixSockets];
    }
    let mut arrived = run.messages.iter().filter(|message| message.lost.is_none());
    if let Some(text) = unread_after {
        run.notes.push(match text {
            "" => "The replica ended before it had read any message.".into(),
            _ => format!(
                "The replica ended with messages unread. The last one that it read was {}",
                short(text)
            ),
        });
    } else if let Some(last) = arrived.rfind(|message| Some(message.to) == node) {
        let (at, text) = (Seconds(last.sent_us), short(&last.text));
        failure
            .clues
            .push(Clue::Course(CourseClue::LastMessage { at, text }));
    }
}

/// Names the commonest type of message between replicas.
pub(super) fn describe_storm(run: &mut Run) {
    let mut counts = BTreeMap::<&str, usize>::new();
    for message in &run.messages {
        if message.from.max(message.to) < run.nodes.len() {
            *counts.entry(&message.kind).or_default() += 1;
        }
    }
    if let Some((kind, count)) = counts.into_iter().max_by_key(|&(_, count)| count) {
        run.note(&format!(
            "The commonest message was `{kind}`, with {count}."
        ));
    }
}

/// Describes the longest outage of a run that did not fail by it. An outage costs the grade, and may lead to a crash.
pub(super) fn describe_outage(run: &mut Run) {
    let Some(Range { start, end }) = longest_outage(run) else {
        return;
    };
    // Leave out the leader that ended the outage, unless it led for much of that time.
    let elected_us = run
        .reigns()
        .into_iter()
        .map(|reign| reign.state.at_us)
        .rfind(|&us| us <= end);
    let until_us = elected_us
        .filter(|&us| us > start.midpoint(end))
        .map_or(end, |us| us - 1);
    // The diagnosis writes into a failure.
    let own = run.failure.replace(Failure::default());
    inferred::diagnose(run, start, until_us);
    let mut sentences = mem::replace(&mut run.failure, own)
        .unwrap_or_default()
        .hints();
    sentences.insert(
        0,
        format!(
            "No put was acknowledged from {} to {}.",
            seconds(start),
            seconds(end)
        ),
    );
    run.notes.insert(0, sentences.join(" "));
}

/// Returns the longest time from a put to the next acknowledgement of any put, if clients kept sending puts.
fn longest_outage(run: &Run) -> Option<Range<u64>> {
    let puts = run
        .operations
        .iter()
        .filter(|operation| !operation.is_read());
    let mut acknowledged_us: Vec<u64> = puts.clone().filter_map(|put| put.ended_us).collect();
    acknowledged_us.sort_unstable();
    let end_of = |called_us: u64| {
        let next = acknowledged_us.partition_point(|&us| us < called_us);
        acknowledged_us.get(next).copied().unwrap_or(run.end_us)
    };
    let waits: Vec<Range<u64>> = puts
        .map(|put| put.called_us..end_of(put.called_us))
        .collect();
    let outages = waits
        .chunk_by(|one, other| one.end == other.end)
        .filter(|waits| waits.len() > 1);
    let longest = outages
        .map(|waits| waits[0].clone())
        .max_by_key(|wait| wait.end - wait.start);
    longest.filter(|wait| wait.end - wait.start >= OUTAGE_US_MIN)
}
