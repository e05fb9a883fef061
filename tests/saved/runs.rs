//! Runs, failures and links that earlier versions saved. `files/digests` has what they printed of each.

use std::path::Path;

use raftarium_runs::case::Case;
use raftarium_runs::document::Document;
use raftarium_runs::lesson::{Lesson, grade};
use raftarium_sim::Timeline;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files");
/// As on the command line, for what does not say where it ends.
const AFTER_US: u64 = 10_000_000;

fn case(file: &str) -> Case {
    let text = std::fs::read_to_string(Path::new(FOLDER).join(file)).expect("it is there");
    let document = Document::read(text.trim()).unwrap_or_else(|error| panic!("{file}: {error}"));
    document.into_case(AFTER_US).expect("it is a run")
}

/// From behaviour 4 on what was saved goes as it went, to the last digest, and breaks what it broke.
#[test]
fn runs_go_as_they_went() {
    let digests = std::fs::read_to_string(Path::new(FOLDER).join("digests")).expect("it is there");
    let mut seen = 0;
    for line in digests.lines() {
        let [file, digest, broken] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("this is not a line: {line}");
        };
        let case = case(file);
        let (failure, world) = raftarium_adversary::replay(&case, |_| ())
            .unwrap_or_else(|error| panic!("{file}: {error}"));
        assert_eq!(format!("{:016x}", world.digest()), digest, "{file}");
        assert_eq!(
            failure.map_or("-".into(), |it| it.property),
            broken,
            "{file}"
        );
        seen += 1;
    }
    assert!(seen >= 12, "{seen}");
}

/// Before, worlds went differently. What was done in them is done at the same times.
#[test]
fn older_runs_go_on_to_their_end() {
    let folder = std::fs::read_dir(Path::new(FOLDER).join("behaviour-3")).expect("it is there");
    let (mut files, mut differing) = (0, 0);
    for entry in folder {
        let name = entry.expect("it can be read").file_name();
        let file = format!("behaviour-3/{}", name.to_string_lossy());
        let case = case(&file);
        let carried = case.in_this_version().expect("it can be");
        let (here, carried) = carried.expect("it is of another version");
        let differs_us = carried.differs_from_us[0];
        differing += usize::from(differs_us.is_some());
        let done = here.recording.interventions.len();
        let all = &case.recording.interventions;
        assert_eq!(done + carried.left_out, all.len(), "{file}");
        // Each thing that can be done is done at its time.
        let mut rest = all.iter();
        for it in &here.recording.interventions {
            let same = rest.any(|was| (was.at_us, &was.action) == (it.at_us, &it.action));
            assert!(same, "{file}: {it:?}");
        }
        let (failure, world) =
            raftarium_adversary::replay(&case, |_| ()).expect("it can be followed");
        let ends = failure.is_some() || world.now_us() == case.end.at_us;
        assert!(ends, "{file}");
        // A timeline, as the page has it, says from when on it differs.
        let timeline = Timeline::follow(case.recording).expect("it can be followed");
        let branches = timeline.branches().branches;
        assert_eq!(
            branches[0].differs_from_us.is_some(),
            differs_us.is_some(),
            "{file}"
        );
        files += 1;
    }
    assert!(files >= 12 && differing >= 6, "{files} {differing}");
}

#[test]
fn a_link_keeps_its_further_rules() {
    let opened = raftarium_runs::link::open(include_str!("files/rules.link")).unwrap();
    let rules = opened
        .recording
        .scenario
        .rules
        .iter()
        .map(|rule| (rule.name.name(), rule.replica.map(|id| id.0)));
    assert_eq!(
        rules.collect::<Vec<_>>(),
        [("backs-up-by-one", None), ("longest-log-wins", Some(2))]
    );
}

