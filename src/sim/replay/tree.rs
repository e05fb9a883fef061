//! The tree of a timeline's branches: the interventions on each branch, and where it forks from its parent.
//!
//! A branch holds only the interventions after its fork; earlier ones belong to its parent. A branch's
//! **line** is the path from the beginning of the run to the end of the branch, through all its ancestors.

use std::collections::VecDeque;

use litemap::LiteMap;
use serde::{Deserialize, Serialize};

use super::check::is_name;
use super::chronicle::Chronicle;
use super::error::TimelineError;
use super::intervention::{Intervention, weight};
use super::limits::{BRANCHES_MAX, INTERVENTIONS_BYTES_MAX};
use super::moment::Moment;
use crate::property::violation::Violation;
use crate::world::World;

/// This many of the newest deletions can be undone.
const DELETIONS_MAX: usize = 16;
/// The maximum total number of time slots in the event summaries (chronicles) of all branches.
const SLOTS_MAX: usize = 16_384;
/// The maximum number of time slots that the event summary (chronicle) of a deleted branch keeps.
const SLOTS_DELETED_MAX: usize = 512;
/// The approximate limit on the total size of the event summaries (chronicles) of all branches, in bytes.
const CHRONICLES_BYTES_MAX: u64 = 8 * 1024 * 1024;

/// Identifies a branch of a timeline. IDs are never reused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct BranchId(pub u32);

/// The first branch, which has no parent.
pub(super) const ROOT: BranchId = BranchId(0);

#[derive(Clone, Debug)]
pub(super) struct Branch {
    pub(super) parent: Option<BranchId>,
    pub(super) left_at: Moment,
    pub(super) name: String,
    /// The branch's own interventions, in order, without those of its ancestors.
    pub(super) interventions: Vec<Intervention>,
    /// For each intervention, the low 32 bits of the world's digest after it, if known.
    pub(super) digests: Vec<Option<u32>>,
    /// The furthest moment that the branch has been run to since this timeline was created or loaded. It
    /// starts at `left_at`.
    pub(super) seen: Moment,
    /// The furthest moment that the branch has ever reached, including before it was saved to a file.
    pub(super) end: Moment,
    pub(super) violation: Option<Violation>,
    /// The time from which the branch behaves differently than when it was recorded.
    pub(super) differs_from_us: Option<u64>,
    /// The summary of the branch's events, or `None` if the branch has not been run yet.
    pub(super) chronicle: Option<Chronicle>,
}

#[derive(Clone, Debug)]
pub(super) struct Tree {
    all: LiteMap<BranchId, Branch>,
    /// The number of branches ever created.
    made: u32,
    /// The deletions that can be undone, newest last. Each lists its branches, parents first.
    deleted: VecDeque<Vec<Removed>>,
    /// The approximate size of all interventions, in bytes.
    bytes: usize,
}

/// A deleted branch, kept with its ID so that it can be restored.
#[derive(Clone, Debug)]
pub(super) struct Removed {
    pub(super) id: BranchId,
    pub(super) branch: Branch,
}

/// A line: the path from the beginning of the run to the end of a branch, through its ancestors.
#[derive(Clone, Debug)]
pub(super) struct Lineage {
    parts: Vec<Segment>,
}

/// The part of a branch's history that lies on a single branch: either that branch itself or one of its
/// ancestors.
#[derive(Clone, Copy, Debug)]
pub(super) struct Segment {
    pub(super) branch: BranchId,
    /// The number of recorded actions (interventions) in all earlier segments.
    pub(super) before: usize,
    /// The moment at which the next segment forks from this branch; `Moment::NEVER` for the last segment.
    pub(super) until: Moment,
    /// The moment at which this segment forks from the previous one.
    pub(super) from: Moment,
}

impl Branch {
    pub(super) fn beginning(parent: Option<BranchId>, left_at: Moment) -> Self {
        Self {
            parent,
            left_at,
            name: String::new(),
            interventions: Vec::new(),
            digests: Vec::new(),
            seen: left_at,
            end: left_at,
            violation: None,
            differs_from_us: None,
            chronicle: None,
        }
    }

    /// Records that the branch has been run up to `now`.
    pub(super) fn reach(&mut self, now: Moment) {
        self.seen = self.seen.max(now);
        self.end = self.end.max(now);
    }

    /// Returns the approximate size of the branch's interventions, in bytes.
    fn weight(&self) -> usize {
        self.interventions.iter().map(weight).sum()
    }
}

impl Tree {
    pub(super) fn new(root: Branch) -> Self {
        let bytes = root.weight();
        let mut all = LiteMap::new();
        all.insert(ROOT, root);
        Self {
            bytes,
            all,
            made: 1,
            deleted: VecDeque::new(),
        }
    }

    // --- reading ---

    pub(super) fn get(&self, id: BranchId) -> &Branch {
        self.all.get(&id).expect("it is there")
    }

    pub(super) fn get_mut(&mut self, id: BranchId) -> &mut Branch {
        self.all.get_mut(&id).expect("it is there")
    }

