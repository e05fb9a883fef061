//! Pins the question that a shipped scenario's narration raises, the one or two clicks that ask it, and the
//! answer. `questions.json` has them all. The page's own test makes the clicks.
//! After an intended change to an answer:
//!
//! ```text
//! UPDATE_PINS=1 cargo test --test worlds why::shipped
//! ```

use raftarium_raft::ReplicaId;
use raftarium_sim::scenario::{Scenario, Shipped, shipped};
use raftarium_sim::why::Question;
use raftarium_sim::{Timeline, World};
use serde::{Deserialize, Serialize};

use super::english::{AskTimeline, AskWorld};
use crate::pins::assert_pinned;

const QUESTIONS: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/tests/worlds/why/questions.json"
);

/// Each scenario that ships can be asked at any second of it.
#[test]
fn every_shipped_scenario_answers() {
    for file in shipped() {
        let scenario = file.scenario();
        let seed = scenario.seed.expect("it has one");
        let mut world = World::new(scenario, seed);
        for half_second in 1..=8 {
            world.run_until(half_second * 500_000);
            for question in super::questions(&world) {
                let why = world.why(question).expect("it is there");
                assert!(
                    why.answer.trim_end_matches('”').ends_with('.'),
                    "{}: {why:?}",
                    file.name
                );
            }
        }
    }
}

/// Lessons use such timers, so that only the learner starts elections.
#[test]
fn a_timer_with_over_a_minute_left_is_not_counted_in_ticks() {
    let json = r#"{
        "replicas": 3,
        "timing": {"election_timeout_ticks_min": 9000, "election_timeout_ticks_max": 10000},
        "actions": [
            {"at_us": 0, "do": {"isolate": {"replica": 1}}},
            {"at_us": 0, "do": {"time_out": {"replica": 1}}}
        ]
    }"#;
    let mut world = World::new(Scenario::from_json(json).expect("it is valid"), 1);
    world.run_until(100_000);
    for replica in [ReplicaId(1), ReplicaId(2)] {
        let why = world.why(Question::Replica { replica });
        let text = format!("{:?}", why.expect("it is there"));
        assert!(text.contains("over a minute"), "{text}");
        assert!(!text.contains("ticks"), "{text}");
    }
}

/// One scenario's question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Raised {
    scenario: String,
    /// The moment at which the question is asked.
    at_us: u64,
    /// The question in a user's words.
    asks: String,
    /// The target of the first click: something on the stage, or a tab.
    click: String,
    /// The question that is clicked second, or `None` if the first click already gives the answer.
    then: Option<String>,
    question: Question,
    /// The key phrase of the answer. It is not generated, and the page's answer must contain it.
    because: String,
    /// The page's answer.
    #[serde(default)]
    says: Says,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Says {
    /// The rule that is broken on purpose.
    broken: Option<String>,
    answer: String,
    rule: String,
    needs: Vec<String>,
}

impl Says {
    fn parts(&self) -> impl Iterator<Item = &str> {
        let broken = self.broken.iter().map(|it| &**it);
        let needs = self.needs.iter().map(|it| &**it);
        broken.chain([&*self.answer]).chain(needs)
    }
}

#[test]
fn questions_of_the_scenarios_are_answered_by_two_clicks() {
    let text = std::fs::read_to_string(QUESTIONS).expect("it is there");
    let pinned: Vec<Raised> = serde_json::from_str(&text).expect("it is valid");

    let told: Vec<Raised> = pinned
        .iter()
        .map(|raised| Raised {
            says: said(raised),
            ..raised.clone()
        })
        .collect();
    for Raised {
        scenario,
        because,
        says,
        ..
    } in &told
    {
        let answers = says.parts().any(|it| it.contains(&**because));
        assert!(
            answers,
            "{scenario} is not answered by “{because}”: {says:?}"
        );
    }
    let json = serde_json::to_string_pretty(&told).expect("it is plain data");
    assert_pinned(QUESTIONS, &(json + "\n"));
}

/// Returns the answer to a scenario's question at its moment.
fn said(raised: &Raised) -> Says {
    let file = Shipped::by_name(&raised.scenario).expect("it ships");
    let scenario = file.scenario();
    let flawed = scenario.flaw.is_some();
    let seed = scenario.seed.expect("it has one");
    let mut timeline = Timeline::new(scenario, seed);
    while timeline.due_at().is_some_and(|at_us| at_us <= raised.at_us)
        && timeline.step().is_ok_and(|it| it.is_some())
    {}
    let why = timeline.why(raised.question, None).expect("it is there");
    let name = file.name;
    assert!(
        why.answer.trim_end_matches('”').ends_with('.'),
        "{name}: {why:?}"
    );
    assert!(why.trail.is_some(), "{name} leads to no event: {why:?}");
    assert_eq!(why.broken.is_some(), flawed, "{name}: {why:?}");
    Says {
        broken: why.broken,
        answer: why.answer,
        rule: why.rule,
        needs: why.needs,
    }
}