#[test]
fn linked_stories_end_with_the_same_logs() {
    use raftarium_figures::story::{Bugs, open, perform};
    for (name, logs) in [
        ("figure-8", "[[1, 3], [1, 3], [1, 3], [1, 3], [1, 3]]"),
        ("repair", "[[3, 3, 5, 6], [3, 3, 5, 6], [3, 3, 5, 6]]"),
        ("snapshot", "[[1, 1, 1], [1, 1, 1], [1, 1, 1]]"),
        ("keeps-match-index", "[[2, 3], [2], [2, 3], [2], [2]]"),
    ] {
        let link = std::fs::read_to_string(format!("{FOLDER}/stories/{name}.link")).unwrap();
        let story = perform(&open(&link).unwrap(), Bugs::On);
        assert_eq!(story.error, None, "{name}");
        assert_eq!(format!("{:?}", story.logs()), logs, "{name}");
    }
}

#[test]
fn steps_that_wait_for_messages_keep_their_moments() {
    let [file, link] = ["json", "link"].map(|ending| case(&format!("0.10.0/arrivals.{ending}")));
    assert_eq!(link.recording.scenario, file.recording.scenario);
    let mut world = file.recording.beginning().expect("it is valid");
    world.run_until(1_000_000);
    let times_us: Vec<u64> = world.story().iter().map(|it| it.at_us).collect();
    let expected_us = [22_000, 208_849, 220_765, 261_445, 522_000, 622_000];
    assert_eq!(times_us, expected_us);
}

/// The reader's request arrives and is answered first, and triggers neither step.
#[test]
fn steps_that_wait_for_a_client_keep_their_moments() {
    let [file, link] = ["json", "link"].map(|ending| case(&format!("0.11.0/two-clients.{ending}")));
    assert_eq!(link.recording.scenario, file.recording.scenario);
    let mut world = file.recording.beginning().expect("it is valid");
    world.run_until(1_000_000);
    let times_us: Vec<u64> = world.story().iter().map(|it| it.at_us).collect();
    assert_eq!(times_us, [240_000, 270_000]);
}

#[test]
fn a_code_with_rounds_solves_its_exercise_by_hand() {
    let read = |ending| {
        let path = format!("{FOLDER}/0.12.0/figure-8-exercise.{ending}");
        std::fs::read_to_string(path).expect("it is there")
    };
    let mut exercise = Lesson::read(read("link").trim()).unwrap();
    let graded = grade(&exercise, read("code").trim()).unwrap();
    assert_eq!(graded.seed, Some(1001));
    assert_eq!(graded.solved.map(|it| it.at_us), Ok(450_000));

    // The permission to deliver single messages does not include rounds.
    exercise.steps[0].may.retain(|name| name != "deliver_all");
    let graded = grade(&exercise, read("code").trim()).unwrap();
    assert!(graded.solved.is_err());
}

#[test]
fn equal_logs_solve_an_exercise_only_with_a_clients_entry() {
    let read = |ending| {
        let path = format!("{FOLDER}/0.12.0/client-entry-exercise.{ending}");
        std::fs::read_to_string(path).expect("it is there")
    };
    for ending in ["json", "link"] {
        let exercise = Lesson::read(read(ending).trim()).unwrap();
        let task = exercise.steps[0].task.as_ref().unwrap();
        assert_eq!(task.goal.client_entry, Some(true), "{ending}");
        let graded = grade(&exercise, read("code").trim()).unwrap();
        assert!(graded.solved.is_ok(), "{ending}: {graded:?}");
    }
}

/// The page of 0.10.0 made a put beside a waiting one from seven actions.
#[test]
fn a_press_of_seven_actions_keeps_its_digest() {
    for file in ["0.10.0/two-puts.json", "0.10.0/two-puts.link"] {
        let recording = case(file).recording;
        let press = &recording.interventions[5..];
        assert!(press.len() == 7 && press[1..].iter().all(|it| it.same_press));
        let shown = recording.shown.expect("it has a moment");
        let world = recording.replay(shown.events).expect("it replays");
        assert_eq!(world.digest(), 0x919d_9e85_9f76_b596, "{file}");
    }
}
