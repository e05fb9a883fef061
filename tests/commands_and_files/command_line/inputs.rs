//! Gives each of our inputs to each command that reads one.

use std::fs::{self, File};
use std::path::Path;
use std::process::Output;

use super::grade::CODE;
use crate::program::{self, raftarium_in, stderr, stdout};

const STORY: &str = "replicas: A B C\nA wins\nput x=1 at A\nA sends to B\n> Zoë's \u{1f600}\n";
const TABLE: &str = "a: 1 1 2\nb: 1 1\nc: 1\n";
const EXERCISE: &str = include_str!("../../worlds/lessons/majority.json");
const RECORDING: &str = r#"{"scenario": {"replicas": 3}, "behaviour": 4, "seed": 5, "interventions": [
    {"after_events": 0, "at_us": 0, "action": {"crash": {"replica": 2}}}]}"#;

/// The input follows each command. The first five take whatever can become a run.
const COMMANDS: [&str; 13] = [
    "run",
    "replay",
    "link",
    "export history",
    "shrink",
    "story",
    "figure",
    "course",
    "grade CODES --exercise",
    "grade --exercise EXERCISE",
    "swarm --merge",
    "linearizable",
    "import",
];

struct Sample {
    text: String,
    /// A refusal calls the input by this name.
    what: &'static str,
    is_run: bool,
    /// The further commands that take the input.
    commands: &'static [&'static str],
}

fn run(folder: &Path, command: &str, input: &str) -> Output {
    let arguments: Vec<&str> = command.split(' ').chain([input]).collect();
    raftarium_in(folder, &arguments)
}