    pub(super) fn known(&self, id: BranchId) -> Result<&Branch, TimelineError> {
        self.all.get(&id).ok_or(TimelineError::NoSuchBranch(id.0))
    }

    /// Iterates over all branches by ID. Parents come before children, because a child has a higher ID.
    pub(super) fn iter(&self) -> impl Iterator<Item = (BranchId, &Branch)> {
        self.all.iter().map(|(&id, branch)| (id, branch))
    }

    pub(super) fn room(&self) -> usize {
        BRANCHES_MAX.saturating_sub(self.all.len())
    }

    /// Overrides the recorded size of the interventions, for tests of the limit.
    #[cfg(test)]
    pub(super) fn pretend(&mut self, bytes: usize) {
        self.bytes = bytes;
    }

    /// Returns the approximate size of all interventions in bytes, including those of deleted branches.
    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    pub(super) fn chronicles_weight(&self) -> u64 {
        let chronicles = self.all.values().filter_map(|it| it.chronicle.as_ref());
        chronicles.map(Chronicle::weight).sum()
    }

    /// Returns a branch's line: the path from the beginning of the run to the end of the branch.
    pub(super) fn line(&self, id: BranchId) -> Lineage {
        let mut way: Vec<_> = std::iter::successors(Some(id), |&it| self.get(it).parent).collect();
        way.reverse();
        let mut before = 0;
        let parts = way.iter().enumerate().map(|(place, &branch)| {
            let next = way.get(place + 1).map(|&next| self.get(next).left_at);
            let part = Segment {
                branch,
                before,
                until: next.unwrap_or(Moment::NEVER),
                from: self.get(branch).left_at,
            };
            let own = &self.get(branch).interventions;
            before += own.partition_point(|it| it.after_events < part.until.events);
            part
        });
        Lineage {
            parts: parts.collect(),
        }
    }

    /// Returns the recorded action with this zero-based number, counted from the beginning of the run along
    /// `line` (a branch with its ancestors).
    pub(super) fn intervention(&self, line: &Lineage, number: usize) -> Option<&Intervention> {
        let part = line.part_of(number);
        let own = &self.all.get(&part.branch)?.interventions;
        own.get(number - part.before)
    }

    /// Returns the number of recorded actions among the first `events` events of `line` (a branch with its
    /// ancestors).
    pub(super) fn done(&self, line: &Lineage, events: u64) -> usize {
        let part = line.part_at(events);
        let own = &self.get(part.branch).interventions;
        part.before + own.partition_point(|it| it.after_events < events)
    }

    // --- changing ---

    /// Adds a branch and returns its new ID.
    pub(super) fn add(&mut self, branch: Branch) -> BranchId {
        let id = BranchId(self.made);
        self.made += 1;
        self.bytes += branch.weight();
        self.all.insert(id, branch);
        id
    }

    /// Appends an intervention, with the digest after it, to a branch.
    pub(super) fn push(&mut self, id: BranchId, intervention: Intervention, digest: u32) {
        self.bytes += weight(&intervention);
        let branch = self.get_mut(id);
        branch.interventions.push(intervention);
        branch.digests.push(Some(digest));
    }

    /// Discards the recorded action `number` of `line`, which can't be replayed, and the later actions of the
    /// same branch. Marks that branch as differing from its recording from `at_us` on.
    pub(super) fn give_up(&mut self, line: &Lineage, number: usize, at_us: u64) {
        let part = line.part_of(number);
        let branch = self.get_mut(part.branch);
        let weight_before = branch.weight();
        branch.interventions.truncate(number - part.before);
        branch.digests.truncate(number - part.before);
        branch.differs_from_us.get_or_insert(at_us);
        branch.end = branch.seen;
        let freed = weight_before - branch.weight();
        self.bytes -= freed;
    }

    pub(super) fn rename(&mut self, id: BranchId, name: &str) -> Result<(), TimelineError> {
        self.known(id)?;
        if !is_name(name) {
            return Err(TimelineError::Name);
        }
        name.clone_into(&mut self.get_mut(id).name);
        Ok(())
    }

    /// Returns a branch and all its descendants, parents first.
    pub(super) fn with_descendants(&self, id: BranchId) -> Vec<BranchId> {
        let mut found = vec![id];
        for (&other, branch) in self.all.iter().filter(|(other, _)| **other > id) {
            if branch.parent.is_some_and(|parent| found.contains(&parent)) {
                found.push(other);
            }
        }
        found
    }

    /// Removes a branch that has neither interventions nor descendants. It can't be restored.
    pub(super) fn discard(&mut self, id: BranchId) {
        self.all.remove(&id);
    }

