//! Replays the code that a student hands in, and checks each task of the exercise against it.
//!
//! Every task starts from the run as the exercise describes it, whatever the student did in other tasks.

use raftarium_input::plain::counted;
use raftarium_sim::scenario::{MOVE_US, ScenarioError};
use raftarium_sim::{Intervention, Moment, Recording, ReplayError, SeekRequest, SeekTo, Timeline};
use raftarium_text::seconds;

use super::editions::is_world_of;
use super::exercise::{is_exercise, line};
use super::joined::run_of_task;
use super::presses::counted_actions;
use super::{Lesson, Solved, Step, Task};
use crate::link;

/// The maximum number of events that are replayed for one task.
const EVENTS_MAX: u64 = 2_000_000;
/// The number of events that are replayed between checks of the goal.
const SLICE_EVENTS: u64 = 64;
/// The reason that is reported for a task if a code for several tasks has no solution for it.
const NOT_HANDED_IN: &str = "the code has no solution for this task";

/// The results of replaying one student's hand-in code.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replayed {
    /// The seed of the run, or `None` if the code can't be read. If each student has their own cluster, this is the
    /// student number that the code was made with. The caller must check that it is the right student's.
    pub seed: Option<u64>,
    /// The reason why no task could be checked, such as a damaged code. Each task then repeats this reason.
    pub refused: Option<String>,
    /// One result for each [graded task](Lesson::graded_tasks), in order.
    pub tasks: Vec<TaskResult>,
}

/// The result of one task.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TaskResult {
    /// The index of the task's step in [`Lesson::steps`].
    pub step: usize,
    /// The points that the task is worth, solved or not.
    pub points_max: u32,
    /// How the task was solved, or the reason why it was not.
    pub solved: Result<Solved, String>,
    /// The time at which the task begins in this student's run, in microseconds, if the replay got that far.
    pub begins_us: Option<u64>,
    /// The student's actions and requests within the time limit, including any after the goal was reached.
    pub done: Vec<Intervention>,
    /// True if the goal was reached before the student's first action or request.
    pub by_itself: bool,
    /// True if the task is not solved for a reason that may not be the student's fault, such as a code from another
    /// version.
    pub undecided: bool,
}

impl Replayed {
    /// Returns the sum of the points of the solved tasks.
    pub fn points(&self) -> u32 {
        let solved = self.tasks.iter().filter(|task| task.solved.is_ok());
        solved.map(|task| task.points_max).sum()
    }

    /// Returns the sum of the points of all tasks.
    pub fn points_max(&self) -> u32 {
        self.tasks.iter().map(|task| task.points_max).sum()
    }
}

/// An exercise, prepared for replaying many codes.
#[derive(Clone, Debug)]
pub struct Replayer {
    exercise: Lesson,
    /// The exercise's own run, cached for the seed of the last code replayed. All codes use the same one
    /// unless each student has their own seed.
    start: Start,
}

/// The run of an exercise with one seed, without any action of a student.
#[derive(Clone, Debug)]
struct Start {
    seed: u64,
    /// The time of each step in microseconds. The list ends before a step that never occurs.
    steps_us: Vec<u64>,
    /// The actions that are part of the exercise itself.
    scripted: Vec<Intervention>,
}

impl Lesson {
    /// Returns the tasks that a code can solve, each with the index of its step. A task that only asks a
    /// question (`guess` or `decide`) is not graded, because its answer leaves no trace in the run.
    pub fn graded_tasks(&self) -> impl Iterator<Item = (usize, &Task)> {
        let steps = self.steps.iter().enumerate();
        let tasks = steps.filter_map(|(index, step)| Some((index, step.task.as_ref()?)));
        tasks.filter(|(_, task)| !task.is_question())
    }
}

impl Replayer {
    /// Prepares an exercise.
    ///
    /// # Errors
    /// If the exercise is invalid, has no graded task, or has a task that never begins.
    pub fn new(exercise: &Lesson) -> Result<Self, ScenarioError> {
        exercise.validate()?;
        if exercise.graded_tasks().next().is_none() {
            let prediction = exercise.steps.iter().position(|step| step.task.is_some());
            return Err(match prediction {
                Some(index) => ScenarioError::new(
                    format!("steps[{index}].task.guess"),
                    "a task that only asks a question can't be graded, because it has no actions to replay",
                ),
                None => ScenarioError::new("steps", "no step has a task, so nothing can be graded"),
            });
        }
        let start = Start::new(exercise, exercise.recording.seed)?;
        let mut steps = exercise.graded_tasks().map(|(index, _)| index);
        if let Some(index) = steps.find(|index| *index >= start.steps_us.len()) {
            let reason = "this step is never reached, so its task never begins";
            return Err(ScenarioError::new(format!("steps[{index}]"), reason));
        }
        Ok(Self {
            exercise: exercise.clone(),
            start,
        })
    }

