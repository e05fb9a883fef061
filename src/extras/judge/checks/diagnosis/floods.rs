//! Finds the step that multiplies the messages of a flood.
//!
//! The last steps are grouped by their input. Suppose that 250 replies made the leader send 500 messages, that those
//! made the followers send 496 replies, and that one timer sent 4 heartbeats. The timer sends most in one step, but
//! hardly adds to the flood. Of the two large groups, the leader's sends more in each step, and so it multiplies.

use std::collections::BTreeMap;

use raftarium_sentence::sentence;

use super::origins::Origin;
use super::timeline::Timeline;
use crate::data::failure::{ClueStep, Focus};
use crate::data::run::{Message, Role};
use crate::short;

/// The last steps are examined until they have sent this many messages.
const SAMPLE: usize = 1_000;
/// The sample also covers this time. A flood comes in waves, and the last wave may consist of replies alone.
const SAMPLE_US: u64 = 250_000;

/// The property that the steps of a group share.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Input<'a> {
    is_to_leader: bool,
    /// The type of the message, or `None` for a timer.
    kind: Option<&'a str>,
}

#[derive(Default)]
struct Group<'a> {
    steps: usize,
    sent: usize,
    /// The messages of the earliest step that sent most.
    example: &'a [&'a Message],
}

/// Returns a step of the kind that keeps the flood going.
pub(super) fn multiplier(timeline: &Timeline) -> Option<Origin> {
    let replicas = timeline.moments.len();
    let is_between_replicas =
        |message: &&Message| message.from < replicas && message.to < replicas && !message.is_copy;
    let messages: Vec<&Message> = timeline
        .run
        .messages
        .iter()
        .filter(is_between_replicas)
        .collect();
    let groups = last_steps(timeline, &messages);
    let all: usize = groups.values().map(|group| group.sent).sum();
    let most = groups.values().map(|group| group.sent).max()?;
    // A follower has to answer each message, so an endless exchange of single messages is the leader's doing.
    let (input, group) = groups
        .iter()
        .filter(|(_, group)| 3 * group.sent >= most)
        .max_by_key(|(input, group)| (100 * group.sent / group.steps, input.is_to_leader))?;
    let message = group.example.first()?;
    let node = timeline.name(message.from);
    let count = group.example.len();
    let output = if group.example.iter().all(|other| other.kind == message.kind) {
        sentence!(messages_of_type, count, kind = short(&message.kind))
    } else {
        sentence!(messages_of_types, count)
    };
    let sent = group.sent;
    let text = match input.kind {
        Some(kind) => sentence!(
            multiplied_by_message,
            kind = short(kind),
            node,
            output,
            sent,
            all
        ),
        None => sentence!(multiplied_by_timer, node, output, sent, all),
    };
    let step = ClueStep::new(message.from, message.sent_us).with_focus(Focus::Sends);
    Some(Origin { step, text })
}

/// Groups the last steps that sent any of these messages. In lock-step, each step has a time of its own.
fn last_steps<'a>(
    timeline: &Timeline<'a>,
    messages: &'a [&'a Message],
) -> BTreeMap<Input<'a>, Group<'a>> {
    let mut groups = BTreeMap::<Input, Group>::new();
    let mut examined = 0;
    for sent in messages
        .chunk_by(|one, other| one.sent_us == other.sent_us)
        .rev()
    {
        let Message { from, sent_us, .. } = *sent[0];
        let received = timeline.arrivals(from, sent_us, sent_us).first();
        let input = Input {
            is_to_leader: timeline.at(from, sent_us).role == Role::Leader,
            kind: received.map(|arrival| arrival.message.kind.as_str()),
        };
        let group = groups.entry(input).or_default();
        group.steps += 1;
        group.sent += sent.len();
        if sent.len() >= group.example.len() {
            group.example = sent;
        }
        examined += sent.len();
        if examined >= SAMPLE && sent_us + SAMPLE_US <= timeline.end_us {
            break;
        }
    }
    groups
}
