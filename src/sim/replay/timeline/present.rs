//! The moment that a timeline shows, and how it goes on from there.

use std::collections::VecDeque;

use serde::Serialize;

use super::aim::{SeekRequest, SeekState, SeekTo};
use crate::goal::Goal;
use crate::replay::checkpoints::{
    Checkpoint, Checkpoints, DropQueue, SPACING_EACH, SPACING_MIN, SPACING_SHARE,
};
use crate::replay::fault::TimelineError;
use crate::replay::follower::Follower;
use crate::replay::intervention::{Intervention, weight};
use crate::replay::moment::{LOOK_BACK_EVENTS, Moment, is_well_before, moment_of};
use crate::replay::recording::ShownMoment;
use crate::replay::tree::{Branch, BranchId, ROOT, Tree};
use crate::scenario::action::Action;
use crate::scenario::{Scenario, ScenarioError};
use crate::view::trace::Notice;
use crate::world::{Due, World};

/// Until somebody takes them, the notices of this many of the newest events are kept.
const NOTICES_EVENTS: u64 = 1_000;
/// The notices of this many of the last events are kept, so that a short step back need not play them again.
const RECENT_EVENTS: u64 = 3 * LOOK_BACK_EVENTS;
/// The most notices that are kept of those events.
const RECENT_MAX: usize = 16_384;
/// All chronicles together are looked at each time one has become this many slots longer.
const TRIM_EVERY: usize = 256;
/// One world that is not needed any more is dropped in this many events.
const DROP_EVERY: u64 = 64;

/// A world with its past, and with what else it might have become.
#[derive(Clone, Debug)]
pub struct Timeline {
    /// The moment that is shown, on its line.
    pub(super) now: Follower,
    pub(super) tree: Tree,
    pub(super) copies: Checkpoints,
    pub(super) to_drop: DropQueue,
    /// The first copy after the moment, on its line.
    next_copy: Option<u64>,
    /// The last copy up to the moment.
    last_copy: u64,
    pub(super) seek: Option<SeekState>,
    /// What was shown when the recording was written.
    pub(super) recorded: Option<ShownMoment>,
    /// How many bits the digests of the recording have.
    pub(super) digest_bits: u32,
    /// How many events were ever played for a seek.
    pub(super) replayed: u64,
    /// The notices of the last event.
    pub(super) heard: Vec<Notice>,
    /// The notices that nobody has taken yet.
    pub(super) outbox: VecDeque<Notice>,
    /// The notices before the moment that is shown, complete from `recent_from` on.
    recent: VecDeque<Notice>,
    pub(super) recent_from: Moment,
}

impl Timeline {
    /// The world of a scenario at its beginning.
    ///
    /// # Panics
    /// If the scenario is not [valid](Scenario::validate).
    pub fn new(scenario: Scenario, seed: u64) -> Self {
        let root = Branch::beginning(None, Moment::default());
        Self::of(World::new(scenario, seed), Tree::new(root))
    }

    pub(super) fn of(world: World, tree: Tree) -> Self {
        let copies = Checkpoints::new(world.clone());
        let line = tree.line(ROOT);
        Self {
            now: Follower::new(world, line, &tree),
            tree,
            copies,
            to_drop: DropQueue::default(),
            next_copy: None,
            last_copy: 0,
            seek: None,
            recorded: None,
            digest_bits: u32::BITS,
            replayed: 0,
            heard: Vec::new(),
            outbox: VecDeque::new(),
            recent: VecDeque::new(),
            recent_from: Moment::default(),
        }
    }

    // --- what is shown ---

    /// The world as it is at the moment that is shown.
    pub fn world(&self) -> &World {
        &self.now.world
    }

    /// The branch that is shown.
    pub fn shown(&self) -> BranchId {
        self.now.line.branch()
    }

    /// What falls due next: in the world, or as it was recorded.
    pub fn next_due(&self) -> Option<Due> {
        self.now.next_due(&self.tree)
    }

    /// When [that](Self::next_due) is, in microseconds.
    pub fn due_at(&self) -> Option<u64> {
        self.now.next_due_us(&self.tree)
    }

