//! The chronicle of a branch: a summary of its events, in a bounded amount of memory.
//!
//! The chronicle is written while the branch is run for the first time, and is kept when the user seeks
//! backwards.
//!
//! - **Slots** of equal width in virtual time count the events in them, and record the first and the last
//!   event of each searchable kind. When there are too many slots, neighbouring pairs are merged into slots
//!   of twice the width, so a run of any length has at most a few thousand. To find an event between a slot's
//!   first and last, the slot is replayed.
//! - The **journal** keeps the important notices individually. When there are too many, the older half of the
//!   most frequent kind is dropped, so a long run forgets its thousandth snapshot before it forgets a crash.

use std::mem::{Discriminant, discriminant};

use serde::Serialize;

use super::intervention::said;
use super::moment::{MarkKind, is_fault, is_well_before, moment_of};
use crate::client::PERSON;
use crate::scenario::action::Action;
use crate::server::{Server, TermLeader};
use crate::view::Status;
use crate::view::trace::{LossCause, Notice, TraceEvent};
use crate::world::World;

/// The base-2 logarithm of a time slot's initial width: 2^14 microseconds, about the length of one animation
/// frame.
const SHIFT_FIRST: u32 = 14;
/// The maximum number of time slots in the summary of a branch. Beyond it, neighbouring slots are merged.
const SLOTS_MAX: usize = 4_096;
/// The maximum number of notices in a branch's journal, its list of important events.
const JOURNAL_MAX: usize = 1_024;
/// The approximate limit on the size of a branch's journal, in bytes.
const JOURNAL_BYTES_MAX: usize = 1024 * 1024;
/// The approximate size of a notice without its strings, in bytes.
const NOTICE_BYTES: usize = 224;

/// A summary of the events on a branch, from its fork to the furthest moment that it has reached.
#[derive(Clone, Debug)]
pub(super) struct Chronicle {
    /// A slot is 2^shift microseconds wide.
    shift: u32,
    /// The number of the first slot: its start time divided by the slot width.
    first: u64,
    slots: Vec<Slot>,
    journal: Vec<Notice>,
    journal_bytes: usize,
}

/// A summary of the events in one interval of virtual time.
#[derive(Clone, Debug, Default)]
struct Slot {
    /// The slot's counts, and the state at its end. Here, `events` is the number of events before the slot
    /// began.
    summary: Bucket,
    /// For each searchable kind of event, the first and the last such event in this slot, if there was one.
    marks: [Option<MarkSpan>; MarkKind::NOTICED.len()],
}

/// The numbers of the first and the last event of one kind in a time slot.
#[derive(Clone, Copy, Debug)]
pub(super) struct MarkSpan {
    pub(super) first: u64,
    pub(super) last: u64,
}

/// A summary of one time interval of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Bucket {
    /// The start of the interval, in microseconds.
    pub at_us: u64,
    /// The approximate number of events up to the end of the interval.
    pub events: u64,
    /// The highest term reached by the end of the interval.
    pub term: u64,
    /// The ID of the leader at the end of the interval, or 0 if there was none. If several running replicas
    /// considered themselves leader, this is the one with the highest term.
    pub leader: u16,
    /// The term of `leader`. Other replicas may have been in a higher term.
    pub leader_term: u64,
    /// The ID of a second running replica that, at the end of the interval, still considered itself leader,
    /// or 0 if there was none. Its term is the highest after that of `leader`.
    pub rival: u16,
    /// The term of `rival`.
    pub rival_term: u64,
    /// The number of crashed replicas at the end of the interval.
    pub dead: u16,
    /// True if a link was cut or clogged at the end of the interval.
    pub cut: bool,
    /// The number of elections started.
    pub elections: u32,
    /// The number of elections won.
    pub elected: u32,
    /// The number of times that a leader advanced its commit index.
    pub commits: u32,
    /// The number of replica crashes.
    pub crashes: u32,
    /// The number of replica restarts.
    pub restarts: u32,
    /// The number of actions that cut or clogged links.
    pub partitions: u32,
    /// The number of actions that injected or repaired a fault, including crashes, restarts and partitions.
    pub faults: u32,
    /// The number of operations requested by `request` actions.
    pub requests: u32,
    /// The number of property violations.
    pub violations: u32,
    /// The number of times that the watchdog reported a lack of progress.
    pub stuck: u32,
    /// The number of stale reads that did not count as violations, because a lease's assumptions did not hold
    /// or a deliberate flaw had been enabled.
    pub stale_reads: u32,
    /// The number of snapshots taken or installed.
    pub snapshots: u32,
}

