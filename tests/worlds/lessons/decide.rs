//! "Be a replica": each ruling agrees with what the real receiver does when the message arrives.

use raftarium_raft::flaw::Flaw;
use raftarium_runs::lesson::{Lesson, RuleCase, Ruling};
use raftarium_sim::view::{Endpoint, MessageKind};
use raftarium_sim::{SeekRequest, SeekTo, Timeline, World};

use super::course;

/// Runs the cluster until the receiver has answered or committed, and returns whether it said yes.
fn receiver_says_yes(mut world: World, ruling: &Ruling) -> bool {
    let sender = Endpoint::Replica(ruling.incoming.from);
    let receiver = Endpoint::Replica(ruling.incoming.to);
    let messages = world.messages();
    let asked = messages.filter(|message| (message.from, message.to) == (sender, receiver));
    let arrive_us = asked.last().expect("it is in flight").arrive_us;
    // The answer leaves after the receiver's write.
    world.run_until(arrive_us + 2_000);
    if let RuleCase::Commit { entry, .. } = ruling.case {
        let leader = world.running_replica(ruling.incoming.to);
        return leader.expect("it runs").commit_index() >= entry.index;
    }
    let mut answers = world.messages().filter(|message| {
        (message.from, message.to) == (receiver, sender) && message.sent_us >= arrive_us
    });
    let answer = answers.next().expect("the receiver answers").kind;
    [MessageKind::VoteGranted, MessageKind::AppendAccepted].contains(&answer)
}

#[test]
fn the_rulings_of_lessons_2_to_4_are_what_the_replicas_do() {
    let mut found = Vec::new();
    for chapter in course() {
        for (_, lesson) in &chapter.lessons {
            let rulings = lesson.rulings();
            let rulings = rulings.unwrap_or_else(|error| panic!("{}: {error}", chapter.name));
            let mut timeline = Timeline::follow(lesson.recording()).expect("it is valid");
            for (number, ruling) in (0..).zip(rulings) {
                let Some(ruling) = ruling else {
                    continue;
                };
                let seek = timeline.seek(SeekRequest::to(SeekTo::StoryStep(number)));
                seek.expect("it is a step").finish();
                let says_yes = receiver_says_yes(timeline.world().clone(), &ruling);
                assert_eq!(says_yes, ruling.yes, "{}: {ruling:?}", chapter.name);

                found.push((chapter.name.clone(), ruling.yes, ruling.harm));
            }
        }
    }
    let yes = |lesson: &str| (lesson.to_owned(), true, None);
    let no = |lesson: &str, flaw| (lesson.to_owned(), false, Some(flaw));
    let expected = [
        yes("02"),
        no("02", Flaw::VotesTwice),
        yes("02"),
        no("02", Flaw::IgnoresOlderLog),
        yes("03"),
        ("03".to_owned(), false, None),
        no("03", Flaw::NoMatchCheck),
        yes("03"),
        yes("04"),
        no("04", Flaw::CommitsOlderTerm),
        yes("04"),
    ];
    assert_eq!(found, expected);
}

/// Returns the ruling on a message in a cluster of five, in which R1 wins the first election.
fn ruling_at(at_us: u64, from: u16, to: u16) -> Result<Ruling, String> {
    let lesson = serde_json::json!({
        "title": "Five replicas",
        "recording": { "seed": 1, "scenario": {
            "replicas": 5,
            "network": { "latency": { "fixed": { "us": 10_000 } } },
            "workload": { "clients": 0 },
            "actions": [{ "at_us": 50_000, "do": { "time_out": { "replica": 1 } } }]
        } },
        "steps": [{ "at_us": at_us, "say": "Decide.", "task": {
            "decide": { "from": from, "to": to }, "goal": { "leader": 1 }, "until_us": 200_000
        } }]
    });
    let rulings = Lesson::from_json(&lesson.to_string()).and_then(|lesson| lesson.rulings());
    let ruling = rulings.map_err(|error| error.to_string())?.remove(0);
    Ok(ruling.expect("the step has one"))
}

#[test]
fn two_of_five_do_not_commit() {
    let ruling = ruling_at(89_000, 2, 1).expect("R2 acknowledges the no-op");
    let RuleCase::Commit {
        holders, voters, ..
    } = ruling.case
    else {
        panic!("{ruling:?}");
    };
    assert_eq!((holders.len(), voters, ruling.yes), (2, 5, false));
}

#[test]
fn a_message_that_leaves_nothing_to_decide_is_refused() {
    for (at_us, from, to, why) in [
        (55_000, 2, 3, "decide: no message is in flight on this link"),
        (
            65_000,
            2,
            1,
            "decide: the message must be a request for a vote",
        ),
        (55_000, 1, 6, "decide.to: there is no replica 6"),
    ] {
        let error = ruling_at(at_us, from, to).expect_err(why);
        assert!(
            error.starts_with(&format!("steps[0].task.{why}")),
            "{error}"
        );
    }
}