    /// The notices since the last call, as of [`World::take_notices`]. A seek leaves only those
    /// of the time that it has run through.
    pub fn take_notices(&mut self) -> Vec<Notice> {
        self.outbox.drain(..).collect()
    }

    /// All notices since `from_us` up to the moment that is shown, in order: of the last second,
    /// or of the last 4,096 events, however one came here.
    pub fn recent(&self, from_us: u64) -> impl DoubleEndedIterator<Item = &Notice> {
        let now = Moment::of(self.world());
        let is_before = |it: &Notice| it.at_us < from_us || is_well_before(moment_of(it), now);
        let before = self.recent.partition_point(is_before);
        self.recent.range(before..)
    }

    // --- going on ---

    /// [`World::apply`], kept in mind. If something was done later on this branch, it is the first
    /// intervention of another one, which is shown from now on.
    ///
    /// # Errors
    /// As [`World::apply`]; and if there is no room for it.
    pub fn apply(&mut self, action: Action) -> Result<(), TimelineError> {
        self.leave_seek();
        let next = self.now.recorded_next(&self.tree);
        // An action that is due anyway is no intervention. The page drives ticks and deliveries through here.
        let as_recorded = next.map(|next| next.action == action);
        if as_recorded.unwrap_or_else(|| self.world().is_due(&action)) {
            return self.step().map(drop);
        }
        let before = Moment::of(self.world());
        let intervention = Intervention::now(self.world(), action.clone());
        if !self.tree.has_room(weight(&intervention)) {
            let branches = self
                .tree
                .iter()
                .map(|(_, it)| it.interventions.len() as u64);
            let actions = branches.sum();
            return Err(TimelineError::RecordingFull { actions });
        }
        // A future that was seen is never overwritten: acting in the past begins a branch.
        let owner = self.now.line.part_at(before.events).branch;
        let later = self.tree.intervention(&self.now.line, self.now.done);
        let has_future = self.tree.get(owner).end.events > before.events || later.is_some();
        let forks = owner != self.shown() || has_future;
        if forks && self.tree.room() == 0 {
            return Err(TimelineError::TooManyBranches);
        }
        // The world goes first, so that a refused action leaves neither a branch nor a record.
        self.now.world.apply(action)?;
        if forks {
            let branch = self.tree.add(Branch::beginning(Some(owner), before));
            self.now.line = self.tree.line(branch);
            self.now.done = self.tree.done(&self.now.line, before.events);
            self.next_copy = None;
        }
        self.tree
            .push(self.shown(), intervention, self.short_digest());
        self.now.done += 1;
        self.hear();
        Ok(())
    }

    /// [`World::step`], or what was recorded, if that comes next.
    ///
    /// # Errors
    /// As [`World::step`]; and if what was recorded can't be done: it is then not followed
    /// any more.
    pub fn step(&mut self) -> Result<Option<Due>, TimelineError> {
        self.leave_seek();
        let due = self.go_on()?;
        if self.world().events().is_multiple_of(DROP_EVERY) {
            self.to_drop.drop_one();
        }
        Ok(due)
    }

    /// Drops one world that was needed for a seek, if there is one, and returns whether there
    /// was: for when there is time. Otherwise it is done as time goes on.
    pub fn tidy(&mut self) -> bool {
        self.to_drop.drop_one()
    }

    pub(super) fn go_on(&mut self) -> Result<Option<Due>, TimelineError> {
        let number = self.now.done;
        let due = self.now.step(&self.tree).inspect_err(|error| {
            if let TimelineError::OtherThanRecorded(_) = error {
                let next = self.tree.intervention(&self.now.line, number);
                let at_us = next.map_or(0, |next| next.at_us);
                self.tree.give_up(&self.now.line, number, at_us);
            }
        })?;
        if due.is_some() {
            if self.now.done > number {
                self.compare_digest(number);
            }
            self.hear();
        }
        Ok(due)
    }

