//! Changes the membership (§6). New voters first catch up as learners. If more than one voter is added or
//! removed, the cluster then enters a joint configuration, and leaves it as soon as it can. Otherwise it
//! moves directly to the requested configuration.
//!
//! A new voter that never answers blocks a change for ever, but does no other harm, because it has no vote
//! yet. The leader can't know whether that replica is only slow, so it never aborts a change by itself (the
//! thesis, §4.2.1, counts rounds). Instead it reports which replicas it waits for, and the driver can cancel
//! the change.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::progress::{Progress, ProgressState};
use super::{Leader, Leads, RequestedChange, Resigns, Transfer, directed};
use crate::flaw::Flaw;
use crate::protocol::core::Core;
use crate::protocol::decisions::{ChangeDecision, CorrectDecision};
use crate::protocol::effects::Effects;
use crate::protocol::types::entry::Payload;
use crate::protocol::types::ids::ReplicaId;
use crate::protocol::types::membership::Membership;
use crate::protocol::types::news::ChangeEnd;
use crate::variant::Variant;

impl Leader {
    /// Decides whether a change to the membership `target` can start now.
    pub(in crate::protocol) fn change_decision(
        &self,
        core: &Core,
        target: &Membership,
    ) -> ChangeDecision {
        if let Some(transfer) = self.transfer {
            return ChangeDecision::HandingOver { to: transfer.to };
        }
        // Allow one change at a time: the quorums of consecutive configurations overlap, but those of
        // configurations two steps apart need not.
        let (index, current) = (core.membership_index(), core.membership());
        if index > core.commit_index || current.is_joint() {
            return ChangeDecision::UnderWay { index };
        }
        // An earlier leader may have left a different, uncommitted change in another replica's log. Wait
        // until an entry of this term is committed, because only that keeps such a replica from winning an
        // election (the single-server bug of 2015).
        let too_early = core.breaks(Flaw::ChangesTooEarly); // flaw
        if !core.has_own_commit() && !too_early {
            return ChangeDecision::NoOwnCommit {
                term: core.durable.term,
            };
        }
        if core.durable.log.is_full() {
            return ChangeDecision::LogFull;
        }
        // Validate the requested membership.
        if target.is_joint() || !target.voters.is_disjoint(&target.learners) {
            return ChangeDecision::Ambiguous;
        }
        if target.voters.is_empty() {
            return ChangeDecision::NoVoter;
        }
        let mut members = target.members().into_iter();
        if let Some(replica) = members.find(|&id| !core.config.knows(id)) {
            return ChangeDecision::UnknownReplica { replica };
        }
        if *target == **current && self.change.is_none() {
            return ChangeDecision::Unchanged;
        }
        ChangeDecision::Started
    }

    /// Begins a change to the membership `target`.
    pub(in crate::protocol) fn begin_change(
        &mut self,
        core: &mut Core,
        target: Membership,
        effects: &mut Effects,
    ) -> Leads {
        let current = Arc::clone(core.membership());
        self.note_change(&current, effects);
        let goal = core.durable.log.last_index();
        let at_once = core.breaks(Flaw::NewcomersVote); // flaw
        let mut newcomers: BTreeSet<ReplicaId> = BTreeSet::new();
        for &id in target.voters.iter().filter(|&&id| !current.votes(id)) {
            // A learner that is promoted to voter must catch up, too.
            if let Some(progress) = self.followers.get_mut(id) {
                progress.begin_catch_up(goal);
            }
            if !current.contains(id) && !at_once {
                newcomers.insert(id);
            }
        }
        if at_once && target.voters.iter().any(|&id| !current.contains(id)) {
            effects.note_flaw(Flaw::NewcomersVote); // flaw
        }
        self.change = Some(target);
        if newcomers.is_empty() {
            return self.drive_change(core, effects);
        }
        // A voter with an empty log raises the quorum but can't confirm anything yet, so new members join as
        // learners first.
        let mut with_newcomers = (*current).clone();
        with_newcomers.learners.extend(newcomers);
        self.append_membership(core, with_newcomers, effects)
    }

