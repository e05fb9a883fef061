//! Checks that the picture of each step can show its text: the step names things that exist at its moment, the text is
//! short, and the cluster is small.

use raftarium_raft::kv::ClientId;
use raftarium_runs::lesson::{Lesson, Pane, Step, Subject, Task};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Party;
use raftarium_sim::view::Endpoint;
use raftarium_sim::view::trace::TraceEvent;
use raftarium_sim::{SeekRequest, SeekTo, Timeline, World};
use serde_json::Value;

use super::{Faults, at_step, check, files, play};

/// The parts, such as "10.2", whose point is a large cluster, a long log or a second client.
const LARGE: &[&str] = &[];
const WORDS_MAX: usize = 40;
const ENTRIES_MAX: u64 = 8;
/// A message counts as just lost for this long.
const JUST_LOST_US: u64 = 20_000;

/// Returns every part of the lessons and of the exam, with a name such as "03.2".
fn parts() -> Vec<(String, Lesson)> {
    let mut parts = Vec::new();
    for (path, text) in files("chapters") {
        let name = path.file_stem().expect("it has one").to_string_lossy();
        let file: Value = serde_json::from_str(&text).expect("it is JSON");
        for (number, part) in (1..).zip(file["parts"].as_array().expect("it has parts")) {
            let source = part
                .as_str()
                .map_or_else(|| part.to_string(), str::to_owned);
            let place = format!("{name}.{number}");
            let lesson = Lesson::read(&source).unwrap_or_else(|error| panic!("{place}: {error}"));
            parts.push((place, lesson));
        }
    }
    parts
}

/// Returns each step of a part, with its name and with the run at the step's moment.
fn moments<'a>(part: &str, lesson: &'a Lesson) -> Vec<(String, &'a Step, Timeline)> {
    let mut timeline = Timeline::follow(lesson.recording()).expect("it can be followed");
    let mut moments = Vec::new();
    for (number, step) in (0..).zip(&lesson.steps) {
        let place = format!("{part}, step {}", number + 1);
        let seek = timeline.seek(SeekRequest::to(SeekTo::StoryStep(number)));
        assert!(seek.expect("it is a moment").finish().found, "{place}");
        moments.push((place, step, at_step(&timeline, number as usize)));
    }
    moments
}

#[test]
fn the_claims_of_every_step_hold_at_its_moment() {
    let mut faults = Faults::default();
    for (part, lesson) in parts() {
        check(&part, &lesson, &mut faults);
    }
    faults.tell();
}

#[test]
fn every_step_is_about_things_that_exist_at_its_moment() {
    let mut faults = Faults::default();
    for (part, lesson) in parts() {
        for (place, step, timeline) in moments(&part, &lesson) {
            if step.about.is_empty() {
                faults.add(&place, "`about` is missing");
            }
            for subject in &step.about {
                if !exists(*subject, step, timeline.world()) {
                    faults.add(&place, &format!("the picture lacks {subject:?}"));
                }
            }
        }
    }
    faults.tell();
}

fn exists(subject: Subject, step: &Step, world: &World) -> bool {
    match subject {
        // The stage always draws the learner, and `Lesson::validate` checks the numbers of replicas.
        Subject::Client | Subject::Replica(_) => true,
        Subject::Cell { replica, index } => {
            step.show.contains(&Pane::Logs) && matches!(world.entry(replica, index), Ok(Some(_)))
        }
        Subject::Message { from, to } => busy_links(world)
            .into_iter()
            .any(|(sender, receiver)| fits(from, sender) && fits(to, receiver)),
        _ => panic!("{subject:?} has no check"),
    }
}

fn fits(party: Option<Party>, endpoint: Endpoint) -> bool {
    party.is_none_or(|party| match endpoint {
        Endpoint::Replica(replica) => party == Party::Replica(replica),
        Endpoint::Client(_) => party == Party::Client,
    })
}

/// Returns the sender and the receiver of each message that is in flight or was just lost.
fn busy_links(world: &World) -> Vec<(Endpoint, Endpoint)> {
    let mut again = World::new(world.scenario().clone(), world.seed());
    again.run_until(world.now_us().saturating_sub(JUST_LOST_US));
    again.take_notices();
    again.run_until(world.now_us());
    let mut links: Vec<_> = world.messages().map(|it| (it.from, it.to)).collect();
    for notice in again.take_notices() {
        if let TraceEvent::MessageLost { from, to, .. } = notice.what {
            links.push((from, to));
        }
    }
    links
}

#[test]
fn texts_are_short_and_tasks_say_what_happened() {
    let mut faults = Faults::default();
    for (part, lesson) in parts() {
        for (number, step) in (1..).zip(&lesson.steps) {
            let place = format!("{part}, step {number}");
            let is_word = |text: &&str| text.chars().any(char::is_alphanumeric);
            let words = step.say.split_whitespace().filter(is_word).count();
            if words > WORDS_MAX {
                faults.add(&place, &format!("the text has {words} words"));
            }
            let texts = serde_json::to_string(step).expect("it is plain data");
            if texts.to_lowercase().contains("click") {
                faults.add(&place, "a phone or a keyboard cannot “click”");
            }
            let is_silent = |task: &Task| task.happened.is_none() && !task.is_question();
            if step.task.as_ref().is_some_and(is_silent) {
                faults.add(&place, "`happened` is missing");
            }
        }
    }
    faults.tell();
}

#[test]
fn candidates_never_catch_up() {
    for (part, lesson) in parts() {
        assert!(!lesson.recording.scenario.candidates_catch_up, "{part}");
    }
}

#[test]
fn clusters_have_one_client_two_keys_and_short_logs() {
    let mut faults = Faults::default();
    for (part, lesson) in parts() {
        if LARGE.contains(&&*part) {
            continue;
        }
        let scenario = &lesson.recording.scenario;
        if scenario.workload.clients > 0 {
            faults.add(&part, "there are other clients than the learner");
        }
        let mut actions: Vec<&Action> = scenario.actions.iter().map(|it| &it.action).collect();
        for (place, step, timeline) in moments(&part, &lesson) {
            let mut entries = longest_log(timeline.world());
            if let Some(task) = &step.task {
                actions.extend(task.solution.iter().map(|timed| &timed.action));
                actions.extend(task.offers.iter().map(|offer| &offer.action));
                let (solved, _) = play(task, &timeline, true).expect("the solution is possible");
                entries = entries.max(longest_log(solved.world()));
            }
            if entries > ENTRIES_MAX {
                faults.add(&place, &format!("a log has {entries} entries"));
            }
        }
        for action in actions.into_iter().filter(|action| !is_small(action)) {
            faults.add(&part, &format!("another client or key: {action:?}"));
        }
    }
    faults.tell();
}

fn longest_log(world: &World) -> u64 {
    let replicas = world.view().replicas;
    let lengths = replicas.iter().map(|replica| replica.log.last_index.0);
    lengths.max().unwrap_or(0)
}

/// False for a request of another client than the learner, or for another key than x and y.
fn is_small(action: &Action) -> bool {
    let Action::Request {
        client, operation, ..
    } = action
    else {
        return true;
    };
    client.is_none_or(|client| client == ClientId(1)) && ["x", "y"].contains(&operation.key())
}
