//! Searches for a linearization, by the algorithm of Wing and Gong with Lowe's memoization.
//!
//! The search extends the order one operation at a time, and backtracks from dead ends. The candidates for
//! the next operation form the *window*: the operations called before the earliest remaining answer. The
//! events are a linked list (Wing and Gong, 1993), so the window is the front of the list, and taking an
//! operation unlinks its two events. Two orders of the same operations that leave the same state have the
//! same continuations, so each such pair of operation set and state is visited once (Lowe, 2017).
//!
//! # Pruning
//!
//! Without pruning, the search is exponential in the number of overlapping operations, and an unanswered
//! operation overlaps all later ones. Each rule below skips an order only if, should that order be valid,
//! another valid order remains.
//!
//! 1. If an operation changes nothing and is possible now, take it now: waiting can't help it.
//! 2. Among operations of the same *kind* (same precondition and effect), take the one answered first;
//!    among unanswered ones, the one called first.
//! 3. Take an unanswered operation only right before an operation in the window that observes
//!    the value it leaves. Anywhere else it may as well never take effect.
//! 4. Never overwrite a value that some operation must still observe, if no remaining operation can
//!    restore it. The same holds for a prefix of a text that must still be observed.
//! 5. All values that no operation will observe are equivalent. From such a value, take a write at
//!    once if all operations that will observe the written value are in the window and only read it:
//!    they all follow, and again leave a value that no operation will observe.
//! 6. Operations that are answered before the next call must precede that call. If the window
//!    can't produce the values that they need, as many times as they need them, backtrack.
//! 7. A dead end stays a dead end if more of the unanswered operations are used up.
//!
//! So however many unanswered operations there are, the search considers only the first of each kind, and
//! only while some operation will observe the value that it leaves.
//!
//! Rule 5 requires that there are no appends, and that no remaining failed compare-and-set expects a value
//! that is still to be written. Such a compare-and-set must find a *different* value, and may need the write
//! for that.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::model::{Give, Model, Need, State, Step, UNSEEN_TEXT};
use super::part::{Answered, Op};
use super::tally::Tally;
use super::window::Window;

/// The maximum size of the table of visited configurations, in words of eight bytes.
const MEMORY_WORDS_MAX: usize = 32 << 20;

/// The result of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// A linearization exists.
    Order,
    /// No linearization exists.
    NoOrder,
    /// The search gave up, because it reached its limit on steps or memory, or was cancelled.
    GivenUp,
}

/// The result of a search, with the order that it found.
pub(super) struct Searched<Order> {
    pub(super) found: Found,
    /// An iterator over the linearization, as indices into the part. It is meaningful only if `found` is
    /// `Found::Order`.
    pub(super) order: Order,
}

/// A progress callback. It receives the number of answered operations that are ordered so far, and the total
/// number of answered operations. It returns false to cancel the search.
pub(super) type Watch<'w> = dyn FnMut(usize, usize) -> bool + 'w;

/// The number of steps between calls of the progress callback.
const STEPS_WATCHED: u64 = 1024;

/// Searches for a linearization of `part`, whose model is `model`. Subtracts the steps that it uses from
/// `steps_left`.
pub(super) fn search(part: &[Op], model: &Model, steps_left: &mut u64, watch: &mut Watch) -> Found {
    find_order(part, model, steps_left, watch).found
}

/// Like `search`, but also returns the linearization, if one exists.
pub(super) fn find_order(
    part: &[Op],
    model: &Model,
    steps_left: &mut u64,
    watch: &mut Watch,
) -> Searched<impl Iterator<Item = usize> + use<>> {
    let (mut search, mut choices) = (Search::new(part, model), Vec::new());
    let found = if search.tally.hopeless(model) {
        Found::NoOrder
    } else {
        search.run(&mut choices, steps_left, watch)
    };
    let taken = choices.into_iter().filter_map(|choice| choice.taken);
    Searched {
        found,
        order: taken.map(|taken| taken.op as usize),
    }
}

