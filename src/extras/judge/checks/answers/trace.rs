//! Follows a client's request through the messages of a run, whatever the replicas call their messages.

use std::collections::BTreeSet;

use crate::checks::inferred::is_rejected;
use crate::data::run::{Message, Operation, Run};

/// Words in the type of a message that wraps a client's request for another replica.
const FORWARDING_WORDS: [&str; 6] = ["forward", "fwd", "proxy", "relay", "redirect", "client"];

/// The endings of the names of counter fields, such as an index. A number in such a field may equal a written
/// value by chance, so it is ignored.
const COUNTER_WORDS: [&str; 6] = ["id", "index", "idx", "commit", "round", "seq"];
const VALUE_LETTERS_MIN: usize = 4;

/// The facts about how a request was served.
#[derive(Clone, Copy, Debug)]
pub(super) struct Service {
    /// The replica that served the request. Other replicas may have forwarded the request and its answer.
    pub(super) node: usize,
    /// True if the serving replica exchanged messages with a majority while it handled the request. Unrelated
    /// heartbeats can cause `true`, so only `false` proves anything. `None` if the run lacks the messages.
    pub(super) has_majority: Option<bool>,
    /// True if the serving replica sent the request's contents to all other replicas before it answered, as
    /// it would with a log entry.
    pub(super) is_replicated: bool,
}

impl Service {
    /// Returns how an operation was served, or `None` if no replica is known to have answered it.
    pub(super) fn of(run: &Run, operation: &Operation) -> Option<Self> {
        let unknown = Self {
            node: operation
                .answered_by
                .filter(|&node| node < run.nodes.len())?,
            has_majority: None,
            is_replicated: false,
        };
        Some(Self::traced(run, operation).unwrap_or(unknown))
    }

    fn traced(run: &Run, operation: &Operation) -> Option<Self> {
        let (answerer, end_us) = (operation.answered_by?, operation.ended_us?);
        let all = sent_during(run, operation.called_us, end_us);
        let request = all.iter().find(|it| it.from == operation.client)?;
        all.iter().find(|it| it.to == operation.client)?;
        // Replicas that keep their data in one of Maelstrom's services need no majority.
        let uses_service = run.clients.iter().any(|name| name.ends_with("-kv"));
        if uses_service || all.iter().any(|it| it.guessed) {
            return None;
        }
        let replicas = run.nodes.len();
        let between: Vec<&Message> = all
            .iter()
            .filter(|it| it.from.max(it.to) < replicas)
            .collect();

        let (mut node, mut since_us) = (request.to, request.arrived_us?);
        let mut has_met_answerer = node == answerer;
        for _ in 0..replicas {
            let forwards = between.iter().filter(|message| {
                message.from == node && message.sent_us >= since_us && forwards(message, operation)
            });
            let arrivals = forwards.filter_map(|message| Some((message.arrived_us?, message.to)));
            let Some(next) = arrivals.min().filter(|&(at_us, _)| at_us <= end_us) else {
                break;
            };
            (since_us, node) = next;
            has_met_answerer |= node == answerer;
        }
        if !has_met_answerer {
            (node, since_us) = (answerer, operation.called_us);
        }

        let replicates = |message: &Message| {
            message.from == node
                && message.sent_us >= since_us
                && !forwards(message, operation)
                && carries(message, operation)
                // A read counts as replicated only if "read" occurs as a value. A field name such as
                // `read_id` belongs to a round of heartbeats, not to a log entry.
                && (!operation.is_read() || has_read_entry(message))
        };
        let mut others = (0..replicas).filter(|&other| other != node);
        Some(Self {
            node,
            has_majority: Some(2 * involved(&between, replicas, node, since_us, end_us) > replicas),
            is_replicated: others
                .all(|other| between.iter().any(|it| it.to == other && replicates(it))),
        })
    }
}

/// True if a message has the text `"read"` as a value, and not as the name of a field.
fn has_read_entry(message: &Message) -> bool {
    let text = message.text.to_lowercase();
    let mut after_each = text.split("\"read\"").skip(1);
    after_each.any(|rest| !rest.trim_start().starts_with(':'))
}

/// Counts the replicas, including `node`, that lie on a chain of messages which leaves `node` after `from_us`
/// and returns to it by `until_us`.
fn involved(
    messages: &[&Message],
    replicas: usize,
    node: usize,
    from_us: u64,
    until_us: u64,
) -> usize {
    let (mut reached_us, mut left_us) = (vec![u64::MAX; replicas], vec![0; replicas]);
    (reached_us[node], left_us[node]) = (from_us, until_us);
    let arrived = messages.iter().filter_map(|it| Some((it, it.arrived_us?)));
    for (message, arrived_us) in arrived.clone() {
        if reached_us[message.from] <= message.sent_us {
            reached_us[message.to] = reached_us[message.to].min(arrived_us);
        }
    }
    for (message, arrived_us) in arrived.rev() {
        if arrived_us <= left_us[message.to] {
            left_us[message.from] = left_us[message.from].max(message.sent_us);
        }
    }
    let is_on_chain = |&replica: &usize| reached_us[replica] <= left_us[replica];
    (0..replicas).filter(is_on_chain).count()
}

