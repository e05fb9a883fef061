//! A plan describes a run in a form from which parts can be removed.
//!
//! A recording ties each action to the number of events before it, so removing one action makes the next
//! follow a different event. In a plan, each action has a virtual time and, where it matters, a number of
//! events of that microsecond that precede it. A message is identified by its features, not by its number.

use raftarium_raft::ReplicaId;
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{Scenario, TimedAction};
use raftarium_sim::view::{Endpoint, MessageKind, MessageView};
use raftarium_sim::{Recording, ReplayError, World};

use super::super::broken::Broken;
use super::super::guarded;
use super::super::run::Run;

/// A run that can still be executed after parts of it are removed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Plan {
    /// The scenario. Its list of actions is empty, because the actions are in `steps`.
    pub(super) scenario: Scenario,
    /// The actions, in order.
    pub(super) steps: Vec<PlannedAction>,
    pub(super) ending: Ending,
}

/// The phase after the last step.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Ending {
    /// No liveness phase follows. Time just passes.
    None,
    /// A liveness phase: all faults end, crashed replicas stay down, and the cluster must converge.
    Rest,
    /// A liveness phase in which only this replica reaches all others.
    Star(ReplicaId),
}

/// An action and its moment.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct PlannedAction {
    pub(super) at_us: u64,
    /// The number of events in the same microsecond that precede the action.
    pub(super) after: u32,
    /// The action. If it targets a message, it has that message's number from the original run.
    pub(super) action: Action,
    pub(super) message: Option<MessagePattern>,
}

/// The features by which a message is recognised.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct MessagePattern {
    pub(super) from: Endpoint,
    pub(super) to: Endpoint,
    pub(super) kind: MessageKind,
    pub(super) sent_us: u64,
}

impl Plan {
    /// Builds a plan from the timed actions and the interventions of a recording.
    ///
    /// # Errors
    /// Returns the first error in the recording.
    pub(super) fn of(recording: &Recording, ending: Ending) -> Result<Self, ReplayError> {
        let mut world = recording.beginning()?;
        let timed = recording.scenario.actions.iter();
        let mut steps: Vec<PlannedAction> = timed.map(PlannedAction::from).collect();
        // Ignore a panic: the last action may cause the very panic that is being shrunk.
        guarded(|| {
            watch(&mut world, recording, &mut steps);
            Ok(())
        })
        .ok();
        steps.sort_by_key(|step| (step.at_us, step.after));
        let mut scenario = recording.scenario.clone();
        scenario.seed = Some(recording.seed);
        scenario.actions.clear();
        Ok(Self {
            scenario,
            steps,
            ending,
        })
    }

    /// Returns the plan in a form that a scenario can express: each step comes before all events of its
    /// microsecond, and steps that are not valid in a scenario are removed.
    pub(super) fn plain(mut self) -> Self {
        for step in &mut self.steps {
            step.after = 0;
        }
        let replicas = self.scenario.total();
        self.steps.retain(|step| step.is_plain(replicas));
        self
    }

    /// Delays by one microsecond each step that must come after an event of the same microsecond, so that the
    /// step's time alone keeps that order.
    pub(super) fn put_off(mut self) -> Self {
        for step in &mut self.steps {
            step.at_us += u64::from(step.after > 0);
        }
        self
    }

    /// True if a scenario can express all steps.
    pub(super) fn is_plain(&self) -> bool {
        let replicas = self.scenario.total();
        self.steps.iter().all(|step| step.is_plain(replicas))
    }

    /// Returns the scenario, with the steps as timed actions if a scenario can express them all.
    pub(super) fn to_scenario(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        if self.is_plain() {
            scenario.actions = self.steps.iter().map(PlannedAction::timed).collect();
        }
        scenario
    }

    /// Applies the steps as interventions, unless the scenario already contains them.
    pub(super) fn execute(&self, run: &mut Run) -> Result<(), Broken> {
        if self.is_plain() {
            return Ok(());
        }
        let mut happened = EventsAt::default();
        for step in &self.steps {
            let before = happened.count_at(step.at_us);
            run.pass_until(step.at_us, step.after.saturating_sub(before))?;
            happened = EventsAt {
                at_us: step.at_us,
                count: step.after.max(before),
            };
            if let Some(action) = step.action_in(&run.world) {
                run.apply(&action)?;
            }
        }
        Ok(())
    }

