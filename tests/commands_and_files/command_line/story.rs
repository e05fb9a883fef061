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
    assert!(printed(&["--out"]).contains(">1. Elected.</text>"));
    assert_eq!(
        raftarium_figures::story::open(&printed(&["--link"])).unwrap(),
        text
    );
}

#[test]
fn a_picture_follows_its_first_line_unless_a_flag_differs() {
    let text = "# lang=zh-CN theme=dark range=2 width=345pt\nbug: longest-log-wins\nreplicas: A B 丙\nA wins\nA -> all";
    let story = file("options.story", text);
    let run = |flags: &str| {
        let start = ["story", story.to_str().unwrap(), "--out", "-"];
        raftarium(
            &start
                .into_iter()
                .chain(flags.split_whitespace())
                .collect::<Vec<_>>(),
        )
    };
    let (written, flagged) = (
        run(""),
        run("--lang en --theme light --range 1-2 --width 16cm --view logs"),
    );
    for part in [
        r#"width="460""#,
        r#"lang="zh-Hans""#,
        "#171e27",
        ">心跳<",
        "B 和丙",
    ] {
        assert!(
            stdout(&written).contains(part) && !stdout(&flagged).contains(part),
            "{part}"
        );
    }
    for part in [r#"width="605""#, ">1. A times out", "A voter"] {
        assert!(
            stdout(&flagged).contains(part) && !stdout(&written).contains(part),
            "{part}"
        );
    }
    for (flags, cause) in [
        ("--range 3", "only 2 steps"),
        ("--range 2-1", "such as 2-4"),
        ("--width 5", "280 to 4000"),
        ("--lang xx", "zh-Hans"),
    ] {
        let output = run(flags);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(cause), "{flags}");
    }
}

#[test]
fn doubts_and_bad_options_go_to_the_terminal_and_not_into_a_picture() {
    let table = file("doubtful.story", "# theme=pink\nLeader: 1 1\nB: 1\nC: 1");
    for command in ["story", "figure"] {
        let output = raftarium(&[command, table.to_str().unwrap(), "--out"]);
        assert_eq!(output.status.code(), Some(0));
        assert!(
            stderr(&output).contains("Line 2") && stderr(&output).contains("write light or dark")
        );
        assert!(stdout(&output).contains(">Leader<") && !stdout(&output).contains("Line 2"));
    }
}

#[test]
fn a_picture_has_answers_only_on_request() {
    let story = "replicas: A B\nA wins\n>\nB crashes\n? A leads\nB restarts\n> Later";
    for (first_line, flags, has_answer, has_note) in [
        ("", "-", false, true),
        ("# quiz", "-", false, true),
        ("# answers quiz", "-", false, true),
        ("", "- --no-answers", false, false),
        ("# answers", "- --no-answers", false, false),
        ("", "- --range 1", false, false),
        ("# answers", "-", true, false),
        ("", "- --answers", true, false),
        ("# quiz", "- --answers", true, false),
    ] {
        let (_, output) = draw(&format!("{first_line}\n{story}"), flags);
        assert!(output.status.success(), "{output:?}");
        for part in [">Yes. ", "Later"] {
            assert_eq!(
                stdout(&output).contains(part),
                has_answer,
                "{first_line} {flags}"
            );
        }
        assert_eq!(stderr(&output).contains("--answers"), has_note);
    }
}

#[test]
fn slides_have_answers_only_on_request_too() {
    let story = "replicas: A B\nA wins\n? A leads";
    for (flags, has_answer) in [("", false), (" --answers", true)] {
        let (folder, output) = draw(story, &format!("s.svg --layout slide{flags}"));
        let read = |name| std::fs::read_to_string(folder.path().join(name)).unwrap();
        let slides: String = stdout(&output).lines().map(read).collect();
        assert!(slides.contains("A leads"));
        assert_eq!(slides.contains(">Yes. "), has_answer);
    }
}

