//! Writes the solution in `tests/mit` into a folder, in one of the lab's layouts.

use super::build_folder::BuildFolder;
use crate::program::files_in;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns a file of the solution.
pub(crate) fn solution_file(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/mit")
        .join(name);
    fs::read_to_string(path)
        .unwrap_or_else(|error| panic!("this test needs tests/mit/{name}: {error}"))
}

/// A layout of the lab.
#[derive(Clone, Copy)]
pub(super) enum Layout {
    /// `src/raft1` in a module, with `raftapi` and `tester1`.
    New,
    /// `src/raft` without a `go.mod`, with the persister and `ApplyMsg` in the package.
    Old,
}

/// A folder with a lab.
pub(super) struct Lab {
    pub(super) folder: BuildFolder,
    /// The path and the text of the solution's file.
    pub(super) solution: (PathBuf, String),
}

impl Lab {
    /// Writes a lab with these replacements in its solution.
    pub(super) fn new(name: &str, layout: Layout, replacements: &[(&str, &str)]) -> Self {
        let mut raft = solution_file("raft.go");
        for (old, new) in replacements {
            assert_eq!(raft.matches(old).count(), 1, "{old}");
            raft = raft.replace(old, new);
        }
        Self::with_files(name, layout, &raft, &solution_file("api.go"))
    }

    /// Writes a lab with these texts as its Raft and its interface. The tester's files are stubs that cannot be compiled.
    pub(super) fn with_files(name: &str, layout: Layout, raft: &str, api: &str) -> Self {
        let calls = "func run() { Make(); rf.Snapshot() }";
        let files = match layout {
            Layout::New => vec![
                ("raft1/raft.go", raft.into()),
                ("raftapi/raftapi.go", api.into()),
                (
                    "go.mod",
                    "module 6.5840\n\ngo 1.19\n\nrequire example.com/checker v1.0.0\n".into(),
                ),
                (
                    "raft1/server.go",
                    format!(
                        "package raft\nimport \"6.5840/tester1\"\ntype rfsrv struct {{}}\n{calls}"
                    ),
                ),
                (
                    "raft1/proxy.go",
                    "package raft\nimport \"6.5840/tester1\"\ntype Rfproxy struct {}".into(),
                ),
            ],
            Layout::Old => vec![
                ("raft/raft.go", in_old_layout(raft)),
                (
                    "raft/api.go",
                    api.replace("raftapi", "raft").replace("Raft ", "Peer "),
                ),
                (
                    "raft/persister.go",
                    "package raft\ntype Persister struct {}".into(),
                ),
                (
                    "raft/config.go",
                    format!("package raft\nimport \"testing\"\n{calls}"),
                ),
            ],
        };
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR"))
            .join("mit")
            .join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder can be made");
        let folder = BuildFolder::moved_from(folder);
        let mut written = Vec::new();
        for (name, text) in files {
            let path = folder.join("my lab/src").join(name);
            fs::create_dir_all(path.parent().expect("it is in a folder"))
                .expect("a folder can be made");
            fs::write(&path, &text).expect("a file can be written");
            written.push((path, text));
        }
        let solution = written.swap_remove(0);
        Self { folder, solution }
    }

    /// Returns the end of the path and the number of the line that has this text, as Go prints them.
    pub(super) fn line_of(&self, text: &str) -> String {
        let (path, solution) = &self.solution;
        let line = solution.lines().position(|line| line.contains(text));
        let package = path
            .parent()
            .and_then(Path::file_name)
            .expect("it is in a folder");
        format!(
            "{}/raft.go:{}",
            package.display(),
            line.expect("the text is there") + 1
        )
    }

    /// Returns the contents of every file in the lab.
    pub(super) fn files(&self) -> BTreeMap<PathBuf, Vec<u8>> {
        files_in(&self.folder.join("my lab"))
    }
}

fn in_old_layout(raft: &str) -> String {
    let removed = ["\"6.5840/raftapi\"", "tester \"6.5840/tester1\"", "tester."];
    let raft = removed
        .iter()
        .fold(raft.to_owned(), |text, words| text.replace(words, ""));
    raft.replace("raftapi.Raft", "*Raft")
        .replace("raftapi.", "")
        .replace("6.5840/", "../")
}
