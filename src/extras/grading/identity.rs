//! The fields by which a file of answers names its exercise. Wording, hints and solutions are not among them, so a
//! teacher can correct those and keep the answers.

use raftarium_input::link::RUN;
use raftarium_runs::lesson::{Lesson, hand_in};
use raftarium_runs::link;
use raftarium_sim::{Goal, Recording};
use serde::{Deserialize, Serialize};

/// The title, the cluster and the goals of an exercise. An older or handwritten file may lack any of them.
///
/// The fields are data instead of a checksum, which would change whenever a scenario gains a field.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ExerciseIdentity {
    /// The title.
    #[serde(default)]
    exercise: Option<String>,
    /// The code of a student who does nothing, without its prefix. With it, the grader would find a student's code
    /// in a folder that holds the file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    cluster: Option<String>,
    /// The goal of each graded task.
    #[serde(default)]
    goals: Option<Vec<Goal>>,
}

impl ExerciseIdentity {
    pub(super) fn of(exercise: &Lesson) -> Self {
        let code = hand_in(exercise, &exercise.recording).ok();
        let goals = exercise.graded_tasks().map(|(_, task)| task.goal.clone());
        Self {
            exercise: Some(exercise.title.clone()),
            cluster: code.and_then(|code| Some(code.strip_prefix(RUN)?.to_owned())),
            goals: Some(goals.collect()),
        }
    }

    /// Returns the reason why answers with these fields are not for an exercise, if there is one.
    pub(super) fn objection(&self, exercise: &Lesson) -> Option<String> {
        let own = Self::of(exercise);
        if let Some(title) = &self.exercise
            && *title != exercise.title
        {
            return Some(format!("these answers are for the exercise “{title}”"));
        }
        let field = if self.goals.is_some() && self.goals != own.goals {
            "goals"
        } else if self.cluster.is_some() && !self.has_cluster_of(&own, exercise) {
            "cluster"
        } else {
            return None;
        };
        Some(format!(
            "these answers are for another exercise with this title; to use them anyway, delete their field “{field}”"
        ))
    }

    /// True if both have the same scenario, the same actions before the student's, and the same seed if all students share it.
    fn has_cluster_of(&self, own: &Self, exercise: &Lesson) -> bool {
        let (Some(saved), Some(own)) = (self.run(), own.run()) else {
            return false;
        };
        let [saved_actions, own_actions] = [&saved, &own].map(|run| {
            let all = run.interventions.iter();
            Vec::from_iter(all.map(|done| (done.at_us, &done.action)))
        });
        // `hand_in` refuses another scenario, but accepts the other edition of a ready exercise.
        hand_in(exercise, &saved).is_ok()
            && saved_actions == own_actions
            && (exercise.own_seed || saved.seed == own.seed)
    }

    fn run(&self) -> Option<Recording> {
        let code = format!("{RUN}{}", self.cluster.as_ref()?);
        Some(link::open(&code).ok()?.recording)
    }
}
