//! Tests the steps of a narration that wait for a message.

use raftarium_raft::ReplicaId;
use raftarium_sim::scenario::{Scenario, Shipped, Story};
use raftarium_sim::view::{Endpoint, MessageKind};
use raftarium_sim::{Goal, World};

/// R1 and R2 ask for votes at once. Each refuses the other, and R3 votes for R1. All replies arrive together.
fn rivals(events: &[&str]) -> World {
    let step = |on| format!(r#"{{"say": "A", "on": {on}}}"#);
    let steps: Vec<String> = events.iter().map(step).collect();
    let json = format!(
        r#"{{"replicas": 3, "story": [{}], "network": {{"latency": {{"fixed": {{"us": 10000}}}}}},
            "disk": {{"write_latency": {{"fixed": {{"us": 0}}}}}},
            "actions": [{{"at_us": 0, "do": {{"time_out": {{"replica": 1}}}}}},
                        {{"at_us": 0, "do": {{"time_out": {{"replica": 2}}}}}}]}}"#,
        steps.join(",")
    );
    World::new(Scenario::from_json(&json).expect("it is valid"), 1)
}

const GRANT: &str = r#"{"arrived": {"kind": "vote_granted"}}"#;
const REFUSAL: &str = r#"{"arrived": {"kind": "vote_denied", "from": 3, "to": 2}}"#;
const VICTORY: &str = r#""leader_elected""#;
const REPLIES_US: u64 = 20_000;

fn times_us(world: &World) -> Vec<u64> {
    world.story().iter().map(|moment| moment.at_us).collect()
}

#[test]
fn a_step_appears_when_its_message_arrives_and_names_that_message() {
    let mut world = rivals(&[REFUSAL]);
    let mut messages_at = |at_us| -> Vec<_> {
        world.run_until(at_us);
        let messages = world.story_messages().into_iter();
        messages
            .map(|it| (it.has_arrived, it.message.view.kind, it.message.view.from))
            .collect()
    };
    let (kind, voter) = (MessageKind::VoteDenied, Endpoint::Replica(ReplicaId(3)));
    assert_eq!(messages_at(5_000), []);
    assert_eq!(messages_at(REPLIES_US - 1), [(false, kind, voter)]);
    assert_eq!(messages_at(REPLIES_US), [(true, kind, voter)]);
    assert_eq!(messages_at(REPLIES_US + 1), []);
    assert_eq!(times_us(&world), [REPLIES_US]);
}

#[test]
fn messages_that_arrive_together_count_in_any_order_but_only_once() {
    for (events, reached) in [
        (&[GRANT, REFUSAL][..], 2),
        (&[REFUSAL, GRANT, VICTORY], 3),
        (&[GRANT, GRANT], 1),
        (&[r#"{"arrived": {"kind": "vote_granted", "to": 2}}"#], 0),
    ] {
        let mut world = rivals(events);
        world.run_until(100_000);
        assert_eq!(times_us(&world), vec![REPLIES_US; reached], "{events:?}");
    }
}

#[test]
fn a_step_names_all_its_messages_that_arrive_together() {
    let mut world = rivals(&[r#"{"arrived": {"kind": "vote_denied"}}"#]);
    world.run_until(REPLIES_US);
    let steps: Vec<u32> = world.story_messages().iter().map(|it| it.step).collect();
    assert_eq!(steps, [0; 3]);
}

#[test]
fn an_arrival_changes_neither_the_run_nor_its_notices() {
    let scenario = Shipped::by_name("heartbeats").expect("it ships").scenario();
    let silent = Scenario {
        story: Story::default(),
        ..scenario.clone()
    };
    let [one, other] = [scenario, silent].map(|scenario| {
        let mut world = World::new(scenario, 3);
        world.run_until(1_000_000);
        (world.digest(), world.take_notices())
    });
    assert_eq!(one, other);
}

#[test]
fn an_arrival_is_no_goal() {
    let goal = Goal::from_json(&format!(r#"{{"event": {GRANT}}}"#)).expect("it is an event");
    let error = rivals(&[GRANT]).pursue(vec![goal], 0).expect_err("no goal");
    assert!(error.path.ends_with("event"), "{error}");
}
