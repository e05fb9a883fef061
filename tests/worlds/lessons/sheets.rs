//! Sheets: exercises with several tasks, one code, and points for each task.

use raftarium_runs::lesson::{Lesson, Replayed, Replayer, hand_in, join_codes, seed_of_number};
use raftarium_runs::link;
use raftarium_sim::action::Action;
use raftarium_sim::{SeekRequest, SeekTo, Timeline};

const SHEET: &str = r#"{
  "title": "Two tasks",
  "recording": { "scenario": { "replicas": 5 }, "seed": 1, "behaviour": 4 },
  "steps": [
    { "at_us": 600000, "say": "Make two leaders.", "may": ["links"],
      "task": { "goal": { "leaders": 2 }, "until_us": 5000000, "actions": 2, "points": 3,
        "solution": [{ "at_us": 1000000, "do": { "isolate": { "replica": "leader" } } }] } },
    { "at_us": 800000, "say": "Will there be a leader?",
      "task": { "goal": { "leader": "any" }, "until_us": 900000,
        "guess": { "answers": [{ "say": "Yes", "right": true }, { "say": "No" }] } } },
    { "at_us": 1000000, "say": "Crash two replicas.", "may": ["crash"],
      "task": { "goal": { "running": 3 }, "until_us": 9000000 } }
  ]
}"#;
const CUT_OFF: &str = r#"{"isolate": {"replica": "leader"}}"#;
const CRASHES: [(u64, &str); 2] = [
    (1_000_000, r#"{"crash": {"replica": 1}}"#),
    (1_200_000, r#"{"crash": {"replica": 2}}"#),
];

fn sheet() -> Lesson {
    Lesson::from_json(SHEET).expect("it is valid")
}

/// Returns the code of a student who performs these actions at these times.
fn code(exercise: &Lesson, actions: &[(u64, &str)]) -> String {
    let mut timeline = Timeline::follow(exercise.recording()).expect("it can be followed");
    for (at_us, action) in actions {
        let there = SeekRequest::to(SeekTo::TimeUs(*at_us));
        timeline.seek(there).expect("it is a moment").finish();
        let action = Action::from_json(action).expect("it is an action");
        timeline.apply(action).expect("it can be done");
    }
    hand_in(exercise, &timeline.tree()).expect("it is short")
}

fn replay(exercise: &Lesson, code: &str) -> Replayed {
    Replayer::new(exercise)
        .expect("it can be graded")
        .replay(code)
}

fn reasons(replayed: &Replayed) -> Vec<&str> {
    let tasks = replayed.tasks.iter();
    let reasons = tasks.map(|task| task.solved.as_ref().err().map_or("", String::as_str));
    reasons.collect()
}

#[test]
fn one_code_earns_the_points_of_the_tasks_that_it_solves() {
    let sheet = sheet();
    let first = code(&sheet, &[(600_000, CUT_OFF)]);
    let second = code(&sheet, &CRASHES);
    let missing = "the code has no solution for this task";
    for (codes, points, why) in [
        ([Some(&*first), Some(&*second)], 4, ["", ""]),
        ([Some(&*first), None], 3, ["", missing]),
        ([None, Some(&*second)], 1, [missing, ""]),
        (
            [Some(&*second), Some(&*first)],
            0,
            [
                "the action at 1.000000 s is not allowed in this exercise",
                "an action was taken before the task began",
            ],
        ),
    ] {
        let joined = join_codes(&codes).expect("they are short");
        assert!(
            joined.starts_with("run.1.") && joined.len() < 150,
            "{joined}"
        );
        let replayed = replay(&sheet, &joined);
        assert_eq!((replayed.points(), replayed.points_max()), (points, 4));
        assert_eq!(reasons(&replayed), why);
        let steps: Vec<usize> = replayed.tasks.iter().map(|task| task.step).collect();
        assert_eq!(steps, [0, 2], "the prediction is not graded");
    }
    assert!(join_codes(&[None, None]).is_err());
    assert_eq!(join_codes(&[Some(&first)]), Ok(first.clone()));

    // A link to an ordinary run counts for each task that it solves.
    assert_eq!(replay(&sheet, &first).points(), 3);
    assert_eq!(replay(&sheet, &second).points(), 1);
    let cut = replay(&sheet, &first[..30]);
    assert_eq!((cut.points(), cut.points_max(), cut.seed), (0, 4, None));
    assert!(cut.refused.is_some_and(|why| why.contains("is missing")));
}

#[test]
fn the_code_of_a_sheet_opens_with_a_branch_for_each_solution() {
    let sheet = sheet();
    let codes = [code(&sheet, &[(600_000, CUT_OFF)]), code(&sheet, &CRASHES)];
    let joined = join_codes(&[Some(&codes[0]), Some(&codes[1])]).expect("they are short");
    let recording = link::open(&joined).expect("it is a link").recording;
    let names: Vec<&str> = recording.branches.iter().map(|it| &*it.name).collect();
    assert_eq!(names, ["Task 1", "Task 2"]);
    let mut timeline = Timeline::follow(recording).expect("it can be followed");
    let later = SeekRequest::to(SeekTo::TimeUs(2_000_000));
    timeline.seek(later).expect("it is a moment").finish();
    assert!(!timeline.world().view().cuts.is_empty());
}

#[test]
fn each_student_has_the_whole_sheet_in_their_own_cluster() {
    let mut sheet = sheet();
    sheet.own_seed = true;
    let mut grader = Replayer::new(&sheet).expect("it can be graded");
    for seed in [4711, 1, 20_260_001] {
        let own = sheet.with_seed(seed);
        let codes = [code(&own, &[(900_000, CUT_OFF)]), code(&own, &CRASHES)];
        let joined = join_codes(&[Some(&codes[0]), Some(&codes[1])]).expect("they are short");
        let replayed = grader.replay(&joined);
        assert_eq!((replayed.seed, replayed.points()), (Some(seed), 4));
        assert!(replayed.tasks.iter().all(|task| !task.by_itself));
    }
    let codes = [4711, 4712].map(|seed| code(&sheet.with_seed(seed), &CRASHES));
    let error = join_codes(&[Some(&codes[0]), Some(&codes[1])]).expect_err("two students");
    assert_eq!(error.fault, "they belong to different clusters");
}

#[test]
fn the_replay_stops_when_the_goal_is_reached() {
    let exercise = Lesson::from_json(
        r#"{"title": "Two leaders among 51", "recording": {"scenario": {"replicas": 51}, "seed": 1, "behaviour": 4},
        "steps": [{"at_us": 1000000, "say": "Make two leaders.", "may": ["links"],
        "task": {"goal": {"leaders": 2}, "until_us": 601000000}}]}"#,
    );
    let code = "run.1.ASEA3v8CBAkCCjMKAQ0XFgsEAQx1kA0FARN7jYAPBAMTAg8RAUs.267a3d";
    let replayed = replay(&exercise.expect("it is valid"), code);
    let solved = replayed.tasks[0].solved.clone().expect("it is solved");
    assert_eq!((solved.at_us / 10_000, solved.actions), (164, 1));
}

#[test]
fn a_goal_that_needs_no_action_is_marked() {
    let exercise = Lesson::from_json(&SHEET.replace(r#""running": 3"#, r#""running": 5"#));
    let exercise = exercise.expect("it is valid");
    let replayed = replay(&exercise, &code(&exercise, &[]));
    let by_itself: Vec<bool> = replayed.tasks.iter().map(|task| task.by_itself).collect();
    assert_eq!(by_itself, [false, true]);
}

#[test]
fn a_task_may_begin_after_more_than_a_minute() {
    let late = SHEET.replace(r#""at_us": 1000000, "say""#, r#""at_us": 70000000, "say""#);
    let late = Lesson::from_json(&late.replace("9000000 }", "79000000 }")).expect("it is valid");
    let crashes = CRASHES.map(|(at_us, action)| (at_us + 69_000_000, action));
    let joined = join_codes(&[None, Some(&code(&late, &crashes))]).expect("it is short");
    assert_eq!(replay(&late, &joined).points(), 1);
}

#[test]
fn points_are_checked() {
    for (from, to, fault) in [
        (
            r#""points": 3"#,
            r#""points": 1001"#,
            "steps[0].task.points: must be 0 to 1000",
        ),
        (
            r#""guess":"#,
            r#""points": 1, "guess":"#,
            "steps[1].task.points: a prediction",
        ),
    ] {
        let error = Lesson::from_json(&SHEET.replace(from, to)).expect_err(to);
        assert!(error.to_string().starts_with(fault), "{error}");
    }
}

#[test]
fn a_link_has_no_solution_and_survives_punctuation() {
    let link = sheet().link().expect("it is short");
    for end in [
        "",
        ".",
        ").",
        ",",
        "!",
        "?",
        ">",
        "\"",
        "’",
        "。",
        "%22",
        "%E3%80%82",
        "_",
        "...",
        ". See you",
    ] {
        let opened = Lesson::read(&format!("https://example.org/#{link}{end}")).expect(end);
        let tasks: Vec<_> = opened.graded_tasks().map(|(_, task)| task).collect();
        assert_eq!((tasks.len(), tasks[0].points), (2, Some(3)));
        assert!(tasks[0].solution.is_empty());
        for length in [100, link.len() - 2] {
            let error = Lesson::read(&format!("{}{end}", &link[..length])).expect_err(end);
            assert!(error.fault.contains("missing"), "{end}: {error}");
        }
    }
}

#[test]
fn any_student_number_with_a_digit_gives_a_seed() {
    for (number, seed) in [
        ("s-0012 34", Some(1234)),
        ("9007199254740991", Some(9_007_199_254_740_991)),
        ("12345678901234567", Some(345_678_901_234_567)),
        ("99999999999999999999999", Some(999_999_999_999_999)),
        ("none", None),
    ] {
        assert_eq!(seed_of_number(number), seed, "{number}");
    }
}