impl Chronicle {
    /// Creates the chronicle of a branch whose first event has just happened.
    pub(super) fn beginning(world: &World) -> Self {
        let mut slot = Slot::default();
        slot.summary.events = world.events().saturating_sub(1);
        slot.summary.look_at(world);
        Self {
            shift: SHIFT_FIRST,
            first: world.now_us() >> SHIFT_FIRST,
            slots: vec![slot],
            journal: Vec::new(),
            journal_bytes: 0,
        }
    }

    // --- writing ---

    /// Records an event that has just happened for the first time. `world` is the state after the event, and
    /// `notices` are the notices that it produced.
    pub(super) fn note(&mut self, world: &World, notices: &[Notice]) {
        let events_before = world.events() - 1;
        let place = self.slot_at(world.now_us(), events_before);
        let slot = &mut self.slots[place];
        let mut changes = false;
        for notice in notices {
            slot.summary.count(&notice.what);
            if let Some(kind) = MarkKind::of(notice) {
                let mark = &mut slot.marks[kind as usize];
                let first = mark.map_or(notice.event, |span| span.first);
                *mark = Some(MarkSpan {
                    first,
                    last: notice.event,
                });
            }
            changes |= changes_state(&notice.what);
        }
        if changes {
            slot.summary.look_at(world);
        }
        for notice in notices.iter().filter(|it| matters(it)) {
            self.keep(notice.clone());
        }
    }

    /// Returns the index of the slot for `at_us`, adding or merging slots as needed. `at_us` must not precede
    /// any time recorded so far.
    fn slot_at(&mut self, at_us: u64, events: u64) -> usize {
        loop {
            let place = (at_us >> self.shift).saturating_sub(self.first);
            let place = usize::try_from(place).unwrap_or(usize::MAX);
            if place < self.slots.len() {
                // Time never goes backwards, so this is always the last slot.
                return self.slots.len() - 1;
            }
            if place < SLOTS_MAX {
                let mut empty = Slot::default();
                if let Some(last) = self.slots.last() {
                    empty.summary = last.summary.without_counts();
                }
                empty.summary.events = events;
                self.slots.resize(place + 1, empty);
                return place;
            }
            self.coarsen();
        }
    }

    /// If there are more than `slots_max` slots, merges slots until they fit and thins out the journal.
    pub(super) fn coarsen_to(&mut self, slots_max: usize) {
        if self.slots.len() <= slots_max.max(1) {
            return;
        }
        while self.slots.len() > slots_max.max(1) {
            self.coarsen();
        }
        self.thin_out();
    }

    /// Merges neighbouring pairs of slots, which doubles the slot width.
    fn coarsen(&mut self) {
        let first = self.first >> 1;
        let mut slots: Vec<Slot> = Vec::with_capacity(self.slots.len() / 2 + 1);
        for (number, slot) in (self.first..).zip(self.slots.drain(..)) {
            if number % 2 == 1
                && let Some(before) = slots.last_mut()
            {
                before.take_in(&slot);
            } else {
                slots.push(slot);
            }
        }
        (self.slots, self.first, self.shift) = (slots, first, self.shift + 1);
    }

    fn keep(&mut self, notice: Notice) {
        // A replica's commit notice replaces its previous one if that is the last notice in the journal and
        // is recent. When the user views a moment between the two, the earlier notice still comes from the
        // timeline's separate list of recent notices.
        let is_redundant = |last: &mut Notice| {
            includes(&notice, last) && !is_well_before(moment_of(last), moment_of(&notice))
        };
        if let Some(last) = self.journal.pop_if(is_redundant) {
            self.journal_bytes -= weight(&last);
        }
        self.journal_bytes += weight(&notice);
        self.journal.push(notice);
        while self.journal.len() > JOURNAL_MAX || self.journal_bytes > JOURNAL_BYTES_MAX {
            self.thin_out();
        }
    }

