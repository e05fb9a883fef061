//! Tracks the progress of a scenario's narration. It only observes, and does not affect the run.

use std::sync::Arc;

use raftarium_raft::ReplicaId;

use crate::scenario::{Story, StoryEvent, StoryStep};
use crate::view::trace::{Notice, TraceEvent};
use crate::view::{Endpoint, StoryMoment};

/// The steps of a narration, and the moments at which they were reached, in order.
#[derive(Clone, Debug)]
pub(crate) struct NarrationProgress {
    steps: Arc<[StoryStep]>,
    reached: Vec<StoryMoment>,
}

impl NarrationProgress {
    pub(super) fn new(narration: &Story) -> Self {
        Self {
            steps: narration.steps().into(),
            reached: Vec::new(),
        }
    }

    /// Advances past the timed steps that were due before the event that is now starting.
    pub(super) fn on_event(&mut self, event: u64, now_us: u64) {
        self.pass_time(event.saturating_sub(1), now_us);
    }

    /// Advances the narration if the notice is the event that the next step waits for.
    pub(super) fn on_notice(&mut self, notice: &Notice) {
        if self.reached.len() == self.steps.len() {
            return;
        }
        self.on_event(notice.event, notice.at_us);
        if let Some(next) = self.steps.get(self.reached.len())
            && next.on.is_some()
            && next.on == narration_event(&notice.what)
            && next.replica.is_none_or(|id| is_about(&notice.what, id))
            && next.at_us.is_none_or(|at_us| at_us <= notice.at_us)
        {
            self.reached.push(StoryMoment {
                events: notice.event,
                at_us: notice.at_us,
            });
            self.pass_time(notice.event, notice.at_us);
        }
    }

    /// Advances past the steps that wait for no event and whose time has come.
    fn pass_time(&mut self, events: u64, now_us: u64) {
        while let Some(next) = self.steps.get(self.reached.len())
            && next.on.is_none()
            && next.at_us.is_none_or(|at_us| at_us <= now_us)
        {
            let before_us = self.reached.last().map_or(0, |it| it.at_us);
            let at_us = next.at_us.unwrap_or(before_us).max(before_us);
            self.reached.push(StoryMoment { events, at_us });
        }
    }

    /// Returns the moments of all steps that have been reached by now.
    pub(super) fn moments(&self, events: u64, now_us: u64) -> Vec<StoryMoment> {
        let mut progress = self.clone();
        progress.pass_time(events, now_us);
        progress.reached
    }
}

/// Returns the kind of a trace event, or `None` if a narration step cannot wait for that kind.
pub fn narration_event(what: &TraceEvent) -> Option<StoryEvent> {
    Some(match what {
        TraceEvent::ElectionStarted { .. } => StoryEvent::ElectionStarted,
        TraceEvent::LeaderElected { .. } => StoryEvent::LeaderElected,
        TraceEvent::SteppedDown { .. } => StoryEvent::SteppedDown,
        TraceEvent::Committed { .. } => StoryEvent::Committed,
        TraceEvent::LogTruncated { .. } => StoryEvent::LogTruncated,
        TraceEvent::PreVoteStarted { .. } => StoryEvent::PreVoteStarted,
        TraceEvent::QuorumLost { .. } => StoryEvent::QuorumLost,
        TraceEvent::MembershipAppended { .. } => StoryEvent::MembershipAppended,
        TraceEvent::MembershipCommitted { .. } => StoryEvent::MembershipCommitted,
        TraceEvent::Transfer { .. } => StoryEvent::Transfer,
        TraceEvent::SnapshotTaken { .. } => StoryEvent::SnapshotTaken,
        TraceEvent::SnapshotInstalled { .. } => StoryEvent::SnapshotInstalled,
        TraceEvent::WriteInterrupted { .. } => StoryEvent::WriteInterrupted,
        TraceEvent::StaleRead { .. } => StoryEvent::StaleRead,
        TraceEvent::SessionRenewed { .. } => StoryEvent::SessionRenewed,
        TraceEvent::MessageLost { .. } => StoryEvent::MessageLost,
        TraceEvent::Answered { .. } => StoryEvent::Answered,
        TraceEvent::GaveUp { .. } => StoryEvent::GaveUp,
        TraceEvent::Done { .. } => StoryEvent::Done,
        TraceEvent::Stuck { .. } => StoryEvent::Stuck,
        TraceEvent::Violated { .. } => StoryEvent::Violated,
        TraceEvent::MembershipAsked { .. }
        | TraceEvent::LogKept { .. }
        | TraceEvent::MessageRefused { .. }
        | TraceEvent::Skipped { .. } => return None,
    })
}

/// True if a trace event concerns this replica. Always false for violations and reports of being stuck, even
/// if they name the replica.
pub(crate) fn is_about(what: &TraceEvent, id: ReplicaId) -> bool {
    match what {
        TraceEvent::ElectionStarted { replica, .. }
        | TraceEvent::LeaderElected { replica, .. }
        | TraceEvent::SteppedDown { replica, .. }
        | TraceEvent::Committed { replica, .. }
        | TraceEvent::LogTruncated { replica, .. }
        | TraceEvent::PreVoteStarted { replica, .. }
        | TraceEvent::QuorumLost { replica, .. }
        | TraceEvent::MembershipAsked { replica, .. }
        | TraceEvent::MembershipAppended { replica, .. }
        | TraceEvent::MembershipCommitted { replica, .. }
        | TraceEvent::Transfer { replica, .. }
        | TraceEvent::SnapshotTaken { replica, .. }
        | TraceEvent::SnapshotInstalled { replica, .. }
        | TraceEvent::LogKept { replica, .. }
        | TraceEvent::WriteInterrupted { replica, .. }
        | TraceEvent::StaleRead { replica, .. }
        | TraceEvent::Answered { replica, .. }
        | TraceEvent::MessageRefused { replica, .. } => *replica == id,
        TraceEvent::MessageLost { from, to, .. } => {
            let id = Endpoint::Replica(id);
            *from == id || *to == id
        }
        TraceEvent::Done { action } | TraceEvent::Skipped { action } => action.names(id),
        TraceEvent::SessionRenewed { .. }
        | TraceEvent::GaveUp { .. }
        | TraceEvent::Stuck { .. }
        | TraceEvent::Violated { .. } => false,
    }
}
