//! Tests reading and writing links, recordings and exports.

use raftarium_runs::lesson::Lesson;
use raftarium_sim::BEHAVIOUR;

use super::{file, raftarium, stderr, stdout};

#[test]
fn a_link_has_the_address_of_the_page_and_keeps_its_seed() {
    let text = r#"{ "scenario": { "title": "Three", "replicas": 3 }, "seed": 5, "interventions": [
        { "after_events": 0, "at_us": 0, "action": { "crash": { "replica": 2 } } } ] }"#;
    let recording = file("to-be-linked.json", text);
    let recording = recording.to_str().expect("a plain path");
    let link = |arguments: &[&str]| {
        let printed = raftarium(arguments);
        assert_eq!(printed.status.code(), Some(0), "{}", stderr(&printed));
        stdout(&printed).trim().to_owned()
    };
    let page = "https://example.org/raftarium/?theme=dark#top";
    let address = link(&["link", recording, "--page", page]);
    let fragment = link(&["link", recording]);
    assert!(
        fragment.starts_with("#run.1.") && fragment.len() < 80,
        "{fragment}"
    );
    let whole = format!("https://example.org/raftarium/?theme=dark{fragment}");
    assert_eq!(address, whole);
    let run = raftarium(&["run", &address, "--until", "1"]);
    let told = stdout(&run);
    assert!(told.starts_with("Three (seed 5)\n"), "{told}");
    assert!(told.contains("R2 crashed, "), "{told}");
    let other = raftarium(&["run", &fragment, "--seed", "6"]);
    assert_eq!(other.status.code(), Some(2));
    assert!(stderr(&other).contains("only with the original seed, which is 5"));

    let shipped = link(&["link", "--shipped", "bridge", "--seed", "9"]);
    let run = raftarium(&["run", &shipped, "--until", "2"]);
    let named = raftarium(&["run", "--shipped", "bridge", "--seed", "9", "--until", "2"]);
    assert_eq!(stdout(&run), stdout(&named));
}

#[test]
fn the_link_of_an_exercise_has_its_task_and_no_solution() {
    let text = include_str!("../../worlds/lessons/majority.json");
    let exercise = Lesson::from_json(text).expect("it is valid");
    let path = file("exercise-to-be-linked.json", text);
    let output = raftarium(&["link", path.to_str().expect("a plain path")]);
    let printed = stdout(&output);
    let link = printed.trim();
    assert!(link.starts_with("#exercise.1."), "{link}");
    let opened = Lesson::read(link).expect("it is an exercise");
    assert_eq!(opened.steps, exercise.without_solutions().steps);
    assert_ne!(opened.steps, exercise.steps);
    assert_eq!(stdout(&raftarium(&["link", &format!("{link}.")])), printed);
}

#[test]
fn a_bad_link_is_told_in_a_line() {
    let long = format!("#run.1.{}", "A".repeat(7_000));
    for (link, said) in [
        (long.as_str(), "the end of this link is missing"),
        ("#run.1.AAAA.000000", "this link is damaged"),
        (
            "#run.77.AAAA",
            "made by a newer version of Raftarium: its format is 77",
        ),
    ] {
        for subcommand in ["run", "replay", "link", "shrink"] {
            let told = raftarium(&[subcommand, link]);
            assert_eq!(told.status.code(), Some(2), "{subcommand}");
            let error = stderr(&told);
            assert!(error.contains(said), "{error}");
            assert!(error.len() < 250 && error.lines().count() == 1, "{error}");
        }
    }
    let many: Vec<String> = (0..3_000u64)
        .map(|number| {
            let at_us = number * (number % 977);
            format!(
                r#"{{"after_events": {}, "at_us": {}, "action": {{"deliver": {{"message": {at_us}}}}}}}"#,
                number * 3 + number % 3,
                number * 1_000_003,
            )
        })
        .collect();
    let text = format!(
        r#"{{ "scenario": {{}}, "seed": 5, "interventions": [{}] }}"#,
        many.join(",")
    );
    let recording = file("too-long-for-a-link.json", &text);
    let told = raftarium(&["link", recording.to_str().expect("a plain path")]);
    assert_eq!(told.status.code(), Some(2));
    assert!(stderr(&told).contains("it is too large for a link; share the file itself"));
}

