//! Checks that the manual's commands work as printed. Commands of the command line are run with the files
//! that the pages mention, and each must end with its expected status. For other commands, the programs and files that they name must exist.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use super::root;
use crate::example::example;
use crate::program::{self, stderr, stdout};

/// The beginnings of a command that runs the command line.
const OURS: [&str; 3] = ["raftarium ", "cargo run -- ", "cargo run --release -- "];

/// Commands that need a browser, a network or minutes, or change the checkout.
const NOT_RUN: &[&str] = &[
    "cargo bench ",
    "cargo check ",
    "cargo mutants ",
    "cargo run --example http_store",
    "cargo test ",
    "cargo xtask ",
    "curl ",
    "git ",
    "node ",
    "npx ",
    "rustup ",
];

/// Arguments that would take minutes or leave the result to chance, each with its replacement.
const SHORTER: &[(&str, &str)] = &[
    ("--seeds 1..10001", "--seeds 1..4"),
    ("--seeds 1..301", "--seeds 92..301"),
    ("shrink --seed 93", "shrink --worlds 1 --seed 93"),
    ("all --lock-step -- ", "all --lock-step --wait 60 -- "),
    ("--seeds 20 -- ./3700", "--seeds 2 --wait 60 -- ./3700"),
    ("--twice -- ", "--twice --wait 60 -- "),
    ("--time-limit 20 --test-count 5", "--time-limit 1"),
    ("--strict --seeds 3", "--strict --seed 1 --time 1 --wait 60"),
    ("--seed 2 -- env ", "--seed 2 --wait 60 -- env "),
    (
        "judge -- python3 ",
        "judge --seed 1 --time 1 --wait 60 -- python3 ",
    ),
];

/// The commands that must end with status 1, each given by a part of it, with words that it must print. Every
/// other command must end with status 0.
const FAILING: &[(&str, &str)] = &[
    // The shortened campaign is too small to reach every coverage goal.
    ("swarm --seeds 1..10001", "not tested enough"),
    ("1..301 --flaw reads-too-early", "the flaw was found"),
    ("shrink --seed 93", "no-stale-read"),
    (
        "RAFTARIUM_FLAW=lonely-reads",
        "without hearing from a majority",
    ),
    // The log is of a failed test.
    ("import raft.log", "FAILED"),
    // In the teachers' guide, one student has copied a code, and one has handed in nothing.
    ("grade codes.csv class.csv", "1 of 3 solved it"),
];

/// The files that the manual assumes the reader has.
const FILES: &[(&str, &str)] = &[
    (
        "my_replica.py",
        include_str!("../../../examples/replica.py"),
    ),
    (
        "examples/replica.py",
        include_str!("../../../examples/replica.py"),
    ),
    ("replica.py", include_str!("../../../examples/replica.py")),
    ("logs.txt", "S1: 5 6 7\nS2: 5 8\nS3: 5 8\n"),
    ("lecture.md", include_str!("../../embeds/built/lecture.md")),
    ("story.txt", "replicas: A B C\nA wins\n"),
    (
        "configs/simple-1.json",
        r#"{ "lifetime": 5, "replicas": 3, "requests": 10, "mix": 0, "start_wait": 3 }"#,
    ),
    (
        "history.edn",
        "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}",
    ),
    (
        "exercise.json",
        include_str!("../grading/cases/own-number.json"),
    ),
    (
        "codes.txt",
        include_str!("../grading/cases/name-above-code.txt"),
    ),
    (
        "worksheet.csv",
        include_str!("../grading/cases/moodle-worksheet.csv"),
    ),
    (
        "two-links-for-a-leader.json",
        include_str!("../../../www/src/features/grading/ready/two-links.json"),
    ),
    (
        "codes.csv",
        "Name,Code\n\
         Ann Lee,run.1.AUkAtv8CBAkaJxYPBQ0VAwoBCQEKAQsBDAENBQUDBgIFKgAK6QcNJiULBAIEdNwNBwIR4agz7cAPEAcSAgkECgYBBxICCQQLBgERAsHx.addb2e\n\
         Bob Kim,run.1.AUkAtv8CBAkaJxYPBQ0VAwoBCQEKAQsBDAENBQUDBgIFKgAK6QcNJiULBAIEdNwNBwIR4agz7cAPEAcSAgkECgYBBxICCQQLBgERAsHx.addb2e\n",
    ),
    (
        "class.csv",
        "Name,Student number\nAnn Lee,1001\nBob Kim,1002\nEva Roth,1003\n",
    ),
    ("quiz.csv", include_str!("../grading/cases/canvas-quiz.csv")),
    (
        "gradebook.csv",
        "Student,ID,SIS User ID,SIS Login ID,Section,Homework 1 (907)\nZoë,900,,,A,\nJosé,901,,,A,\nŁukasz,902,,,A,\n",
    ),
    (
        "raft.log",
        include_str!("../../../src/extras/import/tests/readers/files/raft.log"),
    ),
];

