//! Graded runs. The link to a built-in test holds no actions, so the test's file, clients and settings never change.

use raftarium_course::{GradedRun, Grading};
use raftarium_runs::document::Document;
use raftarium_runs::link::{LinkedMoment, TestLink};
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
        let graded = Grading::new(scenario, None)
            .and_then(Grading::finish)
            .expect(link);
        assert_eq!(digest(&graded), expected, "{link}");
    }
    for (name, _) in shipped() {
        assert!(pinned.contains(&format!("#course.{name} ")), "{name}");
    }
}

#[test]
fn the_link_to_a_built_in_test_keeps_its_seed_moment_and_view() {
    let pinned = include_str!("files/0.12.0/built-in-test-at-a-moment.txt");
    let (link, expected) = pinned.trim().split_once(' ').expect("it has two parts");
    let opened = TestLink::open(link).expect(link);
    let grading = Grading::new(opened.scenario().expect(link), None);
    let recording = grading.and_then(Grading::finish).expect(link).recording;
    let LinkedMoment { moment, view } = opened.shown.expect("it has a moment");
    let world = recording.replay(moment.events).expect("it replays");
    assert_eq!((world.seed(), world.now_us()), (7, moment.at_us));
    assert_eq!(format!("{:016x}", world.digest()), expected);
    assert_eq!((view.paused, view.tab.as_deref()), (true, Some("events")));
}

#[test]
fn a_saved_graded_run_has_the_actions_that_its_test_makes() {
    let file = include_str!("files/0.12.0/graded.json");
    let link = include_str!("files/0.12.0/graded.link");
    for text in [file, link] {
        let document = Document::read(text.trim()).expect("it opens");
        let recording = document.into_recording().expect("it is a run");
        let grading = Grading::new(recording.scenario, Some(recording.seed));
        let graded = grading.and_then(Grading::finish).expect("it can run");
        assert_eq!(graded.recording.interventions, recording.interventions);
        assert_eq!(digest(&graded), "dc43876a0cff3910");
    }
}
