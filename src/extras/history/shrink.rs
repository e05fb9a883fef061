//! Shrinks a non-linearizable part to the few operations that show the violation.
//!
//! Removing arbitrary operations would mislead: without the write, a read of its value looks wrong. So each
//! removal must be without [harm](super::harm): if all the operations were linearizable, the remaining ones
//! would be too. Then the remainder fails for a reason that the whole part had. Two steps are harmless in
//! this sense:
//!
//! - Cutting the part off at some event. Operations unanswered by then may take effect later, or never.
//! - Removing an operation together with all operations that may have observed its effect, and those
//!   that may have observed theirs, and so on.
//!
//! The result ends at the first event that rules out every order, and removing any of its operations in this
//! way makes it linearizable. An answer that is [impossible](super::impossible) by itself is such a result,
//! if there is one.

use super::harm::Harm;
use super::model::Model;
use super::part::{Answered, Op, Part, until};
use super::search::{Found, Watch, search};
use super::{Answer, Value};

/// A non-linearizable part after shrinking.
#[derive(Debug)]
pub(super) struct Shrunk<'a> {
    pub(super) part: Part<'a>,
    /// The position of the first event that rules out every order.
    pub(super) breaks_at: usize,
    /// True if the part is minimal; false if shrinking it further would have taken too many steps.
    pub(super) minimal: bool,
}

/// Shrinks a non-linearizable part.
pub(super) fn shrink<'a>(
    part: &[Op<'a>],
    initial: &Value,
    steps_max: u64,
    watch: &mut Watch,
) -> Shrunk<'a> {
    let mut checker = Checker {
        watch,
        initial,
        steps_left: steps_max,
        steps_max,
        gave_up: false,
    };
    let mut part = part.to_vec();
    loop {
        let breaks_at = breaks_at(&part, &mut checker);
        part = until(&part, breaks_at);
        let before = part.len();
        part = only_what_it_looks_at(part, breaks_at, &mut checker);
        part = leave_out_runs(part, &mut checker);
        let none_can_go = leave_out_each(&mut part, breaks_at, &mut checker);
        // An operation's effect can depend on its answer, as with a compare-and-set that did not swap. After
        // removing such an operation, the rest may fail at an earlier event.
        if part.len() == before || checker.steps_left == 0 {
            return Shrunk {
                breaks_at: breaks_at.min(last_answer(&part)),
                minimal: !checker.gave_up && none_can_go,
                part,
            };
        }
    }
}

fn last_answer(part: &[Op]) -> usize {
    let answers = part
        .iter()
        .filter_map(|op| op.answer.map(|answered| answered.at));
    answers.max().expect("without answers there is an order")
}

/// Returns the position of the first event that rules out every order. If a search gives up, the result may
/// be a later event, and `checker.gave_up` is set.
fn breaks_at(part: &[Op], checker: &mut Checker) -> usize {
    let mut answers: Vec<usize> = part
        .iter()
        .filter_map(|op| op.answer.map(|answered| answered.at))
        .collect();
    answers.sort_unstable();
    // A part that is not linearizable at one event stays so at all later events, so binary search finds the
    // first.
    let mut last = answers.len() - 1;
    let mut first = 0;
    while first < last {
        let middle = first.midpoint(last);
        match checker.check(&until(part, answers[middle])) {
            Found::NoOrder => last = middle,
            Found::Order => first = middle + 1,
            Found::GivenUp => {
                checker.gave_up = true;
                first = middle + 1;
            }
        }
    }
    answers[last]
}

struct Checker<'a, 'w> {
    watch: &'a mut Watch<'w>,
    initial: &'a Value,
    steps_left: u64,
    /// The step limit for one search: a multiple of the steps used by the last search that found no order.
    steps_max: u64,
    /// True if a search gave up, so that the first event that rules out every order is uncertain.
    gave_up: bool,
}

/// The approximate cost of setting up a search, in steps per operation.
const STEPS_TO_BEGIN: u64 = 4;

/// The analysis of harmless removals costs one step for about this many operations.
const LOOKS_A_STEP: u64 = 16;

impl Checker<'_, '_> {
    /// True if the search proves that `part` is not linearizable.
    fn has_none(&mut self, part: &[Op]) -> bool {
        self.check(part) == Found::NoOrder
    }