    pub(super) fn last_us(&self) -> u64 {
        self.steps.last().map_or(0, |step| step.at_us)
    }
}

/// The number of events that have run in the latest microsecond of a run.
#[derive(Clone, Copy, Default)]
struct EventsAt {
    at_us: u64,
    count: u32,
}

impl EventsAt {
    /// Returns the number of events that have run at `at_us`, which must not be in the past.
    fn count_at(self, at_us: u64) -> u32 {
        if self.at_us == at_us { self.count } else { 0 }
    }
}

/// Replays a recording and appends its interventions to `steps`. A target such as "the leader" is replaced by
/// the replica that it meant at that moment.
fn watch(world: &mut World, recording: &Recording, steps: &mut Vec<PlannedAction>) {
    let mut happened = EventsAt::default();
    for intervention in &recording.interventions {
        while world.events() < intervention.after_events {
            let Ok(Some(due)) = world.step() else { return };
            let before = happened.count_at(due.at_us);
            happened = EventsAt {
                at_us: due.at_us,
                count: before + 1,
            };
        }
        let at_us = intervention.at_us;
        let mut step = PlannedAction {
            at_us,
            after: happened.count_at(at_us),
            message: pattern_of(world, &intervention.action),
            action: intervention.action.clone(),
        };
        world.take_notices();
        let done = intervention.repeat(world);
        if let Some(mut resolved) = world.take_notices().into_iter().find_map(done_by) {
            // The world chooses a further client itself, and refuses a request that names one.
            if let Action::Request {
                client,
                new_client: true,
                ..
            } = &mut resolved
            {
                *client = None;
            }
            step.action = resolved;
        }
        steps.push(step);
        if done.is_err() {
            return;
        }
    }
}

fn done_by(notice: raftarium_sim::notice::Notice) -> Option<Action> {
    match notice.what {
        TraceEvent::Done { action, .. } => Some(action),
        _ => None,
    }
}

/// Returns the sender, receiver, kind and send time of the message that the action targets, if there is one.
fn pattern_of(world: &World, action: &Action) -> Option<MessagePattern> {
    let id = message_of(&mut action.clone()).copied()?;
    let message = world.messages().find(|message| message.id == id)?;
    Some(MessagePattern {
        from: message.from,
        to: message.to,
        kind: message.kind,
        sent_us: message.sent_us,
    })
}

fn message_of(action: &mut Action) -> Option<&mut MessageId> {
    match action {
        Action::Drop { message }
        | Action::Duplicate { message }
        | Action::Hold { message }
        | Action::Release { message }
        | Action::Deliver { message } => Some(message),
        _ => None,
    }
}

impl From<&TimedAction> for PlannedAction {
    fn from(timed: &TimedAction) -> Self {
        Self::new(timed.at_us, timed.action.clone())
    }
}

impl PlannedAction {
    pub(super) fn new(at_us: u64, action: Action) -> Self {
        Self {
            at_us,
            after: 0,
            action,
            message: None,
        }
    }

    fn timed(&self) -> TimedAction {
        TimedAction {
            at_us: self.at_us,
            action: self.action.clone(),
        }
    }

    /// True if a scenario can express this step.
    fn is_plain(&self, replicas: u16) -> bool {
        self.after == 0 && self.timed().validate(replicas).is_ok()
    }

    /// Moves the step, and the send time of its message, `less_us` earlier.
    pub(super) fn hurry(&mut self, less_us: u64) {
        self.at_us -= less_us;
        if let Some(message) = &mut self.message {
            message.sent_us = message.sent_us.saturating_sub(less_us);
        }
    }

