//! For a picture of a history: the order that explains its answers, up to the first that none explains.

use super::check::{Explained, explain_key, failing};
use super::part::{Op, by_key, until};
use super::{History, Verdict};

/// Once a contradiction is known, the search for an earlier one takes at most this many steps for each operation.
/// The verdict no longer depends on that search, so nobody should have to wait for it.
const STEPS_AN_OPERATION: u64 = 64;

impl History {
    /// [Checks](History::check) all keys, and names the earliest contradiction among them.
    ///
    /// With the verdict comes an order that explains the answers before that contradiction: places in
    /// [`records`](History::records), key after key. Operations that need not have taken effect are left out.
    #[doc(hidden)]
    pub fn explain(
        &self,
        steps_max: u64,
        mut go_on: impl FnMut() -> bool,
    ) -> (Verdict, Vec<usize>) {
        let (mut verdict, mut orders) = (Verdict::Linearizable, Vec::new());
        // The place of the earliest wrong answer so far.
        let mut wrong_at = usize::MAX;
        let mut is_over = false;
        for (key, whole) in by_key(self) {
            // After a contradiction the key is searched again up to there, for its order or for an earlier one.
            loop {
                let part = until(&whole, wrong_at - 1);
                let steps = match wrong_at {
                    usize::MAX => steps_max,
                    _ => steps_max.min(STEPS_AN_OPERATION * part.len() as u64),
                };
                let explained = if is_over {
                    Explained::GivenUp
                } else {
                    explain_key(
                        &part,
                        self.initial_of(key),
                        (steps, steps_max),
                        &mut |_, _| go_on(),
                    )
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

        // Keys that were searched before the contradiction was found have an order beyond it.
        let explained = orders.iter().flat_map(|order| {
            let last = order.iter().rposition(|op| op.answered_at() < wrong_at);
            &order[..last.map_or(0, |last| last + 1)]
        });
        let place = |op: &Op| {
            self.records()
                .partition_point(|it| it.called_at < op.record.called_at)
        };
        (verdict, explained.map(place).collect())
    }
}