    /// Drops the older half of the notices of the most frequent kind.
    fn thin_out(&mut self) {
        let kinds: Vec<_> = self.journal.iter().map(kind).collect();
        let mut tally: Vec<(Kind, usize)> = Vec::new();
        for kind in &kinds {
            match tally.iter_mut().find(|(it, _)| it == kind) {
                Some((_, count)) => *count += 1,
                None => tally.push((*kind, 1)),
            }
        }
        let Some(&(most, count)) = tally.iter().max_by_key(|(_, count)| *count) else {
            return;
        };
        let mut gone = count.div_ceil(2);
        let mut kinds = kinds.into_iter();
        self.journal.retain(|_| {
            let goes = kinds.next() == Some(most) && gone > 0;
            gone -= usize::from(goes);
            !goes
        });
        self.journal_bytes = self.journal.iter().map(weight).sum();
    }

    // --- reading ---

    /// Returns the width of a slot, in microseconds.
    pub(super) fn width_us(&self) -> u64 {
        1 << self.shift
    }

    /// Iterates over the summaries of the slots, each with its start time filled in.
    pub(super) fn slots(&self) -> impl DoubleEndedIterator<Item = Bucket> {
        let at_us = move |place: usize| (self.first + place as u64) << self.shift;
        let slots = self.slots.iter().enumerate();
        slots.map(move |(place, slot)| Bucket {
            at_us: at_us(place),
            ..slot.summary
        })
    }

    /// Returns the important notices that are still kept, in order.
    pub(super) fn journal(&self) -> &[Notice] {
        &self.journal
    }

    /// Returns the numbers of the first and the last event of a kind, for each time slot that has such an
    /// event. The result is empty for message events, which slots do not record.
    pub(super) fn marks(&self, kind: MarkKind) -> impl DoubleEndedIterator<Item = MarkSpan> {
        let slots = self.slots.iter();
        slots.filter_map(move |it| *it.marks.get(kind as usize)?)
    }

    /// Returns the number of slots.
    pub(super) fn len(&self) -> usize {
        self.slots.len()
    }

    /// Returns the approximate size of the chronicle, in bytes.
    pub(super) fn weight(&self) -> u64 {
        (self.slots.len() * size_of::<Slot>() + self.journal_bytes) as u64
    }
}

impl Slot {
    /// Merges the following slot into this slot.
    fn take_in(&mut self, next: &Self) {
        let events = self.summary.events;
        self.summary.take_in(&next.summary);
        self.summary.events = events;
        for (mark, next) in self.marks.iter_mut().zip(next.marks) {
            *mark = match (*mark, next) {
                (Some(MarkSpan { first, .. }), Some(MarkSpan { last, .. })) => {
                    Some(MarkSpan { first, last })
                }
                (one, other) => one.or(other),
            };
        }
    }
}

impl Bucket {
    fn count(&mut self, what: &TraceEvent) {
        let counted = match what {
            TraceEvent::ElectionStarted { .. } => &mut self.elections,
            TraceEvent::LeaderElected { .. } => &mut self.elected,
            TraceEvent::Committed { .. } => &mut self.commits,
            TraceEvent::Violated { .. } => &mut self.violations,
            TraceEvent::Stuck { .. } => &mut self.stuck,
            TraceEvent::StaleRead { .. } => &mut self.stale_reads,
            TraceEvent::SnapshotTaken { .. } | TraceEvent::SnapshotInstalled { .. } => {
                &mut self.snapshots
            }
            TraceEvent::Done { action, .. } => {
                self.faults += u32::from(is_fault(action));
                match action {
                    Action::Crash { .. } => &mut self.crashes,
                    Action::Restart { .. } => &mut self.restarts,
                    Action::Cut { .. }
                    | Action::Clog { .. }
                    | Action::Isolate { .. }
                    | Action::Partition { .. } => &mut self.partitions,
                    Action::Request { .. } => &mut self.requests,
                    _ => return,
                }
            }
            _ => return,
        };
        *counted = counted.saturating_add(1);
    }

    fn counts(&mut self) -> [&mut u32; 12] {
        [
            &mut self.elections,
            &mut self.elected,
            &mut self.commits,
            &mut self.crashes,
            &mut self.restarts,
            &mut self.partitions,
            &mut self.faults,
            &mut self.requests,
            &mut self.violations,
            &mut self.stuck,
            &mut self.stale_reads,
            &mut self.snapshots,
        ]
    }