/// A node in the linked list of events. Node 0 is the head; each answered operation has one node for its call
/// and one for its answer.
type Event = u32;

/// The unanswered operations of one kind (the same precondition and effect).
#[derive(Debug, Default)]
struct Loose {
    /// The operations in call order, which is also the order in which the search takes them.
    ops: Vec<u32>,
    taken: usize,
    /// The call position of the next operation, if that operation is listed in `Search::shown`.
    shown: Option<usize>,
}

/// The next unanswered operation of one kind. These are ordered by their calls.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct NextLoose {
    called_at: usize,
    kind: usize,
}

/// The unanswered operations that set one state.
struct Leaving {
    kinds: Vec<usize>,
    is_worth_trying: bool,
}

struct Search<'a> {
    model: &'a Model<'a>,
    called_at: Vec<usize>,
    answered_at: Vec<usize>,
    /// For each operation, its index among the answered operations.
    slots: Vec<usize>,
    /// For each operation, its kind: the number of its distinct `Step`.
    kinds: Vec<usize>,
    /// For each operation, the number of answered operations that were called before its answer.
    called_before: Vec<usize>,
    next: Vec<Event>,
    previous: Vec<Event>,
    state: State,
    /// The number of answered operations that are not in the order yet.
    left: usize,
    tally: Tally,
    /// A bit set of the answered operations that are in the order.
    taken: Vec<u64>,
    /// The unanswered operations, by kind.
    loose: Vec<Loose>,
    /// The next operation of each kind of unanswered operation that is still worth trying.
    shown: BTreeSet<NextLoose>,
    /// For each kind that is still worth trying, the number of its unanswered operations that are in the
    /// order.
    used: BTreeMap<usize, usize>,
    /// For each state, the unanswered operations that set it.
    leaving: BTreeMap<State, Leaving>,
    /// The visited pairs of state and operation set, which are dead ends or are being explored. Each has the
    /// counts of unanswered operations that were used up at each visit.
    memory: BTreeMap<Box<[u64]>, Vec<Used>>,
    memory_words: usize,
    window: Window,
    /// For each kind, the operation in the window that must be tried first.
    first_of_kind: BTreeMap<usize, u32>,
}

/// For each kind, the number of unanswered operations that were taken.
type Used = Box<[UsedOfKind]>;

/// The number of unanswered operations of one kind that were taken.
struct UsedOfKind {
    kind: usize,
    taken: usize,
}

/// A backtracking point: the untried alternatives, and the current one.
struct Choice {
    others: Vec<u32>,
    taken: Option<Taken>,
}

/// An operation that was added to the order, with the state before it.
#[derive(Clone, Copy)]
struct Taken {
    op: u32,
    before: State,
}

fn call(op: u32) -> Event {
    1 + 2 * op
}

fn answer(op: u32) -> Event {
    2 + 2 * op
}