    /// Records a new membership change. It replaces any change that still waits for new members.
    fn note_change(&mut self, current: &Membership, effects: &mut Effects) {
        let before = match self.requested.take() {
            Some(requested) => {
                effects.changes_ended.push(ChangeEnd::Replaced);
                requested.before
            }
            None => current.clone(),
        };
        self.requested = Some(Box::new(RequestedChange {
            before,
            taken_back: false,
        }));
        self.settled = false;
    }

    /// Decides whether the membership change in progress can be cancelled now.
    pub(in crate::protocol) fn take_back_decision(&self, core: &Core) -> ChangeDecision {
        let (index, current) = (core.membership_index(), core.membership());
        let waiting = self.requested.as_ref().filter(|_| self.change.is_some());
        match (waiting, self.transfer) {
            (Some(_), Some(transfer)) => ChangeDecision::HandingOver { to: transfer.to },
            (Some(_), None) if core.durable.log.is_full() => ChangeDecision::LogFull,
            (Some(requested), None) if !requested.taken_back => ChangeDecision::TakenBack,
            // The change's configuration is already in the log, so it can't be cancelled.
            _ if index > core.commit_index || current.is_joint() => {
                ChangeDecision::UnderWay { index }
            }
            _ => ChangeDecision::NothingToTakeBack,
        }
    }

    /// Cancels the change that waits for new members, by starting a change back to the previous membership.
    /// No replica has to catch up for that.
    pub(in crate::protocol) fn take_back_change(
        &mut self,
        core: &mut Core,
        effects: &mut Effects,
    ) -> Leads {
        if let Some(requested) = &mut self.requested {
            self.change = Some(requested.before.clone());
            requested.taken_back = true;
        }
        self.drive_change(core, effects)
    }

    /// Takes the next step of a membership change, once the previous step is committed.
    pub(super) fn drive_change(&mut self, core: &mut Core, effects: &mut Effects) -> Leads {
        let keeps_leading = Leads::Continue(());
        if leaves_early(core, effects) {
            return Leads::Break(Resigns); // flaw
        }
        // Check whether a step may be taken now.
        let (index, current) = (core.membership_index(), core.membership());
        self.settled = self.requested.is_none() && !current.is_joint() && current.votes(core.id());
        if self.settled {
            return keeps_leading;
        }
        let too_early = core.breaks(Flaw::ChangesTooEarly); // flaw
        let early = !core.has_own_commit() && !too_early;
        if index > core.commit_index || early {
            return keeps_leading;
        }
        // Choose the next configuration.
        let next = match &self.change {
            _ if current.is_joint() => current.left(),
            Some(target) if self.lacking(core, target).next().is_some() => return keeps_leading,
            Some(target) if core.uses(Variant::SkipsJointConsensus) => target.clone(), // variant
            Some(target) => current.towards(target),
            None => (**current).clone(),
        };
        if next == **current {
            return self.end_change(core, effects);
        }
        // Don't append if the log is full, or while a successor that keeps its vote has been told to start an
        // election. That successor would lose to any replica that got the extra entry. If the successor does
        // not take over, the change continues.
        let succeeds = |transfer: Transfer| transfer.told && next.votes(transfer.to);
        if self.transfer.is_some_and(succeeds) || core.durable.log.is_full() {
            return keeps_leading;
        }
        if !core.has_own_commit() {
            let term = core.durable.term;
            let correct = CorrectDecision::Change(ChangeDecision::NoOwnCommit { term });
            effects.note_broken(Flaw::ChangesTooEarly, correct); // flaw
        }
        self.change = None;
        self.append_membership(core, next, effects)
    }

