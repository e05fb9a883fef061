//! Plays a run through its last step and its last action, and notes each that fails.

use std::fmt::Write as _;
use std::ops::Range;

use raftarium_input::plain::seconds;
use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::action::Action;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{Party, ScenarioError, StoryEvent, StoryStep};
use raftarium_sim::{Goal, Recording, Refused, Timeline, World};
use serde_variant::to_variant_name;

use super::Finding;
use crate::lesson::Step;

include!(concat!(env!("OUT_DIR"), "/findings.rs"));

/// The guide and the narrator wait this long for a step's event.
const WAIT_SECONDS: u64 = 60;
const WAIT_US: u64 = WAIT_SECONDS * 1_000_000;
/// A page waits for the check, so it is bounded. The largest quiet cluster has fewer events in one wait.
const EVENTS_MAX: u64 = 500_000;

pub(super) struct Rehearsal {
    timeline: Timeline,
    is_guided: bool,
    last_action_us: u64,
    findings: Vec<Finding>,
}

impl Rehearsal {
    /// `lesson` has a step for each step of the recording's narration, or none.
    pub(super) fn check(
        recording: Recording,
        lesson: &[Step],
        is_guided: bool,
    ) -> Result<Vec<Finding>, ScenarioError> {
        let timeline = Timeline::follow(recording).map_err(|error| not_replayed(&error))?;
        let Recording {
            scenario,
            interventions,
            ..
        } = timeline.recording();
        let planned_us = scenario.actions.iter().map(|action| action.at_us);
        let recorded_us = interventions.iter().map(|action| action.at_us);
        let mut rehearsal = Self {
            timeline,
            is_guided,
            last_action_us: planned_us.chain(recorded_us).max().unwrap_or(0),
            findings: Vec::new(),
        };
        let has_checked_steps = rehearsal.check_steps(scenario.story.steps(), lesson)?;
        rehearsal.play(rehearsal.last_action_us, None)?;
        let now_us = rehearsal.world().now_us();
        if rehearsal.is_exhausted() && (!has_checked_steps || now_us < rehearsal.last_action_us) {
            rehearsal.warn(sentence!(too_long, time = seconds(now_us)));
        }
        Ok(rehearsal.findings)
    }

    /// Plays to each step, until one never comes. Returns false if the bound has left an event or a claim unchecked.
    fn check_steps(&mut self, steps: &[StoryStep], lesson: &[Step]) -> Result<bool, ScenarioError> {
        let claim_of = |index: usize| lesson.get(index).and_then(|step| step.so.as_ref());
        let mut previous_us = 0;
        for (index, step) in steps.iter().enumerate() {
            let from_us = lesson.get(index).and_then(|step| step.from_us);
            let until_us = self.latest_us(step, previous_us, from_us);
            self.play(until_us, Some(index))?;
            if let Some(moment) = self.world().story().get(index) {
                previous_us = moment.at_us;
            } else if self.is_exhausted() {
                let is_certain =
                    |later: usize| steps[later].on.is_none() && claim_of(later).is_none();
                return Ok((index..steps.len()).all(is_certain));
            } else {
                let text = self.with_earlier_times(self.absence(index, step, until_us));
                self.blame(index..steps.len(), text);
                break;
            }
            // A step shows the end of its microsecond.
            self.play(previous_us, None)?;
            if let Some(claim) = claim_of(index) {
                self.check_claim(index, claim)?;
            }
        }
        Ok(true)
    }

    /// Returns the time by which a step must have come.
    fn latest_us(&self, step: &StoryStep, previous_us: u64, from_us: Option<u64>) -> u64 {
        let due_us = previous_us.max(step.at_us.unwrap_or(0));
        let wait_from_us = if self.is_guided {
            previous_us.max(from_us.unwrap_or(0))
        } else {
            due_us.max(self.last_action_us)
        };
        match step.on {
            Some(_) => wait_from_us + WAIT_US,
            None => due_us.min(wait_from_us + WAIT_US),
        }
    }

    /// Says why a step has not come by `until_us`.
    fn absence(&self, index: usize, awaited: &StoryStep, until_us: u64) -> Text {
        let step = index + 1;
        if let Some(violation) = self.world().violation() {
            let time = seconds(self.world().now_us());
            return sentence!(
                step_after_stop,
                step,
                time,
                reason = violation.text().capital()
            );
        }
        if self.world().scenario().by_hand {
            return sentence!(step_after_moves, step);
        }
        match awaited.on {
            Some(on) if awaited.at_us.is_none_or(|at_us| at_us <= until_us) => {
                let event = event_as_written(on, awaited);
                sentence!(step_without_event, step, event, limit = WAIT_SECONDS)
            }
            _ => sentence!(step_too_late, step, limit = WAIT_SECONDS),
        }
    }

