//! The window of the search: the operations that may come next, with counts of the states that they observe
//! and set.

use super::model::{Give, Need, State, Step};

/// The operations called before the first answer that is still to come.
#[derive(Debug)]
pub(super) struct Window {
    /// The answered operations in call order, and the first unanswered operation of each kind.
    pub(super) ops: Vec<u32>,
    /// The operations of the window that must precede every later call, in the order of their answers.
    pub(super) due: Vec<u32>,
    states: Vec<OfState>,
    /// The number of appends in the window.
    appending: u32,
    /// The number of operations that need the key to differ from a particular state.
    avoiding: u32,
}

/// Counts of the window's operations, for one state.
#[derive(Clone, Debug, Default)]
struct OfState {
    /// The number of operations that need this state.
    needed: u32,
    /// The number of operations that need any state but this one.
    avoided: u32,
    /// The number of operations that set this state.
    set: u32,
    /// The number of due operations that need this state and change it.
    changed: u32,
}

impl Window {
    /// Creates an empty window for a model with this many states.
    pub(super) fn new(states: usize) -> Self {
        Self {
            ops: Vec::new(),
            due: Vec::new(),
            states: vec![OfState::default(); states],
            appending: 0,
            avoiding: 0,
        }
    }

    /// Empties the window. `steps` holds the step of every operation.
    pub(super) fn clear(&mut self, steps: &[Step]) {
        for op in self.ops.drain(..) {
            let step = steps[op as usize];
            if let Need::Equal(state) | Need::Differs(state) = step.need {
                self.states[state.0 as usize] = OfState::default();
            }
            if let Give::Set(state) = step.give {
                self.states[state.0 as usize] = OfState::default();
            }
        }
        self.due.clear();
        (self.appending, self.avoiding) = (0, 0);
    }

    /// Adds a called operation to the window. It is counted `times` times, to include later operations of the
    /// same kind.
    pub(super) fn push(&mut self, op: u32, step: Step, times: u32) {
        self.ops.push(op);
        match step.need {
            Need::Equal(state) => self.states[state.0 as usize].needed += times,
            Need::Differs(state) => {
                self.states[state.0 as usize].avoided += times;
                self.avoiding += times;
            }
            Need::Nothing | Need::Never => {}
        }
        match step.give {
            Give::Set(state) => self.states[state.0 as usize].set += times,
            Give::Append(_) => self.appending += times,
            Give::Same => {}
        }
    }

    /// Marks an operation of the window as due: it is answered before the next call.
    pub(super) fn push_due(&mut self, op: u32, step: Step) {
        self.due.push(op);
        if let (Need::Equal(state), Give::Set(_) | Give::Append(_)) = (step.need, step.give) {
            self.states[state.0 as usize].changed += 1;
        }
    }

    /// Returns the number of operations in the window that need `state`.
    pub(super) fn needed(&self, state: State) -> u32 {
        self.states[state.0 as usize].needed
    }

    /// True if an operation in the window may observe `state`, which is the result of `step`. Such an
    /// operation needs `state`, needs to avoid some other state, or is an append other than `step` itself.
    pub(super) fn is_looked_at(&self, state: State, step: Step) -> bool {
        let of = &self.states[state.0 as usize];
        let itself = u32::from(matches!(step.give, Give::Append(_)));
        of.needed > 0 || self.avoiding > of.avoided || self.appending > itself
    }

    /// True if, starting from `state`, the window can't produce the states that the due operations need often
    /// enough. A state must be reached once for each due operation that needs and changes it. Always false if
    /// the window has an append.
    pub(super) fn is_stuck(&self, state: State, steps: &[Step]) -> bool {
        self.appending == 0
            && self.due.iter().any(|&op| {
                let Need::Equal(needed) = steps[op as usize].need else {
                    return false;
                };
                let of = &self.states[needed.0 as usize];
                of.set + u32::from(state == needed) < of.changed.max(1)
            })
    }
}