    /// Returns the action, aimed at the message in flight that best matches the pattern. Returns `None` if no
    /// similar message is in flight.
    fn action_in(&self, world: &World) -> Option<Action> {
        let mut action = self.action.clone();
        let Some(pattern_of) = &self.message else {
            return Some(action);
        };
        let meant = message_of(&mut action)?;
        let alike = |it: &MessageView| {
            (it.from, it.to, it.kind) == (pattern_of.from, pattern_of.to, pattern_of.kind)
        };
        let distance = |it: &MessageView| {
            (
                it.sent_us.abs_diff(pattern_of.sent_us),
                it.id.0.abs_diff(meant.0),
            )
        };
        let found = world.messages().filter(alike).min_by_key(distance)?;
        *meant = found.id;
        Some(action)
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Timeline;

    use super::*;
    use crate::{Changes, simulate};

    fn executed(plan: &Plan) -> Run {
        let mut run = Run::new(plan.to_scenario(), plan.scenario.seed.unwrap());
        plan.execute(&mut run).unwrap();
        run
    }

    #[test]
    fn a_complete_plan_reproduces_its_run() {
        for seed in 1..30 {
            let recording = simulate(seed, &Changes::default()).case.recording;
            let plan = Plan::of(&recording, Ending::None).unwrap();
            assert_eq!(plan.steps.len(), recording.interventions.len());
            let lived = executed(&plan).world;
            let seen_again = recording.replay(lived.events()).unwrap();
            assert_eq!(lived.digest(), seen_again.digest(), "seed {seed}");
        }
    }

    #[test]
    fn a_put_of_a_further_client_can_be_planned() {
        let mut timeline = Timeline::new(Scenario::from_json(r#"{ "replicas": 3 }"#).unwrap(), 7);
        let put = r#"{ "request": { "operation": { "put": { "key": "x", "value": "1" } }, "to": 2, "new_client": true } }"#;
        let put = Action::from_json(put).unwrap();
        timeline.apply(put.clone()).unwrap();
        let plan = Plan::of(&timeline.recording(), Ending::None).unwrap();
        assert_eq!(plan.steps[0].action, put);
    }

    /// Removes the pause at the start of a plan, which changes the ids of later messages. The heartbeats that
    /// the original run held must still be found and held.
    #[test]
    fn a_message_is_found_again_after_its_id_changes() {
        let text = r#"{ "replicas": 3, "workload": { "clients": 0 } }"#;
        let mut timeline = Timeline::new(Scenario::from_json(text).unwrap(), 7);
        let pause = Action::Pause {
            replica: ReplicaId(3).into(),
        };
        timeline.apply(pause).unwrap();
        let heartbeats = |world: &World| -> Vec<MessageView> {
            let sent_now = |it: &MessageView| {
                it.kind == MessageKind::Heartbeat && it.sent_us == world.now_us()
            };
            world.messages().filter(sent_now).collect()
        };
        while heartbeats(timeline.world()).is_empty() {
            timeline.step().unwrap();
        }
        let meant = heartbeats(timeline.world());
        for message in meant.iter().map(|it| it.id) {
            timeline.apply(Action::Hold { message }).unwrap();
        }
        let mut plan = Plan::of(&timeline.recording(), Ending::None).unwrap();
        assert!(!plan.is_plain(), "a scenario can't hold a message");
        assert_eq!(plan.clone().plain().steps.len(), 1);

        plan.steps.remove(0);
        let run = executed(&plan);
        let held = run.world.messages().filter(|it| it.held_us.is_some());
        let held: Vec<MessageView> = held.collect();
        let pattern_of = |it: &MessageView| (it.from, it.to, it.kind);
        let (held_like, meant_like): (Vec<_>, Vec<_>) = (
            held.iter().map(pattern_of).collect(),
            meant.iter().map(pattern_of).collect(),
        );
        assert_eq!(held_like, meant_like);
        assert_ne!(held[0].id, meant[0].id, "the pause had lost messages");

        // If no similar message exists, the action is skipped.
        plan.steps.retain(|step| step.message.is_some());
        for step in &mut plan.steps {
            step.hurry(step.at_us);
        }
        assert_eq!(executed(&plan).interventions(), 0);
    }

    #[test]
    fn a_step_after_an_event_of_the_same_microsecond_is_delayed() {
        let step = |at_us, after| PlannedAction {
            after,
            ..PlannedAction::new(at_us, Action::HealAll {})
        };
        let plan = Plan {
            scenario: Scenario::default(),
            steps: vec![step(5, 0), step(5, 2)],
            ending: Ending::None,
        };
        assert!(!plan.is_plain());
        let scenario = plan.put_off().plain().to_scenario();
        let times: Vec<u64> = scenario.actions.iter().map(|it| it.at_us).collect();
        assert_eq!(times, [5, 6]);
    }
}