    /// Finishes a membership change whose final configuration is committed.
    fn end_change(&mut self, core: &Core, effects: &mut Effects) -> Leads {
        let index = core.membership_index();
        self.change = None;
        if let Some(requested) = self.requested.take() {
            effects.changes_ended.push(if requested.taken_back {
                ChangeEnd::TakenBack { index }
            } else {
                ChangeEnd::Done { index }
            });
        }
        if !core.membership().votes(core.id()) {
            // The leader has completed the change that removed it, and now steps down (§6).
            return self.retire(core, effects);
        }
        Leads::Continue(())
    }

    /// Returns the future voters that have not caught up yet, or `None` if no membership change is waiting
    /// for its new voters.
    pub(in crate::protocol) fn newcomers(&self, core: &Core) -> Option<BTreeSet<ReplicaId>> {
        let target = self.change.as_ref()?;
        Some(self.lacking(core, target).collect())
    }

    /// Returns the future voters in `target` that have not caught up yet. A replica has caught up if it holds
    /// all committed entries, or has finished its catch-up rounds (thesis §4.2.1). The second test is needed
    /// because in a busy cluster, a replica with a slow link never holds all committed entries.
    fn lacking(&self, core: &Core, target: &Membership) -> impl Iterator<Item = ReplicaId> {
        let newcomers = target.voters.iter().copied();
        let at_once = core.breaks(Flaw::NewcomersVote); // flaw
        newcomers.filter(move |&id| {
            let caught_up = self.followers.get(id).is_some_and(|progress| {
                let has_matched = directed::has_matched(core, progress); // variant
                (has_matched || matches!(progress.state, ProgressState::Replicate { .. }))
                    && (progress.match_index >= core.commit_index || progress.catch_up.is_none())
                    && !(core.uses(Variant::CarefulCatchUp) && is_far_behind(core, progress))
            });
            !core.membership().votes(id) && !caught_up && !at_once
        })
    }

    /// Appends a configuration, which is in force at once. Updates the list of followers to its members, and
    /// sends the entry to them.
    fn append_membership(
        &mut self,
        core: &mut Core,
        membership: Membership,
        effects: &mut Effects,
    ) -> Leads {
        core.append_own(Payload::Membership(Arc::new(membership)), effects);
        self.settled = false;
        // Reset the cached answered round, because it was computed for a quorum of the previous
        // configuration.
        self.answered = 0;
        let membership = Arc::clone(core.membership());
        let members = membership.members();
        let last_index = core.durable.log.last_index();
        self.followers.set(&members, core.id(), || {
            let mut progress = Progress::new(last_index.previous());
            progress.begin_catch_up(last_index);
            progress
        });
        if leaves_early(core, effects) {
            return Leads::Break(Resigns); // flaw
        }
        // Abort a transfer to a replica that is losing its vote, because it can't take over.
        let to = self.transfer.map(|transfer| transfer.to);
        if let Some(to) = to.filter(|to| !membership.voters.contains(to)) {
            self.give_up_transfer(to, effects);
        }
        self.send_to_all(core, effects);
        self.advance_commit(core, effects)
    }
}

/// True if the follower needs a snapshot, or lacks more of the committed log than may be uncommitted. Its catch-up
/// rounds don't show that: they also stop getting shorter if each of them sends a whole snapshot.
fn is_far_behind(core: &Core, progress: &Progress) -> bool {
    let log = &core.durable.log;
    let lacking = log.bytes_after(progress.match_index);
    let committed = lacking.saturating_sub(log.bytes_after(core.commit_index));
    progress.match_index < log.base().index
        || committed > core.settings().uncommitted_bytes_max as u64
}

/// True if the flaw `LeavesTooEarly` makes the leader step down before its removal is committed.
fn leaves_early(core: &Core, effects: &mut Effects) -> bool {
    let (index, current) = (core.membership_index(), core.membership());
    let early = index > core.commit_index && !current.votes(core.id());
    let leaves = early && core.breaks(Flaw::LeavesTooEarly);
    if leaves {
        effects.note_flaw(Flaw::LeavesTooEarly);
    }
    leaves
}