impl<'a> Search<'a> {
    fn new(part: &[Op], model: &'a Model<'a>) -> Self {
        let mut events: Vec<(usize, Event)> = Vec::new();
        let mut slots = Vec::new();
        let mut answered = 0;
        for (op, at) in (0..).zip(part) {
            slots.push(answered);
            if let Some(Answered {
                at: answered_at, ..
            }) = at.answer
            {
                events.push((at.record.called_at, call(op)));
                events.push((answered_at, answer(op)));
                answered += 1;
            }
        }
        events.sort_unstable();
        let mut next = vec![0; 2 * part.len() + 1];
        let mut previous = next.clone();
        let mut called_before = vec![0; part.len()];
        let (mut last, mut called) = (0, 0);
        for &(_, event) in &events {
            next[last as usize] = event;
            previous[event as usize] = last;
            last = event;
            let op = (event as usize - 1) / 2;
            if event % 2 == 1 {
                called += 1;
            } else {
                called_before[op] = called;
            }
        }
        let mut names: BTreeMap<Step, usize> = BTreeMap::new();
        let kinds = model.steps.iter().map(|&step| {
            let fresh = names.len();
            *names.entry(step).or_insert(fresh)
        });
        let kinds: Vec<usize> = kinds.collect();
        let mut loose: Vec<Loose> = names.iter().map(|_| Loose::default()).collect();
        let mut leaving: BTreeMap<State, Leaving> = BTreeMap::new();
        let unanswered = (0..).zip(part).filter(|(_, op)| op.answer.is_none());
        for (op, _) in unanswered {
            let kind = kinds[op as usize];
            if let (Give::Set(state), []) = (model.steps[op as usize].give, &loose[kind].ops[..]) {
                let setters = leaving.entry(state).or_insert(Leaving {
                    kinds: Vec::new(),
                    is_worth_trying: true,
                });
                setters.kinds.push(kind);
            }
            loose[kind].ops.push(op);
        }
        let mut search = Self {
            model,
            called_at: part.iter().map(|op| op.record.called_at).collect(),
            answered_at: part.iter().map(Op::answered_at).collect(),
            slots,
            kinds,
            called_before,
            next,
            previous,
            state: model.initial,
            left: answered,
            tally: Tally::of(part, model),
            taken: vec![0; answered.div_ceil(64)],
            loose,
            shown: BTreeSet::new(),
            used: BTreeMap::new(),
            leaving,
            memory: BTreeMap::new(),
            memory_words: 0,
            window: Window::new(model.states),
            first_of_kind: BTreeMap::new(),
        };
        for kind in 0..search.loose.len() {
            search.show(kind);
        }
        let states: Vec<State> = search.leaving.keys().copied().collect();
        for state in states {
            search.look_again(state);
        }
        search
    }

    fn run(&mut self, choices: &mut Vec<Choice>, steps_left: &mut u64, watch: &mut Watch) -> Found {
        let answered = self.left;
        loop {
            if self.left == 0 {
                return Found::Order;
            }
            if *steps_left == 0 || self.memory_words > MEMORY_WORDS_MAX {
                return Found::GivenUp;
            }
            *steps_left -= 1;
            if steps_left.is_multiple_of(STEPS_WATCHED) && !watch(answered - self.left, answered) {
                return Found::GivenUp;
            }
            choices.push(Choice {
                others: self.next_ops(),
                taken: None,
            });
            loop {
                let Some(choice) = choices.last_mut() else {
                    return Found::NoOrder;
                };
                if let Some(Taken { op, before }) = choice.taken.take() {
                    self.take_back(op, before);
                }
                if let Some(op) = choice.others.pop() {
                    choice.taken = Some(Taken {
                        op,
                        before: self.state,
                    });
                    self.take(op);
                    break;
                }
                choices.pop();
            }
        }
    }

    /// Returns the candidates for the next operation, the most promising last. An empty list means that the
    /// search must backtrack.
    fn next_ops(&mut self) -> Vec<u32> {
        self.look();
        if let Some(op) = self.at_once() {
            return vec![op];
        }
        if self.window.is_stuck(self.state, &self.model.steps) {
            return Vec::new();
        }
        self.first_of_kind.clear();
        for &op in &self.window.ops {
            // The answered operations of a kind are in call order, so find the one that is answered first.
            let first = self.first_of_kind.entry(self.kinds[op as usize]);
            let first = first.or_insert(op);
            if self.answered_at[op as usize] < self.answered_at[*first as usize] {
                *first = op;
            }
        }
        let firsts = self.first_of_kind.values().copied();
        let mut ops: Vec<u32> = firsts.filter(|&op| self.worth_trying(op)).collect();
        // Memoize only where the search branches.
        if ops.len() > 1 && !self.remember() {
            return Vec::new();
        }
        let needs = self.step(self.window.due[0]).need;
        ops.sort_by_key(|&op| {
            let step = self.step(op);
            // The operation that is answered first is the most urgent, so prefer operations that set the
            // value it needs. Next, prefer operations that are possible in only one state.
            let leads = matches!(step.give, Give::Set(state) if needs == Need::Equal(state));
            let rare = matches!(step.need, Need::Equal(_));
            (leads, rare, Reverse((self.answered_at[op as usize], op)))
        });
        ops
    }

