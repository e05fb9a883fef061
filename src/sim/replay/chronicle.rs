//! The chronicle of a branch: what happened on it, as much of it as there is room for.
//!
//! It is written while the branch is run for the first time, and stays though one goes back.
//!
//! - **Slots** of equal width in virtual time count what happened in them, and know the first and
//!   the last event of each kind that one looks for. If there are too many of them, two become
//!   one, twice as wide: so a run of any length has some thousands. To find an event between
//!   the first and the last of a slot, the slot is played again.
//! - The **journal** keeps the notices that matter one by one. If there are too many of them, the
//!   older half of the most frequent kind goes: a long run forgets when its thousandth
//!   snapshot was taken before it forgets a crash.

use std::mem::{Discriminant, discriminant};

use raftarium_raft::kv::ClientId;
use serde::Serialize;

use super::intervention::said;
use super::moment::{MarkKind, is_fault, is_well_before, moment_of};
use crate::scenario::action::Action;
use crate::server::Server;
use crate::view::Status;
use crate::view::trace::{LossCause, Notice, TraceEvent};
use crate::world::World;

/// A slot is at first 2^14 microseconds wide, about as long as a frame.
const SHIFT_FIRST: u32 = 14;
/// A branch has at most this many slots.
const SLOTS_MAX: usize = 4_096;
/// And at most this many notices in its journal.
const JOURNAL_MAX: usize = 1_024;
/// And these take at most about this many bytes.
const JOURNAL_BYTES_MAX: usize = 1024 * 1024;
/// The client that is the person at the page.
const PERSON: ClientId = ClientId(1);
/// A notice takes about this many bytes beside its texts.
const NOTICE_BYTES: usize = 224;

/// What happened on a branch, from where it left its parent to the furthest that it was run.
#[derive(Clone, Debug)]
pub(super) struct Chronicle {
    /// A slot is 2^shift microseconds wide.
    shift: u32,
    /// The number of the first slot: its beginning, by its width.
    first: u64,
    slots: Vec<Slot>,
    journal: Vec<Notice>,
    journal_bytes: usize,
}

/// What happened in a stretch of time.
#[derive(Clone, Debug, Default)]
struct Slot {
    /// The counts, and how things stood at its end. Its `events` are those that had happened when the slot began.
    summary: Bucket,
    /// The first and the last event of each kind, if there was one.
    marks: [Option<(u64, u64)>; MarkKind::NOTICED.len()],
}

/// A stretch of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Bucket {
    /// When it begins, in microseconds.
    pub at_us: u64,
    /// About how many events had happened by its end.
    pub events: u64,
    /// The highest term by its end.
    pub term: u64,
    /// Who led at its end; 0: nobody.
    pub leader: u16,
    /// The term that it led. Others may have been in a higher one.
    pub leader_term: u64,
    /// Who still took itself for the leader then, of an older term; 0: nobody.
    pub rival: u16,
    /// The term that this one led.
    pub rival_term: u64,
    /// How many replicas were dead at its end.
    pub dead: u16,
    /// Whether a link was cut or clogged at its end.
    pub cut: bool,
    /// How often a replica stood for election.
    pub elections: u32,
    /// How often one was elected.
    pub elected: u32,
    /// How often a leader moved its commit index.
    pub commits: u32,
    /// How often a replica crashed.
    pub crashes: u32,
    /// How often one was restarted.
    pub restarts: u32,
    /// How often links were cut or clogged.
    pub partitions: u32,
    /// How often anything went wrong, or was mended, these included.
    pub faults: u32,
    /// How often an operation was asked for by hand.
    pub requests: u32,
    /// How many properties were broken.
    pub violations: u32,
    /// How often something was found stuck.
    pub stuck: u32,
    /// How many stale reads were served.
    pub stale_reads: u32,
    /// How many snapshots were taken or installed.
    pub snapshots: u32,
}

impl Chronicle {
    /// The chronicle of a branch whose first event has just happened.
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

