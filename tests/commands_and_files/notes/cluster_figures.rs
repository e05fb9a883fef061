//! Tests the check of a cluster's captions and actions, which the guide and the element use too.

use raftarium_runs::findings::{Showing, attribute_warning, check};
use raftarium_sentence::Text;
use raftarium_sim::scenario::{demonstrations, shipped};
use serde_json::{Value, json};

use super::{FALSE_CLAIM, Notes, STORY, findings, story};
use crate::program::{raftarium_in, stdout};

const NARRATED: Showing = Showing {
    seed: None,
    may_seed_differ: false,
    is_guided: false,
};
const GUIDED: Showing = Showing {
    is_guided: true,
    ..NARRATED
};

/// R1 wins at once. Each step gets a text.
fn figure(mut steps: Value, actions: &[Value]) -> Value {
    for step in steps.as_array_mut().unwrap() {
        step["say"] = "A caption.".into();
    }
    let start = json!({ "at_us": 0, "do": { "time_out": { "replica": 1 } } });
    let actions = [&[start], actions].concat();
    json!({ "seed": 1, "replicas": 3, "story": steps, "actions": actions })
}

fn never_comes() -> Value {
    figure(
        json!([{ "on": "leader_elected" }, { "on": "log_truncated" }, {}]),
        &[],
    )
}

fn as_lesson(mut scenario: Value) -> Value {
    let steps = scenario.as_object_mut().unwrap().remove("story");
    json!({ "title": "Mine", "recording": { "scenario": scenario, "seed": 1, "behaviour": 5 }, "steps": steps })
}

/// Returns the key of each finding's first sentence, with the steps of a mistake.
fn keys(document: &Value, showing: Showing) -> Vec<String> {
    fn key(text: &Text) -> &'static str {
        match text {
            Text::Sentence(template, _) => template.key().trim_start_matches("findings."),
            Text::List(_, sentences) => key(&sentences[0]),
            other => panic!("{other:?}"),
        }
    }
    let findings = check(&document.to_string(), showing).unwrap();
    let described = findings.iter().map(|finding| {
        if finding.is_mistake {
            format!("{} {:?}", key(&finding.text), finding.steps)
        } else {
            format!("{} warning", key(&finding.text))
        }
    });
    described.collect()
}

fn tag(attributes: &str, document: &Value) -> String {
    format!("<raft-cluster {attributes} scenario='{document}'></raft-cluster>\n")
}

#[test]
fn a_caption_whose_event_never_comes_is_one_mistake() {
    for showing in [NARRATED, GUIDED] {
        assert_eq!(keys(&never_comes(), showing), ["step_without_event 1..3"]);
    }
    let arrival = json!({ "arrived": { "kind": "append_entries", "from": 2, "to": 3 } });
    let wrong = figure(json!([{ "on": arrival }]), &[]).to_string();
    let message = check(&wrong, NARRATED).unwrap()[0].text.english();
    assert!(
        message.contains("kind: append_entries, from: 2, to: 3"),
        "{message}"
    );
}

#[test]
fn a_caption_that_never_comes_is_reported_with_the_times_of_the_earlier_ones() {
    let steps = json!([{}, { "at_us": 250_000 }, { "on": "log_truncated" }]);
    let found = check(&figure(steps, &[]).to_string(), NARRATED).unwrap();
    let message = found[0].text.english();
    assert!(
        message.contains("; step 2 was reached at 0.25"),
        "{message}"
    );
    assert!(!message.contains("step 3 was reached"), "{message}");
}

#[test]
fn a_caption_is_too_late_only_in_the_guide() {
    let crash = json!({ "at_us": 70_000_000, "do": { "crash": { "replica": 1 } } });
    let timed = figure(json!([{ "at_us": 70_000_000 }]), &[]);
    let after_action = figure(
        json!([{ "on": "leader_elected" }, { "on": "leader_elected" }]),
        &[crash],
    );
    assert_eq!(keys(&timed, GUIDED), ["step_too_late 0..1"]);
    assert_eq!(keys(&after_action, GUIDED), ["step_without_event 1..2"]);
    let after_a_day = figure(json!([{ "at_us": 86_400_000_000_u64 }]), &[]);
    for late in [timed, after_action, after_a_day] {
        assert_eq!(keys(&late, NARRATED), [""; 0]);
    }
    let skipped = figure(json!([{ "from_us": 69_000_000, "at_us": 70_000_000 }]), &[]);
    assert_eq!(keys(&as_lesson(skipped), GUIDED), [""; 0]);
}