/// Returns the manual's pages, and the documents outside the manual.
fn pages() -> Vec<PathBuf> {
    let listed = fs::read_dir(root().join("docs/src")).expect("the manual is there");
    let mut pages: Vec<PathBuf> = listed
        .map(|entry| entry.expect("it can be listed").path())
        .filter(|path| path.extension().is_some_and(|it| it == "md"))
        .collect();
    pages.extend(["README.md", "CONTRIBUTING.md", "tests/README.md"].map(|it| root().join(it)));
    pages.sort();
    pages
}

/// Returns the commands on a page: every line of an `sh` block, and in other blocks the lines that begin with
/// `$`.
fn commands(page: &str) -> Vec<&str> {
    let mut block = None;
    let mut commands = Vec::new();
    for line in page.lines() {
        if let Some(language) = line.trim_start().strip_prefix("```") {
            block = block.is_none().then_some(language);
        } else if let Some(typed) = line.strip_prefix("$ ").filter(|_| block.is_some()) {
            commands.push(typed);
        } else if block == Some("sh") && !line.trim().is_empty() {
            commands.push(line);
        }
    }
    commands
}

/// A command on one of the pages.
struct Printed {
    page: PathBuf,
    text: String,
}

/// The things that a command needs besides the program.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Needs {
    Nothing,
    Python,
    RealTime,
    PythonAndRealTime,
}

impl Printed {
    fn all() -> Vec<Self> {
        let mut all = Vec::new();
        for page in pages() {
            let text = fs::read_to_string(&page).expect("it can be read");
            all.extend(commands(&text).into_iter().map(|command| Self {
                page: page.clone(),
                text: command.into(),
            }));
        }
        all
    }

    /// Returns the shortened arguments if this command runs the command line.
    fn arguments(&self) -> Option<String> {
        let arguments = OURS
            .iter()
            .find_map(|start| self.text.strip_prefix(start))?;
        let arguments = arguments.replace("NAME", "leader-crash");
        let shorten =
            |arguments: String, (long, short): &(&str, &str)| arguments.replace(long, short);
        Some(SHORTER.iter().fold(arguments, shorten))
    }
}

impl Needs {
    fn of(arguments: &str) -> Self {
        let is_judged = arguments.starts_with("judge ") || arguments.starts_with("test ");
        let is_in_real_time = is_judged && !arguments.contains("--lock-step");
        let is_python = arguments.contains("python3 ") || arguments.contains("./3700kvstore");
        match (is_python, is_in_real_time) {
            (false, false) => Self::Nothing,
            (true, false) => Self::Python,
            (false, true) => Self::RealTime,
            (true, true) => Self::PythonAndRealTime,
        }
    }
}

/// Returns a fresh folder with the files that the manual assumes.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join("manual")
        .join(name);
    let _ = fs::remove_dir_all(&folder);
    for (name, text) in FILES {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder"))
            .expect("a folder can be made");
        fs::write(path, text).expect("a temporary file can be written");
    }
    folder
}

/// Runs the program through a shell, which handles the quotes, redirections and comments in its arguments.
fn run(arguments: &str, folder: &Path) -> Output {
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("\"$0\" {arguments}"), program::PATH]);
    shell
        .current_dir(folder)
        .output()
        .expect("there is a shell")
}