    /// Takes note of the event that has just happened.
    fn hear(&mut self) {
        self.now.world.hand_notices_to(&mut self.heard);
        let now = Moment::of(self.world());
        let part = self.now.line.part_at(now.events).branch;
        // Only the first run through an event writes the chronicle. A replay would count the event twice.
        if now.events > self.tree.get(part).seen.events {
            let chronicle = self.tree.chronicle(part, &self.now.world);
            let slots = chronicle.len();
            chronicle.note(&self.now.world, &self.heard);
            let longer = chronicle.len() > slots && chronicle.len().is_multiple_of(TRIM_EVERY);
            let branch = self.tree.get_mut(part);
            branch.reach(now);
            if branch.violation.is_none() {
                branch.violation = self.now.world.violation().cloned();
            }
            if longer {
                self.tree.trim_chronicles();
            }
        }
        self.outbox.extend(self.heard.iter().cloned());
        self.recent.extend(self.heard.iter().cloned());
        let is_old = |it: &mut Notice| it.event + NOTICES_EVENTS <= now.events;
        while self.outbox.pop_front_if(is_old).is_some() {}
        self.trim_recent();
        self.remember(now.events);
    }

    /// Forgets the notices that are too long ago.
    fn trim_recent(&mut self) {
        let now = self.world().events();
        while let Some(first) = self.recent.front()
            && (first.event + RECENT_EVENTS <= now || self.recent.len() > RECENT_MAX)
        {
            let then = moment_of(first);
            // The notices of one event go together, or `recent_from` would promise more than is there.
            let same_event = |it: &mut Notice| it.event == then.events;
            while self.recent.pop_front_if(same_event).is_some() {}
            self.recent_from = then;
        }
    }

    /// Puts earlier notices in front of the recent ones, which are then complete from `from` on.
    pub(super) fn know_recent_from(&mut self, from: Moment, heard: Vec<Notice>) {
        for notice in heard.into_iter().rev() {
            self.recent.push_front(notice);
        }
        self.recent_from = from;
        self.trim_recent();
    }

    /// Whether the notices go back as far as [`recent`](Self::recent) says.
    pub(super) fn knows_recent(&self) -> bool {
        let from = self.recent_from;
        from.events == 0 || is_well_before(from, Moment::of(self.world()))
    }

    /// Keeps a copy of the world if the last copy is old enough.
    fn remember(&mut self, events: u64) {
        // A replay allocates its entries anew. Going on from the copy that the first run left here shares them with
        // all later copies instead, and checks for free that the world is deterministic.
        if self.next_copy == Some(events) {
            let line = &self.now.line;
            let kept = self.copies.last(line, |it| it.events <= events);
            if kept.events() == events {
                assert_eq!(
                    kept.digest(),
                    self.now.world.digest(),
                    "what has happened once happens again"
                );
                let replayed = std::mem::replace(&mut self.now.world, kept.clone());
                self.to_drop.put(replayed);
            }
            self.find_copies();
        }
        // The spacing grows with the run: closer copies would only be thinned out again.
        let seen = self.tree.get(self.shown()).seen.events;
        let replicas = self.world().servers.len() as u64;
        let spacing = SPACING_MIN
            .max(SPACING_EACH * replicas)
            .max(seen.max(events) / SPACING_SHARE);
        let too_close = |copy: u64| copy < events + spacing / 2;
        if events < self.last_copy + spacing || self.next_copy.is_some_and(too_close) {
            return;
        }
        self.copies.remember(
            &self.now.world,
            &self.now.line,
            &self.tree,
            &mut self.to_drop,
        );
        self.last_copy = events;
    }

    /// Finds the copies before and after the moment.
    pub(super) fn find_copies(&mut self) {
        let (line, events) = (&self.now.line, self.now.world.events());
        self.next_copy = self.copies.next(line, events).map(Checkpoint::events);
        self.last_copy = self.copies.last(line, |it| it.events <= events).events();
    }

    /// A world of its own on the line of `branch`, at the last copy for which `before` holds.
    pub(super) fn follower(&self, branch: BranchId, before: impl Fn(Moment) -> bool) -> Follower {
        let line = self.tree.line(branch);
        Follower::new(self.copies.last(&line, before).clone(), line, &self.tree)
    }