#[test]
fn an_event_beyond_the_bound_is_reported_as_not_checked() {
    let distant = figure(
        json!([{ "at_us": 86_400_000_000_u64, "on": "committed" }]),
        &[],
    );
    assert_eq!(keys(&distant, NARRATED), ["too_long warning"]);
}

#[test]
fn a_false_claim_and_a_caption_after_the_stop_are_mistakes() {
    let steps = [3, 1].map(|leader| json!({ "at_us": 100_000, "so": { "leader": leader } }));
    let lesson = as_lesson(figure(json!(steps), &[]));
    assert_eq!(keys(&lesson, NARRATED), ["step_is_false 0..1"]);
    let mut flawed = figure(json!([{}, { "at_us": 100_000 }]), &[]);
    flawed["flaw"] = "vote-not-persisted".into();
    assert_eq!(keys(&flawed, NARRATED), ["step_after_stop 1..2"]);
}

#[test]
fn only_an_action_for_a_missing_client_is_a_mistake() {
    let with = |action| figure(json!([{}]), &[json!({ "at_us": 500_000, "do": action })]);
    let get = json!({ "get": { "key": "x" } });
    for action in [
        json!({ "request": { "client": 5, "operation": get } }),
        json!({ "mislead": { "client": 5, "replica": 1 } }),
        json!({ "leave": { "client": 5 } }),
    ] {
        assert_eq!(keys(&with(action), NARRATED), ["no_such_client 0..1"]);
    }
    let refused = with(json!({ "restart": { "replica": 1 } }));
    assert_eq!(keys(&refused, NARRATED), ["action_refused warning"]);
    assert_eq!(findings("a.html", tag("", &refused), 0), ["1 warning"]);
}

#[test]
fn only_a_seed_that_every_reader_gets_can_show_a_mistake() {
    let other_seed = Showing {
        seed: Some(2),
        ..NARRATED
    };
    assert_eq!(keys(&never_comes(), other_seed), [""; 0]);
    let mut without_seed = never_comes();
    without_seed["seed"] = Value::Null;
    let mut with_students_seed = as_lesson(never_comes());
    with_students_seed["own_seed"] = true.into();
    let random_seed = Showing {
        may_seed_differ: true,
        ..other_seed
    };
    for showing in [NARRATED, random_seed] {
        assert_eq!(keys(&without_seed, showing), ["step_without_event warning"]);
    }
    assert_eq!(keys(&without_seed, other_seed), ["step_without_event 1..3"]);
    let page = tag("seed=7", &without_seed) + &tag("", &without_seed);
    assert_eq!(findings("a.md", page, 1), ["1 error", "2 warning"]);
    assert_eq!(
        keys(&with_students_seed, GUIDED),
        ["step_without_event warning"]
    );
}

#[test]
fn no_built_in_scenario_has_a_mistake() {
    for scenario in shipped().iter().chain(demonstrations()) {
        let mut findings = check(scenario.json(), GUIDED).unwrap();
        findings.retain(|finding| finding.is_mistake);
        assert_eq!(findings, [], "{}", scenario.name);
    }
}

#[test]
fn a_mistake_in_a_tag_or_in_its_file_is_an_error() {
    assert_eq!(findings("a.md", tag("", &never_comes()), 1), ["1 error"]);
    let notes = Notes::with("a.md", "<raft-cluster src=a.json></raft-cluster>");
    notes.write("a.json", never_comes().to_string());
    assert!(stdout(&notes.run("a.md", 1)).starts_with("a.md:1: error: a.json: Step 2 "));
}