/// Runs the commands that have exactly these needs, in the order of the pages, and checks their results.
fn assert_commands_work(needs: Needs, folder: &Path) {
    let (mut ran, mut faults) = (0, Vec::new());
    for printed in Printed::all() {
        let arguments = printed.arguments();
        let Some(arguments) = arguments.filter(|arguments| Needs::of(arguments) == needs) else {
            continue;
        };
        let failing = FAILING.iter().find(|(part, _)| printed.text.contains(part));
        let (status, words) = failing.map_or((0, ""), |&(_, words)| (1, words));
        let output = run(&arguments, folder);
        let said = [stdout(&output), stderr(&output)].concat();
        if output.status.code() != Some(status) || !said.contains(words) {
            let Printed { page, text } = printed;
            faults.push(format!(
                "{}: {text}\nexpected status {status} and {words:?}, got {}:\n{said:.2000}",
                page.display(),
                output.status
            ));
        }
        ran += 1;
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(ran > 0, "the manual has no such command");
}

#[test]
fn each_command_is_ours_or_names_what_exists_and_no_exception_is_stale() {
    let (ours, others): (Vec<_>, Vec<_>) = Printed::all()
        .into_iter()
        .partition(|printed| printed.arguments().is_some());
    assert!(ours.len() > 20, "{} commands", ours.len());
    for Printed { page, text } in others {
        assert!(
            is_there(&text),
            "{}: {text}: it names what is not there",
            page.display()
        );
    }
    for (part, _) in SHORTER.iter().chain(FAILING) {
        let is_used = ours.iter().any(|printed| printed.text.contains(part));
        assert!(is_used, "no command has `{part}`");
    }
}

#[test]
fn the_commands_work_as_they_are_printed() {
    assert_commands_work(Needs::Nothing, &folder("plain"));
}

/// True if the command is one of those that are not run here, and the programs and files that it names exist.
fn is_there(command: &str) -> bool {
    let command = command.split(" #").next().unwrap_or_default();
    command.split(" && ").all(|command| {
        // Skip the environment variables before the command.
        let words = command.split_whitespace();
        let words: Vec<&str> = words.skip_while(|word| word.contains('=')).collect();
        let known = NOT_RUN
            .iter()
            .any(|start| words.join(" ").starts_with(start));
        let pairs = words.iter().zip(words.iter().skip(1));
        let named = pairs.map(|(option, name)| match *option {
            "--test" => [
                "tests",
                "src/extras/judge/tests",
                "src/raft/tests",
                "src/sim/tests",
            ]
            .iter()
            .flat_map(|tests| {
                [
                    format!("{tests}/{name}.rs"),
                    format!("{tests}/{name}/main.rs"),
                    format!("{tests}/{name}/{name}.rs"),
                ]
            })
            .collect(),
            "--bench" => vec![format!("benches/{name}.rs")],
            "node" => vec![(*name).to_owned()],
            _ => Vec::new(),
        });
        let mut named = named.filter(|files| !files.is_empty());
        known && named.all(|files| files.iter().any(|file| root().join(file).is_file()))
    })
}

mod real_time {
    use super::*;

    #[test]
    #[ignore = "depends on real time"]
    fn the_commands_work_as_they_are_printed() {
        let folder = folder("real-time");
        symlink(example("course_replica"), folder.join("my-replica")).expect("a link can be made");
        assert_commands_work(Needs::RealTime, &folder);
    }
}

mod with_python {
    use super::*;

    #[test]
    #[ignore = "needs Python"]
    fn the_commands_work_as_they_are_printed() {
        let folder = folder("python");
        let replica = root().join("tests/commands_and_files/course_processes/flawed.py");
        symlink(replica, folder.join("3700kvstore")).expect("a link can be made");
        assert_commands_work(Needs::Python, &folder);
    }

    mod real_time {
        use super::*;

        #[test]
        #[ignore = "needs Python and real time"]
        fn the_commands_work_as_they_are_printed() {
            assert_commands_work(Needs::PythonAndRealTime, &folder("python-in-real-time"));
        }
    }
}