    /// [`World::advance`], but not beyond what was recorded either.
    pub fn advance(&mut self, to_us: u64) {
        self.leave_seek();
        self.pass(to_us);
    }

    pub(super) fn pass(&mut self, to_us: u64) {
        let next = self.now.recorded_next(&self.tree);
        let next_us = next.map_or(to_us, |next| next.at_us);
        self.now.world.advance(to_us.min(next_us));
        let now = Moment::of(self.world());
        let part = self.now.line.part_at(now.events).branch;
        let branch = self.tree.get_mut(part);
        if now.events == branch.seen.events && part == self.now.line.branch() {
            branch.reach(now);
        }
    }

    // --- goals ---

    /// [`World::pursue`], as if these goals had been set at the beginning: all that has happened up to the moment that is
    /// shown is played again, all the way at once. From then on each moment that is shown knows how the goals stood.
    /// Only what somebody tried in vain is forgotten when another moment is shown.
    ///
    /// # Errors
    /// As [`World::pursue`].
    pub fn pursue(&mut self, goals: Vec<Goal>, from_us: u64) -> Result<(), ScenarioError> {
        if goals.is_empty() && self.world().observers.pursuit.is_none() {
            return Ok(());
        }
        let mut world = self.copies.beginning().clone();
        world.pursue(goals, from_us)?;
        self.leave_seek();
        let now = Moment::of(self.world());
        // The old copies know nothing of these goals, so they all go. The replay must not tell its notices again.
        let outbox = std::mem::take(&mut self.outbox);
        self.copies = Checkpoints::new(world);
        self.jump(self.follower(self.shown(), |_| true));
        if let Ok(seek) = self.seek(SeekRequest::to(SeekTo::Moment(now))) {
            seek.finish();
        }
        self.outbox = outbox;
        Ok(())
    }

    // --- going elsewhere ---

    /// Goes back to the world as it was after `events` events, all the way at once. Nothing is
    /// forgotten by that but the notices.
    ///
    /// # Errors
    /// [`TimelineError::NotYet`] if fewer have happened.
    ///
    /// # Panics
    /// If what happened once does not happen again: the world would not be deterministic.
    pub fn rewind(&mut self, events: u64) -> Result<(), TimelineError> {
        if events > self.world().events() {
            return Err(TimelineError::NotYet(self.world().events()));
        }
        self.seek(SeekRequest::to(SeekTo::Events(events)))?.finish();
        self.outbox.clear();
        Ok(())
    }

    /// How many events were ever played again to come to another moment.
    pub fn replayed(&self) -> u64 {
        self.replayed
    }

    /// Shows another moment.
    pub(super) fn jump(&mut self, to: Follower) {
        let shared = to.line.shared_with(&self.now.line);
        let known = self.recent_from.events..=self.world().events().min(shared);
        let before = std::mem::replace(&mut self.now, to);
        self.to_drop.put(before.world);
        self.outbox.clear();
        let now = Moment::of(self.world());
        // A short step back within the same history keeps the recent notices, which saves playing them again.
        if known.contains(&now.events) {
            let until = self.recent.partition_point(|it| it.event <= now.events);
            self.recent.truncate(until);
        } else {
            self.recent.clear();
            self.recent_from = now;
        }
        self.find_copies();
    }

    /// About how many bytes of memory the world takes, and its past.
    pub fn weight(&self) -> Weight {
        let copies = self.copies.bytes(self.world(), &self.now.line, &self.tree);
        Weight {
            world: self.world().footprint().all(),
            checkpoints: copies,
            interventions: self.tree.bytes() as u64,
            chronicles: self.tree.chronicles_weight(),
        }
    }

    /// How many copies of the world are kept.
    pub fn copies(&self) -> usize {
        self.copies.len()
    }
}

/// About how many bytes of memory a world takes, and its past.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Weight {
    /// The world as it is at the moment that is shown.
    pub world: u64,
    /// The copies from which another moment is made again.
    pub checkpoints: u64,
    /// What was done from outside, on all branches.
    pub interventions: u64,
    /// What is known of what happened on them.
    pub chronicles: u64,
}
