//! A sheet, the link to it and students' codes, which commit 210a56fe wrote into `files/sheet`.

use raftarium_runs::lesson::{Lesson, Replayed, Replayer};

const FILE: &str = include_str!("files/sheet/sheet.json");
const LINK: &str = include_str!("files/sheet/sheet.link");
/// Each line has a code, and after it the [`result`] that it earned.
const CODES: &str = include_str!("files/sheet/codes.txt");

/// Describes a result without the reasons, whose wording may change.
fn result(replayed: &Replayed) -> String {
    assert_eq!(replayed.refused, None);
    let seed = replayed.seed.expect("the code can be read");
    let mut parts = vec![format!("student {seed} earns {}", replayed.points())];
    for task in &replayed.tasks {
        assert!(!task.undecided, "{:?}", task.solved);
        let (step, done) = (task.step, task.done.len());
        parts.push(match &task.solved {
            Ok(solved) => format!("step {step}: {done} done, solved at {}", solved.at_us),
            Err(_) => format!("step {step}: {done} done, not solved"),
        });
    }
    parts.join("; ")
}

#[test]
fn codes_earn_what_they_earned_with_the_file_and_with_the_link() {
    assert_eq!(CODES.lines().count(), 5);
    for exercise in [FILE, LINK] {
        let sheet = Lesson::read(exercise.trim()).expect("it is a sheet");
        let mut replayer = Replayer::new(&sheet).expect("it can be graded");
        for line in CODES.lines() {
            let (code, earned) = line.split_once(' ').expect("it has two parts");
            assert_eq!(result(&replayer.replay(code)), earned);
        }
    }
}

#[test]
fn the_link_holds_the_whole_sheet_except_its_solutions() {
    let [file, link] = [FILE, LINK].map(|it| Lesson::read(it.trim()).expect("it is a sheet"));
    assert_eq!(link.steps, file.without_solutions().steps);
    assert_eq!((link.title, link.own_seed), (file.title, true));
}

/// The page of commit bc2af024 saved this file. `www/tests/saved.browser.spec.ts` continues from it.
#[test]
fn a_homework_file_earns_its_points() {
    let file = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/saved/files/sheet/homework.json"
    );
    let work: serde_json::Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
    let sheet = Lesson::read(FILE).expect("it is a sheet");
    let replayed = Replayer::new(&sheet)
        .unwrap()
        .replay(work["code"].as_str().unwrap());
    assert_eq!((replayed.seed, replayed.points()), (Some(4711), 4));
}

/// The student has sent a put to a chosen replica, and a second one directly to the busy leader.
#[test]
fn a_code_of_version_0_10_keeps_its_presses() {
    let exercise = include_str!("files/0.10.0/presses.json");
    let exercise = Lesson::read(exercise).expect("it is an exercise");
    let mut replayer = Replayer::new(&exercise).expect("it can be graded");
    let result = replayer.replay(include_str!("files/0.10.0/presses.code").trim());
    let task = &result.tasks[0];
    assert_eq!(task.solved.as_ref().map(|solved| solved.actions), Ok(0));
    let presses = task.done.iter().filter(|action| !action.same_press);
    assert_eq!((presses.count(), task.done.len()), (2, 9));
}

/// “Make an exercise” wrote the exercise. Its three actions are the crashes, and the second put has seven more.
#[test]
fn a_press_of_seven_actions_is_not_counted() {
    let exercise = include_str!("files/0.10.0/two-puts-exercise.json");
    let exercise = Lesson::read(exercise).expect("it is an exercise");
    let mut replayer = Replayer::new(&exercise).expect("it can be graded");
    let result = replayer.replay(include_str!("files/0.10.0/two-puts.code").trim());
    let task = &result.tasks[0];
    assert_eq!(task.solved.as_ref().map(|solved| solved.actions), Ok(3));
    assert_eq!(task.done.len(), 12);
}
