//! Tests the line `mark`: its spellings, its step, and its errors.

use raftarium_figures::story::{Bugs, Painter, PictureOptions, completions, is_story, perform};
use raftarium_sentence::Text;

use super::picture::file;
use super::{played, refused};

/// A has three entries, B has two, and C has none.
const START: &str = "replicas: A B C; A wins; A appends 3 entries; A sends entry 2 to B";

/// Describes the marks of each step.
fn marks(text: &str) -> Vec<String> {
    let story = played(text);
    let mut steps = Vec::new();
    for step in &story.steps {
        steps.push(
            step.marks
                .iter()
                .map(|mark| mark.sentence(&story.names).english())
                .collect(),
        );
    }
    steps
}

#[test]
fn a_mark_rings_replicas_or_entries() {
    for (line, expected) in [
        ("mark C", "Marked: C."),
        ("- Mark c, a and A.", "Marked: A and C."),
        ("spares: D; C crashes; mark all", "Marked: A, B and C."),
        ("mark entry 2", "Marked: entry 2 at A and B."),
        ("mark entry 3 at A # > no words", "Marked: entry 3 at A."),
        (
            "mark C > 5\" <b>: it crashes",
            "Marked “5\" <b>: it crashes”: C.",
        ),
        ("mark C ＞ 落后，（空）", "Marked “落后，（空）”: C."),
    ] {
        assert_eq!(marks(&format!("{START}; {line}; >")), [expected]);
    }
    for range in ["1-3", "1 – 3", "1 to 3", "1..3", "1, 2 and 3"] {
        let story = played(&format!("{START}; mark entries {range} at A; >"));
        assert_eq!(story.steps[0].marks[0].entries, Some((1, 3)), "{range}");
    }
}

#[test]
fn a_mark_belongs_to_one_step() {
    const MARKED: &str = "Marked: C.";
    for (lines, expected) in [
        ("mark C; > 1; B crashes; > 2", [MARKED, ""]),
        ("> 1; mark C; B crashes; > 2", [MARKED, ""]),
        ("> 1; mark C; A leads; > 2", ["", MARKED]),
        ("> 1; B crashes; mark C; A crashes", ["", MARKED]),
        ("? A leads; mark C; > 1; B crashes", [MARKED, ""]),
        ("mark C; B crashes", [MARKED, ""]),
        ("begin here; mark C; B crashes", [MARKED, ""]),
    ] {
        assert_eq!(
            marks(&format!("replicas: A B C; A wins; {lines}")),
            expected,
            "{lines}"
        );
    }
}

#[test]
fn a_wrong_mark_is_an_error_that_names_its_cause() {
    for (lines, cause) in [
        ("mark D", "no replica “D”"),
        ("mark", "Write a mark such as"),
        ("makr A", "Did you mean “mark”?"),
        ("mark entry 2 at", "Write a mark such as"),
        ("mark entries 1 3", "Write a mark such as"),
        ("mark entry 0", "count from 1"),
        ("mark entries 3-2", "lower index"),
        ("mark entry 4", "No log has an entry 4"),
        ("mark entries 1-3 at A B", "B has no entry 3"),
        ("mark entry 1 at all", "C has no entry 1"),
        (
            "A takes a snapshot; mark entries 2-3 at A",
            "replaced entry 2 with a snapshot",
        ),
        (
            "mark entry 1; A takes a snapshot",
            "an entry of A that is marked",
        ),
        (
            "mark entry 3; B wins; B appends; B -> A",
            "an entry of A that is marked",
        ),
        (&["mark A"; 9].join("; "), "at most 8 marks"),
        (&format!("mark A > {}", "x".repeat(81)), "at most 80"),
    ] {
        let error = refused(&format!(">; {START}; {lines}"));
        assert!(error.contains(cause), "{lines}: {error}");
    }
    assert!(refused("first index: 3; A: 1; mark entry 2 at A").contains("from index 3"));
}