    /// Merges the following interval into this one: the counts add up, and the later state replaces the
    /// earlier state.
    pub(super) fn take_in(&mut self, next: &Self) {
        let mut before = std::mem::replace(self, *next);
        for (sum, more) in self.counts().into_iter().zip(before.counts()) {
            *sum = sum.saturating_add(*more);
        }
    }

    /// Returns the summary of a following interval in which nothing happens: the same state, with all counts
    /// zero.
    pub(super) fn without_counts(mut self) -> Self {
        for count in self.counts() {
            *count = 0;
        }
        self
    }

    /// Records the highest term so far, the current leader and its rival, the number of crashed replicas, and
    /// whether any link is cut or clogged.
    fn look_at(&mut self, world: &World) {
        // The highest term stays, even if the only disk that had it is replaced.
        let terms = world.servers.iter().map(|server| server.term().0);
        self.term = terms.fold(self.term, u64::max);
        let statuses = world.servers.iter().map(Server::status);
        self.dead = statuses.map(|it| u16::from(it == Status::Crashed)).sum();
        let links = &world.network.links;
        self.cut = links.cuts().next().is_some() || links.clogs().next().is_some();
        (self.leader, self.leader_term) = (0, 0);
        (self.rival, self.rival_term) = (0, 0);
        for TermLeader { id, term } in world.leaders() {
            if term.0 > self.leader_term {
                (self.rival, self.rival_term) = (self.leader, self.leader_term);
                (self.leader, self.leader_term) = (id.0, term.0);
            } else if term.0 > self.rival_term {
                (self.rival, self.rival_term) = (id.0, term.0);
            }
        }
    }
}

/// The kind of a notice, by which the journal is thinned out.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Kind {
    event: Discriminant<TraceEvent>,
    /// The kind of the action, if the notice reports one.
    action: Option<Discriminant<Action>>,
}

fn kind(notice: &Notice) -> Kind {
    let action = match &notice.what {
        TraceEvent::Done { action, .. } | TraceEvent::Skipped { action } => {
            Some(discriminant(action))
        }
        _ => None,
    };
    Kind {
        event: discriminant(&notice.what),
        action,
    }
}

/// True if this event may change the state that an overview shows.
fn changes_state(what: &TraceEvent) -> bool {
    matches!(
        what,
        TraceEvent::ElectionStarted { .. }
            | TraceEvent::LeaderElected { .. }
            | TraceEvent::SteppedDown { .. }
            | TraceEvent::QuorumLost { .. }
            | TraceEvent::Done { .. }
    )
}

/// True if this notice is important enough to be kept in the branch's journal. Routine notices, such as
/// ticks, deliveries and answers to workload clients, are available only around the displayed moment.
fn matters(notice: &Notice) -> bool {
    match &notice.what {
        TraceEvent::Answered {
            client, new_client, ..
        } => *client == PERSON || *new_client,
        TraceEvent::MessageLost { cause, .. } => *cause == LossCause::Hand,
        TraceEvent::Done { action, .. } => !matches!(
            action,
            Action::Tick { .. }
                | Action::Deliver { .. }
                | Action::DeliverAll {}
                | Action::Persist { .. }
                | Action::Wake { .. }
                | Action::Offer {}
        ),
        _ => true,
    }
}

/// True if `notice` makes `before` redundant, because both report commits by the same replica.
pub(super) fn includes(notice: &Notice, before: &Notice) -> bool {
    match (&notice.what, &before.what) {
        (
            TraceEvent::Committed { replica, .. },
            TraceEvent::Committed {
                replica: before, ..
            },
        ) => replica == before,
        _ => false,
    }
}

/// Returns the approximate size of a notice, in bytes.
fn weight(notice: &Notice) -> usize {
    let said = match &notice.what {
        TraceEvent::Done { action, .. } | TraceEvent::Skipped { action } => said(action),
        TraceEvent::GaveUp { operation, .. } => operation.weight(),
        // The parts of `text` take about twice as much as its English.
        TraceEvent::Stuck { why, .. } => 3 * why.len(),
        _ => 0,
    };
    NOTICE_BYTES + said
}
