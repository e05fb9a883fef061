//! Reads as much of a Go file as the build needs: its package, its imports and its top-level functions.

use std::ops::Range;
use std::path::{Component, Path, PathBuf};
use std::{fs, io};

use crate::programs::go::tokens;

/// A Go file.
pub(super) struct Source {
    pub(super) path: PathBuf,
    pub(super) text: String,
}

impl Source {
    /// Returns the `.go` files of a folder, sorted by path. Skips tests, and names that begin with `.` or
    /// `_`, as the compiler does. Build constraints are not evaluated.
    pub(super) fn all_in(folder: &Path) -> io::Result<Vec<Self>> {
        let mut sources = Vec::new();
        for entry in fs::read_dir(folder)? {
            let path = entry?.path();
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let is_ignored = name.starts_with(['.', '_']) || name.ends_with("_test.go");
            if path.extension().is_some_and(|ending| ending == "go")
                && !is_ignored
                && path.is_file()
            {
                let text = raftarium_input::decode_lossy(&fs::read(&path)?).into_owned();
                sources.push(Self { path, text });
            }
        }
        sources.sort_by(|first, second| first.path.cmp(&second.path));
        Ok(sources)
    }

    /// True if a line begins with these words, as a top-level declaration does.
    pub(super) fn declares(&self, words: &str) -> bool {
        self.text.lines().any(|line| line.starts_with(words))
    }

    /// Returns the names of the functions and methods.
    pub(super) fn functions(&self) -> impl Iterator<Item = &str> {
        self.text.lines().filter_map(|line| {
            let rest = line.strip_prefix("func ")?;
            let rest = if rest.starts_with('(') {
                rest.split_once(')')?.1
            } else {
                rest
            };
            rest.split('(').next().map(str::trim)
        })
    }

    /// Returns the name of the package.
    pub(super) fn package(&self) -> &str {
        tokens(&self.text)
            .nth(1)
            .map_or("", |name| &self.text[name])
    }

    /// Returns the byte range of each import path in the text, without its quotes.
    pub(super) fn import_places(&self) -> impl Iterator<Item = Range<usize>> {
        let is_header = |token: &Range<usize>| {
            !matches!(&self.text[token.clone()], "func" | "type" | "var" | "const")
        };
        let strings = tokens(&self.text)
            .take_while(is_header)
            .filter(|token| token.len() > 2 && self.text[token.start..].starts_with(['"', '`']));
        strings.map(|token| token.start + 1..token.end - 1)
    }

    pub(super) fn imports(&self) -> impl Iterator<Item = &str> {
        self.import_places().map(|place| &self.text[place])
    }
}

/// Returns a path as Go prints it in a traceback.
pub(super) fn with_slashes(path: &Path) -> String {
    path.to_string_lossy()
        .replace(std::path::MAIN_SEPARATOR, "/")
}

/// Returns the path with each `.` and `..` resolved lexically, without looking at the file system, as Go
/// resolves a relative import.
pub(super) fn cleaned(path: &Path) -> PathBuf {
    let mut clean = PathBuf::new();
    for part in path.components() {
        match part {
            Component::ParentDir => _ = clean.pop(),
            Component::CurDir => {}
            part => clean.push(part),
        }
    }
    clean
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_are_found_in_every_form_and_never_in_comments_or_code() {
        let source = Source {
            path: PathBuf::new(),
            text: "// \"no\" func\npackage raft /* type \"no\" */\nimport \"sync\"\nimport \
                   (\n\t// \"labgob\"\n\trpc \"../labrpc\"; . `fmt`\n)\nvar text = \"no\"\n"
                .into(),
        };
        assert_eq!(source.package(), "raft");
        let imports: Vec<&str> = source.imports().collect();
        assert_eq!(imports, ["sync", "../labrpc", "fmt"]);
    }
}
