//! Tests that "Why?" and the watchdog explain a candidate that can send, but cannot hear.

use raftarium_raft::ReplicaId;
use raftarium_sentence::Text;
use raftarium_sim::World;
use raftarium_sim::action::Action;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::why::Question;

use super::{R1, R2, R3, led_by_r1};

const SECOND: u64 = 1_000_000;
const NO_ANSWERS: &str =
    "R3's vote requests reach R1 and R2, but the links back deliver no answers";
const TIMERS: &str = "restarts its election timer";
const REMEDY: &str = "With pre-vote, R3 would start no election";

/// The actions that stop the messages from the replica `FROM` to R3, but not those in the other direction.
const CUT: &str = r#"{ "cut": { "from": FROM, "to": 3, "both": false } }"#;
const CLOG: &str = r#"{ "clog": { "from": FROM, "to": 3, "both": false } }"#;
const LOSE_ALL: &str = r#"{ "set_link": { "from": FROM, "to": 3, "quality": { "loss": "1/1" } } }"#;

fn deafen(world: &mut World, fault: &str, senders: &[ReplicaId]) {
    for ReplicaId(from) in senders {
        let action = serde_json::from_str(&fault.replace("FROM", &from.to_string()));
        world.apply(action.unwrap()).unwrap();
    }
}

fn answer(world: &World, question: Question) -> String {
    let why = world.explain(question).unwrap();
    why.needs.into_iter().fold(why.answer, Text::then).english()
}

#[test]
fn a_deaf_candidate_is_explained_at_every_moment_of_the_stall() {
    for fault in [CUT, CLOG, LOSE_ALL] {
        let mut world = led_by_r1();
        deafen(&mut world, fault, &[R1, R2]);
        world.run_until(2 * SECOND);
        let mut texts = Vec::new();
        while world.step_until(5 * SECOND) {
            for notice in world.take_notices() {
                if let TraceEvent::Stuck { why, .. } = notice.what {
                    texts.push(why);
                }
            }
            let questions = [R1, R2, R3].map(|replica| Question::Replica { replica });
            for question in questions.into_iter().chain([Question::Cluster {}]) {
                assert_explains(&answer(&world, question));
            }
        }
        assert_eq!(texts.len(), 1, "the watchdog reports once");
        assert_explains(&texts[0]);
    }
}

#[track_caller]
fn assert_explains(text: &str) {
    for words in [NO_ANSWERS, TIMERS, REMEDY] {
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[test]
fn the_cut_links_are_named_and_pre_vote_ends_the_stall() {
    let mut world = led_by_r1();
    deafen(&mut world, CUT, &[R1, R2]);
    world.run_until(3 * SECOND);
    let text = answer(&world, Question::Cluster {});
    assert!(text.contains("links R1 and R2 → R3 are cut"), "{text}");
    let mut protocol = world.view().protocol;
    protocol.pre_vote = true;
    world
        .apply(Action::SetProtocol {
            replica: None,
            protocol,
        })
        .unwrap();
    world.run_until(5 * SECOND);
    assert!(matches!(world.view().leader, Some(R1 | R2)));
}

#[test]
fn a_candidate_that_is_isolated_or_hears_a_majority_is_not_called_deaf() {
    let question = Question::Replica { replica: R3 };
    let mut isolated = led_by_r1();
    let replica = R3.into();
    isolated.apply(Action::Isolate { replica }).unwrap();
    let mut half_deaf = led_by_r1();
    deafen(&mut half_deaf, CUT, &[R1]);
    for mut world in [isolated, half_deaf] {
        super::time_out(&mut world, R3);
        let text = answer(&world, question);
        assert!(text.contains("R3 is a candidate"), "{text}");
        assert!(!text.contains("vote requests reach"), "{text}");
    }
}

#[test]
fn voters_that_refuse_a_deaf_candidate_are_not_said_to_restart_their_timers() {
    let mut world = led_by_r1();
    deafen(&mut world, CUT, &[R1, R2]);
    world.apply(super::put("x", "1")).unwrap();
    world.run_until(3 * SECOND);
    let text = answer(&world, Question::Replica { replica: R3 });
    assert!(
        text.contains(NO_ANSWERS) && !text.contains(TIMERS),
        "{text}"
    );
}