fn samples(folder: &Path) -> Vec<Sample> {
    let made = |command: &str, text: &str| {
        fs::write(folder.join("source"), text).unwrap();
        stdout(&run(folder, command, "source")).to_owned()
    };
    let lesson = format!(
        r#"{{"title": "T", "recording": {RECORDING}, "steps": [{{"say": "Look.", "at_us": 0}}]}}"#
    );
    let case = format!(r#"{{"end": {{"events": 9, "at_us": 90000}}, "recording": {RECORDING}}}"#);
    let test_file = r#"{"lifetime": 5, "replicas": 3, "requests": 10, "mix": 0}"#;
    let homework = format!(r#"{{"homework": 1, "code": "{CODE}", "solutions": [[0, "{CODE}"]]}}"#);
    let summary = include_str!("../old_files/campaign.json");
    let (exercise, codes) = (&COMMANDS[8..9], &COMMANDS[9..10]);
    let runs: [(String, _, &[_]); 13] = [
        (
            r#"{"title": "Three", "replicas": 3}"#.into(),
            "a scenario",
            &[],
        ),
        (RECORDING.into(), "a recording", &[]),
        (case, "a recording", &[]),
        (made("link", RECORDING), "the link to a run", codes),
        (made("link", &lesson), "a lesson", &[]),
        (lesson, "a lesson", &[]),
        (EXERCISE.into(), "an exercise", exercise),
        (made("link", EXERCISE), "an exercise", exercise),
        (test_file.into(), "a test file", &["course"]),
        (STORY.into(), "a story", &["story"]),
        (made("story --link", STORY), "a story", &["story"]),
        (TABLE.into(), "a table", &["story", "figure"]),
        (made("story --link", TABLE), "a table", &["story", "figure"]),
    ];
    let others: [(String, _, &[_]); 5] = [
        (format!("Mia: {CODE}\nBen: {CODE}"), "a list", codes),
        (homework, "a student's homework", codes),
        (summary.into(), "the summary", &["swarm --merge"]),
        (made("export jsonl", STORY), "a trace", &["import"]),
        (
            made("export history", STORY),
            "a history",
            &["linearizable", "import"],
        ),
    ];
    let sample = |is_run| {
        move |(text, what, commands)| Sample {
            text,
            what,
            is_run,
            commands,
        }
    };
    (runs.map(sample(true)).into_iter())
        .chain(others.map(sample(false)))
        .collect()
}

#[test]
fn each_command_takes_an_input_or_names_the_command_that_does() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    fs::write(folder.join("CODES"), format!("Mia: {CODE}")).unwrap();
    fs::write(folder.join("EXERCISE"), EXERCISE).unwrap();
    let mut dead_ends = Vec::new();
    for Sample {
        text,
        what,
        is_run,
        commands,
    } in samples(folder)
    {
        let takes = |command: &str| {
            commands.contains(&command) || is_run && COMMANDS[..5].contains(&command)
        };
        // PowerShell saves text as UTF-16, with Windows' line ends.
        let is_link = text.starts_with('#');
        let text = if is_link {
            format!("https://example.org/raft/{text}")
        } else {
            text
        };
        let saved = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        let saved: Vec<u8> = saved.encode_utf16().flat_map(u16::to_le_bytes).collect();
        fs::write(folder.join("saved"), saved).unwrap();
        fs::write(folder.join("plain"), &text).unwrap();
        let input = if is_link { text.trim() } else { "plain" };
        for command in COMMANDS {
            let mut piped = program::command();
            piped.current_dir(folder).args(command.split(' ')).arg("-");
            let piped = piped
                .stdin(File::open(folder.join("saved")).unwrap())
                .output()
                .unwrap();
            let named = run(folder, command, input);
            // The link of a story keeps its line ends.
            if is_run && command != "link" && COMMANDS[..5].contains(&command) {
                assert_eq!(stdout(&piped), stdout(&named), "{command}, {what}");
            }
            for output in [named, piped] {
                let error = stderr(&output);
                let is_advised = |other: &&str| error.contains(&format!("`raftarium {other} "));
                let is_right = match output.status.code() {
                    // The grader tells a student who has handed in the exercise's own link.
                    Some(1) if command == COMMANDS[9] => true,
                    Some(0 | 1) => takes(command) && !output.stdout.is_empty(),
                    Some(2) => {
                        !takes(command)
                            && error.contains(&format!(": this is {what}"))
                            && COMMANDS.into_iter().find(is_advised).is_some_and(takes)
                    }
                    _ => false,
                };
                if !is_right {
                    dead_ends.push(format!("{command}, {what}, {}: {error}", output.status));
                }
            }
        }
        if is_run {
            let link = run(folder, "link", input);
            let link = stdout(&link).trim();
            assert_eq!(stdout(&run(folder, "link", link)).trim(), link, "{what}");
            let digest = |input| {
                let output = run(folder, "run --until 2", input);
                stdout(&output).lines().last().unwrap().to_owned()
            };
            assert_eq!(digest(link), digest(input), "{what}");
        }
    }
    assert!(dead_ends.is_empty(), "{}", dead_ends.join("\n"));
}

#[test]
fn the_run_of_a_story_or_a_table_ends_with_its_logs() {
    let folder = tempfile::tempdir().unwrap();
    for (text, last_indexes) in [(STORY, [1, 1, 0]), (TABLE, [3, 2, 1])] {
        fs::write(folder.path().join("input"), text).unwrap();
        let output = run(folder.path(), "run --json", "input");
        let end: serde_json::Value = stdout(&output).lines().last().unwrap().parse().unwrap();
        let found =
            [0, 1, 2].map(|place| end["view"]["replicas"][place]["log"]["last_index"].clone());
        assert_eq!(found, last_indexes);
    }
}

#[test]
fn an_input_with_two_readings_keeps_the_commands_own_and_gets_a_hint() {
    let folder = tempfile::tempdir().unwrap();
    for (command, text, hint) in [
        ("figure", r#"{"replicas": 3}"#, "`raftarium run input`"),
        (
            "import",
            "S1: 5 6 7\nS2: 5 8\nS3: 5 8\nS2 wins\nS2 sends to S1",
            "`raftarium story input`",
        ),
    ] {
        fs::write(folder.path().join("input"), text).unwrap();
        let output = run(folder.path(), command, "input");
        assert!(
            output.status.success() && stderr(&output).contains(hint),
            "{output:?}"
        );
    }
}

#[test]
fn a_faulty_input_gets_the_error_of_its_own_kind() {
    let folder = tempfile::tempdir().unwrap();
    for (text, error) in [
        (
            "replicas: A B C\nA wisn",
            "Line 2: Did you mean “wins”? “A wisn” is not understood",
        ),
        ("replicas: A B C\nA wins\nB leads", "Line 3: "),
        ("a: 1 1\nb: 1 x\nc: 1", "Line 2: "),
        ("a: 2 1\nb: 1\nc: 1", "cannot occur"),
        ("#story.1.AAAA.000000", "this link is damaged"),
        (r#"{"replicas": 52}"#, "replicas: must be"),
        (
            "0.1 S0 sends to S1\n0.2 S1 wins",
            "`raftarium import` reads logs",
        ),
        (
            "https://example.org/#learn.lesson-3",
            "open it in a browser",
        ),
    ] {
        fs::write(folder.path().join("input"), text).unwrap();
        let output = run(folder.path(), "run", "input");
        assert_eq!(output.status.code(), Some(2), "{text}");
        assert!(stderr(&output).contains(error), "{text}: {output:?}");
    }
    for (input, error) in [
        ("leader-crash", "use `raftarium run leader-crash`"),
        ("story.1.txt", "there is no such file"),
    ] {
        assert!(
            stderr(&run(folder.path(), "story", input)).contains(error),
            "{input}"
        );
    }
}
