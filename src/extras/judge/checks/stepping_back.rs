//! Recognises a leader that is stepping back through a follower's log.
//!
//! Field names differ from program to program, so any number in the leader's messages may be the index. A *step back* is
//! a value that its field has not had before, a little below one that it has had:
//!
//! | values of a field | steps | |
//! |---|--:|---|
//! | 9, 8, 7 | 2 | the paper's leader |
//! | 9, 1, 5, 3 | 3 | a binary search |
//! | 9, 8, 9, 8 | 1 | an index that circles makes no progress |
//! | 9, 9, 10 | 0 | heartbeats, and a new entry |
//! | 80512, 3077 | 0 | random ids |

use std::collections::{BTreeMap, BTreeSet};

/// A number that falls by more is not taken for an index.
pub(crate) const STEP_MAX: u64 = 1_000;
/// The most numbers that are examined in one message.
const NUMBERS_MAX: usize = 32;

/// The numbers that one leader has sent to one follower.
#[derive(Debug, Default)]
pub(crate) struct SteppingBack {
    fields: BTreeMap<String, Tried>,
}

#[derive(Debug, Default)]
struct Tried {
    values: BTreeSet<u64>,
    steps: u32,
}

impl SteppingBack {
    /// Takes the named numbers of the leader's next message. If the message steps back, returns the number of steps
    /// that its index has made so far.
    pub(crate) fn note(&mut self, numbers: impl Iterator<Item = (String, u64)>) -> Option<u32> {
        let mut steps = None;
        for (name, value) in numbers.take(NUMBERS_MAX) {
            let tried = self.fields.entry(name).or_default();
            let above = tried.values.range(value..).next();
            if above.is_some_and(|above| (1..=STEP_MAX).contains(&(above - value))) {
                tried.steps += 1;
                steps = steps.max(Some(tried.steps));
            }
            tried.values.insert(value);
        }
        steps
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_back_is_a_new_value_a_little_below_an_earlier_one() {
        for (values, expected) in [
            (&[9, 8, 7][..], Some(2)),
            (&[9, 1, 5, 3], Some(3)),
            (&[9, 8, 9, 8], Some(1)),
            (&[9, 9, 10], None),
            (&[80_512, 3_077], None),
        ] {
            let mut leader = SteppingBack::default();
            let note = |&value| leader.note(std::iter::once(("prev".into(), value)));
            assert_eq!(values.iter().filter_map(note).max(), expected, "{values:?}");
        }
    }
}
