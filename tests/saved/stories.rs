//! Stories, runs that were taken over from them, and a run with rules, as commit bc2af024 saved them. Each has a file
//! and a link, and `printed.jsonl` has what that commit printed for both, except for sentences. Version 0.6.0
//! saved the stories from `figure-11` on, and the folder `0.6.0`. Commit ec922bae saved the run `fixes`.

use std::fs::read_to_string;

use raftarium_figures::story;
use raftarium_runs::document::Document;
use serde_json::Value;

use crate::program::{raftarium, raftarium_in, stderr};
use crate::tables::covers;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved/files");

/// Returns the path of each saved item without its extension, and what was printed for it.
fn saved_in(folder: &str) -> Vec<(String, Value)> {
    let lines = read_to_string(format!("{FOLDER}/{folder}/printed.jsonl")).expect("it is there");
    let item = |line| {
        let saved: Value = serde_json::from_str(line).expect("it is JSON");
        let name = saved["name"].as_str().expect("it has a name");
        (
            format!("{FOLDER}/{folder}/{name}"),
            saved["printed"].clone(),
        )
    };
    lines.lines().map(item).collect()
}

fn assert_prints(command: &str, file: &str, earlier: &Value) {
    let output = raftarium(&[command, "--json", file]);
    let printed = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{file}: {}", stderr(&output)));
    assert!(covers(&printed, earlier), "{file}\n{earlier}\n{printed}");
}

#[test]
fn stories_have_the_same_results_and_their_links_hold_the_whole_text() {
    let stories = saved_in("stories");
    assert_eq!(stories.len(), 11);
    for (path, printed) in stories {
        let [file, link] = ["txt", "link"].map(|extension| format!("{path}.{extension}"));
        assert_prints("story", &file, &printed);
        let linked = story::open(&read_to_string(link).unwrap()).unwrap();
        assert_eq!(linked, read_to_string(file).unwrap());
    }
}

#[test]
fn runs_with_rules_replay_exactly_from_their_files_and_links() {
    let runs = saved_in("with-rules");
    assert_eq!(runs.len(), 4);
    for (path, printed) in runs {
        let [file, link] = ["json", "link"].map(|extension| {
            let file = format!("{path}.{extension}");
            assert_prints("replay", &file, &printed);
            let document = Document::read(&read_to_string(file).unwrap()).unwrap();
            let run = document.into_recording().unwrap();
            assert!(!run.scenario.rules.is_empty(), "{path}");
            // `replay` ends at a bug's first failure, but the page goes on to the saved moment.
            let shown = run.shown.expect("the page saves its moment");
            let world = run.replay(shown.events).unwrap();
            assert!(shown.digest.is_some() && shown.is_as_shown(&world));
            (run.scenario.rules, run.interventions, shown)
        });
        assert_eq!(file, link, "{path}");
    }
}

#[test]
fn notes_exercises_with_rules_and_runs_of_stories_have_the_same_results() {
    for line in include_str!("files/0.6.0/commands.jsonl").lines() {
        let saved: Value = serde_json::from_str(line).expect("it is JSON");
        let command = saved["command"].as_str().expect("it has a command");
        let arguments: Vec<&str> = command.split(' ').collect();
        let output = raftarium_in(format!("{FOLDER}/0.6.0"), &arguments);
        let printed = serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|_| panic!("{command}: {}", stderr(&output)));
        assert!(covers(&printed, &saved["printed"]), "{line}\n{printed}");
    }
}

#[test]
fn each_way_to_give_up_a_handover_still_plays() {
    let earlier = serde_json::json!({ "error": null, "logs": { "A": [1], "B": [1], "C": [] } });
    assert_prints(
        "story",
        &format!("{FOLDER}/stories/handovers.txt"),
        &earlier,
    );
}

#[test]
fn marks_and_a_set_up_keep_their_steps() {
    let marks = serde_json::json!([
        { "step": 1, "replicas": ["A", "B"], "entries": { "first": 1, "last": 2 }, "words": "2 of 3" },
        { "step": 1, "replicas": ["C"], "entries": null, "words": "" },
        { "step": 2, "replicas": ["A", "B"], "entries": { "first": 2, "last": 2 } },
        { "step": 2, "replicas": ["A", "B", "C"] },
    ]);
    let earlier = serde_json::json!({ "error": null, "doubts": [], "marks": marks });
    for file in ["stories/marks.txt", "0.7.0/marks.link"] {
        assert_prints("story", &format!("{FOLDER}/{file}"), &earlier);
    }
}
