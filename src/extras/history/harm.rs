//! Finds the operations that can safely be removed when shrinking the history of one key (a *part*).
//!
//! A removal is harmless if, **were the whole part linearizable, the rest would be too**: by the same order,
//! without the removed operations. That holds if no remaining operation can have observed a removed one.
//!
//! - An operation that changes nothing is never observed.
//! - A change may be observed by the operations that need the value it left, except those that were
//!   answered before the change was called, and those that were called after another remaining
//!   operation had certainly overwritten the key.
//!
//! To keep the rest understandable by itself, one write of each value that a remaining operation observed is
//! kept, even if it can't be the write that was observed.

use std::collections::BTreeMap;

use super::Value;
use super::part::{Effect, Op, Seen};

/// An index of which operations of a part may observe which others.
pub(super) struct Harm<'p, 'a> {
    part: &'p [Op<'a>],
    /// For each value, the operations that require the key to hold it, in call order.
    needing: BTreeMap<&'a Value, Vec<Observer>>,
    /// The indices of the operations that can observe more than one value: appends, and operations that
    /// require the key to differ from some value.
    wide: Vec<usize>,
    /// For each effect, the operations that have it, in call order.
    sources: BTreeMap<Effect<'a>, Vec<usize>>,
}

/// An operation in the list of those that require the key to hold one value.
struct Observer {
    /// The operation's index in the part.
    place: usize,
    /// The latest answer position among the list's operations up to this one.
    latest_answer: usize,
}

/// A change that a remaining operation observed, but that no remaining operation makes.
struct Unexplained<'h> {
    /// The indices of the removed operations that make the change.
    sources: &'h [usize],
    /// The indices of the remaining operations that observed the change.
    seen_by: Vec<usize>,
}

