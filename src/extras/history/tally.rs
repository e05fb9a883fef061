//! Counts the values that the remaining operations will observe, and the values that they can produce.

use super::model::{Give, Model, Need, State, Step};
use super::part::Op;

/// Counts of the operations that are not in the order yet, per state and in total.
#[derive(Debug)]
pub(super) struct Tally {
    states: Vec<OfState>,
    /// The number of answered operations that need a particular state.
    needing: u32,
    /// The number of operations that need the key to differ from a particular state.
    avoiding: u32,
    /// The number of operations that set the key from any value, or from all values but one.
    setting: u32,
    /// The number of states that some operation sets, while some operation requires the key to differ from
    /// them.
    avoidable: u32,
}

#[derive(Clone, Debug, Default)]
struct OfState {
    /// The number of answered operations that need this state.
    needed: u32,
    /// The number of operations, answered or not, that need this state and change it.
    changed: u32,
    /// The number of operations that need any state but this one.
    avoided: u32,
    /// The number of operations that set this state.
    set: u32,
    /// For the first state of a group: the number of answered operations that need a state of the group.
    group_needed: u32,
    /// For the first state of a group: the number of operations that set a state of the group.
    group_set: u32,
}

impl OfState {
    fn avoidable(&self) -> u32 {
        u32::from(self.avoided > 0 && self.set > 0)
    }
}

impl Tally {
    pub(super) fn of(part: &[Op], model: &Model) -> Self {
        let mut tally = Self {
            states: vec![OfState::default(); model.states],
            needing: 0,
            avoiding: 0,
            setting: 0,
            avoidable: 0,
        };
        for (op, &step) in part.iter().zip(&model.steps) {
            tally.add(step, op.answer.is_some(), model);
        }
        tally
    }

    pub(super) fn add(&mut self, step: Step, answered: bool, model: &Model) {
        self.count(step, answered, model, |number| *number += 1);
    }

    pub(super) fn remove(&mut self, step: Step, answered: bool, model: &Model) {
        self.count(step, answered, model, |number| *number -= 1);
    }

    /// True if an answered operation needs a value that can't be reached from the initial value or from any
    /// value that is written. Then no linearization exists.
    pub(super) fn hopeless(&self, model: &Model) -> bool {
        let initial = model.group(model.initial);
        (0..).map(State).zip(&self.states).any(|(state, of)| {
            let group = model.group(state);
            of.needed > 0 && self.states[group.0 as usize].group_set == 0 && group != initial
        })
    }

    /// True if some remaining operation needs the key to differ from a particular state.
    pub(super) fn avoids(&self) -> bool {
        self.avoiding > 0
    }

    /// True if no remaining operation observes `state`, either by needing it or by needing to avoid it.
    pub(super) fn is_idle(&self, state: State) -> bool {
        let of = &self.states[state.0 as usize];
        of.needed == 0 && of.changed == 0 && of.avoided == 0
    }

    /// Returns the number of remaining operations that observe `state`, or `None` if any of them does more
    /// than read it.
    pub(super) fn only_reads(&self, state: State) -> Option<u32> {
        let of = &self.states[state.0 as usize];
        (of.changed == 0 && of.avoided == 0).then_some(of.needed)
    }

    /// True if a remaining operation must avoid a value that another remaining operation sets.
    pub(super) fn could_be_saved(&self) -> bool {
        self.avoidable > 0
    }

    /// Returns false if taking `step` from state `from` to state `to` would permanently lose a value that a
    /// remaining operation still needs.
    pub(super) fn may_leave(
        &self,
        from: State,
        to: State,
        step: Step,
        answered: bool,
        model: &Model,
    ) -> bool {
        let itself = u32::from(answered && matches!(step.need, Need::Equal(_)));
        let (group, to_group) = (model.group(from), model.group(to));
        let of_group = &self.states[group.0 as usize];
        let left_behind = if group == to_group {
            self.states[from.0 as usize].needed
        } else {
            of_group.group_needed
        };
        if left_behind > itself && of_group.group_set == 0 {
            return false;
        }
        let setting = self.setting - u32::from(sets(step));
        // From an unobserved value, only an operation that sets the key leads back to an observed one.
        !Model::is_unseen(to) || self.needing == itself || setting > 0
    }

    fn count(&mut self, step: Step, answered: bool, model: &Model, change: impl Fn(&mut u32)) {
        if let Need::Equal(state) = step.need {
            if answered {
                change(&mut self.states[state.0 as usize].needed);
                change(&mut self.needing);
                change(&mut self.states[model.group(state).0 as usize].group_needed);
            }
            if step.give != Give::Same {
                change(&mut self.states[state.0 as usize].changed);
            }
        }
        if let Need::Differs(state) = step.need {
            self.adjust(state, |of| change(&mut of.avoided));
            change(&mut self.avoiding);
        }
        match step.give {
            Give::Set(state) => {
                self.adjust(state, |of| change(&mut of.set));
                change(&mut self.states[model.group(state).0 as usize].group_set);
            }
            Give::Append(_) | Give::Same => {}
        }
        if sets(step) {
            change(&mut self.setting);
        }
    }

    fn adjust(&mut self, state: State, change: impl Fn(&mut OfState)) {
        let of = &mut self.states[state.0 as usize];
        self.avoidable -= of.avoidable();
        change(of);
        self.avoidable += of.avoidable();
    }
}

/// True if the step sets the key from any value, or from all values but one.
fn sets(step: Step) -> bool {
    matches!(step.give, Give::Set(_)) && !matches!(step.need, Need::Equal(_))
}
