//! Checks the clients' answers against the log. The log that all replicas agreed on puts all operations in
//! one order. Applying them in that order to a trivial model of the store, each only once even if the log has
//! duplicates, must produce every answer that a client received. The order must also respect real time: an
//! operation that was answered before another was requested comes first. That is linearizability (Herlihy and
//! Wing, 1990), checked in linear time because the log supplies the order.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use raftarium_raft::kv::{Answer, ClientId, Operation};
use raftarium_sim::view::{EntryView, PairView};

use super::broken::in_json;

/// An operation and its answer, with their times.
#[derive(Clone, Debug)]
pub(super) struct ClientResult {
    pub(super) operation: Operation,
    /// The answer, or `None` if the client gave up and the outcome is unknown.
    pub(super) answer: Option<Answer>,
    pub(super) requested_us: u64,
    /// The time of the answer, or `u64::MAX` if there was none.
    pub(super) answered_us: u64,
}

/// Identifies a request. Names are ordered by client, and then by sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RequestName {
    pub(super) client: ClientId,
    pub(super) sequence: u64,
}

impl fmt::Display for RequestName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "request {} of C{}", self.sequence, self.client.0)
    }
}

/// The results of all requests that have ended.
pub(super) type ClientResults = BTreeMap<RequestName, ClientResult>;

/// Counts of the special cases that the check encountered.
#[derive(Debug, Default)]
pub(super) struct Found {
    /// Entries that were retries of commands earlier in the log.
    pub(super) retries: u64,
    /// The number of answered reads that are not in the log.
    pub(super) reads: u64,
}

/// An applied command, with the client's result and the value that the key held afterwards.
struct Done<'a> {
    result: &'a ClientResult,
    value: Option<&'a str>,
}

/// Checks all answers and the store against the log. Every operation must have been answered or given up. The
/// values that reads returned are checked only if `reads_are_sound` is true.
pub(super) fn check(
    log: &[EntryView],
    answers: &ClientResults,
    store: &[PairView],
    reads_are_sound: bool,
) -> Result<Found, String> {
    let mut pairs: BTreeMap<&str, &str> = BTreeMap::new();
    let mut names = BTreeSet::new();
    let mut writes: BTreeMap<&str, Vec<Done>> = BTreeMap::new();
    let mut found = Found::default();
    let mut latest_requested_us = 0;
    let mut newest: BTreeMap<ClientId, u64> = BTreeMap::new();
    for command in log.iter().filter_map(|entry| entry.command.as_ref()) {
        let name = RequestName {
            client: command.client,
            sequence: command.sequence,
        };
        if !names.insert(name) {
            found.retries += 1;
            continue;
        }
        // A command that the client gave up on may arrive late. The session has moved on by then, so the
        // command has no effect.
        let newest = newest.entry(command.client).or_default();
        if command.sequence < *newest {
            continue;
        }
        *newest = command.sequence;
        let operation = &command.operation;
        let answer = apply(&mut pairs, operation);
        let result = answers
            .get(&name)
            .ok_or_else(|| format!("{name} is in the log, but its client got no answer"))?;
        // Skip reads here. Even a read that is in the log may have been answered by an attempt that bypassed
        // the log.
        if !matches!(operation, Operation::Get { .. }) {
            if let Some(said) = result.answer.as_ref().filter(|&said| *said != answer) {
                return Err(format!(
                    "{name} was answered with {}, but the log implies {}",
                    in_json(said),
                    in_json(&answer)
                ));
            }
            if result.answered_us < latest_requested_us {
                return Err(format!(
                    "{name} was answered before the start of a request that precedes it in the log"
                ));
            }
            latest_requested_us = latest_requested_us.max(result.requested_us);
            let key = operation.key();
            let value = pairs.get(key).copied();
            writes.entry(key).or_default().push(Done { result, value });
        }
    }
    let stored = store.iter().map(|pair| (&*pair.key, &*pair.value));
    if !pairs.into_iter().eq(stored) {
        return Err("the store does not match the log".into());
    }
    for (name, result) in answers.iter().filter(|(_, result)| result.answer.is_some()) {
        let in_log = names.contains(name);
        if matches!(result.operation, Operation::Get { .. }) {
            found.reads += u64::from(!in_log);
            let writes = writes
                .get(result.operation.key())
                .map_or(&[][..], Vec::as_slice);
            if reads_are_sound && !fits(writes, result) {
                return Err(format!(
                    "{name}, sent at {} us and answered at {} us, matches no position in the log: {} was \
                     answered with {}",
                    result.requested_us,
                    result.answered_us,
                    in_json(&result.operation),
                    in_json(&result.answer),
                ));
            }
        } else if !in_log {
            return Err(format!("{name} was answered, but is not in the log"));
        }
    }
    Ok(found)
}

/// True if the read's answer is the value of its key at some valid position among `writes`. A valid position
/// is after all writes that were answered before the read was requested, and before all writes that were
/// requested after the read was answered.
///
/// Operations on other keys can be ignored: a history is linearizable if each key's history is (Herlihy and
/// Wing, theorem 1).
fn fits(writes: &[Done], read: &ClientResult) -> bool {
    let first = writes
        .iter()
        .rposition(|done| done.result.answered_us < read.requested_us)
        .map_or(0, |place| place + 1);
    let last = writes
        .iter()
        .position(|done| done.result.requested_us > read.answered_us)
        .unwrap_or(writes.len());
    let value_before = |place: usize| {
        let before = place.checked_sub(1)?;
        writes[before].value
    };
    let Some(Answer::Value { value }) = &read.answer else {
        return false;
    };
    (first..=last).any(|place| value_before(place) == value.as_deref())
}

fn apply<'a>(pairs: &mut BTreeMap<&'a str, &'a str>, operation: &'a Operation) -> Answer {
    let owned = |value: Option<&&str>| value.map(|&value| value.to_owned());
    match operation {
        Operation::Put { key, value } => {
            pairs.insert(key, value);
            Answer::Written
        }
        Operation::Get { key } => Answer::Value {
            value: owned(pairs.get(key.as_str())),
        },
        Operation::Delete { key } => Answer::Deleted {
            existed: pairs.remove(key.as_str()).is_some(),
        },
        Operation::CompareAndSet {
            key,
            expected,
            value,
        } => {
            let stored = pairs.get(key.as_str());
            if stored.copied() == expected.as_deref() {
                pairs.insert(key, value);
                Answer::Swapped
            } else {
                Answer::NotSwapped {
                    found: owned(stored),
                }
            }
        }
    }
}