impl<'p, 'a> Harm<'p, 'a> {
    pub(super) fn of(part: &'p [Op<'a>]) -> Self {
        let mut needing: BTreeMap<&Value, Vec<Observer>> = BTreeMap::new();
        let mut wide = Vec::new();
        let mut sources: BTreeMap<Effect, Vec<usize>> = BTreeMap::new();
        for (place, op) in part.iter().enumerate() {
            if let Seen::Equal(value) = op.seen() {
                let needing = needing.entry(value).or_default();
                let latest = needing.last().map_or(0, |last| last.latest_answer);
                needing.push(Observer {
                    place,
                    latest_answer: latest.max(op.answered_at()),
                });
            }
            let effect = op.effect();
            if matches!(op.seen(), Seen::Differs(_)) || matches!(effect, Effect::Append(_)) {
                wide.push(place);
            }
            if effect != Effect::None {
                sources.entry(effect).or_default().push(place);
            }
        }
        Self {
            part,
            needing,
            wide,
            sources,
        }
    }

    /// Takes one flag per operation, true for the candidates for removal. Returns the flags with only those
    /// candidates still marked that can safely be removed together.
    pub(super) fn harmless(&self, mut gone: Vec<bool>) -> Vec<bool> {
        let setters = self.setters(&gone);
        loop {
            let mut fewer = false;
            // Go backwards, because the operations that observe a change mostly come after it.
            for place in (0..self.part.len()).rev() {
                if gone[place] && self.looked_at(place, &setters, &mut |other| !gone[other]) {
                    gone[place] = false;
                    fewer = true;
                }
            }
            let unexplained = self.unexplained(&gone);
            let staying: Vec<usize> = unexplained.map(|change| change.sources[0]).collect();
            for place in staying {
                gone[place] = false;
                fewer = true;
            }
            if !fewer {
                return gone;
            }
        }
    }

    /// Returns one flag per operation, true for the operation at `place` and for all that must be removed
    /// with it because they may have observed it, directly or indirectly. Returns `None` if that would remove
    /// the operation at index `last`.
    pub(super) fn with_all_that_look(
        &self,
        place: usize,
        last: Option<usize>,
    ) -> Option<Vec<bool>> {
        let mut gone = vec![false; self.part.len()];
        gone[place] = true;
        loop {
            let setters = self.setters(&gone);
            // The removed operations whose possible observers have yet to be removed too.
            let mut to_do: Vec<usize> = (0..gone.len()).filter(|&place| gone[place]).collect();
            let before = to_do.len();
            let mut after = before;
            while let Some(place) = to_do.pop() {
                self.looked_at(place, &setters, &mut |other| {
                    if !gone[other] {
                        gone[other] = true;
                        after += 1;
                        to_do.push(other);
                    }
                    false
                });
                if last.is_some_and(|last| gone[last]) {
                    return None;
                }
            }
            let unexplained = self.unexplained(&gone);
            let seen_by: Vec<usize> = unexplained.flat_map(|change| change.seen_by).collect();
            if seen_by.is_empty() && after == before {
                return Some(gone);
            }
            for other in seen_by {
                gone[other] = true;
            }
        }
    }

    /// True if `asked` returns true for some operation that may observe the change made by the operation at
    /// `place`.
    fn looked_at(
        &self,
        place: usize,
        setters: &Setters,
        asked: &mut dyn FnMut(usize) -> bool,
    ) -> bool {
        let op = &self.part[place];
        let effect = op.effect();
        let anew_at = setters.anew_after(op.answered_at());
        let mut in_time = |other: usize| {
            let looking = &self.part[other];
            other != place
                && looking.record.called_at < anew_at
                && looking.answered_at() > op.record.called_at
                && asked(other)
        };
        match effect {
            Effect::None => false,
            Effect::Set(set) => {
                let needing = self.needing.get(set).map_or(&[][..], |needing| needing);
                let called_at = op.record.called_at;
                let from = needing.partition_point(|other| other.latest_answer <= called_at);
                let needing = needing[from..].iter().map(|other| other.place);
                let needing =
                    needing.take_while(|&other| self.part[other].record.called_at < anew_at);
                for other in needing {
                    if in_time(other) {
                        return true;
                    }
                }
                self.wide.iter().any(|&other| {
                    let looking = &self.part[other];
                    // The result of an append depends on the text before it.
                    let looks = match (looking.seen(), looking.effect()) {
                        (_, Effect::Append(_)) => true,
                        (Seen::Differs(value), _) => set != value,
                        _ => false,
                    };
                    looks && in_time(other)
                })
            }
            Effect::Append(text) => (0..self.part.len()).any(|other| {
                let looks = match self.part[other].seen() {
                    Seen::Equal(value) => contains(value, text),
                    Seen::Differs(_) => true,
                    Seen::Nothing | Seen::Never => false,
                };
                looks && in_time(other)
            }),
        }
    }

    /// Returns the changes that a remaining operation observed, but that no remaining operation makes.
    fn unexplained(&self, gone: &[bool]) -> impl Iterator<Item = Unexplained<'_>> {
        let all_gone = |sources: &[usize]| sources.iter().all(|&place| gone[place]);
        let sources = self
            .sources
            .iter()
            .filter(move |(_, sources)| all_gone(sources));
        let saw = move |effect: &Effect, other: usize| {
            let op = &self.part[other];
            !gone[other]
                && op.answer.is_some()
                && match (effect, op.seen()) {
                    (Effect::Set(set), Seen::Equal(value)) => *set == value,
                    (Effect::Append(text), Seen::Equal(value)) => contains(value, text),
                    _ => false,
                }
        };
        sources.filter_map(move |(effect, sources)| {
            let seen_by: Vec<usize> = match effect {
                Effect::Set(set) => {
                    let needing = self.needing.get(set).map_or(&[][..], |needing| needing);
                    let needing = needing.iter().map(|other| other.place);
                    needing.filter(|&other| saw(effect, other)).collect()
                }
                Effect::Append(_) => {
                    let all = 0..self.part.len();
                    all.filter(|&other| saw(effect, other)).collect()
                }
                Effect::None => Vec::new(),
            };
            (!seen_by.is_empty()).then_some(Unexplained { sources, seen_by })
        })
    }

    /// Collects the operations that set the key and are not marked in `gone`.
    fn setters(&self, gone: &[bool]) -> Setters {
        let left = self.part.iter().zip(gone).filter(|&(_, gone)| !gone);
        Setters::of(left.map(|(op, _)| op))
    }
}

fn contains(value: &Value, text: &str) -> bool {
    matches!(value, Value::Text(value) if value.contains(text))
}

/// The operations that set the key. An unanswered one has the answer position `usize::MAX`, so it never
/// counts as having certainly overwritten the key.
struct Setters {
    calls: Vec<Setter>,
}

/// The call of an operation that sets the key.
struct Setter {
    called_at: usize,
    /// The earliest answer position among this setter and all later setters.
    earliest_answer: usize,
}

impl Setters {
    /// Collects the setters among `ops`, which must be in call order.
    fn of<'a, 'b: 'a>(ops: impl DoubleEndedIterator<Item = &'a Op<'b>>) -> Self {
        let setters = ops.filter(|op| matches!(op.effect(), Effect::Set(_)));
        let mut first = usize::MAX;
        let mut calls: Vec<Setter> = setters
            .rev()
            .map(|op| {
                first = first.min(op.answered_at());
                Setter {
                    called_at: op.record.called_at,
                    earliest_answer: first,
                }
            })
            .collect();
        calls.reverse();
        Self { calls }
    }

    /// Returns the earliest answer position among the setters called after position `place`, or `usize::MAX`
    /// if there is none. By that position, the key has certainly been overwritten.
    fn anew_after(&self, place: usize) -> usize {
        let later = self
            .calls
            .partition_point(|setter| setter.called_at <= place);
        self.calls
            .get(later)
            .map_or(usize::MAX, |setter| setter.earliest_answer)
    }
}
