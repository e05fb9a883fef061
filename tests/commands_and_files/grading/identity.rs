//! Saved answers apply only to their own exercise.

use raftarium_grading::{Grading, GradingOptions};
use raftarium_runs::lesson::Lesson;

use super::{EXERCISE, exercise, same_for_all, solution, try_grade};

/// True if the answers that were saved for one exercise are accepted for another.
fn apply(saved_for: &Lesson, graded: &Lesson) -> bool {
    let grading = |exercise| Grading::new(exercise).expect("it can be graded");
    let answers = serde_json::to_string(&grading(saved_for).identity()).expect("it is data");
    let options = GradingOptions {
        answers: Some(answers.clone()),
        ..GradingOptions::default()
    };
    let list = format!("Ann Lee {}", solution(1));
    let are_accepted = try_grade(graded, &[("codes.txt", list.as_bytes())], options).is_ok();
    assert_ne!(grading(graded).is_of_other_exercise(&answers), are_accepted);
    are_accepted
}

fn edited(old: &str, new: &str) -> Lesson {
    assert!(EXERCISE.contains(old));
    Lesson::from_json(&EXERCISE.replace(old, new)).expect("it is valid")
}

#[test]
fn another_title_cluster_or_goal_is_another_exercise() {
    let crash = r#""behaviour": 4, "interventions": [{"after_events": 0, "at_us": 0, "action": {"crash": {"replica": 2}}}]"#;
    for (old, new) in [
        ("Two leaders", "Two chiefs"),
        (r#""replicas": 5"#, r#""replicas": 3"#),
        (r#""behaviour": 4"#, crash),
        (r#""leaders": 2"#, r#""leaders": 3"#),
    ] {
        assert!(!apply(&exercise(), &edited(old, new)), "{new}");
        assert!(apply(&edited(old, new), &edited(old, new)), "{new}");
    }
    assert!(!apply(&same_for_all(), &same_for_all().with_seed(2)));
}

#[test]
fn wording_hints_solutions_and_the_link_are_the_same_exercise() {
    let help = r#""hints": ["Cut."], "solution": [{"at_us": 1500000, "do": {"isolate": {"replica": "leader"}}}], "until_us""#;
    let link = exercise().link().expect("it is short");
    for same in [
        edited("Make two leaders.", "Split the brain."),
        edited(r#""replicas": 5"#, r#""replicas": 5, "title": "Five""#),
        edited(r#""until_us""#, help),
        Lesson::read(&link).expect("it opens"),
        exercise().with_seed(7_100_000),
    ] {
        assert!(apply(&exercise(), &same), "{same:?}");
    }
}
