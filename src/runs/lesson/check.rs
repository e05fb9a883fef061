//! Validates a lesson.

use raftarium_raft::{NUMBER_MAX, ReplicaId};
use raftarium_sim::goal::{Check, check_name};
use raftarium_sim::scenario::{Scenario, ScenarioError, TimedAction, validate_action};

use super::{Lesson, Step};

/// The most points that one task can be worth.
const POINTS_MAX: u32 = 1_000;

impl Lesson {
    /// Validates the lesson's fields and limits.
    ///
    /// # Errors
    /// Returns the first error found, with the path of its field, such as `steps[3].task.goal.replica`.
    pub fn validate(&self) -> Result<(), ScenarioError> {
        if let Some(number) = self.steps.iter().position(|step| step.say.is_empty()) {
            let path = format!("steps[{number}].say");
            return Err(ScenarioError::new(path, "needs a text"));
        }
        let scenario = self.recording().scenario;
        scenario.validate().map_err(|error| {
            // The steps were validated as the scenario's narration, so correct the error's path.
            match error.path.strip_prefix("story") {
                Some(rest) => ScenarioError {
                    path: format!("steps{rest}"),
                    ..error
                },
                None => error.within("recording.scenario"),
            }
        })?;
        for (number, step) in self.steps.iter().enumerate() {
            let located = |error: ScenarioError| error.within(format_args!("steps[{number}]"));
            step.validate(&scenario).map_err(located)?;
        }
        Ok(())
    }
}

impl Step {
    fn validate(&self, scenario: &Scenario) -> Result<(), ScenarioError> {
        let replicas = scenario.total();
        if let Some(so) = &self.so {
            let checked = Check::new(scenario).goal(so);
            checked.map_err(|error| error.within("so"))?;
        }
        if let Some(from_us) = self.from_us {
            moment("from_us", from_us, 0)?;
        }
        for (number, subject) in self.about.iter().enumerate() {
            for replica in subject.replicas() {
                exists(&format!("about[{number}]"), replica, replicas)?;
            }
        }
        for (number, name) in self.may.iter().enumerate() {
            check_name(&format!("may[{number}]"), name)?;
        }
        let Some(task) = &self.task else {
            return Ok(());
        };
        let mut check = Check::new(scenario);
        let goal = check.goal(&task.goal);
        goal.map_err(|error| error.within("task.goal"))?;
        for (number, case) in task.not_yet.iter().enumerate() {
            let located =
                |error: ScenarioError| error.within(format_args!("task.not_yet[{number}].if"));
            check.goal(&case.when).map_err(located)?;
            let path = format!("task.not_yet[{number}].example");
            timed_actions(&path, &case.example, scenario)?;
        }
        for (name, question) in [("guess", &task.guess), ("rule", &task.rule)] {
            let Some(question) = question else {
                continue;
            };
            let right = question.answers.iter().filter(|it| it.right).count();
            if question.answers.len() < 2 || right == 0 || (right > 1 && !question.several) {
                let reason = "needs at least two answers, and one must be correct; with `several`, more than one \
                     may be correct";
                return Err(ScenarioError::new(format!("task.{name}.answers"), reason));
            }
        }
        if let Some(incoming) = task.decide {
            exists("task.decide.from", incoming.from, replicas)?;
            exists("task.decide.to", incoming.to, replicas)?;
            if task.guess.is_some() || task.rule.is_some() {
                let reason = "asks its own question, so the task can't have `guess` or `rule`";
                return Err(ScenarioError::new("task.decide", reason));
            }
        }
        for (number, offer) in task.offers.iter().enumerate() {
            let located =
                |error: ScenarioError| error.within(format_args!("task.offers[{number}].do"));
            validate_action(&offer.action, replicas).map_err(located)?;
        }
        if let Some(points) = task.points {
            if task.is_question() {
                let reason = "a prediction (`guess`) is not graded, so it can't have points";
                return Err(ScenarioError::new("task.points", reason));
            }
            if points > POINTS_MAX {
                let reason = format!("must be 0 to {POINTS_MAX}, not {points}");
                return Err(ScenarioError::new("task.points", reason));
            }
        }
        moment("task.until_us", task.until_us, self.at_us.unwrap_or(0))?;
        timed_actions("task.solution", &task.solution, scenario)
    }
}

fn timed_actions(
    path: &str,
    all: &[TimedAction],
    scenario: &Scenario,
) -> Result<(), ScenarioError> {
    for (number, timed) in all.iter().enumerate() {
        let located = |error: ScenarioError| error.within(format_args!("{path}[{number}]"));
        timed.validate_for(scenario).map_err(located)?;
    }
    Ok(())
}

/// Checks that a cluster of this many replicas has the replica.
fn exists(path: &str, replica: ReplicaId, replicas: u16) -> Result<(), ScenarioError> {
    if (1..=replicas).contains(&replica.0) {
        return Ok(());
    }
    let reason = format!("there is no replica {}, only 1 to {replicas}", replica.0);
    Err(ScenarioError::new(path, reason))
}

/// Checks that a time is valid and not before `least_us`.
fn moment(path: &str, at_us: u64, least_us: u64) -> Result<(), ScenarioError> {
    if (least_us..=NUMBER_MAX).contains(&at_us) {
        return Ok(());
    }
    let reason = format!("must be {least_us} to {NUMBER_MAX}, not {at_us}");
    Err(ScenarioError::new(path, reason))
}
