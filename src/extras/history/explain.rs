//! Finds a linearization for drawing a history. It covers the answers up to the first that no order explains.

use super::check::{Explained, StepLimits, explain_key, failing};
use super::part::{Op, by_key, until};
use super::{History, Verdict};

/// Once a contradiction is known, the search for an earlier one takes at most this many steps per operation.
/// The verdict no longer depends on that search, so the user should not have to wait for it.
const STEPS_AN_OPERATION: u64 = 64;

/// A verdict, with an order of the operations that explains the answers before the contradiction, if any.
#[derive(Clone, Debug)]
pub struct Explanation {
    /// The verdict on the whole history.
    pub verdict: Verdict,
    /// The order, as indices into [`records`](History::records), key after key. Operations that need not have
    /// taken effect are left out.
    pub order: Vec<usize>,
}

impl History {
    /// [Checks](History::check) all keys, and reports the earliest contradiction that it finds among them.
    /// Once one is known, the search for an earlier one is kept short, and may miss it.
    #[doc(hidden)]
    pub fn explain(&self, steps_max: u64, mut go_on: impl FnMut() -> bool) -> Explanation {
        let (mut verdict, mut orders) = (Verdict::Linearizable, Vec::new());
        // The position of the earliest wrong answer so far.
        let mut wrong_at = usize::MAX;
        let mut is_over = false;
        for (key, whole) in by_key(self) {
            // After a contradiction, search the key again up to that point, to find its order or an earlier
            // contradiction.
            loop {
                let part = until(&whole, wrong_at - 1);
                let steps = match wrong_at {
                    usize::MAX => steps_max,
                    _ => steps_max.min(STEPS_AN_OPERATION * part.len() as u64),
                };
                let explained = if is_over {
                    Explained::GivenUp
                } else {
                    let limits = StepLimits {
                        search: steps,
                        shrink: steps_max,
                    };
                    explain_key(&part, self.initial_of(key), limits, &mut |_, _| go_on())
                };
                match explained {
                    Explained::InOrder(order) => orders.push(order),
                    Explained::Contradiction(shrunk) => {
                        wrong_at = shrunk.breaks_at;
                        verdict = Verdict::NotLinearizable(failing(key, &shrunk));
                        continue;
                    }
                    Explained::GivenUp if verdict == Verdict::Linearizable => {
                        verdict = Verdict::Undecided { key: key.clone() };
                    }
                    Explained::GivenUp => {}
                }
                break;
            }
            is_over = is_over || !go_on();
        }

        // Truncate the orders of keys that were searched before the contradiction was found.
        let explained = orders.iter().flat_map(|order| {
            let last = order.iter().rposition(|op| op.answered_at() < wrong_at);
            &order[..last.map_or(0, |last| last + 1)]
        });
        let place = |op: &Op| {
            self.records()
                .partition_point(|it| it.called_at < op.record.called_at)
        };
        Explanation {
            verdict,
            order: explained.map(place).collect(),
        }
    }
}
