//! The search for an order: Wing and Gong's, with Lowe's memory.
//!
//! It goes from the empty order forward, one operation at a time, and takes back what led
//! nowhere. What may come next is in the *window*: what was called before the first answer
//! that is still to come. The events are a linked list (Wing and Gong, 1993), so the
//! window is its front, and to take an operation is to take its two events out of the list.
//! Two orders of the same operations that leave the same state have the same future, so
//! each such pair is entered once (Lowe, 2017).
//!
//! # What need not be tried
//!
//! Left at that, the search is exponential in the number of operations that overlap, and
//! an operation that is never answered overlaps all that follow. Each rule below leaves
//! out only orders for which there is another if there is one at all.
//!
//! 1. An operation that changes nothing and may come now comes now: later it can only be harder.
//! 2. Of operations that do the same, the one that is answered first comes first; of those
//!    that are never answered, the one that was called first.
//! 3. An operation that is never answered comes only right before one in the window that looks
//!    at the value it leaves. Anywhere else it may as well never come.
//! 4. Never overwrite a value that some operation must still observe if nothing left can restore
//!    it; nor a text with which others begin that must still be observed.
//! 5. A value that no operation will look at is as good as any other such value. From such a
//!    value, a write comes at once if all operations that will look at its value are in the
//!    window and only read it: they all go, and leave a value that none will look at.
//!
//! 6. Operations that are answered before the next call come before that call. If the window
//!    can't bring the values that this needs, as many times as it needs them, it is too late.
//!
//! 7. What led nowhere leads nowhere either if more of what is never answered is used up.
//!
//! So of what is never answered, however much that is, only the first operation of each kind is looked
//! at, and only while somebody will look at the value that it leaves.
//!
//! Rule 5 needs that there are no appends, and that no compare-and-set that has still to
//! find *something else* could find what is not yet written: the write may be what saves it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::model::{Give, Model, Need, State, Step, UNSEEN_TEXT};
use super::part::Op;
use super::tally::Tally;
use super::window::Window;

/// The most that the memory of what led nowhere may hold, in words of eight bytes.
const MEMORY_WORDS_MAX: usize = 32 << 20;

/// The result of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// There is an order.
    Order,
    /// There is none.
    NoOrder,
    /// It was given up: the steps that it may take are used up, or the memory is full.
    GivenUp,
}

/// Is told now and then how many operations are in order, and of how many. It says whether to go on.
pub(super) type Watch<'w> = dyn FnMut(usize, usize) -> bool + 'w;

/// After so many steps the watch is asked.
const STEPS_WATCHED: u64 = 1024;

/// Looks for an order of `part`, which `model` is of, and takes the steps that it needs
/// for that from `steps_left`.
pub(super) fn search(part: &[Op], model: &Model, steps_left: &mut u64, watch: &mut Watch) -> Found {
    find_order(part, model, steps_left, watch).0
}

/// The same, with the order if there is one: places in `part`.
pub(super) fn find_order(
    part: &[Op],
    model: &Model,
    steps_left: &mut u64,
    watch: &mut Watch,
) -> (Found, impl Iterator<Item = usize> + use<>) {
    let (mut search, mut choices) = (Search::new(part, model), Vec::new());
    let found = if search.tally.hopeless(model) {
        Found::NoOrder
    } else {
        search.run(&mut choices, steps_left, watch)
    };
    let taken = choices.into_iter().filter_map(|choice| choice.taken);
    (found, taken.map(|(op, _)| op as usize))
}

/// A place in the list of events: 0 before all, then two for each operation that was answered.
type Event = u32;

/// The operations of one kind that are never answered.
#[derive(Debug, Default)]
struct Loose {
    /// In the order of their calls, in which they are taken.
    ops: Vec<u32>,
    taken: usize,
    /// The call of the next one, if it is among those that are shown.
    shown: Option<usize>,
}

struct Search<'a> {
    model: &'a Model<'a>,
    called_at: Vec<usize>,
    answered_at: Vec<usize>,
    /// By operation, its place among those that were answered.
    slots: Vec<usize>,
    /// By operation, which of the different steps it takes.
    kinds: Vec<usize>,
    /// By operation, how many that were answered had been called when it was answered.
    called_before: Vec<usize>,
    next: Vec<Event>,
    previous: Vec<Event>,
    state: State,
    /// How many operations have an answer and are not taken.
    left: usize,
    tally: Tally,
    /// Which are taken, of those that were answered.
    taken: Vec<u64>,
    /// By kind, those that never were answered.
    loose: Vec<Loose>,
    /// The next of each kind that is worth a look, by its call.
    shown: BTreeSet<(usize, usize)>,
    /// How many are taken of the kinds that are worth a look.
    used: BTreeMap<usize, usize>,
    /// By state, the kinds that are never answered and leave it, and whether they are worth a look.
    leaving: BTreeMap<State, (Vec<usize>, bool)>,
    /// The states and sets of operations that led nowhere, or are being tried; each with what was
    /// used up.
    memory: BTreeMap<Box<[u64]>, Vec<Used>>,
    memory_words: usize,
    window: Window,
    /// By kind, the operation of the window that comes first.
    first_of_kind: BTreeMap<usize, u32>,
}

