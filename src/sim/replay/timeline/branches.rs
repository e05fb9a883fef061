//! Lists, starts, renames, deletes and restores the branches of a timeline.

use serde::Serialize;

use super::aim::{SeekRequest, SeekTo};
use super::present::Timeline;
use crate::causality::MessageSummary;
use crate::property::violation::Violation;
use crate::replay::error::TimelineError;
use crate::replay::moment::Moment;
use crate::replay::tree::{Branch, BranchId, ROOT};
use crate::scenario::action::{Action, MessageId};

/// The maximum number of events that are replayed to find a message. They take a fraction of a second.
const LOOK_UP_EVENTS_MAX: u64 = 300_000;

/// All branches of a timeline, and the displayed moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Branches {
    /// The displayed branch.
    pub shown: BranchId,
    /// The displayed moment.
    pub now: Moment,
    /// All branches, with parents before their children.
    pub branches: Vec<BranchView>,
    /// The deleted branches that can be restored, most recently deleted first.
    pub deleted: Vec<DeletedBranch>,
    /// The number of branches that can still be created.
    pub room: u32,
}

/// A description of one branch of a timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct BranchView {
    /// The branch's ID.
    pub id: BranchId,
    /// The branch that this branch forks from, or `None` for the first branch.
    pub parent: Option<BranchId>,
    /// The moment at which the branch forks from its parent.
    pub left_at: Moment,
    /// The branch's name; empty if it has none.
    pub name: String,
    /// The furthest moment that the branch has reached, in this timeline or in its recording.
    pub end: Moment,
    /// The number of the branch's own interventions, excluding those of its ancestors.
    pub interventions: u32,
    /// The action of the branch's first own intervention, if it has one. On every branch but the first, this
    /// is the action that caused the fork.
    pub first_action: Option<Action>,
    /// The violation at which the branch stopped, if any.
    pub violation: Option<Violation>,
    /// The time, in microseconds, from which the replay of this branch differs from its recording, for
    /// example because another version made the recording. `None` if no difference is known.
    pub differs_from_us: Option<u64>,
}

/// A deletion that can be undone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct DeletedBranch {
    /// The branch that was deleted.
    pub id: BranchId,
    /// The name of the deleted branch.
    pub name: String,
    /// The number of branches deleted: this branch and its descendants.
    pub branches: u32,
}

impl Timeline {
    /// Returns all branches, and the displayed moment.
    pub fn branches(&self) -> Branches {
        let count = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
        let view = |(id, branch): (BranchId, &Branch)| BranchView {
            id,
            parent: branch.parent,
            left_at: branch.left_at,
            name: branch.name.clone(),
            end: branch.end,
            interventions: count(branch.interventions.len()),
            first_action: branch.interventions.first().map(|it| it.action.clone()),
            violation: branch.violation.clone(),
            differs_from_us: branch.differs_from_us,
        };
        let deleted = self.tree.deleted().filter_map(|branches| {
            let first = branches.first()?;
            Some(DeletedBranch {
                id: first.id,
                name: first.branch.name.clone(),
                branches: count(branches.len()),
            })
        });
        Branches {
            shown: self.shown(),
            now: Moment::of(self.world()),
            branches: self.tree.iter().map(view).collect(),
            deleted: deleted.collect(),
            room: count(self.tree.room()),
        }
    }

    /// Returns the message with this ID, if it is in the network of a branch after `events` events. Returns `None`
    /// too if that moment is far beyond all that the branch has played.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`].
    pub fn message_at(
        &self,
        branch: BranchId,
        events: u64,
        id: MessageId,
    ) -> Result<Option<MessageSummary>, TimelineError> {
        self.tree.known(branch)?;
        let mut playhead = self.playhead(branch, |it| it.events <= events);
        playhead.run_to(events, &self.tree, &mut { LOOK_UP_EVENTS_MAX });
        if playhead.world.events() < events {
            return Ok(None);
        }
        Ok(playhead.world.network.get(id).map(MessageSummary::of))
    }

    /// Starts an empty branch just before the displayed branch's intervention with this number, counted from
    /// 0. Returns `None` if there is no such intervention. The display does not change.
    ///
    /// # Errors
    /// [`TimelineError::TooManyBranches`].
    pub fn branch_before(&mut self, number: usize) -> Result<Option<BranchId>, TimelineError> {
        let Some(intervention) = self.tree.intervention(&self.now.line, number) else {
            return Ok(None);
        };
        if self.tree.room() == 0 {
            return Err(TimelineError::TooManyBranches);
        }
        let left_at = intervention.before(self.world().scenario());
        let parent = self.now.line.part_at(left_at.events).branch;
        let branch = Branch::beginning(Some(parent), left_at);
        Ok(Some(self.tree.add(branch)))
    }

    /// Discards the branches that have no name, intervention or descendant, except for the first, the
    /// displayed and the `spared` one. A seek in progress goes on.
    pub fn discard_unused_branches(&mut self, spared: Option<BranchId>) {
        let is_unused = |(id, branch): &(BranchId, &Branch)| {
            let is_kept = [Some(ROOT), Some(self.shown()), spared].contains(&Some(*id));
            let is_parent = self.tree.iter().any(|(_, it)| it.parent == Some(*id));
            !is_kept && !is_parent && branch.name.is_empty() && branch.interventions.is_empty()
        };
        let unused = self.tree.iter().filter(is_unused).map(|(id, _)| id);
        for branch in unused.collect::<Vec<_>>() {
            self.copies.forget(branch, &mut self.to_drop);
            self.tree.discard(branch);
        }
    }

    /// Renames a branch. An empty string removes the name.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`], [`TimelineError::Name`].
    pub fn rename(&mut self, branch: BranchId, name: &str) -> Result<(), TimelineError> {
        self.tree.rename(branch, name)
    }

    /// Deletes a branch and its descendants. If one of them is displayed, the timeline switches to the
    /// branch's parent: to the fork, or to the displayed event if that is earlier.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`], [`TimelineError::FirstBranch`].
    pub fn delete(&mut self, branch: BranchId) -> Result<(), TimelineError> {
        let known = self.tree.known(branch)?;
        let parent = known.parent.ok_or(TimelineError::FirstBranch)?;
        let gone = self.tree.with_descendants(branch);
        if gone.contains(&self.shown()) {
            let events = known.left_at.events.min(self.world().events());
            let to = SeekTo::Events(events);
            self.seek(SeekRequest::on(parent, to))?.finish();
        }
        self.leave_seek();
        for &branch in &gone {
            self.copies.forget(branch, &mut self.to_drop);
        }
        self.tree.delete(&gone);
        self.find_copies();
        Ok(())
    }

    /// Records that a branch diverges from its original recording from `at_us` on. Use this for a run that
    /// was replayed elsewhere: its recording then holds the digests computed there, so this timeline cannot
    /// detect the divergence itself.
    ///
    /// # Errors
    /// [`TimelineError::NoSuchBranch`].
    pub fn note_difference(&mut self, branch: BranchId, at_us: u64) -> Result<(), TimelineError> {
        self.tree.known(branch)?;
        let differs = &mut self.tree.get_mut(branch).differs_from_us;
        *differs = Some(differs.map_or(at_us, |known| known.min(at_us)));
        Ok(())
    }

    /// Restores a deleted branch and the descendants that were deleted with it.
    ///
    /// # Errors
    /// [`TimelineError::NotDeleted`], [`TimelineError::ParentDeleted`], [`TimelineError::TooManyBranches`].
    pub fn restore(&mut self, branch: BranchId) -> Result<(), TimelineError> {
        self.tree.restore(branch)
    }
}