#[test]
fn a_mark_appears_only_with_the_answer() {
    for lines in [
        "mark B > SECRET; ? entry 2 is committed",
        "? A leads; mark entry 2 > SECRET",
    ] {
        let story = played(&format!("{START}; {lines}"));
        let file = |story, answers| {
            let options = PictureOptions {
                answers,
                ..PictureOptions::default()
            };
            Painter::new(story, &options, &Text::english)
                .file()
                .unwrap()
        };
        let mut unmarked = story.clone();
        unmarked.steps[0].marks.clear();
        assert_eq!(file(&story, false), file(&unmarked, false));
        assert!(file(&story, true).contains("SECRET"));
    }
}

#[test]
fn a_mark_that_needs_the_bug_does_not_stop_the_story_without_it() {
    let text = "bug: votes-twice\nreplicas: A B C\nA C time out\nA asks B\nC asks B\nput x=1 at C\nmark entry 1 at C";
    played(text);
    assert_eq!(perform(text, Bugs::Off).error, None);
}

#[test]
fn a_mark_can_directly_follow_the_names_or_a_table() {
    for text in [
        "replicas: 1 2 3; mark 1",
        "A: 1; B: 1; mark A",
        "replicas: A B; A: 1; B: 1; mark A > term: 1",
        "A: 1; B: 1; mark A > note: it lags",
        "S1 1; S2 1; mark S1",
        "1: 1; 2: 1; mark 1 > first",
        "S1 1; S2 1; mark entry 1 at S1 S2; S1 wins",
    ] {
        assert!(is_story(&text.replace("; ", "\n")), "{text}");
        assert_eq!(played(text).steps[0].marks.len(), 1, "{text}");
    }
}

#[test]
fn a_valid_row_stays_a_row_if_its_name_looks_like_a_mark() {
    for table in [
        "mark A > x: 1 1; A: 1; B: 1",
        "A: 1; mark A > x: 1 1; B: 1",
        "A: 1; B: 1; mark A > x: 1 1",
    ] {
        assert!(!is_story(&table.replace("; ", "\n")), "{table}");
        let story = played(&format!("{table}; B times out"));
        assert_eq!(story.names.len(), 3, "{table}");
    }
}

#[test]
fn a_replica_may_be_named_like_a_word_of_marks_and_set_ups() {
    for name in ["mark", "Mark", "begin", "here", "can", "win", "safe"] {
        for start in [
            "replicas: @ B C",
            "@: 1; B: 1; C: 1",
            "B 1; C 1; @ 1; spares: D",
        ] {
            let text = format!("{start}; @ wins; @ appends @; @ -> B; @ leads; @ B crash")
                .replace('@', name);
            assert_eq!(marks(&text).concat(), "", "{text}");
            assert_eq!(
                marks(&format!("{text}; begin here; mark {name}")),
                [format!("Marked: {name}.")]
            );
        }
        assert!(!is_story(&format!("{name} 1 1\nB 1")), "{name}");
    }
    // These two words are headings in a table, so only `replicas:` can name them.
    assert_eq!(
        marks("replicas: start entry; start wins; mark entry start"),
        ["Marked: start and entry."]
    );
}

#[test]
fn the_editor_completes_marks_and_set_ups() {
    for (typed, offered) in [
        ("ma", "mark "),
        ("mark e", "mark entry "),
        ("mark entries 1-2 at ", "mark entries 1-2 at B"),
        ("beg", "begin here"),
        ("? B ca", "? B can win"),
    ] {
        let lines = completions(&format!("replicas: A B\n{typed}"));
        assert!(lines.iter().any(|line| line == offered), "{lines:?}");
    }
}

#[test]
fn rings_do_not_shorten_a_configuration_on_a_phone() {
    let story = played(
        "replicas: S1 S2 S3; spares: S4 S5; S1 wins; S1 appends; S1 sends to all; begin here
        S1 adds S4 S5 and removes S1; S1 sends to S2 S4 S5; mark S4 S5 > catching up; > Learners
        S1 sends to S2 S4; mark entry 3 > joint; > Both
        S1 sends to all; mark S1 > steps down; > Done",
    );
    let whole_labels = |width| file(&story, width).matches(">old,new<").count();
    assert!(whole_labels(760) > 0);
    assert_eq!(whole_labels(360), whole_labels(760));
}
