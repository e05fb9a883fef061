//! Tests the warnings about two leaders and about duplicate answers.

use raftarium_judge::failure::Clue;
use raftarium_judge::run::Run;

use super::*;

/// Returns the messages that a problem's clues quote.
fn quoted(run: &Run, problem: &Failure) -> Vec<Value> {
    let cited = problem.clues.iter().filter_map(Clue::citation);
    cited
        .map(|cited| run.messages[cited.message].text.parse().unwrap())
        .collect()
}

#[test]
fn duplicates_that_cost_credit_are_shown_by_both_answers() {
    let tests =
        json!({ "maximum_appends_batched_fraction": 1, "benchmarks": { "duplicates": [0, 2, 5] } });
    for (count, distance, cause) in [
        (1, 0, None),
        (2, 0, Some(Cause::AnswersAgain)),
        (2, 1, Some(Cause::AnswersForAnother)),
    ] {
        let mut simulator = simulator(&json!({ "requests": 1, "mix": 0, "tests": tests }));
        let [Command::Send(node, text)] = &simulator.step(100_000, Input::Clock)[..] else {
            panic!("one request is due");
        };
        let put: Value = text.parse().unwrap();
        let ok = json!({ "src": put["dst"], "dst": put["src"], "leader": "0000", "type": "ok", "MID": put["MID"] });
        simulator.step(0, Input::Datagram(*node, ok.to_string().as_bytes()));
        let again = with(ok.clone(), "type", "redirect");
        for _ in 0..count {
            let sender = (node + distance) % 5;
            simulator.step(0, Input::Datagram(sender, again.to_string().as_bytes()));
        }
        let run = simulator.verdict().run;
        assert_eq!(run.failure, None);
        let shown = run.warning.as_ref();
        assert_eq!(
            shown.map(|warning| (warning.causes[0], quoted(&run, warning))),
            cause.map(|cause| (cause, vec![again, ok]))
        );
    }
}

#[test]
fn two_leaders_of_a_term_are_quoted_in_a_pass_and_in_a_failure() {
    for crashes in [false, true] {
        let mut simulator = simulator(&json!({ "requests": 0 }));
        let sent = [
            (3, "request_vote", 1),
            (3, "append", 1),
            (4, "request_vote", 2),
            (3, "append", 2),
            (4, "append", 2),
        ]
        .map(|(node, kind, term)| {
            let id = format!("{node:04X}");
            let message =
                json!({ "src": id, "dst": BROADCAST, "leader": id, "type": kind, "term": term });
            simulator.step(0, Input::Datagram(node, message.to_string().as_bytes()));
            message
        });
        if crashes {
            simulator.step(0, Input::Said(0, &Said::Ended("exit status: 1".into())));
        }
        let run = simulator.verdict().run;
        assert_eq!(run.failure.is_some(), crashes);
        let problem = run.failure.as_ref().or(run.warning.as_ref()).unwrap();
        assert!(quoted(&run, problem).ends_with(&sent[3..]));
        assert!(problem.named_causes().contains(&Cause::KeepsLeading));
    }
}
