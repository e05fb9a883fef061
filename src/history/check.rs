//! The checker: key by key, and what it has to say.

use std::collections::BTreeSet;

use super::impossible::first_impossible;
use super::model::Model;
use super::part::{Op, Part, by_key};
use super::search::{Found, Watch, find_order};
use super::shrink::{Shrunk, shrink};
use super::{Answer, Completion, History, Operation, Record, Value};

/// The verdict on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// There is an order that explains all answers.
    Linearizable,
    /// There is none.
    NotLinearizable(FailingPart),
    /// The search for an order of the operations of this key was given up, and no other
    /// key fails.
    Undecided {
        /// The first such key.
        key: Value,
    },
}

/// How far a check has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// How many keys are done.
    pub keys: usize,
    /// How many operations of the next key have been put into an order that may be the right one.
    pub ordered: usize,
    /// How many must be.
    pub operations: usize,
}

/// Operations of one key that no order explains.
///
/// It is one answer, if that tells of a value which nothing can have brought. Otherwise it is
/// minimal: it stops at the first event that leaves no order, and if any of its operations is
/// left out, with all that may have looked at what that left, the rest has an order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailingPart {
    /// The key.
    pub key: Value,
    /// The operations, in the order of their calls. What ended after `breaks_at` is not
    /// ended here.
    pub operations: Vec<Record>,
    /// The place of the answer that leaves no order.
    pub breaks_at: usize,
    /// Whether it is minimal; if not, the search for a smaller part was given up.
    pub minimal: bool,
}

impl FailingPart {
    /// Where the value comes from that nothing can have brought, if it is one answer that tells of
    /// it: from an operation that the history calls failed, or else from one that was called later.
    pub fn source<'h>(&self, history: &'h History) -> Option<&'h Record> {
        let [record] = &self.operations[..] else {
            return None;
        };
        let told = match &record.ended {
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
        let value = told.or(expected)?;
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

    /// The keys that it is about, in order.
    pub fn keys(&self) -> BTreeSet<&Value> {
        self.records().iter().map(|record| &record.key).collect()
    }

    /// Whether there is one order of all operations that explains every answer, and in
    /// which what was answered before something else was called comes before it.
    ///
    /// For each key, the search takes at most `steps_max` steps, and so does making the
    /// failing part small.
    pub fn check(&self, steps_max: u64) -> Verdict {
        self.check_telling(steps_max, || ())
    }

    /// [Checks](History::check), and tells after each key that it is done.
    pub fn check_telling(&self, steps_max: u64, mut tell: impl FnMut()) -> Verdict {
        let mut keys = 0;
        self.check_watched(steps_max, |progress| {
            for _ in keys..progress.keys {
                tell();
            }
            keys = progress.keys;
            true
        })
    }

    /// [Checks](History::check) for as long as `watch` says so. It is told how far the check has come,
    /// after each key and many times a second.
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
            match explain_key(
                &part,
                self.initial_of(key),
                (steps_max, steps_max),
                watch_key,
            ) {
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

/// What a search makes of one key.
pub(super) enum Explained<'a> {
    InOrder(Part<'a>),
    Contradiction(Shrunk<'a>),
    GivenUp,
}

pub(super) fn explain_key<'a>(
    part: &[Op<'a>],
    initial: &Value,
    (mut steps_to_search, steps_to_shrink): (u64, u64),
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
    match find_order(part, &model, &mut steps_to_search, watch) {
        (Found::Order, order) => Explained::InOrder(order.map(|op| part[op]).collect()),
        (Found::NoOrder, _) => {
            Explained::Contradiction(shrink(part, initial, steps_to_shrink, watch))
        }
        (Found::GivenUp, _) => Explained::GivenUp,
    }
}

pub(super) fn failing(key: &Value, shrunk: &Shrunk) -> FailingPart {
    let operations = shrunk.part.iter().map(|op| Record {
        ended: match op.answer {
            Some((at, answer)) => Some((at, Completion::Ok(answer.clone()))),
            None => ended_unknown(op.record, shrunk.breaks_at),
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

/// The end of an operation that was not answered by then.
fn ended_unknown(record: &Record, by: usize) -> Option<(usize, Completion)> {
    let (at, outcome) = record.ended.as_ref()?;
    (*at <= by && *outcome == Completion::Info).then_some((*at, Completion::Info))
}