#[test]
fn a_link_with_actions_is_checked_like_its_recording() {
    let crash = json!({ "after_events": 0, "at_us": 0, "action": { "crash": { "replica": 2 } } });
    for (event, status) in [("log_truncated", 1), ("leader_elected", 0)] {
        let scenario = figure(json!([{ "on": event }]), &[]);
        let recording =
            json!({ "behaviour": 5, "seed": 1, "scenario": scenario, "interventions": [crash] });
        let notes = Notes::with("run.json", recording.to_string());
        let made = raftarium_in(&notes.0, &["link", "run.json"]);
        let link = format!("link=\"{}\"", stdout(&made).trim());
        let [of_file, of_link] = ["src=run.json", &link].map(|source| {
            notes.write("a.md", format!("<raft-cluster {source}></raft-cluster>"));
            stdout(&notes.run("a.md", status)).replace("run.json: ", "")
        });
        assert_eq!(of_link, of_file);
    }
}

#[test]
fn a_tag_is_checked_as_it_is_shown() {
    let late = figure(json!([{ "at_us": 70_000_000 }]), &[]);
    let page = [
        tag("level=steps", &late),
        tag("parts=guide", &late),
        tag("", &as_lesson(late.clone())),
        tag("parts=ring", &as_lesson(late)),
        tag("seed=2", &never_comes()),
    ];
    assert_eq!(findings("a.html", page.concat(), 1), ["2 error", "3 error"]);
}

#[test]
fn a_field_in_place_of_an_attribute_gets_its_right_spelling() {
    for (attribute, value, json) in [
        ("replicas", "3", r#"{"replicas": 3}"#),
        ("flaw", "votes-twice", r#"{"flaw": "votes-twice"}"#),
        ("stopped-by", "[]", r#"{"stopped_by": []}"#),
        (
            "candidates_catch_up",
            "",
            r#"{"candidates_catch_up": true}"#,
        ),
    ] {
        let warning = attribute_warning(attribute, value).unwrap();
        assert!(warning.contains(&format!("scenario='{json}'")), "{warning}");
    }
    let page = "<raft-cluster replicas=3 title=Mine seed=1></raft-cluster>";
    assert_eq!(findings("a.html", page, 0), ["1 warning"]);
}

#[test]
fn a_misspelt_attribute_and_typographic_quotes_get_their_right_spelling() {
    for (attribute, value, meant) in [
        ("scenaro", "failover", "`scenario`"),
        ("pause", "", "`paused`"),
        ("levle", "steps", "`level`"),
        ("scenario", "“failover”", "scenario=\"failover\""),
        ("parts", "“ring", "parts=\"…\""),
    ] {
        let warning = attribute_warning(attribute, value).expect(attribute);
        assert!(warning.contains(meant), "{warning}");
    }
    let others = "part slot style class id dir is inert hidden popover role title label width name :scenario data-poster";
    for attribute in others.split(' ') {
        assert_eq!(attribute_warning(attribute, "“a”"), None);
    }
    let page = "<raft-cluster scenaro=failover part=figure></raft-cluster>";
    assert_eq!(findings("a.html", page, 0), ["1 warning"]);
}

#[test]
fn the_tags_in_a_block_of_raw_html_are_checked() {
    let tags = tag("", &never_comes()) + &format!("<raft-story>\n{FALSE_CLAIM}</raft-story>\n");
    for (opening, closing) in [
        ("\n```{raw} html", "```"),
        ("\n```{=html}", "```"),
        ("````{note}\n```{raw} html", "```\n````"),
    ] {
        let page = format!("{opening}\n{tags}{closing}\n");
        assert_eq!(
            findings("a.md", page, 1),
            ["3 error", "7 error"],
            "{opening}"
        );
    }
    let examples = format!("```html\n{tags}```\n\n```{{raw}} latex\n{tags}```\n") + &story(STORY);
    assert_eq!(findings("a.md", examples, 0), [""; 0]);
}

#[test]
fn files_of_restructured_text_get_one_warning() {
    let notes = Notes::with("docs/a.md", story(STORY));
    for name in ["docs/b.rst", "docs/c.rst"] {
        notes.write(name, "Text");
    }
    let output = notes.run("docs", 0);
    assert_eq!(stdout(&output).matches(".rst: warning: ").count(), 1);
}
