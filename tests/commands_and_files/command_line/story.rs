//! `raftarium story`. `tests/authoring` tests the stories themselves.

use serde_json::{Value, json};

use super::file;
use crate::program::{raftarium, stderr, stdout};

#[test]
fn the_status_and_the_json_say_how_far_a_story_plays() {
    let logs = json!({"A": [1], "B": [], "C": []});
    for (last, status, logs, is_broken) in [
        ("A leads", 0, &logs, false),
        ("bug: vote-not-persisted", 0, &logs, true),
        ("B leads", 1, &logs, false),
        ("B sings", 2, &json!({}), false),
    ] {
        let story = file(
            "status.story",
            &format!("replicas: A B C\nA wins\nput x=1 at A\n{last}"),
        );
        let output = raftarium(&["story", story.to_str().unwrap(), "--json"]);
        assert_eq!(output.status.code(), Some(status), "{last}");
        assert_eq!(stderr(&output).contains("line 4: "), status > 0);
        let report: Value = stdout(&output).parse().unwrap();
        assert_eq!(report["logs"], *logs);
        assert_eq!(report["broken"] != json!([]), is_broken);
        assert_eq!(report["error"]["line"].as_u64(), (status > 0).then_some(4));
    }
}

#[test]
fn a_story_gives_sentences_a_picture_and_a_link() {
    let text = "replicas: A B C\nA wins\n> Elected.";
    let story = file("elected.story", text);
    let printed = |flags: &[&str]| {
        stdout(&raftarium(
            &[&["story", story.to_str().unwrap()], flags].concat(),
        ))
        .to_owned()
    };
    assert!(printed(&[]).contains("A becomes the leader of term 1."));
    assert!(printed(&["--svg"]).contains(">1. Elected.</text>"));
    assert_eq!(raftarium::story::open(&printed(&["--link"])).unwrap(), text);
}