    /// Rebuilds the window from the front of the event list and the unanswered operations.
    fn look(&mut self) {
        self.window.clear(&self.model.steps);
        let mut event = self.next[0];
        while event % 2 == 1 {
            let op = event / 2;
            self.window.push(op, self.step(op), 1);
            event = self.next[event as usize];
        }
        let until = self.answered_at[(event as usize - 1) / 2];
        let bound = NextLoose {
            called_at: until,
            kind: 0,
        };
        // The position of the next call of an unanswered operation.
        let mut called_next = self.shown.range(bound..).next().map(|next| next.called_at);
        for &NextLoose { kind, .. } in self.shown.range(..bound) {
            let Loose { ops, taken, .. } = &self.loose[kind];
            let left = &ops[*taken..];
            let called = left.partition_point(|&op| self.called_at[op as usize] < until);
            let times = u32::try_from(called).expect("operations have numbers of that size");
            self.window.push(left[0], self.step(left[0]), times);
            let next = left.get(called).map(|&op| self.called_at[op as usize]);
            called_next = called_next.into_iter().chain(next).min();
        }
        while event != 0 && event.is_multiple_of(2) {
            let op = (event - 1) / 2;
            if called_next.is_some_and(|at| at < self.answered_at[op as usize]) {
                break;
            }
            self.window.push_due(op, self.step(op));
            event = self.next[event as usize];
        }
    }

    /// Returns an operation that can be taken next without trying alternatives, if any (rules 1 and 5).
    fn at_once(&self) -> Option<u32> {
        let can = |op: &&u32| self.model.take(self.step(**op), self.state).is_some();
        let mut same = self
            .window
            .ops
            .iter()
            .filter(|&&op| self.step(op).give == Give::Same);
        if let Some(&op) = same.find(can) {
            return Some(op);
        }
        if self.model.appends || !self.tally.is_idle(self.state) || self.tally.could_be_saved() {
            return None;
        }
        let mut writes = self.window.ops.iter().filter(|&&op| {
            let step = self.step(op);
            let Give::Set(new) = step.give else {
                return false;
            };
            step.need == Need::Nothing
                && self.is_answered(op)
                && self.tally.only_reads(new) == Some(self.window.needed(new))
        });
        writes.next().copied()
    }

    /// True if `op` is possible in the current state, and rules 3 and 4 don't prune it.
    fn worth_trying(&self, op: u32) -> bool {
        let step = self.step(op);
        let Some(new) = self.model.take(step, self.state) else {
            return false;
        };
        let answered = self.is_answered(op);
        if !answered && (new == self.state || !self.window.is_looked_at(new, step)) {
            return false;
        }
        new == self.state
            || self
                .tally
                .may_leave(self.state, new, step, answered, self.model)
    }

    fn take(&mut self, op: u32) {
        let step = self.step(op);
        let answered = self.is_answered(op);
        self.tally.remove(step, answered, self.model);
        if answered {
            self.unlink(call(op));
            self.unlink(answer(op));
            self.left -= 1;
            self.mark(op);
        } else {
            let kind = self.kinds[op as usize];
            self.loose[kind].taken += 1;
            self.show(kind);
        }
        if let Need::Equal(state) = step.need {
            self.look_again(state);
        }
        self.state = self
            .model
            .take(step, self.state)
            .expect("only what can come next is taken");
    }

    /// Undoes the last step. Events must be relinked in reverse order, because an unlinked event still points
    /// to its old neighbours.
    fn take_back(&mut self, op: u32, before: State) {
        let step = self.step(op);
        let answered = self.is_answered(op);
        self.state = before;
        self.tally.add(step, answered, self.model);
        if answered {
            self.mark(op);
            self.left += 1;
            self.link(answer(op));
            self.link(call(op));
        } else {
            let kind = self.kinds[op as usize];
            self.loose[kind].taken -= 1;
            self.show(kind);
        }
        if let Need::Equal(state) = step.need {
            self.look_again(state);
        }
    }