    /// Charges the step budget for one analysis of harmless removals among this many operations.
    fn look(&mut self, operations: usize) {
        let steps = 1 + operations as u64 / LOOKS_A_STEP;
        self.steps_left = self.steps_left.saturating_sub(steps);
    }

    fn check(&mut self, part: &[Op]) -> Found {
        let begin = STEPS_TO_BEGIN * part.len() as u64;
        if self.steps_left < begin || !(self.watch)(0, part.len()) {
            self.steps_left = 0;
            return Found::GivenUp;
        }
        self.steps_left -= begin;
        let allowed = self.steps_left.min(self.steps_max);
        let mut left = allowed;
        let found = Model::of(part, self.initial).map_or(Found::GivenUp, |model| {
            search(part, &model, &mut left, self.watch)
        });
        let taken = allowed - left;
        self.steps_left -= taken;
        if found == Found::NoOrder {
            self.steps_max = 4 * taken + 10_000;
        }
        found
    }
}

/// Tries to remove, in one go, all operations that the last answer does not depend on. Returns the part
/// unchanged unless the rest still fails.
fn only_what_it_looks_at<'a>(part: Part<'a>, breaks_at: usize, checker: &mut Checker) -> Part<'a> {
    let others = part.iter().map(|op| op.answered_at() != breaks_at);
    let gone = Harm::of(&part).harmless(others.collect());
    let kept = without(&part, &gone);
    if checker.has_none(&kept) { kept } else { part }
}

/// Removes ever shorter runs of consecutive operations, where that is harmless and the rest is still not
/// linearizable. Works backwards, since the observers of a change come after it.
fn leave_out_runs<'a>(mut part: Part<'a>, checker: &mut Checker) -> Part<'a> {
    let mut length = part.len().div_ceil(2);
    loop {
        let mut smaller = false;
        let mut to = part.len();
        while to > 0 && checker.steps_left > 0 {
            let harm = Harm::of(&part);
            // The part is unchanged until a run can be removed, so `harm` stays valid in this loop.
            let kept = loop {
                let from = to.saturating_sub(length);
                let run = (0..part.len()).map(|place| (from..to).contains(&place));
                checker.look(part.len());
                let kept = without(&part, &harm.harmless(run.collect()));
                to = from;
                if kept.len() < part.len() && checker.has_none(&kept) {
                    break Some(kept);
                }
                if to == 0 || checker.steps_left == 0 {
                    break None;
                }
            };
            if let Some(kept) = kept {
                part = kept;
                smaller = true;
            }
        }
        if length == 1 && !smaller || checker.steps_left == 0 {
            return part;
        }
        length = length.div_ceil(2);
    }
}

/// Removes single operations, each with its observers, for as long as the rest is still not linearizable.
/// Returns true if the result is certainly minimal, and false if the steps ran out or a search gave up.
fn leave_out_each(part: &mut Part, breaks_at: usize, checker: &mut Checker) -> bool {
    'smaller: loop {
        // The part was linearizable before the last answer. So removing that operation leaves it
        // linearizable, unless the operation's effect depends on its answer.
        let last = part.iter().position(|op| {
            let depends = |answer| {
                matches!(
                    answer,
                    &Answer::NotSwapped { .. } | &Answer::Deleted { existed: false }
                )
            };
            op.answer
                .is_some_and(|Answered { at, answer }| at == breaks_at && !depends(answer))
        });
        let harm = Harm::of(part);
        let mut certain = true;
        for place in (0..part.len()).rev() {
            if checker.steps_left == 0 {
                return false;
            }
            checker.look(part.len());
            let Some(gone) = harm.with_all_that_look(place, last) else {
                continue;
            };
            let kept = without(part, &gone);
            match checker.check(&kept) {
                Found::NoOrder => {
                    *part = kept;
                    continue 'smaller;
                }
                Found::GivenUp => certain = false,
                Found::Order => {}
            }
        }
        return certain;
    }
}

fn without<'a>(part: &[Op<'a>], gone: &[bool]) -> Part<'a> {
    let kept = part.iter().zip(gone).filter(|&(_, gone)| !gone);
    kept.map(|(op, _)| *op).collect()
}
