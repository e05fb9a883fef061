//! Tracks the progress of a scenario's narration. It only observes, and does not affect the run.

use std::sync::Arc;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;

use crate::client::PERSON;
use crate::network::packet::{Fate, Packet};
use crate::scenario::action::Action;
use crate::scenario::{Party, Story, StoryEvent, StoryStep};
use crate::view::trace::{Notice, TraceEvent};
use crate::view::{Endpoint, StoryMoment};

/// The steps of a narration, and the moments at which they were reached, in order.
#[derive(Clone, Debug)]
pub(crate) struct NarrationProgress {
    steps: Arc<[StoryStep]>,
    reached: Vec<StoryMoment>,
    /// The events that steps have waited for, in the latest microsecond that had any.
    triggered: Vec<Triggered>,
}

/// An event for which a step has waited.
#[derive(Clone, Debug)]
struct Triggered {
    step: usize,
    at_us: u64,
    /// The message whose arrival was the event.
    message: Option<Packet>,
}

impl NarrationProgress {
    pub(super) fn new(narration: &Story) -> Self {
        Self {
            steps: narration.steps().into(),
            reached: Vec::new(),
            triggered: Vec::new(),
        }
    }

    /// Advances past the timed steps that were due before the event that is now starting.
    pub(super) fn on_event(&mut self, event: u64, now_us: u64) {
        self.pass_time(event.saturating_sub(1), now_us);
    }

    /// Advances the narration if the notice is the event that the next step waits for.
    pub(super) fn on_notice(&mut self, notice: &Notice) {
        let now = StoryMoment {
            events: notice.event,
            at_us: notice.at_us,
        };
        self.trigger(now, None, &|step| {
            step.on.is_some()
                && step.on == narration_event(&notice.what)
                && step.replica.is_none_or(|id| is_about(&notice.what, id))
                && step
                    .client
                    .is_none_or(|id| is_about_client(&notice.what, id))
        });
    }

    /// Advances the narration if the next step waits for the arrival of this message.
    pub(super) fn on_arrival(&mut self, packet: &Packet, now: StoryMoment) {
        self.trigger(now, Some(packet), &|step| waits_for(step, packet));
    }

    /// Returns the steps that an arrival has brought at this time, each with its message.
    pub(super) fn arrived_at(&self, now_us: u64) -> impl Iterator<Item = (usize, &Packet)> {
        self.triggered
            .iter()
            .filter(move |it| it.at_us == now_us && it.step < self.reached.len())
            .filter_map(|it| Some((it.step, it.message.as_ref()?)))
    }

    /// Returns the messages in flight that will bring a step if they arrive as planned.
    pub(super) fn awaited_by<'a>(
        &self,
        step: usize,
        flight: impl Iterator<Item = &'a Packet>,
    ) -> Vec<&'a Packet> {
        let Some(step) = self.steps.get(step).filter(|step| is_arrival(step)) else {
            return Vec::new();
        };
        flight
            .filter(|packet| packet.fate == Fate::Arrives && packet.held_us().is_none())
            .filter(|packet| waits_for(step, packet) && is_due(step, packet.arrive_us))
            .collect()
    }

    /// Gives an event to the first step that waits for it, and advances past the steps that have their events.
    fn trigger(
        &mut self,
        now: StoryMoment,
        message: Option<&Packet>,
        waits: &dyn Fn(&StoryStep) -> bool,
    ) {
        self.on_event(now.events, now.at_us);
        let first = self.reached.len();
        // With a fixed latency, messages arrive together, in an order that the author cannot see. So the later steps
        // may use the events that precede the awaited arrival within its microsecond.
        let mut candidates = match self.steps.get(first) {
            Some(next) if is_arrival(next) => first..self.steps.len(),
            Some(_) => first..first + 1,
            None => first..first,
        };
        let new = candidates.find(|&number| {
            let step = &self.steps[number];
            waits(step) && is_due(step, now.at_us) && !self.is_triggered(number, now.at_us)
        });
        // A step is also about the further messages of its kind that arrive with its own.
        let known = self
            .triggered
            .iter()
            .find(|it| message.is_some() && it.at_us == now.at_us && waits(&self.steps[it.step]));
        let Some(step) = new.or(known.map(|it| it.step)) else {
            return;
        };
        self.triggered.retain(|it| it.at_us == now.at_us);
        self.triggered.push(Triggered {
            step,
            at_us: now.at_us,
            message: message.cloned(),
        });
        while self.is_triggered(self.reached.len(), now.at_us) {
            self.reached.push(now);
            self.pass_time(now.events, now.at_us);
        }
    }

    fn is_triggered(&self, step: usize, at_us: u64) -> bool {
        let mut triggered = self.triggered.iter();
        triggered.any(|it| it.step == step && it.at_us == at_us)
    }

    /// Advances past the steps that wait for no event and whose time has come.
    fn pass_time(&mut self, events: u64, now_us: u64) {
        while let Some(next) = self.steps.get(self.reached.len())
            && next.on.is_none()
            && is_due(next, now_us)
        {
            let before_us = self.reached.last().map_or(0, |it| it.at_us);
            let at_us = next.at_us.unwrap_or(before_us).max(before_us);
            self.reached.push(StoryMoment { events, at_us });
        }
    }

    /// Returns the moments of all steps that have been reached by now.
    pub(super) fn moments(&self, events: u64, now_us: u64) -> Vec<StoryMoment> {
        let mut progress = Self {
            steps: Arc::clone(&self.steps),
            reached: self.reached.clone(),
            triggered: Vec::new(),
        };
        progress.pass_time(events, now_us);
        progress.reached
    }
}

fn is_due(step: &StoryStep, now_us: u64) -> bool {
    step.at_us.is_none_or(|at_us| at_us <= now_us)
}

fn is_arrival(step: &StoryStep) -> bool {
    matches!(step.on, Some(StoryEvent::Arrived { .. }))
}

/// True if a step waits for the arrival of such a message.
fn waits_for(step: &StoryStep, packet: &Packet) -> bool {
    let Some(StoryEvent::Arrived { kind, from, to }) = step.on else {
        return false;
    };
    let endpoint = |party| match party {
        Party::Client => Endpoint::Client(PERSON),
        Party::Replica(id) => Endpoint::Replica(id),
    };
    let is_an_end = |end| [packet.from, packet.to].contains(&end);
    kind == packet.body.kind()
        && from.is_none_or(|from| endpoint(from) == packet.from)
        && to.is_none_or(|to| endpoint(to) == packet.to)
        && step.replica.map(Endpoint::Replica).is_none_or(is_an_end)
        && step.client.map(Endpoint::Client).is_none_or(is_an_end)
}

fn is_about_client(what: &TraceEvent, id: ClientId) -> bool {
    match *what {
        TraceEvent::Answered { client, .. }
        | TraceEvent::GaveUp { client, .. }
        | TraceEvent::StaleRead { client, .. }
        | TraceEvent::SessionRenewed { client, .. }
        | TraceEvent::Done {
            action:
                Action::Request {
                    client: Some(client),
                    ..
                }
                | Action::Leave { client }
                | Action::Return { client }
                | Action::Mislead { client, .. },
            ..
        } => client == id,
        TraceEvent::MessageLost { from, to, .. } => [from, to].contains(&Endpoint::Client(id)),
        _ => false,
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
        TraceEvent::Done { action, .. } | TraceEvent::Skipped { action } => action.names(id),
        TraceEvent::SessionRenewed { .. }
        | TraceEvent::GaveUp { .. }
        | TraceEvent::Stuck { .. }
        | TraceEvent::Violated { .. } => false,
    }
}