    /// Returns the exercise.
    pub fn exercise(&self) -> &Lesson {
        &self.exercise
    }

    /// Replays a code, and returns a result for each task. The replay of a task stops when its goal is reached.
    ///
    /// A link to an ordinary run, such as one from the laboratory, is checked against every task.
    pub fn replay(&mut self, code: &str) -> Replayed {
        let mut seed = None;
        let opened = self.open(code, &mut seed);
        let tasks = self.exercise.graded_tasks().enumerate();
        let tasks = tasks.map(|(number, (step, task))| {
            let mut result = TaskResult {
                step,
                points_max: task.points.unwrap_or(1),
                solved: Err(String::new()),
                begins_us: None,
                done: Vec::new(),
                by_itself: false,
                undecided: false,
            };
            result.solved = match opened.as_ref().map(|all| run_of_task(all, number)) {
                Ok(Some(run)) => self.check(run, task, &mut result),
                Ok(None) => Err(NOT_HANDED_IN.into()),
                Err(why) => Err(why.clone()),
            };
            result
        });
        Replayed {
            seed,
            tasks: tasks.collect(),
            refused: opened.err(),
        }
    }

    /// Opens a code, checks that it belongs to this exercise, and prepares `self.start` for its seed. Sets
    /// `seed` if the code can be read, even if the code is then refused.
    fn open(&mut self, code: &str, seed: &mut Option<u64>) -> Result<Recording, String> {
        if is_exercise(code) {
            return Err("this is the link to the exercise, not to a solution".into());
        }
        let opened = link::open(code).map_err(|error| error.to_string())?;
        let run = opened.recording;
        *seed = Some(run.seed);
        let own = &self.exercise.recording;
        if !is_world_of(&self.exercise, &run.scenario) {
            return Err("this belongs to another exercise: it has a different cluster".into());
        }
        if !run.scenario.rules.is_same(&own.scenario.rules) {
            return Err(
                "this belongs to another exercise: its replicas follow different rules".into(),
            );
        }
        if run.seed != own.seed && !self.exercise.own_seed {
            let (seed, own) = (run.seed, own.seed);
            return Err(format!(
                "its seed is {seed}, but the exercise has seed {own}"
            ));
        }
        if run.seed != self.start.seed {
            self.start = Start::new(&self.exercise, run.seed).map_err(|error| error.to_string())?;
        }
        Ok(run)
    }

    /// Checks a run without branches against one task, and fills in the details of `result`.
    fn check(
        &self,
        mut run: Recording,
        task: &Task,
        result: &mut TaskResult,
    ) -> Result<Solved, String> {
        let Start {
            steps_us, scripted, ..
        } = &self.start;
        let Some(&begins_us) = steps_us.get(result.step) else {
            result.undecided = true;
            return Err("this task never begins in the cluster for this student number".into());
        };
        result.begins_us = Some(begins_us);

        // Actions after the time limit do not matter.
        let actions = &run.interventions;
        let in_time = actions.partition_point(|action| action.at_us <= task.until_us);
        run.interventions.truncate(in_time);
        run.digests.truncate(in_time);
        let mut differs_from_us = None;
        let carried = run.in_this_version();
        if let Some(carried) = carried.map_err(|error| error.to_string())? {
            differs_from_us = carried.differs_from_us.first().copied().flatten();
            run = carried.recording;
        }
        if let Some(from_us) = differs_from_us.filter(|from_us| *from_us <= begins_us) {
            result.undecided = true;
            return Err(divergence_message(from_us));
        }

        // The run must follow the exercise until the task begins. The rest is the student's.
        let pairs = scripted.iter().zip(&run.interventions);
        let shared = pairs.take_while(|(one, other)| one == other).count();
        if shared < scripted.partition_point(|action| action.at_us <= begins_us) {
            return Err(
                "this belongs to another exercise: the actions before the task are different"
                    .into(),
            );
        }
        result.done = run.interventions[shared..].to_vec();
        let first = result.done.first();
        if first.is_some_and(|action| action.before(&run.scenario).at_us < begins_us) {
            return Err("an action was taken before the task began".into());
        }

        let mut timeline = play(run, task, begins_us).inspect_err(|_| result.undecided = true)?;
        let goals = timeline.world().goals();
        let reached = goals[0].since;
        // Nothing matters after the goal is reached.
        let end = reached.unwrap_or(Moment {
            events: u64::MAX,
            at_us: u64::MAX,
        });
        let differs = differs_from_us.or(timeline.branches().branches[0].differs_from_us);
        if let Some(from_us) = differs.filter(|from_us| *from_us <= end.at_us) {
            result.undecided = true;
            return Err(divergence_message(from_us));
        }
        let done = &result.done;
        let counting = counted_actions(done, end.events, &mut timeline);
        let actions = check_actions(&self.exercise.steps[result.step], task, &counting)?;
        if let Some(Moment { at_us, .. }) = reached {
            result.by_itself = done.first().is_none_or(|it| it.after_events >= end.events);
            return Ok(Solved { at_us, actions });
        }
        let mut cases = task.not_yet.iter().zip(&goals[1..]);
        let case = cases.find(|(_, goal)| goal.holds);
        let why = case.map_or_else(String::new, |(case, _)| format!(": {}", case.say));
        if timeline.world().scenario().by_hand {
            let moves = counted(task.until_us.saturating_sub(begins_us) / MOVE_US, "move");
            return Err(format!("the goal was not reached within {moves}{why}"));
        }
        let until = seconds(task.until_us);
        let until = until
            .trim_end_matches([' ', 's', '0'])
            .trim_end_matches('.');
        Err(format!("the goal was not reached by {until} s{why}"))
    }
}