    /// An event happened for the first time, after which the world is this, and brought about
    /// these notices.
    pub(super) fn note(&mut self, world: &World, notices: &[Notice]) {
        let events_before = world.events() - 1;
        let place = self.slot_at(world.now_us(), events_before);
        let slot = &mut self.slots[place];
        let mut changes = false;
        for notice in notices {
            slot.summary.count(&notice.what);
            if let Some(kind) = MarkKind::of(notice) {
                let mark = &mut slot.marks[kind as usize];
                let first = mark.map_or(notice.event, |(first, _)| first);
                *mark = Some((first, notice.event));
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

    /// The place of the slot of a moment, after all so far.
    fn slot_at(&mut self, at_us: u64, events: u64) -> usize {
        loop {
            let place = (at_us >> self.shift).saturating_sub(self.first);
            let place = usize::try_from(place).unwrap_or(usize::MAX);
            if place < self.slots.len() {
                // Never before the last: time does not go back.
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

    /// Leaves at most this many slots, and half of the journal if there are more.
    pub(super) fn coarsen_to(&mut self, slots_max: usize) {
        if self.slots.len() <= slots_max.max(1) {
            return;
        }
        while self.slots.len() > slots_max.max(1) {
            self.coarsen();
        }
        self.thin_out();
    }

    /// Makes one slot of each two.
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
        // A commit replaces the one just before it. Between the two, the timeline's recent notices show the first.
        let is_told = |last: &mut Notice| {
            includes(&notice, last) && !is_well_before(moment_of(last), moment_of(&notice))
        };
        if let Some(last) = self.journal.pop_if(is_told) {
            self.journal_bytes -= weight(&last);
        }
        self.journal_bytes += weight(&notice);
        self.journal.push(notice);
        while self.journal.len() > JOURNAL_MAX || self.journal_bytes > JOURNAL_BYTES_MAX {
            self.thin_out();
        }
    }

    /// Forgets the older half of the notices of the most frequent kind.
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

    /// How wide a slot is, in microseconds.
    pub(super) fn width_us(&self) -> u64 {
        1 << self.shift
    }

    /// The slots with the moments at which they begin.
    pub(super) fn slots(&self) -> impl DoubleEndedIterator<Item = (u64, &Bucket)> {
        let at_us = move |place: usize| (self.first + place as u64) << self.shift;
        let slots = self.slots.iter().enumerate();
        slots.map(move |(place, slot)| (at_us(place), &slot.summary))
    }

    /// The notices that matter, in order, as far as they are kept.
    pub(super) fn journal(&self) -> &[Notice] {
        &self.journal
    }

    /// The first and the last event of a kind, for each slot that has one. Slots know nothing of messages.
    pub(super) fn marks(&self, kind: MarkKind) -> impl DoubleEndedIterator<Item = (u64, u64)> {
        let slots = self.slots.iter();
        slots.filter_map(move |it| *it.marks.get(kind as usize)?)
    }

    /// How many slots it has.
    pub(super) fn len(&self) -> usize {
        self.slots.len()
    }

    /// About how many bytes it takes.
    pub(super) fn weight(&self) -> u64 {
        (self.slots.len() * size_of::<Slot>() + self.journal_bytes) as u64
    }
}

impl Slot {
    /// What follows becomes part of it.
    fn take_in(&mut self, next: &Self) {
        let events = self.summary.events;
        self.summary.take_in(&next.summary);
        self.summary.events = events;
        for (mark, next) in self.marks.iter_mut().zip(next.marks) {
            *mark = match (*mark, next) {
                (Some((first, _)), Some((_, last))) => Some((first, last)),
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
            TraceEvent::Done { action } => {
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

    /// Adds the stretch that follows: the counts add up, and the later state replaces the earlier one.
    pub(super) fn take_in(&mut self, next: &Self) {
        let mut before = std::mem::replace(self, *next);
        for (sum, more) in self.counts().into_iter().zip(before.counts()) {
            *sum = sum.saturating_add(*more);
        }
    }

    /// A stretch that follows this one, and in which nothing happens.
    pub(super) fn without_counts(mut self) -> Self {
        for count in self.counts() {
            *count = 0;
        }
        self
    }

    /// Notes how things stand in the world.
    fn look_at(&mut self, world: &World) {
        // The highest term stays, even if the only disk that had it is replaced.
        let terms = world.servers.iter().map(|server| server.term().0);
        self.term = terms.fold(self.term, u64::max);
        let statuses = world.servers.iter().map(Server::status);
        self.dead = statuses.map(|it| u16::from(it == Status::Crashed)).sum();
        let links = &world.network.links;
        self.cut = links.cuts().next().is_some() || links.clogs().next().is_some();
        let (mut leader, mut rival) = ((0, 0), (0, 0));
        for (term, id) in world.leaders() {
            if term.0 > leader.1 {
                (leader, rival) = ((id.0, term.0), leader);
            } else if term.0 > rival.1 {
                rival = (id.0, term.0);
            }
        }
        (self.leader, self.leader_term) = leader;
        (self.rival, self.rival_term) = rival;
    }
}

type Kind = (Discriminant<TraceEvent>, Option<Discriminant<Action>>);

fn kind(notice: &Notice) -> Kind {
    let action = match &notice.what {
        TraceEvent::Done { action } | TraceEvent::Skipped { action } => Some(discriminant(action)),
        _ => None,
    };
    (discriminant(&notice.what), action)
}

/// Whether what an overview shows may be otherwise after that.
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

/// Whether the journal keeps it. What happens all the time is seen around the moment alone.
fn matters(notice: &Notice) -> bool {
    match &notice.what {
        TraceEvent::Answered { client, .. } => *client == PERSON,
        TraceEvent::MessageLost { cause, .. } => *cause == LossCause::Hand,
        TraceEvent::Done { action } => !matches!(
            action,
            Action::Tick { .. }
                | Action::Deliver { .. }
                | Action::Persist { .. }
                | Action::Wake { .. }
                | Action::Offer {}
        ),
        _ => true,
    }
}

/// Whether a notice tells all that the one before it told: one commits, and goes on committing.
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

/// About how many bytes a notice takes.
fn weight(notice: &Notice) -> usize {
    let said = match &notice.what {
        TraceEvent::Done { action } | TraceEvent::Skipped { action } => said(action),
        TraceEvent::GaveUp { operation, .. } => operation.weight(),
        TraceEvent::Stuck { why, .. } => why.len(),
        _ => 0,
    };
    NOTICE_BYTES + said
}
