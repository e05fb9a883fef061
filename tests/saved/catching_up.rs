//! Links and codes that commit a2521d80 wrote into `files/catching-up`, when candidates caught up in the built-in
//! scenarios and the ready exercises.

use raftarium_runs::document::Document;
use raftarium_runs::lesson::{Lesson, Replayer, grade, hand_in};
use raftarium_runs::link;
use raftarium_sim::action::Action;
use raftarium_sim::{SeekRequest, SeekTo, Timeline};

/// Each line has a scenario's name, a link to a run of it, and the digest at the moment that the link shows.
const LINKS: &str = include_str!("files/catching-up/links.txt");
/// Each line has an exercise's name, its link, a code that solves it, and the time at which the code reaches the goal.
const CODES: &str = include_str!("files/catching-up/codes.txt");

fn fields<const COUNT: usize>(line: &str) -> [&str; COUNT] {
    let fields: Vec<&str> = line.split(' ').collect();
    fields.try_into().expect("the line is complete")
}

/// Returns the current edition of a ready exercise.
fn current(name: &str) -> Lesson {
    let path = format!(
        "{}/www/src/features/grading/ready/{name}.json",
        env!("CARGO_MANIFEST_DIR")
    );
    let file = std::fs::read_to_string(path);
    Lesson::read(&file.expect(name)).expect(name)
}

#[test]
fn links_to_built_in_scenarios_replay_exactly() {
    assert_eq!(LINKS.lines().count(), 67);
    for [name, link, digest] in LINKS.lines().map(fields) {
        let recording = link::open(link).expect(name).recording;
        assert!(!recording.is_of_another_version(), "{name}");
        assert_eq!(
            recording.scenario.candidates_catch_up,
            name != "leaves-too-early"
        );
        let shown = recording.shown.expect(name);
        let mut timeline = Timeline::follow(recording).expect(name);
        for _ in 0..shown.events {
            timeline.step().expect(name);
        }
        let world = timeline.world();
        assert_eq!(format!("{:016x}", world.digest()), digest, "{name}");
    }
}

#[test]
fn codes_solve_the_old_and_the_current_edition() {
    assert_eq!(CODES.lines().count(), 8);
    for [name, link, code, at_us] in CODES.lines().map(fields) {
        for exercise in [Lesson::read(link).expect(name), current(name)] {
            let solved = grade(&exercise, code).expect(name).solved.expect(name);
            assert_eq!(solved.at_us.to_string(), at_us, "{name}");
        }
    }
}

#[test]
fn a_code_solves_the_task_of_a_built_in_story() {
    let story = Lesson::read("agreement").expect("it ships");
    let mut replayer = Replayer::new(&story).expect("it has tasks");
    let result = replayer.replay(include_str!("files/catching-up/agreement.code").trim());
    assert!(result.tasks[0].solved.is_ok(), "{result:?}");
}

#[test]
fn a_teachers_own_exercise_refuses_a_code_in_which_candidates_may_catch_up() {
    let [name, _, code, _] = fields(CODES.lines().next().expect("there are codes"));
    let mut exercise = current(name);
    exercise.title = "My own".into();
    assert!(grade(&exercise, code).expect(name).solved.is_err());
}

/// Returns a file that commit 125ee684 wrote. In each, R3 catches up although no field asks for that.
fn by_default(name: &str) -> String {
    let folder = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/saved/files/0.9.4/catching-up"
    );
    let text = std::fs::read_to_string(format!("{folder}/{name}")).expect(name);
    text.trim().to_owned()
}

#[test]
fn a_run_that_caught_up_by_default_replays_exactly() {
    for name in ["run.json", "run.link"] {
        let document = Document::read(&by_default(name)).expect(name);
        let recording = document.into_recording().expect(name);
        assert!(!recording.is_of_another_version(), "{name}");
        let world = recording
            .replay(recording.shown.expect(name).events)
            .expect(name);
        assert_eq!(world.candidate_fetches().count(), 1, "{name}");
        assert_eq!(world.digest(), 0xe008_37a5_6520_2dca, "{name}");
    }
}

#[test]
fn an_exercise_that_caught_up_by_default_takes_its_old_code_and_a_new_one() {
    let (link, old_code) = (by_default("exercise.link"), by_default("exercise.code"));
    for text in [by_default("exercise.json"), link] {
        let exercise = Lesson::read(&text).unwrap();
        let mut timeline = Timeline::follow(exercise.recording()).unwrap();
        timeline
            .seek(SeekRequest::to(SeekTo::TimeUs(2_000_000)))
            .unwrap()
            .finish();
        for action in [
            r#"{"crash": {"replica": "leader"}}"#,
            r#"{"rejoin": {"replica": 3}}"#,
        ] {
            timeline.apply(Action::from_json(action).unwrap()).unwrap();
        }
        let new_code = hand_in(&exercise, &timeline.tree()).unwrap();
        let [old, new] = [&old_code, &new_code].map(|code| grade(&exercise, code).unwrap());
        assert!(old.solved.is_ok(), "{old:?}");
        assert_eq!(old.solved, new.solved);
    }
}
