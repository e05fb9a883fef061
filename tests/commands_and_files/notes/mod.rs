//! Tests `raftarium notes` and its adapters. `tests/embeds/built.mjs` tests them in real generators and a browser,
//! and `tests/documents` opens the files that pandoc writes.

mod adapters;
mod checking;
mod cluster_figures;
mod cluster_files;
mod copies;
#[cfg(unix)]
mod git;
mod images;
mod in_browsers;
mod live;
mod private;
mod shared_cases;
mod solutions;
mod withdrawn;

use std::fs;
use std::process::Output;

use tempfile::TempDir;

use crate::program::{files_in, raftarium_in, stdout};

const STORY: &str = "replicas: A B C\nA wins\n> A leads.\n";
/// The claim is in line 3.
const FALSE_CLAIM: &str = "replicas: A B C\nA wins\nB is leader\n";
const TABLE: &str = "a: 1 1 2\nb: 1 1\nc: 1\n";
const QUESTIONS: &str = include_str!("../../../src/extras/figures/story/examples/questions.txt");
const MARKUP: &str =
    "replicas: A B C\nA wins\n> </div><script>x</script> {{ 1 + 1 }} $a$ ](b) \\input{c} & \"d\"\n";

fn story(text: &str) -> String {
    format!("```raft-story\n{text}```\n")
}

fn table(text: &str) -> String {
    format!("```raft-logs\n{text}```\n")
}

/// A temporary folder with an author's files.
struct Notes(TempDir);

impl Notes {
    fn with(name: &str, bytes: impl AsRef<[u8]>) -> Self {
        let notes = Self(TempDir::new().unwrap());
        notes.write(name, bytes);
        notes
    }

    fn write(&self, name: &str, bytes: impl AsRef<[u8]>) {
        let file = self.0.path().join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, bytes).unwrap();
    }

    fn bytes(&self, name: &str) -> Vec<u8> {
        fs::read(self.0.path().join(name)).unwrap()
    }

    fn read(&self, name: &str) -> String {
        String::from_utf8(self.bytes(name)).unwrap()
    }

    fn remove(&self, name: &str) {
        fs::remove_file(self.0.path().join(name)).unwrap();
    }

    #[cfg(unix)]
    fn link(&self, name: &str, target: &str) {
        std::os::unix::fs::symlink(target, self.0.path().join(name)).unwrap();
    }

    /// Lists the files in the folder `out`, without their pictures and the manifest.
    fn published(&self) -> Vec<String> {
        let out = self.0.path().join("out");
        let files = files_in(&out).into_keys().filter(|path| path.is_file());
        files
            .map(|path| path.strip_prefix(&out).unwrap().display().to_string())
            .map(|name| name.replace('\\', "/"))
            .filter(|name| !name.contains("raft"))
            .collect()
    }

    #[track_caller]
    fn run(&self, arguments: &str, status: i32) -> Output {
        let arguments: Vec<_> = ["notes"].into_iter().chain(arguments.split(' ')).collect();
        let output = raftarium_in(&self.0, &arguments);
        assert_eq!(output.status.code(), Some(status), "{output:?}");
        output
    }
}

/// Returns the line and the severity of each finding in one file.
#[track_caller]
fn findings(name: &str, bytes: impl AsRef<[u8]>, status: i32) -> Vec<String> {
    let output = Notes::with(name, bytes).run(&format!("{name} --json"), status);
    let report: serde_json::Value = stdout(&output).parse().unwrap();
    let all = report["findings"].as_array().unwrap().iter();
    all.map(|it| format!("{} {}", it["line"], it["severity"].as_str().unwrap()))
        .collect()
}
