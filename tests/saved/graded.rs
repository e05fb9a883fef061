//! Graded runs. The link to a built-in test holds no actions, so the test's file, clients and settings never change.

use raftarium_course::{GradedRun, Grading};
use raftarium_runs::document::Document;
use raftarium_runs::link::TestLink;
use raftarium_runs::test_file::shipped;

/// Returns the digest at the end of the test.
fn digest(graded: &GradedRun) -> String {
    let world = graded.recording.replay(graded.end.events);
    format!("{:016x}", world.expect("it replays").digest())
}

#[test]
fn the_link_to_each_built_in_test_keeps_its_digest() {
    let pinned = include_str!("files/0.12.0/built-in-tests.txt");
    for line in pinned.lines() {
        let (link, expected) = line.split_once(' ').expect("it has two parts");
        let scenario = TestLink::open(link).expect(link).scenario().expect(link);
        let graded = Grading::new(scenario, None).expect(link).finish();
        assert_eq!(digest(&graded), expected, "{link}");
    }
    for (name, _) in shipped() {
        assert!(pinned.contains(&format!("#course.{name} ")), "{name}");
    }
}

#[test]
fn a_saved_graded_run_has_the_actions_that_its_test_makes() {
    let file = include_str!("files/0.12.0/graded.json");
    let link = include_str!("files/0.12.0/graded.link");
    for text in [file, link] {
        let document = Document::read(text.trim()).expect("it opens");
        let recording = document.into_recording().expect("it is a run");
        let grading = Grading::new(recording.scenario, Some(recording.seed));
        let graded = grading.expect("it can run").finish();
        assert_eq!(graded.recording.interventions, recording.interventions);
        assert_eq!(digest(&graded), "dc43876a0cff3910");
    }
}
