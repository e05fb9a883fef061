//! Finds answers that are wrong by themselves, because they report a value that no operation can have
//! produced.
//!
//! Such an answer needs no search, and no other operation to show what is wrong with it.

use std::collections::BTreeMap;

use super::Value;
use super::part::{Effect, Op, Seen};

/// The maximum number of comparisons spent on deciding whether appends can produce the observed texts of one
/// key. Texts that are still undecided then count as possible.
const COMPARISONS_MAX: usize = 20_000_000;

/// Finds the operations whose answer reports an impossible value: neither the initial value, nor one that
/// operations called before that answer can have produced. Returns the one that was answered first.
pub(super) fn first_impossible<'a>(part: &[Op<'a>], initial: &Value) -> Option<Op<'a>> {
    let mut sources = Sources {
        initial,
        set: BTreeMap::new(),
        appended: BTreeMap::new(),
        lengths: Vec::new(),
        comparisons_left: COMPARISONS_MAX,
    };
    let mut answered: Vec<(usize, &Op)> = Vec::new();
    for op in part {
        // The part is in call order, so the first entry for a value is its earliest call.
        match op.effect() {
            Effect::Set(value) => {
                sources.set.entry(value).or_insert(op.record.called_at);
            }
            Effect::Append(text) => {
                sources.appended.entry(text).or_insert(op.record.called_at);
                sources.lengths.push(text.len());
            }
            Effect::None => {}
        }
        if let Some(answer) = op.answer {
            answered.push((answer.at, op));
        }
    }
    sources.lengths.sort_unstable();
    sources.lengths.dedup();
    answered.sort_by_key(|&(at, _)| at);
    let mut impossible = answered.into_iter().filter(|&(by, op)| match op.seen() {
        Seen::Nothing => false,
        Seen::Never => true,
        Seen::Equal(value) => !sources.can_bring(value, by),
        Seen::Differs(value) => !sources.can_bring_another_than(value, by),
    });
    impossible.next().map(|(_, op)| *op)
}

/// The values that operations set or append, each with the position of the earliest such call.
struct Sources<'a> {
    initial: &'a Value,
    set: BTreeMap<&'a Value, usize>,
    appended: BTreeMap<&'a str, usize>,
    /// The distinct lengths of the appended texts.
    lengths: Vec<usize>,
    comparisons_left: usize,
}

impl Sources<'_> {
    fn is_set(&self, value: &Value, by: usize) -> bool {
        self.initial == value || self.set.get(value).is_some_and(|&called_at| called_at < by)
    }

    /// True if the key may have held `value` before position `by`. May give false positives, but no false
    /// negatives.
    fn can_bring(&mut self, value: &Value, by: usize) -> bool {
        match value {
            _ if self.is_set(value, by) => true,
            Value::Text(text) if !self.appended.is_empty() => self.can_put_together(text, by),
            _ => false,
        }
    }

    fn can_bring_another_than(&self, value: &Value, by: usize) -> bool {
        let mut set = self.set.iter();
        self.initial != value
            || set.any(|(&other, &called_at)| other != value && called_at < by)
            || self.appended.values().any(|&called_at| called_at < by)
    }

    /// True if `text` can be built from the initial value or a written one, followed by appended texts. Only
    /// operations called before position `by` count, and each appended text may be used any number of times.
    /// Also true if the limit on comparisons is reached.
    fn can_put_together(&mut self, text: &str, by: usize) -> bool {
        let mut reached = vec![false; text.len() + 1];
        let beginnings = self.set.iter().filter(|&(_, &called_at)| called_at < by);
        for value in beginnings.map(|(&value, _)| value).chain([self.initial]) {
            match value {
                Value::Null => reached[0] = true,
                Value::Text(beginning) if text.starts_with(&**beginning) => {
                    reached[beginning.len()] = true;
                }
                _ => {}
            }
        }
        for from in 0..text.len() {
            if !reached[from] {
                continue;
            }
            for &length in &self.lengths {
                if self.comparisons_left == 0 {
                    return true;
                }
                self.comparisons_left -= 1;
                let next = text.get(from..from + length);
                let appended = next.and_then(|next| self.appended.get(next));
                if appended.is_some_and(|&called_at| called_at < by) {
                    reached[from + length] = true;
                }
            }
        }
        reached[text.len()]
    }
}