#[test]
fn a_shorter_deck_removes_the_unedited_slides_of_the_earlier_one() {
    let story = format!("{TWO_STEPS}\nput x=2 at A\n> Third");
    let (folder, _) = draw(&story, "s.svg --layout slide");
    let path = |name| folder.path().join(name);
    assert!(path("s-3.svg").exists());
    std::fs::write(path("s-2.svg"), "my drawing").unwrap();
    std::fs::write(path("a.txt"), "replicas: A B\nA wins").unwrap();
    let arguments = ["story", "a.txt", "--out", "s.svg", "--layout", "slide"];
    let output = crate::program::raftarium_in(folder.path(), &arguments);
    assert!(stderr(&output).contains("s-2.svg"));
    assert!(path("s-2.svg").exists() && !path("s-3.svg").exists());
}

#[test]
fn the_json_lists_a_harm_that_breaks_no_property() {
    let text = "bug: ignores-higher-term\nreplicas: A B C\nA wins\nB wins with C\nA -> B";
    let story = file("harmed.story", text);
    let output = raftarium(&["story", story.to_str().unwrap(), "--json"]);
    let report: Value = stdout(&output).parse().unwrap();
    let harm = json!({
        "step": 3, "line": 5, "kind": "stalled", "replicas": ["A"], "index": null,
        "message": "A has heard of term 2, but does not step down.",
    });
    assert_eq!(report["harms"], json!([harm]));
    assert_eq!(report["broken"], json!([]));
}

/// Draws a story in a folder of its own, which is returned too.
fn draw(text: &str, flags: &str) -> (tempfile::TempDir, std::process::Output) {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("a.txt"), text).unwrap();
    std::fs::write(folder.path().join("mine-2.svg"), "my drawing").unwrap();
    let mut arguments = vec!["story", "a.txt", "--out"];
    arguments.extend(flags.split(' '));
    let output = crate::program::raftarium_in(folder.path(), &arguments);
    (folder, output)
}

const TWO_STEPS: &str = "replicas: A B\nA wins\n> First\nput x=1 at A\n> Second";

#[test]
fn each_slide_gets_a_file() {
    for (first_line, flags) in [("", "s.svg --layout slide"), ("# layout=slide", "s.svg")] {
        let (folder, output) = draw(&format!("{first_line}\n{TWO_STEPS}"), flags);
        assert_eq!(stdout(&output), "s-1.svg\ns-2.svg\n");
        let second = std::fs::read_to_string(folder.path().join("s-2.svg")).unwrap();
        assert!(second.contains("Second") && !second.contains("First"));
    }
}

#[test]
fn a_refused_picture_writes_no_file() {
    for (flags, cause) in [
        ("x.pdf", "only SVG"),
        ("x.PNG --layout slide", "only SVG"),
        ("- --layout slide", "each slide needs a file"),
        ("mine.svg --layout slide", "--force"),
        ("x.svg --hide logs", "legend, store or voters"),
    ] {
        let (folder, output) = draw(TWO_STEPS, flags);
        assert_eq!(output.status.code(), Some(2), "{flags}");
        assert!(stderr(&output).contains(cause), "{flags}");
        assert_eq!(folder.path().read_dir().unwrap().count(), 2);
    }
}

#[test]
fn hide_and_print_mean_the_same_as_flags_and_in_the_first_line() {
    let picture = |text: &str, flags: &str| draw(text, flags).1.stdout;
    for option in ["hide=legend,store", "hide=legend,commits", "print=logs"] {
        let flagged = picture(TWO_STEPS, &format!("- --{option}"));
        assert!(flagged == picture(&format!("# {option}\n{TWO_STEPS}"), "-"));
        assert!(flagged != picture(TWO_STEPS, "-"));
    }
}

#[test]
fn a_marked_table_has_commits_and_lifelines_only_if_a_flag_asks() {
    let picture = |flags: &str| draw("A: 1 1\nB: 1 1\nC: 1\nmark C\n", flags).1.stdout;
    let plain = picture("-");
    assert!(plain == picture("- --view logs --hide none,commits"));
    assert!(plain != picture("- --hide none") && plain != picture("- --view lifelines"));
}
