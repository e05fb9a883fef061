//! The initial value of the keys: parses the one that a user gives, and looks for values that would make a
//! history linearizable when its file states none.

use std::str::FromStr;

use serde_json::value::RawValue;

use super::check::{Explained, StepLimits, explain_key};
use super::part::{Effect, Op, Seen, by_key};
use super::{Entry, History, Value, read};

/// The initial value as a user gives it: JSON, or else a text. An object has a value for each key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Initial {
    /// Every key holds this value.
    All(Value),
    /// Initial values for individual keys. If none of these keys occurs in the history, the map itself is
    /// taken as the initial value of every key.
    ByKey(Vec<Entry>),
}

impl FromStr for Initial {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match (text.trim(), serde_json::from_str::<&RawValue>(text)) {
            ("nil", _) => Ok(Self::All(Value::Null)),
            (_, Ok(json)) => read::initial(json.get()),
            (trimmed, Err(error)) if trimmed.starts_with(['{', '[', '"']) => {
                Err(format!("it begins like JSON, but is not valid: {error}"))
            }
            _ => Ok(Self::All(text.into())),
        }
    }
}

/// True if a reader has chosen the initial value. Histories that differ only in this are equal.
#[derive(Clone, Copy, Debug, Default, Eq)]
pub(super) struct IsAssumed(pub(super) bool);

impl PartialEq for IsAssumed {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// Other initial values with which a history is linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fitting {
    /// This one value, for every key.
    All(Value),
    /// No single value was found that fits all keys. Lists each key that needs another initial value, with
    /// that value.
    ByKey(Vec<Entry>),
}

impl Fitting {
    /// Returns the condition in words, such as “every key begins as 0”.
    pub fn condition(&self) -> String {
        const LISTED_MAX: usize = 3;
        match self {
            Self::All(value) => format!("every key begins as {value:#}"),
            Self::ByKey(values) => {
                let listed = values
                    .iter()
                    .take(LISTED_MAX)
                    .map(|Entry { key, value }| format!("key {key:#} begins as {value:#}"));
                let more = (values.len() > LISTED_MAX)
                    .then(|| "other keys begin with values of their own".to_owned());
                listed.chain(more).collect::<Vec<_>>().join(" and ")
            }
        }
    }
}

impl History {
    /// Looks for other initial values that would make the history linearizable. Returns `None` at once if the
    /// initial value was stated rather than assumed.
    ///
    /// For each key, it tries only a few values that clients saw before any write was sure to have taken
    /// effect. So `None` does not prove that no value fits.
    #[doc(hidden)]
    pub fn fitting_initial(
        &self,
        steps_max: u64,
        mut go_on: impl FnMut() -> bool,
    ) -> Option<Fitting> {
        if !self.assumes_initial() {
            return None;
        }
        let limits = StepLimits {
            search: steps_max,
            shrink: 0,
        };
        let mut fits = |part: &[Op], initial: &Value| {
            let explained = explain_key(part, initial, limits, &mut |_, _| go_on());
            matches!(explained, Explained::InOrder(_))
        };
        let parts = by_key(self);
        let mut needed = Vec::new();
        for (&key, part) in &parts {
            if !fits(part, self.initial()) {
                let value = seen_first(part)
                    .into_iter()
                    .find(|&value| value != self.initial() && fits(part, value))?;
                needed.push(Entry {
                    key: key.clone(),
                    value: value.clone(),
                });
            }
        }
        let first = &needed.first()?.value;
        Some(if parts.values().all(|part| fits(part, first)) {
            Fitting::All(first.clone())
        } else {
            Fitting::ByKey(needed)
        })
    }
}

/// Returns a few of the values that operations saw before any write was sure to have taken effect.
fn seen_first<'a>(part: &[Op<'a>]) -> Vec<&'a Value> {
    const TRIED_MAX: usize = 4;
    let writes = part.iter().filter(|op| op.effect() != Effect::None);
    let written_at = writes.map(Op::answered_at).min().unwrap_or(usize::MAX);
    let mut values = Vec::new();
    for op in part
        .iter()
        .take_while(|op| op.record.called_at < written_at)
    {
        if let (Seen::Equal(value), Some(_)) = (op.seen(), op.answer)
            && values.len() < TRIED_MAX
            && !values.contains(&value)
        {
            values.push(value);
        }
    }
    values
}
