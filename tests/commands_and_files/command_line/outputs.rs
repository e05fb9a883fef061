//! Tests which files an output may replace.

use std::fs::{self, File};
use std::path::Path;
use std::process::Output;

use tempfile::TempDir;

use super::grade::CODE;
use crate::program::{self, files_in, stderr};

/// Returns a folder with a user's files.
fn folder() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let story = "replicas: A B C\nA wins";
    let log = "08:00:01.010 a1 became leader at term 2\n08:00:02.010 b2 became leader at term 3";
    let form = format!("Name,ID,Code\nMia Kim,7100012,{CODE}\n");
    let list = "Name,ID\nMia Kim,7100012\nBen Ay,7100013\n";
    for (name, text) in [
        ("a.txt", story),
        ("b.txt", story),
        ("story.svg", story),
        ("table.txt", "a: 1\nb: 1"),
        ("notes.md", "<svg></svg>\n\n# Notes"),
        ("empty.txt", ""),
        ("n1.log", log),
        ("n2.log", log),
        ("logs/n1.html", log),
        ("r.py", "print()"),
        ("scenario.json", r#"{"replicas": 3}"#),
        (
            "exercise.json",
            include_str!("../../worlds/lessons/majority.json"),
        ),
        ("codes.txt", &format!("Mia Kim: {CODE}")),
        ("form.csv", &form),
        ("late.csv", &form),
        ("groups.csv", &format!("Name,Code,Group\nAnn Li,{CODE},2\n")),
        (
            "book.csv",
            "Name,ID,Midterm\nMia Kim,7100012,5\nBen Ay,7100013,6\n",
        ),
        ("list.csv", list),
        ("class/Mia Kim.txt", CODE),
        ("class/Ben Ay.txt", "I was ill."),
        (
            "worksheet.csv",
            include_str!("../grading/cases/moodle-worksheet.csv"),
        ),
    ] {
        let path = folder.path().join(name.replace(' ', "_"));
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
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

#[test]
fn no_output_replaces_an_input_or_a_file_of_another_kind() {
    let folder = folder();
    let before = files_in(folder.path());
    for line in [
        "story --svg a.txt b.txt",
        "story --svg notes.md b.txt",
        "story story.svg --svg logs/../story.svg",
        "story - --svg story.svg < story.svg",
        "story a.txt --svg hard.svg",
        #[cfg(unix)]
        "story a.txt --svg soft.svg",
        #[cfg(unix)]
        "story b.txt --svg soft.svg",
        #[cfg(windows)]
        "story story.svg --svg STORY.SVG",
        "figure --svg a.txt table.txt",
        "import --report n1.log n2.log",
        "import logs --report logs/n1.html",
        "judge --report r.py -- python3 r.py",
        "judge --stage store --gradescope r.py -- python3 r.py",
        "judge --stage store --gradescope scenario.json -- node --config=scenario.json",
        "judge --stage store --gradescope new --report ./new -- python3 r.py",
        "test -w lin-kv --bin r.py --report r.py",
        "replay scenario.json --save scenario.json",
        "replay --seed 1 --save a.txt",
        "replay --save exercise.json scenario.json",
        "shrink scenario.json --out scenario.json",
        "shrink --seed 1 --out new.json --save new.json",
        "grade codes.txt --out codes.txt",
        "grade - --out codes.txt < codes.txt",
        "grade codes.txt --json --out exercise.json",
        "grade codes.txt --out r.py",
        "grade class --out class/Mia_Kim.txt",
        "grade class --out class/Ben_Ay.txt",
        "grade --out codes.txt class",
        "grade --csv --out form.csv late.csv",
        "grade --points 10 --into Points --out form.csv late.csv",
        "grade --csv --out groups.csv late.csv",
        "grade list.csv book.csv form.csv --points 10 --into Points --out book.csv",
        "grade form.csv --csv --out form.csv",
        "grade form.csv --points 10 --into Points --out form.csv",
        "grade form.csv list.csv --points 10 --into Points --out form.csv",
        "grade form.csv list.csv --out list.csv",
        "grade worksheet.csv --points 10 --into Grade --out worksheet.csv",
    ] {
        let output = run(folder.path(), line);
        assert_eq!(output.status.code(), Some(2), "{line}: {output:?}");
        assert!(
            stderr(&output).ends_with("give the output another name\n"),
            "{line}: {output:?}"
        );
        assert!(
            output.stdout.is_empty() && files_in(folder.path()) == before,
            "{line}"
        );
    }
}

#[test]
fn a_command_can_be_repeated_whatever_its_output_is_called() {
    for line in [
        "story a.txt --svg out",
        "story a.txt --svg empty.txt",
        "story a.txt --svg story.svg",
        "figure table.txt --svg out",
        "import n1.log --report out",
        "import logs --report logs/report.html",
        "replay scenario.json --save out",
        "shrink --seed 1 --flaw votes-twice --worlds 1 --out out",
        "grade codes.txt --out out",
        "grade codes.txt --csv --out out",
        "grade codes.txt --json --out out",
        "grade codes.txt --points 10 --into Points --out out",
        "grade form.csv --csv --out out",
        "grade form.csv --points 10 --into Points --out out",
        "grade form.csv list.csv --points 10 --into Points --out out",
        "grade form.csv list.csv --points 10 --into Points --out list.csv",
        "grade worksheet.csv --points 10 --into Grade --out out",
        "grade class --out class/results.txt",
        "grade class --csv --out class/results.csv",
        "grade class --points 10 --into Points --out class/points.csv",
    ] {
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
        "replay scenario.json --save case",
        "replay case --save case",
        &format!("replay case --save {device}"),
    ] {
        let output = run(folder.path(), line);
        assert!(output.status.success(), "{line}: {output:?}");
    }
}
