//! Keeps codes valid that were made with the older edition of a built-in exercise.
//!
//! Candidates [catch up](Scenario::candidates_catch_up) in the older editions, and not in the current ones. A teacher
//! may have handed out one edition, and grade with the other. In all other exercises the setting must match, because
//! it can make a task easier.

use raftarium_sim::scenario::{Scenario, Shipped};

use super::Lesson;
use super::exercise::is_same_world;

/// The titles of the exercises in `www/src/features/grading/ready` that have both editions.
const READY: [&str; 8] = [
    "A read from the past",
    "An entry that disappears",
    "One bad disk",
    "Pass the snapshot on",
    "Three at a time",
    "Three leaders",
    "Two links for a leader",
    "Two of five",
];

/// The only built-in scenario with both editions whose lesson has tasks.
const SCENARIO: &str = "agreement";

/// True if the scenario is the exercise's cluster, in any of the exercise's editions.
pub(super) fn is_world_of(exercise: &Lesson, scenario: &Scenario) -> bool {
    let own = &exercise.recording.scenario;
    let other_edition = || Scenario {
        candidates_catch_up: !own.candidates_catch_up,
        ..own.clone()
    };
    is_same_world(own, scenario)
        || (has_both_editions(exercise) && is_same_world(&other_edition(), scenario))
}

fn has_both_editions(exercise: &Lesson) -> bool {
    let is_its_lesson = |file: Shipped| Lesson::of_story(&file).steps == exercise.steps;
    READY.contains(&exercise.title.as_str())
        || Shipped::by_name(SCENARIO).is_some_and(is_its_lesson)
}
