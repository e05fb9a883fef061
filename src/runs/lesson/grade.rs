//! Grades one student's code, which is the link to the run that the student hands in.

use raftarium_sim::Intervention;
use raftarium_sim::scenario::ScenarioError;

use super::{Lesson, Replayer};

/// The reason why a task does not count although its goal was reached.
pub const BY_ITSELF: &str = "this cluster reaches the goal without any action";

/// The result of grading the code (a link to a run) that a student handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Graded {
    /// The seed of the run, or `None` if the code can't be read.
    pub seed: Option<u64>,
    /// How the exercise was solved, or the reason why it was not.
    pub solved: Result<Solved, String>,
    /// The student's actions and requests.
    pub done: Vec<Intervention>,
}

/// How an exercise was solved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Solved {
    /// The time at which the goal was reached, in microseconds of virtual time. For several tasks, it is the
    /// latest such time.
    pub at_us: u64,
    /// The number of actions that the student took until the goal was reached, not counting client requests.
    /// For several tasks, it is their sum.
    pub actions: u64,
}

/// Replays a code, and returns whether it solves every task of the exercise. A goal that is reached without
/// any action does not count. [`Replayer`] returns a result for each task.
///
/// # Errors
/// If the exercise can't be graded.
pub fn grade(exercise: &Lesson, code: &str) -> Result<Graded, ScenarioError> {
    let replayed = Replayer::new(exercise)?.replay(code);
    let mut all = Solved {
        at_us: 0,
        actions: 0,
    };
    let solved = replayed.tasks.iter().try_for_each(|task| {
        let solved = task.solved.clone()?;
        if task.by_itself {
            return Err(BY_ITSELF.to_owned());
        }
        all.at_us = all.at_us.max(solved.at_us);
        all.actions += solved.actions;
        Ok(())
    });
    let done = replayed.tasks.into_iter().flat_map(|task| task.done);
    Ok(Graded {
        seed: replayed.seed,
        solved: solved.map(|()| all),
        done: done.collect(),
    })
}
