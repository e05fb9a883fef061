//! Tests which files an output may replace. The Node command shares the cases in `outputs.json`.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::Path;
use std::process::Output;

use serde::Deserialize;
use tempfile::TempDir;

use crate::program::{self, files_in, stderr};

#[derive(Deserialize)]
struct Cases {
    code: String,
    files: BTreeMap<String, String>,
    copies: BTreeMap<String, String>,
    always_refused: Vec<String>,
    refused_unless_forced: Vec<String>,
    /// Each of these lines ends with its output.
    repeatable: Vec<String>,
    /// Each of these lines lacks its output.
    printed: Vec<String>,
    regraded: Vec<Regraded>,
}

/// A line that ends with an earlier output, and parts of the new output and of the warnings.
#[derive(Deserialize)]
struct Regraded {
    /// The line that writes the earlier output, unless that is one of the files.
    first: Option<String>,
    line: String,
    /// The number and the list of the marks that only `--force` drops.
    drops: Option<String>,
    /// The same for the marks that only `--force` changes.
    changes: Option<String>,
    writes: Vec<String>,
    reports: Vec<String>,
}

fn cases() -> Cases {
    serde_json::from_str(include_str!("outputs.json")).unwrap()
}

/// Returns a folder with a user's files.
fn folder() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let cases = cases();
    for (name, text) in cases.files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text.replace("CODE", &cases.code)).unwrap();
    }
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    for (name, source) in cases.copies {
        fs::copy(tests.join(source), folder.path().join(name)).unwrap();
    }
    fs::hard_link(folder.path().join("a.txt"), folder.path().join("hard.svg")).unwrap();
    #[cfg(unix)]
    std::os::unix::fs::symlink("a.txt", folder.path().join("soft.svg")).unwrap();
    folder
}

/// Runs a line that may end with `< FILE`.
fn run(folder: &Path, line: &str) -> Output {
    let mut command = program::command();
    let line = line.replace("grade ", "grade --exercise exercise.json ");
    let line = line.split_once(" < ").map_or(&*line, |(line, input)| {
        command.stdin(File::open(folder.join(input)).unwrap());
        line
    });
    command
        .current_dir(folder)
        .args(line.split(' '))
        .output()
        .unwrap()
}

fn forced(line: &str) -> String {
    line.replacen(' ', " --force ", 1)
}

fn assert_refused(folder: &Path, line: &str, advice: &str) -> Output {
    let before = files_in(folder);
    let output = run(folder, line);
    assert_eq!(output.status.code(), Some(2), "{line}: {output:?}");
    assert!(
        stderr(&output).trim_end().ends_with(advice),
        "{line}: {output:?}"
    );
    assert!(
        output.stdout.is_empty() && files_in(folder) == before,
        "{line}"
    );
    output
}

#[test]
fn no_output_replaces_an_input_even_with_force() {
    let folder = folder();
    let other_names = [
        "story a.txt --out hard.svg",
        #[cfg(unix)]
        "story a.txt --out soft.svg",
        #[cfg(windows)]
        "story story.svg --out STORY.SVG",
    ];
    for line in cases()
        .always_refused
        .iter()
        .map(String::as_str)
        .chain(other_names)
    {
        assert_refused(folder.path(), line, "give the output another name");
        assert_refused(folder.path(), &forced(line), "give the output another name");
    }
}

#[test]
fn only_force_replaces_a_file_that_the_option_could_not_have_written() {
    let mut lines = cases().refused_unless_forced;
    if cfg!(unix) {
        lines.push("story b.txt --out soft.svg".into());
    }
    for line in &lines {
        let folder = folder();
        let before = files_in(folder.path());
        assert_refused(folder.path(), line, "or add --force");
        let output = run(folder.path(), &forced(line));
        assert!(files_in(folder.path()) != before, "{line}: {output:?}");
    }
}

#[test]
fn grading_again_carries_no_mark_over_and_drops_or_changes_one_only_with_force() {
    let Cases { code, regraded, .. } = cases();
    for Regraded {
        first,
        mut line,
        drops,
        changes,
        writes,
        mut reports,
    } in regraded
    {
        let folder = folder();
        if let Some(first) = first {
            assert_ne!(run(folder.path(), &first).status.code(), Some(2), "{first}");
        }
        if drops.is_some() || changes.is_some() {
            let refusal = assert_refused(folder.path(), &line, "or add --force");
            for part in drops.iter().chain(&changes).chain([&"keep them".into()]) {
                assert!(stderr(&refusal).contains(part), "{line}: {refusal:?}");
            }
            line = forced(&line);
        }
        reports.extend(drops.map(|drops| format!("dropped: {drops}")));
        reports.extend(changes.map(|changes| format!("replaced: {changes}")));
        let output = run(folder.path(), &line);
        let warnings = stderr(&output);
        assert_ne!(output.status.code(), Some(2), "{line}\n{warnings}");
        let file = folder.path().join(line.rsplit(' ').next().unwrap());
        let table = fs::read_to_string(file).unwrap().replace(&code, "CODE");
        assert!(
            writes.iter().all(|part| table.contains(part)),
            "{line}\n{table}\n{warnings}"
        );
        assert!(
            reports.iter().all(|part| warnings.contains(part)),
            "{line}\n{warnings}"
        );
    }
}