/// The evidence on whether a written value reached one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Delivery {
    /// The messages do not show values, or are incomplete.
    Unknown,
    /// Some messages contained the value, but none of them reached the replica.
    Never,
    /// The value first reached the replica at this time.
    At(u64),
}

/// Returns whether and when a message between replicas delivered `value` to `node` between `from_us` and
/// `until_us`.
pub(super) fn delivery(
    run: &Run,
    value: &str,
    node: usize,
    from_us: u64,
    until_us: u64,
) -> Delivery {
    let is_rafts = |message: &&Message| {
        message.from.max(message.to) < run.nodes.len()
            && !["read", "write", "cas"]
                .iter()
                .any(|kind| message.kind.starts_with(kind))
    };
    let messages = sent_during(run, from_us, until_us).iter().filter(is_rafts);
    let has_value = |message: &&Message| has_value(message, value);
    let arrival = |message: &Message| {
        message
            .arrived_us
            .filter(|&at_us| message.to == node && at_us <= until_us)
    };
    // A short value may occur in any message by chance.
    if value.len() < VALUE_LETTERS_MIN || !messages.clone().any(|message| has_value(&message)) {
        return Delivery::Unknown;
    }
    let mut arrived = messages.filter(|message| arrival(message).is_some());
    let hides_values = |message: &Message| {
        message.text.ends_with('…') || message.kind.to_lowercase().contains("snap")
    };
    match arrived.clone().filter(has_value).filter_map(arrival).min() {
        Some(at_us) => Delivery::At(at_us),
        None if arrived.any(hides_values) => Delivery::Unknown,
        None => Delivery::Never,
    }
}

/// Returns the replicas that had `value` by `until_us`: its senders, and the receivers that did not reject it. Returns
/// `None` if the messages may hide the value.
pub(super) fn holders(
    run: &Run,
    value: &str,
    from_us: u64,
    until_us: u64,
) -> Option<BTreeSet<usize>> {
    let replicas = run.nodes.len();
    if (0..replicas).any(|node| delivery(run, value, node, from_us, until_us) == Delivery::Unknown)
    {
        return None;
    }
    let mut holders = BTreeSet::new();
    for message in sent_during(run, from_us, until_us) {
        if message.from.max(message.to) >= replicas || !has_value(message, value) {
            continue;
        }
        holders.insert(message.from);
        let has_arrived = message.arrived_us.is_some_and(|at_us| at_us <= until_us);
        if has_arrived && !is_rejected(run, message, until_us) {
            holders.insert(message.to);
        }
    }
    Some(holders)
}

/// True if a message has this value, in a field that is no counter.
fn has_value(message: &Message, value: &str) -> bool {
    let mut pairs = words(&message.text).zip(words(&message.text).skip(1));
    pairs.any(|(before, word)| {
        word == value
            && !COUNTER_WORDS
                .iter()
                .any(|end| before.to_lowercase().ends_with(end))
    })
}

/// Returns the messages that were sent from `from_us` to `until_us`, both inclusive.
pub(super) fn sent_during(run: &Run, from_us: u64, until_us: u64) -> &[Message] {
    let later = &run.messages[run.messages.partition_point(|it| it.sent_us < from_us)..];
    &later[..later.partition_point(|it| it.sent_us <= until_us)]
}

/// True if the message seems to forward this operation to another replica: its type suggests forwarding, it
/// is not a reply, and it contains the operation's name and values.
pub(super) fn forwards(message: &Message, operation: &Operation) -> bool {
    let kind = message.kind.to_lowercase();
    let is_named_so = operation
        .request
        .as_ref()
        .is_some_and(|request| request.name() == kind)
        || FORWARDING_WORDS.iter().any(|word| kind.contains(word));
    is_named_so && !message.text.contains("in_reply_to") && carries(message, operation)
}

/// True if a message has the name and the values of a request, such as `cas`, `1901` and `2004`.
pub(super) fn carries(message: &Message, operation: &Operation) -> bool {
    words(&operation.asked).all(|word| mentions(message, word))
}

/// True if a message has this word or number, and not merely as a part of a longer one.
fn mentions(message: &Message, word: &str) -> bool {
    words(&message.text).any(|found| found.eq_ignore_ascii_case(word))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(|letter: char| !letter.is_alphanumeric());
    parts.filter(|word| !word.is_empty())
}