    /// Updates whether the unanswered operations that set `state` are worth trying. They are if some
    /// remaining operation may observe that state.
    fn look_again(&mut self, state: State) {
        // Any state may be useful to an append, or to an operation that must find a different value than a
        // given one.
        let worth = self.model.appends || self.tally.avoids() || !self.tally.is_idle(state);
        let leaving = self.leaving.get_mut(&state);
        let Some(leaving) = leaving.filter(|it| it.is_worth_trying != worth) else {
            return;
        };
        leaving.is_worth_trying = worth;
        for kind in leaving.kinds.clone() {
            self.show(kind);
        }
    }

    /// Updates `shown` and `used` for one kind of unanswered operation. A kind that is not worth trying is
    /// removed from both.
    fn show(&mut self, kind: usize) {
        let loose = &mut self.loose[kind];
        if let Some(called_at) = loose.shown.take() {
            self.shown.remove(&NextLoose { called_at, kind });
        }
        self.used.remove(&kind);
        let Some(&first) = loose.ops.first() else {
            return;
        };
        let give = self.model.steps[first as usize].give;
        if matches!(give, Give::Set(state) if !self.leaving[&state].is_worth_trying) {
            return;
        }
        if loose.taken > 0 {
            self.used.insert(kind, loose.taken);
        }
        if let Some(&next) = loose.ops.get(loose.taken) {
            let called_at = self.called_at[next as usize];
            loose.shown = Some(called_at);
            self.shown.insert(NextLoose { called_at, kind });
        }
    }

    fn unlink(&mut self, event: Event) {
        let (previous, next) = (self.previous[event as usize], self.next[event as usize]);
        self.next[previous as usize] = next;
        if next != 0 {
            self.previous[next as usize] = previous;
        }
    }

    fn link(&mut self, event: Event) {
        let (previous, next) = (self.previous[event as usize], self.next[event as usize]);
        self.next[previous as usize] = event;
        if next != 0 {
            self.previous[next as usize] = event;
        }
    }

    /// Toggles the bit of `op` in the set of taken operations.
    fn mark(&mut self, op: u32) {
        let slot = self.slots[op as usize];
        self.taken[slot / 64] ^= 1 << (slot % 64);
    }

    /// Records the current state and set of taken operations as visited. Returns false if an earlier visit
    /// had used up no more unanswered operations than now, so that this visit can't do better.
    ///
    /// Only the bits around the window are stored: all answered operations called before the window are
    /// taken, and none called after it.
    fn remember(&mut self) -> bool {
        let mut answered = self.window.ops.iter().filter(|&&op| self.is_answered(op));
        let from = answered
            .next()
            .map_or(0, |&op| self.slots[op as usize] / 64);
        let to = self.called_before[self.window.due[0] as usize].div_ceil(64);
        let idle = !self.model.appends && self.tally.is_idle(self.state);
        let state = if idle { UNSEEN_TEXT } else { self.state };
        let words: Box<[u64]> = [u64::from(state.0), from as u64]
            .iter()
            .chain(&self.taken[from..to])
            .copied()
            .collect();
        let length = words.len();
        let known = self.memory.entry(words).or_default();
        let is_no_less = |known: &Used| {
            let mut known = known.iter();
            known.all(|UsedOfKind { kind, taken }| {
                self.used.get(kind).is_some_and(|used| used >= taken)
            })
        };
        if known.iter().any(is_no_less) {
            return false;
        }
        known.push(
            self.used
                .iter()
                .map(|(&kind, &taken)| UsedOfKind { kind, taken })
                .collect(),
        );
        // The extra 8 words approximate the map's overhead for each entry.
        self.memory_words += length + 2 * self.used.len() + 8;
        true
    }

    fn step(&self, op: u32) -> Step<'a> {
        self.model.steps[op as usize]
    }

    fn is_answered(&self, op: u32) -> bool {
        self.answered_at[op as usize] != usize::MAX
    }
}