/// The digests in a recording reveal when the replay begins to differ, whichever version made the recording.
#[test]
fn a_replay_tells_from_when_on_it_goes_differently() {
    let recording = |digests: &str| {
        format!(
            r#"{{ "format": 2, "behaviour": {BEHAVIOUR}, "scenario": {{ "replicas": 3 }}, "seed": 5,
                "digests": {digests}, "shown": {{ "branch": 0, "events": 3, "at_us": 20000 }},
                "interventions": [
                    {{ "after_events": 0, "at_us": 0, "action": {{ "crash": {{ "replica": 2 }} }} }},
                    {{ "after_events": 1, "at_us": 0, "action": {{ "heal_all": {{}} }} }} ] }}"#
        )
    };
    let replayed = |name: &str, text: &str| {
        let file = file(name, text);
        let replayed = raftarium(&["replay", file.to_str().expect("a plain path"), "--json"]);
        assert_eq!(replayed.status.code(), Some(0), "{}", stderr(&replayed));
        serde_json::from_str::<serde_json::Value>(stdout(&replayed)).expect("it is JSON")
    };
    let unknown = replayed("without-digests.json", &recording("[]"));
    assert_eq!(unknown["differs_from_us"], serde_json::Value::Null);
    assert_eq!(unknown["events"], 3);
    let wrong = replayed("other-digests.json", &recording("[1, 2]"));
    assert_eq!(wrong["differs_from_us"], 0);
    let file = file("other-digests.json", &recording("[1, 2]"));
    let told = raftarium(&["replay", file.to_str().expect("a plain path")]);
    let said = "made by another version of Raftarium, or by hand: the run differs from 0.000";
    assert!(stdout(&told).contains(said), "{}", stdout(&told));
}

/// Exports can be read back, and an error for contradictory options names the option.
#[test]
fn a_run_is_exported_for_other_tools() {
    let export = |arguments: &[&str]| raftarium(&[&["export"], arguments].concat());
    let shipped = ["--shipped", "reads-without-round"];
    for (format, says) in [
        ("jsonl", "{\"beginning\":"),
        ("chrome", "{\"displayTimeUnit\":"),
        ("shiviz", "R1 {\"R1\":1}\n"),
        ("mermaid", "sequenceDiagram\n"),
        ("svg", "<svg xmlns="),
        ("tla", "---- MODULE RaftariumTrace ----\n"),
        ("history", "{\"initial\":null}\n"),
    ] {
        let exported = export(&[&[format], &shipped[..]].concat());
        assert_eq!(exported.status.code(), Some(0), "{}", stderr(&exported));
        assert!(stdout(&exported).starts_with(says), "{format}");
    }
    let exported = export(&[&["history"], &shipped[..]].concat());
    let history = file("exported.jsonl", stdout(&exported));
    let judged = raftarium(&["linearizable", history.to_str().expect("a path")]);
    assert_eq!(judged.status.code(), Some(1), "{}", stderr(&judged));

    let crash = ["--shipped", "leader-crash"];
    for (arguments, says) in [
        (
            &["svg", "--from", "2", "--until", "2"][..],
            "--until: it must be later than --from, 2.000000 s",
        ),
        (&["history", "--from", "1"], "--from: a history must begin"),
        (
            &["tla", "--theme", "dark"],
            "--theme: it applies only to the format svg",
        ),
        (&["jsonl", "--until", "soon"], "--until"),
        (&["pdf"], "pdf"),
    ] {
        let refused = export(&[arguments, &crash[..]].concat());
        assert_eq!(refused.status.code(), Some(2), "{arguments:?}");
        assert!(stderr(&refused).contains(says), "{}", stderr(&refused));
    }
    let over = export(&[&["svg", "--from", "8"], &shipped[..]].concat());
    assert_eq!(over.status.code(), Some(0), "{}", stderr(&over));
}

/// A truncated export is signalled by the exit status and by a message. A history is never truncated, because
/// checking a partial history would prove less than it seems to.
#[test]
fn an_export_that_is_not_whole_says_so() {
    let export = |format: &str, more: &[&str]| {
        let crash = ["export", format, "--shipped", "leader-crash"];
        raftarium(&[&crash[..], more].concat())
    };
    let little = &["--happenings-max", "1000"][..];
    for format in ["jsonl", "chrome", "shiviz", "svg", "tla"] {
        let whole = export(format, &[]);
        assert_eq!(whole.status.code(), Some(0), "{format}: {}", stderr(&whole));
        let cut = export(format, little);
        assert_eq!(cut.status.code(), Some(3), "{format}");
        let said = stderr(&cut).to_owned();
        assert!(
            said.contains(" s on: there are more than 1000 events"),
            "{said}"
        );
        assert!(stdout(&cut).len() < stdout(&whole).len(), "{format}");
    }
    let drawn = export("mermaid", &[]);
    assert_eq!(drawn.status.code(), Some(0));
    assert!(
        stderr(&drawn).contains("the end is left out, from 1."),
        "{}",
        stderr(&drawn)
    );
    let history = export("history", little);
    assert_eq!(history.status.code(), Some(0), "{}", stderr(&history));
    assert_eq!(stdout(&history), stdout(&export("history", &[])));
    assert_eq!(stderr(&history), "");
}
