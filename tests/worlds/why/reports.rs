//! Recreates questions that people asked about their own Raft. Each answer must name the cause that they were
//! looking for.

use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_sim::scenario::{Scenario, demonstrations};
use raftarium_sim::why::Question;
use raftarium_sim::{Timeline, World};

use super::english::{AskTimeline, Why};

/// The answer at a moment of a world.
fn asked(json: &str, at_us: u64, question: Question) -> Why {
    let scenario = Scenario::from_json(json).expect("it is one");
    let seed = scenario.seed.expect("it has one");
    let mut timeline = Timeline::new(scenario, seed);
    while timeline.due_at().is_some_and(|it| it <= at_us) {
        timeline.step().expect("nothing breaks");
    }
    timeline.why(question, None).expect("it is answered")
}

#[test]
fn heartbeats_that_come_too_rarely_are_the_cause_of_an_election() {
    let json = include_str!("reports/logcabin-57-slow-heartbeats.json");
    let why = asked(json, 647_000, Question::Moment {});
    assert!(why.answer.contains("R2 is a candidate"), "{why:?}");
    assert!(
        why.answer
            .contains("The leader, R1, sends a heartbeat every 3"),
        "{why:?}"
    );
    assert!(why.answer.contains("R2 waits only 1"), "{why:?}");
}

#[test]
fn who_was_removed_while_it_was_away_is_said_to_be() {
    let json = include_str!("reports/kafka-17352-removed-while-away.json");
    let replica = ReplicaId(5);
    let why = asked(json, 8_000_000, Question::Replica { replica });
    let said = why
        .needs
        .iter()
        .any(|it| it.contains("R5 was removed from the membership"));
    assert!(said, "{why:?}");
}

#[test]
fn a_leader_that_refuses_its_vote_has_not_heard_from_itself() {
    let json = include_str!("reports/leader-says-it-hears-from-itself.json");
    let replica = ReplicaId(1);
    let why = asked(json, 1_015_000, Question::Vote { replica });
    assert!(why.answer.contains("it was the leader itself"), "{why:?}");
    assert!(
        !format!("{why:?}").contains("hear nothing from R1"),
        "{why:?}"
    );
}

/// If a flaw's rule is never exercised, the answer says that the flaw makes no difference.
#[test]
fn a_flaw_that_can_not_show_says_so() {
    let json = include_str!("reports/student-refused-vote-resets-timer.json");
    let scenario = Scenario::from_json(json).expect("it is one");
    let world = World::new(scenario.clone(), 22);
    let flaw = scenario.flaw.expect("it has one");
    let why = world.why_idle(flaw).expect("the flaw is idle");
    assert!(why.english().contains("pre-vote"));
    let mut asks = scenario;
    asks.protocol.pre_vote = true;
    assert_eq!(World::new(asks, 22).why_idle(flaw), None);
    for (flaw, file) in Flaw::all().zip(demonstrations()) {
        let mut world = World::new(file.scenario(), 1);
        world.run_until(1_000_000);
        assert_eq!(world.why_idle(flaw), None, "{}", flaw.name());
    }
}