    /// Adds the times at which the earlier steps were reached, since the mistake is often in one of those.
    fn with_earlier_times(&self, absence: Text) -> Text {
        let moments = self.world().story();
        if moments.is_empty() {
            return absence;
        }
        let times = moments.iter().enumerate().map(|(index, moment)| {
            sentence!(step_at, step = index + 1, time = seconds(moment.at_us))
        });
        let times = Text::List(Join::Clauses, times.collect());
        Text::List(
            Join::Sentences,
            [absence, sentence!(earlier_steps, times)].into(),
        )
    }

    fn check_claim(&mut self, index: usize, claim: &Goal) -> Result<(), ScenarioError> {
        // This replays the run, since all claims together may have more conditions than a world pursues.
        self.timeline.pursue(vec![claim.clone()], 0)?;
        if self.world().goals().iter().any(|goal| !goal.holds) {
            let time = seconds(self.world().now_us());
            let step = index + 1;
            self.blame(index..step, sentence!(step_is_false, step, time));
        }
        Ok(())
    }

    /// Plays up to a time, or until the awaited step has come.
    fn play(&mut self, until_us: u64, awaited: Option<usize>) -> Result<(), ScenarioError> {
        while !self.is_exhausted() && awaited.is_none_or(|step| self.world().story().len() <= step)
        {
            if self
                .timeline
                .due_at()
                .is_none_or(|due_us| due_us > until_us)
            {
                if self.world().violation().is_none() {
                    self.timeline.advance(until_us);
                }
                break;
            }
            self.timeline.step().map_err(|error| not_replayed(&error))?;
            for notice in self.timeline.take_notices() {
                if let TraceEvent::Skipped { action } = notice.what {
                    self.note_refusal(&action);
                }
            }
        }
        Ok(())
    }

    /// A skipped action has changed nothing, so the world still has the reason.
    fn note_refusal(&mut self, skipped: &Action) {
        let action = skipped.name();
        let time = seconds(self.world().now_us());
        match self.world().refusal(skipped) {
            Some(Refused::NoSuchClient(id)) => {
                let text = sentence!(no_such_client, action, time, client = id.0);
                // A narration that is a single text counts as one step.
                let step_count = self.world().scenario().story.steps().len().max(1);
                self.blame(0..step_count, text);
            }
            // A figure may be about a refusal.
            Some(refused) => self.warn(sentence!(
                action_refused,
                action,
                time,
                reason = refused.text()
            )),
            None => {}
        }
    }

    fn blame(&mut self, steps: Range<usize>, text: Text) {
        self.findings.push(Finding {
            is_mistake: true,
            steps,
            text,
        });
    }

    fn warn(&mut self, text: Text) {
        self.findings.push(Finding {
            is_mistake: false,
            steps: 0..0,
            text,
        });
    }

    fn is_exhausted(&self) -> bool {
        self.world().events() >= EVENTS_MAX
    }

    fn world(&self) -> &World {
        self.timeline.world()
    }
}

/// Describes an event in the words of the file, such as `arrived, kind: vote_denied, to: 3`.
fn event_as_written(on: StoryEvent, step: &StoryStep) -> String {
    let mut text = to_variant_name(&on).unwrap_or_default().to_owned();
    let mut add = |field: &str, value: &dyn std::fmt::Display| {
        write!(text, ", {field}: {value}").expect("it is a string");
    };
    if let StoryEvent::Arrived { kind, from, to } = on {
        add("kind", &to_variant_name(&kind).unwrap_or_default());
        for (field, party) in [("from", from), ("to", to)] {
            match party {
                Some(Party::Replica(id)) => add(field, &id.0),
                Some(Party::Client) => add(field, &"client"),
                None => {}
            }
        }
    }
    if let Some(id) = step.replica {
        add("replica", &id.0);
    }
    if let Some(id) = step.client {
        add("client", &id.0);
    }
    text
}

fn not_replayed(error: &dyn std::fmt::Display) -> ScenarioError {
    ScenarioError::new("", error.to_string())
}
