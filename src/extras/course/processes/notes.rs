//! Adds evidence to a finished run: about a crash, a packet storm, or the messages that clues cite.

use std::collections::BTreeMap;

use raftarium_judge::failure::{Cause, Citation, Clue, CourseClue, Kind, Seconds};
use raftarium_judge::run::{Clock, Failure, Message, Run, Step};
use raftarium_judge::{short, traceback};

/// The words for `EMSGSIZE` on Unix, in Node.js and on Windows, in lower case.
const TOO_LONG: [&str; 3] = [
    "message too long",
    "emsgsize",
    "larger than the internal message buffer",
];
/// The number of a process's last lines that are searched for its error.
const LAST_LINES: usize = 30;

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
    let mut messages = run.messages.iter();
    if let Some(text) = unread_after {
        run.notes.push(match text {
            "" => "The replica ended before it had read any message.".into(),
            _ => format!(
                "The replica ended with messages unread. The last one that it read was {}",
                short(text)
            ),
        });
    } else if let Some(node) = node
        && let Some(message) =
            messages.rposition(|message| message.to == node && message.lost.is_none())
    {
        let last = &run.messages[message];
        let clue = CourseClue::LastMessage {
            at: Seconds(last.sent_us),
            text: short(&last.text),
        };
        failure
            .clues
            .push(Clue::Course(clue, Some(Citation { message, node })));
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

/// Gives each message that a clue cites a step, in the lane of the replica whose prints matter.
pub(super) fn add_cited_steps(failure: &mut Failure, messages: &[Message], ids: &[String]) {
    for Citation { message, node } in failure.clues.iter().filter_map(Clue::citation) {
        if let Some(step) = failure
            .steps
            .iter_mut()
            .find(|step| step.message == Some(message))
        {
            step.lane = Some(node);
            continue;
        }
        let Message {
            from,
            to,
            sent_us,
            ref kind,
            lost,
            ..
        } = messages[message];
        let text = if node == from || lost.is_some() {
            format!("{} sent `{kind}` to {}", ids[from], ids[to])
        } else {
            format!("{} got `{kind}` from {}", ids[to], ids[from])
        };
        // The failure itself remains the last step.
        let earlier = &failure.steps[..failure.steps.len().saturating_sub(1)];
        let place = earlier.partition_point(|step| step.at_us <= sent_us);
        failure.steps.insert(
            place,
            Step::new(sent_us, Some(node), text).citing(Some(message)),
        );
    }
}