impl Start {
    /// Plays an exercise with a seed until its last graded task begins.
    fn new(exercise: &Lesson, seed: u64) -> Result<Self, ScenarioError> {
        let invalid = |error: ReplayError| ScenarioError::new("recording", error.to_string());
        let run = line(&exercise.with_seed(seed).recording());
        let carried = run.in_this_version().map_err(invalid)?;
        let run = carried.map_or(run, |carried| carried.recording);
        let scripted = run.interventions.clone();
        let mut timeline = Timeline::follow(run).map_err(invalid)?;
        let last = exercise.graded_tasks().last().map_or(0, |(index, _)| index);
        for (index, step) in (0..).zip(&exercise.steps[..=last]) {
            // Jump to just before the step's earliest time first, because the search for a step gives up
            // after a minute of virtual time.
            let before_us = step.at_us.unwrap_or(0).saturating_sub(1);
            if before_us > timeline.world().now_us() {
                seek(&mut timeline, SeekTo::TimeUs(before_us));
            }
            let is_reached = timeline.world().story().len() > index as usize;
            if !is_reached && !seek(&mut timeline, SeekTo::StoryStep(index)) {
                break;
            }
        }
        let moments = timeline.world().story();
        Ok(Self {
            seed,
            steps_us: moments.iter().map(|moment| moment.at_us).collect(),
            scripted,
        })
    }
}

/// Replays a run until the goal of a task is reached or its time is over. Fails if the run can't be replayed,
/// or takes more than `EVENTS_MAX` events.
fn play(run: Recording, task: &Task, begins_us: u64) -> Result<Timeline, String> {
    let mut timeline = Timeline::follow(run).map_err(|error| error.to_string())?;
    let cases = task.not_yet.iter().map(|case| &case.when);
    let goals = [&task.goal].into_iter().chain(cases).cloned().collect();
    let pursued = timeline.pursue(goals, begins_us);
    pursued.map_err(|error| error.to_string())?;
    let seek = timeline.seek(SeekRequest::to(SeekTo::TimeUs(task.until_us)));
    seek.map_err(|error| error.to_string())?;
    loop {
        let progress = timeline.seek_on(SLICE_EVENTS);
        if progress.done || timeline.world().goals()[0].since.is_some() {
            return Ok(timeline);
        }
        if progress.now.events > EVENTS_MAX {
            let at = seconds(progress.now.at_us);
            return Err(format!(
                "the goal was not reached by {at}, where the replay stopped after {EVENTS_MAX} events"
            ));
        }
    }
}

/// Returns the number of the student's actions. Fails if the step does not allow one of them, or if there are
/// more than the task allows.
fn check_actions(step: &Step, task: &Task, done: &[&Intervention]) -> Result<u64, String> {
    let mut actions = 0;
    for Intervention { action, at_us, .. } in done {
        if !step.allows(action) {
            let at = seconds(*at_us);
            return Err(format!(
                "the action at {at} is not allowed in this exercise"
            ));
        }
        actions += 1;
    }
    match task.actions {
        Some(most) if actions > most => Err(format!(
            "it took {}, and at most {most} {} allowed",
            counted(actions, "action"),
            if most == 1 { "is" } else { "are" }
        )),
        _ => Ok(actions),
    }
}

/// Goes to a moment, and returns true if it was found within the limit of events.
pub(super) fn seek(timeline: &mut Timeline, to: SeekTo) -> bool {
    let Ok(mut seek) = timeline.seek(SeekRequest::to(to)) else {
        return false;
    };
    seek.advance(EVENTS_MAX);
    // Advance again, because a seek that has reached its target still replays the last few events.
    let progress = seek.advance(EVENTS_MAX);
    progress.done && progress.found
}

fn divergence_message(from_us: u64) -> String {
    let from = seconds(from_us);
    format!(
        "this was made by another version of Raftarium, or changed by hand: the run differs from {from} on"
    )
}
