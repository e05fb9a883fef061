//! Checks that the page gets explanations as keys and arguments. A value with `Display` would compile as an
//! argument, and put English into a translated sentence.

use std::collections::BTreeSet;

use raftarium_raft::flaw::Flaw;
use raftarium_raft::source::cited;
use raftarium_raft::variant::Variant;
use raftarium_sim::Timeline;
use raftarium_sim::property::WATCHED;
use raftarium_sim::scenario::{RuleName, demonstrations};
use raftarium_sim::why::Question;
use serde_json::{Value, json};

use super::questions;

/// Asserts that a text has words only in its sentences, and collects the subjects of these.
fn check(text: &Value, subjects: &mut BTreeSet<String>) {
    match text {
        Value::String(plain) => {
            let mut words = plain.split(|letter: char| !letter.is_alphabetic());
            let has_word = words.any(|word| word.len() > 1 && word != "Raft");
            assert!(!has_word || RuleName::by_name(plain).is_some(), "{plain}");
        }
        Value::Array(items) => items.iter().for_each(|item| check(item, subjects)),
        Value::Object(_) => {
            subjects.extend(
                text["key"]
                    .as_str()
                    .and_then(|key| Some(key.split_once('.')?.0.into())),
            );
            let values = text["values"].as_array().into_iter().flatten();
            // The keys of the store are the user's own text.
            let values = values.filter(|pair| pair[0] != "key").map(|pair| &pair[1]);
            for inner in values.chain([&text["items"], &text["capital"]]) {
                check(inner, subjects);
            }
        }
        _ => {}
    }
}

#[test]
fn explanations_have_no_english_outside_the_catalogue() {
    let mut subjects = BTreeSet::new();
    for shipped in demonstrations() {
        let scenario = shipped.scenario();
        let seed = scenario.seed.unwrap_or(1);
        let mut timeline = Timeline::new(scenario, seed);
        for until_us in [200_000, 1_000_000, 6_000_000] {
            while timeline.world().now_us() < until_us && matches!(timeline.step(), Ok(Some(_))) {}
            for question in questions(timeline.world())
                .into_iter()
                .chain([Question::Moment {}])
            {
                let explanation = json!(timeline.explain(question, None));
                for field in ["answer", "rule", "needs", "broken"] {
                    check(&explanation[field], &mut subjects);
                }
            }
        }
    }
    for subject in ["bugs", "statements", "violations", "watchdog", "why"] {
        assert!(subjects.contains(subject), "{subject}");
    }
}

#[test]
fn every_source_can_be_translated_and_keeps_its_english() {
    let rules = Flaw::all()
        .map(Flaw::source)
        .chain(Variant::all().map(Variant::source));
    for source in rules {
        check(&json!(source), &mut BTreeSet::new());
    }
    for property in WATCHED {
        assert_eq!(cited(property.source).english(), property.source);
        check(&json!(cited(property.source)), &mut BTreeSet::new());
    }
}
