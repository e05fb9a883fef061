//! Checks a history for linearizability, key by key, and returns a verdict.

use std::collections::BTreeSet;

use super::impossible::first_impossible;
use super::model::Model;
use super::part::{Answered, Op, Part, by_key};
use super::search::{Found, Searched, Watch, find_order};
use super::shrink::{Shrunk, shrink};
use super::{Answer, Completion, History, Operation, Record, Value};

/// The verdict on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some sequential order of the operations explains all answers.
    Linearizable,
    /// No sequential order of the operations explains all answers.
    NotLinearizable(FailingPart),
    /// The search gave up or was stopped before it had decided every key, and it found no key that fails.
    Undecided {
        /// The first key that was not decided.
        key: Value,
    },
}

/// The progress of a running check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// The number of keys that have been checked.
    pub keys: usize,
    /// The number of answered operations of the current key that are in the candidate order so far.
    pub ordered: usize,
    /// The number of operations of the current key that must be ordered.
    pub operations: usize,
}

/// A set of operations on one key that is not linearizable.
///
/// If an answer reports a value that no operation can have produced, the part is that operation alone.
/// Otherwise the part is minimal, unless shrinking it gave up. A minimal part ends at the first event that
/// rules out every order, and removing any operation, together with all operations that may have observed its
/// effect, makes the rest linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailingPart {
    /// The key.
    pub key: Value,
    /// The operations, in call order. An operation that completed after `breaks_at` appears as still pending.
    pub operations: Vec<Record>,
    /// The position in the history of the answer that rules out every order.
    pub breaks_at: usize,
    /// True if the part is minimal; false if the search for a smaller part gave up.
    pub minimal: bool,
}

impl FailingPart {
    /// If the failing part is a single answer with an impossible value, returns an operation that writes that
    /// value to the key. It prefers one that the history marks as failed; otherwise it returns one that was
    /// called too late to be seen.
    pub fn source<'h>(&self, history: &'h History) -> Option<&'h Record> {
        let [record] = &self.operations[..] else {
            return None;
        };
        let reported = match &record.ended {
            Some((
                _,
                Completion::Ok(Answer::Value(found) | Answer::NotSwapped { found: Some(found) }),
            )) => Some(found),
            _ => None,
        };
        let expected = match &record.operation {
            Operation::Cas { expected, .. } => Some(expected),
            _ => None,
        };
        let value = reported.or(expected)?;
        let sets = |record: &&Record| {
            let (Operation::Write(set) | Operation::Cas { new: set, .. }) = &record.operation
            else {
                return false;
            };
            record.key == self.key && set == value
        };
        let mut sources = history.records().iter().filter(sets);
        let failed = |record: &&Record| matches!(record.ended, Some((_, Completion::Fail)));
        sources.clone().find(failed).or_else(|| sources.next())
    }
}

impl History {
    /// The default upper bound on the steps of a search.
    pub const STEPS_MAX: u64 = 20_000_000;

    /// Returns the keys that occur in the history, sorted.
    pub fn keys(&self) -> BTreeSet<&Value> {
        self.records().iter().map(|record| &record.key).collect()
    }

    /// Checks whether some sequential order of all operations explains every answer and respects real time:
    /// an operation that was answered before another was called must come first.
    ///
    /// For each key, the search takes at most `steps_max` steps, and so does shrinking the failing part.
    pub fn check(&self, steps_max: u64) -> Verdict {
        self.check_telling(steps_max, || ())
    }

    /// [Checks](History::check) the history, and calls `on_key_done` after each key. A key that fails ends
    /// the check without that call.
    pub fn check_telling(&self, steps_max: u64, mut on_key_done: impl FnMut()) -> Verdict {
        let mut keys = 0;
        self.check_watched(steps_max, |progress| {
            for _ in keys..progress.keys {
                on_key_done();
            }
            keys = progress.keys;
            true
        })
    }

    /// [Checks](History::check) the history until `watch` returns false. `watch` receives the progress after
    /// each key that does not fail, and many times a second. Keys that are not decided when the check stops
    /// make the verdict `Undecided`, unless a key has failed.
    pub fn check_watched(
        &self,
        steps_max: u64,
        mut watch: impl FnMut(Progress) -> bool,
    ) -> Verdict {
        let (mut undecided, mut is_over) = (None, false);
        for (keys, (key, part)) in by_key(self).into_iter().enumerate() {
            if is_over {
                undecided.get_or_insert(key);
                break;
            }
            let watch_key = &mut |ordered, operations| {
                watch(Progress {
                    keys,
                    ordered,
                    operations,
                })
            };
            let limits = StepLimits {
                search: steps_max,
                shrink: steps_max,
            };
            match explain_key(&part, self.initial_of(key), limits, watch_key) {
                Explained::InOrder(_) => {}
                Explained::GivenUp => {
                    undecided.get_or_insert(key);
                }
                Explained::Contradiction(shrunk) => {
                    return Verdict::NotLinearizable(failing(key, &shrunk));
                }
            }
            let done = Progress {
                keys: keys + 1,
                ..Progress::default()
            };
            is_over = !watch(done);
        }
        undecided.map_or(Verdict::Linearizable, |key| Verdict::Undecided {
            key: key.clone(),
        })
    }
}

/// The result of the search for one key.
pub(super) enum Explained<'a> {
    InOrder(Part<'a>),
    Contradiction(Shrunk<'a>),
    GivenUp,
}

/// The maximum numbers of steps to search one key for an order, and to shrink its failing part.
#[derive(Clone, Copy)]
pub(super) struct StepLimits {
    pub(super) search: u64,
    pub(super) shrink: u64,
}

pub(super) fn explain_key<'a>(
    part: &[Op<'a>],
    initial: &Value,
    mut limits: StepLimits,
    watch: &mut Watch,
) -> Explained<'a> {
    if let Some(op) = first_impossible(part, initial) {
        return Explained::Contradiction(Shrunk {
            part: vec![op],
            breaks_at: op.answered_at(),
            minimal: true,
        });
    }
    let Ok(model) = Model::of(part, initial) else {
        return Explained::GivenUp;
    };
    let Searched { found, order } = find_order(part, &model, &mut limits.search, watch);
    match found {
        Found::Order => Explained::InOrder(order.map(|op| part[op]).collect()),
        Found::NoOrder => Explained::Contradiction(shrink(part, initial, limits.shrink, watch)),
        Found::GivenUp => Explained::GivenUp,
    }
}

pub(super) fn failing(key: &Value, shrunk: &Shrunk) -> FailingPart {
    let operations = shrunk.part.iter().map(|op| Record {
        ended: match op.answer {
            Some(Answered { at, answer }) => Some((at, Completion::Ok(answer.clone()))),
            None => info_at(op.record, shrunk.breaks_at).map(|at| (at, Completion::Info)),
        },
        ..op.record.clone()
    });
    FailingPart {
        key: key.clone(),
        operations: operations.collect(),
        breaks_at: shrunk.breaks_at,
        minimal: shrunk.minimal,
    }
}

/// Returns the position of an operation's `Info` completion, if it has one at or before position `by`.
fn info_at(record: &Record, by: usize) -> Option<usize> {
    let (at, outcome) = record.ended.as_ref()?;
    (*at <= by && *outcome == Completion::Info).then_some(*at)
}