/// By kind, how many operations that are never answered were taken.
type Used = Box<[(usize, usize)]>;

/// A choice: what else could come, and what does.
struct Choice {
    others: Vec<u32>,
    taken: Option<(u32, State)>,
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
            if let Some((answered_at, _)) = at.answer {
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
        let mut leaving: BTreeMap<State, (Vec<usize>, bool)> = BTreeMap::new();
        let unanswered = (0..).zip(part).filter(|(_, op)| op.answer.is_none());
        for (op, _) in unanswered {
            let kind = kinds[op as usize];
            if let (Give::Set(state), []) = (model.steps[op as usize].give, &loose[kind].ops[..]) {
                leaving
                    .entry(state)
                    .or_insert((Vec::new(), true))
                    .0
                    .push(kind);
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
                if let Some((op, before)) = choice.taken.take() {
                    self.take_back(op, before);
                }
                if let Some(op) = choice.others.pop() {
                    choice.taken = Some((op, self.state));
                    self.take(op);
                    break;
                }
                choices.pop();
            }
        }
    }

    /// The operations that may come next and have to be tried, the most promising last.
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
            // Those of a kind that were answered stand in the order of their calls.
            let first = self.first_of_kind.entry(self.kinds[op as usize]);
            let first = first.or_insert(op);
            if self.answered_at[op as usize] < self.answered_at[*first as usize] {
                *first = op;
            }
        }
        let firsts = self.first_of_kind.values().copied();
        let mut ops: Vec<u32> = firsts.filter(|&op| self.worth_trying(op)).collect();
        // Without a choice there is nothing to remember.
        if ops.len() > 1 && !self.remember() {
            return Vec::new();
        }
        let needs = self.step(self.window.due[0]).need;
        ops.sort_by_key(|&op| {
            let step = self.step(op);
            // The operation that is answered first has the least time left, and may need another
            // first. Then, who can come at few states comes when it can.
            let leads = matches!(step.give, Give::Set(state) if needs == Need::Equal(state));
            let rare = matches!(step.need, Need::Equal(_));
            (leads, rare, Reverse((self.answered_at[op as usize], op)))
        });
        ops
    }

    /// Takes the window in.
    fn look(&mut self) {
        self.window.clear(&self.model.steps);
        let mut event = self.next[0];
        while event % 2 == 1 {
            let op = event / 2;
            self.window.push(op, self.step(op), 1);
            event = self.next[event as usize];
        }
        let until = self.answered_at[(event as usize - 1) / 2];
        // When the next operation is called that is never answered.
        let mut called_next = self.shown.range((until, 0)..).next().map(|&(at, _)| at);
        for &(_, kind) in self.shown.range(..(until, 0)) {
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

    /// An operation that can come next without loss, if there is one: rules 1 and 5.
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

    /// Whether it can come next, and rules 3 and 4 have nothing against it.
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

    /// Undoes the last step. The order matters: an event still knows its neighbours.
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

    /// Finds out whether it has changed that somebody will look at a state.
    fn look_again(&mut self, state: State) {
        // To find another value than some, or to append to one, any may be good.
        let worth = self.model.appends || self.tally.avoids() || !self.tally.is_idle(state);
        let Some((kinds, was)) = self
            .leaving
            .get_mut(&state)
            .filter(|(_, was)| *was != worth)
        else {
            return;
        };
        *was = worth;
        for kind in kinds.clone() {
            self.show(kind);
        }
    }

    /// Shows the next operation of a kind that is never answered, if it is worth a look.
    fn show(&mut self, kind: usize) {
        let loose = &mut self.loose[kind];
        if let Some(called_at) = loose.shown.take() {
            self.shown.remove(&(called_at, kind));
        }
        self.used.remove(&kind);
        let Some(&first) = loose.ops.first() else {
            return;
        };
        let give = self.model.steps[first as usize].give;
        if matches!(give, Give::Set(state) if !self.leaving[&state].1) {
            return;
        }
        if loose.taken > 0 {
            self.used.insert(kind, loose.taken);
        }
        if let Some(&next) = loose.ops.get(loose.taken) {
            let called_at = self.called_at[next as usize];
            loose.shown = Some(called_at);
            self.shown.insert((called_at, kind));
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

    /// Marks as taken what was not, and as not taken what was.
    fn mark(&mut self, op: u32) {
        let slot = self.slots[op as usize];
        self.taken[slot / 64] ^= 1 << (slot % 64);
    }

    /// Keeps what is taken and the state; false if that was known already, with no more used up.
    ///
    /// Of those that were answered, all are taken that were called before the window, and
    /// none that was called after it.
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
            known.all(|(kind, taken)| self.used.get(kind).is_some_and(|used| used >= taken))
        };
        if known.iter().any(is_no_less) {
            return false;
        }
        known.push(
            self.used
                .iter()
                .map(|(&kind, &taken)| (kind, taken))
                .collect(),
        );
        // Besides the words, a map needs about as much again for short ones.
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