    /// Deletes the branches in `ids`, which must be one branch and all its descendants. The deletion can be
    /// undone.
    pub(super) fn delete(&mut self, ids: &[BranchId]) {
        let gone = ids
            .iter()
            .filter_map(|&id| self.all.remove(&id).map(|branch| Removed { id, branch }));
        let mut gone: Vec<_> = gone.collect();
        let branches = gone.iter_mut().map(|it| &mut it.branch);
        for chronicle in branches.filter_map(|it| it.chronicle.as_mut()) {
            chronicle.coarsen_to(SLOTS_DELETED_MAX);
        }
        self.deleted.push_back(gone);
        while self.deleted.len() > DELETIONS_MAX
            || self.deleted.len() > 1 && self.deleted_weight() > CHRONICLES_BYTES_MAX
        {
            self.forget_deletion();
        }
    }

    fn deleted_weight(&self) -> u64 {
        let branches = self.deleted.iter().flatten();
        let chronicles = branches.filter_map(|it| it.branch.chronicle.as_ref());
        chronicles.map(Chronicle::weight).sum()
    }

    fn forget_deletion(&mut self) -> bool {
        let forgotten = self.deleted.pop_front();
        let weights = forgotten.iter().flatten().map(|it| it.branch.weight());
        self.bytes -= weights.sum::<usize>();
        forgotten.is_some()
    }

    /// True if interventions of this many more bytes fit. Permanently discards deleted branches if that is
    /// needed to make room.
    pub(super) fn has_room(&mut self, bytes: usize) -> bool {
        while self.bytes + bytes > INTERVENTIONS_BYTES_MAX {
            if !self.forget_deletion() {
                return false;
            }
        }
        true
    }

    /// Lists the deletions that can be undone, newest first. Each item holds the deleted branch, followed by
    /// its descendants.
    pub(super) fn deleted(&self) -> impl Iterator<Item = &[Removed]> {
        self.deleted.iter().rev().map(Vec::as_slice)
    }

    /// Restores a deleted branch and the descendants that were deleted with it.
    pub(super) fn restore(&mut self, id: BranchId) -> Result<(), TimelineError> {
        let is_it = |deletion: &Vec<Removed>| deletion.first().is_some_and(|it| it.id == id);
        let place = self.deleted.iter().rposition(is_it);
        let place = place.ok_or(TimelineError::NotDeleted(id.0))?;
        let (first, count) = (&self.deleted[place][0].branch, self.deleted[place].len());
        // The branch's parent may have been deleted since.
        if first
            .parent
            .is_some_and(|parent| !self.all.contains_key(&parent))
        {
            return Err(TimelineError::ParentDeleted(id.0));
        }
        if count > self.room() {
            return Err(TimelineError::TooManyBranches);
        }
        let branches = self.deleted.remove(place).unwrap_or_default();
        for Removed { id, branch } in branches {
            self.all.insert(id, branch);
        }
        Ok(())
    }

    /// Lowers the time resolution of the largest event summaries (chronicles) until their total size is
    /// within the limits.
    pub(super) fn trim_chronicles(&mut self) {
        loop {
            let branches = self.all.iter_mut();
            let chronicles = branches.filter_map(|(_, it)| it.chronicle.as_mut());
            let mut chronicles: Vec<_> = chronicles.collect();
            let slots: usize = chronicles.iter().map(|it| it.len()).sum();
            let bytes: u64 = chronicles.iter().map(|it| it.weight()).sum();
            if slots <= SLOTS_MAX && bytes <= CHRONICLES_BYTES_MAX {
                return;
            }
            let longest = chronicles.iter_mut().max_by_key(|it| it.weight());
            let Some(longest) = longest.filter(|it| it.len() > 1) else {
                return;
            };
            longest.coarsen_to(longest.len() / 2);
        }
    }

    /// Returns a branch's event summary (chronicle), and creates it if the branch is being run for the first
    /// time.
    pub(super) fn chronicle(&mut self, id: BranchId, world: &World) -> &mut Chronicle {
        let chronicle = &mut self.get_mut(id).chronicle;
        chronicle.get_or_insert_with(|| Chronicle::beginning(world))
    }
}

impl Lineage {
    pub(super) fn parts(&self) -> &[Segment] {
        &self.parts
    }

    /// Returns the segment that owns the moment after `events` events. A moment at a fork belongs to the
    /// earlier segment.
    pub(super) fn part_at(&self, events: u64) -> &Segment {
        let later = self.parts.iter().skip(1);
        let part = later.rev().find(|part| part.from.events < events);
        part.unwrap_or(&self.parts[0])
    }

    /// Returns the segment that contains the intervention with this number.
    pub(super) fn part_of(&self, number: usize) -> &Segment {
        let part = self.parts.iter().rfind(|part| part.before <= number);
        part.unwrap_or(&self.parts[0])
    }

    /// Returns the branch at which this line ends.
    pub(super) fn branch(&self) -> BranchId {
        self.parts[self.parts.len() - 1].branch
    }

    /// Returns the number of events that the histories of two branches share, or `u64::MAX` if they are the
    /// same branch.
    pub(super) fn shared_with(&self, other: &Self) -> u64 {
        let pairs = self.parts.iter().zip(&other.parts);
        let same = pairs.take_while(|(one, other)| one.branch == other.branch);
        let (one, other) = same.last().expect("all lines begin with the root");
        one.until.events.min(other.until.events)
    }
}
