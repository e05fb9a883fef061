//! Tests the completion of lines, and the suggestions for typing errors.

use raftarium_figures::story::{check_syntax, completions};

const START: &str = "replicas: S1 S2 \"New York\"\nspares: Berlin\n";

#[test]
fn a_line_continues_with_names_and_the_phrases_of_the_grammar() {
    for (typed, expected) in [
        ("S1 ti", &["S1 times out"][..]),
        ("S1 han", &["S1 hands over to "]),
        ("S1 adds b", &["S1 adds Berlin"]),
        ("S1 sings\nput x=1 at n", &["put x=1 at \"New York\""]),
        (
            "S1 -> S2, re",
            &["S1 -> S2, reply lost", "S1 -> S2, reply delayed"],
        ),
        ("? S1 l", &["? S1 leads"]),
        ("bug: longest", &["bug: longest-log-wins"]),
        ("pre", &["pre-vote: yes"]),
        ("S1 reboots", &[]),
        ("> S1 w", &[]),
        ("# S", &[]),
    ] {
        assert_eq!(completions(&format!("{START}{typed}")), expected, "{typed}");
    }
}

#[test]
fn a_typing_error_names_the_nearest_word_that_fits() {
    for (line, word) in [
        ("S1 wisn", Some("wins")),
        ("S1 sends to Berln", Some("Berlin")),
        ("S1 sends to S2, delayd", Some("delayed")),
        ("? entry 1 is comitted", Some("committed")),
        ("bug: vote-twice", Some("votes-twice")),
        ("check-qourum: yes", Some("check-quorum")),
        ("S3 wins", None),
        ("S1 explodes", None),
    ] {
        let message = check_syntax(&format!("{START}{line}")).unwrap_err().message;
        let suggested = message
            .split_once("Did you mean “")
            .and_then(|(_, rest)| rest.split('”').next());
        assert_eq!(suggested, word, "{message}");
    }
}