#[test]
fn shrink_replaces_its_earlier_output_only_until_that_is_edited() {
    let shrink = |seed| format!("shrink --seed {seed} --flaw votes-twice --worlds 1 --out out");
    let folder = folder();
    let file = folder.path().join("out");
    run(folder.path(), &shrink(1));
    let first = fs::read_to_string(&file).unwrap();
    for (old, new) in [("Breaks", "Mine breaks"), (r#""seed": "#, r#""seed": 1"#)] {
        fs::write(&file, first.replace(old, new)).unwrap();
        assert_refused(folder.path(), &shrink(1), "or add --force");
    }
    // Git and formatters change only the layout.
    fs::write(&file, first.replace("\n  ", "\r\n\t")).unwrap();
    assert_eq!(run(folder.path(), &shrink(2)).status.code(), Some(1));
    assert_ne!(fs::read_to_string(&file).unwrap(), first);
}

#[test]
fn a_picture_a_module_or_a_report_is_replaced_only_until_it_is_retouched() {
    for (line, old, new) in [
        ("story a.txt --out out", "</text>", " (mine)</text>"),
        ("import n1.log --out out", "</html>", "My remarks</html>"),
        (
            "export tla a.txt --out out",
            "\n====",
            "\nMine == TRUE\n====",
        ),
    ] {
        let folder = folder();
        let file = folder.path().join("out");
        run(folder.path(), line);
        let first = fs::read_to_string(&file).unwrap();
        fs::write(&file, first.replacen(old, new, 1)).unwrap();
        assert_refused(folder.path(), line, "or add --force");
        fs::write(&file, first.replace('\n', "\r\n")).unwrap();
        assert_eq!(run(folder.path(), line).status.code(), Some(0), "{line}");
    }
}

#[test]
fn an_edited_or_older_report_needs_force_once_and_is_never_read_as_a_log() {
    let line = "import logs --out logs/report.html";
    let folder = folder();
    let file = folder.path().join("logs/report.html");
    let first = run(folder.path(), line);
    let report = fs::read_to_string(&file).unwrap();
    let (without_checksum, _) = report.trim_end().rsplit_once('\n').unwrap();
    for old in [without_checksum, &format!("{report}<p>My remarks</p>")] {
        fs::write(&file, old).unwrap();
        assert_refused(folder.path(), line, "or add --force");
        let judging = "judge --out logs/report.html -- ./missing";
        assert_refused(folder.path(), judging, "or add --force");
        assert_eq!(run(folder.path(), &forced(line)).status, first.status);
        assert_eq!(run(folder.path(), line).status, first.status);
    }
    // A picture ends with the same comment, but is another kind of file.
    assert_refused(
        folder.path(),
        "story a.txt --out logs/report.html",
        "or add --force",
    );
    run(folder.path(), "story a.txt --out a.svg");
    assert_refused(folder.path(), "import logs --out a.svg", "or add --force");
}

#[test]
fn text_in_a_csv_file_gets_a_hint() {
    let folder = folder();
    let hint = |line| stderr(&run(folder.path(), line)).contains("add --csv");
    assert!(hint("grade codes.txt --out points.csv"));
    assert!(!hint("grade codes.txt --out points.txt"));
    let read = |name| fs::read(folder.path().join(name)).unwrap();
    assert_eq!(read("points.csv"), read("points.txt"));
    assert!(!hint("grade codes.txt --csv --out points.csv"));
}

#[test]
fn a_dash_prints_exactly_the_file() {
    for line in cases().printed {
        let folder = folder();
        let saved = run(folder.path(), &format!("{line} out"));
        let printed = run(folder.path(), &format!("{line} -"));
        assert_eq!(printed.status, saved.status, "{line}");
        assert!(
            printed.stdout == fs::read(folder.path().join("out")).unwrap(),
            "{line}"
        );
        assert!(!folder.path().join("-").exists(), "{line}");
    }
}

#[test]
fn a_dash_is_refused_where_the_output_cannot_be_printed() {
    let folder = folder();
    for line in [
        "judge --out - -- ./missing",
        "judge --stage store --gradescope - -- ./missing",
        "go-test lab/raft --out -",
        "swarm --seeds 1..2 --out -",
    ] {
        assert_refused(folder.path(), line, "give a name instead of -");
    }
}

#[test]
#[cfg(unix)]
fn the_summary_follows_the_output_in_a_redirected_standard_output() {
    let folder = folder();
    let line = "replay scenario.json --out /dev/stdout";
    let file = folder.path().join("out");
    let mut command = program::command();
    command.current_dir(&folder).args(line.split(' '));
    command.stdout(File::create(&file).unwrap());
    assert!(command.status().unwrap().success());
    assert_eq!(
        fs::read_to_string(file).unwrap(),
        program::stdout(&run(folder.path(), line))
    );
}

#[test]
fn a_command_can_be_repeated_whatever_its_output_is_called() {
    for line in &cases().repeatable {
        let folder = folder();
        let file = folder.path().join(line.rsplit(' ').next().unwrap());
        let before = fs::read(&file).unwrap_or_default();
        for round in 1..=2 {
            let output = run(folder.path(), line);
            assert!(
                matches!(output.status.code(), Some(0 | 1)),
                "{line}, {round}: {output:?}"
            );
            assert_ne!(fs::read(&file).unwrap(), before, "{line}");
        }
    }
}

#[test]
fn a_case_can_be_saved_again_and_a_device_takes_any_output() {
    let folder = folder();
    let device = if cfg!(windows) { "NUL" } else { "/dev/null" };
    for line in [
        "replay scenario.json --out case",
        "replay case --out case",
        &format!("replay case --out {device}"),
    ] {
        let output = run(folder.path(), line);
        assert!(output.status.success(), "{line}: {output:?}");
    }
}
