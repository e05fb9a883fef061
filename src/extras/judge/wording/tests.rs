use raftarium_history::{Answer, Operation};

use super::*;
use crate::data::failure::{Contradiction, Exchange, Kind, Parties, Server, Symptom, Time, cause};
use crate::data::run::Clock;

fn advice(setup: Setup, cause: Cause) -> &'static str {
    Audience { setup, stage: None }.advice(cause)
}

#[test]
fn the_page_is_told_of_no_flag_or_folder() {
    for &cause in cause::ALL {
        let text = advice(Setup::Page, cause);
        assert!(
            !text.contains("--") && !text.contains("RAFTARIUM_"),
            "{text}"
        );
    }
}

#[test]
fn a_starter_is_told_only_its_own_names() {
    for (language, own) in [
        (Language::Go, "`OnShow`"),
        (Language::Python, "`on_show`"),
        (Language::JavaScript, "`onShow`"),
    ] {
        let advice = |cause| advice(Setup::Starter(language), cause);
        assert!(advice(Cause::ElectionUnreported).contains(own));
        assert!(!advice(Cause::NeverDone).contains("done"));
        for text in cause::ALL.iter().map(|&cause| advice(cause)) {
            assert!(!text.replace(own, "").contains("how`"), "{text}");
        }
    }
}

#[test]
fn the_sentence_follows_a_change_of_the_symptom() {
    let exchange = Exchange {
        parties: Parties {
            client: "c1".into(),
            node: Server(None),
            at: Time(Clock::Order, 3_000),
        },
        key: 1.into(),
        operation: Operation::Read,
        answer: Some(Answer::Value(7.into())),
    };
    let symptom = Symptom::WrongAnswer {
        exchange,
        contradiction: Contradiction::NeverWritten(7.into()),
        anomaly: None,
        after: None,
    };
    let mut failure = Failure::of(Kind::Linearizability, symptom);
    failure.limit_to_recent();
    assert_eq!(failure.title, "The store gave an impossible answer");
    assert_eq!(
        failure.what,
        "c1 read 7 for key 1 from the store at event 3, though no recent operation wrote 7 there"
    );
}

#[test]
fn two_or_three_causes_are_possibilities_and_more_are_not_named() {
    let lines = |count: usize| {
        let failure = Failure {
            causes: cause::ALL[..count].into(),
            ..Failure::default()
        };
        failure.check().map(|check| check.lines().count())
    };
    assert_eq!(
        [0, 1, 2, 3, 4].map(lines),
        [None, Some(1), Some(3), Some(4), None]
    );
}
